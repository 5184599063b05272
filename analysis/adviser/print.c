#include "analysis/adviser/print.h"

#include <ctype.h>
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/rates.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/rate/words.h"
#include "scenarios/language/warnings/warnings.h"
#include "sim/assert.h"
#include "sim/faults/fault.h"

/* ---- The verdict ----------------------------------------------------------------------------- */

static uint64_t runs_of(const struct candidate *candidate, unsigned column)
{
    uint64_t runs = 0;
    for (unsigned fresh = 0; fresh < 2; fresh++)
        runs += candidate->cells[column][fresh] != NULL
                    ? candidate->cells[column][fresh]->problems.runs
                    : 0;
    return runs;
}

static const char *what_was_tested(struct advice_table *t)
{
    unsigned failures = 0;
    for (unsigned column = COLUMN_CRASH; column < t->column_count; column++)
        failures += t->columns[column].role != ROLE_OWN && runs_of(t->present, column) > 0;
    return arena_format(&t->arena, "%s and %s",
                        phrase_counted(runs_of(t->present, COLUMN_WRITTEN), "run").text,
                        phrase_counted(failures, "standard failure").text);
}

static const char *const mark_words[TOPIC_COUNT]
    = {[TOPIC_INVARIANTS] = "an invariant violation",
       [TOPIC_SPLIT_BRAIN] = "split brain",
       [TOPIC_DOUBLE_GRANTS] = "double grants",
       [TOPIC_LOST_WRITES] = "lost writes",
       [TOPIC_STORMS] = "an election storm",
       [TOPIC_DOWNTIME] = "so much downtime that `conclave run` reports it as a problem",
       [TOPIC_LEADER_CHANGES] = "leader changes that `conclave run` reports as a problem"};

const char *advice_mark_words(struct advice_table *t, enum problem_topic topic)
{
    const struct cell *cell = candidate_cell(t->choice, COLUMN_WRITTEN);
    return arena_format(&t->arena, "%" PRIu64 " of %" PRIu64 " runs %s %s (seed %" PRIu64 ")",
                        cell->marks[topic], cell->problems.runs,
                        cell->marks[topic] == 1 ? "has" : "have",
                        table_worded(t, mark_words[topic]), cell->marked_seeds[topic]);
}

/* The summary of `run` is stricter than the advice, so it can mark what is no finding. Names the
 * choice's first mark that is new, or else its first one that the present settings have too. */
static const char *marks_words(struct advice_table *t, bool is_new)
{
    for (unsigned topic = 0; topic < TOPIC_COUNT; topic++)
        if (rule_is_marked(t->choice, topic) && rule_is_marked(t->present, topic) != is_new
            && (topic != TOPIC_SPLIT_BRAIN || t->everyday_problems == 0))
            return advice_mark_words(t, topic);
    return "";
}

/* What is set aside is still reported. */
static const char *everyday_risk(struct advice_table *t)
{
    const struct cell *cell = candidate_cell(t->choice, COLUMN_WRITTEN);
    if (t->everyday_problems == 0)
        return "";
    const char *words
        = table_worded(t, "a false failover can cause split brain, and no setting prevents that");
    if (cell->marks[TOPIC_SPLIT_BRAIN] == 0)
        return words;
    return arena_format(&t->arena, "%s; %s, but none without the stalls and the packet loss", words,
                        advice_mark_words(t, TOPIC_SPLIT_BRAIN));
}

static const char *passing_rate(struct advice_table *t)
{
    if (!candidate_has_rate(t->present) || !candidate_has_ruling(t, t->present, RATE_PASSES))
        return "";
    if (!rate_has_hits(&t->present->pace.rate))
        return "no false failover was found. ";
    return arena_format(&t->arena, "%s. ", rates_words(t, t->present));
}

void advice_add_verdict(struct advice_lines *lines, struct advice_table *t)
{
    const uint64_t asked = findings_distinct(t);
    uint64_t goals = 0;
    for (unsigned i = 0; i < t->finding_count; i++)
        goals |= symptom_of(t, &t->findings[i])->goal != NULL ? asked & FINDING_BIT(i) : 0;
    advice_add_line(lines, LABELLED_FAIL, findings_words(t, goals));
    advice_add_line(lines, LABELLED_PROBLEM, findings_words(t, asked & ~goals));
    if (t->verdict == ADVICE_CANNOT_TELL && t->choice == t->present)
        advice_add_line(lines, LABELLED_RISK, findings_words(t, rule_risks(t) & ~asked));
    if (t->verdict != ADVICE_KEEP)
        return;
    const char *marks = marks_words(t, false), *risks = findings_words(t, rule_risks(t));
    const bool is_clean = *marks == '\0' && *risks == '\0' && t->everyday_problems == 0;
    if (!lines->omits_keep)
        advice_add_line(
            lines, LABELLED_KEEP,
            arena_format(&t->arena, "the settings: %s%s %s", passing_rate(t), what_was_tested(t),
                         is_clean ? "give no reason to change them" : "show no misconfiguration"));
    advice_add_line(lines, LABELLED_RISK, everyday_risk(t));
    advice_add_line(lines, LABELLED_RISK, marks);
    advice_add_line(lines, LABELLED_RISK, risks);
}

/* ---- The fix --------------------------------------------------------------------------------- */

/* The first goal that the candidate's runs leave undecided; NULL if there is none. */
static const char *open_goal(struct advice_table *t, const struct candidate *candidate)
{
    const struct user_goals *goals = &t->bench.symptoms.goals;
    for (unsigned i = 0; i < goals->count; i++) {
        unsigned column;
        const struct goal_result r = rule_goal_result(t, candidate, i, &column);
        const char *reason = rule_why_unmeasured(t, candidate, i);
        if (reason != NULL && r.failed == 0)
            return arena_format(&t->arena, "%s was not measured: %s", goals->all[i].text, reason);
        if (r.state == GOAL_OPEN)
            return arena_format(&t->arena, "%s is undecided after %s", goals->all[i].text,
                                phrase_counted(r.runs, "run").text);
        if (r.undecided > 0 && r.failed == 0)
            return arena_format(&t->arena,
                                "%s failed in no run, but %" PRIu64 " of %" PRIu64
                                " runs ended too early to tell",
                                goals->all[i].text, r.undecided, r.runs);
    }
    return NULL;
}

static const struct finding *first_rare(const struct advice_table *t)
{
    for (const struct finding *f = t->findings; f < t->findings + t->finding_count; f++)
        if (f->standing == STANDING_RARE)
            return f;
    return NULL;
}

static const char *rare_words(struct advice_table *t, const struct finding *f)
{
    return arena_format(&t->arena, "%s: only %s runs fail, too few to test a fix",
                        finding_words(t, f->column, f->symptom),
                        count_words(t, t->present, f->column, f->symptom).text);
}

static const char *reason_of_doubt(struct advice_table *t)
{
    const char *open = open_goal(t, t->present);
    if (t->objection != NULL)
        return t->objection;
    if (t->fidelity > FIDELITY_OTHER_COUNTS)
        return fidelity_words(t);
    if (first_rare(t) != NULL)
        return rare_words(t, first_rare(t));
    if (open != NULL)
        return open;
    if (rates_leave_doubt(t) && rule_unmet(t) == 0)
        return rates_doubt_words(t);
    const struct broken_bound bound = scenario_broken_bound(t->bench.scenario);
    if (bound.option == NULL || t->choice != t->present || rule_unmet(t) != 0)
        return "the search reached its limit of simulated events";
    return arena_format(&t->arena,
                        "%u %% of the messages on a link take longer than `%s`; try --set %s.%s=%s",
                        bound.percent, bound.option, t->bench.scenario->algorithm->name,
                        bound.option, exact_time(bound.needed).text);
}

static bool is_postponed(const struct advice_table *t, uint64_t findings)
{
    for (const struct candidate *candidate = t->present; candidate != NULL;
         candidate = candidate->next)
        for (unsigned i = 0; i < t->finding_count; i++)
            if ((findings & FINDING_BIT(i)) != 0
                && rule_only_postpones(t, candidate, &t->findings[i]))
                return true;
    return false;
}

static bool is_outlasted(struct advice_table *t, uint64_t findings)
{
    for (const struct candidate *candidate = t->present; candidate != NULL;
         candidate = candidate->next)
        if ((candidate->controls[CONTROL_TIMEOUTS] != NULL
             || candidate->controls[CONTROL_LONGER_FAULTS] != NULL)
            && (rule_judge(t, candidate).outlasted & findings) != 0)
            return true;
    return false;
}

/* A goal names what should hold, so it cannot stand in a list of problems. */
static const char *unmet_words(struct advice_table *t, uint64_t unmet)
{
    if (unmet == rule_findings(t, STANDING_ASKED))
        return "fixes this";
    uint64_t goals = 0;
    for (unsigned i = 0; i < t->finding_count; i++)
        goals |= symptom_of(t, &t->findings[i])->goal != NULL ? unmet & FINDING_BIT(i) : 0;
    return goals != 0 ? arena_format(&t->arena, "meets %s", findings_words(t, goals))
                      : arena_format(&t->arena, "fixes %s", findings_names(t, unmet));
}

/* "" unless the rate has ruled out a shorter timeout, which a goal may call for. */
static const char *rate_of_shorter(const struct advice_table *t)
{
    for (const struct candidate *c = t->present; c != NULL; c = c->next)
        if (candidate_shortens_timeout(t, c) && candidate_fails_rate(t, c))
            return "; shorter timeouts have too many false failovers, unless an objective allows "
                   "them";
    return "";
}

/* If even the longest timeout that was estimated has too many false failovers, this says so. */
static const char *rate_of_longest(struct advice_table *t, uint64_t unmet)
{
    const struct candidate *longest = t->present;
    for (const struct candidate *c = t->present; c != NULL; c = c->next)
        if (c->adjustment_count == 1 && candidate_has_rate(c) && c->pace.size > longest->pace.size)
            longest = c;
    if (!rates_are_among(t, unmet) || longest == t->present || !candidate_fails_rate(t, longest))
        return rate_of_shorter(t);
    return arena_format(&t->arena, "; %s still has %s", candidate_name(t, longest),
                        rate_words(&longest->pace.rate, t->bench.limit).text);
}

static const char *lack_of_fix(struct advice_table *t)
{
    const uint64_t unmet = rule_unmet(t);
    if (t->fidelity == FIDELITY_MISCONFIGURED)
        return fidelity_words(t);
    const char *timeouts = is_outlasted(t, unmet)
                               ? "; a timeout that only outlasts the faults is no fix"
                               : rate_of_longest(t, unmet);
    if (is_postponed(t, unmet))
        timeouts = "; a longer timeout only postpones it until after the end of the run";
    return arena_format(&t->arena, "none of %s tried %s without a new problem%s",
                        phrase_counted(table_candidates_tried(t), "change").text,
                        unmet_words(t, unmet), timeouts);
}

void advice_add_fix(struct advice_lines *lines, struct advice_table *t)
{
    const char *options = changes_options(t, &t->choice->changes);
    switch (t->verdict) {
    case ADVICE_KEEP:
        return;
    case ADVICE_CHANGE:
        advice_add_line(lines, LABELLED_FIX, options);
        return;
    case ADVICE_TRADE:
        advice_add_line(lines, LABELLED_TRADE, options);
        return;
    case ADVICE_NO_FIX:
        advice_add_line(lines, LABELLED_NO_FIX, lack_of_fix(t));
        advice_add_line(lines, LABELLED_HELPS, options);
        return;
    case ADVICE_CANNOT_TELL:
        advice_add_line(lines, LABELLED_UNSURE, reason_of_doubt(t));
        advice_add_line(lines, LABELLED_HELPS, options);
        return;
    case ADVICE_VERDICT_COUNT:
        break;
    }
    sim_unreachable();
}

/* ---- Caveats --------------------------------------------------------------------------------- */

static bool waits_out_faults(const struct advice_table *t)
{
    const bool is_slower
        = candidate_waits_longer(t->choice) && rule_adds_downtime(t, t->choice, t->present);
    return t->verdict == ADVICE_TRADE && is_slower && has_any_fault(t->bench.scenario);
}

/* Aim: the user sees why no smaller change will do. A worse score alone does not show that. */
static void add_needs(struct advice_lines *lines, struct advice_table *t)
{
    struct rival rivals[RIVALS_MAX];
    const unsigned count = rule_rivals(t, rivals);
    for (unsigned i = 0; i < count; i++)
        if (!rival_is_open(&rivals[i]) && rivals[i].loss != LOSS_SCORE
            && !(rivals[i].candidate == lines->shorter && rivals[i].column == COLUMN_RATE))
            advice_add_line(lines, LABELLED_TRIED, rival_words(t, &rivals[i]));
    for (unsigned i = 0; i < count; i++)
        if (rival_is_open(&rivals[i]))
            advice_add_line(lines, LABELLED_NOTE, rival_words(t, &rivals[i]));
}

static const char *untried_words(struct advice_table *t)
{
    const struct bench *bench = &t->bench;
    const char *list = "";
    for (unsigned part = 0; part < PART_COUNT; part++) {
        const char *words = budget_part_words[part];
        if (part == PART_SCENARIO && bench->duration < bench->scenario->duration)
            words = arena_format(&t->arena, "the scenario after %s",
                                 phrase_time(bench->duration).text);
        if (budget_left_out(bench->budget, part))
            list = arena_format(&t->arena, "%s%s%s", list, *list != '\0' ? ", " : "", words);
    }
    return list;
}

/* A fault with `when` can wait for an action that the choice prevents. */
static const char *avoided_fault(struct advice_table *t)
{
    const struct scenario *s = t->bench.scenario;
    const uint64_t avoided = candidate_cell(t->present, COLUMN_WRITTEN)->faults_met
                             & ~candidate_cell(t->choice, COLUMN_WRITTEN)->faults_met;
    for (unsigned i = 0; i < s->fault_count && i < FAULT_BITS; i++)
        if ((avoided >> i & 1) != 0 && s->faults[i].when != NULL)
            return arena_format(&t->arena,
                                "the recovery from `faults.%u` (%s): with the change, that fault "
                                "never happens in your scenario",
                                i, fault_kinds[s->faults[i].kind]->name);
    return "";
}

static const char *prompt_stop_words(struct advice_table *t)
{
    const struct finding *f = rule_worst_problem(t);
    if (t->prompt_stop == NULL || rule_grade(t, t->prompt_stop, f, false) == GRADE_REMAINS)
        return "";
    return arena_format(
        &t->arena,
        "stop the work, or exit, as soon as the role is lost. With %s alone: %s%s in %s runs",
        changes_options(t, &t->prompt_stop->changes), finding_words(t, f->column, f->symptom),
        symptom_of(t, f)->goal != NULL ? " fails" : "",
        count_words(t, t->prompt_stop, f->column, f->symptom).text);
}

static const char *added_writes(struct advice_table *t)
{
    const struct fix_changes *for_rate = &candidate_cell(t->present, COLUMN_RATE)->set;
    if (!t->bench.symptoms.goals.need_writes)
        return for_rate->count == 0 || !candidate_has_rate(t->present)
                   ? ""
                   : arena_format(&t->arena,
                                  "a stalled disk delays only writes, so false failovers were "
                                  "estimated with %s",
                                  changes_options(t, for_rate));
    return arena_format(&t->arena, "a goal reads writes, so the scenario ran with %s",
                        changes_options(t, &candidate_cell(t->present, COLUMN_WRITTEN)->set));
}

static bool leaves_unmet(const struct advice_table *t, unsigned symptom)
{
    const uint64_t unmet = rule_unmet(t);
    for (unsigned i = 0; i < t->finding_count; i++)
        if ((unmet & FINDING_BIT(i)) != 0 && t->findings[i].symptom == symptom)
            return true;
    return false;
}

/* A warning or a limit rules a candidate out before its first run. */
static bool has_been_run(const struct advice_table *t, const struct candidate *candidate)
{
    for (unsigned column = COLUMN_WRITTEN; column < t->column_count; column++)
        if (candidate_has_depth(candidate, column, DEPTH_GLANCE))
            return candidate->is_tried;
    return false;
}

/* Whether the system accepts a longer main timeout than this one, without a warning. */
static bool allows_longer(struct advice_table *t, double size)
{
    const struct value_ranges *l = &t->bench.ranges;
    double values[RANGE_VALUES_MAX];
    if (value_range_list(l->all, size + 1, 2 * size, values) == 0)
        return false;
    const struct fix longer = value_range_fix(l, l->all, values[0], false, &t->arena);
    struct candidate *candidate = candidate_altered(t, t->present, &longer.changes);
    struct failure none = {0}; /* this column makes no runs */
    (void) table_fill(t, candidate, COLUMN_CHECK, DEPTH_SCREEN, &none);
    return !candidate->is_refused && rule_new_warning(t, candidate) == NULL;
}

/* The search moves the timeout only so far; see struct reach. */
const char *advice_longer_timeouts(struct advice_table *t, uint64_t findings)
{
    const struct value_ranges *l = &t->bench.ranges;
    const struct candidate *longest = t->present;
    for (const struct candidate *candidate = t->present; candidate != NULL;
         candidate = candidate->next)
        if (has_been_run(t, candidate) && !rule_evades_faults(t, candidate)
            && candidate->pace.size > longest->pace.size)
            longest = candidate;
    if (!rule_may_need_longer_timeout(t, longest, findings) || is_postponed(t, findings)
        || is_outlasted(t, findings))
        return "";
    if (l->count == 0)
        return "longer timeouts";
    if (!allows_longer(t, longest->pace.size))
        return "";
    const struct tune_setting *setting = &l->all->setting;
    return arena_format(
        &t->arena, "longer timeouts (%s above %s); `tune --vary %s=FROM..TO` tries them",
        setting->name, value_range_text(l->all, longest->pace.size).text, setting->key);
}

/* The search moves each other setting only to the end of its sensible range. */
static void add_untried_values(struct advice_lines *lines, struct advice_table *t)
{
    for (unsigned i = 0; i < t->choice->adjustment_count && !t->bench.ranges.is_limited; i++) {
        const struct adjustment *a = t->choice->adjustments[i];
        if (a->is_longer && !a->is_main && a->size == a->range->high)
            advice_add_line(
                lines, LABELLED_UNTRIED,
                arena_format(&t->arena, "%s above %s; `tune --vary %s=FROM..TO` tries such values",
                             a->range->setting.name, value_range_text(a->range, a->size).text,
                             a->range->setting.key));
    }
}

/* Aim: if a limit on outages is not met, the user learns why the timeout is no shorter. */
static const char *warned_timeouts(struct advice_table *t)
{
    for (const struct candidate *candidate = t->present; candidate != NULL && t->reach.is_short;
         candidate = candidate->next) {
        const struct symptom *warning = rule_new_warning(t, candidate);
        if (warning != NULL && warning->basis == BASIS_MAKERS && candidate->adjustment_count == 1
            && candidate->pace.size < t->present->pace.size)
            return arena_format(&t->arena, "shorter timeouts, because %s", warning->words);
    }
    return "";
}

static void add_untried_timeouts(struct advice_lines *lines, struct advice_table *t)
{
    const struct value_ranges *l = &t->bench.ranges;
    /* No search has run for a misconfiguration. */
    if (t->verdict != ADVICE_NO_FIX || t->fidelity == FIDELITY_MISCONFIGURED)
        return;
    advice_add_line(lines, LABELLED_UNTRIED, advice_longer_timeouts(t, rule_unmet(t)));
    add_untried_values(lines, t);
    advice_add_line(lines, LABELLED_UNTRIED, warned_timeouts(t));
    if (t->reach.is_short && rule_keeps_timeout(t))
        advice_add_line(
            lines, LABELLED_UNTRIED,
            "shorter timeouts, because the scenario has stalls; `conclave tune` tests them");
    const bool could_shorten = l->count > 0 && !l->is_limited && !t->reach.is_shorter;
    if (could_shorten && leaves_unmet(t, SYMPTOM_LONG_OUTAGE))
        advice_add_line(lines, LABELLED_UNTRIED,
                        "shorter timeouts; `tune --prefer downtime.total` tries them");
}

/* Aim: a rare split brain is never left out. Another line may have named it. */
static void add_rare_risks(struct advice_lines *lines, struct advice_table *t)
{
    const uint64_t gone = rule_judge(t, t->choice).gone;
    for (const struct finding *f = t->findings; f < t->findings + t->finding_count; f++) {
        const bool is_doubt = t->verdict == ADVICE_CANNOT_TELL && f == first_rare(t)
                              && t->fidelity <= FIDELITY_OTHER_COUNTS;
        const bool remains = t->choice != t->present && (gone & FINDING_BIT(f - t->findings)) == 0;
        if (f->standing == STANDING_RARE && !is_doubt && !remains)
            advice_add_line(lines, LABELLED_RISK, rare_words(t, f));
    }
}

/* `sentence` can be NULL. */
static void add_note(struct advice_lines *lines, struct advice_table *t, const char *sentence)
{
    if (sentence != NULL)
        advice_add_line(lines, LABELLED_NOTE,
                        arena_format(&t->arena, "%c%.*s", tolower((unsigned char) *sentence),
                                     (int) strlen(sentence) - 2, sentence + 1));
}

/* What the rates do not show. */
static void add_rate_notes(struct advice_lines *lines, struct advice_table *t)
{
    const struct rate *rate = &t->choice->pace.rate;
    if (t->verdict != ADVICE_NO_FIX && candidate_has_ruling(t, t->choice, RATE_PASSES)) {
        add_note(lines, t, rate_doubt(&t->arena, rate, t->bench.limit));
        add_note(lines, t, rate_span(&t->arena, rate));
        if (t->verdict != ADVICE_CANNOT_TELL && candidate_contradicts_rate(t->choice))
            advice_add_line(lines, LABELLED_NOTE, rates_omission_words(t, t->choice));
    }
}

void advice_add_caveats(struct advice_lines *lines, struct advice_table *t)
{
    const bool has_change = t->choice != t->present;
    const char *remains = candidate_remains(t, t->choice), *open = open_goal(t, t->choice);
    if (!t->is_for_document)
        add_needs(lines, t);
    advice_add_line(lines, LABELLED_COST, candidate_cost(t, t->choice, t->present));
    if (has_change && *remains == '\0' && !rule_judge(t, t->choice).has_new) {
        advice_add_line(lines, LABELLED_COST, marks_words(t, true));
        remains = marks_words(t, false);
    }
    if (has_change)
        advice_add_line(lines, LABELLED_REMAINS, remains);
    else if (t->verdict != ADVICE_KEEP)
        advice_add_line(lines, LABELLED_RISK, other_findings_words(t));
    if (has_change)
        advice_add_line(lines, LABELLED_REMAINS, candidate_margin_words(t, t->choice));
    if (t->verdict != ADVICE_KEEP)
        advice_add_line(lines, LABELLED_RISK, everyday_risk(t));
    add_rare_risks(lines, t);
    if (open != NULL && (has_change || t->verdict != ADVICE_CANNOT_TELL))
        advice_add_line(lines, LABELLED_NOTE, open);
    advice_add_line(lines, LABELLED_NOTE, added_writes(t));
    add_rate_notes(lines, t);
    if (t->fidelity == FIDELITY_OTHER_COUNTS)
        advice_add_line(lines, LABELLED_NOTE, fidelity_words(t));
    if (waits_out_faults(t))
        advice_add_line(lines, LABELLED_REMEDY,
                        "remove the cause if you can; this change only waits out the faults");
    advice_add_line(lines, LABELLED_REMEDY, prompt_stop_words(t));
    advice_add_line(lines, LABELLED_UNTRIED, avoided_fault(t));
    advice_add_line(lines, LABELLED_UNTRIED, untried_words(t));
    add_untried_timeouts(lines, t);
}
