/* A remark is an unbroken series of equal lines from one writer, kept with its text because it can
 * explain a problem: errors, warnings, operators' actions, and lines about elections. */
#ifndef CONCLAVE_LOGS_REMARKS_H
#define CONCLAVE_LOGS_REMARKS_H

#include "analysis/patterns/patterns.h"

#define NO_PATTERN UINT16_MAX
#define REMARK_NAME_MAX 80u

/* Whom a line concerns. */
enum concern {
    CONCERN_UNKNOWN,
    CONCERN_MEMBERS, /* or the store */
    CONCERN_CALLER,  /* whoever connected from `peer`: a member or a client */
    CONCERN_CLIENTS
};

/* How relevant the line is as a quote. */
enum remark_weight {
    WEIGHT_NONE,
    WEIGHT_ROUTINE, /* a healthy member can log it again and again */
    WEIGHT_NOTABLE, /* any warning, or any line about an election or its peers */
    WEIGHT_EVENT,
    WEIGHT_WARNING, /* about an election or its peers */
    WEIGHT_DECISIVE /* an operator's action, an exit, or a known error (not a failed call) */
};

struct log_remark {
    const char *text;    /* of the first line; it is printable, but can contain secrets */
    sim_ns first, last;  /* TIME_NONE if the lines have no time */
    sim_ns gap;          /* the longest time between two of the lines */
    uint32_t file, line; /* of the first line */
    uint32_t segment;    /* 0: the lines have no time */
    uint32_t count;
    uint32_t shape;   /* a hash of its words */
    uint32_t hosts;   /* a hash of the addresses and ids in a line without a pattern */
    uint16_t pattern; /* of an error, or of an event without a time; else NO_PATTERN */
    uint16_t label;
    uint16_t who, target; /* members_find() sets them to numbers of members; 0: unknown */
    enum concern concern;
    enum remark_weight weight;
    bool only_quoted;    /* it is no error and no unknown warning, so no history uses it */
    bool is_unmatched;   /* a warning that matches no pattern */
    bool is_open;        /* the writer lost contact with a voter, and has not logged its return */
    bool is_of_election; /* an unknown warning from a module that deals with members */
    bool is_fatal;       /* the writer exits with this line */
    char peer[REMARK_NAME_MAX], value[REMARK_NAME_MAX]; /* only harmless characters; can be "" */
};

#define REMARKS_MAX 8192u
#define REMARK_CONTEXT_MAX 1024u

struct log_remarks {
    struct log_remark *list;         /* owned */
    const struct log_remark *end;    /* log_prepare() sets it */
    uint32_t count, counts[2];       /* all; those without a pattern, by `only_quoted` */
    uint32_t signs[LOG_SYSTEMS_MAX]; /* lines that look like those of each system */

    /* The state of reading. */
    uint16_t table[2 * REMARKS_MAX];  /* 1 + the latest remark of each key */
    char heading[REMARK_CONTEXT_MAX]; /* the last warning, which a stack trace can continue */
    bool heading_is_event;
    uint32_t opened; /* 1 + the remark that the previous line has begun; or 0 */
};

/* One line, with the fields of its remark that do not come from its text. */
struct remarked_line {
    struct span text;
    struct span parts[PART_COUNT]; /* of its pattern */
    sim_ns at;
    uint32_t file, line, segment;
    uint16_t pattern, label;
    uint8_t kind;              /* of its last event; lines of different kinds are never merged */
    enum remark_weight weight; /* of its events, or of its action */
    bool warns;
    bool is_event;  /* it also matches a pattern about elections */
    bool is_known;  /* it matches any pattern */
    bool continues; /* it has no time of its own, and so belongs to the heading */
};

/* If there are too many remarks, new kinds of lines are left out. */
void remarks_add(struct log_remarks *r, struct patterns *p, const struct remarked_line *line,
                 struct arena *arena);
/* Whether a pattern of this kind matches. `parts` can be NULL. */
bool line_has(struct patterns *p, enum line_kind kind, struct span text, struct span *parts);
/* Replaces control characters and invalid UTF-8. */
void log_make_printable(char *text);
/* Counts the systems whose `sign` the line has. */
void remarks_count_signs(struct log_remarks *r, struct patterns *p, struct span text);

#endif
