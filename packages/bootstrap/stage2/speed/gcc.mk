
# Appended to gcc's makefile. These files are two thirds of its code and take a thirtieth of the time in
# which it compiles stage 3 (measured with perf). They are not optimised; the rest gets -O2.
cold := $(addsuffix .o, \
	generic-match-% gimple-match-1 gimple-match-2 gimple-match-3 gimple-match-4 gtype-desc options-save \
	insn-dfatab insn-emit-% insn-latencytab insn-output insn-recog-% \
	aarch64-sve-builtins% i386-expand reg-stack reload reload1 sel-sched% modulo-sched early-remat pair-fusion \
	analyzer/% sym-exec/% text-art/% diagnostics/%-sink diagnostics/paths% diagnostics/source-printing \
	%-pretty-print print-% asan ubsan sanopt gimple-harden-% ipa-strub trans-mem omp-% \
	btfout ctf% dwarf2ctf dwarf2out godump var-tracking \
	auto-profile gcov% mcf path-coverage prime-paths profile tree-profile value-prof \
	lto-% %-streamer-in %-streamer-out ipa-cp ipa-devirt ipa-locality-cloning ipa-param-manipulation \
	fixed-value gimple-lower-bitint range-op-float tree-nested tree-switch-conversion \
	gimple-predicate-analysis gimple-ssa-sprintf gimple-ssa-warn-restrict \
	gimple-loop-% graphite% loop-unroll tree-if-conv tree-loop-distribution tree-parloops tree-predcom \
	tree-ssa-loop-prefetch tree-ssa-loop-split tree-ssa-loop-unswitch tree-vect-loop% tree-vect-slp% tree-vect-stmts)
# The front ends are linked first, so they have no cold files: see BACKEND below.
cold := $(filter-out $(ALL_HOST_FRONTEND_OBJS),$(filter $(cold),$(ALL_HOST_OBJS)))
ALL_COMPILERFLAGS += $(if $(filter $(cold) %/cold,$@),-O0,-O2) -fno-asynchronous-unwind-tables

ifeq ($(host),i386-unknown-linux-musl)
# With these two passes, the gcc of stage 1 gives some cloned functions the wrong arguments.
ALL_COMPILERFLAGS += -fno-ipa-cp -fno-ipa-sra
# For 32 bits, small structures are copied by an instruction that is slow to start.
blocks = unrolled_loop:256:noalign,libcall:-1:noalign
ALL_COMPILERFLAGS += -mmemcpy-strategy=$(blocks) -mmemset-strategy=$(blocks)
endif

# Precompiled headers serve one level of optimisation.
$(cold): | config.h.gch/cold
config.h.gch/cold: | $(generated_files)
	$(COMPILER) $(ALL_COMPILERFLAGS) $(ALL_CPPFLAGS) -x c++-header /home/user/files/headers-middle -o cold.gch
	mv cold.gch $@

# Of the copies of an inline function the linker keeps the first, which should be an optimised one.
BACKEND := $(filter-out $(cold) $(BACKEND),$(OBJS)) $(BACKEND)
