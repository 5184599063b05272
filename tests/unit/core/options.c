#include <criterion/criterion.h>
#include <criterion/redirect.h>

#include "analysis/cli/command.h"
#include "analysis/operate/register.h"

#define PARSE(...)                                                                                 \
    cli_parse((int) (sizeof((char *[]){"conclave", __VA_ARGS__}) / sizeof(char *)),                \
              (char *[]){"conclave", __VA_ARGS__})

Test(options, values_come_apart_or_after_an_equals_sign)
{
    struct cli *apart = PARSE("run", "a.yaml", "--seed", "7");
    struct cli *joined = PARSE("run", "--seed=7", "a.yaml");
    cr_assert(apart != NULL && joined != NULL);
    cr_expect_eq(cli_get(apart, &option_seed)->number, 7);
    cr_expect_eq(cli_get(joined, &option_seed)->number, 7);
    cr_expect_str_eq(joined->arguments[0], "a.yaml");
    cr_expect_not(cli_given(apart, &option_db));
    cli_free(apart);
    cli_free(joined);
}

Test(options, repeated_overrides_keep_their_order_and_their_own_equals_signs)
{
    struct cli *cli = PARSE("run", "a.yaml", "--set", "b=1", "--set=a=x=y");
    cr_assert_not_null(cli);
    cr_assert_eq(cli_get(cli, &option_set)->count, 2);
    cr_expect_str_eq(cli_get(cli, &option_set)->texts[0], "b=1");
    cr_expect_str_eq(cli_get(cli, &option_set)->texts[1], "a=x=y");
    cli_free(cli);
}

Test(options, a_size_has_a_binary_unit)
{
    struct cli *cli = PARSE("run", "a.yaml", "--max-memory", "3M");
    cr_assert_not_null(cli);
    cr_expect_eq(cli_get(cli, &option_max_memory)->number, 3u << 20);
    cli_free(cli);
}

Test(options, seeds_are_a_range_with_both_ends_or_one_number)
{
    struct cli *range = PARSE("sweep", "a.yaml", "--seeds", "3..9");
    struct cli *single = PARSE("sweep", "a.yaml", "--seeds", "5");
    cr_assert(range != NULL && single != NULL);
    cr_expect_eq(cli_get(range, &option_seeds)->number, 3);
    cr_expect_eq(cli_get(range, &option_seeds)->last, 9);
    cr_expect_eq(cli_get(single, &option_seeds)->number, 5);
    cr_expect_eq(cli_get(single, &option_seeds)->last, 5);
    cli_free(range);
    cli_free(single);
}

Test(options, a_lone_dash_and_what_follows_two_dashes_are_arguments)
{
    struct cli *input = PARSE("run", "-");
    struct cli *dashed = PARSE("run", "--", "--odd.yaml");
    cr_assert(input != NULL && dashed != NULL);
    cr_expect_str_eq(input->arguments[0], "-");
    cr_expect_str_eq(dashed->arguments[0], "--odd.yaml");
    cli_free(input);
    cli_free(dashed);
}

Test(options, wrong_values_are_refused, .init = cr_redirect_stderr)
{
    cr_expect_null(PARSE("run", "a.yaml", "--seed", "x"));
    cr_expect_null(PARSE("run", "a.yaml", "--seed", "-1"));
    cr_expect_null(PARSE("run", "a.yaml", "--seed", "18446744073709551616"));
    cr_expect_null(PARSE("run", "a.yaml", "--seed"));
    cr_expect_null(PARSE("run", "a.yaml", "--json=yes"));
    cr_expect_null(PARSE("run", "a.yaml", "--max-memory", "0"));
    cr_expect_null(PARSE("run", "a.yaml", "--max-memory", "18446744073709551615G"));
    cr_expect_null(PARSE("sweep", "a.yaml", "--seeds", "9..3"));
    cr_expect_null(PARSE("sweep", "a.yaml", "--shard", "4/4"));
    cr_expect_null(PARSE("run"));
    cr_expect_null(PARSE("hunt", "a.yaml", "b.yaml"));
}

Test(options, a_mistyped_option_is_answered_with_the_nearest, .init = cr_redirect_stderr)
{
    cr_assert_null(PARSE("run", "a.yaml", "--sed", "7"));
    cr_expect_stderr_eq_str("conclave: unknown option `--sed` of `conclave run`; did you mean "
                            "`--seed`? See `conclave help run`\n");
}

Test(options, an_option_of_another_command_is_answered_with_its_substitute,
     .init = cr_redirect_stderr)
{
    cr_assert_null(PARSE("run", "a.yaml", "--shard", "1/4"));
    cr_expect_stderr_eq_str("conclave: `conclave run` has no option --shard; only `conclave sweep` "
                            "has shards\n");
}

Test(options, an_option_of_another_command_that_begins_an_own_one_is_answered_with_the_own_one,
     .init = cr_redirect_stderr)
{
    cr_assert_null(PARSE("run", "a.yaml", "--run", "5"));
    cr_expect_stderr_eq_str(
        "conclave: `conclave run` has no option --run; did you mean `--runs`?\n");
}

Test(options, every_command_can_be_found_by_its_name)
{
    operate_register();
    for (const struct command *const *c = commands; *c != NULL; c++) {
        cr_expect((*c)->run != NULL, "%s is not registered", (*c)->name);
        cr_expect_eq(command_find((*c)->name), *c);
        cr_expect_leq((*c)->arguments_min, (*c)->arguments_max);
    }
    cr_expect_null(command_find("rnu"));
}
