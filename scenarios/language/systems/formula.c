/* A recursive descent parser for sums, products and parentheses. */
#include "scenarios/language/systems/formula.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/units.h"
#include "sim/assert.h"

#define DEPTH_MAX 20

struct formula {
    const char *at, *end;
    const struct formula_names *names;
    unsigned depth;
    const char *why; /* the first error, or NULL */
};

static const char *const mixed = "a time and a plain number cannot be combined like this";

static int64_t fail(struct formula *f, const char *why)
{
    f->why = f->why != NULL ? f->why : why;
    return 0;
}

static char skip_blanks(struct formula *f)
{
    while (f->at < f->end && *f->at == ' ')
        f->at++;
    return (char) (f->at < f->end ? *f->at : '\0');
}

static struct formula_value sum(struct formula *f);
static struct formula_value factor(struct formula *f);

/* A number, with a unit if it is a time. */
static struct formula_value number(struct formula *f)
{
    const char *begin = f->at, *why = NULL;
    struct formula_value value = {FORMULA_NUMBER, 0, NULL};
    while (f->at < f->end && (is_digit(*f->at) || is_letter(*f->at) || *f->at == '.'))
        f->at++;
    const size_t length = (size_t) (f->at - begin);
    uint64_t count = 0;
    if (is_letter(f->at[-1])) {
        value.kind = FORMULA_TIME;
        if (!read_duration(begin, length, &value.number, &why))
            fail(f, "a number has no valid unit of time");
    } else if (read_count(begin, length, &count, &why) && count <= INT64_MAX) {
        value.number = (int64_t) count;
    } else {
        fail(f, "a number is not a whole number");
    }
    return value;
}

static bool takes_part(struct formula *f, struct formula_value a, struct formula_value b)
{
    if (a.kind == FORMULA_WORD || b.kind == FORMULA_WORD)
        fail(f, "a formula cannot calculate with a word");
    return f->why == NULL;
}

/* Reads `a, b)` and selects one of the two. */
static struct formula_value selected(struct formula *f, bool least)
{
    f->at++;
    const struct formula_value a = sum(f);
    if (skip_blanks(f) != ',')
        fail(f, "min and max take two values: min(a, b)");
    f->at += f->at < f->end;
    const struct formula_value b = sum(f);
    if (skip_blanks(f) != ')')
        fail(f, "a formula lacks a closing parenthesis");
    f->at += f->at < f->end;
    if (takes_part(f, a, b) && a.kind != b.kind)
        fail(f, mixed);
    return (a.number < b.number) == least ? a : b;
}

/* `not a` for true and false */
static struct formula_value inverted(struct formula *f)
{
    const struct formula_value value = factor(f);
    const bool yes = value.kind == FORMULA_WORD && strcmp(value.text, "true") == 0;
    if (f->why == NULL && !yes && (value.kind != FORMULA_WORD || strcmp(value.text, "false") != 0))
        fail(f, "`not` needs true or false");
    return (struct formula_value){FORMULA_WORD, 0, yes ? "false" : "true"};
}

static void expect(struct formula *f, const char *text)
{
    (void) skip_blanks(f);
    const size_t length = strlen(text);
    if ((size_t) (f->end - f->at) >= length && memcmp(f->at, text, length) == 0)
        f->at += length;
    else
        fail(f, "a choice has the form if(name is word, a, b)");
}

/* Reads `name is word, a, b)` and selects one of the two. */
static struct formula_value chosen(struct formula *f)
{
    const struct formula_value subject = factor(f);
    expect(f, "is ");
    (void) skip_blanks(f);
    const char *word = f->at;
    while (f->at < f->end && *f->at != ',' && *f->at != ' ')
        f->at++;
    const size_t length = (size_t) (f->at - word);
    expect(f, ",");
    const struct formula_value a = sum(f);
    expect(f, ",");
    const struct formula_value b = sum(f);
    expect(f, ")");
    if (subject.kind != FORMULA_WORD) {
        fail(f, "`is` compares only words");
        return b;
    }
    return strlen(subject.text) == length && memcmp(subject.text, word, length) == 0 ? a : b;
}

/* Names can contain dots and hyphens, so a minus needs blanks around it. */
static struct formula_value name(struct formula *f)
{
    const char *begin = f->at;
    struct formula_value value = {FORMULA_NUMBER, 0, NULL};
    const bool least = strncmp(begin, "min(", 4) == 0;
    if (strncmp(begin, "not ", 4) == 0 && f->depth < DEPTH_MAX) {
        f->at += 4;
        f->depth++;
        value = inverted(f);
        f->depth--;
        return value;
    }
    if (strncmp(begin, "if(", 3) == 0 && f->depth < DEPTH_MAX) {
        f->at += 3;
        f->depth++;
        value = chosen(f);
        f->depth--;
        return value;
    }
    if ((least || strncmp(begin, "max(", 4) == 0) && f->depth < DEPTH_MAX) {
        f->at += 3;
        f->depth++;
        value = selected(f, least);
        f->depth--;
        return value;
    }
    while (f->at < f->end && (is_letter(*f->at) || is_digit(*f->at) || strchr("._-", *f->at)))
        f->at++;
    if (!f->names->find(f->names->context, begin, (size_t) (f->at - begin), &value))
        fail(f, "a formula has an unknown name");
    return value;
}

static struct formula_value factor(struct formula *f)
{
    struct formula_value value = {FORMULA_NUMBER, 0, NULL};
    const char c = skip_blanks(f);
    if (c == '(' && f->depth < DEPTH_MAX) {
        f->at++;
        f->depth++;
        value = sum(f);
        f->depth--;
        if (skip_blanks(f) != ')')
            fail(f, "a formula lacks a closing parenthesis");
        f->at += f->at < f->end;
    } else if (is_digit(c)) {
        value = number(f);
    } else if (is_letter(c)) {
        value = name(f);
    } else {
        fail(f, "a formula lacks a number or a name");
    }
    return value;
}

static struct formula_value multiplied(struct formula *f, struct formula_value a,
                                       struct formula_value b)
{
    struct formula_value value = {FORMULA_NUMBER, 0, NULL};
    if (!takes_part(f, a, b))
        return value;
    if (a.kind == FORMULA_TIME && b.kind == FORMULA_TIME)
        fail(f, mixed);
    if (__builtin_mul_overflow(a.number, b.number, &value.number))
        fail(f, "the result of a formula is too large");
    value.kind = a.kind == FORMULA_TIME || b.kind == FORMULA_TIME ? FORMULA_TIME : FORMULA_NUMBER;
    return value;
}

/* A time divided by a time is a whole number, rounded down. */
static struct formula_value divided(struct formula *f, struct formula_value a,
                                    struct formula_value b)
{
    struct formula_value value = {FORMULA_NUMBER, 0, NULL};
    if (!takes_part(f, a, b))
        return value;
    if (a.kind == FORMULA_NUMBER && b.kind == FORMULA_TIME)
        fail(f, mixed);
    if (b.number <= 0)
        fail(f, "a formula divides by zero");
    else
        value.number = a.number / b.number;
    value.kind = a.kind == FORMULA_TIME && b.kind == FORMULA_NUMBER ? FORMULA_TIME : FORMULA_NUMBER;
    return value;
}

static struct formula_value product(struct formula *f)
{
    struct formula_value value = factor(f);
    for (char c = skip_blanks(f); f->why == NULL && (c == '*' || c == '/'); c = skip_blanks(f)) {
        f->at++;
        const struct formula_value other = factor(f);
        value = c == '*' ? multiplied(f, value, other) : divided(f, value, other);
    }
    return value;
}

static struct formula_value sum(struct formula *f)
{
    struct formula_value value = product(f);
    for (char c = skip_blanks(f); f->why == NULL && (c == '+' || c == '-'); c = skip_blanks(f)) {
        f->at++;
        const struct formula_value other = product(f);
        if (!takes_part(f, value, other))
            break;
        if (value.kind != other.kind)
            fail(f, mixed);
        if (c == '+' ? __builtin_add_overflow(value.number, other.number, &value.number)
                     : __builtin_sub_overflow(value.number, other.number, &value.number))
            fail(f, "the result of a formula is too large");
    }
    return value;
}

void formula_write(struct formula_value value, char *text)
{
    switch (value.kind) {
    case FORMULA_TIME:
        write_duration(text, value.number);
        return;
    case FORMULA_NUMBER:
        (void) snprintf(text, UNIT_TEXT_MAX, "%" PRId64, value.number);
        return;
    case FORMULA_WORD:
        (void) snprintf(text, UNIT_TEXT_MAX, "%.60s", value.text);
        return;
    }
    sim_unreachable();
}

static struct formula_value evaluate(const char *begin, const char *end,
                                     const struct formula_names *names, const char **why)
{
    struct formula f = {.at = begin, .end = end, .names = names};
    const struct formula_value result = sum(&f);
    if (skip_blanks(&f) != '\0')
        fail(&f, "a formula has trailing text");
    *why = f.why;
    return result;
}

struct formula_value formula_value_of(const char *text, const struct formula_names *names,
                                      const char **why)
{
    return evaluate(text, text + strlen(text), names, why);
}

char *formula_fill(struct arena *arena, const char *text, const struct formula_names *names,
                   const char **why)
{
    char *filled = arena_text(arena, "", 0);
    *why = NULL;
    while (filled != NULL && *text != '\0') {
        const size_t plain = strcspn(text, "{");
        char value[UNIT_TEXT_MAX] = "";
        const char *open = text + plain, *close = *open == '{' ? strchr(open, '}') : open;
        if (close == NULL) {
            *why = "a formula lacks its closing brace";
            return NULL;
        }
        if (*open == '{') {
            const struct formula_value result = evaluate(open + 1, close, names, why);
            if (*why != NULL)
                return NULL;
            formula_write(result, value);
        }
        filled = arena_format(arena, "%s%.*s%s", filled, (int) plain, text, value);
        text = close + (*close == '}');
    }
    return filled;
}

bool formula_is_true(const char *text, const struct formula_names *names, const char **why)
{
    struct formula f = {.at = text, .end = text + strlen(text), .names = names};
    bool is_on = true;
    struct formula_value left = sum(&f);
    if (left.kind == FORMULA_WORD && skip_blanks(&f) == 'a' && strncmp(f.at, "and ", 4) == 0) {
        is_on = strcmp(left.text, "true") == 0;
        f.at += 4;
        left = sum(&f);
    }
    const char sign = skip_blanks(&f);
    f.at += f.at < f.end;
    const bool equal = f.at < f.end && *f.at == '=';
    f.at += equal;
    const struct formula_value right = sum(&f);
    if ((sign != '<' && sign != '>') || skip_blanks(&f) != '\0')
        fail(&f, "a comparison has the form `a < b`, `a <= b`, `a > b` or `a >= b`");
    if (takes_part(&f, left, right) && left.kind != right.kind)
        fail(&f, mixed);
    *why = f.why;
    if (f.why != NULL || !is_on)
        return false;
    return (equal && left.number == right.number)
           || (sign == '<' ? left.number < right.number : left.number > right.number);
}
