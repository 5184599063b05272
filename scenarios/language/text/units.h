/* Reads and writes numbers with units exactly: durations, rates, factors and drifts. This code uses
 * no floating point and no locale. An overflow is an error; values never wrap. */
#ifndef CONCLAVE_LANGUAGE_UNITS_H
#define CONCLAVE_LANGUAGE_UNITS_H

#include <stddef.h>
#include <stdint.h>

#include "sim/time.h"

/* Each function must be able to read all of the `length` bytes. If not, it returns false, leaves
 * *value unchanged, and sets *why to a constant text like "needs a unit: ns us ms s m h d". */
bool read_duration(const char *text, size_t length, sim_ns *value, const char **why); /* "1.5s" */
bool read_signed_duration(const char *text, size_t length, sim_ns *value, const char **why);
bool read_range(const char *text, size_t length, struct sim_range *value, const char **why);
bool read_rate(const char *text, size_t length, uint64_t *value,
               const char **why); /* 100% is 2^32 */
/* Like read_range(), but the ends can be negative: "-5ms..5ms". */
bool read_signed_range(const char *text, size_t length, struct sim_range *value, const char **why);
bool read_factor(const char *text, size_t length, uint32_t *value,
                 const char **why); /* 1x is 1000 */
bool read_drift(const char *text, size_t length, int64_t *ppb, const char **why);
bool read_drift_range(const char *text, size_t length, struct sim_range *ppb, const char **why);
/* Bytes: "4096", "100B", "1.5MiB". A kB is 1000 bytes, and a KiB is 1024. */
bool read_size(const char *text, size_t length, int64_t *bytes, const char **why);
bool read_count(const char *text, size_t length, uint64_t *value, const char **why);
bool read_fixed(const char *text, size_t length, int64_t *value, const char **why); /* 1 is 2^32 */

/* The unit of time at the start of the text, however it is spelled: "min" is "m". *bytes is the
 * length of the spelling. Returns NULL if there is no unit. */
const char *duration_unit_at(const char *text, size_t length, size_t *bytes);

/* One kind of number: the name that its field type uses, examples, and a description. */
struct number_info {
    const char *name, *examples, *about; /* `examples` has ", " between the values */
};
extern const struct number_info number_infos[]; /* ends with a NULL name */
/* Writes "ns us ms s m h d". */
void write_duration_units(char *text, size_t size);

/* Each function writes the shortest text that reads back as the same value, but no `0.1s` for
 * 100ms. The text has at most UNIT_TEXT_MAX bytes with the NUL. */
#define UNIT_TEXT_MAX 64
void write_duration(char text[UNIT_TEXT_MAX], sim_ns value);
void write_range(char text[UNIT_TEXT_MAX], struct sim_range value);
void write_size(char text[UNIT_TEXT_MAX], int64_t bytes); /* always with a unit: B, KiB, MiB … */
void write_rate(char text[UNIT_TEXT_MAX], uint64_t value);
void write_factor(char text[UNIT_TEXT_MAX], uint32_t value);
void write_drift(char text[UNIT_TEXT_MAX], int64_t ppb);
void write_fixed(char text[UNIT_TEXT_MAX], int64_t value);

#endif
