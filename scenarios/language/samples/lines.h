/* What samples.c and the readers of its formats share. */
#ifndef CONCLAVE_LANGUAGE_SAMPLE_LINES_H
#define CONCLAVE_LANGUAGE_SAMPLE_LINES_H

#include "scenarios/language/samples/samples.h"

#define HOPS_MAX 256u

struct samples {
    struct reader *reader;
    const struct yaml *at;
    const char *path;
    unsigned line;
    struct sample_words words; /* of the scenario or of a heading */
    int64_t *table;            /* has room for every sample of the text */
    uint32_t count;
    struct slice metric;         /* Prometheus: the name that all samples share */
    struct slice hops[HOPS_MAX]; /* mtr: the address of each hop */
    unsigned last_hop;
    double received;  /* ping -q: number of answers */
    int64_t *summary; /* the table for the samples of a summary; or NULL */
    bool of_tool;
    struct sample_refusal refusal;
};

/* The format of one program. */
struct sample_format {
    bool (*knows)(struct slice line);                   /* whether the line has a sample */
    bool (*read)(struct samples *s, struct slice line); /* false after a diagnostic */
    bool round_trips;
};
extern const struct sample_format sample_tools[]; /* tools.c; `knows` is NULL at the end */
/* Refuses the line if it is part of a summary of ping or mtr. */
bool refuse_summary(struct samples *s, struct slice line);
/* Whether ping begins its output with this line. */
bool begins_ping(struct slice line);
/* Whether this is a line of `fping -C`, as in `db1 : 0.45 - 0.50`; if so, counts its probes. */
bool count_fping_list(struct slice line, double *sent, double *answers);
/* Whether this is a line of `mtr --raw`. */
bool is_mtr(struct slice line);
/* report.c */
struct report_hop {
    struct slice host, address; /* without `mtr -b`, the address is empty */
    double sent, lost;          /* `lost` is a share */
};
/* Whether the line is a valid hop of `mtr --report`; if so, fills *hop. */
bool find_report_hop(struct slice line, struct report_hop *hop);
bool is_report(struct slice line);
bool read_report(struct samples *s, struct slice line);
bool is_ping_summary(struct slice line);
bool read_ping_summary(struct samples *s, struct slice line);
/* columns.c */
bool knows_metric(struct slice line);
bool read_metric(struct samples *s, struct slice line);
bool read_cell(struct samples *s, struct slice line);
bool read_json_samples(struct samples *s, struct slice text);
/* metrics.c */
bool read_histogram(struct samples *s, struct slice text);
bool is_counter(struct slice metric);
/* Names the query whose answer would be a histogram of this metric. */
const char *histogram_hint(struct samples *s, struct slice metric);

sim_ns unit_size(const char *unit);
/* Adds the time at the start of the text, in its own unit or else in `unit`. The time is rounded to
 * nanoseconds, because measurements have digits without a meaning. *rest is the text behind it.
 * Returns false after a diagnostic. */
bool add_time(struct samples *s, struct slice text, const char *unit, struct slice *rest);
/* Adds a diagnostic about the text, and returns false. `hint` can be NULL. */
bool refuse_sample(struct samples *s, struct slice text, const char *hint, const char *what);

struct slice behind(struct slice text, size_t bytes);
/* What follows `word` in the line; `text` is NULL if the line does not contain the word. */
struct slice after(struct slice line, const char *word);
bool has(struct slice line, const char *word);
bool slice_begins(struct slice text, const char *start);
bool begins_with_digit(struct slice text);
/* Compares letters in any case. */
bool is_word(struct slice text, const char *word);
/* Returns the line without blanks at its ends, and moves *next behind it. */
struct slice next_line(const char **next, const char *end);
/* Takes the next word from the start of the text. */
struct slice next_word(struct slice *rest);

#endif
