/* What the advice must know about the options of the shipped algorithms. The file of a system has
 * the same facts about its settings. */
#ifndef CONCLAVE_EXPLAIN_ADVICE_SETTINGS_ALGORITHM_FACTS_H
#define CONCLAVE_EXPLAIN_ADVICE_SETTINGS_ALGORITHM_FACTS_H

#include <stdbool.h>

/* The texts are those of `timing` in a system's file; each but the name can be NULL. */
struct timing_fact {
    const char *name, *sensible, *share, *usual, *cost;
    bool can_be_off; /* of the main timeout: 0 means never, and there is then nothing to vary */
};

/* The main timeout comes first, and a NULL name ends the list. NULL: there are no facts. */
const struct timing_fact *algorithm_timing(const char *algorithm);

/* A value that is worth trying, and that neither a technique nor `tunable` names. */
struct algorithm_remedy {
    const char *algorithm, *option, *value, *cost;
};
extern const struct algorithm_remedy algorithm_remedies[]; /* ends with a NULL algorithm */

/* A value that models a bug in the user's program, and what corrects it. */
struct algorithm_bug {
    const char *algorithm, *option, *wrong, *right;
    const char *how; /* as in struct remedy */
};
extern const struct algorithm_bug algorithm_bugs[]; /* ends with a NULL algorithm */

/* Whether an option describes the machines, other software or the modelled implementation. Users
 * cannot change these. */
bool option_is_fact(const char *option);

/* What a cluster gives up without this option; NULL if it is no protection. */
const char *option_protects(const char *option);

#endif
