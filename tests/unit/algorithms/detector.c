/* How long a node waits, and whether it may become a candidate. All algorithms share these rules.
 * Most tests use only this module, and the last ones compare the options of all algorithms. */
#include <criterion/criterion.h>

#include "algorithms/shared/detector.h"
#include "tests/unit/algorithms/rig_node.h"

#define MS MILLISECOND
#define S SECOND

extern const struct algorithm raft_algorithm;

static const struct sim_range range = {150 * MS, 300 * MS};
static const struct detector_options plain = {
    .phi = {.threshold = 8, .window = 20, .min_standard_deviation = 10 * MS},
    .dynatune = {.safety_factor = 2, .arrival = UINT64_C(4290672329)}, /* 99.9 % */
    .breaker = {.window = 10 * S, .cool_down = 5 * S},
    .load = {.threshold = 800},
};

/* Node n1 of three, which has only this module and no algorithm. */
struct fixture {
    struct rig *rig;
    struct node *self;
    struct detector_options options;
    struct detector detector;
    sim_ns room[1000];
};

static struct fixture *begin(struct detector_options options)
{
    struct fixture *t = rig_zeroed(sizeof *t);
    t->rig = rig_create(&raft_algorithm, 3);
    t->self = rig_node(t->rig, 0);
    t->options = options;
    cr_assert_leq(detector_size(&t->options), sizeof t->room);
    detector_begin(&t->detector, &t->options, 100 * MS, t->room);
    return t;
}

static void end(struct fixture *t)
{
    rig_destroy(t->rig);
    free(t);
}

static struct detector_options with_phi(void)
{
    struct detector_options o = plain;
    o.timeouts = DETECTOR_PHI;
    return o;
}

/* The leader of term 1 sends thirty heartbeats, one every `interval`. */
static void beat(struct fixture *t, sim_ns interval)
{
    for (int i = 0; i < 30; i++) {
        rig_advance(t->rig, interval);
        detector_heard(&t->detector, t->self, 1, DETECTOR_HEARTBEAT);
    }
}

static sim_ns follower(struct fixture *t, node_id leader)
{
    return detector_draw(&t->detector, t->self, range, ROLE_FOLLOWER, leader);
}

static bool near(sim_ns value, sim_ns expected)
{
    return value > expected - MS && value < expected + MS;
}

/* ---- Plain ----------------------------------------------------------------------------------- */

Test(detector, without_options_it_needs_no_memory_and_waits_as_configured)
{
    struct fixture *t = begin(plain);
    cr_expect_eq(detector_size(&t->options), 0);
    beat(t, 50 * MS);
    for (int i = 0; i < 100; i++)
        detector_election(&t->detector, t->self);
    cr_expect_eq(detector_held_back(&t->detector, t->self), 0);
    cr_expect_eq(detector_silence(&t->detector, 2 * S), 2 * S);
    cr_expect_eq(detector_least(&t->detector, range), range.min);
    for (int i = 0; i < 100; i++) {
        sim_ns drawn = follower(t, 1);
        cr_assert(drawn >= range.min && drawn <= range.max);
    }
    end(t);
}

Test(detector, fixed_timeouts_are_the_least_of_the_range)
{
    struct detector_options o = plain;
    o.timeouts = DETECTOR_FIXED;
    struct fixture *t = begin(o);
    for (int i = 0; i < 10; i++) {
        cr_expect_eq(follower(t, 1), range.min);
        cr_expect_eq(detector_draw(&t->detector, t->self, range, ROLE_CANDIDATE, NODE_NONE),
                     range.min);
    }
    end(t);
}

/* ---- Phi accrual ----------------------------------------------------------------------------- */

/* The estimate is 100 ms + 5.226 times the smallest deviation. */
Test(detector, an_estimate_from_the_leaders_heartbeats_replaces_the_configured_timeout)
{
    struct fixture *t = begin(with_phi());
    beat(t, 100 * MS);
    cr_expect(near(detector_silence(&t->detector, 2 * S), 152 * MS));
    cr_expect(near(detector_least(&t->detector, range), 152 * MS));
    end(t);
}

Test(detector, a_list_of_two_words_switches_the_same_estimate_on)
{
    struct detector_options o = plain;
    o.estimated = 1;
    struct fixture *t = begin(o);
    beat(t, 100 * MS);
    cr_expect(near(detector_silence(&t->detector, 2 * S), 152 * MS));
    end(t);
}

Test(detector, threshold_deviation_and_pause_each_make_the_estimate_longer)
{
    struct detector_options longer[3] = {with_phi(), with_phi(), with_phi()};
    longer[0].phi.threshold = 12;
    longer[1].phi.min_standard_deviation = 20 * MS;
    longer[2].phi.acceptable_pause = 30 * MS;
    for (int i = 0; i < 3; i++) {
        struct fixture *t = begin(longer[i]);
        beat(t, 100 * MS);
        cr_expect_gt(detector_silence(&t->detector, 2 * S), 160 * MS, "%d", i);
        end(t);
    }
}

Test(detector, no_estimate_is_longer_than_ten_configured_timeouts)
{
    struct detector_options o = with_phi();
    o.phi.acceptable_pause = HOUR;
    struct fixture *t = begin(o);
    cr_expect_eq(detector_silence(&t->detector, 2 * S), 20 * S);
    cr_expect_eq(detector_least(&t->detector, range), 3 * S);
    cr_expect_eq(follower(t, 1), 3 * S);
    end(t);
}

Test(detector, no_estimate_is_shorter_than_the_timeout_that_a_lease_needs)
{
    struct fixture *t = begin(with_phi());
    t->detector.least = range.min;
    beat(t, 50 * MS);
    cr_expect_eq(detector_least(&t->detector, range), range.min);
    cr_expect_geq(follower(t, 1), range.min);
    end(t);
}

Test(detector, a_message_beside_the_rhythm_is_no_heartbeat)
{
    struct fixture *t = begin(with_phi());
    beat(t, 100 * MS);
    for (int i = 0; i < 50; i++)
        detector_heard(&t->detector, t->self, 1, DETECTOR_WORD);
    beat(t, 100 * MS);
    cr_expect(near(detector_silence(&t->detector, 2 * S), 152 * MS));
    end(t);
}

/* There is a heartbeat every 150 ms. Between them comes a message after which the next heartbeat is
 * due in 100 ms. */
Test(detector, a_message_that_restarts_the_rhythm_ends_no_interval_but_begins_one)
{
    struct fixture *t = begin(with_phi());
    for (int i = 0; i < 30; i++) {
        rig_advance(t->rig, 50 * MS);
        detector_heard(&t->detector, t->self, 1, DETECTOR_RESTART);
        rig_advance(t->rig, 100 * MS);
        detector_heard(&t->detector, t->self, 1, DETECTOR_HEARTBEAT);
    }
    cr_expect(near(detector_silence(&t->detector, 2 * S), 152 * MS));
    end(t);
}

/* As before the first heartbeat, the estimate is 100 ms + 5.226 times a quarter of that. */
Test(detector, another_leader_or_another_connection_is_measured_anew)
{
    struct fixture *t = begin(with_phi());
    sim_ns first = detector_silence(&t->detector, 2 * S);
    cr_expect(near(first, 231 * MS));
    beat(t, 100 * MS);
    detector_heard(&t->detector, t->self, 2, DETECTOR_HEARTBEAT);
    cr_expect_eq(detector_silence(&t->detector, 2 * S), first);
    beat(t, 100 * MS);
    detector_forget(&t->detector);
    cr_expect_eq(detector_silence(&t->detector, 2 * S), first);
    end(t);
}

Test(detector, another_rhythm_is_measured_anew_and_the_same_one_is_not)
{
    struct fixture *t = begin(with_phi());
    beat(t, 100 * MS);
    detector_expect(&t->detector, 100 * MS);
    cr_expect(near(detector_silence(&t->detector, 2 * S), 152 * MS));
    detector_expect(&t->detector, 200 * MS);
    cr_expect(near(detector_silence(&t->detector, 2 * S), 461 * MS));
    end(t);
}

/* The configured range ends at twice its minimum. So the range around an estimate of 102 ms ends at
 * twice the estimate. */
Test(detector, a_follower_draws_from_the_estimate_on_where_it_knows_its_leader)
{
    struct fixture *t = begin(with_phi());
    beat(t, 50 * MS);
    sim_ns least = S, most = 0;
    for (int i = 0; i < 500; i++) {
        sim_ns drawn = follower(t, 1);
        least = drawn < least ? drawn : least;
        most = drawn > most ? drawn : most;
        cr_assert_geq(follower(t, NODE_NONE), range.min);
    }
    cr_expect(least >= 102 * MS && least < 104 * MS, "%lld", (long long) least);
    cr_expect(most > 200 * MS && most <= 205 * MS, "%lld", (long long) most);
    end(t);
}

/* ---- Dynatune -------------------------------------------------------------------------------- */

Test(detector, dynatune_tunes_timeout_and_heartbeats_until_an_election_timeout)
{
    struct detector_options o = plain;
    o.timeouts = DETECTOR_DYNATUNE;
    struct fixture *t = begin(o);
    sim_ns interval = 0;
    cr_expect_eq(detector_least(&t->detector, range), range.min);
    detector_heard(&t->detector, t->self, 1, DETECTOR_WORD);
    for (uint32_t number = 1; number <= 20; number++)
        interval = detector_tune(&t->detector, number, 40 * MS);
    cr_expect_eq(interval, 20 * MS);
    cr_expect_eq(detector_least(&t->detector, range), 40 * MS);
    cr_expect_eq(detector_held_back(&t->detector, t->self), 0);
    cr_expect_eq(detector_least(&t->detector, range), range.min);
    end(t);
}

Test(detector, a_node_without_dynatune_asks_for_no_rhythm)
{
    struct fixture *t = begin(with_phi());
    cr_expect_eq(detector_tune(&t->detector, 1, 40 * MS), 0);
    end(t);
}

/* ---- Circuit breaker ------------------------------------------------------------------------- */

/* circuit_breaker.c tests the rules of the breaker itself. */
Test(detector, after_too_many_elections_a_node_is_held_back_until_there_is_a_leader)
{
    struct detector_options o = plain;
    o.breaker.elections = 3;
    struct fixture *t = begin(o);
    for (int i = 0; i < 3; i++) {
        cr_expect_eq(detector_held_back(&t->detector, t->self), 0);
        detector_election(&t->detector, t->self);
    }
    cr_expect_eq(detector_held_back(&t->detector, t->self), 5 * S);
    rig_advance(t->rig, 6 * S);
    detector_leader(&t->detector, t->self);
    detector_election(&t->detector, t->self);
    cr_expect_eq(detector_held_back(&t->detector, t->self), 0);
    end(t);
}

/* ---- Priorities and load --------------------------------------------------------------------- */

static struct fixture *with_priorities(int32_t n1, int32_t n2, int32_t n3)
{
    struct detector_options o = plain;
    o.priority_timeouts = true;
    struct fixture *t = begin(o);
    const int32_t priorities[] = {n1, n2, n3};
    for (node_id id = 0; id < 3; id++)
        rig_set_priority(t->rig, id, priorities[id]);
    for (node_id id = 0; id < 3; id++)
        detector_compete(&t->detector, t->self, id);
    return t;
}

Test(detector, nodes_of_higher_priority_draw_from_earlier_parts_of_the_range)
{
    static const struct {
        int32_t n1, n2, n3;
        sim_ns least, most;
    } table[] = {{3, 2, 1, 150, 200},
                 {2, 3, 1, 200, 250},
                 {1, 3, 2, 250, 300},
                 {1, 1, 2, 200, 300},
                 {5, 5, 5, 150, 300}};
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        struct fixture *t = with_priorities(table[i].n1, table[i].n2, table[i].n3);
        sim_ns least = S, most = 0;
        for (int k = 0; k < 500; k++) {
            sim_ns drawn = follower(t, 1);
            least = drawn < least ? drawn : least;
            most = drawn > most ? drawn : most;
        }
        cr_expect(least >= table[i].least * MS && least < (table[i].least + 5) * MS, "%zu", i);
        cr_expect(most <= table[i].most * MS && most > (table[i].most - 5) * MS, "%zu", i);
        end(t);
    }
}

Test(detector, a_busy_follower_waits_longer_by_its_load_but_at_most_twice_as_long)
{
    static const struct {
        uint32_t load;
        sim_ns wait;
    } table[] = {{0, 150}, {799, 150}, {800, 270}, {1000, 300}, {5000, 300}};
    struct detector_options o = plain;
    o.load.aware = true;
    struct fixture *t = begin(o);
    t->rig->draw_least = true;
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        rig_set_load(t->rig, 0, table[i].load);
        cr_expect_eq(follower(t, 1), table[i].wait * MS, "%u", table[i].load);
    }
    end(t);
}

/* Priority and load do not matter for a candidate, so that candidates of the same time separate by
 * chance. */
Test(detector, a_candidate_draws_from_the_range_as_it_is)
{
    struct fixture *t = with_priorities(3, 2, 1);
    t->options.load.aware = true;
    rig_set_load(t->rig, 0, 1000);
    sim_ns most = 0;
    for (int i = 0; i < 500; i++) {
        sim_ns drawn = detector_draw(&t->detector, t->self, range, ROLE_CANDIDATE, NODE_NONE);
        most = drawn > most ? drawn : most;
    }
    cr_expect(most > 290 * MS && most <= 300 * MS, "%lld", (long long) most);
    end(t);
}

/* ---- In every algorithm ---------------------------------------------------------------------- */

static bool offers(const struct algorithm *a, const char *name)
{
    for (uint32_t i = 0; i < a->option_count; i++)
        if (strcmp(a->options[i].name, name) == 0)
            return true;
    return false;
}

Test(detector, every_algorithm_refuses_options_without_sense_and_names_them)
{
    static const char *const wrong[][2] = {
        {"phi_threshold", "0"},   {"phi_threshold", "101"},     {"window", "1"},
        {"window", "10001"},      {"breaker_elections", "101"}, {"min_standard_deviation", "0ms"},
        {"breaker_window", "0s"}, {"breaker_cool_down", "0s"}};
    unsigned refused = 0;
    for (size_t a = 0; algorithms[a] != NULL; a++)
        for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
            if (!offers(algorithms[a], wrong[i][0]))
                continue;
            struct rig *b = rig_create(algorithms[a], 3);
            const char *option = NULL;
            if (offers(algorithms[a], "breaker_elections"))
                rig_set(b, "breaker_elections", "3");
            rig_set(b, wrong[i][0], wrong[i][1]);
            cr_expect_not_null(algorithms[a]->check(rig_config(b, 0), 3, &option));
            cr_expect_str_eq(option, wrong[i][0], "%s", algorithms[a]->name);
            rig_destroy(b);
            refused++;
        }
    cr_expect_gt(refused, 60);
}

Test(detector, every_algorithm_guarantees_a_leader_later_with_adaptive_timeouts_or_a_breaker)
{
    static const char *const later[][2] = {{"phi_threshold", NULL}, {"breaker_elections", "3"}};
    unsigned compared = 0;
    for (size_t a = 0; algorithms[a] != NULL; a++)
        for (size_t i = 0; i < sizeof later / sizeof *later; i++) {
            const struct algorithm *of = algorithms[a];
            /* ZooKeeper's follower never waits for longer than sync_limit. */
            if (!offers(of, later[i][0]) || strcmp(of->name, "fast_leader_election") == 0)
                continue;
            struct rig *b = rig_create(of, 3);
            sim_ns before = of->liveness_bound(rig_config(b, 0), 3);
            if (later[i][1] == NULL)
                rig_set(b, "timeouts", "phi_accrual");
            else
                rig_set(b, later[i][0], later[i][1]);
            cr_expect_gt(of->liveness_bound(rig_config(b, 0), 3), before, "%s: %s", of->name,
                         later[i][0]);
            rig_destroy(b);
            compared++;
        }
    cr_expect_gt(compared, 15);
}
