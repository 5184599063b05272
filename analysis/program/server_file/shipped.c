#include "analysis/program/server_file/shipped.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "analysis/base/memory.h"
#include "analysis/program/load.h"
#include "analysis/runner/shipped.h"

#define HEAD_SIZE 1024
#define INSTALL_MAX 300

const char *shipped_install_line(struct arena *arena, const char *text)
{
    const char *line = strstr(text, "\n" SHIPPED_INSTALL);
    int length = 0;
    if (line == NULL)
        return NULL;
    line += strlen("\n" SHIPPED_INSTALL);
    while (length < INSTALL_MAX && line[length] >= ' ' && line[length] <= '~')
        length++;
    return arena_format(arena, "%.*s", length, line);
}

static bool read_head(struct arena *arena, struct shipped_server *s)
{
    char head[HEAD_SIZE] = "";
    FILE *file = fopen(s->path, "r");
    if (file == NULL) {
        (void) memory_check_error(errno);
        return false;
    }
    head[fread(head, 1, sizeof head - 1, file)] = '\0';
    (void) fclose(file);
    const char *about = head + strspn(head, "# ");
    s->about = arena_format(arena, "%.*s", (int) strcspn(about, "\n"), about);
    s->install = shipped_install_line(arena, head);
    return s->install != NULL;
}

size_t shipped_servers(struct arena *arena, struct shipped_server **all)
{
    const char *folder = program_find_library(arena, "servers");
    struct shipped files = shipped_names(folder);
    size_t count = 0;
    *all = arena_array(arena, files.count + 1, sizeof **all);
    for (size_t i = 0; i < files.count; i++) {
        struct shipped_server s = {.name = arena_format(arena, "%s.yaml", files.names[i])};
        s.path = arena_format(arena, "%s/%s", folder, s.name);
        if (read_head(arena, &s))
            (*all)[count++] = s;
    }
    shipped_free(&files);
    return count;
}
