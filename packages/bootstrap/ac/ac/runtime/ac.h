/* What the C code from ac needs at run time. It includes no header, so that no C name can clash with an Ada one. */

typedef __INT8_TYPE__ i8;
typedef __INT16_TYPE__ i16;
typedef __INT32_TYPE__ i32;
typedef __INT64_TYPE__ i64;
typedef __UINT8_TYPE__ u8;
typedef __UINT16_TYPE__ u16;
typedef __UINT32_TYPE__ u32;
typedef __UINT64_TYPE__ u64;

/* An unconstrained array, as GNAT has it: `bounds` points to the first and last index of each dimension. */
typedef struct {
    void *data;
    void *bounds;
} ac_fat;

/* Exceptions (RM 11). An exception is identified by the address of its name. */

typedef struct {
    const char *identity;
    i32 length;
    char message[200];
} ac_occurrence;

/* A handled sequence of statements that is being executed. */
typedef struct ac_frame {
    struct ac_frame *outer;
    void *jump[5];
} ac_frame;

extern ac_frame *ac_innermost;
extern ac_occurrence ac_raised;
extern const char ac_constraint_error[], ac_program_error[], ac_storage_error[], ac_tasking_error[];

void ac_raise(const char *identity, const void *message, i32 length) __attribute__((noreturn));
void ac_reraise(const ac_occurrence *occurrence) __attribute__((noreturn));
void ac_leave(ac_frame *frame);

/* Starts `AC_TRY(f) { statements } else { handlers }`. The cleanup also runs for a return or a goto. */
#define AC_TRY(frame)                                                   \
    ac_frame frame __attribute__((cleanup(ac_leave))) = {ac_innermost}; \
    ac_innermost = &frame;                                              \
    if (__builtin_setjmp(frame.jump) == 0)

/* Storage (RM 13.11). */

#define AC_ALIGN(offset, alignment) (((offset) + (alignment) - 1) & -(alignment))

void *ac_allocate(i64 size);
void ac_free(void *pointer);
void ac_enlarge_stack(void);

/* Arithmetic (RM 4.5). */

#define AC_CHECKED(operation, type, left, right)                           \
    ({                                                                     \
        type ac_result;                                                    \
        if (__builtin_##operation##_overflow(left, right, &ac_result))     \
            ac_raise(ac_constraint_error, "overflow check failed", 21);    \
        ac_result;                                                         \
    })

i64 ac_mod(i64 left, i64 right);
u64 ac_power(u64 base, i32 exponent, u64 modulus);
long double ac_real_power(long double base, i32 exponent);
i64 ac_round(long double value);

/* Images and values (RM 3.5). An image is written to a buffer of AC_IMAGE_SIZE bytes, and its length is returned. */

#define AC_IMAGE_SIZE 24

i32 ac_signed_image(u8 *buffer, i64 value);
i32 ac_unsigned_image(u8 *buffer, u64 value);
i32 ac_character_image(u8 *buffer, u8 value);
i64 ac_integer_value(const u8 *text, i64 length, i64 first, i64 last);
i32 ac_enumeration_value(const u8 *text, i64 length, const char *const *images, i32 count);
