/* Invitation with additions to the original algorithm: adaptive timeouts and the circuit
 * breaker. */
#include <criterion/criterion.h>

#include "algorithms/invitation/invitation.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND
#define S SECOND

static struct rig *cluster(const char *option, const char *text)
{
    struct rig *b = rig_create(&invitation_algorithm, 3);
    rig_set(b, option, text);
    return b;
}

static struct invitation *state_of(struct rig *b, node_id id)
{
    return rig_state(b, id);
}

/* How long n1 waits for an answer that does not come. */
static sim_ns wait_for_answer(struct rig *b)
{
    rig_run(b, 10 * S);
    rig_isolate(b, 0);
    while (state_of(b, 0)->unanswered == 0)
        rig_fire(b, 0, INVITATION_TIMER_WATCH);
    return rig_timer(b, 0, INVITATION_TIMER_WATCH);
}

/* ---- Phi accrual ----------------------------------------------------------------------------- */

/* Answers arrive at once here. So the timeout consists only of the deviations. */
Test(invitation_timing, a_member_waits_for_answers_as_long_as_earlier_answers_took)
{
    struct rig *b = cluster("timeouts", "phi_accrual");
    rig_set(b, "answer_timeout", "400ms");
    rig_set(b, "window", "20");
    rig_start_all(b);
    sim_ns wait = wait_for_answer(b);
    cr_expect(wait > 52 * MS && wait < 53 * MS, "%lld", (long long) wait);
    rig_destroy(b);
}

Test(invitation_timing, the_coordinator_of_another_group_is_estimated_anew)
{
    struct rig *b = cluster("timeouts", "phi_accrual");
    rig_set(b, "answer_timeout", "400ms");
    rig_set(b, "window", "20");
    rig_start_all(b);
    (void) wait_for_answer(b);
    uint64_t group = state_of(b, 0)->group / 3 * 3 + 31; /* a group of n2: 3 * counter + 1 */
    rig_receive(b, 0, 1, INVITATION_INVITE, struct invitation_invite, .group = group,
                .coordinator = 1);
    rig_receive(b, 0, 1, INVITATION_READY, struct invitation_ready, .group = group, .leads = true);
    rig_fire(b, 0, INVITATION_TIMER_WATCH);
    cr_expect_gt(rig_timer(b, 0, INVITATION_TIMER_WATCH), 400 * MS);
    rig_destroy(b);
}

/* ---- Circuit breaker ------------------------------------------------------------------------- */

/* n1 has been in three groups: its own one, and two groups of other nodes. */
static struct rig *after_a_storm(void)
{
    struct rig *b = cluster("breaker_elections", "3");
    rig_set(b, "breaker_cool_down", "20s");
    rig_start(b, 0);
    for (uint64_t counter = 2; counter <= 3; counter++) {
        rig_receive(b, 0, 2, INVITATION_INVITE, struct invitation_invite, .group = 3 * counter + 2,
                    .coordinator = 2);
        rig_receive(b, 0, 2, INVITATION_READY, struct invitation_ready, .group = 3 * counter + 2,
                    .leads = true);
    }
    rig_receive(b, 0, 2, INVITATION_THERE_ANSWER, struct invitation_there_answer, .group = 11);
    expect_role(b, 0, ROLE_LEADER, 12); /* a group of one node, which the breaker never prevents */
    rig_forget(b);
    return b;
}

static void find_another(struct rig *b)
{
    rig_fire(b, 0, INVITATION_TIMER_CHECK);
    rig_receive(b, 0, 1, INVITATION_COORDINATOR_ANSWER, struct invitation_coordinator_answer,
                .coordinator = true);
    rig_fire(b, 0, INVITATION_TIMER_ANSWER);
    rig_fire(b, 0, INVITATION_TIMER_MERGE);
}

Test(invitation_timing, after_so_many_groups_a_coordinator_invites_nobody)
{
    struct rig *b = after_a_storm();
    find_another(b);
    expect_not_sent(b, 0, 1, INVITATION_INVITE);
    expect_role(b, 0, ROLE_LEADER, 12);
    sim_ns wait = rig_timer(b, 0, INVITATION_TIMER_CHECK);
    cr_expect(wait > 19 * S && wait <= 20 * S, "%lld", (long long) wait);
    rig_destroy(b);
}

Test(invitation_timing, a_coordinator_that_invites_nobody_still_accepts)
{
    struct rig *b = after_a_storm();
    find_another(b);
    rig_receive(b, 0, 1, INVITATION_INVITE, struct invitation_invite, .group = 3 * 9 + 1,
                .coordinator = 1);
    expect_sent(b, 0, 1, INVITATION_ACCEPT, struct invitation_accept, .group = 3 * 9 + 1);
    rig_destroy(b);
}

Test(invitation_timing, a_merge_that_somebody_accepts_closes_the_breaker)
{
    struct rig *b = after_a_storm();
    find_another(b);
    find_another(b);
    rig_receive(b, 0, 1, INVITATION_ACCEPT, struct invitation_accept, .group = 15);
    cr_expect_eq(state_of(b, 0)->detector.breaker->state, BREAKER_CLOSED);
    rig_destroy(b);
}

Test(invitation_timing, word_of_another_leader_closes_the_breaker)
{
    for (int answer = 0; answer < 2; answer++) {
        struct rig *b = after_a_storm();
        rig_receive(b, 0, 1, INVITATION_INVITE, struct invitation_invite, .group = 28,
                    .coordinator = 1);
        if (answer)
            rig_receive(b, 0, 1, INVITATION_READY, struct invitation_ready, .group = 28,
                        .leads = true);
        rig_advance(b, 25 * S);
        cr_expect_eq(state_of(b, 0)->detector.breaker->state, BREAKER_OPEN);
        if (answer)
            rig_receive(b, 0, 1, INVITATION_THERE_ANSWER, struct invitation_there_answer,
                        .group = 28, .there = true);
        else
            rig_receive(b, 0, 1, INVITATION_READY, struct invitation_ready, .group = 28,
                        .leads = true);
        cr_expect_eq(state_of(b, 0)->detector.breaker->state, BREAKER_CLOSED);
        rig_destroy(b);
    }
}
