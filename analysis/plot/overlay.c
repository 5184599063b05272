#include "analysis/plot/overlay.h"

#include <errno.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/memory.h"
#include "scenarios/language/diagnostic.h"
#include "scenarios/language/samples/heading.h"
#include "scenarios/language/samples/table.h"
#include "scenarios/language/text/encoding.h"

#define FILE_MAX (1u << 20)
#define NO_COLUMN UINT32_MAX

static const char *const column_names[OVERLAY_COLUMNS] = {"x", "y", "label", "metric"};

struct reading {
    const char *path;
    struct arena *arena;
    struct failure *failure;
    struct text_table table;
    uint32_t places[OVERLAY_COLUMNS]; /* in a row; or NO_COLUMN */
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

/* The first column with this name, in any case; or NO_COLUMN. */
static uint32_t find_column(const struct text_table *t, const char *name)
{
    struct slice rest = t->heading.text;
    for (uint32_t column = 0; rest.text != NULL; column++)
        if (is_word(table_take_cell(&rest, t->separator), name))
            return column;
    return NO_COLUMN;
}

static bool names_x_and_y(const struct text_table *t)
{
    return find_column(t, "x") != NO_COLUMN && find_column(t, "y") != NO_COLUMN;
}

static bool begins_rows(const struct text_table *above, struct slice)
{
    return names_x_and_y(above);
}

/* A label can begin with `#`. */
static const struct table_kind table_of_points = {NULL, begins_rows, .has_comments = false};

static struct overlay_cell cell_of(struct reading *r, const struct table_line *line,
                                   struct slice cell)
{
    char *text = arena_take(r->arena, cell.length + 1), *end = text;
    for (size_t i = 0; i < cell.length; i++) {
        *end++ = cell.text[i];
        i += slice_begins(behind(cell, i), "\"\"");
    }
    return (struct overlay_cell){text, line->number, (unsigned) (cell.text - line->start) + 1};
}

/* A column is not ignored if it is repeated, or looks like a misspelling of a missing one. */
static bool check_column(struct reading *r, struct slice name, uint32_t place)
{
    const struct overlay_cell cell = cell_of(r, &r->table.heading, name);
    for (unsigned k = 0; k < OVERLAY_COLUMNS; k++)
        if (is_word(name, column_names[k]))
            return r->places[k] == place
                   || failure_set_user(r->failure, "%s:%u:%u: repeated column `%s`", r->path,
                                       cell.line, cell.column, cell.text);
    for (unsigned k = 0; k < OVERLAY_COLUMNS; k++)
        if (r->places[k] == NO_COLUMN
            && nearest_name(cell.text, strlen(cell.text), &column_names[k], 1) != NULL)
            return failure_set_user(r->failure,
                                    "%s:%u:%u: unknown column `%.80s`; did you mean `%s`?", r->path,
                                    cell.line, cell.column, cell.text, column_names[k]);
    return true;
}

/* Refuses a heading like `x,y (ms)`. */
static bool check_plain_names(struct reading *r)
{
    struct text_table t = r->table;
    for (struct table_line line = t.first_line; table_has_line(&line); table_advance(&line)) {
        table_set_heading(&t, line);
        for (struct slice cells = line.text; cells.text != NULL;) {
            const struct slice name = table_take_cell(&cells, t.separator);
            struct slice rest = name;
            const struct slice axis = next_letters(&rest);
            const bool has_unit = unit_in_name(rest) != NULL || has(rest, "(") || has(rest, "[");
            if (!has_unit || !(is_word(axis, "x") || is_word(axis, "y")))
                continue;
            const struct overlay_cell cell = cell_of(r, &line, name);
            return failure_set_user(r->failure,
                                    "%s:%u:%u: the heading `%.80s` has a unit; name the column "
                                    "`%c`, and write each time with its unit, as in `12ms`",
                                    r->path, cell.line, cell.column, cell.text, axis.text[0]);
        }
    }
    return true;
}

static bool find_columns(struct reading *r)
{
    const struct text_table *t = &r->table;
    if (!names_x_and_y(t))
        return check_plain_names(r)
               && failure_set_user(r->failure,
                                   "%s:1:1: the first line must name the columns x and y", r->path);
    for (unsigned k = 0; k < OVERLAY_COLUMNS; k++)
        r->places[k] = find_column(t, column_names[k]);
    struct slice rest = t->heading.text;
    for (uint32_t place = 0; place < t->column_count; place++) {
        const struct slice name = table_take_cell(&rest, t->separator);
        if (name.length > 0 && !check_column(r, name, place))
            return false;
    }
    return true;
}

static bool add_point(struct reading *r, const struct table_line *row, struct overlay *overlay)
{
    struct overlay_point point = {0};
    if (!table_row_fits(&r->table, row->text)) {
        const struct file_error error = table_misfit(&r->table, row, r->arena);
        return failure_set_user(r->failure, "%s:%u:1: %s; %s", r->path, error.line,
                                file_error_sentence(r->arena, &error), error.hint);
    }
    if (overlay->count == OVERLAY_POINTS_MAX)
        return failure_set_user(r->failure, "%s:%u:1: an overlay has at most %u points", r->path,
                                row->number, OVERLAY_POINTS_MAX);
    for (unsigned k = 0; k < OVERLAY_COLUMNS; k++)
        if (r->places[k] != NO_COLUMN)
            point.cells[k]
                = cell_of(r, row, table_cell(row->text, r->table.separator, r->places[k]));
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
    struct reading r
        = {path, arena, failure,
           .table = text_table_of((struct slice){text, strlen(text)}, &table_of_points)};
    if (!find_columns(&r))
        return false;
    for (struct table_line row = r.table.first_row; table_has_line(&row); table_advance(&row))
        if (!add_point(&r, &row, overlay))
            return false;
    return overlay->count > 0 || failure_set_user(failure, "%s: the file has no points", path);
}
