/* Members that come and go: requests, the rules of Raft and etcd, and autopilot. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/record/member_words.h"
#include "analysis/record/nonvoters.h"
#include "tests/unit/scenarios/running.h"

static struct running r;
static char timeline[4096];

static void close_run(void)
{
    running_close(&r);
}

TestSuite(members, .fini = close_run);

/* Three nodes and three spares. From 19 s on, n1 leads. */
static const struct run_result *run(const char *head, unsigned seconds, const char *faults)
{
    char text[1024];
    (void) snprintf(text, sizeof text,
                    "duration: %us\ncluster: {nodes: 3, spares: 3, catch_up: 2s}\n%s\n"
                    "faults: [{at: 19s, transfer: n1}, %s]\n",
                    seconds, head, faults);
    if (r.scenario != NULL)
        running_close(&r);
    running_open(&r, text, NULL, 0);
    const struct run_result *result = running_run(&r, 1);
    running_assert_safe(&r);
    memset(timeline, 0, sizeof timeline);
    FILE *out = fmemopen(timeline, sizeof timeline - 1, "w");
    for (uint32_t i = 0; i < result->member_event_count; i++) {
        member_words_event(out, &result->member_events[i]);
        fputc('\n', out);
    }
    fclose(out);
    return result;
}

#define TOLD(text) cr_expect_not_null(strstr(timeline, text), "no `%s` in:\n%s", text, timeline)
#define RAFT "algorithm: raft"
#define ETCD "system: etcd"

/* When this first happened to the node with this name's number, in seconds; -1: never. */
static double when(unsigned number, enum member_event event)
{
    const struct run_result *result = &r.record.result;
    for (uint32_t i = 0; i < result->member_event_count; i++)
        if (result->member_events[i].node + 1 == number && result->member_events[i].event == event)
            return (double) result->member_events[i].at / 1e9;
    return -1;
}

static const struct outage_row *last_outage(void)
{
    return &r.record.result.outages[r.record.result.outage_count - 1];
}

Test(members, a_new_server_of_raft_catches_up_before_it_votes_and_later_requests_wait)
{
    run(RAFT, 30, "{at: 20s, add_member: n4}, {at: 21s, remove_member: n2}");
    TOLD("adding n4 waits: the new member must catch up first\nremoving n2 waits: an earlier "
         "request");
    TOLD("removing n2 waits: an earlier change is not committed yet");
    TOLD("n2 is removed; n1, n3 and n4 vote");
    cr_expect_float_eq(when(4, MEMBER_EVENT_VOTER), 22.25, 0.25);
}

Test(members, a_request_waits_for_a_leader_that_has_committed_an_entry_of_its_term)
{
    run(RAFT, 30, "{at: 20s, crash: n1}, {at: 20s, remove_member: n1}");
    TOLD("there is no leader\nremoving n1 waits: the leader has not committed an entry of its own");
    TOLD("n1 is removed; n2 and n3 vote");
}

Test(members, a_change_of_an_isolated_leader_is_lost_and_undone)
{
    run(RAFT, 30,
        "{at: 20s, for: 3s, isolate: n1}, {at: 20s, remove_member: n2},"
        "{at: 25s, transfer: n1}, {at: 26s, crash: n3}");
    TOLD("removing n2 is lost: the next leader did not have it");
    cr_expect_lt(last_outage()->end, 26 * SECOND);
}

Test(members, senseless_requests_are_refused)
{
    run(RAFT, 30,
        "{at: 20s, add_member: n2}, {at: 20s, promote_member: n2}, {at: 20s, remove_member: n4},"
        "{at: 21s, isolate: n5}, {at: 21s, add_member: n5}, {at: 23s, remove_member: all}");
    TOLD("adding n2 is refused: it is already a member");
    TOLD("promoting n2 is refused: it is not a learner");
    TOLD("removing n4 is refused: it is not a member");
    TOLD("adding n5 is refused: it does not answer");
    TOLD("removing n3 is refused: it is the last voter");
}

Test(members, selectors_and_restarts_leave_spares_and_removed_nodes_alone)
{
    const struct run_result *result = run(
        RAFT, 30,
        "{at: 20s, remove_member: n1}, {at: 22s, restart: n4}, {at: 23s, clock_jump: all, by: 1s},"
        "{at: 24s, crash: majority}, {at: 25s, restart: crashed}");
    for (const struct fault_row *f = result->faults + 3; f < result->faults + 6; f++) {
        cr_assert_eq(f->target_count, 2);
        cr_expect_eq(result->fault_targets[f->target_begin], 1);
        cr_expect_eq(result->fault_targets[f->target_begin + 1], 2);
    }
    cr_expect_eq(last_outage()[-1].cause, OUTAGE_MEMBERS);
}

Test(members, etcd_adds_a_member_beside_a_dead_one_only_if_a_majority_remains)
{
    run(ETCD, 40,
        "{at: 20s, kill: n3}, {at: 21s, add_member: n4}, {at: 22s, remove_member: n2},"
        "{at: 23s, remove_member: n3}, {at: 24s, add_member: n3}, {at: 25s, add_member: n4}");
    TOLD("adding n4 is refused: too few voters");
    TOLD("removing n2 is refused: too few voters");
    TOLD("adding n3 is refused: a removed member cannot return");
    TOLD("n4 gets a vote; n1, n2 and n4 vote");
    const char *of_four
        = "{at: 20s, add_member: n4}, {at: 30s, kill: n3}, {at: 31s, add_member: n5}";
    run(ETCD, 40, of_four);
    TOLD("n5 gets a vote");
    run(ETCD " 3.4", 40, of_four);
    TOLD("adding n5 is refused: too few voters");
}

Test(members, etcd_has_one_learner_and_promotes_it_when_it_has_caught_up)
{
    run(ETCD, 30,
        "{at: 20s, add_member: n4, as: learner}, {at: 21s, promote_member: n4},"
        "{at: 21s, add_member: n5, as: learner}, {at: 25s, promote_member: learner}");
    TOLD("promoting n4 is refused: it has not caught up");
    TOLD("adding n5 is refused: the cluster has too many learners");
    char periods[256] = "";
    for (struct nonvoter p = {0}; nonvoter_next(&r.record, &p);)
        (void) snprintf(periods + strlen(periods), sizeof periods - strlen(periods),
                        "n%u %s %d-%d;", p.node + 1, p.status, (int) (p.begin / SECOND),
                        (int) (p.end / SECOND));
    cr_expect_str_eq(periods, "n4 spare 0-20;n4 learner 20-25;n5 spare 0-30;n6 spare 0-30;");
}

/* ---- Autopilot. The first four tests repeat recorded runs of real clusters, 20 s later. ----- */

/* The real rounds had another phase, so the times can differ by one round. A real Vault server
 * needed more than 3 s to start, so the tests add it when it joined. */
#define AS_RECORDED(number, event, seconds)                                                        \
    cr_expect_float_eq(when(number, MEMBER_EVENT_##event), (seconds) + 20, 10, "%s", timeline)

Test(members, a_consul_server_that_returns_has_no_vote_so_the_next_failure_is_fatal)
{
    run("system: consul 1.19", 210,
        "{at: 35.2s, for: 25.4s, kill: n2}, {at: 65.8s, for: 91.8s, kill: n1}");
    AS_RECORDED(2, REMOVED, 29.1);
    AS_RECORDED(2, LEARNER, 41.7);
    AS_RECORDED(2, VOTER, 159.0);
    cr_expect_gt(last_outage()->end - last_outage()->begin, 91800 * MILLISECOND);
}

Test(members, consul_survives_the_replacement_of_all_its_servers)
{
    run("system: consul 1.19", 232,
        "{at: 35.6s, kill: n2}, {at: 65.7s, add_member: n4}, {at: 100.8s, kill: n3},"
        "{at: 131s, add_member: n5}, {at: 166.2s, kill: n1}, {at: 196.5s, add_member: n6}");
    AS_RECORDED(2, REMOVED, 29.6);
    AS_RECORDED(4, VOTER, 59.5);
    AS_RECORDED(3, REMOVED, 89.7);
    AS_RECORDED(5, VOTER, 129.5);
    AS_RECORDED(1, REMOVED, 167.1);
    AS_RECORDED(6, VOTER, 197.2);
    TOLD("; n4, n5 and n6 vote");
}

Test(members, vault_keeps_dead_voters_and_fails_at_the_second_replacement)
{
    run("system: vault", 312,
        "{at: 35.4s, kill: n2}, {at: 69.2s, add_member: n4}, {at: 104.7s, for: 156.9s, kill: n3}");
    AS_RECORDED(4, VOTER, 59.7);
    cr_expect_lt(when(2, MEMBER_EVENT_REMOVED), 0);
    cr_expect_gt(last_outage()->end - last_outage()->begin, 156900 * MILLISECOND);
    cr_expect_not(last_outage()->open);
}

Test(members, vault_with_cleanup_survives_the_replacement_of_all_its_servers)
{
    run("system: vault\nvault: {cleanup_dead_servers: true, min_quorum: 3, "
        "dead_server_last_contact_threshold: 1m}",
        303,
        "{at: 35.5s, kill: n2}, {at: 69.7s, add_member: n4}, {at: 124.8s, kill: n3},"
        "{at: 158.5s, add_member: n5}, {at: 213.9s, kill: n1}, {at: 247.9s, add_member: n6}");
    AS_RECORDED(4, VOTER, 69.2);
    AS_RECORDED(2, REMOVED, 79.6);
    AS_RECORDED(5, VOTER, 149.3);
    AS_RECORDED(3, REMOVED, 169.6);
    AS_RECORDED(6, VOTER, 241.1);
    AS_RECORDED(1, REMOVED, 261.0);
    TOLD("; n4, n5 and n6 vote");
}

Test(members, autopilot_keeps_a_server_that_others_reach_or_that_min_quorum_needs)
{
    cr_expect_eq(
        run("system: consul", 60, "{at: 20s, block: {from: n2, to: n1}}")->member_event_count, 0);
    cr_expect_eq(run("system: consul\nconsul: {min_quorum: 3}", 60, "{at: 20s, kill: n2}")
                     ->member_event_count,
                 0);
    run("system: nomad", 80, "{at: 20s, kill: n2}");
    cr_expect_float_eq(when(2, MEMBER_EVENT_REMOVED), 65, 5);
}

Test(members, the_swarm_meets_every_answer_and_violates_no_invariant)
{
    uint32_t answers = 0, liveness = 0;
    for (unsigned seed = 1; seed <= 150; seed++) {
        char number[20];
        (void) snprintf(number, sizeof number, "%u", seed);
        if (r.scenario != NULL)
            running_close(&r);
        running_open_file(&r, "scenarios/swarm-members.yaml", NULL,
                          &(struct override){"seed", number}, 1);
        const struct run_result *result = running_run(&r, seed);
        running_assert_safe(&r);
        liveness += result->liveness_checks > 0;
        for (uint32_t i = 0; i < result->member_event_count; i++)
            answers |= 1u << result->member_events[i].answer;
    }
    cr_expect_eq(answers, (2u << MEMBER_ANSWER_GIVEN_UP) - 1, "%x", answers);
    cr_expect_gt(liveness, 30);
}
