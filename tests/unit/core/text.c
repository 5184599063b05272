#include "analysis/base/text.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/text/text_stream.h"

static char *fitted(const char *text, int columns)
{
    char *result = NULL;
    size_t size = 0;
    FILE *out = text_stream(&result, &size);
    text_fit(out, text, columns);
    cr_assert_eq(fclose(out), 0);
    return result;
}

static void expect_fit(const char *text, int columns, const char *wanted)
{
    char *result = fitted(text, columns);
    cr_expect_str_eq(result, wanted);
    free(result);
}

Test(text, a_broken_line_continues_below_its_last_column)
{
    expect_fit("one two three four\n\nfive", 13, "one two three\nfour\n\nfive");
    expect_fit("  name  one two three four\n", 20, "  name  one two\n        three four\n");
}

Test(text, colours_have_no_width)
{
    cr_expect_eq(text_width("\033[31mµs\033[0m"), 2);
    cr_expect_eq(text_width("東京 e\u0301"), 6);
}

Test(text, quoted_source_stays_above_its_marker)
{
    expect_fit("  3 | a b c d e f\n    |         ^\n", 10, "  3 | a b c d e f\n    |         ^\n");
}

Test(text, values_options_and_commands_stay_whole_at_every_width)
{
    const char *const parts[] = {">= 1.5 ms", "12 345 678",          "99 %",
                                 "--seed 7",  "`conclave help run`", "conclave run a --set b=c"};
    for (int columns = 1; columns < 130; columns++) {
        char *result = fitted("it took >= 1.5 ms, for 12 345 678 events (99 %) with --seed 7; see "
                              "`conclave help run`, or try: conclave run a --set b=c\n",
                              columns);
        for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
            cr_expect_not_null(strstr(result, parts[i]), "%d columns: %s", columns, result);
        free(result);
    }
}
