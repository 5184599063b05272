#include "analysis/advice/cure/resemblance.h"

#include "analysis/advice/cure/words.h"
#include "analysis/base/mistake.h"
#include "analysis/base/observed.h"
#include "scenarios/language/text/wording.h"

static const struct observed *logs_of(const struct cures *cures)
{
    return &scenario_provenance(cures->request.scenario)->observed;
}

static bool stays_down(const struct cures *cures)
{
    return harms_have(&cures->present->harms, HARM_STAYS_DOWN);
}

static enum resemblance compare_kinds(const struct cures *cures)
{
    const struct observed *logs = logs_of(cures);
    const double *now = cures->present->impact.of;
    if (logs->failed_failover != NULL)
        return RESEMBLES_NOT_FAILOVER;
    if (logs->ends_without_leader && !stays_down(cures))
        return RESEMBLES_NOT_ENDING;
    const struct simulated_harms runs
        = {now[HARM_LEADER_CHANGES], now[HARM_OUTAGE], now[HARM_TWO_WRITERS], stays_down(cures)};
    if (observed_harms_are_missing(logs, &runs))
        return RESEMBLES_NOT_HARMS;
    return RESEMBLES_FULLY;
}

enum resemblance resemblance_of(const struct cures *cures)
{
    const struct observed *logs = logs_of(cures);
    if (logs->mistakes.count > 0)
        return RESEMBLES_NOT_MISTAKE;
    if (cures->request.subject != SUBJECT_SCENARIO || !cures->is_measured)
        return RESEMBLES_FULLY;
    const enum resemblance kinds = compare_kinds(cures);
    if (kinds != RESEMBLES_FULLY)
        return logs->stalls > 0 && cures->problem != HARM_COUNT ? RESEMBLES_BY_STALLS : kinds;
    const double changes = cures->present->impact.of[HARM_LEADER_CHANGES], seen = logs->changes;
    return logs->has_changes
                   && (changes < seen / OBSERVED_FACTOR || changes > OBSERVED_FACTOR * seen + 1)
               ? RESEMBLES_BUT_COUNTS
               : RESEMBLES_FULLY;
}

/* ---- Words ----------------------------------------------------------------------------------- */

static void write_figures(FILE *out, const struct cures *cures)
{
    const struct wording *words = &cures->request.scenario->wording;
    const struct observed *logs = logs_of(cures);
    const double *now = cures->present->impact.of;
    wording_print(out, words, "%s changes of leader instead of %u",
                  cure_number(now[HARM_LEADER_CHANGES]).text, logs->changes);
    if (logs->no_leader > 0)
        wording_print(out, words, "; %s without a leader instead of %s or more",
                      phrase_estimate(now[HARM_OUTAGE], ROUND_NEAREST).text,
                      phrase_estimate((double) logs->no_leader / 1e9, ROUND_DOWN).text);
    if (logs->two_leaders > 0)
        wording_print(out, words, "; %s with two leaders instead of %s",
                      phrase_estimate(now[HARM_TWO_WRITERS], ROUND_NEAREST).text,
                      phrase_estimate((double) logs->two_leaders / 1e9, ROUND_NEAREST).text);
}

static void write_mistakes(FILE *out, const struct mistakes *mistakes)
{
    fputs("No timeout helps against a mistake in the set-up: ", out);
    for (uint32_t i = 0; i < mistakes->count; i++) {
        fputs(i > 0 ? " Also, " : "", out);
        mistake_write(out, &mistakes->list[i]);
    }
    fputs(" When that is corrected, delete `observed` from the scenario, and ask again.", out);
}

void resemblance_write(FILE *out, const struct cures *cures)
{
    const struct wording *words = &cures->request.scenario->wording;
    const struct observed *logs = logs_of(cures);
    switch (resemblance_of(cures)) {
    case RESEMBLES_FULLY:
        return;
    case RESEMBLES_BUT_COUNTS:
        fputs("This scenario has the same kind of trouble as your logs, but other counts (", out);
        write_figures(out, cures);
        fputs("), so the gain can differ.", out);
        return;
    case RESEMBLES_BY_STALLS:
        fprintf(out,
                "This scenario lacks a part of the trouble in your logs. The advice covers only "
                "the %s that they report.",
                logs->stalls > 1 ? phrase_counted(logs->stalls, "stall").text : "stall");
        return;
    case RESEMBLES_NOT_HARMS:
        fputs("This scenario does not reproduce your logs (", out);
        write_figures(out, cures);
        fputs("), so it cannot show a cure.", out);
        return;
    case RESEMBLES_NOT_ENDING:
        wording_put(out, words,
                    "This scenario does not reproduce your logs: they end without a leader, and "
                    "its runs do not. "
                    "So Conclave cannot tell whether other timeouts help.");
        return;
    case RESEMBLES_NOT_FAILOVER:
        fprintf(out,
                "This scenario does not reproduce your logs: no run has their reason why no "
                "failover succeeded (%s). "
                "So Conclave cannot tell whether other timeouts help.",
                logs->failed_failover);
        return;
    case RESEMBLES_NOT_MISTAKE:
        write_mistakes(out, &logs->mistakes);
        return;
    }
    sim_unreachable();
}
