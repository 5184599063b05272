#include "scenarios/language/systems/size.h"

#include <string.h>
#include <strings.h>

#include "scenarios/language/text/decimal.h"

struct size_rule {
    const char *other_unit; /* "writes"; NULL: there are only the units of bytes */
    uint64_t bytes_each;    /* in one of the other unit */
};

bool setting_is_size(const struct yaml *spec)
{
    return yaml_find(spec, "size", NULL) != NULL;
}

/* Returns false after a diagnostic. */
static bool size_rule_read(struct reader *r, const struct yaml *spec, struct size_rule *rule)
{
    const struct yaml *size = yaml_find(spec, "size", NULL);
    const struct yaml *unit = yaml_find(size, "other_unit", NULL);
    const struct yaml *each = yaml_find(size, "bytes_each", NULL);
    *rule = (struct size_rule){.other_unit = unit != NULL ? unit->text : NULL};
    if (each != NULL && !read_count_up_to(r, each, UINT32_MAX, &rule->bytes_each))
        return false;
    const char *why = NULL;
    if (yaml_find(spec, "unit", NULL) != NULL)
        why = "a setting with `unit` is a time, so it cannot have `size`";
    else if (size->count > 0 && (unit == NULL || unit->length == 0 || rule->bytes_each == 0))
        why = "`size` must be empty, or have `other_unit` and a `bytes_each` above 0";
    if (why != NULL)
        complain(r, size, NULL, "%s", why);
    return why == NULL;
}

/* `1 write` and `100 writes` */
static bool is_other_unit(const struct size_rule *rule, const char *word)
{
    const size_t length = strlen(word);
    return rule->other_unit != NULL && length > 0
           && strncasecmp(rule->other_unit, word, length) == 0
           && (rule->other_unit[length] == '\0' || strcmp(rule->other_unit + length, "s") == 0);
}

static bool read_bytes(const struct size_rule *rule, const struct yaml *value, int64_t *bytes,
                       const char **why)
{
    struct decimal number;
    size_t rest;
    uint64_t product;
    if (!read_decimal(value->text, value->length, false, &number, &rest, why))
        return false;
    if (!is_other_unit(rule, value->text + rest))
        return read_size(value->text, value->length, bytes, why);
    if (number.places > 0 || number.unclear_comma) {
        *why = number.unclear_comma ? number_with_unclear_comma : "is not a whole number";
        return false;
    }
    if (!scale_exactly(&number, rule->bytes_each, INT64_MAX, "is not a whole number", &product,
                       why))
        return false;
    *bytes = (int64_t) product;
    return true;
}

bool size_read(struct translation *t, struct setting *s, const struct yaml *value)
{
    struct reader *r = t->reader;
    struct size_rule rule;
    const char *why;
    if (!size_rule_read(r, s->spec, &rule))
        return false;
    s->value = (struct formula_value){FORMULA_NUMBER, 0, value->text};
    if (!read_bytes(&rule, value, &s->value.number, &why)) {
        complain(r, value,
                 rule.other_unit != NULL ? arena_format(
                     r->arena, "write it like `1MiB` or `100 %.40s`", rule.other_unit)
                                         : "write it like `1MiB`",
                 "`%s`: `%.80s` %s", s->name, value->text, why);
        return false;
    }
    return true;
}

const char *size_with_unit(const struct yaml *spec, const char *value, char text[UNIT_TEXT_MAX])
{
    uint64_t bytes;
    const char *why;
    if (!setting_is_size(spec) || !read_count(value, strlen(value), &bytes, &why)
        || bytes > INT64_MAX)
        return value;
    write_size(text, (int64_t) bytes);
    return text;
}
