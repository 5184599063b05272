#include "scenarios/language/read/refusal.h"

#include <string.h>

#include "scenarios/language/text/periods.h"

/* The source of an override is KEY=VALUE. */
const char *range_hint(struct reader *r, const struct yaml *value, const char *why)
{
    const char *override = value->source->text, *dots = strstr(value->text, "..");
    if (why != number_is_range || !yaml_is_from_set(value) || dots == NULL)
        return NULL;
    const size_t key_length = strcspn(override, "=");
    if (value->begin != key_length + 1)
        return NULL;
    return arena_format(r->arena,
                        "for `sweep`, list the values: --vary %.*s=%.*s,%s; `conclave threshold` "
                        "searches a range",
                        (int) key_length, override, (int) (dots - value->text), value->text,
                        dots + strspn(dots, ". "));
}

bool refuse_number(struct reader *r, const struct yaml *value, const char *why)
{
    complain(r, value, range_hint(r, value, why), "`%.80s` %s", value->text, why);
    return false;
}
