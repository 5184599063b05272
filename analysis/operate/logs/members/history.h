/* The second step: when each member was up, down or unreachable. This step ignores leadership. */
#ifndef CONCLAVE_LOGS_HISTORY_H
#define CONCLAVE_LOGS_HISTORY_H

#include "analysis/operate/logs/read/sightings.h"

enum member_state {
    MEMBER_UNKNOWN,
    MEMBER_UP,
    MEMBER_UNREACHABLE,
    MEMBER_NEVER_JOINED,
    MEMBER_DOWN
};
extern const char *const member_states[]; /* for JSON */

/* Members in the order of their numbers. Further ones are left out. */
struct member_list {
    name_id list[NAMED_MEMBERS_MAX];
    unsigned count;
};
void member_list_add(struct member_list *l, name_id member);

/* A period in one state. Its length can be 0: a restart proves only that the old process ended. */
struct member_span {
    name_id member;
    enum member_state state;
    enum log_rule rule;
    sim_ns from, to;
    const struct sighting *first, *last; /* the evidence; NULL in the state MEMBER_UNKNOWN */
    /* Of MEMBER_UNREACHABLE. */
    struct member_list reporters;
    sim_ns quiet_until;  /* its first own line in the span, or else the span's end */
    sim_ns shared_until; /* the last time at which two reporters missed it; 0: there is only one */
};

/* The spans of a member follow each other without gaps, from the begin to the end of the logs. */
struct history {
    const struct member_span *spans, *spans_end;
    sim_ns last_line; /* in its log, also an unknown one; 0: there is no log */
};

struct histories {
    struct history *of;        /* for each member, from 1; the one at 0 has no spans */
    struct member_span *spans; /* of all members */
    uint32_t count;
};

/* Fills zeroed memory. Call histories_close() in any case. */
void histories_find(struct histories *all, const struct log_events *log);
void histories_close(struct histories *all);

/* The first span that ends at or after this time; or `spans_end`. */
const struct member_span *history_seek(const struct history *h, sim_ns at);
/* The first span in this state that touches the time from `from` to `to`; or NULL. */
const struct member_span *history_span_in(const struct history *h, enum member_state state,
                                          sim_ns from, sim_ns to);
/* Whether an unreachable member wrote lines meanwhile, and so was neither paused nor down. */
bool history_was_running(const struct member_span *span);
/* When the logs show the member up again after this span; TIME_NONE if they never do. */
sim_ns history_return(const struct history *h, const struct member_span *span);

/* Whether a member led or followed up to some time, as far as its own lines show. */
struct presence {
    sim_ns joined, left; /* when it last joined and left the cluster; or 0 */
    bool is_in;
    const struct log_event *start, *latest; /* its last start, and its last event; or NULL */
};
/* For each member, from 1. */
const struct presence *presences_until(const struct log_events *log, sim_ns until);

#endif
