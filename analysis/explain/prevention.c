#include "analysis/explain/prevention.h"

#include <string.h>

#include "analysis/explain/breakdown.h"
#include "analysis/explain/counterfactual.h"
#include "scenarios/language/language.h"

#define NOT_COUNTED UINT32_MAX

/* If no election has a winner, the failed ones count. */
static bool counts_failed(const struct run_record *record)
{
    return elections_counted(&record->result, false) == 0;
}

/* Runs `changed` with the seed of the record. *count is NOT_COUNTED if a limit ends that run, or if
 * its cluster gets no leader: then the elections are not prevented, but missing. */
static bool count_elections(const struct run_record *record, const struct scenario *changed,
                            uint32_t *count, struct failure *failure)
{
    struct run_record there = {0};
    const bool ran
        = run_once(changed, record->result.seed,
                   2 * record->result.events + COUNTERFACTUAL_EVENTS_MAX, NULL, &there, failure);
    *count = NOT_COUNTED;
    if (ran && there.result.status == WORLD_ENDED && !there.result.outages[0].open)
        *count = elections_counted(&there.result, counts_failed(record));
    run_record_free(&there);
    return ran;
}

/* The first technique that is off in `present` and on in `fixed`. False: there is none. */
static bool find_technique(const struct scenario *present, const struct scenario *fixed,
                           struct technique_switch *found)
{
    struct technique_switch before[SWITCHES_MAX], after[SWITCHES_MAX];
    const unsigned before_count = switches_list(present, before);
    const unsigned after_count = switches_list(fixed, after);
    for (unsigned i = 0; i < before_count; i++) {
        bool stays_off = false;
        for (unsigned k = 0; k < after_count; k++)
            stays_off |= strcmp(before[i].name, after[k].name) == 0;
        if (!stays_off) {
            *found = before[i];
            return true;
        }
    }
    return false;
}

static bool count_with(const struct run_record *record, const struct technique_switch *technique,
                       uint32_t *count, struct failure *failure)
{
    struct scenario *changed = switch_apply(technique, record->scenario);
    *count = NOT_COUNTED;
    const bool good = changed == NULL || count_elections(record, changed, count, failure);
    scenario_free(changed);
    return good;
}

bool prevention_find(const struct run_record *record, const struct scenario *fixed,
                     struct prevention *p, struct failure *failure)
{
    const uint32_t before = elections_counted(&record->result, counts_failed(record));
    uint32_t left;
    *p = (struct prevention){.prevented = 0};
    if (!breakdown_applies(&record->result)
        || !find_technique(record->scenario, fixed, &p->technique))
        return true;
    /* The technique must not get the credit for what else a new version changes. */
    if (!count_with(record, &p->technique, &left, failure))
        return false;
    p->prevented = left < before ? before - left : 0;
    return true;
}
