/* What trips.c and the readers of ping, fping and mtr share. Each form of line has one reader,
 * which takes the host, the times and the losses from it. */
#ifndef CONCLAVE_LANGUAGE_SAMPLE_TOOLS_H
#define CONCLAVE_LANGUAGE_SAMPLE_TOOLS_H

#include "scenarios/language/samples/lines.h"

/* The times come from the first of these forms that a line has. So single times count more than
 * the summary below them. */
enum tool_form {
    FORM_MTR_REPORT,
    FORM_PING,
    FORM_FPING,
    FORM_FPING_LIST,
    FORM_MTR_RAW,
    FORM_PING_SUMMARY,
    FORM_OTHER_SUMMARY,
    TOOL_FORM_COUNT
};

/* One hop of `mtr --raw`. */
struct mtr_hop {
    struct slice address;
    double sent, answers;
};

#define PROBE_NUMBERS 65536u

/* The probes of one call of ping or fping whose total has not come yet. */
struct tool_call {
    double sent, lost;
    bool is_numbered;
    double first, previous;             /* numbers of probes */
    double skipped;                     /* numbers without a line */
    uint8_t overdue[PROBE_NUMBERS / 8]; /* a bit for each number that counts as lost */
};

/* What the lines about one host have shown so far. */
struct tool_block {
    struct arena *arena;
    struct round_trips trips;
    struct samples forms[TOOL_FORM_COUNT];
    struct tool_call call;
    bool has_gaps;                   /* a call without a total has left out some numbers */
    struct mtr_hop *hops;            /* or NULL */
    unsigned last_hop;               /* the farthest one with an address */
    unsigned long probe;             /* the number of mtr's last probe */
    double report_sent, report_lost; /* of the last hop so far */
    double received;                 /* the answers that the next summary of ping describes */
    double average;                  /* of the last summary, in milliseconds */
    unsigned summary_count;
    struct file_error coarse, miscount; /* `what` is NULL if no line has this fault */
};

/* The readers get every line, and return whether it shows that the text has their form. They leave
 * a refusal in `s`, and a lack of memory in the arena. */
bool read_mtr_report(struct tool_block *b, struct samples *s, struct slice line);
bool read_ping(struct tool_block *b, struct samples *s, struct slice line);
bool read_fping(struct tool_block *b, struct samples *s, struct slice line);
bool read_fping_list(struct tool_block *b, struct samples *s, struct slice line);
bool read_mtr_raw(struct tool_block *b, struct samples *s, struct slice line);
bool read_ping_statistics(struct tool_block *b, struct samples *s, struct slice line);
bool read_other_summary(struct tool_block *b, struct samples *s, struct slice line);

/* Whether another call of mtr begins with the line. */
bool begins_mtr(const struct tool_block *before, struct slice line);
/* Counts the losses of the call of ping or fping that ends here. */
void end_call(struct tool_block *b);
/* Counts the losses that are still open after the last line. */
void end_block(struct tool_block *b);
/* The host that begins at `text`, without the marks around it and the `%eth0` of IPv6. */
const char *host_at(struct arena *arena, const char *text);

#endif
