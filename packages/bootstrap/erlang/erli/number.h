// Arithmetic on integers of any size, and on floats.
#pragma once
#include "term.h"

Term make_float(double value);
double to_double(Term number);
Term truncate_float(double value);
int compare_integers(Term a, Term b);

Term add(Term a, Term b);
Term negate(Term a);
Term subtract(Term a, Term b);
Term multiply(Term a, Term b);
Term quotient(Term a, Term b);
Term bit_and(Term a, Term b);
Term bit_or(Term a, Term b);
Term bit_xor(Term a, Term b);
Term shift(Term a, int64_t left); // to the right if negative
