/* What a scenario says about its own origin: `assumed:` lists the values that are guesses, and
 * `observed:` what real logs showed. Neither key changes a run. */
#ifndef CONCLAVE_LANGUAGE_ASSUMED_H
#define CONCLAVE_LANGUAGE_ASSUMED_H

#include "scenarios/language/read/misconfiguration.h"
#include "scenarios/language/text/yaml.h"
#include "sim/time.h"

struct setting; /* scenarios/language/systems/translation.h */

/* `left_out.NAME: CLAUSE` names a setting of the real cluster that has no model, and says what it
 * does. Such an entry always counts. */
#define LEFT_OUT_PREFIX "left_out."

/* An entry of `assumed:` that counts: the setting still has this value. */
struct guess {
    const char *key; /* as for --set; a system's setting has its main name */
    const struct yaml *value;
    const struct setting *setting; /* of the scenario's system; or NULL */
};

/* Faults that can leave the same lines in logs: X(IDENTIFIER, key, words) */
#define POSSIBLE_FAULTS(X)                                                                         \
    X(PAUSE, "pause", "a pause")                                                                   \
    X(CUT, "cut", "a partition")                                                                   \
    X(FOLLOWER_CUT, "follower_cut", "a partition of another member")                               \
    X(STORE, "store", "an outage of the store")                                                    \
    X(DISK_STALL, "disk_stall", "a slow disk")                                                     \
    X(OTHERS_LOST, "others_lost", "the loss of the other members")                                 \
    X(CRASH, "crash", "the end of a process or machine")
#define POSSIBLE_FAULT_ID(id, key, words) POSSIBLE_##id,
enum possible_fault { POSSIBLE_FAULTS(POSSIBLE_FAULT_ID) POSSIBLE_FAULT_COUNT };
#undef POSSIBLE_FAULT_ID

struct possible_fault_info {
    const char *key, *words;
};
extern const struct possible_fault_info possible_faults[POSSIBLE_FAULT_COUNT];

struct observed {
    bool has_changes;
    uint32_t changes; /* of leader */
    /* The least time without a leader, and the time with two. 0: the logs show none. */
    sim_ns no_leader, two_leaders;
    bool ends_without_leader;
    uint32_t stalls; /* whose length a line states */
    const char
        *failed_failover; /* why one failed, if no fault of a scenario stands for it; or NULL */
    struct misconfigurations mistakes;
    /* With a bit for each enum possible_fault: what the lines allow, and what the scenario has. */
    unsigned possible_faults, assumed_faults;
    sim_ns silence;          /* the longest of these faults lasted about so long; or 0 */
    const char *unexplained; /* warning signs for which the scenario has no fault; or NULL */
    const char *question;    /* whether the real cluster can form and fail over; or NULL */
};

struct provenance {
    const struct guess *guesses; /* in the order of the file */
    uint32_t guess_count;
    struct observed observed;
    const struct yaml *dropped_timeout; /* see failure_timeout_drop_unfit(); or NULL */
};

/* The scenario owns the result. scenario_tree() has neither key. */
const struct provenance *scenario_provenance(const struct scenario *scenario);
/* Whether the value of this key is a guess: `network.latency`, `etcd.election-timeout`. */
bool scenario_guesses(const struct scenario *scenario, const char *key);
/* Whether the whole list of faults is a guess, as in an unedited scenario of `import`. */
bool scenario_faults_are_invented(const struct scenario *scenario);

#endif
