/* Says how the runs of a scenario differ from what the real cluster showed (`observed:`). */
#include "analysis/adviser/words.h"

#include "analysis/adviser/candidates.h"
#include "analysis/base/builder.h"
#include "analysis/problems/misconfiguration.h"
#include "analysis/record/observed.h"
#include "sim/assert.h"

static const struct observed *logs_of(const struct advice_search *search)
{
    return &scenario_provenance(search->bench.scenario)->observed;
}

static void write_differences(FILE *out, const struct advice_search *search)
{
    const struct wording *words = &search->bench.scenario->wording;
    const struct observed *logs = logs_of(search);
    const struct problem_sizes mean
        = problem_sizes_of(&candidate_result(search->present, TRIAL_WRITTEN)->problems);
    wording_print(out, words, "leader changes: %s instead of %u",
                  phrase_number(mean.of[PROBLEM_LEADER_CHANGES]).text, logs->changes);
    if (logs->no_leader > 0)
        wording_print(out, words, "; %s without a leader instead of %s or more",
                      phrase_estimate(mean.of[PROBLEM_OUTAGE], ROUND_NEAREST).text,
                      phrase_estimate((double) logs->no_leader / 1e9, ROUND_DOWN).text);
    if (logs->two_leaders > 0)
        wording_print(out, words, "; %s with two leaders instead of %s",
                      phrase_estimate(mean.of[PROBLEM_SPLIT_BRAIN], ROUND_NEAREST).text,
                      phrase_estimate((double) logs->two_leaders / 1e9, ROUND_NEAREST).text);
}

static void write_misconfigurations(FILE *out, const struct misconfigurations *misconfigurations)
{
    fputs("no timeout fixes a misconfiguration: ", out);
    for (uint32_t i = 0; i < misconfigurations->count; i++) {
        fputs(i > 0 ? " Also, " : "", out);
        misconfiguration_write(out, &misconfigurations->list[i]);
    }
    fputs(" Correct that, delete `observed` from the scenario, and rerun this command", out);
}

/* The direction of the withheld recommendation, without its values. */
static void write_direction(FILE *out, const struct candidate *candidate)
{
    const char *before = ". With the assumed settings and faults, this would help: ";
    for (unsigned i = 0; i < candidate->adjustment_count; i++, before = ", and ") {
        fputs(before, out);
        if (candidate->adjustments[i]->is_longer)
            fputs("raise the timeouts, unless the real fault lasted longer", out);
        else
            change_write_direction(out, &candidate->adjustments[i]->fix.changes.list[0]);
    }
}

static void write_guess(FILE *out, const struct advice_search *search)
{
    const char *unexplained = logs_of(search)->unexplained;
    const bool lacks_settings
        = change_rests_on_guess(search->bench.scenario, &search->bench.ranges.space, NULL, false);
    const bool is_unexplained = unexplained != NULL && !lacks_settings;
    if (is_unexplained)
        fprintf(out, "%s So Conclave recommends no value", unexplained);
    else
        fputs("the present settings are only assumed, so Conclave recommends no value", out);
    if (!is_unexplained && !search->is_for_document)
        fprintf(out, " until you give their configuration to `conclave %s`",
                logs_of(search)->has_changes ? "logs --config" : "import");
    if (search->withheld != NULL)
        write_direction(out, search->withheld);
}

static void write_fidelity(FILE *out, const struct advice_search *search)
{
    const struct observed *logs = logs_of(search);
    switch (search->fidelity) {
    case FIDELITY_FULL:
        return;
    case FIDELITY_OTHER_COUNTS:
        fputs("this scenario has the same kind of problem as your logs, but other counts (", out);
        write_differences(out, search);
        fputs("), so the gain can differ", out);
        return;
    case FIDELITY_ASSUMED:
        write_guess(out, search);
        return;
    case FIDELITY_OTHER_KINDS:
        fputs("this scenario does not reproduce your logs (", out);
        write_differences(out, search);
        fputs("), so Conclave recommends no value", out);
        return;
    case FIDELITY_OTHER_ENDING:
        wording_put(out, &search->bench.scenario->wording,
                    "this scenario does not reproduce your logs: they end without a known "
                    "leader, and its runs end with one. So Conclave recommends no value");
        return;
    case FIDELITY_OTHER_FAILOVER:
        fprintf(out,
                "this scenario does not reproduce your logs: their failovers failed for a reason "
                "that no run has (%s). So Conclave recommends no value",
                logs->failed_failover);
        return;
    case FIDELITY_MISCONFIGURED:
        write_misconfigurations(out, &logs->mistakes);
        return;
    }
    sim_unreachable();
}

const char *fidelity_words(struct advice_search *search)
{
    struct builder b;
    write_fidelity(builder_open(&b, &search->arena), search);
    return builder_close(&b);
}
