#include "analysis/explain/why/violation.h"

#include <inttypes.h>

#include "analysis/base/text.h"
#include "analysis/explain/election/chain.h"
#include "analysis/explain/safety/client_loss.h"
#include "analysis/explain/why/print.h"
#include "scenarios/language/text/wording.h"
#include "sim/observe/properties.h"

_Static_assert(CLIENT_LOSS_STEPS_MAX <= VIOLATION_STEPS_MAX, "all steps fit");

/* The violation is about the first lost write. */
static bool find_lost_write(const struct run_record *record, struct why_violation *v,
                            struct failure *failure)
{
    struct safety_explained explained;
    const bool good = client_loss_explain(record, record->result.write_losses, &explained, failure);
    for (size_t i = 0; good && i < explained.chain.count; i++) {
        struct violation_step *step = &v->explained.steps[v->explained.step_count++];
        step->at = explained.chain.steps[i].at;
        (void) snprintf(step->text, sizeof step->text, "%s", explained.chain.steps[i].text);
    }
    v->blame = explained.blame;
    v->printed.count = 0;
    chain_clear(&explained.chain);
    return good;
}

bool why_violation_find(const struct run_record *record, uint64_t number, struct why_violation *v,
                        struct failure *failure)
{
    struct counterfactuals x = {.record = record};
    v->number = number;
    v->blame = (struct blame){.fault = NO_FAULT, .second = NO_FAULT};
    if (!violation_explain(record, number, &v->explained, failure))
        return false;
    if (v->explained.row->property == WRITES_SURVIVE)
        return find_lost_write(record, v, failure);
    const sim_ns at = v->explained.row->at;
    const sim_ns from = v->explained.step_count > 0 ? v->explained.steps[0].at : at;
    if (!printed_find(record, (struct sim_range){from, at}, v->explained.nodes, &v->printed,
                      failure))
        return false;
    if (v->explained.fault != NO_FAULT)
        v->blame = blame_find(&x, (struct run_symptom){RUN_SYMPTOM_VIOLATION, at, at, at, NULL},
                              v->explained.fault);
    return counterfactuals_close(&x, failure);
}

static void print_problem(FILE *out, const struct run_record *record,
                          const struct problem_table *summary, const struct why_violation *v)
{
    const struct violation_explained *explained = &v->explained;
    fprintf(out, "Violation %" PRIu64 " of %" PRIu32 ": %s was violated at %.6f s: ", v->number,
            run_record_broken(record), property_name(explained->row->property),
            (double) explained->row->at / 1e9);
    wording_put(out, &record->scenario->wording, explained->row->detail);
    fputs(".\n", out);
    /* The outages of a run that has exposed a bug would only distract from that bug. */
    for (unsigned i = 0; i < summary->problem_count; i++)
        if (summary->rows[i].topic != TOPIC_INVARIANTS && summary->rows[i].topic < TOPIC_STORMS)
            why_print_problem(out, record, summary, &summary->rows[i], false);
}

static void add_to_screen(struct why_screen *screen, const struct why_violation *v)
{
    const struct violation_explained *explained = &v->explained;
    print_problem(why_section(screen, SECTION_PROBLEM), screen->record, &screen->overview->table,
                  v);
    if (explained->cause[0] != '\0')
        fprintf(why_section(screen, SECTION_CAUSE), "%s\n", explained->cause);
    if (v->blame.outcome == BLAME_CONFIRMED)
        fputs("A fault exposed the bug: ", why_section(screen, SECTION_CAUSE));
    why_screen_add_blame(screen, &v->blame);
    for (uint32_t i = 0; i < explained->step_count; i++)
        fprintf(why_section(screen, SECTION_HOW), "%.6f s  %s\n",
                (double) explained->steps[i].at / 1e9, explained->steps[i].text);
    screen->has_how = explained->step_count > 0;
    printed_print(why_section(screen, SECTION_LOG), screen->record, &v->printed);
}

static void print_text(FILE *out, const struct run_record *record,
                       const struct problem_table *summary, const struct why_violation *v)
{
    const struct violation_explained *explained = &v->explained;
    print_problem(out, record, summary, v);
    if (explained->cause[0] != '\0')
        fprintf(out, "Cause: %s\n", explained->cause);
    if (explained->step_count > 0)
        fputs("\nSteps, earliest first\n", out);
    for (uint32_t i = 0; i < explained->step_count; i++)
        fprintf(out, "  %14.6f s  %s\n", (double) explained->steps[i].at / 1e9,
                explained->steps[i].text);
    printed_print(out, record, &v->printed);
    if (v->blame.fault == NO_FAULT) {
        blame_print(out, "\n", record, &v->blame, NO_FAULT);
        fputs(v->blame.outcome == BLAME_NO_FAULTS ? "" : "\n", out);
        return;
    }
    fputs("\nA fault exposed the bug (", out);
    fault_print(out, record, v->blame.fault);
    blame_print(out, "). ", record, &v->blame, NO_FAULT);
    fputc('\n', out);
}

void why_violation_print(struct why_screen *screen, const struct run_record *record,
                         const struct problem_table *summary, const struct why_violation *v,
                         struct json *j)
{
    if (j == NULL) {
        if (screen != NULL)
            add_to_screen(screen, v);
        print_text(screen != NULL ? why_section(screen, SECTION_DETAILS) : text_out(), record,
                   summary, v);
        return;
    }
    json_begin(j, "violation", '{');
    json_unsigned(j, "number", v->number);
    json_text(j, "property", property_name(v->explained.row->property));
    json_number(j, "at_ns", v->explained.row->at);
    fault_json(j, "fault", v->blame.fault);
    blame_json(j, &v->blame);
    json_begin(j, "steps", '[');
    for (uint32_t i = 0; i < v->explained.step_count; i++) {
        json_begin(j, NULL, '{');
        json_number(j, "at_ns", v->explained.steps[i].at);
        json_text(j, "text", v->explained.steps[i].text);
        json_end(j, '}');
    }
    json_end(j, ']');
    json_end(j, '}');
}
