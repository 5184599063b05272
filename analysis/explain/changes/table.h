/* The table of changes that ends `why`. Each row runs the scenario as written with one change, and
 * all rows have the same seeds. The result is data, and does not depend on the machine.
 *
 *     struct change_table table;
 *     if (change_table_of_run(&table, record, failure))
 *         change_table_print(out, "", &table, NULL);      // print.h
 *     change_table_close(&table);
 */
#ifndef CONCLAVE_EXPLAIN_CHANGES_TABLE_H
#define CONCLAVE_EXPLAIN_CHANGES_TABLE_H

#include "analysis/explain/changes/goals.h"
#include "analysis/explain/changes/probes.h"

#define CHANGE_ROWS_MAX 4u
#define CHANGE_SEEDS_MAX 40u
/* A table takes at most these events, and those of so many runs like the explained one. */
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

    bool is_promising, avoids_problem; /* with the explained seed */
    uint32_t helped, gone;             /* bit i: problems[i] */
    /* The same with the explained seed, if the faults name this row's leader: named_leader.h. */
    uint32_t helped_if_named, gone_if_named;
    uint32_t worse; /* bits of enum change_figure */
    bool is_unsafe; /* its runs have a new safety problem */
    bool is_probed;
    enum change_verdict verdict;

    /* Only in a table for goals; see steps.h. */
    struct goal_sample goals, fresh; /* with the table's seeds, and with new ones */
    unsigned step;                   /* that has made the row, from 1 */
    double size;                     /* of the change; a switch is the smallest */
    bool is_dropped, is_verified, meets_goals;
    struct change_row *next;
};

enum change_outcome {
    CHANGES_NOT_TRIED,      /* there is no problem, or nothing to change */
    CHANGES_OTHER_INCIDENT, /* the runs lack the `observed` incident */
    CHANGES_RARE,           /* the problem occurs too seldom to test a change */
    CHANGES_GUESSED,        /* the best change, `withheld`, rests on an assumed setting */
    CHANGES_JUDGED
};

struct change_table {
    enum change_outcome outcome;
    const struct scenario *scenario;
    uint64_t seed;
    bool stays_down;                             /* the explained run does */
    struct change_problem problems[TOPIC_COUNT]; /* of the explained run, the worst first */
    unsigned problem_count;
    struct user_goals goals; /* they judge the rows; if there are none, the problems do */
    bool is_spent;           /* more events might have shown that a row meets the goals */
    struct change_row written;
    struct change_row *candidates; /* a list, the smaller changes first */
    unsigned tried, untried;       /* the runs of an untried change did not reach their end */
    unsigned tried_once;           /* of `tried`: further seeds could have shown that they help */
    /* The changes that help, the best first. Only CHANGES_JUDGED has any. */
    const struct change_row *rows[CHANGE_ROWS_MAX];
    unsigned row_count;
    const struct change_row *withheld;
    uint64_t events;
    struct tune_space space;
    struct arena arena;
};

/* The scenario must outlive the table. False: *failure says why. Close the table in any case. */
bool change_table_of_run(struct change_table *table, const struct run_record *record,
                         struct failure *failure);
/* The same for the first of a few seeds that has a problem within `events_max` events. */
bool change_table_of_scenario(struct change_table *table, const struct scenario *scenario,
                              uint64_t events_max, struct failure *failure);
void change_table_close(struct change_table *table);

/* A program is slow, and with `draw:` another seed is another scenario. */
bool change_has_one_seed(const struct scenario *scenario, uint64_t seed);
/* Whether the runs as written lack the `observed` incident. */
bool change_is_other_incident(const struct change_table *table);
/* Compares a row that has all its runs, and runs its probes with events of their own. */
bool change_probe(struct change_table *table, struct change_row *row, struct change_setup setup);
/* Frees what the rows of a list own. */
void change_rows_free(struct change_row *first);

/* See change_rests_on_guess(). */
bool change_row_rests_on_guess(const struct change_table *table, const struct change_row *row);

#endif
