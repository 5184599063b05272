/* Says what went wrong in a run, or in many runs. Every command asks this module, so that all of
 * them see the same harms and figures. words.h puts the result into sentences and JSON. */
#ifndef CONCLAVE_PROBLEMS_HARMS_H
#define CONCLAVE_PROBLEMS_HARMS_H

#include "analysis/record/run_record.h"
#include "sim/observe/split_brain.h"

/* X(NAME, key in JSON, meaning), the worst first. */
#define HARMS(X)                                                                                   \
    X(BROKEN_PROMISE, "broken_promise",                                                            \
      "the algorithm violated an invariant or a liveness property")                                \
    X(STAYS_DOWN, "stays_down",                                                                    \
      "the cluster stays down, or its leader keeps changing, and waiting does not help")           \
    X(TWO_WRITERS, "two_writers", "two leaders could write for longer than a handover takes")      \
    X(LOST_WRITES, "lost_writes", "acknowledged writes are lost")                                  \
    X(OUTAGE, "outage", "after the start, there was no usable leader, or writes failed")           \
    X(LEADER_CHANGES, "leader_changes", "elections after the first one had a winner")

#define HARM_ENUM(name, key, meaning) HARM_##name,
enum harm_kind { HARMS(HARM_ENUM) HARM_COUNT };
#undef HARM_ENUM
extern const char *const harm_keys[HARM_COUNT], *const harm_meanings[HARM_COUNT];

/* One kind of harm. It comes in incidents: violations, overlaps of leaders, new leaders that lack
 * writes, outages, or leader changes. Times are in seconds. Lost writes are measured as the time
 * in which the clients made them, which does not depend on their rate. */
struct harm {
    uint64_t runs;  /* that show this harm; 0: none, and all other fields are 0 */
    uint64_t count; /* of incidents, in all runs together */
    double seconds; /* of all incidents, up to the end of their runs */
    double longest; /* of the incidents that ended */
    /* An incident that lasts to the end of its run has no length. */
    uint64_t unfinished; /* so many did */
    double remaining;    /* the longest time from the begin of such an incident to the end */
    /* Of the worst incident: its begin, and its run. Of violations and changes, the first. */
    sim_ns at;
    uint64_t seed;
    bool by_design; /* the system accepts this harm; see words.c for the reasons */
    /* Of HARM_TWO_WRITERS, in all runs together: the writes of split_brain_is_stale_write(). */
    uint64_t stale_writes;
    uint64_t stale_incidents; /* so many of `count` are such writes, and no overlap */
    uint64_t same_leader; /* of HARM_LEADER_CHANGES: so many of `count` elected the last winner */
};

/* How a cluster stays down. DOWN_RESTLESS: outages keep returning, but the cluster serves between
 * them, so no sentence may say that it stays down. DOWN_UNREADABLE: a real client could
 * not read from the healed cluster until the run ended; nobody has waited any longer. */
enum down_kind { DOWN_NO_LEADER, DOWN_NO_WRITES, DOWN_NEVER_LED, DOWN_RESTLESS, DOWN_UNREADABLE };

/* All zero: no runs yet. The outage in which a cluster stays down is not a part of HARM_OUTAGE. */
struct harms {
    uint64_t runs;
    struct harm of[HARM_COUNT];
    enum down_kind down;    /* of the worst incident of HARM_STAYS_DOWN */
    uint64_t restless_runs; /* so many of its runs are DOWN_RESTLESS */
    bool of_writes;         /* there were clients, so an outage is a time without writes */
};

/* What a run shows from the time `from` on; 0 is the whole run. Only a record with an outlook can
 * stay down: see run_find_outlook(). */
struct harms harms_of(const struct run_record *record, sim_ns from);
/* Adds the harms of more runs. */
void harms_add(struct harms *all, const struct harms *more);

static inline bool harms_have(const struct harms *harms, enum harm_kind kind)
{
    return harms->of[kind].runs > 0;
}
/* Whether two leaders acted at the same time. Else HARM_TWO_WRITERS has only stale writes. */
static inline bool harms_have_overlap(const struct harms *harms)
{
    return harms->of[HARM_TWO_WRITERS].count > harms->of[HARM_TWO_WRITERS].stale_incidents;
}
/* HARM_COUNT if nothing went wrong. */
enum harm_kind harms_worst(const struct harms *harms);
/* The seconds without service in all runs together: outages, and staying down. */
double harms_time_down(const struct harms *harms);

/* Whether the runs have HARM_STAYS_DOWN, but only as DOWN_RESTLESS. */
static inline bool harms_are_restless(const struct harms *harms)
{
    return harms->restless_runs > 0 && harms->restless_runs == harms->of[HARM_STAYS_DOWN].runs;
}
/* Whether the leader changed four times or more, in the mean of the runs with a change. */
bool harms_have_many_changes(const struct harms *harms);

/* The seconds of the longest outage that a fault of the leader began, with its write outage. */
double harms_longest_failover(const struct run_record *record);
/* Whether the run ends without a usable leader, or while writes fail. */
bool harms_end_in_outage(const struct run_record *record);
/* When that outage began; SIM_FOREVER if there is none. */
sim_ns harms_down_since(const struct run_record *record);

#endif
