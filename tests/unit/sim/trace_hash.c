/* What the trace hash depends on, and what it must not depend on. */
#include <criterion/criterion.h>

#include "tests/unit/sim/toy.h"

static uint64_t hash_with(const struct algorithm *algorithm, uint64_t seed)
{
    struct toy t;
    toy_init(&t, 3);
    TOY_SCRIPT_OF(&t, {10 * MILLISECOND, 0, TOY_DRAW, 0, 0});
    t.scenario.algorithm = algorithm;
    t.scenario.seed = seed;
    toy_run(&t);
    cr_expect_eq(toy_count(&t, RECORD_SENT, 0), 1);
    uint64_t hash = t.result->trace_hash;
    toy_close(&t);
    return hash;
}

/* The seed changes only the number in the message. */
Test(trace_hash, a_field_counts_unless_it_is_a_remark)
{
    static const struct field remarks[]
        = {MESSAGE_REMARK(struct toy_ping, number, FIELD_COUNT, NULL)};
    static const struct message_kind messages[]
        = {MESSAGE("Ping", struct toy_ping, remarks, false),
           MESSAGE("Ballot", struct toy_ping, remarks, true)};
    struct algorithm remarking = toy_algorithm;
    remarking.messages = messages;
    cr_expect_neq(hash_with(&toy_algorithm, 1), hash_with(&toy_algorithm, 2));
    cr_expect_eq(hash_with(&remarking, 1), hash_with(&remarking, 2));
}

static uint64_t busy_hash(const struct algorithm *algorithm, uint32_t others_first)
{
    struct toy t;
    toy_init(&t, 5);
    t.config.leader = 0;
    t.config.others_first = others_first;
    t.scenario.algorithm = algorithm;
    t.scenario.network.loss = UINT64_C(1) << 30;
    t.scenario.network.duplicate = UINT64_C(1) << 30;
    toy_fault(&t, "crash", 100 * MILLISECOND, 100 * MILLISECOND, 0);
    toy_fault(&t, "isolate", 600 * MILLISECOND, 100 * MILLISECOND, 2);
    toy_run(&t);
    cr_expect_gt(t.result->messages, 100);
    uint64_t hash = t.result->trace_hash;
    toy_close(&t);
    return hash;
}

Test(trace_hash, one_more_message_and_timer_in_front_change_nothing)
{
    const struct message_kind messages[]
        = {{.name = "Unused"}, toy_algorithm.messages[0], toy_algorithm.messages[1]};
    const char *const timers[] = {"unused", toy_algorithm.timers[0], toy_algorithm.timers[1]};
    struct algorithm longer = toy_algorithm;
    longer.messages = messages;
    longer.message_count = 3;
    longer.timers = timers;
    longer.timer_count = 3;
    cr_expect_eq(busy_hash(&longer, 1), busy_hash(&toy_algorithm, 0));
}

Test(trace_hash, the_names_of_messages_and_timers_count)
{
    struct message_kind messages[] = {toy_algorithm.messages[0], toy_algorithm.messages[1]};
    const char *timers[] = {toy_algorithm.timers[0], toy_algorithm.timers[1]};
    struct algorithm renamed = toy_algorithm;
    renamed.messages = messages;
    renamed.timers = timers;
    uint64_t before = busy_hash(&toy_algorithm, 0);
    cr_assert_eq(busy_hash(&renamed, 0), before);
    messages[TOY_PING].name = "Pong";
    cr_expect_neq(busy_hash(&renamed, 0), before);
    messages[TOY_PING].name = toy_algorithm.messages[TOY_PING].name;
    timers[TOY_TICK] = "tock";
    cr_expect_neq(busy_hash(&renamed, 0), before);
}
