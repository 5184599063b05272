/* The items that `configuration.read` names. The functions that return bool return false after a
 * diagnostic. No message shows a value, which may be a secret. */
#ifndef CONCLAVE_IMPORT_CHOSEN_H
#define CONCLAVE_IMPORT_CHOSEN_H

#include "analysis/operate/import/cluster.h"

/* Sets c->chosen. A name must occur; the last base that has it wins. */
bool chosen_find(struct cluster *c);
/* Once the election is chosen: refuses a name with two values of which neither replaces the other,
 * as in the files of two members, and a name that a later base removes. */
bool chosen_check(struct cluster *c);
/* The item that gives the number of members; or NULL. */
const struct item *chosen_nodes(const struct cluster *c);
/* Puts the other items into `settings`, with values as a scenario writes them. */
bool chosen_apply(struct cluster *c, struct given *settings);

/* The name by which `read` and `ignore` know the item: `--flag`, `VARIABLE` or `dotted.key`. */
const char *chosen_name_of(struct arena *arena, const struct item *item);
/* Whether `read` accepts this value: a number, a duration or a switch. */
bool chosen_accepts(const char *value);

#endif
