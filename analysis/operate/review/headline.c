/* The first line of a review. Many readers stop after it. */
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/operate/review/answer.h"
#include "analysis/operate/tune/conditions.h"
#include "analysis/operate/tune/marks.h"
#include "analysis/record/observed.h"
#include "scenarios/language/text/wording.h"

#define PROBLEMS_NAMED 2u

/* ---- One problem ----------------------------------------------------------------------------- */

static bool restarts_overlap(const struct finding *one)
{
    return one->search != NULL && one->kind == FINDING_SCENARIO && one->search->overlap.at > 0;
}

static bool fix_stops_elections(const struct finding *one)
{
    if (one->fix == NULL || !one->has_search_result || restarts_overlap(one))
        return false;
    const double before = one->search->present->impact.of[PROBLEM_LEADER_CHANGES];
    return (one->fix->evaluation.removes & PROBLEM_BIT(PROBLEM_LEADER_CHANGES)) != 0
           && one->fix->impact.of[PROBLEM_LEADER_CHANGES] < before;
}

static const char *problem_of(const struct finding *one)
{
    static const char *const problems[PROBLEM_COUNT + 1]
        = {[PROBLEM_VIOLATION] = "the algorithm violates an invariant",
           [PROBLEM_STAYS_DOWN] = "the cluster stays down",
           [PROBLEM_SPLIT_BRAIN] = "split brain can occur",
           [PROBLEM_LOST_WRITES] = "acknowledged writes are lost",
           [PROBLEM_OUTAGE] = "outages are too long",
           [PROBLEM_LEADER_CHANGES] = "there are too many elections",
           [PROBLEM_COUNT] = "the settings are risky"};
    const bool is_measured = one->search != NULL && one->search->is_measured;
    if (one->problem == PROBLEM_STAYS_DOWN && is_measured
        && problems_are_unstable(&one->search->present->problems))
        return "the cluster does not stabilise";
    if (one->problem == PROBLEM_SPLIT_BRAIN && is_measured
        && problems_have(&one->search->present->problems, PROBLEM_SPLIT_BRAIN)
        && !problems_have_overlap(&one->search->present->problems))
        return "a stale leader can commit";
    /* Longer timeouts stop elections, but they do not shorten outages. */
    if (one->problem == PROBLEM_OUTAGE && fix_stops_elections(one))
        return problems[one->search->evidence.has_costly_defect ? PROBLEM_OUTAGE
                                                                : PROBLEM_LEADER_CHANGES];
    return problems[one->problem];
}

static void write_failed_check(FILE *out, const struct review *r, const struct finding *one)
{
    static const char *const failures[CHECK_COUNT]
        = {[CHECK_SPLIT_BRAIN] = "split brain is possible",
           [CHECK_ROUND_TRIP] = "the timeouts are too short for the round trip",
           [CHECK_STALLS] = "the timeouts are too short for the stalls",
           [CHECK_RENEWAL] = "one lost renewal or heartbeat deposes the leader",
           [CHECK_HANDOVER] = "the leader does not hand over when it shuts down",
           [CHECK_PARTITIONS] = "the cluster does not survive partitions",
           [CHECK_MAINTENANCE] = "the cluster does not survive a failure during maintenance"};
    for (unsigned check = 0; check < CHECK_COUNT; check++)
        if (r->checklist.findings[check] == one)
            wording_put(out, &r->scenario->wording, failures[check]);
}

static void write_problem(FILE *out, const struct review *r, const struct finding *one)
{
    if (finding_blames_faults(one))
        fprintf(out, "%s%s, so ", has_guessed_fault(r->scenario) ? "in this scenario, " : "",
                finding_faults_text(&r->survey->findings, one));
    else if (one->kind == FINDING_CALM)
        fputs("even without faults, ", out);
    wording_put(out, &r->scenario->wording, problem_of(one));
    if (one->occasion != NULL)
        fprintf(out, " after %s", one->occasion);
}

static void write_finding(FILE *out, const struct review *r, const struct finding *one)
{
    if (one->kind == FINDING_TIMEOUT)
        fputs("the timeout is too long", out);
    else if (one->kind == FINDING_WARNING && one->setting != NULL)
        fprintf(out, "%s has a risky value", strchr(one->setting, '.') + 1);
    else if (one->kind == FINDING_CHECKLIST)
        write_failed_check(out, r, one);
    else
        write_problem(out, r, one);
}

static const char *lack_of_fix(const struct review *r, const struct finding *one)
{
    if (one->fix != NULL)
        return one->is_trade_off ? "The fix is a trade-off"
                                 : "The fix conflicts with another change";
    if (restarts_overlap(one))
        return "Restart one member at a time";
    if (!finding_is_settled(one))
        return "No fix was found so far";
    if (finding_blames_faults(one))
        return r->is_tuned && one == r->tune.finding ? tune_lack_of_fix(&r->tune)
                                                     : "No fix was found for that";
    return findings_first_repair(&r->survey->findings) != NULL ? "Review again after the repair"
                                                               : "There is no known fix";
}

/* The change that the review demands for this finding, or for none; or NULL. */
static const struct change *change_for(const struct review *r, const struct finding *one)
{
    for (const struct change *c = r->changes.list; c < r->changes.list + r->changes.count; c++)
        if (c->finding == one && !c->is_optional)
            return c;
    const struct change *shared
        = one != NULL && finding_is_fixed(one) ? changes_find_fix(&r->changes, one->fix) : NULL;
    return shared != NULL && !shared->is_optional ? shared : NULL;
}

static void write_fix(FILE *out, const struct review *r, const struct finding *one)
{
    const struct change *change = change_for(r, one);
    if (finding_needs_repair(one)) {
        blame_write_repairs(out, one->search);
        fputs(change != NULL ? ". " : "", out);
    }
    if (change != NULL && restarts_overlap(one))
        fprintf(out, "Restart one member at a time, or choose %s", change_name(r, change));
    else if (change != NULL)
        fprintf(out, "%s%s", finding_choice_opening(one), change_name(r, change));
    else if (!finding_needs_repair(one))
        fputs(lack_of_fix(r, one), out);
    const struct phrase wait
        = change != NULL ? fix_longer_wait(change->search, change->fix) : (struct phrase){""};
    fprintf(out, "%s%s", *wait.text != '\0' ? ", but " : "", wait.text);
}

/* ---- All problems ---------------------------------------------------------------------------- */

struct named_findings {
    const struct finding *named[PROBLEMS_NAMED];
    unsigned count;
};

static bool have_same_answer(const struct review *r, const struct finding *a,
                             const struct finding *b)
{
    const struct findings *f = &r->survey->findings;
    const bool have_same_faults
        = finding_blames_faults(b)
          && strstr(finding_faults_text(f, a), finding_faults_text(f, b)) != NULL;
    if (change_for(r, b) != NULL)
        return change_for(r, a) == change_for(r, b);
    const bool both_lack_fix
        = change_for(r, a) == NULL && !finding_needs_repair(a) && !finding_needs_repair(b);
    return have_same_faults || (both_lack_fix && a->problem == b->problem);
}

static struct named_findings named_findings_of(const struct review *r)
{
    const struct findings *f = &r->survey->findings;
    struct named_findings all = {.count = 0};
    for (const struct finding *one = findings_next_to_report(f, NULL);
         one != NULL && all.count < PROBLEMS_NAMED; one = findings_next_to_report(f, one)) {
        const bool is_problem = !one->is_normal || change_for(r, one) != NULL;
        const bool is_named = all.count > 0 && have_same_answer(r, all.named[0], one);
        const bool has_own_answer = change_for(r, one) != NULL || finding_needs_repair(one)
                                    || !changes_also_fix(&r->changes, one);
        if (is_problem && one->follows == NULL && !is_named && has_own_answer)
            all.named[all.count++] = one;
    }
    return all;
}

static void write_no_problem(FILE *out, const struct review *r, const struct review_input *input)
{
    if (r->is_tuned && tune_marks_of(&r->tune).problem_count > 0)
        fprintf(out, "the scenario has a problem with %s", tune_marks_of(&r->tune).rows[0].label);
    else if (r->verdict == REVIEW_CANNOT_TELL)
        fputs("cannot tell", out);
    else if (input->warning_count > 0)
        fprintf(out, "read the %s about the settings",
                review_input_notes_warn(input)
                    ? "notes"
                    : plural(input->warning_count, "warning", "warnings"));
    else if (r->checklist.answers[CHECK_SPLIT_BRAIN] == ANSWER_NO)
        fputs("nothing to change, but split brain is possible", out);
    else
        fputs("nothing to change", out);
}

static FILE *begin_part(FILE *out, unsigned *parts)
{
    fputs((*parts)++ > 0 ? ". Also, " : "", out);
    return out;
}

/* The user's goals come first. Returns the number of changes that it has named. */
static unsigned write_problems(FILE *out, const struct review *r, const struct review_input *input)
{
    const struct user_goal *failed = r->is_tuned ? tune_failed_goal(&r->tune, r->tune.now) : NULL;
    const struct named_findings all = named_findings_of(r);
    const bool is_decided = r->verdict == REVIEW_CHANGE || r->verdict == REVIEW_NO_FIX;
    const struct change *of_tune = is_decided ? change_for(r, NULL) : NULL;
    unsigned parts = 0, named = 0;
    if (failed != NULL)
        fprintf(begin_part(out, &parts), "the settings fail `%s`%s", failed->text,
                tune_misses_goal(&r->tune) ? "; no fix was found" : "");
    if (of_tune != NULL && (r->tune.is_solved || all.count == 0)) {
        if (!r->tune.is_solved)
            fputs("the documentation recommends other timeouts for production",
                  begin_part(out, &parts));
        fprintf(out, ". Choose %s", change_name(r, of_tune));
        named++;
    }
    if (survey_unmet(r->survey) > 0)
        fprintf(begin_part(out, &parts), "%zu of %zu cases do not meet --require",
                survey_unmet(r->survey), r->survey->case_count);
    for (unsigned i = 0; is_decided && i < all.count; i++) {
        write_finding(begin_part(out, &parts), r, all.named[i]);
        fputs(". ", out);
        write_fix(out, r, all.named[i]);
        named += change_for(r, all.named[i]) != NULL;
    }
    if (parts == 0)
        write_no_problem(out, r, input);
    return named;
}

/* Tolerated faults open the headline only if there is no problem. */
static void write_unblamed(FILE *out, const struct review *r)
{
    const struct findings *f = &r->survey->findings;
    const struct scenario *s = f->written.request.scenario;
    if (findings_unnamed_dead(f) != 0) {
        faults_write(out, &f->written.faults, findings_unnamed_dead(f), s, false);
        fputs(". Apart from that, ", out);
    }
    if (findings_tolerated(f) == 0 || findings_first_problem(f) != NULL)
        return;
    fputs(has_guessed_fault(s) ? "in this scenario, " : "", out);
    faults_write(out, &f->written.faults, findings_tolerated(f), s, false);
    fputs(", which the cluster tolerates. Apart from that, ", out);
}

const char *review_headline(const struct review *r, const struct review_input *input)
{
    const unsigned needed = changes_needed(&r->changes), options = r->changes.count - needed;
    struct builder b;
    if (r->is_unrecognised)
        return "cannot tell, because Conclave recognises no configuration in the input. What "
               "follows is about the system's defaults";
    if (r->question != NULL && r->verdict == REVIEW_CANNOT_TELL)
        return "cannot tell whether the cluster can form and fail over; answer the question first";
    FILE *out = builder_open(&b, r->arena);
    fputs(r->question != NULL ? "answer the question first. If the cluster can form, " : "", out);
    write_unblamed(out, r);
    const unsigned named = write_problems(out, r, input);
    if (needed > named)
        fprintf(out, "; %s for other problems", phrase_counted(needed - named, "change").text);
    if (options > 0)
        fprintf(out, "; %s to consider", phrase_counted(options, "option").text);
    return builder_close(&b);
}
