# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# programs.sh - checks how the programs of unpacked packages were compiled and linked; it needs checks.sh

# each_program ROOT TEST...: prints the programs below ROOT for which the test fails.
each_program() {
	local program programs status=0

	mapfile -t programs < <(find "$1" -type f -executable -exec grep -laPm 1 '^\x7fELF' {} +)
	[[ ${programs[*]} = */usr/sbin/vxiod* ]] || { echo "$1 has no vxiod" && return 1; }
	for program in "${programs[@]}"; do
		"${@:2}" "$program" || { echo "${program#"$1"}" && status=1; }
	done
	return $status
}

elf_shows() {	# elf_shows REGEX PROGRAM
	grep -Eq -e "$1" <(readelf --wide --dynamic --program-headers --notes --dyn-syms "$2")
}

elf_lacks() {
	! elf_shows "$@"
}

# check_programs NAME ROOT
check_programs() {
	local status=0

	check "$1: no program has an RPATH or a RUNPATH" each_program "$2" elf_lacks '\((RPATH|RUNPATH)\)' || status=1
	check "$1: no program needs a library of the compiler" \
		each_program "$2" elf_lacks '\(NEEDED\).*\[(/|lib(gcc_s|atomic|ssp|gomp|quadmath|stdc\+\+|[a-z]*san)\.)' || status=1
	check "$1: each program uses the system's dynamic loader" each_program "$2" elf_shows 'interpreter: /lib(64)?/ld' || status=1
	check "$1: each program is position-independent" each_program "$2" elf_shows '\(FLAGS_1\).* PIE' || status=1
	check "$1: each program binds its symbols at the start" each_program "$2" elf_shows '\(FLAGS_1\).* NOW' || status=1
	check "$1: ... and then makes their table read-only" each_program "$2" elf_shows '^ *GNU_RELRO ' || status=1
	check "$1: no program can execute its stack" each_program "$2" elf_shows '^ *GNU_STACK .* RW +0' || status=1
	check "$1: each program has the stack protector" each_program "$2" elf_shows ' __stack_chk_fail@' || status=1
	check "$1: each program calls the fortified functions of the C library" each_program "$2" elf_shows ' __[a-z]+_chk@' || status=1
	return $status
}
