/* The ranges of sensible timeouts in the files of systems. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/settings/space.h"
#include "scenarios/language/systems/system.h"

/* The default of the setting to which the range applies, in its unit. */
static double default_timeout(const char *system, const char *version)
{
    struct diagnostics wrong = {0};
    struct failure failure = {0};
    struct tune_space space;
    char text[128];
    (void) snprintf(text, sizeof text, "{duration: 1m, cluster: {nodes: 3}, system: %s %s}", system,
                    version);
    struct document *d = document_open(&(struct source){"-", text, strlen(text)}, &wrong);
    struct scenario *s = document_scenario(d, NULL, NULL, 0, NULL, &wrong);
    cr_assert_not_null(s, "%s", text);
    cr_assert(tune_space_open(&space, s, NULL, 0, &failure), "%s", text);
    const struct tune_setting *timeout = tune_timeout(&space);
    const double value = (double) timeout->present.min / (double) timeout->unit;
    scenario_free(s);
    document_free(d);
    return value;
}

/* The value of an end of the range; `otherwise` if the file does not name this end. */
static double end_of(const struct system *system, const char *key, double otherwise)
{
    const struct yaml *end = yaml_find(system->file, key, NULL);
    char *rest;
    if (end == NULL)
        return otherwise;
    const struct yaml *value = yaml_find(end, "value", NULL);
    cr_assert(value != NULL && yaml_find(end, "source", NULL) != NULL, "%s: %s", system->name, key);
    const double number = strtod(value->text, &rest);
    cr_expect(number > 0 && *rest == '\0', "%s: %s", system->name, key);
    return number;
}

Test(timeout_ranges, the_range_has_sources_and_contains_the_default_of_every_version)
{
    for (size_t i = 0; shipped_systems[i] != NULL; i += 2) {
        struct arena arena = {0};
        struct diagnostics diagnostics = {0};
        struct reader r = {.arena = &arena, .diagnostics = &diagnostics};
        struct system system;
        cr_assert(system_read_shipped(&r, shipped_systems[i], &system));
        const struct yaml *versions = yaml_find(system.file, "versions", NULL);
        for (uint32_t k = 0; k < (versions != NULL ? versions->count : 1); k++) {
            const char *version = versions != NULL ? versions->entries[k].value->text : "";
            const double usual = default_timeout(system.name, version);
            cr_expect(end_of(&system, "shortest_timeout", usual) <= usual
                          && usual <= end_of(&system, "longest_timeout", usual),
                      "%s %s: %g", system.name, version, usual);
        }
        arena_free(&arena);
    }
}
