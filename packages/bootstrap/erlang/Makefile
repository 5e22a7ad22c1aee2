# Makes, in out/, the files that replace upstream's binaries, at the paths that they have in its source tree.
include modules.mk otp/lib/compiler/vsn.mk

# Generated modules come before their stand-ins, so a stand-in is used only until its module exists.
DIRECTORIES = generated stand-ins otp/erts/preloaded/src $(patsubst %,otp/lib/%/src,stdlib compiler kernel parsetools)
ERLI = ./interpreter $(addprefix -I,. library $(DIRECTORIES) otp/lib otp/lib/kernel/include otp/lib/stdlib/include) \
	-DCOMPILER_VSN='"$(COMPILER_VSN)"'
GENERATED = generated/erl_parse.erl generated/beam_opcodes.erl

PRELOADED = $(basename $(notdir $(wildcard otp/erts/preloaded/src/*.erl)))
BEAMS = $(PRELOADED:%=out/erts/preloaded/ebin/%.beam) \
	$(KERNEL:%=out/bootstrap/lib/kernel/ebin/%.beam) \
	$(STDLIB:%=out/bootstrap/lib/stdlib/ebin/%.beam) \
	$(COMPILER:%=out/bootstrap/lib/compiler/ebin/%.beam)

all: $(BEAMS) $(patsubst %,out/bootstrap/bin/%.boot,start start_clean no_dot_erlang)
	install -D -m 644 generated/yeccparser.erl out/lib/parsetools/src/yeccparser.erl

generated/yeccparser.erl:
	mkdir -p $(@D)
	$(ERLI) build parser otp/lib/parsetools/src/yeccgramm.yrl $@

generated/erl_parse.erl: generated/yeccparser.erl
	$(ERLI) build parser otp/lib/stdlib/src/erl_parse.yrl $@

generated/beam_opcodes.erl:
	mkdir -p $(@D)
	perl otp/erts/emulator/utils/beam_makeops -compiler -outdir $(@D) otp/lib/compiler/src/genop.tab

out/erts/preloaded/ebin/prim_eval.beam: $(GENERATED)
	mkdir -p $(@D)
	$(ERLI) build assembly otp/erts/preloaded/src/prim_eval.S $@

%.beam: $(GENERATED)
	mkdir -p $(@D)
	$(ERLI) build module $(firstword $(realpath $(addsuffix /$(*F).erl,$(DIRECTORIES)))) $@

%.boot:
	mkdir -p $(@D)
	$(ERLI) build boot otp/lib/kernel/src/kernel.app.src otp/lib/stdlib/src/stdlib.app.src $@
