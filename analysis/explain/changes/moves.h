/* The changes that a table tries. Each is one thing that a user can set. */
#ifndef CONCLAVE_EXPLAIN_CHANGES_MOVES_H
#define CONCLAVE_EXPLAIN_CHANGES_MOVES_H

#include "analysis/explain/changes/table.h"

/* Fills `space` and `candidates` of a table that has its problems. False: *failure says why. */
bool change_list_moves(struct change_table *table, struct failure *failure);
/* The candidate with the remedy's changes, which is added if it is new. NULL: the scenario refuses
 * them, they give a new warning, or memory is out. */
struct change_row *change_row_for(struct change_table *table, const struct remedy *remedy);
/* Whether `check` or the vendor has more objections to the changed settings. */
bool change_adds_warning(const struct scenario *changed, const struct scenario *present);

#define OTHER_DURATIONS_MAX 16u

/* The times among a scenario's settings, in groups that change by one factor: each group of
 * `tunable`, all times, and each one alone. It must not move. */
struct durations {
    struct tune_space space;
    struct tune_setting others[OTHER_DURATIONS_MAX];
    unsigned other_count;
    struct duration_group {
        uint32_t of_space, of_others; /* bits */
    } groups[2 * TUNE_SETTINGS_MAX + OTHER_DURATIONS_MAX + 1];
    unsigned group_count;
};

/* With `limits`, the texts of --vary, there are only their groups. False: *failure says why. */
bool durations_find(struct durations *durations, const struct scenario *scenario,
                    const char *const *limits, unsigned limit_count, struct failure *failure);
/* The remedy has no changes if a value would be outside its limits. */
struct remedy durations_scale(struct durations *durations, unsigned group, double factor,
                              struct arena *arena);

#endif
