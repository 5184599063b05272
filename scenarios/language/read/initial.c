/* Reads `cluster.initial`: the terms and logs with which members begin. It refuses states that no
 * run of Raft can reach, because the algorithm would get the blame for what follows from them. */
#include <inttypes.h>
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

/* Leaves the term to read_term(), which must know all logs. */
static void read_state(struct reader *r, const struct yaml *map, struct initial_state *into)
{
    static const struct names keys = {{"term", "log"}, 2};
    if (!need_kind(r, map, YAML_MAP, "a mapping like {term: 2, log: [1, 2]}"))
        return;
    for (uint32_t i = 0; i < map->count; i++) {
        const struct yaml *key = map->entries[i].key;
        if (strcmp(key->text, "log") == 0)
            read_log(r, map->entries[i].value, into);
        else if (strcmp(key->text, "term") != 0)
            complain(r, key, did_you_mean(r, key->text, key->length, &keys),
                     "an initial state has `term` and `log`, but no `%.80s`", key->text);
    }
}

/* A member in an earlier term could lead in a term that has had a leader already. */
static void read_term(struct reader *r, const struct yaml *map, uint32_t highest, uint64_t *into)
{
    const struct yaml *term = yaml_find(map, "term", NULL);
    if (term != NULL && read_count_up_to(r, term, TERM_MAX, into) && *into < highest)
        complain(r, term, NULL,
                 "a log has an entry of term %u, so no member can begin in term %" PRIu64, highest,
                 *into);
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

/* A member's own entry changes only what it names. */
static void give(struct reader *r, const struct yaml_entry *entry,
                 const struct initial_state *written, uint32_t highest,
                 struct initial_state *states)
{
    node_id id;
    if (!read_node(r, entry->key, &id))
        return;
    if (id >= scenario_first_members(r->scenario)) {
        complain(r, entry->key, NULL,
                 "%.40s is no member at the beginning; write `all`, or n1 to n%u", entry->key->text,
                 scenario_first_members(r->scenario));
        return;
    }
    if (yaml_find(entry->value, "log", NULL) != NULL) {
        states[id].log = written->log;
        states[id].log_length = written->log_length;
    }
    read_term(r, entry->value, highest, &states[id].term);
}

void read_initial(struct reader *r, const struct yaml *value, void *base)
{
    struct scenario *s = r->scenario;
    (void) base;
    if (!need_kind(r, value, YAML_MAP, "a mapping like {n1: {term: 2, log: [1, 2]}}")
        || !keeps_limit(r, value, LIMIT_INITIAL_STATES, value->count) || value->count == 0
        || !r->nodes_known)
        return;
    struct initial_state *written = arena_array(r->arena, value->count, sizeof *written);
    struct initial_state *states = arena_array(r->arena, s->nodes, sizeof *states), all = {0};
    const struct yaml *of_all = yaml_find(value, "all", NULL);
    uint32_t highest = 0;
    if (written == NULL || states == NULL)
        return;
    for (uint32_t i = 0; i < value->count; i++) {
        const struct initial_state *state = &written[i];
        read_state(r, value->entries[i].value, &written[i]);
        if (state->log_length > 0 && state->log[state->log_length - 1] > highest)
            highest = state->log[state->log_length - 1];
        if (value->entries[i].value == of_all)
            all = *state;
    }
    check_matching(r, value, written);
    all.term = highest;
    read_term(r, of_all, highest, &all.term);
    for (node_id id = 0; id < scenario_first_members(s); id++)
        states[id] = all;
    for (uint32_t i = 0; i < value->count; i++)
        if (strcmp(value->entries[i].key->text, "all") != 0)
            give(r, &value->entries[i], &written[i], highest, states);
    need_obedience(r, value, highest > 0 ? OBEYS_INITIAL_LOG : OBEYS_INITIAL_TERM);
    s->initial = states;
}
