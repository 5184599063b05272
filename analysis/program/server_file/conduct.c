#include "analysis/program/server_file/conduct.h"

#include "analysis/program/process/hosting.h"
#include "analysis/program/server_file/server.h"
#include "sim/observer.h"

#define WINDOW_MAX (15 * SECOND)    /* longer than the pause between two heartbeats */
#define OVERLAP_MIN SECOND          /* a true stale leader learns of its successor sooner */
#define CANDIDACY_MAX (10 * SECOND) /* a true candidate tries again sooner */

/* 0 inside another algorithm, where the members are in groups. */
static node_id count_members(const struct hosting *h)
{
    const uint32_t nodes = world_scenario(h->run->world)->nodes;
    return h->groups == NULL && nodes <= CONDUCT_NODES_MAX ? (node_id) nodes : 0;
}

static bool is(const struct hosting *h, node_id id, enum role role)
{
    const struct world *w = h->run->world;
    return world_is_running(w, id) && !world_is_paused(w, id) && world_view(w, id).role == role;
}

/* Whether there is one leader, and no member has changed its role lately. */
static bool is_steady(const struct hosting *h)
{
    unsigned leaders = 0;
    for (node_id id = 0; id < count_members(h); id++) {
        if (world_now(h->run->world) - h->conduct.members[id].role_since < OVERLAP_MIN)
            return false;
        leaders += is(h, id, ROLE_LEADER);
    }
    return leaders == 1;
}

void conduct_note_data(struct hosting *h, node_id from, node_id to)
{
    struct conduct *c = &h->conduct;
    if (from == to || from >= count_members(h) || to >= count_members(h))
        return;
    c->members[to].heard_at[from] = world_now(h->run->world);
    c->has_traffic = true;
    if (!c->followers_talk && is(h, from, ROLE_FOLLOWER) && is(h, to, ROLE_FOLLOWER))
        c->followers_talk = is_steady(h);
}

char *conduct_note_claim(struct hosting *h)
{
    return h->conduct.members[h->turn.node % CONDUCT_NODES_MAX].claim;
}

/* ---- Traffic --------------------------------------------------------------------------------- */

/* The start of the recent part of the time since a change. */
static sim_ns recently(const struct hosting *h, sim_ns changed_at)
{
    const sim_ns now = world_now(h->run->world), half = (now - changed_at) / 2;
    return now - (half < WINDOW_MAX ? half : WINDOW_MAX);
}

static unsigned count_listeners(const struct hosting *h, node_id id, sim_ns since)
{
    unsigned count = 0;
    for (node_id other = 0; other < count_members(h); other++)
        count += h->conduct.members[other].heard_at[id] > since;
    return count;
}

/* A follower that answers two leaders has two listeners, too. */
static bool talks_to_followers(const struct hosting *h, node_id id, sim_ns since)
{
    bool does = h->conduct.followers_talk;
    for (node_id other = 0; other < count_members(h); other++)
        does |= !is(h, other, ROLE_LEADER) && h->conduct.members[other].heard_at[id] > since;
    return does && count_listeners(h, id, since) > 1;
}

/* A leader talks to several members, and a follower only to its leader. If followers talk to each
 * other, the traffic shows no role. */
static bool talks_like_leader(const struct hosting *h, node_id id, sim_ns since)
{
    for (node_id other = 0; other < count_members(h); other++)
        if (other != id && is(h, other, ROLE_FOLLOWER) && talks_to_followers(h, other, since))
            return false;
    return count_listeners(h, id, since) > 1;
}

/* Another leader that the member has heard from since it took its role; or NODE_NONE. */
static node_id leader_heard_by(const struct hosting *h, node_id id)
{
    const struct member_conduct *m = &h->conduct.members[id];
    for (node_id other = 0; other < count_members(h); other++)
        if (other != id && is(h, other, ROLE_LEADER) && m->heard_at[other] > m->role_since)
            return other;
    return NODE_NONE;
}

/* ---- Doubts ---------------------------------------------------------------------------------- */

/* Writes a clause if all leaders, or all but one, may have stepped down in silence. */
static void find_silent_leader(const struct hosting *h, char text[SERVER_LINE_SIZE])
{
    const struct member_conduct *members = h->conduct.members;
    node_id silent = NODE_NONE;
    sim_ns since = 0;
    unsigned others = 0;
    for (node_id id = 0; id < count_members(h); id++)
        if (is(h, id, ROLE_LEADER) && members[id].role_since > since)
            since = members[id].role_since;
    for (node_id id = 0; id < count_members(h); id++) {
        if (!is(h, id, ROLE_LEADER))
            continue;
        if (leader_heard_by(h, id) == NODE_NONE || talks_like_leader(h, id, recently(h, since)))
            others++;
        else if (silent == NODE_NONE || members[id].role_since < members[silent].role_since)
            silent = id;
    }
    if (silent != NODE_NONE && others <= 1 && world_now(h->run->world) - since >= OVERLAP_MIN)
        (void) snprintf(
            text, SERVER_LINE_SIZE,
            "n%u has heard from the leader n%u, and shows no heartbeats of its own, but "
            "no line says that it stepped down",
            silent + 1u, leader_heard_by(h, silent) + 1u);
}

void conduct_note_role(struct hosting *h, bool has_led)
{
    if (h->turn.node >= count_members(h))
        return;
    if (has_led && h->program->server->patterns.system == NULL)
        find_silent_leader(h, h->conduct.silent_leader);
    h->conduct.members[h->turn.node].role_since = h->turn.at;
    *h->conduct.members[h->turn.node].claim = '\0';
}

static void judge_member(struct hosting *h, node_id id)
{
    struct conduct *c = &h->conduct;
    const struct member_conduct *m = &c->members[id];
    const bool is_settled = world_now(h->run->world) - m->role_since >= CANDIDACY_MAX;
    const bool has_store = world_scenario(h->run->world)->services > 0;
    if (*m->claim != '\0')
        (void) snprintf(c->hidden_leader, SERVER_LINE_SIZE,
                        "n%u printed `%s`, which no pattern `leads` matches", id + 1u, m->claim);
    else if (is_settled && !has_store && talks_like_leader(h, id, recently(h, m->role_since)))
        (void) snprintf(c->hidden_leader, SERVER_LINE_SIZE,
                        "n%u sends the traffic of a leader, but no line says that it leads",
                        id + 1u);
    else if (is_settled && !is(h, id, ROLE_FOLLOWER) && leader_heard_by(h, id) != NODE_NONE)
        (void) snprintf(c->hidden_follower, SERVER_LINE_SIZE,
                        "the candidate n%u has heard from the leader n%u and started no further "
                        "election, but no line says that it follows",
                        id + 1u, leader_heard_by(h, id) + 1u);
}

void conduct_judge(struct hosting *h)
{
    for (node_id id = 0; id < count_members(h); id++)
        if (world_is_running(h->run->world, id)
            && world_view(h->run->world, id).role != ROLE_LEADER)
            judge_member(h, id);
    find_silent_leader(h, h->conduct.hidden_follower);
    find_silent_leader(h, h->conduct.silent_leader);
}
