/* Logs can fit several faults, such as a pause or a partition, and their scenario assumes one.
 * `tune` tests its fix with each of them alone, and claims a gain only where the runs show one. A
 * function with a `failure` returns false if *failure says why. */
#ifndef CONCLAVE_TUNE_OTHER_FAULTS_H
#define CONCLAVE_TUNE_OTHER_FAULTS_H

#include "analysis/operate/advice/fix/search.h"
#include "scenarios/language/read/assumed.h"

struct json;
struct tune;

/* What a change does against one fault: X(IDENTIFIER, key) */
#define FIX_EFFECTS(X)                                                                             \
    X(HELPS, "helps")                                                                              \
    X(MITIGATES, "softens")                                                                        \
    X(NO_HELP, "no_help")                                                                          \
    X(HARMS, "harms")                                                                              \
    X(UNKNOWN, "unknown") /* in the runs, this fault does not cause the incident */                \
    X(UNTRIED, "untried") /* the budget has ended */
#define FIX_EFFECT_ID(id, key) EFFECT_##id,
enum fix_effect { FIX_EFFECTS(FIX_EFFECT_ID) EFFECT_COUNT };
#undef FIX_EFFECT_ID

struct other_faults {
    const struct fix *fix;                /* that was run; NULL: none, and all else is zero */
    unsigned with[EFFECT_COUNT];          /* a bit for each enum possible_fault with this effect */
    sim_ns lengths[POSSIBLE_FAULT_COUNT]; /* in the runs */
};

/* Fills in t->other_faults for the change that the verdict names. */
bool tune_try_other_faults(struct tune *t, struct failure *failure);

/* "the fault was a pause or a partition" if the advice needs this condition; else NULL. */
const char *tune_fault_condition(const struct tune *t);
/* The sentences of the decision with that condition, and with what the other faults would mean. */
const char *tune_qualify(const struct tune *t, const char *decision);
void tune_write_other_faults_json(struct json *j, const struct tune *t);

#endif
