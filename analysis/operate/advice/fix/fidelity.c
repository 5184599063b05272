#include "analysis/operate/advice/fix/fidelity.h"

#include <string.h>

#include "analysis/operate/advice/fix/words.h"
#include "analysis/problems/mistake.h"
#include "analysis/record/observed.h"
#include "scenarios/language/text/wording.h"

static const struct observed *logs_of(const struct fix_search *search)
{
    return &scenario_provenance(search->request.scenario)->observed;
}

bool fidelity_lacks_settings(const struct fix_search *search, const struct fix *c)
{
    if (search->request.min_tolerance != 0 || search->request.subject != SUBJECT_SCENARIO)
        return false;
    return change_rests_on_guess(search->request.scenario, &search->space,
                                 c != NULL && !fix_grows(c) ? &c->changes : NULL,
                                 c != NULL && c->is_scaled);
}

enum fidelity fidelity_of(const struct fix_search *search)
{
    const struct observed *logs = logs_of(search);
    if (logs->mistakes.count > 0)
        return FIDELITY_MISCONFIGURED;
    if (search->request.subject != SUBJECT_SCENARIO || !search->is_measured)
        return FIDELITY_FULL;
    const struct problems *runs = &search->present->problems; /* the impact can be of a year */
    const enum fidelity kinds
        = fidelity_of_runs(search->request.scenario, runs, problems_have(runs, PROBLEM_STAYS_DOWN));
    if (kinds != FIDELITY_FULL)
        return kinds;
    if (fidelity_lacks_settings(search, search->withheld))
        return FIDELITY_ASSUMED;
    const double changes = problem_sizes_of(runs).of[PROBLEM_LEADER_CHANGES], seen = logs->changes;
    return logs->has_changes
                   && (changes < seen / OBSERVED_FACTOR || changes > OBSERVED_FACTOR * seen + 1)
               ? FIDELITY_OTHER_COUNTS
               : FIDELITY_FULL;
}

static void write_differences(FILE *out, const struct fix_search *search)
{
    const struct wording *words = &search->request.scenario->wording;
    const struct observed *logs = logs_of(search);
    const struct problem_sizes mean = problem_sizes_of(&search->present->problems);
    const double *now = mean.of, changes = now[PROBLEM_LEADER_CHANGES];
    fputs(changes_counted(search->request.scenario, changes, search->present->impact.reelects).text,
          out);
    if (strcmp(fix_number(changes).text, fix_number(logs->changes).text) != 0)
        fprintf(out, " instead of %u", logs->changes);
    if (logs->no_leader > 0)
        wording_print(out, words, "; %s without a leader instead of %s or more",
                      phrase_estimate(now[PROBLEM_OUTAGE], ROUND_NEAREST).text,
                      phrase_estimate((double) logs->no_leader / 1e9, ROUND_DOWN).text);
    if (logs->two_leaders > 0)
        wording_print(out, words, "; %s with two leaders instead of %s",
                      phrase_estimate(now[PROBLEM_SPLIT_BRAIN], ROUND_NEAREST).text,
                      phrase_estimate((double) logs->two_leaders / 1e9, ROUND_NEAREST).text);
}

static void write_mistakes(FILE *out, const struct mistakes *mistakes)
{
    fputs("No timeout fixes a misconfiguration: ", out);
    for (uint32_t i = 0; i < mistakes->count; i++) {
        fputs(i > 0 ? " Also, " : "", out);
        mistake_write(out, &mistakes->list[i]);
    }
    fputs(" Correct that, delete `observed` from the scenario, and rerun this command.", out);
}

/* The direction of the withheld recommendation, without its values. */
static void write_direction(FILE *out, const struct fix_search *search)
{
    const struct fix *c = search->withheld;
    const char *before = " With the assumed settings and faults, this would help: ";
    for (unsigned i = 0; i < 2 && c->remedies[i] != NULL; i++)
        for (unsigned k = 0; k < c->remedies[i]->changes.count; k++, before = ", and ") {
            fputs(before, out);
            change_write_direction(out, &c->remedies[i]->changes.list[k]);
        }
    fprintf(out, "%s%s.", c->is_scaled ? before : "",
            c->is_scaled ? "raise the timeouts, unless the real fault lasted longer" : "");
}

void fidelity_write(FILE *out, const struct fix_search *search)
{
    const struct observed *logs = logs_of(search);
    switch (fidelity_of(search)) {
    case FIDELITY_FULL:
        return;
    case FIDELITY_OTHER_COUNTS:
        fputs("This scenario has the same kind of problem as your logs, but other counts (", out);
        write_differences(out, search);
        fputs("), so the gain can differ.", out);
        return;
    case FIDELITY_ASSUMED:
        if (logs->unexplained != NULL && !fidelity_lacks_settings(search, NULL))
            fprintf(out, "The logs do not show enough, so Conclave recommends no value. %s",
                    logs->unexplained);
        else
            fputs("The present settings are only assumed, so Conclave recommends no value.", out);
        if (search->withheld != NULL)
            write_direction(out, search);
        return;
    case FIDELITY_OTHER_KINDS:
        fputs("This scenario does not reproduce your logs (", out);
        write_differences(out, search);
        fputs("), so Conclave recommends no value.", out);
        return;
    case FIDELITY_OTHER_ENDING:
        wording_put(out, &search->request.scenario->wording,
                    "This scenario does not reproduce your logs: they end without a known "
                    "leader, and its runs end with one. So Conclave recommends no value.");
        return;
    case FIDELITY_OTHER_FAILOVER:
        fprintf(out,
                "This scenario does not reproduce your logs: their failovers failed for a reason "
                "that no run has (%s). So Conclave recommends no value.",
                logs->failed_failover);
        return;
    case FIDELITY_MISCONFIGURED:
        write_mistakes(out, &logs->mistakes);
        return;
    }
    sim_unreachable();
}
