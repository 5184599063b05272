/* The columns of the table that need a testbed. */
#include "analysis/operate/advice/adviser.h"

#include "analysis/operate/advice/year/stall_year.h"

#define SCREEN_PHASES 16u
#define TRANSFER_SHARES 5 /* the slow member leads after one such share of the run */
#define YEARS 8u
#define YEAR_REPEATS 8u

bool column_with_testbed(const struct cell_job *job, const struct column *column,
                         bool (*measure)(const struct cell_job *job, const void *context,
                                         struct testbed *testbed))
{
    struct budget *all = job->bench->budget,
                  own = {all->total, .left = all->total, .cache = all->cache};
    struct testbed testbed;
    const bool good = testbed_open(&testbed, job->scenario, job->bench->jobs, &own, job->failure)
                      && measure(job, column->context, &testbed);
    const bool is_too_busy = !good && job->failure->is_over_budget;
    job->bench->runs += testbed.runs;
    testbed_close(&testbed);
    budget_take(all, own.spent);
    if (is_too_busy)
        failure_clear(job->failure);
    count_add(&job->cell->counts[SYMPTOM_TOO_BUSY], is_too_busy);
    return good || is_too_busy;
}

/* ---- --ride-out ------------------------------------------------------------------------------ */

static bool testbed_rides_out(struct testbed *testbed, double seconds, unsigned phases, bool *holds,
                              struct failure *failure)
{
    *holds = testbed->elects;
    for (unsigned i = STALL_TYPE_COUNT; i-- > 0 && *holds;)
        if (testbed->stalls[i] != NULL
            && !tolerance_holds(testbed, testbed->stalls[i], seconds, phases, holds, failure))
            return false;
    return true;
}

/* One phase that deposes the leader decides, so more runs would add nothing. */
static void count_stall(const struct cell_job *job, unsigned symptom, unsigned phases, bool holds)
{
    const unsigned failing = holds ? 0 : phases;
    job->cell->counts[symptom] = (struct count){phases, failing, failing, .amount = !holds};
    if (!holds || job->depth == DEPTH_SAMPLE)
        job->cell->depth = DEPTH_VERIFY;
}

static bool measure_stall(const struct cell_job *job, const void *context, struct testbed *testbed)
{
    const struct adviser *a = context;
    const unsigned phases = job->depth == DEPTH_SCREEN ? SCREEN_PHASES : tolerance_phases(testbed);
    bool holds;
    if (!testbed_rides_out(testbed, a->request.min_tolerance, phases, &holds, job->failure))
        return false;
    count_stall(job, SYMPTOM_STALL, phases, holds);
    return true;
}

static bool run_stall(const struct cell_job *job, const struct column *column)
{
    return column_with_testbed(job, column, measure_stall);
}

static struct phrase stall_words(struct count count)
{
    return count.failing > 0 ? phrase_format("occurs")
                             : phrase_format("0 of %u", (unsigned) count.runs);
}

/* ---- Recordings without a rate --------------------------------------------------------------- */

bool adviser_try_recordings(const struct adviser *a, struct testbed *testbed, unsigned phases,
                            bool *holds, struct failure *failure)
{
    const struct stalls *all = &a->stalls;
    *holds = true;
    for (const struct stall_class *s = all->classes; s < all->classes + all->count; s++)
        if (s->use == STALL_DEMANDED && *holds
            && !tolerance_holds(testbed, &s->fault, s->longest, phases, holds, failure))
            return false;
    return true;
}

/* Aim: a stall that a short recording has caught is no rare one, however short the scenario is. */
static bool measure_recordings(const struct cell_job *job, const void *context,
                               struct testbed *testbed)
{
    const unsigned phases = job->depth == DEPTH_SCREEN ? SCREEN_PHASES : tolerance_phases(testbed);
    bool holds = true;
    if (testbed->elects && !adviser_try_recordings(context, testbed, phases, &holds, job->failure))
        return false;
    count_stall(job, SYMPTOM_AVOIDABLE, phases, holds);
    return true;
}

static bool run_recordings(const struct cell_job *job, const struct column *column)
{
    return column_with_testbed(job, column, measure_recordings);
}

/* ---- A year of stalls ------------------------------------------------------------------------ */

bool adviser_year_of_stalls(const struct adviser *a, struct testbed *testbed,
                            struct problem_sizes *year, struct failure *failure)
{
    /* More members have more machines that stall. */
    struct stalls stalls;
    const struct stall_sample sample = {a->request.failures, YEARS, YEAR_REPEATS};
    stalls_open(&stalls, testbed->source);
    const bool good = stalls_year(&stalls, testbed, sample, year, failure);
    stalls_close(&stalls);
    return good;
}

/* Aim: rare long stalls count at their rate, however short the scenario is. They are a problem if
 * they depose more leaders than real failures do. */
static bool measure_year(const struct cell_job *job, const void *context, struct testbed *testbed)
{
    const struct adviser *a = context;
    struct problem_sizes year = {{0}};
    if (testbed->elects && !adviser_year_of_stalls(a, testbed, &year, job->failure))
        return false;
    const double changes = year.of[PROBLEM_LEADER_CHANGES];
    const uint64_t failing = changes > a->request.failures ? YEARS : 0;
    job->cell->counts[SYMPTOM_AVOIDABLE]
        = (struct count){YEARS, failing, failing, .amount = changes};
    job->cell->depth = DEPTH_VERIFY;
    return true;
}

static bool run_year(const struct cell_job *job, const struct column *column)
{
    return column_with_testbed(job, column, measure_year);
}

static struct phrase year_words(struct count count)
{
    return phrase_number(count.amount);
}

/* ---- A slow leader --------------------------------------------------------------------------- */

/* Aim: a member with a slow disk seldom wins an election, so plain runs miss what it then does. */
static bool run_slow_leader(const struct cell_job *job, const struct column *column)
{
    const struct adviser *a = column->context;
    const sim_ns at = job->bench->duration / TRANSFER_SHARES;
    const struct phrase transfer = phrase_format("transfer: n%u", a->slow_member + 1);
    const struct trial trial = {
        .window = job->bench->duration, .fault = {transfer.text, .at = {at, at}}, .load = LOAD_OWN};
    const bool good = cell_run_trial(job, &trial, (struct counting){true, .stretch = 1});
    cell_forget_goals(job);
    return good;
}

static void add_slow_leader(struct adviser *a)
{
    struct advice_table *t = &a->table;
    const struct scenario *s = a->scenario;
    a->slow_member = faults_slow_member(s, &t->arena);
    if (a->slow_member != NODE_NONE && s->workload.interval > 0 && s->algorithm->on_admin != NULL)
        a->slow_column = table_add_column(
            t, &(struct column){
                   table_worded(t, arena_format(&t->arena, "n%u as leader", a->slow_member + 1)),
                   ROLE_OWN, PART_SCENARIO, run_slow_leader, .context = a});
}

/* ---- The list -------------------------------------------------------------------------------- */

void adviser_add_columns(struct adviser *a)
{
    struct advice_table *t = &a->table;
    add_slow_leader(a);
    const struct phrase length = phrase_seconds(a->request.min_tolerance);
    if (a->request.min_tolerance > 0)
        a->stall_column = table_add_column(
            t, &(struct column){arena_format(&t->arena, "stall of %s", length.text), ROLE_OWN,
                                PART_STALLS, run_stall, a, .words = stall_words});
    /* Slow syncs have no sources. Every run has them, so they need no column. */
    const struct stall_class *unrated = stalls_demanded(&a->stalls);
    if (unrated != NULL && unrated->sources != NULL)
        (void) table_add_column(t, &(struct column){"recorded stalls", ROLE_OWN, PART_STALLS,
                                                    run_recordings, a, .words = stall_words});
    if (stalls_have_rates(&a->stalls))
        (void) table_add_column(t, &(struct column){"a year of stalls", ROLE_OWN, PART_STALLS,
                                                    run_year, a, .words = year_words,
                                                    .is_yearly = true});
}
