/* What the readers of a graph's lists and of its matrix share: words, numbers and messages. */
#ifndef CONCLAVE_LANGUAGE_GRAPH_TEXT_H
#define CONCLAVE_LANGUAGE_GRAPH_TEXT_H

#include "scenarios/language/read/graph_file.h"
#include "scenarios/language/samples/table.h"

/* Cuts off a comment at the end of the line, and the attributes that networkx writes in braces. */
struct slice graph_content(struct slice line);

/* The words of a line. People mix separators when they type a graph, so any of them ends a word. */
struct graph_words {
    struct slice rest;
    bool has_decimal_commas; /* the line has semicolons or tabs */
    bool has_list_marks;     /* these also separate: `1: [2, 3]` and `1 -> 2` */
};
struct graph_words graph_words_of(struct slice line);
/* The word is empty if there is none left. */
struct slice graph_take_word(struct graph_words *words);
struct slice graph_word(struct slice line, uint32_t index);
uint32_t graph_word_count(struct slice line);

/* `7`, or `7.0` from a data frame. */
bool graph_read_whole(struct slice word, uint64_t *into);
bool graph_read_weight(struct slice word, bool *is_positive);

/* These add a diagnostic about the line, and return false. Line 0 is the whole file, and `hint`
 * can be NULL. */
bool graph_refuse(const struct graph_file *f, unsigned line, const char *hint, const char *format,
                  ...) __attribute__((format(printf, 4, 5)));
bool graph_refuse_word(const struct graph_file *f, unsigned line, uint32_t column,
                       struct slice word, const char *expected);

/* Says in a note which lines above the rows were skipped, if there was more than a heading. */
void graph_note_titles(const struct graph_file *f, const struct text_table *t);

#endif
