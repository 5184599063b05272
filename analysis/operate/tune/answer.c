/* The answer of a search in words. */
#include "analysis/operate/tune/answer.h"

#include <ctype.h>
#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/moves.h"
#include "analysis/explain/changes/print.h"
#include "analysis/operate/advice/fix/fidelity.h"
#include "analysis/operate/tune/candidate.h"
#include "analysis/operate/tune/conditions.h"
#include "analysis/operate/tune/marks.h"
#include "analysis/record/observed.h"
#include "scenarios/language/language.h"
#include "scenarios/language/systems/translation.h"

/* ---- Values and names ------------------------------------------------------------------------ */

struct phrase tune_time(double seconds, const char *endless)
{
    return isinf(seconds) ? phrase_format("%s", endless) : phrase_estimate(seconds, ROUND_NEAREST);
}

struct phrase tune_bound(const struct tune_candidate *c)
{
    return crash_stays_down(&c->fix->crash) ? phrase_format("down")
                                            : phrase_estimate(c->fix->crash.bound, ROUND_UP);
}

const char *tune_name(const struct tune *t, const struct tune_candidate *c)
{
    struct builder b;
    fix_write_name(builder_open(&b, t->request.arena), c->fix);
    return builder_close(&b);
}

const char *tune_row_mark(const struct tune *t, const struct tune_candidate *c)
{
    return c == t->now ? "now" : c == t->best ? "recommended" : c == t->other ? "trade-off" : "";
}

/* Defaults that `import` or `logs` has guessed are not the user's. */
static bool is_guessed(const struct tune *t)
{
    for (unsigned i = 0; i < t->search->space.setting_count; i++)
        if (scenario_guesses(t->request.scenario, t->search->space.settings[i].key))
            return true;
    return false;
}

const char *tune_your(const struct tune *t)
{
    return is_guessed(t) ? "the assumed" : "your";
}

static const char *capital_your(const struct tune *t)
{
    return is_guessed(t) ? "The assumed" : "Your";
}

/* ---- Parts of sentences ---------------------------------------------------------------------- */

/* "1.2 s instead of 4 s", or "4 s, as now" */
static void write_pair(const char *then, const char *now, FILE *out)
{
    if (strcmp(then, now) == 0)
        fprintf(out, "%s, as now", then);
    else
        fprintf(out, "%s instead of %s", then, now);
}

static void write_crash(const struct tune *t, const struct tune_candidate *c, FILE *out)
{
    const struct tune_candidate *now = t->now;
    if (crash_stays_down(&c->fix->crash)) {
        SAY(t, out, "%s after a leader crash", crash_phrase(&c->fix->crash).text);
        return;
    }
    const bool compares = c != now && !crash_stays_down(&now->fix->crash);
    fprintf(out, "the median %s after a crash is ", noun_of_trial_outage(t->request.scenario));
    if (compares)
        write_pair(TIME(c->fix->crash.median), TIME(now->fix->crash.median), out);
    else
        fputs(TIME(c->fix->crash.median), out);
    /* The bound depends on a few rare crashes, so a comparison of two would mislead. */
    if (tune_has_bound(t, c))
        fprintf(out, " (at most %s in %s)", tune_bound(c).text,
                phrase_counted(c->fix->crash.problems.runs, "trial").text);
}

/* ---- The answer ------------------------------------------------------------------------------ */

const char *tune_deposals_text(const struct tune *t)
{
    return builder_format(
        t->request.arena, "Without any fault, the cluster had %s in %s.",
        phrase_counted(t->now->year.deposed, noun_of_promotions(t->request.scenario)).text,
        phrase_seconds(t->now->year.quiet_seconds).text);
}

static void write_shorter(const struct tune *t, FILE *out)
{
    const struct tune_candidate *c = t->shorter;
    if (c == NULL || !c->fix->testbed.elects)
        return;
    const double gain = tune_lost_time(t, t->now) - tune_lost_time(t, c);
    const enum stall_type risk = tune_risk(t, c);
    fprintf(out, " Shorter timeouts (%s) would ", tune_name(t, c));
    if (c->fails_ride_out)
        fprintf(out, "not tolerate %s.", TIME(t->request.min_tolerance));
    else if (!c->tolerates_recording)
        fputs("not have tolerated the recording.", out);
    else if (c->year.deposed > 0)
        fputs("cause elections without any fault.", out);
    else if (!tune_knows_years(t))
        fputs("have tolerated the recording, but it cannot show that they are safe.", out);
    else if (tune_is_less_calm(t, c))
        SAY(t, out, "cause %s %ss %s instead of %s.",
            fix_number(c->fix->impact.of[PROBLEM_LEADER_CHANGES]).text,
            noun_of_promotions(t->request.scenario),
            t->search->plan.as_year ? "a year with these stalls" : "with these faults",
            fix_number(t->now->fix->impact.of[PROBLEM_LEADER_CHANGES]).text);
    else if (tune_misses_elections(c))
        fputs("fail over faster, but lost messages would cause more elections.", out);
    else if (gain <= 0)
        fputs("gain nothing in this scenario.", out);
    else if (t->request.min_tolerance > 0 || risk == STALL_TYPE_COUNT)
        fprintf(out, "save only %s a year.", TIME(gain));
    else
        fprintf(out, "save %s a year, but only if no %s lasts longer than %s.", TIME(gain),
                stall_type_words[risk], TIME(c->tolerance.seconds[risk]));
}

static void write_conditional_keep(const struct tune *t, FILE *out)
{
    const struct tolerance *now = &t->now->tolerance;
    fprintf(out, "Keep %s settings only if ", tune_your(t));
    if (tolerance_shortest(now) > 0)
        fprintf(out, "no %s lasts longer than %s", stall_type_words[tolerance_weakest(now)],
                TIME(tolerance_shortest(now)));
    else
        fprintf(out, "there is never a %s", stall_type_words[tolerance_weakest(now)]);
    fprintf(out, ": they are far shorter than the defaults of %s.",
            settings_owner(t->request.scenario));
    findings_write_unit(out, t->findings);
    fprintf(out, " Longer timeouts (%s) would tolerate %s; then ", tune_name(t, t->longer),
            TIME(tolerance_shortest(&t->longer->tolerance)));
    write_crash(t, t->longer, out);
    fputc('.', out);
}

static void write_keep(const struct tune *t, FILE *out)
{
    if (tune_is_conditional(t)) {
        write_conditional_keep(t, out);
        return;
    }
    fprintf(out, "Keep %s settings: they tolerate stalls of %s, and ", tune_your(t),
            TIME(tolerance_shortest(&t->now->tolerance)));
    write_crash(t, t->now, out);
    fputc('.', out);
    write_shorter(t, out);
}

/* If the weakest kind of stall gains nothing, this names one that does. */
static void write_gain(const struct tune *t, FILE *out)
{
    const struct tolerance *best = &t->best->tolerance, *now = &t->now->tolerance;
    unsigned kind = STALL_TYPE_COUNT;
    for (unsigned i = 0; i < STALL_TYPE_COUNT; i++)
        if (tolerance_shortest(best) < 1.1 * tolerance_shortest(now)
            && best->seconds[i] > 1.1 * now->seconds[i])
            kind = i;
    if (kind == STALL_TYPE_COUNT) {
        fputs("the cluster then tolerates stalls of ", out);
        write_pair(TIME(tolerance_shortest(best)), TIME(tolerance_shortest(now)), out);
    } else {
        fprintf(out, "the cluster then tolerates a %s of ", stall_type_words[kind]);
        write_pair(TIME(best->seconds[kind]), TIME(now->seconds[kind]), out);
    }
}

static void write_preferred(const struct tune *t, FILE *out)
{
    const struct metric_info *metric = &metric_infos[t->options.preferred];
    const bool has_more = t->kills.count > 0 || tune_prefers_in_trials(t);
    SAY(t, out, " On average over runs %s, %s is ",
        has_more ? "with added failures of the leader" : "of the scenario", metric->name);
    write_pair(phrase_metric(metric->unit, tune_preferred(t->best)).text,
               phrase_metric(metric->unit, tune_preferred(t->now)).text, out);
    fputc('.', out);
}

/* A choice that follows from the user's options, or from the system's documentation. */
static void write_choice(const struct tune *t, FILE *out)
{
    const struct tune_candidate *now = t->now, *best = t->best;
    const enum stall_type risk = tune_risk(t, best);
    fprintf(out, "Choose %s", tune_name(t, best));
    if (t->reason == REASON_VENDOR)
        fprintf(out, ", as the documentation of %s recommends for production",
                settings_owner(t->request.scenario));
    fputs(": ", out);
    if (risk == STALL_TYPE_COUNT) {
        write_gain(t, out);
        fputs(best->fix->crash.median > 1.05 * now->fix->crash.median ? ", but " : ", and ", out);
    }
    write_crash(t, best, out);
    if (risk != STALL_TYPE_COUNT)
        SAY(t, out,
            ". The risk: a %s of more than %s then deposes the leader; %s "
            "settings tolerate %s",
            stall_type_words[risk], TIME(best->tolerance.seconds[risk]), tune_your(t),
            TIME(now->tolerance.seconds[risk]));
    fputc('.', out);
    if (t->options.preferred != UINT32_MAX)
        write_preferred(t, out);
    if (t->taken != NULL) {
        fputs(" It removes a problem of the scenario. ", out);
        change_write_row(out, &t->marks, t->taken);
    } else if (best->fix->evaluation.rating >= RATING_TRADE_OFF
               || best->fix->evaluation.rating == RATING_HARMFUL) {
        fputs(" In this scenario: ", out);
        fix_write_effect(out, t->search, best->fix);
        struct fix rest = *best->fix;
        rest.crash.median = 0; /* the first sentence has named the cost of a crash */
        fix_write_cost(out, rest.evaluation.removes != 0 ? ", but " : "", t->search, &rest);
        fputc('.', out);
    } else if (t->search->problem < PROBLEM_OUTAGE) {
        fputs(" The problem above remains.", out);
    }
    fix_write_last_runs(out, t->search, best->fix);
}

/* A limit that comes from an assumption of the scenario, and not from the system. */
static void write_keep_alive(const struct tune_candidate *c, FILE *out)
{
    const double keep_alive = (double) c->fix->scenario->keep_alive / 1e9;
    const struct yaml *network = yaml_find(scenario_tree(c->fix->scenario), "network", NULL);
    const struct yaml *given = yaml_find(network, "keep_alive", NULL);
    if (given != NULL && is_system_default(scenario_translation(c->fix->scenario), given))
        return;
    if (c->fix->scenario->transport == TRANSPORT_TCP
        && c->tolerance.seconds[STALL_PARTITION] < keep_alive
        && c->tolerance.seconds[STALL_PAUSE] > keep_alive)
        fprintf(out,
                " The scenario assumes that a connection breaks after %s of silence; if yours last "
                "longer, set `network.keep_alive`.",
                TIME(keep_alive));
}

/* Longer timeouts do not always tolerate more, because TCP retransmits on its own schedule. */
static void write_limit(const struct tune *t, const struct tune_candidate *longest, FILE *out)
{
    const struct tune_candidate *most = t->now;
    if (tolerance_shortest(&longest->tolerance) > tolerance_shortest(&most->tolerance))
        most = longest;
    fprintf(out, "none tolerate %s. The most that was found is about %s (%s), with %s.",
            TIME(t->request.min_tolerance), TIME(tolerance_shortest(&most->tolerance)),
            stall_type_words[tolerance_weakest(&most->tolerance)],
            most == t->now ? phrase_format("%s settings", tune_your(t)).text : tune_name(t, most));
    const struct tune_space *space = &t->search->space;
    const struct remedy further
        = tune_scale(space, space->dimensions[0].settings, t->table.search.reach, t->request.arena);
    struct diagnostics wrong = {0};
    struct scenario *s = scenario_changed(t->request.scenario, further.changes.list,
                                          further.changes.count, &wrong);
    t->request.arena->failed |= wrong.out_of_memory;
    if (wrong.count > 0 && most == longest)
        fprintf(out, " If you go further, %s.", wrong.items[0].message);
    else if (s != NULL && times_timeout(s) == most->timeout)
        fprintf(out, " If you go further, nothing changes; `conclave describe %s` says why.",
                settings_owner(t->request.scenario));
    scenario_free(s);
    diagnostics_clear(&wrong);
    write_keep_alive(longest, out);
}

static void write_nothing(const struct tune *t, FILE *out)
{
    const struct tune_candidate *longest = t->longer != NULL ? t->longer : t->now;
    fputs("No settings were found that meet all requirements: ", out);
    if (t->relaxed != NULL)
        fprintf(out, "those that meet your options fail the expectation `%s`.",
                tune_lost_expectation(t, t->relaxed));
    else if (!longest->fix->testbed.elects)
        SAY(t, out, "the cluster elects no leader.");
    else if (longest->fails_ride_out && !tune_can_ride_out(t))
        write_limit(t, longest, out);
    else
        SAY(t, out,
            "each one that was tried %s%s%sis unsafe, makes the scenario worse or causes elections "
            "without "
            "any fault.",
            t->options.required.count > 0 ? "violates --require, " : "",
            t->goals.count > t->options.required.count ? "fails a goal, " : "",
            t->request.min_tolerance > 0 ? "tolerates less than --ride-out, " : "");
}

static void write_recording(const struct tune *t, FILE *out)
{
    const struct stall_class *worst = stalls_demanded(&t->search->stalls);
    bool lower_bounds = false;
    for (uint32_t i = 0; i < t->search->stalls.count; i++) {
        const struct stall_class *s = &t->search->stalls.classes[i];
        lower_bounds |= s->use == STALL_DEMANDED && s->sources != NULL
                        && s->sources->recording->lower_bounds;
    }
    const struct tune_candidate *c = t->other != NULL ? t->other : t->best;
    if (worst == NULL)
        return;
    if (lower_bounds) {
        fprintf(out,
                "Some recorded stalls are only lower bounds; the longest took %s or more. Longer "
                "ones would need longer timeouts, so measure the stalls with `conclave probe`.\n",
                TIME(worst->longest));
        return;
    }
    fprintf(out, "%s settings would %shave tolerated ", c == t->now ? capital_your(t) : "These",
            c->tolerates_recording ? "" : "not always ");
    if (worst->sources == NULL) {
        fprintf(out,
                "the slow syncs in the histogram of `disk.sync`, which took up to %s. A histogram "
                "does not say how often they come, so there is no yearly estimate.\n",
                TIME(worst->longest));
        return;
    }
    fputs("the recording", out);
    if (worst->longest > 0)
        fprintf(out, ", whose longest stall (%s) lasted %s", fault_kinds[worst->fault.kind]->name,
                TIME(worst->longest));
    if (c->tolerates_recording && !t->now->tolerates_recording)
        fprintf(out, "; %s are too short for it", is_guessed(t) ? "the assumed ones" : "yours");
    fprintf(out,
            ". It covers only %s: rarer stalls remain unseen, so there is no yearly estimate.\n",
            TIME((double) worst->sources->recording->period / 1e9));
}

static bool lacks_solution(const struct tune *t)
{
    const bool has_other_options = t->request.min_tolerance > 0 || t->options.required.count > 0;
    if (tune_failed_goal(t, t->now) == NULL || t->is_over_budget)
        return false;
    if (t->best == NULL)
        return !has_other_options || t->table.is_spent;
    return t->best == t->now && (t->table.outcome == CHANGES_JUDGED || t->doubt == DOUBT_GOAL);
}

static void write_decision(const struct tune *t, FILE *out)
{
    if (tune_is_other_incident(t)) {
        const struct fix_search *written = &t->findings->written;
        fidelity_write(out, written);
        if (fidelity_lacks_settings(written, written->withheld)
            && fidelity_of(written) != FIDELITY_MISCONFIGURED)
            fprintf(out, " Give %s, or state the longest stall with --ride-out.",
                    scenario_provenance(t->request.scenario)->observed.has_changes
                        ? "your configuration and all logs to `conclave logs --config`"
                        : "the present values to `conclave import`");
    } else if (lacks_solution(t)) {
        tune_write_no_solution(t, out);
    } else if (t->best == NULL) {
        write_nothing(t, out);
    } else if (t->verdict == FIX_CHOOSE && t->reason == REASON_SCENARIO) {
        fputs(t->finding != NULL ? finding_choice_opening(t->finding) : "Choose ", out);
        tune_write_fix(out, t->search, t->best->fix);
    } else if (t->verdict == FIX_CHOOSE && t->reason == REASON_FINDING) {
        fputs(finding_choice_opening(t->finding), out);
        tune_write_finding_fix(out, t->finding);
    } else if (t->verdict == FIX_CHOOSE) {
        write_choice(t, out);
    } else if (t->other != NULL) {
        tune_write_trade_off(t, out);
    } else if (t->verdict == FIX_NO_FIX) {
        tune_write_no_fix(t, out);
    } else if (t->verdict == FIX_CANNOT_TELL) {
        tune_write_inconclusive(t, out);
    } else {
        write_keep(t, out);
    }
}

static const char *headline_of(const struct tune *t)
{
    static const char *const headlines[] = {[FIX_KEEP] = "Keep the settings",
                                            [FIX_CHOOSE] = "Choose ",
                                            [FIX_TRADE_OFF] = "Trade-off: ",

                                            [FIX_CANNOT_TELL] = "The scenario cannot show a fix"};
    const struct tune_candidate *named = t->verdict == FIX_CHOOSE      ? t->best
                                         : t->verdict == FIX_TRADE_OFF ? t->other
                                                                       : NULL;
    if (lacks_solution(t))
        return builder_format(t->request.arena, "The settings fail `%s`",
                              tune_failed_goal(t, t->now)->text);
    if (t->best == NULL)
        return "No settings meet all requirements";
    const struct problem_table marks = tune_marks_of(t);
    if (tune_keeps_settings(t) && marks.problem_count > 0)
        return builder_format(t->request.arena, "The scenario has a problem with %s",
                              marks.rows[0].label);
    const char *condition = tune_fault_condition(t);
    return builder_format(t->request.arena, "%s%s%s%s",
                          t->verdict == FIX_NO_FIX ? tune_lack_of_fix(t) : headlines[t->verdict],
                          named != NULL ? tune_name(t, named) : "",
                          condition != NULL ? ", if " : "", condition != NULL ? condition : "");
}

/* ---- What else the user should know ---------------------------------------------------------- */

static void write_expectations(const struct tune *t, FILE *out)
{
    const struct tune_candidate *c = t->best != NULL ? t->best : t->now;
    if (t->relaxed != NULL && t->relaxed != t->other) {
        fprintf(out, "If you relax the expectation `%s`, you can have %s: ",
                tune_lost_expectation(t, t->relaxed), tune_name(t, t->relaxed));
        write_crash(t, t->relaxed, out);
        fputs(".\n", out);
    }
    for (unsigned i = 0; c->trials != NULL && !t->table.is_for_goals && i < t->goals.count; i++)
        if (t->goals.all[i].kind == USER_EXPECTS && c->trials[i].failed > 0)
            fprintf(out,
                    "%s settings fail the expectation `%s` after some crashes of the leader, but "
                    "not in the scenario. With --require, it must hold for those, too.\n",
                    c == t->now ? capital_your(t) : "The recommended", t->goals.all[i].text);
}

static void write_present(const struct tune *t, FILE *out)
{
    const struct tune_candidate *now = t->now;
    if (now->year.deposed > 0 && t->finding == NULL)
        fprintf(out, "%s settings had %s in %s without faults.\n", capital_your(t),
                phrase_counted(now->year.deposed, noun_of_promotions(t->request.scenario)).text,
                TIME(now->year.quiet_seconds));
    if (now->is_short)
        fprintf(out, "%s settings do not follow the documentation of %s: %s.\n", capital_your(t),
                settings_owner(t->request.scenario), now->ignored);
    if (now->differs != NULL)
        fprintf(out, "The documentation of %s advises: %s.\n", settings_owner(t->request.scenario),
                now->differs);
    const struct tune_candidate *named = t->other != NULL ? t->other : t->best;
    if (tune_members_differ(t)
        && (named == NULL || fix_changes_value(&named->fix->changes, "cluster.overrides") == NULL))
        fputs("Some members have settings of their own (`cluster.overrides`), and keep them here. "
              "Remove them from the scenario to find settings for all members.\n",
              out);
}

static void write_best(const struct tune *t, FILE *out)
{
    const struct tune_candidate *best = t->best, *named = t->other != NULL ? t->other : best;
    if (named->fix->margin > 0)
        fprintf(
            out,
            "These timeouts have a margin: they also tolerate faults that last %g times as long.\n",
            named->fix->margin);
    if (t->now->fails_ride_out && !best->fails_ride_out && t->reason != REASON_OPTIONS)
        fprintf(out, "The recommended settings tolerate the stalls of --ride-out; %s do not.\n",
                is_guessed(t) ? "the assumed ones" : "yours");
    const struct timeout_range *range = &t->search->range;
    const double factor = range_factor_of(range, best->fix->scenario);
    if (t->reason == REASON_OPTIONS && best->timeout > t->now->timeout && factor > range->longest)
        fprintf(out, "This timeout is above the sensible range, which ends at about %s (%s).\n",
                TIME(range->longest * range->standard / 1e9), range->reason);
    if (best->timeout < t->now->timeout
        && range_place_of(range, best->fix->scenario) == RANGE_BELOW)
        fputs("This timeout is below the sensible range.\n", out);
    write_recording(t, out);
    if (best != t->now && best->year.deposed > 0)
        SAY(t, out,
            "The recommended settings still have elections without any fault, so check the network "
            "and the "
            "disks, too.\n");
    /* Tolerances are rounded down by up to 10 %. */
    const double sync = (double) scenario_disk_upper(best->fix->scenario) / 1e9;
    if (sync > 1.1 * best->tolerance.seconds[STALL_DISK])
        fprintf(out,
                "Rare syncs take up to %s (`disk.sync`), but these settings tolerate disk stalls "
                "of only %s. The runs were too short to count them reliably: give --ride-out, or a "
                "longer --budget.\n",
                TIME(sync), TIME(best->tolerance.seconds[STALL_DISK]));
    for (unsigned i = 0; i < 2 && best->fix->remedies[i] != NULL; i++)
        if (best->fix->remedies[i]->source != NULL)
            fprintf(out, "Source: %s.\n", best->fix->remedies[i]->source);
}

static void write_assumptions(const struct tune *t, FILE *out)
{
    const struct findings_request *r = &t->request;
    SAY(t, out,
        "Assumed: %g leader %s a year (--failures), half of them machine crashes. A leader change "
        "costs as much as %s of downtime (`leader_change_cost`).",
        t->search->request.failures, t->search->request.failures == 1 ? "failure" : "failures",
        TIME(t->search->weights.change_cost));
    if (t->now->year.unreplaced)
        SAY(t, out, " A cluster that stays down is repaired in %s.", TIME(YEAR_REPAIR));
    if (t->kills.count == 0 && !tune_shows_runs(t))
        fputs(" The yearly estimates exclude the scenario's `faults:`.", out);
    if (tune_misses_elections(t->now) && !tune_shows_runs(t))
        fputs(" The yearly estimates are lower bounds, because lost messages cause elections that "
              "are too rare for "
              "these runs.",
              out);
    if (r->scenario->hiccup_count > 0)
        fputs(" Stalls come one at a time; if they often overlap, they cost more.", out);
    else if (r->min_tolerance == 0)
        fputs(" If you know your machines' longest stall, give it with --ride-out.", out);
    fputc('\n', out);
}

static void write_notes(const struct tune *t, FILE *out)
{
    const struct fix_search *written = &t->findings->written;
    if (tune_is_other_incident(t)) {
        assumptions_print(out, &t->assumptions);
        return;
    }
    if (fidelity_of(written) != FIDELITY_FULL) {
        fidelity_write(out, written);
        fputc('\n', out);
    }
    findings_write_budget(out, t->findings);
    tune_write_other_fixes(t, out);
    if (t->is_over_budget) {
        assumptions_print(out, &t->assumptions);
        return;
    }
    write_expectations(t, out);
    write_present(t, out);
    if (t->best != NULL)
        write_best(t, out);
    assumptions_print(out, &t->assumptions);
    write_assumptions(t, out);
}

bool tune_answer_make(const struct tune *t, struct tune_answer *answer, struct failure *failure)
{
    struct builder b;
    FILE *out = builder_open(&b, t->request.arena);
    write_decision(t, out);
    const char *decision = answer->decision = tune_qualify(t, builder_close(&b));
    if (tune_keeps_settings(t) && tune_marks_of(t).problem_count > 0 && *decision != '\0') {
        out = builder_open(&b, t->request.arena);
        tune_write_marks(t, out, "", " Apart from that, ");
        fprintf(out, "%c%s", tolower((unsigned char) *decision), decision + 1);
        answer->decision = builder_close(&b);
    }
    out = builder_open(&b, t->request.arena);
    if (!tune_is_other_incident(t) && observed_write_doubt(out, t->request.scenario))
        fputc(' ', out);
    tune_write_problem(t, out);
    tune_write_failed_goals(t, out, " ");
    fputs(answer->decision, out);
    tune_write_open_goal(t, out);
    tune_write_other_problems(t, out);
    answer->sentences = builder_close(&b);
    write_notes(t, builder_open(&b, t->request.arena));
    answer->notes = builder_close(&b);
    answer->headline = headline_of(t);
    return arena_check(t->request.arena, failure);
}
