/* The rules for the times of a plug-in's algorithm are checked when it is loaded. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/plugin/plugin.h"
#include "scenarios/language/read/catalog.h"

/* `words` NULL: the rule is right. */
static void expect_answer(enum timing_rule rule, const char *option, const char *words)
{
    const struct timing_advice timing[]
        = {{.rule = rule, .time.option = option}, {.rule = TIMING_END}};
    struct algorithm a = *catalog_find("raft");
    a.name = "mine";
    a.timing = timing;
    char *wrong = plugin_check_table(&a);
    cr_expect(words == NULL ? wrong == NULL : wrong != NULL && strstr(wrong, words) != NULL,
              "%s: %s", option, wrong != NULL ? wrong : "accepted");
    free(wrong);
}

Test(plugin_timing, a_rule_must_name_options_of_the_right_type)
{
    expect_answer(TIMING_SPREAD, "election_timeout", NULL);
    expect_answer(TIMING_SPREAD, "heartbeat_interval", "no option with a range");
    expect_answer(TIMING_INTERVAL, "pre_vote", "no option with a duration");
    expect_answer(TIMING_INTERVAL, "absent", "`absent`");
    expect_answer(TIMING_HEARTBEAT, "heartbeat_interval", "lacks the option");
}

static void expect_refusal(struct scaled_time time, const char *words)
{
    const struct scaled_time times[] = {time, {.option = NULL}};
    struct algorithm a = *catalog_find("raft");
    a.name = "mine";
    a.scaled_times = times;
    char *wrong = plugin_check_table(&a);
    cr_expect(wrong != NULL && strstr(wrong, words) != NULL, "%s", words);
    free(wrong);
}

Test(plugin_timing, the_rule_for_failure_timeout_must_fit_the_options)
{
    expect_refusal((struct scaled_time){.option = NULL}, "is empty");
    expect_refusal((struct scaled_time){"absent", .percent = 100}, "`absent`");
    expect_refusal((struct scaled_time){"pre_vote", .percent = 100}, "with a duration");
    expect_refusal((struct scaled_time){"heartbeat_interval", 20, .max_percent = 40},
                   "with a range");
    expect_refusal((struct scaled_time){"election_timeout", 100, .max_percent = 50}, "below");
    expect_refusal((struct scaled_time){.option = "election_timeout"}, "needs either");
}
