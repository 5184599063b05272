/* Finds out whether a compiled plug-in fits this program. A plug-in contains the declarations of
 * the headers that it was built with (sim/interface.h). The program compares those that the plug-in
 * uses with its own. */
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/plugin/plugin.h"
#include "scenarios/language/text/ascii.h"
#include "sim/plugin.h"

#define DECLARATIONS_MAX 256u

static const char *const own[] = {CONCLAVE_DECLARATIONS};

/* ---- Declarations ---------------------------------------------------------------------------- */

/* Writes the name that a declaration gives: `struct field`, `enum role`, `node_id`, `node_send`. */
static void name_of(const char *declaration, char name[PLUGIN_NAME_MAX])
{
    size_t end = strcspn(declaration, "{(@"), begin = 0;
    while (end > 0 && declaration[end - 1] == ' ')
        end--;
    if (declaration[strcspn(declaration, "{(@")] != '{') /* the last word; else all words */
        for (begin = end; begin > 0 && is_in_identifier(declaration[begin - 1]);)
            begin--;
    (void) snprintf(name, PLUGIN_NAME_MAX, "%.*s", (int) (end - begin), declaration + begin);
}

static const char *find(const char *const *declarations, const char *wanted)
{
    for (; *declarations != NULL; declarations++) {
        char name[PLUGIN_NAME_MAX];
        name_of(*declarations, name);
        if (strcmp(name, wanted) == 0)
            return *declarations;
    }
    return NULL;
}

static bool mentions(const char *text, const char *name)
{
    const size_t length = strlen(name);
    for (const char *at = text; (at = strstr(at, name)) != NULL; at++)
        if ((at == text || !is_in_identifier(at[-1])) && !is_in_identifier(at[length]))
            return true;
    return false;
}

/* New words at the end of an enum change nothing for a plug-in. The same holds for new members of
 * struct algorithm, because the program completes the plug-in's table. */
static bool may_grow(const char *name)
{
    return starts_with(name, "enum ") || strcmp(name, "struct algorithm") == 0;
}

static bool is_same(const char *name, const char *before, const char *now)
{
    if (now == NULL || strcmp(before, now) == 0)
        return now != NULL;
    const char *closing = strstr(before, " }@");
    return may_grow(name) && closing != NULL
           && strncmp(before, now, (size_t) (closing - before)) == 0
           && !is_in_identifier(now[closing - before]);
}

/* ---- What a plug-in uses --------------------------------------------------------------------- */

/* The names of functions that a library takes from the program are texts in the library. */
static bool has_text(const struct library_file *file, const char *name)
{
    const size_t length = strlen(name) + 1;
    for (size_t at = 1; at + length <= file->size; at++) {
        const char *found = memchr(file->bytes + at, *name, file->size - at - length + 1);
        if (found == NULL)
            return false;
        at = (size_t) (found - file->bytes);
        if (found[-1] == '\0' && memcmp(found, name, length) == 0)
            return true;
    }
    return false;
}

/* Options can have types that no other declaration mentions. */
static bool has_option(const struct conclave_plugin *plugin, const char *name)
{
    static const struct {
        const char *name;
        enum field_type type;
    } types[] = {{"struct sim_range", FIELD_RANGE},
                 {"struct quorum_option", FIELD_QUORUM},
                 {"struct counts_option", FIELD_COUNTS},
                 {"struct distribution", FIELD_DISTRIBUTION}};
    for (size_t i = 0; i < sizeof types / sizeof *types; i++)
        for (const struct algorithm *const *a = plugin->algorithms;
             *a != NULL && strcmp(types[i].name, name) == 0; a++)
            for (uint32_t k = 0; (*a)->options != NULL && k < (*a)->option_count; k++)
                if ((*a)->options[k].type == types[i].type)
                    return true;
    return false;
}

static bool is_root(const char *name)
{
    static const char *const roots[] = {"struct algorithm", "enum property", "enum assumption"};
    for (size_t i = 0; i < sizeof roots / sizeof *roots; i++)
        if (strcmp(roots[i], name) == 0)
            return true;
    return false;
}

/* The name of a declaration that has changed, among the used ones and all that these mention. NULL:
 * there is none. */
static const char *first_change(const char *const *theirs, bool used[DECLARATIONS_MAX],
                                char changed[PLUGIN_NAME_MAX])
{
    for (bool more = true; more;) {
        more = false;
        for (size_t i = 0; i < DECLARATIONS_MAX && theirs[i] != NULL; i++) {
            name_of(theirs[i], changed);
            for (size_t k = 0; !used[i] && theirs[k] != NULL && k < DECLARATIONS_MAX; k++)
                more |= used[i] = used[k] && mentions(theirs[k], changed);
            if (used[i] && !is_same(changed, theirs[i], find(own, changed)))
                return changed;
        }
    }
    return NULL;
}

static bool tell_change(const struct conclave_plugin *plugin, const char *path, const char *changed,
                        struct failure *failure)
{
    return failure_set_user(
        failure,
        "%s: uses `%s`, which has changed since the plug-in was built for version "
        "%.20s; build the plug-in again with the headers of version %s",
        path, changed, plugin->interface, CONCLAVE_INTERFACE);
}

/* A grown struct algorithm is larger than the plug-in's, or has less padding at its end. */
static bool has_layout(const struct conclave_plugin *plugin)
{
    static const char name[] = "struct algorithm";
    const char *before = find(plugin->declarations, name), *now = find(own, name);
    bool same = before != NULL && now != NULL && strcmp(before, now) == 0;
    return plugin->view_size == sizeof(struct node_view)
           && (same ? plugin->algorithm_size == sizeof(struct algorithm)
                    : plugin->algorithm_size <= sizeof(struct algorithm));
}

bool plugin_fits(const struct conclave_plugin *plugin, const struct library_file *file,
                 const char *path, struct failure *failure)
{
    bool used[DECLARATIONS_MAX] = {false};
    char changed[PLUGIN_NAME_MAX];
    const char *const *theirs = plugin->declarations;
    for (size_t i = 0; i < DECLARATIONS_MAX && theirs[i] != NULL; i++) {
        name_of(theirs[i], changed);
        used[i] = is_root(changed) || (strchr(changed, ' ') == NULL && has_text(file, changed));
    }
    if (first_change(theirs, used, changed) != NULL)
        return tell_change(plugin, path, changed, failure);
    if (!has_layout(plugin))
        return failure_set_user(
            failure,
            "%s: its tables have another layout (struct algorithm has %u bytes, "
            "not %zu); build it for this machine, without packed structs",
            path, plugin->algorithm_size, sizeof(struct algorithm));
    /* Now the tables can be read. */
    for (size_t i = 0; i < DECLARATIONS_MAX && theirs[i] != NULL; i++) {
        name_of(theirs[i], changed);
        used[i] |= has_option(plugin, changed);
    }
    return first_change(theirs, used, changed) == NULL
           || tell_change(plugin, path, changed, failure);
}

bool plugin_defines_later_name(const struct conclave_plugin *plugin, void *library,
                               char name[PLUGIN_NAME_MAX])
{
    for (const char *const *declaration = own; *declaration != NULL; declaration++) {
        name_of(*declaration, name);
        const bool is_later
            = starts_with(name, "node_") && find(plugin->declarations, name) == NULL;
        if (is_later && dlsym(library, name) != NULL)
            return true;
    }
    return false;
}
