/* Metrics if there are two leaders at once, if a run ends without a leader, and if the cluster has
 * regions. */
#include <criterion/criterion.h>
#include <string.h>

#include "sim/metrics.h"
#include "tests/unit/sim/toy.h"

#define MS MILLISECOND

static struct toy t;

/* ---- Split brain ----------------------------------------------------------------------------- */

Test(metrics, two_leaders_for_no_time_are_no_split_brain)
{
    toy_init(&t, 3);
    toy_fault(&t, "pause", 200 * MS, 400 * MS, 0);
    TOY_SCRIPT_OF(&t, TOY_FIRST_LEADER, {400 * MS, 1, TOY_STAND, 2, 0},
                  {410 * MS, 1, TOY_LEAD, 2, 0},
                  /* the paused node handles this when it resumes */
                  {500 * MS, 0, TOY_STEP_DOWN, 2, 0});
    toy_run(&t);
    cr_assert_eq(t.result->leaderships[0].end, 600 * MS);
    toy_near(toy_metric(&t, "leader_overlaps"), 0);
    toy_near(toy_metric(&t, "leader_overlap_time"), 0);
    toy_close(&t);
}

Test(metrics, each_time_of_two_leaders_is_an_event_of_its_own)
{
    toy_init(&t, 3);
    toy_fault(&t, "pause", 500 * MS, 100 * MS, 0);
    TOY_SCRIPT_OF(&t, TOY_FIRST_LEADER, {400 * MS, 1, TOY_STAND, 2, 0},
                  {410 * MS, 1, TOY_LEAD, 2, 0}, {650 * MS, 0, TOY_STEP_DOWN, 2, 0});
    toy_run(&t);
    toy_near(toy_metric(&t, "leader_overlaps"), 2);
    toy_near(toy_metric(&t, "leader_overlap_time"), 0.140);
    toy_close(&t);
}

/* ---- What the end leaves undecided ----------------------------------------------------------- */

Test(metrics, without_any_leader_all_times_are_undecided)
{
    static const char *const names[]
        = {"election_time.p99", "detection_time.max",    "downtime.p99", "failover_time.p99",
           "recovery_time",     "messages_per_election", "term_growth",  "agreement_time"};
    toy_init(&t, 3);
    TOY_SCRIPT_OF(&t, {400 * MS, 1, TOY_VOTE, 2, 0});
    toy_run(&t);
    for (unsigned i = 0; i < sizeof names / sizeof *names; i++)
        cr_assert(!toy_metric_value(&t, names[i])->defined
                      && toy_metric_value(&t, names[i])->unbounded,
                  "%s", names[i]);
    toy_near(toy_metric_value(&t, "startup_time")->lo, 1);
    cr_assert(toy_metric_value(&t, "startup_time")->unbounded);
    toy_close(&t);
}

Test(metrics, an_election_open_at_the_end_against_a_healthy_leader_leaves_failover_time_undecided)
{
    toy_init(&t, 3);
    TOY_SCRIPT_OF(&t, TOY_FIRST_LEADER, {500 * MS, 1, TOY_STAND, 2, 0},
                  {505 * MS, 0, TOY_STEP_DOWN, 2, 0});
    toy_run(&t);
    cr_assert_eq(t.result->elections[1].vacant, TIME_NONE);
    cr_assert(!toy_metric_value(&t, "failover_time.max")->defined
              && toy_metric_value(&t, "failover_time.max")->unbounded);
    toy_near(toy_metric_value(&t, "downtime.max")->lo, 0.495);
    cr_assert(toy_metric_value(&t, "downtime.max")->unbounded);
    toy_close(&t);
}

Test(metrics, earlier_failover_times_are_no_bound_if_the_run_ends_without_a_leader)
{
    toy_init(&t, 3);
    toy_fault(&t, "crash", 200 * MS, 0, 0);
    TOY_SCRIPT_OF(&t, TOY_FIRST_LEADER, {300 * MS, 1, TOY_STAND, 2, 0},
                  {310 * MS, 1, TOY_LEAD, 2, 0}, {320 * MS, 2, TOY_FOLLOW, 2, 1},
                  {500 * MS, 2, TOY_STAND, 3, 0}, {505 * MS, 1, TOY_STEP_DOWN, 3, 0});
    toy_run(&t);
    toy_near(toy_metric_value(&t, "failover_time.max")->lo, 0.110);
    cr_assert(toy_metric_value(&t, "failover_time.max")->unbounded);
    toy_near(toy_metric_value(&t, "downtime.max")->lo, 0.495);
    cr_assert_not(toy_metric_value(&t, "detection_time.max")->unbounded);
    toy_close(&t);
}

Test(metrics, if_a_leader_acts_at_the_end_unmeasured_times_are_left_out)
{
    toy_init(&t, 3);
    TOY_SCRIPT_OF(&t, TOY_FIRST_LEADER);
    toy_run(&t);
    cr_assert_not(toy_metric_value(&t, "downtime.max")->defined);
    cr_assert_not(toy_metric_value(&t, "downtime.max")->unbounded);
    toy_close(&t);
}

/* ---- Outages, and what other metrics say of them --------------------------------------------- */

Test(metrics, an_outage_without_a_candidate_bounds_the_unmeasured_times)
{
    toy_init(&t, 3);
    toy_fault(&t, "isolate", 200 * MS, 300 * MS, 0);
    TOY_SCRIPT_OF(&t, TOY_FIRST_LEADER);
    toy_run(&t);
    const struct metric_value *detection = toy_metric_value(&t, "detection_time.max");
    toy_near(toy_metric(&t, "downtime.max"), 0.3);
    toy_near(toy_metric(&t, "startup_time"), 0.110);
    cr_assert_not(detection->defined);
    cr_assert_not(detection->unbounded);
    toy_near(detection->hi, 0.3);
    toy_close(&t);
}

Test(metrics, a_candidacy_against_a_healthy_leader_is_spurious_and_an_election_only_if_it_deposes)
{
    toy_init(&t, 3);
    TOY_SCRIPT_OF(&t, TOY_FIRST_LEADER, {200 * MS, 1, TOY_STAND, 2, 0},
                  {220 * MS, 1, TOY_FOLLOW, 1, 0}, {300 * MS, 2, TOY_STAND, 2, 0},
                  {320 * MS, 2, TOY_STAND, 3, 0}, {321 * MS, 0, TOY_STEP_DOWN, 3, 0},
                  {400 * MS, 1, TOY_STAND, 4, 0}, {410 * MS, 1, TOY_LEAD, 4, 0},
                  {600 * MS, 2, TOY_TAKE_OVER, 5, 0}, {610 * MS, 2, TOY_FOLLOW, 4, 1});
    toy_run(&t);
    /* the candidacies at 200 ms and at 300 ms */
    toy_near(toy_metric(&t, "needless_candidacies"), 2);
    toy_near(toy_metric(&t, "spurious_elections"), 1);
    toy_close(&t);
}

Test(metrics, a_returning_node_that_deposes_the_leader_prolongs_the_recovery)
{
    toy_init(&t, 3);
    toy_fault(&t, "isolate", 200 * MS, 300 * MS, 2);
    TOY_SCRIPT_OF(&t, TOY_FIRST_LEADER, {300 * MS, 2, TOY_STAND, 2, 0},
                  {510 * MS, 0, TOY_STEP_DOWN, 2, 0}, {600 * MS, 1, TOY_STAND, 3, 0},
                  {650 * MS, 1, TOY_LEAD, 3, 0}, {660 * MS, 0, TOY_FOLLOW, 3, 1},
                  {670 * MS, 2, TOY_FOLLOW, 3, 1}, {800 * MS, 2, TOY_STAND, 4, 0},
                  {810 * MS, 1, TOY_STEP_DOWN, 4, 0}, {820 * MS, 2, TOY_LEAD, 4, 0});
    toy_run(&t);
    toy_near(toy_metric(&t, "recovery_time"), 0.160);
    toy_close(&t);
}

/* ---- Between regions ------------------------------------------------------------------------- */

Test(metrics, messages_between_regions_are_counted_apart)
{
    static const uint32_t two_regions[] = {0, 0, 1, NODE_NONE};
    toy_init(&t, 4);
    t.scenario.region_of = two_regions;
    t.scenario.region_count = 2;
    toy_run(&t); /* Only n2 pings a node of another region, n3. n4 is in no region. */
    toy_near(toy_metric(&t, "messages_between_regions"), toy_count(&t, RECORD_SENT, 1));
    toy_near(toy_metric(&t, "wide_area_messages_per_second"), toy_count(&t, RECORD_SENT, 1));
    cr_assert_gt(toy_count(&t, RECORD_SENT, 1), 50);
    toy_close(&t);
}

Test(metrics, without_two_regions_there_are_no_messages_between_them)
{
    toy_init(&t, 3);
    toy_run(&t);
    cr_assert_not(toy_metric_value(&t, "messages_between_regions")->defined);
    cr_assert_not(toy_metric_value(&t, "wide_area_messages_per_second")->defined);
    cr_assert_not(toy_metric_value(&t, "wide_area_messages_per_second")->unbounded);
    toy_close(&t);
}

/* ---- What `describe` says -------------------------------------------------------------------- */

Test(metrics, every_metric_has_a_definition_of_its_own)
{
    for (uint32_t i = 0; i < metric_count(); i++) {
        const struct metric_info *m = &metric_infos[i];
        size_t length = strlen(m->definition);
        cr_assert_gt(length, strlen(m->about), "%s", m->name);
        cr_assert_not_null(strstr(m->definition, ". "), "%s: one sentence", m->name);
        cr_assert_eq(m->definition[length - 1], '.', "%s", m->name);
        if (m->unit == UNIT_SECONDS)
            cr_assert_not_null(strstr(m->definition, "In seconds."), "%s: unit", m->name);
    }
}
