/* Compares the elections of a run with those of a counterfactual run (--twin), which has the same
 * random values and another setting. */
#ifndef CONCLAVE_EXPLAIN_ELECTION_DIFF_H
#define CONCLAVE_EXPLAIN_ELECTION_DIFF_H

#include "analysis/runner/run_one.h"

enum election_change { PAIR_SAME, PAIR_MOVED, PAIR_VANISHED, PAIR_APPEARED };
extern const char *const election_change_names[];

struct election_pair {
    enum election_change change;
    const struct election_row *here;  /* in the first run; NULL: the election appeared */
    const struct election_row *there; /* in the second run; NULL: the election vanished */
};

/* Pairs the elections in the order of time. Two elections belong together if they have the same
 * trigger, and their leaders were lost at the same time. If no leader was lost, the elections must
 * begin within one second of each other. The elections at the start always belong together.
 * `pairs` needs room for the elections of both runs. Returns the number of pairs. */
size_t elections_pair(const struct run_result *here, const struct run_result *there,
                      struct election_pair *pairs);

struct election_diff {
    struct run_record record; /* of the changed scenario */
    struct election_pair *pairs;
    size_t count;
};

/* Runs `changed` with the seed of `here`, and pairs the elections. False: *failure says why. Else
 * call election_diff_clear(). */
bool election_diff_find(const struct run_record *here, const struct scenario *changed,
                        uint64_t events_max, struct election_diff *diff, struct failure *failure);
void election_diff_clear(struct election_diff *diff);

#endif
