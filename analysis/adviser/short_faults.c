#include "analysis/adviser/short_faults.h"

#include <string.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/rule.h"
#include "analysis/base/builder.h"
#include "scenarios/language/systems/translation.h"

/* The entries of `faults` that end within this time, or else the others, as a list in YAML. */
static const char *faults_text(const struct scenario *s, double time, bool are_short,
                               struct arena *arena)
{
    const struct yaml *faults = yaml_find(scenario_tree(s), "faults", NULL);
    const char *separator = "";
    struct builder text;
    FILE *out = builder_open(&text, arena);
    fputc('[', out);
    for (uint32_t i = 0; faults != NULL && i < faults->count && i < s->fault_count; i++) {
        if (fault_ends_within(s, &s->faults[i], time) != are_short)
            continue;
        fputs(separator, out);
        yaml_write(out, faults->entries[i].value);
        separator = ", ";
    }
    fputc(']', out);
    return builder_close(&text);
}

/* False: there are no long faults. Stalls and `chaos` count as short. */
static bool split_faults(const struct scenario *s, double time, struct fix_changes *only_short,
                         struct fix_changes *only_long, struct arena *arena)
{
    const char *long_faults = faults_text(s, time, false, arena);
    *only_short = (struct fix_changes){{{"faults", faults_text(s, time, true, arena)}}, 1};
    *only_long = (struct fix_changes){{{"faults", long_faults}}, 1};
    if (s->chaos.faults > 0)
        fix_changes_set(only_long, "chaos.faults", "0");
    if (s->hiccup_count > 0)
        fix_changes_set(only_long, "hiccups", "[]");
    return strcmp(long_faults, "[]") != 0;
}

bool short_faults_fill(struct advice_search *search, struct candidate *candidate, unsigned trial,
                       struct failure *failure)
{
    struct fix_changes only_short, only_long;
    if (candidate->controls[CONTROL_LONG_FAULTS] == NULL) {
        if (!split_faults(search->bench.scenario, rule_short_time(candidate), &only_short,
                          &only_long, &search->arena))
            return true;
        candidate->controls[CONTROL_SHORT_FAULTS]
            = candidate_altered(search, search->present, &only_short);
        candidate->controls[CONTROL_LONG_FAULTS]
            = candidate_altered(search, search->present, &only_long);
    }
    const enum depth depth = candidate_result(search->present, trial)->depth;
    return search_fill(search, candidate->controls[CONTROL_SHORT_FAULTS], trial, depth, failure)
           && search_fill(search, candidate->controls[CONTROL_LONG_FAULTS], trial, depth, failure);
}
