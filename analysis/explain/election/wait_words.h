/* Names the setting behind a timer's wait, by the rules of algorithms/shared/waits.h. Others' code
 * has only the rule of its `silence` (sim/words.h). */
#ifndef CONCLAVE_EXPLAIN_ELECTION_WAIT_WORDS_H
#define CONCLAVE_EXPLAIN_ELECTION_WAIT_WORDS_H

#include <stdio.h>

#include "algorithms/shared/waits.h"
#include "sim/scenario.h"

struct timer_wait {
    node_id node;
    node_id holder; /* see holder_before() */
    uint32_t timer;
    uint32_t facts; /* set of enum wait_fact */
    sim_ns length;  /* from the setting of the timer, which can be before the outage */
    sim_ns total;   /* of all periods of this timer in this part of the outage */
};

/* Texts of sim/words.h that say what the node waited for. */
struct wait_words {
    const char *text;    /* NULL: that is not known */
    const char *beyond;  /* as in struct wait_rule */
    double share_beyond; /* of the wait */
};
struct wait_words wait_words_of(const struct scenario *s, const struct timer_wait *wait);

/* The node whose options such a text names. `holder` is that of holder_before(). */
node_id wait_owner(const struct scenario *s, const char *text, node_id waiter, node_id holder);
/* Writes such a text, with the name and the value of each setting. */
void wait_put(FILE *out, const struct scenario *s, node_id node, const char *text);

/* The first option in such a text, as the scenario's system calls it. NULL: the text has none, or
 * the system has no setting for it. */
const char *wait_setting(const struct scenario *s, const char *text);

#endif
