#define memmove memcpy
#include "memmove.c"
