/* The changes that a search tries. Each is one thing that a user can set. */
#ifndef CONCLAVE_EXPLAIN_CHANGES_MOVES_H
#define CONCLAVE_EXPLAIN_CHANGES_MOVES_H

#include "analysis/explain/changes/remedies.h"

/* Adds the moves for a scenario as written: its remedies, defaults, switches, layouts and some
 * other timeouts. They borrow from *space, which this opens. False: *failure says why. */
bool change_list_moves(struct remedies *list, const struct scenario *scenario,
                       struct tune_space *space, struct failure *failure);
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
/* Bits of the settings in the first group of `tunable`, without the interval of the heartbeats. */
uint32_t tune_timeouts_of(const struct tune_space *space);
/* The remedies of these two have no changes if a value would be outside its limits. */
struct remedy tune_scale(const struct tune_space *space, uint32_t settings, double factor,
                         struct arena *arena);
struct remedy durations_scale(const struct durations *durations, unsigned group, double factor,
                              struct arena *arena);

#endif
