# Builds the launcher and the C libraries of java.base into jdk/. VERSION comes from the environment.
LIBRARIES := java jimage net nio zip

# The source directories of some components, and the objects made from them.
directories = $(sort $(shell find $(wildcard $(foreach os,share unix linux,$(1:%=src/java.base/$(os)/native/%))) -type d))
objects = $(addsuffix .o,$(basename $(foreach each,$(call directories,$1),$(wildcard $(each)/*.c $(each)/*.cpp))))

CPPFLAGS := -Iheaders -Isrc/hotspot/share/include -Isrc/hotspot/os/posix/include \
    $(addprefix -I,$(call directories,include libfdlibm libjli $(LIBRARIES:%=lib%))) \
    -DLINUX -DMUSL_LIBC -DNDEBUG -D_GNU_SOURCE -D_LARGEFILE64_SOURCE -D_LITTLE_ENDIAN \
    -DARCHPROPNAME='"amd64"' -DVERSION_STRING='"$(VERSION)"' -DENABLE_ARG_FILES
CXXFLAGS := -O1 -w -fPIC -ffp-contract=off -fno-strict-aliasing -fvisibility=hidden
CFLAGS := $(CXXFLAGS) -std=gnu11
LINK = mkdir -p $(@D) && $(CXX) -s -static-libgcc -static-libstdc++ -Wl,-z,defs -o $@ $^ -l:libz.a

all: jdk/bin/java $(LIBRARIES:%=jdk/lib/lib%.so)

$(call objects,launcher libfdlibm libjli $(LIBRARIES:%=lib%)): | headers/classfile_constants.h
headers/%.h: src/java.base/share/native/include/%.h.template
	sed 's/@@.*MAJOR@@/61/; s/@@.*MINOR@@/0/' $< > $@

jdk/bin/java: $(filter %/main.o,$(call objects,launcher)) $(call objects,libjli)
	$(LINK)

jdk/lib/libjava.so: $(call objects,libjava libfdlibm)
jdk/lib/libjimage.so: $(call objects,libjimage)
jdk/lib/libnet.so: $(call objects,libnet) jdk/lib/libjava.so
jdk/lib/libnio.so: $(call objects,libnio) jdk/lib/libjava.so jdk/lib/libnet.so
jdk/lib/libzip.so: $(call objects,libzip) jdk/lib/libjava.so
jdk/lib/%.so:
	$(LINK) -shared -Wl,-soname,$(@F) /usr/lib/jvm/bootstrap/lib/server/libjvm.so
