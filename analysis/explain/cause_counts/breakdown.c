#include "analysis/explain/cause_counts/breakdown.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/memory.h"
#include "analysis/base/phrase.h"
#include "analysis/explain/blame/counterfactual.h"
#include "analysis/explain/election/chain.h"
#include "analysis/explain/election/headline.h"
#include "analysis/record/observed.h"
#include "analysis/record/phrase_node.h"
#include "scenarios/language/language.h"
#include "scenarios/language/text/wording.h"
#include "sim/cluster/needs.h"

bool breakdown_applies(const struct run_result *result)
{
    return result->election_count - elections_of_start(result) >= BREAKDOWN_ELECTIONS_MIN;
}

void breakdown_clear(struct breakdown *breakdown)
{
    free(breakdown->groups);
    *breakdown = (struct breakdown){0};
}

/* ---- The groups ------------------------------------------------------------------------------ */

/* The reasons of those elections that the breakdown counts. */
struct counted {
    const struct reason *of;
    uint32_t count;
};

static struct counted keep_counted(const struct run_result *result,
                                   const struct breakdown *breakdown, struct reason *reasons)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < result->election_count; i++)
        if (election_counts(result, i, breakdown->elections == 0))
            reasons[count++] = reasons[i];
    return (struct counted){reasons, count};
}

static uint32_t spec_of(const struct run_record *record, const struct reason *reason)
{
    return reason->fault == NO_FAULT
               ? NO_FAULT
               : fault_entry(record->scenario, record->result.faults[reason->fault].spec);
}

static bool belongs(const struct run_record *record, const struct reason *reason,
                    const struct election_group *group)
{
    return reason->cause == group->cause && spec_of(record, reason) == group->spec;
}

static struct election_group *group_of(struct breakdown *breakdown, const struct run_record *record,
                                       const struct reason *reason)
{
    for (uint32_t i = 0; i < breakdown->group_count; i++)
        if (belongs(record, reason, &breakdown->groups[i]))
            return &breakdown->groups[i];
    breakdown->groups[breakdown->group_count]
        = (struct election_group){.cause = reason->cause,
                                  .spec = spec_of(record, reason),
                                  .fault = reason->fault,
                                  .node = NODE_NONE,
                                  .peer = NODE_NONE};
    return &breakdown->groups[breakdown->group_count++];
}

static int by_size(const void *a, const void *b)
{
    const struct election_group *x = a, *y = b;
    if (x->elections != y->elections)
        return x->elections < y->elections ? 1 : -1;
    if (x->cause != y->cause)
        return x->cause < y->cause ? -1 : 1;
    return x->spec < y->spec ? -1 : 1; /* no two groups have the same cause and fault */
}

/* ---- The node behind a group ----------------------------------------------------------------- */

/* A message has two ends, so with equal nodes each is involved in 2/n of the elections. A node
 * stands out if its share is at least halfway between 2/n and 1. */
static bool is_most(uint32_t count, const struct election_group *group, uint32_t nodes)
{
    return (uint64_t) count * 2 * nodes >= (uint64_t) group->elections * (nodes + 2);
}

static uint32_t count_links(const struct run_record *record, struct counted reasons,
                            const struct election_group *group, const struct reason *link)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < reasons.count; i++)
        count += belongs(record, &reasons.of[i], group) && reasons.of[i].node == link->node
                 && reasons.of[i].peer == link->peer;
    return count;
}

/* Without a fault, and with identical links and machines, any frequent node is a coincidence. */
static bool hits_all_alike(const struct scenario *s, const struct election_group *group)
{
    for (node_id id = 0; id < s->nodes; id++)
        if (s->configs[id] != s->config)
            return false;
    return (group->cause == ROOT_LOSS || group->cause == ROOT_DELAY) && group->fault == NO_FAULT
           && s->link_count == 0 && s->machines == NULL;
}

/* `counts` has room for every node and service. */
static void find_node(const struct run_record *record, struct counted reasons,
                      struct election_group *group, uint32_t *counts, uint32_t nodes)
{
    const struct reason *last = NULL;
    node_id most = 0;
    if (hits_all_alike(record->scenario, group))
        return;
    for (node_id id = 0; id < nodes; id++)
        counts[id] = 0;
    for (uint32_t i = 0; i < reasons.count; i++) {
        const struct reason *r = &reasons.of[i];
        if (!belongs(record, r, group))
            continue;
        last = r;
        if (r->node < nodes)
            counts[r->node]++;
        if (r->peer < nodes && r->peer != r->node)
            counts[r->peer]++;
    }
    for (node_id id = 1; id < nodes; id++)
        if (counts[id] > counts[most])
            most = id;
    if (last == NULL || !is_most(counts[most], group, record->scenario->nodes))
        return;
    group->node = most;
    if (last->peer != NODE_NONE && count_links(record, reasons, group, last) == group->elections) {
        group->node = last->node;
        group->peer = last->peer;
    }
}

static uint32_t count_faults(const struct run_record *record, struct counted reasons,
                             const struct election_group *group, bool *seen)
{
    uint32_t count = 0;
    memset(seen, 0, record->result.fault_count * sizeof *seen);
    for (uint32_t i = 0; i < reasons.count && group->fault != NO_FAULT; i++)
        if (belongs(record, &reasons.of[i], group) && !seen[reasons.of[i].fault]) {
            seen[reasons.of[i].fault] = true;
            count++;
        }
    return count;
}

static void gather(const struct run_record *record, struct breakdown *breakdown,
                   struct counted reasons)
{
    const struct run_result *result = &record->result;
    uint32_t nodes = scenario_node_total(record->scenario);
    uint32_t *counts = memory_array((size_t) nodes + 1, sizeof *counts);
    bool *seen = memory_array((size_t) result->fault_count + 1, sizeof *seen);
    breakdown->groups = memory_array(result->election_count, sizeof *breakdown->groups);
    for (uint32_t i = 0; i < reasons.count; i++)
        group_of(breakdown, record, &reasons.of[i])->elections++;
    for (uint32_t i = 0; i < breakdown->group_count; i++) {
        find_node(record, reasons, &breakdown->groups[i], counts, nodes);
        breakdown->groups[i].faults = count_faults(record, reasons, &breakdown->groups[i], seen);
    }
    qsort(breakdown->groups, breakdown->group_count, sizeof *breakdown->groups, by_size);
    free(counts);
    free(seen);
}

static bool share_entry(const struct election_group *a, const struct election_group *b)
{
    return a == b || (a->spec == b->spec && a->spec != NO_FAULT);
}

/* The elections of this group, and of all others with the same entry of the scenario. */
static uint32_t elections_of_entry(const struct breakdown *breakdown,
                                   const struct election_group *group)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < breakdown->group_count; i++)
        count += share_entry(group, &breakdown->groups[i]) ? breakdown->groups[i].elections : 0;
    return count;
}

static const struct election_group *main_group(const struct run_result *result,
                                               const struct breakdown *breakdown)
{
    const struct election_group *best = breakdown->groups, *end = best + breakdown->group_count;
    for (const struct election_group *g = best + 1; g < end; g++)
        if (share_entry(g, best)
                ? g->cause == cause_of_fault(result, g->fault)
                : elections_of_entry(breakdown, g) > elections_of_entry(breakdown, best))
            best = g;
    return best;
}

static void find_main(const struct run_record *record, struct breakdown *breakdown,
                      const struct reason *counted)
{
    const struct run_result *result = &record->result;
    breakdown->main = main_group(result, breakdown);
    for (uint32_t i = 0; i < result->election_count; i++)
        if (election_counts(result, i, breakdown->elections == 0)
            && belongs(record, counted++, breakdown->main)) {
            breakdown->example = i;
            return;
        }
    sim_unreachable();
}

static bool test_main(const struct run_record *record, struct breakdown *breakdown,
                      struct failure *failure)
{
    struct counterfactuals x = {.record = record};
    const struct omission entry = {OMIT_ENTRIES, breakdown->main->spec, NO_FAULT};
    const struct run_result *r = entry.fault == NO_FAULT ? NULL : counterfactual_result(&x, entry);
    breakdown->tested = r != NULL;
    breakdown->remaining = r == NULL ? 0 : elections_counted(r, breakdown->elections == 0);
    return counterfactuals_close(&x, failure);
}

bool breakdown_explain(const struct run_record *record, struct breakdown *breakdown,
                       struct failure *failure)
{
    sim_assert(breakdown_applies(&record->result));
    *breakdown = (struct breakdown){.elections = elections_counted(&record->result, false),
                                    .failed = elections_counted(&record->result, true)};
    struct reason *reasons = memory_array(record->result.election_count, sizeof *reasons);
    const bool good
        = reasons_find(record, reasons, failure) && reasons_complete(record, reasons, failure);
    if (good) {
        gather(record, breakdown, keep_counted(&record->result, breakdown, reasons));
        find_main(record, breakdown, reasons);
    }
    free(reasons);
    return good && test_main(record, breakdown, failure);
}

/* ---- Output ---------------------------------------------------------------------------------- */

/* Each cause as a clause, in up to three forms: for the whole cluster, for one node, and for a
 * link. A missing form falls back to the one before it. */
static const struct clause {
    const char *anywhere, *of_node, *of_link;
} clauses[ROOT_CAUSE_COUNT] = {
    [ROOT_STARTUP] = {.anywhere = "the cluster was still starting"},
    [ROOT_CRASH] = {"nodes crashed", .of_node = "%s crashed"},
    [ROOT_STOP] = {"nodes were shut down", .of_node = "%s was shut down"},
    [ROOT_PAUSE] = {"nodes were paused", .of_node = "%s was paused"},
    [ROOT_PARTITION]
    = {"the network was partitioned", "%s was isolated", "the link from %s to %s was partitioned"},
    [ROOT_LOSS] = {"the network lost heartbeats", "heartbeats on the links of %s were lost",
                   "heartbeats from %s to %s were lost"},
    [ROOT_DELAY] = {"heartbeats arrived too late", "heartbeats from or to %s arrived too late",
                    "heartbeats from %s to %s arrived too late"},
    [ROOT_RESTART] = {"nodes had just started and knew no leader yet",
                      .of_node = "%s had just started and knew no leader yet"},
    [ROOT_CLOCK] = {"clocks were wrong", .of_node = "the clock of %s was wrong"},
    [ROOT_RESIGNED]
    = {"leaders stepped down by themselves", .of_node = "%s, the leader, stepped down by itself"},
    [ROOT_TRANSFER] = {"an operator asked for leadership transfers",
                       .of_node = "an operator asked %s to transfer its leadership"},
    [ROOT_TAKEOVER] = {"better candidates took over from healthy leaders",
                       .of_node = "%s took over from a healthy leader"},
    [ROOT_TIMEOUT]
    = {.anywhere = "the timeout is shorter than the usual time between two heartbeats"},
    [ROOT_DISK] = {"disks stalled", .of_node = "the disk of %s stalled"},
    [ROOT_UNHEALTHY] = {"health checks failed", .of_node = "the health check of %s failed"},
    [ROOT_MEMBERS] = {"the membership changed", .of_node = "the membership of %s changed"},
    [ROOT_CAMPAIGN] = {.anywhere = "the scenario told nodes to campaign"},
    [ROOT_HANG] = {"the work of leaders hung", .of_node = "the work of %s hung"},
    [ROOT_WATCHDOG] = {.anywhere = "the watchdog killed leaders"},
    [ROOT_FAULT] = {"faults disturbed the cluster", .of_node = "a fault disturbed %s"},
};

/* A leader that needs a store sends no heartbeats. */
static const struct clause store_clauses[ROOT_CAUSE_COUNT] = {
    [ROOT_LOSS]
    = {"the network lost renewals", .of_node = "renewals or other messages of %s were lost"},
    [ROOT_DELAY]
    = {"renewals arrived too late", .of_node = "renewals or other messages of %s arrived too late"},
    [ROOT_TIMEOUT]
    = {.anywhere = "the timeout is shorter than the usual time between two renewals"},
};

static void print_clause(FILE *out, const struct run_record *record,
                         const struct election_group *group)
{
    const bool of_store = needs_of(record->scenario).what == NEEDS_STORE
                          && store_clauses[group->cause].anywhere != NULL;
    const struct clause *clause = &(of_store ? store_clauses : clauses)[group->cause];
    const struct wording *words = &record->scenario->wording;
    sim_assert(clause->anywhere != NULL);
    if (group->cause == ROOT_PARTITION && group->faults == 1
        && headline_one_way(out, record, group->fault))
        return;
    const struct phrase node = phrase_node(record->scenario, group->node);
    if (group->peer != NODE_NONE && clause->of_link != NULL)
        wording_print(out, words, clause->of_link, node.text,
                      phrase_node(record->scenario, group->peer).text);
    else if (group->node != NODE_NONE && clause->of_node != NULL)
        wording_print(out, words, clause->of_node, node.text);
    else
        wording_put(out, words, clause->anywhere);
}

void breakdown_print_group(FILE *out, const struct run_record *record,
                           const struct election_group *group)
{
    print_clause(out, record, group);
    if (group->fault == NO_FAULT)
        return;
    fputs(" (", out);
    if (group->faults == 1)
        fault_print(out, record, group->fault);
    else
        fprintf(out, "%" PRIu32 " times, %s", group->faults, fault_name(record, group->fault).text);
    fputc(')', out);
}

/* The counterfactual run omits a whole entry, which can have more faults than the group. */
static struct phrase omitted(const struct run_record *record, const struct election_group *group)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < record->result.fault_count; i++)
        count += fault_entry(record->scenario, record->result.faults[i].spec) == group->spec;
    if (count > group->faults)
        return phrase_format("all %" PRIu32 " faults of the same entry of the scenario", count);
    return phrase_format("%s", plural(count, "this fault", "these faults"));
}

static void print_counterfactual(FILE *out, const struct run_record *record,
                                 const struct breakdown *breakdown)
{
    if (!breakdown->tested)
        return;
    const char *noun = breakdown->elections > 0 ? "election" : "failed election";
    bool confirmed = breakdown->remaining + (elections_of_entry(breakdown, breakdown->main) + 1) / 2
                     <= breakdown_size(breakdown);
    fprintf(out, " %s: without %s, ",
            confirmed ? counterfactual_verdict(record->scenario)
                      : "A counterfactual run does not confirm the cause",
            omitted(record, breakdown->main).text);
    if (breakdown->remaining == 0)
        fprintf(out, "no %s remains.", noun);
    else
        fprintf(out, "%s %s.", phrase_counted(breakdown->remaining, noun).text,
                plural(breakdown->remaining, "remains", "remain"));
}

void breakdown_print(FILE *out, const struct run_record *record, const struct breakdown *breakdown)
{
    const uint32_t caused = elections_of_entry(breakdown, breakdown->main),
                   all = breakdown_size(breakdown);
    if (all == 1)
        fputs("The one election after the start", out);
    else if (caused == all)
        fprintf(out, "All %" PRIu32, all);
    else
        fprintf(out, "%" PRIu32 " of %" PRIu32, caused, all);
    if (all > 1)
        fputs(breakdown->elections > 0 ? " elections" : " failed elections", out);
    fputs(" happened because ", out);
    breakdown_print_group(out, record, breakdown->main);
    fputc('.', out);
    for (const struct election_group *g = breakdown->groups;
         g < breakdown->groups + breakdown->group_count; g++) {
        if (g == breakdown->main || !share_entry(g, breakdown->main))
            continue;
        fprintf(out, " In %" PRIu32 " of these, ", g->elections);
        print_clause(out, record, g);
        fputs(" as a result.", out);
    }
    print_counterfactual(out, record, breakdown);
    if (breakdown->elections > 0 && breakdown->failed > 0)
        fprintf(out, " %s had no winner.",
                phrase_counted(breakdown->failed, "further election").text);
}

/* ---- Prevention ------------------------------------------------------------------------------ */

/* The first technique that is off in `present` and on in `fixed`. False: there is none. */
static bool find_technique(const struct scenario *present, const struct scenario *fixed,
                           struct technique_switch *found)
{
    struct technique_switch before[SWITCHES_MAX], after[SWITCHES_MAX];
    const unsigned before_count = switches_list(present, before);
    const unsigned after_count = switches_list(fixed, after);
    for (unsigned i = 0; i < before_count; i++) {
        bool stays_off = false;
        for (unsigned k = 0; k < after_count; k++)
            stays_off |= strcmp(before[i].name, after[k].name) == 0;
        if (!stays_off) {
            *found = before[i];
            return true;
        }
    }
    return false;
}

bool prevention_find(const struct run_record *record, const struct scenario *fixed,
                     struct prevention *p, struct failure *failure)
{
    const struct run_result *here = &record->result;
    struct run_record there = {0};
    *p = (struct prevention){.prevented = 0};
    if (!breakdown_applies(here) || !find_technique(record->scenario, fixed, &p->technique))
        return true;
    /* The technique must not get the credit for what else a new version changes. */
    struct scenario *changed = switch_apply(&p->technique, record->scenario);
    const uint64_t events = 2 * here->events + COUNTERFACTUAL_EVENTS_MAX;
    const bool good
        = changed == NULL || run_once(changed, here->seed, events, NULL, &there, failure);
    /* If a limit ends that run, or it gets no leader, elections are not prevented, but missing. */
    if (good && there.result.status == WORLD_ENDED && !there.result.outages[0].open) {
        const bool counts_failed = elections_counted(here, false) == 0;
        const uint32_t before = elections_counted(here, counts_failed),
                       left = elections_counted(&there.result, counts_failed);
        p->prevented = left < before ? before - left : 0;
    }
    run_record_free(&there);
    scenario_free(changed);
    return good;
}
