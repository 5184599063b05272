/* Turns the lines of a survey into findings. */
#include <math.h>

#include "analysis/base/builder.h"
#include "analysis/operate/survive/answer.h"
#include "analysis/problems/words.h"
#include "scenarios/language/text/wording.h"

/* Systems are designed for one failure at a time, and for a working store. Some also accept split
 * brain or lost writes by design. */
static enum acceptance acceptance_of(const struct failure_case *c, const struct problems *problems,
                                     enum problem_kind problem)
{
    const bool is_double = c->kind == CASE_MAINTENANCE || c->kind == CASE_STORE;
    return problems->of[problem].by_design || (is_double && problem == PROBLEM_STAYS_DOWN)
               ? ACCEPT_LIKE_DEFAULTS
               : ACCEPT_NEVER;
}

static bool has_reported(const struct survey *v, size_t index, enum problem_kind problem,
                         enum case_kind kind)
{
    for (size_t i = 0; i < index; i++) {
        const struct finding *one = v->outcomes[i].finding;
        if (one != NULL && one->problem == problem && !one->is_minor && v->cases[i].kind == kind)
            return true;
    }
    return false;
}

static bool has_explained(const struct survey *v, size_t index, const struct problem *split_brain)
{
    for (size_t i = 0; i < index; i++) {
        const struct finding *one = v->outcomes[i].finding;
        if (one != NULL && one->problem == PROBLEM_SPLIT_BRAIN && !one->is_minor
            && one->cases.of[PROBLEM_SPLIT_BRAIN].keeps_address == split_brain->keeps_address)
            return true;
    }
    return false;
}

static const char *text_of_line(const struct survey *v, size_t index, const struct outcome *line,
                                const char *occasion)
{
    const struct wording *wording = &v->testbed.source->wording;
    const enum problem_kind problem = problems_worst(&line->problems);
    struct builder b;
    FILE *out = builder_open(&b, v->findings.request.arena);
    if (outcome_is_fatal(line)) {
        fprintf(out, "Does not survive %s: ", occasion);
        wording_put(out, wording, outcome_reason(line));
        const struct problem *h = &line->problems.of[problem];
        if (h->by_design && !has_explained(v, index, h))
            wording_put(out, wording, phrase_format(", because %s", problem_design(h)).text);
    } else if (problem == PROBLEM_LOST_WRITES) {
        fprintf(out, "After %s, ", occasion);
        problem_write(out, wording, &line->losing.problems, problem);
    } else {
        fprintf(out, "After %s, the longest %s took %s", occasion,
                noun_of_trial_outage(v->testbed.source), outcome_phrase(line).text);
    }
    fputc('.', out);
    return builder_close(&b);
}

static struct finding *add_line(struct survey *v, size_t index, const struct outcome *line)
{
    const struct failure_case *c = &v->cases[index];
    const size_t repeated = case_repeated(v, index);
    struct builder b;
    case_write_line(builder_open(&b, v->findings.request.arena), v, index);
    struct finding one
        = {FINDING_FAILURE, problems_worst(&line->problems), .occasion = builder_close(&b)};
    one.text = text_of_line(v, index, line, one.occasion);
    one.is_of_survey = c->kind != CASE_MACHINE || one.problem != PROBLEM_STAYS_DOWN
                       || !crash_stays_down(&v->crash);
    one.is_optional = c->kind == CASE_MAINTENANCE || one.problem == PROBLEM_LOST_WRITES;
    one.is_minor = !outcome_is_fatal(line) || repeated != index
                   || (c->kind == CASE_MAINTENANCE && has_reported(v, index, one.problem, c->kind));
    if (one.problem > PROBLEM_LOST_WRITES) {
        one.is_expected = true;
    } else if (repeated != index) {
        one.follows = v->outcomes[repeated].finding;
    } else {
        one.testbed = &v->testbed;
        one.cases = line->problems;
        one.trial = one.problem == PROBLEM_LOST_WRITES ? line->losing.trial : line->worst.trial;
        one.acceptance = acceptance_of(c, &line->problems, one.problem);
    }
    return findings_add(&v->findings, &one);
}

/* Of the failures that lose writes, a short answer names the one that loses the most. */
static void report_lost_writes(struct survey *v, struct finding *most, const struct outcome *line)
{
    const struct wording *wording = &v->testbed.source->wording;
    struct builder b;
    if (most->problem == PROBLEM_LOST_WRITES) {
        most->is_minor = false;
        return;
    }
    FILE *out = builder_open(&b, v->findings.request.arena);
    if (isinf(outcome_lost_writes(line))) {
        wording_print(out, wording,
                      "During split brain, the acknowledged writes of one leader are lost%s.",
                      line->problems.of[PROBLEM_LOST_WRITES].by_design
                          ? ", because replication is asynchronous"
                          : "");
    } else {
        fprintf(out, "After %s, ", most->occasion);
        problem_write(out, wording, &line->losing.problems, PROBLEM_LOST_WRITES);
        fputc('.', out);
    }
    (void) findings_add(&v->findings,
                        &(struct finding){FINDING_FAILURE, PROBLEM_LOST_WRITES, builder_close(&b),
                                          most->occasion, .is_of_survey = true, .follows = most});
}

/* A health check that is far too slow shows only here, and only beside the defaults. */
static void add_slow_check(struct survey *v, const struct outcome *line, const char *occasion)
{
    const struct fix_search *home = v->findings.home;
    if (home == NULL || home->suspects.defaults == NULL || outcome_is_fatal(line))
        return;
    (void) findings_add(&v->findings,
                        &(struct finding){FINDING_FAILURE, PROBLEM_OUTAGE, .occasion = occasion,
                                          .is_minor = true, .is_of_survey = true,
                                          .testbed = &v->testbed, .trial = line->worst.trial,
                                          .acceptance = ACCEPT_WITHOUT_FIX});
}

void survey_add_findings(struct survey *survey)
{
    struct finding *most = NULL;
    struct outcome line, losing = {0};
    survey->findings.retry_cases = survey_retry_cases;
    survey->findings.survey = survey;
    for (size_t i = 0; i < survey->case_count; i++) {
        if (!case_begins_line(survey, i, &line) || problems_worst(&line.problems) == PROBLEM_COUNT)
            continue;
        struct finding *one = add_line(survey, i, &line);
        survey->outcomes[i].finding = one;
        if (one != NULL && survey->cases[i].kind == CASE_UNHEALTHY)
            add_slow_check(survey, &line, one->occasion);
        if (outcome_lost_writes(&line) > outcome_lost_writes(&losing)) {
            most = one;
            losing = line;
        }
    }
    if (most != NULL)
        report_lost_writes(survey, most, &losing);
}
