#include "scenarios/language/samples/stalls.h"

#include <stdlib.h>
#include <string.h>

#include "scenarios/language/samples/excerpt.h"
#include "scenarios/language/samples/lines.h"
#include "scenarios/language/samples/times.h"

const char *const stall_words[] = {"wake", "fsync", "cut"};
const char *const stall_faults[] = {"pause", "disk_stall", "isolate"};

struct reading {
    struct stall_file *file;
    struct file_error *error;
    bool has_begin, has_end;
};

static bool refuse(struct file_error *error, struct slice text, const char *what)
{
    error->text = text;
    error->what = what;
    return false;
}

static bool read_line(struct reading *r, struct slice line)
{
    struct stall_file *f = r->file;
    struct slice rest = line;
    const struct slice word = next_item(&rest), start = next_item(&rest), length = next_item(&rest);
    const size_t mark = slice_begins(length, ">=") ? 2 : slice_begins(length, "~");
    struct recorded_stall stall;
    if (length.length == 0 || rest.length > 0)
        return refuse(r->error, line, "does not have the columns " STALLS_HEADING);
    if (!read_scaled(start, SECOND, INT64_MAX / 2, &stall.at))
        return refuse(r->error, start, "is not a time in seconds since 1970");
    if (!read_scaled(behind(length, mark), MILLISECOND, 365 * DAY, &stall.length))
        return refuse(r->error, length, "is not a length in milliseconds");
    f->lower_bounds |= mark > 0;
    f->begin = stall.at < f->begin ? stall.at : f->begin;
    f->end = stall.at + stall.length > f->end ? stall.at + stall.length : f->end;
    for (unsigned kind = 0; kind < STALL_KIND_COUNT; kind++) {
        if (!is_word(word, stall_words[kind]))
            continue;
        if (f->stalls[kind] != NULL && stall.length > 0)
            f->stalls[kind][f->counts[kind]] = stall;
        f->counts[kind] += stall.length > 0;
        return true;
    }
    if (!is_word(word, "begin") && !is_word(word, "end"))
        return refuse(r->error, word, "is not one of wake, fsync, cut, begin and end");
    bool *seen = is_word(word, "begin") ? &r->has_begin : &r->has_end;
    if (*seen) /* the time between two recordings would count as calm */
        return refuse(r->error, word, "comes twice; a file can hold only one recording");
    *seen = true;
    return true;
}

static bool is_ignored(struct slice line)
{
    return line.length == 0 || line.text[0] == '#';
}

/* Only counts the stalls while the file has no room for them. */
static bool read_lines(struct slice text, struct stall_file *f, struct file_error *error)
{
    struct reading r = {f, error, false, false};
    const char *end = text.text + text.length;
    const struct slice heading = {STALLS_HEADING, strlen(STALLS_HEADING)};
    bool has_heading = false;
    memset(f->counts, 0, sizeof f->counts);
    f->begin = SIM_FOREVER;
    f->end = error->line = 0;
    for (const char *next = text.text; next < end;) {
        const struct slice line = next_line(&next, end);
        error->line++;
        if (is_ignored(line))
            continue;
        if (is_word(line, STALLS_HEADING))
            has_heading = true;
        else if (!has_heading) /* the file is of another kind, and can hold secrets */
            return check_no_gc_log(text, error)
                   && refuse(error, heading,
                             "must be the first line, as `conclave probe` writes it");
        else if (!read_line(&r, line))
            return false;
    }
    if (!has_heading)
        return refuse(error, heading, "is missing");
    f->has_span = r.has_begin && r.has_end;
    f->begin = (f->begin == SIM_FOREVER ? 0 : f->begin) - (r.has_begin ? 0 : STALLS_MARGIN);
    f->end += r.has_end ? 0 : STALLS_MARGIN;
    return f->end > f->begin || refuse(error, (struct slice){"end", 3}, "must be after `begin`");
}

static int by_time(const void *a, const void *b)
{
    const struct recorded_stall *x = a, *y = b;
    if (x->at != y->at)
        return x->at < y->at ? -1 : 1;
    return (x->length > y->length) - (x->length < y->length);
}

bool stalls_read(struct arena *arena, struct slice text, struct stall_file *into,
                 struct file_error *error)
{
    *into = (struct stall_file){.text = text};
    *error = (struct file_error){0};
    if (!read_lines(text, into, error))
        return false;
    for (unsigned kind = 0; kind < STALL_KIND_COUNT; kind++) {
        into->stalls[kind] = arena_array(arena, into->counts[kind], sizeof **into->stalls);
        if (into->stalls[kind] == NULL)
            return false;
    }
    (void) read_lines(text, into, error);
    for (unsigned kind = 0; kind < STALL_KIND_COUNT; kind++)
        qsort(into->stalls[kind], into->counts[kind], sizeof **into->stalls, by_time);
    return true;
}

/* ---- Files of scenarios ---------------------------------------------------------------------- */

static const void *read_table(struct reader *r, const struct table_reading *how, struct slice text)
{
    struct stall_file *file = arena_take(r->arena, sizeof *file);
    struct file_error error;
    if (file == NULL || stalls_read(r->arena, text, file, &error))
        return file;
    if (error.what != NULL)
        complain(r, how->at, error.hint, "%.200s, line %u: %s", how->path, error.line,
                 file_error_sentence(r->arena, &error));
    return NULL;
}

/* The recording without its comments. Each cell of the other lines was understood. */
static const char *write_excerpt(struct arena *arena, const void *value)
{
    const struct slice text = ((const struct stall_file *) value)->text;
    char *excerpt = arena_take(arena, text.length + 2), *to = excerpt;
    const char *next = text.text, *end = text.text + text.length;
    while (excerpt != NULL && next < end) {
        const struct slice line = next_line(&next, end);
        if (is_ignored(line))
            continue;
        memcpy(to, line.text, line.length);
        to += line.length;
        *to++ = '\n';
    }
    return excerpt;
}

const struct stall_file *read_stall_file(struct reader *r, const struct yaml *at, const char *path)
{
    const struct table_reading how
        = {at, path, "stalls", .read_table = read_table, .read_excerpt = read_table, write_excerpt};
    return read_table_file(r, &how);
}
