/* The text of a condition while condition.c parses it: its words, its signs and its errors. */
#ifndef CONCLAVE_LANGUAGE_CONDITION_TEXT_H
#define CONCLAVE_LANGUAGE_CONDITION_TEXT_H

#include "scenarios/language/read/reader.h"

#define CONDITION_WORD_MAX 128u

struct condition_text {
    struct reader *reader;
    const struct yaml *value;
    const struct scenario_step *step; /* NULL: the text is the `when` of a fault */
    size_t at;                        /* the next byte */
    unsigned parts, depth;
    bool is_negated; /* by the `not`s around this place */
    bool failed;     /* then nothing more is taken */
    char word[CONDITION_WORD_MAX];
};

/* Skips blanks, and returns the letters, digits and underscores that follow, without taking them.
 * The result is valid until the next call. */
const char *condition_word(struct condition_text *t);
/* As in `expect`, capitals do not matter in the words of the language. */
bool condition_same_word(const char *a, const char *b);
/* Take the word or the sign if it comes next. */
bool condition_take_word(struct condition_text *t, const char *word);
bool condition_take_sign(struct condition_text *t, const char *sign);

/* The value, but with the column of the first word from the byte `at` on. */
struct yaml condition_place(const struct condition_text *t, size_t at);
/* Reports only the first error, because the others may follow from it. */
void condition_fail(struct condition_text *t, size_t at, const char *suggestion, const char *format,
                    ...) __attribute__((format(printf, 4, 5)));

#endif
