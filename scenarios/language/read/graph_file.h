/* Reads a graph from a file, as people, spreadsheets, networkx and numpy write it. */
#ifndef CONCLAVE_LANGUAGE_GRAPH_FILE_H
#define CONCLAVE_LANGUAGE_GRAPH_FILE_H

#include "scenarios/language/read/graph.h"
#include "scenarios/language/samples/samples.h"

struct graph_file {
    /* The caller sets these. */
    struct graph graph; /* `reader` and `at`; the file gives `node_count` */
    const char *path;   /* for messages */
    struct slice text;  /* from plain_text() */
    /* `cluster.nodes`, or 0. It only decides between two readings of an ambiguous list. */
    uint32_t expected_count;

    /* A file of the wrong kind can hold secrets. So messages quote nothing before a right line. */
    bool may_quote;
    int32_t *identifiers; /* by member, if a matrix has a line of them; or NULL */
    const char **labels;  /* see scenario.graph_labels */
};

/* graph_text.c: false, after a diagnostic with a conversion, for GML, GraphML and DOT. */
bool graph_check_format(const struct graph_file *f);

/* Returns NULL after a diagnostic, which names the line, or if there is no memory. Whatever it
 * skips, renumbers or assumes gets a note. */
typedef const struct topology *graph_reader(struct graph_file *f);

/* graph_lists.c: each line has two labels, and optionally a weight; or a heading names the ends. */
graph_reader graph_read_edges;
/* graph_lists.c: each line has the label of a node, and those of its neighbours. */
graph_reader graph_read_adjacency;
/* graph_matrix.c: an adjacency matrix. */
graph_reader graph_read_matrix;

struct file_graph {
    const struct topology *topology;
    uint32_t node_count;
    const int32_t *identifiers; /* both as in struct graph_file */
    const char **labels;
};

/* graph_file.c: reads the file that a function such as "edges" names, with one of these readers.
 * Returns NULL after a diagnostic, or if there is no memory. */
const struct file_graph *graph_read_file(struct reader *r, const struct yaml *at, const char *path,
                                         const char *function, graph_reader *read,
                                         uint32_t expected_count);

#endif
