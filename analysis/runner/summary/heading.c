#include "analysis/runner/summary/heading.h"

#include <inttypes.h>

#include "analysis/base/phrase.h"
#include "scenarios/language/language.h"
#include "scenarios/language/text/words.h"
#include "sim/steps/step.h"

void heading_print(FILE *out, const struct scenario *s, uint64_t runs, uint64_t seed_first,
                   uint64_t seed_last)
{
    fprintf(out, *s->variant == '\0' ? "%s\n" : "%s [%s]\n", s->title, s->variant);
    if (*s->system != '\0' && !is_same_word(s->system, s->algorithm->title))
        fprintf(out, "%s (%s)", s->system, s->algorithm->title);
    else
        fputs(s->algorithm->title, out);
    /* With `draw`, other seeds can have another algorithm and size. */
    const char *joint = runs > 1 && scenario_draws(s) ? " in the first of" : ",";
    fprintf(out, ", %s%s %s ", phrase_counted(scenario_first_members(s), "node").text, joint,
            phrase_counted(runs, "run").text);
    if (seed_first == seed_last)
        fprintf(out, "(seed %" PRIu64 ")", seed_first);
    else
        fprintf(out, "(seeds %" PRIu64 "..%" PRIu64 ")", seed_first, seed_last);
}

void heading_print_steps(FILE *out, const struct run_record *record)
{
    const struct run_result *r = &record->result;
    uint32_t passed = 0;
    while (passed < r->step_count && r->steps[passed].outcome == STEP_PASSED)
        passed++;
    if (steps_failed(r) != NULL)
        fprintf(out, "Step %" PRIu32 " of %" PRIu32 " failed, in line %" PRIu32, passed + 1,
                r->step_count, record->scenario->steps[passed].line);
    else if (passed < r->step_count)
        fprintf(out, "Step %" PRIu32 " of %" PRIu32 " did not finish", passed + 1, r->step_count);
    else if (passed == 1)
        fputs("The step passed", out);
    else
        fprintf(out, "All %" PRIu32 " steps passed", passed);
    const bool fails_otherwise = passed == r->step_count && run_record_failed(record);
    fputs(fails_otherwise ? ", but the run failed.\n" : ".\n", out);
}
