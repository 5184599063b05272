/* What went wrong in the variants, in the words that all commands use. */
#include <math.h>
#include <stdlib.h>

#include "analysis/base/json.h"
#include "analysis/compare/contenders.h"
#include "analysis/problems/words.h"
#include "analysis/report/report.h"

static int by_seed(const void *seed, const void *run)
{
    const uint64_t a = *(const uint64_t *) seed, b = ((const struct scores *) run)->seed;
    return (a > b) - (a < b);
}

bool report_read_writer_times(struct report *r)
{
    struct contenders all = {0};
    struct writer_time *times = arena_array(&r->arena, r->groups.run_count, sizeof *times);
    const bool good
        = times != NULL && contenders_read(r->database, &r->groups, NULL, &all, r->failure);
    for (size_t i = 0; good && i < r->groups.run_count; i++) {
        const struct grouped_run *run = &r->groups.runs[i];
        const struct contender *c = &all.all[run->group];
        const struct scores *found
            = bsearch(&run->seed, c->runs, c->run_count, sizeof *c->runs, by_seed);
        times[i] = (struct writer_time){run->id, found == NULL ? 0 : found->of[SCORE_SPLIT_BRAIN]};
    }
    contenders_free(&all);
    r->writer_times = times;
    r->writer_time_count = r->groups.run_count;
    return good;
}

static int by_run(const void *run, const void *time)
{
    const int64_t a = *(const int64_t *) run, b = ((const struct writer_time *) time)->run;
    return (a > b) - (a < b);
}

double report_writer_time(const struct report *r, int64_t run)
{
    const struct writer_time *found
        = bsearch(&run, r->writer_times, r->writer_time_count, sizeof *found, by_run);
    return found == NULL ? 0 : found->seconds;
}

static double length_of(const struct problem *h)
{
    return fmax(h->longest, h->remaining);
}

/* The worst kind of problem decides, then its longest incident, and then the number of
 * incidents. */
static bool is_worse(const struct problems *a, const struct problems *b)
{
    const enum problem_kind kind = problems_worst(a);
    if (kind != problems_worst(b) || kind == PROBLEM_COUNT)
        return kind < problems_worst(b);
    const struct problem *x = &a->of[kind], *y = &b->of[kind];
    return length_of(x) != length_of(y) ? length_of(x) > length_of(y) : x->count > y->count;
}

uint32_t report_worst_variant(const struct report *r)
{
    uint32_t worst = 0;
    for (uint32_t i = 1; i < r->groups.count; i++)
        worst = is_worse(&r->problems[i], &r->problems[worst]) ? i : worst;
    return worst;
}

void report_problem(struct report *r, uint32_t group, enum problem_kind kind)
{
    struct builder b;
    FILE *words = builder_open(&b, &r->arena);
    if (r->groups.count > 1) {
        fputs("<b>", r->out);
        report_variant(r->out, r->groups.groups[group].name);
        fputs("</b>: ", r->out);
        problem_write(words, &r->groups.wording, &r->problems[group], kind);
        fputc('.', words);
    } else {
        problem_write_sentence(words, &r->groups.wording, &r->problems[group], kind);
    }
    xml_escape(r->out, builder_close(&b));
}
