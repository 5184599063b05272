#include "analysis/reference/changes.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/text.h"
#include "analysis/reference/topics.h"
#include "analysis/runner/version_changes.h"
#include "scenarios/language/systems/system.h"
#include "sim/observe/metric_aliases.h"

/* Changes with the same explanation are one entry: their names, then the explanation. */
static void print_changes_of(const char *version)
{
    for (const struct advice_change *a = advice_changes; a->version != NULL; a++)
        if (strcmp(a->version, version) == 0) {
            text_printf("  %s (%s)\n", a->commands, version);
            text_print(a->what, 6, 94);
        }
    const int full
        = text_columns_up_to(108) - 40; /* leaves room for one more name and the version */
    int column = 0;
    for (const struct version_change *c = version_changes; c->version != NULL; c++) {
        if (strcmp(c->version, version) != 0)
            continue;
        const char *name = c->metric != NULL ? metric_printed_name(c->metric) : c->algorithm;
        const bool is_last = c[1].version == NULL || strcmp(c[1].what, c->what) != 0;
        column += text_printf("%s%s", column == 0 ? "  " : ", ",
                              strcmp(name, EVERY_ALGORITHM) == 0 ? "all algorithms" : name);
        if (is_last || column > full) { /* scripts know a line of names by its version */
            text_printf(" (%s)\n", version);
            column = 0;
        }
        if (is_last)
            text_print(c->what, 6, 94);
    }
}

/* Returns `version` if it lies between `newest` and `limit`, which can be NULL; else `newest`. */
static const char *newest_before(const char *limit, const char *newest, const char *version)
{
    const bool is_newer = newest == NULL || system_compare_versions(version, newest) > 0;
    const bool is_before_limit = limit == NULL || system_compare_versions(version, limit) < 0;
    return is_newer && is_before_limit ? version : newest;
}

/* Returns the newest version before `limit` that has a change in either list, or NULL. */
static const char *changed_version_before(const char *limit)
{
    const char *newest = NULL;
    for (const struct version_change *c = version_changes; c->version != NULL; c++)
        newest = newest_before(limit, newest, c->version);
    for (const struct advice_change *a = advice_changes; a->version != NULL; a++)
        newest = newest_before(limit, newest, a->version);
    return newest;
}

bool changes_exist_in(const char *version)
{
    for (const char *v = changed_version_before(NULL); v != NULL; v = changed_version_before(v))
        if (strcmp(v, version) == 0)
            return true;
    return false;
}

const char *changes_versions(struct arena *arena)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    const char *newest = changed_version_before(NULL);
    for (const char *v = newest; v != NULL; v = changed_version_before(v))
        fprintf(out, "%s%s", v == newest ? "" : ", ", v);
    return builder_close(&b);
}

void changes_print_newest(void)
{
    text_line("");
    print_changes_of(changed_version_before(NULL));
    struct arena arena = {0};
    text_line("");
    text_print(arena_format(&arena,
                            "`conclave describe changes VERSION` shows one of %s. --all shows all.",
                            changes_versions(&arena)),
               0, 94);
    arena_free(&arena);
}

void changes_print_page(const char *version)
{
    topic_print_text(topic_find("changes"));
    for (const char *v = changed_version_before(NULL); v != NULL; v = changed_version_before(v))
        if (version == NULL || strcmp(v, version) == 0) {
            text_line("");
            print_changes_of(v);
        }
}
