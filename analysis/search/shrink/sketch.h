/* A scenario in pieces, for `shrink`. Each piece can be removed, and the rest can be written as
 * YAML again. A piece with `kept` false is removed. All memory belongs to the sketch's arena. */
#ifndef CONCLAVE_SEARCH_SHRINK_SKETCH_H
#define CONCLAVE_SEARCH_SHRINK_SKETCH_H

#include <stdio.h>

#include "analysis/runner/run_one.h"
#include "scenarios/language/text/arena.h"

/* One value of the document: `section: value`, or `section: {key: value}`, or one entry of a
 * mapping or one item of a list below that. */
struct setting {
    const char *section, *key, *entry; /* key and entry may be NULL */
    bool item;
    const char *value;          /* YAML in flow style */
    const struct yaml *written; /* where it comes from; NULL: from sketch_set() */
    bool kept;
};

struct node_list {
    const node_id *ids;
    uint32_t count;
};

/* A fault that happened, with fixed times and nodes. */
struct sketch_fault {
    uint32_t kind;    /* index into fault_kinds[] */
    const char *name; /* of the entry that it comes from; or NULL */
    sim_ns at, lasting;
    bool has_for;
    bool was_cut;                            /* it had a `for`, but `duration` ended first */
    const struct fault_arguments *arguments; /* values other than nodes */
    const struct node_list *lists;           /* the nodes of its fields, or groups of a partition */
    uint32_t list_count;
    bool ring;        /* a partition `ring`, which has no lists */
    bool hit_leader;  /* the scenario says `leader` */
    bool says_leader; /* write `leader` instead of the node's name */
    bool kept;
};

struct sketch {
    struct arena arena;
    const struct scenario *scenario; /* the original scenario; borrowed */
    const char *system; /* the settings are those of this system; NULL: of the algorithm */
    struct setting *settings;
    uint32_t setting_count;
    struct sketch_fault *faults;
    uint32_t fault_count;
    uint32_t nodes;
    bool omits_nodes; /* a base gives their number */
    sim_ns duration;
    uint64_t seed;
    const char *expectation; /* the one line of `expect:`; NULL: the steps are the test */
};

/* Whether the scenario runs this algorithm, either itself or inside another algorithm. */
bool sketch_runs(const struct scenario *scenario, const char *algorithm);
/* Whether the section has the options of the system or algorithm that runs. */
bool sketch_configures(const struct sketch *sketch, const char *section);

/* Reads the whole scenario. Its faults are settings until sketch_freeze_faults(). */
void sketch_open(struct sketch *sketch, const struct scenario *scenario, uint64_t seed,
                 const char *expectation);
/* The same, but a system in a file of the user stays a system, so that its settings can change. */
void sketch_open_as_written(struct sketch *sketch, const struct scenario *scenario, uint64_t seed,
                            const char *expectation);
void sketch_free(struct sketch *sketch);

/* The scenario as YAML, without comments. */
void sketch_write(FILE *out, const struct sketch *sketch);
/* The same in the sketch's arena. */
const char *sketch_text(struct sketch *sketch);
/* Whether the scenario has the settings of the sketch, and no other ones and no other goals. */
bool sketch_describes(struct sketch *sketch, const struct scenario *scenario);

/* Keeps or removes the settings of a section, or only those of `key` if it is not NULL. */
void sketch_keep(struct sketch *sketch, const char *section, const char *key, bool kept);
bool sketch_has(const struct sketch *sketch, const char *section, const char *key);
/* Sets or replaces the value of `section.key`. */
void sketch_set(struct sketch *sketch, const char *section, const char *key, const char *value);
/* Adds an item at the end of a section that is a list. */
void sketch_add_item(struct sketch *sketch, const char *section, const char *value);
/* A list in flow style with only the last item of such a section. */
const char *sketch_last_item(struct sketch *sketch, const char *section);

/* Replaces `faults:` and `chaos:` by the faults that happened in the run, whose scenario must
 * outlive the sketch. */
void sketch_freeze_faults(struct sketch *sketch, const struct run_record *record);

/* Index of the fault kind that has only this effect, on messages from some nodes to others. */
uint32_t sketch_link_fault(enum fault_effect effect);
uint32_t sketch_kept_faults(const struct sketch *sketch);
/* Whether the fault is kept and has this effect. */
bool sketch_fault_does(const struct sketch_fault *fault, enum fault_effect effect);
/* Whether the fault still names enough nodes: no list is empty, or a partition has a group. */
bool sketch_fault_is_whole(const struct sketch_fault *fault);
/* Changes the numbers of nodes: map[old] is the new number, or NODE_NONE for a removed node.
 * Removes faults that have no nodes any more. */
void sketch_map_nodes(struct sketch *sketch, const node_id *map, uint32_t nodes);

/* A saved state, to undo a change. */
struct sketch_copy {
    struct setting *settings;
    struct sketch_fault *faults;
    uint32_t setting_count, fault_count, nodes;
    sim_ns duration;
    uint64_t seed;
};
struct sketch_copy sketch_remember(struct sketch *sketch);
void sketch_restore(struct sketch *sketch, const struct sketch_copy *copy);

#endif
