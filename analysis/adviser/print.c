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

static uint64_t runs_of(const struct candidate *candidate, unsigned trial)
{
    uint64_t runs = 0;
    for (unsigned fresh = 0; fresh < 2; fresh++)
        runs += candidate->results[trial][fresh] != NULL
                    ? candidate->results[trial][fresh]->problems.runs
                    : 0;
    return runs;
}

static const char *what_was_tested(struct advice_search *search)
{
    unsigned failures = 0;
    for (unsigned trial = TRIAL_CRASH; trial < search->trial_count; trial++)
        failures += search->trials[trial].role != ROLE_OWN && runs_of(search->present, trial) > 0;
    return arena_format(&search->arena, "%s and %s",
                        phrase_counted(runs_of(search->present, TRIAL_WRITTEN), "run").text,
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

const char *advice_mark_words(struct advice_search *search, enum problem_topic topic)
{
    const struct trial_result *result = candidate_result(search->choice, TRIAL_WRITTEN);
    return arena_format(&search->arena, "%" PRIu64 " of %" PRIu64 " runs %s %s (seed %" PRIu64 ")",
                        result->marks[topic], result->problems.runs,
                        result->marks[topic] == 1 ? "has" : "have",
                        system_worded(search, mark_words[topic]), result->marked_seeds[topic]);
}

/* The summary of `run` is stricter than the advice, so it can mark what is no finding. Names the
 * choice's first mark that is new, or else its first one that the present settings have too. */
static const char *marks_words(struct advice_search *search, bool is_new)
{
    for (unsigned topic = 0; topic < TOPIC_COUNT; topic++)
        if (rule_is_marked(search->choice, topic)
            && rule_is_marked(search->present, topic) != is_new
            && (topic != TOPIC_SPLIT_BRAIN || search->everyday_problems == 0))
            return advice_mark_words(search, topic);
    return "";
}

/* What is set aside is still reported. */
static const char *everyday_risk(struct advice_search *search)
{
    const struct trial_result *result = candidate_result(search->choice, TRIAL_WRITTEN);
    if (search->everyday_problems == 0)
        return "";
    const char *words = system_worded(
        search, "a false failover can cause split brain, and no setting prevents that");
    if (result->marks[TOPIC_SPLIT_BRAIN] == 0)
        return words;
    return arena_format(&search->arena, "%s; %s, but none without the stalls and the packet loss",
                        words, advice_mark_words(search, TOPIC_SPLIT_BRAIN));
}

static const char *passing_rate(struct advice_search *search)
{
    if (!candidate_has_rate(search->present)
        || !candidate_has_ruling(search, search->present, RATE_PASSES))
        return "";
    if (!rate_has_hits(&search->present->pace.rate))
        return "no false failover was found. ";
    return arena_format(&search->arena, "%s. ", rates_words(search, search->present));
}

void advice_add_verdict(struct advice_lines *lines, struct advice_search *search)
{
    const uint64_t asked = findings_distinct(search);
    uint64_t goals = 0;
    for (unsigned i = 0; i < search->finding_count; i++)
        goals
            |= symptom_of(search, &search->findings[i])->goal != NULL ? asked & FINDING_BIT(i) : 0;
    advice_add_line(lines, LABELLED_FAIL, findings_words(search, goals));
    advice_add_line(lines, LABELLED_PROBLEM, findings_words(search, asked & ~goals));
    if (search->verdict == ADVICE_CANNOT_TELL && search->choice == search->present)
        advice_add_line(lines, LABELLED_RISK, findings_words(search, rule_risks(search) & ~asked));
    if (search->verdict != ADVICE_KEEP)
        return;
    const char *marks = marks_words(search, false),
               *risks = findings_words(search, rule_risks(search));
    const bool is_clean = *marks == '\0' && *risks == '\0' && search->everyday_problems == 0;
    if (!lines->omits_keep)
        advice_add_line(
            lines, LABELLED_KEEP,
            arena_format(&search->arena, "the settings: %s%s %s", passing_rate(search),
                         what_was_tested(search),
                         is_clean ? "give no reason to change them" : "show no misconfiguration"));
    advice_add_line(lines, LABELLED_RISK, everyday_risk(search));
    advice_add_line(lines, LABELLED_RISK, marks);
    advice_add_line(lines, LABELLED_RISK, risks);
}

/* ---- The fix --------------------------------------------------------------------------------- */

/* The first goal that the candidate's runs leave undecided; NULL if there is none. */
static const char *open_goal(struct advice_search *search, const struct candidate *candidate)
{
    const struct user_goals *goals = &search->bench.symptoms.goals;
    for (unsigned i = 0; i < goals->count; i++) {
        unsigned trial;
        const struct goal_result r = rule_goal_result(search, candidate, i, &trial);
        const char *reason = rule_why_unmeasured(search, candidate, i);
        if (reason != NULL && r.failed == 0)
            return arena_format(&search->arena, "%s was not measured: %s", goals->all[i].text,
                                reason);
        if (r.state == GOAL_OPEN)
            return arena_format(&search->arena, "%s is undecided after %s", goals->all[i].text,
                                phrase_counted(r.runs, "run").text);
        if (r.undecided > 0 && r.failed == 0)
            return arena_format(&search->arena,
                                "%s failed in no run, but %" PRIu64 " of %" PRIu64
                                " runs ended too early to tell",
                                goals->all[i].text, r.undecided, r.runs);
    }
    return NULL;
}

static const struct finding *first_rare(const struct advice_search *search)
{
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++)
        if (f->standing == STANDING_RARE)
            return f;
    return NULL;
}

static const char *rare_words(struct advice_search *search, const struct finding *f)
{
    return arena_format(&search->arena, "%s: only %s runs fail, too few to test a fix",
                        finding_words(search, f->trial, f->symptom),
                        count_words(search, search->present, f->trial, f->symptom).text);
}

static const char *reason_of_doubt(struct advice_search *search)
{
    const char *open = open_goal(search, search->present);
    if (search->objection != NULL)
        return search->objection;
    if (search->fidelity > FIDELITY_OTHER_COUNTS)
        return fidelity_words(search);
    if (first_rare(search) != NULL)
        return rare_words(search, first_rare(search));
    if (open != NULL)
        return open;
    if (rates_leave_doubt(search) && rule_unmet(search) == 0)
        return rates_doubt_words(search);
    const struct broken_bound bound = scenario_broken_bound(search->bench.scenario);
    if (bound.option == NULL || search->choice != search->present || rule_unmet(search) != 0)
        return "the search reached its limit of simulated events";
    return arena_format(&search->arena,
                        "%u %% of the messages on a link take longer than `%s`; try --set %s.%s=%s",
                        bound.percent, bound.option, search->bench.scenario->algorithm->name,
                        bound.option, exact_time(bound.needed).text);
}

static bool is_postponed(const struct advice_search *search, uint64_t findings)
{
    for (const struct candidate *candidate = search->present; candidate != NULL;
         candidate = candidate->next)
        for (unsigned i = 0; i < search->finding_count; i++)
            if ((findings & FINDING_BIT(i)) != 0
                && rule_only_postpones(search, candidate, &search->findings[i]))
                return true;
    return false;
}

static bool is_outlasted(struct advice_search *search, uint64_t findings)
{
    for (const struct candidate *candidate = search->present; candidate != NULL;
         candidate = candidate->next)
        if ((candidate->controls[CONTROL_TIMEOUTS] != NULL
             || candidate->controls[CONTROL_LONGER_FAULTS] != NULL)
            && (rule_judge(search, candidate).outlasted & findings) != 0)
            return true;
    return false;
}

/* A goal names what should hold, so it cannot stand in a list of problems. */
static const char *unmet_words(struct advice_search *search, uint64_t unmet)
{
    if (unmet == rule_findings(search, STANDING_ASKED))
        return "fixes this";
    uint64_t goals = 0;
    for (unsigned i = 0; i < search->finding_count; i++)
        goals
            |= symptom_of(search, &search->findings[i])->goal != NULL ? unmet & FINDING_BIT(i) : 0;
    return goals != 0 ? arena_format(&search->arena, "meets %s", findings_words(search, goals))
                      : arena_format(&search->arena, "fixes %s", findings_names(search, unmet));
}

/* "" unless the rate has ruled out a shorter timeout, which a goal may call for. */
static const char *rate_of_shorter(const struct advice_search *search)
{
    for (const struct candidate *c = search->present; c != NULL; c = c->next)
        if (candidate_shortens_timeout(search, c) && candidate_fails_rate(search, c))
            return "; shorter timeouts have too many false failovers, unless an objective allows "
                   "them";
    return "";
}

/* If even the longest timeout that was estimated has too many false failovers, this says so. */
static const char *rate_of_longest(struct advice_search *search, uint64_t unmet)
{
    const struct candidate *longest = search->present;
    for (const struct candidate *c = search->present; c != NULL; c = c->next)
        if (c->adjustment_count == 1 && candidate_has_rate(c) && c->pace.size > longest->pace.size)
            longest = c;
    if (!rates_are_among(search, unmet) || longest == search->present
        || !candidate_fails_rate(search, longest))
        return rate_of_shorter(search);
    return arena_format(&search->arena, "; %s still has %s", candidate_name(search, longest),
                        rate_words(&longest->pace.rate, search->bench.limit).text);
}

static const char *lack_of_fix(struct advice_search *search)
{
    const uint64_t unmet = rule_unmet(search);
    if (search->fidelity == FIDELITY_MISCONFIGURED)
        return fidelity_words(search);
    const char *timeouts = is_outlasted(search, unmet)
                               ? "; a timeout that only outlasts the faults is no fix"
                               : rate_of_longest(search, unmet);
    if (is_postponed(search, unmet))
        timeouts = "; a longer timeout only postpones it until after the end of the run";
    return arena_format(&search->arena, "none of %s tried %s without a new problem%s",
                        phrase_counted(search_candidates_tried(search), "change").text,
                        unmet_words(search, unmet), timeouts);
}

void advice_add_fix(struct advice_lines *lines, struct advice_search *search)
{
    const char *options = changes_options(search, &search->choice->changes);
    switch (search->verdict) {
    case ADVICE_KEEP:
        return;
    case ADVICE_CHANGE:
        advice_add_line(lines, LABELLED_FIX, options);
        return;
    case ADVICE_TRADE:
        advice_add_line(lines, LABELLED_TRADE, options);
        return;
    case ADVICE_NO_FIX:
        advice_add_line(lines, LABELLED_NO_FIX, lack_of_fix(search));
        advice_add_line(lines, LABELLED_HELPS, options);
        return;
    case ADVICE_CANNOT_TELL:
        advice_add_line(lines, LABELLED_UNSURE, reason_of_doubt(search));
        advice_add_line(lines, LABELLED_HELPS, options);
        return;
    case ADVICE_VERDICT_COUNT:
        break;
    }
    sim_unreachable();
}

/* ---- Caveats --------------------------------------------------------------------------------- */

static bool waits_out_faults(const struct advice_search *search)
{
    const bool is_slower = candidate_waits_longer(search->choice)
                           && rule_adds_downtime(search, search->choice, search->present);
    return search->verdict == ADVICE_TRADE && is_slower && has_any_fault(search->bench.scenario);
}

/* Aim: the user sees why no smaller change will do. A worse score alone does not show that. */
static void add_needs(struct advice_lines *lines, struct advice_search *search)
{
    struct rival rivals[RIVALS_MAX];
    const unsigned count = rule_rivals(search, rivals);
    for (unsigned i = 0; i < count; i++)
        if (!rival_is_open(&rivals[i]) && rivals[i].loss != LOSS_SCORE
            && !(rivals[i].candidate == lines->shorter && rivals[i].trial == TRIAL_RATE))
            advice_add_line(lines, LABELLED_TRIED, rival_words(search, &rivals[i]));
    for (unsigned i = 0; i < count; i++)
        if (rival_is_open(&rivals[i]))
            advice_add_line(lines, LABELLED_NOTE, rival_words(search, &rivals[i]));
}

static const char *untried_words(struct advice_search *search)
{
    const struct bench *bench = &search->bench;
    const char *list = "";
    for (unsigned part = 0; part < PART_COUNT; part++) {
        const char *words = budget_part_words[part];
        if (part == PART_SCENARIO && bench->duration < bench->scenario->duration)
            words = arena_format(&search->arena, "the scenario after %s",
                                 phrase_time(bench->duration).text);
        if (budget_left_out(bench->budget, part))
            list = arena_format(&search->arena, "%s%s%s", list, *list != '\0' ? ", " : "", words);
    }
    return list;
}

/* A fault with `when` can wait for an action that the choice prevents. */
static const char *avoided_fault(struct advice_search *search)
{
    const struct scenario *s = search->bench.scenario;
    const uint64_t avoided = candidate_result(search->present, TRIAL_WRITTEN)->faults_met
                             & ~candidate_result(search->choice, TRIAL_WRITTEN)->faults_met;
    for (unsigned i = 0; i < s->fault_count && i < FAULT_BITS; i++)
        if ((avoided >> i & 1) != 0 && s->faults[i].when != NULL)
            return arena_format(&search->arena,
                                "the recovery from `faults.%u` (%s): with the change, that fault "
                                "never happens in your scenario",
                                i, fault_kinds[s->faults[i].kind]->name);
    return "";
}

static const char *prompt_stop_words(struct advice_search *search)
{
    const struct finding *f = rule_worst_problem(search);
    if (search->prompt_stop == NULL
        || rule_grade(search, search->prompt_stop, f, false) == GRADE_REMAINS)
        return "";
    return arena_format(
        &search->arena,
        "stop the work, or exit, as soon as the role is lost. With %s alone: %s%s in %s runs",
        changes_options(search, &search->prompt_stop->changes),
        finding_words(search, f->trial, f->symptom),
        symptom_of(search, f)->goal != NULL ? " fails" : "",
        count_words(search, search->prompt_stop, f->trial, f->symptom).text);
}

static const char *added_writes(struct advice_search *search)
{
    const struct fix_changes *for_rate = &candidate_result(search->present, TRIAL_RATE)->set;
    if (!search->bench.symptoms.goals.need_writes)
        return for_rate->count == 0 || !candidate_has_rate(search->present)
                   ? ""
                   : arena_format(&search->arena,
                                  "a stalled disk delays only writes, so false failovers were "
                                  "estimated with %s",
                                  changes_options(search, for_rate));
    return arena_format(
        &search->arena, "a goal reads writes, so the scenario ran with %s",
        changes_options(search, &candidate_result(search->present, TRIAL_WRITTEN)->set));
}

static bool leaves_unmet(const struct advice_search *search, unsigned symptom)
{
    const uint64_t unmet = rule_unmet(search);
    for (unsigned i = 0; i < search->finding_count; i++)
        if ((unmet & FINDING_BIT(i)) != 0 && search->findings[i].symptom == symptom)
            return true;
    return false;
}

/* A warning or a limit rules a candidate out before its first run. */
static bool has_been_run(const struct advice_search *search, const struct candidate *candidate)
{
    for (unsigned trial = TRIAL_WRITTEN; trial < search->trial_count; trial++)
        if (candidate_has_depth(candidate, trial, DEPTH_GLANCE))
            return candidate->is_tried;
    return false;
}

/* Whether the system accepts a longer main timeout than this one, without a warning. */
static bool allows_longer(struct advice_search *search, double size)
{
    const struct value_ranges *l = &search->bench.ranges;
    double values[RANGE_VALUES_MAX];
    if (value_range_list(l->all, size + 1, 2 * size, values) == 0)
        return false;
    const struct fix longer = value_range_fix(l, l->all, values[0], false, &search->arena);
    struct candidate *candidate = candidate_altered(search, search->present, &longer.changes);
    struct failure none = {0}; /* this trial makes no runs */
    (void) search_fill(search, candidate, TRIAL_CHECK, DEPTH_SCREEN, &none);
    return !candidate->is_refused && rule_new_warning(search, candidate) == NULL;
}

/* The search moves the timeout only so far; see struct reach. */
const char *advice_longer_timeouts(struct advice_search *search, uint64_t findings)
{
    const struct value_ranges *l = &search->bench.ranges;
    const struct candidate *longest = search->present;
    for (const struct candidate *candidate = search->present; candidate != NULL;
         candidate = candidate->next)
        if (has_been_run(search, candidate) && !rule_evades_faults(search, candidate)
            && candidate->pace.size > longest->pace.size)
            longest = candidate;
    if (!rule_may_need_longer_timeout(search, longest, findings) || is_postponed(search, findings)
        || is_outlasted(search, findings))
        return "";
    if (l->count == 0)
        return "longer timeouts";
    if (!allows_longer(search, longest->pace.size))
        return "";
    const struct tune_setting *setting = &l->all->setting;
    return arena_format(
        &search->arena, "longer timeouts (%s above %s); `tune --vary %s=FROM..TO` tries them",
        setting->name, value_range_text(l->all, longest->pace.size).text, setting->key);
}

/* The search moves each other setting only to the end of its sensible range. */
static void add_untried_values(struct advice_lines *lines, struct advice_search *search)
{
    for (unsigned i = 0; i < search->choice->adjustment_count && !search->bench.ranges.is_limited;
         i++) {
        const struct adjustment *a = search->choice->adjustments[i];
        if (a->is_longer && !a->is_main && a->size == a->range->high)
            advice_add_line(lines, LABELLED_UNTRIED,
                            arena_format(&search->arena,
                                         "%s above %s; `tune --vary %s=FROM..TO` tries such values",
                                         a->range->setting.name,
                                         value_range_text(a->range, a->size).text,
                                         a->range->setting.key));
    }
}

/* Aim: if a limit on outages is not met, the user learns why the timeout is no shorter. */
static const char *warned_timeouts(struct advice_search *search)
{
    for (const struct candidate *candidate = search->present;
         candidate != NULL && search->reach.is_short; candidate = candidate->next) {
        const struct symptom *warning = rule_new_warning(search, candidate);
        if (warning != NULL && warning->basis == BASIS_MAKERS && candidate->adjustment_count == 1
            && candidate->pace.size < search->present->pace.size)
            return arena_format(&search->arena, "shorter timeouts, because %s", warning->words);
    }
    return "";
}

static void add_untried_timeouts(struct advice_lines *lines, struct advice_search *search)
{
    const struct value_ranges *l = &search->bench.ranges;
    /* No search has run for a misconfiguration. */
    if (search->verdict != ADVICE_NO_FIX || search->fidelity == FIDELITY_MISCONFIGURED)
        return;
    advice_add_line(lines, LABELLED_UNTRIED, advice_longer_timeouts(search, rule_unmet(search)));
    add_untried_values(lines, search);
    advice_add_line(lines, LABELLED_UNTRIED, warned_timeouts(search));
    if (search->reach.is_short && rule_keeps_timeout(search))
        advice_add_line(
            lines, LABELLED_UNTRIED,
            "shorter timeouts, because the scenario has stalls; `conclave tune` tests them");
    const bool could_shorten = l->count > 0 && !l->is_limited && !search->reach.is_shorter;
    if (could_shorten && leaves_unmet(search, SYMPTOM_LONG_OUTAGE))
        advice_add_line(lines, LABELLED_UNTRIED,
                        "shorter timeouts; `tune --prefer downtime.total` tries them");
}

/* Aim: a rare split brain is never left out. Another line may have named it. */
static void add_rare_risks(struct advice_lines *lines, struct advice_search *search)
{
    const uint64_t gone = rule_judge(search, search->choice).gone;
    for (const struct finding *f = search->findings; f < search->findings + search->finding_count;
         f++) {
        const bool is_doubt = search->verdict == ADVICE_CANNOT_TELL && f == first_rare(search)
                              && search->fidelity <= FIDELITY_OTHER_COUNTS;
        const bool remains
            = search->choice != search->present && (gone & FINDING_BIT(f - search->findings)) == 0;
        if (f->standing == STANDING_RARE && !is_doubt && !remains)
            advice_add_line(lines, LABELLED_RISK, rare_words(search, f));
    }
}

/* `sentence` can be NULL. */
static void add_note(struct advice_lines *lines, struct advice_search *search, const char *sentence)
{
    if (sentence != NULL)
        advice_add_line(lines, LABELLED_NOTE,
                        arena_format(&search->arena, "%c%.*s", tolower((unsigned char) *sentence),
                                     (int) strlen(sentence) - 2, sentence + 1));
}

/* What the rates do not show. */
static void add_rate_notes(struct advice_lines *lines, struct advice_search *search)
{
    const struct rate *rate = &search->choice->pace.rate;
    if (search->verdict != ADVICE_NO_FIX
        && candidate_has_ruling(search, search->choice, RATE_PASSES)) {
        add_note(lines, search, rate_doubt(&search->arena, rate, search->bench.limit));
        add_note(lines, search, rate_span(&search->arena, rate));
        if (search->verdict != ADVICE_CANNOT_TELL && candidate_contradicts_rate(search->choice))
            advice_add_line(lines, LABELLED_NOTE, rates_omission_words(search, search->choice));
    } else if (search->verdict != ADVICE_CANNOT_TELL && rate_is_blind(rate)) {
        add_note(lines, search, rate_doubt(&search->arena, rate, search->bench.limit));
    }
}

void advice_add_caveats(struct advice_lines *lines, struct advice_search *search)
{
    const bool has_change = search->choice != search->present;
    const char *remains = candidate_remains(search, search->choice),
               *open = open_goal(search, search->choice);
    if (!search->is_for_document)
        add_needs(lines, search);
    advice_add_line(lines, LABELLED_COST, candidate_cost(search, search->choice, search->present));
    if (has_change && *remains == '\0' && !rule_judge(search, search->choice).has_new) {
        advice_add_line(lines, LABELLED_COST, marks_words(search, true));
        remains = marks_words(search, false);
    }
    if (has_change)
        advice_add_line(lines, LABELLED_REMAINS, remains);
    else if (search->verdict != ADVICE_KEEP)
        advice_add_line(lines, LABELLED_RISK, other_findings_words(search));
    if (has_change)
        advice_add_line(lines, LABELLED_REMAINS, candidate_margin_words(search, search->choice));
    if (search->verdict != ADVICE_KEEP)
        advice_add_line(lines, LABELLED_RISK, everyday_risk(search));
    add_rare_risks(lines, search);
    if (open != NULL && (has_change || search->verdict != ADVICE_CANNOT_TELL))
        advice_add_line(lines, LABELLED_NOTE, open);
    advice_add_line(lines, LABELLED_NOTE, added_writes(search));
    add_rate_notes(lines, search);
    if (search->fidelity == FIDELITY_OTHER_COUNTS)
        advice_add_line(lines, LABELLED_NOTE, fidelity_words(search));
    if (waits_out_faults(search))
        advice_add_line(lines, LABELLED_REMEDY, "remove the cause instead, if you can");
    advice_add_line(lines, LABELLED_REMEDY, prompt_stop_words(search));
    advice_add_line(lines, LABELLED_UNTRIED, avoided_fault(search));
    advice_add_line(lines, LABELLED_UNTRIED, untried_words(search));
    add_untried_timeouts(lines, search);
}
