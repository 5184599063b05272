#include "analysis/explain/outage/obstacles.h"

#include "analysis/base/phrase.h"
#include "analysis/explain/election/cause.h"
#include "analysis/explain/election/wait_words.h"
#include "analysis/explain/history/replay.h"
#include "analysis/explain/outage/followed.h"
#include "analysis/record/leaderships.h"
#include "analysis/record/phrase_node.h"
#include "analysis/runner/summary/own_words.h"
#include "scenarios/language/text/wording.h"
#include "sim/cluster/needs.h"
#include "sim/engine/inspect.h"

#define NAMED_MAX 32u /* a sentence could not name more */

enum part { PART_ABSENT, PART_LEADER, PART_MEMBER, PART_SERVICE, PART_COUNT };

struct obstacles {
    sim_ns at;
    uint32_t count;
    enum part parts[NAMED_MAX];
    const char *reasons[NAMED_MAX];
    node_id followed[NAMED_MAX]; /* {node} in a reason */
    uint32_t awake[PART_COUNT], hindered[PART_COUNT];
    node_id stale;  /* of followed_leader_now() */
    node_id holder; /* of holder_before() */
};

static void ask(void *context, const struct world *w)
{
    struct obstacles *o = context;
    o->stale = followed_leader_now(w);
    for (node_id id = 0; id < o->count; id++) {
        if (!world_is_running(w, id) || world_is_paused(w, id))
            continue;
        const enum work_state work = world_work(w, id);
        const bool lacks_only_work
            = (work == WORK_WARM_UP || work == WORK_HANG) && world_can_lead(w, id);
        const bool leads = id < world_scenario(w)->nodes && world_acts(w, id)
                           && (lacks_only_work || world_is_usable(w, id));
        o->parts[id] = id >= world_scenario(w)->nodes ? PART_SERVICE
                       : leads                        ? PART_LEADER
                                                      : PART_MEMBER;
        o->reasons[id] = world_obstacle(w, id);
        o->followed[id] = world_view(w, id).leader;
        o->awake[o->parts[id]]++;
        const bool lacks_store = o->parts[id] == PART_MEMBER
                                 && needs_of(world_scenario(w)).what == NEEDS_STORE
                                 && !world_can_lead(w, id);
        o->hindered[o->parts[id]] += o->reasons[id] != NULL || lacks_store;
    }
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

/* Writes nothing unless `first` is the first node with its reason. */
static void print_group(FILE *out, const struct obstacles *o, const struct scenario *s,
                        node_id first)
{
    static const char *const could_not[PART_COUNT] = {
        [PART_LEADER] = " was the leader, but could not finish writes: ",
        [PART_MEMBER] = " could not become leader: ",
        [PART_SERVICE] = " could not begin a failover: ",
    };
    uint32_t left = 0;
    for (node_id id = 0; id < o->count; id++) {
        if (id < first && are_alike(o, id, first))
            return;
        left += are_alike(o, id, first);
    }
    fprintf(out, " At %s, ", phrase_instant(o->at).text);
    for (node_id id = first; id < o->count; id++)
        if (are_alike(o, id, first)) {
            left--;
            fprintf(out, "%s%s", phrase_node(s, id).text,
                    left > 1    ? ", "
                    : left == 1 ? " and "
                                : "");
        }
    wording_put(out, &s->wording, could_not[o->parts[first]]);
    const node_id named = o->followed[first] != NODE_NONE ? o->followed[first] : first;
    own_words_put(out, s, wait_owner(s, o->reasons[first], named, o->holder), o->reasons[first]);
    fputc('.', out);
}

bool obstacles_print(FILE *out, const struct run_record *record, sim_ns at, struct failure *failure)
{
    const struct scenario *s = record->scenario;
    struct obstacles o = {.at = at,
                          .count = s->nodes + s->services,
                          .stale = NODE_NONE,
                          .holder = holder_before(&record->result, at)};
    if (o.count > NAMED_MAX)
        return true;
    if (!replay_inspect(record, at, ask, &o, failure))
        return false;
    for (node_id id = 0; id < o.count; id++)
        if (o.reasons[id] != NULL && blocks(&o, s, o.parts[id]))
            print_group(out, &o, s, id);
    return o.stale == NODE_NONE || followed_leader_print(out, record, o.stale, at, failure);
}
