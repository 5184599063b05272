#include "analysis/compare/answer/sentences.h"

#include <string.h>

#include "analysis/compare/answer/entrants.h"
#include "analysis/compare/answer/marks.h"
#include "analysis/compare/answer/telling.h"
#include "analysis/rate/words.h"
#include "analysis/record/labels.h"
#include "scenarios/language/expression/objective.h"
#include "scenarios/language/text/ascii.h"

/* "least downtime" */
static const char *best_value(const struct telling *t)
{
    char words[WORDING_TEXT_MAX];
    const struct metric_info *metric = t->table->metric;
    const char *label = wording_text(words, &t->table->wording, label_of_metric(metric).text);
    if (!metric->less_is_better)
        return TEXT("highest %s", label);
    if (metric_is_total_time(metric))
        return TEXT("least %s", label + (starts_with(label, "total ") ? strlen("total ") : 0));
    const bool counts = metric->unit != UNIT_SECONDS && metric->unit != UNIT_RATIO;
    return TEXT("%s %s", counts ? "fewest" : "lowest", label);
}

/* ---- A choice -------------------------------------------------------------------------------- */

/* Continues a sentence about a variant with this failure. */
static const char *predicate_of(const struct telling *t, enum failure_mark mark)
{
    if (mark == FAILURE_MISSED_GOAL)
        return "misses a goal";
    return mark == FAILURE_STAYS_DOWN ? "stays down" : TEXT("has %s", mark_words[mark].noun);
}

/* Why the choice has no shorter timeout, unless its rate says so; or NULL. */
static const char *about_timeout(const struct telling *t, uint32_t choice)
{
    const uint32_t shorter = t->standings[choice].shorter;
    if (shorter == GROUP_NONE && t->standings[choice].varies && t->answer->has_rates)
        return "No timeout of the sweep is too short for it, so a shorter one may pass, too.";
    if (shorter == GROUP_NONE || shorter == t->answer->too_short)
        return NULL;
    const enum failure_mark mark = marks_worst(t->answer, shorter);
    if (mark == FAILURE_MARK_COUNT)
        return TEXT("With %s, some runs have no leader.", telling_label(t, shorter));
    return TEXT("With %s, it %s.", telling_label(t, shorter), predicate_of(t, mark));
}

/* The other variants that were safe. */
static struct name_list safe_rivals(const struct telling *t, uint32_t choice)
{
    struct name_list names = {0};
    for (uint32_t i = 0; i < t->groups->count; i++)
        if (t->entrants[i].family != t->entrants[choice].family && !t->standings[i].is_unsafe)
            telling_add_name(t, &names, telling_name(t, i, false));
    return names;
}

/* Whether another variant under the group's condition has an exclusion in this range. */
static bool has_rival_within(const struct telling *t, uint32_t group, enum exclusion least,
                             enum exclusion most)
{
    const struct entrant *own = &t->entrants[group];
    for (uint32_t i = 0; i < t->groups->count; i++)
        if (t->entrants[i].condition == own->condition && t->entrants[i].family != own->family
            && t->standings[i].out >= least && t->standings[i].out <= most)
            return true;
    return false;
}

static bool has_rival(const struct telling *t, uint32_t group, enum exclusion most)
{
    return has_rival_within(t, group, OUT_NOT, most);
}

/* Why the choice beats the variants that were safe; or NULL. */
static const char *about_rivals(const struct telling *t, uint32_t choice)
{
    bool some_fail = false;
    for (uint32_t i = 0; i < t->groups->count; i++)
        some_fail |= t->standings[i].out > OUT_LONG_TIMEOUT;
    if (has_rival(t, choice, OUT_NOT))
        return TEXT("It has the %s%s.", best_value(t), some_fail ? " of those that pass" : "");
    if (has_rival_within(t, choice, OUT_DESIGN, OUT_DESIGN)
        || !has_rival(t, choice, OUT_STAYS_DOWN))
        return NULL;
    if (t->answer->too_short == choice && has_rival(t, choice, OUT_SHORT_TIMEOUT))
        return "The other variants have far more false failovers.";
    if (t->answer->timeout_key == NULL)
        return "No other variant passes.";
    return TEXT("No timeout of %s passes.", telling_names(t, safe_rivals(t, choice)));
}

static void tell_choice(const struct telling *t, uint32_t choice)
{
    struct answer *a = t->answer;
    const struct standing *standing = &t->standings[choice];
    a->sentence = TEXT("Choose %s.", telling_name(t, choice, true));
    if (a->too_short == choice)
        a->sentence = TEXT(
            "Choose %s, but its timeout of %s is too short: %s.", telling_name(t, choice, true),
            telling_timeout(t, choice),
            rate_words_with_noun(&a->facts[choice].rate, a->checks.objectives[choice].rate_limit)
                .text);
    else if (a->failover != NULL)
        a->sentence = TEXT("%s A failover takes %s (median).", a->sentence, a->failover);
    telling_add_detail(t, about_rivals(t, choice));
    if (a->failover == NULL && standing->varies && !t->all->had_crash)
        telling_add_detail(t, "To measure the failover time, add a fault such as `crash: leader`.");
    tell_rate_of_choice(t, choice);
    telling_add_detail(t, about_timeout(t, choice));
    const enum failure_mark mark = marks_worst(a, choice);
    const bool is_of_rate
        = mark == FAILURE_FALSE_FAILOVERS
          && (a->too_short == choice || a->checks.objectives[choice].rate_limit.is_objective);
    if (mark != FAILURE_MARK_COUNT && !is_of_rate && !t->entrants[choice].has_everyday_split_brain)
        telling_add_detail(t, TEXT("The choice has %s in %s. %s", mark_words[mark].noun,
                                   telling_runs(t, choice, marks_runs(a, choice, mark)),
                                   telling_ask_why(t, choice)));
    const struct traits *traits = &t->all->all[choice].traits;
    const bool had_stalls = traits->has_hiccups || traits->pauses;
    if ((standing->varies || a->facts[choice].shows_rate) && !had_stalls)
        telling_add_detail(
            t,
            "No pauses were tested: one that is nearly as long as the timeout deposes the leader.");
    tell_risks_of_choice(t, choice);
}

/* ---- No choice ------------------------------------------------------------------------------- */

static struct refusal refuse_goals(const struct telling *t, const struct contest *c)
{
    bool is_undecided = false, is_untested = false, is_short = false;
    for (uint32_t i = c->condition; i < t->groups->count; i++) {
        if (t->entrants[i].condition != c->condition || t->standings[i].out == OUT_UNSAFE)
            continue;
        const bool is_open = marks_runs(t->answer, i, FAILURE_OPEN_GOAL) > 0;
        is_undecided |= is_open && t->answer->needs_runs[i];
        is_untested |= is_open;
        is_short |= t->standings[i].out == OUT_SHORT_TIMEOUT;
    }
    const struct objective_verdicts *objectives = &t->answer->checks.objectives[c->condition];
    if (objectives->count > 0 && objectives->all->is_of_shard)
        return (struct refusal){"a shard tests no objective",
                                "Join all shards with `conclave merge`, and compare them."};
    if (is_undecided)
        return (struct refusal){"the goals are undecided", "Add --runs auto."};
    if (is_untested)
        return (struct refusal){"the runs did not test the goals",
                                "`conclave run` tells what is missing."};
    if (is_short)
        return (struct refusal){
            "each timeout misses a goal or is too short",
            "Relax a goal, or add an objective such as `false_failovers < 1/day`."};
    return (struct refusal){"no safe variant meets the goals",
                            "Try other values, or `conclave tune`."};
}

/* One key can vary the timeouts only if all rivals have it. `failure_timeout` does not reach
 * systems and some algorithms. */
static const char *how_to_equalize(const struct telling *t, uint32_t group)
{
    const struct contender *own = &t->all->all[group];
    const char *owner = own->has_own_times;
    bool are_alike = true;
    for (uint32_t i = 0; i < t->groups->count; i++) {
        if (t->entrants[i].condition != t->entrants[group].condition)
            continue;
        are_alike &= t->all->all[i].traits.model == own->traits.model;
        owner = owner != NULL ? owner : t->all->all[i].has_own_times;
    }
    if (are_alike)
        return "Add your machines' stalls (`hiccups`), or make the timeouts equal.";
    if (owner == NULL)
        return "Make the timeouts equal with `failure_timeout`, or vary that with --vary.";
    return TEXT("Make the timeouts equal. %s has its own settings for that: see "
                "`conclave describe %s`.",
                owner, owner);
}

static struct refusal refuse_undisturbed(const struct telling *t, uint32_t group)
{
    const char *name = telling_name(t, group, false);
    if (!t->standings[group].varies)
        return (struct refusal){TEXT("%s has the %s, but also a shorter timeout",
                                     telling_name(t, group, true), best_value(t)),
                                how_to_equalize(t, group)};
    const bool is_left = has_rival(t, group, OUT_UNSAFE) && !has_rival(t, group, OUT_NOT);
    const char *only = is_left ? TEXT("only %s passes, but ", name) : "";
    const struct rate *rate = &t->answer->facts[group].rate;
    if (rate->is_undisturbed && rate->single_stall > 0)
        return (struct refusal){
            TEXT("%sthe rate of false failovers counts only what recurs", only),
            TEXT("%s, or ask `conclave tune`.", rate_single_stall_words(t->arena, rate))};
    if (t->answer->facts[group].false_failover_runs > 0)
        return (struct refusal){
            TEXT("no stall disturbed %s, even at %s, and its false failovers follow a failure",
                 name, telling_timeout(t, group)),
            "A longer timeout hardly helps against these, so ask `conclave tune` for other "
            "settings."};
    return (struct refusal){TEXT("%snothing disturbed %s, even at %s", only, is_left ? "it" : name,
                                 telling_timeout(t, group)),
                            "Add your machines' stalls (`hiccups`), or shorter timeouts."};
}

/* `without` can be GROUP_NONE. */
static struct name_list top_of(const struct telling *t, const struct contest *c, uint32_t without)
{
    struct name_list top = {0};
    for (uint32_t i = c->condition; i < t->groups->count; i++) {
        if (t->entrants[i].condition != c->condition || !t->standings[i].is_top || i == without)
            continue;
        telling_add_name(t, &top, telling_name(t, i, true));
    }
    return top;
}

static struct refusal refuse_tie(const struct telling *t, const struct contest *c)
{
    const char *names = telling_names(t, top_of(t, c, GROUP_NONE));
    bool had_outage = false;
    for (uint32_t i = c->condition; i < t->groups->count; i++)
        had_outage |= t->entrants[i].condition == c->condition && t->standings[i].is_top
                      && t->table->rows[i].estimate > 0;
    if (!had_outage && strcmp(t->table->metric->name, t->answer->outage_metric) == 0)
        return (struct refusal){TEXT("%s have no outage", names),
                                "Add a fault, such as `crash: leader`."};
    const char *hint = "Take any, or decide by another metric: `conclave compare --prefer METRIC`.";
    const struct table_row *best = &t->table->rows[c->subject];
    if (t->entrants[c->subject].ruling == RATE_TOO_HIGH)
        hint = "Each has too many false failovers, so vary the timeout, too, or ask `conclave "
               "tune`.";
    else if (best->at_least || best->measurement.is_cut_off)
        hint = "Long times were cut off: let the faults or the runs last longer.";
    else if (t->standings[c->subject].is_open)
        hint = "Add --runs auto.";
    return (struct refusal){TEXT("%s tie", names), hint};
}

/* The reason continues a sentence about the variant. */
static struct refusal lack_words(const struct telling *t, const struct contest *c)
{
    const struct standing *s = &t->standings[c->subject];
    if (c->lack == LACK_LOG)
        return (struct refusal){
            "its lost writes are not measured",
            "To measure them, " TELLING_SWEEP_AGAIN("workload.acknowledged_by=resource")};
    if (c->lack == LACK_WORKLOAD)
        return (struct refusal){"it has no guard, and no write tested what its paused leader does",
                                "Add a workload: " TELLING_SWEEP_AGAIN("workload.interval=1s")};
    if (c->lack == LACK_FAULTS)
        return (struct refusal){"more faults missed it", "Add `wait_for_leader: true`."};
    if (c->lack == LACK_STORE)
        return (struct refusal){"it has no store, so no fault hit it", "Add `crash: leader`."};
    if (c->lack == LACK_SCENARIO) /* CAVEAT_CONFIGURATION says what to do */
        return (struct refusal){"it was not tested", NULL};
    if (c->lack == LACK_TRANSPORT)
        return (struct refusal){
            "packets are lost, and only some variants default to TCP",
            "Name tcp or datagram: " TELLING_SWEEP_AGAIN("network.transport=tcp")};
    const char *faults = telling_join(t, s->was_isolated ? "" : "`isolate: leader`", " and ",
                                      s->was_paused ? "" : "`pause: leader`");
    const char *verbs
        = telling_join(t, s->was_isolated ? "" : "isolated", " or ", s->was_paused ? "" : "paused");
    return (struct refusal){TEXT("it has no guard, and no run %s its leader", verbs),
                            TEXT("Add %s, for longer than the timeout.", faults)};
}

static struct refusal refuse_untested(const struct telling *t, const struct contest *c)
{
    const struct name_list rivals = top_of(t, c, c->subject);
    const struct refusal lack = lack_words(t, c);
    const char *name = telling_name(t, c->subject, false);
    if (rivals.count == 0)
        return (struct refusal){TEXT("%s does best, but %s", name, lack.reason), lack.hint};
    return (struct refusal){
        TEXT("%s ties with %s, but %s", name, telling_names(t, rivals), lack.reason), lack.hint};
}

static struct refusal refusal_of(const struct telling *t, const struct contest *c)
{
    const char *name = telling_name(t, c->subject, false);
    switch (c->reason) {
    case NO_CHOICE_UNSAFE:
        return (struct refusal){"every variant is unsafe", NULL};
    case NO_CHOICE_STAYS_DOWN:
        if (t->standings[c->subject].out == OUT_NO_SPARE)
            return (struct refusal){"no safe variant can fail over", "Add a node."};
        return (struct refusal){t->standings[c->subject].out == OUT_STAYS_DOWN
                                    ? "every safe variant stays down"
                                    : "no safe variant is highly available in this scenario",
                                telling_ask_why(t, c->subject)};
    case NO_CHOICE_GOALS:
        return refuse_goals(t, c);
    case NO_CHOICE_SHORT_TIMEOUT:
        return refuse_short_timeout(t, c->subject);
    case NO_CHOICE_TOO_LITTLE_COVERED:
        return refuse_uncovered(t, c->subject);
    case NO_CHOICE_UNDISTURBED:
        return refuse_undisturbed(t, c->subject);
    case NO_CHOICE_TIE:
        return refuse_tie(t, c);
    case NO_CHOICE_UNTESTED:
        return refuse_untested(t, c);
    case NO_CHOICE_INCOMPARABLE:
        return (struct refusal){TEXT("%s has no value for %s", name, t->table->metric->name),
                                "Name another metric, or add what this one measures."};
    case CHOICE_MADE:
    case NO_CHOICE_CONDITIONS:
    case NO_CHOICE_COUNT:
        break;
    }
    sim_unreachable();
}

static void tell_refusal(const struct telling *t, struct refusal refusal)
{
    t->answer->sentence = TEXT("No choice: %s.", refusal.reason);
    telling_add_detail(t, refusal.hint);
}

/* ---- Several conditions, or one variant ------------------------------------------------------ */

static const char *condition_of(const struct telling *t, uint32_t group)
{
    const struct factors *f = &t->answer->factors;
    const char *name = "";
    for (const struct factor *one = f->all; one != NULL && one < f->all + f->count; one++)
        if (!entrants_differ_by(one))
            name = telling_join(
                t, name, ", ",
                naming_words(t->naming, factor_caption(one, one->of_group[group], t->arena)));
    return name;
}

static const char *may_be_unsafe(const struct telling *t, const struct contest *c)
{
    return TEXT("%s may be unsafe: %s", telling_name(t, c->subject, false),
                lack_words(t, c).reason);
}

/* Doubts about the first star that has some. */
static const char *about_stars(const struct telling *t)
{
    const struct outcome *o = &t->answer->outcome;
    for (const struct contest *c = o->contests; c < o->contests + o->contest_count; c++) {
        const struct entrant *e = &t->entrants[c->subject];
        const char *name = telling_name(t, c->subject, false);
        if (!t->standings[c->subject].has_star)
            continue;
        if (c->lack != LACK_NOTHING)
            return TEXT("%s. %s", may_be_unsafe(t, c), lack_words(t, c).hint);
        if (t->all->all[c->subject].traits.splits_unavoidably)
            return TEXT("With %s, " TELLING_UNAVOIDABLE, name);
        if (!choice_is_safe_by_design(e))
            return TEXT("The safety of %s rests only on these runs: %s.", name,
                        telling_design_gap(t, c->subject));
    }
    return NULL;
}

/* Why some conditions have no star; or NULL. `said` is the detail before it, or NULL. */
static const char *about_open_cases(const struct telling *t, const char *said)
{
    const struct outcome *o = &t->answer->outcome;
    const struct contest *first = NULL;
    uint32_t count = 0;
    for (const struct contest *c = o->contests; c < o->contests + o->contest_count; c++)
        if (!t->standings[c->subject].has_star && count++ == 0)
            first = c;
    if (first == NULL)
        return NULL;
    const struct refusal why = refusal_of(t, first);
    const char *condition = condition_of(t, first->condition);
    const char *opening = count == 1 ? TEXT("One case has no star (%s):", condition)
                                     : TEXT("%u of %u cases have no star. For example (%s),", count,
                                            o->contest_count, condition);
    /* Beside other cases, a tie is a result, and needs no remedy. */
    const bool has_hint = why.hint != NULL && first->reason != NO_CHOICE_TIE
                          && (said == NULL || strstr(said, why.hint) == NULL);
    return telling_join(t, TEXT("%s %s.", opening, why.reason), " ", has_hint ? why.hint : "");
}

static void tell_grid(const struct telling *t)
{
    const struct outcome *o = &t->answer->outcome;
    const char *best = headlines_of_stars(t->arena, t->answer, t->naming);
    if (best != NULL) {
        t->answer->sentence = TEXT("Best of those that pass: %s.", best);
        const char *doubt = about_stars(t);
        telling_add_detail(t, doubt);
        telling_add_detail(t, about_open_cases(t, doubt));
        return;
    }
    struct refusal first = refusal_of(t, o->contests);
    bool holds_for_all = true;
    for (uint32_t i = 1; holds_for_all && i < o->contest_count; i++)
        holds_for_all = strcmp(refusal_of(t, &o->contests[i]).reason, first.reason) == 0;
    if (!holds_for_all)
        first.reason = TEXT("no case has a clear winner. For example (%s), %s",
                            condition_of(t, o->contests->condition), first.reason);
    tell_refusal(t, first);
}

static void tell_single(const struct telling *t)
{
    struct answer *a = t->answer;
    const enum failure_mark mark = marks_worst(a, 0);
    if (a->checks.has_objectives || mark == FAILURE_OPEN_GOAL)
        a->sentence = TEXT("%s.", checks_words(t->arena, &a->checks, 1));
    else if (mark != FAILURE_MARK_COUNT)
        a->sentence = TEXT("The cluster %s in %s.", predicate_of(t, mark),
                           telling_runs(t, 0, marks_runs(a, 0, mark)));
    else
        a->sentence = "There is only one variant, so there is nothing to choose.";
}

static bool counts_goals(const struct checks *c)
{
    const uint32_t failing = c->variants_with[CHECK_FAILED] + c->variants_with[CHECK_UNDECIDED];
    return c->has_objectives || (c->expectation_count > 0 && failing > 0);
}

/* Whether each condition has rivals, and a name. */
static bool is_grid(const struct telling *t)
{
    const struct outcome *o = &t->answer->outcome;
    return o->contest_count == o->condition_count && *condition_of(t, 0) != '\0';
}

/* Sets the answer's `sentence`, and adds the details that belong to it. */
static void tell_outcome(const struct telling *t)
{
    const struct outcome *o = &t->answer->outcome;
    if (t->answer->obstacle != NULL)
        tell_refusal(t, (struct refusal){t->answer->obstacle, NULL});
    else if (t->groups->count == 1)
        tell_single(t);
    else if (o->choice != GROUP_NONE)
        tell_choice(t, o->choice);
    else if (o->condition_count == 1)
        tell_refusal(t, refusal_of(t, o->contests));
    else if (is_grid(t))
        tell_grid(t);
    else
        tell_refusal(t, (struct refusal){"the variants differ in their conditions",
                                         "To choose, vary a setting under equal conditions."});
}

static const char *without_stop(const struct telling *t, const char *sentence)
{
    return arena_text(t->arena, sentence, strlen(sentence) - strlen("."));
}

static bool is_warning(const struct answer *a)
{
    const struct outcome *o = &a->outcome;
    if (o->choice != GROUP_NONE)
        return a->too_short == o->choice;
    for (uint32_t i = 0; i < o->contest_count; i++)
        if (o->contests[i].reason != NO_CHOICE_UNTESTED
            && o->contests[i].reason != NO_CHOICE_SHORT_TIMEOUT)
            return false;
    return o->contest_count > 0;
}

/* About the first star of a grid whose safety the runs did not test; or NULL. */
static const char *about_untested_star(const struct telling *t)
{
    const struct outcome *o = &t->answer->outcome;
    if (t->answer->obstacle != NULL || o->condition_count < 2)
        return NULL;
    for (const struct contest *c = o->contests; c < o->contests + o->contest_count; c++)
        if (c->lack != LACK_NOTHING && t->standings[c->subject].has_star)
            return may_be_unsafe(t, c);
    return NULL;
}

/* Adds those who are out for other reasons than their safety, unless `rate_detail` tells that. */
static const char *objection_of(const struct telling *t, const char *out_by_design)
{
    struct name_list names = {};
    for (uint32_t i = 0; i < t->groups->count; i++) {
        const enum exclusion out = t->standings[i].out;
        if (out == OUT_SHORT_TIMEOUT && t->answer->rate_detail != NULL)
            continue;
        if (out > OUT_LONG_TIMEOUT && out != OUT_DESIGN && out != OUT_UNSAFE)
            telling_add_name(t, &names, telling_name(t, i, true));
    }
    if (names.count == 0)
        return out_by_design;
    return telling_join(t, out_by_design != NULL ? out_by_design : "", ". ",
                        TEXT("The comparison rules out %s", telling_names(t, names)));
}

struct answer_title sentences_title(struct arena *arena, const struct run_groups *groups,
                                    const struct contenders *all, const struct table *table,
                                    const struct answer *answer, const struct naming *naming)
{
    struct answer a = *answer;
    const struct telling telling
        = {arena, groups, all, table, &a, a.entrants, a.outcome.standings, naming};
    const struct telling *t = &telling;
    if (a.obstacle == NULL && a.outcome.condition_count > 1) {
        const char *problems = headlines_title(arena, &a, naming);
        if (problems != NULL || !is_grid(t))
            return (struct answer_title){.text = problems, .objection = problems};
    }
    a.detail_count = 0;
    a.failover = NULL; /* the plot shows it */
    tell_outcome(t);
    struct answer_title title = {.text = without_stop(t, a.sentence)};
    const char *doubt = about_untested_star(t);
    if (doubt != NULL)
        title.text = TEXT("%s;\n%s", title.text, doubt);
    /* No mark shows this, and such a variant often has the least downtime. */
    const char *out = a.obstacle == NULL ? telling_out_by_design(t) : NULL;
    if (out != NULL)
        title.text = TEXT("%s;\n%s", title.text, out);
    title.is_warning = doubt != NULL || (a.obstacle == NULL && is_warning(&a));
    if (a.obstacle == NULL)
        title.objection = title.is_warning ? title.text : objection_of(t, out);
    title.rate_detail = a.rate_detail;
    return title;
}

void sentences_answer(struct arena *arena, const struct run_groups *groups,
                      const struct contenders *all, const struct table *table, struct answer *a)
{
    const struct outcome *o = &a->outcome;
    const struct telling telling = {arena, groups, all, table, a, a->entrants, o->standings, NULL};
    const struct telling *t = &telling;
    tell_outcome(t);
    tell_version_of_rates(t);
    if (groups->count == 1)
        return;
    if (o->choice == GROUP_NONE && (o->condition_count == 1 || is_grid(t)))
        tell_doubts_about_rates(t);
    bool all_are_unsafe = o->contest_count > 0;
    for (uint32_t i = 0; i < groups->count; i++)
        all_are_unsafe &= o->standings[i].is_unsafe;
    if (a->obstacle == NULL)
        tell_out_by_design(t);
    if (a->obstacle == NULL && (o->condition_count == 1 || all_are_unsafe))
        tell_unsafe(t, o->condition_count == 1);
    if (a->obstacle == NULL && all_are_unsafe && !a->suggests_fencing)
        telling_add_detail(t, telling_ask_why(t, o->contests->subject));
    if (counts_goals(&a->checks))
        telling_add_detail(t, TEXT("%s.", checks_words(arena, &a->checks, groups->count)));
}
