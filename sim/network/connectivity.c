/* Which nodes can reach each other. Each cut or hold has a set of senders, a set of receivers, and
 * the number of its fault. So faults can overlap, and the end of one does not end another. */
#include <string.h>

#include "sim/network/holds.h"

static bool words_have(const uint64_t *words, node_id id)
{
    return (words[id / 64] >> (id % 64)) & 1;
}

const uint64_t *connectivity_words(const struct world *w, uint32_t cut)
{
    sim_assert(cut < w->cuts.count);
    const uint64_t *words = w->cut_words.items;
    return words + (size_t) cut * 2 * w->set_words;
}

uint32_t connectivity_first(const struct world *w, uint32_t occurrence)
{
    const struct cut *cuts = w->cuts.items;
    uint32_t first = 0, after = w->cuts.count;
    while (first < after) {
        uint32_t middle = first + (after - first) / 2;
        if (cuts[middle].occurrence < occurrence)
            first = middle + 1;
        else
            after = middle;
    }
    sim_assert(first == w->cuts.count || cuts[first].occurrence >= occurrence);
    return first;
}

static struct cut *first_cover(const struct world *w, node_id from, node_id to, bool hold)
{
    sim_assert(from != to);
    struct cut *cuts = w->cuts.items;
    for (uint32_t i = 0; i < w->cuts.count; i++) {
        const uint64_t *words = connectivity_words(w, i);
        if (cuts[i].hold == hold && !cuts[i].ended && words_have(words, from)
            && words_have(words + w->set_words, to))
            return &cuts[i];
    }
    return NULL;
}

/* In `link_cuts`, the counts of holds follow those of cuts. */
static uint32_t *link_counts(const struct world *w, bool hold)
{
    return w->link_cuts + (hold ? (size_t) w->total * w->total : 0);
}

struct cut *connectivity_hold(const struct world *w, node_id from, node_id to)
{
    return world_holds(w, from, to) ? first_cover(w, from, to, true) : NULL;
}

uint32_t connectivity_fault(const struct world *w, node_id from, node_id to)
{
    const struct cut *cut = first_cover(w, from, to, false);
    return cut == NULL ? 0 : cut->occurrence + 1;
}

bool world_holds(const struct world *w, node_id from, node_id to)
{
    sim_assert(from < w->total);
    if (w->hold_count == 0 || from == to)
        return false;
    if (w->link_cuts != NULL)
        return link_counts(w, true)[(size_t) from * w->total + to] > 0;
    return first_cover(w, from, to, true) != NULL;
}

bool world_connected(const struct world *w, node_id from, node_id to)
{
    if (from == to || w->cut_count == 0)
        return true;
    sim_assert(from < w->total);
    sim_assert(to < w->total);
    if (w->link_cuts != NULL)
        return w->link_cuts[(size_t) from * w->total + to] == 0;
    return first_cover(w, from, to, false) == NULL;
}

static bool carries(const struct world *w, node_id from, node_id to)
{
    const bool may_be_silent = w->silence.is_possible && from != to;
    return world_connected(w, from, to) && !(may_be_silent && silence_covers(w, from, to));
}

bool connectivity_joins(const struct world *w, node_id a, node_id b)
{
    if (w->cut_count == 0 && !w->silence.is_possible)
        return true;
    return carries(w, a, b) && carries(w, b, a);
}

bool world_passes(const struct world *w, node_id from, node_id to)
{
    const bool may_be_deaf = w->silence.is_possible && from != to;
    return carries(w, from, to) && !(may_be_deaf && silence_is_deaf(w, to));
}

bool world_passes_both_ways(const struct world *w, node_id a, node_id b)
{
    if (w->cut_count == 0 && !w->silence.is_possible)
        return true;
    return world_passes(w, a, b) && world_passes(w, b, a);
}

static uint32_t count_connected(const struct world *w, node_id node)
{
    uint32_t count = 0;
    for (node_id other = 0; other < w->node_count; other++)
        count += words_have(w->awake, other) && world_passes_both_ways(w, node, other);
    sim_assert(count <= w->running_count);
    return count;
}

/* The same for cuts in a large cluster, which has no table of links. It checks 64 nodes at a time.
 */
static uint32_t count_uncovered(const struct world *w, node_id node)
{
    const struct cut *cuts = w->cuts.items;
    uint32_t count = words_have(w->awake, node); /* a node always reaches itself */
    for (uint32_t word = 0; word < w->set_words; word++) {
        uint64_t others = w->awake[word];
        if (word == node / 64)
            others &= ~(UINT64_C(1) << node % 64);
        for (uint32_t i = 0; i < w->cuts.count && others != 0; i++) {
            const uint64_t *from = connectivity_words(w, i), *to = from + w->set_words;
            if (cuts[i].hold || cuts[i].ended)
                continue;
            others &= words_have(from, node) ? ~to[word] : UINT64_MAX;
            others &= words_have(to, node) ? ~from[word] : UINT64_MAX;
        }
        count += (uint32_t) __builtin_popcountll(others);
    }
    sim_assert(count <= w->running_count);
    return count;
}

uint32_t world_reach(const struct world *w, node_id node)
{
    sim_assert(node < w->total);
    const struct node *n = &w->nodes[node];
    if (!n->is_awake)
        return 0;
    if (w->silence.is_possible)
        return count_connected(w, node);
    if (w->cut_count == 0)
        return w->running_count;
    return w->link_cuts != NULL ? count_connected(w, node) : count_uncovered(w, node);
}

/* One cut or hold more, or less, on each link that the cut's sets name. */
static void count_links(struct world *w, uint32_t cut, int change)
{
    sim_assert(change == 1 || change == -1);
    const uint64_t *from = connectivity_words(w, cut), *to = from + w->set_words;
    if (w->link_cuts == NULL)
        return;
    const struct cut *cuts = w->cuts.items;
    uint32_t *counts = link_counts(w, cuts[cut].hold);
    for (node_id a = 0; a < w->total; a++)
        for (node_id b = 0; words_have(from, a) && b < w->total; b++)
            counts[(size_t) a * w->total + b] += words_have(to, b) ? (uint32_t) change : 0;
}

static void note_change(struct world *w, uint32_t occurrence)
{
    struct record r = {
        .kind = RECORD_CONNECTIVITY, .node = NODE_NONE, .peer = NODE_NONE, .fault = occurrence + 1};
    world_record(w, &r);
}

static void add(struct world *w, uint32_t occurrence, const struct node_set *from,
                const struct node_set *to, bool hold)
{
    sim_assert(occurrence < w->faults_begun);
    sim_assert(from->word_count == w->set_words);
    sim_assert(to->word_count == w->set_words);
    struct cut *cut = world_append(w, &w->cuts, sizeof *cut);
    if (cut == NULL)
        return;
    void *words = w->cut_words.items;
    if (!memory_reserve(&w->memory, &words, &w->cut_words.capacity,
                        (size_t) 2 * w->set_words * sizeof(uint64_t), w->cuts.count)) {
        w->cuts.count--;
        world_out_of_memory(w);
        return;
    }
    w->cut_words.items = words;
    *cut = (struct cut){.occurrence = occurrence, .hold = hold, .held = EMPTY_QUEUE};
    sim_assert(w->cuts.count < 2
               || cut[-1].occurrence <= occurrence); /* see connectivity_first() */
    w->hold_count += hold;
    w->cut_count += !hold;
    uint64_t *at
        = (uint64_t *) w->cut_words.items + (size_t) (w->cuts.count - 1) * 2 * w->set_words;
    memcpy(at, from->words, w->set_words * sizeof *at);
    memcpy(at + w->set_words, to->words, w->set_words * sizeof *at);
    network_faults_changed(w);
    count_links(w, w->cuts.count - 1, +1);
    if (!hold)
        note_change(w, occurrence);
}

static void drop_ended(struct world *w)
{
    sim_assert(w->ended_cut_count <= w->cuts.count);
    struct cut *cuts = w->cuts.items;
    uint64_t *words = w->cut_words.items;
    size_t width = 2 * (size_t) w->set_words;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < w->cuts.count; i++) {
        if (cuts[i].ended)
            continue;
        cuts[kept] = cuts[i];
        memmove(words + kept * width, words + i * width, width * sizeof *words);
        kept++;
    }
    sim_assert(kept + w->ended_cut_count == w->cuts.count);
    w->cuts.count = kept;
    w->ended_cut_count = 0;
}

/* Cuts that have ended stay until their number reaches the square root of the list's length. That
 * balances the cost of dropping them against the cost of skipping them in each search. */
static void remove_all(struct world *w, uint32_t occurrence)
{
    struct cut *cuts = w->cuts.items;
    uint32_t before = w->cut_count;
    const uint32_t first = connectivity_first(w, occurrence);
    const uint32_t after = connectivity_first(w, occurrence + 1);
    for (uint32_t i = first; i < after; i++) {
        count_links(w, i, -1);
        sim_assert(!cuts[i].ended);
        cuts[i].ended = true;
        w->ended_cut_count++;
        w->hold_count -= cuts[i].hold;
        w->cut_count -= !cuts[i].hold;
    }
    for (uint32_t i = first; i < after; i++)
        if (cuts[i].hold)
            holds_release(w, &cuts[i].held);
    if ((uint64_t) w->ended_cut_count * w->ended_cut_count >= w->cuts.count)
        drop_ended(w);
    network_faults_changed(w);
    if (w->cut_count < before)
        note_change(w, occurrence);
    sim_assert(w->cut_count + w->hold_count + w->ended_cut_count == w->cuts.count);
}

void connectivity_begin_cut(struct world *w, uint32_t occurrence, const struct node_set *from,
                            const struct node_set *to)
{
    sim_assert(schedule_has_effect(w, FAULT_CUTS));
    add(w, occurrence, from, to, false);
}

void connectivity_end_cut(struct world *w, uint32_t occurrence)
{
    remove_all(w, occurrence);
}

void connectivity_begin_hold(struct world *w, uint32_t occurrence, const struct node_set *from,
                             const struct node_set *to)
{
    sim_assert(schedule_has_effect(w, FAULT_HOLDS));
    add(w, occurrence, from, to, true);
    silence_note_change(w);
}

void connectivity_end_hold(struct world *w, uint32_t occurrence)
{
    remove_all(w, occurrence);
    silence_note_change(w);
}
