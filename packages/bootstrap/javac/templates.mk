# Expands the templates of java.base that need no tool but Spp, by upstream's own rules.
HERE := $(dir $(lastword $(MAKEFILE_LIST)))
TOOL_SPP := python3 $(HERE)spp.py

all:
include $(HERE)upstream.mk
include $(patsubst %,$(RULES)/Gensrc%.gmk,Buffer CharsetCoder Exceptions ScopedMemoryAccess VarHandles)
all: $(TARGETS)
