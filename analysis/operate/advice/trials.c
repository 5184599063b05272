/* The trials of the search that need a testbed. */
#include "analysis/operate/advice/adviser.h"

#define SCREEN_PHASES 16u
#define TRANSFER_SHARES 5 /* the slow member leads after one such share of the run */

bool trial_with_testbed(const struct result_job *job, const struct trial *trial,
                        bool (*measure)(const struct result_job *job, const void *context,
                                        struct testbed *testbed))
{
    struct budget *all = job->bench->budget,
                  own = {all->total, .left = all->total, .cache = all->cache};
    struct testbed testbed;
    const bool good = testbed_open(&testbed, job->scenario, job->bench->jobs, &own, job->failure)
                      && measure(job, trial->context, &testbed);
    const bool is_too_busy = !good && job->failure->is_over_budget;
    job->bench->runs += testbed.runs;
    testbed_close(&testbed);
    budget_take(all, own.spent);
    if (is_too_busy)
        failure_clear(job->failure);
    count_add(&job->result->counts[SYMPTOM_TOO_BUSY], is_too_busy);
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

static bool measure_stall(const struct result_job *job, const void *context,
                          struct testbed *testbed)
{
    const struct adviser *a = context;
    const unsigned phases = job->depth == DEPTH_SCREEN ? SCREEN_PHASES : tolerance_phases(testbed);
    bool holds;
    if (!testbed_rides_out(testbed, a->request.min_tolerance, phases, &holds, job->failure))
        return false;
    const unsigned failing = holds ? 0 : phases;
    job->result->counts[SYMPTOM_STALL] = (struct count){phases, failing, failing, .amount = !holds};
    /* One phase that deposes the leader decides, so more runs would add nothing. */
    if (!holds || job->depth == DEPTH_SAMPLE)
        job->result->depth = DEPTH_VERIFY;
    return true;
}

static bool run_stall(const struct result_job *job, const struct trial *trial)
{
    return trial_with_testbed(job, trial, measure_stall);
}

static struct phrase stall_words(struct count count)
{
    return count.failing > 0 ? phrase_format("occurs")
                             : phrase_format("0 of %u", (unsigned) count.runs);
}

/* ---- A slow leader --------------------------------------------------------------------------- */

/* Aim: a member with a slow disk seldom wins an election, so plain runs miss what it then does. */
static bool run_slow_leader(const struct result_job *job, const struct trial *trial)
{
    const struct adviser *a = trial->context;
    const sim_ns at = job->bench->duration / TRANSFER_SHARES;
    const struct phrase transfer = phrase_format("transfer: n%u", a->slow_member + 1);
    const struct injection injection = {
        .window = job->bench->duration, .fault = {transfer.text, .at = {at, at}}, .load = LOAD_OWN};
    const bool good = result_run_injection(job, &injection, (struct counting){true, .stretch = 1});
    result_forget_goals(job);
    return good;
}

static void add_slow_leader(struct adviser *a)
{
    struct advice_search *search = &a->search;
    const struct scenario *s = a->scenario;
    a->slow_member = faults_slow_member(s, &search->arena);
    if (a->slow_member != NODE_NONE && s->workload.interval > 0 && s->algorithm->on_admin != NULL)
        a->slow_trial = search_add_trial(
            search,
            &(struct trial){system_worded(search, arena_format(&search->arena, "n%u as leader",
                                                               a->slow_member + 1)),
                            ROLE_OWN, PART_SCENARIO, run_slow_leader, .context = a});
}

/* ---- The list -------------------------------------------------------------------------------- */

void adviser_add_trials(struct adviser *a)
{
    struct advice_search *search = &a->search;
    add_slow_leader(a);
    const struct phrase length = phrase_seconds(a->request.min_tolerance);
    if (a->request.min_tolerance > 0)
        a->stall_trial = search_add_trial(
            search, &(struct trial){arena_format(&search->arena, "stall of %s", length.text),
                                    ROLE_OWN, PART_STALLS, run_stall, a, .words = stall_words});
}
