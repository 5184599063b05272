/* Which lines count as the ones that a misspelled pattern was meant for. */
#include <criterion/criterion.h>
#include <string.h>

#include "analysis/program/server_file/resemblance.h"

static bool resembles(const char *pattern, const char *line)
{
    return pattern_resembles(pattern, (struct span){line, strlen(line)});
}

Test(resemblance, other_inflections_and_typos_resemble)
{
    cr_expect(resembles("stepped down", "12:00:01 INFO Stepping down, no quorum"));
    cr_expect(resembles("^becmae leader in term {term}", "became leader in term 7"));
    cr_expect(resembles("folowing {peer} since \\d+", "following n2 since 17"));
    cr_expect(resembles("lost quorum|resigns", "n1 resigned"));
}

Test(resemblance, lines_about_other_events_do_not)
{
    cr_expect_not(resembles("MASTER MODE enabled", "MASTER MODE disabled"));
    cr_expect_not(resembles("\\d:M .* state changed: fail", "1:S 01 Jan state changed: fail"));
    cr_expect_not(resembles("Failover election won", "Failover election in progress"));
    cr_expect_not(resembles("became candidate", "became pre-candidate"));
    cr_expect_not(resembles("stepped down", "stepping up, the link is down"));
    cr_expect_not(resembles("leader$", "leadership"));
}

Test(resemblance, odd_patterns_and_lines_resemble_nothing)
{
    const char *const patterns[] = {"", "|", "\\", "{", "[", ".*", "(stepped|went) down"};
    for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++)
        cr_expect_not(resembles(patterns[i], "stepping down"), "%s", patterns[i]);
    cr_expect_not(resembles("stepped down", ""));
}
