/* Reads which runs a database holds, and their settings. */
#ifndef CONCLAVE_STORE_READ_RUNS_H
#define CONCLAVE_STORE_READ_RUNS_H

#include "analysis/store/read/selection.h"

struct listed_run {
    int64_t id, seed;
    int64_t configuration; /* equal for runs that differ only in their seed; or NO_NUMBER */
    double duration;
    const char *trace_hash;
    int64_t events;
};
/* All runs, by id. */
struct selection select_runs(struct database *d, struct listed_run *row, struct failure *failure);

struct named_run {
    int64_t id, seed, nodes;
    double duration;
    const char *scenario, *variant, *algorithm, *system;
    const char *parameters; /* JSON */
    bool limited;           /* the limit of events ended the run */
};
/* All runs, by id. This takes longer than select_runs(). */
struct selection select_named_runs(struct database *d, struct named_run *row,
                                   struct failure *failure);

struct stored_parameter {
    const char *key, *value;
};
/* The changed settings of one run, by key. */
struct selection select_parameters(struct database *d, int64_t run, struct stored_parameter *row,
                                   struct failure *failure);

struct stored_setting {
    const char *key, *value;
    bool is_drawn;
};
/* The same in the order in which they were applied. */
struct selection select_settings(struct database *d, int64_t run, struct stored_setting *row,
                                 struct failure *failure);
/* The same for the `parameters` of a scenario, of which none is marked as drawn. */
struct selection select_settings_in(struct database *d, const char *parameters,
                                    struct stored_setting *row, struct failure *failure);

struct run_contents {
    const char *scenario, *scenario_text, *variant, *algorithm;
    int64_t seed;
    bool knows_drawn_keys;
    const char *version; /* of the program, with the digest of the build */
    const char *inputs;  /* a line "path=digest" for each file of samples and each plug-in */
};
/* One row: all that determines a run, except for its settings. */
struct selection select_contents(struct database *d, int64_t run, struct run_contents *row,
                                 struct failure *failure);

/* One row if the run with the preceding id has the same contents and settings, and else none. This
 * is much quicker than reading the contents. */
struct selection select_equal_predecessor(struct database *d, int64_t run, int64_t *predecessor,
                                          struct failure *failure);

struct run_description {
    const char *algorithm; /* "raft", or "etcd (raft)" */
    const char *settings;  /* "a=1, b=2", or "none" */
    const char *version;
    int64_t nodes;
    double duration;
};
/* One row, with texts for users. */
struct selection select_description(struct database *d, int64_t run, struct run_description *row,
                                    struct failure *failure);

/* One row: "a was 1 and is now 2, …", or "". `now` is a result of settings_text(). */
struct selection select_changed_settings(struct database *d, int64_t run, const char *now,
                                         const char **changes, struct failure *failure);

/* Counts the runs that have the title and the variant of the last run, but another scenario
 * text. */
[[nodiscard]] bool select_other_texts(struct database *d, int64_t *runs, struct failure *failure);

struct stored_overview {
    int64_t scenarios, algorithms, cluster_sizes, seeds; /* numbers of different ones */
    int64_t first_seed, last_seed;
    double simulated; /* by all runs */
};
[[nodiscard]] bool select_overview(struct database *d, struct stored_overview *row,
                                   struct failure *failure);

struct stored_early_end {
    int64_t run;
    double at;
    bool at_event_limit;
    const char *message; /* the type that was sent most often; or "" */
    double share;        /* of that type among all messages */
};
/* By run. */
struct selection select_early_ends(struct database *d, struct stored_early_end *row,
                                   struct failure *failure);

#endif
