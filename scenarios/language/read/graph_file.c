/* The excerpt of a list of edges or of an adjacency list is an adjacency list. A matrix has only
 * numbers, and is kept whole. */
#include "scenarios/language/read/graph_file.h"

#include <stdio.h>

#include "scenarios/language/samples/excerpt.h"
#include "scenarios/language/samples/lines.h"
#include "sim/network/topology.h"

#define LABEL_MAX_BYTES 24u /* `n`, a number of 64 bits, and a separator */

static const void *read_with(graph_reader *read, struct reader *r, const struct table_reading *how,
                             struct slice text)
{
    struct graph_file f = {{r, how->at, .node_count = 0},
                           how->path,
                           plain_text(r->arena, text),
                           .expected_count = how->variety};
    struct file_graph *graph = arena_take(r->arena, sizeof *graph);
    const struct topology *t
        = graph != NULL && f.text.text != NULL && graph_check_format(&f) ? read(&f) : NULL;
    if (t == NULL)
        return NULL;
    *graph = (struct file_graph){t, f.graph.node_count, f.identifiers, f.labels};
    return graph;
}

static const void *read_table(struct reader *r, const struct table_reading *how, struct slice text)
{
    graph_reader *const *read = how->arguments;
    return read_with(*read, r, how, text);
}

static const void *read_excerpt(struct reader *r, const struct table_reading *how,
                                struct slice text)
{
    return read_with(graph_read_adjacency, r, how, text);
}

static char *write_label(char *end, const struct file_graph *graph, node_id id)
{
    return end
           + (graph->labels != NULL ? sprintf(end, "%s ", graph->labels[id])
                                    : sprintf(end, "%u ", id + 1));
}

static const char *write_excerpt(struct arena *arena, const void *value)
{
    const struct file_graph *graph = value;
    const struct topology *t = graph->topology;
    char *text = arena_array(arena, (size_t) graph->node_count + t->edge_count, LABEL_MAX_BYTES);
    char *end = text;
    for (node_id id = 0; text != NULL && id < graph->node_count; id++) {
        end = write_label(end, graph, id);
        for (uint32_t i = t->first[id]; i < t->first[id + 1]; i++)
            if (t->neighbours[i] > id)
                end = write_label(end, graph, t->neighbours[i]);
        end[-1] = '\n';
    }
    return text;
}

const struct file_graph *graph_read_file(struct reader *r, const struct yaml *at, const char *path,
                                         const char *function, graph_reader *read,
                                         uint32_t expected_count)
{
    struct table_reading how
        = {at, path, function, expected_count, &read, read_table, read_excerpt, write_excerpt};
    if (read == graph_read_matrix) {
        how.read_excerpt = NULL;
        how.write_excerpt = NULL;
    }
    return read_table_file(r, &how);
}
