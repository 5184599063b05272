/* One change of leader while its cause is being found, and questions about its lines. */
#ifndef CONCLAVE_LOGS_CHANGE_H
#define CONCLAVE_LOGS_CHANGE_H

#include "analysis/logs/story/story.h"

#define MOMENT (50 * MILLISECOND) /* lines about one step lie so close together */
#define AFTERMATH (2 * SECOND)    /* a new leader tries to reach the old one at once */
#define ANYONE UINT16_MAX

struct change {
    const struct story *story;
    const struct log_events *log;
    struct leadership *next;
    const struct leadership *old;          /* or NULL */
    name_id leader;                        /* of `old`, or 0 */
    sim_ns from;                           /* when the trouble began, as far as lines show it */
    sim_ns until;                          /* when the leader after the next one began */
    const struct log_event *end, *timeout; /* of the old leader; the last one of the winner */
};

/* The first and the last line of a kind that is about the old leader, or about nobody; or NULL. */
const struct log_event *change_first(const struct change *c, enum line_kind kind, name_id who,
                                     sim_ns from, sim_ns to);
const struct log_event *change_last(const struct change *c, enum line_kind kind, name_id who,
                                    sim_ns from, sim_ns to);
/* The last line of a kind that belongs to this change, and not to the one before. */
const struct log_event *change_recent(const struct change *c, enum line_kind kind, name_id who);
/* Whether a member became a follower after a candidacy: then it found a leader. */
bool change_found_leader(const struct change *c, name_id who, sim_ns from);
/* When so many followers had timed out that the leader had no majority; or TIME_NONE. */
sim_ns change_majority_lost(const struct change *c);

static inline void change_cite(const struct change *c, const struct log_event *e)
{
    story_cite(c->next->evidence, &c->next->evidence_count, e);
}
static inline bool change_ended_before(const struct change *c, sim_ns at)
{
    return c->end != NULL && c->end->at <= at;
}
static inline bool change_has_next_term(const struct change *c)
{
    return c->old != NULL && c->old->term != NO_TERM && c->next->term == c->old->term + 1;
}

/* Tries the rules in their order. False: none applies. */
bool change_find_cause(struct change *c);

#endif
