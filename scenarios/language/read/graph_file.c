/* The excerpt of a list of edges or of an adjacency list is an adjacency list. That of a matrix has
 * its size, its identifiers, and 0 or 1 in each cell. */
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

static const void *read_list_excerpt(struct reader *r, const struct table_reading *how,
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

static const char *write_list_excerpt(struct arena *arena, const void *value)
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

static const void *read_matrix_excerpt(struct reader *r, const struct table_reading *how,
                                       struct slice text)
{
    const void *graph = read_with(graph_read_matrix, r, how, text);
    r->file_notes = NULL; /* they would cite lines that the user's file does not have */
    return graph;
}

static const char *write_matrix_excerpt(struct arena *arena, const void *value)
{
    const struct file_graph *graph = value;
    const struct topology *t = graph->topology;
    const size_t size = graph->node_count;
    char *text = arena_array(arena, size + 1, 2 * size + LABEL_MAX_BYTES);
    if (text == NULL)
        return NULL;
    char *end = text + sprintf(text, "%zu\n", size);
    for (node_id id = 0; graph->identifiers != NULL && id < size; id++)
        end += sprintf(end, "%d ", graph->identifiers[id]);
    end[-1] = '\n';
    for (node_id id = 0; id < size; id++) {
        char *row = end;
        for (size_t column = 0; column < size; column++) {
            *end++ = '0';
            *end++ = ' ';
        }
        end[-1] = '\n';
        for (uint32_t i = t->first[id]; i < t->first[id + 1]; i++)
            row[2 * (size_t) t->neighbours[i]] = '1';
    }
    return text;
}

const struct file_graph *graph_read_file(struct reader *r, const struct yaml *at, const char *path,
                                         const char *function, graph_reader *read,
                                         uint32_t expected_count)
{
    struct table_reading how = {at,    path,       function,          .variety = expected_count,
                                &read, read_table, read_list_excerpt, write_list_excerpt};
    if (read == graph_read_matrix) {
        how.read_excerpt = read_matrix_excerpt;
        how.write_excerpt = write_matrix_excerpt;
    }
    return read_table_file(r, &how);
}
