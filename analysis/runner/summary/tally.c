#include "analysis/runner/summary/tally.h"

#include <inttypes.h>

#include "analysis/base/phrase.h"
#include "analysis/problems/untested.h"
#include "sim/assert.h"

void tally_add(struct tally *tally, enum truth truth, uint64_t seed)
{
    tally->shown += truth == TRUTH_TRUE;
    if (truth == TRUTH_TRUE)
        return;
    tally->undecided += truth == TRUTH_UNDECIDED;
    if (tally->failures == 0 || seed < tally->first_failed)
        tally->first_failed = seed;
    tally->failures++;
}

void tally_add_expectation(struct tally *tally, const struct run_record *record, uint32_t i)
{
    const struct expectation_outcome *outcome = &record->expectations[i];
    if (record->scenario->expectations[i].step != 0 && outcome->truth == TRUTH_UNDECIDED)
        return; /* a step counts only the runs that have reached its end */
    tally_add(tally, outcome->truth, record->result.seed);
    if (outcome->truth == TRUTH_TRUE && !outcome->measured) {
        tally->unmeasured++;
        tally->unmeasured_reason = untested_expectation(record, i);
    }
}

void tally_excuse(struct tally *tally)
{
    sim_assert(tally->failures == tally->undecided);
    tally->excused += tally->failures;
    tally->failures = tally->undecided = 0;
}

/* The counts say what they count: runs that passed, or runs that did not. */
void tally_print(FILE *out, struct palette p, const char *verdict, bool sometimes, const char *text,
                 struct tally all)
{
    uint64_t runs = all.shown + all.failures, failed = all.failures - all.undecided;
    fputs("  ", out);
    palette_put_verdict(out, p, verdict, 5);
    fprintf(out, " %s%s   (", sometimes ? "sometimes: " : "", text);
    const struct phrase of = phrase_format("of %" PRIu64 " runs", runs);
    if (runs == 1 && sometimes)
        fprintf(out, "%s in the only run", all.shown > 0 ? "true" : "not shown");
    else if (runs == 1)
        fprintf(out, "the only run %s",
                all.shown > 0 ? "passed"
                : failed > 0  ? "failed"
                              : "is undecided");
    else if (sometimes)
        fprintf(out, "true in %" PRIu64 " %s", all.shown, of.text);
    else if (runs == 0)
        fprintf(out, "no run reached it");
    else if (all.failures == 0)
        fprintf(out, "%" PRIu64 " %s passed", all.shown, of.text);
    else if (failed == 0)
        fprintf(out, "%" PRIu64 " %s undecided", all.undecided, of.text);
    else
        fprintf(out, "%" PRIu64 " %s failed", failed, of.text);
    if (!sometimes && failed > 0 && all.undecided > 0)
        fprintf(out, ", %" PRIu64 " undecided", all.undecided);
    if (all.unmeasured > 0 && (sometimes || all.failures == 0))
        fprintf(out, "; %" PRIu64 " had nothing to measure", all.unmeasured);
    if (all.excused > 0)
        fprintf(out, "; %" PRIu64 " more ended during an ordinary outage", all.excused);
    fputs(")\n", out);
}
