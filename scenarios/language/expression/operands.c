#include "scenarios/language/expression/operands.h"

#include <stdio.h>

#include "scenarios/language/expression/rates.h"

static const char *const dimension_names[]
    = {"a plain number",    "a time",  "a share",  "a count", "a rate per hour",
       "a rate per second", "a truth", "a product"};

/* Finds 99 where the user meant 99%. Such a comparison would be true for every run, or false for
 * every run. */
static bool is_beyond_share(const struct term *share, const struct term *number)
{
    return share->kind == TERM_METRIC && share->dimension == DIMENSION_RATIO
           && number->kind == TERM_NUMBER && number->dimension == DIMENSION_PLAIN
           && number->number > 1;
}

static const char *mismatch_hint(const struct term *a, const struct term *b)
{
    if (a->dimension == DIMENSION_PLAIN || b->dimension == DIMENSION_PLAIN)
        return "write the number with a unit, such as `1s`";
    return terms_are_count_and_rate(a, b) ? "only `objectives:` can limit the rate of a count" : "";
}

/* Of a sum or a comparison. */
static bool operands_fit(const struct term *t, enum dialect dialect, bool converts,
                         struct operand_error *m)
{
    const struct term *a = t->left, *b = t->right;
    const bool limits_rate = dialect == DIALECT_OBJECTIVE && terms_are_count_and_rate(a, b);
    m->at = t->at;
    if (!terms_match(a, b) && !limits_rate) {
        snprintf(m->message, sizeof m->message, "%s and %s cannot be compared or added",
                 dimension_names[a->dimension], dimension_names[b->dimension]);
        snprintf(m->hint, sizeof m->hint, "%s", mismatch_hint(a, b));
    } else if (converts && (term_needs_unit(a, b) || term_needs_unit(b, a))) {
        *m = (struct operand_error){
            t->at, "one side mixes hours and seconds, so the number on the other side needs a unit",
            "write a count like `5/h * 1h`, a share like `1%`, or a time like `10s / 1h`"};
    } else if (is_beyond_share(a, b) || is_beyond_share(b, a)) {
        const double number = a->kind == TERM_NUMBER ? a->number : b->number;
        snprintf(m->message, sizeof m->message, "a share is from 0 to 1, but this number is %g",
                 number);
        snprintf(m->hint, sizeof m->hint, "did you mean `%g%%`?", number);
    }
    return m->message[0] == '\0';
}

bool operands_resolve(struct term *t, enum dialect dialect, bool converts,
                      struct operand_error *error)
{
    if (t == NULL || t->left == NULL)
        return true;
    if (!operands_resolve(t->left, dialect, converts, error)
        || !operands_resolve(t->right, dialect, converts, error))
        return false;
    if (t->right != NULL && !term_is_product(t)) {
        terms_align_rates(t->left, t->right);
        if (converts)
            terms_align_products(t->left, t->right);
        if (!operands_fit(t, dialect, converts, error))
            return false;
    }
    t->dimension = dimension_of_result(t, converts);
    return true;
}
