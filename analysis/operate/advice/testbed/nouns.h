/* Words for the figures of trials, which are not the values of headline metrics; see labels.h. */
#ifndef CONCLAVE_ADVICE_TESTBED_NOUNS_H
#define CONCLAVE_ADVICE_TESTBED_NOUNS_H

#include "analysis/base/phrase.h"
#include "sim/scenario.h"

/* What trial_outage() measures: "write outage", or "interruption" if the leader's work is something
 * else than writes. */
const char *noun_of_trial_outage(const struct scenario *scenario);
/* What PROBLEM_LEADER_CHANGES counts, if leaders may have won again: "election", or "promotion"
 * where an older leader can also return without an election, as in Bully and VRRP. */
const char *noun_of_promotions(const struct scenario *scenario);
/* The same, but "leader change", in the system's words, if no leader won again. */
struct phrase noun_of_changes(const struct scenario *scenario, bool reelects);
/* The same with "a" or "an". */
struct phrase noun_of_one_change(const struct scenario *scenario, bool reelects);

#endif
