#include "scenarios/language/read/graph_heading.h"

#include "scenarios/language/samples/heading.h"

#define NAMES_BETWEEN_BLANKS_MAX 4u /* more words are a sentence */

static struct text_table named(const struct text_table *t)
{
    return table_has_line(&t->heading) ? *t : table_under_comment(t);
}

static struct slice first_word(struct slice name)
{
    return next_letters(&name);
}

/* ---- The ends of an edge --------------------------------------------------------------------- */

/* A name begins with the word: `To node`, but not `cost to node`. */
static bool find_ends(const struct text_table *t, uint32_t into[2])
{
    static const char *const sources[] = {"from", "source", "src", "u", NULL};
    static const char *const targets[] = {"to", "target", "dst", "dest", "destination", "v", NULL};
    bool found[2] = {false, false};
    struct slice names = t->heading.text;
    for (uint32_t column = 0; names.text != NULL; column++) {
        const struct slice word = first_word(table_take_cell(&names, t->separator));
        for (unsigned end = 0; end < 2; end++)
            if (!found[end] && is_any_word(word, end == 0 ? sources : targets)) {
                found[end] = true;
                into[end] = column;
            }
    }
    return found[0] && found[1];
}

bool graph_names_ends(const struct text_table *t)
{
    uint32_t ends[2];
    return find_ends(t, ends);
}

bool graph_names_index(struct slice name)
{
    static const char *const indexes[] = {"id", "index", "edge", "no", "no.", "nr", "nr.", NULL};
    return is_any_word(name, indexes);
}

/* `u -> v` and `edges from to` describe two columns, but `weight u v` names three. */
static bool is_phrase(const struct text_table *t, const uint32_t ends[2])
{
    const struct slice first = table_cell(t->heading.text, t->separator, 0);
    const bool begins_with_name
        = ends[0] == 0 || graph_names_index(first) || is_word(first, "weight");
    return t->separator == ' ' && (!begins_with_name || ends[1] != ends[0] + 1);
}

/* The index of a data frame has no name. */
static bool has_unnamed_index(const struct text_table *t)
{
    return t->column_count > 2 && table_cell(t->heading.text, t->separator, 0).length == 0
           && table_cell(t->first_row.text, t->separator, 0).length > 0;
}

bool graph_select_ends(struct text_table *t, uint32_t ends[2])
{
    const struct text_table under = named(t);
    uint32_t found[2];
    if (find_ends(&under, found)) {
        /* A comment can say anything, so it must fit exactly. */
        const bool fits = table_has_line(&t->heading)
                          || (under.column_count > 2 && table_row_fits(&under, t->first_row.text));
        if (!fits || is_phrase(&under, found))
            return false;
    } else if (has_unnamed_index(t)) {
        found[0] = 1;
        found[1] = 2;
    } else {
        return false;
    }
    *t = under;
    ends[0] = found[0];
    ends[1] = found[1];
    return true;
}

/* ---- Contradictions -------------------------------------------------------------------------- */

/* Blanks also separate the words of a title, and a comma can stand in one. */
static bool names_columns(const struct text_table *t)
{
    static const char *const nodes[] = {"node", "vertex", "id", "from", "source", "src", "u", NULL};
    if (t->separator != ' ' && !has(t->heading.text, ", "))
        return true;
    return t->column_count <= NAMES_BETWEEN_BLANKS_MAX
           && is_any_word(first_word(t->heading.text), nodes);
}

/* The first column from `first` on whose name has one of the words, from 1; or 0. */
static uint32_t column_with(const struct text_table *t, uint32_t first, const char *const *words)
{
    struct slice names = t->heading.text;
    for (uint32_t column = 0; names_columns(t) && column < t->column_count; column++)
        if (has_any_word(table_take_cell(&names, t->separator), words) && column >= first)
            return column + 1;
    return 0;
}

static const char *const neighbours[]
    = {"neighbours", "neighbors", "neighbour", "neighbor", "adjacent", NULL};

bool graph_check_edges_heading(const struct graph_file *f, const struct text_table *t)
{
    static const char *const lists[] = {"neighbours", "neighbors", "degree", NULL};
    const struct text_table under = named(t);
    const uint32_t neighbour = column_with(&under, 1, neighbours);
    const bool has_two_neighbours
        = neighbour == 2 && under.separator != ' '
          && is_any_word(first_word(table_cell(under.heading.text, under.separator, 2)),
                         neighbours);
    return (column_with(&under, 1, lists) == 0 && !has_two_neighbours)
           || graph_refuse(f, under.heading.number,
                           "write `adjacency(FILE)`, or name the two ends `from` and `to`",
                           "the heading names a node and its neighbours, not the ends of an edge");
}

bool graph_check_adjacency_heading(const struct graph_file *f, const struct text_table *t)
{
    static const char *const attributes[]
        = {"weight", "weights", "cost", "distance", "length", "latency", "degree", "count", NULL};
    struct text_table under = named(t), selected = *t;
    uint32_t ends[2];
    if (graph_select_ends(&selected, ends) && selected.column_count > 2)
        return graph_refuse(f, under.heading.number, "write `edges(FILE)`",
                            "the heading names the ends of edges, not a node and its neighbours");
    uint32_t column = column_with(&under, 1, attributes);
    if (column == 0 && under.separator != ' ' && column_with(&under, 1, neighbours) > 2)
        column = 2;
    return column == 0
           || graph_refuse(f, under.heading.number,
                           "remove that column; for two ends and a weight, write `edges(FILE)`",
                           "the heading says that column %u has no neighbours", column);
}
