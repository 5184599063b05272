/* The metrics elected_without_quorum and stuck_without_leader. */
#include <criterion/criterion.h>

#include "scenarios/language/read/catalog.h"
#include "tests/unit/scenarios/running.h"

static struct running r;

static double metric_of(const char *name, const char *yaml)
{
    running_open(&r, yaml, NULL, 0);
    running_run(&r, 1);
    const double value = running_metric(&r, name);
    running_close(&r);
    return value;
}

/* ---- elected_without_quorum ------------------------------------------------------------------ */

/* n1 declares that it needs a majority, but leads after 10 s whatever happens. */
static size_t state_size(const void *, unsigned)
{
    return sizeof(struct node_view);
}

static void on_start(void *state, struct node *self, const void *, const void *)
{
    *(struct node_view *) state = (struct node_view){.leader = NODE_NONE, .voted_for = NODE_NONE};
    if (node_self(self) == 0)
        node_set_timer(self, 0, 10 * SECOND);
}

static void on_timer(void *state, struct node *self, unsigned)
{
    *(struct node_view *) state
        = (struct node_view){.role = ROLE_LEADER, .leader = 0, .voted_for = NODE_NONE, .term = 1};
    node_lead(self, 1);
}

static struct node_view view(const void *state)
{
    return *(const struct node_view *) state;
}

static const struct algorithm usurper = {.name = "usurper",
                                         .timers = (const char *const[]){"lead"},
                                         .timer_count = 1,
                                         .state_size = state_size,
                                         .on_start = on_start,
                                         .on_timer = on_timer,
                                         .view = view};

static void add_usurper(void)
{
    cr_assert_eq(catalog_add(&usurper), CATALOG_ADDED);
}

#define WINS(faults)                                                                               \
    metric_of("elected_without_quorum",                                                            \
              "duration: 30s\ncluster: {nodes: 4}\nalgorithm: usurper\nfaults: [" faults "]")

Test(role_checks, a_win_without_a_path_from_a_majority_counts, .init = add_usurper)
{
    cr_expect_eq(WINS(""), 0);
    cr_expect_eq(WINS("{at: 0s, partition: [[n1, n2], [n3, n4]]}"), 1);
    cr_expect_eq(WINS("{at: 5s, isolate: n1, direction: in}"), 1);
    cr_expect_eq(WINS("{at: 5s, crash: [n2, n3]}"), 1);
}

Test(role_checks, a_win_does_not_count_if_votes_can_have_arrived, .init = add_usurper)
{
    cr_expect_eq(WINS("{at: 8s, isolate: n1}"), 0);
    cr_expect_eq(WINS("{at: 8s, crash: [n2, n3]}"), 0);
    cr_expect_eq(WINS("{at: 5s, isolate: n1, direction: out}"), 0);
    cr_expect_eq(WINS("{at: 5s, block: {from: [n3, n4], to: n1}}"), 0, "n2 can relay");
}

Test(role_checks, a_win_does_not_count_if_late_votes_can_have_arrived, .init = add_usurper)
{
    cr_expect_eq(WINS("{at: 1s, for: 8s, hold: {from: all, to: n1}}, {at: 5s, isolate: n1}"), 0);
    cr_expect_eq(WINS("{at: 1s, for: 8s, pause: n1}, {at: 5s, isolate: n1}"), 0);
    cr_expect_eq(WINS("{at: 1s, for: 1s, pause: n1}, {at: 5s, isolate: n1}"), 1);
}

/* ---- stuck_without_leader -------------------------------------------------------------------- */

#define STUCK(options, faults)                                                                     \
    metric_of("stuck_without_leader", "duration: 40s\ncluster: {nodes: 3}\nalgorithm: raft\n"      \
                                      "raft: {" options "}\nfaults: [" faults "]")
#define DEAF_LEADER "{at: 2s, isolate: leader, direction: in}"

Test(role_checks, a_leader_that_cannot_receive_keeps_raft_stuck_without_check_quorum)
{
    cr_expect_eq(STUCK("check_quorum: false", DEAF_LEADER), 1);
    cr_expect_eq(STUCK("check_quorum: true", DEAF_LEADER), 0);
}

Test(role_checks, faults_that_spare_the_quorum_do_not_restart_the_time)
{
    cr_expect_eq(STUCK("check_quorum: false", DEAF_LEADER ", {every: 1s, for: 1ms, pause: leader}"),
                 1);
    cr_expect_eq(STUCK("check_quorum: false", DEAF_LEADER ", {at: 20s, for: 1ms, pause: follower}"),
                 0);
}

Test(role_checks, an_outage_without_a_healthy_quorum_is_not_stuck)
{
    cr_expect_eq(STUCK("", "{at: 2s, crash: majority}"), 0);
    cr_expect_eq(STUCK("", "{at: 2s, for: 35s, crash: majority}"), 0);
    cr_expect_eq(STUCK("", "{at: 2s, isolate: all}"), 0);
    cr_expect_eq(STUCK("", "{at: 0s, disk_stall: all}"), 0);
    cr_expect_eq(STUCK("", "{at: 0s, loss: 99%}"), 0);
    cr_expect_eq(STUCK("", "{at: 0s, block: {from: all, to: all, only: RequestVote}}"), 0);
}
