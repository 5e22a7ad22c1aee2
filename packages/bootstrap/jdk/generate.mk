# Runs upstream's generators on the JDK in first/. Their output replaces the stand-ins in gensrc/.
include /usr/share/javac/upstream.mk
include make/conf/module-loader-map.conf

SHARE := src/java.base/share/classes
BASE := gensrc/java.base
YEAR := 1970
HASH := \#
SPACE := $() $()
LOG_DEBUG := >/dev/null
JAVA := first/bin/java -Djava.locale.providers=COMPAT -cp tools
TOOL := $(JAVA) build.tools
commas = $(shell echo $1 | tr ' ' ,)

# What upstream's rules expect.
MODULE := java.base
BUILD_TOOLS_JDK := tools
TOOL_CHARSETMAPPING := $(TOOL).charsetmapping.Main
TOOL_GENERATECHARACTER := $(TOOL).generatecharacter.GenerateCharacter
TOOL_GENERATEEMOJIDATA := $(TOOL).generateemojidata.GenerateEmojiData
TOOL_TZDB := $(TOOL).tzdb.TzdbZoneRulesCompiler
FindFiles = $(foreach pattern,$2,$(shell find $1 -name '$(pattern)'))

all:
include $(patsubst %,$(RULES)/Gensrc%.gmk,CharacterData CharsetMapping EmojiData LocaleData)
include make/modules/java.base/gendata/GendataTZDB.gmk
all: $(TARGETS) $(GENSRC_BASELOCALEDATA) bundles cldr messages others

TOOLS := charsetmapping cldrconverter compileproperties generatecharacter generateemojidata \
    generatelsrequivmaps intpoly makejavasecurity module/GenModuleLoaderMap.java tzdb
tools:
	mkdir -p tzdb
	cp $(SHARE)/java/time/zone/{Ser,ZoneOffsetTransition*,ZoneRules}.java tzdb
	sed -i 's/^package .*/package build.tools.tzdb;/' tzdb/*
	$(JAVA) com.sun.tools.javac.Main -nowarn -d $@ tzdb/* \
	    $$(find $(TOOLS:%=make/jdk/src/classes/build/tools/%) make/langtools/tools/propertiesparser -name '*.java')
	cp -R make/langtools/tools/propertiesparser/resources $@/propertiesparser

$(GENDATA_TZDB_DAT): tools

cldr: $(GENDATA_TZDB_DAT)
	cp $< first/lib
	$(TOOL).cldrconverter.CLDRConverter -base make/data/cldr/common -baselocales en-US -basemodule -year $(YEAR) \
	    -zntempfile $(SHARE)/java/time/format/ZoneName.java.template -tzdatadir make/data/tzdata -o $(BASE)

# Locale data must be classes. Other resource bundles are read from their .properties files.
bundles: tools
	mkdir -p $(BASE)/sun/util/resources
	$(TOOL).compileproperties.CompileProperties -quiet $(foreach file,$(wildcard $(SHARE)/sun/util/resources/*.properties), \
	    -compile $(file) $(file:$(SHARE)/%.properties=$(CURDIR)/$(BASE)/%.java) sun.util.resources.LocaleNamesBundle)

RESOURCES := com/sun/tools/javac/resources
messages: tools
	$(JAVA) propertiesparser.PropertiesParser $(foreach name,compiler launcher, \
	    -compile src/jdk.compiler/share/classes/$(RESOURCES)/$(name).properties gensrc/jdk.compiler/$(RESOURCES))

LOADER_MAP := jdk/internal/module/ModuleLoaderMap.java
# The stand-ins know only ASCII. Other characters are in descriptions of languages, which are not used.
others: tools
	tr -cd ' -~\n' <make/data/lsrdata/language-subtag-registry.txt >subtags
	$(TOOL).generatelsrequivmaps.EquivMapsGenerator subtags $(BASE)/sun/util/locale/LocaleEquivalentMaps.java $(YEAR)
	$(TOOL).intpoly.FieldGen make/jdk/src/classes/build/tools/intpoly/header.txt $(BASE)
	$(TOOL).module.GenModuleLoaderMap -boot $(call commas,$(BOOT_MODULES)) \
	    -platform $(call commas,$(sort $(PLATFORM_MODULES) $(UPGRADEABLE_PLATFORM_MODULES))) \
	    -o $(BASE)/$(LOADER_MAP) $(SHARE)/$(LOADER_MAP)
	$(TOOL).makejavasecurity.MakeJavaSecurity src/java.base/share/conf/security/java.security java.security linux x86 unlimited
