#include "analysis/explain/outage/followed.h"

#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/explain/history/replay.h"
#include "analysis/record/phrase_node.h"
#include "analysis/settings/switches.h"
#include "scenarios/language/text/wording.h"
#include "sim/cluster/needs.h"
#include "sim/cluster/times.h"

static bool is_awake(const struct world *w, node_id id)
{
    return world_is_running(w, id) && !world_is_paused(w, id);
}

node_id followed_leader_now(const struct world *w)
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

bool followed_leader_print(FILE *out, const struct run_record *record, node_id leader, sim_ns at,
                           struct failure *failure)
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
