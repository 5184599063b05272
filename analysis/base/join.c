#include "analysis/base/join.h"

#include <string.h>

const char *join_separator(size_t index, size_t count, const char *last)
{
    if (index == 0)
        return "";
    return index + 1 < count ? ", " : last;
}

const char *join_list(struct arena *arena, const char *const *texts, size_t count, const char *last)
{
    const char *list = "";
    for (size_t i = 0; i < count; i++)
        list = arena_format(arena, "%s%s%s", list, join_separator(i, count, last), texts[i]);
    return list;
}

char *join_lines(struct arena *arena, const char *text)
{
    char *copy = arena_text(arena, text, strlen(text));
    for (char *end = strchr(copy, '\n'); end != NULL; end = strchr(end, '\n'))
        *end = ' ';
    return copy;
}
