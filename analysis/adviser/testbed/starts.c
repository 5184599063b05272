#include "analysis/adviser/testbed/starts.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/adviser/testbed/cache.h"
#include "analysis/settings/layouts.h"
#include "scenarios/language/text/units.h"

#define SETUP_SEEDS 6u
#define AWAY_MAX 16u /* limited by the size of a setup text */

/* What the runs of one setup have shown, from seed 1 on. */
struct setup_runs {
    struct setup_run {
        node_id leader; /* NODE_NONE also if the cluster did not stay calm */
        bool breaks_requirement;
    } of[START_SEEDS];
    unsigned count;
};

struct search {
    struct starts *starts;
    const struct testbed *testbed;
    const struct requirements *required;
    struct failure *failure;
    struct injection injection; /* the present one */
    struct setup_runs *runs;    /* of its setup */
};

bool starts_cover(const struct starts *starts, const struct scenario *s, node_id id)
{
    for (node_id other = 0; other < s->nodes && cluster_is_large(s); other++)
        if (starts->of[other].count > 0 && nodes_are_alike(s, id, other))
            return true;
    return starts->of[id].count > 0 || !node_takes_part(s, id) || node_is_arbiter(s, id);
}

struct injection start_trial(const struct testbed *testbed, const struct start *start,
                             unsigned number)
{
    sim_assert(start->count > 0);
    return injection_plan(testbed, start->setup, start->ready,
                          start->seeds[number % start->count].seed, number / start->count);
}

/* Results list only the cluster's leaders, so this pauses `store_leader` and reads the target. */
static bool find_store_leader(struct search *h, struct injection injection, node_id *leader)
{
    char faults[2 * SETUP_TEXT_MAX];
    struct run_record record;
    if (h->testbed->source->services < 2 || h->testbed->source->algorithm->store_term == NULL)
        return true;
    (void) snprintf(faults, sizeof faults, "%s%s{at: %s, pause: store_leader}", injection.setup,
                    *injection.setup != '\0' ? ", " : "", exact_time(injection.ready).text);
    injection.setup = faults;
    injection.window = injection_round(h->testbed, 1);
    const bool good = injection_simulate(h->testbed, &injection, &record, h->failure);
    const struct run_result *r = &record.result;
    for (uint32_t i = 0; good && i < r->fault_count; i++)
        if (r->faults[i].begin == injection.ready && r->faults[i].target_count == 1)
            *leader = r->fault_targets[r->faults[i].target_begin];
    run_record_free(&record);
    return good;
}

static bool keep(struct search *h, uint64_t seed)
{
    const struct setup_run *result = &h->runs->of[seed - 1];
    struct injection *injection = &h->injection;
    injection->seed = h->testbed->skipped_seeds + seed;
    h->starts->plain += *injection->setup == '\0';
    h->starts->unstable += *injection->setup == '\0' && result->leader == NODE_NONE;
    if (result->leader == NODE_NONE)
        return true;
    struct start *start = &h->starts->of[result->leader];
    if (start->count == 0
            ? starts_cover(h->starts, h->testbed->source, result->leader)
            : start->count == START_TRIALS || strcmp(start->setup, injection->setup) != 0)
        return true;
    (void) snprintf(start->setup, sizeof start->setup, "%s", injection->setup);
    start->ready = injection->ready;
    struct start_seed *kept = &start->seeds[start->count++];
    *kept = (struct start_seed){injection->seed,
                                *injection->setup != '\0' && result->breaks_requirement, NODE_NONE};
    return find_store_leader(h, *injection, &kept->store_leader);
}

/* Only stable starts count, so that each problem of a trial is due to its failure. */
static bool note_start(void *context, const struct run_record *record)
{
    struct search *h = context;
    const struct injection *injection = &h->injection;
    struct injection_result result;
    uint32_t leaderships = 0;
    if (!injection_observe(injection, record, h->required, &result, h->failure))
        return false;
    for (uint32_t i = 0; i < record->result.leadership_count; i++)
        leaderships += record->result.leaderships[i].end > injection->ready;
    const bool calm = problems_worst(&result.problems) == PROBLEM_COUNT && leaderships == 1;
    h->runs->of[h->runs->count++]
        = (struct setup_run){calm ? result.leader : NODE_NONE, result.breaks_requirement};
    sim_assert(h->testbed->skipped_seeds + h->runs->count == record->result.seed);
    return keep(h, h->runs->count);
}

/* Runs only the seeds that no earlier search has run. */
static bool run_setup(struct search *h, const struct scenario *s, unsigned seeds)
{
    struct budget *budget = h->testbed->budget;
    const uint64_t skipped = h->testbed->skipped_seeds;
    char question[96];
    (void) snprintf(question, sizeof question,
                    "starts after %" PRIu64 ": %" PRId64 ", %u requirements", skipped,
                    h->injection.ready, h->required != NULL ? h->required->count : 0);
    struct setup_runs own = {0}, *kept = cache_entry(budget->cache, s, question, sizeof own);
    h->runs = kept != NULL ? kept : &own;
    const unsigned known = h->runs->count < seeds ? h->runs->count : seeds;
    struct batch batch = {s, {skipped + known + 1, seeds - known}, .jobs = h->testbed->jobs};
    bool good = true;
    sim_assert(seeds <= START_SEEDS);
    for (unsigned seed = 1; good && seed <= known; seed++)
        good = keep(h, seed);
    good = good && (known == seeds || budget_run(budget, &batch, note_start, h, h->failure));
    h->runs = NULL;
    return good;
}

static bool try_seeds(struct search *h, const char *setup, sim_ns ready, unsigned seeds)
{
    h->injection
        = (struct injection){NULL, setup, 0, ready, ready, .window = injection_calm(h->testbed)};
    struct scenario *s = injection_scenario(h->testbed, &h->injection, h->failure);
    const bool good = s != NULL && run_setup(h, s, seeds);
    scenario_free(s);
    return good;
}

/* The time until an old leader follows the new one. Services that reconfigure it, such as
 * sentinels, have periods that do not scale with the timeouts. */
static sim_ns rejoining(const struct testbed *testbed)
{
    const sim_ns window = injection_window(testbed);
    return testbed->source->services > 0 && window < MINUTE ? MINUTE : window;
}

static bool try_transfer(struct search *h, node_id to, sim_ns at)
{
    char setup[SETUP_TEXT_MAX];
    (void) snprintf(setup, sizeof setup, "{at: %s, transfer: n%u}", exact_time(at).text, to + 1);
    return try_seeds(h, setup, at + rejoining(h->testbed), SETUP_SEEDS);
}

struct absence {
    node_id members[AWAY_MAX];
    unsigned count;
};

/* Appends a fault to the setup. A crash leaves nothing behind, unlike a killed keepalived. */
static void add_absence(char setup[SETUP_TEXT_MAX], const struct absence *away, sim_ns at,
                        sim_ns length)
{
    size_t used = strlen(setup);
    used += (size_t) snprintf(setup + used, SETUP_TEXT_MAX - used, "%s{at: %s, for: %s, crash: [",
                              used > 0 ? ", " : "", exact_time(at).text, exact_time(length).text);
    for (unsigned i = 0; i < away->count && used < SETUP_TEXT_MAX; i++)
        used += (size_t) snprintf(setup + used, SETUP_TEXT_MAX - used, "n%u%s",
                                  away->members[i] + 1, i + 1 < away->count ? ", " : "]}");
    sim_assert(used < SETUP_TEXT_MAX);
}

/* Crashes the members that are known to lead for a while, so that another one wins. */
static bool try_failover(struct search *h, sim_ns at)
{
    char setup[SETUP_TEXT_MAX] = "";
    const sim_ns window = injection_window(h->testbed);
    struct absence away = {0};
    for (node_id id = 0; id < h->testbed->source->nodes && away.count < AWAY_MAX; id++)
        if (h->starts->of[id].count > 0)
            away.members[away.count++] = id;
    if (away.count == 0)
        return true;
    add_absence(setup, &away, at, window);
    return try_seeds(h, setup, at + window + rejoining(h->testbed), SETUP_SEEDS);
}

/* Some members miss writes, and return when the rest goes away. Then this member has the newest
 * data, which counts more in ZooKeeper than its low id. `writer`, if any, belongs to the rest. */
static bool try_newest_data(struct search *h, node_id member, node_id writer, sim_ns at)
{
    char setup[SETUP_TEXT_MAX] = "";
    const sim_ns window = injection_window(h->testbed);
    const uint32_t others = scenario_first_members(h->testbed->source) - 1;
    struct absence behind = {0}, rest = {0};
    if (others < 2 || others > AWAY_MAX || starts_cover(h->starts, h->testbed->source, member))
        return true;
    if (writer != NODE_NONE)
        rest.members[rest.count++] = writer;
    const unsigned lagging = (others + rest.count) / 2;
    for (node_id id = others + 1; id-- > 0;) {
        struct absence *half = behind.count < lagging ? &behind : &rest;
        if (id != member && id != writer && (half == &behind || rest.count < others / 2))
            half->members[half->count++] = id;
    }
    add_absence(setup, &behind, at, window);
    add_absence(setup, &rest, at + window, window);
    return try_seeds(h, setup, at + 2 * window + rejoining(h->testbed), SETUP_SEEDS);
}

/* With an even number of members, each majority has two members with all acknowledged writes. So
 * one member alone has the newest data only if half of the members miss a write, and the leader
 * that sent it goes away. Returns the usual first leader of such a cluster, or NODE_NONE. */
static node_id lone_writer(const struct search *h)
{
    const uint32_t members = scenario_first_members(h->testbed->source);
    const struct start *of = h->starts->of;
    node_id best = NODE_NONE;
    for (node_id id = 0; id < members && members % 2 == 0; id++)
        if (of[id].count > (best == NODE_NONE ? 0 : of[best].count) && *of[id].setup == '\0')
            best = id;
    return best;
}

static uint32_t count_covered(const struct search *h)
{
    uint32_t count = 0;
    for (node_id id = 0; id < h->testbed->source->nodes; id++)
        count += starts_cover(h->starts, h->testbed->source, id);
    return count;
}

sim_ns starts_settled(const struct testbed *testbed)
{
    return injection_round(testbed, testbed->settled + testbed->timeout);
}

bool starts_find(struct starts *starts, const struct testbed *testbed, unsigned seeds,
                 const struct requirements *required, struct failure *failure)
{
    const struct scenario *s = testbed->source;
    const sim_ns settled = starts_settled(testbed);
    struct search h = {starts, testbed, required, .failure = failure};
    if (!try_seeds(&h, "", settled, seeds))
        return false;
    for (node_id id = 0; id < s->nodes && starts->unstable < starts->plain; id++)
        if (s->algorithm->on_admin != NULL && !starts_cover(starts, s, id)
            && !try_transfer(&h, id, settled))
            return false;
    for (uint32_t before = s->spares, now = count_covered(&h); now > before && now < s->nodes;) {
        if (!try_failover(&h, settled))
            return false;
        before = now;
        now = count_covered(&h);
    }
    const node_id writer = lone_writer(&h);
    for (node_id id = 0; id < s->nodes && starts->unstable < starts->plain; id++)
        if (!try_newest_data(&h, id, NODE_NONE, settled)
            || (writer != NODE_NONE && !try_newest_data(&h, id, writer, settled)))
            return false;
    return true;
}
