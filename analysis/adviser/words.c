#include "analysis/adviser/words.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "analysis/adviser/candidates.h"
#include "analysis/adviser/rates.h"
#include "analysis/adviser/rule_parts.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/adviser/words_parts.h"
#include "analysis/base/builder.h"
#include "analysis/base/shell.h"
#include "analysis/rate/everyday.h"
#include "analysis/rate/words.h"
#include "analysis/record/labels.h"
#include "scenarios/language/systems/translation.h"
#include "sim/assert.h"

#define CLAUSES_MAX 3u /* of a list of findings; JSON has them all */
#define SPREAD_STORM "many elections of the storm, only further apart"

const char *system_worded(struct advice_search *search, const char *text)
{
    struct builder b;
    wording_put(builder_open(&b, &search->arena), &search->bench.scenario->wording, text);
    return builder_close(&b);
}

const char *words_join(struct advice_search *search, const char *list, const char *between,
                       const char *clause)
{
    if (*clause == '\0' || strstr(list, clause) != NULL)
        return list;
    return arena_format(&search->arena, "%s%s%s", list, *list != '\0' ? between : "", clause);
}

/* ---- Findings -------------------------------------------------------------------------------- */

static const char *range_words(struct advice_search *search)
{
    const struct value_range *main = search->bench.ranges.all;
    const bool is_common = value_ranges_is_absurd(&search->bench.ranges, main->present);
    return arena_format(&search->arena, "%s timeout (%s) is outside the usual %s to %s",
                        is_common ? "the" : "a member's", main->setting.name,
                        value_range_text(main, main->low).text,
                        value_range_text(main, main->high).text);
}

bool trial_omits_stalls_of_leader(const struct advice_search *search, unsigned trial)
{
    return trial < TRIAL_RATE && search->bench.ranges.has_stalls
           && everyday_exists(search->bench.scenario);
}

const char *symptom_words(struct advice_search *search, unsigned trial, unsigned symptom)
{
    const struct symptom *s = &search->bench.symptoms.all[symptom];
    if (symptom == SYMPTOM_RANGE)
        return range_words(search);
    if (symptom == SYMPTOM_STAYS_DOWN
        && problems_are_unstable(&candidate_result(search->present, trial)->problems))
        return "no stable service";
    if (symptom == SYMPTOM_FALSE_FAILOVERS && trial_omits_stalls_of_leader(search, trial))
        return system_worded(search, "false failovers of a healthy leader");
    return symptom < SYMPTOM_FIRST_GOAL ? system_worded(search, s->words) : s->words;
}

const char *finding_words(struct advice_search *search, unsigned trial, unsigned symptom)
{
    const char *words = symptom_words(search, trial, symptom);
    if (trial == TRIAL_RATE)
        return rates_words(search, search->present);
    if (trial == TRIAL_CHECK || trial == TRIAL_WRITTEN)
        return words;
    return arena_format(&search->arena, "%s (%s)", words, search->trials[trial].name);
}

/* The same, but a reader must not look for a standard failure among the scenario's faults. */
static const char *other_finding_words(struct advice_search *search, unsigned trial,
                                       unsigned symptom)
{
    const bool is_standard = trial >= TRIAL_CRASH;
    sim_assert(trial < TRIALS_MAX);
    if (!is_standard || search->trials[trial].role == ROLE_OWN)
        return finding_words(search, trial, symptom);
    return arena_format(&search->arena, "%s (standard failure: %s)",
                        symptom_words(search, trial, symptom), search->trials[trial].name);
}

/* A warning quotes settings, so each candidate has its own words. NULL for any other symptom. */
static const char *warning_words(const struct candidate *candidate, unsigned trial,
                                 unsigned symptom)
{
    const char **warnings = candidate_result(candidate, trial)->warnings;
    return warnings != NULL ? warnings[symptom] : NULL;
}

bool words_repeat(const struct advice_search *search, uint64_t findings, unsigned index)
{
    const struct finding *own = &search->findings[index];
    for (unsigned i = 0; i < index; i++) {
        const unsigned symptom = search->findings[i].symptom;
        if ((findings & FINDING_BIT(i)) != 0 && symptom == own->symptom)
            return true;
    }
    return false;
}

static const char *list_findings(struct advice_search *search, uint64_t findings,
                                 const char *(*words)(struct advice_search *search, unsigned trial,
                                                      unsigned symptom))
{
    const char *list = "";
    for (unsigned i = 0, count = 0; i < search->finding_count && count < CLAUSES_MAX; i++) {
        const struct finding *f = &search->findings[i];
        if ((findings & FINDING_BIT(i)) == 0 || words_repeat(search, findings, i))
            continue;
        list = words_join(search, list, "; ", words(search, f->trial, f->symptom));
        count++;
    }
    return list;
}

const char *findings_words(struct advice_search *search, uint64_t findings)
{
    return list_findings(search, findings, finding_words);
}

const char *finding_name(struct advice_search *search, unsigned trial, unsigned symptom)
{
    return trial == TRIAL_RATE ? symptom_words(search, trial, symptom)
                               : finding_words(search, trial, symptom);
}

const char *findings_names(struct advice_search *search, uint64_t findings)
{
    return list_findings(search, findings, finding_name);
}

const char *other_findings_words(struct advice_search *search)
{
    return list_findings(search, rule_findings(search, STANDING_OTHER), other_finding_words);
}

/* Whether `other` is the same problem in the same trial, and shows it better. */
static bool stands_for(const struct advice_search *search, const struct finding *other,
                       const struct finding *f)
{
    const struct symptom *s = symptom_of(search, f);
    if (other->trial == TRIAL_RATE && f->trial == TRIAL_WRITTEN
        && symptom_is_false_failover(f->symptom))
        return other->standing == STANDING_ASKED
               && (rule_set_aside(search) & bit_of(search, other)) == 0;
    const bool has_duplicates = s->goal == NULL && s->problem != PROBLEM_COUNT;
    const bool is_duplicate
        = other->trial == f->trial && symptom_of(search, other)->problem == s->problem;
    if (!has_duplicates || !is_duplicate || other->standing != STANDING_ASKED
        || f == rule_worst_problem(search))
        return false;
    const uint64_t own = rule_count(search, search->present, f->trial, f->symptom).failing;
    const uint64_t others = rule_count(search, search->present, f->trial, other->symptom).failing;
    return others > own || (others == own && other < f);
}

uint64_t findings_distinct(const struct advice_search *search)
{
    uint64_t distinct = rule_findings(search, STANDING_ASKED);
    /* `Risk` names these, if the choice leaves them. */
    EACH_FINDING (f, search)
        if (f->trial == TRIAL_RATE || f->symptom == SYMPTOM_SINGLE_STALL)
            distinct &= ~(rule_set_aside(search) & bit_of(search, f));
    for (unsigned i = 0; i < search->finding_count; i++)
        for (unsigned k = 0; k < search->finding_count; k++)
            distinct &= stands_for(search, &search->findings[k], &search->findings[i])
                            ? ~FINDING_BIT(i)
                            : distinct;
    return distinct;
}

const char *noun_of_trial_outage(const struct scenario *scenario)
{
    const bool stops_writes = scenario->workload.kind == WORKLOAD_OPERATIONS
                              && yaml_text_of(system_file_of(scenario), "outage_stops") == NULL;
    return stops_writes ? LABEL_WRITE_OUTAGE : "interruption";
}

const char *crash_outage_label(struct advice_search *search)
{
    return arena_format(&search->arena, "%s after a crash (median)",
                        noun_of_trial_outage(search->bench.scenario));
}

const char *downtime_label(const struct advice_search *search)
{
    const bool has_writes = candidate_result(search->present, TRIAL_WRITTEN)->problems.of_writes;
    return has_writes ? "time without service" : LABEL_DOWNTIME;
}

/* The median of all failovers can then be fast; see result_count_slow(). */
static bool is_partly_slow(unsigned symptom, struct count count)
{
    return symptom == SYMPTOM_SLOW && count.failing > 0 && count.failing < count.runs;
}

/* The search has only estimated the outage after a crash. */
static double amount_of(const struct advice_search *search, const struct candidate *candidate,
                        unsigned trial, unsigned symptom)
{
    const struct count count = rule_count(search, candidate, trial, symptom);
    const bool has_sample = trial == TRIAL_CRASH && symptom == SYMPTOM_SLOW
                            && isfinite(candidate_failover(candidate));
    return has_sample && !is_partly_slow(symptom, count) ? candidate_failover(candidate)
                                                         : count.amount;
}

struct phrase count_words(const struct advice_search *search, const struct candidate *candidate,
                          unsigned trial, unsigned symptom)
{
    const struct symptoms *symptoms = &search->bench.symptoms;
    const struct user_goal *goal = symptoms->all[symptom].goal;
    const struct count count = rule_count(search, candidate, trial, symptom);
    if (count.runs == 0)
        return phrase_format("-");
    if (trial == TRIAL_RATE)
        return rate_cell(&candidate->pace.rate, search->bench.limit);
    if (count.is_open)
        return phrase_format("undecided in %" PRIu64 " of %" PRIu64, count.touched, count.runs);
    if (search->trials[trial].words != NULL)
        return search->trials[trial].words(count);
    if (is_partly_slow(symptom, count))
        return phrase_format("%s in %" PRIu64 " of %" PRIu64 " runs",
                             phrase_estimate(count.amount, ROUND_NEAREST).text, count.failing,
                             count.runs);
    if (symptom == SYMPTOM_SLOW)
        return phrase_estimate(amount_of(search, candidate, trial, symptom), ROUND_NEAREST);
    if (goal == NULL || goal->kind != USER_OBJECTIVE)
        return phrase_format("%" PRIu64 " of %" PRIu64, count.failing, count.runs);
    const struct phrase value = goal_sample_value(&candidate_result(candidate, trial)->goals,
                                                  &symptoms->goals, symptom - SYMPTOM_FIRST_GOAL);
    return phrase_format("%s in %" PRIu64, value.text, count.runs);
}

/* ---- Candidates ------------------------------------------------------------------------------ */

const char *adjustment_name(struct advice_search *search, const struct adjustment *adjustment)
{
    const struct fix_changes *changes = &adjustment->fix.changes;
    const char *list = "";
    if (adjustment->fix.name != NULL)
        return adjustment->fix.name;
    for (const struct override *o = changes->list; o < changes->list + changes->count; o++) {
        const char *name = strcmp(o->key, "system") != 0 ? name_in_key(o->key) : "";
        list = words_join(
            search, list, ", ",
            arena_format(&search->arena, "%s%s%s", name, *name != '\0' ? " " : "", o->value));
    }
    return list;
}

const char *candidate_name(struct advice_search *search, const struct candidate *candidate)
{
    const char *list = candidate == search->present ? "now" : "";
    for (unsigned i = 0; i < candidate->adjustment_count; i++)
        list = words_join(search, list, ", ", adjustment_name(search, candidate->adjustments[i]));
    return list;
}

const char *changes_options(struct advice_search *search, const struct fix_changes *changes)
{
    struct builder b;
    FILE *out = builder_open(&b, &search->arena);
    for (const struct override *o = changes->list; o < changes->list + changes->count; o++) {
        fputs(" --set", out);
        shell_put_setting(out, o->key, o->value);
    }
    const char *options = builder_close(&b);
    return options + (*options == ' ');
}

const char *words_of_rate(struct advice_search *search, const struct candidate *candidate)
{
    return arena_format(&search->arena, "%s",
                        rate_words_with_noun(&candidate->pace.rate, search->bench.limit).text);
}

const char *words_of_high_rate(struct advice_search *search, const struct candidate *candidate)
{
    return arena_format(&search->arena, "%s, above the limit of %s",
                        words_of_rate(search, candidate),
                        rate_limit_words(search->bench.limit).text);
}

/* "" if the symptom has no size that people know. */
static struct phrase amount_words(unsigned symptom, double amount)
{
    switch (symptom) {
    case SYMPTOM_LONG_OUTAGE:
    case SYMPTOM_SLOW:
        return phrase_estimate(amount, ROUND_NEAREST);
    case SYMPTOM_STORM:
    case SYMPTOM_FALSE_FAILOVERS:
    case SYMPTOM_SINGLE_STALL:
    case SYMPTOM_CHANGES:
        return phrase_number(amount);
    default:
        return (struct phrase){""};
    }
}

/* What follows the first value of amount_words(). */
static const char *amount_unit(unsigned symptom)
{
    if (symptom == SYMPTOM_SLOW)
        return "";
    return symptom == SYMPTOM_LONG_OUTAGE ? " of downtime per run" : " per run";
}

/* In seconds; 0 if the trial makes its own runs. */
static double mean_length(const struct candidate *candidate, unsigned trial)
{
    const struct trial_result *result = candidate_result(candidate, trial);
    return result->seconds / fmax((double) result->problems.runs, 1);
}

/* Compares the finding's size with the present one; "" if they are equal. A trial lasts longer with
 * a longer timeout, so its totals are given with their times. */
static const char *comparison_words(struct advice_search *search, const struct candidate *candidate,
                                    const struct finding *f)
{
    const struct phrase is
        = amount_words(f->symptom, amount_of(search, candidate, f->trial, f->symptom));
    const struct phrase was
        = amount_words(f->symptom, amount_of(search, search->present, f->trial, f->symptom));
    const double length = mean_length(candidate, f->trial),
                 before = mean_length(search->present, f->trial);
    if (strcmp(is.text, was.text) == 0)
        return "";
    if (f->symptom == SYMPTOM_SLOW || fmax(length, before) <= TIE_FACTOR * fmin(length, before))
        return arena_format(&search->arena, ", %s%s instead of %s", is.text,
                            amount_unit(f->symptom), was.text);
    return arena_format(&search->arena, ", %s in %s instead of %s in %s", is.text,
                        phrase_estimate(length, ROUND_NEAREST).text, was.text,
                        phrase_estimate(before, ROUND_NEAREST).text);
}

/* A mean would make a rare, long split brain look harmless. */
static const char *failure_words(struct advice_search *search, const struct candidate *candidate,
                                 const struct finding *f)
{
    const struct symptom *s = symptom_of(search, f);
    const char *words = other_finding_words(search, f->trial, f->symptom);
    const struct phrase runs = count_words(search, candidate, f->trial, f->symptom);
    if (s->goal != NULL)
        return arena_format(&search->arena, "%s still fails (%s runs)", words, runs.text);
    const struct problem *p = &candidate_result(candidate, f->trial)->problems.of[s->problem];
    const double longest = fmax(p->longest, p->remaining);
    return arena_format(&search->arena, "%s in %s runs%s%s", words, runs.text,
                        longest > 0 ? ", up to " : "",
                        longest > 0 ? phrase_estimate(longest, ROUND_UP).text : "");
}

const char *candidate_remains(struct advice_search *search, const struct candidate *candidate)
{
    const char *list = "";
    const struct candidate_judgement judged = rule_judge(search, candidate);
    uint64_t left = 0;
    for (unsigned i = 0, count = 0; i < search->finding_count && count < CLAUSES_MAX; i++) {
        const struct finding *f = &search->findings[i];
        if (f->standing == STANDING_NORMAL || (judged.gone & FINDING_BIT(i)) != 0)
            continue;
        left |= FINDING_BIT(i);
        if (words_repeat(search, left, i))
            continue;
        const char *words = other_finding_words(search, f->trial, f->symptom);
        const char *verb = symptom_of(search, f)->goal != NULL ? " fails" : "";
        if (f->trial == TRIAL_RATE)
            words = words_of_high_rate(search, candidate);
        else if (rule_only_spreads(search, candidate, f->trial, f->symptom))
            words = SPREAD_STORM;
        else if (warning_words(candidate, f->trial, f->symptom) != NULL)
            words = warning_words(candidate, f->trial, f->symptom);
        else if ((judged.outlasted & FINDING_BIT(i)) != 0)
            words = arena_format(&search->arena, "%s%s, if the faults outlast the timeout", words,
                                 verb);
        else if (rule_only_postpones(search, candidate, f))
            words = arena_format(&search->arena, "%s%s, after the end of the run", words, verb);
        else if (rule_only_escapes_faults(search, candidate, f))
            words = arena_format(&search->arena, "%s%s, if %s", words, verb,
                                 candidate->controls[CONTROL_LEADER] != NULL
                                     ? "the faults hit the member that then leads"
                                     : "the faults and links also apply to the new or moved nodes");
        else if (symptom_of(search, f)->goal != NULL || symptom_of(search, f)->rank == RANK_SAFETY)
            words = failure_words(search, candidate, f);
        else
            words = arena_format(&search->arena, "%s%s", words,
                                 comparison_words(search, candidate, f));
        list = words_join(search, list, "; ", words);
        count++;
    }
    return list;
}

/* The candidate, or its control if only that has runs with the symptom. */
static const struct candidate *witness_of(const struct advice_search *search,
                                          const struct candidate *candidate, unsigned trial,
                                          unsigned symptom)
{
    const struct candidate *control = with_same_faults(candidate);
    const bool is_only_of_control = rule_count(search, candidate, trial, symptom).touched == 0
                                    && rule_count(search, control, trial, symptom).touched > 0;
    return is_only_of_control ? control : candidate;
}

const char *words_of_relapse(struct advice_search *search, const struct candidate *candidate,
                             unsigned trial, unsigned symptom)
{
    const struct symptom *s = &search->bench.symptoms.all[symptom];
    const struct candidate *witness = witness_of(search, candidate, trial, symptom);
    return arena_format(&search->arena, "%s%s %s, in %s runs",
                        symptom_words(search, trial, symptom), s->goal != NULL ? " fails" : "",
                        search->trials[trial].name,
                        count_words(search, witness, trial, symptom).text);
}

const char *candidate_margin_words(struct advice_search *search, const struct candidate *candidate)
{
    const struct margin margin = rule_margin(search, candidate);
    const uint64_t returning = rule_returning(search, candidate);
    const char *list = "";
    for (unsigned i = 0; i < search->finding_count; i++)
        if ((returning & FINDING_BIT(i)) != 0)
            list = words_join(
                search, list, "; ",
                words_of_relapse(search, candidate, TRIAL_LONGER, search->findings[i].symptom));
    for (const struct finding *f = margin.failures; f < margin.failures + margin.failure_count; f++)
        if (!fails(search, candidate, TRIAL_WRITTEN, f->symptom)
            && !margin_is_lost(search, candidate, search->present, f))
            list = words_join(search, list, "; ",
                              words_of_relapse(search, candidate, f->trial, f->symptom));
    return list;
}

static const char *trial_words(struct advice_search *search, const struct rival *r)
{
    const char *words = finding_words(search, r->trial, r->symptom);
    const struct count count = rule_count(
        search, witness_of(search, r->candidate, r->trial, r->symptom), r->trial, r->symptom);
    const char *warning = warning_words(r->candidate, r->trial, r->symptom);
    if (r->trial == TRIAL_CHECK)
        return arena_format(&search->arena, "the warning \"%s\"",
                            warning != NULL ? warning : words);
    if (r->trial == TRIAL_RATE)
        return words_of_rate(search, r->candidate);
    /* Such a trial has one value, and no share of runs. */
    if (search->trials[r->trial].words != NULL)
        return words;
    if (rule_only_spreads(search, r->candidate, r->trial, r->symptom))
        return SPREAD_STORM;
    if (count.touched == 0)
        return arena_format(&search->arena, "%s in another trial", words);
    const struct user_goal *goal = search->bench.symptoms.all[r->symptom].goal;
    if (goal != NULL && user_goal_limits_rate(&search->bench.symptoms.goals, goal))
        return arena_format(&search->arena, "%s fails",
                            words); /* by the estimate, and not by runs */
    return arena_format(&search->arena, "%s%s in %" PRIu64 " of %s", words,
                        goal != NULL ? " fails" : "", count.touched,
                        phrase_counted(count.runs, "run").text);
}

static const char *loss_words(struct advice_search *search, const struct rival *r)
{
    const struct value_range *main = search->bench.ranges.all;
    switch (r->loss) {
    case LOSS_INVALID:
        return "the settings are invalid";
    case LOSS_TRIAL:
        return trial_words(search, r);
    case LOSS_BUG:
        return "the bug remains";
    case LOSS_RANGE:
        return arena_format(&search->arena, "the timeout is outside the usual %s to %s",
                            value_range_text(main, main->low).text,
                            value_range_text(main, main->high).text);
    case LOSS_UNASKED:
        return arena_format(&search->arena,
                            "your settings already pass; to optimize, give --prefer%s",
                            search->request.stall > 0 ? "" : " and --ride-out");
    case LOSS_BUDGET:
        return "it may be enough, but the budget ended before its last trials";
    case LOSS_UNTRIED:
        return "the search has not run it";
    case LOSS_SMALL_GAIN:
        return arena_format(&search->arena, "the search saw no gain in %s by a factor of %g",
                            search->request.preferred->name, TIE_FACTOR);
    case LOSS_PREFERRED:
        return arena_format(&search->arena, "%s is worse", search->request.preferred->name);
    case LOSS_DOWNTIME:
        return "it adds downtime";
    case LOSS_SCORE:
        return "it fails no trial, but ranks below the fix";
    case LOSS_COUNT:
        break;
    }
    sim_unreachable();
}

const char *rival_words(struct advice_search *search, const struct rival *r)
{
    if (r->adjustment == NULL)
        return arena_format(&search->arena, "%s: %s", candidate_name(search, r->candidate),
                            loss_words(search, r));
    return arena_format(&search->arena, "%s %s: %s", r->instead != NULL ? "with only" : "without",
                        adjustment_name(search, r->instead != NULL ? r->instead : r->adjustment),
                        loss_words(search, r));
}
