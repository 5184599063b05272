#include "scenarios/language/read/graph_text.h"

#include <stdarg.h>
#include <string.h>

#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/decimal.h"

#define QUOTE_MAX 40u

/* ---- Words ----------------------------------------------------------------------------------- */

static bool is_separator(char c)
{
    return c != '\0' && strchr(" \t,;|\"", c) != NULL;
}

/* The heading `Edge #,From,To` has no comment, and neither has the row `0: {1, 4}`. */
static bool begins_comment(struct slice rest)
{
    const bool ends_name = slice_begins(rest, "#,") || slice_begins(rest, "#;");
    const bool has_hash = slice_begins(rest, "#") && !ends_name && !begins_with_error_value(rest);
    const bool has_attributes = slice_begins(rest, "{") && !begins_with_digit(behind(rest, 1));
    return has_hash || has_attributes;
}

struct slice graph_content(struct slice line)
{
    size_t length = 0;
    while (length < line.length && !begins_comment(behind(line, length)))
        length++;
    const struct slice content = {line.text, length};
    return graph_word(content, 0).length > 0 ? content : behind(content, content.length);
}

struct graph_words graph_words_of(struct slice line)
{
    line = trimmed(line.text, line.length);
    while (line.length > 0 && is_separator(line.text[line.length - 1]))
        line.length--;
    return (struct graph_words){line, .has_decimal_commas = has(line, ";") || has(line, "\t")};
}

/* The bytes of the separator that stands at this place; 0 if there is none. */
static size_t separator_at(const struct graph_words *words, size_t at)
{
    static const char *const list_marks[] = {":", "[", "]", "{", "}", "->", "→"};
    const struct slice rest = behind(words->rest, at);
    for (size_t i = 0; words->has_list_marks && i < sizeof list_marks / sizeof *list_marks; i++)
        if (slice_begins(rest, list_marks[i]))
            return strlen(list_marks[i]);
    const bool is_decimal_comma = words->has_decimal_commas && rest.text[0] == ',' && at > 0
                                  && is_digit(rest.text[-1]) && begins_with_digit(behind(rest, 1));
    return is_separator(rest.text[0]) && !is_decimal_comma ? 1 : 0;
}

struct slice graph_take_word(struct graph_words *words)
{
    while (words->rest.length > 0 && separator_at(words, 0) > 0)
        words->rest = behind(words->rest, separator_at(words, 0));
    size_t length = 0;
    while (length < words->rest.length && separator_at(words, length) == 0)
        length++;
    const struct slice word = {words->rest.text, length};
    words->rest = behind(words->rest, length);
    return word;
}

struct slice graph_word(struct slice line, uint32_t index)
{
    struct graph_words words = graph_words_of(line);
    for (uint32_t i = 0; i < index; i++)
        (void) graph_take_word(&words);
    return graph_take_word(&words);
}

uint32_t graph_word_count(struct slice line)
{
    uint32_t count = 0;
    for (struct graph_words words = graph_words_of(line); graph_take_word(&words).length > 0;)
        count++;
    return count;
}

/* ---- Numbers --------------------------------------------------------------------------------- */

static bool read_number(struct slice word, struct decimal *into)
{
    const char *why;
    size_t used;
    return read_decimal(word.text, word.length, true, into, &used, &why) && used == word.length;
}

bool graph_read_whole(struct slice word, uint64_t *into)
{
    struct decimal number;
    if (!begins_with_digit(word) || has(word, "_") || !read_number(word, &number))
        return false;
    /* `1.000` and `1,000` can group thousands. */
    const bool has_three_places = word.length > 4 && strchr(".,", word.text[word.length - 4]);
    *into = number.whole;
    return number.fraction == 0 && !number.is_cut && !has_three_places;
}

bool graph_read_weight(struct slice word, bool *is_positive)
{
    struct decimal number;
    if (!read_number(word, &number))
        return false;
    *is_positive = !number.negative && (number.whole > 0 || number.fraction > 0 || number.is_cut);
    return true;
}

/* ---- Messages -------------------------------------------------------------------------------- */

#define WITH_NETWORKX(graph)                                                                       \
    "convert it with networkx, and write `edges(graph.txt)`: python3 -c \"import sys, networkx "   \
    "as nx; nx.write_edgelist(" graph ", 'graph.txt', data=False)\" FILE"
#define FROM_GRAPHML                                                                               \
    WITH_NETWORKX("nx.convert_node_labels_to_integers(nx.read_graphml(sys.argv[1]), 1)")
/* networkx refuses parallel edges unless the file declares a multigraph. */
#define FROM_GML                                                                                   \
    WITH_NETWORKX("nx.parse_gml(open(sys.argv[1]).read().replace('[', '[ multigraph 1 ', 1), "     \
                  "label='id')")
/* networkx would drop the edges of subgraphs. BEG_G starts a second pass, after the numbering. */
#define FROM_DOT                                                                                   \
    "convert it with Graphviz, and write `edges(graph.txt)`: gvpr 'BEGIN{int id[node_t]; int n} "  \
    "N{id[$] = ++n} BEG_G{} E{print(id[tail], \" \", id[head])}' FILE >graph.txt"

struct other_format {
    const char *name;
    const char *marks[2]; /* a file in this format has both */
    char last_character;
    const char *conversion;
};

static const struct other_format other_formats[] = {
    {"GraphML", {"<graphml", "<node"}, '>', FROM_GRAPHML},
    {"GML", {"graph", "source "}, ']', FROM_GML},
    {"DOT", {"graph", "--"}, '}', FROM_DOT},
    {"DOT", {"digraph", "->"}, '}', FROM_DOT},
};

/* A list can end with a bracket, too, but in a row, and its comments can have any words. */
static bool is_in_format(struct slice text, const struct other_format *format)
{
    text = trimmed(text.text, text.length);
    if (text.length == 0 || text.text[text.length - 1] != format->last_character)
        return false;
    size_t start = text.length;
    while (start > 0 && text.text[start - 1] != '\n' && text.text[start - 1] != '\r')
        start--;
    const struct slice last_line = behind(text, start);
    const bool is_row = begins_with_digit(last_line) || slice_begins(last_line, "n");
    return !is_row && has(text, format->marks[0]) && has(text, format->marks[1]);
}

bool graph_check_format(const struct graph_file *f)
{
    for (size_t i = 0; i < sizeof other_formats / sizeof *other_formats; i++)
        if (is_in_format(f->text, &other_formats[i]))
            return graph_refuse(f, 0, other_formats[i].conversion,
                                "is in the format %s, which Conclave does not read",
                                other_formats[i].name);
    return true;
}

bool graph_refuse(const struct graph_file *f, unsigned line, const char *hint, const char *format,
                  ...)
{
    struct reader *r = f->graph.reader;
    const struct yaml *at = f->graph.at;
    va_list arguments;
    va_start(arguments, format);
    const char *what = arena_format_list(r->arena, format, arguments);
    va_end(arguments);
    if (what != NULL && line == 0)
        complain(r, at, hint, "%.200s %s", f->path, what);
    else if (what != NULL)
        complain(r, at, hint, "%.200s, line %u: %s", f->path, line, what);
    return false;
}

bool graph_refuse_word(const struct graph_file *f, unsigned line, uint32_t column,
                       struct slice word, const char *expected)
{
    if (word.length == 0)
        return graph_refuse(f, line, NULL, "expected %s in column %u, which is empty", expected,
                            column + 1);
    if (!f->may_quote)
        return graph_refuse(f, line, "correct it; if this line is a title, begin it with `#`",
                            "expected %s in column %u", expected, column + 1);
    return graph_refuse(f, line, NULL, "expected %s in column %u, found `%.*s`", expected,
                        column + 1, (int) (word.length < QUOTE_MAX ? word.length : QUOTE_MAX),
                        word.text);
}

void graph_note_titles(const struct graph_file *f, const struct text_table *t)
{
    if (t->title_count > 0)
        note_about_file(f->graph.reader, f->graph.at, f->path,
                        "took the %u lines of text above line %u for a title and a heading",
                        t->title_count + 1, t->first_row.number);
}
