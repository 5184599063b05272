/* Reads `cluster.initial`: the terms, votes and logs with which members begin. It refuses states
 * that no run of Raft can reach, because the algorithm would get the blame for what follows. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "scenarios/language/read/reader.h"

#define TERM_MAX 1000000u

static void read_log(struct reader *r, const struct yaml *list, struct initial_state *into)
{
    if (!need_kind(r, list, YAML_LIST, "the terms of the entries, like [1, 1, 2]")
        || !keeps_limit(r, list, LIMIT_INITIAL_LOG, list->count) || list->count == 0)
        return;
    uint32_t *log = arena_array(r->arena, list->count, sizeof *log);
    for (uint32_t i = 0; log != NULL && i < list->count; i++) {
        const struct yaml *item = list->entries[i].value;
        const uint32_t least = i == 0 ? 1 : log[i - 1];
        uint64_t term;
        if (!read_count_up_to(r, item, TERM_MAX, &term))
            return;
        if (term < least) {
            complain(r, item, NULL,
                     "the terms of a log begin at 1 and never go down; expected at least %u",
                     least);
            return;
        }
        log[i] = (uint32_t) term;
    }
    into->log = log;
    into->log_length = log != NULL ? list->count : 0;
}

static bool read_member(struct reader *r, const struct yaml *name, node_id *id)
{
    const uint32_t members = scenario_first_members(r->scenario);
    if (!read_node(r, name, id))
        return false;
    if (*id >= members)
        complain(r, name, NULL, "%.40s is not an initial member; write one of n1 to n%u",
                 name->text, members);
    return *id < members;
}

static void read_vote(struct reader *r, const struct yaml *value, struct initial_state *into)
{
    node_id id;
    const bool is_none = value->kind == YAML_SCALAR && strcmp(value->text, "none") == 0;
    if (!is_none && read_member(r, value, &id))
        into->vote = id + 1;
}

static void read_state(struct reader *r, const struct yaml *map, struct initial_state *into)
{
    static const struct names keys = {{"term", "vote", "log"}, 3};
    if (!need_kind(r, map, YAML_MAP, "a mapping like {term: 2, log: [1, 2]}"))
        return;
    for (uint32_t i = 0; i < map->count; i++) {
        const struct yaml_entry *e = &map->entries[i];
        if (strcmp(e->key->text, "log") == 0)
            read_log(r, e->value, into);
        else if (strcmp(e->key->text, "vote") == 0)
            read_vote(r, e->value, into);
        else if (strcmp(e->key->text, "term") == 0)
            (void) read_count_up_to(r, e->value, TERM_MAX, &into->term);
        else
            complain(r, e->key, did_you_mean(r, e->key->text, e->key->length, &keys),
                     "an initial state has `term`, `vote` and `log`, but no `%.80s`", e->key->text);
    }
}

/* ---- Reachable states ------------------------------------------------------------------------ */

static uint32_t last_term(const struct initial_state *state)
{
    return state->log_length > 0 ? state->log[state->log_length - 1] : 0;
}

/* The Log Matching Property (Raft paper, figure 3). Returns the index that breaks it, or 0. */
static uint32_t mismatch(const struct initial_state *a, const struct initial_state *b)
{
    for (uint32_t i = 1; i < a->log_length && i < b->log_length; i++)
        if (a->log[i] == b->log[i] && a->log[i - 1] != b->log[i - 1])
            return i + 1;
    return 0;
}

static void check_matching(struct reader *r, const struct yaml *map,
                           const struct initial_state *written)
{
    for (uint32_t i = 0; i < map->count; i++)
        for (uint32_t k = 0; k < i; k++) {
            const uint32_t index = mismatch(&written[i], &written[k]);
            if (index == 0)
                continue;
            complain(r, map->entries[i].value, NULL,
                     "this log and that of %.40s have the same term at index %u, so they must be "
                     "the same up to there",
                     map->entries[k].key->text, index);
            return;
        }
}

/* The value that gives this member its `key`; or all of `cluster.initial`, for a default. */
static const struct yaml *place_of(const struct yaml *map, node_id id, const char *key)
{
    char name[16];
    (void) snprintf(name, sizeof name, "n%u", id + 1);
    const struct yaml *value = yaml_find(yaml_find(map, name, NULL), key, NULL);
    value = value != NULL ? value : yaml_find(yaml_find(map, "all", NULL), key, NULL);
    return value != NULL ? value : map;
}

/* False after a diagnostic. */
static bool check_member(struct reader *r, const struct yaml *map,
                         const struct initial_state *states, node_id id)
{
    const struct initial_state *own = &states[id];
    if (own->term < last_term(own)) {
        complain(r, place_of(map, id, "term"), NULL,
                 "the log of n%u has an entry of term %u, so it cannot begin in term %" PRIu64,
                 id + 1, last_term(own), own->term);
        return false;
    }
    if (own->vote == 0)
        return true;
    const struct initial_state *candidate = &states[own->vote - 1];
    const bool votes_for_another = candidate->vote != 0 && candidate->vote != own->vote;
    if (own->term == 0)
        complain(r, place_of(map, id, "vote"), "add `term: 1`", "nobody votes in term 0");
    else if (candidate->term < own->term || (candidate->term == own->term && votes_for_another))
        complain(r, place_of(map, id, "vote"),
                 "a candidate has reached that term, and has voted for itself in it",
                 "n%u cannot have voted for n%u, which was not a candidate in term %" PRIu64,
                 id + 1, own->vote, own->term);
    else
        return true;
    return false;
}

/* A majority has elected the leader that wrote the entries of the term `highest`. Without these
 * votes, a member that is behind could become a second leader of that term. */
static void check_election(struct reader *r, const struct yaml *map,
                           const struct initial_state *states, uint32_t highest)
{
    const uint32_t members = scenario_first_members(r->scenario);
    node_id behind = NODE_NONE;
    uint32_t voters = 0;
    for (node_id id = members; id-- > 0;) {
        const struct initial_state *state = &states[id];
        if (state->term < highest)
            behind = id;
        else if (state->term > highest || state->vote != 0 || last_term(state) == highest)
            voters++;
    }
    if (behind != NODE_NONE && voters <= members / 2)
        complain(r, place_of(map, behind, "term"),
                 "give a majority a `vote` in that term, an entry of it, or a later `term`",
                 "n%u could become a second leader of term %u, of which a log has an entry",
                 behind + 1, highest);
}

/* ---- The whole key --------------------------------------------------------------------------- */

/* An entry changes only what it names. */
static void give(const struct yaml *map, const struct initial_state *written,
                 struct initial_state *into)
{
    if (yaml_find(map, "log", NULL) != NULL) {
        into->log = written->log;
        into->log_length = written->log_length;
    }
    if (yaml_find(map, "term", NULL) != NULL)
        into->term = written->term;
    if (yaml_find(map, "vote", NULL) != NULL)
        into->vote = written->vote;
}

static void give_all(struct reader *r, const struct yaml *map, const struct initial_state *written,
                     uint32_t highest, struct initial_state *states)
{
    const struct yaml *of_all = yaml_find(map, "all", NULL);
    struct initial_state all = {.term = highest};
    for (uint32_t i = 0; i < map->count; i++)
        if (map->entries[i].value == of_all)
            give(of_all, &written[i], &all);
    for (node_id id = 0; id < scenario_first_members(r->scenario); id++)
        states[id] = all;
    for (uint32_t i = 0; i < map->count; i++) {
        const struct yaml_entry *e = &map->entries[i];
        node_id id;
        if (strcmp(e->key->text, "all") != 0 && read_member(r, e->key, &id))
            give(e->value, &written[i], &states[id]);
    }
}

void read_initial(struct reader *r, const struct yaml *value, void *)
{
    struct scenario *s = r->scenario;
    if (!need_kind(r, value, YAML_MAP, "a mapping like {n1: {term: 2, log: [1, 2]}}")
        || !keeps_limit(r, value, LIMIT_INITIAL_STATES, value->count) || value->count == 0
        || !r->nodes_known)
        return;
    struct initial_state *written = arena_array(r->arena, value->count, sizeof *written);
    struct initial_state *states = arena_array(r->arena, s->nodes, sizeof *states);
    const unsigned errors = r->diagnostics->count + r->diagnostics->omitted;
    uint32_t highest = 0, needs = 0;
    if (written == NULL || states == NULL)
        return;
    for (uint32_t i = 0; i < value->count; i++) {
        read_state(r, value->entries[i].value, &written[i]);
        highest = last_term(&written[i]) > highest ? last_term(&written[i]) : highest;
        needs |= written[i].vote != 0 ? OBEYS_INITIAL_VOTE : 0;
    }
    check_matching(r, value, written);
    give_all(r, value, written, highest, states);
    bool good = r->diagnostics->count + r->diagnostics->omitted == errors;
    for (node_id id = 0; good && id < scenario_first_members(s); id++)
        good = check_member(r, value, states, id);
    if (good)
        check_election(r, value, states, highest);
    need_obedience(r, value, needs | (highest > 0 ? OBEYS_INITIAL_LOG : OBEYS_INITIAL_TERM));
    s->initial = states;
}
