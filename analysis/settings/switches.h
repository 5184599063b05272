/* The techniques that one option of an algorithm turns on, such as pre-vote. */
#ifndef CONCLAVE_SETTINGS_SWITCHES_H
#define CONCLAVE_SETTINGS_SWITCHES_H

#include "sim/scenario.h"

#define SWITCHES_MAX 32u
#define SWITCH_TEXT_MAX 96

struct technique_switch {
    char name[SWITCH_TEXT_MAX];  /* "pre-vote" */
    const char *option;          /* "pre_vote" */
    char key[SWITCH_TEXT_MAX];   /* "raft.pre_vote", or "etcd.pre-vote" */
    char value[SWITCH_TEXT_MAX]; /* "true" */
    /* If the system has no such setting, the version with the technique; or NULL. Borrowed. */
    const char *upgrade;
};

/* Lists the techniques of the scenario's algorithm that are off. Returns their number. */
unsigned switches_list(const struct scenario *scenario, struct technique_switch list[SWITCHES_MAX]);
/* The scenario with the technique turned on; free it with scenario_free(). NULL: the technique does
 * not fit the scenario's other settings. */
struct scenario *switch_apply(const struct technique_switch *entry,
                              const struct scenario *scenario);

#endif
