#include "analysis/patterns/system_option.h"

#include <string.h>

const struct yaml *system_option(struct arena *arena, const char *text)
{
    struct yaml *node = arena_take(arena, sizeof *node);
    struct source *source = arena_take(arena, sizeof *source);
    if (node == NULL || source == NULL || text == NULL)
        return NULL;
    *source = (struct source){"--system", text, strlen(text)};
    *node = (struct yaml){.kind = YAML_SCALAR,
                          .source = source,
                          .end = strlen(text),
                          .line = 1,
                          .column = 1,
                          .text = text,
                          .length = strlen(text)};
    return node;
}
