/* Texts in the words that an algorithm declares (sim/words.h), with the settings of its system. */
#ifndef CONCLAVE_RUNNER_SUMMARY_OWN_WORDS_H
#define CONCLAVE_RUNNER_SUMMARY_OWN_WORDS_H

#include <stdio.h>

#include "sim/scenario.h"
#include "sim/words.h"

/* Never NULL: all members are empty if the algorithm declares no words. */
const struct algorithm_words *own_words(const struct scenario *s);
/* The words of a timer, by its number. They are neutral if the algorithm's list lacks the timer. */
struct timer_words own_words_of_timer(const struct scenario *s, uint32_t timer);

/* Whether texts may speak of terms and votes. Terms that serve as fencing tokens always count. */
bool own_words_have_terms(const struct scenario *s);
/* Whether STEP_DOWN_HIGHER_TERM means what it says. Without votes, a leader yields to a rank. */
bool own_words_yield_to_terms(const struct scenario *s);
/* Whether this reason is only a guess, because the log lines of a server have no terms. */
bool own_words_hide_step_down(const struct scenario *s, enum step_down_reason reason);
/* Writes `before` and "term 3", or nothing if there are no terms. */
void own_words_put_term(FILE *out, const struct scenario *s, const char *before, uint64_t term);

/* Writes a text of sim/words.h with the options of this node. Unknown names keep their braces. */
void own_words_put(FILE *out, const struct scenario *s, node_id node, const char *text);
/* The product of the options in a text; of a range, the lower end counts. */
sim_ns own_words_time(const struct scenario *s, node_id node, const char *text);

/* The setting from which the scenario's system computes an option of its algorithm; or NULL. */
const struct setting *own_words_setting(const struct scenario *s, const char *option);
/* What the option of `key` ("raft.candidate_timeout") means by this value, if it is a zero with a
 * special meaning: "as long as election_timeout". Else NULL. */
const char *own_words_of_zero(const struct scenario *s, const char *key, const char *value);
/* The first later version of the system in which an option can have this value; or NULL. */
const char *own_words_upgrade(const struct scenario *s, const char *option, const char *value);

#endif
