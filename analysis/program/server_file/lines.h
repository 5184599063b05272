/* Finds the lines of a server's output that tell its role. The patterns are those of `logs`. */
#ifndef CONCLAVE_PROGRAM_LINES_H
#define CONCLAVE_PROGRAM_LINES_H

#include "analysis/patterns/patterns.h"

struct line_patterns {
    struct line_pattern *list;
    uint32_t count;
    bool has_terms; /* a leader tells its term */
    bool has_candidate_terms;
    const char *system; /* whose patterns these are; NULL: the user has written them */
};

/* What one pattern has found in a line. */
struct line_event {
    enum line_kind kind;
    uint32_t pattern; /* its index */
    struct span me, peer;
    bool has_term;
    uint64_t term;
};

/* `logs` is the name of a system, or a list of patterns. They stay until the process ends. False:
 * the reader has a diagnostic, or its arena has failed. */
bool line_patterns_read(struct line_patterns *p, struct reader *r, const struct yaml *logs);

/* For invariants about terms, which are declared `at`. If no pattern `leads` has a term, a leader
 * gets the last one that it has logged. False: that may be an old one, and the reader says so. */
bool line_patterns_need_terms(struct line_patterns *p, struct reader *r, const struct yaml *at);

/* Like line_patterns_read(), for a list of patterns without events. NULL is an empty list. */
bool line_patterns_read_plain(struct line_patterns *p, struct reader *r, const struct yaml *list);

/* Whether any pattern can show that a leader has become a follower. */
bool line_patterns_show_step_down(const struct line_patterns *p);

struct line_pattern_facts {
    enum line_kind kind;
    const char *text;
    bool has_matched; /* in any run so far */
};
struct line_pattern_facts line_pattern_at(const struct line_patterns *p, uint32_t index);

/* Whether a pattern `ignore` matches the line. */
bool line_patterns_ignore(const struct line_patterns *p, struct span line);

/* Writes what the line says, in the order of the patterns. Returns the number of events.
 * Any thread may call it. */
int line_patterns_match(const struct line_patterns *p, struct span line,
                        struct line_event events[PATTERNS_PER_LINE_MAX]);

#endif
