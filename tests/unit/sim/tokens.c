/* Fencing tokens that rise, and tokens that only seem to rise. */
#include <criterion/criterion.h>

#include "sim/observe/tokens.h"
#include "tests/unit/sim/declaring.h"

#define GRANTED(client, term, number)                                                              \
    {                                                                                              \
        client, LOCK_GRANTED, term, number                                                         \
    }
#define REFUSED(client)                                                                            \
    {                                                                                              \
        client, LOCK_HELD, 0, 0                                                                    \
    }
#define WROTE(client, term, number)                                                                \
    {                                                                                              \
        client, LOCK_WRITTEN, term, number                                                         \
    }

struct happening {
    int64_t client;
    enum lock_happening what;
    uint64_t term;
    uint32_t number;
};

/* The property that the last event breaks. No earlier event may break one. */
static uint32_t last_breaks(enum operation_guard guard, const struct happening *all, uint32_t count)
{
    const struct scenario scenario
        = {.nodes = 3, .workload = {.kind = WORKLOAD_LOCK, .clients = 3, .guard = guard}};
    struct tokens tokens;
    uint32_t broken = 0;
    cr_assert(tokens_open(&tokens, &heap_memory, &scenario));
    for (uint32_t i = 0; i < count; i++) {
        cr_expect_eq(broken, 0, "before the last");
        broken = tokens_note(&tokens, &(struct record){.number = i + 1,
                                                       .kind = RECORD_LOCK,
                                                       .detail = all[i].what,
                                                       .term = all[i].term,
                                                       .flags = all[i].number,
                                                       .value = all[i].client});
    }
    tokens_close(&tokens);
    return broken;
}

#define LAST_BREAKS(guard, ...)                                                                    \
    last_breaks(guard, (const struct happening[]){__VA_ARGS__},                                    \
                sizeof((const struct happening[]){__VA_ARGS__}) / sizeof(struct happening))

Test(tokens, the_same_token_for_two_clients_is_found)
{
    cr_expect_eq(LAST_BREAKS(GUARD_NONE, GRANTED(0, 1, 1), GRANTED(1, 1, 1)), LOCK_TOKEN_INCREASES);
    cr_expect_eq(LAST_BREAKS(GUARD_NONE, GRANTED(0, 1, 1), GRANTED(1, 1, 2)), 0);
}

Test(tokens, a_lower_token_is_found_if_it_was_requested_after_the_higher_one)
{
    cr_expect_eq(LAST_BREAKS(GUARD_NONE, GRANTED(0, 1, 2), REFUSED(1), GRANTED(1, 1, 1)),
                 LOCK_TOKEN_INCREASES);
    cr_expect_eq(LAST_BREAKS(GUARD_NONE, REFUSED(1), GRANTED(0, 1, 2), GRANTED(1, 1, 1)), 0,
                 "its answer was long on its way");
}

Test(tokens, a_leader_of_an_older_term_may_grant_a_lock_late_but_not_where_a_majority_must_agree)
{
    cr_expect_eq(LAST_BREAKS(GUARD_NONE, GRANTED(0, 2, 1), REFUSED(1), GRANTED(1, 1, 1)), 0);
    cr_expect_eq(
        LAST_BREAKS(GUARD_NONE, GRANTED(0, 1, 1), GRANTED(1, 2, 1), REFUSED(2), GRANTED(2, 1, 1)),
        LOCK_TOKEN_INCREASES, "not even then the same token twice");
    cr_expect_eq(LAST_BREAKS(GUARD_QUORUM, GRANTED(0, 1, 1), REFUSED(1), GRANTED(1, 2, 1)),
                 LOCK_TOKEN_INCREASES);
}

Test(tokens, an_older_token_that_the_guarded_resource_takes_is_found)
{
    cr_expect_eq(LAST_BREAKS(GUARD_FENCING, WROTE(0, 2, 1), WROTE(1, 1, 5)), FENCING_MONOTONIC);
    cr_expect_eq(LAST_BREAKS(GUARD_FENCING, WROTE(0, 1, 2), WROTE(1, 1, 1)), FENCING_MONOTONIC);
    cr_expect_eq(LAST_BREAKS(GUARD_NONE, WROTE(0, 2, 1), WROTE(1, 1, 5)), 0, "nobody guards it");
}

/* Both leaders number their grants from 1 on. */
Test(tokens, two_leaders_of_one_term_grant_a_lock_with_the_same_tokens)
{
    init(3, ELECTION_SAFETY);
    t.scenario.workload = (struct workload){.kind = WORKLOAD_LOCK,
                                            .interval = 20 * MS,
                                            .clients = 4,
                                            .hold = {.kind = DISTRIBUTION_CONSTANT, .a = 100 * MS},
                                            .lock_lease = 300 * MS,
                                            .new_leader = NEW_LEADER_GRANTS};
    TOY_SCRIPT_OF(&t, {10 * MS, 0, TOY_LEAD, 1, 0}, {10 * MS, 1, TOY_LEAD, 1, 0});
    toy_run(&t);
    cr_expect_gt(broken(LOCK_TOKEN_INCREASES), 0);
    toy_close(&t);
}
