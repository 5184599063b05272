#include "analysis/explain/why/violation.h"

#include <inttypes.h>
#include <stdlib.h>

#include "analysis/base/memory.h"
#include "analysis/explain/contributors/text.h"
#include "analysis/explain/election/chain.h"
#include "analysis/explain/ranking/text.h"
#include "analysis/explain/safety/client_loss.h"
#include "analysis/explain/why/print.h"
#include "analysis/record/time_scale.h"
#include "scenarios/language/text/wording.h"
#include "sim/observe/properties.h"
#include "sim/steps/step.h"

static_assert(CLIENT_LOSS_STEPS_MAX <= VIOLATION_STEPS_MAX, "all steps fit");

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

/* Omitting any fault can move a violation, so another one of the same property counts, too. */
struct recurrence {
    const struct violation_row *original;
    sim_ns until;
};

static bool violates(const void *context, const struct run_record *record)
{
    const struct recurrence *r = context;
    const struct violation_row *all = record->result.violations;
    for (uint32_t i = 0; i < record->result.violation_count; i++)
        if ((all[i].promised || !r->original->promised) && all[i].property == r->original->property
            && all[i].at <= r->until)
            return true;
    return false;
}

/* The last instant before an entry of the faults begins that cannot have caused the violation. */
static sim_ns before_next_entry(const struct run_record *record, sim_ns at)
{
    const struct run_result *r = &record->result;
    bool *has_begun = memory_array(fault_spec_count(record->scenario) + 1, sizeof *has_begun);
    sim_ns until = SIM_FOREVER;
    for (uint32_t i = 0; i < r->fault_count && until == SIM_FOREVER; i++) {
        const uint32_t entry = fault_entry(record->scenario, r->faults[i].spec);
        if (r->faults[i].begin > at && !has_begun[entry])
            until = r->faults[i].begin - 1;
        has_begun[entry] = true;
    }
    free(has_begun);
    return until;
}

/* Tests the fault that the steps point at, or else the one that the ranking blames. */
static bool find_fault(const struct run_record *record, struct why_violation *v,
                       struct failure *failure)
{
    struct counterfactuals x = {.record = record};
    const sim_ns at = v->explained.row->at;
    struct run_symptom symptom = {RUN_SYMPTOM_VIOLATION, at, at, at, NULL};
    if (!v->explained.row->promised)
        return true; /* blame_find() sees no excused violation, so the ranking names the cause */
    if (v->explained.fault != NO_FAULT) {
        v->blame = blame_find(&x, symptom, v->explained.fault);
    } else if (steps_failed(&record->result) == NULL) { /* a failed step has its own cause */
        const sim_ns reach = time_scale_reach(record->scenario),
                     until = before_next_entry(record, at);
        symptom.begin = at > reach ? at - reach : 0;
        symptom.end = until < record->result.ended_at ? until : record->result.ended_at;
        const uint32_t blamed = why_last_blamed(v->ranking, record, at, NO_FAULT);
        if (blamed != NO_FAULT || record->scenario->step_count > 0)
            v->blame = blame_find(&x, symptom, blamed);
        if (v->blame.outcome != BLAME_CONFIRMED && v->blame.outcome != BLAME_EITHER)
            v->blame = (struct blame){.fault = NO_FAULT, .second = NO_FAULT};
    }
    return counterfactuals_close(&x, failure);
}

bool why_violation_find(const struct run_record *record, uint64_t number, struct why_overview *o,
                        struct why_violation *v, struct failure *failure)
{
    v->number = number;
    v->blame = (struct blame){.fault = NO_FAULT, .second = NO_FAULT};
    v->ranking = &o->ranking;
    if (!violation_explain(record, number, &v->explained, failure))
        return false;
    const bool is_lost_write = v->explained.row->property == WRITES_SURVIVE;
    if (is_lost_write && !find_lost_write(record, v, failure))
        return false;
    if (v->blame.outcome == BLAME_USUAL) /* a ranking would only repeat the run without faults */
        return true;
    const sim_ns at = v->explained.row->at;
    const struct recurrence soon = {v->explained.row, before_next_entry(record, at)},
                            ever = {v->explained.row, SIM_FOREVER};
    const struct ranking_condition of_seed = {violates, &soon, .begins_at = at},
                                   of_any_seed = {violates, &ever, .is_of_safety = true};
    if (!ranking_find(record, &of_seed, &o->ranking, failure)
        || !ranking_find_contributors(&o->arena, record, &of_any_seed, MEASURE_CONDITION,
                                      &o->ranking, failure))
        return false;
    if (is_lost_write)
        return true;
    const sim_ns from = v->explained.step_count > 0 ? v->explained.steps[0].at : at;
    return printed_find(record, (struct sim_range){from, at}, v->explained.nodes, &v->printed,
                        failure)
           && find_fault(record, v, failure);
}

static void print_problem(FILE *out, const struct run_record *record,
                          const struct problem_table *summary, const struct why_violation *v)
{
    const struct violation_explained *explained = &v->explained;
    fprintf(out, "Violation %" PRIu64 " of %" PRIu32 ": %s was violated at %.6f s: ", v->number,
            violation_total(record), property_name(explained->row->property),
            (double) explained->row->at / 1e9);
    wording_put(out, &record->scenario->wording, explained->row->detail);
    fputs(".\n", out);
    if (!explained->row->promised)
        why_print_excused(out, "", summary, "");
    /* The outages of a run that has exposed a bug would only distract from that bug. */
    for (unsigned i = 0; i < summary->problem_count; i++)
        if (summary->rows[i].topic != TOPIC_INVARIANTS && summary->rows[i].topic < TOPIC_STORMS)
            why_print_problem(out, record, summary, &summary->rows[i], false);
}

/* One confirmed fault says more than its entry, unless the violation needs other entries, too. */
static void print_cause(FILE *out, const struct run_record *record, const struct why_violation *v)
{
    const struct attribution *a = &v->ranking->of[MEASURE_CONDITION];
    const bool has_own_words = v->explained.cause[0] != '\0';
    if (has_own_words)
        fprintf(out, "%s\n", v->explained.cause);
    if (a->kind == ATTRIBUTION_NONE
        || (v->blame.outcome == BLAME_CONFIRMED && a->kind != ATTRIBUTION_TOGETHER)) {
        blame_print_cause(out, record, &v->blame);
    } else if (!attribution_needs_no_fault(a)) {
        ranking_print_cause(out, record, v->ranking, MEASURE_CONDITION);
    } else {
        if (!has_own_words || a->contributors.count > 0)
            ranking_print_cause(out, record, v->ranking, MEASURE_CONDITION);
        return; /* that has named the contributors */
    }
    contributors_print(out, CONTRIBUTORS_LABEL, record, &a->contributors);
}

static void print_steps(FILE *out, const struct violation_explained *explained, int width)
{
    for (uint32_t i = 0; i < explained->step_count; i++)
        fprintf(out, "%*.6f s  %s\n", width, (double) explained->steps[i].at / 1e9,
                explained->steps[i].text);
}

void why_violation_print(FILE *out, struct why_screen *screen, const struct run_record *record,
                         struct why_overview *o, const struct why_violation *v)
{
    struct builder b;
    print_cause(builder_open(&b, &o->arena), record, v);
    const char *cause = builder_close(&b);
    print_problem(out, record, &o->table, v);
    if (*cause != '\0')
        fprintf(out, "Cause: %s", cause);
    if (v->explained.step_count > 0)
        fputs("\nSteps, earliest first\n", out);
    print_steps(out, &v->explained, 16);
    printed_print(out, record, &v->printed);
    blame_print(out, "\n", record, &v->blame, NO_FAULT);
    fputs(v->blame.outcome == BLAME_NO_FAULTS ? "" : "\n", out);
    if (screen == NULL)
        return;
    print_problem(why_section(screen, SECTION_PROBLEM), record, &o->table, v);
    fputs(cause, why_section(screen, SECTION_CAUSE));
    print_steps(why_section(screen, SECTION_HOW), &v->explained, 0);
    screen->has_how = v->explained.step_count > 0;
    printed_print(why_section(screen, SECTION_LOG), record, &v->printed);
}

void why_violation_json(struct json *j, const struct why_violation *v)
{
    json_begin(j, "violation", '{');
    json_unsigned(j, "number", v->number);
    json_text(j, "property", property_name(v->explained.row->property));
    json_number(j, "at_ns", v->explained.row->at);
    fault_json(j, "fault", v->blame.fault);
    blame_json(j, &v->blame);
    json_begin(j, "steps", '[');
    for (uint32_t i = 0; i < v->explained.step_count; i++)
        chain_step_json(j, v->explained.steps[i].at, v->explained.steps[i].text);
    json_end(j, ']');
    json_end(j, '}');
}
