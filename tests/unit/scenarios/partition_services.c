/* Where the services are in a partition with listed groups. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

static struct running r;

#define LEASE(cluster, groups)                                                                     \
    "duration: 2s\nalgorithm: lease\ncluster: {" cluster "}\n"                                     \
    "faults: [{at: 1s, partition: " groups "}]"

static void note_members(void *context, const struct world *w, sim_ns)
{
    unsigned *digits = context;
    const node_id store = world_node_count(w);
    for (node_id id = 0; id < store; id++)
        if (world_connected(w, id, store) && world_connected(w, store, id))
            *digits = *digits * 10 + id + 1;
}

static void ignore(void *, const struct world *, const struct record *)
{
}

/* The members that reach s1 at the end of the run, as the digits of a number: 23 is n2 and n3. */
static unsigned members_with_store(const char *yaml)
{
    unsigned digits = 0;
    const struct observer observer = {&digits, .on_record = ignore, .on_end = note_members};
    struct failure failure = {0};
    running_open(&r, yaml, NULL, 0);
    cr_assert(run_once(r.scenario, 1, EVENTS_MAX_DEFAULT, &observer, &r.record, &failure));
    running_close(&r);
    return digits;
}

Test(partition_services, the_store_joins_the_largest_group_or_the_first_of_equal_ones)
{
    cr_expect_eq(members_with_store(LEASE("nodes: 5", "[[n1, n2], [n3, n4, n5]]")), 345);
    cr_expect_eq(members_with_store(LEASE("nodes: 5", "[[n5], [n3, n4], [n1, n2]]")), 34);
    cr_expect_eq(members_with_store(LEASE("nodes: 3, regions: {a: [n1], b: [n2, n3]}", "[a, b]")),
                 23);
}

Test(partition_services, a_store_on_the_machine_of_a_member_stays_with_that_member)
{
    cr_expect_eq(members_with_store(LEASE("nodes: 3, machines: {a: [n1, s1]}", "[[n1], [n2, n3]]")),
                 1);
}

Test(partition_services, a_store_that_a_group_names_stays_there)
{
    cr_expect_eq(members_with_store(LEASE("nodes: 3", "[[n1, store], [n2, n3]]")), 1);
    cr_expect_eq(members_with_store(LEASE("nodes: 3", "[[n1], [n2, n3], [store]]")), 0);
}

Test(partition_services, the_store_stays_with_the_members_that_no_group_names)
{
    cr_expect_eq(members_with_store(LEASE("nodes: 5", "[[n1, n2, n3], [n4]]")), 5);
}

Test(partition_services, one_group_of_all_members_loses_the_store)
{
    cr_expect_eq(members_with_store(LEASE("nodes: 3", "[[n1, n2, n3]]")), 0);
}
