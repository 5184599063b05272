/* Measures the outage after a crash of the leader's machine, for all commands. The machine's
 * processes crash at a random phase of the timers, with each possible leader in turn. A light
 * workload with the scenario's write concern runs, so an outage is a time without writes. */
#ifndef CONCLAVE_ADVISER_TESTBED_CRASH_H
#define CONCLAVE_ADVISER_TESTBED_CRASH_H

#include "analysis/adviser/testbed/starts.h"
#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/statistics/estimate.h"

/* After a plain start. Each member that rarely or never wins it adds a few trials. */
#define CRASHES 300u

/* All zero: not measured. */
struct crash {
    struct problems problems; /* of all crashes; `runs` is their number */
    /* In seconds. A crash after which the cluster stays down has an outage of INFINITY. So has a
     * cluster without a leader to lose. */
    double median; /* the median outage */
    double bound;  /* the longest outage plus one write interval; it bounds p99 */
};

/* These functions return false if *failure says why. */

bool crash_measure(const struct testbed *testbed, struct crash *crash, struct failure *failure);

/* The same for a caller that has the starts, and wants to see each crash. */
struct crash_sample {
    const struct starts *starts;
    const struct requirements *required; /* or NULL */
    struct arena *arena;
    /* Results. The trials have no `failure`: it is the loss of the machine of their `leader`. */
    struct injection_result *results;
    size_t count;
};
bool crash_measure_sample(const struct testbed *testbed, struct crash_sample *sample,
                          struct crash *crash, struct failure *failure);

/* Whether a machine has several processes, so that its loss is more than `crash: leader`. */
bool cluster_shares_machines(const struct scenario *s);

bool crash_is_known(const struct crash *crash);
bool crash_stays_down(const struct crash *crash);
/* "p50 1.2 s, at most 3.3 s in 300 trials", or "the cluster stays down". */
struct phrase crash_phrase(const struct crash *crash);
/* For a table: "1.2 s", or "no recovery". */
struct phrase crash_median_phrase(const struct crash *crash);
/* Writes the key "crash": {"p50", "p99"}, or null if the cluster stays down. Both values are null
 * if they are not known. */
void crash_write_json(struct json *j, const struct crash *crash);
#endif
