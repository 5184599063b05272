/* Passes of `shrink` that remove nodes and time. */
#include <string.h>

#include "analysis/search/shrink/shrink.h"
#include "scenarios/language/read/describe.h"

#define SEEDS_TRIED 10
#define SEEDS_MAX 200
#define SHORT_TIME                                                                                 \
    (30 * SECOND)    /* a shorter run, or pause between faults, is not worth a new seed */
#define GAPS_MAX 12u /* with more faults, the time between them stays */

/* After a change of all random values, another seed may show the problem. */
static bool try_seeds(struct shrinker *s, uint64_t seeds)
{
    uint64_t own = s->sketch.seed;
    if (shrink_try(s, NULL))
        return true;
    for (uint64_t seed = 1; seed <= seeds && !shrink_is_over(s); seed++) {
        s->sketch.seed = seed;
        if (shrink_try(s, NULL))
            return true;
    }
    s->sketch.seed = own;
    return false;
}

/* ---- Time ------------------------------------------------------------------------------------ */

/* The seeds for a run that was `before` long: they cost about as much as one such run. */
static uint64_t seeds_for(const struct sketch *t, sim_ns before)
{
    const sim_ns ratio = before / (t->duration + SECOND);
    return ratio < SEEDS_TRIED ? SEEDS_TRIED : ratio > SEEDS_MAX ? SEEDS_MAX : (uint64_t) ratio;
}

static bool try_duration(struct shrinker *s, sim_ns duration)
{
    struct sketch *t = &s->sketch;
    sim_ns before = t->duration;
    for (uint32_t i = 0; i < t->fault_count; i++) {
        const struct sketch_fault *f = &t->faults[i];
        const sim_ns end = f->at + f->lasting;
        const bool loses_end = f->has_for && end <= before && end > duration;
        if (f->kept && (f->at > duration || (loses_end && shrink_keeps_mechanism(s))))
            return false;
    }
    t->duration = duration;
    /* Without fixed faults, the seed decides when the problem occurs. */
    const bool is_worth_seeds
        = sketch_kept_faults(t) == 0 && duration >= SHORT_TIME && duration <= before / 2;
    if (try_seeds(s, is_worth_seeds ? seeds_for(t, before) : 0))
        return true;
    t->duration = before;
    return false;
}

/* A shift of the faults leaves a duration with many digits. */
static void round_duration(struct shrinker *s)
{
    sim_ns rest = s->sketch.duration % SECOND;
    if (rest > 0 && s->sketch.duration > SECOND)
        (void) try_duration(s, s->sketch.duration - rest + SECOND);
}

/* The last time at which a fault that begins before `at` begins or ends. */
static sim_ns idle_since(const struct sketch *t, sim_ns at)
{
    sim_ns last = 0;
    for (uint32_t i = 0; i < t->fault_count; i++) {
        const struct sketch_fault *f = &t->faults[i];
        const sim_ns end = f->at + (f->has_for ? f->lasting : 0);
        if (f->kept && f->at < at && end > last)
            last = end;
    }
    return last;
}

static sim_ns last_fault(const struct sketch *t)
{
    sim_ns last = 0;
    for (uint32_t i = 0; i < t->fault_count; i++)
        if (t->faults[i].kept && t->faults[i].at > last)
            last = t->faults[i].at;
    return last;
}

/* Tries durations that a person would write: 1, 2, 3, 5 or 7 times a power of ten, shortest first.
 * Then tries a few whole seconds after the last fault. */
void shrink_time(struct shrinker *s)
{
    static const sim_ns digits[] = {1, 2, 3, 5, 7};
    for (sim_ns power = 100 * MILLISECOND; power < s->sketch.duration; power *= 10)
        for (size_t i = 0; i < sizeof digits / sizeof *digits; i++)
            if (digits[i] * power < s->sketch.duration && try_duration(s, digits[i] * power)) {
                shrink_tell(s, "duration shortened");
                return;
            }
    static const sim_ns after[] = {1, 2, 3, 5, 10, 30, 100};
    const sim_ns busy
        = shrink_keeps_mechanism(s) ? idle_since(&s->sketch, SIM_FOREVER) : last_fault(&s->sketch);
    const sim_ns last = busy / SECOND * SECOND + SECOND;
    for (size_t i = 0; last > SECOND && i < sizeof after / sizeof *after; i++)
        if (last + after[i] * SECOND < s->sketch.duration
            && try_duration(s, last + after[i] * SECOND)) {
            shrink_tell(s, "duration shortened");
            return;
        }
}

/* Moves the faults that begin at `from` or later closer to the start. */
static bool try_shift(struct shrinker *s, sim_ns from, sim_ns by)
{
    struct sketch *t = &s->sketch;
    const struct sketch_copy before = sketch_remember(t);
    t->duration -= by;
    for (uint32_t i = 0; i < t->fault_count; i++)
        if (t->faults[i].kept && t->faults[i].at >= from)
            t->faults[i].at -= by;
    if (try_seeds(s, seeds_for(t, before.duration)))
        return true;
    sketch_restore(t, &before);
    return false;
}

static sim_ns first_fault(const struct sketch *t)
{
    sim_ns first = SIM_FOREVER;
    for (uint32_t i = 0; i < t->fault_count; i++)
        if (t->faults[i].kept && t->faults[i].at < first)
            first = t->faults[i].at;
    return first;
}

/* Shortens the idle time before the fault that begins at `at`. */
static bool close_gap(struct shrinker *s, sim_ns at)
{
    static const sim_ns waits[] = {1, 2, 5, 10, 20, 50, 100};
    const sim_ns gap = at - idle_since(&s->sketch, at);
    for (size_t i = 0; i < sizeof waits / sizeof *waits && !shrink_is_over(s); i++) {
        const sim_ns wait = waits[i] * SECOND;
        if (wait + wait / 10 < gap && try_shift(s, at, gap - wait))
            return true;
    }
    return false;
}

/* Before the first fault there is only the first election, so most of that time can go. */
void shrink_wait(struct shrinker *s)
{
    const struct sketch *t = &s->sketch;
    const uint32_t count = sketch_kept_faults(t);
    bool moved = count > 0 && close_gap(s, first_fault(t));
    for (uint32_t i = 0; count <= GAPS_MAX && i < t->fault_count; i++) {
        const sim_ns at = t->faults[i].at;
        const bool is_later = t->faults[i].kept && at > first_fault(t);
        if (is_later && at - idle_since(t, at) > SHORT_TIME)
            moved |= close_gap(s, at);
    }
    if (!moved)
        return;
    shrink_tell(s, "faults moved closer to the start");
    shrink_time(s);
    round_duration(s);
}

/* ---- Nodes ----------------------------------------------------------------------------------- */

/* rank[node] is the node's earliest place in a list of a fault. A node in no list has the highest
 * rank.
 */
static void rank_by_use(const struct sketch *t, uint32_t *rank)
{
    for (node_id id = 0; id < t->nodes; id++)
        rank[id] = t->nodes;
    for (uint32_t i = 0; i < t->fault_count; i++)
        for (uint32_t k = 0; t->faults[i].kept && k < t->faults[i].list_count; k++)
            for (uint32_t n = 0; n < t->faults[i].lists[k].count; n++) {
                node_id id = t->faults[i].lists[k].ids[n];
                if (id < t->nodes && n < rank[id])
                    rank[id] = n;
            }
}

/* Keeps the nodes with the lowest ranks, in the order of their numbers. */
static void map_by_use(const struct sketch *t, uint32_t nodes, const uint32_t *rank, node_id *map)
{
    uint32_t chosen = 0;
    node_id next = 0;
    for (node_id id = 0; id < t->nodes; id++)
        map[id] = NODE_NONE;
    for (uint32_t r = 0; r <= t->nodes && chosen < nodes; r++)
        for (node_id id = 0; id < t->nodes && chosen < nodes; id++)
            if (rank[id] == r) {
                map[id] = 0;
                chosen++;
            }
    for (node_id id = 0; id < t->nodes; id++)
        if (map[id] == 0)
            map[id] = next++;
}

static void map_by_number(uint32_t old, uint32_t nodes, node_id *map)
{
    for (node_id id = 0; id < old; id++)
        map[id] = id < nodes ? id : NODE_NONE;
}

/* Removes the settings of single nodes that were removed. */
static void drop_entries(struct sketch *t, const node_id *map, uint32_t old)
{
    for (uint32_t i = 0; i < t->setting_count; i++) {
        struct setting *setting = &t->settings[i];
        if (strcmp(setting->section, "cluster") != 0 || setting->entry == NULL)
            continue;
        for (node_id id = 0; id < old; id++) {
            char name[NODE_TEXT_MAX];
            write_node(name, id, old);
            if (strcmp(setting->entry, name) == 0 && map[id] != id)
                setting->kept = false;
        }
    }
}

static bool try_nodes(struct shrinker *s, uint32_t nodes, bool by_use)
{
    struct sketch *t = &s->sketch;
    if (sketch_has(t, "cluster", "spares") && nodes <= t->scenario->spares)
        return false;
    const struct sketch_copy before = sketch_remember(t);
    node_id *map = arena_array(&t->arena, t->nodes, sizeof *map);
    uint32_t *rank = arena_array(&t->arena, t->nodes, sizeof *rank);
    rank_by_use(t, rank);
    if (by_use)
        map_by_use(t, nodes, rank, map);
    else
        map_by_number(t->nodes, nodes, map);
    drop_entries(t, map, t->nodes);
    sketch_map_nodes(t, map, nodes);
    if (try_seeds(s, SEEDS_TRIED))
        return true;
    sketch_restore(t, &before);
    return false;
}

/* Halves large clusters first, so that a thousand nodes do not take a thousand attempts. */
void shrink_nodes(struct shrinker *s)
{
    uint32_t before = s->sketch.nodes;
    while (s->sketch.nodes > 16 && !shrink_is_over(s)) {
        uint32_t half = s->sketch.nodes / 2;
        if (!try_nodes(s, half, true) && !try_nodes(s, half, false))
            break;
    }
    bool smaller = s->sketch.nodes < before;
    for (uint32_t nodes = 1; nodes < s->sketch.nodes && nodes <= 16 && !shrink_is_over(s); nodes++)
        if (try_nodes(s, nodes, true) || try_nodes(s, nodes, false)) {
            smaller = true;
            break;
        }
    if (smaller)
        shrink_tell(s, "nodes removed");
}
