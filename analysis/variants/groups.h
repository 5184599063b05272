/* Groups the runs of a database. The runs of a group have the same identity (store/identity.h),
 * and the same files of samples and plug-ins. They differ only in the seed, and in what it draws.
 * A run that is stored twice, with the same trace hash, counts once. */
#ifndef CONCLAVE_VARIANTS_GROUPS_H
#define CONCLAVE_VARIANTS_GROUPS_H

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "analysis/base/builder.h"
#include "analysis/base/distinct.h"
#include "analysis/store/query.h"
#include "scenarios/language/text/wording.h"

#define GROUP_NONE UINT32_MAX
/* How the names of variants end that `tune` runs without faults, to prove that they stay calm. */
#define GROUP_WITHOUT_FAULTS ", without faults"

struct grouped_run {
    int64_t id;
    uint64_t seed, trace_hash;
    uint32_t group;
};

/* What the runs of a group have in common. */
enum group_text {
    GROUP_SCENARIO, /* its title */
    GROUP_SCENARIO_TEXT,
    GROUP_VARIANT,
    GROUP_ALGORITHM,
    GROUP_SETTINGS, /* a line "key=value" for each setting that is not drawn */
    GROUP_VERSION,  /* of the program, with the digest of the build */
    GROUP_INPUTS,   /* a line "path=digest" for each file of samples and each plug-in */
    GROUP_TEXTS
};

struct run_group {
    /* For users: the variant, and the scenario, algorithm, settings, files and version if they
     * differ between the groups. "" for a single group without a variant. */
    const char *name;
    /* For a row or a legend below run_groups.shared; and for a sentence that has used a whole name
     * before. See short_names.h. */
    const char *short_name, *spoken_name;
    /* The files, plug-ins and version in which groups of the same variant differ; or "" */
    const char *origin;
    /* Borrowed from run_groups.texts. Equal texts of two groups have the same address. */
    const char *texts[GROUP_TEXTS];
    /* Scenarios with the same title can have different texts. This is the number of the group's
     * text, from 1; or 0 if all groups with this title have the same text. */
    unsigned text_number;
    bool drawn;     /* the scenario has `draw` */
    uint64_t runs;  /* number of runs that count */
    uint64_t twice; /* number of ignored runs, because they are stored twice */
};

struct run_groups {
    struct grouped_run *runs; /* the runs that count, by ascending id */
    size_t run_count;
    struct run_group *groups; /* in the order of their first runs, or of store/places.h */
    uint32_t count;
    const char *shared;     /* what the short names leave out, for a heading; or "" */
    uint64_t twice;         /* number of ignored runs in all groups */
    uint32_t proofs;        /* number of ignored variants without faults */
    bool is_selection;      /* `wanted` has left out a group */
    struct wording wording; /* of the systems of all runs */
    struct distinct texts;  /* of the groups */
    struct distinct titles; /* of the scenarios */
    struct arena arena;     /* for the names */
};

/* Reads the groups with the names or variants in `wanted`, which ends with NULL. `wanted` NULL: all
 * groups, but not those that `tune` ran without faults, unless there are no others. False: *failure
 * says why; an unknown name is a user error. Call groups_free() in any case. */
bool groups_read(struct database *database, const char *const *wanted, struct run_groups *groups,
                 struct failure *failure);
void groups_free(struct run_groups *groups);
/* Sets *failure: no group has this name. Suggests the nearest name. Returns false. */
bool groups_fail_unknown(const struct run_groups *groups, const char *name,
                         struct failure *failure);

/* The run's group; GROUP_NONE if the run does not count. */
uint32_t groups_of(const struct run_groups *groups, int64_t run);

/* The id of the group's first run; 0 if it has none. */
int64_t groups_first_run(const struct run_groups *groups, uint32_t group);

bool groups_differ_in_algorithm(const struct run_groups *groups);
/* A file of samples or a plug-in that has changed between two variants of one scenario; or NULL. */
const char *groups_changed_input(const struct run_groups *groups, struct arena *arena);

/* The length of the shortest clear form of a title: up to its first comma or colon, or all of it if
 * another title begins in the same way. In bytes. */
size_t groups_title_length(const struct run_groups *groups, const char *title);

/* For groups_read(): sets `name`, `origin` and `text_number` of all groups. The variants of one
 * sweep have distinct names, so these leave out the scenario. */
void groups_name(struct run_groups *groups, bool are_of_one_sweep);
/* The same for the short names and `shared`, when the groups are chosen. */
void groups_shorten(struct run_groups *groups);

#endif
