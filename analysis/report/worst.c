/* The report's section about the worst run. The lanes show all variants with the seed of that run,
 * so that they meet the same network and, mostly, the same faults. The details of a variant are
 * about its own worst run. */
#include <inttypes.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/problems/words.h"
#include "analysis/report/report.h"
#include "analysis/store/stored_problems.h"

/* More pictures of single runs would make the page slow. The worst variant always has them. */
#define DETAILED_MAX 6u
#define DETAILED_BYTES_MAX 200000u

static const struct grouped_run *run_of(const struct report *r, uint32_t group, int64_t seed)
{
    for (size_t i = 0; i < r->groups.run_count; i++)
        if (r->groups.runs[i].group == group && (int64_t) r->groups.runs[i].seed == seed)
            return &r->groups.runs[i];
    return NULL;
}

const struct grouped_run *report_worst_run(const struct report *r, uint32_t group)
{
    const enum problem_kind kind = problems_worst(&r->problems[group]);
    if (kind != PROBLEM_COUNT)
        return run_of(r, group, (int64_t) r->problems[group].of[kind].seed);
    for (size_t i = 0; i < r->groups.run_count; i++)
        if (r->groups.runs[i].group == group)
            return &r->groups.runs[i];
    return NULL;
}

/* ---- The details of a run -------------------------------------------------------------------- */

static bool write_details(struct report *r, uint32_t group, const struct grouped_run *worst,
                          bool open, bool pictures)
{
    const int64_t run = worst->id;
    static const char *const words[] = {"why", "timeline", "replay"};
    fprintf(r->out, "<details%s><summary>Details", open ? " open" : "");
    if (r->groups.count > 1)
        fprintf(r->out, ": <b>%s</b>, its worst seed %" PRIu64, report_variant(r, group),
                (uint64_t) worst->seed);
    fputs("</summary>\n", r->out);
    report_play(r, group);
    fputs("<p>", r->out);
    /* Without an election, `why` begins with the worst problem. */
    const char *bound
        = problems_worst(&r->problems[group]) < PROBLEM_OUTAGE ? NULL : "downtime.max";
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        fputs(i == 0 ? "" : "<br>\n", r->out);
        report_repeat(r, r->out, words[i], run, strcmp(words[i], "replay") == 0 ? NULL : bound);
    }
    fputs("</p>\n", r->out);
    bool good
        = !pictures
          || (report_plot(
                  r, "leadership",
                  "Leaders over time, with a row for each server and a number for each term.", run)
              && report_diagram(r, run));
    fputs("</details>\n", r->out);
    return good;
}

bool report_worst_details(struct report *r)
{
    const uint32_t worst = report_worst_variant(r);
    bool good = true, are_all_drawn = true;
    const size_t before = r->picture_bytes;
    for (uint32_t i = 0; good && i < r->groups.count; i++) {
        const uint32_t group = i == 0 ? worst : i - (i <= worst); /* the worst one first */
        const struct grouped_run *run = report_worst_run(r, group);
        if (run == NULL)
            continue;
        are_all_drawn = i < DETAILED_MAX && r->picture_bytes - before < DETAILED_BYTES_MAX;
        good = write_details(r, group, run, i == 0, are_all_drawn);
    }
    if (!are_all_drawn)
        fputs("<p class=\"note\">Only the first variants have plots in their details. The commands "
              "draw those of the others.</p>\n",
              r->out);
    return good;
}

/* ---- The section ----------------------------------------------------------------------------- */

/* The worst kind of problem decides, then its longest incident, and then the number of
 * incidents. */
static bool is_worse(const struct problems *a, const struct problems *b)
{
    const enum problem_kind kind = problems_worst(a);
    if (kind != problems_worst(b) || kind == PROBLEM_COUNT)
        return kind < problems_worst(b);
    const struct problem *x = &a->of[kind], *y = &b->of[kind];
    const double x_length = problem_worst_length(x), y_length = problem_worst_length(y);
    return x_length != y_length ? x_length > y_length : x->count > y->count;
}

uint32_t report_worst_variant(const struct report *r)
{
    uint32_t worst = 0;
    for (uint32_t i = 1; i < r->groups.count; i++)
        worst = is_worse(&r->problems[i], &r->problems[worst]) ? i : worst;
    return worst;
}

/* Writes a problem as a sentence, after the name of the variant if there are several. */
static void write_problem(struct report *r, uint32_t group, const struct problems *problems,
                          enum problem_kind kind)
{
    struct builder b;
    FILE *words = builder_open(&b, &r->arena);
    if (r->groups.count > 1) {
        fprintf(r->out, "<b>%s</b>: ", report_variant(r, group));
        problem_write(words, &r->groups.wording, problems, kind);
        fputc('.', words);
    } else {
        problem_write_sentence(words, &r->groups.wording, problems, kind);
    }
    xml_escape(r->out, builder_close(&b));
}

/* The values are those of the run itself. Old databases have only those of its variant. */
static bool write_problem_of_run(struct report *r, uint32_t group, enum problem_kind kind)
{
    const struct problems *all = &r->problems[group];
    const struct grouped_run *run = run_of(r, group, (int64_t) all->of[kind].seed);
    struct run_rows rows = {0};
    struct problems own = {0};
    const bool good = run_rows_open(&rows, r->database, RUN_ROWS_PROBLEMS, NULL, r->failure);
    const bool is_known = good && run != NULL && all->runs > 1
                          && stored_problems_next(&rows, run->id, run->seed, &own)
                          && problems_have(&own, kind);
    own.of_writes = all->of_writes;
    write_problem(r, group, is_known ? &own : all, kind);
    if (is_known)
        fprintf(r->out, " This problem occurs in %s of %s.", phrase_count(all->of[kind].runs).text,
                phrase_counted(all->runs, "run").text);
    else if (all->of[kind].runs > 1)
        fputs(" These values describe all those runs, and not only this seed.", r->out);
    return run_rows_close(&rows, r->failure) && good;
}

int64_t report_worst_seed(const struct report *r)
{
    const struct problems *problems = &r->problems[report_worst_variant(r)];
    const enum problem_kind kind = problems_worst(problems);
    return (int64_t) (kind == PROBLEM_COUNT ? r->groups.runs[0].seed : problems->of[kind].seed);
}

bool report_worst_problem(struct report *r)
{
    const uint32_t worst = report_worst_variant(r);
    const enum problem_kind kind = problems_worst(&r->problems[worst]);
    fprintf(r->out, "<p>Seed %" PRIu64 ". ", (uint64_t) report_worst_seed(r));
    bool good = true;
    if (kind == PROBLEM_COUNT)
        wording_put(r->out, &r->groups.wording, "No run had an outage or a leader change.");
    else
        good = write_problem_of_run(r, worst, kind);
    fputs("</p>\n", r->out);
    return good;
}
