#include "analysis/playground/web_page.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "analysis/base/array.h"
#include "analysis/base/json.h"
#include "analysis/base/memory.h"
#include "analysis/base/program_path.h"
#include "scenarios/language/read/inputs.h"
#include "scenarios/language/text/text_stream.h"

#define FILE_SIZE_MAX ((size_t) 16 << 20)
#define PATH_SIZE 4096
#define DATA_ELEMENT "<script type=\"application/json\" id=\"scenario\">" /* in page/page.html */

/* Reads a file of at most FILE_SIZE_MAX bytes. The caller frees the text. */
static char *read_file(const char *path, struct failure *failure)
{
    FILE *file = fopen(path, "rb");
    char *text = file == NULL ? NULL : memory_resize(NULL, FILE_SIZE_MAX + 1, 1);
    size_t length = text == NULL ? 0 : fread(text, 1, FILE_SIZE_MAX, file);
    bool good = text != NULL && !ferror(file);
    if (!good)
        failure_set(failure, "%s: %s", path, strerror(memory_check_error(errno)));
    if (file != NULL)
        (void) fclose(file);
    if (good) {
        text[length] = '\0';
        return text;
    }
    free(text);
    return NULL;
}

char *web_page_read(struct failure *failure)
{
    /* Beside the build folder, or where `cmake --install` puts it. */
    static const char *const places[]
        = {"../build-playground/playground.html", "../share/conclave/playground.html"};
    char *folder = program_folder(), path[PATH_SIZE];
    for (size_t i = 0; folder != NULL && i < sizeof places / sizeof *places; i++) {
        (void) snprintf(path, sizeof path, "%s/%s", folder, places[i]);
        if (access(path, R_OK) == 0) {
            free(folder);
            return read_file(path, failure);
        }
    }
    const char *from = folder != NULL ? folder : "the folder of conclave";
    failure_set(failure,
                "this build has no playground: neither %s/%s nor %s/%s exists. In the source "
                "folder, `./bootstrap playground` builds it; the packages contain it",
                from, places[0], from, places[1]);
    free(folder);
    return NULL;
}

/* ---- The run --------------------------------------------------------------------------------- */

static void write_pair(struct json *j, const char *first, const char *second)
{
    json_begin(j, NULL, '[');
    json_text(j, NULL, first);
    json_text(j, NULL, second);
    json_end(j, ']');
}

/* What the scenarios need of their files, each part once. */
struct parts {
    struct arena arena;
    struct shared_input *all;
    unsigned count;
};

static void add_parts(struct parts *parts, const struct scenario *scenario)
{
    for (const struct shared_input *s = scenario_shared_inputs(scenario); s != NULL; s = s->next) {
        bool is_known = false;
        for (unsigned i = 0; i < parts->count; i++)
            is_known |= strcmp(parts->all[i].path, s->path) == 0
                        && strcmp(parts->all[i].excerpt, s->excerpt) == 0;
        if (!is_known)
            ARRAY_APPEND(&parts->arena, parts->all, parts->count, *s);
    }
}

/* The whole file if a scenario needs that, or else its excerpts. */
static const char *text_of_file(struct parts *parts, const char *path)
{
    const char *text = "";
    for (const struct shared_input *s = parts->all; s < parts->all + parts->count; s++) {
        if (strcmp(s->path, path) != 0)
            continue;
        if (*s->excerpt == '\0')
            return s->text;
        text = arena_format(&parts->arena, "%s%s", text, s->text);
    }
    return text;
}

static void write_inputs(struct json *j, const struct scenario *scenario,
                         struct scenario *const *others, unsigned other_count)
{
    struct parts parts = {0};
    add_parts(&parts, scenario);
    for (unsigned i = 0; i < other_count; i++)
        if (others[i] != NULL)
            add_parts(&parts, others[i]);
    for (unsigned i = 0; i < parts.count; i++) {
        unsigned first = 0;
        while (strcmp(parts.all[first].path, parts.all[i].path) != 0)
            first++;
        if (first == i)
            write_pair(j, parts.all[i].path, text_of_file(&parts, parts.all[i].path));
    }
    arena_free(&parts.arena);
}

char *web_page_data(const struct scenario *scenario, const char *name, const uint64_t *seed,
                    struct scenario *const *others, unsigned other_count)
{
    char number[24] = "", *text = NULL;
    size_t size = 0;
    FILE *out = memory_needed(text_stream(&text, &size));
    if (seed != NULL)
        (void) snprintf(number, sizeof number, "%" PRIu64, *seed);
    struct json j = {.out = out};
    json_begin(&j, NULL, '{');
    json_text(&j, "name", name);
    json_text(&j, "text", scenario->text);
    json_text(&j, "seed", number);
    json_text(&j, "variant", scenario_base(scenario));
    json_begin(&j, "changes", '[');
    unsigned count = 0;
    const struct override *changes = scenario_overrides(scenario, &count);
    for (unsigned i = 0; i < count; i++)
        write_pair(&j, changes[i].key, changes[i].value);
    json_end(&j, ']');
    json_begin(&j, "files", '[');
    write_inputs(&j, scenario, others, other_count);
    json_end(&j, ']');
    json_end(&j, '}');
    (void) fclose(out);
    return text;
}

/* In JSON, a `<` is always part of a text. Its escaped form cannot end the element. */
bool web_page_write(FILE *out, const char *page, const char *data, struct failure *failure)
{
    const char *place = strstr(page, DATA_ELEMENT);
    if (place == NULL)
        return failure_set(failure, "the page of the playground is damaged");
    place += strlen(DATA_ELEMENT);
    (void) fwrite(page, 1, (size_t) (place - page), out);
    for (const char *at = data; *at != '\0'; at++)
        if (*at == '<')
            fputs("\\u003c", out);
        else
            fputc(*at, out);
    fputs(place, out);
    return true;
}
