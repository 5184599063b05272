/* Reads the values of a varied setting as numbers, so that 5% comes before 10%. */
#ifndef CONCLAVE_VARIANTS_SETTING_VALUES_H
#define CONCLAVE_VARIANTS_SETTING_VALUES_H

enum values_kind {
    VALUES_COUNTS,
    VALUES_DURATIONS, /* in s */
    VALUES_RATES,     /* shares of 1 */
    VALUES_FACTORS,
    VALUES_RANGES, /* they have an order, but no single place on a number line */
    VALUES_NAMES   /* anything else */
};

/* Sorts the texts, names by the alphabet, and writes their numbers. Ranges and names get the
 * numbers 1, 2, 3 … Returns the first kind that all texts are of. */
enum values_kind setting_values_sort(const char **texts, double *numbers, unsigned count);

#endif
