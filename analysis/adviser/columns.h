/* The columns of the table. A column measures one candidate at a time, and never sees another
 * one. */
#ifndef CONCLAVE_ADVISER_COLUMNS_H
#define CONCLAVE_ADVISER_COLUMNS_H

#include "analysis/adviser/cell.h"

#define COLUMNS_MAX 48u

/* Every table begins with these. */
enum {
    COLUMN_CHECK,     /* the warnings and the limits; it needs no runs */
    COLUMN_WRITTEN,   /* the scenario as written */
    COLUMN_LONGER,    /* the same with longer faults, latencies and losses */
    COLUMN_MEANWHILE, /* the same with a crash of the leader; see meanwhile.h */
    /* The same for longer, if a candidate's timeout needs that; else it has no runs. */
    COLUMN_EXTENDED,
    COLUMN_COMPLETED, /* likewise, but no fault begins after the written end */
    COLUMN_CALM,      /* the same without faults */
    COLUMN_RATE,      /* the rate of false failovers in its everyday life; see rates.h */
    COLUMN_CRASH,     /* the first standard failure; the others follow */
};

enum column_role {
    ROLE_OWN,      /* the user's scenario, or an option: its findings are the question */
    ROLE_EVIDENCE, /* it has no findings of its own */
    ROLE_STANDARD, /* a failure that Conclave adds: what the reference has in it is normal */
    ROLE_REMARK,   /* a good practice that some vendors do without: its findings are normal */
};

struct column {
    const char *name; /* in the system's own words: "leader crash" */
    enum column_role role;
    enum budget_part part;
    /* Gives job->cell its counts. False: *job->failure says why. */
    bool (*measure)(const struct cell_job *job, const struct column *column);
    const void *context;                        /* for `measure` */
    const char *target;                         /* the same */
    struct phrase (*words)(struct count count); /* of a cell that counts no runs; or NULL */
    bool is_double; /* two failures at once, which no cluster has to survive */
    bool is_site;   /* the loss of a region */
    bool is_crash;  /* of the leader, or of a machine on which it can run */
    bool is_idle;   /* it has no writes */
    bool is_blip;   /* a fault so brief that a failover is worse than waiting */
    bool is_late;   /* it is added after the choice; see table_add_adjustments() */
};

/* Lists the columns that fit the scenario, and returns their number. If its faults are too rare for
 * its duration, or meet no write, the last column brings them closer together, and adds writes. */
unsigned columns_list(struct column columns[COLUMNS_MAX], const struct bench *bench);

/* Whether the column runs the user's scenario, or a variation of it. */
bool column_varies_scenario(const struct column *column);

/* ---- failures.c */

/* Adds the standard failures that fit the cluster. The crash of the leader is the first. */
void columns_add_failures(struct column columns[COLUMNS_MAX], unsigned *count,
                          const struct bench *bench);

/* The fault of such a column, as in "kill: leader"; `target` can follow it. "" for other
 * columns. */
const char *column_fault(const struct column *column);

/* Whether the column is a standard failure of the case's kind, and of its place if it has one. */
struct failure_case;
bool column_tries_case(const struct column *column, const struct failure_case *c);

/* Gives a trial the times of a standard failure. Its `fault`, whose length is set, begins at a
 * random phase after the candidate's start. `first` is a planned stop before it, or NULL. False:
 * *job->failure says why. */
bool column_plan_trial(const struct cell_job *job, const char *first, struct trial *trial);

#endif
