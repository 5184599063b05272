#include "analysis/adviser/testbed/crash.h"

#include <math.h>
#include <stdlib.h>

#include "algorithms/lock/lock.h"

#define PATIENT_SEEDS 8u   /* the first seeds run longer, to find delayed effects */
#define BRIEF_CALM_SHARE 8 /* of a timeout, for the other crashes */
#define FIRST_ROUND 4u     /* trials; enough if the cluster stays down */
#define DOWN_MAX 2u        /* trials that stay down take long, so no round follows that many */
#define ROUND_GROWTH 4u
#define CRASH_TIMEOUTS 12 /* approximate length of a trial */
#define SAMPLE_SHARES 8   /* a sample may use 1/8 of the budget */

struct round {
    const struct requirements *required;
    struct injection_result *results;
};

/* ---- One crash ------------------------------------------------------------------------------- */

bool cluster_shares_machines(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->host_count; i++)
        if (s->hosts[i].count > 1)
            return true;
    return false;
}

/* The selector `leader` crashes only one process, so a shared machine must be named in advance.
 * `result` arrives with a guess at the leader; a wrong one reveals the leader for a retry. */
static bool try_crash(void *context, const struct testbed *testbed, size_t number,
                      struct failure *failure)
{
    static const struct region leader = {.name = "leader"};
    const struct round *r = context;

    struct injection_result *result = &r->results[number];
    struct failure_case loss = {CASE_MACHINE, .first = {&leader, NODE_NONE}};
    struct injection injection = result->injection;
    const sim_ns calm = injection.seed <= PATIENT_SEEDS ? injection_calm(testbed)
                                                        : testbed->timeout / BRIEF_CALM_SHARE + 1;
    const bool names_machine = cluster_shares_machines(testbed->source);
    bool good = true, hit = false;
    injection.failure = &loss;
    for (unsigned attempt = 0; attempt < 2 && good && !hit && result->leader != NODE_NONE;
         attempt++) {
        if (names_machine)
            loss.first = target_machine(testbed->source, result->leader);
        good = injection_wait(testbed, &injection, calm, r->required, result, failure);
        hit = !names_machine || target_has(testbed->source, loss.first, result->leader);
    }
    if (!hit)
        result->leader = NODE_NONE;
    result->injection.failure = NULL;
    return good;
}

/* ---- The sample ------------------------------------------------------------------------------ */

static node_id likely_leader(const struct testbed *testbed, const struct starts *starts)
{
    node_id best = 0;
    unsigned most = 0;
    for (node_id id = 0; id < testbed->source->nodes; id++)
        if (*starts->of[id].setup == '\0' && starts->of[id].count > most) {
            best = id;
            most = starts->of[id].count;
        }
    return best;
}

/* A cluster whose runs need many events gets fewer crashes. */
static uint64_t affordable(const struct testbed *testbed)
{
    const double each = CRASH_TIMEOUTS * (testbed->events_per_timeout + 1);
    const double count = (double) testbed->budget->total / SAMPLE_SHARES / each;
    return (uint64_t) fmin(CRASHES, fmax(count, FIRST_ROUND));
}

/* Returns the number of trials. They are interleaved, so that early rounds cover each leader. */
static size_t list_trials(const struct testbed *testbed, const struct crash_sample *sample)
{
    const node_id likely = likely_leader(testbed, sample->starts);
    size_t count = 0;
    for (unsigned i = 0; i < affordable(testbed); i++) {
        sample->results[count++] = (struct injection_result){
            injection_plan(testbed, "", starts_settled(testbed), i + 1, 0), .leader = likely};
        for (node_id id = 0; id < testbed->source->nodes && i < START_TRIALS; id++) {
            const struct start *start = &sample->starts->of[id];
            const bool is_plain_seed = *start->setup == '\0' && i < start->count;
            if (start->count > 0 && !is_plain_seed)
                sample->results[count++]
                    = (struct injection_result){start_trial(testbed, start, i), .leader = id};
        }
    }
    return count;
}

static void find_percentiles(const struct testbed *testbed, const struct crash_sample *sample,
                             struct crash *crash)
{
    if (sample->count == 0)
        return;
    double *outages = arena_array(sample->arena, sample->count, sizeof *outages);
    for (size_t i = 0; i < sample->count; i++) {
        const struct injection_result *result = &sample->results[i];
        const bool stays_down = problems_have(&result->problems, PROBLEM_STAYS_DOWN);
        outages[i] = stays_down ? (double) INFINITY : injection_outage(result);
    }
    qsort(outages, sample->count, sizeof *outages, seconds_ascending);
    crash->median = outages[sample->count / 2];
    crash->bound = outages[sample->count - 1] + (double) injection_interval(testbed) / 1e9;
    /* Then only TCP's keep-alive frees the lock, and the trials cover too little of its period. */
    const struct scenario *s = testbed->source;
    if (lock_never_expires(s->algorithm, s->config))
        crash->bound = fmax(crash->bound, (double) injection_silence(s) / 1e9);
}

bool crash_measure_sample(const struct testbed *testbed, struct crash_sample *sample,
                          struct crash *crash, struct failure *failure)
{
    struct crash found = {.median = INFINITY, .bound = INFINITY};
    sample->count = 0;
    sample->results
        = arena_array(sample->arena, CRASHES + (size_t) testbed->source->nodes * START_TRIALS,
                      sizeof *sample->results);
    const size_t planned = testbed->elects ? list_trials(testbed, sample) : 0;
    for (size_t done = 0, size = FIRST_ROUND;
         done < planned && found.problems.of[PROBLEM_STAYS_DOWN].runs < DOWN_MAX;
         size *= ROUND_GROWTH) {
        struct round round = {sample->required, sample->results + done};
        struct testbed_tasks tasks
            = {try_crash, &round, .count = size < planned - done ? size : planned - done};
        if (!testbed_run_tasks(testbed, &tasks, failure))
            return false;
        for (size_t i = 0; i < tasks.count; i++, done++)
            if (round.results[i].leader != NODE_NONE) {
                problems_add(&found.problems, &round.results[i].problems);
                sample->results[sample->count++] = round.results[i];
            }
    }
    find_percentiles(testbed, sample, &found);
    *crash = found;
    return true;
}

bool crash_measure(const struct testbed *testbed, struct crash *crash, struct failure *failure)
{
    struct arena arena = {0};
    struct starts starts = {.of = arena_array(&arena, testbed->source->nodes, sizeof *starts.of)};
    struct crash_sample sample = {&starts, .arena = &arena};
    const bool good = starts_find(&starts, testbed, START_SEEDS, NULL, failure)
                      && crash_measure_sample(testbed, &sample, crash, failure);
    arena_free(&arena);
    return good;
}

/* ---- Words ----------------------------------------------------------------------------------- */

bool crash_is_known(const struct crash *crash)
{
    return crash->bound > 0;
}

/* Some seeds have no leader at the time of the crash, and do not count. */
bool crash_stays_down(const struct crash *crash)
{
    return isinf(crash->bound);
}

struct phrase crash_phrase(const struct crash *crash)
{
    if (!crash_is_known(crash))
        return phrase_format("not measured");
    if (crash_stays_down(crash))
        return phrase_format(problems_are_unstable(&crash->problems)
                                 ? "the cluster does not stabilise"
                                 : "the cluster stays down");
    const struct phrase median = phrase_estimate(crash->median, ROUND_NEAREST),
                        bound = phrase_estimate(crash->bound, ROUND_UP);
    return phrase_format("p50 %s, at most %s in %s", median.text, bound.text,
                         phrase_counted(crash->problems.runs, "trial").text);
}

struct phrase crash_median_phrase(const struct crash *crash)
{
    if (!crash_is_known(crash))
        return phrase_format("-");
    if (isfinite(crash->median))
        return phrase_estimate(crash->median, ROUND_NEAREST);
    return phrase_format(problems_are_unstable(&crash->problems) ? "unstable" : "no recovery");
}

void crash_write_json(struct json *j, const struct crash *crash)
{
    static const char key[] = "crash";
    if (crash_stays_down(crash)) {
        json_text(j, key, NULL);
        return;
    }
    json_begin(j, key, '{');
    json_real(j, "p50", crash_is_known(crash), crash->median);
    json_real(j, "p99", crash_is_known(crash), crash->bound);
    json_end(j, '}');
}
