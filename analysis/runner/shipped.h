/* The scenarios that a user can name without a path, such as `quickstart` or `pattern/NAME`. The
 * first of the places in SCENARIO_PLACES that has a name wins, so no place hides the other names.
 */
#ifndef CONCLAVE_RUNNER_SHIPPED_H
#define CONCLAVE_RUNNER_SHIPPED_H

#include <stddef.h>

#include "scenarios/language/text/arena.h"

#define SCENARIO_PLACES                                                                            \
    "Conclave looks for a scenario's name in the folder that CONCLAVE_SCENARIOS names, in\n"       \
    "./scenarios, and then among the shipped scenarios, which the program contains."

#define WRONG_SCENARIO_FOLDER "no scenarios in %s, the folder that CONCLAVE_SCENARIOS names"

struct shipped {
    char **names; /* sorted, without ".yaml" */
    size_t count;
    struct arena arena;
};

/* The files *.yaml in a folder and in its subfolders, but no deeper; none if `folder` is NULL. */
struct shipped shipped_names(const char *folder);
/* The same for the scenarios of all places. `group` is "", or a folder such as "stories/". */
struct shipped shipped_scenarios(const char *group);
void shipped_free(struct shipped *all);

/* In the following functions, paths belong to the arena. A
 * scenario inside the program has a path such as "shipped:/quickstart.yaml", which is no file. */

/* The path of the scenario with this name, or NULL. */
const char *shipped_find(struct arena *arena, const char *name);
/* The path of the group with this name, such as `stories/raft`, or NULL. A scenario with the same
 * name wins over it. */
const char *shipped_find_group(struct arena *arena, const char *name);
/* The text of a path inside the program. NULL for all other paths. */
const char *shipped_text(const char *path);
/* The name of the n-th scenario of a group inside the program, from 0; NULL after the last. */
const char *shipped_member(const char *group, size_t n);
/* The part of the path after its place, or else the whole path. */
const char *shipped_relative_path(const char *path);
/* Whether the path leads to a scenario that comes with Conclave, and not to a user's own. */
bool shipped_is_ours(const char *path);
/* The value of CONCLAVE_SCENARIOS if that is no folder, or NULL. Such a value lets no name be
 * found, because a shipped scenario would run in place of the intended one. */
const char *shipped_wrong_folder(void);

#endif
