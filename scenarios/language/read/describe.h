/* Writes values and tables of the language as text for help, messages and traces. */
#ifndef CONCLAVE_LANGUAGE_DESCRIBE_H
#define CONCLAVE_LANGUAGE_DESCRIBE_H

#include <stdio.h>

#include "sim/field.h"
#include "sim/scenario.h"

/* Writes "n3" for a member, "s1" for a service, and "-" for NODE_NONE. `nodes` is the number of
 * members. */
#define NODE_TEXT_MAX 16
void write_node(char text[NODE_TEXT_MAX], node_id id, unsigned nodes);
/* The same, but a real client is called "client". */
void write_node_of(char text[NODE_TEXT_MAX], node_id id, const struct scenario *scenario);

/* Writes the value at base + field->offset as a scenario would write it. The text is cut to `size`
 * bytes with the NUL. `scenario` gives the names of regions and services. If it is NULL, regions
 * appear as numbers, and every node as a member. */
void field_write(char *text, size_t size, const struct field *field, const void *base,
                 const struct scenario *scenario);

/* Writes what a field of this type accepts, such as "duration" or "rate, such as 1%". For a field
 * with choices, it lists them. */
void field_write_type(char *text, size_t size, const struct field *field);

/* Writes the algorithms that can run inside `host`, with commas between them; cut to `size`
 * bytes. */
void guest_choices(char *text, size_t size, const struct algorithm *host);

/* Whether the word is a shape or a file format of `network.topology`, such as `star`. */
bool is_topology_word(const char *word);

/* Calls the visitor for every key of the language, in order. `path` is the dotted path, such as
 * "network.loss"; the keys of a fault are "faults.at" and so on, and those of a link
 * "network.links.from". `takes` says in words what the key accepts. If the key's default_text is
 * NULL, a scenario must set the key; if it is "", the key has no default. */
typedef void key_visitor(void *context, const char *path, const char *takes,
                         const struct field *key);
void language_visit_keys(key_visitor *visitor, void *context);

#endif
