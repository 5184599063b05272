#include "analysis/operate/advice/judge.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/adviser/rule.h"
#include "analysis/adviser/testbed/writes.h"
#include "analysis/base/builder.h"
#include "analysis/base/text.h"
#include "analysis/runner/repeat.h"
#include "scenarios/language/text/yaml.h"
#include "sim/assert.h"

bool advice_has_goals(const struct adviser_request *request)
{
    struct arena arena = {0};
    const struct user_goals goals
        = user_goals_of(request->search.scenario, &request->search.goals, &arena);
    bool has_one = request->min_tolerance > 0;
    for (const struct user_goal *g = goals.all; g != NULL && g < goals.all + goals.count; g++)
        has_one |= g->kind != USER_EXPECTS || !(g->needs_problem || request->is_imported);
    arena_free(&arena);
    return has_one;
}

/* ---- Who judges a goal ----------------------------------------------------------------------- */

enum judge {
    JUDGE_RUN,    /* it stays in the test */
    JUDGE_TRIALS, /* it is an option, or the file has no fault that could test it */
    JUDGE_NOBODY  /* the user has not written it, or it demands the problem that a change removes */
};

/* The file as `run` gets it. It has the example faults of `import`, which the search ignores. */
static const struct scenario *file_of(const struct adviser *a)
{
    const bool is_as_written = !a->request.ignores_faults && !a->request.is_imported;
    return is_as_written ? a->request.search.scenario : a->scenario;
}

/* A survey requires some expectations in every failure, so a requirement can be one, too. */
static bool is_part_of(const struct user_goal *goal, const struct scenario *s, uint32_t expectation)
{
    const struct expectation *e = &s->expectations[expectation];
    if (goal->kind == USER_REQUIRES)
        return !e->sometimes && strcmp(goal->text, e->text) == 0;
    return goal->kind == USER_EXPECTS && goal->index == expectation;
}

static bool is_in_file(const struct adviser *a, const struct user_goal *goal)
{
    bool is_in = goal->kind == USER_OBJECTIVE;
    for (uint32_t i = 0; i < file_of(a)->expectation_count && !a->request.is_imported; i++)
        is_in |= is_part_of(goal, file_of(a), i);
    return is_in;
}

static enum judge judge_of(const struct adviser *a, const struct candidate *c, unsigned index)
{
    const struct advice_search *search = &a->search;
    const struct user_goal *goal = &search->bench.symptoms.goals.all[index];
    const enum goal_state state
        = goal_sample_result(&candidate_result(c, TRIAL_WRITTEN)->goals, index).state;
    if (goal->kind == USER_EXPECTS && a->request.is_imported)
        return JUDGE_NOBODY;
    if (!is_in_file(a, goal))
        return JUDGE_TRIALS;
    if (c != search->present && rule_expects_problem(search, SYMPTOM_FIRST_GOAL + index))
        return state == GOAL_HOLDS ? JUDGE_RUN : JUDGE_NOBODY;
    const bool needs_failure = !has_any_fault(file_of(a)) && state == GOAL_UNTESTED
                               && rule_why_unmeasured(search, c, index) == NULL;
    return needs_failure ? JUDGE_TRIALS : JUDGE_RUN;
}

/* ---- The trials of the command --------------------------------------------------------------- */

struct miss {
    const struct symptom *symptom; /* NULL: there is none */
    unsigned trial;
    bool is_violated; /* else it is undecided */
};

static bool is_demanded(const struct adviser *a, const struct candidate *c, unsigned symptom)
{
    const struct symptom *s = &a->search.bench.symptoms.all[symptom];
    if (s->goal == NULL)
        return s->rank == RANK_GOAL || symptom == SYMPTOM_VIOLATION;
    return !rule_expects_problem(&a->search, symptom)
           && judge_of(a, c, symptom - SYMPTOM_FIRST_GOAL) != JUDGE_NOBODY;
}

/* The checklist has stalls of its own, which are no goals of the user. */
static bool is_demanded_in(const struct trial *trial, unsigned symptom)
{
    return symptom == SYMPTOM_STALL ? trial->role == ROLE_OWN : trial->role != ROLE_EVIDENCE;
}

static struct miss miss_of(const struct adviser *a, const struct candidate *c)
{
    const struct advice_search *search = &a->search;
    for (unsigned i = 0; i < search->bench.symptoms.count; i++) {
        const struct symptom *s = &search->bench.symptoms.all[i];
        if (!is_demanded(a, c, i))
            continue;
        const bool must_decide
            = s->goal == NULL || judge_of(a, c, i - SYMPTOM_FIRST_GOAL) == JUDGE_TRIALS;
        if (must_decide && s->goal != NULL
            && rule_why_unmeasured(search, c, i - SYMPTOM_FIRST_GOAL) != NULL)
            return (struct miss){s, TRIAL_WRITTEN, false};
        for (unsigned trial = 0; trial < search->trial_count; trial++) {
            const struct count count = rule_count(search, c, trial, i);
            if (is_demanded_in(&search->trials[trial], i)
                && (count.failing > 0 || (must_decide && count.is_open)))
                return (struct miss){s, trial, count.failing > 0};
        }
    }
    return (struct miss){0};
}

static const char *list_of_one(struct arena *arena, const char *text)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fputc('[', out);
    yaml_write_text(out, text);
    fputc(']', out);
    return builder_close(&b);
}

/* Repeats the runs that violate a goal. NULL for a trial that options cannot express. */
static const char *command_of(struct adviser *a, const struct candidate *c, struct miss miss)
{
    struct advice_search *search = &a->search;
    const struct user_goal *goal = miss.symptom->goal;
    if (goal == NULL || (miss.trial != TRIAL_WRITTEN && miss.trial != TRIAL_CRASH))
        return NULL;
    const struct trial_result *result = candidate_result(c, miss.trial);
    if (result->counts[miss.symptom - search->bench.symptoms.all].failing == 0)
        result = c->results[miss.trial][0];
    struct fix_changes changes = result->set;
    if (goal->kind != USER_OBJECTIVE && (miss.trial == TRIAL_CRASH || !is_in_file(a, goal)))
        fix_changes_set(&changes, "expect", list_of_one(&search->arena, goal->text));
    struct builder b;
    FILE *out = builder_open(&b, &search->arena);
    repeat_write(out, &(struct repeat){a->scenario, .changes = c->changes.list,
                                       .change_count = c->changes.count});
    repeat_put_settings(out, changes.list, changes.count);
    fprintf(out, " --seeds %" PRIu64 "..%" PRIu64, result->seeds.first,
            result->seeds.first + result->seeds.count - 1);
    return builder_close(&b);
}

static struct test_verdict verdict_of_miss(struct adviser *a, const struct candidate *c,
                                           struct miss miss)
{
    const struct symptom *s = miss.symptom;
    struct test_verdict verdict
        = {s->words, miss.is_violated, .command = miss.is_violated ? command_of(a, c, miss) : NULL};
    if (s->goal != NULL)
        verdict.failure = arena_format(&a->search.arena, "`%s` %s", s->goal->text,
                                       miss.is_violated ? "failed" : "was not tested");
    else if (s == &a->search.bench.symptoms.all[SYMPTOM_STALL])
        verdict.failure = "--ride-out is not met";
    return verdict;
}

/* ---- The test -------------------------------------------------------------------------------- */

/* A list of goals in YAML. */
struct goal_list {
    struct builder builder;
    unsigned count;
    bool lacks_one; /* of the file */
};

static void list_add(struct goal_list *list, const char *text, bool sometimes)
{
    FILE *out = list->builder.out;
    fprintf(out, "%s%s", list->count++ > 0 ? ", " : "", sometimes ? "{sometimes: " : "");
    yaml_write_text(out, text);
    fputs(sometimes ? "}" : "", out);
}

/* Of `a and b`, a change can remove only the problem that `a` demands. */
static void list_expectation(struct goal_list *list, struct adviser *a, const struct candidate *c,
                             uint32_t index)
{
    const struct user_goals *goals = &a->search.bench.symptoms.goals;
    const struct expectation *e = &file_of(a)->expectations[index];
    bool is_whole = !a->request.is_imported;
    if (e->sometimes && c != a->search.present)
        is_whole &= !user_goal_needs_problem(&a->search.arena, e->expression);
    for (unsigned i = 0; i < goals->count; i++)
        if (is_part_of(&goals->all[i], file_of(a), index))
            is_whole &= judge_of(a, c, i) == JUDGE_RUN;
    if (is_whole) {
        list_add(list, e->text, e->sometimes);
        return;
    }
    list->lacks_one = true;
    for (unsigned i = 0; i < goals->count; i++)
        if (is_part_of(&goals->all[i], file_of(a), index) && judge_of(a, c, i) == JUDGE_RUN)
            list_add(list, goals->all[i].text, false);
}

static void list_close(struct goal_list *list, const char *key, struct fix_changes *changes)
{
    struct arena *arena = list->builder.arena;
    const char *items = builder_close(&list->builder);
    if (list->lacks_one)
        fix_changes_set(changes, key, arena_format(arena, "[%s]", items));
}

/* Adds the writes that a goal needs, and leaves only the goals that `run` judges. */
static struct fix_changes changes_for_test(struct adviser *a, const struct candidate *c)
{
    struct advice_search *search = &a->search;
    const struct user_goals *goals = &search->bench.symptoms.goals;
    struct fix_changes changes = {0};
    struct goal_list expect = {0}, objectives = {0};
    if (goals->need_writes)
        writes_add_missing(&changes, a->scenario, &search->arena);
    (void) builder_open(&expect.builder, &search->arena);
    for (uint32_t i = 0; i < file_of(a)->expectation_count; i++)
        list_expectation(&expect, a, c, i);
    list_close(&expect, "expect", &changes);
    (void) builder_open(&objectives.builder, &search->arena);
    for (unsigned i = goals->count - goals->objectives.count; i < goals->count; i++)
        if (judge_of(a, c, i) == JUDGE_RUN)
            list_add(&objectives, goals->all[i].text, false);
        else
            objectives.lacks_one = true;
    list_close(&objectives, "objectives", &changes);
    return changes;
}

static bool run_test(struct adviser *a, struct candidate_test *test, struct failure *failure)
{
    struct advice_search *search = &a->search;
    const struct candidate *c = test->candidate;
    if (scenario_has_goals(file_of(a))) {
        const struct fix_changes changes = changes_for_test(a, c);
        struct scenario *changed = change_require(file_of(a), &c->changes, failure);
        test->scenario = changed != NULL ? change_require(changed, &changes, failure) : NULL;
        scenario_free(changed);
        if (test->scenario == NULL)
            return false;
    }
    if (test->scenario == NULL || !scenario_has_goals(test->scenario)) {
        if (advice_has_goals(&a->request))
            test->verdict
                = test_judge_gaps(&search->arena, &candidate_result(c, TRIAL_WRITTEN)->untested);
        return true;
    }
    /* The search's estimate is that of `run`, unless one of them has other faults or writes. */
    const bool shares_rate = file_of(a) == a->scenario && !search->bench.symptoms.goals.need_writes;
    struct progress *progress = a->request.search.progress;
    const struct test_request request
        = {test->scenario, a->request.search.jobs, progress != NULL && !progress->hidden,
           .rate = shares_rate && search->bench.limit.is_objective ? &c->pace.rate : NULL};
    progress_end(progress);
    if (!test_judge(&request, &search->arena, &test->verdict, failure))
        return false;
    a->runs += test->verdict.checks->variants->ledger->runs;
    return true;
}

/* ---- The verdict ----------------------------------------------------------------------------- */

struct test_verdict adviser_test_of(const struct adviser *a, const struct candidate *candidate)
{
    const struct candidate_test *test = &a->tests[candidate != a->search.present];
    return test->candidate == candidate ? test->verdict : (struct test_verdict){0};
}

bool adviser_judge(struct adviser *a, const struct candidate *candidate,
                   struct test_verdict *verdict, struct failure *failure)
{
    sim_assert(candidate == a->search.present || candidate == a->search.choice);
    const struct miss miss = miss_of(a, candidate);
    struct candidate_test *test = &a->tests[candidate != a->search.present];
    if (miss.symptom == NULL && test->candidate == NULL) {
        test->candidate = candidate;
        if (!run_test(a, test, failure))
            return false;
    }
    *verdict = miss.symptom != NULL ? verdict_of_miss(a, candidate, miss) : test->verdict;
    return true;
}

bool adviser_rules_out(const struct adviser *a, const struct candidate *candidate)
{
    return miss_of(a, candidate).symptom != NULL || adviser_test_of(a, candidate).failure != NULL;
}

void adviser_doubt(const struct adviser *a, const struct candidate *candidate,
                   struct test_verdict *verdict)
{
    const bool fits_cluster = candidate != NULL && a->search.fidelity <= FIDELITY_OTHER_COUNTS;
    bool is_open = fits_cluster ? a->request.min_tolerance > 0 : advice_has_goals(&a->request);
    for (unsigned i = 0; fits_cluster && i < a->search.bench.symptoms.goals.count; i++)
        is_open |= judge_of(a, candidate, i) == JUDGE_TRIALS;
    if (is_open && verdict->failure == NULL)
        verdict->failure = "cannot tell whether the cluster meets your goals";
}

void advice_put_verdict(struct json *j, const struct test_verdict *verdict)
{
    json_text(j, "failure", verdict->failure);
    json_text(j, "command", verdict->command);
}

enum exit_status advice_status(const struct test_verdict *verdict)
{
    if (verdict->failure == NULL)
        return EXIT_WELL;
    (void) fflush(text_out()); /* in a log of both streams, the reason follows the answer */
    (void) fflush(stdout);
    const enum exit_status status = cli_fail(EXIT_FAILED, "%s", verdict->failure);
    if (verdict->command != NULL) /* people copy it, and text_err() would break its line */
        fprintf(stderr, "  %s\n", verdict->command);
    return status;
}
