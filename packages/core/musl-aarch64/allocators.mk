# Appended to musl's config.mak: builds both allocators.
objects = $(foreach name,$1,obj/src/malloc/$(name).o obj/src/malloc/$(name).lo)
rename = $(foreach name,$1,-D$(name)=__mallocng_$(name))

# musl's allocator gives up the standard names.
$(call objects,calloc free lite_malloc realloc): CPPFLAGS += $(call rename,calloc free malloc realloc)
$(call objects,mallocng/aligned_alloc mallocng/malloc_usable_size): CPPFLAGS += $(call rename,aligned_alloc malloc_usable_size)

# Without an instruction for a_crash, musl writes to address 0, and gcc then drops the allocator's check for overflows.
ifeq ($(ARCH),aarch64)
CPPFLAGS += -Da_crash=__builtin_trap
endif

# -fwhole-program drops unused code and hides mimalloc's names, which a program's own copy would collide with.
$(call objects,mimalloc): CFLAGS += -std=gnu11 -fbuiltin -fno-builtin-malloc -fwhole-program
$(call objects,mimalloc): CPPFLAGS += -Imimalloc -Imimalloc/include -idirafter $(shell $(CC) -print-file-name=include)

ALL_LIBS += lib/libmallocng.a lib/libmallocng_nonshared.a lib/libmallocng.so.1

lib/libmallocng.a: mallocng/libmallocng.ld
	cp $< $@

lib/libmallocng_nonshared.a: obj/mallocng.o
	$(AR) rcs $@ $<

# For LD_PRELOAD.
lib/libmallocng.so.1: obj/mallocng.o lib/libc.so
	$(CC) -s -shared -nostdlib -o $@ $< -Llib -lc

obj/mallocng.o: mallocng/mallocng.c | obj
	$(CC) -O2 -fPIC -c -o $@ $<

.DEFAULT_GOAL = all
