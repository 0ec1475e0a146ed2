# SPDX-License-Identifier: GPL-2.0-or-later
#
# The tests, the demo and the benchmarks; see tests/README.md.

.PHONY: demo soak fuzz check check-ansible check-unit check-lint check-rooms check-lab check-data check-crash check-faults bench bench-san bench-control bench-growth bench-hardening bench-nodes \
	check-analyzer check-portability check-syntax stage lab-ready released unit-programs test-programs tidy-flags

ifneq ($(SAN),)
export LAB_BUILD ?= $(B)
endif

# ---- the programs of the tests ----

TOOL_MAIN := $(wildcard tests/tools/*.c tests/lab/*.c tests/bench/*.c)
# Only `lab up --array` needs libfuse, so the product builds without it.
TOOL_LIBS_labarray := $(shell pkg-config --libs fuse3 2>/dev/null)
TOOL_MAIN := $(filter-out $(if $(TOOL_LIBS_labarray),,tests/lab/labarray.c),$(TOOL_MAIN))
TOOLS := $(foreach t,$(TOOL_MAIN),$(B)/tests/$(notdir $(t:.c=)))
build: $(TOOLS) $(B)/tests/round_up.so

$(B)/tests/round_up.so: tests/lab/preload/round_up.c
	$(call say,CC,$<)mkdir -p $(@D) && $(CC) $(filter-out -fhardened,$(CFLAGS)) -shared -fPIC -o $@ $<

# A tool links base only, but for the benchmark of the I/O engine.
define tool
$(B)/tests/$(notdir $(1:.c=)): $(call obj,$(1)) $(if $(filter tests/bench/engine.c,$(1)),$(NEED_volio),$(NEED_base))
	$$(call link,$$(TOOL_LIBS_$$(@F)))
endef
$(foreach t,$(TOOL_MAIN),$(eval $(call tool,$(t))))

# tests/unit/NAME/test_*.c links the fixtures of its directory, tests/unit/lib, and the libraries NEED_NAME.
UNIT_MAIN := $(wildcard tests/unit/*/test_*.c)
# mold links these many programs several times faster than the default linker. That of Debian 13 cannot read the linker scripts
# with which GCC 16 adds libgcc_s and libatomic, and no test needs either library.
UNIT_LINKER := $(if $(shell command -v mold),-fuse-ld=mold $(if $(IS_GCC),-static-libgcc -fno-link-libatomic))
CHECK_LIBS := $(shell pkg-config --libs check 2>/dev/null)
UNITS := $(foreach t,$(UNIT_MAIN),$(B)/tests/$(notdir $(t:.c=)))
define unit
$(B)/tests/$(notdir $(1:.c=)): $(call obj,$(1) $(filter-out $(UNIT_MAIN),$(wildcard tests/unit/lib/*.c $(dir $(1))*.c))) \
		$(NEED_$(word 3,$(subst /, ,$(1))))
	$$(call link,$(UNIT_LINKER) -Wl$$(comma)--wrap=_mark_point $$(CHECK_LIBS))
endef
$(foreach t,$(UNIT_MAIN),$(eval $(call unit,$(t))))

# The optimizer would take longer over the assertions than they take to run. Without it, gcc cannot bound a number's length.
$(call obj,$(UNIT_MAIN)): private override CFLAGS += -O0 -Wno-format-truncation

# tests/run builds with sanitizers and without the optimizer. The long unit tests spend most of their time in these files.
ifneq ($(SAN),)
$(call obj,base/crc32c.c base/proto.c base/model/record_list.c vxconfigd/metadata/record/touched.c): private override CFLAGS += -O2
endif

unit-programs: $(UNITS) ## compile the unit tests
test-programs: $(UNITS) simulators ## compile the unit tests and the simulators
	@:

# Each lab mounts a copy of this tree over /usr. The lab's own programs have no sanitizers.
stage: build ## install below build/root, which is what the nodes of a lab run
	+$(Q)$(again) install $(if $(SNMP_LIBS),install-snmp) $(if $(wildcard packaging/cockpit.mk),install-cockpit) \
		DESTDIR=$(CURDIR)/$(B)/root PREFIX=/usr >/dev/null
	$(if $(SAN),+$(Q)$(again) SAN= stage)

# Without the git history, the tests that need this build are skipped.
released: ## build the releases from the git history, for the tests of upgrades; RELEASES chooses some
	$(Q)tests/build-released $(RELEASES) || [ $$? = 77 ]

# ---- the main targets ----

# dpkg uses one CPU, so the packages of the tests are installed while the product compiles.
lab-ready:
	$(Q)tests/deps @build
	+$(Q)tests/deps @lab $(TEST_PACKAGES) & $(again) stage; status=$$?; wait $$! && exit $$status

demo: lab-ready ## start three nodes on this machine and show the main job; KEEP=1 leaves them up, LOCAL=1 has no SAN
	$(Q)tests/demo/demo

check: ## run a test of every subject, and lint the changed files; LONG=1 runs all tests, BUDGET=600 a share of them
	+$(Q)$(again) lab-ready TEST_PACKAGES='$(if $(LONG),@lint @integrations @browser,$(if $(shell tests/lint/changed),@lint))'
	$(Q)tests/run

# ---- parts of check ----

check-unit: ## run the unit tests
	$(Q)tests/run tests/unit

check-lint: build ## check formatting, static analysis, includes, cited rules and manual pages
	$(Q)tests/lint/lint

# c-check asks for these flags. The compiler, not clang-tidy, gives the warnings.
tidy-flags: $(PB)
	@echo '-std=gnu23 -D_GNU_SOURCE -w -I. -isystem $(PLAIN)/schema $(PKG_CFLAGS) -DVXHA_VERSION="$(VERSION)"'

# A room is a directory of tests/lint/arrows.txt. All its objects are linked with the libraries of the rooms that it
# may use, and with no other, so a call that runs upward is an undefined reference.
ROOMS := $(filter-out tests/% packaging/%,$(shell tests/lint/arrows --rooms))
room_objects = $(call obj,$(wildcard $(1)/*.c)) $(if $(filter base,$(1)),$(PLAIN)/schema/vxha.pb-c.o)
check-rooms: $(ROOMS:%=$(B)/rooms/%.linked) ## link each directory with only the directories below it
.SECONDEXPANSION:
$(B)/rooms/%.a: $$(call room_objects,$$*)
	$(Q)mkdir -p $(@D) && rm -f $@ && ar rcsT $@ $^
$(B)/rooms/%.linked: $$(call room_objects,$$*) $(ROOMS:%=$(B)/rooms/%.a) tests/lint/arrows.txt
	$(call say,LD,$*/)$(CC) $(LDFLAGS) -Wl,-S,--defsym=main=0,--defsym=utility_run=0,--allow-multiple-definition -o $@ $(filter %.o,$^) \
		$(patsubst %,$(B)/rooms/%.a,$(shell tests/lint/arrows --below $*)) $(PKG_LIBS) $(SNMP_LIBS) -ldl

check-syntax: $(PB) ## compile the sources of the product without making objects
	$(Q)$(CC) $(CPPFLAGS) $(CFLAGS) -fsyntax-only $(shell find agent base cpg packaging volio vxconfigd -name '*.c')

# Some findings of the analyzer are false, so this is no part of check. It sees through more calls without the optimizer.
ANALYZED = $(filter $(shell tests/lint/changed),$(filter-out tests/%,$(filter %.c,$(shell tests/lint/new-c-files))))
check-analyzer: $(PB) ## run GCC's static analyzer on the changed files of the product that are newer than commit ac31003
	$(Q)printf '%s\n' $(ANALYZED) | xargs -r -n 1 -P $$(nproc) $(CC) $(CPPFLAGS) $(LANGUAGE) -fanalyzer -S -o /dev/null

check-lab: build stage ## run the tests that need a cluster; LONG=1 for all of them
	$(Q)tests/run tests/cluster

# ---- longer runs ----

# DATA_SEED chooses the accidents, and DATA_ROUNDS the number of rounds.
DATA_SEED ?= 1
DATA_ROUNDS ?= 20
DATA_LAYOUTS := mirror nolog stripes mirror3 layered concat stripe
DATA_TESTS := files layouts layered attach resize disk-lost sick-disk stranded detach bounds block vxiod fastresync verify pace \
	local policy wide exclusive outage hung-path differs task set-back story-04 blind-master blind-owner half-lost
check-data: build stage $(B)/tests/vxdatasim ## run the long forms of the tests of the data path
	$(Q)tests/run tests/unit/volio
	$(Q)$(B)/tests/vxdatasim --seeds 30000 --first $$(($(DATA_SEED) * 30000))
	$(Q)LONG=1 LIMIT=7200 tests/run \
		$(foreach l,$(DATA_LAYOUTS),"tests/cluster/data/test-accidents.sh $l $(DATA_SEED) $(DATA_ROUNDS)") \
		$(DATA_TESTS:%=tests/cluster/*/test-%.sh)

check-crash: ## kill, cut off and pause daemons at each row of tests/crash/matrix and operations
	+$(Q)$(again) SAN= FAULTS=1 stage
	+$(Q)$(again) build
	$(Q)tests/crash/crash

check-faults: build stage ## break the product in many ways, to show that each check of the demo can fail
	$(Q)tests/story/faults

FUZZ_SRC := tests/fuzz/fuzz_export.c $(addprefix volio/net/,session.c stream.c tls.c wire.c) volio/config/disk_error.c base/format/remote_path.c
fuzz: build ## run libFuzzer on what vxiod reads from other nodes; FUZZ_SECONDS=60
	$(Q)tests/deps clang-22 libclang-rt-22-dev && mkdir -p $(B)/fuzz/corpus
	$(Q)clang-22 $(CPPFLAGS) -std=gnu23 -D_GNU_SOURCE -g -O1 -fsanitize=fuzzer,address,undefined -fno-sanitize-recover=all -o $(B)/fuzz/export $(FUZZ_SRC) \
		$(L)/libbase.a $(PKG_LIBS)
	$(Q)cd $(B)/fuzz && ./export -max_total_time=$(or $(FUZZ_SECONDS),60) -max_len=16384 corpus

soak: ## play days of production under Pacemaker, with a failure on each; DAYS=7 SEED=1, LOCAL=1, PRESSURE=1
	+$(Q)$(again) lab-ready TEST_PACKAGES=@integrations
	$(Q)DAYS=$(or $(DAYS),7) SEED=$(or $(SEED),1) tests/soak/test-soak.sh

check-ansible: ## run the playbooks of the Ansible collection against two nodes
	+$(Q)$(again) lab-ready TEST_PACKAGES='ansible-core xfsprogs'
	$(Q)tests/ansible/playbooks
	$(Q)tests/ansible/local-disks

check-portability: lab-ready ## build for RHEL, new compilers and other processors; SYSTEMS='el9 s390x' selects some
	$(Q)LONG=1 tests/run $(or $(SYSTEMS:%='tests/portability/test-systems.sh %'),tests/portability)

# ---- benchmarks ----

bench: build stage ## measure the data path and the cluster beside their peers
	$(Q)tests/bench/bench
	$(Q)tests/bench/links
	$(Q)tests/bench/backends

bench-san: build stage ## measure large volumes, a large disk group, instant snapshots, hanging disks, applications, backups and a fencing
	$(Q)for part in large log group instant disks application; do tests/bench/bench --only $$part || exit; done
	$(Q)tests/bench/backup
	$(Q)tests/bench/fencing

bench-hardening: build stage ## measure what the hardening adds to the CPU time of vxiod
	+$(Q)$(again) HARDENING= BUILD_DIR=$(B)/unhardened $(B)/unhardened/bin/vxiod
	$(Q)tests/bench/hardening $(B)/unhardened/bin/vxiod

bench-control: build stage $(B)/tests/vxsim ## measure transactions and reconfigurations in depth
	$(Q)tests/bench/bench --only control

bench-growth: build stage ## time every verb at a usual size and at ten times that; ROWS=REGEX selects some
	$(Q)tests/bench/growth '$(ROWS)'

bench-nodes: build stage ## measure a change and a join on 4, 16 and 32 nodes, and lose three nodes under writes
	$(Q)for count in 4 16 32; do tests/bench/nodes $$count || exit; done
