#include "analysis/advice/cure/resemblance.h"

#include <string.h>

#include "analysis/advice/cure/words.h"
#include "analysis/base/mistake.h"
#include "analysis/base/observed.h"
#include "scenarios/language/text/wording.h"

static const struct observed *logs_of(const struct cures *cures)
{
    return &scenario_provenance(cures->request.scenario)->observed;
}

static enum resemblance compare_kinds(const struct cures *cures)
{
    const struct observed *logs = logs_of(cures);
    const double *now = cures->present->impact.of;
    const bool stays_down = harms_have(&cures->present->harms, HARM_STAYS_DOWN);
    if (logs->failed_failover != NULL)
        return RESEMBLES_NOT_FAILOVER;
    if (logs->ends_without_leader && !stays_down)
        return RESEMBLES_NOT_ENDING;
    const struct simulated_harms runs
        = {now[HARM_LEADER_CHANGES], now[HARM_OUTAGE], now[HARM_TWO_WRITERS], stays_down};
    return observed_harms_are_missing(logs, &runs) ? RESEMBLES_NOT_HARMS : RESEMBLES_FULLY;
}

bool resemblance_lacks_settings(const struct cures *cures, const struct cure *c)
{
    const struct scenario *s = cures->request.scenario;
    const struct tune_setting *timeout = tune_timeout(&cures->space);
    const bool assumes_timeout = timeout != NULL && scenario_guesses(s, timeout->key);
    const bool raises = c != NULL && c->point.stretch > 0;
    if (cures->request.ride_out != 0 || cures->request.subject != SUBJECT_SCENARIO)
        return false;
    /* Without logs, the faults do not derive from the settings, so other advice still holds. */
    if (!logs_of(cures)->has_changes)
        return assumes_timeout && raises;
    bool is_assumed = assumes_timeout || (raises && logs_of(cures)->unexplained != NULL);
    for (unsigned i = 0; c != NULL && i < c->changes.count; i++)
        is_assumed |= scenario_guesses(s, c->changes.list[i].key) && !cure_grows(c);
    return is_assumed;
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
        return kinds;
    if (resemblance_lacks_settings(cures, cures->withheld))
        return RESEMBLES_NOT_SETTINGS;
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
    const struct phrase changes = cure_number(now[HARM_LEADER_CHANGES]);
    wording_print(out, words, "%s leader change%s", changes.text,
                  strcmp(changes.text, "1") != 0 ? "s" : "");
    if (strcmp(changes.text, cure_number(logs->changes).text) != 0)
        fprintf(out, " instead of %u", logs->changes);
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
    fputs("No timeout helps against a misconfiguration: ", out);
    for (uint32_t i = 0; i < mistakes->count; i++) {
        fputs(i > 0 ? " Also, " : "", out);
        mistake_write(out, &mistakes->list[i]);
    }
    fputs(" When that is corrected, delete `observed` from the scenario, and ask again.", out);
}

/* The direction of the withheld recommendation, without its values. */
static void write_direction(FILE *out, const struct cures *cures)
{
    const struct cure *c = cures->withheld;
    const char *before = " With the assumed settings and faults, this would help: ";
    for (unsigned i = 0; i < 2 && c->remedies[i] != NULL; i++)
        for (unsigned k = 0; k < c->remedies[i]->changes.count; k++, before = ", and ") {
            const struct override *o = &c->remedies[i]->changes.list[k];
            const char *verb = strcmp(o->value, "false") == 0 ? "disable" : "change";
            verb = strcmp(o->value, "true") == 0 ? "enable" : verb;
            const char *dot = strchr(o->key, '.');
            fprintf(out, "%s%s `%s`", before, verb, dot != NULL ? dot + 1 : o->key);
        }
    fprintf(out, "%s%s.", c->point.stretch > 0 ? before : "",
            c->point.stretch > 0 ? "raise the timeouts, unless the real fault lasted longer" : "");
}

void resemblance_write(FILE *out, const struct cures *cures)
{
    const struct observed *logs = logs_of(cures);
    switch (resemblance_of(cures)) {
    case RESEMBLES_FULLY:
        return;
    case RESEMBLES_BUT_COUNTS:
        fputs("This scenario has the same kind of problem as your logs, but other counts (", out);
        write_figures(out, cures);
        fputs("), so the gain can differ.", out);
        return;
    case RESEMBLES_NOT_SETTINGS:
        if (logs->unexplained != NULL && !resemblance_lacks_settings(cures, NULL))
            fprintf(out, "The logs do not show enough, so Conclave recommends no value. %s",
                    logs->unexplained);
        else
            fputs("The present settings are only assumed, so Conclave recommends no value.", out);
        if (cures->withheld != NULL)
            write_direction(out, cures);
        return;
    case RESEMBLES_NOT_HARMS:
        fputs("This scenario does not reproduce your logs (", out);
        write_figures(out, cures);
        fputs("), so Conclave recommends no value.", out);
        return;
    case RESEMBLES_NOT_ENDING:
        wording_put(out, &cures->request.scenario->wording,
                    "This scenario does not reproduce your logs: they end without a leader, and "
                    "its runs do not. So Conclave recommends no value.");
        return;
    case RESEMBLES_NOT_FAILOVER:
        fprintf(out,
                "This scenario does not reproduce your logs: no run has their reason why no "
                "failover succeeded (%s). So Conclave recommends no value.",
                logs->failed_failover);
        return;
    case RESEMBLES_NOT_MISTAKE:
        write_mistakes(out, &logs->mistakes);
        return;
    }
    sim_unreachable();
}
