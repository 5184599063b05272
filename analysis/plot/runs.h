/* The runs of a database, and their series in a picture. The runs of a series differ only in the
 * seed, and in the settings that are on an axis. */
#ifndef CONCLAVE_PLOT_RUNS_H
#define CONCLAVE_PLOT_RUNS_H

#include <stdint.h>

#include "analysis/base/phrase.h"
#include "analysis/checks/objectives.h"
#include "analysis/problems/untested.h"
#include "analysis/store/query.h"
#include "analysis/variants/factors.h"
#include "scenarios/language/text/arena.h"

struct answer;

struct plot_parameter {
    const char *key, *value; /* "raft.election_timeout", "150ms..300ms" */
};

struct plot_run {
    int64_t id, seed;
    const char *scenario, *variant, *algorithm, *system;
    unsigned colour; /* of its algorithm, for colour_of_look() */
    unsigned nodes;
    const char *size; /* `nodes` as text */
    unsigned rank;    /* of its variant among the groups, or those of --variant */
    double duration;  /* in s */
    struct plot_parameter *parameters;
    unsigned parameter_count;
    uint32_t group; /* the run's group in `compare`; GROUP_NONE for a run that is stored twice */
    /* What was unsafe. `stale_writes` are only those that the other problems do not explain. */
    bool violation, split_brain, late_writes, double_grants, stale_writes, lost_writes;
    bool has_workload;
    bool unmeasured_losses; /* its variant cannot count lost writes, and another one lost some */
    double timeout;         /* in s; 0: unknown, equal in all groups, or shown by their names */
    double least_timeout;   /* the lower end of a random `timeout`; 0: unknown */
    bool untested;          /* see untested_skips() */
    bool never_led, ended_early, storms;
    unsigned series; /* index of the run's series; valid after runs_group() */
};

/* A setting that at least one run has. */
struct plot_key {
    const char *key; /* borrowed from a run */
    bool differs, swept, everywhere;
    const char *caption; /* if the scenario has better words than caption_key(); or NULL */
};

struct plot_runs {
    struct plot_run *runs; /* by ascending id; owned */
    unsigned count;
    struct plot_key *keys; /* each key once, in the order in which the runs have them */
    unsigned key_count;
    const char **labels; /* the label of each series, in the order of their first runs */
    unsigned series_count;
    const struct plot_run **firsts; /* the first run of each series */
    unsigned last_rank;
    bool several_algorithms, several_scenarios;
    struct untested untested;            /* of all runs */
    const struct run_groups *groups;     /* borrowed */
    const struct contenders *contenders; /* borrowed; NULL in a plot of one run */
    const struct answer *answer;         /* of the contenders, or NULL; see runs_answer() */
    struct plot_runs *whole; /* all runs of the database if these are only some; or NULL */
    struct arena arena;      /* holds everything but `runs` */
};

/* Reads the runs that count; with `all`, also those that are stored twice. False: *failure says
 * why. Call runs_free() in any case, before the groups are freed. */
bool runs_load(struct database *database, const struct run_groups *groups, bool all,
               struct plot_runs *runs, struct failure *failure);
void runs_free(struct plot_runs *runs);
/* A copy for one more plot, which borrows the texts. With `variants`, which ends with NULL, it has
 * only their runs; but its groups and sums remain those of all runs. Call
 * runs_free() afterwards. */
void runs_copy(const struct plot_runs *from, const char *const *variants, struct plot_runs *runs);
/* Sets the problems of each run. The runs borrow the contenders, which are those of their groups.
 * False: *failure says why. */
bool runs_find_writers(struct database *database, const struct contenders *all,
                       struct plot_runs *runs, struct failure *failure);
/* By group. Unless the runs have them, they are read into the arena. NULL: *failure says why. */
const struct objective_verdicts *runs_objectives(struct database *database,
                                                 const struct plot_runs *runs, struct arena *arena,
                                                 struct failure *failure);

/* Unless the runs have it, it is read into their arena. NULL: *failure says why. */
const struct answer *runs_answer(struct database *database, struct plot_runs *runs,
                                 struct failure *failure);

/* Sets what the runs did not test. After runs_find_writers(), that needs no query.
 * False: *failure says why. */
bool runs_find_untested(struct database *database, struct plot_runs *runs, struct failure *failure);

/* Series and names on an axis will have the order of `variants`, which ends with NULL. */
void runs_order(struct plot_runs *runs, const char *const *variants);
/* The next run in that order, or NULL. NULL also stands before the first one. */
struct plot_run *runs_next(const struct plot_runs *runs, const struct plot_run *run);

/* Divides the runs into series by variant, scenario, algorithm and settings. `keys` are on an axis,
 * so they make no difference. A label leaves out what all runs have in common. */
void runs_group(struct plot_runs *runs, const char *const *keys, unsigned key_count);

/* The same by the roles of the factors. `x` is the key of the x axis, which need not be a
 * factor. */
void runs_group_by_roles(struct plot_runs *runs, const struct factors *factors, const char *x);

/* The run with this id, or NULL. */
struct plot_run *runs_find(const struct plot_runs *runs, int64_t id);

/* The run's value for the key, or NULL. */
const char *runs_parameter(const struct plot_run *run, const char *key);

/* Finds at most `max` keys that all runs have, with different values. Keys that a sweep varied come
 * first. Returns the number of keys, which are borrowed. */
unsigned runs_varied(const struct plot_runs *runs, const char **keys, unsigned max);

/* Whether the runs have several scenarios, and their variants are named after them: those of
 * `sweep before.yaml after.yaml`. */
bool runs_compare_files(const struct plot_runs *runs);

/* The title of the scenario; "A vs. B" for compared files that fit; or "Several scenarios". */
const char *runs_title(const struct plot_runs *runs, struct arena *arena);

#endif
