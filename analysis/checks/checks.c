#include "analysis/checks/checks.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/problems/demands.h"
#include "analysis/runner/warnings.h"
#include "sim/observe/metric_traits.h"

static enum check_result worse(enum check_result a, enum check_result b)
{
    return a > b ? a : b;
}

static void add_tally(struct tally *sum, const struct tally *more)
{
    sum->passed += more->passed;
    sum->failed += more->failed;
    sum->undecided += more->undecided;
    sum->unreached += more->unreached;
    sum->excused += more->excused;
    sum->unmeasured += more->unmeasured;
}

/* `may_be_shown`: a `sometimes` needs none of these runs. */
static enum check_result result_of(const struct checked_goal *goal, bool may_be_shown)
{
    const struct tally *t = &goal->tally;
    if (goal->kind != EXPECTED_SOMETIMES && tally_unmet(t) > 0)
        return t->failed > 0 ? CHECK_FAILED : CHECK_UNDECIDED;
    if (t->passed > t->unmeasured || goal->is_moot)
        return CHECK_PASSED;
    return goal->kind != EXPECTED_SOMETIMES || may_be_shown ? CHECK_SKIPPED : CHECK_FAILED;
}

static const char *skip_reason(const struct ledger *ledger, const struct ledger_goal *goal,
                               const struct tally *all)
{
    if (ledger->runs == 0)
        return "the sweep stopped before this variant";
    if (goal->kind == EXPECTED_STEP)
        return "no run reached this step";
    if (goal->kind == EXPECTED_SOMETIMES)
        return all->passed > 0 ? "only other variants showed it" : "no run showed it";
    return goal->cannot_fail != NULL ? goal->cannot_fail : "no run had anything to measure";
}

/* Variants share a goal that has the same kind and text. */
static struct checked_expectation *shared_goal(struct arena *arena, struct checks *c,
                                               struct distinct *places,
                                               const struct ledger_goal *goal)
{
    struct distinct_text *place
        = distinct_entry(&places[goal->kind], goal->text, strlen(goal->text));
    if (place->value == 0) {
        const struct checked_expectation new
            = {{goal->text, .kind = goal->kind},
               .of = arena_array(arena, c->variant_count, sizeof(const struct checked_goal *))};
        ARRAY_APPEND(arena, c->expectations, c->expectation_count, new);
        place->value = (uint32_t) c->expectation_count;
    }
    return &c->expectations[place->value - 1];
}

static bool binds_each_run(const struct ledger *ledger, const struct ledger_goal *goal)
{
    return goal->kind == EXPECTED_ALWAYS && goal->runs == ledger->runs;
}

static bool forbids_failover(const struct ledger *ledger)
{
    for (size_t i = 0; i < ledger->goal_count; i++)
        if (binds_each_run(ledger, &ledger->goals[i])
            && goal_forbids_failover(ledger->goals[i].text))
            return true;
    return false;
}

static bool is_moot(const struct ledger *ledger, const struct ledger_goal *goal)
{
    const bool had_nothing = goal->runs > 0 && goal->tally.unmeasured == goal->runs;
    const bool needs_none = ledger->is_spared || forbids_failover(ledger);
    return goal->kind == EXPECTED_ALWAYS && had_nothing && goal_limits_failover(goal->text)
           && needs_none;
}

static void take_goals(struct arena *arena, struct checks *c, struct distinct *places,
                       uint32_t variant)
{
    struct checked_variant *v = &c->variants[variant];
    v->goals = arena_array(arena, v->ledger->goal_count, sizeof *v->goals);
    for (size_t i = 0; i < v->ledger->goal_count; i++) {
        const struct ledger_goal *goal = &v->ledger->goals[i];
        const struct tally t = goal->tally;
        sim_assert(tally_judged(&t) + t.unreached + t.excused == goal->runs);
        v->goals[i] = (struct checked_goal){goal->text, goal->kind, .tally = t,
                                            .is_moot = is_moot(v->ledger, goal)};
        struct checked_expectation *shared = shared_goal(arena, c, places, goal);
        shared->of[variant] = &v->goals[i];
        shared->all.is_moot |= v->goals[i].is_moot;
        add_tally(&shared->all.tally, &t);
    }
    sim_assert(tally_judged(&v->ledger->invariants.tally) == v->ledger->runs);
}

static bool has_one_seed(const struct checks *c)
{
    for (uint32_t i = 0; i < c->variant_count; i++)
        if (c->variants[i].ledger->runs > 1)
            return false;
    return true;
}

/* One run of any variant is enough for a `sometimes`. Returns the worst result. */
static enum check_result judge_goals(struct arena *arena, struct checks *c, struct distinct *places,
                                     struct checked_variant *v)
{
    const struct ledger *ledger = v->ledger;
    enum check_result worst = CHECK_PASSED;
    const bool lacks_runs = c->rules.is_shard || c->rules.lacks_variants || has_one_seed(c);
    uint64_t failed_steps = 0;
    for (size_t i = 0; i < ledger->goal_count; i++)
        failed_steps += v->goals[i].kind == EXPECTED_STEP ? v->goals[i].tally.failed : 0;
    for (size_t i = 0; i < ledger->goal_count; i++) {
        struct checked_goal *goal = &v->goals[i];
        struct checked_expectation *shared = shared_goal(arena, c, places, &ledger->goals[i]);
        const bool may_be_shown = lacks_runs || shared->all.tally.passed > 0;
        goal->result = result_of(goal, may_be_shown);
        goal->is_cut_short
            = goal->result == CHECK_UNDECIDED && goal->tally.undecided <= failed_steps;
        if (goal->result == CHECK_SKIPPED)
            goal->skipped = skip_reason(ledger, &ledger->goals[i], &shared->all.tally);
        goal->holds_elsewhere = goal->result == CHECK_SKIPPED && goal->kind == EXPECTED_SOMETIMES
                                && shared->all.tally.passed > 0;
        shared->all.result = result_of(&shared->all, may_be_shown);
        if (shared->all.result == CHECK_SKIPPED && shared->all.skipped == NULL)
            shared->all.skipped = goal->skipped;
        shared->worst = worse(shared->worst, goal->result);
        goal->is_untested = goal->result == CHECK_SKIPPED && goal->kind != EXPECTED_SOMETIMES
                            && !c->rules.is_shard;
        shared->all.is_untested |= goal->is_untested;
        v->is_untested |= goal->is_untested;
        v->has_failed |= checked_goal_blames_runs(goal) || goal->tally.unreached > 0;
        worst = worse(worst, goal->result);
    }
    return worst;
}

bool checks_goal_needs_downtime(const char *goal)
{
    const unsigned outages = ABOUT_START | ABOUT_OUTAGES | ABOUT_ANY_OUTAGE | ABOUT_WRITE_OUTAGES
                             | ABOUT_STUCK_CLUSTER;
    return goal_needs_problem(goal, outages) || goal_allows_staying_down(goal);
}

static bool expects_downtime(const struct checks *c, uint32_t variant)
{
    const struct ledger *ledger = c->variants[variant].ledger;
    bool expects = false;
    for (size_t i = 0; i < ledger->goal_count; i++)
        expects |= checks_goal_needs_downtime(ledger->goals[i].text);
    for (size_t i = 0; i < c->objectives[variant].count; i++)
        expects |= checks_goal_needs_downtime(c->objectives[variant].all[i].text);
    return expects;
}

/* The estimate has its own runs, in which rare stalls do occur. But it tests no other goal. */
static bool has_only_rates(const struct checks *c, uint32_t variant)
{
    const struct objective_verdicts *own = &c->objectives[variant];
    bool all_are = !c->rules.is_compared && c->variants[variant].ledger->goal_count == 0;
    for (size_t i = 0; i < own->count; i++)
        all_are &= own->all[i].is_of_estimate && !own->all[i].is_joined;
    return all_are;
}

static bool has_gaps(const struct checks *c, uint32_t variant)
{
    struct untested u = c->variants[variant].ledger->untested;
    if (has_only_rates(c, variant))
        untested_drop_rare_stalls(&u);
    if (u.open + u.never_led > 0 && expects_downtime(c, variant))
        untested_drop_downtime(&u);
    if (c->rules.lacks_variants || c->rules.is_shard)
        untested_drop_shared(&u, NULL);
    for (uint32_t i = 0; i < c->variant_count && u.entry_count > 0; i++)
        untested_drop_shared(&u, &c->variants[i].ledger->untested);
    return untested_any(&u);
}

/* Whether each run must pass an expectation such as `safety_violations > 0`. */
static bool expects_violation(const struct ledger *ledger)
{
    for (size_t i = 0; i < ledger->goal_count; i++)
        if (binds_each_run(ledger, &ledger->goals[i])
            && goal_needs_problem(ledger->goals[i].text, ABOUT_VIOLATIONS))
            return true;
    return false;
}

static void judge_variant(struct arena *arena, struct checks *c, struct distinct *places,
                          uint32_t variant)
{
    struct checked_variant *v = &c->variants[variant];
    const enum objective_result objective = objectives_worst(&c->objectives[variant]);
    v->breaks_invariants = v->ledger->invariants.tally.failed > 0 && !expects_violation(v->ledger);
    const bool fails = objective == OBJECTIVE_FAIL || v->breaks_invariants;
    v->has_failed = fails || v->ledger->limited > 0;
    v->has_goals = c->rules.is_compared || v->ledger->goal_count + c->objectives[variant].count > 0;
    v->is_untested = v->has_gaps = v->has_goals && has_gaps(c, variant);
    enum check_result result = judge_goals(arena, c, places, v);
    if (objective != OBJECTIVE_PASS || v->ledger->untested.ended_early > 0)
        result = worse(result, CHECK_UNDECIDED);
    c->results[variant] = fails ? CHECK_FAILED : result;
}

/* A failed step leaves the expectations undecided, and is their reason. NULL without a goal. */
static const struct checked_goal *worst_goal(const struct checks *c)
{
    const struct checked_goal *worst = NULL;
    for (size_t i = 0; i < c->expectation_count; i++)
        if (worst == NULL || c->expectations[i].all.result > worst->result)
            worst = &c->expectations[i].all;
    return worst;
}

/* NULL: no objective gives the status 1. */
static const char *objective_failure(struct arena *arena, const struct checks *c)
{
    const struct objective_verdict *worst = NULL;
    uint32_t failed = 0;
    for (const struct objective_verdicts *own = c->objectives;
         own < c->objectives + c->variant_count; own++) {
        failed += objectives_worst(own) == OBJECTIVE_FAIL;
        for (size_t k = 0; k < own->count; k++)
            if (worst == NULL || own->all[k].result > worst->result)
                worst = &own->all[k];
    }
    if (worst == NULL || worst->result == OBJECTIVE_PASS)
        return NULL;
    if (failed > 0 && failed < c->variant_count)
        return arena_format(arena, "in %u of %u variants, an objective is not met, such as `%s`",
                            failed, c->variant_count, worst->text);
    if (failed > 0)
        return arena_format(arena, "the objective `%s` is not met", worst->text);
    if (c->skips_objectives)
        return NULL;
    return arena_format(arena, "the objective `%s` is undecided (%s)", worst->text,
                        objective_result_word(worst->result));
}

static const char *failure_of(struct arena *arena, const struct checks *c)
{
    if (c->invariants.result == CHECK_FAILED)
        return "an invariant was violated";
    for (uint32_t i = 0; i < c->variant_count; i++)
        if (c->variants[i].ledger->limited > 0)
            return "runs ended early";
    const struct checked_goal *worst = worst_goal(c);
    if (worst != NULL && worst->result >= CHECK_UNDECIDED)
        return arena_format(arena, "`%s` did not hold in %s run", worst->text,
                            worst->kind == EXPECTED_SOMETIMES ? "any" : "every");
    for (size_t i = 0; i < c->expectation_count; i++)
        if (c->expectations[i].all.tally.unreached > 0)
            return "runs ended before their last step";
    const char *objective = objective_failure(arena, c);
    if (objective != NULL)
        return objective;
    if (c->is_untested)
        return UNTESTED_REASON;
    return c->rules.is_warned ? STRICT_REASON : NULL;
}

static uint64_t bounding_runs_of(const struct checks *c)
{
    uint64_t fewest = UINT64_MAX;
    for (const struct checked_variant *v = c->variants; v < c->variants + c->variant_count; v++) {
        if (v->ledger->untested.tails.too_short > 0)
            return 0; /* an expectation is known to fail after the end */
        for (size_t i = 0; i < v->ledger->goal_count; i++)
            if (v->goals[i].kind != EXPECTED_SOMETIMES && v->goals[i].tally.passed < fewest)
                fewest = v->goals[i].tally.passed;
    }
    return fewest == UINT64_MAX ? 0 : fewest;
}

static bool is_undecided(const struct checks *c)
{
    bool has_failed = c->variants_with[CHECK_FAILED] > 0, is_open = false;
    for (uint32_t i = 0; i < c->variant_count; i++) {
        has_failed |= c->variants[i].has_failed;
        is_open |= objectives_worst(&c->objectives[i]) != OBJECTIVE_PASS;
    }
    return is_open && !has_failed;
}

static void conclude(struct arena *arena, struct checks *c)
{
    for (uint32_t i = 0; i < c->variant_count; i++) {
        const struct checked_variant *v = &c->variants[i];
        c->variants_with[c->results[i]]++;
        c->has_objectives |= c->objectives[i].count > 0;
        c->has_gaps |= v->has_gaps;
        c->is_untested |= v->is_untested;
        add_tally(&c->invariants.tally, &v->ledger->invariants.tally);
        if (v->breaks_invariants)
            c->invariants.result = CHECK_FAILED;
    }
    c->failure = failure_of(arena, c);
    c->is_undecided = is_undecided(c);
    c->bounding_runs = c->failure == NULL ? bounding_runs_of(c) : 0;
}

struct checks checks_judge(struct arena *arena, const struct ledger *ledgers,
                           const struct objective_verdicts *objectives, uint32_t count,
                           struct check_rules rules)
{
    struct checks c = {rules, count, .objectives = objectives, .invariants.text = "invariants"};
    struct distinct places[EXPECTED_KINDS] = {0};
    c.variants = arena_array(arena, (size_t) count + 1, sizeof *c.variants);
    c.results = arena_array(arena, (size_t) count + 1, sizeof *c.results);
    for (uint32_t i = 0; i < count; i++) {
        c.variants[i].ledger = &ledgers[i];
        take_goals(arena, &c, places, i);
    }
    c.skips_objectives = rules.is_shard || rules.selects_seed;
    for (uint32_t i = 0; i < count; i++)
        judge_variant(arena, &c, places, i);
    for (unsigned kind = 0; kind < EXPECTED_KINDS; kind++)
        distinct_free(&places[kind]);
    conclude(arena, &c);
    return c;
}

struct checks checks_of_variant(struct arena *arena, const struct checks *all, uint32_t variant)
{
    struct checked_variant *v = &all->variants[variant];
    struct checks c = {all->rules,
                       1,
                       v,
                       &all->objectives[variant],
                       &all->results[variant],
                       .invariants.text = all->invariants.text,
                       .skips_objectives = all->skips_objectives};
    c.rules.is_warned &= variant == 0;
    for (size_t i = 0; i < v->ledger->goal_count; i++) {
        const struct checked_expectation own = {v->goals[i], .worst = v->goals[i].result};
        ARRAY_APPEND(arena, c.expectations, c.expectation_count, own);
    }
    conclude(arena, &c);
    return c;
}

enum sequence_need checks_need(const struct checks *c, uint32_t group, uint64_t runs)
{
    return sequence_need_of(
        (struct sequence_state){.runs = runs,
                                .has_failed = c->variants[group].has_failed,
                                .is_undecided = objectives_need_runs(&c->objectives[group]),
                                .has_expectations = c->variants[group].ledger->goal_count > 0});
}

static const char *kinds_of(const struct checks *c)
{
    static const char *const kinds[2][2][2]
        = {{{"invariants", "invariants"}, {"expectations", "expectations and invariants"}},
           {{"objectives", "objectives and invariants"},
            {"objectives and expectations", "objectives, expectations and invariants"}}};
    return kinds[c->has_objectives][c->expectation_count > 0][c->invariants.result == CHECK_FAILED];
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
