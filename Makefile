# SPDX-License-Identifier: GPL-2.0-or-later
#
# vxha: everything is built below build/. `make help` lists the targets.
#
#   make V=1            show the commands        make SAN=address,undefined   sanitizers (build-san/)
#   make CC=clang       another compiler         make WERROR=1                warnings are errors
#   make check LONG=1   every test, also those for which 20 minutes are too short
#   make FAULTS=1       daemons that can be stopped at points (build-faults/)
#   make PROTOCOL_MAX=10 a program of an older cluster protocol (build-p10/)
#   make install DESTDIR=/tmp/root [PREFIX=/usr]
#   make deb [SUITE=bookworm|trixie]  Debian packages (build/deb/SUITE/)

PREFIX ?= /usr
DESTDIR ?=
CC ?= gcc
SAN ?=
WERROR ?=
FAULTS ?=
PROTOCOL_MAX ?=
# FAULTS=1 compiles only the files that have fault points, and takes the other objects from the plain build.
PLAIN := build$(if $(PROTOCOL_MAX),-p$(PROTOCOL_MAX))$(if $(SAN),-san)
B := $(PLAIN)$(if $(FAULTS),-faults)

PKGS := libqb libcpg libquorum libcmap libcfg libcorosync_common liburing libprotobuf-c json-c libsystemd blkid libxml-2.0 pacemaker-fencing pacemaker
# The headers of libraries are system headers: our warnings are not for them. A program links only what it calls.
PKG_CFLAGS := $(patsubst -I%,-isystem %,$(shell pkg-config --cflags $(PKGS) 2>/dev/null))
PKG_LIBS := -Wl,--as-needed $(shell pkg-config --libs $(PKGS) 2>/dev/null)

WARN := -Wall -Wextra -Wconversion -Wno-sign-conversion -Wshadow -Wswitch-enum -Wmissing-prototypes \
	-Wstrict-prototypes -Wpointer-arith -Wundef -Wformat=2 -Wno-format-nonliteral -Wvla
CFLAGS ?= -O2 -g
override CFLAGS += -std=gnu11 -D_GNU_SOURCE -fno-strict-aliasing -pthread $(WARN) $(if $(WERROR),-Werror) \
	$(if $(SAN),-fsanitize=$(SAN) -fno-omit-frame-pointer)
CPPFLAGS += -I. -isystem $(PLAIN)/schema $(PKG_CFLAGS) -DVXHA_VERSION='"$(VERSION)"' $(if $(PROTOCOL_MAX),-DVX_PROTOCOL_MAX=$(PROTOCOL_MAX))
LDFLAGS += -pthread $(if $(SAN),-fsanitize=$(SAN))
ifneq ($(SAN),)
export LAB_BUILD ?= $(B)
# With gcc's shared ones UBSan ignores log_path, and a daemon has no standard error.
LDFLAGS += $(if $(findstring clang,$(CC)),,-static-libasan -static-libubsan)
UNIT_ENV := UBSAN_OPTIONS=halt_on_error=1 LIMIT=1800 CK_TIMEOUT_MULTIPLIER=10
endif
VERSION := 0.2.0
export PATH := $(PATH):/usr/sbin:/sbin

comma := ,
Q := $(if $(V),,@)
# The same makefile once more, on all cores unless a number of jobs was given.
again = $(MAKE) --no-print-directory $(if $(filter -j%,$(MAKEFLAGS)),,-j$(shell nproc))
say = $(if $(V),,@printf '  %-7s %s\n' '$(1)' '$(2)';)

# One static library a folder; the files named here have a main() and become programs.
LIB_base := $(filter-out base/main_%,$(wildcard base/*.c))
MAIN_cpg := cpg/vxclustd.c
MAIN_volio := volio/vxiod.c
MAIN_vxconfigd := vxconfigd/vxconfigd.c
MAIN_agent := agent/vxclustadm.c
LIB_agent := $(filter-out $(MAIN_agent),$(wildcard agent/*.c))
LIB_cpg := $(filter-out $(MAIN_cpg),$(wildcard cpg/*.c))
LIB_volio := $(filter-out $(MAIN_volio),$(wildcard volio/*.c))
LIB_vxconfigd := $(filter-out $(MAIN_vxconfigd),$(wildcard vxconfigd/*.c))
CMD_MAIN := $(filter vxconfigd/cmd/vx%.c,$(wildcard vxconfigd/cmd/*.c))
LIB_cmd := $(filter-out $(CMD_MAIN),$(wildcard vxconfigd/cmd/*.c))
TOOL_MAIN := $(wildcard tests/tools/*.c tests/lab/*.c tests/bench/*.c)
# This one links more than base.
TOOL_volio := tests/bench/engine.c
UNIT_MAIN := $(wildcard tests/unit/test_*.c)

FAULT_SRC := $(if $(FAULTS),$(shell grep -rl --include='*.c' '"base/fault.h"' agent base cpg volio vxconfigd))
obj = $(foreach c,$(1),$(if $(filter $(c),$(FAULT_SRC)),$(B),$(PLAIN))/obj/$(c:.c=.o))
PB := $(PLAIN)/schema/vxha.pb-c.c
L := $(B)/lib

DAEMONS := $(foreach m,$(MAIN_cpg) $(MAIN_volio) $(MAIN_vxconfigd) $(MAIN_agent),$(if $(wildcard $(m)),$(B)/bin/$(notdir $(m:.c=))))
CMDS := $(patsubst vxconfigd/cmd/%.c,$(B)/bin/%,$(CMD_MAIN))
UDEV_PROBE := $(B)/udev/vxha_id
TOOLS := $(foreach t,$(TOOL_MAIN),$(B)/tests/$(notdir $(t:.c=)))
UNITS := $(patsubst tests/unit/%.c,$(B)/tests/%,$(UNIT_MAIN))

.PHONY: all build programs deps demo check check-unit check-lab check-lint check-faults check-crash check-data bench bench-control clean help
.DELETE_ON_ERROR:
.SECONDARY:
all: build

# What is installed; build adds the programs of the tests.
programs: $(DAEMONS) $(CMDS) $(UDEV_PROBE)
build: programs $(TOOLS)

help:
	@sed -n '3,11s/^# \{0,1\}//p' Makefile
	@echo 'targets: deps build demo check check-unit check-lab check-lint check-faults check-crash check-data check-sim check-sim-exhaustive check-datasim check-mutants check-mutants-short released sim datasim bench bench-control check-vm check-packages deb rpm dist install uninstall clean'

# Everything comes after the schema: with another compiler all is made anew.
.PHONY: always
$(PLAIN)/schema/compiler: always
	$(Q)mkdir -p $(@D) && echo '$(CC)' | cmp -s - $@ || echo '$(CC)' >$@

# The files that print the version are compiled again when it changes.
$(PLAIN)/schema/version: always
	$(Q)mkdir -p $(@D) && echo '$(VERSION)' | cmp -s - $@ || echo '$(VERSION)' >$@
$(call obj,$(shell grep -rl --include='*.c' VXHA_VERSION agent base cpg packaging tests volio vxconfigd)): $(PLAIN)/schema/version

$(PB): base/vxha.proto $(PLAIN)/schema/compiler
	$(call say,PROTO,$<)
	$(Q)mkdir -p $(@D) && protoc-c --c_out=$(@D) -Ibase $<

$(PLAIN)/schema/vxha.pb-c.o: $(PB)
	$(call say,CC,$<)
	$(Q)$(CC) $(CPPFLAGS) $(CFLAGS) -w -c -o $@ $<

$(PLAIN)/obj/%.o: %.c $(PB)
	$(call say,CC,$<)
	$(Q)mkdir -p $(@D) && $(CC) $(CPPFLAGS) $(CFLAGS) -MMD -MP -c -o $@ $<

$(PLAIN)-faults/obj/%.o: %.c $(PB)
	$(call say,CC,$< (faults))
	$(Q)mkdir -p $(@D) && $(CC) $(CPPFLAGS) $(CFLAGS) -DVX_FAULTS -MMD -MP -c -o $@ $<

define library
$(L)/lib$(1).a: $(call obj,$(LIB_$(1))) $(2)
	$$(call say,AR,$$@)
	$(Q)mkdir -p $$(@D) && rm -f $$@ && ar rcs $$@ $$^
endef
$(eval $(call library,base,$(PLAIN)/schema/vxha.pb-c.o))
$(foreach l,agent cpg volio vxconfigd cmd,$(eval $(call library,$(l),)))

# A program links its folder's library and what lies below: an upward call does not link.
NEED_base := $(L)/libbase.a
NEED_cpg := $(L)/libcpg.a $(L)/libagent.a $(L)/libbase.a
NEED_agent := $(L)/libagent.a $(L)/libbase.a
NEED_volio := $(L)/libvolio.a $(L)/libbase.a
NEED_vxconfigd := $(L)/libvxconfigd.a $(L)/libbase.a
NEED_cmd := $(L)/libcmd.a $(L)/libbase.a

link = $(call say,LD,$@)mkdir -p $(@D) && $(CC) $(LDFLAGS) -o $@ $(filter %.o %.a,$^) $(PKG_LIBS) -ldl $(1)
$(B)/bin/vxclustd: $(call obj,$(MAIN_cpg)) $(NEED_cpg)
	$(call link)
$(B)/bin/vxclustadm: $(call obj,$(MAIN_agent)) $(NEED_agent)
	$(call link)
$(B)/bin/vxiod: $(call obj,$(MAIN_volio)) $(NEED_volio)
	$(call link)
$(B)/bin/vxconfigd: $(call obj,$(MAIN_vxconfigd)) $(NEED_vxconfigd)
	$(call link)
$(UDEV_PROBE): $(call obj,packaging/udev/vxha_id.c) $(NEED_vxconfigd)
	$(call link)
$(CMDS): $(B)/bin/%: $(PLAIN)/obj/vxconfigd/cmd/%.o $(NEED_cmd)
	$(call link)
define tool
$(B)/tests/$(notdir $(1:.c=)): $(call obj,$(1)) $(L)/libbase.a
	$$(call link)
endef
$(foreach t,$(filter-out $(TOOL_volio),$(TOOL_MAIN)),$(eval $(call tool,$(t))))
$(B)/tests/engine: $(call obj,$(TOOL_volio)) $(NEED_volio)
	$(call link)
# tests/unit/test_FOLDER_NOUN.c links tests/unit/FOLDER_*.c, the library of FOLDER and what lies below
define unit
$(B)/tests/$(notdir $(1:.c=)): $(call obj,$(1) tests/unit/mark_point.c $(wildcard tests/unit/$(word 2,$(subst _, ,$(notdir $(1:.c=))))_*.c)) \
		$(NEED_$(word 2,$(subst _, ,$(notdir $(1:.c=))))) $(L)/libbase.a
	$$(call link,-Wl$$(comma)--wrap=_mark_point $$(shell pkg-config --libs check))
endef
$(foreach t,$(UNIT_MAIN),$(eval $(call unit,$(t))))

# The simulator: the deciding cores and a world around them, with the limits of a small one.
SIM_SRC := $(wildcard tests/sim/sim_*.c cpg/view*.c) tests/sim/runner.c cpg/steps.c cpg/round.c base/cursor.c base/crc32c.c \
	$(addprefix vxconfigd/,txn.c txn_master.c takeover.c copies_core.c copies_write.c copies_set.c copies_decide.c \
	copy_image.c private_region.c block_codec.c disk_label.c endings.c record.c record_check.c record_edit.c record_list.c)
SIM_FAST := $(if $(SAN)$(findstring clang,$(CC)),,-O3 -flto=auto)
$(B)/sim/%.o: %.c $(PB)
	$(call say,CC,$< (sim))
	$(Q)mkdir -p $(@D) && $(CC) $(CPPFLAGS) $(CFLAGS) $(SIM_FAST) -DVX_SMALL -MMD -MP -c -o $@ $<
$(B)/tests/vxsim: $(SIM_SRC:%.c=$(B)/sim/%.o) $(L)/libbase.a
	$(call link,$(SIM_FAST) $(if $(SAN),,-lmimalloc))
$(B)/tests/vxrivals: $(call obj,tests/sim/rivals.c) $(NEED_vxconfigd)
	$(call link)

# The same with each single fault of base/mutant.h built in: nothing of it is ever released.
$(B)/mutants/%.o: %.c $(PB)
	$(call say,CC,$< (mutants))
	$(Q)mkdir -p $(@D) && $(CC) $(CPPFLAGS) $(CFLAGS) -DVX_SMALL -DVX_MUTANTS -MMD -MP -c -o $@ $<
$(B)/tests/vxsim-mutants: $(SIM_SRC:%.c=$(B)/mutants/%.o) $(L)/libbase.a
	$(call link)

# The simulator of the data path: the library of volio with other limits, in a played world; faults of mutant.h included.
DSIM_SRC := $(wildcard tests/datasim/*.c) tests/sim/runner.c base/drl_size.c
DSIM_WRAP := mmap munmap eventfd write close pread pwrite fdatasync qb_log_callsite_get2 qb_log_real_
$(B)/datasim/%.o: %.c $(PB)
	$(call say,CC,$< (datasim))
	$(Q)mkdir -p $(@D) && $(CC) $(CPPFLAGS) $(CFLAGS) -DVX_SMALL_DATA -DVX_MUTANTS -MMD -MP -c -o $@ $<
$(B)/datasim/libvolio.a: $(LIB_volio:%.c=$(B)/datasim/%.o)
	$(call say,AR,$@)
	$(Q)rm -f $@ && ar rcs $@ $^
$(B)/tests/vxdatasim: $(DSIM_SRC:%.c=$(B)/datasim/%.o) $(B)/datasim/libvolio.a $(L)/libvxconfigd.a $(L)/libbase.a
	$(call link,$(addprefix -Wl$(comma)--wrap=,$(DSIM_WRAP)))

# SEEDS runs from FIRST on, with NODES nodes, COPIES copies and FAULT_COUNT faults; sim: one SEED, TRACE=1 tells it.
# DISK_GROUPS: how many (0: as the seed says).
SEEDS ?= 100000
FIRST ?= 1
NODES ?= 3
COPIES ?= 3
FAULT_COUNT ?= 5
DISK_GROUPS ?= 0
SEED ?= 1
SIM_WORLD = --nodes $(NODES) --copies $(COPIES) --groups $(DISK_GROUPS) --faults $(FAULT_COUNT) --kinds $(KINDS) $(if $(HARD),--hard)
.PHONY: sim check-sim check-mutants check-sim-exhaustive datasim check-datasim
check-sim: $(B)/tests/vxsim
	$(Q)$< --seeds $(SEEDS) --first $(FIRST) $(SIM_WORLD)
# Each mutation until a rule of the safety list is broken: MUTANT=R1_CLOSE for one.
check-mutants: $(B)/tests/vxsim-mutants $(B)/tests/vxdatasim
	$(Q)$(if $(filter V%,$(MUTANT)),,$< --mutants $(MUTANT))
	$(Q)$(if $(filter-out V%,$(MUTANT)),,$(B)/tests/vxdatasim --mutants $(MUTANT))
# The mutations that are noticed within seconds.
.PHONY: check-mutants-short
check-mutants-short: $(B)/tests/vxsim-mutants $(B)/tests/vxdatasim
	$(Q)tests/run-mutants $(B)
# One fault of each kind at each event of a quiet run.
check-sim-exhaustive: $(B)/tests/vxsim
	$(Q)$< --exhaustive
sim: $(B)/tests/vxsim
	$(Q)$< --seed $(SEED) $(SIM_WORLD) $(if $(TRACE),--trace)

# The data path: KINDS of faults as a mask (0: as the seed says).
KINDS ?= 0
check-datasim: $(B)/tests/vxdatasim
	$(Q)$< --seeds $(SEEDS) --first $(FIRST) --kinds $(KINDS)
datasim: $(B)/tests/vxdatasim
	$(Q)$< --seed $(SEED) --kinds $(KINDS) $(if $(TRACE),--trace)

deps:
	$(Q)tests/deps

check-unit: $(UNITS)
	$(Q)$(UNIT_ENV) tests/run-unit $(UNITS)

check-lint: build
	$(Q)tests/lint/lint

# How tests/lint/c-check has clang-tidy read a file. The compiler, not clang-tidy, gives the warnings.
.PHONY: tidy-flags
tidy-flags: $(PB)
	@echo '-std=gnu11 -D_GNU_SOURCE -w -I. -isystem $(PLAIN)/schema $(PKG_CFLAGS) -DVXHA_VERSION="$(VERSION)"'

# The released commit, from the git history, for the tests that take over its disks and its cluster. Without that
# history they are skipped.
.PHONY: released
released:
	$(Q)tests/build-released || [ $$? = 77 ]

check-lab: build stage
	+$(Q)$(again) SAN= FAULTS=1 stage
	$(if $(LONG),+$(Q)$(again) SAN= PROTOCOL_MAX=10 stage released)
	$(Q)tests/run-lab

# Is each check of the story able to fail? Not part of check: it takes its time.
check-faults: build stage
	$(Q)tests/story/faults

# Kills, cuts and pauses at points of the protocols (tests/crash/matrix); takes its time, too.
check-crash:
	+$(Q)$(again) SAN= FAULTS=1 stage
	+$(Q)$(again) build
	$(Q)tests/crash/crash

# Long forms of the data path's tests. DATA_SEED chooses the accidents, DATA_ROUNDS how many rounds of them.
DATA_SEED ?= 1
DATA_ROUNDS ?= 20
DATA_LAYOUTS := mirror nolog stripes mirror3 layered concat stripe
DATA_UNITS := $(filter $(B)/tests/test_volio_%,$(UNITS))
check-data: build stage $(B)/tests/vxdatasim $(DATA_UNITS)
	$(Q)$(UNIT_ENV) tests/run-unit $(DATA_UNITS)
	$(Q)$(B)/tests/vxdatasim --seeds 30000 --first $$(($(DATA_SEED) * 30000))
	$(Q)LONG=1 LIMIT=7200 tests/run-lab $(foreach l,$(DATA_LAYOUTS),"tests/lab/test-accidents.sh $l $(DATA_SEED) $(DATA_ROUNDS)") \
		$(addprefix tests/lab/test-,files.sh layouts.sh layered.sh attach.sh resize.sh disk-lost.sh sick-disk.sh stranded.sh detach.sh bounds.sh \
			block.sh vxiod.sh fastresync.sh verify.sh pace.sh local.sh policy.sh wide.sh exclusive.sh fuse-queues.sh \
			outage.sh hung-path.sh differs.sh task.sh set-back.sh story-04.sh \
			blind-master.sh blind-owner.sh half-lost.sh)

.PHONY: test-programs
test-programs: $(UNITS) $(addprefix $(B)/tests/,vxsim vxrivals vxdatasim)
	@:

check: deps
	+$(Q)$(again) test-programs stage
	+$(Q)$(again) SAN= FAULTS=1 stage
	$(if $(LONG),+$(Q)$(again) SAN= PROTOCOL_MAX=10 stage released)
	$(Q)$(UNIT_ENV) tests/run-check $(B)

demo: deps
	+$(Q)$(again) build stage
	$(Q)tests/demo/demo

bench: build stage
	$(Q)tests/bench/bench

# Transactions and reconfigurations in depth, beside the raw round trip and disk write of the same run.
bench-control: build stage $(B)/tests/vxsim
	$(Q)tests/bench/bench --only control

# What a node sees: the product installed below build/root (each lab mounts a copy of it over /usr). The lab's own
# programs have no sanitizers.
.PHONY: stage
stage: build
	+$(Q)$(again) install DESTDIR=$(CURDIR)/$(B)/root PREFIX=/usr >/dev/null
	$(if $(SAN),+$(Q)$(again) SAN= stage)

include packaging/install.mk packaging/packages.mk
-include tests/vm/vm.mk

clean:
	$(Q)rm -rf build build-p* build-san build-faults build-san-faults

-include $(shell find $(sort $(PLAIN)/obj $(B)/obj) $(B)/sim $(B)/mutants $(B)/datasim -name '*.d' 2>/dev/null)
