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
    int conversions; /* its value is multiplied by 3600 to this power; see rates.h */
    uint32_t metric; /* index into metric_infos */
    bool is_removed; /* `metric` only stands in for one of removed_metrics[] */
    struct term *left, *right;
    size_t at;         /* in the text, of an operator with two operands */
    size_t begin, end; /* in the text, of a comparison, `not` and `or` */
};

struct expression {
    struct arena arena;
    struct term *root;   /* its dimension is DIMENSION_TRUTH */
    bool is_unconverted; /* see expression_conversion_note() */
};

static inline bool term_compares(const struct term *t)
{
    return t->kind >= TERM_LESS && t->kind <= TERM_NOT_EQUAL;
}

static inline bool term_is_product(const struct term *t)
{
    return t->kind == TERM_MULTIPLY || t->kind == TERM_DIVIDE;
}

enum dimension dimension_of(enum metric_unit unit);
/* Of an operator, from its operands. With `derives_rates`, a count divided by a time is a rate. */
enum dimension dimension_of_result(const struct term *t, bool derives_rates);
/* Whether two numbers measure the same thing, so that they can be compared or added. */
bool terms_match(const struct term *a, const struct term *b);
bool terms_are_count_and_rate(const struct term *a, const struct term *b);

struct expression_place { /* see expression_parse() */
    const char *file, *line_text;
    unsigned line, column;
    size_t line_length;
    bool is_stored; /* the text is that of a stored run, so it can name a removed metric */
};
enum dialect {
    DIALECT_CONDITION,
    DIALECT_OBJECTIVE,  /* it can compare a count with a rate */
    DIALECT_UNCONVERTED /* a condition whose products are computed as written, as in 0.11.0 */
};
struct expression *expression_parse_at(const char *text, size_t length,
                                       struct expression_place place, enum dialect dialect,
                                       struct diagnostics *diagnostics);

#endif
