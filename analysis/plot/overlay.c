#include "analysis/plot/overlay.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include "analysis/base/array.h"
#include "analysis/base/memory.h"
#include "scenarios/language/diagnostic.h"
#include "scenarios/language/text/encoding.h"

#define FILE_MAX (1u << 20)
#define CELLS_MAX 256u /* of a row; further ones are ignored */
#define TITLE_LINES_MAX 100u

static const char *const column_names[OVERLAY_COLUMNS] = {"x", "y", "label", "metric"};

struct reading {
    const char *path;
    struct arena *arena;
    struct failure *failure;
    const char *at, *line_begin;
    unsigned line;
    char separator;
};

struct row {
    struct overlay_cell cells[CELLS_MAX];
    unsigned count, used;         /* `used` leaves out empty cells at the end */
    struct overlay_cell unclosed; /* the first cell with a wrong quote; its line is 0 if none */
};

struct header {
    unsigned places[OVERLAY_COLUMNS]; /* in a row; CELLS_MAX: there is no such column */
    unsigned count;
};

static const char *read_text(const char *path, struct arena *arena, struct failure *failure)
{
    char *text = arena_array(arena, FILE_MAX + 2, 1);
    FILE *in = strcmp(path, "-") == 0 ? stdin : fopen(path, "rb");
    size_t size = in == NULL ? 0 : fread(text, 1, FILE_MAX + 1, in);
    if (in == NULL || ferror(in))
        (void) failure_set_user(failure, "%s: %s", path, strerror(memory_check_error(errno)));
    else if (size > FILE_MAX)
        (void) failure_set_user(failure, "%s: this is no CSV file of at most 1 MiB", path);
    if (in != NULL && in != stdin)
        (void) fclose(in);
    if (failure->set)
        return NULL;
    struct source file = {path, text, size};
    struct diagnostics wrong = {0};
    if (!encoding_read(arena, &file, BAD_BYTES_NONE, &wrong))
        (void) failure_set_user(failure, "%s:%u:%u: " ENCODING_ERROR, path, wrong.items[0].line,
                                wrong.items[0].column);
    diagnostics_clear(&wrong);
    return failure->set ? NULL : file.text;
}

static bool is_blank(const struct reading *r, char c)
{
    return c != r->separator && (c == ' ' || c == '\t' || c == '\r');
}

static void skip_blanks(struct reading *r)
{
    while (is_blank(r, *r->at))
        r->at++;
}

/* Moves behind a text in quotes (RFC 4180). False: it does not end in this line. */
static bool skip_quoted(struct reading *r)
{
    for (r->at++; *r->at != '\0' && *r->at != '\n'; r->at++)
        if (*r->at == '"' && *++r->at != '"')
            return true;
    return false;
}

static const char *unquoted(struct arena *arena, const char *begin, const char *end)
{
    char *text = arena_take(arena, (size_t) (end - begin) + 1), *out = text;
    for (; begin < end; begin += *begin == '"' ? 2 : 1)
        *out++ = *begin;
    *out = '\0';
    return text;
}

/* Afterwards, `at` is a separator or the end of the line. False: the cell has a wrong quote. */
static bool read_cell(struct reading *r, struct overlay_cell *cell)
{
    skip_blanks(r);
    const char *begin = r->at;
    *cell = (struct overlay_cell){"", r->line, (unsigned) (begin - r->line_begin) + 1};
    const bool is_quoted = *begin == '"' && skip_quoted(r);
    if (is_quoted)
        cell->text = unquoted(r->arena, begin + 1, r->at - 1);
    skip_blanks(r);
    size_t length = strcspn(r->at, (const char[]){r->separator, '\n', '\0'});
    r->at += length;
    if (*begin == '"')
        return is_quoted && length == 0;
    while (length > 0 && is_blank(r, begin[length - 1]))
        length--;
    const char *text = length > 0 ? arena_text(r->arena, begin, length) : NULL;
    cell->text = text != NULL ? text : "";
    return true;
}

/* Reads a line, and moves to the next one. */
static void read_row(struct reading *r, struct row *row)
{
    row->count = row->used = row->unclosed.line = 0;
    for (bool more = true; more; r->at += *r->at != '\0') {
        struct overlay_cell cell;
        if (!read_cell(r, &cell) && row->unclosed.line == 0)
            row->unclosed = cell;
        if (row->count < CELLS_MAX) {
            row->cells[row->count++] = cell;
            row->used = *cell.text != '\0' ? row->count : row->used;
        }
        more = *r->at == r->separator;
    }
    r->line++;
    r->line_begin = r->at;
}

/* Returns the index of the first cell with this name, in any case; CELLS_MAX if there is none. */
static unsigned find_column(const struct row *row, const char *name)
{
    for (unsigned i = 0; i < row->used; i++)
        if (strcasecmp(row->cells[i].text, name) == 0)
            return i;
    return CELLS_MAX;
}

/* Reads up to the first line that names x and y with one of the separators. */
static bool find_header(struct reading *r, struct row *row)
{
    while (*r->at != '\0' && r->line <= TITLE_LINES_MAX) {
        const struct reading before = *r;
        for (const char *separator = ",;\t"; *separator != '\0'; separator++) {
            *r = before;
            r->separator = *separator;
            read_row(r, row);
            if (find_column(row, "x") < CELLS_MAX && find_column(row, "y") < CELLS_MAX)
                return true;
        }
    }
    return failure_set_user(r->failure, "%s:1:1: the first line must name the columns x and y",
                            r->path);
}

/* A column is not ignored if it is repeated, or looks like a misspelling of a missing one. */
static bool check_column(struct reading *r, const struct header *header, const struct row *row,
                         unsigned place)
{
    const struct overlay_cell *cell = &row->cells[place];
    for (unsigned k = 0; k < OVERLAY_COLUMNS; k++)
        if (strcasecmp(cell->text, column_names[k]) == 0)
            return header->places[k] == place
                   || failure_set_user(r->failure, "%s:%u:%u: repeated column `%s`", r->path,
                                       cell->line, cell->column, cell->text);
    for (unsigned k = 0; k < OVERLAY_COLUMNS; k++)
        if (header->places[k] == CELLS_MAX
            && nearest_name(cell->text, strlen(cell->text), &column_names[k], 1) != NULL)
            return failure_set_user(r->failure,
                                    "%s:%u:%u: unknown column `%.80s`; did you mean `%s`?", r->path,
                                    cell->line, cell->column, cell->text, column_names[k]);
    return true;
}

static bool read_header(struct reading *r, struct row *row, struct header *header)
{
    if (!find_header(r, row))
        return false;
    header->count = row->used;
    for (unsigned k = 0; k < OVERLAY_COLUMNS; k++)
        header->places[k] = find_column(row, column_names[k]);
    for (unsigned i = 0; i < row->used; i++)
        if (*row->cells[i].text != '\0' && !check_column(r, header, row, i))
            return false;
    return true;
}

/* The number of cells must fit, because a decimal comma without quotes would shift the columns. */
static bool add_point(struct reading *r, const struct header *header, const struct row *row,
                      struct overlay *overlay)
{
    const unsigned line = row->cells[0].line;
    struct overlay_point point = {0};
    if (row->used > header->count || row->count < header->count)
        return failure_set_user(r->failure, "%s:%u:1: expected %u cells as in the header, found %u",
                                r->path, line, header->count,
                                row->used > header->count ? row->used : row->count);
    if (overlay->count == OVERLAY_POINTS_MAX)
        return failure_set_user(r->failure, "%s:%u:1: an overlay has at most %u points", r->path,
                                line, OVERLAY_POINTS_MAX);
    for (unsigned k = 0; k < OVERLAY_COLUMNS; k++)
        if (header->places[k] < CELLS_MAX)
            point.cells[k] = row->cells[header->places[k]];
    ARRAY_APPEND(r->arena, overlay->points, overlay->count, point);
    return true;
}

bool overlay_read(const char *path, struct arena *arena, struct overlay *overlay,
                  struct failure *failure)
{
    *overlay = (struct overlay){.path = path};
    const char *text = read_text(path, arena, failure);
    if (text == NULL)
        return false;
    struct reading r = {path, arena, failure, text, text, 1, ','};
    struct row row;
    struct header header;
    if (!read_header(&r, &row, &header))
        return false;
    while (*r.at != '\0') {
        read_row(&r, &row);
        if (row.unclosed.line > 0)
            return failure_set_user(failure, "%s:%u:%u: a quoted cell must end with a quote", path,
                                    row.unclosed.line, row.unclosed.column);
        if (row.used > 0 && !add_point(&r, &header, &row, overlay))
            return false;
    }
    return overlay->count > 0 || failure_set_user(failure, "%s: the file has no points", path);
}
