/* One HTML page about a database. The page begins with the scenario's title, the answer of
 * `compare`, the default plot and the table of `compare`. The rest is folded. The page needs no
 * network and no other file. */
#ifndef CONCLAVE_REPORT_H
#define CONCLAVE_REPORT_H

#include <stdio.h>

#include "analysis/base/builder.h"
#include "analysis/base/failure.h"
#include "analysis/base/grid.h"
#include "analysis/compare/layout/election_causes.h"
#include "analysis/compare/layout/overview.h"
#include "analysis/plot/source.h"
#include "analysis/problems/problem_table.h"
#include "analysis/store/read/runs.h"

struct writer_time {
    int64_t run;
    double seconds, late_writes;
};

struct report {
    const char *path; /* the database, as the user wrote it */
    struct database *database;
    FILE *out;
    struct failure *failure;
    struct view view;
    const char *playground;   /* the page that plays runs, without a run; or NULL */
    struct run_groups groups; /* the variants; report_write() reads them, the caller frees them */
    /* All runs, and those of the variants that the page shows. report_write() reads them once. */
    struct plot_source *source;
    const struct plot_source *shown_source;
    const struct problem_sums *sums; /* as `problems` */
    const struct problems *problems; /* of each of these variants; report_judge() reads them */
    const struct answer *answer;     /* about all variants, also those that are not shown */
    const struct checks *checks;     /* report_judge() reads them */
    /* report_judge() chooses the variants that the page shows: `shown` has a place for each group,
     * or is NULL for all of them. `causes` has a row for each chosen one. */
    const bool *shown;
    const char **sample; /* the names of those with a lane, up to NULL; NULL: all */
    struct election_causes causes;
    const struct writer_time *writer_times; /* of all runs, by id; see report_writer_time() */
    size_t writer_time_count;
    struct playable_run *playable; /* the runs for which report_play_button() was asked */
    uint32_t playable_count;
    struct gnuplot *gnuplot;         /* draws all pictures; report_write() owns it */
    size_t picture_bytes;            /* of the pictures so far */
    struct stored_overview overview; /* report_write() reads it */
    struct arena arena;              /* of report_write(), which reports its failure and frees it */
};

/* A page with more variants would be slow, and nobody could read it. */
#define REPORT_VARIANTS_MAX 40u

/* Writes the page. False: report->failure says why. A database without runs is a user error.
 */
bool report_write(struct report *report);

/* The algorithm of this run, or with 0 of any run, if it came from a program or a plug-in that is
 * not loaded; else NULL. Loading such a run would print an error, but the page can do without. */
const char *report_missing_algorithm(const struct report *r, int64_t id);

/* ---- Sections of the page, in order. False: report->failure or report->arena has failed. ----- */

/* Writes nothing: finds the answer, and chooses the variants to show. */
bool report_judge(struct report *report);
bool report_answer(struct report *report); /* the first screen, and the settings to change */
/* A part of the answer: what `plot` draws without options. */
bool report_default_plot(struct report *report, const struct plot_source *source);
bool report_worst_problem(struct report *report); /* names the worst run */
bool report_lanes(struct report *report); /* of its seed; of many variants, it chooses a sample */
bool report_worst_details(struct report *report); /* each variant's own worst run */
bool report_elections(struct report *report);     /* over time, for the runs of the lanes */
bool report_summaries(struct report *report);
bool report_variants(struct report *report);     /* compares the values; marks best and worst */
bool report_expectations(struct report *report); /* which expectations pass, by variant */
bool report_alerts(struct report *report);       /* limits of the leader-election pattern */
bool report_pictures(struct report *report);
/* The variant with the worst problem, for the other sections. */
uint32_t report_worst_variant(const struct report *report);
int64_t report_worst_seed(const struct report *report);
/* The run with the worst problem of a variant, or else its first run. NULL: it has no such run. */
const struct grouped_run *report_worst_run(const struct report *report, uint32_t group);
bool report_about(struct report *report);  /* what was simulated */
bool report_origin(struct report *report); /* scenario, parameters, version, trace hashes */

/* Repeats the run, and draws its worst split brain, or else the election of its longest outage. */
bool report_diagram(struct report *report, int64_t run);
/* Writes the playground, for the buttons of the runs. Does nothing without a playground. */
bool report_player(struct report *report);

/* ---- Shared by the sections ------------------------------------------------------------------ */

/* Begins a section that readers unfold. It ends with `</details>`. */
void report_section(struct report *report, const char *title, bool is_open);
/* Writes a picture by gnuplot, or nothing if there is no data for it. `run` 0: all runs. */
bool report_plot(struct report *report, const char *kind, const char *caption, int64_t run);
/* The seconds in which two leaders of a run could write, as a problem: unlike in the metric
 * `effective_split_brain_time`, handovers do not count. */
double report_writer_time(const struct report *report, int64_t run);
/* The late writes of a run in which that time is 0; else 0. */
double report_lone_late_writes(const struct report *report, int64_t run);
/* Writes a line of prose, escaped. What stands between backquotes is code. */
void report_prose(FILE *out, const char *line, size_t length);
/* The same for a whole text, between two pieces of markup. */
void report_element(FILE *out, const char *before, const char *text, const char *after);
/* Writes the bytes as base64. */
void report_base64(FILE *out, const unsigned char *bytes, size_t size);
/* The variant's name; "all runs" if it has none. */
const char *report_name(const char *variant);
/* These return escaped texts: that name of a group, and any text. */
const char *report_variant(struct report *report, uint32_t group);
const char *report_text(struct report *report, const char *text);
/* Writes a command line about run `id`, escaped and quoted for a shell. `bound` is an expectation
 * or a metric: the command then names the election that is worst for it, if there is one. NULL: no
 * election. */
void report_repeat(struct report *report, FILE *out, const char *command, int64_t id,
                   const char *bound);
/* Keeps a long list of variants short: call them before entry `index` of `count`, and after the
 * list. The reader opens what follows the first entries. Write the entry only if report_entry() is
 * true. */
bool report_entry(FILE *out, uint32_t index, uint32_t count);
void report_entries_end(FILE *out, uint32_t count);

/* The markup of a button that plays report_worst_run() in the playground, from shortly before its
 * worst problem. NULL: the report has no playground, or this program does not repeat the run. */
const char *report_play_button(struct report *report, uint32_t group);
/* Writes that button, if there is one, as a paragraph. */
void report_play(struct report *report, uint32_t group);

#endif
