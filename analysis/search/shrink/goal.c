#include "analysis/search/shrink/goal.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/base/phrase_goal.h"
#include "analysis/explain/why/subject.h"
#include "analysis/record/labels.h"
#include "analysis/record/phrase_node.h"
#include "analysis/runner/summary/steps.h"
#include "analysis/runner/waiting.h"
#include "scenarios/language/expression/reading.h"
#include "sim/observe/metric_aliases.h"
#include "sim/observe/metric_traits.h"
#include "sim/observe/properties.h"

/* ---- A failed step --------------------------------------------------------------------------- */

struct failed_step failed_step_of(const struct run_record *record)
{
    const struct step_row *row = steps_failed(&record->result);
    if (row == NULL)
        return (struct failed_step){0};
    return (struct failed_step){record->scenario->steps[row - record->result.steps].text,
                                row->outcome, row->end == row->begin};
}

/* Whether the step of `end` has failed in this run, too, and in the same way. */
static bool failed_step_is_alike(const struct failed_step *end, const struct run_record *record)
{
    const struct failed_step own = failed_step_of(record);
    return own.text != NULL && end->text != NULL && strcmp(own.text, end->text) == 0
           && own.outcome == end->outcome && own.at_once == end->at_once;
}

static bool means(struct who who, node_id id, const struct step_node *node)
{
    return (who.kind == WHO_NODE && who.index == id)
           || (who.kind == WHO_NAME && ((node->names >> who.index) & 1) != 0);
}

/* A digest of the places at which the condition names the node. */
static uint64_t mentions(const struct clause *c, node_id id, const struct step_node *node)
{
    if (c == NULL)
        return 0;
    const bool has_who
        = c->kind == CLAUSE_NODE || c->kind == CLAUSE_FIELD || c->kind == CLAUSE_ACTION;
    if (has_who)
        return means(c->who, id, node);
    return 2 * mentions(c->left, id, node) + 3 * mentions(c->right, id, node);
}

uint64_t failed_step_state(const struct run_record *record)
{
    const struct run_result *r = &record->result;
    uint64_t newest = 0, digest = 0;
    for (node_id id = 0; id < r->step_node_count; id++)
        if (r->step_nodes[id].view.term > newest)
            newest = r->step_nodes[id].view.term;
    for (node_id id = 0; id < r->step_node_count; id++) {
        const struct step_node *node = &r->step_nodes[id];
        const struct clause *condition
            = record->scenario->steps[steps_failed(r) - r->steps].condition;
        const uint64_t state = (uint64_t) node->view.role << 3 | (uint64_t) node->runs << 2
                               | (uint64_t) node->is_paused << 1 | (node->view.term == newest);
        struct rng mixed = rng_stream(state, RNG_NODE, mentions(condition, id, node), 0);
        digest += rng_next(&mixed); /* a sum, so that the order does not count */
    }
    return digest;
}

/* ---- The goal -------------------------------------------------------------------------------- */

const struct violation_row *goal_violation(const struct run_record *record, uint32_t property)
{
    for (uint32_t i = 0; i < record->result.violation_count; i++) {
        const struct violation_row *v = &record->result.violations[i];
        if (v->promised && (property == 0 || v->property == property))
            return v;
    }
    return NULL;
}

struct goal goal_of(const struct run_record *record)
{
    const struct violation_row *broken = goal_violation(record, 0);
    if (broken != NULL)
        return (struct goal){.kind = GOAL_VIOLATION, .property = broken->property};
    if (steps_failed(&record->result) != NULL)
        return (struct goal){.kind = GOAL_STEP};
    for (uint32_t i = 0; i < record->scenario->expectation_count; i++) {
        const struct expectation *e = &record->scenario->expectations[i];
        enum truth truth = record->expectations[i].truth;
        if (!e->sometimes && truth != TRUTH_TRUE)
            return (struct goal){.kind = GOAL_EXPECTATION,
                                 .text = e->text,
                                 .expression = e->expression,
                                 .truth = truth,
                                 .is_from_tail = record->expectations[i].is_from_tail};
    }
    return (struct goal){.kind = GOAL_NONE};
}

/* A counterfactual run has no tail, so there an open outage stands for one that is too long. */
static bool fails_alike(const struct goal *goal, const struct run_record *record)
{
    struct run_result judged = record->result;
    judged.metrics = run_record_judged(record);
    const enum truth truth = expression_judge(goal->expression, &judged);
    const bool lacks_tail = goal->is_from_tail && record->prognosis == PROGNOSIS_UNKNOWN;
    return truth == goal->truth || (lacks_tail && truth == TRUTH_UNDECIDED);
}

/* Likewise, an open outage stands for a cluster that stays down. */
static bool shows_expression(const struct goal *goal, const struct run_record *record)
{
    const struct metric_value *metrics = record->result.metrics;
    if (record->prognosis == PROGNOSIS_UNKNOWN && !record->is_extended
        && record->result.status == WORLD_ENDED && !record->scenario->ends_with_steps
        && waiting_decides(goal->expression)
        && expression_evaluate(goal->expression, metrics) == TRUTH_UNDECIDED)
        return true;
    return expression_shows(goal->expression, metrics);
}

bool goal_met(const struct goal *goal, const struct run_record *record)
{
    const bool ends_alike = failed_step_is_alike(&goal->end, record);
    if (steps_failed(&record->result) != NULL && !ends_alike)
        return false;
    switch (goal->kind) {
    case GOAL_STEP:
        return ends_alike;
    case GOAL_EXPRESSION:
        return shows_expression(goal, record);
    case GOAL_VIOLATION:
        return goal_violation(record, goal->property) != NULL;
    case GOAL_EXPECTATION:
        return fails_alike(goal, record);
    case GOAL_NONE:
        return false;
    }
    return false;
}

static bool is_met(const void *goal, const struct run_record *record)
{
    return goal_met(goal, record);
}

struct ranking_condition goal_condition(const struct goal *goal)
{
    return (struct ranking_condition){
        is_met, goal,
        .holds_in_idle_run = ranking_idle_run_has(goal->expression, goal->kind == GOAL_EXPRESSION)};
}

/* The safety problem that all metrics of the goal are about; else PROBLEM_COUNT. */
static enum problem_kind safety_problem_of(const struct goal *goal)
{
    enum problem_kind found = PROBLEM_COUNT;
    for (uint32_t i = 0; goal->expression != NULL && i < metric_count(); i++) {
        if (!expression_has_metric(goal->expression, metric_infos[i].name))
            continue;
        const enum problem_kind own = subject_safety_problem(subject_of_metric(&metric_infos[i]));
        if (own == PROBLEM_COUNT || (found != PROBLEM_COUNT && found != own))
            return PROBLEM_COUNT;
        found = own;
    }
    return found;
}

bool goal_rank_causes(const struct goal *goal, const struct run_record *record,
                      struct ranking *ranking, struct failure *failure)
{
    struct ranking_condition condition = goal_condition(goal);
    const enum problem_kind problem = safety_problem_of(goal);
    if (problem != PROBLEM_COUNT)
        condition.begins_at = problems_of(record, 0).of[problem].at;
    return ranking_find(record, &condition, ranking, failure);
}

static bool is_per_time(const struct expression *e)
{
    return expression_has_unit(e, UNIT_PER_HOUR) || expression_has_unit(e, UNIT_PER_SECOND)
           || expression_has_unit(e, UNIT_RATIO);
}

bool goal_is_rate(const struct goal *goal)
{
    return goal->expression != NULL && is_per_time(goal->expression);
}

bool goal_is_shortage(struct arena *arena, const struct goal *goal)
{
    const struct expression_part *c = expression_comparisons(arena, goal->expression);
    for (; c != NULL; c = c->next)
        if (c->has_upper_limit == (goal->kind == GOAL_EXPRESSION) && !is_per_time(c->expression))
            return true;
    return false;
}

/* The metrics of an imagined run in which each count is `count`, and any other value is `other`. */
static const struct metric_value *uniform_metrics(struct arena *arena, double count, double other)
{
    struct metric_value *values = arena_array(arena, metric_count(), sizeof *values);
    for (uint32_t i = 0; i < metric_count(); i++) {
        const double value = metric_infos[i].unit == UNIT_COUNT ? count : other;
        values[i] = (struct metric_value){.defined = true, .lo = value, .hi = value};
    }
    return values;
}

bool goal_is_met_by_idle_run(struct arena *arena, const struct goal *goal)
{
    if (goal->expression == NULL || !goal_is_shortage(arena, goal))
        return false;
    const bool holds = expression_shows(goal->expression, uniform_metrics(arena, 0, 0));
    return holds == (goal->kind == GOAL_EXPRESSION);
}

bool goal_has_allowance(struct arena *arena, const struct goal *goal)
{
    const struct metric_value *least = uniform_metrics(arena, 1, 1.0 / SECOND);
    const struct expression_part *c = expression_comparisons(arena, goal->expression);
    for (; c != NULL; c = c->next) {
        const bool holds = expression_shows(c->expression, least) != c->is_negated;
        if (holds != (goal->kind == GOAL_EXPRESSION))
            return true;
    }
    return false;
}

static bool is_about(const struct expression *e, unsigned subjects)
{
    for (const struct metric_info *m = metric_infos; m < metric_infos + metric_count(); m++)
        if ((metric_traits_of(m).subject & subjects) != 0 && expression_has_metric(e, m->name))
            return true;
    return false;
}

bool goal_is_lasting(const struct goal *goal)
{
    return goal_is_rate(goal)
           || (goal->expression != NULL && expression_has_unit(goal->expression, UNIT_SECONDS));
}

bool goal_is_about_start(const struct goal *goal)
{
    return !is_about(goal->expression, ~(unsigned) ABOUT_START);
}

bool goal_is_about_elections(const struct goal *goal)
{
    return goal->expression != NULL
           && is_about(goal->expression,
                       ABOUT_ANY_ELECTIONS | ABOUT_SPLIT_VOTES | ABOUT_CANDIDACIES);
}

bool goal_is_safety(const struct goal *goal)
{
    return is_about(goal->expression, ABOUT_VIOLATIONS | ABOUT_SPLIT_BRAIN | ABOUT_LOST_WRITES);
}

bool goal_counts_election(const struct goal *goal, const struct election_row *row)
{
    if (goal->expression == NULL)
        return true;
    if (is_about(goal->expression, ABOUT_FALSE_FAILOVERS))
        return row->false_failover != FALSE_FAILOVER_NONE;
    const bool is_of_timeouts = expression_has_metric(goal->expression, "spurious_elections")
                                || expression_has_metric(goal->expression, "needless_candidacies");
    return !is_of_timeouts || row->trigger == TRIGGER_TIMEOUT;
}

bool goal_is_empty(const struct goal *goal, const struct run_record *record, uint32_t before)
{
    return goal->kind != GOAL_VIOLATION && record->scenario->nodes < NODES_FOR_FAILOVER
           && record->scenario->nodes < before
           && metric_of_run(&record->result, "leader_overlaps")->lo < 1;
}

const char *goal_expectation(const struct goal *goal)
{
    return goal->kind == GOAL_VIOLATION ? "safety_violations == 0" : goal->text;
}

/* The metrics that have no value in a calm run, and a metric that is 0 then. */
static const struct sampled {
    unsigned family, flag;
    const char *witness, *zero;
} sampled[] = {
    {FAMILY_DOWNTIME, 0, "downtime.total", "0s"},
    {FAMILY_WRITE_OUTAGE, 0, "write_outage.total", "0s"},
    {0, METRIC_NEEDS_ELECTION, "elections", "0"},
};
#define SAMPLED_END (sampled + sizeof sampled / sizeof *sampled)

static bool is_sampled(const struct metric_info *metric, const struct sampled *kind)
{
    return metric_has_flag(metric, kind->flag)
           || (metric_has_family(metric, kind->family)
               && metric_has_statistic(metric, STATISTIC_OF_SAMPLES));
}

static bool reads_sampled(const struct expression *e, const struct sampled *kind)
{
    for (const struct metric_info *m = metric_infos; m < metric_infos + metric_count(); m++)
        if (is_sampled(m, kind) && expression_has_metric(e, m->name))
            return true;
    return false;
}

bool goal_lacks_witness(const struct goal *goal, const struct run_record *record)
{
    const struct run_result *r = &record->result;
    for (uint32_t i = 0; goal->expression != NULL && i < metric_count(); i++)
        for (const struct sampled *m = sampled; r->metrics[i].defined && m < SAMPLED_END; m++)
            if (is_sampled(&metric_infos[i], m)
                && expression_has_metric(goal->expression, metric_infos[i].name)
                && metric_of_run(r, m->witness)->lo <= 0)
                return true;
    return false;
}

const char *goal_with_witnesses(struct arena *arena, const struct goal *goal, const char *only)
{
    if (goal->kind != GOAL_EXPRESSION)
        return goal_expectation(goal);
    struct builder b;
    FILE *out = builder_open(&b, arena);
    size_t done = 0;
    const struct expression_part *c = expression_comparisons(arena, goal->expression);
    for (; c != NULL; c = c->next) {
        const struct sampled *m = sampled;
        while (m < SAMPLED_END && !reads_sampled(c->expression, m))
            m++;
        if (m == SAMPLED_END || (only != NULL && strcmp(m->witness, only) != 0))
            continue;
        const bool is_part = c->begin > 0 || goal->text[c->end] != '\0';
        fprintf(out, "%.*s%s%.*s %s %s %s %s%s", (int) (c->begin - done), goal->text + done,
                is_part ? "(" : "", (int) (c->end - c->begin), goal->text + c->begin,
                c->is_negated ? "or" : "and", m->witness, c->is_negated ? "==" : ">", m->zero,
                is_part ? ")" : "");
        done = c->end;
    }
    fputs(goal->text + done, out);
    return builder_close(&b);
}

/* Longer signs come first. */
static const struct opposite {
    const char *sign, *negation;
} opposites[] = {{"<=", ">"},  {">=", "<"}, {"==", "!="}, {"!=", "=="},
                 {"<>", "=="}, {"<", ">="}, {">", "<="}};
#define OPPOSITES_END (opposites + sizeof opposites / sizeof *opposites)

/* Whether the text is `COUNT > 0`, with its sign at `sign`. */
static bool is_count_above_zero(const char *text, const char *sign)
{
    size_t length;
    const uint32_t metric = metric_find_at(text, strlen(text), &length);
    const char *after_name = text + length;
    const bool is_count = metric != UINT32_MAX && metric_infos[metric].unit == UNIT_COUNT;
    return is_count && after_name + strspn(after_name, " ") == sign
           && strcmp(sign + 1 + strspn(sign + 1, " "), "0") == 0;
}

/* Of the goal's expression. NULL: that is more than one comparison. */
static const char *opposite_comparison(struct arena *arena, const struct goal *goal)
{
    const struct expression_part *c = expression_comparisons(arena, goal->expression);
    const char *text = goal->text, *sign = strpbrk(text, "<>=!");
    if (c == NULL || c->next != NULL || c->is_negated || sign == NULL)
        return NULL;
    for (const struct opposite *o = opposites; o < OPPOSITES_END; o++)
        if (strncmp(sign, o->sign, strlen(o->sign)) == 0)
            return arena_format(arena, "%.*s%s%s", (int) (sign - text), text,
                                is_count_above_zero(text, sign) ? "==" : o->negation,
                                sign + strlen(o->sign));
    return NULL;
}

const char *goal_as_test(struct arena *arena, const struct goal *goal, const char *text)
{
    if (goal->kind != GOAL_EXPRESSION)
        return text;
    const bool has_witness = strcmp(text, goal->text) != 0;
    const char *opposite = has_witness ? NULL : opposite_comparison(arena, goal);
    return opposite != NULL ? opposite : arena_format(arena, "not (%s)", text);
}

void goal_tell(FILE *out, const struct goal *goal, const struct run_record *record)
{
    if (goal->kind == GOAL_STEP) {
        fprintf(out, "`%s` fails: ", goal->end.text);
        steps_write_reason(out, record);
        return;
    }
    if (goal->kind == GOAL_VIOLATION) {
        const struct violation_row *v = goal_violation(record, goal->property);
        fprintf(out, "%s is violated at %.9g s: %s (%s", property_name(v->property),
                (double) v->at / 1e9, v->detail, phrase_node(record->scenario, v->node).text);
        if (v->other_node != NODE_NONE && v->other_node != v->node)
            fprintf(out, ", %s", phrase_node(record->scenario, v->other_node).text);
        fputc(')', out);
        return;
    }
    fprintf(out,
            goal->kind == GOAL_EXPRESSION ? "%s holds"
            : goal->truth == TRUTH_FALSE  ? "%s fails"
                                          : "%s cannot be decided",
            goal->text);
    double value;
    const struct metric_value *metrics
        = goal->is_from_tail ? run_record_judged(record) : record->result.metrics;
    if (expression_value(goal->expression, metrics, &value))
        fprintf(out, " (the left side is %s)", phrase_goal_value(goal->expression, metrics).text);
}
