/* Turns the lines of a survey into columns of the adviser's table. */
#include <inttypes.h>
#include <math.h>

#include "analysis/adviser/thresholds.h"
#include "analysis/base/builder.h"
#include "analysis/operate/survive/answer.h"

#define LEAST_AMOUNT 1e-3 /* in seconds; a violation has no length */

struct line {
    const struct survey *survey;
    size_t index; /* of its first case */
    struct problems problems;
    bool lacks_store;
};

/* ---- Measuring ------------------------------------------------------------------------------- */

/* A failure that is fatal in one trial is not survived. And a survey stops at that trial, so shares
 * would mean nothing: the worst trial stands for all. */
static void take_worst(const struct cell_job *job, const struct problems *problems)
{
    cell_take_problems(job->cell, problems);
    for (unsigned symptom = 0; symptom <= SYMPTOM_STAYS_DOWN; symptom++) {
        const struct problem *p = &problems->of[job->bench->symptoms.all[symptom].problem];
        struct count *count = &job->cell->counts[symptom];
        if (count->failing == 0)
            continue;
        count->failing = count->runs;
        count->amount = fmax(fmax(p->longest, p->remaining), LEAST_AMOUNT);
    }
}

static struct phrase trial_words(struct count count)
{
    return phrase_format("%" PRIu64 " of %" PRIu64, count.touched, count.runs);
}

static bool retry_line(const struct cell_job *job, const void *context, struct testbed *testbed)
{
    const struct line *line = context;
    struct problems problems = {0};
    testbed->skipped_seeds = job->depth == DEPTH_VERIFY ? FRESH_SEED - 1 : 0;
    if (!survey_retry_line(line->survey, line->index, testbed, &problems, job->failure))
        return false;
    take_worst(job, &problems);
    if (job->depth == DEPTH_SCREEN)
        job->cell->depth = DEPTH_SAMPLE;
    return true;
}

static bool run_line(const struct cell_job *job, const struct column *column)
{
    const struct line *line = column->context;
    if (job->pace != &line->survey->adviser->table.present->pace)
        return column_with_testbed(job, column, retry_line);
    take_worst(job, &line->problems);
    job->cell->lacks_store = line->lacks_store;
    job->cell->depth = DEPTH_VERIFY;
    return true;
}

/* ---- Listing --------------------------------------------------------------------------------- */

/* The standard failure that has shown this problem of the case; 0 if none has. Any failover can
 * lose writes, so for them the kind of failure does not matter. */
static unsigned covering_column(const struct advice_table *t, const struct failure_case *c,
                                enum problem_kind problem)
{
    for (const struct finding *f = t->findings; f < t->findings + t->finding_count; f++) {
        const struct column *column = &t->columns[f->column];
        if (column->role != ROLE_STANDARD || f->symptom > SYMPTOM_STAYS_DOWN
            || symptom_of(t, f)->problem != problem)
            continue;
        if (problem == PROBLEM_LOST_WRITES || column_tries_case(column, c))
            return f->column;
    }
    return 0;
}

/* Systems are designed for one failure at a time, and for a working store. */
static unsigned add_column(const struct survey *v, size_t index, const struct outcome *outcome)
{
    struct advice_table *t = &v->adviser->table;
    const enum case_kind kind = v->cases[index].kind;
    struct line *line = arena_take(&t->arena, sizeof *line);
    struct builder b;
    *line = (struct line){v, index, outcome->problems, outcome->lacks_store};
    case_write_line(builder_open(&b, &t->arena), v, index);
    const unsigned column = table_add_column(
        t, &(struct column){
               builder_close(&b), ROLE_STANDARD, PART_FIXES, run_line, line, .words = trial_words,
               .is_double = kind == CASE_MAINTENANCE || kind == CASE_STORE, .is_late = true});
    return column < COLUMNS_MAX ? column : 0;
}

void survey_add_columns(struct survey *survey)
{
    struct outcome line;
    survey->adviser->table.present->crash = &survey->crash;
    for (size_t i = 0; i < survey->case_count; i++) {
        if (!case_begins_line(survey, i, &line)
            || problems_worst(&line.problems) > PROBLEM_LOST_WRITES)
            continue;
        const size_t repeated = case_repeated(survey, i);
        unsigned *column = &survey->outcomes[i].column;
        *column = covering_column(&survey->adviser->table, &survey->cases[i],
                                  problems_worst(&line.problems));
        if (*column == 0)
            *column
                = repeated != i ? survey->outcomes[repeated].column : add_column(survey, i, &line);
    }
}

static bool is_shown(const struct advice_table *t, const struct candidate *candidate)
{
    for (unsigned i = 0; i < t->addition_count; i++)
        if (t->additions[i].candidate == candidate)
            return true;
    return candidate == t->present || candidate == t->choice;
}

/* The standard failures have only an outage of the store, and not its loss. */
bool survey_retry_survived(struct survey *survey, struct failure *failure)
{
    struct advice_table *t = &survey->adviser->table;
    struct outcome line;
    const bool has_change = t->choice != t->present || t->addition_count > 0;
    for (size_t i = 0; i < survey->case_count && has_change; i++) {
        if (survey->cases[i].kind != CASE_STORE || survey->outcomes[i].column != 0
            || !case_begins_line(survey, i, &line))
            continue;
        const unsigned column = survey->outcomes[i].column = add_column(survey, i, &line);
        for (struct candidate *candidate = t->present; column != 0 && candidate != NULL;
             candidate = candidate->next)
            if (is_shown(t, candidate) && !table_fill(t, candidate, column, DEPTH_SCREEN, failure))
                return false;
    }
    return true;
}

const struct finding *survey_finding(const struct survey *survey, size_t index)
{
    const struct advice_table *t = &survey->adviser->table;
    const struct outcome *first = &survey->outcomes[case_line_of(survey, index)];
    for (const struct finding *f = t->findings; f < t->findings + t->finding_count; f++)
        if (first->column != 0 && f->column == first->column && f->symptom <= SYMPTOM_STAYS_DOWN
            && symptom_of(t, f)->problem == problems_worst(&first->problems))
            return f;
    return NULL;
}
