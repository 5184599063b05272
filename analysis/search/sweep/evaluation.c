#include "analysis/search/sweep/evaluation.h"

#include <string.h>

#include "analysis/store/read/kept_values.h"
#include "analysis/store/stored_rates.h"

static const char *const metrics[EVALUATION_TABLES]
    = {"downtime.mean",       "elections_per_hour", "availability", "effective_split_brain_time",
       "leader_overlap_time", "lost_time"};

/* The functions for the columns: each takes one value from a table's row. */
static double estimate_of(const struct table_row *row)
{
    return row->estimate;
}

static double p50_of(const struct table_row *row)
{
    return row->p50.value;
}

static double p99_of(const struct table_row *row)
{
    return row->p99.value;
}

static const struct {
    const char *name;
    unsigned table;
    double (*of)(const struct table_row *row);
} columns[] = {
    {"downtime.mean", 0, estimate_of},
    {"downtime.p50", 0, p50_of},
    {"downtime.p99", 0, p99_of},
    {"elections_per_hour", 1, estimate_of},
    {"availability", 2, estimate_of},
    {"effective_split_brain_time", 3, estimate_of},
    {"leader_overlap_time", 4, estimate_of},
    {"lost_time", 5, estimate_of},
};

#define COLUMN_COUNT (sizeof columns / sizeof *columns)

/* The variant of a complete run. Settings that `draw` chooses do not make another variant. */
static uint32_t variant_of(const void *context, int64_t run)
{
    const struct evaluation *evaluation = context;
    uint32_t group = groups_of(&evaluation->answer.ends.complete, run);
    return group == GROUP_NONE ? GROUP_NONE : evaluation->variants[group];
}

/* Finds the variant of each group. */
static void find_variants(struct evaluation *evaluation)
{
    struct distinct names = {0};
    const struct plan *plan = evaluation->plan;
    evaluation->variants
        = arena_array(evaluation->arena, evaluation->groups.count, sizeof *evaluation->variants);
    for (unsigned v = 0; v < plan->variant_count; v++) {
        struct distinct_text *name = distinct_entry(&names, plan->names[v], strlen(plan->names[v]));
        if (name->value == 0)
            name->value = v + 1;
    }
    for (uint32_t i = 0; i < evaluation->groups.count; i++) {
        const char *variant = evaluation->groups.groups[i].texts[GROUP_VARIANT];
        const struct distinct_text *name = distinct_entry(&names, variant, strlen(variant));
        evaluation->variants[i] = name->value == 0 ? GROUP_NONE : name->value - 1;
    }
    distinct_free(&names);
}

bool sweep_read_groups(struct sweep *s, struct database *d, struct run_groups *groups,
                       struct failure *failure)
{
    const unsigned jobs = s->request->pool.jobs;
    database_rates(d)->work
        = (struct rate_work){jobs > 0 ? jobs : 1, .is_quiet = s->request->quiet};
    if (s->kept == 0)
        return groups_read(d, NULL, groups, failure);
    const char **wanted = arena_array(&s->arena, s->plan->variant_count + 1, sizeof *wanted);
    for (unsigned v = 0, count = 0; v < s->plan->variant_count; v++)
        if (s->series.ledgers[v].runs > 0)
            wanted[count++] = s->plan->names[v];
    return groups_read(d, wanted, groups, failure);
}

/* Only JSON has these tables. */
static bool read_tables(struct database *d, struct evaluation *evaluation, struct failure *failure)
{
    for (unsigned i = 0; i < EVALUATION_TABLES; i++)
        if (!table_read_by(d, &metric_infos[metric_find(metrics[i], strlen(metrics[i]))],
                           evaluation->plan->variant_count, variant_of, evaluation,
                           &evaluation->tables[i], failure))
            return false;
    return true;
}

bool evaluation_has_distributions(const struct sweep *s)
{
    const struct sweep_request *r = s->request;
    return s->plan->variant_count == 1 && r->metrics.count == 0 && !r->json && !r->quiet;
}

static bool read_answer(struct sweep *s, struct database *d, struct evaluation *evaluation,
                        struct failure *failure)
{
    const struct text_list asked = s->request->metrics;
    const struct answer_question question = {.metric = asked.count > 0 ? asked.texts[0] : NULL,
                                             .is_shard = s->plan->shard_count > 1,
                                             .view = s->request->view};
    struct answer *a = &evaluation->answer;
    if (!answer_read(d, &evaluation->groups, &question, evaluation->arena, a, failure))
        return false;
    struct run_sums *sums = s->series.sums;
    for (unsigned i = 0; i < s->plan->variant_count; i++) { /* the database also has these runs */
        sums[i].problems = (struct problems){0};
        sums[i].summary = (struct problem_sums){0};
    }
    for (uint32_t i = 0; i < evaluation->groups.count; i++) {
        const uint32_t variant = evaluation->variants[i];
        if (variant == GROUP_NONE)
            continue;
        problems_add(&sums[variant].problems, &a->problems[i]);
        problem_sums_add(&sums[variant].summary, &a->sums[i]);
        struct objective_verdicts *own = &s->series.objectives[variant];
        if (objectives_worst(&a->checks.objectives[i]) >= objectives_worst(own))
            *own = a->checks.objectives[i];
    }
    if (a->outcome.choice != GROUP_NONE)
        evaluation->choice = evaluation->groups.groups[a->outcome.choice].texts[GROUP_VARIANT];
    if (s->request->json)
        return read_tables(d, evaluation, failure);
    if (s->request->quiet || evaluation->groups.count == 0)
        return true;
    if (!evaluation_has_distributions(s))
        return overview_read(d, &evaluation->groups, a, asked, NULL, evaluation->arena,
                             &evaluation->overview, failure);
    if (sums->distributions.count > 0) {
        distributions_compute(&sums->distributions);
        return true;
    }
    sums->distributions
        = distributions_open(evaluation->arena, &(struct run_request){0}, s->plan->scenarios[0]);
    return distributions_read(&sums->distributions, d, variant_of, evaluation, failure);
}

bool evaluation_read(struct sweep *s, struct evaluation *evaluation, struct failure *failure)
{
    *evaluation = (struct evaluation){.plan = s->plan, .arena = &s->arena};
    struct database *d = database_open(s->db, failure);
    bool read = d != NULL && sweep_read_groups(s, d, &evaluation->groups, failure);
    if (read)
        find_variants(evaluation);
    if (read && s->values != NULL) {
        database_keep(d, s->values);
        s->values = NULL;
    }
    read = read && kept_values_read(d, failure) && read_answer(s, d, evaluation, failure)
           && stored_rates_write(s->store, d, failure);
    database_close(d);
    return read;
}

void evaluation_free(struct evaluation *evaluation)
{
    for (unsigned i = 0; i < EVALUATION_TABLES; i++)
        table_free(&evaluation->tables[i]);
    groups_free(&evaluation->groups);
}

/* The row with the column's value for a variant. NULL if the variant has nothing to measure. */
static const struct table_row *row_of(const struct evaluation *evaluation, size_t column,
                                      unsigned variant)
{
    const struct table *t = &evaluation->tables[columns[column].table];
    return variant < t->count && t->rows[variant].count > 0 ? &t->rows[variant] : NULL;
}

void evaluation_write_json(const struct evaluation *evaluation, unsigned variant, struct json *j)
{
    for (size_t c = 0; c < COLUMN_COUNT; c++) {
        const struct table_row *row = row_of(evaluation, c, variant);
        json_real(j, columns[c].name, row != NULL, row == NULL ? 0 : columns[c].of(row));
    }
}
