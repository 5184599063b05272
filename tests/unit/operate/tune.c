#include <criterion/criterion.h>
#include <math.h>
#include <string.h>

#include "analysis/operate/advice/tolerance.h"
#include "analysis/operate/advice/year.h"
#include "analysis/settings/value_ranges.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/systems/translation.h"

struct opened {
    struct document *document;
    struct scenario *scenario;
    struct value_ranges ranges;
    struct arena arena;
};

static void open_space_of(struct opened *o, const char *kind, const char *algorithm,
                          const char *const *limits, unsigned limit_count)
{
    static char text[256];
    struct diagnostics wrong = {0};
    struct failure failure = {0};
    (void) snprintf(text, sizeof text, "{duration: 1m, cluster: {nodes: 5}, %s: %s}", kind,
                    algorithm);
    o->arena = (struct arena){0};
    o->document = document_open(&(struct source){"-", text, strlen(text)}, &wrong);
    cr_assert_not_null(o->document);
    o->scenario = document_scenario(o->document, NULL, NULL, 0, NULL, &wrong);
    cr_assert_not_null(o->scenario, "%s", algorithm);
    cr_assert(value_ranges_open(&o->ranges, o->scenario, limits, limit_count, &failure), "%s: %s",
              algorithm, failure_text(&failure));
}

static void open_space(struct opened *o, const char *algorithm, const char *const *limits,
                       unsigned limit_count)
{
    open_space_of(o, "algorithm", algorithm, limits, limit_count);
}

static void close_space(struct opened *o)
{
    arena_free(&o->arena);
    scenario_free(o->scenario);
    document_free(o->document);
}

/* The value of a key if the main timeout has this size; NULL if the key stays as it is. */
static const char *value(struct opened *o, sim_ns timeout, const char *key)
{
    const struct fix r
        = value_range_fix(&o->ranges, o->ranges.all, (double) timeout, false, &o->arena);
    return fix_changes_value(&r.changes, key);
}

static bool allows(const struct opened *o, const char *key, const char *text)
{
    struct diagnostics wrong = {0};
    struct scenario *s = scenario_changed(o->scenario, &(struct override){key, text}, 1, &wrong);
    cr_assert_not_null(s, "%s=%s", key, text);
    const bool is_allowed = value_ranges_allow(&o->ranges, s);
    scenario_free(s);
    diagnostics_clear(&wrong);
    return is_allowed;
}

Test(tune, every_algorithm_that_names_settings_can_be_tuned)
{
    unsigned tunable = 0;
    for (const struct algorithm *const *a = catalog(); *a != NULL; a++) {
        struct opened o;
        if ((*a)->tunable == NULL)
            continue;
        open_space(&o, (*a)->name, NULL, 0);
        cr_expect_gt(o.ranges.count, 0, "%s", (*a)->name);
        close_space(&o);
        tunable++;
    }
    cr_expect_geq(tunable, 14);
}

Test(tune, every_system_has_settings_to_tune_and_says_how_people_change_them)
{
    for (size_t i = 0; shipped_systems[i] != NULL; i += 2) {
        struct opened o;
        open_space_of(&o, "system", shipped_systems[i], NULL, 0);
        cr_expect_gt(o.ranges.count, 0, "%s", shipped_systems[i]);
        const struct yaml *file = scenario_translation(o.scenario)->system->file;
        const struct yaml *change = yaml_find(file, "change", NULL);
        cr_expect_not_null(yaml_find(change, "where", NULL), "%s", shipped_systems[i]);
        cr_expect_not_null(yaml_find(change, "each", NULL), "%s", shipped_systems[i]);
        cr_expect_not_null(yaml_find(change, "meanwhile", NULL), "%s", shipped_systems[i]);
        close_space(&o);
    }
}

Test(tune, the_values_of_a_system_are_whole_numbers_that_people_type)
{
    for (size_t i = 0; shipped_systems[i] != NULL; i += 2) {
        struct opened o;
        double values[RANGE_VALUES_MAX];
        open_space_of(&o, "system", shipped_systems[i], NULL, 0);
        const struct value_range *timeout = o.ranges.all;
        const unsigned count = value_range_list(timeout, timeout->low, timeout->high, values);
        cr_expect_gt(count, 1, "%s", shipped_systems[i]);
        for (unsigned k = 0; k < count; k++) {
            const struct phrase text = value_range_text(timeout, values[k]);
            cr_expect_null(strchr(text.text, '.'), "%s: %s", shipped_systems[i], text.text);
        }
        close_space(&o);
    }
}

Test(tune, limits_of_a_system_can_do_without_units)
{
    static const char *const limits[] = {"etcd.election-timeout=600..2s"};
    struct opened o;
    open_space_of(&o, "system", "etcd", limits, 1);
    cr_expect(allows(&o, "etcd.election-timeout", "1400"));
    cr_expect_not(allows(&o, "etcd.election-timeout", "4000"));
    cr_expect_not(allows(&o, "etcd.election-timeout", "500"));
    close_space(&o);
}

Test(tune, a_heartbeat_follows_a_shorter_timeout_but_not_a_longer_one)
{
    struct opened o;
    open_space(&o, "raft", NULL, 0);
    cr_expect_str_eq(value(&o, 600 * MILLISECOND, "raft.election_timeout"), "600ms..1.2s");
    cr_expect_null(value(&o, 600 * MILLISECOND, "raft.heartbeat_interval"));
    cr_expect_not_null(value(&o, 70 * MILLISECOND, "raft.heartbeat_interval"));
    close_space(&o);
}

Test(tune, limits_leave_out_what_is_beyond_them)
{
    static const char *const limits[] = {"raft.election_timeout=200ms..1s"};
    struct opened o;
    open_space(&o, "raft", limits, 1);
    cr_expect(allows(&o, "raft.election_timeout", "210ms..420ms"));
    cr_expect_not(allows(&o, "raft.election_timeout", "100ms..200ms"));
    cr_expect_not(allows(&o, "raft.election_timeout", "2s..4s"));
    close_space(&o);
}

/* The rule of three: without an event in a time T, the rate is below 3 / T with 95 % confidence. */
Test(tune, ten_quiet_days_mean_fewer_than_nine_deposed_leaders_a_month)
{
    struct year c = {.quiet_seconds = 10 * 86400.0};
    cr_expect_float_eq(year_deposed_per_month(&c), 8.987, 0.001);
    c.deposed = 1;
    cr_expect_float_eq(year_deposed_per_month(&c), 3 * 4.744, 0.001);
}

static void open_rig(struct opened *o, struct testbed *testbed, const char *system)
{
    open_space_of(o, "system", system, NULL, 0);
    static struct budget budget;
    budget = budget_of(o->scenario, 100 * DAY);
    cr_assert(testbed_open(testbed, o->scenario, 1, &budget, &(struct failure){0}));
}

/* A backup waits 3 + 156/256 s after the last advertisement, which can be 1 s old. A paused master
 * advertises as soon as it runs again, but after a cut it waits for its timer. */
Test(tune, a_cluster_tolerates_what_its_timers_allow_at_their_worst_phase)
{
    struct opened o;
    struct testbed testbed;
    struct tolerance r;
    open_rig(&o, &testbed, "keepalived");
    cr_assert(tolerance_measure(&testbed, 256, &r, &(struct failure){0}));
    cr_expect_float_eq(r.seconds[STALL_PAUSE], 2.6, 0.01);
    cr_expect_float_eq(r.seconds[STALL_PARTITION], 2, 0.01);
    cr_expect(isinf(r.seconds[STALL_DISK]));
    cr_expect_eq(tolerance_weakest(&r), STALL_PARTITION);
    testbed_close(&testbed);
    close_space(&o);
}

static double longest_cut(const char *sync_limit, const char *writes)
{
    const struct override settings[] = {{"zookeeper.tickTime", "500"},
                                        {"zookeeper.syncLimit", sync_limit},
                                        {"workload.interval", writes}};
    struct opened o;
    struct testbed testbed;
    double seconds;
    open_space_of(&o, "system", "zookeeper", NULL, 0);
    struct diagnostics wrong = {0};
    struct scenario *s = scenario_changed(o.scenario, settings, 3, &wrong);
    cr_assert_not_null(s);
    static struct budget budget;
    budget = budget_of(s, 100 * DAY);
    cr_assert(testbed_open(&testbed, s, 1, &budget, &(struct failure){0}));
    cr_assert(tolerance_longest(&testbed, testbed.stalls[STALL_PARTITION], 16, &seconds,
                                &(struct failure){0}));
    testbed_close(&testbed);
    scenario_free(s);
    diagnostics_clear(&wrong);
    close_space(&o);
    return seconds;
}

/* With a timeout of 6.5 s, real cuts of 4 s deposed the leader, and cuts of 3 s did not. */
Test(tune, the_limit_for_cuts_does_not_depend_on_the_rate_of_writes)
{
    const double idle = longest_cut("13", "0s");
    cr_expect(idle >= 3 && idle < 4, "%g s", idle);
    cr_expect_eq(longest_cut("13", "100ms"), idle);
}

/* After a cut of 4 s, TCP repeats within 6.9 s, and within 7.7 s if it is a tenth late. */
Test(tune, the_limit_for_cuts_holds_if_tcp_repeats_a_tenth_later)
{
    cr_expect_lt(longest_cut("15", "0s"), 4);
    cr_expect_gt(longest_cut("17", "0s"), 6);
}

Test(tune, a_disk_stall_meets_writes_although_the_scenario_has_no_workload)
{
    struct opened o;
    struct testbed testbed;
    double seconds;
    open_rig(&o, &testbed, "etcd");
    cr_assert(tolerance_longest(&testbed, testbed.stalls[STALL_DISK], 32, &seconds,
                                &(struct failure){0}));
    cr_expect_float_eq(seconds, 1, 0.2);
    testbed_close(&testbed);
    close_space(&o);
}

Test(tune, a_year_has_the_failures_but_not_the_faults_of_the_scenario)
{
    struct opened o;
    struct testbed testbed;
    struct year year = {0};
    static const struct crash unknown;
    open_rig(&o, &testbed, "etcd, faults: [{every: 1d, for: 5s, pause: leader}]");
    cr_assert(year_measure(&year, &testbed,
                           &(struct year_request){12, 16, .shares = 1, .crash = &unknown},
                           &(struct failure){0}));
    cr_expect_float_eq(year.changes, 12, 0.01);
    year_free(&year);
    testbed_close(&testbed);
    close_space(&o);
}
