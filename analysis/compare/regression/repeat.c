/* Writes the command that repeats the worst run of a metric. */
#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/shell.h"
#include "analysis/compare/regression/regression.h"
#include "analysis/record/origins.h"

/* Lets the run include its tail. Another `duration` would draw other faults of `chaos`. */
static void put_length(FILE *words, const struct regression_schedule *s, sim_ns needed)
{
    if (s->settle > 0)
        fprintf(words, " --set settle=%" PRId64 "s", (needed - s->duration) / SECOND + 1);
    else if (!s->has_chaos)
        fprintf(words, " --set duration=%" PRId64 "s", needed / SECOND + 1);
}

void regression_put_options(const struct regression_request *request, FILE *words)
{
    for (unsigned i = 0; i < request->set.count; i++) {
        fputs(" --set", words);
        shell_put_word(words, request->set.texts[i]);
    }
    plugin_put_options(words, NULL);
}

/* The databases of two files are gone when the user reads this. */
const char *regression_repeat(const struct regression *r, const struct regression_variant *v,
                              const struct regression_metric *f, struct arena *arena)
{
    const int64_t run = f->worst_run;
    const char *file = r->request.files[SIDE_NEW];
    const struct contender *c = regression_contender(r, v, SIDE_NEW);
    const char *variant = r->groups[SIDE_NEW].groups[v->runs[SIDE_NEW].group].texts[GROUP_VARIANT];
    struct builder command;
    FILE *words = builder_open(&command, arena);
    fputs("conclave run", words);
    shell_put_path(words, file != NULL ? file : r->request.paths[SIDE_NEW]);
    if (file == NULL)
        fprintf(words, " %" PRId64, run);
    const bool is_rate = f->rates[SIDE_NEW] != NULL; /* which no single run shows */
    if (is_rate && !f->rate_limit.is_objective)
        fputs(" --set 'objectives=[false_failovers < 1/month]'", words);
    for (size_t i = 0; file != NULL && !is_rate && i < c->run_count; i++)
        if (c->runs[i].run == run)
            fprintf(words, " --seed %" PRIu64, c->runs[i].seed);
    if (file != NULL && *variant != '\0') {
        fputs(" --variant", words);
        shell_put_word(words, variant);
    }
    regression_put_options(&r->request, words);
    if (f->is_after_end)
        put_length(words, &v->schedule, c->untested.tails.unsafe_by);
    return builder_close(&command);
}
