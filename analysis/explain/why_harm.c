#include "analysis/explain/why_harm.h"

#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/base/untested.h"
#include "analysis/explain/why_logs.h"
#include "analysis/harm/problem_table.h"
#include "analysis/harm/words.h"

static void print_text(const struct run_record *record, const struct story *story)
{
    const uint64_t count = harms_of(record, 0).of[story->harm].count;
    const char *noun = story->harm == HARM_TWO_WRITERS ? "split brain" : "lost writes";
    if (count > 1)
        text_printf("\nSteps to the %s (the worst of %s), earliest first\n", noun,
                    phrase_counted(count, "case").text);
    else
        text_printf("\nSteps to the %s, earliest first\n", noun);
    tell_lines(text_out(), &story->steps);
    blame_tell(text_out(), "\n", record, &story->blame);
    if (story->blame.outcome != BLAME_NO_FAULTS)
        text_line("");
}

void why_harm_print_story(const struct run_record *record, const struct story *story,
                          struct json *j)
{
    if (j == NULL) {
        print_text(record, story);
        return;
    }
    json_begin(j, "story", '{');
    json_text(j, "harm", harm_keys[story->harm]);
    json_real(j, "fault", story->blame.fault != NO_FAULT, (double) story->blame.fault + 1);
    blame_json(j, &story->blame);
    tell_lines_json(j, "steps", &story->steps);
    json_end(j, '}');
}

void why_harm_json(const struct run_record *record, struct json *j)
{
    const struct harms harms = harms_of(record, 0);
    const struct untested untested = untested_of(record);
    harms_write_json(j, &harms);
    problem_write_storms_json(j, &record->result);
    why_logs_json(j, record->scenario);
    untested_put(j, &untested);
}
