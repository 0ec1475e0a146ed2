# SPDX-License-Identifier: GPL-2.0-or-later
#
# The three deterministic simulators; see tests/README.md.

.PHONY: simulators mutant-programs sim check-sim check-sim-exhaustive datasim check-datasim lifesim check-lifesim check-stories \
	check-mutants check-mutants-short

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

simulators: $(addprefix $(B)/tests/,vxsim vxrivals vxdatasim vxlifesim) ## compile the simulators
mutant-programs: $(addprefix $(B)/tests/,vxsim-mutants vxdatasim vxlifesim) ## compile them with the mutations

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

lifesim: $(B)/tests/vxlifesim ## simulate the life of a disk group with one SEED or SCRIPT; TRACE=1 prints its events
	$(Q)$< $(if $(SCRIPT),--script $(SCRIPT),--seed $(SEED)) $(if $(LIFE_FAULTS),--faults $(LIFE_FAULTS)) $(if $(TRACE),--trace)

check-lifesim: SEEDS = 1000
check-lifesim: $(B)/tests/vxlifesim ## simulate the life of a disk group with many seeds: SEEDS, FIRST, LIFE_FAULTS
	$(Q)$< --seeds $(SEEDS) --first $(FIRST) $(if $(LIFE_FAULTS),--faults $(LIFE_FAULTS))

check-stories: $(B)/tests/vxlifesim ## play each trouble and each pair of them: PART=K/N, MATCH; TROUBLES=3 samples the triples
	$(Q)$< --troubles $(or $(TROUBLES),2) $(if $(PART),--part $(PART)) $(if $(MATCH),--match '$(MATCH)')

MUTANT_SIMULATORS = $(if $(MUTANT),$(shell tests/sim/test-mutants.sh --simulator $(MUTANT)),vxsim-mutants vxdatasim vxlifesim)
check-mutants: mutant-programs ## drop each rule in turn, and expect a simulator to notice; MUTANT for one
	$(if $(MUTANT_SIMULATORS),,$(error tests/sim/mutants.h has no mutation $(MUTANT)))
	$(Q)set -e; for simulator in $(MUTANT_SIMULATORS); do $(B)/tests/$$simulator --mutants $(MUTANT); done

check-mutants-short: ## the same, but each search begins at a seed that is known to notice the mutation
	$(Q)tests/run tests/sim/test-mutants.sh

# ---- vxsim: the pure cores of the cluster in a simulated world, with small limits ----

SIM_SRC := $(wildcard tests/sim/sim_*.c cpg/membership/*.c) tests/sim/runner.c cpg/node/round.c base/cursor.c base/crc32c.c \
	$(addprefix vxconfigd/protocol/,txn.c txn_master.c takeover.c endings.c) \
	$(addprefix vxconfigd/store/,copies_core.c copies_write.c copies_set.c copies_decide.c) \
	$(addprefix vxconfigd/format/,copy_image.c private_region.c block_codec.c disk_label.c) \
	$(addprefix vxconfigd/metadata/record/,record.c record_check.c record_edit.c disk_tags.c layout_check.c) \
	$(addprefix base/model/,record_list.c records.c plex.c)
SIM_FAST := $(if $(SAN),,$(if $(IS_GCC),-O3 -flto=auto))
$(B)/sim/%.o: %.c $(PB)
	$(call say,CC,$< (sim))
	$(Q)mkdir -p $(@D) && $(COMPILE) $(CPPFLAGS) $(CFLAGS) $(SIM_FAST) -DVX_SMALL -MMD -MP -c -o $@ $<
$(B)/tests/vxsim: $(SIM_SRC:%.c=$(B)/sim/%.o) $(L)/libbase.a
	$(call link,$(SIM_FAST) $(if $(SAN),,-lmimalloc))
$(B)/tests/vxrivals: $(call obj,tests/sim/rivals.c) $(NEED_vxconfigd)
	$(call link)

# The same with the mutations of tests/sim/mutants.h, which no released program has.
$(B)/mutants/%.o: %.c $(PB)
	$(call say,CC,$< (mutants))
	$(Q)mkdir -p $(@D) && $(COMPILE) $(CPPFLAGS) $(CFLAGS) -DVX_SMALL -include tests/sim/mutants.h -MMD -MP -c -o $@ $<
$(B)/tests/vxsim-mutants: $(SIM_SRC:%.c=$(B)/mutants/%.o) $(L)/libbase.a
	$(call link)

# ---- vxdatasim: the library of volio in a simulated world, with small limits and the mutations ----

DSIM_SRC := $(wildcard tests/datasim/*.c) tests/sim/runner.c base/format/drl_size.c base/format/map_size.c vxconfigd/metadata/snapshot/maps.c vxconfigd/metadata/snapshot/resume.c
DSIM_WRAP := map_grain_len volconf_make mmap munmap madvise eventfd write close pread pwrite fdatasync qb_log_callsite_get2 qb_log_real_
$(B)/datasim/%.o: %.c $(PB)
	$(call say,CC,$< (datasim))
	$(Q)mkdir -p $(@D) && $(COMPILE) $(CPPFLAGS) $(CFLAGS) -DVX_SMALL_DATA -include tests/sim/mutants.h -MMD -MP -c -o $@ $<
$(B)/datasim/libvolio.a: $(LIB_volio:%.c=$(B)/datasim/%.o)
	$(call say,AR,$@)
	$(Q)rm -f $@ && ar rcs $@ $^
$(B)/tests/vxdatasim: $(DSIM_SRC:%.c=$(B)/datasim/%.o) $(B)/datasim/libvolio.a $(L)/libvxconfigd.a $(L)/libbase.a
	$(call link,$(addprefix -Wl$(comma)--wrap=,$(DSIM_WRAP)))

# ---- vxlifesim: the real daemons and utilities on a simulated machine ----

# It links the objects of the product, apart from the four main() and the files that have one of its mutations.
LIFE_MAINS := cpg/vxclustd.c vxconfigd/vxconfigd.c volio/vxiod.c agent/vxclustadm.c
LIFE_SRC := $(wildcard tests/lifesim/*.c) tests/sim/runner.c $(LIFE_MAINS) $(call sources_with,LIFE_MUTANT)
LIFE_WRAP := conf_get open close pread pwrite pwritev2 fallocate fdatasync fsync eventfd read write poll usleep sleep clock_gettime getrandom \
	getpid fork kill reboot gethostname geteuid sigprocmask mlock2 qb_log_callsite_get2 qb_log_real_ \
	close_range udid_of_fd udid_is_global realpath stat fstat statx blkid_do_probe conf_text_read adm_daemons_ask cow_writers_note cow_stream_lead message_part_bytes \
	glob sem_wait sem_post io_submit io_request_put copy_run volume_read \
	request_gather answers_add drl_disk_tell_damage map_save_ranges plan_instant_event flock image_catch_signals image_write_full image_write_changes image_restore \
	image_chain_open image_export_is_writable cib_load_live check_gather_management \
	coordinator_report gnutls_set_default_priority_append volconf_make sharing_begin protocol_has disk_content_find __open_2 __read_chk __pread_chk __poll_chk __realpath_chk __gethostname_chk
$(B)/lifesim/%.o: %.c $(PB)
	$(call say,CC,$< (lifesim))
	$(Q)mkdir -p $(@D) && $(COMPILE) $(CPPFLAGS) $(CFLAGS) -U_FORTIFY_SOURCE -include tests/sim/mutants.h -MMD -MP -c -o $@ $<
	$(if $(filter $<,$(LIFE_MAINS)),$(Q)objcopy --redefine-sym main=$(notdir $*)_main $@)
$(B)/tests/vxlifesim: $(LIFE_SRC:%.c=$(B)/lifesim/%.o) $(L)/libvolio.a \
		$(addprefix $(L)/lib,cmd.a vxconfigd.a cpg.a agent.a base.a)
	$(call link,$(addprefix -Wl$(comma)--wrap=,$(LIFE_WRAP)) $(if $(SAN),,-lmimalloc))
