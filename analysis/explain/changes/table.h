/* The table of changes: the search (search.h) in the scenario as written. Its goals are the user's,
 * or, if these hold, to remove the marks of the summary. All rows have the same seeds. The result
 * is data, and does not depend on the machine or the number of jobs.
 *
 *     struct change_table table;
 *     if (change_table_of_run(&table, record, NULL, failure))
 *         change_table_print(out, "", &table, NULL);      // print.h
 *     change_table_close(&table);
 */
#ifndef CONCLAVE_EXPLAIN_CHANGES_TABLE_H
#define CONCLAVE_EXPLAIN_CHANGES_TABLE_H

#include "analysis/explain/changes/goals.h"
#include "analysis/explain/changes/probes.h"
#include "analysis/explain/changes/search.h"

#define CHANGE_ROWS_MAX 4u
#define CHANGE_SEEDS_MAX 40u
#define CHANGE_STEPS_MAX 3u
/* `why` takes at most these events, and those of so many runs like the explained one. */
#define CHANGE_EVENTS UINT64_C(6000000)
#define CHANGE_RUNS 12u

struct change_problem {
    enum problem_topic topic;
    enum change_figure figure;
    bool is_marked;
};

enum change_kind {
    CHANGE_SETTING,
    CHANGE_TIMEOUT, /* a table shows one of these, and one version */
    CHANGE_VERSION,
    CHANGE_COSTLY /* more machines, fencing, or less protection */
};

enum change_verdict {
    CHANGE_USELESS,
    CHANGE_NEAREST, /* to the goals, but it does not meet them */
    CHANGE_HELPS,
    CHANGE_TRADE_OFF,
    CHANGE_FIX
};

struct change_row {
    struct remedy remedy;
    enum change_kind kind;
    struct scenario *scenario; /* with the change; NULL in the row "as written" */
    bool raises_timeout;
    struct change_sample sample;
    struct change_probe probes[PROBE_COUNT];

    bool avoids_problem;   /* with the explained seed */
    uint32_t helped, gone; /* bit i: problems[i] */
    /* The same with the explained seed, if the faults name this row's leader: named_leader.h. */
    uint32_t helped_if_named, gone_if_named;
    uint32_t worse; /* bits of enum change_figure */
    bool is_unsafe; /* its runs have a new safety problem */
    enum change_verdict verdict;

    struct goal_sample goals, fresh; /* with the table's seeds, and with new ones */
    bool meets_goals;                /* new seeds have confirmed that */
    struct change_row *next;
};

enum change_outcome {
    CHANGES_NOT_TRIED,      /* there is no problem, or nothing to change */
    CHANGES_OTHER_INCIDENT, /* the runs lack the `observed` incident */
    CHANGES_RARE,           /* the problem occurs too seldom to test a change */
    CHANGES_GUESSED,        /* the best change, `withheld`, rests on an assumed setting */
    CHANGES_JUDGED
};

/* Only the first four are needed. All pointers must outlive the table. */
struct change_request {
    const struct scenario *scenario;
    uint64_t seed, events;
    unsigned steps;
    const struct user_goals *goals;
    const struct run_record *record; /* the run with this seed; only with it, marks are goals */
    uint32_t topics;                 /* not 0: only if it has a mark with one of these bits */
    const char *const *limits;       /* --vary */
    unsigned limit_count, jobs;
};

/* It must not move. */
struct change_table {
    enum change_outcome outcome;
    const struct scenario *scenario;
    uint64_t seed;
    bool stays_down;                             /* the explained run does */
    struct change_problem problems[TOPIC_COUNT]; /* of the explained run, the worst first */
    unsigned problem_count;
    struct user_goals goals;
    bool is_for_goals; /* one of them fails, so they judge the rows; else the problems do */
    bool is_spent;     /* more events might have shown that a row meets the goals */
    struct change_row written;
    struct change_sample first;    /* its first run alone */
    struct change_row *candidates; /* a list, in the order of the search */
    unsigned tried, untried;       /* the runs of an untried change did not reach their end */
    unsigned tried_once;           /* of `tried`: further seeds could have shown that they help */
    /* The changes that help, the best first. Only CHANGES_JUDGED has any. */
    const struct change_row *rows[CHANGE_ROWS_MAX];
    unsigned row_count;
    const struct change_row *withheld;
    struct change_request request;
    struct change_setup setup;     /* has the events that are left */
    uint64_t screen, final, fresh; /* the runs of each stage */
    struct search search;
    struct tune_space space;
    struct arena arena;
};

/* These functions return false if *failure says why. Close the table in any case. */

/* The first step of the search. `goals` are NULL unless the run fails one. */
bool change_table_of_run(struct change_table *table, const struct run_record *record,
                         const struct user_goals *goals, struct failure *failure);
/* For the marks of the first of a few seeds that has any, within `events_max` events. */
bool change_table_of_scenario(struct change_table *table, const struct scenario *scenario,
                              uint64_t events_max, uint32_t topics, struct failure *failure);
void change_table_close(struct change_table *table);

/* A caller with further goals makes the table in parts, and runs table->search itself. */

/* Runs the scenario as written, and prepares the search. */
bool change_table_open(struct change_table *table, const struct change_request *request,
                       struct failure *failure);
/* Its `measure`. The `data` of a row is a struct change_row, or NULL. */
bool change_table_measure(void *table, struct search_row *row, struct failure *failure);
/* Fills in the rows, if the outcome is CHANGES_JUDGED. `best` is the result of the search. */
bool change_table_fill(struct change_table *table, struct search_row *best,
                       struct failure *failure);

/* The runs that decide about the row's goals: the new seeds, if it has had any. */
const struct goal_sample *change_row_goals(const struct change_row *row);
/* See change_rests_on_guess(). */
bool change_row_rests_on_guess(const struct change_table *table, const struct change_row *row);

#endif
