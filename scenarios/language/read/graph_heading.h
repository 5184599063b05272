/* What the heading of a list of edges or of an adjacency list says. A list needs none. A comment
 * directly above the rows serves as one. */
#ifndef CONCLAVE_LANGUAGE_GRAPH_HEADING_H
#define CONCLAVE_LANGUAGE_GRAPH_HEADING_H

#include "scenarios/language/read/graph_text.h"

/* Whether the heading has names like `from` and `to`. */
bool graph_names_ends(const struct text_table *t);
bool graph_names_index(struct slice name);
/* Finds the columns of the two ends. If a comment names them, it becomes the heading. False:
 * nothing names them, and the arguments stay as they are. */
bool graph_select_ends(struct text_table *t, uint32_t ends[2]);

/* False after a diagnostic: the heading describes another kind of file. */
bool graph_check_edges_heading(const struct graph_file *f, const struct text_table *t);
bool graph_check_adjacency_heading(const struct graph_file *f, const struct text_table *t);

#endif
