/* Reads lists of edges and adjacency lists. In both, a row has a node and one or more neighbours,
 * and the labels become n1 to nN in numerical order. */
#include <inttypes.h>
#include <string.h>

#include "scenarios/language/read/graph_heading.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/limits.h"

#define NODE_EXPECTED "a node like 7 or n7"
#define NAME_THE_ENDS "name the two ends `from` and `to` in a heading"

struct label {
    uint64_t number;
    unsigned line;     /* where it first appears */
    unsigned own_line; /* of an adjacency list: the line that it begins; or 0 */
};

struct list;
/* Hears each label of a row, and the first one again as `node`. False after a diagnostic. */
typedef bool label_visitor(struct list *l, unsigned line, uint64_t node, uint64_t label);

struct list {
    struct graph_file *file;
    struct text_table table;
    bool (*read_row)(struct list *l, const struct table_line *row, label_visitor *visit);
    bool has_named_ends;
    uint32_t ends[2];     /* their columns */
    bool has_weights;     /* in a third column that no heading names */
    uint32_t pair_count;  /* also loops and repetitions */
    struct label *labels; /* in ascending order; the first one is n1 */
    uint32_t label_count, label_capacity;
    bool have_prefix;
};

/* ---- Labels ---------------------------------------------------------------------------------- */

static bool has_prefix(struct slice label)
{
    return slice_begins(label, "n") || slice_begins(label, "N");
}

/* `7` or `n7` */
static bool is_label(struct slice word, uint64_t *into)
{
    return graph_read_whole(has_prefix(word) ? behind(word, 1) : word, into);
}

static bool read_label(struct list *l, unsigned line, uint32_t column, struct slice word,
                       uint64_t *into)
{
    if (!is_label(word, into))
        return graph_refuse_word(l->file, line, column, word, NODE_EXPECTED);
    /* The heading `n1,n2` above plain numbers must not become an edge. */
    if (l->label_count > 0 && has_prefix(word) != l->have_prefix)
        return graph_refuse(l->file, line,
                            "use one form; if the first line is a heading, begin it with `#`",
                            "the file mixes nodes like 7 and nodes like n7");
    l->have_prefix = has_prefix(word);
    return true;
}

/* The index of the label, or where it belongs. */
static uint32_t place_of(const struct list *l, uint64_t number)
{
    uint32_t low = 0, high = l->label_count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (l->labels[middle].number < number)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static bool is_known(const struct list *l, uint64_t number)
{
    const uint32_t place = place_of(l, number);
    return place < l->label_count && l->labels[place].number == number;
}

static bool add_label(struct list *l, unsigned line, uint64_t, uint64_t label)
{
    const struct graph *g = &l->file->graph;
    if (is_known(l, label))
        return true;
    if (!keeps_limit(g->reader, g->at, LIMIT_TOPOLOGY_NODES, l->label_count + 1))
        return false;
    l->labels = with_room(g->reader->arena, l->labels, sizeof *l->labels, l->label_count,
                          &l->label_capacity);
    if (l->labels == NULL)
        return false;
    const uint32_t place = place_of(l, label);
    struct label *at = &l->labels[place];
    memmove(at + 1, at, (l->label_count++ - place) * sizeof *at);
    *at = (struct label){.number = label, .line = line};
    return true;
}

static bool add_edge(struct list *l, unsigned, uint64_t node, uint64_t label)
{
    return graph_add_edge(&l->file->graph, place_of(l, node), place_of(l, label));
}

static bool visit_rows(struct list *l, struct table_line row, label_visitor *visit)
{
    l->pair_count = 0;
    for (; table_has_line(&row); table_advance(&row)) {
        if (!l->read_row(l, &row, visit))
            return false;
        l->file->may_quote = true;
    }
    return true;
}

/* NULL if there is no memory. */
static const char *label_text(const struct list *l, node_id id)
{
    return arena_format(l->file->graph.reader->arena, "%s%" PRIu64, l->have_prefix ? "n" : "",
                        l->labels[id].number);
}

/* ---- The heading ----------------------------------------------------------------------------- */

static bool is_word_of_letters(struct slice word)
{
    for (size_t i = 0; i < word.length; i++)
        if (!is_letter(word.text[i]))
            return false;
    return word.length > 1;
}

/* `Node 1,Node 2` is a heading. Lines like `O 1`, `NaN 2` and `1-2` are damaged rows. */
static bool is_row(struct slice line)
{
    uint64_t number;
    struct graph_words words = {line, .has_list_marks = true};
    const struct slice first = graph_take_word(&words), second = graph_take_word(&words);
    if (is_word_of_letters(first) && !is_lost(first))
        return false;
    return begins_with_digit(first) || is_label(first, &number) || is_label(second, &number);
}

static bool begins_rows(const struct text_table *above, struct slice line)
{
    const struct slice second = graph_word(line, 1);
    uint64_t number;
    const bool has_label = table_has_number(line, above->separator) || is_label(second, &number);
    return is_row(line) || (has_label && graph_names_ends(above));
}

static const struct table_kind table_of_list = {graph_content, begins_rows, true};

/* ---- A column of row numbers ----------------------------------------------------------------- */

/* Whether the rows have three labels, of which the first counts the rows. */
static bool are_numbered(struct table_line row)
{
    uint64_t previous = 0, number, label;
    uint32_t count = 0;
    for (; table_has_line(&row); table_advance(&row), previous = number, count++) {
        if (graph_word_count(row.text) != 3 || !graph_read_whole(graph_word(row.text, 0), &number))
            return false;
        const bool follows = count == 0 || number == previous + 1;
        if (!follows || !is_label(graph_word(row.text, 1), &label)
            || !is_label(graph_word(row.text, 2), &label))
            return false;
    }
    return count > 1;
}

/* Reads a row as an index and two ends. False: it is a loop, which no list of edges has. */
static bool read_numbered_edge(struct list *l, const struct table_line *row, label_visitor *visit)
{
    uint64_t ends[2] = {0};
    return is_label(graph_word(row->text, 1), &ends[0])
           && is_label(graph_word(row->text, 2), &ends[1]) && ends[0] != ends[1]
           && visit(l, row->number, ends[0], ends[0]) && visit(l, row->number, ends[0], ends[1]);
}

/* Whether the last two columns are a connected graph, of the size that `cluster.nodes` states. */
static bool is_graph_behind_index(const struct list *l, struct table_line row)
{
    struct diagnostics ignored = {0};
    struct reader reader = {.arena = l->file->graph.reader->arena, .diagnostics = &ignored};
    struct graph_file file = {{&reader, l->file->graph.at, .node_count = 0}, .path = l->file->path};
    struct list other = {&file, .read_row = read_numbered_edge};
    const uint32_t expected = l->file->expected_count;
    node_id unreached;
    bool is_graph = visit_rows(&other, row, add_label);
    file.graph.node_count = other.label_count;
    is_graph = is_graph && (expected == 0 || expected == other.label_count)
               && visit_rows(&other, row, add_edge)
               && graph_finish(&file.graph, &unreached) != NULL;
    diagnostics_clear(&ignored);
    return is_graph;
}

/* The second column of a ring with weights leads back to the first row. */
static bool closes_ring(struct table_line row)
{
    uint64_t first = 0, last = 0;
    (void) is_label(graph_word(row.text, 0), &first);
    for (; table_has_line(&row); table_advance(&row))
        (void) is_label(graph_word(row.text, 1), &last);
    return first == last;
}

/* An index would pass for the first ends, and the second ends for weights. So the file is refused
 * if its heading lacks that column or calls it an index, or if both readings give a graph. */
static bool check_no_index(const struct list *l, struct table_line row)
{
    struct table_line above = l->table.heading;
    if (graph_word_count(row.text) == 2) { /* `,0,1` */
        above = row;
        table_advance(&row);
    }
    if (l->file->graph.reader->is_stored || !are_numbered(row))
        return true;
    const uint32_t count = graph_word_count(above.text);
    const bool has_index
        = count == 2 || (count == 3 && graph_names_index(graph_word(above.text, 0)));
    if (!has_index && (count == 3 || closes_ring(row) || !is_graph_behind_index(l, row)))
        return true;
    return graph_refuse(l->file, count > 0 ? above.number : row.number,
                        "write the heading `no,from,to` if it does, or else `from,to,weight`",
                        "the first column can number the edges");
}

/* ---- Rows ------------------------------------------------------------------------------------ */

static bool check_weight(const struct list *l, const struct table_line *row, uint32_t count)
{
    bool is_positive;
    if (count < 2)
        return graph_refuse(l->file, row->number, NULL, "expected two nodes, found %u column%s",
                            count, count == 1 ? "" : "s");
    if (count > 3)
        return graph_refuse(l->file, row->number,
                            "write `adjacency(FILE)` for a node and its neighbours, or "
                            "`matrix(FILE)`; or " NAME_THE_ENDS,
                            "expected two nodes and optionally a weight, found %u columns", count);
    if (count == 3 && !graph_read_weight(graph_word(row->text, 2), &is_positive))
        return graph_refuse(l->file, row->number, "remove that column, or " NAME_THE_ENDS,
                            "expected a weight in column 3");
    return true;
}

/* Takes the words of the two ends. False after a diagnostic. */
static bool take_ends(struct list *l, const struct table_line *row, struct slice into[2])
{
    const struct text_table *t = &l->table;
    const uint32_t count = graph_word_count(row->text);
    /* People who type a graph mix separators, which does no harm if the ends come first. */
    const bool is_plain
        = l->ends[1] == 1 && count == t->column_count
          && (t->separator == ' ' || table_cell_count(row->text, t->separator) == 1);
    const bool has_cells = l->has_named_ends && !is_plain;
    if (has_cells && !table_row_fits(t, row->text)) {
        const struct file_error error = table_misfit(t, row, l->file->graph.reader->arena);
        return error.what != NULL
               && graph_refuse(l->file, row->number, error.hint, "this line %s", error.what);
    }
    for (unsigned i = 0; i < 2; i++)
        into[i] = has_cells ? table_cell(row->text, t->separator, l->ends[i])
                            : graph_word(row->text, l->ends[i]);
    l->has_weights |= !l->has_named_ends && count > 2;
    return l->has_named_ends || check_weight(l, row, count);
}

static bool read_edge(struct list *l, const struct table_line *row, label_visitor *visit)
{
    struct slice words[2];
    uint64_t ends[2];
    if (!take_ends(l, row, words))
        return false;
    for (unsigned i = 0; i < 2; i++)
        if (!read_label(l, row->number, l->ends[i], words[i], &ends[i])
            || !visit(l, row->number, ends[0], ends[i]))
            return false;
    l->pair_count++;
    return true;
}

/* A second line shows that the file is a matrix or a list of edges, perhaps with weights. */
static bool claim_line(const struct list *l, unsigned line, uint64_t node)
{
    struct label *label = &l->labels[place_of(l, node)];
    if (label->own_line != 0 && label->own_line != line)
        return graph_refuse(l->file, line,
                            "give each node one line, or write `edges(FILE)` or `matrix(FILE)`",
                            "line %u begins with the same node", label->own_line);
    label->own_line = line;
    return true;
}

static bool read_neighbours(struct list *l, const struct table_line *row, label_visitor *visit)
{
    struct graph_words words = {row->text, .has_list_marks = true};
    uint64_t node, neighbour;
    if (!read_label(l, row->number, 0, graph_take_word(&words), &node)
        || !visit(l, row->number, node, node) || !claim_line(l, row->number, node))
        return false;
    struct slice word;
    for (uint32_t column = 1; (word = graph_take_word(&words)).length > 0; column++)
        if (!read_label(l, row->number, column, word, &neighbour)
            || !visit(l, row->number, node, neighbour))
            return false;
    return true;
}

/* ---- A first line with the size -------------------------------------------------------------- */

/* Whether the line can be `NODES` or `NODES EDGES`. */
static bool has_counts(const struct list *l, const struct table_line *line, uint64_t counts[2])
{
    const uint32_t words = graph_word_count(line->text), below = table_lines_left(*line) - 1;
    if (below == 0 || !graph_read_whole(graph_word(line->text, 0), &counts[0]))
        return false;
    const bool has_edge_count = l->read_row == read_edge && words == 2
                                && graph_read_whole(graph_word(line->text, 1), &counts[1])
                                && counts[1] == below;
    return words == 1 || has_edge_count;
}

/* Whether the line, as an edge, adds the nodes that `cluster.nodes` has beyond the other lines. */
static bool completes_cluster(const struct list *l, const uint64_t counts[2])
{
    uint32_t added = is_known(l, counts[0]) ? 0 : 1;
    if (counts[1] != counts[0] && !is_known(l, counts[1]))
        added++;
    return counts[1] != 0 && added > 0 && l->label_count + added == l->file->expected_count;
}

/* The heading can also stand below the size. */
static bool take_heading(struct list *l, struct table_line *line)
{
    table_set_heading(&l->table, *line);
    table_advance(line);
    l->table.first_row = *line;
    if (l->read_row != read_edge)
        return graph_check_adjacency_heading(l->file, &l->table);
    l->has_named_ends = graph_select_ends(&l->table, l->ends);
    return l->has_named_ends
           || (graph_check_edges_heading(l->file, &l->table) && check_no_index(l, *line));
}

/* Collects the labels, and leaves *row on the first line with edges. A first line with counts
 * states the size if the other lines have that many nodes. */
static bool find_labels(struct list *l, struct table_line *row)
{
    uint64_t counts[2] = {0};
    const bool is_of_edges = l->read_row == read_edge;
    const bool may_be_size = has_counts(l, row, counts);
    if (is_of_edges && !l->has_named_ends && !may_be_size && !check_no_index(l, *row))
        return false;
    if (!may_be_size)
        return visit_rows(l, *row, add_label);
    struct table_line below = *row;
    l->file->may_quote |= counts[1] != 0;
    table_advance(&below);
    if (counts[1] == 0 && !is_row(below.text) && !take_heading(l, &below))
        return false;
    if (!visit_rows(l, below, add_label))
        return false;
    if (l->label_count != counts[0] && is_of_edges && counts[1] == 0)
        return graph_refuse(l->file, row->number, NULL,
                            "expected two nodes, or their number, which is %u", l->label_count);
    if (l->label_count != counts[0] || completes_cluster(l, counts))
        return visit_rows(l, *row, add_label);
    const bool may_be_edge = counts[1] != 0 && !l->have_prefix && counts[0] != counts[1]
                             && is_known(l, counts[0]) && is_known(l, counts[1]);
    if (may_be_edge)
        return graph_refuse(
            l->file, row->number,
            "if it is a heading, begin it with `#`; if it is an edge, swap its ends",
            "this may be an edge, or the numbers of nodes and edges");
    note_about_file(l->file->graph.reader, l->file->graph.at, l->file->path,
                    "took line %u for the size of the graph", row->number);
    *row = below;
    return true;
}

/* ---- The graph ------------------------------------------------------------------------------- */

static bool keep_labels(const struct list *l)
{
    const struct graph *g = &l->file->graph;
    const node_id last = l->label_count - 1;
    if (l->labels[0].number == 1 && l->labels[last].number == l->label_count)
        return true;
    const char **labels = arena_array(g->reader->arena, l->label_count, sizeof *labels);
    for (node_id id = 0; labels != NULL && id < l->label_count; id++)
        labels[id] = label_text(l, id);
    if (labels == NULL || g->reader->arena->failed)
        return false;
    l->file->labels = labels;
    note_about_file(g->reader, g->at, l->file->path,
                    "renumbered the nodes in numerical order, so `%s` is n1, and `%s` is n%u",
                    labels[0], labels[last], l->label_count);
    return true;
}

static const struct topology *read_list(struct list *l)
{
    struct graph_file *f = l->file;
    struct table_line row = l->table.first_row;
    graph_note_titles(f, &l->table);
    if (!table_has_line(&row)) {
        graph_refuse(f, 0,
                     "number the nodes; in networkx, call convert_node_labels_to_integers() first",
                     "has no line with an edge like `0 1` or `n1 n2`");
        return NULL;
    }
    if (!find_labels(l, &row))
        return NULL;
    f->graph.node_count = l->label_count;
    if (!visit_rows(l, row, add_edge))
        return NULL;
    node_id unreached;
    const struct topology *t = graph_finish(&f->graph, &unreached);
    if (unreached != NODE_NONE) {
        const char *first = label_text(l, 0), *other = label_text(l, unreached);
        if (first != NULL && other != NULL)
            graph_refuse(f, l->labels[unreached].line, NULL,
                         "the graph is not connected: no path leads from `%s` to `%s`", first,
                         other);
    }
    return t != NULL && keep_labels(l) ? t : NULL;
}

static void note_ignored(const struct list *l)
{
    const struct graph_file *f = l->file;
    const struct graph *g = &f->graph;
    if (l->has_weights)
        note_about_file(g->reader, g->at, f->path,
                        "ignored column 3 as a weight; if it has a neighbour, write "
                        "`adjacency(FILE)`, and if it has an end, " NAME_THE_ENDS);
    if (l->pair_count > g->edge_count)
        note_about_file(g->reader, g->at, f->path, "ignored %u of %u edges as loops or repetitions",
                        l->pair_count - g->edge_count, l->pair_count);
}

const struct topology *graph_read_edges(struct graph_file *f)
{
    struct list l = {f, text_table_of(f->text, &table_of_list), read_edge, .ends = {0, 1}};
    /* Such a heading shows that the file is of the right kind. */
    f->may_quote = graph_names_ends(&l.table);
    l.has_named_ends = graph_select_ends(&l.table, l.ends);
    if (!l.has_named_ends && !graph_check_edges_heading(f, &l.table))
        return NULL;
    const struct topology *t = read_list(&l);
    if (t != NULL)
        note_ignored(&l);
    return t;
}

const struct topology *graph_read_adjacency(struct graph_file *f)
{
    struct list l = {f, text_table_of(f->text, &table_of_list), .read_row = read_neighbours};
    return graph_check_adjacency_heading(f, &l.table) ? read_list(&l) : NULL;
}
