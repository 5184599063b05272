/* Reads lists of edges and adjacency lists. In both, a row has a node and one or more neighbours,
 * and the labels become n1 to nN in numerical order. */
#include <inttypes.h>
#include <string.h>

#include "scenarios/language/read/graph_text.h"
#include "scenarios/language/samples/heading.h"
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
    uint32_t width;       /* the most columns of a row */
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

static bool add_label(struct list *l, unsigned line, uint64_t node, uint64_t label)
{
    const struct graph *g = &l->file->graph;
    (void) node;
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

static bool add_edge(struct list *l, unsigned line, uint64_t node, uint64_t label)
{
    (void) line;
    return graph_add_edge(&l->file->graph, place_of(l, node), place_of(l, label));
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

static bool is_one_of(struct slice word, const char *const *words)
{
    while (*words != NULL && !is_word(word, *words))
        words++;
    return *words != NULL;
}

static bool names_index(struct slice name)
{
    static const char *const indexes[] = {"id", "index", "edge", "no", "no.", "nr", "nr.", NULL};
    return is_one_of(name, indexes);
}

/* A name begins with the word: `To node`, but not `cost to node`. SNAP writes `FromNodeId`. */
static bool find_ends(struct slice names, char separator, uint32_t into[2])
{
    static const char *const sources[] = {"from", "source", "src", "u", "fromnodeid", NULL};
    static const char *const targets[]
        = {"to", "target", "dst", "dest", "destination", "v", "tonodeid", NULL};
    bool found[2] = {false, false};
    for (uint32_t column = 0; names.text != NULL; column++) {
        struct slice name = table_take_cell(&names, separator);
        const struct slice word = next_letters(&name);
        for (unsigned end = 0; end < 2; end++)
            if (!found[end] && is_one_of(word, end == 0 ? sources : targets)) {
                found[end] = true;
                into[end] = column;
            }
    }
    return found[0] && found[1] && into[0] != into[1];
}

static bool names_columns(struct slice line, char separator)
{
    uint32_t ends[2];
    return find_ends(line, separator, ends);
}

static const struct table_kind table_of_list = {graph_content, is_row, names_columns};

/* `u -> v` and `edges from to` describe two columns, but `weight u v` names three. */
static bool is_phrase(struct slice names, const uint32_t ends[2])
{
    const struct slice first = graph_word(names, 0);
    const bool begins_with_name = ends[0] == 0 || names_index(first) || is_word(first, "weight");
    return !begins_with_name || ends[1] != ends[0] + 1;
}

/* A comment such as `# source target weight` serves as a heading, but only if it fits exactly. So
 * does a heading between blanks, because a title has blanks, too. */
static bool select_ends(struct list *l)
{
    const struct text_table *t = &l->table;
    const bool is_comment = !table_has_line(&t->heading);
    const struct slice names = is_comment ? t->first_row.comment : t->heading.text;
    const uint32_t count = table_cell_count(names, t->separator);
    const uint32_t row_count = table_cell_count(t->first_row.text, t->separator);
    const bool fits = is_comment || t->separator == ' ' ? count == row_count : count >= row_count;
    if (!fits || count < 3)
        return false;
    if (find_ends(names, t->separator, l->ends))
        return t->separator != ' ' || !is_phrase(names, l->ends);
    /* The index of a data frame has no name. */
    l->ends[0] = 1;
    l->ends[1] = 2;
    return !is_comment && table_cell(names, t->separator, 0).length == 0
           && table_cell(t->first_row.text, t->separator, 0).length > 0;
}

/* Three columns, of which the first counts the rows. */
struct numbered_rows {
    uint32_t count; /* 0 if the rows have another form */
    uint64_t last;
    uint64_t largest; /* of the other columns; UINT64_MAX if one has no label */
};

static struct numbered_rows numbered_rows_of(struct table_line row)
{
    struct numbered_rows rows = {0};
    for (; table_has_line(&row); table_advance(&row), rows.count++) {
        uint64_t number;
        if (graph_word_count(row.text) != 3 || !graph_read_whole(graph_word(row.text, 0), &number)
            || (rows.count > 0 && number != rows.last + 1))
            return (struct numbered_rows){0};
        rows.last = number;
        for (uint32_t column = 1; column < 3; column++) {
            if (!is_label(graph_word(row.text, column), &number))
                number = UINT64_MAX;
            rows.largest = number > rows.largest ? number : rows.largest;
        }
    }
    return rows;
}

/* An index would pass for the first ends, and the second ends for weights. A ring with weights has
 * the same rows, so more must speak for an index: the line above lacks that column or calls it one,
 * or the rows outnumber the other labels and `cluster.nodes` does not confirm that many nodes. */
static bool check_no_index(const struct list *l, struct table_line row)
{
    struct table_line above = l->table.heading;
    if (graph_word_count(row.text) == 2) { /* `,0,1` */
        above = row;
        table_advance(&row);
    }
    const struct numbered_rows rows = numbered_rows_of(row);
    const uint32_t count = graph_word_count(above.text), expected = l->file->expected_count;
    const bool has_index = count == 3 && names_index(graph_word(above.text, 0));
    const bool is_confirmed = expected == rows.count || expected == rows.count + 1;
    const bool outnumbers = count == 0 && rows.last > rows.largest && !is_confirmed;
    if (rows.count < 2 || l->file->graph.reader->is_stored
        || !(count == 2 || has_index || outnumbers))
        return true;
    return graph_refuse(l->file, count > 0 ? above.number : row.number,
                        "write the heading `no,from,to` if it does, or else `from,to,weight`",
                        "the first column seems to number the edges");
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

static bool read_edge(struct list *l, const struct table_line *row, label_visitor *visit)
{
    const char separator = l->table.separator;
    /* A row with another separator than the others has no columns that a heading could name. */
    const uint32_t cells = table_cell_count(row->text, separator);
    const bool is_named = l->has_named_ends && (cells > 1 || l->ends[0] + l->ends[1] > 1);
    const uint32_t count = is_named ? cells : graph_word_count(row->text);
    if (!is_named && !check_weight(l, row, count))
        return false;
    uint64_t ends[2];
    for (unsigned i = 0; i < 2; i++) {
        const uint32_t column = is_named ? l->ends[i] : i;
        const struct slice word
            = is_named ? table_cell(row->text, separator, column) : graph_word(row->text, i);
        if (!read_label(l, row->number, column, word, &ends[i])
            || !visit(l, row->number, ends[0], ends[i]))
            return false;
    }
    l->pair_count++;
    if (count > l->width)
        l->width = count;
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
    l->table.heading = *line;
    table_advance(line);
    l->table.first_row = *line;
    if (l->read_row != read_edge)
        return true;
    l->has_named_ends = select_ends(l);
    return l->has_named_ends || check_no_index(l, *line);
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
    if (l->has_named_ends && l->width > 2)
        note_about_file(g->reader, g->at, f->path,
                        "took columns %u and %u for the ends of the edges, and ignored the others",
                        l->ends[0] + 1, l->ends[1] + 1);
    else if (l->width > 2)
        note_about_file(g->reader, g->at, f->path,
                        "ignored column 3 as a weight; if it has a neighbour, write "
                        "`adjacency(FILE)`, and if it has an end, " NAME_THE_ENDS);
    if (l->pair_count > g->edge_count)
        note_about_file(g->reader, g->at, f->path, "ignored %u of %u edges as loops or repetitions",
                        l->pair_count - g->edge_count, l->pair_count);
}

const struct topology *graph_read_edges(struct graph_file *f)
{
    struct list l = {f, text_table_of(f->text, &table_of_list), .read_row = read_edge};
    uint32_t ends[2];
    l.has_named_ends = select_ends(&l);
    /* Such a heading shows that the file is of the right kind. */
    f->may_quote = find_ends(l.table.heading.text, l.table.separator, ends);
    const struct topology *t = read_list(&l);
    if (t != NULL)
        note_ignored(&l);
    return t;
}

const struct topology *graph_read_adjacency(struct graph_file *f)
{
    struct list l = {f, text_table_of(f->text, &table_of_list), .read_row = read_neighbours};
    return read_list(&l);
}
