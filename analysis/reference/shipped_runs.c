#include "analysis/reference/shipped_runs.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "analysis/base/memory.h"
#include "analysis/reference/systems.h"
#include "analysis/runner/shipped.h"

static bool goes_on(char c)
{
    return c == '_' || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
}

/* Whether `name` is a whole word in [text, end). */
static bool has_name(const char *text, const char *end, const char *name)
{
    size_t length = strlen(name);
    for (const char *at = text; at < end; at++)
        if ((at == text || !goes_on(at[-1])) && strncmp(at, name, length) == 0
            && !goes_on(at[length]))
            return true;
    return false;
}

/* Finds `algorithm: NAME` at the top or in a variant, and the names in the lists that `draw`
 * allows: `algorithm: [NAME, …]` and `algorithm: {NAME: weight, …}`. */
static bool text_runs(const char *text, const char *algorithm)
{
    static const char key[] = "algorithm: ";
    for (const char *at = strstr(text, key); at != NULL; at = strstr(at + 1, key)) {
        const char *value = at + sizeof key - 1;
        const char *closing = *value == '[' ? "]" : *value == '{' ? "}" : ",}\n#";
        const char *end = value + strcspn(value, closing);
        if (has_name(value, end, algorithm))
            return true;
    }
    return false;
}

/* Finds `system: NAME` or `system: NAME VERSION` of a system with this algorithm. */
static bool text_names_system(const char *text, const char *algorithm)
{
    static const char key[] = "system: ";
    for (const char *at = strstr(text, key); at != NULL; at = strstr(at + 1, key)) {
        char name[64];
        const char *value = at + sizeof key - 1;
        const size_t length = strcspn(value, " ,}\n#");
        if (length >= sizeof name)
            continue;
        memcpy(name, value, length);
        name[length] = '\0';
        if (system_runs(name, algorithm))
            return true;
    }
    return false;
}

/* The start of the file, or NULL. */
static const char *read_start(struct arena *arena, const char *path)
{
    static const size_t most = 1 << 16;
    FILE *file = fopen(path, "rb");
    if (file == NULL) {
        (void) memory_check_error(errno);
        return shipped_text(path);
    }
    char *text = arena_take(arena, most);
    text[fread(text, 1, most - 1, file)] = '\0';
    (void) fclose(file);
    return text;
}

bool shipped_runs(const char *name, const char *algorithm)
{
    struct arena arena = {0};
    const char *path = shipped_find(&arena, name);
    const char *text = path == NULL ? NULL : read_start(&arena, path);
    const bool runs
        = text != NULL && (text_runs(text, algorithm) || text_names_system(text, algorithm));
    arena_free(&arena);
    return runs;
}
