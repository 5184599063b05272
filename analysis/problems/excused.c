#include "analysis/problems/excused.h"

#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "sim/observe/properties.h"

struct excused excused_of(struct invariant_outcomes outcomes, uint64_t seed)
{
    return (struct excused){.known_runs = 1,
                            .runs = outcomes.excused != 0,
                            .violated_runs = outcomes.violated != 0,
                            .seed = seed,
                            .invariants = outcomes.excused,
                            .violated = outcomes.violated,
                            .assumptions = outcomes.assumptions};
}

void excused_add(struct excused *all, const struct excused *more)
{
    if (more->violated_runs > 0 && (all->violated_runs == 0 || more->seed < all->seed))
        all->seed = more->seed;
    all->known_runs += more->known_runs;
    all->runs += more->runs;
    all->violated_runs += more->violated_runs;
    all->invariants |= more->invariants;
    all->violated |= more->violated;
    all->assumptions |= more->assumptions;
}

/* A lost disk excuses up to nine, which fit into no line. */
static void write_invariants(FILE *out, uint32_t set)
{
    const int others = __builtin_popcount(set) - 1;
    fputs(property_name(set & -set), out);
    if (others > 0)
        fprintf(out, " and %d more", others);
}

static void write_assumptions(FILE *out, uint32_t set)
{
    const char *before = " (";
    for (const struct property_info *p = assumption_infos; p->name != NULL; p++)
        if ((set & p->bit) != 0) {
            fprintf(out, "%s%s", before, p->name);
            before = ", ";
        }
    fputc(')', out);
}

static void write_violations(FILE *out, const struct excused *e)
{
    if (e->violated_runs == 0) {
        fprintf(out, ", but %s held",
                plural((unsigned) __builtin_popcount(e->invariants), "it", "they"));
        return;
    }
    fputs(", which excuses a violation of ", out);
    write_invariants(out, e->violated);
    if (e->known_runs > 1)
        fprintf(out, " in %s of them (seed %" PRIu64 ")", phrase_count(e->violated_runs).text,
                e->seed);
}

const char *excused_words(struct arena *arena, const struct excused *e)
{
    if (e->runs == 0)
        return NULL;
    struct builder b;
    FILE *out = builder_open(&b, arena);
    if (e->known_runs > 1)
        fprintf(out, "%s of %s", phrase_count(e->runs).text,
                phrase_counted(e->known_runs, "run").text);
    else
        fputs("the run", out);
    fprintf(out, " broke %s of ",
            plural((unsigned) __builtin_popcount(e->assumptions), "an assumption", "assumptions"));
    write_invariants(out, e->invariants);
    write_assumptions(out, e->assumptions);
    write_violations(out, e);
    return builder_close(&b);
}

static void put_names(struct json *j, const char *key, const struct property_info *infos,
                      uint32_t set)
{
    json_begin(j, key, '[');
    for (const struct property_info *p = infos; p->name != NULL; p++)
        if ((set & p->bit) != 0)
            json_text(j, NULL, p->name);
    json_end(j, ']');
}

void excused_write_json(struct json *j, const struct excused *e)
{
    json_begin(j, "excused", '{');
    json_unsigned(j, "runs", e->runs);
    put_names(j, "invariants", property_infos, e->invariants);
    put_names(j, "assumptions", assumption_infos, e->assumptions);
    json_unsigned(j, "violated_runs", e->violated_runs);
    put_names(j, "violated", property_infos, e->violated);
    if (e->violated_runs > 0)
        json_unsigned(j, "first_seed", e->seed);
    else
        json_text(j, "first_seed", NULL);
    json_end(j, '}');
}
