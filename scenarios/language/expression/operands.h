/* Checks and converts the units of the operands in a comparison. */
#ifndef CONCLAVE_LANGUAGE_EXPRESSION_OPERANDS_H
#define CONCLAVE_LANGUAGE_EXPRESSION_OPERANDS_H

#include "scenarios/language/expression/tree.h"

struct operand_error {
    size_t at; /* of the operator */
    char message[128];
    char hint[128]; /* or "" */
};

/* Gives the term and all terms below it their final dimensions. With `converts`, products are
 * converted between hours and seconds. False: *error, which begins as all zero, has the first
 * operator whose operands do not fit. */
bool operands_resolve(struct term *t, enum dialect dialect, bool converts,
                      struct operand_error *error);

#endif
