/* Settings that are a number of bytes, with Patroni's maximum_lag_on_failover as the example. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "algorithms/patroni/patroni.h"
#include "scenarios/language/systems/stored_sizes.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/warnings/warnings.h"
#include "tests/unit/language/reading.h"

#define KEY "patroni.maximum_lag_on_failover"
#define HEAD "duration: 30s\nsystem: patroni\n"
#define THREE HEAD "cluster: {nodes: 3}\n"
#define ASSUMED "assumed: {cluster.nodes: 3}\n"
#define OBSERVED "observed: {changes: 1}\n"

enum place { IN_SECTION, IN_VARIANT, IN_OVERRIDES, IN_NODE_SECTION, IN_DRAW, IN_SET, PLACE_COUNT };

static struct reading read_at(enum place place, const char *value, const char *more)
{
    static const char *const around[PLACE_COUNT][2] = {
        [IN_SECTION] = {THREE "patroni: {maximum_lag_on_failover: ", "}\n"},
        [IN_VARIANT] = {THREE "variants: [{name: v, set: {" KEY ": ", "}}]\n"},
        [IN_OVERRIDES] = {HEAD "cluster: {nodes: 3, overrides: {n2: {" KEY ": ", "}}}\n"},
        [IN_NODE_SECTION]
        = {HEAD "cluster: {nodes: 3, overrides: {n2: {patroni: {maximum_lag_on_failover: ",
           "}}}}\n"},
        [IN_DRAW] = {THREE "draw: {" KEY ": [", "]}\n"},
        [IN_SET] = {THREE "# ", "\n"},
    };
    char text[512];
    (void) snprintf(text, sizeof text, "%s%s%s%s", around[place][0], value, around[place][1], more);
    return read_right(text, place == IN_VARIANT ? "v" : NULL, &(struct override){KEY, value},
                      place == IN_SET);
}

/* Also expects neither a note nor a warning. */
static void expect_writes(const char *value, const char *more, uint32_t writes)
{
    for (enum place place = 0; place < PLACE_COUNT; place++) {
        struct reading r = read_at(place, value, more);
        const struct patroni_config *config = r.scenario->configs[1];
        struct warning_list list = {0};
        struct diagnostics said = {0};
        cr_expect_eq(config->maximum_lag_on_failover, writes, "%s in place %u is %u", value, place,
                     config->maximum_lag_on_failover);
        warning_list_add(&list, r.scenario, true);
        warning_list_collect(&list, &said);
        cr_expect_eq(warning_list_count(&list), 0, "%s in place %u", value, place);
        cr_expect_eq(said.count, 0, "%s in place %u", value, place);
        diagnostics_clear(&said);
        warning_list_clear(&list);
        reading_close(&r);
    }
}

Test(size, a_value_with_a_unit_means_the_same_in_every_scenario)
{
    static const struct {
        const char *value;
        uint32_t writes;
    } table[] = {{"100 writes", 100}, {"1 write", 1},      {"100000writes", 100000},
                 {"1MiB", 1024},      {"1.5 MiB", 1536},   {"1MB", 976},
                 {"2048B", 2},        {"100 bytes", 0},    {"16kB", 15},
                 {"16KiB", 16},       {"10GiB", 10 << 20}, {"0", 0}};
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        expect_writes(table[i].value, "", table[i].writes);
        expect_writes(table[i].value, ASSUMED, table[i].writes);
    }
}

Test(size, a_plain_number_counts_bytes_in_every_scenario)
{
    static const char *const more[] = {"", ASSUMED, OBSERVED};
    for (size_t i = 0; i < sizeof more / sizeof *more; i++) {
        expect_writes("100", more[i], 0);
        expect_writes("2048", more[i], 2);
        expect_writes("65535", more[i], 63);
        expect_writes("65536", more[i], 64);
    }
}

Test(size, a_run_stored_before_0_15_0_keeps_its_plain_numbers_of_writes)
{
    static const struct {
        const char *version, *value, *more;
        uint32_t writes;
    } table[] = {{"0.14.0", "2048", "", 2048},   {"0.4.0", "65535", "", 65535},
                 {"0.14.0", "65536", "", 64},    {"0.14.0", "2048B", "", 2},
                 {"0.14.0", "2048", ASSUMED, 2}, {"0.14.0", "2048", OBSERVED, 2},
                 {"0.15.0", "2048", "", 2}};
    for (size_t i = 0; i < sizeof table / sizeof *table; i++)
        for (enum place place = 0; place < PLACE_COUNT; place++) {
            struct reading r = read_at(place, table[i].value, table[i].more);
            struct diagnostics wrong = {0};
            r.scenario = scenario_with_stored_sizes(r.scenario, table[i].version, &wrong);
            cr_assert_not_null(r.scenario, "row %zu in place %u", i, place);
            const struct patroni_config *config = r.scenario->configs[1];
            cr_expect_eq(config->maximum_lag_on_failover, table[i].writes, "row %zu in place %u", i,
                         place);
            reading_close(&r);
        }
}

Test(size, a_wrong_value_is_refused_with_the_reason)
{
    static const char *const table[][2] = {
        {"5 rows", "has the wrong unit"},
        {"5s", "`1MiB` or `100 writes`"},
        {"5 wri", "has the wrong unit"},
        {"1MiB 5", "has the wrong unit"},
        {"1.5 writes", "is not a whole number"},
        {"0.5", "is not a whole number of bytes"},
        {"-1", "`-1`"},
        {"writes", "`writes`"},
        {"99999999999TiB", "too large"},
        {"9999999999999999 writes", "too large"},
    };
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        char report[REPORT_MAX];
        report_errors(THREE, strlen(THREE), NULL, &(struct override){KEY, table[i][0]}, 1, report);
        cr_expect_not_null(strstr(report, table[i][1]), "%s: %s", table[i][0], report);
    }
}

Test(size, a_written_size_has_a_unit_and_reads_back_as_the_same)
{
    for (unsigned shift = 0; shift < 60; shift++)
        for (int64_t factor = 0; factor < 8; factor++) {
            char text[UNIT_TEXT_MAX];
            const char *why;
            int64_t bytes = -1;
            write_size(text, factor << shift);
            cr_assert_eq(text[strlen(text) - 1], 'B', "%s", text);
            cr_assert(read_size(text, strlen(text), &bytes, &why), "%s", text);
            cr_assert_eq(bytes, factor << shift, "%s", text);
        }
}
