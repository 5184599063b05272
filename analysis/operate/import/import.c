#include "analysis/operate/import/import.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "analysis/base/memory.h"
#include "analysis/operate/import/election.h"
#include "analysis/operate/import/misconfigurations.h"
#include "analysis/operate/import/side_files.h"
#include "analysis/operate/import/summary.h"
#include "analysis/operate/import/write.h"

#define ERRORS_MAX 4u /* lines that import_recognise() skips */

static bool make(struct cluster *c, const struct import_request *request,
                 struct import_result *result)
{
    struct ping ping;
    struct machines machines = {.recording_count = 0};
    struct scenario_parts parts = {.machines = &machines};
    if (request->ping != NULL) {
        const struct import_file *file
            = input_open(&c->input, request->ping, IMPORT_BYTES_MAX, BAD_BYTES_MARKED);
        if (file == NULL || !ping_read(c, file, &ping))
            return false;
        parts.ping = &ping;
    }
    if (!metrics_read(c, request->metrics, request->metrics_count, &machines))
        return false;
    if (!recordings_read(c, request->stalls, request->stalls_count, &machines))
        return false;
    if (!cluster_write(c, &parts))
        return false;
    result->text = c->text.text;
    result->size = c->text.length;
    result->summary = summarise(c);
    result->misconfigurations = cluster_misconfigurations(c, PLACES_AS_GIVEN);
    result->is_unrecognised
        = c->input.file_count > 0 && c->election->participants == NULL && c->store == NULL;
    /* The notes have the effects, at the lines of the configuration. */
    result->warnings.skipped = WARNING_ON_FILE | WARNING_ON_EFFECTS;
    warning_list_add(&result->warnings, c->scenario, true);
    return true;
}

bool import_make(const struct import_request *request, struct import_result *result)
{
    const struct cluster_request wanted = {
        .files = request->files,
        .file_count = request->file_count,
        .first = request->first,
        .system = request->system,
        .name = request->name,
        .nodes = request->nodes,
        .set = request->set,
        .set_count = request->set_count,
        .output = request->output,
    };
    *result = (struct import_result){0};
    struct cluster *c = result->cluster = cluster_read(&wanted, &result->wrong, &result->notes);
    return c != NULL && make(c, request, result) && !diagnostics_any(&result->wrong);
}

bool import_save(const struct import_result *result, const char *path, struct failure *failure)
{
    struct output out = {0};
    return output_open(&out, path, OUTPUT_SCENARIO, failure)
           && side_files_save(result->cluster, &out, failure);
}

void import_free(struct import_result *result)
{
    cluster_free(result->cluster);
    diagnostics_clear(&result->wrong);
    diagnostics_clear(&result->notes);
    warning_list_clear(&result->warnings);
    *result = (struct import_result){0};
}

/* Sets *error_line to the line that makes the text unreadable, or to 0. */
static const char *recognise(const char *text, size_t length, unsigned *error_line)
{
    struct diagnostics wrong = {0}, notes = {0};
    struct cluster c = {0};
    c.input = (struct input){.arena = &c.arena, .wrong = &wrong, .notes = &notes};
    c.reader = (struct reader){.arena = &c.arena, .diagnostics = &wrong};
    const bool is_read = input_read_text(&c.input, text, length) && c.input.first != NULL;
    const struct election *first = is_read ? elections_find(&c, NULL) : NULL;
    const char *name = first != NULL ? first->profile->system.name : NULL;
    if (is_read && first == NULL && elections_suspect(&c, &name) == NULL)
        name = NULL;
    *error_line = wrong.count > 0 ? wrong.items[0].line : 0;
    diagnostics_clear(&wrong);
    diagnostics_clear(&notes);
    arena_free(&c.arena);
    return name;
}

/* The length of the text before a line, which counts from 1. */
static size_t length_before(const char *text, size_t length, unsigned line)
{
    size_t at = 0;
    for (; at < length && line > 1; at++)
        line -= text[at] == '\n';
    return at;
}

const char *import_recognise(const char *text, size_t length)
{
    const char *name = NULL;
    /* A configuration with an error is still one. The parts before and after the line show it. */
    for (unsigned tries = 0, line = 0; name == NULL && length > 0 && tries < ERRORS_MAX; tries++) {
        name = recognise(text, length, &line);
        if (name != NULL || line == 0)
            break;
        const size_t after = length_before(text, length, line + 1);
        name = recognise(text, length_before(text, length, line), &line);
        text += after;
        length -= after;
    }
    return name;
}

const char *import_recognise_file(const char *path)
{
    struct stat status;
    if (stat(path, &status) != 0 || !S_ISREG(status.st_mode)
        || (uintmax_t) status.st_size > IMPORT_BYTES_MAX)
        return NULL;
    FILE *file = fopen(path, "rb");
    if (file == NULL)
        return NULL;
    char *text = memory_resize(NULL, (size_t) status.st_size, 1);
    const char *name = import_recognise(text, fread(text, 1, (size_t) status.st_size, file));
    (void) fclose(file);
    free(text);
    return name;
}
