#include "analysis/checks/test_cases.h"

#include <inttypes.h>

#include "analysis/base/output.h"
#include "analysis/base/text.h"
#include "analysis/runner/warnings.h"
#include "analysis/store/sweep_plan.h"

/* All cases of a variant share its runs, so each gets the same part of their time. CI servers add
 * them up. */
static struct junit_case case_of(const struct ledger *ledger, const struct case_texts *texts,
                                 const char *name)
{
    return (struct junit_case){texts->classname, name, .command = texts->command,
                               .seconds = ledger->seconds / (double) (ledger->goal_count + 1)};
}

static void blame_runs(struct arena *arena, const struct ledger *ledger,
                       const struct ledger_goal *goal, const struct case_texts *texts,
                       struct junit_case *c)
{
    const struct tally *t = &goal->tally;
    const char *counts
        = arena_format(arena, "%" PRIu64 " of %s failed, %" PRIu64 " undecided", t->failed,
                       phrase_counted(tally_judged(t), "run").text, t->undecided);
    c->failure = goal->failure != NULL ? goal->failure : counts;
    c->detail = arena_format(arena, "%s%s, first with seed %" PRIu64,
                             goal->detail != NULL ? goal->detail : "", counts, t->first_seed);
    if (texts->scenario != NULL)
        c->command
            = ledger_repeat(arena, ledger, texts->scenario, t->worst_seed, texts->events_max);
}

static void add_gaps(struct junit *tests, const struct checked_variant *v,
                     const struct case_texts *texts)
{
    const struct untested *u = &v->ledger->untested;
    if (!v->has_gaps && (v->has_goals || !untested_any(u)) && u->ended_early == 0)
        return;
    const char *words = untested_words(tests->arena, u, UNTESTED_ALL);
    const char *command = texts->gap_command != NULL ? texts->gap_command : texts->command;
    junit_add(tests,
              (struct junit_case){texts->classname, JUNIT_UNTESTED,
                                  .failure = u->ended_early > 0 ? words : NULL, .skipped = words,
                                  .command = command, .is_undecided = v->has_gaps});
}

static void add_objectives(struct junit *tests, const struct checks *checks, uint32_t variant,
                           const struct case_texts *texts)
{
    const struct objective_verdicts *all = &checks->objectives[variant];
    for (const struct objective_verdict *v = all->all; v != NULL && v < all->all + all->count;
         v++) {
        const char *message = arena_format(tests->arena, "%s: %s", objective_result_word(v->result),
                                           objective_evidence(tests->arena, v));
        /* To lack runs only because another goal has failed is no second failure. */
        const bool was_stopped = v->is_sequential && checks->variants[variant].has_failed;
        if (checks->rules.is_shard && v->result != OBJECTIVE_FAIL)
            continue;
        junit_add(tests,
                  (struct junit_case){texts->classname, objective_case_name(tests->arena, v->text),
                                      .failure = v->result == OBJECTIVE_FAIL ? message : NULL,
                                      .skipped = v->result != OBJECTIVE_PASS ? message : NULL,
                                      .command = texts->command,
                                      .is_undecided = !checks->skips_objectives && !was_stopped});
    }
}

void test_cases_add(struct junit *tests, const struct checks *checks, uint32_t variant,
                    const struct case_texts *texts)
{
    const struct checked_variant *v = &checks->variants[variant];
    const struct ledger *ledger = v->ledger;
    const struct untested *u = &ledger->untested;
    /* An outage that has failed a goal is the news, and not that it lasted to the end. */
    const bool are_gaps_last = v->has_failed && u->open > 0 && u->missed + u->ended_early == 0;
    if (!are_gaps_last)
        add_gaps(tests, v, texts);
    struct junit_case c = case_of(ledger, texts, "promises of the algorithm");
    const char *notes = untested_words(tests->arena, u, UNTESTED_LATE);
    c.output = texts->caveats;
    if (*notes != '\0')
        c.output = arena_format(tests->arena, "%s\n%s", notes, c.output != NULL ? c.output : "");
    if (v->breaks_invariants) {
        blame_runs(tests->arena, ledger, &ledger->invariants, texts, &c);
        c.failure = "an invariant was violated";
    }
    junit_add(tests, c);
    bool has_failure = c.failure != NULL; /* then a step that no run reached is no second one */
    for (size_t i = 0; i < ledger->goal_count; i++) {
        const struct checked_goal *goal = &v->goals[i];
        c = case_of(ledger, texts, goal->text);
        if (goal->is_cut_short) /* that is no second failure */
            c.skipped = goal->tally.passed > 0 ? NULL : "the run ended at a step that failed";
        else if (checked_goal_blames_runs(goal))
            blame_runs(tests->arena, ledger, &ledger->goals[i], texts, &c);
        else if (goal->result == CHECK_FAILED)
            c.failure = "no run showed it";
        else if (!checks->rules.is_shard && !goal->holds_elsewhere)
            c.skipped = goal->skipped;
        has_failure |= c.failure != NULL;
        c.is_undecided = goal->is_untested && !(goal->kind == EXPECTED_STEP && has_failure);
        junit_add(tests, c);
    }
    if (are_gaps_last)
        add_gaps(tests, v, texts);
    add_objectives(tests, checks, variant, texts);
}

void test_cases_add_warnings(struct junit *tests, const char *title, const char *warnings)
{
    junit_add(tests, (struct junit_case){title, "the file has no warning", .failure = STRICT_REASON,
                                         .detail = warnings});
}

const char *test_cases_class(const struct run_group *group)
{
    return *group->name != '\0' ? group->name : group->texts[GROUP_SCENARIO];
}

bool test_cases_add_groups(struct database *database, const struct run_groups *groups,
                           const struct checks *checks, const struct problem_sums *sums,
                           struct junit *tests, struct failure *failure)
{
    const char *missing = NULL;
    sim_assert(groups->count > 0);
    if (!missing_runs_read(database, tests->arena, &missing, failure))
        return false;
    if (missing != NULL)
        junit_add(tests,
                  (struct junit_case){groups->groups[0].texts[GROUP_SCENARIO], SWEEP_COMPLETE_CASE,
                                      .skipped = missing, .is_undecided = true});
    for (uint32_t i = 0; i < groups->count; i++) {
        const struct case_texts texts = {test_cases_class(&groups->groups[i]),
                                         .caveats = excused_words(tests->arena, &sums[i].excused)};
        test_cases_add(tests, checks, i, &texts);
    }
    if (checks->rules.is_warned)
        test_cases_add_warnings(tests, groups->groups[0].texts[GROUP_SCENARIO], NULL);
    return true;
}

bool test_cases_read(struct database *database, const struct run_groups *groups,
                     struct check_rules rules, struct junit *tests, struct failure *failure)
{
    struct contenders all;
    struct checks checks;
    struct problem_sums *sums = arena_array(tests->arena, groups->count, sizeof *sums);
    const bool good = contenders_read(database, groups, &all, failure)
                      && checks_read(database, groups, &all, rules, tests->arena, &checks, failure);
    for (uint32_t i = 0; good && i < groups->count; i++)
        sums[i] = all.all[i].sums;
    contenders_free(&all);
    return good && test_cases_add_groups(database, groups, &checks, sums, tests, failure);
}

bool test_cases_write(const struct junit *tests, const char *suite, const char *path,
                      struct failure *failure)
{
    struct output out = {0};
    if (path == NULL)
        return true;
    if (!output_open(&out, path, OUTPUT_JUNIT, failure))
        return false;
    junit_write(tests, suite, out.file);
    return output_close(&out, true, failure);
}

const struct junit_case *test_cases_failure(const struct junit *tests)
{
    const struct junit_case *undecided = NULL;
    for (size_t i = 0; i < tests->count; i++) {
        const struct junit_case *c = &tests->cases[i];
        if (c->failure != NULL && !c->is_undecided)
            return c;
        if (c->is_undecided && undecided == NULL)
            undecided = c;
    }
    return undecided;
}

enum exit_status test_cases_status(const struct junit *tests)
{
    const struct junit_case *c = test_cases_failure(tests);
    (void) fflush(text_out());
    (void) fflush(stdout);
    if (c == NULL)
        return EXIT_WELL;
    if (c->is_undecided)
        return cli_fail(EXIT_FAILED, "%s leaves the check `%s` undecided: %s", c->classname,
                        c->name, c->failure);
    return cli_fail(EXIT_FAILED, "%s fails the check `%s`: %s", c->classname, c->name, c->failure);
}
