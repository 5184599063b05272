/* A recursive descent parser. From the loosest operator to the tightest: or, and, not, comparison,
 * + and -, * and /, unary minus. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "scenarios/language/expression/metric_hint.h"
#include "scenarios/language/expression/operands.h"
#include "scenarios/language/expression/rates.h"
#include "scenarios/language/expression/renamed_metrics.h"
#include "scenarios/language/text/arena_failure.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/characters.h"
#include "scenarios/language/text/decimal.h"
#include "scenarios/language/text/limits.h"
#include "scenarios/language/text/periods.h"
#include "sim/observe/metric_aliases.h"

struct parser {
    struct expression *expression;
    const char *text;
    size_t length, at;
    unsigned terms, depth;
    bool failed;
    enum dialect dialect;
    struct expression_place place;
    struct diagnostics *diagnostics;
};

static struct term *parse_or(struct parser *p);

static void fail(struct parser *p, size_t at, const char *suggestion, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* Reports only the first error, because the others may follow from it. */
static void fail(struct parser *p, size_t at, const char *suggestion, const char *format, ...)
{
    if (p->failed)
        return;
    p->failed = true;
    char message[256];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    unsigned column = p->place.column;
    for (size_t i = 0; i < at && i < p->length; i++)
        column += ((unsigned char) p->text[i] & 0xC0) != 0x80;
    const char *invisible = invisible_character(p->text, p->length);
    diagnostics_add(p->diagnostics, p->place.file, p->place.line, column, p->place.line_text,
                    p->place.line_length, invisible != NULL ? invisible : suggestion, "%s",
                    message);
}

/* ---- Words --------------------------------------------------------------------------------- */

static bool is_name_letter(char c)
{
    return is_letter(c) || c == '_';
}

static char peek(const struct parser *p, size_t ahead)
{
    if (p->at + ahead < p->length)
        return p->text[p->at + ahead];
    return '\0';
}

static void skip_space(struct parser *p)
{
    while (p->at < p->length && strchr(" \t\r\n", p->text[p->at]) != NULL)
        p->at++;
}

/* The number of bytes of the name at p->at. A name has letters, digits and dots. */
static size_t word_length(const struct parser *p)
{
    size_t length = 0;
    if (!is_name_letter(peek(p, 0)))
        return 0;
    while (is_in_identifier(peek(p, length)) || peek(p, length) == '.')
        length++;
    return length;
}

static bool take_word(struct parser *p, const char *word)
{
    skip_space(p);
    size_t length = word_length(p);
    if (length != strlen(word) || strncasecmp(p->text + p->at, word, length) != 0)
        return false;
    p->at += length;
    return true;
}

static bool take_sign(struct parser *p, const char *sign)
{
    skip_space(p);
    size_t length = strlen(sign);
    if (p->length - p->at < length || memcmp(p->text + p->at, sign, length) != 0)
        return false;
    p->at += length;
    return true;
}

static bool take_minus(struct parser *p)
{
    skip_space(p);
    size_t length = minus_at(p->text + p->at, p->length - p->at);
    p->at += length;
    return length > 0;
}

/* ---- The tree ------------------------------------------------------------------------------ */

static struct term *new_term(struct parser *p, struct term term)
{
    char text[LIMIT_TEXT_MAX];
    if (++p->terms > limit_infos[LIMIT_TERMS].most) { /* limits the recursion over the tree */
        fail(p, p->at, NULL, "%s", limit_write(text, LIMIT_TERMS));
        return NULL;
    }
    struct term *t = arena_take(&p->expression->arena, sizeof *t);
    if (t == NULL) {
        p->failed = true;
        p->diagnostics->out_of_memory = true;
        return NULL;
    }
    *t = term;
    return t;
}

static struct term *join(struct parser *p, size_t at, enum term_kind kind, struct term *a,
                         struct term *b)
{
    if (a == NULL || b == NULL)
        return NULL;
    bool logic = kind == TERM_AND || kind == TERM_OR;
    for (int i = 0; i < 2; i++) {
        const struct term *side = i == 0 ? a : b;
        if (logic != (side->dimension == DIMENSION_TRUTH)) {
            fail(p, at, NULL,
                 logic ? "`and` and `or` need a comparison on both sides"
                       : "a comparison cannot be used as a number");
            return NULL;
        }
    }
    struct term t = {.kind = kind, .left = a, .right = b, .at = at};
    t.dimension = dimension_of_result(&t, false);
    if (term_compares(&t)) { /* only the whole comparison shows who converts */
        const bool converts = p->dialect != DIALECT_UNCONVERTED && !term_converts_by_hand(&t);
        p->expression->is_unconverted |= !converts && term_has_hours(&t);
        struct operand_error m = {0};
        if (!operands_resolve(&t, p->dialect, converts, &m))
            fail(p, m.at, m.hint[0] != '\0' ? m.hint : NULL, "%s", m.message);
    }
    return p->failed ? NULL : new_term(p, t);
}

/* ---- Numbers and metrics ------------------------------------------------------------------- */

struct number_unit {
    double size; /* in nanoseconds, shares of 1, per hour or per second */
    enum dimension dimension;
    double per; /* see struct term */
};
#define NUMBER_UNITS "ns us ms s m h d % /h /s /d"

/* Takes `/day` or `per 24h`, and returns its seconds; or 0. An objective has no arithmetic, so only
 * there `/24h` is a period, too. */
static double take_period(struct parser *p)
{
    const size_t begin = p->at;
    skip_space(p);
    const struct period period = period_at(p->text + p->at, p->length - p->at);
    const bool is_taken
        = period.length > 0 && (p->dialect == DIALECT_OBJECTIVE || !period.is_also_divisor);
    p->at = is_taken ? p->at + period.bytes : begin;
    return is_taken ? (double) period.length / (double) SECOND : 0;
}

/* False after a diagnostic. */
static bool take_unit(struct parser *p, struct number_unit *unit)
{
    const double per = take_period(p);
    if (per > 0) {
        *unit = per == 1 ? (struct number_unit){1, DIMENSION_PER_SECOND, per}
                         : (struct number_unit){3600 / per, DIMENSION_PER_HOUR, per};
        return true;
    }
    const size_t begin = p->at;
    size_t length = 0;
    skip_space(p);
    while (is_name_letter(peek(p, length)))
        length++;
    const sim_ns time = time_unit_at(p->text + p->at, p->length - p->at, &length);
    *unit = (struct number_unit){1, DIMENSION_PLAIN, 0};
    if (time > 0) {
        *unit = (struct number_unit){(double) time, DIMENSION_TIME, 0};
        p->at += length;
    } else if (peek(p, 0) == '%') {
        *unit = (struct number_unit){0.01, DIMENSION_RATIO, 0};
        p->at++;
    } else if (length == 1 && peek(p, 0) == 'x') {
        p->at++;
    } else if (length == 0 || p->at > begin) { /* behind a blank comes the next word */
        p->at = begin;
    } else {
        fail(p, p->at, NULL, "unknown unit `%.*s`; the units are %s",
             (int) (length < 40 ? length : 40), p->text + p->at, NUMBER_UNITS);
    }
    return !p->failed;
}

/* Reads digits with at most one point or comma, the same way in every locale. Both parts are whole
 * numbers. */
static bool parse_quantity(struct parser *p, double *value, struct number_unit *unit)
{
    double number = 0, place = 1;
    bool point = false, comma = false;
    size_t begin = p->at;
    for (; is_digit(peek(p, 0))
           || (!point && (peek(p, 0) == '.' || peek(p, 0) == ',') && is_digit(peek(p, 1)));
         p->at++) {
        if (!is_digit(peek(p, 0))) {
            point = true;
            comma = peek(p, 0) == ',';
            continue;
        }
        number = number * 10 + (peek(p, 0) - '0');
        place = point ? place * 10 : place;
    }
    if (p->at - begin > 30) {
        fail(p, begin, NULL, "this number has too many digits");
        return false;
    }
    if (!take_unit(p, unit))
        return false;
    if (comma && place == 1000 && number >= 1000 && unit->dimension != DIMENSION_RATIO) {
        fail(p, begin, "write 1.5 or 1500",
             "the comma could be a decimal point or could group thousands");
        return false;
    }
    /* One rounding each: 99.9% is the double nearest to 999/1000, as a metric's would be. */
    *value = unit->size < 1 ? number / (place * (1 / unit->size)) : number * unit->size / place;
    if (unit->dimension == DIMENSION_TIME) /* exact, so that parse_number() rounds only once */
        *value = number * (unit->size / place);
    return true;
}

/* An objective has no arithmetic, so a word after `1/` that is no metric is meant as a period. */
static void refuse_unknown_period(struct parser *p)
{
    if (p->dialect != DIALECT_OBJECTIVE || !take_sign(p, "/"))
        return;
    skip_space(p);
    const char *word = p->text + p->at;
    const size_t length = is_name_letter(peek(p, 0)) ? word_length(p) : 0;
    size_t taken;
    if (length > 0 && metric_find_at(word, p->length - p->at, &taken) == UINT32_MAX)
        fail(p, p->at, "write /hour, /day, /week, /month, /year, or a duration such as /90d",
             "unknown period `%.*s`", (int) (length < 40 ? length : 40), word);
}

/* `1m30s` is one number, and so is the error budget `1m30s/30d`. */
static struct term *parse_number(struct parser *p)
{
    const size_t begin = p->at;
    double value = 0, part = 0;
    struct number_unit unit, next;
    if (!parse_quantity(p, &value, &unit))
        return NULL;
    for (; unit.dimension == DIMENSION_TIME && is_digit(peek(p, 0)); unit = next) {
        const size_t at = p->at;
        if (!parse_quantity(p, &part, &next))
            return NULL;
        if (next.dimension != DIMENSION_TIME || next.size >= unit.size)
            fail(p, at, NULL, "write a time like `1m30s`, with the larger unit first");
        value += part;
    }
    if (unit.dimension == DIMENSION_TIME)
        value /= (double) SECOND;
    const double per = unit.dimension == DIMENSION_TIME ? take_period(p) : unit.per;
    if (unit.dimension == DIMENSION_TIME && per > 0 && p->dialect != DIALECT_OBJECTIVE)
        fail(p, begin, NULL, "only `objectives:` can have an error budget");
    const size_t end = p->at;
    if (take_word(p, "per"))
        fail(p, end + 1, "write for example `1 per day` or `5m per 30d`",
             "`per` needs a count or a time before it, and a duration after it");
    refuse_unknown_period(p);
    p->at = end;
    return new_term(
        p, (struct term){
               .kind = TERM_NUMBER, .dimension = unit.dimension, .number = value, .per = per});
}

/* With what follows, if it is written like the call `p99(failover_time)`. */
static void fail_unknown_metric(struct parser *p, size_t length)
{
    char hint[METRIC_HINT_MAX];
    const char *word = p->text + p->at;
    const char *end = peek(p, length) == '(' ? memchr(word, ')', p->length - p->at) : NULL;
    length = end != NULL ? (size_t) (end - word) + 1 : length;
    fail(p, p->at, metric_hint(hint, word, length), "unknown metric `%.*s`",
         (int) (length < 80 ? length : 80), word);
}

static struct term *parse_metric(struct parser *p)
{
    size_t length;
    uint32_t metric = metric_find_at(p->text + p->at, p->length - p->at, &length);
    const char *nearest = renamed_metric_find(removed_metrics, p->text + p->at, length);
    const bool is_removed = nearest != NULL && p->place.is_stored;
    if (is_removed)
        metric = metric_find(nearest, strlen(nearest));
    if (metric == UINT32_MAX) {
        fail_unknown_metric(p, word_length(p));
        return NULL;
    }
    p->at += length;
    return new_term(p, (struct term){.kind = TERM_METRIC,
                                     .metric = metric,
                                     .is_removed = is_removed,
                                     .dimension = dimension_of(metric_infos[metric].unit)});
}

/* ---- Levels of the grammar ----------------------------------------------------------------- */

static bool enter(struct parser *p)
{
    char text[LIMIT_TEXT_MAX];
    if (++p->depth > limit_infos[LIMIT_PARENTHESES].most)
        fail(p, p->at, NULL, "%s", limit_write(text, LIMIT_PARENTHESES));
    return !p->failed;
}

static struct term *parse_unary(struct parser *p)
{
    struct term *t = NULL;
    if (!enter(p))
        return NULL;
    skip_space(p);
    size_t at = p->at;
    if (take_sign(p, "(")) {
        t = parse_or(p);
        if (!p->failed && !take_sign(p, ")"))
            fail(p, p->at, NULL, "expected `)`");
    } else if (take_minus(p)) {
        t = parse_unary(p);
        if (t != NULL && t->dimension == DIMENSION_TRUTH)
            fail(p, at, NULL, "a comparison cannot be used as a number");
        else if (t != NULL)
            t = new_term(p,
                         (struct term){.kind = TERM_NEGATE, .dimension = t->dimension, .left = t});
    } else if (is_digit(peek(p, 0)) || (peek(p, 0) == '.' && is_digit(peek(p, 1)))) {
        t = parse_number(p);
    } else if (word_length(p) > 0) {
        t = parse_metric(p);
    } else if (p->at >= p->length) {
        fail(p, p->at, NULL, "expected a number or a metric, but the expression ends here");
    } else {
        fail(p, p->at, NULL, "expected a number or a metric");
    }
    p->depth--;
    return p->failed ? NULL : t;
}

static struct term *parse_product(struct parser *p)
{
    struct term *t = parse_unary(p);
    while (!p->failed) {
        skip_space(p);
        size_t at = p->at;
        if (take_sign(p, "*"))
            t = join(p, at, TERM_MULTIPLY, t, parse_unary(p));
        else if (take_sign(p, "/"))
            t = join(p, at, TERM_DIVIDE, t, parse_unary(p));
        else
            break;
    }
    return t;
}

static struct term *parse_sum(struct parser *p)
{
    struct term *t = parse_product(p);
    while (!p->failed) {
        skip_space(p);
        size_t at = p->at;
        if (take_sign(p, "+"))
            t = join(p, at, TERM_ADD, t, parse_product(p));
        else if (take_minus(p))
            t = join(p, at, TERM_SUBTRACT, t, parse_product(p));
        else
            break;
    }
    return t;
}

static const struct {
    const char *sign;
    enum term_kind kind;
} signs[] = {{"<=", TERM_LESS_EQUAL}, {">=", TERM_GREATER_EQUAL}, {"==", TERM_EQUAL},
             {"!=", TERM_NOT_EQUAL},  {"<", TERM_LESS},           {">", TERM_GREATER}};

/* What other languages and word processors write. */
static const struct {
    const char *spelling, *sign;
} other_signs[] = {{"\u2264", "<="}, {"\u2265", ">="}, {"\u2260", "!="}, {"<>", "!="}};

static bool take_comparison(struct parser *p, enum term_kind *kind)
{
    for (size_t i = 0; i < sizeof other_signs / sizeof *other_signs; i++)
        if (take_sign(p, other_signs[i].spelling))
            for (size_t k = 0; k < sizeof signs / sizeof *signs; k++)
                if (strcmp(signs[k].sign, other_signs[i].sign) == 0) {
                    *kind = signs[k].kind;
                    return true;
                }
    for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
        if (take_sign(p, signs[i].sign)) {
            *kind = signs[i].kind;
            return true;
        }
    return false;
}

/* Notes the text of a term that ends here. In parentheses, it has its text already. */
static struct term *with_text(const struct parser *p, size_t begin, struct term *t)
{
    if (t == NULL || t->end > 0)
        return t;
    t->begin = begin;
    t->end = p->at;
    while (t->end > begin && p->text[t->end - 1] == ' ')
        t->end--;
    return t;
}

static struct term *parse_comparison(struct parser *p)
{
    struct term *t = parse_sum(p);
    if (p->failed)
        return NULL;
    skip_space(p);
    size_t at = p->at;
    enum term_kind kind;
    if (take_comparison(p, &kind)) {
        t = join(p, at, kind, t, parse_sum(p));
        skip_space(p);
        at = p->at;
        if (!p->failed && take_comparison(p, &kind))
            fail(p, at, NULL, "write `and` between two comparisons");
    } else if (take_sign(p, "=")) {
        bool more = take_sign(p, ">"), less = !more && take_sign(p, "<");
        fail(p, at,
             more   ? "did you mean `>=`?"
             : less ? "did you mean `<=`?"
                    : "did you mean `==`?",
             "unknown operator `=%s`",
             more   ? ">"
             : less ? "<"
                    : "");
    }
    return p->failed ? NULL : t;
}

static struct term *parse_not(struct parser *p)
{
    skip_space(p);
    size_t at = p->at;
    if (!take_word(p, "not") && !take_sign(p, "!"))
        return with_text(p, at, parse_comparison(p));
    struct term *t = enter(p) ? parse_not(p) : NULL;
    p->depth--;
    if (t == NULL)
        return NULL;
    if (t->dimension != DIMENSION_TRUTH) {
        fail(p, at, NULL, "`not` needs a comparison");
        return NULL;
    }
    t = new_term(p, (struct term){.kind = TERM_NOT, .dimension = DIMENSION_TRUTH, .left = t});
    return with_text(p, at, t);
}

static struct term *parse_and(struct parser *p)
{
    struct term *t = parse_not(p);
    for (size_t at = p->at; !p->failed && (take_word(p, "and") || take_sign(p, "&&")); at = p->at)
        t = join(p, at, TERM_AND, t, parse_not(p));
    return t;
}

static struct term *parse_or(struct parser *p)
{
    const size_t begin = p->at;
    struct term *t = parse_and(p);
    for (size_t at = p->at; !p->failed && (take_word(p, "or") || take_sign(p, "||")); at = p->at)
        t = join(p, at, TERM_OR, t, parse_and(p));
    return with_text(p, begin, t);
}

struct expression *expression_parse(const char *text, size_t length, const char *file,
                                    unsigned line, unsigned column, const char *line_text,
                                    size_t line_length, struct diagnostics *diagnostics)
{
    const struct expression_place place
        = {file, line_text, line, column, .line_length = line_length};
    return expression_parse_at(text, length, place, DIALECT_CONDITION, diagnostics);
}

struct expression *expression_parse_at(const char *text, size_t length,
                                       struct expression_place place, enum dialect dialect,
                                       struct diagnostics *diagnostics)
{
    struct expression *expression = arena_noted(calloc(1, sizeof *expression));
    if (expression == NULL) {
        diagnostics->out_of_memory = true;
        return NULL;
    }
    struct parser p = {.expression = expression,
                       .text = text,
                       .length = length,
                       .place = place,
                       .dialect = dialect,
                       .diagnostics = diagnostics};
    expression->root = parse_or(&p);
    skip_space(&p);
    if (!p.failed && p.at < p.length)
        fail(&p, p.at, NULL, "unexpected text after the end of the expression");
    if (!p.failed && expression->root->dimension != DIMENSION_TRUTH)
        fail(&p, 0, NULL, "this expression has no comparison; write for example `%.*s > 0`",
             (int) (length < 60 ? length : 60), text);
    if (!p.failed)
        return expression;
    expression_free(expression);
    return NULL;
}

void expression_free(struct expression *expression)
{
    if (expression == NULL)
        return;
    arena_free(&expression->arena);
    free(expression);
}

/* ---- The grammar, for people ----------------------------------------------------------------- */

static void add_word(char *text, size_t size, const char *word)
{
    size_t used = strlen(text);
    snprintf(text + used, size - used, "%s%s", used > 0 ? " " : "", word);
}

void expression_visit_grammar(expression_visitor *visitor, void *context)
{
    char comparisons[64] = "";
    for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
        add_word(comparisons, sizeof comparisons, signs[i].sign);
    visitor(context, "or", "true if at least one side is true");
    visitor(context, "and", "true if both sides are true; binds tighter than `or`");
    visitor(context, "not", "true if the comparison after it is false");
    visitor(context, comparisons,
            "compare two numbers of the same kind, such as two times or two shares; join several "
            "comparisons with `and`");
    visitor(context, "|| && !",
            "other spellings of `or`, `and` and `not`; the signs for less or "
            "equal, greater or equal and not equal also work");
    visitor(context, "+ - * /",
            "as in arithmetic; * and / bind tighter. A count divided by a time is a rate. A "
            "division by 0 has no value");
    visitor(context, "( )", "are evaluated first");
    visitor(context, NUMBER_UNITS " x",
            "units, written after the number; a number without a unit fits every kind except "
            "times. A rate takes any unit of time: 1/day, 2/min, 1 per 12h");
    visitor(context, "names",
            "metrics; see `conclave list metrics`. A metric with many values has a mean and "
            "quantiles: .mean, .p50 or .median, .p99, .max and others");
}
