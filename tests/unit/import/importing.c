#include "tests/unit/import/importing.h"

#include <criterion/criterion.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static struct imported import_these(struct import_request request)
{
    struct import_result result;
    struct imported i = {.good = import_make(&request, &result)};
    FILE *out = fmemopen(i.messages, sizeof i.messages - 1, "w");
    diagnostics_print(&result.wrong, out);
    diagnostics_print(&result.notes, out);
    if (result.summary != NULL)
        fputs(result.summary, out);
    fclose(out);
    if (i.good)
        i.scenario = strndup(result.text, result.size);
    import_free(&result);
    return i;
}

struct imported import_with(struct import_request request, const char *path, ...)
{
    const char *files[16];
    va_list more;
    va_start(more, path);
    for (; path != NULL; path = va_arg(more, const char *))
        files[request.file_count++] = path;
    va_end(more);
    request.files = files;
    return import_these(request);
}

const char *scratch_file(const char *name, const char *text)
{
    static char paths[8][256];
    static unsigned count;
    char folder[] = "/tmp/conclave-import-XXXXXX";
    cr_assert_not_null(mkdtemp(folder));
    char *path = paths[count++ % 8];
    (void) snprintf(path, sizeof paths[0], "%s/%s", folder, name);
    FILE *file = fopen(path, "wb");
    cr_assert_not_null(file);
    fputs(text, file);
    fclose(file);
    return path;
}

void scratch_remove(const char *path)
{
    char folder[256];
    (void) unlink(path);
    (void) snprintf(folder, sizeof folder, "%s", path);
    *strrchr(folder, '/') = '\0';
    (void) rmdir(folder);
}

struct imported import_text(const char *name, const char *text, struct import_request request)
{
    const char *path = scratch_file(name, text);
    struct imported i = import_with(request, path, (const char *) NULL);
    scratch_remove(path);
    return i;
}

void imported_free(struct imported *i)
{
    free(i->scenario);
}

void expect_all(const struct imported *i, ...)
{
    va_list texts;
    cr_assert(i->good, "%s", i->messages);
    va_start(texts, i);
    for (const char *text; (text = va_arg(texts, const char *)) != NULL;)
        cr_expect_not_null(strstr(i->scenario, text), "no `%s` in\n%s\n%s", text, i->scenario,
                           i->messages);
    va_end(texts);
}

void expect_messages(const struct imported *i, int good, ...)
{
    va_list texts;
    cr_expect_eq(i->good, good, "%s%s", i->messages, i->good ? i->scenario : "");
    va_start(texts, good);
    for (const char *text; (text = va_arg(texts, const char *)) != NULL;)
        cr_expect_not_null(strstr(i->messages, text), "no `%s` in\n%s", text, i->messages);
    va_end(texts);
}
