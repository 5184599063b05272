/* Lines that are no events, but can tell why a cluster is broken: known errors, unknown warnings,
 * and lines about elections that lack a time. Equal lines of one writer form one remark. */
#ifndef CONCLAVE_LOGS_REMARKS_H
#define CONCLAVE_LOGS_REMARKS_H

#include "analysis/logs/read/patterns.h"

#define NO_PATTERN UINT16_MAX
#define REMARK_NAME_MAX 80u

/* Whom a line concerns. */
enum concern {
    CONCERN_UNKNOWN,
    CONCERN_MEMBERS, /* or the store */
    CONCERN_CALLER,  /* whoever connected from `peer`: a member or a client */
    CONCERN_CLIENTS
};

struct log_remark {
    sim_ns first, last;  /* TIME_NONE if the lines have no time */
    sim_ns gap;          /* the longest time between two of the lines */
    uint32_t file, line; /* of the first line */
    uint32_t stretch;    /* 0: the lines have no time */
    uint32_t count;
    uint32_t shape;   /* of an unknown warning: a hash of its words */
    uint16_t pattern; /* NO_PATTERN for an unknown warning */
    uint16_t label;
    uint16_t who, target; /* members_find() sets them to numbers of members; 0: unknown */
    enum concern concern;
    bool is_open;        /* the writer lost contact with a voter, and has not logged its return */
    bool is_of_election; /* an unknown warning from a module that deals with members */
    bool is_fatal;       /* the writer exits with this line */
    char peer[REMARK_NAME_MAX], value[REMARK_NAME_MAX]; /* only harmless characters; can be "" */
};

#define REMARKS_MAX 8192u
#define REMARK_CONTEXT_MAX 1024u

struct log_remarks {
    struct log_remark *list;      /* owned */
    const struct log_remark *end; /* log_prepare() sets it */
    uint32_t count, warnings;
    uint32_t signs[LOG_SYSTEMS_MAX]; /* lines that look like those of each system */

    /* The state of reading. */
    uint16_t table[2 * REMARKS_MAX];  /* 1 + the latest remark of each key */
    char heading[REMARK_CONTEXT_MAX]; /* the last warning, which a stack trace can continue */
    bool heading_is_event;
};

/* One line, with the fields of its remark that do not come from its text. */
struct remarked_line {
    struct span text;
    struct span parts[PART_COUNT]; /* of its pattern */
    sim_ns at;
    uint32_t file, line, stretch;
    uint16_t pattern, label;
    bool is_event;  /* it also matches a pattern about elections */
    bool is_known;  /* it matches any pattern */
    bool continues; /* it has no time of its own, and so belongs to the heading */
};

/* False: memory is out. If there are too many remarks, new kinds of lines are left out. */
bool remarks_add(struct log_remarks *r, struct patterns *p, const struct remarked_line *line);
/* Keeps a warning for the lines that continue it. */
void remarks_keep_heading(struct log_remarks *r, struct span text, bool is_event);
/* Counts the systems whose `sign` the line has. */
void remarks_count_signs(struct log_remarks *r, struct patterns *p, struct span text);

#endif
