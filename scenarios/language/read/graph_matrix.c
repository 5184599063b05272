/* Reads an adjacency matrix: its rows, which its size and a line of identifiers can precede. */
#include "scenarios/language/read/graph_text.h"
#include "scenarios/language/text/limits.h"

/* A title has fewer numbers than other words; a mistyped row has more. */
static bool begins_rows(const struct text_table *, struct slice line)
{
    uint32_t numbers = 0;
    bool is_positive;
    struct graph_words words = graph_words_of(line);
    for (struct slice word; (word = graph_take_word(&words)).length > 0;)
        numbers += graph_read_weight(word, &is_positive);
    return 2 * numbers > graph_word_count(line)
           || graph_read_weight(graph_word(line, 0), &is_positive);
}

static const struct table_kind table_of_matrix = {graph_content, begins_rows, true};

/* Sets the number of nodes, and goes past the line that states it, if there is one. */
static bool read_size(struct graph_file *f, struct table_line *line)
{
    uint64_t size = graph_word_count(line->text);
    if (size == 0)
        return graph_refuse(f, 0, NULL, "has no row of numbers");
    const bool is_stated = size == 1 && table_lines_left(*line) > 1;
    if (is_stated && (!graph_read_whole(graph_word(line->text, 0), &size) || size == 0))
        return graph_refuse_word(f, line->number, 0, graph_word(line->text, 0),
                                 "the number of nodes");
    if (is_stated)
        table_advance(line);
    f->graph.node_count = (uint32_t) size;
    return keeps_limit(f->graph.reader, f->graph.at, LIMIT_TOPOLOGY_NODES, size);
}

/* Checks that there is a row for each node, and at most one line more. */
static bool has_shape_of_matrix(const struct graph_file *f, struct table_line line)
{
    const uint32_t size = f->graph.node_count;
    uint32_t count = 0;
    for (; table_has_line(&line); table_advance(&line)) {
        const uint32_t columns = graph_word_count(line.text);
        if (columns != size)
            return graph_refuse(f, line.number,
                                columns == size + 1 ? "rows must have no labels" : NULL,
                                "this row has %u column%s, but the matrix has %u", columns,
                                columns == 1 ? "" : "s", size);
        if (++count > size + 1)
            return graph_refuse(f, line.number,
                                "for a list, write `edges(FILE)` or `adjacency(FILE)`",
                                "the matrix has more rows than its %u columns", size);
    }
    return count >= size
           || graph_refuse(f, 0, NULL, "has %u row%s of numbers, but %u columns", count,
                           count == 1 ? "" : "s", size);
}

/* Equal identifiers are refused: they would hide a matrix with a row too many. */
static bool read_identifiers(struct graph_file *f, const struct table_line *line)
{
    const uint32_t count = f->graph.node_count;
    int32_t *all = arena_array(f->graph.reader->arena, count, sizeof *all);
    if (all == NULL)
        return false;
    struct graph_words words = graph_words_of(line->text);
    for (node_id id = 0; id < count; id++) {
        const struct slice word = graph_take_word(&words);
        uint64_t number;
        if (!graph_read_whole(word, &number) || number > INT32_MAX)
            return graph_refuse_word(f, line->number, id, word,
                                     "an identifier from 0 to 2147483647");
        all[id] = (int32_t) number;
        for (node_id other = 0; other < id; other++)
            if (all[other] == all[id])
                return graph_refuse(
                    f, line->number, "a line before the rows of the matrix has the identifiers",
                    "n%u and n%u have the same identifier, %d", other + 1, id + 1, all[id]);
    }
    f->identifiers = all;
    note_about_file(f->graph.reader, f->graph.at, f->path,
                    "took line %u for the identifiers of the nodes", line->number);
    return true;
}

static bool read_row(struct graph_file *f, const struct table_line *line, node_id row)
{
    struct graph_words words = graph_words_of(line->text);
    for (node_id column = 0; column < f->graph.node_count; column++) {
        const struct slice word = graph_take_word(&words);
        bool is_edge;
        if (!graph_read_weight(word, &is_edge))
            return graph_refuse_word(f, line->number, column, word, "a number");
        if (column < row && is_edge != graph_has_edge(&f->graph, row, column))
            return graph_refuse(f, line->number, "each edge has both directions",
                                "the matrix is not symmetric: row %u has %s edge in column %u, "
                                "unlike row %u in column %u",
                                row + 1, is_edge ? "an" : "no", column + 1, column + 1, row + 1);
        if (is_edge && !graph_add_edge(&f->graph, row, column))
            return false;
    }
    return true;
}

static const struct topology *connect_rows(struct graph_file *f, struct table_line first)
{
    struct table_line line = first;
    for (node_id row = 0; table_has_line(&line); row++, table_advance(&line)) {
        if (!read_row(f, &line, row))
            return NULL;
        f->may_quote = true;
    }
    node_id unreached;
    const struct topology *t = graph_finish(&f->graph, &unreached);
    if (unreached != NODE_NONE) {
        for (node_id row = 0; row < unreached; row++)
            table_advance(&first);
        graph_refuse(f, first.number, NULL,
                     "the graph is not connected: no path leads from n1 to n%u", unreached + 1);
    }
    return t;
}

static bool label_with_identifiers(struct graph_file *f)
{
    struct arena *arena = f->graph.reader->arena;
    const char **labels = arena_array(arena, f->graph.node_count, sizeof *labels);
    for (node_id id = 0; labels != NULL && id < f->graph.node_count; id++)
        labels[id] = arena_format(arena, "%d", f->identifiers[id]);
    f->labels = labels;
    return !arena->failed;
}

const struct topology *graph_read_matrix(struct graph_file *f)
{
    const struct text_table table = text_table_of(f->text, &table_of_matrix);
    struct table_line line = table.first_row;
    if (!read_size(f, &line) || !has_shape_of_matrix(f, line))
        return NULL;
    graph_note_titles(f, &table);
    if (table_lines_left(line) > f->graph.node_count) {
        if (!read_identifiers(f, &line))
            return NULL;
        table_advance(&line);
    }
    const struct topology *t = connect_rows(f, line);
    return t != NULL && (f->identifiers == NULL || label_with_identifiers(f)) ? t : NULL;
}
