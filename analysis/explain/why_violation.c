#include "analysis/explain/why_violation.h"

#include <inttypes.h>

#include "analysis/base/text.h"
#include "analysis/explain/client_story.h"
#include "analysis/explain/tell.h"
#include "scenarios/language/text/wording.h"
#include "sim/observe/properties.h"

_Static_assert(CLIENT_STORY_STEPS_MAX <= VIOLATION_STEPS_MAX, "all steps fit");

/* The violation is about the first lost write. */
static bool find_lost_write(const struct run_record *record, uint64_t events_max,
                            struct why_violation *v, struct failure *failure)
{
    struct story story;
    const bool good
        = client_story_find(record, events_max, record->result.write_losses, &story, failure);
    for (size_t i = 0; good && i < story.steps.count; i++) {
        struct violation_step *step = &v->story.steps[v->story.step_count++];
        step->at = story.steps.lines[i].at;
        (void) snprintf(step->text, sizeof step->text, "%s", story.steps.lines[i].text);
    }
    v->blame = story.blame;
    v->printed.count = 0;
    told_clear(&story.steps);
    return good;
}

bool why_violation_find(const struct run_record *record, uint64_t events_max, uint64_t number,
                        struct why_violation *v, struct failure *failure)
{
    struct experiments x = {.record = record};
    v->number = number;
    v->blame = (struct blame){.fault = NO_FAULT, .second = NO_FAULT};
    if (!violation_explain(record, events_max, number, &v->story, failure))
        return false;
    if (v->story.row->property == WRITES_SURVIVE)
        return find_lost_write(record, events_max, v, failure);
    const sim_ns at = v->story.row->at;
    const sim_ns from = v->story.step_count > 0 ? v->story.steps[0].at : at;
    if (!printed_find(record, events_max, from, at, &v->printed, failure))
        return false;
    if (v->story.fault != NO_FAULT)
        v->blame
            = blame_find(&x, (struct symptom){SYMPTOM_VIOLATION, at, at, at, NULL}, v->story.fault);
    return experiments_close(&x, failure);
}

static void print_text(FILE *out, const struct run_record *record,
                       const struct problem_table *problems, const struct why_violation *v)
{
    const struct violation_story *story = &v->story;
    fprintf(out, "Violation %" PRIu64 " of %" PRIu32 ": %s was violated at %.6f s: ", v->number,
            run_record_broken(record), property_name(story->row->property),
            (double) story->row->at / 1e9);
    wording_put(out, &record->scenario->wording, story->row->detail);
    fputs(".\n", out);
    /* The outages of a run that has exposed a bug would only distract from that bug. */
    for (unsigned i = 0; i < problems->problem_count; i++)
        if (problems->rows[i].topic == TOPIC_SPLIT_BRAIN
            || problems->rows[i].topic == TOPIC_LOST_WRITES)
            problem_tell(out, &problems->rows[i], &record->result);
    if (story->step_count > 0)
        fputs("\nSteps, earliest first\n", out);
    for (uint32_t i = 0; i < story->step_count; i++)
        fprintf(out, "  %14.6f s  %s\n", (double) story->steps[i].at / 1e9, story->steps[i].text);
    printed_tell(out, record, &v->printed);
    if (v->blame.fault == NO_FAULT) {
        blame_tell(out, "\n", record, &v->blame);
        fputs(v->blame.outcome == BLAME_NO_FAULTS ? "" : "\n", out);
        return;
    }
    fputs("\nA fault exposed the bug (", out);
    tell_fault(out, record, v->blame.fault);
    blame_tell(out, "). ", record, &v->blame);
    fputc('\n', out);
}

void why_violation_print(const struct run_record *record, const struct problem_table *problems,
                         const struct why_violation *v, struct json *j)
{
    if (j == NULL) {
        print_text(text_out(), record, problems, v);
        return;
    }
    json_begin(j, "violation", '{');
    json_unsigned(j, "number", v->number);
    json_text(j, "property", property_name(v->story.row->property));
    json_number(j, "at_ns", v->story.row->at);
    json_real(j, "fault", v->blame.fault != NO_FAULT, (double) v->blame.fault + 1);
    blame_json(j, &v->blame);
    json_begin(j, "steps", '[');
    for (uint32_t i = 0; i < v->story.step_count; i++) {
        json_begin(j, NULL, '{');
        json_number(j, "at_ns", v->story.steps[i].at);
        json_text(j, "text", v->story.steps[i].text);
        json_end(j, '}');
    }
    json_end(j, ']');
    json_end(j, '}');
}
