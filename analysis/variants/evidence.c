#include "analysis/variants/evidence.h"

#include <math.h>
#include <string.h>

#include "algorithms/lock/lock.h"
#include "analysis/rate/everyday.h"
#include "analysis/rate/split_brain.h"
#include "analysis/variants/study.h"
#include "scenarios/language/read/failure_timeout.h"
#include "scenarios/language/text/yaml.h"
#include "sim/cluster/needs.h"
#include "sim/cluster/times.h"
#include "sim/faults/schedule/absent_store.h"
#include "sim/metrics.h"
#include "sim/observe/assumptions.h"
#include "sim/observe/convergence.h"

#define READING_METRIC(name, metric) metric,
const char *const reading_metrics[READING_COUNT] = {READINGS(READING_METRIC)};

static double seconds(sim_ns time)
{
    return (double) time / 1e9;
}

/* ---- Traits ---------------------------------------------------------------------------------- */

/* Members without a vote do not count. Unknown if the voters have different weights. */
static uint32_t tolerated_voters(const struct scenario *s)
{
    uint32_t voters = 0, weight = 0;
    for (node_id id = 0; id < s->nodes; id++) {
        const uint32_t own = s->weights == NULL ? 1 : s->weights[id];
        if (own == 0)
            continue;
        if (voters++ > 0 && own != weight)
            return TOLERATES_UNKNOWN;
        weight = own;
    }
    return voters == 0 ? 0 : (voters - 1) / 2;
}

static uint32_t tolerated_failures(const struct scenario *s)
{
    const struct leader_needs needs = needs_of(s);
    switch (needs.what) {
    case NEEDS_MAJORITY:
        if (scenario_first_members(s) < 3 && scenario_has_effect(s, FAULT_ADDS))
            return TOLERATES_UNKNOWN; /* none at first, but perhaps one later */
        return (scenario_first_members(s) - 1) / 2;
    case NEEDS_COUNT:
        return s->nodes - needs.count;
    case NEEDS_WEIGHT:
        return tolerated_voters(s);
    case NEEDS_GROUPS: /* it depends on which members fail */
        return s->nodes == 1 ? 0 : TOLERATES_UNKNOWN;
    case NEEDS_STORE:
    case NEEDS_NOBODY:
        return s->nodes - 1;
    }
    sim_unreachable();
}

static bool selects_whole_store(const struct scenario *s, const struct selector *target)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < target->count; i++) {
        const struct selector_item item = target->items[i];
        count += item.kind == SELECTOR_STORE ? s->services
                                             : item.kind == SELECTOR_NODE && item.index >= s->nodes;
    }
    return count > 0 && count >= s->services;
}

static double store_away(const struct scenario *s)
{
    const uint32_t away
        = FAULT_CUTS | FAULT_CRASHES | FAULT_SHUTS_DOWN | FAULT_STALLS | FAULT_PAUSES;
    double longest = 0;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct fault_spec *f = &s->faults[i];
        if (f->has_for && (fault_kinds[f->kind]->effects & away) != 0
            && fault_kinds[f->kind]->duration != FAULT_ONE_BY_ONE
            && selects_whole_store(s, &f->arguments.target))
            longest = fmax(longest, seconds(f->lasting.max));
    }
    return longest;
}

/* FNV-1a */
static uint64_t mix(uint64_t hash, uint64_t value)
{
    return (hash ^ value) * UINT64_C(0x100000001b3);
}

uint64_t evidence_mix(uint64_t hash, const char *text)
{
    for (; *text != '\0'; text++)
        hash = mix(hash, (unsigned char) *text);
    return mix(hash, 0);
}

static bool has_fault_that(uint32_t effect, const struct scenario *s)
{
    for (uint32_t i = 0; i < s->fault_count; i++)
        if ((fault_kinds[s->faults[i].kind]->effects & effect) != 0)
            return true;
    return false;
}

static bool voids_invariants(const struct scenario *s)
{
    return has_fault_that(FAULT_ERASES, s)
           && (s->algorithm->assumptions & ASSUMES_DURABLE_STORAGE) != 0;
}

/* Follows sim/network/silence.h, as far as the scenario tells without a run. */
static bool silences(const struct scenario *s, sim_ns election_timeout)
{
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct fault_arguments *a = &s->faults[i].arguments;
        const uint32_t effects = fault_kinds[s->faults[i].kind]->effects;
        const sim_ns delay
            = (effects & FAULT_DELAYS) != 0
                  ? distribution_lower(&a->latency)
                  : sim_times(distribution_lower(&s->network.latency), a->factor) / 1000;
        const bool loses_all = (effects & FAULT_LOSES) != 0 && a->rate >> 32 != 0;
        if (loses_all || (election_timeout > 0 && delay > election_timeout))
            return true;
    }
    return false;
}

static sim_ns applied_failure_timeout(const struct scenario *s)
{
    return failure_timeout_applies(scenario_tree(s), s->algorithm) ? s->failure_timeout : 0;
}

static uint64_t model_of(const struct scenario *s)
{
    return evidence_mix(EVIDENCE_HASH_START, *s->system != '\0' ? s->system : s->algorithm->name);
}

static bool has_unique_terms(const struct scenario *s)
{
    struct assumptions declared;
    assumptions_open(&declared, s);
    return (declared.properties & ELECTION_SAFETY) != 0;
}

static bool names_transport(const struct scenario *s)
{
    const struct yaml *network = yaml_find(scenario_tree(s), "network", NULL);
    return *s->system != '\0' || yaml_find(network, "transport", NULL) != NULL;
}

static bool draws_loss(const struct scenario *s)
{
    for (uint32_t i = 0; s->chaos.faults > 0 && i < s->chaos.kind_count; i++)
        if ((fault_kinds[s->chaos.kinds[i]]->effects & FAULT_LOSES) != 0)
            return true;
    return false;
}

struct traits traits_of(const struct scenario *s)
{
    const struct algorithm *a = s->algorithm;
    const bool writes = scenario_has_load(s), fenced = s->workload.guard == GUARD_FENCING;
    const bool times_out = a->patience != NULL && !lock_never_expires(a, s->config);
    const sim_ns election_timeout = times_out ? a->patience(s->config, s->nodes) : 0;
    return (struct traits){.nodes = scenario_first_members(s),
                           .tolerates = tolerated_failures(s),
                           .duration = seconds(scenario_end(s)),
                           .ends_with_steps = s->ends_with_steps,
                           .election_timeout = seconds(election_timeout),
                           .failure_timeout = seconds(applied_failure_timeout(s)),
                           .least_timeout = times_out ? seconds(times_failure_timeout(s)) : 0,
                           .silences = silences(s, election_timeout),
                           .handover = seconds(times_handover(s)),
                           .interval = seconds(s->workload.interval),
                           .asynchronous = !workload_asks_majority(&s->workload),
                           .needs_nobody = needs_of(s).what == NEEDS_NOBODY,
                           .guard = s->workload.guard,
                           .knows_guard = true,
                           .fenced = fenced,
                           .unique_terms = has_unique_terms(s),
                           .has_hiccups = s->hiccup_count > 0,
                           .is_calm = scenario_is_calm(s),
                           .splits_unavoidably = split_brain_is_unavoidable(s),
                           .splits_everyday = split_brain_may_be_everyday(s),
                           .has_single_store = needs_of(s).what == NEEDS_STORE && s->services == 1,
                           .loses_datagrams = scenario_loses_datagrams(s),
                           .names_transport = names_transport(s),
                           .uses_tcp = s->transport == TRANSPORT_TCP,
                           .draws_loss = draws_loss(s),
                           .change_cost = seconds(s->leader_change_cost),
                           .store_away = store_away(s),
                           .warm_up = seconds(distribution_upper(&s->workload.warm_up)),
                           .model = model_of(s),
                           .has_convergence = convergence_applies(s),
                           .suits_election = study_suits_election(s),
                           .is_spared = faults_are_for_absent_store(s),
                           .writes = writes,
                           .writes_outside = workload_writes_outside(&s->workload),
                           .pauses = has_fault_that(FAULT_PAUSES, s),
                           .replicates = scenario_replicates_writes(s) || a->has_client,
                           .skips_quorum = problems_skip_quorum(s),
                           .voids_invariants = voids_invariants(s)};
}

/* ---- Findings -------------------------------------------------------------------------------- */

double reading(const struct readings *r, enum reading_id id)
{
    return isnan(r->of[id]) ? 0 : r->of[id];
}

void readings_add_fault(struct readings *r, const struct fault_kind *kind, sim_ns begin)
{
    if (begin == 0) /* a condition of the start, which no variant meets with a leader */
        return;
    /* A campaign needs no leader: it can begin the first election. */
    const bool is_campaign = kind != NULL && (kind->needs & OBEYS_CAMPAIGN) != 0;
    r->faults++;
    r->missed_faults += !is_campaign && seconds(begin) < r->of[READING_STARTUP];
}

/* Lost time leaves out the start, so a late start would look like a gain. */
static double missed_share(const struct readings *r)
{
    const double of_run = r->duration > 0 ? reading(r, READING_STARTUP) / r->duration : 1;
    return r->faults > 0 && of_run < 1 ? (double) r->missed_faults / (double) r->faults : of_run;
}

/* The seconds of a problem also contain how late a stale leader's write was, although no second
 * leader acted in that time. A database does not have the two parts, so the metric stands in. */
static double overlap_time(const struct readings *r, const struct problems *problems)
{
    const struct problem *h = &problems->of[PROBLEM_SPLIT_BRAIN];
    if (h->stale_incidents == 0)
        return h->seconds;
    return problems_have_overlap(problems) ? fmin(reading(r, READING_SPLIT_BRAIN), h->seconds) : 0;
}

/* A leader that has lost its peers can still write to a resource, whatever its algorithm. */
static double time_down(const struct readings *r, const struct problems *problems,
                        const struct traits *t)
{
    const double writes = r->of[READING_WRITE_OUTAGES];
    return t->writes_outside && !isnan(writes) ? writes : problems_time_down(problems);
}

struct scores scores_from(const struct readings *r, const struct problems *problems,
                          const struct traits *t)
{
    const bool split_brain = problems_have(problems, PROBLEM_SPLIT_BRAIN);
    const double stale = !split_brain && t->fenced ? 0 : reading(r, READING_STALE_WRITES);
    const struct problem *lost = &problems->of[PROBLEM_LOST_WRITES];
    const struct problem *outage = &problems->of[PROBLEM_OUTAGE];
    /* A real client has no fixed interval, but it has counted its losses. */
    const double counted = fmax((double) lost->count, reading(r, READING_LOST_WRITES));
    const double changes = (double) problems->of[PROBLEM_LEADER_CHANGES].count;
    return (struct scores){
        .seed = r->seed,
        .of = {
            [SCORE_NO_LEADER] = reading(r, READING_AVAILABILITY) == 0,
            [SCORE_MISSED_FAULTS] = t->ends_with_steps ? 0 : missed_share(r), /* steps wait */
            [SCORE_LONGEST] = reading(r, READING_LONGEST),
            [SCORE_WHOLE_OUTAGE] = fmax(outage->longest, fmax(outage->remaining, outage->whole)),
            [SCORE_BROKEN] = problems_have(problems, PROBLEM_VIOLATION),
            [SCORE_STAYS_DOWN] = problems_have(problems, PROBLEM_STAYS_DOWN),
            [SCORE_FAILED] = (double) r->failed_expectations,
            [SCORE_SPLIT_BRAIN] = overlap_time(r, problems),
            [SCORE_LATE_WRITES] = split_brain ? stale : 0,
            [SCORE_STALE_WRITES] = stale + reading(r, READING_STALE_LOCK_WRITES),
            [SCORE_LOST_WRITES] = t->interval > 0 ? round(lost->seconds / t->interval) : counted,
            [SCORE_OUTAGES] = time_down(r, problems, t),
            [SCORE_CHANGES] = changes,
            [SCORE_OVERLAP]
            = fmax(reading(r, READING_SPLIT_BRAIN), problems->of[PROBLEM_SPLIT_BRAIN].seconds),
            [SCORE_FLAPPING] = reading(r, READING_FLAPPING),
            [SCORE_DOUBLE_GRANTS] = reading(r, READING_DOUBLE_GRANTS),
        }};
}

static struct readings readings_of(const struct run_record *record)
{
    const struct run_result *result = &record->result;
    struct readings r = {.seed = result->seed, .duration = seconds(result->ended_at)};
    for (unsigned i = 0; i < READING_COUNT; i++) {
        const char *name = reading_metrics[i];
        const struct metric_value *value = &result->metrics[metric_find(name, strlen(name))];
        r.of[i] = value->defined ? value->lo : (double) NAN;
    }
    for (uint32_t i = 0; i < result->fault_count; i++)
        readings_add_fault(&r, fault_kinds[result->faults[i].kind], result->faults[i].begin);
    for (uint32_t i = 0; i < record->scenario->expectation_count; i++)
        r.failed_expectations += !record->scenario->expectations[i].sometimes
                                 && record->expectations[i].truth == TRUTH_FALSE;
    return r;
}

struct scores scores_of(const struct run_record *record, const struct traits *traits)
{
    const struct readings r = readings_of(record);
    const struct problems problems = problems_of(record, 0);
    return scores_from(&r, &problems, traits);
}

/* ---- Over all runs --------------------------------------------------------------------------- */

double contender_mean(const struct contender *c, enum score score)
{
    double sum = 0;
    sim_assert(c->run_count > 0);
    for (size_t i = 0; i < c->run_count; i++)
        sum += c->runs[i].of[score];
    return sum / (double) c->run_count;
}

size_t contender_runs_with(const struct contender *c, enum score score)
{
    size_t count = 0;
    for (size_t i = 0; i < c->run_count; i++)
        count += c->runs[i].of[score] > 0;
    return count;
}

bool is_noticeably_less(double a, double b)
{
    return a < (1 - EVIDENCE_TIE) * b;
}
