#include "analysis/operate/advice/faults/groups.h"

#include <math.h>

#include "scenarios/language/read/assumed.h"
#include "sim/cluster/times.h"

#define ALIKE 2.0                     /* sizes and gaps within this factor form one group */
#define SLOW_SYNC_SHARE 10            /* of the timeout */
#define SLOW_SYNC (250 * MILLISECOND) /* of one member, whatever the timeout is */
#define SLOW_MESSAGE_SHARE 4          /* of the timeout */
#define REPEATED 3u                   /* this many entries count as a recurring fault */
#define ENDS_PROCESS (FAULT_CRASHES | FAULT_SHUTS_DOWN)

static double seconds(sim_ns time)
{
    return (double) time / 1e9;
}

static uint64_t bit_of(node_id id)
{
    return id < 64 ? UINT64_C(1) << id : 0;
}

/* ---- Places ---------------------------------------------------------------------------------- */

/* 0 unless the selector has nothing but names of nodes. */
static uint64_t nodes_of(const struct selector *selector)
{
    uint64_t nodes = 0;
    for (uint32_t i = 0; i < selector->count; i++) {
        if (selector->items[i].kind != SELECTOR_NODE)
            return 0;
        nodes |= bit_of(selector->items[i].index);
    }
    return nodes;
}

static bool are_equal(const struct selector *a, const struct selector *b)
{
    for (uint32_t i = 0; i < a->count && a->count == b->count; i++)
        if (a->items[i].kind != b->items[i].kind || a->items[i].index != b->items[i].index)
            return false;
    return a->count == b->count;
}

static struct fault_group on_links(enum group_kind kind, struct selector from, struct selector to)
{
    return (struct fault_group){kind, .is_on_links = true, .is_one_way = true, .from = from,
                                .to = to};
}

static struct fault_group place_of(const struct fault_spec *f)
{
    const struct fault_arguments *a = &f->arguments;
    if (a->from.count > 0)
        return on_links(GROUP_FAULT, a->from, a->to);
    if (a->between.ends[0].count > 0)
        return (struct fault_group){GROUP_FAULT, .is_on_links = true, .from = a->between.ends[0],
                                    .to = a->between.ends[1]};
    return (struct fault_group){GROUP_FAULT, .from = a->target};
}

/* ---- The list -------------------------------------------------------------------------------- */

static bool are_close(double a, double b)
{
    return a <= ALIKE * b && b <= ALIKE * a;
}

static bool have_same_place(const struct fault_group *a, const struct fault_group *b)
{
    return are_equal(&a->from, &b->from) && are_equal(&a->to, &b->to);
}

static bool are_alike(const struct fault_group *a, const struct fault_group *b)
{
    if (a->kind != b->kind || a->is_on_links != b->is_on_links)
        return false;
    if (a->kind != GROUP_FAULT)
        return are_close(a->size, b->size);
    /* A repair of the named nodes would not remove a fault that selects its target by role. */
    if ((a->named == 0) != (b->named == 0))
        return false;
    /* Logs give each stall of a machine an entry of its own, and each has another length. */
    const bool both_end = isfinite(a->size) && isfinite(b->size);
    const bool is_same_again = both_end && a->gap + b->gap == 0 && have_same_place(a, b);
    const bool is_similar = are_close(a->size, b->size) && are_close(a->gap, b->gap);
    return a->fault->kind == b->fault->kind && (is_same_again || is_similar);
}

static void merge(struct fault_group *into, const struct fault_group *h)
{
    const bool is_reverse = are_equal(&into->from, &h->to) && are_equal(&into->to, &h->from);
    into->entries++;
    into->size = fmax(into->size, h->size);
    into->is_spread |= !is_reverse && !have_same_place(into, h);
    into->is_one_way &= have_same_place(into, h);
    into->named |= h->named;
    into->common &= h->common;
}

/* Returns the bit of the entry's group; 0 if the list is full. */
static uint8_t add(struct fault_groups *all, struct fault_group h)
{
    unsigned i = 0;
    h.entries = 1;
    h.named |= nodes_of(&h.from) | nodes_of(&h.to);
    h.common = h.named;
    while (i < all->count && !are_alike(&all->list[i], &h))
        i++;
    if (i == FAULT_GROUPS_MAX)
        return 0;
    if (i < all->count)
        merge(&all->list[i], &h);
    else
        all->list[all->count++] = h;
    return (uint8_t) (1u << i);
}

static uint32_t effects_of(const struct fault_spec *f)
{
    return fault_kinds[f->kind]->effects;
}

static bool has_restarts(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->fault_count; i++)
        if (effects_of(&s->faults[i]) == FAULT_STARTS)
            return true;
    return false;
}

static struct fault_group of_fault(const struct scenario *s, const struct fault_spec *f)
{
    const bool may_be_undone = (effects_of(f) & ENDS_PROCESS) != 0 && has_restarts(s);
    struct fault_group h = place_of(f);
    h.fault = f;
    if (f->has_for)
        h.size = seconds(f->lasting.max);
    else if (fault_kinds[f->kind]->duration != FAULT_INSTANT && !may_be_undone)
        h.size = INFINITY;
    if (f->recurring)
        h.gap = (seconds(f->at.min) + seconds(f->at.max)) / 2;
    return h;
}

static uint8_t add_stall(struct fault_groups *all, const struct scenario *s,
                         const struct hiccup_source *source)
{
    const struct recording *r = source->recording;
    struct fault_group h = of_fault(s, &source->fault);
    if (r == NULL)
        return add(all, h);
    if (r->count == 0)
        return 0;
    h.size = 0;
    h.gap = seconds(r->period) / r->count;
    for (uint32_t i = 0; i < r->count; i++)
        h.size = fmax(h.size, seconds(r->stalls[i].length));
    return add(all, h);
}

static double loss_of(const struct link_conditions *c)
{
    const double whole = 4294967296.0;
    const struct burst_loss *b = &c->burst;
    if (!c->has_burst)
        return c->has_loss ? (double) c->loss / whole : 0;
    const double bad
        = (double) b->good_to_bad / fmax((double) (b->good_to_bad + b->bad_to_good), 1);
    return (bad * (double) b->loss_bad + (1 - bad) * (double) b->loss_good) / whole;
}

static void add_links(struct fault_groups *all, const struct scenario *s, uint32_t i)
{
    const struct link_rule rule
        = i < s->link_count ? s->links[i] : (struct link_rule){.conditions = s->network};
    const sim_ns latency
        = rule.conditions.has_latency ? distribution_upper(&rule.conditions.latency) : 0;
    struct fault_group loss = on_links(GROUP_LOSS, rule.from, rule.to),
                       delay = on_links(GROUP_LATENCY, rule.from, rule.to);
    loss.size = loss_of(&rule.conditions);
    delay.size = seconds(latency);
    if (loss.size > 0)
        all->of_loss[i] = add(all, loss);
    if (latency > times_timeout(s) / SLOW_MESSAGE_SHARE && !scenario_guesses(s, "network.latency"))
        all->of_latency[i] = add(all, delay);
}

static void add_disk(struct fault_groups *all, const struct scenario *s, node_id id)
{
    const bool is_default = id == s->nodes + s->services;
    if (!is_default && (s->machines == NULL || s->machines[id] == NULL))
        return;
    const sim_ns sync
        = distribution_upper(is_default ? &s->disk_sync : &s->machines[id]->disk_sync);
    const bool is_slow
        = sync > times_timeout(s) / SLOW_SYNC_SHARE || (!is_default && sync >= SLOW_SYNC);
    if (is_slow && !scenario_guesses(s, "disk.sync"))
        all->of_disk[id]
            = add(all, (struct fault_group){GROUP_DISK, .size = seconds(sync),
                                            .named = is_default ? UINT64_MAX : bit_of(id)});
}

void faults_group(struct fault_groups *all, const struct scenario *s, bool with_faults,
                  struct arena *arena)
{
    *all = (struct fault_groups){.of_fault = arena_take(arena, s->fault_count + 1),
                                 .of_stall = arena_take(arena, s->hiccup_count + 1),
                                 .of_loss = arena_take(arena, s->link_count + 1),
                                 .of_latency = arena_take(arena, s->link_count + 1),
                                 .of_disk = arena_take(arena, s->nodes + s->services + 1)};
    for (uint32_t i = 0; i <= s->link_count; i++)
        add_links(all, s, i);
    for (node_id id = 0; id <= s->nodes + s->services; id++)
        add_disk(all, s, id);
    if (!with_faults)
        return;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        /* A restart or a transfer only prepares other faults. */
        const uint32_t effects = effects_of(&s->faults[i]);
        if (effects != FAULT_STARTS && effects != FAULT_HANDS_OVER)
            all->of_fault[i] = add(all, of_fault(s, &s->faults[i]));
    }
    for (uint32_t i = 0; i < s->hiccup_count; i++)
        all->of_stall[i] = add_stall(all, s, &s->hiccups[i]);
    if (s->chaos.faults > 0)
        all->of_chaos = add(all, (struct fault_group){.kind = GROUP_CHAOS});
}

/* ---- Removal --------------------------------------------------------------------------------- */

static void remove_faults(const struct fault_groups *all, uint8_t bits, struct scenario *s,
                          struct arena *arena)
{
    struct fault_spec *faults = arena_array(arena, s->fault_count, sizeof *faults);
    struct hiccup_source *stalls = arena_array(arena, s->hiccup_count, sizeof *stalls);
    uint32_t fault_count = 0, hiccup_count = 0;
    for (uint32_t i = 0; i < s->fault_count; i++)
        if ((all->of_fault[i] & bits) == 0)
            faults[fault_count++] = s->faults[i];
    for (uint32_t i = 0; i < s->hiccup_count; i++)
        if ((all->of_stall[i] & bits) == 0)
            stalls[hiccup_count++] = s->hiccups[i];
    s->faults = faults;
    s->fault_count = fault_count;
    s->hiccups = stalls;
    s->hiccup_count = hiccup_count;
    if ((all->of_chaos & bits) != 0)
        s->chaos.faults = 0;
}

/* A repaired link is like the rest of the network, and a repaired network is perfect. */
static void repair_links(const struct fault_groups *all, uint8_t bits, struct scenario *s,
                         struct arena *arena)
{
    struct link_rule *links = arena_array(arena, s->link_count, sizeof *links);
    for (uint32_t i = 0; i < s->link_count; i++) {
        links[i] = s->links[i];
        if ((all->of_loss[i] & bits) != 0)
            links[i].conditions.has_loss = links[i].conditions.has_burst = false;
        if ((all->of_latency[i] & bits) != 0)
            links[i].conditions.has_latency = false;
    }
    s->links = links;
    if ((all->of_loss[s->link_count] & bits) != 0) {
        s->network.has_loss = true;
        s->network.has_burst = false;
        s->network.loss = 0;
    }
    if ((all->of_latency[s->link_count] & bits) != 0)
        s->network.latency = (struct distribution){DISTRIBUTION_CONSTANT, .a = MILLISECOND / 10};
}

static void repair_disks(const struct fault_groups *all, uint8_t bits, struct scenario *s,
                         struct arena *arena)
{
    const uint32_t count = s->nodes + s->services;
    if ((all->of_disk[count] & bits) != 0)
        s->disk_sync = (struct distribution){.kind = DISTRIBUTION_CONSTANT};
    if (s->machines == NULL)
        return;
    const struct machine **machines = arena_array(arena, count, sizeof(const struct machine *));
    struct machine *repaired = arena_array(arena, count, sizeof *repaired);
    for (node_id id = 0; id < count; id++) {
        machines[id] = s->machines[id];
        if ((all->of_disk[id] & bits) == 0)
            continue;
        repaired[id] = *s->machines[id];
        repaired[id].disk_sync = s->disk_sync;
        machines[id] = &repaired[id];
    }
    s->machines = machines;
}

uint8_t faults_of_hardware(const struct fault_groups *all)
{
    uint8_t bits = 0;
    for (unsigned i = 0; i < all->count; i++)
        if (all->list[i].kind != GROUP_FAULT && all->list[i].kind != GROUP_CHAOS)
            bits |= (uint8_t) (1u << i);
    return bits;
}

void faults_remove(const struct fault_groups *all, uint8_t bits, struct scenario *s,
                   struct arena *arena)
{
    if ((bits & ~faults_of_hardware(all)) != 0)
        remove_faults(all, bits, s, arena);
    repair_links(all, bits, s, arena);
    repair_disks(all, bits, s, arena);
}

/* ---- Defects --------------------------------------------------------------------------------- */

bool fault_group_is_death(const struct fault_group *h)
{
    return h->kind == GROUP_FAULT && (effects_of(h->fault) & ENDS_PROCESS) != 0 && isinf(h->size);
}

static bool spares_a_member(const struct fault_group *h, const struct scenario *s)
{
    for (node_id id = 0; id < scenario_first_members(s); id++)
        if ((h->named & bit_of(id)) == 0)
            return id < 64;
    return false;
}

bool fault_group_is_defect(const struct fault_group *h, const struct scenario *s)
{
    const uint32_t breaks_hardware
        = FAULT_CUTS | FAULT_HOLDS | FAULT_LOSES | FAULT_DELAYS | FAULT_STALLS | FAULT_PAUSES;
    const bool is_local = h->is_on_links ? h->common != 0 : h->named != 0 && spares_a_member(h, s);
    if (h->kind != GROUP_FAULT || fault_group_is_death(h))
        return is_local;
    const bool is_repeated = h->entries >= REPEATED && !h->is_spread;
    const bool lasts = isinf(h->size) || h->gap > 0 || is_repeated;
    return is_local && lasts && (effects_of(h->fault) & breaks_hardware) != 0;
}

uint8_t faults_defects(const struct fault_groups *all, const struct scenario *s)
{
    uint8_t bits = 0;
    for (unsigned i = 0; i < all->count; i++)
        if (fault_group_is_defect(&all->list[i], s))
            bits |= (uint8_t) (1u << i);
    return bits;
}

static bool is_restart(const struct fault_groups *all, uint8_t bits, const struct scenario *s,
                       uint32_t i)
{
    const struct fault_spec *f = &s->faults[i];
    const bool is_single = f->has_for && !f->recurring && !f->wait_for_leader;
    return is_single && (all->of_fault[i] & bits) != 0 && (effects_of(f) & ENDS_PROCESS) != 0;
}

bool faults_have_overlapping_restarts(const struct fault_groups *all, uint8_t bits,
                                      const struct scenario *s)
{
    sim_ns began = 0, ends = 0;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        if (!is_restart(all, bits, s, i))
            continue;
        const struct fault_spec *f = &s->faults[i];
        if (f->at.min > began && f->at.max < ends)
            return true;
        began = f->at.max;
        ends = sim_add(f->at.min, f->lasting.min);
    }
    return false;
}

node_id faults_slow_member(const struct scenario *s, struct arena *arena)
{
    struct fault_groups all;
    faults_group(&all, s, false, arena);
    const uint8_t defects = faults_defects(&all, s);
    for (node_id id = 0; defects != 0 && id < scenario_first_members(s); id++)
        if ((all.of_disk[id] & defects) != 0)
            return id;
    return NODE_NONE;
}
