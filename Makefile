# SPDX-License-Identifier: GPL-2.0-or-later
#
# Builds vxha below build/. `make help ALL=1` describes each target.
#
#   V=1                    show the commands
#   WERROR=1               treat warnings as errors
#   CC=gcc-16              name the compiler: GCC 16 or later, or clang 22 or later
#   BUILD_DIR=build/other  compile the programs there, to keep the objects of another compiler apart
#   SAN=address,undefined  build with sanitizers, in build-san/
#   FAULTS=1               build daemons that a test can stop at fault points, in build-faults/
#   PROTOCOL_MAX=30        build programs with another highest cluster protocol, in build-p30/
#   VXHA_CACHE=DIR         keep objects, lint results and released builds there, not in ~/.cache/vxha; empty for no cache
#
# The targets, by the file that has them:
#
#   Makefile               all programs snmp build deps clean help compile_commands.json
#   packaging/install.mk   install uninstall install-links uninstall-links
#   packaging/snmp.mk      install-snmp uninstall-snmp
#   packaging/cockpit.mk   install-cockpit uninstall-cockpit
#   packaging/ansible.mk   install-ansible uninstall-ansible
#   packaging/packages.mk  deb rpm dist check-packages
#   tests/tests.mk         demo check check-{unit,lint,analyzer,rooms,syntax,lab,data,crash,faults,ansible,portability} bench bench-{san,control,growth,hardening,nodes} stage released
#   tests/simulators.mk    sim datasim lifesim check-{sim,sim-exhaustive,datasim,lifesim,mutants,mutants-short}
#   tests/vm/vm.mk         check-vm bench-vm bench-peers bench-drbd

MAKEFLAGS += --no-builtin-rules

PREFIX ?= /usr
DESTDIR ?=
ifeq ($(origin CC),default)
CC := gcc
endif
PROTOC_C ?= protoc-c
SAN ?=
WERROR ?=
FAULTS ?=
PROTOCOL_MAX ?=
# FAULTS and PROTOCOL_MAX make variants. A variant compiles only the files that depend on its macro, and takes the other
# objects from the plain build. So no header of the product may use VX_PROTOCOL_MAX.
BUILD_DIR := build
PLAIN := $(BUILD_DIR)$(if $(SAN),-san)
B := $(BUILD_DIR)$(if $(PROTOCOL_MAX),-p$(PROTOCOL_MAX))$(if $(SAN),-san)$(if $(FAULTS),-faults)
VARIANT_FLAGS := $(if $(FAULTS),-DVX_FAULTS) $(if $(PROTOCOL_MAX),-DVX_PROTOCOL_MAX=$(PROTOCOL_MAX))

# "gcc" or "clang" with its version, or nothing if the compiler is too old or missing.
COMPILER := $(shell printf '\043if __clang_major__ >= 22\nclang __VERSION__\n\043elif __GNUC__ >= 16\ngcc __VERSION__\n\043endif\n' | \
	$(CC) -E -P - 2>/dev/null | tr -d '"')
IS_GCC := $(filter gcc,$(firstword $(COMPILER)))
GOALS_WITHOUT_COMPILER := clean deps dist help install-ansible install-cockpit install-links uninstall%
ifeq ($(COMPILER),)
ifneq ($(filter-out $(GOALS_WITHOUT_COMPILER),$(or $(MAKECMDGOALS),all)),)
$(error vxha needs GCC 16 or later, and "$(CC)" is older or missing: get it with packaging/get-gcc or from conda-forge, as \
	docs/install.md shows, and name it with CC=)
endif
endif

PKGS := libqb libcpg libquorum libcmap libcfg libcorosync_common liburing libprotobuf-c json-c libsystemd blkid libxml-2.0 pacemaker-fencing pacemaker glib-2.0 \
	pacemaker-lrmd gnutls libnbd
# The headers of libraries are system headers: our warnings are not for them. A program links only what it calls.
PKG_CFLAGS := $(patsubst -I%,-isystem %,$(shell pkg-config --cflags $(PKGS) 2>/dev/null))
PKG_LIBS := -Wl,--as-needed $(shell pkg-config --libs $(PKGS) 2>/dev/null)
# Only vxsnmpd needs net-snmp. This is empty where its development files are not installed.
SNMP_LIBS := $(shell pkg-config --libs netsnmp-agent 2>/dev/null)

WARN := -Wall -Wextra -Wconversion -Wno-sign-conversion -Wshadow -Wswitch-enum -Wmissing-prototypes \
	-Wstrict-prototypes -Wpointer-arith -Wundef -Wformat=2 -Wno-format-nonliteral -Wvla
# Line numbers are enough for a backtrace, and they compile and link faster. CI uses the same flags, and so the same cache.
CFLAGS ?= -O2 -g1
# Structs are compared and hashed as bytes, so an initializer must also zero their padding. clang always does.
LANGUAGE := -std=gnu23 -D_GNU_SOURCE -fno-strict-aliasing -fstrict-flex-arrays=3 $(if $(IS_GCC),-fzero-init-padding-bits=all)
# -fhardened yields to the choices in a distribution's CFLAGS, and adds what they lack. The sanitizers replace it.
HARDENING := $(if $(SAN),,$(if $(IS_GCC),-fhardened -Wno-hardened,-U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=3 -fstack-protector-strong \
	-fstack-clash-protection -ftrivial-auto-var-init=zero))
override CFLAGS += $(LANGUAGE) $(HARDENING) -pthread $(WARN) $(if $(WERROR),-Werror) $(if $(SAN),-fsanitize=$(SAN) -fno-omit-frame-pointer)
CPPFLAGS += -I. -isystem $(PLAIN)/schema $(PKG_CFLAGS) -DVXHA_VERSION='"$(VERSION)"'
override LDFLAGS += -pthread $(if $(SAN),-fsanitize=$(SAN),-pie -Wl,-z,relro,-z,now)
ifneq ($(SAN),)
# With gcc's shared ones UBSan ignores log_path, and a daemon has no standard error.
override LDFLAGS += $(if $(IS_GCC),-static-libasan -static-libubsan)
endif
VERSION := 0.7.0
export PATH := $(PATH):/usr/sbin:/sbin

# With ccache installed, all clones share their objects. So no object names the directory of its clone.
export VXHA_CACHE := $(shell $(if $(filter-out undefined,$(origin VXHA_CACHE)),VXHA_CACHE='$(VXHA_CACHE)') tests/cache-directory)
CCACHE := $(if $(VXHA_CACHE),$(shell command -v ccache))
COMPILE = $(if $(CCACHE),CCACHE_DIR='$(VXHA_CACHE)/objects' CCACHE_BASEDIR='$(CURDIR)' $(CCACHE) $(CC) -fdebug-prefix-map='$(CURDIR)'=.,$(CC))

comma := ,
Q := $(if $(V),,@)
# The same makefile once more, on all cores unless a number of jobs was given.
again = $(MAKE) --no-print-directory $(if $(filter -j%,$(MAKEFLAGS)),,-j$(shell nproc))
say = $(if $(V),,@printf '  %-7s %s\n' '$(1)' '$(2)';)

# Each program has one static library of its subdirectories. The files at its top become the program.
LIB_base := $(wildcard base/*.c base/*/*.c)
LIB_agent := $(filter-out agent/snmp/agentx.c,$(wildcard agent/*/*.c))
LIB_cpg := $(wildcard cpg/*/*.c)
LIB_volio := $(wildcard volio/*/*.c volio/*/*/*.c) volio/settle.c
LIB_vxconfigd := $(filter-out vxconfigd/cmd/%,$(wildcard vxconfigd/*/*.c vxconfigd/*/*/*.c)) vxconfigd/reset.c vxconfigd/wiring.c
LIB_cmd := $(wildcard vxconfigd/cmd/*/*.c)

sources_with = $(shell grep -rl --include='*.c' '$(1)' agent base cpg volio vxconfigd)
VARIANT_SRC := $(if $(FAULTS),$(call sources_with,"base/fault.h")) $(if $(PROTOCOL_MAX),$(call sources_with,VX_PROTOCOL_MAX))
obj = $(foreach c,$(1),$(if $(filter $(c),$(VARIANT_SRC)),$(B),$(PLAIN))/obj/$(c:.c=.o))
PB := $(PLAIN)/schema/vxha.pb-c.c
L := $(B)/lib

DAEMONS := $(addprefix $(B)/bin/,vxclustd vxiod vxconfigd vxclustadm)
CMDS := $(addprefix $(B)/bin/,$(sort $(shell grep -o 'X(v[a-z]*)' vxconfigd/cmd/cli/utilities.h | tr -d 'X()')))
UDEV_PROBE := $(B)/udev/vxha_id
SNMPD := $(B)/snmp/vxsnmpd

.PHONY: all programs snmp build deps clean help
.DELETE_ON_ERROR:
.SECONDARY:

all: build ## the same as build
programs: $(DAEMONS) $(CMDS) $(UDEV_PROBE) ## compile the programs that are installed
snmp: $(SNMPD) ## compile the SNMP subagent, which needs net-snmp
build: programs $(if $(SNMP_LIBS),snmp) ## compile the programs, and the tools of the lab

deps: ## install the Debian packages that the build and the tests need
	$(Q)tests/deps

clean: ## remove all build directories
	$(Q)rm -rf build build-p* build-san build-faults build-san-faults

MAIN_TARGETS := demo check deps build check-unit check-lint lifesim compile_commands.json install deb
help: ## print the main targets; ALL=1 prints all targets and variables
ifeq ($(ALL),)
	@for target in $(MAIN_TARGETS); do \
		sed -n "s/^$$target:.* ## //p" $(filter-out %.d,$(MAKEFILE_LIST)) | xargs -d '\n' printf '  %-21s %s\n' $$target; done
	@printf '\n"make help ALL=1" lists all targets and variables.\n'
else
	@awk -F ':.* ## ' 'FNR == 1 { title = "\n" FILENAME "\n" } \
		/^[a-z_.-]+:.* ## / { printf "%s  %-21s %s\n", title, $$1, $$2; title = "" }' $(filter-out %.d,$(MAKEFILE_LIST))
	@printf '\nvariables\n'; sed -n 's/^#   \([A-Z_]*=\)/  \1/p' Makefile
endif

# The commands are those of a dry run. A file that the simulators compile again keeps its first command, that of the product.
compile_commands.json: $(PB) always ## tell clangd and other editors how each file is compiled
	$(call say,GEN,$@)$(MAKE) --no-print-directory --dry-run --always-make V=1 VXHA_CACHE= build test-programs | \
		sed -n 's/^\(mkdir .* && \)\?\(.* -o .*\.c\)$$/\2/p' | \
		jq -Rn '[inputs | { directory: "$(CURDIR)", command: ., file: (split(" ") | last) }] | unique_by(.file)' >$@

# Everything comes after the schema: with another compiler all is made anew.
.PHONY: always
$(PLAIN)/schema/compiler: always
	$(Q)mkdir -p $(@D) && echo '$(CC) $(COMPILER)' | cmp -s - $@ || echo '$(CC) $(COMPILER)' >$@

# The files that print the version are compiled again when it changes.
$(PLAIN)/schema/version: always
	$(Q)mkdir -p $(@D) && echo '$(VERSION)' | cmp -s - $@ || echo '$(VERSION)' >$@
$(call obj,$(shell grep -rl --include='*.c' VXHA_VERSION agent base cpg packaging tests volio vxconfigd)): $(PLAIN)/schema/version

$(PB): base/vxha.proto $(PLAIN)/schema/compiler
	$(call say,PROTO,$<)
	$(Q)mkdir -p $(@D) && $(PROTOC_C) --c_out=$(@D) -Ibase $<

$(PLAIN)/schema/vxha.pb-c.o: $(PB)
	$(call say,CC,$<)
	$(Q)$(COMPILE) $(CPPFLAGS) $(CFLAGS) -w -c -o $@ $<

$(PLAIN)/obj/%.o: %.c $(PB)
	$(call say,CC,$<)
	$(Q)mkdir -p $(@D) && $(COMPILE) $(CPPFLAGS) $(CFLAGS) -MMD -MP -c -o $@ $<

ifneq ($(B),$(PLAIN))
$(B)/obj/%.o: %.c $(PB)
	$(call say,CC,$< ($(B)))
	$(Q)mkdir -p $(@D) && $(COMPILE) $(CPPFLAGS) $(CFLAGS) $(VARIANT_FLAGS) -MMD -MP -c -o $@ $<
endif

define library
$(L)/lib$(1).a: $(call obj,$(LIB_$(1))) $(2)
	$$(call say,AR,$$@)
	$(Q)mkdir -p $$(@D) && rm -f $$@ && ar rcs $$@ $$^
endef
$(eval $(call library,base,$(PLAIN)/schema/vxha.pb-c.o))
$(foreach l,agent cpg volio vxconfigd cmd,$(eval $(call library,$(l),)))

# The libraries of each program, in link order.
NEED_base := $(L)/libbase.a
NEED_cpg := $(L)/libcpg.a $(L)/libagent.a $(L)/libbase.a
NEED_agent := $(L)/libagent.a $(L)/libbase.a
NEED_volio := $(L)/libvolio.a $(L)/libbase.a
NEED_ring := $(NEED_volio)
NEED_vxconfigd := $(L)/libvxconfigd.a $(L)/libbase.a
NEED_cmd := $(L)/libcmd.a $(NEED_vxconfigd)

link = $(call say,LD,$@)mkdir -p $(@D) && $(CC) $(LDFLAGS) -o $@ $(filter %.o %.a,$^) $(PKG_LIBS) -ldl $(1)
$(B)/bin/vxclustd: $(call obj,cpg/vxclustd.c) $(NEED_cpg)
	$(call link)
$(B)/bin/vxclustadm: $(call obj,agent/vxclustadm.c) $(NEED_agent)
	$(call link)
$(SNMPD): $(call obj,agent/vxsnmpd.c agent/snmp/agentx.c) $(NEED_agent)
	$(call link,$(SNMP_LIBS))
ifeq ($(SNMP_LIBS),)
.PHONY: no-net-snmp
$(call obj,agent/snmp/agentx.c): no-net-snmp
no-net-snmp:
	$(error vxsnmpd needs the development files of net-snmp: install libsnmp-dev or net-snmp-devel)
endif
$(B)/bin/vxiod: $(call obj,volio/vxiod.c) $(NEED_volio)
	$(call link)
$(B)/bin/vxconfigd: $(call obj,vxconfigd/vxconfigd.c) $(NEED_vxconfigd)
	$(call link)
$(UDEV_PROBE): $(call obj,packaging/udev/vxha_id.c) $(NEED_vxconfigd)
	$(call link)
$(CMDS): $(B)/bin/%: $(call obj,vxconfigd/cmd/main.c) $(NEED_cmd)
	$(call link,-Wl$(comma)--undefined=$*_run$(comma)--defsym=utility_run=$*_run)

include packaging/install.mk packaging/packages.mk tests/tests.mk tests/simulators.mk tests/vm/vm.mk
-include $(shell find $(sort $(PLAIN)/obj $(B)/obj) $(B)/sim $(B)/mutants $(B)/datasim $(B)/lifesim -name '*.d' 2>/dev/null)
