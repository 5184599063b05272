/* Reads measured times from a file, as other programs write them, for `empirical(FILE)`. */
#ifndef CONCLAVE_LANGUAGE_SAMPLES_H
#define CONCLAVE_LANGUAGE_SAMPLES_H

#include "scenarios/language/read/reader.h"

struct slice {
    const char *text;
    size_t length;
};

/* Without blanks and line ends at both ends. */
struct slice trimmed(const char *text, size_t length);

/* What the scenario says about the file's numbers. */
struct sample_words {
    const char *unit; /* of numbers without a unit; NULL: the scenario does not say */
    bool round_trips; /* the file has round trips; half of one is a latency */
};

/* Reads the text of a file into a sorted table, in the reader's arena. Returns false after a
 * diagnostic, or if there is no memory. */
bool read_samples(struct reader *r, const struct yaml *at, const char *path, struct slice text,
                  const struct sample_words *words, struct distribution *into);

/* A part of a line that has no valid sample. */
struct sample_refusal {
    unsigned line; /* in the text that was read, from 1; 0: nothing was refused */
    struct slice text;
    const char *what; /* follows the text in a sentence: "is not a number" */
    const char *hint; /* or NULL */
};

struct round_trips {
    int64_t *halves; /* sorted */
    uint32_t count;  /* 0 after a refusal */
    bool of_tool;    /* ping, fping or mtr wrote the text */
    /* Stays empty if no line shows that the text has times at all. */
    struct sample_refusal refusal;
};

/* Reads round trips as read_samples() does, but leaves all messages to the caller. A number has
 * milliseconds unless the text names another unit. Returns false if there is no memory. */
bool read_measured_trips(struct arena *arena, struct slice text, struct round_trips *into);

/* metrics.c: whether the text can have a histogram of Prometheus. */
bool has_buckets(struct slice text);

/* listed.c: times in the scenario itself, as in `empirical(1ms x92, 1.2s x8)`. */
#define LISTED_MAX 200000u
bool are_listed_samples(struct slice text);
bool read_listed_samples(struct reader *r, const struct yaml *at, struct slice text,
                         struct distribution *into);

/* file.c: reads a file in the scenario's folder. Returns false after a diagnostic, or if
 * there is no memory. */
bool read_input_file(struct reader *r, const struct yaml *at, const char *path, struct slice *text);

#endif
