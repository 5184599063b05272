#include "scenarios/language/read/refusal.h"

#include <stdlib.h>
#include <string.h>

#include "scenarios/language/text/periods.h"

#define LISTED_STEPS_MAX 20u /* more do not fit in a hint */

/* The values of `0%..20%:5%`, separated by commas. Only the two ends if the range has no step, or
 * if its parts are not whole numbers of one unit. */
static const char *listed_values(struct arena *arena, const char *range, const char *dots)
{
    const char *end = dots + strspn(dots, ". "), *colon = end + strcspn(end, ":");
    char *unit, *last_unit, *step_unit;
    const unsigned long long first = strtoull(range, &unit, 10);
    const unsigned long long last = strtoull(end, &last_unit, 10);
    const unsigned long long step = strtoull(*colon == ':' ? colon + 1 : colon, &step_unit, 10);
    const size_t length = strlen(step_unit);
    const bool has_one_unit = unit + length == dots && last_unit + length == colon
                              && strncmp(unit, step_unit, length) == 0 && *step_unit != '.'
                              && strncmp(last_unit, step_unit, length) == 0;
    const char *list = arena_text(arena, range, (size_t) (dots - range));
    if (list != NULL
        && (!has_one_unit || step == 0 || last < first || (last - first) / step > LISTED_STEPS_MAX))
        return arena_format(arena, "%s,%.*s", list, (int) (colon - end), end);
    for (unsigned long long at = first; list != NULL && last - at >= step; at += step)
        list = arena_format(arena, "%s,%llu%s", list, at + step, step_unit);
    return list;
}

/* The source of an override is KEY=VALUE. */
const char *range_hint(struct reader *r, const struct yaml *value, const char *why)
{
    const char *override = value->source->text, *dots = strstr(value->text, "..");
    if (!yaml_is_from_set(value) || dots == NULL)
        return NULL;
    const size_t key_length = strcspn(override, "=");
    const bool has_step = strchr(dots, ':') != NULL;
    if ((why != number_is_range && !has_step) || value->begin != key_length + 1)
        return NULL;
    const char *list = listed_values(r->arena, value->text, dots);
    if (list == NULL)
        return NULL;
    return arena_format(r->arena,
                        "for `sweep`, list the values: --vary %.*s=%s; `conclave threshold` "
                        "searches a range",
                        (int) key_length, override, list);
}

bool refuse_number(struct reader *r, const struct yaml *value, const char *why)
{
    complain(r, value, range_hint(r, value, why), "`%.80s` %s", value->text, why);
    return false;
}
