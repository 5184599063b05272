#include "analysis/base/phrase.h"

#include <criterion/criterion.h>

#define EXPECT_PHRASE(made, wanted)                                                                \
    do {                                                                                           \
        const struct phrase phrase = made;                                                         \
        cr_expect_str_eq(phrase.text, wanted);                                                     \
    } while (0)

Test(phrase, a_duration_has_a_unit_and_at_most_three_digits)
{
    EXPECT_PHRASE(phrase_seconds(0), "0 s");
    EXPECT_PHRASE(phrase_seconds(0.00673), "6.73 ms");
    EXPECT_PHRASE(phrase_seconds(0.1833), "183 ms");
    EXPECT_PHRASE(phrase_seconds(1.2344), "1.23 s");
    EXPECT_PHRASE(phrase_seconds(-2), "-2 s");
    EXPECT_PHRASE(phrase_seconds(151.2), "151 s");
    EXPECT_PHRASE(phrase_seconds(600), "10 min");
    EXPECT_PHRASE(phrase_seconds(21600), "6 h");
    EXPECT_PHRASE(phrase_seconds(3650 * 86400.0), "3650 days");
    EXPECT_PHRASE(phrase_time(TIME_NONE), "-");
    EXPECT_PHRASE(phrase_instant(INT64_C(12345678901)), "12.345 s");
}

Test(phrase, rounding_gives_the_next_unit_and_no_exponent)
{
    EXPECT_PHRASE(phrase_seconds(0.9996e-6), "1 us");
    EXPECT_PHRASE(phrase_seconds(0.9996e-3), "1 ms");
    EXPECT_PHRASE(phrase_seconds(0.9996), "1 s");
    EXPECT_PHRASE(phrase_seconds(99.97), "100 s");
    EXPECT_PHRASE(phrase_metric(UNIT_PER_HOUR, 65720.4), "65720 /h");
}

Test(phrase, a_rounded_limit_still_holds)
{
    EXPECT_PHRASE(phrase_estimate(1.61, ROUND_UP), "1.7 s");
    EXPECT_PHRASE(phrase_estimate(1.69, ROUND_DOWN), "1.6 s");
    EXPECT_PHRASE(phrase_estimate(18.4, ROUND_NEAREST), "18 s");
    EXPECT_PHRASE(phrase_estimate(0, ROUND_UP), "0 s");
    for (int tenths = 10; tenths < 100; tenths++) {
        const struct phrase exact = phrase_seconds(tenths / 10.0);
        EXPECT_PHRASE(phrase_estimate(tenths / 10.0, ROUND_UP), exact.text);
        EXPECT_PHRASE(phrase_estimate(tenths / 10.0, ROUND_DOWN), exact.text);
    }
}

Test(phrase, a_count_has_groups_of_three_digits_and_the_right_plural)
{
    EXPECT_PHRASE(phrase_count(999), "999");
    EXPECT_PHRASE(phrase_count(UINT64_MAX), "18 446 744 073 709 551 615");
    EXPECT_PHRASE(phrase_counted(0, "run"), "0 runs");
    EXPECT_PHRASE(phrase_counted(1, "run"), "1 run");
    EXPECT_PHRASE(phrase_counted(1000, "run"), "1 000 runs");
}

Test(phrase, a_metric_has_its_unit_and_shows_what_is_uncertain)
{
    const struct metric_value nothing = {0},
                              open = {.defined = true, .lo = 2.1, .hi = 2.1, .unbounded = true};
    EXPECT_PHRASE(phrase_metric(UNIT_RATIO, 0.5), "50.00 %");
    EXPECT_PHRASE(phrase_metric_value(UNIT_SECONDS, &nothing), "-");
    EXPECT_PHRASE(phrase_metric_value(UNIT_SECONDS, &open), "≥ 2.1 s");
}

Test(phrase, both_ends_of_a_period_have_one_unit)
{
    const struct phrase long_one = phrase_period(116 * MINUTE, 145 * MINUTE);
    const struct phrase early = phrase_period(500 * MILLISECOND, 20 * SECOND);
    cr_expect_str_eq(long_one.text, "116 min to 145 min");
    cr_expect_str_eq(early.text, "0.5 s to 20 s");
}
