#include "scenarios/language/read/inputs.h"

#include <stdio.h>
#include <string.h>

#include "scenarios/language/read/parameters.h"
#include "scenarios/language/text/digest.h"

static input_watcher *present_watcher;

void inputs_watch(input_watcher *watcher)
{
    present_watcher = watcher;
}

static void tell_watcher(struct reader *r, const char *path)
{
    const char *file = r->scenario->file, *slash = strrchr(file, '/');
    const char *whole = arena_format(r->arena, "%.*s%s",
                                     slash == NULL ? 0 : (int) (slash + 1 - file), file, path);
    const char *refusal = whole == NULL ? NULL : present_watcher(whole, r->arena);
    if (refusal != NULL)
        diagnostics_add(r->diagnostics, file, 0, 0, NULL, 0, NULL, "%s", refusal);
}

/* False if the path is there already, or if memory is out. */
static bool add_digest(struct reader *r, const char *path, const char *text, size_t length)
{
    const char *before = r->scenario->inputs;
    sim_assert(before != NULL);
    size_t kept = strlen(before) - 1; /* without the last brace */
    char *entry = arena_take(r->arena, 6 * strlen(path) + 4), *end = entry;
    char *inputs = arena_take(r->arena, kept + 6 * strlen(path) + DIGEST_TEXT_SIZE + 8);
    if (entry == NULL || inputs == NULL)
        return false;
    write_json_text(&end, path, strlen(path));
    (void) strcpy(end, ":");
    if (strstr(before, entry) != NULL)
        return false;
    struct digest digest;
    char digits[DIGEST_TEXT_SIZE];
    digest_begin(&digest);
    digest_add(&digest, text, length);
    digest_end(&digest, digits);
    (void) sprintf(inputs, "%.*s%s%s\"%s\"}", (int) kept, before, kept > 1 ? "," : "", entry,
                   digits);
    r->scenario->inputs = inputs;
    return true;
}

void note_input(struct reader *r, const char *path, const char *text, size_t length)
{
    if (add_digest(r, path, text, length) && present_watcher != NULL)
        tell_watcher(r, path);
}

void note_input_in_memory(struct reader *r, const char *path, const char *text, size_t length)
{
    (void) add_digest(r, path, text, length);
}
