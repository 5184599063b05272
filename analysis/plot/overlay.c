#include "analysis/plot/overlay.h"

#include <errno.h>
#include <string.h>

#include "analysis/base/array.h"
#include "scenarios/language/diagnostic.h"

#define FILE_MAX (1u << 20)

static const char *const column_names[OVERLAY_COLUMNS] = {"x", "y", "label", "metric"};

struct reading {
    const char *path;
    struct arena *arena;
    struct failure *failure;
    const char *at, *line_begin;
    unsigned line;
};

static const char *read_text(const char *path, struct arena *arena, struct failure *failure)
{
    char *text = arena_array(arena, FILE_MAX + 2, 1);
    if (!arena_check(arena, failure))
        return NULL;
    FILE *in = strcmp(path, "-") == 0 ? stdin : fopen(path, "rb");
    const size_t size = in == NULL ? 0 : fread(text, 1, FILE_MAX + 1, in);
    if (in == NULL || ferror(in))
        (void) (errno == ENOMEM ? failure_set : failure_set_user)(failure, "%s: %s", path,
                                                                  strerror(errno));
    else if (size > FILE_MAX || strlen(text) < size)
        (void) failure_set_user(failure, "%s: this is no CSV file of at most 1 MiB", path);
    if (in != NULL && in != stdin)
        (void) fclose(in);
    return failure->set ? NULL : text;
}

/* Copies a text in quotes (RFC 4180), and moves behind it. False: it does not end in this line. */
static bool read_quoted(struct reading *r, FILE *out)
{
    for (r->at++; *r->at != '\0' && *r->at != '\n'; r->at++) {
        if (*r->at == '"' && *++r->at != '"')
            return true;
        fputc(*r->at, out);
    }
    return false;
}

/* Afterwards, `at` is a comma or the end of the line. */
static bool read_cell(struct reading *r, struct overlay_cell *cell)
{
    struct builder b;
    FILE *out = builder_open(&b, r->arena);
    bool closed = true;
    r->at += strspn(r->at, " \t");
    *cell = (struct overlay_cell){NULL, r->line, (unsigned) (r->at - r->line_begin) + 1};
    if (*r->at == '"') {
        closed = read_quoted(r, out);
    } else {
        size_t length = strcspn(r->at, ",\n");
        while (length > 0 && strchr(" \t\r", r->at[length - 1]) != NULL)
            length--;
        fwrite(r->at, 1, length, out);
        r->at += length;
    }
    cell->text = builder_close(&b);
    r->at += strspn(r->at, " \t\r");
    if (closed && strchr(",\n", *r->at) != NULL)
        return arena_check(r->arena, r->failure);
    return failure_set_user(r->failure, "%s:%u:%u: a quoted cell must end with a quote", r->path,
                            cell->line, cell->column);
}

/* Reads the next line that is not empty. *count is 0 at the end of the file. */
static bool read_row(struct reading *r, struct overlay_cell cells[OVERLAY_COLUMNS], unsigned *count)
{
    for (; *r->at != '\0' && strchr(" \t\r\n", *r->at) != NULL; r->at++) {
        r->line += *r->at == '\n';
        r->line_begin = *r->at == '\n' ? r->at + 1 : r->line_begin;
    }
    *count = 0;
    for (bool more = *r->at != '\0'; more; r->at += more) {
        if (*count == OVERLAY_COLUMNS)
            return failure_set_user(
                r->failure, "%s:%u:%u: too many cells; the columns are x, y, label and metric",
                r->path, r->line, (unsigned) (r->at - r->line_begin) + 1);
        if (!read_cell(r, &cells[(*count)++]))
            return false;
        more = *r->at == ',';
    }
    return true;
}

static bool fail_column(struct reading *r, const struct overlay_cell *cell)
{
    const char *near = nearest_name(cell->text, strlen(cell->text), column_names, OVERLAY_COLUMNS);
    return failure_set_user(
        r->failure, "%s:%u:%u: unknown or repeated column `%.80s`; %s", r->path, cell->line,
        cell->column, cell->text,
        near != NULL && strcmp(near, cell->text) != 0
            ? builder_format(r->arena, "did you mean `%s`?", near)
            : "the first line names the columns: x, y, and perhaps label and metric");
}

/* Sets what each of the *count cells of a row is. */
static bool read_header(struct reading *r, unsigned order[OVERLAY_COLUMNS], unsigned *count)
{
    struct overlay_cell cells[OVERLAY_COLUMNS];
    bool seen[OVERLAY_COLUMNS] = {false};
    if (!read_row(r, cells, count))
        return false;
    for (unsigned i = 0; i < *count; i++) {
        unsigned column = 0;
        while (column < OVERLAY_COLUMNS && strcmp(cells[i].text, column_names[column]) != 0)
            column++;
        if (column == OVERLAY_COLUMNS || seen[column])
            return fail_column(r, &cells[i]);
        seen[column] = true;
        order[i] = column;
    }
    return (seen[OVERLAY_X] && seen[OVERLAY_Y])
           || failure_set_user(r->failure, "%s:%u:1: the first line must name the columns x and y",
                               r->path, r->line);
}

bool overlay_read(const char *path, struct arena *arena, struct overlay *overlay,
                  struct failure *failure)
{
    *overlay = (struct overlay){.path = path};
    const char *text = read_text(path, arena, failure);
    if (text == NULL)
        return false;
    text += strncmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0; /* spreadsheets write this mark */
    struct reading r = {path, arena, failure, text, text, 1};
    struct overlay_cell cells[OVERLAY_COLUMNS];
    unsigned order[OVERLAY_COLUMNS] = {0}, columns, count;
    if (!read_header(&r, order, &columns))
        return false;
    while (read_row(&r, cells, &count) && count > 0) {
        struct overlay_point point = {0};
        if (count != columns)
            return failure_set_user(failure,
                                    "%s:%u:1: expected %u cells as in the first line, found %u",
                                    path, r.line, columns, count);
        if (overlay->count == OVERLAY_POINTS_MAX)
            return failure_set_user(failure, "%s:%u:1: an overlay has at most %u points", path,
                                    r.line, OVERLAY_POINTS_MAX);
        for (unsigned i = 0; i < count; i++)
            point.cells[order[i]] = cells[i];
        if (!ARRAY_APPEND(arena, overlay->points, overlay->count, point))
            return arena_check(arena, failure);
    }
    return !failure->set
           && (overlay->count > 0 || failure_set_user(failure, "%s: the file has no points", path));
}
