/* The evidence for each answer of the checklist. */
#include <math.h>

#include "analysis/operate/advice/faults/words.h"
#include "analysis/operate/review/review.h"
#include "analysis/operate/survive/answer.h"
#include "analysis/problems/words.h"

#define SAY_OF(r, out, ...) wording_print(out, &(r)->scenario->wording, __VA_ARGS__)

static void write_guard(FILE *out, const struct review *r)
{
    const enum operation_guard guard = r->checklist.guard;
    if (guard == GUARD_QUORUM)
        fputs(" A write commits only when a quorum has it.", out);
    else if (guard == GUARD_FENCING)
        SAY_OF(r, out, " Fencing rejects the writes of a stale leader.");
    else
        SAY_OF(r, out,
               " But neither a quorum nor fencing guards the writes: a stale leader must stop by "
               "itself.");
}

static void write_split_brain(FILE *out, const struct review *r)
{
    const struct survey *v = r->survey;
    const struct checklist *c = &r->checklist;
    const struct problems *written = &candidate_result(r->search->present, TRIAL_WRITTEN)->problems;
    const struct phrase pause = phrase_time(injection_window(&v->testbed));
    for (size_t i = 0; i < v->case_count; i++)
        if (problems_have(&v->outcomes[i].problems, PROBLEM_SPLIT_BRAIN)) {
            fputs("After ", out);
            case_write_line(out, v, i);
            SAY_OF(r, out, ", there is split brain: two leaders accept writes.");
            return;
        }
    if (problems_have(written, PROBLEM_SPLIT_BRAIN)) {
        fputs("In the scenario as written: ", out);
        problem_write(out, &r->scenario->wording, written, PROBLEM_SPLIT_BRAIN);
        fputc('.', out);
        return;
    }
    if (problems_have(&c->pause.problems, PROBLEM_SPLIT_BRAIN)) {
        SAY_OF(r, out,
               "A leader that was paused for %s keeps serving alongside the new one: ", pause.text);
        problem_write(out, &r->scenario->wording, &c->pause.problems, PROBLEM_SPLIT_BRAIN);
        fputs(". Neither a quorum nor fencing stops it.", out);
        return;
    }
    SAY_OF(r, out, "No split brain in %s with partitions, or in %s with a pause of %s.",
           phrase_counted(c->partitions.problems.runs, "trial").text,
           phrase_count(c->pause.problems.runs).text, pause.text);
    write_guard(out, r);
}

static void write_round_trip(FILE *out, const struct review *r)
{
    const struct starts *starts = &r->survey->starts;
    const struct candidate_values *now = review_values(r);
    const struct finding *calm = checklist_calm_problem(r);
    bool is_short;
    const char *advice = vendor_advice_of(r->scenario, "if", r->arena, &is_short);
    fprintf(out, "A slow round trip takes %s. ",
            ABOUT((double) times_round_trip(r->scenario) / 1e9));
    if (starts->unstable > 0)
        fprintf(out, "Without any failure, %u of %u short runs had an outage.", starts->unstable,
                starts->plain);
    else if (calm != NULL)
        fprintf(out, "Even without faults: %s.",
                symptom_words(r->search, calm->trial, calm->symptom));
    else if (now == NULL)
        fprintf(out, "None of %u short runs without a failure had an outage.", starts->plain);
    else if (now->year.deposed > 0)
        fprintf(out, "In %s without faults, the cluster had %s.", ABOUT(now->year.quiet_seconds),
                phrase_counted(now->year.deposed, "election").text);
    else
        SAY_OF(r, out, "In %s without faults, there was no leader change.",
               ABOUT(now->year.quiet_seconds));
    if (is_short)
        fprintf(out, " The documentation advises: %s.", advice);
}

static void write_stalls(FILE *out, const struct review *r)
{
    const struct candidate_values *now = review_values(r);
    const struct adviser *a = r->adviser;
    const struct count asked
        = rule_count(r->search, r->search->present, a->stall_trial, SYMPTOM_STALL);
    const struct tolerance *tolerance = &r->survey->tolerance;
    const enum check_answer answer = r->checklist.answers[CHECK_STALLS];
    if (!isinf(tolerance_shortest(tolerance)))
        SAY_OF(r, out, "The leader tolerates stalls of %s (%s). ",
               tolerance_phrase(r->survey, tolerance_weakest(tolerance)).text,
               stall_type_words[tolerance_weakest(tolerance)]);
    if (now == NULL)
        fputs("The budget ran out before this check.", out);
    else if (!r->checklist.knows_stalls)
        fputs("The longest stall of your machines is unknown: measure it with `conclave probe`, or "
              "state it with `--ride-out`.",
              out);
    else if (a->request.min_tolerance > 0 && (answer == ANSWER_YES || asked.failing > 0))
        fprintf(out, "You have asked for %s.", ABOUT(a->request.min_tolerance));
    else if (answer == ANSWER_NOT_CHECKED)
        fputs("The runs do not show how many false failovers the stalls cause.", out);
    else
        fprintf(out, "The scenario has %s.", rates_words(r->search, r->search->present));
}

static void write_renewal(FILE *out, const struct review *r)
{
    const struct checklist *c = &r->checklist;
    const double limit = r->survey->tolerance.seconds[c->renewal.stall];
    if (c->renewal.seconds == 0) {
        SAY_OF(r, out,
               "Conclave knows no interval for this system's heartbeats or lease renewals.");
        return;
    }
    SAY_OF(r, out,
           c->renewal.is_lease ? "The leader renews its lease every %s. "
                               : "The leader has a heartbeat interval of %s. ",
           ABOUT(c->renewal.seconds));
    const char *stall = stall_type_words[c->renewal.stall];
    if (isinf(limit))
        fprintf(out, "It tolerates a %s of at least %s.", stall,
                phrase_estimate(r->survey->tolerance.longest, ROUND_DOWN).text);
    else if (limit == 0)
        fprintf(out, "At the worst moment, a %s of any length deposes it.", stall);
    else
        fprintf(out, "At the worst moment, it tolerates a %s of %s%s.", stall,
                limit < c->renewal.to_outlast ? "only " : "",
                phrase_estimate(limit, ROUND_DOWN).text);
}

static struct phrase cost_of(const struct review *r, double outage)
{
    const double interval = (double) injection_interval(&r->survey->testbed) / 1e9;
    if (isinf(outage))
        return phrase_format("leaves the cluster down");
    const char *stopped = outage_stops(r->scenario);
    return outage <= interval ? phrase_format("stops %s for at most %s (p50)", stopped,
                                              phrase_estimate(interval, ROUND_UP).text)
                              : phrase_format("stops %s for %s (p50)", stopped, ABOUT(outage));
}

static void write_handover(FILE *out, const struct review *r)
{
    const struct checklist *c = &r->checklist;
    const bool has_measure = !problems_have(&c->kill.problems, PROBLEM_SPLIT_BRAIN);
    fprintf(out, "A clean shutdown %s, and %s %s.", cost_of(r, c->stop.median).text,
            has_measure ? "a killed process" : "the loss of the machine",
            cost_of(r, has_measure ? c->kill.median : r->survey->crash.median).text);
    const struct finding *finding = check_finding(r, CHECK_HANDOVER);
    const struct change *fix = finding != NULL ? changes_find(&r->changes, finding) : NULL;
    if (fix != NULL)
        fprintf(out, " Fix: %s.", fix->name);
    if (c->answers[CHECK_HANDOVER] == ANSWER_NO_NEED)
        fputs(" The other members detect the exit before their timeout.", out);
}

static void write_cases(FILE *out, const struct review *r, const struct outcome *all,
                        const char *without)
{
    if (all->problems.runs == 0) {
        fputs(without, out);
        return;
    }
    if (outcome_is_fatal(all)) {
        const struct failure_case *worst = all->worst.injection.failure;
        fprintf(out, "After %s ", case_words[worst->kind].before);
        case_write_targets(out, r->scenario, worst);
        fputs(": ", out);
        wording_put(out, &r->scenario->wording, outcome_reason(all));
    } else if (outcome_kind(all) == OUTCOME_UNAFFECTED) {
        fprintf(out, "None of %s had an outage", phrase_counted(all->problems.runs, "trial").text);
    } else {
        fprintf(out, "The longest %s in %s took %s", noun_of_trial_outage(r->scenario),
                phrase_counted(all->problems.runs, "trial").text, outcome_phrase(all).text);
    }
    fputs(problems_worst(&all->problems) == PROBLEM_LOST_WRITES
              ? ". The cluster recovers, but loses writes; see the table of failures."
              : ".",
          out);
}

void check_write_evidence(FILE *out, const struct review *review, enum check check)
{
    static const char alone[] = "The cluster has only one machine.";
    if (!review->checklist.is_tried) {
        fputs(review->survey->is_unstable ? "The cluster does not work even without failures."
                                          : "The budget ran out before this check.",
              out);
        return;
    }
    const struct outcome maintenance = survey_outcome(review->survey, CASE_MAINTENANCE);
    switch (check) {
    case CHECK_SPLIT_BRAIN:
        write_split_brain(out, review);
        return;
    case CHECK_ROUND_TRIP:
        write_round_trip(out, review);
        return;
    case CHECK_STALLS:
        write_stalls(out, review);
        return;
    case CHECK_RENEWAL:
        write_renewal(out, review);
        return;
    case CHECK_HANDOVER:
        write_handover(out, review);
        return;
    case CHECK_PARTITIONS:
        write_cases(out, review, &review->checklist.partitions, alone);
        return;
    case CHECK_MAINTENANCE:
        write_cases(out, review, &maintenance, alone);
        return;
    case CHECK_COUNT:
        break;
    }
    sim_unreachable();
}
