# Builds only the parts of ICU that genrb needs. The tools run for a few seconds, so they are not optimized.
ICU = icu/source
TZCODE = $(ICU)/tools/tzcode
CC = gcc
CFLAGS = -std=gnu17 -w
CXXFLAGS = -std=gnu++17 -w
CPPFLAGS = -I$(ICU)/common -I$(ICU)/i18n -I$(ICU)/tools/toolutil \
    $(patsubst %,-DUCONFIG_NO_%=1,BREAK_ITERATION COLLATION FORMATTING IDNA LEGACY_CONVERSION REGULAR_EXPRESSIONS SERVICE TRANSLITERATION)

all: zic icu-zic tz2icu genrb

zic:
	echo 'static char const PKGVERSION[] = "", TZVERSION[] = "", REPORT_BUGS_TO[] = "";' > glibc/version.h
	printf '#define TZDIR "/usr/share/zoneinfo"\n#define TZDEFAULT "/etc/localtime"\n' > glibc/tzdir.h
	$(CC) $(CFLAGS) -Iglibc glibc/zic.c $(LDFLAGS) -o $@

icu-zic: $(patsubst %,$(TZCODE)/%.c,zic localtime asctime scheck ialloc)
	$(CC) $(CFLAGS) -D_POSIX_C_SOURCE=200112L $^ $(LDFLAGS) -o $@

tz2icu: $(TZCODE)/tz2icu.o
	$(CXX) $^ $(LDFLAGS) -o $@

$(ICU)/common/%.o: CPPFLAGS += -DU_COMMON_IMPLEMENTATION
$(ICU)/tools/toolutil/%.o: CPPFLAGS += -DU_TOOLUTIL_IMPLEMENTATION
objects = $(patsubst %,$(ICU)/$1/%.o,$(basename $(shell cat $(ICU)/$1/sources.txt)))

genrb: $(call objects,tools/genrb) libicu.a
	$(CXX) $^ $(LDFLAGS) -o $@

libicu.a: $(call objects,common) $(call objects,stubdata) \
    $(patsubst %,$(ICU)/tools/toolutil/%.o,filestrm toolutil ucbuf unewdata uoptions uparse)
	$(AR) rc $@ $^
