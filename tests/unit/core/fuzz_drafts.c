/* The faults that `fuzz` draws for servers. No server runs: a model is given their abilities. */
#include <criterion/criterion.h>
#include <regex.h>
#include <string.h>

#include "analysis/search/fuzz/strategy.h"

#define DRAFTS 400u

/* Counts the drafts that match an extended regular expression. All drafts must be valid. */
static unsigned count_drafts(enum target_kind kind, const struct strategy *strategy,
                             const char *pattern)
{
    static const char base[] = "duration: 1s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                               "raft: {election_timeout: 500ms..1s}\n";
    struct failure failure = {0};
    struct reading model = {0};
    struct target t = {.file = "test.yaml"};
    regex_t expression;
    unsigned count = 0;
    cr_assert_eq(regcomp(&expression, pattern, REG_EXTENDED | REG_NOSUB), 0);
    cr_assert(reading_open(&model, &t, base, &failure), "%s", failure_text(&failure));
    cr_assert(target_open(&t, model.scenario, t.file, false, &failure));
    t.kind = kind;
    t.timeout = t.startup = SECOND;
    t.can = CAN_CUT | CAN_PAUSE | CAN_STALL | CAN_KILL | CAN_RESTART | CAN_RECOVER | CAN_SKEW
            | SHOWS_SYNCS | (kind == TARGET_SERVER ? CAN_RESTART_OFTEN : 0);
    for (unsigned i = 0; i < DRAFTS; i++) {
        struct reading drawn = {0};
        const char *text = draft_scenario(&t.arena, &t, strategy, 1, i);
        cr_assert(reading_open(&drawn, &t, text, &failure), "%s%s", text, failure_text(&failure));
        count += regexec(&expression, text, 0, NULL, 0) == 0;
        reading_close(&drawn);
    }
    regfree(&expression);
    target_close(&t);
    reading_close(&model);
    return count;
}

Test(fuzz_drafts, a_cluster_of_one_has_disk_stalls_and_crashes_at_syncs_in_one_run)
{
    cr_assert_gt(count_drafts(TARGET_SERVER, &single_strategy, "disk_stall.*syncs[^}]*crash"),
                 DRAFTS / 10);
}

Test(fuzz_drafts, clocks_drift_and_jump_while_a_node_is_down)
{
    cr_assert_gt(count_drafts(TARGET_SERVER, &permanent_strategy, "crash.*clock_drift"),
                 DRAFTS / 20);
    cr_assert_gt(count_drafts(TARGET_SERVER, &permanent_strategy, "crash.*clock_jump"),
                 DRAFTS / 20);
}

Test(fuzz_drafts, reactions_restart_a_slow_starter_only_rarely)
{
    const char *frequent = "chance: [0-9]{2}%[^}]*(stop|crash):";
    cr_assert_gt(count_drafts(TARGET_SERVER, &reactions_strategy, frequent), 0);
    cr_assert_eq(count_drafts(TARGET_SLOW_STARTER, &reactions_strategy, frequent), 0);
}

Test(fuzz_drafts, a_slow_starter_crashes_before_the_faults_of_a_short_run_end)
{
    cr_assert_gt(
        count_drafts(TARGET_SLOW_STARTER, &recovery_strategy, "11s\n.*at: 1s..10s[^}]*crash:"), 0);
    cr_assert_eq(count_drafts(TARGET_SLOW_STARTER, &recovery_strategy, "every: [0-9]{2}s"), 0);
}
