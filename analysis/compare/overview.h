/* What was measured in each variant, and the tables that show it. `sweep`, `compare` and the report
 * take their first table from here. overview.c reads the values; overview_tables.c and
 * overview_elections.c make the tables. */
#ifndef CONCLAVE_COMPARE_OVERVIEW_H
#define CONCLAVE_COMPARE_OVERVIEW_H

#include "analysis/compare/noted_grid.h"
#include "analysis/store/read/figures.h"

struct election_sums { /* of the won elections with one cause, in all runs of a variant */
    uint64_t count;
    double seconds, messages;
};

/* A quantile holds a mean, unless its name says otherwise. Its value is NAN if no run has one. */
struct overview_row {
    const char *name;
    uint64_t runs, missed; /* missed: runs in which a fault had no target or no effect */
    const struct harms *harms;
    const struct problem_sums *problems;
    struct quantile availability, startup;
    struct quantile downtime, lost_time, leader_changes, lost_writes;
    struct quantile failover_p50, failover_p99;
    size_t failovers; /* behind these two quantiles */
    struct election_sums elections[WON_CAUSE_COUNT];
};

struct overview {
    struct arena *arena;
    const struct wording *wording;
    const char *heading; /* of the column of names */
    struct overview_row *rows;
    uint32_t count;
    uint64_t seed_first, seed_last;
};

/* Makes a row for each group. The result lives in the arena, and borrows from the groups and from
 * their verdict. False with *failure. */
bool overview_read(struct database *database, const struct run_groups *groups,
                   const struct verdict *verdict, struct arena *arena, struct overview *overview,
                   struct failure *failure);

/* The first table: availability, failover time, leader changes, storms and split brain. Its title
 * says how many runs there were. */
struct noted_grid overview_first(const struct overview *overview, enum grid_form form);
/* Downtime and `lost_time`, with their confidence intervals. */
struct noted_grid overview_downtime(const struct overview *overview, enum grid_form form);

/* Whether a mean over the elections of a variant would mix takeovers or transfers with others. */
bool overview_mixes_elections(const struct overview *overview);
/* The won elections, apart by their cause. Spurious ones have columns only with `all`. */
struct noted_grid overview_elections(const struct overview *overview, enum grid_form form,
                                     bool all);

/* The longest time from the begin of an outage to the end of a run that it lasted to; or 0. */
double overview_remaining(const struct harms *harms);

#endif
