/* Reads a text as a file of samples, for the tests. */
#ifndef CONCLAVE_TESTS_SAVED_H
#define CONCLAVE_TESTS_SAVED_H

#include "scenarios/language/samples/samples.h"
#include "tests/unit/language/reading.h"

/* Writes the sorted samples in microseconds, or the first diagnostic, into `said`. */
void read_text(const char *text, const struct sample_words *words, char said[REPORT_MAX]);

struct saved {
    const char *text, *samples;
};

void expect_samples(const struct saved *saved, size_t count, struct sample_words words);
#define EXPECT_SAMPLES(saved, ...)                                                                 \
    expect_samples(saved, sizeof(saved) / sizeof *(saved),                                         \
                   (struct sample_words) {.unit = __VA_ARGS__})

#endif
