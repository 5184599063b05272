#include "analysis/run/seed_lines.h"

#include "analysis/base/builder.h"

/* As in a sweep, one run that measures or shows an expectation is enough. */
static bool is_skipped(const struct tally *tally)
{
    return tally->shown <= tally->unmeasured;
}

bool seeds_skip_expectation(const struct scenario *scenario, const struct tally *tallies)
{
    for (uint32_t i = 0; i < scenario_expect_count(scenario); i++)
        if (is_skipped(&tallies[i]))
            return true;
    return false;
}

static const char *verdict_of(const struct expectation *e, const struct tally *tally)
{
    if (tally->failures > 0 && !e->sometimes)
        return "FAIL";
    return is_skipped(tally) ? "SKIP" : "PASS";
}

const char *seeds_expectation_lines(struct arena *arena, struct palette p, bool shows_all,
                                    const struct scenario *scenario, const struct tally *tallies)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *e = &scenario->expectations[i];
        const bool has_failed = tallies[i].failures > 0 && !e->sometimes;
        if (e->step != 0 ? has_failed : shows_all && !has_failed)
            tally_print(out, p, verdict_of(e, &tallies[i]), e->sometimes, e->text, tallies[i]);
    }
    return builder_close(&b);
}

/* A single seed rarely shows a `sometimes`, so that is no news. */
const char *seeds_untested_lines(struct arena *arena, const struct scenario *scenario,
                                 const struct untested *untested, const struct tally *tallies)
{
    const char *lines
        = untested_words(arena, untested, UNTESTED_MISSES | UNTESTED_ENDED_EARLY | UNTESTED_CLIENT);
    for (uint32_t i = 0; untested->runs > 1 && i < scenario_expect_count(scenario); i++)
        if (scenario->expectations[i].sometimes && tallies[i].shown == 0)
            lines = arena_format(arena,
                                 "%s%sNo run showed `sometimes: %s`. `sweep` fails for that; "
                                 "`run` does so only with --strict.",
                                 lines, *lines == '\0' ? "" : "\n", scenario->expectations[i].text);
    return lines;
}

const char *seeds_strict_lines(struct arena *arena, const struct scenario *scenario,
                               const struct untested *untested, const struct tally *tallies)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    const struct phrase runs = phrase_counted(untested->runs, "run");
    if (configuration_note_exists(&untested->configuration))
        fprintf(out, "--strict: %s\n", untested->configuration.text);
    if (untested_never_hit(untested))
        fprintf(out, "--strict: %s\n", untested_words(arena, untested, UNTESTED_MISSES));
    for (uint32_t i = 0; i < scenario_expect_count(scenario); i++) {
        const struct expectation *e = &scenario->expectations[i];
        const char *reason = tallies[i].unmeasured_reason;
        if (is_skipped(&tallies[i]) && e->sometimes)
            fprintf(out, "--strict: `sometimes: %s` held in none of %s.\n", e->text, runs.text);
        else if (is_skipped(&tallies[i]) && reason != NULL)
            fprintf(out, "--strict: none of %s tested `%s`: %s.\n", runs.text, e->text, reason);
    }
    return builder_close(&b);
}
