/* The sum of weights in very large clusters. */
#include <criterion/criterion.h>

#include "sim/observe/voters.h"
#include "tests/unit/sim/toy.h"

#define NODES 10000u
#define HEAVY 4500u /* fewer than half of the nodes have nearly all of the weight */

Test(voters, the_greatest_weights_of_thousands_of_voters_add_up)
{
    static uint32_t weights[NODES];
    const struct scenario s = {.nodes = NODES, .weights = weights};
    struct voters v;
    for (node_id id = 0; id < NODES; id++)
        weights[id] = id < HEAVY ? 1000000 : 1;
    cr_assert(voters_open(&v, &heap_memory, &s));
    voters_reset(&v);
    for (node_id id = 0; id < HEAVY; id++)
        voters_vote(&v, id, 1, 0);
    cr_expect(voters_are_majority(&v, 0, 1));
    voters_close(&v);
}
