# Stands in for upstream's configure and make library, so that its rules for generated sources can be included.
# They write to gensrc/MODULE.
SHELL := bash
.SHELLFLAGS := -e -o pipefail -c
TOPDIR := $(CURDIR)
SUPPORT_OUTPUTDIR := $(CURDIR)
OPENJDK_TARGET_OS := linux

AWK := awk
CAT := cat
MV := mv
PRINTF := printf
SED := sed
SH := bash
TOUCH := touch
TR := tr

define NEWLINE


endef
MakeDir = mkdir -p $1
MakeTargetDir = mkdir -p $(@D)
ExecuteWithLog = $2

RULES := make/modules/java.base/gensrc
