#include "analysis/explain/why_safety.h"

#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/explain/why_logs.h"
#include "analysis/problems/problem_table.h"
#include "analysis/problems/untested.h"
#include "analysis/problems/words.h"

static void print_text(const struct run_record *record, const struct safety_explained *explained)
{
    const uint64_t count = problems_of(record, 0).of[explained->problem].count;
    const char *noun = explained->problem == PROBLEM_SPLIT_BRAIN ? "split brain" : "lost writes";
    if (count > 1)
        text_printf("\nSteps to the %s (the worst of %s), earliest first\n", noun,
                    phrase_counted(count, "case").text);
    else
        text_printf("\nSteps to the %s, earliest first\n", noun);
    chain_print_steps(text_out(), &explained->chain);
    blame_print(text_out(), "\n", record, &explained->blame, NO_FAULT);
    if (explained->blame.outcome != BLAME_NO_FAULTS)
        text_line("");
}

void why_safety_print(const struct run_record *record, const struct safety_explained *explained,
                      struct json *j)
{
    if (j == NULL) {
        print_text(record, explained);
        return;
    }
    json_begin(j, "story", '{');
    json_text(j, "harm", problem_kind_keys[explained->problem]);
    fault_json(j, "fault", explained->blame.fault);
    blame_json(j, &explained->blame);
    chain_steps_json(j, "steps", &explained->chain);
    json_end(j, '}');
}

void why_common_json(const struct run_record *record, struct json *j)
{
    const struct problems problems = problems_of(record, 0);
    const struct untested untested = untested_of(record);
    problems_write_json(j, &problems);
    problem_write_storms_json(j, &record->result);
    why_logs_json(j, record->scenario);
    untested_put(j, &untested);
}
