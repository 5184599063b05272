/* A finished run, as the runner makes it and the store writes it. */
#ifndef CONCLAVE_RECORD_RUN_RECORD_H
#define CONCLAVE_RECORD_RUN_RECORD_H

#include "scenarios/language/expression/expression.h"
#include "sim/world.h"

struct expectation_outcome {
    enum truth truth;
    bool has_value;
    double value;  /* of the left side of the comparison */
    bool measured; /* see expression_is_measured() and expectation_cannot_fail() */
};

/* What becomes of the cluster if nobody helps it after the run; see runner/waiting.h. */
enum prognosis {
    PROGNOSIS_UNKNOWN,    /* nobody has asked, or waiting would take too many events */
    PROGNOSIS_SERVES,     /* it serves at the end, or will do so again */
    PROGNOSIS_STAYS_DOWN, /* for as long as the longer run waited */
    PROGNOSIS_UNSTABLE,   /* it serves again and again, but never for long */
};

/* What the run behind a prognosis has measured. All zero: there was no such run. */
struct longer_run {
    sim_ns length;
    sim_ns last_outage; /* the whole length of the outage in which the run ended; 0: unknown */
};

/* Whether enough connected nodes were up to elect a leader. */
enum quorum_state { QUORUM_UNKNOWN, QUORUM_PRESENT, QUORUM_LOST };

enum loss_end {
    LOSS_SUCCEEDED, /* a node won an election, if only the same one after a restart */
    LOSS_RETURNED,  /* the leader could lead again, even if an election went on */
    LOSS_OPEN       /* the run ended first */
};

/* A time in which the newest leader could not lead. */
struct leader_loss {
    sim_ns begin, end;
    node_id leader;
    enum loss_end outcome;
    struct fault_entry entry; /* of the fault that began it */
    bool has_entry;
};

/* A finished run. It owns its memory except for `scenario`, so it can outlive the world and move to
 * another thread. Free it with run_record_free(). */
struct run_record {
    const struct scenario *scenario;
    struct run_result result;
    struct expectation_outcome *expectations; /* scenario->expectation_count of them */
    const uint8_t *causes; /* enum root_cause of each election; NULL: not searched for */
    /* With `causes`: the row of the fault behind each election, then each outage, then each write
     * outage; UINT32_MAX: none. */
    const uint32_t *cause_faults;
    const char *const *cause_names; /* with `causes`: by enum root_cause */
    enum prognosis prognosis;
    struct longer_run longer;
    enum quorum_state final_quorum;    /* known only if the run ends in an outage */
    uint64_t prognosis_events;         /* that run_find_prognosis() needed */
    void *block;                       /* the memory of all arrays */
    struct scenario *drawn;            /* the scenario, if the seed has drawn it; owned; or NULL */
    double took;                       /* seconds of real time; only for JUnit files and progress */
    struct server_notes *server_notes; /* owned; NULL: real servers left nothing to note */
    struct leader_loss *losses;        /* owned; only of runs with objectives, or for a database */
    size_t loss_count;
    struct miss_row *misses; /* owned; if not NULL, those of `result` */
};

void run_record_free(struct run_record *record);

/* The trace hash. Whatever stores, prints or compares one must take it from here, because this
 * asserts that the run has computed it. */
uint64_t run_record_hash(const struct run_record *record);

/* Whether the run reached its end, or its algorithm broke a rule of sim/engine/node_rules.h. Any
 * other run was stopped by a limit, and could have shown more. */
bool run_record_is_complete(const struct run_record *record);
/* The number of violations of the algorithm's invariants. */
uint32_t run_record_broken(const struct run_record *record);
/* Whether an expectation failed or is undecided, or an invariant was violated. Then the exit status
 * is 1. Expectations marked `sometimes` count only in sweeps. */
bool run_record_failed(const struct run_record *record);

#endif
