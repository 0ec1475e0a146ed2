#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=none seconds=20 cpu=7
#
# tests/run counts every way in which a test can fail, and names it at the end. It runs here in a tree of small tests.
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../lab/testlib.sh"
tree=$(mktemp -d)
mkdir -p "$tree/base" "$tree/tests/runner" "$tree/tests/some"
cp "$TEST_DIR"/../{run,cache-directory} "$tree/tests"
cp "$TEST_DIR"/../runner/*.py "$tree/tests/runner"
cp "$TEST_DIR/../../base/limits.h" "$tree/base"
cd "$tree"
unset LONG JOBS BUDGET
export VXHA_CACHE=$tree/cache

test_cleanup() {
	rm -rf "$tree"
}

add_test() {	# [STATED=SECONDS] add_test NAME TIER COMMANDS [FIELD]
	printf '#!/bin/sh\n# test: tier=%s lab=none seconds=%s%s\n%s\n' "$2" "${STATED:-1}" "${4:+ $4}" "$3" >"tests/some/test-$1.sh"
	chmod +x "tests/some/test-$1.sh"
}

run() {	# run ARGUMENT...: prints the exit status and the last line
	local status=0
	tests/run "$@" >output 2>&1 || status=$?
	echo "$status: $(tail -n 1 output)"
}

summary_has() {
	output_has "$1" tail -n 60 output
}

add_test good check 'echo "ok 1 - one"; echo "ok - two # SKIP no tool"'
add_test skips check 'echo "skip - needs a tape"; exit 77'
add_test totals check 'echo "5 passed, 0 failed"; echo "100%: Checks: 3, Failures: 0, Errors: 0"'
add_test long ci 'echo "ok 1 - long"'
check_is "the checks of the short tier are counted" '0: 9 passed, 0 failed, 2 skipped' "$(run tests/some)"
check "a skip shows its reason" summary_has 'needs a tape'
check "one line names the longer tier" summary_has 'LONG=1.* 1 tests'
check_is "LONG=1 adds it" '0: 10 passed, 0 failed, 2 skipped' "$(LONG=1 run tests/some)"

add_test wrong check 'echo "not ok 1 - the sum"; seq 1000'
add_test dies check 'echo "ok 1 - before"; kill -KILL $$'
add_test silent check true
add_test unbuilt check 'echo "ok 1 - never"' needs=faults
check_is "each failure is counted" '1: 10 passed, 5 failed, 2 skipped' "$(run tests/some)"
check "a failed check is named with its log" summary_has '^FAILED test-wrong \(build/log/test-wrong.log\): not ok 1 - the sum'
check "so is a test that dies" summary_has '^FAILED test-dies .* after: ok 1 - before'
check "so is a test that checks nothing" summary_has '^FAILED test-silent '
check "so is a build that fails" summary_has '^FAILED build-faults '
check "the slowest tests are in the summary too" summary_has '^The slowest tests'

add_test hangs check 'trap "exit 0" TERM; sleep 600'
check_is "a test that hangs has failed" '1: 0 passed, 1 failed, 0 skipped' "$(run --limit 1 tests/some/test-hangs.sh)"
check "... with that reason" summary_has 'did not end within 1 s'

# shellcheck disable=SC2016 # the small tests expand these
{
	add_test flaky check 'echo >>runs; [ $(wc -l <runs) != 2 ] && echo "ok - all but the second run"'
	add_test parted ci 'echo "${PART:-1}/${PARTS:-1}" >>"$TEST_SHARED/parts"; sort "$TEST_SHARED/parts" >parts; echo "ok - it"' parts=3
	add_test light ci 'touch "$TEST_SHARED/$PART"; until [ $(ls "$TEST_SHARED" | wc -l) = 4 ]; do sleep 0.1; done; echo "ok - it"' \
		'cpu=0 parts=4'
	add_test heavy ci 'mkdir running && sleep 0.3 && rmdir running && echo "ok - it"' 'cpu=9999 parts=3'
}
check_is "--repeat counts each run, and retries none" '1: 2 passed, 1 failed, 0 skipped' "$(run --repeat 3 tests/some/test-flaky.sh)"
check "... and keeps the log of the failure" summary_has '^FAILED test-flaky.2 \(build/log/test-flaky.2.log'
check_is "a short run has one part" '0: 1 passed, 0 failed, 0 skipped' "$(run tests/some/test-parted.sh)"
export LONG=1
check_is "a long run has all" '0: 3 passed, 0 failed, 0 skipped' "$(run --jobs 1 tests/some/test-parted.sh)"
check_is "... which share a directory" '1/3 2/3 3/3' "$(xargs <parts)"
check_is "tests that wait run side by side" '0: 4 passed, 0 failed, 0 skipped' "$(run --limit 60 tests/some/test-light.sh)"
check_is "tests that fill the CPUs do not" '0: 3 passed, 0 failed, 0 skipped' "$(run tests/some/test-heavy.sh)"
check "a wrong head line is reported" summary_has '^ +tests/some/test-heavy.sh: seconds=[0-9]+ cpu=1$'
check "--record rewrites it" tests/run --record tests/some/test-heavy.sh
check "... and keeps its other fields" grep -Ex '# test: tier=ci lab=none seconds=[0-9]+ cpu=1 parts=3' tests/some/test-heavy.sh
# The first test takes twice its stated CPU time. Then the load of each other one is 0.67 instead of 0.5, and fills one CPU.
STATED=3 add_test slow ci 'python3 -c "import time
while time.process_time() < 4: pass" && echo "ok - it"' cpu=2
STATED=2 add_test half ci 'mkdir running && sleep 0.5 && rmdir running && echo "ok - it"' 'cpu=1 parts=2'
check "a slow machine runs fewer tests side by side" taskset -c "$(taskset -cp $$ | grep -o '[0-9]*$')" \
	tests/run tests/some/test-{slow,half}.sh
check "a quick run has no warning" not summary_has WARNING
check_is "a slow run passes" '0: 1 passed, 0 failed, 0 skipped' \
	"$(RUN_BEGAN=$((EPOCHSECONDS - 46 * 60)) BUDGET=9 run tests/some/test-long.sh)"
check "... with a warning" summary_has '^WARNING: this run took 4[67] minutes'

echo "# a budget"
ran() {	# ran BUDGET: runs the directory, and prints the names of its long tests that have run
	: >ran
	run --budget "$1" tests/some >status
	sort ran | xargs
}

commit_at() {	# commit_at HOURS_AGO
	git add -A && GIT_COMMITTER_DATE="@$((EPOCHSECONDS - $1 * 3600))" git -c user.name=test -c user.email=test@example.org commit -qm work
}

rm -r tests/some/* cache
add_test short check 'echo "ok - it"'
# shellcheck disable=SC2016 # the small tests expand these
{
	add_test forms check 'echo "${LONG:-short}" >form; echo "ok - it"' 'cpu=10 rotate=yes'
	add_test always ci 'touch always; echo "ok - it"' 'cpu=99 rotate=no'
	for name in a b c d e; do
		add_test $name ci "echo $name >>ran; [ ! -e broken-$name ] && echo 'ok - rule V$((36#$name))'" cpu=10
	done
}
first=$(ran 20)
check_is "the tests beyond the budget count as skipped" 4 "$(sed 's/.*failed, //; s/ skipped//' status)"
check "... with their names and the reason" grep -Pzq 'beyond this run.s budget.*\n.*test-[a-e]' output
check "rotate=no runs at any cost" test -e always
check_is "three runs give each test one turn" 'a b c d e' "$(xargs -n 1 <<<"$first $(ran 20) $(ran 20)" | sort | xargs)"
check_is "the next run begins again" "$first" "$(ran 20)"
while [ "$(cat form)" = 1 ]; do ran 10 >/dev/null; done
check_is "a test of the short tier has its short form between its turns" short "$(cat form)"
touch broken-c
for _ in 1 2 3 4 5 6; do [ "$(ran 10)" != c ] || break; done
check "the run that draws a broken test fails" grep '^1: .* 1 failed' status
check_is "... and so does the next one" 'c 1:' "$(ran 10) $(cut -c1-2 status)"
rm broken-c
check_is "... until it is repaired" 'c 0:' "$(ran 10) $(cut -c1-2 status)"
check "... and then the others go on" test "$(ran 10)" != c
check "a test that is larger than the budget gets its turn" test -n "$(ran 1)$(ran 1)"
echo broken >cache/turns.json
check "a damaged history counts as none" output_has 'waited longest' tests/run --list --budget 20 tests/some

printf '%s\n' /build /cache /output /ran /status /form /always >.gitignore
git init -q . && commit_at 9
echo '# a comment' >>tests/some/test-a.sh && echo 'true' >>tests/some/test-b.sh && echo 'int rule; /* V13 */' >product.c && commit_at 1
tests/run --list --budget 50 tests/some >output
check "a changed test runs" grep '^test-b .*it has changed' output
check "... but not for a comment" not grep '^test-a .*it has changed' output
check "a test that cites a changed rule comes early" grep '^test-d .*its rule has changed' output
check "a budget needs LONG=1" output_has '^2: .*needs LONG=1' eval 'LONG= run --budget 5 tests/some'

rm tests/some/*
# shellcheck disable=SC2016 # the small test expands these
add_test systems ci 'echo $PART >>ran; [ ! -e "broken-$PART" ] && echo "ok - it"' 'cpu=10 parts=3 rotate=part'
check_is "with rotate=part a run takes one part, also of a changed script" '1,2,3,' \
	"$(for _ in 1 2 3; do ran 99; done | sort | tr '\n' ,)"
check "... and names the others" grep -Pzq 'beyond this run.s budget.*\n.*test-systems-part.*test-systems-part' output
touch broken-2
check_is "without a budget all parts run" '1: 2 passed, 1 failed, 0 skipped' "$(run tests/some)"
check_is "... and the one that failed has the next turns" '2 2' "$(ran 99) $(ran 99)"

add_test headless nosuch true
check "a test without a valid head line stops the run" output_has '^2: # test: tier=' run tests/some
