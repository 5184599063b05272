#include "analysis/runner/sequence.h"

#include "analysis/base/phrase.h"
#include "analysis/base/status.h"
#include "analysis/record/origins.h"

uint64_t sequence_events_max(const struct scenario *scenario)
{
    const struct plugin_origin *origin = plugin_origin_of(scenario);
    return origin != NULL && origin->program != NULL ? SEQUENCE_PROGRAM_EVENTS_MAX
                                                     : SEQUENCE_EVENTS_MAX;
}

void sequence_tell_limit(enum sequence_limit limit, uint64_t seeds, uint64_t events_max)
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
