#include "analysis/runner/summary/headline.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/harm/words.h"
#include "scenarios/language/text/wording.h"
#include "sim/steps/step.h"

static double measured(const struct run_result *r, const char *name)
{
    return r->metrics[metric_find(name, strlen(name))].lo;
}

/* Every harm, the worst first. */
static void print_harms(const struct run_record *record, FILE *out)
{
    const struct wording *words = &record->scenario->wording;
    const struct harms harms = harms_of(record, 0);
    const enum harm_kind worst = harms_worst(&harms);
    if (worst == HARM_COUNT) {
        wording_print(out, words, "In %s, the cluster kept its first leader",
                      phrase_time(record->result.ended_at).text);
        return;
    }
    harm_write_opening(out, words, &harms, worst);
    for (unsigned kind = worst + 1; kind < HARM_COUNT; kind++) {
        if (!harms_have(&harms, kind))
            continue;
        const bool earlier = kind == HARM_OUTAGE && harms_have(&harms, HARM_STAYS_DOWN)
                             && !harms_are_restless(&harms);
        fputs(earlier ? "; before that, " : "; ", out);
        harm_write(out, words, &harms, kind);
    }
}

static void print_expectations(const struct run_record *record, FILE *out)
{
    uint32_t all = 0, failed = 0, undecided = 0, skipped = 0;
    for (uint32_t i = 0; i < scenario_expect_count(record->scenario); i++) {
        if (record->scenario->expectations[i].sometimes)
            continue;
        all++;
        failed += record->expectations[i].truth == TRUTH_FALSE;
        undecided += record->expectations[i].truth == TRUTH_UNDECIDED;
        skipped += !record->expectations[i].measured;
    }
    const uint32_t some = failed > 0 ? failed : undecided > 0 ? undecided : skipped;
    const char *result = failed > 0      ? "failed"
                         : undecided > 0 ? "stayed undecided"
                         : skipped > 0   ? "had nothing to measure"
                                         : "passed";
    if (all == 0 || (failed + undecided == 0 && run_record_failed(record)))
        return; /* the sentence of a failed run must not end with "passed" */
    if (all == 1)
        fprintf(out, "; the expectation %s", result);
    else if (some == 0)
        fputs("; all expectations passed", out);
    else
        fprintf(out, "; %" PRIu32 " of %" PRIu32 " expectations %s", some, all, result);
}

/* A story makes its outages on purpose. Only worse harms are news. */
static void print_steps(const struct run_record *record, FILE *out)
{
    const struct run_result *r = &record->result;
    const struct step_row *failed = steps_failed(r);
    const struct harms harms = harms_of(record, 0);
    uint32_t passed = 0;
    while (passed < r->step_count && r->steps[passed].outcome == STEP_PASSED)
        passed++;
    if (failed != NULL)
        fprintf(out, "Step %" PRIu32 " of %" PRIu32 " failed, in line %" PRIu32, passed + 1,
                r->step_count, record->scenario->steps[passed].line);
    else if (passed < r->step_count)
        fprintf(out, "Step %" PRIu32 " of %" PRIu32 " did not finish", passed + 1, r->step_count);
    else if (passed == 1)
        fputs("The step passed", out);
    else
        fprintf(out, "All %" PRIu32 " steps passed", passed);
    const char *before = passed == r->step_count ? ", but " : "; ";
    for (unsigned kind = 0; kind < HARM_OUTAGE; kind++) {
        if (!harms_have(&harms, kind) || kind == HARM_STAYS_DOWN)
            continue;
        fputs(before, out);
        harm_write(out, &record->scenario->wording, &harms, kind);
        before = "; ";
    }
}

void headline_print(const struct run_record *record, FILE *out)
{
    (record->scenario->step_count > 0 ? print_steps : print_harms)(record, out);
    if (measured(&record->result, "double_grants") > 0)
        fputs("; two clients held the lock at once", out);
    if (record->result.status != WORLD_ENDED)
        fputs("; the run ended early", out);
    print_expectations(record, out);
    fputc('.', out);
}
