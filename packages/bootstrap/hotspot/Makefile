# Compiles HotSpot for x86_64. VERSION comes from the environment.
HOTSPOT := src/hotspot
ROOTS := $(addprefix $(HOTSPOT)/,share os/linux os/posix cpu/x86 os_cpu/linux_x86)

# The features that are left out, and their directories and files.
DISABLED := CDS EPSILONGC G1GC JFR JNI_CHECK JVMCI JVMTI MANAGEMENT NMT PARALLELGC SERVICES SHENANDOAHGC VM_STRUCTS ZGC
UNUSED := adlc/ c2/ cds/ epsilon/ g1/ jfr/ libadt/ opto/ parallel/ shenandoah/ z/ zero/ .*_32 \
    attachListener bcEscapeAnalyzer c2_ ciTypeFlow classLoaderDataShared classLoaderExt compilerEvent heapDumper \
    heapInspection jniCheck jvmci jvmti mallocSiteTable mallocTracker memBaseline memReporter memTracker nmt runtime_ \
    systemDictionaryShared threadStackTracker virtualMemoryTracker vmStructs
SOURCES := $(sort $(shell find $(ROOTS) -name '*.cpp' -o -name '*.S' | grep -v $(UNUSED:%=-e '/%')))

# Most of the compiler's time goes into headers, so the files of a directory are compiled as one unit.
# These cannot be: their private names clash with a neighbour's.
CLASHING := jvm sharedRuntimeTrans sharedRuntimeTrig symbolTable templateTable_x86 universalUpcallHandler_x86_64
SINGLE := $(filter %.S $(foreach name,$(CLASHING),%/$(name).cpp),$(SOURCES))
# This part of JVMTI is needed even when the feature is disabled.
SINGLE += $(HOTSPOT)/share/prims/jvmtiDeferredUpdates.cpp
JOINED := $(filter-out $(SINGLE),$(SOURCES))
OBJECTS := $(addsuffix .o,$(basename $(SINGLE))) $(addsuffix unit.o,$(sort $(dir $(JOINED))))

CPPFLAGS := $(addprefix -I,generated $(ROOTS) $(HOTSPOT)/share/precompiled $(wildcard $(ROOTS:=/include))) \
    $(addprefix -Isrc/java.base/,share/native/include unix/native/include share/native/libjimage) \
    $(DISABLED:%=-DINCLUDE_%=0) -DCOMPILER1 -DPRODUCT -DNDEBUG -DDEBUG_LEVEL='"release"' \
    -DLINUX -DINCLUDE_SUFFIX_OS=_linux -DMUSL_LIBC -DLIBC=musl -D_GNU_SOURCE -D_LARGEFILE64_SOURCE \
    -DAMD64 -DTARGET_ARCH_x86 -DINCLUDE_SUFFIX_CPU=_x86 -DHOTSPOT_LIB_ARCH='"amd64"' -DVM_LITTLE_ENDIAN \
    -DTARGET_COMPILER_gcc -DINCLUDE_SUFFIX_COMPILER=_gcc \
    $(join -DVERSION_FEATURE= -DVERSION_INTERIM= -DVERSION_UPDATE=,$(subst ., ,$(VERSION))) \
    -DVERSION_PATCH=0 -DVERSION_BUILD=0 -DVERSION_STRING='"$(VERSION)"' \
    -DHOTSPOT_VERSION_STRING='"$(VERSION)"' -DHOTSPOT_VM_DISTRO='"OpenJDK"' -DHOTSPOT_BUILD_USER='"user"'
CXXFLAGS := -std=c++14 -O1 -w -fPIC -fvisibility=hidden -fcheck-new -ffp-contract=off -fno-delete-null-pointer-checks \
    -fno-exceptions -fno-lifetime-dse -fno-omit-frame-pointer -fno-rtti -fno-strict-aliasing

all: $(OBJECTS)
$(OBJECTS): | generated

%.o: %.cpp
	@echo $<
	@$(CXX) $(CPPFLAGS) $(CXXFLAGS) -c -o $@ $<

%/unit.cpp:
	@printf '#include "%s"\n' $(notdir $(filter $(wildcard $*/*.cpp),$(JOINED))) > $@

JVMTI = xsltproc --stringparam majorversion 17 $(HOTSPOT)/share/prims/$1 $(HOTSPOT)/share/prims/jvmti.xml
generated:
	mkdir -p $@/jfrfiles $@/jvmtifiles
	$(call JVMTI,jvmtiH.xsl) > $@/jvmtifiles/jvmti.h
	$(call JVMTI,jvmtiHpp.xsl) > $@/jvmtifiles/jvmtiEnv.hpp
	awk -f events.awk $(HOTSPOT)/share/jfr/metadata/metadata.xml > $@/jfrfiles/jfrEventClasses.hpp
	sed 's/@@.*MAJOR@@/61/; s/@@.*MINOR@@/0/' src/java.base/share/native/include/*.template > $@/classfile_constants.h
	touch $@/jfrfiles/jfrEventIds.hpp $@/jfrfiles/jfrTypes.hpp
