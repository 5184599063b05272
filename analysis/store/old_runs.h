/* The runs that a database holds before a sweep begins: whether the sweep may go on with them, and
 * which of them --replace deletes. These functions read files of every version. */
#ifndef CONCLAVE_STORE_OLD_RUNS_H
#define CONCLAVE_STORE_OLD_RUNS_H

#include <stdint.h>

#include "analysis/base/failure.h"
#include "analysis/base/text_list.h"
#include "scenarios/language/text/arena.h"
#include "sim/scenario.h"

struct sqlite3;

/* What --variant selects of several files; otherwise all zero. */
struct sweep_files {
    struct text_list labels;   /* of all files; each begins the names of its variants */
    struct text_list declared; /* the variants that the files declare, as "label, name" */
    struct text_list whole;    /* the labels that --variant names */
    /* The scenarios of the files that --variant leaves out. Their runs can stay. */
    struct scenario *const *left_out;
    unsigned left_out_count;
};

/* What a sweep runs. --replace deletes the runs of these variants, with all their values of --vary
 * and failures of --each-fault. Without variants it deletes all runs. */
struct sweep_scope {
    const struct scenario *scenario;
    struct text_list variants;
    /* Of all variants, or none. With several files or `--vary extends=…`, their texts differ. */
    struct scenario *const *all;
    unsigned count;
    uint64_t shard, shard_count;
    uint64_t seed_count;
    bool can_resume; /* the same command would be accepted with --resume */
    struct sweep_files files;
};

struct old_runs {
    struct sqlite3 *db;
    const char *path;
    const struct sweep_scope *scope;
    struct arena *arena;     /* for texts */
    struct failure *failure; /* stays empty if a function fails with an error that SQLite knows */
};

/* What --replace does to a database. */
struct replacement {
    int64_t deleted, kept; /* numbers of runs */
    const char *words;     /* names the deleted runs: "20 runs of `storm` (seeds 1..20, …)" */
};

/* Whether the sweep may add its runs. The database must be empty; or, with `resume`, hold runs of
 * the same text and build. A refusal names the runs that --replace would delete. */
[[nodiscard]] bool old_runs_allow_more(const struct old_runs *old, bool resume);
/* Whether the sweep may replace runs. All runs must be simulated and have the scenario's title.
 * Those that stay must also have its text, its inputs and this build, and their variants must be
 * complete. If runs stay in a shard, each shard must get a new run. */
[[nodiscard]] bool old_runs_allow_replacement(const struct old_runs *old,
                                              struct replacement *replacement);
/* Whether a run that --replace would delete has a number up to `offset`; see numbering.h. */
[[nodiscard]] bool old_runs_have_kept(const struct old_runs *old, int64_t offset, bool *has_kept);
/* Deletes the runs, inside the caller's transaction. The user's own tables stay. */
[[nodiscard]] bool old_runs_delete(const struct old_runs *old);

#endif
