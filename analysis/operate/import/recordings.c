/* --stalls: the files of `conclave probe` become entries of `hiccups:`. */
#define _XOPEN_SOURCE 700

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/memory.h"
#include "analysis/operate/import/machines.h"
#include "analysis/operate/import/side_files.h"
#include "scenarios/language/samples/stalls.h"
#include "scenarios/language/text/ascii.h"

#define COLUMN_COUNT 3u /* of STALLS_HEADING */
#define COLUMNS_MAX 64u

/* The path of the file as seen from the folder; NULL if it is not inside. */
static const char *path_inside(struct arena *arena, const char *folder, const char *path)
{
    char real_folder[PATH_MAX], real[PATH_MAX];
    if (realpath(folder, real_folder) == NULL || realpath(path, real) == NULL) {
        (void) memory_check_error(errno);
        return NULL;
    }
    const size_t length = strlen(real_folder);
    const bool is_inside
        = length > 1 && strncmp(real, real_folder, length) == 0 && real[length] == '/';
    return is_inside ? text_copy(arena, real + length + 1, strlen(real) - length - 1) : NULL;
}

static bool find_place(struct cluster *c, struct recorded_file *r)
{
    const char *output
        = c->request.output != NULL && strcmp(c->request.output, "-") != 0 ? c->request.output : "";
    const char *name = base_name(output);
    const char *folder
        = name > output ? text_copy(&c->arena, output, (size_t) (name - output)) : ".";
    r->name = r->is_rewritten ? NULL : path_inside(&c->arena, folder, r->source.path);
    if (r->name != NULL)
        return true;
    if (*output == '\0')
        return cluster_refuse(c, &(struct item){.file = r->source.file},
                              "add `-o FILE.yaml`; then Conclave copies the recording beside it",
                              "a scenario can read only files in its own folder%s",
                              r->is_rewritten ? ", and in the form of `conclave probe`" : "");
    const struct import_file *file = r->source.file;
    const char *label
        = r->source.node == NO_NODE ? "" : arena_format(&c->arena, "-n%u", r->source.node + 1);
    const struct side_file *copy
        = side_files_add(c, label, (struct slice){file->text, file->length});
    r->name = copy->content.name;
    cluster_note(c, &(struct item){.file = file},
                 "the scenario reads the copy %s; keep the two together", copy->path);
    return true;
}

/* The cell of a line, without quotes and blanks. */
static struct slice cell_of(const char *at, char separator, unsigned column)
{
    for (bool quoted = false; column > 0 && *at != '\0' && *at != '\n'; at++) {
        quoted ^= *at == '"';
        column -= *at == separator && !quoted;
    }
    at += strspn(at, " \"");
    size_t length = strcspn(at, (const char[]){'"', '\r', '\n', separator, '\0'});
    while (length > 0 && at[length - 1] == ' ')
        length--;
    return (struct slice){at, length};
}

static bool find_columns(const char *heading, char separator, unsigned columns[COLUMN_COUNT])
{
    for (unsigned k = 0; k < COLUMN_COUNT; k++) {
        const struct slice name = cell_of(STALLS_HEADING, ',', k);
        for (columns[k] = 0; columns[k] < COLUMNS_MAX; columns[k]++) {
            const struct slice cell = cell_of(heading, separator, columns[k]);
            if (cell.length == name.length && memcmp(cell.text, name.text, name.length) == 0)
                break;
        }
        if (columns[k] == COLUMNS_MAX)
            return false;
    }
    return true;
}

/* Spreadsheets add quotes and columns, and use semicolons or tabs. The lines keep their numbers. */
static void rewrite(struct cluster *c, struct recorded_file *r)
{
    const char *at = r->source.file->text, *separator = ",;\t";
    unsigned columns[COLUMN_COUNT];
    const size_t length = strcspn(at, "\r\n");
    while (*separator != '\0' && !find_columns(at, *separator, columns))
        separator++;
    if (*separator == '\0'
        || (length == strlen(STALLS_HEADING) && memcmp(at, STALLS_HEADING, length) == 0))
        return;
    struct builder b;
    FILE *out = builder_open(&b, &c->arena);
    for (; *at != '\0'; at = line_after(at)) {
        for (unsigned k = 0;
             k < COLUMN_COUNT && cell_of(at, *separator, columns[0]).length > 0 && *at != '#';
             k++) {
            const struct slice cell = cell_of(at, *separator, columns[k]);
            fputs(k > 0 ? "," : "", out);
            for (size_t i = 0; i < cell.length; i++)
                fputc(cell.text[i] == ',' && *separator == ';' ? '.' : cell.text[i], out);
        }
        fputc('\n', out);
    }
    const char *text = builder_close(&b);
    struct import_file *file = arena_take(&c->arena, sizeof *file);
    *file = *r->source.file;
    file->text = text;
    file->length = strlen(text);
    r->source.file = file;
    r->is_rewritten = true;
}

static bool check_recording(struct cluster *c, const struct import_file *file,
                            struct machines *into)
{
    struct stall_file stalls;
    struct file_error error;
    if (!stalls_read(&c->arena, (struct slice){file->text, file->length}, &stalls, &error))
        return cluster_refuse(c, &(struct item){.file = file, .line = error.line}, error.hint, "%s",
                              file_error_sentence(&c->arena, &error));
    if (stalls.end - stalls.begin > into->recorded)
        into->recorded = stalls.end - stalls.begin;
    if (stalls.counts[STALL_WAKE] + stalls.counts[STALL_FSYNC] + stalls.counts[STALL_CUT] == 0)
        cluster_note(c, &(struct item){.file = file}, "%s has no stall", file->shown);
    if (stalls.counts[STALL_FSYNC] > 0 && into->sync.text != NULL)
        cluster_note(
            c, &(struct item){.file = file},
            "--stalls and --metrics both have the slow syncs. If they cover the same time, "
            "the scenario has them twice");
    return true;
}

bool recordings_read(struct cluster *c, const char *const *arguments, unsigned count,
                     struct machines *into)
{
    struct recorded_file *all = arena_array(&c->arena, count, sizeof *all);
    uint32_t *nodes = arena_array(&c->arena, count, sizeof *nodes);
    const char **names = arena_array(&c->arena, count, sizeof *names);
    if (count == 0)
        return true;
    for (unsigned i = 0; i < count; i++) {
        if (!measured_open(c, arguments[i], &all[i].source))
            return false;
        rewrite(c, &all[i]);
        if (!check_recording(c, all[i].source.file, into))
            return false;
        nodes[i] = all[i].source.node;
        names[i] = all[i].source.file->shown;
        for (unsigned k = 0; k < i; k++)
            if (nodes[k] == nodes[i] && nodes[i] != NO_NODE)
                return cluster_refuse(c, &(struct item){.file = all[i].source.file},
                                      "give each member one recording, as in `n2=FILE`",
                                      "%s is the recording of n%u already", names[k], nodes[i] + 1);
    }
    if (!measured_assign(c, all->source.file, nodes, names, count))
        return false;
    for (unsigned i = 0; i < count; i++) {
        all[i].source.node = nodes[i];
        if (!find_place(c, &all[i]))
            return false;
    }
    const struct item place = {.file = all->source.file};
    if (nodes[0] == NO_NODE && c->nodes.count > 1)
        cluster_note(c, &place,
                     "each member replays this recording from a different offset. For one member "
                     "only, write `--stalls n1=FILE`");
    else if (count < c->nodes.count)
        cluster_note(c, &place, "members without a recording never stall");
    into->recordings = all;
    into->recording_count = count;
    return true;
}
