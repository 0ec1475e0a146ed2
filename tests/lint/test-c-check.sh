#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=none seconds=31 cpu=10
#
# c-check finds faults in new files and leaves exempt ones alone, in a copy of the tree that has no git history.
set -u
top=$(cd "$(dirname "$0")/../.." && pwd)
tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT
export VXHA_CACHE=$tree/build/cache
failed=0

report() {	# report STATUS WHAT
	if [ "$1" = 0 ]; then
		echo "ok - $2"
	else
		failed=1
		echo "not ok - $2"
		sed 's/^/# /' "$tree/output"
	fi
}

finds() {	# finds WHAT REGEX ARGUMENT...: c-check fails, and names the fault
	tests/lint/c-check "${@:3}" >output 2>&1
	[ $? = 1 ] && grep -qE -- "$2" output
	report $? "$1"
}

new_files_are() {	# new_files_are WHAT FILE...: beside those that were new at the start
	tests/lint/new-c-files | grep -vxF "$new_before" >output
	[ "$(xargs <output)" = "${*:2}" ]
	report $? "$1"
}

(cd "$top" && tests/lint/files | tar -cT -) | tar -xC "$tree"
cd "$tree" || exit 2
new_before=$(tests/lint/new-c-files)

printf 'int twice(int n);\n\nint twice(int n)\n{\n\treturn 2 * n;\n}\n' >base/good.c
tests/lint/c-check base/good.c >output 2>&1
report $? "a clean file passes"
printf 'int  twice( int n );\n' >tests/unit/form.h
finds "clang-format checks a header of the tests" 'form.h:1:.*clang-format' --format tests/unit/form.h
printf '#define TWICE(n) n * 2\n' >base/macro.h
finds "clang-tidy checks a header that nothing includes" 'macro.h:1:.*bugprone-macro-parentheses' base/macro.h
printf '#include <stdlib.h>\n\nint main(void)\n{\n\tint *p = calloc(1, sizeof(*p));\n\n\tfree(p);\n\treturn *p;\n}\n' >base/freed.c
finds "the static analyser runs" 'freed.c:8:.*clang-analyzer-unix.Malloc' base/freed.c
printf '#include "nowhere.h"\n' >base/broken.c
finds "a file that does not compile fails" 'nowhere.h.*not found' base/broken.c
new_files_are "all these files are new" base/broken.c base/freed.c base/good.c base/macro.h tests/unit/form.h
rm base/{broken.c,freed.c,macro.h} tests/unit/form.h

linted() { : >build/linted && tests/lint/cached "$@" sh -c 'echo "$0" >>build/linted' >output 2>&1 && xargs <build/linted; }
echo '#include "base/inner.h"' >base/outer.h
echo '#define DIVISOR 2' >base/inner.h
printf '#include "base/outer.h"\n\nint half(int n);\n\nint half(int n)\n{\n\treturn n / DIVISOR;\n}\n' >base/good.c
[ "$(linted <<<base/good.c),$(linted <<<base/good.c),$(linted --key other <<<base/good.c)" = base/good.c,,base/good.c ]
report $? "the cache knows a pass, but only with the same settings"
tests/lint/c-check base/good.c >output 2>&1 && echo '#define DIVISOR 0' >base/inner.h
finds "a change of a header's header is noticed" 'good.c:7:.*DivideZero' base/good.c
finds "... and the cache keeps no failure" 'good.c:7:.*DivideZero' base/good.c
linted <<<tests/cluster/disks/test-heal.sh >/dev/null && echo true >>tests/lab/barrier.sh
[ -n "$(linted <<<tests/cluster/disks/test-heal.sh)" ]
report $? "a script is linted again when a file that it sources has changed"
rm base/{good.c,inner.h,outer.h}

mkdir -p moved/deep other
old=$(find . -name cursor.c -printf '%P')
mv "$old" moved/deep/
sed -i 's|#include "[a-z/]*/|#include "moved/deep/|; $a int  added( void );' moved/deep/cursor.c
mv "$(find . -name crc32c.c)" moved/checksum.c
new_files_are "an exempt file stays exempt when it is moved, edited or renamed"
echo 'int unrelated_function(void);' | tee other/cursor.c >"$old"
cp moved/checksum.c other/copy.c
new_files_are "a file with its old path or name is new, and so is a copy" "$old" other/copy.c other/cursor.c
exit "$failed"
