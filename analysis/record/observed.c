#include "analysis/record/observed.h"

#include <string.h>

#include "analysis/base/join.h"

void possible_faults_write(FILE *out, unsigned set, const char *last_separator)
{
    const size_t count = (size_t) __builtin_popcount(set);
    size_t told = 0;
    for (unsigned f = 0; f < POSSIBLE_FAULT_COUNT; f++)
        if ((set >> f & 1) != 0)
            fprintf(out, "%s%s", join_separator(told++, count, last_separator),
                    possible_faults[f].words);
}

bool observed_problems_are_missing(const struct observed *logs,
                                   const struct simulated_problems *run)
{
    const bool lacks_changes = logs->changes > 0 && run->changes == 0;
    const bool lacks_outage = OBSERVED_FACTOR * run->no_leader + 1 < (double) logs->no_leader / 1e9;
    const bool lacks_second = OBSERVED_FACTOR * run->two_leaders < (double) logs->two_leaders / 1e9;
    return lacks_changes || (lacks_outage && !run->stays_down) || lacks_second;
}

bool has_guessed_fault(const struct scenario *scenario)
{
    const struct provenance *p = scenario_provenance(scenario);
    for (const struct guess *g = p->guesses; p->guess_count > 0 && g < p->guesses + p->guess_count;
         g++)
        if (strncmp(g->key, "faults.", 7) == 0 || strncmp(g->key, "hiccups.", 8) == 0)
            return true;
    return false;
}

bool observed_write_doubt(FILE *out, const struct scenario *scenario)
{
    const struct observed *logs = &scenario_provenance(scenario)->observed;
    if (!has_guessed_fault(scenario) || logs->possible_faults == 0 || logs->assumed_faults == 0)
        return false;
    fputs("The logs do not tell whether the fault was ", out);
    possible_faults_write(out, logs->possible_faults, " or ");
    fputs("; this scenario assumes ", out);
    possible_faults_write(out, logs->assumed_faults, " and ");
    fputc('.', out);
    return true;
}

const char *counterfactual_verdict(const struct scenario *scenario)
{
    return has_guessed_fault(scenario)
               ? "This holds for the assumed faults, and need not be the real cause"
               : "A counterfactual run confirms the cause";
}
