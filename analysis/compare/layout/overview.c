#include "analysis/compare/layout/overview.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/compare/figures/election_causes.h"
#include "analysis/compare/variants/captions.h"
#include "analysis/compare/variants/short_names.h"
#include "analysis/compare/winner/flaws.h"
#include "analysis/problems/problem_table.h"
#include "analysis/record/labels.h"

#define P99_SAMPLES 100u /* the p99 of fewer values is their maximum */
#define WRITES_GAP 1.0   /* s per run; a smaller excess of write outages gets no column */
#define NAME_WIDTH 24u   /* with longer names, the keys move to the heading */

static const struct overview_cell no_value = {"-", .order = (double) NAN};

static const char *kept(const struct overview *o, struct phrase text)
{
    return builder_format(o->arena, "%s", text.text);
}

static const char *own_heading(const struct overview *o, const char *label)
{
    char words[WORDING_TEXT_MAX];
    return builder_format(o->arena, "%s", wording_text(words, &o->groups->wording, label));
}

/* Adds a column, and returns its empty cells. NULL: the arena has failed. */
static struct overview_cell *overview_add(struct overview *o, const char *heading,
                                          enum column_need need)
{
    const struct overview_column new
        = {heading, need, .cells = arena_array(o->arena, o->groups->count, sizeof *new.cells)};
    return new.cells != NULL &&ARRAY_APPEND(o->arena, o->columns, o->column_count, new) ? new.cells
                                                                                        : NULL;
}

static uint64_t complete_runs(const struct overview *o, uint32_t group)
{
    return o->groups->groups[group].runs - o->verdict->facts[group].ended_early;
}

/* ---- Rows, and what tells them apart --------------------------------------------------------- */

static void make_rows(struct overview *o)
{
    const struct run_groups *g = o->groups;
    bool are_long = false;
    for (enum check_result result = CHECK_PASSED; result <= CHECK_FAILED; result++)
        for (uint32_t i = 0; i < g->count; i++)
            if (o->verdict->checks.results[i] == result)
                o->rows[o->row_count++] = i;
    for (uint32_t i = 0; i < g->count; i++) {
        o->names[i] = *g->groups[i].short_name == '\0' ? "(all)" : g->groups[i].short_name;
        are_long |= strlen(o->names[i]) > NAME_WIDTH && strchr(o->names[i], '=') != NULL;
    }
    const char *keys = are_long ? names_take_keys(o->arena, o->names, g->count) : NULL;
    if (keys == NULL)
        o->heading = *g->shared == '\0' ? "variant" : g->shared;
    else
        o->heading
            = *g->shared == '\0' ? keys : builder_format(o->arena, "%s: %s", g->shared, keys);
}

static void add_runs(struct overview *o)
{
    const struct run_group *groups = o->groups->groups;
    bool differ = o->row_count == 1; /* otherwise the sentence has their number */
    for (uint32_t i = 1; i < o->row_count; i++)
        differ |= groups[i].runs != groups[0].runs;
    struct overview_cell *cells
        = differ || o->verdict->is_advice ? overview_add(o, "runs", NEED_ALWAYS) : NULL;
    for (uint32_t i = 0; cells != NULL && i < o->row_count; i++)
        cells[i] = (struct overview_cell){kept(o, phrase_count(groups[i].runs)),
                                          .order = (double) groups[i].runs};
}

/* Different timeouts can decide more than the algorithms do. */
static void add_timeouts(struct overview *o)
{
    const struct variant_facts *facts = o->verdict->facts;
    bool differ = false, are_named = !groups_differ_in_algorithm(o->groups);
    for (uint32_t i = 0; i < o->row_count; i++) {
        differ |= facts[i].timeout != facts[0].timeout;
        are_named &= strstr(o->groups->groups[i].name, "timeout=") != NULL;
    }
    o->has_timeouts = differ && !are_named;
    struct overview_cell *cells
        = o->has_timeouts ? overview_add(o, "longest timeout", NEED_ALWAYS) : NULL;
    for (uint32_t i = 0; cells != NULL && i < o->row_count; i++)
        cells[i] = facts[i].timeout == 0
                       ? no_value
                       : (struct overview_cell){kept(o, phrase_seconds(facts[i].timeout)),
                                                .order = facts[i].timeout};
}

/* A mark that all variants have, or none, gets no column. */
static void add_marks(struct overview *o, const char *heading, const bool *marked, unsigned remark)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < o->row_count; i++)
        count += marked[i];
    struct overview_cell *cells
        = count > 0 && count < o->row_count ? overview_add(o, heading, NEED_ALWAYS) : NULL;
    for (uint32_t i = 0; cells != NULL && i < o->row_count; i++)
        cells[i]
            = (struct overview_cell){marked[i] ? "*" : "", .order = !marked[i], .remarks = remark};
    if (cells != NULL)
        o->columns[o->column_count - 1].sign = "*";
}

static void add_top(struct overview *o)
{
    const struct verdict *v = o->verdict;
    bool *marked = arena_array(o->arena, o->row_count, sizeof *marked);
    uint32_t count = 0;
    for (uint32_t i = 0; marked != NULL && i < o->row_count; i++) {
        marked[i] = v->is_top[i] && !verdict_is_less_safe(v, i, o->rows, o->row_count);
        count += v->is_top[i];
    }
    if (marked != NULL && count < o->row_count)
        add_marks(o, "top", marked, REMARK(TOP));
}

/* ---- Metrics --------------------------------------------------------------------------------- */

/* The remarks about a value of the metric in a group. */
static unsigned overview_remarks(const struct overview *o, uint32_t group,
                                 const struct metric_info *metric, bool at_least)
{
    unsigned remarks = at_least ? REMARK(OPEN) : 0;
    if (metric_gains_from_split_brain(metric)
        && problems_have(&o->verdict->problems[group], PROBLEM_SPLIT_BRAIN))
        remarks |= REMARK(SPLIT_BRAIN);
    if (strcmp(metric->name, "availability") == 0
        && problem_start_matters(&o->verdict->sums[group]))
        remarks |= REMARK(START);
    return remarks;
}

static struct overview_cell metric_cell(const struct overview *o, const struct table *t,
                                        uint32_t group, bool is_brief)
{
    const struct table_row *row = &t->rows[group];
    const enum metric_unit unit = t->metric->unit;
    if (row->runs == 0 && complete_runs(o, group) > 0)
        return (struct overview_cell){"n/a", .order = (double) NAN, .remarks = REMARK(NOT_STORED)};
    if (row->count == 0)
        return no_value;
    const bool is_count = is_brief && unit == UNIT_COUNT && !row->at_least;
    struct overview_cell cell
        = {kept(o, is_count ? flaws_number(row->estimate) : table_figure_text(t, row)),
           .order = row->estimate, .remarks = overview_remarks(o, group, t->metric, row->at_least)};
    if (t->of_elections && row->sample_count < P99_SAMPLES
        && strstr(t->metric->name, ".p99") != NULL)
        cell.remarks |= REMARK(FEW_SAMPLES);
    return cell;
}

static void add_intervals(struct overview *o, const struct table *t)
{
    struct overview_cell *cells = overview_add(o, "95 % interval", NEED_INTERVAL);
    for (uint32_t i = 0; cells != NULL && i < o->row_count; i++) {
        const struct table_row *row = &t->rows[i];
        cells[i].value = kept(o, figure_interval(t->metric->unit, row->low, row->high));
    }
}

struct metric_column {
    const char *name;
    enum column_need need;
    bool has_interval;
};

static bool add_metric(struct database *d, struct overview *o, struct metric_column column,
                       struct failure *failure)
{
    const struct metric_info *metric = &metric_infos[metric_find(column.name, strlen(column.name))];
    const struct run_groups *complete = &o->verdict->ends.complete;
    struct election_causes causes = {0};
    if (metric_mixes_elections(metric)
        && !election_causes_read(d, complete, o->arena, &causes, failure))
        return false;
    const unsigned mixed = election_causes_mix(&causes) ? REMARK(MIXED) : 0;
    struct table t = {0};
    const bool read = verdict_table(d, o->verdict, metric, &t, failure);
    struct overview_cell *cells
        = read ? overview_add(o, own_heading(o, label_of_metric(metric).text), column.need) : NULL;
    for (uint32_t i = 0; cells != NULL && i < o->row_count; i++) {
        cells[i] = metric_cell(o, &t, i, !column.has_interval);
        cells[i].remarks |= mixed;
    }
    if (read && column.has_interval && t.kind != ESTIMATE_MAX)
        add_intervals(o, &t);
    table_free(&t);
    return read;
}

/* Availability hides writes that fail under a usable leader, as with a stalled disk. */
static bool writes_suffer_more(const struct overview *o)
{
    for (uint32_t i = 0; i < o->row_count; i++) {
        const struct problems *h = &o->verdict->problems[i];
        const struct problem_sums *p = &o->verdict->sums[i];
        const bool is_known = h->of_writes && p->runs == h->runs;
        if (is_known && problems_time_down(h) > 2 * p->downtime + WRITES_GAP * (double) h->runs)
            return true;
    }
    return false;
}

static bool add_usual(struct database *d, struct overview *o, struct failure *failure)
{
    const enum column_need need
        = o->verdict->checks.expectation_count > 0 ? NEED_CONTEXT : NEED_ALWAYS;
    const struct metric_column usual[] = {{"availability", need, false},
                                          {"failover_time.p50", NEED_MEDIAN, false},
                                          {"failover_time.p99", NEED_CONTEXT, false},
                                          {"leader_changes", NEED_CONTEXT, false}};
    for (size_t i = 0; i < sizeof usual / sizeof *usual; i++)
        if (!add_metric(d, o, usual[i], failure))
            return false;
    return !writes_suffer_more(o)
           || add_metric(d, o, (struct metric_column){"write_outage.total", need, false}, failure);
}

/* A grid has room for one metric. A run that never had a leader has no downtime. */
static bool add_grid(struct database *d, struct overview *o, const char *prefer,
                     struct failure *failure)
{
    const char *name = writes_suffer_more(o) ? "write_outage.total" : "downtime.total";
    for (uint32_t i = 0; i < o->row_count; i++)
        if (o->verdict->sums[i].never_led > 0 || o->verdict->sums[i].runs == 0)
            name = "availability";
    name = prefer != NULL ? prefer : name;
    const size_t added = o->column_count;
    if (!add_metric(d, o, (struct metric_column){name, NEED_ALWAYS, false}, failure))
        return false;
    if (o->column_count > added) {
        o->grid = o->columns[--o->column_count];
        o->grid.heading
            = own_heading(o, caption_metric(&metric_infos[metric_find(name, strlen(name))]).text);
    }
    return true;
}

/* ---- Objectives and expectations ------------------------------------------------------------- */

#define EXPECTATIONS_MAX 3u /* of more, those that all variants pass share a column */

static struct overview_cell *objective_column(struct overview *o, size_t first, const char *text)
{
    for (size_t i = first; i < o->column_count; i++)
        if (strcmp(o->columns[i].heading, text) == 0)
            return o->columns[i].cells;
    return overview_add(o, text, NEED_ALWAYS);
}

static struct overview_cell objective_cell(const struct overview *o, uint32_t group,
                                           const struct objective_verdict *v)
{
    const bool has_value = v->samples > 0 && v->ended_early == 0;
    struct overview_cell cell
        = {"-", objective_result_word(v->result), objective_evidence(o->arena, v), (double) NAN,
           .is_problem = v->result == OBJECTIVE_FAIL};
    if (has_value) {
        cell.value = builder_format(o->arena, "%s", objective_value(v).text);
        cell.order = v->figure.value;
        cell.remarks = overview_remarks(o, group, v->metric, v->figure.at_least);
    }
    if (v->result == OBJECTIVE_TOO_FEW_RUNS)
        cell.remarks |= REMARK(UNDECIDED);
    if (v->result == OBJECTIVE_NOT_TESTED && v->ended_early == 0)
        cell.remarks |= v->obstacle != NULL ? REMARK(OBSTACLE) : REMARK(NOT_TESTED);
    return cell;
}

static void add_objectives(struct overview *o)
{
    const size_t first = o->column_count;
    for (uint32_t group = 0; group < o->row_count; group++) {
        const struct objective_verdicts *own = &o->verdict->checks.objectives[group];
        for (size_t i = 0; i < own->count; i++) {
            struct overview_cell *cells = objective_column(o, first, own->all[i].text);
            if (cells != NULL)
                cells[group] = objective_cell(o, group, &own->all[i]);
        }
    }
}

static struct overview_cell expectation_cell(struct arena *arena, const struct expectation_runs *r)
{
    const uint64_t all = r->passed + r->failed + r->undecided;
    if (r->result == CHECK_ABSENT)
        return (struct overview_cell){.order = (double) NAN};
    if (r->result == CHECK_PASSED)
        return (struct overview_cell){.verdict = "PASS"};
    if (r->result == CHECK_SKIPPED && r->passed == 0)
        return (struct overview_cell){.verdict = "not shown"};
    if (r->result == CHECK_SKIPPED)
        return (struct overview_cell){.verdict = "not tested", .remarks = REMARK(NOT_TESTED)};
    if (r->sometimes)
        return (struct overview_cell){.verdict = "FAIL", .order = 1, .is_problem = true};
    const uint64_t some = r->failed > 0 ? r->failed : r->undecided;
    return (struct overview_cell){.verdict
                                  = builder_format(arena, "%s %" PRIu64 "/%" PRIu64,
                                                   r->failed > 0 ? "FAIL" : "undecided", some, all),
                                  .order = (double) some / (double) all,
                                  .remarks = REMARK(PER_RUN),
                                  .is_problem = true};
}

static void add_expectation(struct overview *o, const char *heading,
                            const struct expectation_runs *of)
{
    struct overview_cell *cells = overview_add(o, heading, NEED_ALWAYS);
    for (uint32_t i = 0; cells != NULL && i < o->row_count; i++)
        cells[i] = expectation_cell(o->arena, &of[i]);
}

static void add_expectations(struct overview *o)
{
    const struct checks *c = &o->verdict->checks;
    struct expectation_runs *rest = arena_array(o->arena, o->row_count, sizeof *rest);
    size_t shown = 0;
    if (rest == NULL)
        return;
    for (size_t k = 0; k < c->expectation_count; k++) {
        const struct checked_expectation *e = &c->expectations[k];
        if (c->expectation_count <= EXPECTATIONS_MAX || e->worst > CHECK_PASSED) {
            add_expectation(
                o, builder_format(o->arena, "%s%s", e->sometimes ? "sometimes: " : "", e->text),
                e->of);
            shown++;
            continue;
        }
        for (uint32_t i = 0; i < o->row_count; i++)
            if (e->of[i].result > rest[i].result)
                rest[i] = e->of[i];
    }
    if (shown < c->expectation_count)
        add_expectation(o, shown > 0 ? "other expectations" : "all expectations", rest);
}

/* ---- Problems -------------------------------------------------------------------------------- */

static struct overview_cell in_runs(const struct overview *o, uint32_t group, uint64_t some)
{
    const uint64_t all = o->groups->groups[group].runs;
    if (some == 0)
        return complete_runs(o, group) == 0 ? no_value : (struct overview_cell){.value = "none"};
    return (struct overview_cell){builder_format(o->arena, "%" PRIu64 "/%" PRIu64, some, all),
                                  .order = (double) some / (double) all, .remarks = REMARK(PER_RUN),
                                  .is_problem = true};
}

static struct overview_cell storms(const struct overview *o, uint32_t group)
{
    const struct problem_sums *p = &o->verdict->sums[group];
    if (p->runs < o->groups->groups[group].runs)
        return (struct overview_cell){"n/a", .order = (double) NAN, .remarks = REMARK(NOT_STORED)};
    struct overview_cell cell = in_runs(o, group, p->storms.runs);
    if (cell.is_problem)
        cell.detail = builder_format(o->arena, "up to %s",
                                     phrase_counted((uint64_t) p->storms.worst, "round").text);
    return cell;
}

/* A late write of a stale leader is split brain, too, but can have no duration. */
static struct overview_cell split_brain(const struct overview *o, uint32_t group)
{
    const struct problems *problems = &o->verdict->problems[group];
    const struct problem *h = &problems->of[PROBLEM_SPLIT_BRAIN];
    struct overview_cell cell = in_runs(o, group, h->runs);
    if (h->seconds > 0)
        cell.detail = builder_format(o->arena, "%s per run",
                                     phrase_seconds(h->seconds / (double) problems->runs).text);
    return cell;
}

static struct overview_cell violations(const struct overview *o, uint32_t group)
{
    return in_runs(o, group, o->verdict->problems[group].of[PROBLEM_VIOLATION].runs);
}

static struct overview_cell lost_writes(const struct overview *o, uint32_t group)
{
    const uint64_t losing = o->verdict->problems[group].of[PROBLEM_LOST_WRITES].runs;
    if (losing == 0 && !o->verdict->facts[group].counts_lost_writes)
        return (struct overview_cell){"n/a", .order = (double) NAN, .remarks = REMARK(NO_LOG)};
    return in_runs(o, group, losing);
}

static struct overview_cell stays_down(const struct overview *o, uint32_t group)
{
    const struct problems *h = &o->verdict->problems[group];
    return in_runs(o, group, flaws_stay_down(h) ? h->of[PROBLEM_STAYS_DOWN].runs : 0);
}

static struct overview_cell missed(const struct overview *o, uint32_t group)
{
    return in_runs(o, group, complete_runs(o, group) > 0 ? o->verdict->facts[group].missed : 0);
}

static struct overview_cell ended_early(const struct overview *o, uint32_t group)
{
    return in_runs(o, group, o->verdict->facts[group].ended_early);
}

/* No choice of objectives or metrics hides a problem. */
static void add_problems(struct overview *o, bool has_usual)
{
    static const struct {
        const char *heading;
        struct overview_cell (*cell)(const struct overview *o, uint32_t group);
        bool is_usual; /* shown even if no variant has the problem */
        const char *sign;
    } kinds[] = {
        {LABEL_STORMS, storms, true, "~"},
        {LABEL_SPLIT_BRAIN, split_brain, true, SIGN_SPLIT_BRAIN},
        {"invariant violated", violations, false, "#"},
        {LABEL_LOST_WRITES, lost_writes, false, "&"},
        {"stays down", stays_down, false, SIGN_STAYS_DOWN},
        {"fault had no effect", missed, false, "?"},
        {"ended early", ended_early, false, NULL},
    };
    for (size_t k = 0; k < sizeof kinds / sizeof *kinds; k++) {
        bool occurs = false;
        for (uint32_t i = 0; !occurs && i < o->row_count; i++)
            occurs = kinds[k].cell(o, i).is_problem;
        if (!occurs && !(has_usual && kinds[k].is_usual))
            continue;
        /* Faults without effect also have a line below the table. */
        const enum column_need need = kinds[k].cell == missed ? NEED_CONTEXT : NEED_ALWAYS;
        struct overview_cell *cells
            = overview_add(o, kinds[k].heading, occurs ? need : NEED_ALL_CLEAR);
        for (uint32_t i = 0; cells != NULL && i < o->row_count; i++)
            cells[i] = kinds[k].cell(o, i);
        if (cells != NULL && occurs)
            o->columns[o->column_count - 1].sign = kinds[k].sign;
    }
}

/* The preferred metric can be among the others, and users can name one twice. */
static void drop_repeated_metric(struct overview *o, size_t added)
{
    for (size_t i = 0; i < added && added < o->column_count; i++)
        if (strcmp(o->columns[i].heading, o->columns[added].heading) == 0) {
            o->columns[i].need = NEED_ALWAYS;
            o->column_count = added;
        }
}

bool overview_read(struct database *d, const struct run_groups *groups,
                   const struct verdict *verdict, struct text_list metrics, const char *prefer,
                   struct arena *arena, struct overview *o, struct failure *failure)
{
    *o = (struct overview){arena, groups, verdict,
                           .names
                           = (const char **) arena_array(arena, groups->count, sizeof *o->names),
                           .rows = arena_array(arena, groups->count, sizeof *o->rows)};
    if (!arena_check(arena, failure))
        return false;
    make_rows(o);
    add_marks(o, "best", verdict->is_best, REMARK(BEST));
    add_top(o);
    add_runs(o);
    add_timeouts(o);
    add_objectives(o);
    add_expectations(o);
    const bool has_usual = metrics.count == 0 && !verdict->checks.has_objectives;
    if (has_usual && !add_usual(d, o, failure))
        return false;
    for (unsigned i = 0; i < metrics.count + (prefer != NULL); i++) {
        const size_t added = o->column_count;
        const char *name = i < metrics.count ? metrics.texts[i] : prefer;
        if (!add_metric(d, o, (struct metric_column){name, NEED_ALWAYS, true}, failure))
            return false;
        drop_repeated_metric(o, added);
    }
    add_problems(o, has_usual);
    /* Expectations and objectives need a verdict for each variant. */
    const bool is_grid = verdict->grid.count > 0 && has_usual && !verdict->is_advice
                         && verdict->checks.expectation_count == 0;
    return (!is_grid || add_grid(d, o, prefer, failure)) && arena_check(arena, failure);
}
