/* Rates and error budgets as people write them, and the hints for names that are no metrics. */
#include "scenarios/language/expression/rates.h"

#include <criterion/criterion.h>
#include <math.h>
#include <string.h>

#include "scenarios/language/expression/metric_hint.h"
#include "scenarios/language/expression/objective.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

static struct expression *parse(const char *text, struct diagnostics *d)
{
    return expression_parse(text, strlen(text), "--for", 1, 1, text, strlen(text), d);
}

/* False: the objective is refused, and *d says why. */
static bool bound_of(const char *text, struct objective_bound *bound, struct diagnostics *d)
{
    struct arena arena = {0};
    const struct source source = {"-", text, strlen(text)};
    const struct objective_term *t
        = objective_parse(&arena, yaml_read(&arena, &source, 0, d), false, d);
    if (t != NULL)
        *bound = t->bound;
    arena_free(&arena);
    return t != NULL;
}

Test(rates, an_objective_takes_any_duration_or_unit_as_its_period)
{
    static const struct {
        const char *text;
        double limit, per;
    } table[] = {{"elections < 1/d", 1, 86400},
                 {"elections < 1/day", 1, 86400},
                 {"elections < 1 / Day", 1, 86400},
                 {"elections < 1 per day", 1, 86400},
                 {"elections < 1/24h", 1, 86400},
                 {"elections < 3 per 2 weeks", 3, 14 * 86400},
                 {"elections < 2/hour", 2, 3600},
                 {"elections < 0.5/min", 0.5, 60},
                 {"elections < 4/1m30s", 4, 90},
                 {"elections < 12/year", 12, 365 * 86400},
                 {"elections_per_hour < 2/s", 2, 1},
                 {"messages_per_second < 600/min", 10, 0},
                 {"downtime.total < 5m/30d", 300, 30 * 86400},
                 {"1m30s / week > lost_time", 90, 7 * 86400},
                 {"write_outage.total < 5 min per month", 300, 30 * 86400},
                 {"downtime.total < 5m", 300, 0}};
    for (size_t i = 0; i < COUNT(table); i++) {
        struct diagnostics d = {0};
        struct objective_bound bound;
        cr_assert(bound_of(table[i].text, &bound, &d), "%s", table[i].text);
        cr_expect(fabs(bound.limit / table[i].limit - 1) < 1e-12, "%s", table[i].text);
        cr_expect_eq(bound.per, table[i].per, "%s", table[i].text);
    }
}

Test(rates, an_objective_refuses_a_period_that_makes_no_sense)
{
    static const char *const table[][2]
        = {{"downtime.p99 < 5m/30d", "only a sum of times has an error budget"},
           {"downtime.total < 5m/1m", "shorter than its period"},
           {"downtime.total > 0/day", "a time has no rate"},
           {"downtime.total < 1/day", "cannot be compared"},
           {"elections < 5m/30d", "cannot be compared"},
           {"availability > 5m/30d", "cannot be compared"},
           {"elections < 1/0s", "one metric and one number"},
           {"elections < 1 per run", "`per` needs"}};
    for (size_t i = 0; i < COUNT(table); i++) {
        struct diagnostics d = {0};
        struct objective_bound bound;
        cr_assert_not(bound_of(table[i][0], &bound, &d), "%s", table[i][0]);
        cr_expect_not_null(strstr(d.items[0].message, table[i][1]), "%s", d.items[0].message);
        diagnostics_clear(&d);
    }
}

Test(rates, elsewhere_a_slash_between_two_values_divides)
{
    static const char *const true_ones[]
        = {"1m/30s == 2", "10/2s == 5",  "1/24h == 1/86400", "8/2/s == 4",    "1/day == 1/d",
           "48/day == 2", "1/min == 60", "1 per 24h == 1/d", "1/s == 3600/h", "1 year == 365d"};
    for (size_t i = 0; i < COUNT(true_ones); i++) {
        struct diagnostics d = {0};
        struct expression *e = parse(true_ones[i], &d);
        cr_assert_not_null(e, "%s", true_ones[i]);
        cr_expect_eq(expression_evaluate(e, NULL), TRUTH_TRUE, "%s", true_ones[i]);
        expression_free(e);
    }
    struct diagnostics d = {0};
    cr_assert_null(parse("downtime.total < 5m/day", &d));
    cr_expect_str_eq(d.items[0].message, "only `objectives:` can have an error budget");
    diagnostics_clear(&d);
}

static void expect_true(const char *text)
{
    struct diagnostics d = {0};
    struct expression *e = parse(text, &d);
    cr_assert_not_null(e, "%s", text);
    cr_expect_eq(expression_evaluate(e, NULL), TRUTH_TRUE, "%s", text);
    expression_free(e);
}

Test(rates, a_product_of_hours_and_seconds_gets_the_unit_of_the_other_side)
{
    expect_true("1/h * 30m == 50%");
    expect_true("50% == 30m * 1/h");
    expect_true("10/h * 2h == 2/s * 10s");
    expect_true("20 / (10/h) == 2h");
    expect_true("1 / (2m * 50%) == 60/h");
    expect_true("100% - 1/h * 15m == 75%");
    expect_true("-(1/h * 30m) == -50%");
    expect_true("10/h * 50% == 5/h");
    expect_true("10/h * 2s == 20s / 1h");
}

Test(rates, a_product_of_hours_and_seconds_is_refused_beside_a_number_without_a_unit)
{
    static const char *const unclear[]
        = {"elections_per_hour * 1h < 5", "100 < elections_per_hour * 3600s",
           "1 - elections_per_hour * 2s > 99%", "elections_per_hour / messages_per_second > 2 * 3"};
    for (size_t i = 0; i < COUNT(unclear); i++) {
        struct diagnostics d = {0};
        cr_expect_null(parse(unclear[i], &d), "%s", unclear[i]);
        cr_expect_eq(d.count, 1, "%s", unclear[i]);
        diagnostics_clear(&d);
    }
    expect_true("10/h * 2s > 0");
    expect_true("10/h * 50% == 5");
    expect_true("10/s * 2s == 20");
}

Test(rates, a_comparison_that_3600_converts_is_not_converted_again)
{
    expect_true("60/h * 30s / 3600 == 50%");
    expect_true("(30/h * 30s + 60/h * 15s) / 3600 == 50%");
    expect_true("60/h * 30s == 50% * 3600");
    expect_true("3600 / (6/h) == 10m");
    expect_true("60/h * 30s / 3600 == 50% and 60/h * 30s == 50%");
    expect_true("60/h * 30s / 3600s == 0.5/h");
}

Test(rates, a_3600_that_goes_against_the_conversion_is_an_ordinary_number)
{
    expect_true("5/h * 3600 * 1s == 5/s * 1s");
    expect_true("5/s * 1s == 60 * 60 * 1s * 5/h");
    expect_true("5 / (3600 * 1s) == 5/h");
    expect_true("1s / (1/h) / 3600 == 1s * 1s");
    expect_true("1/h * 30m + 1800s / 1s / 3600 == 100%");
    expect_true("5/h * (3600 * 1s) / 3600 == 5/s * 1s");
}

Test(rates, the_reported_value_of_a_rate_times_a_time_is_a_count)
{
    struct diagnostics d = {0};
    struct expression *e = parse("10/h * 2h < 30/h * 1h", &d);
    double value = 0;
    cr_assert_not_null(e);
    cr_expect_eq(expression_evaluate(e, NULL), TRUTH_TRUE);
    cr_expect(expression_value(e, NULL, &value));
    cr_expect_eq(value, 20);
    expression_free(e);
}

Test(rates, a_time_has_the_same_value_in_every_notation)
{
    expect_true("1000000000ns == 1s");
    expect_true("1s118ms == 1118ms");
    expect_true("12.123456789s == 12123456789ns");
    expect_true("0.1m == 6s");
}

Test(rates, a_quotient_gets_a_note_only_where_it_looks_like_a_rate_and_is_none)
{
    static const struct {
        const char *text;
        bool misleads;
    } table[] = {{"downtime.total < 5m/30d", true},
                 {"storms == 0 and not 1/24h < elections_per_hour", true},
                 {"elections < 1/24h", true},
                 {"messages_per_second < 100/2s", false},
                 {"availability > 1 - 5m/30d", false},
                 {"downtime.total < 5m/30", false}};
    for (size_t i = 0; i < COUNT(table); i++) {
        struct diagnostics d = {0};
        struct expression *e = parse(table[i].text, &d);
        cr_assert_not_null(e, "%s", table[i].text);
        cr_expect_eq(expression_quotient_note(e) != NULL, table[i].misleads, "%s", table[i].text);
        expression_free(e);
    }
}

Test(metric_names, every_p50_is_also_a_median)
{
    for (uint32_t i = 0; i < metric_count(); i++) {
        const char *name = metric_infos[i].name, *ending = strstr(name, ".p50");
        char median[80];
        if (ending == NULL)
            continue;
        (void) snprintf(median, sizeof median, "%.*s.median", (int) (ending - name), name);
        cr_expect_eq(metric_find(median, strlen(median)), i, "%s", median);
    }
}

Test(metric_names, a_suggestion_keeps_the_metric_and_the_statistic)
{
    static const char all[] = "`failover_time` has the statistics .mean .p50 .p90 .p95 .p99 .max";
    static const char none[] = "`conclave list metrics` shows the metrics";
    static const char *const table[][2]
        = {{"failover_time.p75", all},
           {"failover_time.p99.9", all},
           {"failover_time.p999", all},
           {"failover_time.min", all},
           {"failover_time.total", all},
           {"failover_time", all},
           {"p75(failover_time)", all},
           {"p99(failover_time)", "did you mean `failover_time.p99`?"},
           {"failover_time_P99", "did you mean `failover_time.p99`?"},
           {"failover.avg", "did you mean `failover_time.mean`?"},
           {"max_downtime", "did you mean `downtime.max`?"},
           {"re_election_time.p50", "did you mean `reelection_time.p50`?"},
           {"downtme.median", "did you mean `downtime.median`?"},
           {"availability.p99", "`availability` has one value per run, and no `.p99`"},
           {"elections_per_day", none},
           {"stale_reads", none},
           {"split", none}};
    for (size_t i = 0; i < COUNT(table); i++) {
        char text[METRIC_HINT_MAX];
        const char *hint = metric_hint(text, table[i][0], strlen(table[i][0]));
        cr_expect_str_eq(hint, table[i][1], "%s: %s", table[i][0], hint);
    }
}
