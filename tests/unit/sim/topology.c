/* What a node sees of `network.topology`, and what the engine lets it do. */
#include <criterion/criterion.h>

#include "tests/unit/sim/declaring.h"

/* n1 - n2 - n3 */
static const struct topology line
    = {(const uint32_t[]){0, 1, 3, 4}, (const node_id[]){1, 0, 2, 1}, 2, 2};
static const struct topology triangle
    = {(const uint32_t[]){0, 2, 4, 6}, (const node_id[]){1, 2, 0, 2, 0, 1}, 3, 1};

/* By node: the names of its neighbours as digits, and then the diameter. */
static unsigned seen[3];

static void note_neighbours(void *state, struct node *self, const void *config, const void *durable)
{
    unsigned digits = 0;
    for (unsigned i = 0; i < node_neighbour_count(self); i++)
        digits = 10 * digits + node_neighbour(self, i) + 1;
    seen[node_self(self)] = 10 * digits + node_diameter(self);
    toy_algorithm.on_start(state, self, config, durable);
}

static void look_around(const struct topology *topology)
{
    init(3, 0);
    declaring.on_start = note_neighbours;
    t.scenario.topology = topology;
    t.config.to_self = true;
    toy_run(&t);
    toy_close(&t);
}

Test(topology, a_node_sees_its_neighbours_and_the_diameter_and_may_send_to_itself)
{
    look_around(&line);
    cr_expect_arr_eq(seen, ((unsigned[]){22, 132, 22}), sizeof seen);
}

Test(topology, without_one_all_other_members_are_neighbours)
{
    look_around(NULL);
    cr_expect_arr_eq(seen, ((unsigned[]){231, 131, 121}), sizeof seen);
}

/* The node that violates `legal_calls`; or NODE_NONE. */
static node_id offender(void)
{
    const struct world_options options = {.reports_broken_rules = true};
    t.world = world_create(&heap_memory, &t.scenario, NULL, 0, &options);
    (void) world_run(t.world, SIM_FOREVER, UINT64_MAX);
    t.result = world_finish(t.world);
    const node_id id = broken(LEGAL_CALLS) > 0 ? first_broken(LEGAL_CALLS)->node : NODE_NONE;
    toy_close(&t);
    return id;
}

Test(topology, a_message_to_a_member_that_is_no_neighbour_violates_legal_calls)
{
    for (uint32_t waits_for_disk = 0; waits_for_disk <= 1; waits_for_disk++) {
        init(3, 0); /* n3 pings n1 */
        t.config.persist = waits_for_disk;
        t.scenario.disk_sync = (struct distribution){.kind = DISTRIBUTION_CONSTANT, .a = MS};
        t.scenario.topology = &triangle;
        cr_expect_eq(offender(), NODE_NONE);
        t.scenario.topology = &line;
        cr_expect_eq(offender(), 2);
    }
}

static void add_link_states(void)
{
    t.scenario.fifo = true;
    t.scenario.network.latency
        = (struct distribution){.kind = DISTRIBUTION_UNIFORM, .a = MS, .b = 40 * MS};
    t.scenario.network.has_burst = true;
    t.scenario.network.burst = (struct burst_loss){1u << 29, 1u << 30, 1u << 31, 0};
}

static uint64_t hash_with(const struct topology *topology)
{
    init(3, 0);
    add_link_states();
    t.scenario.topology = topology;
    toy_run(&t);
    const uint64_t hash = t.result->trace_hash;
    toy_close(&t);
    return hash;
}

Test(topology, each_link_keeps_its_own_order_and_bursts)
{
    cr_expect_eq(hash_with(&triangle), hash_with(NULL));
}

static void *count_bytes(void *context, void *old, size_t old_size, size_t new_size)
{
    *(size_t *) context += new_size - old_size;
    return heap_memory.resize(NULL, old, old_size, new_size);
}

static size_t world_size(void)
{
    size_t bytes = 0;
    struct world *w
        = world_create(&(struct sim_memory){&bytes, count_bytes}, &t.scenario, NULL, 0, NULL);
    const size_t size = bytes;
    world_destroy(w);
    return size;
}

Test(topology, the_state_of_links_needs_no_memory_for_pairs_without_an_edge)
{
    enum { COUNT = TOY_NODES_MAX };
    uint32_t first[COUNT + 1] = {0};
    node_id neighbours[2 * (COUNT - 1)] = {0};
    for (node_id leaf = 1; leaf <= COUNT; leaf++)
        first[leaf] = COUNT - 2 + leaf;
    for (node_id leaf = 1; leaf < COUNT; leaf++)
        neighbours[leaf - 1] = leaf;
    const struct topology star = {first, neighbours, COUNT - 1, 2};
    init(COUNT, 0);
    t.scenario.topology = &star;
    const size_t plain = world_size();
    add_link_states();
    cr_expect_lt(world_size() - plain, COUNT * COUNT / 2);
}

static void ask_too_far(void *state, struct node *self, const void *config, const void *durable)
{
    toy_algorithm.on_start(state, self, config, durable);
    (void) node_neighbour(self, 1);
}

Test(topology, a_neighbour_beyond_the_count_violates_legal_calls)
{
    init(3, 0);
    declaring.on_start = ask_too_far;
    t.scenario.topology = &line;
    t.config.to_self = true;
    cr_expect_eq(offender(), 0);
}

static sim_ns within_300_ms(const void *, unsigned)
{
    return 300 * MS;
}

/* `settle` begins at 1 s. */
static void elect_at(sim_ns at, enum heal heal)
{
    init(3, EVENTUAL_LEADER);
    declaring.liveness_bound = within_300_ms;
    t.scenario.topology = &line;
    t.scenario.settle = SECOND;
    t.scenario.heal = heal;
    TOY_SCRIPT_OF(&t, {at, 0, TOY_LEAD, 1, 0}, {at + MS, 1, TOY_FOLLOW, 1, 0});
    toy_run(&t);
}

Test(topology, the_time_for_liveness_grows_with_the_diameter)
{
    elect_at(1590 * MS, HEAL_ALL);
    cr_expect_eq(t.result->liveness_checks, 1);
    cr_expect_eq(broken(EVENTUAL_LEADER), 0);
    toy_close(&t);
    elect_at(1610 * MS, HEAL_ALL);
    cr_expect_eq(broken(EVENTUAL_LEADER), 1);
    toy_close(&t);
}

Test(topology, liveness_is_not_checked_if_only_a_core_heals)
{
    elect_at(1900 * MS, HEAL_CORE);
    cr_expect_eq(broken(EVENTUAL_LEADER), 0);
    cr_expect_eq(t.result->coverage.liveness, LIVENESS_PARTIAL_GRAPH);
    toy_close(&t);
}
