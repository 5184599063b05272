#include "analysis/compare/objectives/checks.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/compare/variants/gaps.h"
#include "analysis/store/read/figures.h"

struct counting {
    const struct run_groups *groups;
    const struct contenders *contenders;
    struct arena *arena;
    struct checks *checks;
    struct distinct texts; /* their numbers are the places of the expectations */
};

/* NULL: the run does not count. */
static struct expectation_runs *runs_of(struct counting *c, int64_t run, const char *text)
{
    struct checks *all = c->checks;
    const uint32_t group = groups_of(c->groups, run);
    if (group == GROUP_NONE)
        return NULL;
    const struct distinct_text *entry = distinct_entry(&c->texts, text, strlen(text));
    if (entry->number == all->expectation_count) {
        const struct checked_expectation new
            = {.text = arena_format(c->arena, "%s", text),
               .of = arena_array(c->arena, c->groups->count, sizeof *new.of)};
        ARRAY_APPEND(c->arena, all->expectations, all->expectation_count, new);
    }
    return &all->expectations[entry->number].of[group];
}

static bool ends_in_outage(const struct counting *c, const struct stored_expectation *row)
{
    const struct contender *own = &c->contenders->all[groups_of(c->groups, row->run)];
    const struct scores *run = bsearch(&(struct scores){.seed = (uint64_t) row->seed}, own->runs,
                                       own->run_count, sizeof *run, scores_by_seed);
    return run != NULL && run->of[SCORE_OPEN] > 0;
}

static bool count_runs(struct database *database, struct counting *c, struct failure *failure)
{
    struct stored_expectation row;
    struct selection rows = select_expectations(database, &row, failure);
    while (selection_next(&rows)) {
        struct expectation_runs *runs = runs_of(c, row.run, row.text);
        if (runs == NULL || runs->last_run == row.run) /* a list can have a text twice */
            continue;
        runs->last_run = row.run;
        runs->passed += row.passed;
        runs->undecided += row.undecided;
        runs->cut_off += row.undecided && ends_in_outage(c, &row);
        runs->failed += !row.passed && !row.undecided;
    }
    if (!selection_close(&rows))
        return false;
    struct stored_unmeasured empty;
    rows = select_unmeasured(database, &empty, failure);
    while (selection_next(&rows)) {
        struct expectation_runs *runs = runs_of(c, empty.run, empty.text);
        if (runs != NULL)
            runs->unmeasured++;
    }
    return selection_close(&rows);
}

static enum check_result worse(enum check_result a, enum check_result b)
{
    return a > b ? a : b;
}

/* One run of any variant is enough for a `sometimes`. */
static void judge_expectation(struct checked_expectation *e, const struct run_groups *groups,
                              const struct contenders *contenders, bool is_shard)
{
    bool may_be_shown = is_shard;
    for (uint32_t i = 0; i < groups->count; i++)
        may_be_shown |= e->of[i].passed > e->of[i].unmeasured;
    e->sometimes = true;
    for (uint32_t i = 0; i < groups->count; i++) {
        struct expectation_runs *runs = &e->of[i];
        if (runs->passed + runs->failed + runs->undecided == 0)
            continue;
        runs->sometimes = !contenders_is_binding(contenders, i, e->text);
        const struct contender *own = &contenders->all[i];
        const bool are_cut_off = runs->cut_off > 0 && runs->cut_off == runs->undecided;
        const bool others_pass = !runs->sometimes && runs->passed > 0 && runs->failed == 0;
        runs->is_excused
            = are_cut_off && others_pass
              && gaps_end_as_usual(&own->untested, &own->problems, contenders->z == Z_SEQUENTIAL);
        if (runs->sometimes ? !may_be_shown : runs->failed > 0)
            runs->result = CHECK_FAILED;
        else if (!runs->sometimes && runs->undecided > 0 && !runs->is_excused)
            runs->result = CHECK_UNDECIDED;
        else
            runs->result = runs->passed > runs->unmeasured ? CHECK_PASSED : CHECK_SKIPPED;
        e->sometimes &= runs->sometimes;
        e->worst = worse(e->worst, runs->result);
    }
}

static enum check_result result_of(const struct checks *c, const struct contender *own,
                                   uint32_t group)
{
    const enum objective_result objective = objectives_worst(&c->objectives[group]);
    if (objective == OBJECTIVE_FAIL || problems_have(&own->problems, PROBLEM_VIOLATION))
        return CHECK_FAILED;
    const bool is_decided = objective == OBJECTIVE_PASS && own->untested.ended_early == 0;
    enum check_result result = is_decided ? CHECK_PASSED : CHECK_UNDECIDED;
    for (size_t i = 0; i < c->expectation_count; i++)
        result = worse(result, c->expectations[i].of[group].result);
    return result;
}

bool checks_read(struct database *database, const struct run_groups *groups,
                 const struct contenders *contenders, bool is_shard, struct arena *arena,
                 struct checks *c, struct failure *failure)
{
    *c = (struct checks){.objectives = objectives_read(database, groups, arena, failure)};
    c->results = arena_array(arena, (size_t) groups->count + 1, sizeof *c->results);
    struct counting counting
        = {.groups = groups, .contenders = contenders, .arena = arena, .checks = c};
    const bool read = c->objectives != NULL && count_runs(database, &counting, failure);
    distinct_free(&counting.texts);
    if (!read)
        return false;
    for (size_t i = 0; i < c->expectation_count; i++)
        judge_expectation(&c->expectations[i], groups, contenders, is_shard);
    for (uint32_t i = 0; i < groups->count; i++) {
        c->results[i] = result_of(c, &contenders->all[i], i);
        c->variants_with[c->results[i]]++;
        c->has_objectives |= c->objectives[i].count > 0;
        c->has_violations |= problems_have(&contenders->all[i].problems, PROBLEM_VIOLATION);
    }
    return true;
}

enum sequence_need checks_need(const struct checks *c, uint32_t group, uint64_t runs)
{
    struct sequence_state state = {.runs = runs,
                                   .has_failed = c->results[group] == CHECK_FAILED,
                                   .is_undecided = objectives_need_runs(&c->objectives[group])};
    for (size_t i = 0; i < c->expectation_count; i++) {
        const enum check_result result = c->expectations[i].of[group].result;
        state.has_expectations |= result != CHECK_ABSENT;
        state.has_failed |= result == CHECK_UNDECIDED;
    }
    return sequence_need_of(state);
}

bool checks_admit(const struct checks *c, uint32_t group)
{
    return c->results[group] <= CHECK_SKIPPED;
}

static const char *kinds_of(const struct checks *c)
{
    static const char *const kinds[2][2][2]
        = {{{"invariants", "invariants"}, {"expectations", "expectations and invariants"}},
           {{"objectives", "objectives and invariants"},
            {"objectives and expectations", "objectives, expectations and invariants"}}};
    return kinds[c->has_objectives][c->expectation_count > 0][c->has_violations];
}

const char *checks_words(struct arena *arena, const struct checks *c, uint32_t variants)
{
    const uint32_t passed = c->variants_with[CHECK_PASSED];
    const bool all_fail = c->variants_with[CHECK_FAILED] == variants;
    if (passed == 0 && !all_fail)
        return arena_format(arena, "The runs cannot tell whether %s meets all %s",
                            variants == 1 ? "the cluster" : "any variant", kinds_of(c));
    if (variants == 1)
        return arena_format(arena, "The cluster %s all %s", all_fail ? "does not meet" : "meets",
                            kinds_of(c));
    if (all_fail)
        return arena_format(arena, "No variant meets all %s", kinds_of(c));
    return arena_format(arena, "%u of %u variants %s all %s", passed, variants,
                        plural(passed, "meets", "meet"), kinds_of(c));
}

const char *checks_objective_failure(struct arena *arena,
                                     const struct objective_verdicts *objectives, uint32_t count,
                                     bool strict)
{
    const struct objective_verdict *worst = NULL;
    for (uint32_t i = 0; i < count; i++)
        for (size_t k = 0; k < objectives[i].count; k++)
            if (worst == NULL || objectives[i].all[k].result > worst->result)
                worst = &objectives[i].all[k];
    if (worst == NULL || !objective_fails(worst->result, strict))
        return NULL;
    uint32_t failed = 0;
    for (uint32_t i = 0; i < count; i++)
        failed += objectives_worst(&objectives[i]) == OBJECTIVE_FAIL;
    if (failed > 0 && failed < count)
        return arena_format(arena, "in %u of %u variants, an objective is not met, such as `%s`",
                            failed, count, worst->text);
    if (failed > 0)
        return arena_format(arena, "the objective `%s` is not met", worst->text);
    return arena_format(arena, "--strict: the objective `%s` is undecided (%s)", worst->text,
                        objective_result_word(worst->result));
}
