#include "analysis/plot/choice.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/phrase.h"
#include "analysis/compare/captions.h"

struct names {
    const char **all;
    unsigned count;
};

struct part {
    const char *text;
    size_t length;
};

static bool is_text(struct part part, const char *text, size_t length)
{
    return part.length == length && memcmp(part.text, text, length) == 0;
}

static size_t item_length(const char *list, const char *separator)
{
    const char *end = strstr(list, separator);
    return end != NULL ? (size_t) (end - list) : strlen(list);
}

static const char *next_item(const char *list, const char *separator)
{
    list += item_length(list, separator);
    return *list != '\0' ? list + strlen(separator) : list;
}

static bool is_listed(struct part part, const char *list, const char *separator)
{
    for (; *list != '\0'; list = next_item(list, separator))
        if (is_text(part, list, item_length(list, separator)))
            return true;
    return false;
}

static bool has_part(const struct run_groups *groups, const struct run_group *g, struct part part)
{
    const char *title = g->texts[GROUP_SCENARIO], *algorithm = g->texts[GROUP_ALGORITHM];
    const struct phrase number = phrase_format("text %u", g->text_number);
    return is_text(part, algorithm, strlen(algorithm))
           || is_text(part, number.text, strlen(number.text)) || is_listed(part, title, ", ")
           || is_text(part, title, groups_title_length(groups, title))
           || is_listed(part, g->texts[GROUP_VARIANT], ", ")
           || is_listed(part, g->texts[GROUP_SETTINGS], "\n") || is_listed(part, g->origin, ", ");
}

static bool has_parts(const struct run_groups *groups, const struct run_group *g, const char *name,
                      const char *caption)
{
    bool has_all = *name != '\0';
    for (; has_all && *name != '\0'; name = next_item(name, ", ")) {
        const struct part part = {name, item_length(name, ", ")};
        has_all = has_part(groups, g, part) || is_listed(part, caption, ", ")
                  || is_listed(part, g->short_name, ", ");
    }
    return has_all;
}

static bool is_whole_name(const struct run_groups *groups, const char *name)
{
    for (const struct run_group *g = groups->groups; g < groups->groups + groups->count; g++)
        if (strcmp(g->name, name) == 0 || strcmp(g->texts[GROUP_VARIANT], name) == 0)
            return true;
    return false;
}

static void add_names(const struct run_groups *groups, const char *name, struct arena *arena,
                      struct names *names)
{
    const unsigned before = names->count;
    const bool is_whole = is_whole_name(groups, name);
    for (uint32_t i = 0; !is_whole && i < groups->count; i++)
        if (has_parts(groups, &groups->groups[i], name,
                      caption_variant(arena, groups->groups[i].name)))
            (void) ARRAY_APPEND(arena, names->all, names->count,
                                builder_format(arena, "%s", groups->groups[i].name));
    if (names->count == before)
        (void) ARRAY_APPEND(arena, names->all, names->count, name);
}

bool choice_expand(struct database *database, const char *const **names, struct arena *arena,
                   struct failure *failure)
{
    struct run_groups groups = {0};
    struct names expanded = {0};
    if (*names == NULL)
        return true;
    const bool good = groups_read(database, NULL, &groups, failure);
    for (const char *const *name = *names; good && *name != NULL; name++)
        add_names(&groups, *name, arena, &expanded);
    (void) ARRAY_APPEND(arena, expanded.all, expanded.count, NULL);
    groups_free(&groups);
    *names = expanded.all;
    return good && arena_check(arena, failure);
}
