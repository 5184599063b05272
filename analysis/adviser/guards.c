#include "analysis/adviser/guards.h"

#include <string.h>

#include "analysis/problems/problems.h"

enum fidelity fidelity_of_runs(const struct scenario *scenario, const struct problems *runs,
                               bool stays_down)
{
    const struct problem_sizes mean = problem_sizes_of(runs);
    const struct simulated_problems simulated
        = {mean.of[PROBLEM_LEADER_CHANGES], mean.of[PROBLEM_OUTAGE], mean.of[PROBLEM_SPLIT_BRAIN],
           stays_down};
    const struct observed *logs = &scenario_provenance(scenario)->observed;
    if (logs->mistakes.count > 0)
        return FIDELITY_MISCONFIGURED;
    if (logs->failed_failover != NULL)
        return FIDELITY_OTHER_FAILOVER;
    if (logs->ends_without_leader && !stays_down)
        return FIDELITY_OTHER_ENDING;
    if (observed_problems_are_missing(logs, &simulated))
        return FIDELITY_OTHER_KINDS;
    const double changes = mean.of[PROBLEM_LEADER_CHANGES], seen = logs->changes;
    const bool differs = changes < seen / OBSERVED_FACTOR || changes > OBSERVED_FACTOR * seen + 1;
    return logs->has_changes && differs ? FIDELITY_OTHER_COUNTS : FIDELITY_FULL;
}

bool change_rests_on_guess(const struct scenario *scenario, const struct tune_space *space,
                           const struct fix_changes *changed, bool raises_timeout)
{
    const struct observed *logs = &scenario_provenance(scenario)->observed;
    const struct tune_setting *timeout = tune_timeout(space);
    const bool assumes_timeout = timeout != NULL && scenario_guesses(scenario, timeout->key);
    /* Without logs, the faults do not derive from the settings, so other advice still holds. */
    if (!logs->has_changes)
        return assumes_timeout && raises_timeout;
    bool is_assumed = assumes_timeout || (raises_timeout && logs->unexplained != NULL);
    for (unsigned i = 0; changed != NULL && i < changed->count; i++)
        is_assumed |= scenario_guesses(scenario, changed->list[i].key);
    return is_assumed;
}

void change_write_direction(FILE *out, const struct override *change)
{
    const char *verb = strcmp(change->value, "false") == 0 ? "disable" : "change";
    fprintf(out, "%s `%s`", strcmp(change->value, "true") == 0 ? "enable" : verb,
            name_in_key(change->key));
}
