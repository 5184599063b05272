#include "analysis/compare/answer/verdict.h"

#include <ctype.h>
#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/text.h"
#include "analysis/compare/answer/facts.h"
#include "analysis/compare/answer/leaders.h"
#include "analysis/compare/answer/notes.h"
#include "analysis/compare/winner/flaws.h"
#include "analysis/compare/winner/metric_answer.h"
#include "analysis/store/stored_advice.h"
#include "analysis/store/sweep_plan.h"
#include "analysis/variants/conditions.h"
#include "scenarios/language/text/ascii.h"
#include "sim/observe/metric_traits.h"

#define SENTENCE_LINES 3u
#define SENTENCE_COLUMNS 80
#define NO_DOWNTIME "No variant had downtime"

struct deciding {
    const struct run_groups *groups;
    const struct verdict_question *question;
    const struct contenders *all;
    const struct judgement *judgement; /* of all */
    const struct table *metric;        /* of the question; or NULL */
    struct arena *arena;
    struct verdict *verdict;
    const struct table *shown; /* the first table of a grid */
};

/* With --prefer, the user asks for a choice all the same. */
static bool is_about_election(const struct contenders *all)
{
    return all->study.kind == STUDY_OF_ELECTION && all->preferred == NULL;
}

/* Whether two groups differ only in what a user does not choose between: files of samples, plug-ins
 * or builds. */
static bool differ_in_origin(const struct run_groups *g)
{
    struct distinct choices = {0};
    bool read = true;
    for (uint32_t i = 0; read && i < g->count; i++) {
        const char *const *texts = g->groups[i].texts;
        const char *const choice[] = {texts[GROUP_SCENARIO_TEXT], texts[GROUP_VARIANT],
                                      texts[GROUP_ALGORITHM], texts[GROUP_SETTINGS]};
        read = distinct_entry(&choices, choice, sizeof choice) != NULL;
    }
    bool differ = read && choices.count < g->count;
    distinct_free(&choices);
    return differ;
}

/* Why the variants cannot be ranked; or NULL. */
static const char *find_obstacle(const struct run_groups *groups, const struct contenders *c,
                                 struct arena *arena)
{
    if (differ_in_origin(groups))
        return "the runs used different sample files, plug-ins or builds of Conclave";
    if (c->limited > 0)
        return "some runs ended early, at the event or memory limit";
    if (c->preferred == NULL && c->all[0].traits.ends_with_steps)
        return "each run ends with its last step, so their durations differ";
    if (c->preferred == NULL && contenders_differ_in_duration(c))
        return "their durations differ; `compare --prefer METRIC` ranks them by one metric";
    for (size_t i = 0; c->preferred != NULL && i < c->count; i++) {
        const struct contender *own = &c->all[i];
        const bool had_no_outage
            = metric_is_outage(c->preferred)
              && (own->traits.writes || !metric_has_flag(c->preferred, METRIC_OF_WRITES));
        if (had_no_outage ? own->preferred.is_unknown : own->preferred.is_missing)
            return arena_format(arena, "%s has no value for %s", own->name, c->preferred->name);
    }
    return NULL;
}

static void judge_all(const struct contenders *c, struct judgement *judgement)
{
    const struct judgement_request request = {.contenders = c->all,
                                              .count = c->count,
                                              .z = c->z,
                                              .prefers = c->preferred != NULL,
                                              .has_own_price = c->has_own_price};
    judge(&request, judgement);
}

static uint32_t group_named(const struct run_groups *groups, const char *name)
{
    for (uint32_t i = 0; name != NULL && i < groups->count; i++)
        if (strcmp(groups->groups[i].name, name) == 0
            || strcmp(groups->groups[i].texts[GROUP_VARIANT], name) == 0)
            return i;
    return GROUP_NONE;
}

/* A variant that a fault has missed looks better than it is. */
static bool wins_by_missing(const struct contenders *c, const struct judgement *j)
{
    if (j->decision != DECISION_WINNER || variation_of(c->all, c->count) != VARIES_SETUP)
        return false;
    const double own = contender_mean(&c->all[j->best], SCORE_MISSED_ENTRY);
    for (size_t i = 0; i < c->count; i++)
        if (own > contender_mean(&c->all[i], SCORE_MISSED_ENTRY) + EVIDENCE_TIE)
            return true;
    return false;
}

/* ---- The answer ------------------------------------------------------------------------------ */

static struct answer refusal(const char *obstacle)
{
    return (struct answer){.headline = "The variants cannot be ranked", .reason = obstacle};
}

/* The variants that are ranked. Do not free their contenders. */
struct candidates {
    struct contenders contenders;
    uint32_t *groups;
    size_t baseline;
};

static struct candidates find_candidates(const struct deciding *d, bool only_admitted)
{
    const uint32_t named = group_named(d->groups, d->question->baseline), count = d->groups->count;
    struct candidates some = {*d->all, arena_array(d->arena, count, sizeof *some.groups), 0};
    struct contenders *c = &some.contenders;
    c->all = arena_array(d->arena, count, sizeof *c->all);
    c->failed = arena_array(d->arena, count, sizeof *c->failed);
    c->count = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (only_admitted && !checks_admit(&d->verdict->checks, i))
            continue;
        const uint32_t so_far = some.groups[some.baseline];
        if (i == named || (so_far != named && contenders_comes_before(d->all, i, so_far)))
            some.baseline = c->count;
        c->all[c->count] = d->all->all[i];
        c->failed[c->count] = d->all->failed[i];
        some.groups[c->count++] = i;
    }
    return some;
}

static struct answer choose(const struct deciding *d, const struct candidates *some,
                            const struct judgement *j)
{
    const struct contenders *c = &some->contenders;
    struct verdict *v = d->verdict;
    if (wins_by_missing(c, j))
        return refusal(arena_format(
            d->arena, "%s does best, but fewer faults took effect in it than in another variant",
            c->all[j->best].name));
    struct answer a = sentences_answer(d->arena, c, j, some->baseline);
    if (v->decision == VERDICT_EFFECT || d->groups->count == 1)
        return a;
    if (j->decision == DECISION_WINNER && checks_admit(&v->checks, some->groups[j->best])) {
        if (c->count == 1)
            a.recommends = flaws_of(c->all, d->judgement->standings[*some->groups].defect) == 0;
        const bool is_tested = c->all[j->best].untested.missed == 0;
        v->choice = some->groups[j->best];
        v->decision = a.recommends && is_tested ? VERDICT_CHOOSE : VERDICT_RESERVED;
        v->messages_decide = c->count > 1 && j->step == STEP_MESSAGES;
    }
    for (size_t i = 0;
         (j->decision == DECISION_TIE || j->decision == DECISION_UNDECIDED) && i < c->count; i++)
        v->is_top[some->groups[i]] = j->standings[i].out_at == STEP_COUNT;
    for (size_t i = 0; i < c->count; i++)
        v->needs_runs[some->groups[i]]
            |= j->decision == DECISION_UNDECIDED && v->is_top[some->groups[i]];
    return a;
}

/* The user's own word for the metric, unless that is a stored name that tables do not print. */
static const char *asked_name(const struct deciding *d)
{
    return d->question->metric != NULL ? d->question->metric : d->metric->metric->name;
}

static struct answer rank_by_metric(const struct deciding *d, const struct candidates *some)
{
    struct verdict *v = d->verdict;
    const uint32_t count = (uint32_t) some->contenders.count;
    bool is_open;
    const uint32_t best = metric_winner(d->metric, NULL, some->groups, count, &is_open);
    const uint64_t never_led = best != GROUP_NONE ? v->sums[some->groups[best]].never_led : 0;
    if (never_led > 0)
        return refusal(arena_format(d->arena, "%s does best, but never had a leader in %s",
                                    some->contenders.all[best].name,
                                    phrase_counted(never_led, "run").text));
    struct answer a = metric_answer(d->arena, d->metric, asked_name(d), d->groups, v->problems,
                                    facts_outage_free(d->arena, v, d->metric), some->groups, count);
    if (!is_about_election(d->all))
        return a;
    uint32_t unsafe = 0;
    for (uint32_t i = 0; i < count; i++) {
        v->needs_runs[some->groups[i]] |= is_open;
        unsafe += problems_have_overlap(&v->problems[some->groups[i]]);
    }
    if (unsafe > 0 && a.reason == NULL) { /* two winners can be cheaper than one */
        a.headline = arena_format(d->arena, "%s, but %s had split brain", a.headline,
                                  count == 1 ? "it" : phrase_counted(unsafe, "variant").text);
        a.summary = NULL;
    }
    return a;
}

static struct answer rank(const struct deciding *d, const struct candidates *some)
{
    const struct contenders *c = &some->contenders;
    if (d->metric != NULL)
        return rank_by_metric(d, some);
    if (c->count == d->all->count)
        return choose(d, some, d->judgement);
    struct judgement j;
    judge_all(c, &j);
    const struct answer a = choose(d, some, &j);
    judgement_free(&j);
    return a;
}

/* Whether the answer counts the variants that pass, and ranks only those. The judgement itself puts
 * invariants first, unless a metric is asked for. */
static bool counts_variants(const struct deciding *d)
{
    const struct checks *c = &d->verdict->checks;
    const bool asks_for_metric = d->metric != NULL || d->all->preferred != NULL;
    const uint32_t undecided = c->expectation_count > 0 ? c->variants_with[CHECK_UNDECIDED] : 0;
    const bool some_fail = d->groups->count > 1 && c->variants_with[CHECK_FAILED] + undecided > 0;
    return c->has_objectives || (some_fail && (c->expectation_count > 0 || asks_for_metric));
}

/* The headline of an answer, to continue a sentence. */
static const char *as_clause(struct arena *arena, const struct answer *a)
{
    const char *const openings[] = {"Choose ", "The ", "There ", "No ", "Less ", "Every "};
    for (size_t i = 0; i < sizeof openings / sizeof *openings; i++)
        if (starts_with(a->headline, openings[i]))
            return arena_format(arena, "%c%s", tolower((unsigned char) *a->headline),
                                a->headline + 1);
    return a->headline;
}

static struct answer count_variants(const struct deciding *d, bool can_rank)
{
    struct verdict *v = d->verdict;
    const struct candidates some = find_candidates(d, true);
    const bool was_asked = d->metric != NULL || d->all->preferred != NULL;
    const bool has_candidates = can_rank && some.contenders.count > 0;
    const struct answer best = has_candidates ? rank(d, &some) : (struct answer){0};
    const bool is_ranked = has_candidates && some.contenders.count > 1;
    struct answer a = {0};
    if (is_ranked && (was_asked || best.recommends)) {
        a = best;
        a.summary = NULL;
        a.reason_has_own_flaws = false;
        a.reason = arena_format(d->arena, "of those that %s, %s",
                                v->checks.variants_with[CHECK_SKIPPED] > 0 ? "fail none" : "do",
                                as_clause(d->arena, &best));
    } else if (is_ranked && v->decision != VERDICT_EFFECT) {
        a.caveats[CAVEAT_NO_CHOICE]
            = arena_format(d->arena, "None is chosen: %s.", as_clause(d->arena, &best));
    }
    if (a.reason == NULL)
        memset(v->is_top, 0, d->groups->count * sizeof *v->is_top);
    a.headline = checks_words(d->arena, &v->checks, d->groups->count);
    return a;
}

/* Sets the factors and the grid. Only names form a grid of variants that cannot be ranked. */
static void arrange(const struct deciding *d, const struct view *view)
{
    struct verdict *v = d->verdict;
    v->factors = factors_assign(d->groups, d->all, view, d->arena);
    v->grid = curves_of(&v->factors, d->groups, d->arena);
    v->curves = (struct curves){0};
    if (v->grid.key == NULL)
        return;
    const bool can_rank = find_obstacle(d->groups, d->all, d->arena) == NULL;
    if (v->grid.has_blocks && (can_rank || v->factors.are_chosen))
        return;
    const bool of_algorithms = d->all->differ_in_algorithm;
    const bool is_matched
        = (of_algorithms && leaders_match_key(v->grid.key)) || is_about_election(d->all);
    const bool is_choice = variation_of(d->all->all, d->all->count) == VARIES_SETUP && !is_matched;
    if (!can_rank || (is_choice && d->groups->count <= LISTED_VARIANTS_MAX))
        v->grid = (struct curves){0};
    else if (of_algorithms && !is_choice && curves_compete(&v->grid, d->all))
        v->curves = v->grid;
}

bool verdict_fix_factor(struct verdict *v, const struct run_groups *groups, struct arena *arena)
{
    if (v->grid.count == 0 || !factors_fix_last(&v->factors, NULL))
        return false;
    v->grid = curves_of(&v->factors, groups, arena);
    return true;
}

/* Whether the variants are more than one list of rivals. */
static bool has_conditions(const struct factors *f)
{
    return f->count > 1 || (f->count == 1 && !f->all[0].competes);
}

static struct answer answer_of(const struct deciding *d)
{
    struct verdict *v = d->verdict;
    const enum variation variation = variation_of(d->all->all, d->all->count);
    const char *obstacle = find_obstacle(d->groups, d->all, d->arena);
    /* A choice is advice about settings. This is no obstacle for arrange(): rows form a grid. */
    if (obstacle == NULL && d->all->doubt != NULL && d->groups->count > 1)
        obstacle = "some stored runs could not be repeated, so their settings are unknown";
    if (obstacle == NULL)
        v->decision = variation == VARIES_SETUP ? VERDICT_OPEN : VERDICT_EFFECT;
    const bool can_rank = obstacle == NULL || (d->metric != NULL && d->all->limited == 0);
    const bool is_election_grid = is_about_election(d->all) && has_conditions(&v->factors);
    const bool is_grid
        = leaders_match_settings(v, d->all) || variation == VARIES_GRID || is_election_grid;
    if (counts_variants(d))
        return count_variants(d, can_rank && !is_grid);
    const struct candidates all = find_candidates(d, false);
    if (!can_rank)
        return refusal(obstacle);
    const bool has_only_faults = curves_are_named(&v->grid) && variation == VARIES_CONDITIONS;
    if (has_only_faults && d->metric == NULL && d->all->preferred == NULL)
        return leaders_answer(d->arena, d->shown, v);
    const struct answer overall = rank(d, &all);
    if (!is_grid || (d->metric != NULL && !table_is_stored(d->metric)))
        return overall;
    memset(v->is_top, 0, d->groups->count * sizeof *v->is_top);
    memset(v->needs_runs, 0, d->groups->count * sizeof *v->needs_runs);
    v->decision = v->decision == VERDICT_EFFECT ? VERDICT_EFFECT : VERDICT_OPEN;
    v->choice = GROUP_NONE; /* each condition has its own */
    const bool counts_marks = v->factors.count > 1 || is_election_grid;
    return counts_marks ? leaders_answer(d->arena, d->shown, v) : overall;
}

/* ---- Its sentence and caveats ---------------------------------------------------------------- */

struct phrase verdict_runs(const struct run_groups *g)
{
    for (uint32_t i = 1; i < g->count; i++)
        if (g->groups[i].runs != g->groups[0].runs)
            return phrase_format("%s in all", phrase_counted(g->run_count, "run").text);
    return phrase_format("%s each", phrase_counted(g->groups[0].runs, "run").text);
}

static bool fits(struct arena *arena, const char *sentence)
{
    struct builder b;
    unsigned lines = 1;
    text_fit(builder_open(&b, arena), sentence, SENTENCE_COLUMNS);
    for (const char *at = builder_close(&b); *at != '\0'; at++)
        lines += at[0] == '\n' && at[1] != '\0';
    return lines <= SENTENCE_LINES;
}

/* Long names can leave no room for the reason. The table has its values. */
static const char *sentence_of(const struct deciding *d, struct answer *a)
{
    const char *head = d->groups->count == 1 ? a->headline
                                             : arena_format(d->arena, "%s (%s)", a->headline,
                                                            verdict_runs(d->groups).text);
    if (a->reason != NULL) {
        const char *whole = arena_format(d->arena, "%s: %s.", head, a->reason);
        if (fits(d->arena, whole))
            return whole;
    }
    a->reason = NULL;
    return arena_format(d->arena, "%s.", head);
}

/* A grid of messages must not stand above "no relevant difference", which is about downtime. */
static struct answer for_table(const struct deciding *d, struct answer a)
{
    const bool was_asked = d->metric != NULL || d->all->preferred != NULL;
    const bool has_grid_of_messages
        = !was_asked && d->verdict->grid.count > 0 && verdict_costs(d->verdict).count > 0;
    if (a.summary == NULL || !has_grid_of_messages)
        return a;
    return (struct answer){.headline = NO_DOWNTIME, .summary = NO_DOWNTIME};
}

/* `missing` is the clause of missing_runs_read(). The best variant may be one without runs. */
static void decide(const struct deciding *d, const char *missing)
{
    struct verdict *v = d->verdict;
    const char **caveats = v->answer.caveats;
    v->answer = missing != NULL ? (struct answer){.headline = SWEEP_INCOMPLETE, .reason = missing}
                                : for_table(d, answer_of(d));
    v->text = v->sentence = sentence_of(d, &v->answer);
    if (v->answer.summary != NULL) {
        const bool needs_runs = caveats[CAVEAT_SIGNIFICANCE] != NULL;
        v->summary
            = arena_format(d->arena, "%s (%s)%s.", v->answer.summary, verdict_runs(d->groups).text,
                           needs_runs ? "; try `sweep --runs auto`" : "");
    }
    sentences_qualify(d->arena, d->all, d->judgement, &v->answer);
    notes_add(d->arena, d->groups, d->all, d->metric != NULL, v);
}

/* ---- Reading --------------------------------------------------------------------------------- */

/* A database of 0.3.0 has only the text and the choice of `tune`, so the headline follows from the
 * choice and its runs. The first variant has the present settings. */
static void head_advice(const struct contenders *c, const char *variant, struct arena *arena,
                        struct verdict *v)
{
    v->decision = v->choice == GROUP_NONE ? VERDICT_OPEN : VERDICT_RESERVED;
    if (v->choice == GROUP_NONE) {
        v->answer.headline = "No settings meet all requirements";
    } else if (contender_runs_with(&c->all[v->choice], SCORE_BROKEN) > 0) {
        v->answer.headline = "The cluster violates an invariant even with the best settings";
    } else if (v->choice == 0) {
        v->answer.headline = "The search found no better settings";
    } else {
        v->answer.headline = arena_format(arena, "Choose %s", variant);
        v->decision = VERDICT_CHOOSE;
    }
}

/* `tune` weighs its runs and obeys options that the runs do not show, so its own answer counts. The
 * verdict stays without a text if there is none, or if the user looks only at other variants. */
static bool read_advice(struct database *database, const struct run_groups *groups,
                        const struct contenders *c, struct arena *arena, struct verdict *v,
                        struct failure *failure)
{
    struct stored_advice advice;
    if (!stored_advice_read(database, arena, &advice, failure))
        return false;
    v->choice = group_named(groups, advice.choice);
    if (advice.sentence != NULL && (advice.choice == NULL || v->choice != GROUP_NONE)) {
        v->text = v->sentence = advice.sentence;
        v->is_advice = true;
        head_advice(c, advice.choice, arena, v);
        v->answer.headline = advice.headline != NULL ? advice.headline : v->answer.headline;
    }
    return true;
}

static const struct metric_info *first_metric(const struct deciding *d)
{
    const char *name = d->question->metric != NULL ? d->question->metric : d->question->prefer;
    const struct text_list costs = verdict_costs(d->verdict);
    if (name == NULL)
        name = costs.count > 0 ? costs.texts[0] : d->verdict->outage_metric;
    return &metric_infos[metric_find(name, strlen(name))];
}

bool verdict_judge(struct database *database, const struct run_groups *groups,
                   const struct contenders *all, const struct verdict_question *q,
                   struct arena *arena, struct verdict *v, struct failure *failure)
{
    *v = (struct verdict){.decision = VERDICT_OPEN, .choice = GROUP_NONE};
    if (groups->count == 0) {
        v->text = v->sentence = "The variants cannot be ranked: the database has no runs.";
        return true;
    }
    if (!checks_read(database, groups, all, (struct check_rules){.is_shard = q->is_shard}, arena,
                     &v->checks, failure)
        || !early_ends_read(database, groups, arena, &v->ends, failure))
        return false;
    struct judgement judgement;
    judge_all(all, &judgement);
    struct table metric = {0};
    const bool is_of_metric = q->metric != NULL || is_about_election(all);
    const struct deciding d
        = {groups, q, all, &judgement, is_of_metric ? &metric : NULL, arena, v, &metric};
    facts_gather(arena, all, &judgement, v);
    bool good = true;
    if (q->metric == NULL && q->prefer == NULL && all->doubt == NULL)
        good = read_advice(database, groups, all, arena, v, failure);
    const char *missing = NULL;
    if (good && !q->is_shard)
        good = missing_runs_read(database, arena, &missing, failure);
    if (good && !v->is_advice && missing == NULL)
        arrange(&d, &(struct view){0});
    v->outage_metric = facts_outage_metric(v, groups->count);
    good = good && verdict_table(database, v, first_metric(&d), &metric, failure);
    if (good && !v->is_advice)
        decide(&d, missing);
    /* The view applies only now, so that it cannot change the answer. */
    v->interval = q->view.interval;
    if (good && (q->view.series != NULL || q->view.x != NULL)) {
        arrange(&d, &q->view);
        const bool may_lack_values = q->is_shard || missing != NULL;
        good = may_lack_values || factors_check(&v->factors, &q->view, failure);
    }
    table_free(&metric);
    judgement_free(&judgement);
    return good;
}

bool verdict_read(struct database *database, const struct run_groups *groups,
                  const struct verdict_question *q, struct arena *arena, struct verdict *v,
                  struct failure *failure)
{
    struct contenders all = {0};
    *v = (struct verdict){.decision = VERDICT_OPEN, .choice = GROUP_NONE};
    const bool good
        = (groups->count == 0 || contenders_read(database, groups, q->prefer, &all, failure))
          && verdict_judge(database, groups, &all, q, arena, v, failure);
    contenders_free(&all);
    return good;
}

bool verdict_table(struct database *database, const struct verdict *v,
                   const struct metric_info *metric, struct table *t, struct failure *failure)
{
    const bool read = table_read(database, metric, &v->ends.complete, t, failure);
    if (read)
        table_set_intervals(t, v->interval);
    const bool of_writes = metric_has_family(metric, FAMILY_WRITE_OUTAGE)
                           && metric_has_statistic(metric, STATISTIC_OF_SAMPLES);
    for (size_t i = 0; read && of_writes && i < t->count; i++) {
        /* Earlier versions did not store that a write outage was open. It begins a little before
         * or after the outage of the leader. */
        const struct problems *h = &v->problems[i];
        const double remaining = fmax(flaws_stay_down(h) ? h->of[PROBLEM_STAYS_DOWN].remaining : 0,
                                      h->of[PROBLEM_OUTAGE].remaining);
        const bool may_be_open = t->rows[i].sample_count == 0 && !t->rows[i].worst.open;
        if (may_be_open && remaining > h->of[PROBLEM_OUTAGE].longest
            && 2 * t->rows[i].worst.value > remaining)
            table_leave_open(&t->rows[i]);
    }
    return read;
}
