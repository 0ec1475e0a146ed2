# SPDX-License-Identifier: GPL-2.0-or-later
#
# The two deterministic simulators; see tests/README.md.

.PHONY: simulators mutant-programs sim check-sim check-sim-exhaustive datasim check-datasim check-mutants check-mutants-short

# SEEDS runs start at seed FIRST. KINDS is a mask of the kinds of faults; with 0 the seed chooses them.
SEEDS ?= 100000
FIRST ?= 1
SEED ?= 1
KINDS ?= 0
# The simulated cluster. With DISK_GROUPS=0 the seed chooses their number; HARD=1 adds faults that disable a group.
NODES ?= 3
COPIES ?= 3
FAULT_COUNT ?= 5
DISK_GROUPS ?= 0
SIM_WORLD = --nodes $(NODES) --copies $(COPIES) --groups $(DISK_GROUPS) --faults $(FAULT_COUNT) --kinds $(KINDS) $(if $(HARD),--hard)

simulators: $(addprefix $(B)/tests/,vxsim vxrivals vxdatasim) ## compile the simulators
mutant-programs: $(addprefix $(B)/tests/,vxsim-mutants vxdatasim) ## compile them with the mutations

sim: $(B)/tests/vxsim ## simulate the cluster with one SEED; TRACE=1 prints its events
	$(Q)$< --seed $(SEED) $(SIM_WORLD) $(if $(TRACE),--trace)

check-sim: $(B)/tests/vxsim ## simulate the cluster with many seeds: SEEDS, FIRST
	$(Q)$< --seeds $(SEEDS) --first $(FIRST) $(SIM_WORLD)

check-sim-exhaustive: $(B)/tests/vxsim ## simulate one fault of each kind at each event of a quiet run
	$(Q)$< --exhaustive

datasim: $(B)/tests/vxdatasim ## simulate the data path with one SEED; TRACE=1 prints its events
	$(Q)$< --seed $(SEED) --kinds $(KINDS) $(if $(TRACE),--trace)

check-datasim: $(B)/tests/vxdatasim ## simulate the data path with many seeds: SEEDS, FIRST
	$(Q)$< --seeds $(SEEDS) --first $(FIRST) --kinds $(KINDS)

check-mutants: $(B)/tests/vxsim-mutants $(B)/tests/vxdatasim ## drop each rule in turn, and expect a simulator to notice; MUTANT for one
	$(Q)$(if $(filter V%,$(MUTANT)),,$< --mutants $(MUTANT))
	$(Q)$(if $(filter-out V%,$(MUTANT)),,$(B)/tests/vxdatasim --mutants $(MUTANT))

check-mutants-short: ## the same, but each search begins at a seed that is known to notice the mutation
	$(Q)tests/run tests/sim/test-mutants.sh

# ---- vxsim: the pure cores of the cluster in a simulated world, with small limits ----

SIM_SRC := $(wildcard tests/sim/sim_*.c cpg/membership/*.c) tests/sim/runner.c cpg/node/round.c base/cursor.c base/crc32c.c \
	$(addprefix vxconfigd/protocol/,txn.c txn_master.c takeover.c endings.c) \
	$(addprefix vxconfigd/store/,copies_core.c copies_write.c copies_set.c copies_decide.c) \
	$(addprefix vxconfigd/format/,copy_image.c private_region.c block_codec.c disk_label.c) \
	$(addprefix vxconfigd/metadata/,record.c record_check.c record_edit.c record_list.c disk_tags.c moves.c)
SIM_FAST := $(if $(SAN)$(findstring clang,$(CC)),,-O3 -flto=auto)
$(B)/sim/%.o: %.c $(PB)
	$(call say,CC,$< (sim))
	$(Q)mkdir -p $(@D) && $(CC) $(CPPFLAGS) $(CFLAGS) $(SIM_FAST) -DVX_SMALL -MMD -MP -c -o $@ $<
$(B)/tests/vxsim: $(SIM_SRC:%.c=$(B)/sim/%.o) $(L)/libbase.a
	$(call link,$(SIM_FAST) $(if $(SAN),,-lmimalloc))
$(B)/tests/vxrivals: $(call obj,tests/sim/rivals.c) $(NEED_vxconfigd)
	$(call link)

# The same with the mutations of base/mutant.h, which no released program has.
$(B)/mutants/%.o: %.c $(PB)
	$(call say,CC,$< (mutants))
	$(Q)mkdir -p $(@D) && $(CC) $(CPPFLAGS) $(CFLAGS) -DVX_SMALL -DVX_MUTANTS -MMD -MP -c -o $@ $<
$(B)/tests/vxsim-mutants: $(SIM_SRC:%.c=$(B)/mutants/%.o) $(L)/libbase.a
	$(call link)

# ---- vxdatasim: the library of volio in a simulated world, with small limits and the mutations ----

DSIM_SRC := $(wildcard tests/datasim/*.c) tests/sim/runner.c base/drl_size.c
DSIM_WRAP := mmap munmap madvise eventfd write close pread pwrite fdatasync qb_log_callsite_get2 qb_log_real_
$(B)/datasim/%.o: %.c $(PB)
	$(call say,CC,$< (datasim))
	$(Q)mkdir -p $(@D) && $(CC) $(CPPFLAGS) $(CFLAGS) -DVX_SMALL_DATA -DVX_MUTANTS -MMD -MP -c -o $@ $<
$(B)/datasim/libvolio.a: $(LIB_volio:%.c=$(B)/datasim/%.o)
	$(call say,AR,$@)
	$(Q)rm -f $@ && ar rcs $@ $^
$(B)/tests/vxdatasim: $(DSIM_SRC:%.c=$(B)/datasim/%.o) $(B)/datasim/libvolio.a $(L)/libvxconfigd.a $(L)/libbase.a
	$(call link,$(addprefix -Wl$(comma)--wrap=,$(DSIM_WRAP)))
