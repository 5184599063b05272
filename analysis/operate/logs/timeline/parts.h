/* What the files of this folder share. */
#ifndef CONCLAVE_LOGS_PARTS_H
#define CONCLAVE_LOGS_PARTS_H

#include "analysis/operate/logs/timeline/timeline.h"

#define MOMENT (50 * MILLISECOND)      /* the longest time between two lines about one event */
#define LINE_DELAY (250 * MILLISECOND) /* between an event and the line about it */
#define HANDOVER (2 * SECOND)          /* a new leader contacts the old one within this time */
#define NEAR (10 * SECOND)             /* the longest time between an error and its effect */

/* The parts of log_timeline_make(), in their order. */
void leaderships_find(struct log_timeline *t);
void changes_explain(struct log_timeline *t);
void timing_find(struct log_timeline *t);
void overlaps_find(struct log_timeline *t);
void outages_estimate(struct log_timeline *t);
void periods_find(struct log_timeline *t);
void misconfigurations_find_in_logs(struct log_timeline *t);
void findings_collect(struct log_timeline *t);
void quotes_choose(struct log_timeline *t);

/* Until periods_find(), the timeline has only the periods in which something was wrong. */
void period_add(struct log_timeline *t, struct period p);
/* Adds a line, unless it is NULL, or the evidence has it or is full. */
void cite(struct evidence *evidence, const struct log_event *e);
/* The time of the member's last line between these times, known or not; or TIME_NONE. */
sim_ns last_line_in(const struct log_events *log, name_id who, sim_ns from, sim_ns to);

/* As log_first() and log_last(), for lines about the old leader of a change. */
#define FIRST(c, kinds, who, from, to) log_first((c)->log, kinds, who, (c)->predecessor, from, to)
#define LAST(c, kinds, who, from, to) log_last((c)->log, kinds, who, (c)->predecessor, from, to)

static inline bool change_ended_before(const struct leadership *c, sim_ns at)
{
    return c->loss != NULL && c->loss->at <= at;
}
static inline bool change_has_next_term(const struct leadership *c)
{
    return c->old != NULL && c->old->term != NO_TERM && c->term == c->old->term + 1;
}
static inline bool change_ends_process(const struct leadership *c)
{
    return c->cause == LOG_CAUSE_CRASH || c->cause == LOG_CAUSE_EXIT;
}
/* Whether the old leader stepped down because it lost quorum or its store. */
static inline bool change_gave_up(const struct leadership *c)
{
    return c->cause == LOG_CAUSE_QUORUM || c->cause == LOG_CAUSE_LEASE;
}
/* When the leader after this one began, or the logs ended. */
static inline sim_ns change_next(const struct leadership *c)
{
    return c->member != 0 ? c[1].at : c->at;
}
/* Whether a member became a follower after a candidacy: then it found a leader. */
bool change_found_leader(const struct leadership *c, name_id who, sim_ns from);
/* The rejected vote request of a stale candidate that deposed the old leader; or NULL. */
const struct log_event *change_find_rejection(const struct leadership *c);
/* Tries the rules in their order. False: none applies. */
bool change_find_cause(const struct log_timeline *t, struct leadership *c);
/* Sets `stalled_disks`, and cites their lines. */
void change_find_stalled_disks(const struct log_timeline *t, struct leadership *c);
void change_find_possible_faults(const struct log_timeline *t, struct leadership *c);
/* Sets `failing_from` and `failing_to`. */
void change_find_failures(struct leadership *c);
/* Whether another member than the old leader failed to reach the store in this time. */
bool others_miss_store(const struct leadership *c, sim_ns from, sim_ns to);
/* An outage can have begun later than its estimate. Only what came after this time explains it. */
static inline sim_ns period_certain_from(const struct log_timeline *t, const struct period *p)
{
    if (p->state != PERIOD_NO_LEADER)
        return p->from;
    return later(p->from, p->to - p->outage.min - log_rounding(t->log) - LINE_DELAY);
}
/* Without a member list and with logs missing, the members that timed out may be a minority. */
static inline bool knows_majority(const struct log_timeline *t)
{
    return !t->log->needs_majority || t->log->listed > 0 || !t->partial;
}
/* For a period without a known leader. NULL: enough voters ran, or the histories do not tell. */
const struct quorum_loss *quorum_loss_in(const struct log_timeline *t, const struct period *p);

/* The followers that have timed out on their leader. Begin with zeros. */
struct timed_out {
    const struct log_event *timeouts[16]; /* the first one of each */
    uint32_t count;
    uint32_t stopped; /* voters that do not run */
    bool agreed;      /* a voter says that enough of them agree */
};
/* Processes the next event. True: the leader has lost quorum. */
bool timed_out_add(struct timed_out *d, const struct log_events *log, name_id leader,
                   const struct log_event *e);

/* How long a member waits at some time. */
struct timeouts {
    sim_ns usual, interval, lease; /* for estimates; the formulas of struct log_system */
    bool guessed;                  /* these three rest on the `value` of struct timing */
    /* Bounds of the time from the leader's loss to the timeout; 0 and TIME_NONE if unknown. */
    sim_ns least, most;
};
/* The timeouts of a member while it followed `leader`, which can be 0. A setting is known if the
 * member has logged it by then, and the leader has logged no other value. The configuration counts
 * for members that never log the setting. */
struct timeouts timing_at(const struct log_timeline *t, name_id member, name_id leader, sim_ns at);

/* The first line that shows a member timing out on the old leader of this change; or NULL. */
const struct log_event *outage_timeout(const struct leadership *c);
/* Whether that line followed a full timeout, and not a release of the leadership. */
bool outage_has_waited(const struct leadership *c);
/* The line that shows the moment at which the old leader's process ended; or NULL. */
const struct log_event *outage_closing(const struct leadership *c);
/* The last instant before `until` at which a line proves that the leader led; or TIME_NONE. */
sim_ns outage_last_sign(const struct leadership *c, sim_ns until);

#endif
