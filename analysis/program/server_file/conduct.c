#include "analysis/program/server_file/conduct.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/program/process/hosting.h"
#include "analysis/program/server_file/role_words.h"
#include "analysis/program/server_file/server.h"
#include "sim/observer.h"

#define WINDOW_MAX (15 * SECOND)    /* longer than the pause between two heartbeats */
#define OVERLAP_MIN SECOND          /* a true stale leader learns of its successor sooner */
#define CANDIDACY_MAX (10 * SECOND) /* a true candidate tries again sooner */
#define ELECTIONS_END MINUTE        /* even a slow candidate tries again sooner */
#define AT_ONCE (20 * MILLISECOND)
#define CANDIDACIES_MIN 10u /* fewer can be split votes */

node_id conduct_count_members(const struct hosting *h)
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
    for (node_id id = 0; id < conduct_count_members(h); id++) {
        if (world_now(h->run->world) - h->conduct.members[id].role_since < OVERLAP_MIN)
            return false;
        leaders += is(h, id, ROLE_LEADER);
    }
    return leaders == 1;
}

static unsigned count_listeners(const struct hosting *h, node_id id, sim_ns since)
{
    unsigned count = 0;
    for (node_id other = 0; other < conduct_count_members(h); other++)
        count += h->conduct.members[other].heard_at[id] > since;
    return count;
}

static void count_broadcast(struct hosting *h, node_id from)
{
    struct member_conduct *m = &h->conduct.members[from];
    const sim_ns now = world_now(h->run->world);
    if (now - m->broadcast_at > AT_ONCE
        && count_listeners(h, from, now - AT_ONCE) + 1 == conduct_count_members(h)) {
        m->broadcast_at = now;
        h->conduct.broadcasts++;
    }
}

void conduct_note_data(struct hosting *h, node_id from, node_id to)
{
    struct conduct *c = &h->conduct;
    if (from == to || from >= conduct_count_members(h) || to >= conduct_count_members(h))
        return;
    c->members[to].heard_at[from] = world_now(h->run->world);
    c->has_traffic = true;
    if (!h->mishaps.has_seen_leader)
        count_broadcast(h, from);
    if (!c->followers_talk && is(h, from, ROLE_FOLLOWER) && is(h, to, ROLE_FOLLOWER))
        c->followers_talk = is_steady(h);
}

void conduct_note_early_line(struct hosting *h, struct span line, const struct line_event *event)
{
    struct conduct *c = &h->conduct;
    struct member_conduct *m = &c->members[h->turn.node % CONDUCT_NODES_MAX];
    const struct role_words words = role_words_read(line);
    const bool stands = event != NULL ? event->kind == LINE_STANDS : words.stands;
    if (!stands) {
        c->has_other_line |= m->stood_at > 0 && event == NULL && !words.steps_down;
        return;
    }
    c->candidacies += h->turn.at - m->stood_at > AT_ONCE;
    m->stood_at = h->turn.at;
}

bool conduct_resembles_leader(const struct hosting *h, struct span line)
{
    const struct conduct *c = &h->conduct;
    return c->leader_shape != 0 && h->turn.at - c->elected_at > AT_ONCE
           && own_lines_shape(line) == c->leader_shape;
}

char *conduct_note_claim(struct hosting *h)
{
    struct member_conduct *m = &h->conduct.members[h->turn.node % CONDUCT_NODES_MAX];
    m->claims_in_reply = false;
    for (node_id id = 0; id < conduct_count_members(h); id++)
        m->claims_in_reply |= is(h, id, ROLE_LEADER) && h->turn.at - m->heard_at[id] <= AT_ONCE;
    return m->claim;
}

char *conduct_note_name(struct hosting *h, struct span name)
{
    struct conduct *c = &h->conduct;
    char text[sizeof c->named_leader];
    (void) snprintf(text, sizeof text, "%.*s", (int) name.length, name.text);
    if (strcmp(text, c->named_leader) == 0)
        return NULL;
    memcpy(c->named_leader, text, sizeof text);
    c->named_at = h->turn.at;
    return c->naming_line;
}

/* ---- Traffic --------------------------------------------------------------------------------- */

/* The start of the recent part of the time since a change. */
static sim_ns recently(const struct hosting *h, sim_ns changed_at)
{
    const sim_ns now = world_now(h->run->world), half = (now - changed_at) / 2;
    return now - (half < WINDOW_MAX ? half : WINDOW_MAX);
}

/* A follower that answers two leaders has two listeners, too. */
static bool talks_to_followers(const struct hosting *h, node_id id, sim_ns since)
{
    bool does = h->conduct.followers_talk;
    for (node_id other = 0; other < conduct_count_members(h); other++)
        does |= !is(h, other, ROLE_LEADER) && h->conduct.members[other].heard_at[id] > since;
    return does && count_listeners(h, id, since) > 1;
}

/* A leader talks to several members, and a follower only to its leader. If followers talk to each
 * other, the traffic shows no role. */
static bool talks_like_leader(const struct hosting *h, node_id id, sim_ns since)
{
    for (node_id other = 0; other < conduct_count_members(h); other++)
        if (other != id && is(h, other, ROLE_FOLLOWER) && talks_to_followers(h, other, since))
            return false;
    return count_listeners(h, id, since) > 1;
}

/* Another leader that the member has heard from since it took its role; or NODE_NONE. */
static node_id leader_heard_by(const struct hosting *h, node_id id)
{
    const struct member_conduct *m = &h->conduct.members[id];
    for (node_id other = 0; other < conduct_count_members(h); other++)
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
    for (node_id id = 0; id < conduct_count_members(h); id++)
        if (is(h, id, ROLE_LEADER) && members[id].role_since > since)
            since = members[id].role_since;
    for (node_id id = 0; id < conduct_count_members(h); id++) {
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
            "no line says that it stepped down; it may also hang",
            silent + 1u, leader_heard_by(h, silent) + 1u);
}

void conduct_note_role(struct hosting *h, bool has_led, enum role role)
{
    if (h->turn.node >= conduct_count_members(h))
        return;
    if (has_led && h->program->server->patterns.system == NULL)
        find_silent_leader(h, h->conduct.silent_leader);
    if (role == ROLE_LEADER)
        h->conduct.elected_at = h->turn.at;
    h->conduct.members[h->turn.node].role_since = h->turn.at;
    *h->conduct.members[h->turn.node].claim = '\0';
}

/* A line that several members print when they hear from the leader is about that leader. */
static bool is_hearsay(const struct hosting *h, node_id id)
{
    const struct member_conduct *members = h->conduct.members;
    unsigned count = 0;
    for (node_id other = 0; other < conduct_count_members(h); other++)
        count += members[other].claims_in_reply && *members[other].claim != '\0';
    return members[id].claims_in_reply && count > 1;
}

/* To answer each of two candidates is no traffic of a leader. */
static bool has_recent_candidate(const struct hosting *h, sim_ns since)
{
    for (node_id id = 0; id < conduct_count_members(h); id++)
        if (is(h, id, ROLE_CANDIDATE) && h->conduct.members[id].role_since > since)
            return true;
    return false;
}

static void judge_member(struct hosting *h, node_id id)
{
    struct conduct *c = &h->conduct;
    const struct member_conduct *m = &c->members[id];
    const bool is_settled = world_now(h->run->world) - m->role_since >= CANDIDACY_MAX;
    const bool has_store = world_scenario(h->run->world)->services > 0;
    const sim_ns since = recently(h, m->role_since);
    if (*m->claim != '\0' && !is_hearsay(h, id))
        (void) snprintf(c->hidden_leader, SERVER_LINE_SIZE,
                        "n%u printed `%s`, which no pattern `leads` matches", id + 1u, m->claim);
    else if (is_settled && !has_store && talks_like_leader(h, id, since)
             && talks_to_followers(h, id, since) && !has_recent_candidate(h, since))
        (void) snprintf(c->hidden_leader, SERVER_LINE_SIZE,
                        "n%u sends the traffic of a leader, but no line says that it leads",
                        id + 1u);
    else if (is_settled && !is(h, id, ROLE_FOLLOWER) && leader_heard_by(h, id) != NODE_NONE)
        (void) snprintf(c->hidden_follower, SERVER_LINE_SIZE,
                        "the candidate n%u has heard from the leader n%u and started no further "
                        "election, but no line says that it follows",
                        id + 1u, leader_heard_by(h, id) + 1u);
}

/* The only leader of the log talks to one member at most, while a follower talks to several. */
static void find_misplaced_leader(struct hosting *h)
{
    node_id leader = 0;
    if (!is_steady(h) || world_scenario(h->run->world)->services > 0)
        return;
    while (!is(h, leader, ROLE_LEADER))
        leader++;
    const sim_ns since = recently(h, h->conduct.members[leader].role_since);
    for (node_id id = 0; id < conduct_count_members(h); id++)
        if (count_listeners(h, leader, since) <= 1 && talks_like_leader(h, id, since))
            (void) snprintf(h->conduct.misplaced_leader, SERVER_LINE_SIZE,
                            "the log says that n%u leads, but n%u sends the traffic of a leader",
                            leader + 1u, id + 1u);
}

/* Whether the member does not lead, and all leaders have heard from it. */
static bool may_lead_leaders(const struct hosting *h, node_id id)
{
    for (node_id other = 0; other < conduct_count_members(h); other++)
        if (is(h, other, ROLE_LEADER) && h->conduct.members[other].heard_at[id] == 0)
            return false;
    return !is(h, id, ROLE_LEADER);
}

/* Followers learn of a leader together, and from a node that does not print their line. */
static void find_misread_followers(struct hosting *h)
{
    struct conduct *c = &h->conduct;
    bool has_other_leader = false;
    for (node_id id = 0; id < conduct_count_members(h); id++)
        has_other_leader |= may_lead_leaders(h, id);
    for (node_id a = 0; a < conduct_count_members(h) && c->has_traffic; a++)
        for (node_id b = a + 1; b < conduct_count_members(h); b++) {
            const bool are_rivals = is(h, a, ROLE_LEADER) && is(h, b, ROLE_LEADER);
            const sim_ns apart = llabs(c->members[a].role_since - c->members[b].role_since);
            if (are_rivals && (has_other_leader || apart < OVERLAP_MIN))
                (void) snprintf(c->misplaced_leader, SERVER_LINE_SIZE,
                                "by the log, n%u and n%u both lead, but that may be the line of a "
                                "follower",
                                a + 1u, b + 1u);
        }
}

/* A winner would send heartbeats, and so address all others more often than it asks for votes. Or
 * the program elects at intervals by design, and prints the result in unknown words. */
static bool has_no_winner(const struct hosting *h)
{
    const struct conduct *c = &h->conduct;
    const sim_ns lately = world_now(h->run->world) / 2;
    unsigned candidates = 0;
    for (node_id id = 0; id < conduct_count_members(h); id++) {
        if (count_listeners(h, id, lately) == 0)
            return false;
        candidates += c->members[id].stood_at > lately;
    }
    const bool may_tell_result = c->has_other_line || *c->naming_line != '\0';
    const bool only_campaigns = candidates > 1 && c->candidacies >= CANDIDACIES_MIN
                                && 2 * c->broadcasts <= 3 * c->candidacies;
    return !h->mishaps.has_seen_leader && !may_tell_result && only_campaigns;
}

/* A member has learned of a new leader, but none has claimed the lead at about that time. */
static void find_named_successor(struct hosting *h)
{
    struct conduct *c = &h->conduct;
    const bool is_news = !h->mishaps.has_seen_leader || c->named_at > c->elected_at + OVERLAP_MIN;
    if (*c->naming_line != '\0' && is_news)
        (void) snprintf(c->named_successor, SERVER_LINE_SIZE,
                        "a node printed `%s`, but no pattern `leads` shows that leader",
                        c->naming_line);
}

/* By the log, it neither leads nor has stood for election since that time. */
static bool is_at_rest(const struct hosting *h, node_id id, sim_ns since)
{
    return is(h, id, ROLE_FOLLOWER)
           || (is(h, id, ROLE_CANDIDATE) && h->conduct.members[id].role_since < since);
}

/* Of two survivors, the leader has no other traffic than its follower. So this asks only whether
 * they do anything but hold elections that they did not do under the last leader of the log. */
static void find_sign_of_leader(struct hosting *h)
{
    struct conduct *c = &h->conduct;
    const sim_ns settled = c->elected_at + OVERLAP_MIN;
    const sim_ns last_minute = world_now(h->run->world) - ELECTIONS_END;
    const sim_ns lately = last_minute > settled ? last_minute : settled;
    for (node_id from = 0; from < conduct_count_members(h); from++)
        for (node_id to = 0; to < conduct_count_members(h); to++) {
            const sim_ns heard_at = c->members[to].heard_at[from];
            const bool has_printed
                = c->members[from].printed_at > settled || c->members[to].printed_at > settled;
            const bool may_be_heartbeat = heard_at > lately && !c->followers_talk;
            const bool may_be_announcement = heard_at > settled && has_printed;
            if ((may_be_heartbeat || may_be_announcement) && is_at_rest(h, from, lately)
                && is_at_rest(h, to, lately))
                (void) snprintf(c->sign_of_leader, SERVER_LINE_SIZE,
                                "n%u has sent data to n%u, so one of them may lead", from + 1u,
                                to + 1u);
        }
}

void conduct_judge(struct hosting *h)
{
    find_sign_of_leader(h);
    find_named_successor(h);
    find_misplaced_leader(h);
    find_misread_followers(h);
    h->conduct.has_no_winner = has_no_winner(h);
    for (node_id id = 0; id < conduct_count_members(h); id++)
        if (world_is_running(h->run->world, id)
            && world_view(h->run->world, id).role != ROLE_LEADER)
            judge_member(h, id);
    find_silent_leader(h, h->conduct.hidden_follower);
    find_silent_leader(h, h->conduct.silent_leader);
}
