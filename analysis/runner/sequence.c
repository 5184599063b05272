#include "analysis/runner/sequence.h"

#include <math.h>

#include "analysis/base/status.h"
#include "analysis/record/origins.h"

static struct phrase bound_of(uint64_t runs)
{
    const double percent = 100 * share_ruled_out(runs);
    int decimals = 0;
    double scale = 1;
    for (; percent * scale < 10; decimals++) /* two digits, rounded up */
        scale *= 10;
    return phrase_format("%.*f %%", decimals, ceil(percent * scale - 1e-9) / scale);
}

uint64_t sequence_events_max(const struct scenario *scenario)
{
    return plugin_runs_program(scenario) ? SEQUENCE_PROGRAM_EVENTS_MAX : SEQUENCE_EVENTS_MAX;
}

static void tell_undecided(enum sequence_limit limit, uint64_t seeds, uint64_t events_max)
{
    const struct phrase done = phrase_counted(seeds, "seed");
    if (limit == SEQUENCE_OUT_OF_RUNS)
        (void) cli_say(
            "note: --runs auto cannot tell after its limit of %s; give --runs a larger number",
            done.text);
    else
        (void) cli_say("note: --runs auto cannot tell after %s, and more would exceed its limit of "
                       "%s events; shorten `duration`, or give --runs a number",
                       done.text, phrase_count(events_max).text);
}

bool sequence_goes_on(enum sequence_need need, enum sequence_limit limit, uint64_t seeds,
                      uint64_t events_max)
{
    if (limit == SEQUENCE_GOES_ON)
        return need != SEQUENCE_NEEDS_NOTHING;
    if (need == SEQUENCE_NEEDS_DECISION)
        tell_undecided(limit, seeds, events_max);
    else if (need == SEQUENCE_NEEDS_RARE_RUNS)
        (void) cli_say("note: the limit of %s events ends --runs auto after %s instead of %u, so "
                       "a rare failure can be missed; shorten `duration`, or give --runs a number",
                       phrase_count(events_max).text, phrase_counted(seeds, "seed").text,
                       SEQUENCE_RARE_RUNS);
    return false;
}

struct phrase sequence_bound_words(uint64_t runs)
{
    return phrase_format("with 95 %% confidence, fewer than %s of all runs", bound_of(runs).text);
}

struct phrase sequence_rate_words(uint64_t runs)
{
    return phrase_format("failure rate is below %s (95 %% confidence)", bound_of(runs).text);
}
