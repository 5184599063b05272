/* Makes one measurement for each host, or pair of sites, in a file of round trips. */
#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/distinct.h"
#include "analysis/operate/import/ping.h"
#include "analysis/operate/import/sites.h"
#include "analysis/operate/import/tree.h"
#include "scenarios/language/samples/times.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/units.h"

/* ---- Between sites --------------------------------------------------------------------------- */

/* A table has a row and a column for each site, or a line for each pair. The cells can be separated
 * by blanks, commas, semicolons or bars. Other files can look like such a table and hold secrets,
 * so errors quote no cell. */

#define TITLE_LINES_MAX 20u

struct row {
    const char **cells;
    unsigned count, line;
    char mark; /* between its cells */
};

/* The end of the cell that begins here. A mark between quotes belongs to the cell. */
static char *cell_end(char *cell, char mark)
{
    const char marks[] = {mark, '\r', '\0'};
    char *quote = cell + (mark != ' ' ? strspn(cell, " ") : 0);
    char *closing = *quote == '"' ? strchr(quote + 1, '"') : NULL;
    char *rest = closing != NULL ? closing : cell;
    return rest + strcspn(rest, marks);
}

/* Splits a line. Commas and bars separate empty cells, too; blanks do not. `preferred` is the mark
 * of the table, or 0 while that is unknown. */
static void take_row(struct arena *arena, const char **next, const char *end, char preferred,
                     struct row *row)
{
    const char *stop = memchr(*next, '\n', (size_t) (end - *next));
    stop = stop != NULL ? stop : end;
    char *line = arena_text(arena, *next, (size_t) (stop - *next));
    *next = stop + (stop < end);
    row->count = 0;
    row->line++;
    const char *choice = "|;\t, "; /* the blank if the line has none of the others */
    while (*choice != ' ' && strchr(line, *choice) == NULL)
        choice++;
    const bool has_preferred = preferred != '\0' && strchr(line, preferred) != NULL;
    const char mark = row->mark = *(has_preferred ? &preferred : choice);
    const char *padding = mark == '|' ? " \t\"*_`" : " \""; /* with Markdown's emphasis */
    size_t room = 1;
    for (const char *c = line; *c != '\0'; c++)
        room += *c == mark;
    row->cells = arena_array(arena, room, sizeof *row->cells);
    for (char *c = line + strspn(line, mark == '|' ? " |" : " ");;) {
        char *cell = c;
        c = cell_end(cell, mark);
        const bool last = *c == '\0' || *c == '\r';
        *c = '\0';
        cell += strspn(cell, padding);
        for (char *tail = c; tail > cell && strchr(padding, tail[-1]) != NULL; tail--)
            tail[-1] = '\0';
        if (*cell != '\0' || mark != ' ')
            row->cells[row->count++] = cell;
        if (last)
            break;
        c++;
    }
    if (row->count > 0 && mark == '|' && *row->cells[row->count - 1] == '\0')
        row->count--; /* behind the last bar */
}

static bool is_time(const char *cell)
{
    return isdigit((unsigned char) *cell)
           && strspn(cell, "0123456789., msun\xC2\xB5") == strlen(cell)
           && strchr(cell, '.') == strrchr(cell, '.');
}

static bool is_empty(const char *cell)
{
    return *cell == '\0' || is_one_of(cell, "- x – —");
}

/* Whether the row is only a line of a Markdown table: |---|---| */
static bool is_ruler(const struct row *row)
{
    for (unsigned i = 0; i < row->count; i++)
        if (strspn(row->cells[i], "-: ") != strlen(row->cells[i]))
            return false;
    return row->count > 1;
}

/* Adds half of a round trip. Without a unit, it is in milliseconds, as everywhere. */
static bool add_time(struct reader *r, struct measurements *m, const char *from, const char *to,
                     const char *cell, unsigned line)
{
    const char *text = arena_format(r->arena, "%s%s", cell,
                                    isdigit((unsigned char) cell[strlen(cell) - 1]) ? "ms" : "");
    const char *why;
    sim_ns time;
    if (!read_duration(text, strlen(text), &time, &why)) {
        diagnostics_add(r->diagnostics, m->file->name, line, 0, NULL, 0, NULL,
                        "a round trip in this line %s", why);
        return false;
    }
    int64_t *times = arena_take(r->arena, sizeof *times);
    *times = time / 2;
    const struct measured one = {from, to, "", times, .count = 1, .lost = NAN, .line = line};
    ARRAY_APPEND(r->arena, m->list, m->count, one);
    return true;
}

/* The first row names the columns. Its first cell can be a title; `shift` is 1 if it is missing. */
static bool add_row(struct reader *r, struct measurements *m, const struct row *head,
                    const struct row *row, unsigned shift)
{
    for (unsigned i = 1; i < row->count; i++) {
        if (is_empty(row->cells[i]) || i < shift || i - shift >= head->count)
            continue;
        if (!is_time(row->cells[i])) {
            diagnostics_add(r->diagnostics, m->file->name, row->line, 0, NULL, 0,
                            row->mark == ' ' ? "write a time such as `80` or `80ms`, or `-`; put a "
                                               "name with blanks in quotes"
                                             : "write a time such as `80` or `80ms`, or `-`",
                            "column %u is not a round-trip time", i + 1);
            return false;
        }
        if (!add_time(r, m, row->cells[0], head->cells[i - shift], row->cells[i], row->line))
            return false;
    }
    return true;
}

static bool has_cell(const struct row *row, const char *text)
{
    for (unsigned i = 0; i < row->count; i++)
        if (strcmp(row->cells[i], text) == 0)
            return true;
    return false;
}

enum table_form { NO_TABLE, MATRIX, PAIRS, UNEVEN_MATRIX };

/* How the rows look: all names in the first one and a name with times in the others, or two names
 * and a time in each row. */
static enum table_form form_of(const struct row *first, const struct row *second)
{
    if (first->count > 1 && strcmp(first->cells[1], ":") == 0) /* `db1 : 0.45`, from fping -C */
        return NO_TABLE;
    const bool begins_with_names
        = first->count == 3 && !is_time(first->cells[0]) && !is_time(first->cells[1]);
    const bool second_is_pair
        = second->count == 3 && is_time(second->cells[2]) && !is_time(second->cells[1]);
    if (begins_with_names && (is_time(first->cells[2]) || second_is_pair))
        return PAIRS;
    for (unsigned i = 0; i < first->count; i++)
        if (is_time(first->cells[i]) || (i > 0 && strchr(first->cells[i], '=') != NULL))
            return NO_TABLE;
    if (first->count < 2 || second->count < 2 || is_time(second->cells[0]))
        return NO_TABLE;
    bool fits = second->count == first->count || second->count == first->count + 1;
    for (unsigned i = 1; i < second->count; i++)
        fits &= is_time(second->cells[i]) || is_empty(second->cells[i]);
    if (fits)
        return MATRIX;
    /* As a list of samples, such a table would give the times of one site to all links. */
    const char *last = second->cells[second->count - 1];
    const bool names_column = *second->cells[0] != '\0' && has_cell(first, second->cells[0]);
    const bool has_times = strcmp(second->cells[1], ":") != 0 && (is_time(last) || is_empty(last));
    return names_column && has_times && first->count > 2 ? UNEVEN_MATRIX : NO_TABLE;
}

/* The lines of a file, and the one that is read next. */
struct cursor {
    const char *next, *end;
    unsigned line; /* the one before `next` */
    char mark;     /* of the table; 0 until it is found */
};

/* The next row that is no empty line, comment or ruler. False at the end. */
static bool next_row(struct arena *arena, struct cursor *at, struct row *row)
{
    while (at->next < at->end) {
        row->line = at->line++;
        take_row(arena, &at->next, at->end, at->mark, row);
        if (row->count > 0 && *row->cells[0] != '#' && !is_ruler(row))
            return true;
    }
    row->count = 0;
    return false;
}

/* Whether the row is text below a table: it has no time, and begins with no column's name. */
static bool is_caption(const struct row *head, const struct row *row)
{
    unsigned times = 0, words = 0;
    for (unsigned i = 1; i < row->count; i++) {
        times += is_time(row->cells[i]);
        words += !is_time(row->cells[i]) && !is_empty(row->cells[i]);
    }
    /* A line with other marks than the table can be a sentence with a number. */
    if (times > 0 && (row->mark == head->mark || (words == 0 && head->mark != '|')))
        return false;
    return !has_cell(head, row->cells[0]);
}

/* `Hong Kong` is a site, but `RTT (ms)` heads a list of samples. So a heading with such names must
 * name a member or a row, unless it has bars. `at` is behind the first row. */
static bool heads_sites(struct cluster *c, struct cursor at, const struct row *head, struct row row)
{
    bool has_phrase = false;
    for (unsigned i = 1; i < head->count; i++) {
        has_phrase |= strpbrk(head->cells[i], " (") != NULL;
        for (uint32_t node = 0; head->mark != ' ' && node < c->nodes.count; node++)
            if (site_names_member(c, node, head->cells[i]))
                return true;
    }
    if (!has_phrase || head->mark == '|')
        return true;
    for (; row.count > 0; (void) next_row(&c->arena, &at, &row))
        if (*row.cells[0] != '\0' && strcmp(row.cells[0], head->cells[0]) != 0
            && has_cell(head, row.cells[0]))
            return true;
    return false;
}

/* Finds the first two rows of a table, and leaves `at` behind them. A matrix can stand below a
 * title. Pairs need bars or a header for that, because a line of any text can look like a pair. */
static enum table_form find_table(struct cluster *c, struct cursor *at, struct row *first,
                                  struct row *second)
{
    struct arena *arena = &c->arena;
    (void) next_row(arena, at, first);
    for (unsigned skipped = 0; first->count > 0 && skipped <= TITLE_LINES_MAX; skipped++) {
        (void) next_row(arena, at, second);
        enum table_form form = form_of(first, second);
        if (form == MATRIX && !heads_sites(c, *at, first, *second))
            form = NO_TABLE;
        const bool has_bars = first->mark == '|';
        const bool is_title = !has_bars && second->count > 0 && second->mark == '|';
        const bool has_header = form != PAIRS || !is_time(first->cells[2]);
        const bool is_distinct = has_bars || (has_header && first->mark == second->mark);
        if (form != NO_TABLE && !is_title && (skipped == 0 || is_distinct))
            return form;
        *first = *second;
    }
    return NO_TABLE;
}

static bool add_pair(struct reader *r, struct measurements *m, const struct row *row)
{
    return row->count < 3 || !is_time(row->cells[2])
           || add_time(r, m, row->cells[0], row->cells[1], row->cells[2], row->line);
}

static void add_site(struct arena *arena, struct measurements *m, struct distinct *known,
                     const char *site)
{
    (void) distinct_entry(known, site, strlen(site));
    if (known->count > m->site_count)
        ARRAY_APPEND(arena, m->sites, m->site_count, site);
}

static void list_sites(struct arena *arena, struct measurements *m)
{
    struct distinct known = {0};
    for (uint32_t i = 0; i < m->count; i++) {
        add_site(arena, m, &known, m->list[i].from);
        add_site(arena, m, &known, m->list[i].to);
    }
    distinct_free(&known);
}

/* Whether the file is a table of sites; if so, reads it. *good is false after a diagnostic. */
static bool read_site_table(struct cluster *c, const struct import_file *file,
                            struct measurements *into, bool *good)
{
    struct reader *reader = &c->reader;
    struct cursor at = {file->text, file->text + file->length, 0, '\0'};
    struct row first = {.count = 0}, row = {.count = 0};
    const enum table_form form = find_table(c, &at, &first, &row);
    if (form == NO_TABLE)
        return false;
    if (form == UNEVEN_MATRIX) {
        diagnostics_add(reader->diagnostics, file->name, row.line, 0, NULL, 0,
                        "write `-` for a missing time, and put a name with blanks in quotes",
                        "this row does not have one time for each column of line %u", first.line);
        *good = false;
        return true;
    }
    const unsigned shift = first.count == row.count || is_empty(first.cells[0]) ? 0 : 1;
    if (form == MATRIX)
        at.mark = first.mark = row.mark;
    into->table = true;
    *good = form == MATRIX || add_pair(reader, into, &first);
    for (; *good && row.count > 0; (void) next_row(reader->arena, &at, &row))
        if (form == PAIRS)
            *good = add_pair(reader, into, &row);
        else if (!is_caption(&first, &row))
            *good = add_row(reader, into, &first, &row, shift);
    list_sites(reader->arena, into);
    return true;
}

/* ---- From one machine ------------------------------------------------------------------------ */

static const char *const doubts[] = {
    [TRIPS_SINGLE] = NULL,
    [TRIPS_COARSE] = "this ping shows no fractions of a millisecond; `<1ms` counts as 1 ms",
    [TRIPS_SPREAD] = "this summary has no individual samples; the scenario has times with the same "
                     "best, worst, average and deviation",
    [TRIPS_AVERAGE] = "this summary has no individual samples, so the scenario has only their "
                      "average, and no spikes; use plain `ping`, `fping -C` or `mtr --raw`",
};

static bool refuse_line(struct reader *reader, const struct import_file *file,
                        const struct file_error *error)
{
    diagnostics_add(reader->diagnostics, file->name, error->line, 0, NULL, 0, error->hint, "%s",
                    file_error_sentence(reader->arena, error));
    return false;
}

/* `mtr --json`; the last hop counts. */
static bool read_json(struct reader *reader, struct measurements *into)
{
    struct input input = {.arena = reader->arena, .wrong = reader->diagnostics};
    const struct text text = {.input = &input,
                              .file = into->file,
                              .text = into->file->text,
                              .length = into->file->length,
                              .line = 1};
    const struct tree *report = tree_at(tree_first(tree_parse(&text, true, true), ""), "report");
    const struct tree *hops = tree_at(report, "hubs");
    if (hops == NULL || hops->last == NULL)
        return input_good(&input);
    const char *loss = tree_text(hops->last, "Loss%");
    const double average = strtod(tree_text(hops->last, "Avg"), NULL);
    struct measured m = {.from = "",
                         .to = clean_name(tree_text(report, "mtr.dst")),
                         .address = tree_text(hops->last, "host"),
                         .line = hops->last->word.line,
                         .lost = strtod(loss, NULL) / 100,
                         .sent = (uint32_t) strtoul(tree_text(hops->last, "Snt"), NULL, 10),
                         .doubt = doubts[TRIPS_AVERAGE]};
    if (!(m.lost >= 0 && m.lost <= 1))
        return refuse_line(
            reader, into->file,
            &(struct file_error){
                m.line, {loss, strlen(loss)}, "is not a loss between 0% and 100%", NULL});
    if (average > 0 && average < 1e9)
        ARRAY_APPEND(reader->arena, m.times, m.count, (int64_t) (average * 1e6 / 2));
    ARRAY_APPEND(reader->arena, into->list, into->count, m);
    return input_good(&input);
}

static bool has_same_host(const struct round_trips *a, const struct round_trips *b)
{
    return a == b || (*a->host != '\0' && strcmp(a->host, b->host) == 0);
}

/* Adds the sum of `first` and the later round trips to its host. */
static void add_host(struct arena *arena, const struct round_trips *first,
                     const struct round_trips *end, struct measurements *into)
{
    struct measured sum
        = {.from = "", .to = first->host, .address = first->address, .line = first->line};
    double sent = 0, lost = 0;
    for (const struct round_trips *t = first; t < end; t++) {
        if (!has_same_host(first, t))
            continue;
        for (uint32_t i = 0; i < t->count; i++)
            ARRAY_APPEND(arena, sum.times, sum.count, t->halves[i]);
        sent += t->sent;
        lost += t->lost;
        sum.doubt = sum.doubt != NULL ? sum.doubt : doubts[t->source];
    }
    sum.sent = (uint32_t) fmin(sent, UINT32_MAX);
    sum.lost = sent > 0 ? lost / sent : NAN;
    if (sum.count > 0)
        times_sort(sum.times, sum.count);
    ARRAY_APPEND(arena, into->list, into->count, sum);
}

bool measurements_read(struct cluster *cluster, const struct import_file *file,
                       struct measurements *into)
{
    struct reader *reader = &cluster->reader;
    struct file_error error;
    uint32_t count;
    bool good = true;
    *into = (struct measurements){.file = file};
    if (file->text[strspn(file->text, " \r\n")] == '{')
        return read_json(reader, into);
    if (read_site_table(cluster, file, into, &good))
        return good;
    const struct round_trips *trips = read_measured_trips(
        reader->arena, (struct slice){file->text, file->length}, &count, &error);
    if (trips == NULL)
        return refuse_line(reader, file, &error);
    for (const struct round_trips *t = trips; t < trips + count; t++) {
        const struct round_trips *first = trips;
        while (!has_same_host(first, t))
            first++;
        if (first == t)
            add_host(reader->arena, t, trips + count, into);
    }
    return true;
}
