#include "analysis/advice/cure/of_run.h"

#include "analysis/advice/cure/resemblance.h"
#include "analysis/advice/cure/words.h"
#include "analysis/base/builder.h"
#include "analysis/base/origins.h"

/* Users' own algorithms have no remedies, and a program is too slow for a search. A story
 * is a test, and no cluster to be tuned. */
static bool is_worth_a_search(const struct run_record *record, const struct harms *harms)
{
    /* A member with a higher priority may take over once after the start. */
    const bool is_start = record->result.fault_count == 0 && harms_worst(harms) >= HARM_OUTAGE
                          && harms->of[HARM_LEADER_CHANGES].count <= 1;
    const bool is_story
        = record->scenario->step_count > 0 || record->scenario->campaigns == CAMPAIGNS_MANUAL;
    const bool has_harm = harms_worst(harms) != HARM_COUNT && !is_start;
    return has_harm && record->result.status == WORLD_ENDED && !is_story
           && plugin_file_of_scenario(record->scenario) == NULL;
}

bool cure_of_run(const struct run_record *record, struct json *j, FILE *out, const char *before,
                 struct prevention *prevention, struct failure *failure)
{
    const struct harms harms = harms_of(record, 0);
    /* A longer timeout would only hide the violation under these faults. */
    const struct cure_request request
        = {record->scenario, .budget = CURE_BUDGET_QUICK, .seed = record->result.seed,
           .no_waiting = harms_have(&harms, HARM_BROKEN_PROMISE)};
    struct cures cures;
    struct failure own = {0};
    const bool searches = is_worth_a_search(record, &harms);
    const bool found = searches && cures_find(&cures, &request, &own) && cures_best(&cures) != NULL;
    if (found && j != NULL) {
        cures_write_json(j, &cures);
    } else if (found) {
        fputs(before, out);
        cures_write_sentence(out, &cures);
        fputc('\n', out);
    } else if (j != NULL) {
        json_raw(j, "cures", "[]");
    }
    /* A scenario that the search refuses still has its explanation. */
    bool good = own.set && !own.user ? failure_set(failure, "%s", failure_text(&own))
                                     : !searches || arena_check(&cures.arena, failure);
    failure_clear(&own);
    if (good && found && prevention != NULL) {
        const struct cure *best = cures_best(&cures);
        good = prevention_find(record, best->scenario, best->changes.count, prevention, failure);
    }
    if (searches)
        cures_close(&cures);
    return good;
}

bool cure_of_scenario(const struct scenario *scenario, struct arena *arena, const char **sentence,
                      struct failure *failure)
{
    struct cures cures;
    const bool good = cures_find(
        &cures, &(struct cure_request){scenario, .budget = CURE_BUDGET_FULL, .thorough = true},
        failure);
    *sentence = NULL;
    if (good && (cures_best(&cures) != NULL || resemblance_of(&cures) == RESEMBLES_NOT_SETTINGS)) {
        struct builder b;
        (cures_best(&cures) != NULL ? cures_write_sentence
                                    : resemblance_write)(builder_open(&b, arena), &cures);
        *sentence = builder_close(&b);
    }
    cures_close(&cures);
    return good && arena_check(arena, failure);
}
