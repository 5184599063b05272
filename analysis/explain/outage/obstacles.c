#include "analysis/explain/outage/obstacles.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/join.h"
#include "analysis/base/phrase.h"
#include "analysis/explain/election/cause.h"
#include "analysis/explain/election/wait_words.h"
#include "analysis/explain/history/replay.h"
#include "analysis/record/leaderships.h"
#include "analysis/record/phrase_node.h"
#include "analysis/runner/summary/own_words.h"
#include "analysis/settings/switches.h"
#include "scenarios/language/text/wording.h"
#include "sim/cluster/needs.h"
#include "sim/cluster/times.h"
#include "sim/engine/inspect.h"

#define NAMED_MAX 32u /* a sentence could not name more */

enum part { PART_ABSENT, PART_LEADER, PART_MEMBER, PART_SERVICE, PART_COUNT };

struct obstacles {
    uint32_t count;
    enum part parts[NAMED_MAX];
    const char *reasons[NAMED_MAX];
    node_id followed[NAMED_MAX]; /* {node} in a reason */
    uint32_t awake[PART_COUNT], hindered[PART_COUNT];
    node_id stale;  /* of followed_leader_now() */
    node_id holder; /* of holder_before() */
};

static bool is_awake(const struct world *w, node_id id)
{
    return world_is_running(w, id) && !world_is_paused(w, id);
}

/* Returns a leader that cannot lead, if a member could, and all such members follow it and can hear
 * it. Else NODE_NONE. */
static node_id followed_leader_now(const struct world *w)
{
    const struct scenario *s = world_scenario(w);
    const node_id leader = world_newest_leader(w);
    /* With services, it is they who decide on a failover. */
    const bool needs_members = s->services == 0 && needs_of(s).what != NEEDS_NOBODY;
    const bool leads = leader != NODE_NONE && is_awake(w, leader) && world_acts(w, leader);
    if (!needs_members || !leads || world_can_lead(w, leader) || world_reaches_majority(w, leader))
        return NODE_NONE;
    bool has_successor = false;
    for (node_id id = 0; id < s->nodes; id++) {
        if (!is_awake(w, id) || !world_can_lead(w, id))
            continue;
        const struct node_view view = world_view(w, id);
        if (view.role != ROLE_FOLLOWER || view.leader != leader || !world_passes(w, leader, id))
            return NODE_NONE;
        has_successor = true;
    }
    return has_successor ? leader : NODE_NONE;
}

static void put_missing_check(FILE *out, const struct scenario *s)
{
    struct technique_switch off[SWITCHES_MAX];
    const unsigned count = switches_list(s, off);
    for (unsigned i = 0; i < count; i++)
        if (strcmp(off[i].option, "check_quorum") == 0 && off[i].upgrade == NULL)
            fprintf(out, " (`%s` is off)", off[i].key);
}

/* For the result of followed_leader_now() at the time `at`. Repeats the run, and writes a blank
 * and its sentences if the leader's messages did arrive then. False: *failure says why. */
static bool print_followed_leader(FILE *out, const struct run_record *record, node_id leader,
                                  sim_ns at, struct failure *failure)
{
    const struct scenario *s = record->scenario;
    const struct sim_range window = {at, sim_add(at, times_timeout(s) / 2)};
    struct history h = {0};
    const bool good = replay_history(record, window, &h, failure);
    bool is_heard = false;
    for (size_t i = 0; good && i < h.count; i++) {
        const struct record *r = &h.records[i];
        is_heard |= r->kind == RECORD_DELIVERED && r->peer == leader && r->node != leader;
    }
    history_clear(&h);
    if (!is_heard)
        return good;
    wording_print(out, &s->wording, " At %s, %s had no quorum, but did not step down",
                  phrase_instant(at).text, phrase_node(s, leader).text);
    put_missing_check(out, s);
    wording_put(out, &s->wording,
                ". Its heartbeats still arrived, so the nodes that could have replaced it kept "
                "following it.");
    return true;
}

/* For a node that is awake. What a member remembers of the store is outdated once it has lost the
 * store. Services watch only whether the leader responds, and not whether it is usable. */
static const char *reason_of(const struct world *w, node_id id, enum part part)
{
    const struct scenario *s = world_scenario(w);
    const bool needs_store = part == PART_MEMBER && needs_of(s).what == NEEDS_STORE;
    if (needs_store && !world_can_lead(w, id) && !world_is_slow(w, id))
        return "the store is unreachable";
    const char *own = world_obstacle(w, id);
    if (own != NULL || part != PART_SERVICE || own_words(s)->voting_services == NULL)
        return own;
    const node_id leader = world_newest_leader(w);
    const bool responds
        = leader != NODE_NONE && world_acts(w, leader) && world_passes_both_ways(w, id, leader);
    return responds ? "the unusable leader still responds to them" : NULL;
}

static void ask(void *context, const struct world *w)
{
    struct obstacles *o = context;
    for (node_id id = 0; id < o->count; id++) {
        if (!is_awake(w, id))
            continue;
        const enum work_state work = world_work(w, id);
        const bool lacks_only_work
            = (work == WORK_WARM_UP || work == WORK_HANG) && world_can_lead(w, id);
        const bool leads = id < world_scenario(w)->nodes && world_acts(w, id)
                           && (lacks_only_work || world_is_usable(w, id));
        o->parts[id] = id >= world_scenario(w)->nodes ? PART_SERVICE
                       : leads                        ? PART_LEADER
                                                      : PART_MEMBER;
        o->reasons[id] = reason_of(w, id, o->parts[id]);
        o->followed[id] = world_view(w, id).leader;
        o->awake[o->parts[id]]++;
        o->hindered[o->parts[id]] += o->reasons[id] != NULL;
    }
    o->stale = followed_leader_now(w);
}

/* A member that cannot lead is no obstacle while another member can. */
static bool blocks(const struct obstacles *o, const struct scenario *s, enum part part)
{
    if (part == PART_LEADER)
        return workload_asks_majority(&s->workload);
    return o->awake[PART_LEADER] == 0 && o->hindered[part] == o->awake[part];
}

static bool are_alike(const struct obstacles *o, node_id a, node_id b)
{
    return o->parts[a] == o->parts[b] && o->reasons[a] == o->reasons[b];
}

/* Whether the node is the first one with its reason, and that reason blocks the cluster. */
static bool begins_group(const struct obstacles *o, const struct scenario *s, node_id first)
{
    for (node_id id = 0; id < first; id++)
        if (are_alike(o, id, first))
            return false;
    return o->reasons[first] != NULL && blocks(o, s, o->parts[first]);
}

static void put_group(FILE *out, const struct obstacles *o, const struct scenario *s, node_id first)
{
    static const char *const could_not[PART_COUNT] = {
        [PART_LEADER] = " was the leader, but could not finish writes: ",
        [PART_MEMBER] = " could not become leader: ",
        [PART_SERVICE] = " could not fail over: ",
    };
    uint32_t count = 0, told = 0;
    for (node_id id = first; id < o->count; id++)
        count += are_alike(o, id, first);
    for (node_id id = first; id < o->count; id++)
        if (are_alike(o, id, first))
            fprintf(out, "%s%s", join_separator(told++, count, " and "), phrase_node(s, id).text);
    wording_put(out, &s->wording, could_not[o->parts[first]]);
    const node_id named = o->followed[first] != NODE_NONE ? o->followed[first] : first;
    own_words_put(out, s, wait_owner(s, o->reasons[first], named, o->holder), o->reasons[first]);
}

/* Before the nodes are asked. A cluster that is too large has none to ask. */
static struct obstacles obstacles_at(const struct run_record *record, sim_ns at)
{
    const uint32_t count = record->scenario->nodes + record->scenario->services;
    return (struct obstacles){.count = count <= NAMED_MAX ? count : 0,
                              .stale = NODE_NONE,
                              .holder = holder_before(&record->result, at)};
}

struct obstruction obstruction_now(struct arena *arena, const struct run_record *record,
                                   const struct world *w)
{
    const struct scenario *s = record->scenario;
    struct obstacles o = obstacles_at(record, world_now(w));
    struct obstruction found = {.words = NULL};
    if (o.count > 0)
        ask(&o, w);
    struct builder b;
    FILE *out = NULL;
    for (node_id id = 0; id < o.count; id++) {
        if (!begins_group(&o, s, id))
            continue;
        if (out == NULL)
            out = builder_open(&b, arena);
        else
            fputs("; ", out);
        put_group(out, &o, s, id);
        if (found.setting == NULL)
            found.setting = wait_setting(s, o.reasons[id]);
    }
    if (out != NULL)
        found.words = builder_close(&b);
    return found;
}

bool obstacles_print(FILE *out, const struct run_record *record, sim_ns at, struct failure *failure)
{
    const struct scenario *s = record->scenario;
    struct obstacles o = obstacles_at(record, at);
    if (o.count == 0)
        return true;
    if (!replay_inspect(record, at, ask, &o, failure))
        return false;
    for (node_id id = 0; id < o.count; id++) {
        if (!begins_group(&o, s, id))
            continue;
        fprintf(out, " At %s, ", phrase_instant(at).text);
        put_group(out, &o, s, id);
        fputc('.', out);
    }
    return o.stale == NODE_NONE || print_followed_leader(out, record, o.stale, at, failure);
}
