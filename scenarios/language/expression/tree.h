/* An expression as a tree. The parser (expression.c) builds it, and evaluate.c evaluates it. */
#ifndef CONCLAVE_LANGUAGE_EXPRESSION_TREE_H
#define CONCLAVE_LANGUAGE_EXPRESSION_TREE_H

#include "scenarios/language/expression/expression.h"
#include "scenarios/language/text/arena.h"

enum term_kind {
    TERM_NUMBER,
    TERM_METRIC,
    TERM_NEGATE,
    TERM_ADD,
    TERM_SUBTRACT,
    TERM_MULTIPLY,
    TERM_DIVIDE,
    TERM_LESS,
    TERM_LESS_EQUAL,
    TERM_GREATER,
    TERM_GREATER_EQUAL,
    TERM_EQUAL,
    TERM_NOT_EQUAL,
    TERM_NOT,
    TERM_AND,
    TERM_OR
};

/* What a number measures. DIMENSION_PLAIN fits every dimension except times. */
enum dimension {
    DIMENSION_PLAIN,
    DIMENSION_TIME,
    DIMENSION_RATIO,
    DIMENSION_COUNT,
    DIMENSION_PER_HOUR,
    DIMENSION_PER_SECOND,
    DIMENSION_TRUTH,  /* comparisons, `and`, `or` and `not` */
    DIMENSION_UNKNOWN /* products and quotients */
};

struct term {
    enum term_kind kind;
    enum dimension dimension;
    double number;
    double per; /* of a number that is written as a rate: the seconds of its unit; otherwise 0 */
    int conversions; /* its value is multiplied by 3600 to this power; see terms_align_rates() */
    uint32_t metric; /* index into metric_infos */
    struct term *left, *right;
    size_t begin, end; /* in the text, of a comparison, `not` and `or` */
};

struct expression {
    struct arena arena;
    struct term *root; /* its dimension is DIMENSION_TRUTH */
};

static inline bool term_compares(const struct term *t)
{
    return t->kind >= TERM_LESS && t->kind <= TERM_NOT_EQUAL;
}

enum dimension dimension_of(enum metric_unit unit);
/* Of a multiplication or a division. */
enum dimension dimension_of_product(const struct term *t);
/* Whether two numbers measure the same thing, so that they can be compared or added. */
bool terms_match(const struct term *a, const struct term *b);
bool terms_are_count_and_rate(const struct term *a, const struct term *b);

struct expression_place { /* see expression_parse() */
    const char *file, *line_text;
    unsigned line, column;
    size_t line_length;
};
/* Only an objective can compare a count with a rate. */
struct expression *expression_parse_at(const char *text, size_t length,
                                       struct expression_place place, bool is_objective,
                                       struct diagnostics *diagnostics);

#endif
