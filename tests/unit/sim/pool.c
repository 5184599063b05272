#include <criterion/criterion.h>

#include "sim/base/pool.h"
#include "tests/unit/sim/toy.h"

Test(pool, a_slot_that_is_read_stays_where_it_is_while_the_pool_grows)
{
    struct pool p;
    pool_init(&p, sizeof(uint64_t));
    for (int round = 0; round < 3; round++) {
        uint32_t read = pool_take(&heap_memory, &p);
        uint64_t *number = pool_at(&p, read);
        *number = 42;
        pool_read(&heap_memory, &p);
        for (uint64_t i = 0; i < 500; i++) /* so many slots that the pool grows several times */
            *(uint64_t *) pool_at(&p, pool_take(&heap_memory, &p)) = i;
        cr_assert_eq(*number, 42, "round %d", round);
        cr_assert_eq(*(uint64_t *) pool_at(&p, read), 42, "round %d", round);
    }
    pool_destroy(&heap_memory, &p);
}

Test(pool, slots_keep_their_contents_when_a_pool_grows_that_nobody_reads)
{
    struct pool p;
    pool_init(&p, sizeof(uint64_t));
    for (uint64_t i = 0; i < 1000; i++)
        *(uint64_t *) pool_at(&p, pool_take(&heap_memory, &p)) = i;
    for (uint32_t slot = 0; slot < 1000; slot++)
        cr_assert_eq(*(uint64_t *) pool_at(&p, slot), slot);
    pool_destroy(&heap_memory, &p);
}
