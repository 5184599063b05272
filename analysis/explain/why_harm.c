#include "analysis/explain/why_harm.h"

#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/base/untested.h"
#include "analysis/explain/why_logs.h"
#include "analysis/harm/words.h"

void why_harm_print(const struct run_record *record, enum harm_kind harm)
{
    const struct harms harms = harms_of(record, 0);
    harm_write_sentence(text_out(), &record->scenario->wording, &harms, harm);
    text_line("");
}

void why_harm_print_others(const struct run_record *record, enum harm_kind explained)
{
    const struct harms harms = harms_of(record, 0);
    for (unsigned kind = explained + 1; kind < HARM_OUTAGE; kind++) {
        if (!harms_have(&harms, kind))
            continue;
        fputs("Also, ", text_out());
        harm_write(text_out(), &record->scenario->wording, &harms, kind);
        text_line(".");
    }
}

void why_harm_print_worse(const struct run_record *record, enum harm_kind explained)
{
    const struct harms harms = harms_of(record, 0);
    const enum harm_kind worst = harms_worst(&harms);
    if (worst >= explained || worst >= HARM_OUTAGE)
        return;
    fputs("\nThe worst in this run: ", text_out());
    harm_write(text_out(), &record->scenario->wording, &harms, worst);
    text_line(". `why` without an option explains that.");
}

static void print_text(const struct run_record *record, const struct story *story)
{
    const uint64_t count = harms_of(record, 0).of[story->harm].count;
    why_harm_print(record, story->harm);
    why_harm_print_others(record, story->harm);
    if (count > 1)
        text_printf("\nSteps of the worst of %s, earliest first\n",
                    phrase_counted(count, "case").text);
    else
        text_line("\nSteps, earliest first");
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
    why_logs_json(j, record->scenario);
    untested_put(j, &untested);
}
