/* What a scenario says about its own origin: `assumed:` lists the values that are guesses, and
 * `observed:` what real logs showed. Neither key changes a run. */
#ifndef CONCLAVE_LANGUAGE_ASSUMED_H
#define CONCLAVE_LANGUAGE_ASSUMED_H

#include "scenarios/language/read/mistake.h"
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

struct observed {
    bool has_changes;
    uint32_t changes; /* of leader */
    /* The least time without a leader, and the time with two. 0: the logs show none. */
    sim_ns no_leader, two_leaders;
    bool ends_without_leader;
    uint32_t stalls; /* whose length a line states */
    const char
        *failed_failover; /* why one failed, if no fault of a scenario stands for it; or NULL */
    struct mistakes mistakes;
};

struct provenance {
    const struct guess *guesses; /* in the order of the file */
    uint32_t guess_count;
    struct observed observed;
};

/* The scenario owns the result. scenario_tree() has neither key. */
const struct provenance *scenario_provenance(const struct scenario *scenario);
/* Whether the value of this key is a guess: `network.latency`, `etcd.election-timeout`. */
bool scenario_guesses(const struct scenario *scenario, const char *key);
/* Whether the whole list of faults is a guess, as in an unedited scenario of `import`. */
bool scenario_faults_are_invented(const struct scenario *scenario);

#endif
