/* Reads decimal numbers exactly as written, without floating point and without a locale. */
#ifndef CONCLAVE_LANGUAGE_DECIMAL_H
#define CONCLAVE_LANGUAGE_DECIMAL_H

#include <stddef.h>
#include <stdint.h>

/* whole + fraction / 10^places */
struct decimal {
    bool negative;
    uint64_t whole, fraction;
    unsigned places;    /* number of digits in `fraction`, without trailing zeros; at most 18 */
    bool unclear_comma; /* 1,500 */
    bool is_cut;        /* it had more places, which `fraction` lacks */
};

/* Reads a number at the start of the text: 1.5, .5, 1,5, 1_000 or 1.2e-5. The rest of the text
 * begins at *rest, behind any blanks. If the function returns false, *why says what is wrong, as
 * constant text. */
bool read_decimal(const char *text, size_t length, bool with_sign, struct decimal *number,
                  size_t *rest, const char **why);

/* Calculates number * size. Returns false if the result is not a whole number (*why is then
 * `too_fine`), or more than `limit`. */
bool scale_exactly(const struct decimal *number, uint64_t size, uint64_t limit,
                   const char *too_fine, uint64_t *value, const char **why);
/* The same, but rounds to the nearest whole number. */
bool scale_rounded(const struct decimal *number, uint64_t size, uint64_t limit, uint64_t *value,
                   const char **why);

/* places <= 18 */
uint64_t power_of_ten(unsigned places);
/* The bytes of a minus sign at the start of the text, as keyboards and word processors write it;
 * 0 for none. */
size_t minus_at(const char *text, size_t length);

extern const char *const number_missing, *const number_too_large, *const number_with_unclear_comma;

#endif
