/* Reads measured times from a file, as other programs write them, for `empirical(FILE)`. */
#ifndef CONCLAVE_LANGUAGE_SAMPLES_H
#define CONCLAVE_LANGUAGE_SAMPLES_H

#include "scenarios/language/read/reader.h"
#include "scenarios/language/text/encoding.h"

struct slice {
    const char *text;
    size_t length;
};

/* Without blanks and line ends at both ends. */
struct slice trimmed(const char *text, size_t length);

/* What the scenario says about the file's numbers. */
struct sample_words {
    const char *unit;   /* of numbers without a unit; NULL: the scenario does not say */
    bool round_trips;   /* the file has round trips; half of one is a latency */
    const char *column; /* the name of the column with the times; NULL: the heading decides */
};

struct measured_times {
    const int64_t *table; /* one-way, sorted */
    uint32_t count;
    bool has_loss;      /* ping, fping or mtr has counted its probes, or a column has the loss */
    uint64_t loss;      /* the rate in each direction, as in struct link_conditions */
    const char *column; /* its name in the heading; NULL if the file has no named column */
};

/* Reads the text of a file; the table lies in the reader's arena. Returns false after a
 * diagnostic, or if there is no memory. */
bool read_samples(struct reader *r, const struct yaml *at, const char *path, struct slice text,
                  const struct sample_words *words, struct measured_times *into);

/* The note on rows without an answer. Only a column of losses makes them a packet loss. */
#define SKIPPED_SAMPLES "skipped %u of %u samples, which have no time"

/* What is wrong with a file. A file of the wrong kind can hold secrets, so `text` is set only if
 * the line or the lines above it have the expected form. */
struct file_error {
    unsigned line;
    struct slice text; /* the wrong part of the line; its `text` is NULL if it must not be shown */
    const char *what;  /* follows the text: "is not a number"; NULL: there was no memory */
    const char *hint;  /* or NULL */
};

/* "`slow` is not a number", or "this line is not a number". Empty if there is no memory. */
const char *file_error_sentence(struct arena *arena, const struct file_error *error);

enum trips_source {
    TRIPS_SINGLE,  /* the text has each time */
    TRIPS_COARSE,  /* `time<1ms` counts as 1 ms */
    TRIPS_SPREAD,  /* made from a summary with the best, worst, average and deviation */
    TRIPS_AVERAGE, /* a summary has only the average */
};

/* The round trips to one host. */
struct round_trips {
    const char *host, *address; /* "" if the text does not name them */
    unsigned line;              /* where they begin */
    int64_t *halves;            /* in nanoseconds, in any order */
    uint32_t count;
    enum trips_source source;
    double sent, lost; /* probes; `sent` is 0 if the text does not tell */
    uint32_t skipped;  /* rows of a column that have no time */
};

/* trips.c: reads the output of ping, fping and mtr, or else a column as read_samples() does, with
 * milliseconds as the default unit. A host can appear several times in the list, which lies in the
 * arena. NULL: *error says why. */
struct round_trips *read_measured_trips(struct arena *arena, struct slice text, uint32_t *count,
                                        struct file_error *error);

/* False if the text is a JVM's GC log, whose times can look like those of ping. Then *error says
 * so. */
bool check_no_gc_log(struct slice text, struct file_error *error);

/* A round trip succeeds only if both of its packets arrive. Both shares are from 0 to 1. */
double loss_each_way(double lost_round_trips);
double loss_of_round_trips(double lost_each_way);

/* metrics.c: whether the text can have a histogram of Prometheus. */
bool has_buckets(struct slice text);

/* listed.c: times in the scenario itself, as in `empirical(1ms x92, 1.2s x8)`. */
#define LISTED_MAX 200000u
bool are_listed_samples(struct slice text);
bool read_listed_samples(struct reader *r, const struct yaml *at, struct slice text,
                         struct distribution *into);

/* file.c: finds a file in the scenario's folder; one that `--set` names can also be in the current
 * folder. Returns NULL after a diagnostic, or if there is no memory. */
const struct input_place *find_input(struct reader *r, const struct yaml *at, const char *path);
/* *text is a result of encoding_read(). False after a diagnostic, or if there is no memory. */
bool decode_input(struct reader *r, const struct input_place *place, enum bad_bytes allowed,
                  struct slice *text);
/* Both, for a file that databases and pages keep whole. For a table, see excerpt.h. */
bool read_input_file(struct reader *r, const struct yaml *at, const char *path, struct slice *text);

#endif
