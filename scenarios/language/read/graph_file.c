#include "scenarios/language/read/graph_file.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/samples/lines.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/decimal.h"

#define LABEL_DIGITS_MAX 18u
#define QUOTE_MAX 40u

/* ---- Lines and words ------------------------------------------------------------------------- */

/* A place in the file. A copy of it reads ahead. */
struct cursor {
    struct graph *graph;
    const char *path;
    const char *next, *end;
    struct slice line; /* without its comment; empty at the end of the file */
    unsigned line_number;
    bool has_decimal_commas; /* semicolons or tabs separate the words of this line */
    /* A file of the wrong kind can hold secrets. So messages quote nothing before a right line. */
    bool may_quote;
};

static bool is_separator(char c)
{
    return c == ' ' || c == '\t' || c == ',' || c == ';' || c == '"';
}

static bool is_decimal_comma(const struct cursor *c, struct slice text, size_t at)
{
    const bool is_inside = at > 0 && at + 1 < text.length;
    return c->has_decimal_commas && text.text[at] == ',' && is_inside && is_digit(text.text[at - 1])
           && is_digit(text.text[at + 1]);
}

/* Takes the next word from the start of `rest`. It is empty if there is none. */
static struct slice take_word(const struct cursor *c, struct slice *rest)
{
    while (rest->length > 0 && is_separator(rest->text[0]))
        *rest = behind(*rest, 1);
    size_t length = 0;
    while (length < rest->length
           && (!is_separator(rest->text[length]) || is_decimal_comma(c, *rest, length)))
        length++;
    const struct slice word = {rest->text, length};
    *rest = behind(*rest, length);
    return word;
}

static struct slice word_at(const struct cursor *c, unsigned index)
{
    struct slice rest = c->line, word = take_word(c, &rest);
    for (unsigned i = 0; i < index; i++)
        word = take_word(c, &rest);
    return word;
}

static uint32_t word_count(const struct cursor *c)
{
    uint32_t count = 0;
    for (struct slice rest = c->line; take_word(c, &rest).length > 0;)
        count++;
    return count;
}

/* networkx writes the attributes of an edge in braces. */
static struct slice without_comment(struct slice line)
{
    size_t length = 0;
    while (length < line.length && line.text[length] != '#' && line.text[length] != '{')
        length++;
    while (length > 0 && is_separator(line.text[length - 1]))
        length--;
    return (struct slice){line.text, length};
}

static bool has_line(const struct cursor *c)
{
    return c->line.length > 0;
}

/* Goes to the next line that has words. */
static void advance(struct cursor *c)
{
    c->line.length = 0;
    while (!has_line(c) && c->next < c->end) {
        c->line = without_comment(next_line(&c->next, c->end));
        c->line_number++;
    }
    c->has_decimal_commas = has(c->line, ";") || has(c->line, "\t");
}

/* The present line and those after it. */
static uint32_t lines_left(struct cursor c)
{
    uint32_t count = 0;
    for (; has_line(&c); advance(&c))
        count++;
    return count;
}

static bool open_text(struct cursor *c, struct graph *g, const char *path, struct slice text)
{
    text = plain_text(g->reader->arena, text);
    if (text.text == NULL)
        return false;
    *c = (struct cursor){g, path, text.text, text.text + text.length, .line = {text.text, 0}};
    advance(c);
    return true;
}

/* ---- Mistakes -------------------------------------------------------------------------------- */

/* Adds a diagnostic about the present line, and returns false. */
__attribute__((format(printf, 3, 4))) static bool refuse(const struct cursor *c, const char *hint,
                                                         const char *format, ...)
{
    struct reader *r = c->graph->reader;
    va_list arguments;
    va_start(arguments, format);
    const char *what = arena_format_list(r->arena, format, arguments);
    va_end(arguments);
    if (what != NULL)
        complain(r, c->graph->at, hint, "%.200s, line %u: %s", c->path, c->line_number, what);
    return false;
}

static bool refuse_word(const struct cursor *c, unsigned index, const char *expected)
{
    const struct slice word = word_at(c, index);
    if (!c->may_quote)
        return refuse(c, "if this line is a heading, begin it with `#`", "expected %s in column %u",
                      expected, index + 1);
    return refuse(c, NULL, "expected %s in column %u, found `%.*s`", expected, index + 1,
                  (int) (word.length < QUOTE_MAX ? word.length : QUOTE_MAX), word.text);
}

/* ---- Numbers --------------------------------------------------------------------------------- */

static bool read_whole(struct slice word, uint64_t *into)
{
    *into = 0;
    if (word.length == 0 || word.length > LABEL_DIGITS_MAX)
        return false;
    for (size_t i = 0; i < word.length; i++) {
        if (!is_digit(word.text[i]))
            return false;
        *into = 10 * *into + (uint64_t) (word.text[i] - '0');
    }
    return true;
}

static bool has_prefix(struct slice label)
{
    return slice_begins(label, "n") || slice_begins(label, "N");
}

/* `7` or `n7` */
static bool read_label(struct slice word, uint64_t *into)
{
    return read_whole(has_prefix(word) ? behind(word, 1) : word, into);
}

static bool read_weight(struct slice word, bool *is_positive)
{
    struct decimal number;
    const char *why;
    size_t used;
    if (!read_decimal(word.text, word.length, true, &number, &used, &why) || used != word.length)
        return false;
    *is_positive = !number.negative && (number.whole > 0 || number.fraction > 0 || number.is_cut);
    return true;
}

/* Whether the line has nothing but the number of nodes. */
static bool is_size(const struct cursor *c)
{
    uint64_t size;
    return word_count(c) == 1 && read_whole(word_at(c, 0), &size) && size == c->graph->node_count;
}

/* ---- Lists of edges -------------------------------------------------------------------------- */

struct label {
    uint64_t number;
    unsigned line_number; /* where it first appears */
};

/* The labels of a file in ascending order. The first one is n1. */
struct labels {
    struct label *all; /* with room for the cluster's nodes */
    uint32_t count;
    bool have_prefix;
};

/* The index of the label, or where it belongs. */
static uint32_t place_of(const struct labels *labels, uint64_t number)
{
    uint32_t low = 0, high = labels->count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (labels->all[middle].number < number)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static bool is_known(const struct labels *labels, uint64_t number)
{
    const uint32_t place = place_of(labels, number);
    return place < labels->count && labels->all[place].number == number;
}

static bool read_ends(const struct cursor *c, uint64_t ends[2])
{
    const uint32_t count = word_count(c);
    bool is_positive;
    if (count < 2 || count > 3)
        return refuse(c, count > 3 ? "for an adjacency matrix, write `matrix(FILE)`" : NULL,
                      "expected two nodes and optionally a weight, found %u column%s", count,
                      count == 1 ? "" : "s");
    for (unsigned i = 0; i < 2; i++)
        if (!read_label(word_at(c, i), &ends[i]))
            return refuse_word(c, i, "a node like 7 or n7");
    return count == 2 || read_weight(word_at(c, 2), &is_positive) || refuse_word(c, 2, "a weight");
}

static bool add_label(const struct cursor *c, struct labels *labels, unsigned column,
                      uint64_t number)
{
    /* The heading `n1,n2` above plain numbers must not become an edge. */
    const bool is_prefixed = has_prefix(word_at(c, column));
    if (labels->count > 0 && is_prefixed != labels->have_prefix)
        return refuse(c, "use one form; if the first line is a heading, begin it with `#`",
                      "the file mixes nodes like 7 and nodes like n7");
    labels->have_prefix = is_prefixed;
    if (is_known(labels, number))
        return true;
    if (labels->count == c->graph->node_count)
        return refuse(c, NULL, "with `%s%llu`, the graph has more than the %u of `cluster.nodes`",
                      is_prefixed ? "n" : "", (unsigned long long) number, labels->count);
    const uint32_t place = place_of(labels, number);
    struct label *at = &labels->all[place];
    memmove(at + 1, at, (labels->count++ - place) * sizeof *at);
    *at = (struct label){number, c->line_number};
    return true;
}

static bool collect_labels(struct cursor c, struct labels *labels)
{
    for (; has_line(&c); advance(&c)) {
        uint64_t ends[2] = {0};
        if (!read_ends(&c, ends) || !add_label(&c, labels, 0, ends[0])
            || !add_label(&c, labels, 1, ends[1]))
            return false;
        c.may_quote = true;
    }
    return true;
}

static bool is_word_of_letters(struct slice word)
{
    for (size_t i = 0; i < word.length; i++)
        if (!is_letter(word.text[i]))
            return false;
    return word.length > 1;
}

/* `Node 1,Node 2` is a heading. Lines like `O 1` and `1-2` are mistyped edges. */
static bool is_heading_of_edges(const struct cursor *c)
{
    uint64_t number;
    const struct slice first = word_at(c, 0);
    if (is_size(c) || is_word_of_letters(first))
        return true;
    const bool begins_with_digit = first.length > 0 && is_digit(first.text[0]);
    return !begins_with_digit && !read_label(first, &number) && !read_label(word_at(c, 1), &number);
}

/* Whether the line has the numbers of the nodes and of the lines that follow. */
static bool has_counts(const struct cursor *c, uint64_t counts[2])
{
    return word_count(c) == 2 && read_whole(word_at(c, 0), &counts[0])
           && read_whole(word_at(c, 1), &counts[1]) && counts[0] == c->graph->node_count
           && counts[1] == lines_left(*c) - 1;
}

/* Collects the labels, and leaves the cursor on the first edge. A first line `NODES EDGES` is a
 * heading if the other lines have all nodes. But it may also be an edge between two of them. */
static bool find_labels(struct cursor *c, struct labels *labels)
{
    uint64_t counts[2];
    if (!has_counts(c, counts))
        return collect_labels(*c, labels);
    struct cursor below = *c;
    advance(&below);
    if (!collect_labels(below, labels))
        return false;
    if (labels->count < c->graph->node_count)
        return collect_labels(*c, labels);
    const bool may_be_edge = !labels->have_prefix && counts[0] != counts[1]
                             && is_known(labels, counts[0]) && is_known(labels, counts[1]);
    if (may_be_edge)
        return refuse(c, "if it is a heading, begin it with `#`; if it is an edge, swap its ends",
                      "this may be an edge, or the numbers of nodes and edges");
    *c = below;
    return true;
}

/* Whether these lines have three columns, of which the first counts them. */
static bool has_numbered_rows(struct cursor c)
{
    uint64_t first = 0, number = 0, count = 0;
    for (; has_line(&c); advance(&c), count++) {
        if (word_count(&c) != 3 || !read_whole(word_at(&c, 0), &number))
            return false;
        first = count == 0 ? number : first;
        if (number != first + count)
            return false;
    }
    return count > 1;
}

/* The index of a data frame would pass for the first ends, and the second ends for weights. A ring
 * with weights has the same rows, so the heading decides: it lacks that column, or names it so. */
static bool check_no_index(struct cursor c)
{
    struct cursor heading = {.line = {"", 0}};
    for (; has_line(&c) && (is_heading_of_edges(&c) || word_count(&c) == 2); advance(&c))
        heading = c;
    uint64_t counts[2];
    const bool lacks_name = word_count(&heading) == 2 && !has_counts(&heading, counts);
    const struct slice name = word_at(&heading, 0);
    const bool is_index = is_word(name, "id") || is_word(name, "index") || is_word(name, "edge");
    const bool names_index = word_count(&heading) == 3 && is_index;
    if (!(lacks_name || names_index) || !has_numbered_rows(c))
        return true;
    return refuse(&heading, "remove that column; if this line is a title, begin it with `#`",
                  "the first column seems to number the edges");
}

static const struct topology *connect_labels(struct cursor c, const struct labels *labels)
{
    for (; has_line(&c); advance(&c)) {
        uint64_t ends[2] = {0};
        if (!read_ends(&c, ends)
            || !graph_add_edge(c.graph, place_of(labels, ends[0]), place_of(labels, ends[1])))
            return NULL;
    }
    node_id unreached;
    const struct topology *t = graph_finish(c.graph, &unreached);
    if (unreached != NODE_NONE) {
        const char *prefix = labels->have_prefix ? "n" : "";
        c.line_number = labels->all[unreached].line_number;
        refuse(&c, NULL, "the graph is not connected: no path leads from `%s%llu` to `%s%llu`",
               prefix, (unsigned long long) labels->all[0].number, prefix,
               (unsigned long long) labels->all[unreached].number);
    }
    return t;
}

const struct topology *graph_read_edges(struct graph *g, const char *path, struct slice text)
{
    struct cursor c;
    struct labels labels
        = {.all = arena_array(g->reader->arena, g->node_count, sizeof *labels.all)};
    if (labels.all == NULL || !open_text(&c, g, path, text) || !check_no_index(c))
        return NULL;
    while (has_line(&c) && is_heading_of_edges(&c))
        advance(&c);
    if (!find_labels(&c, &labels))
        return NULL;
    if (labels.count == g->node_count)
        return connect_labels(c, &labels);
    if (labels.count == 0)
        complain(g->reader, g->at, "in networkx, call convert_node_labels_to_integers() first",
                 "%.200s has no line with an edge like `0 1` or `n1 n2`", path);
    else
        complain(g->reader, g->at, NULL, "%.200s has %u nodes, but `cluster.nodes` is %u", path,
                 labels.count, g->node_count);
    return NULL;
}

/* ---- Adjacency matrices ---------------------------------------------------------------------- */

/* A title has fewer numbers than other words; a mistyped row has more. */
static bool is_heading_of_matrix(const struct cursor *c)
{
    uint32_t numbers = 0;
    bool is_positive;
    struct slice rest = c->line;
    for (struct slice word; (word = take_word(c, &rest)).length > 0;)
        numbers += read_weight(word, &is_positive);
    return 2 * numbers <= word_count(c) && !read_weight(word_at(c, 0), &is_positive);
}

static bool has_all_columns(const struct cursor *c)
{
    const uint32_t count = word_count(c), size = c->graph->node_count;
    uint64_t stated;
    if (count == size)
        return true;
    if (count == 1 && !c->may_quote && read_whole(word_at(c, 0), &stated))
        return refuse(c, NULL, "the graph has %llu nodes, but `cluster.nodes` is %u",
                      (unsigned long long) stated, size);
    return refuse(c, count == size + 1 ? "rows must have no labels" : NULL,
                  "this row has %u column%s, but `cluster.nodes` is %u", count,
                  count == 1 ? "" : "s", size);
}

/* Equal identifiers are refused: they would hide a matrix with a row too many. */
static bool read_identifiers(const struct cursor *c, int32_t *into)
{
    const uint32_t count = c->graph->node_count;
    int32_t *all = arena_array(c->graph->reader->arena, count, sizeof *all);
    if (all == NULL)
        return false;
    struct slice rest = c->line;
    for (node_id id = 0; id < count; id++) {
        uint64_t number;
        if (!read_whole(take_word(c, &rest), &number) || number > INT32_MAX)
            return refuse_word(c, id, "an identifier from 0 to 2147483647");
        all[id] = (int32_t) number;
        for (node_id other = 0; other < id; other++)
            if (all[other] == all[id])
                return refuse(c, "a line before the rows of the matrix has the identifiers",
                              "n%u and n%u have the same identifier, %d", other + 1, id + 1,
                              all[id]);
    }
    if (into != NULL)
        memcpy(into, all, count * sizeof *all);
    return true;
}

static bool read_row(const struct cursor *c, node_id row)
{
    struct slice rest = c->line;
    for (node_id column = 0; column < c->graph->node_count; column++) {
        bool is_edge;
        if (!read_weight(take_word(c, &rest), &is_edge))
            return refuse_word(c, column, "a number");
        if (column < row && is_edge != graph_has_edge(c->graph, row, column))
            return refuse(c, "each edge has both directions",
                          "the matrix is not symmetric: row %u has %s edge in column %u, unlike "
                          "row %u in column %u",
                          row + 1, is_edge ? "an" : "no", column + 1, column + 1, row + 1);
        if (is_edge && !graph_add_edge(c->graph, row, column))
            return false;
    }
    return true;
}

/* Checks that there is a row for each node, and at most one line more. */
static bool has_shape_of_matrix(struct cursor c)
{
    const uint32_t size = c.graph->node_count;
    uint32_t count = 0;
    for (; has_line(&c); advance(&c)) {
        if (!has_all_columns(&c))
            return false;
        if (++count > size + 1)
            return refuse(&c, NULL, "the matrix has more rows than its %u columns", size);
        c.may_quote = true;
    }
    if (count < size)
        complain(c.graph->reader, c.graph->at, NULL,
                 "%.200s has %u row%s of numbers, but `cluster.nodes` is %u", c.path, count,
                 count == 1 ? "" : "s", size);
    return count >= size;
}

static const struct topology *connect_rows(struct cursor first)
{
    struct cursor c = first;
    for (node_id row = 0; has_line(&c); row++, advance(&c)) {
        if (!read_row(&c, row))
            return NULL;
        c.may_quote = true;
    }
    node_id unreached;
    const struct topology *t = graph_finish(c.graph, &unreached);
    if (unreached != NODE_NONE) {
        for (node_id row = 0; row < unreached; row++)
            advance(&first);
        refuse(&first, NULL, "the graph is not connected: no path leads from n1 to n%u",
               unreached + 1);
    }
    return t;
}

const struct topology *graph_read_matrix(struct graph *g, const char *path, struct slice text,
                                         int32_t *identifiers)
{
    struct cursor c;
    if (!open_text(&c, g, path, text))
        return NULL;
    while (has_line(&c) && is_heading_of_matrix(&c))
        advance(&c);
    if (is_size(&c) && lines_left(c) > 1)
        advance(&c);
    if (!has_shape_of_matrix(c))
        return NULL;
    if (lines_left(c) > g->node_count) {
        if (!read_identifiers(&c, identifiers))
            return NULL;
        advance(&c);
    }
    return connect_rows(c);
}
