/* Other files can look like a table of sites and hold secrets, so errors quote no cell. */
#include "analysis/operate/import/site_table.h"

#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/distinct.h"
#include "analysis/operate/import/sites.h"
#include "scenarios/language/samples/heading.h"
#include "scenarios/language/samples/outcome.h"
#include "scenarios/language/samples/rows.h"

#define PAIR_CELLS 3u

enum table_form {
    NO_TABLE,
    MATRIX,
    UNQUOTED_MATRIX, /* blanks separate the cells, and also the words of a name */
    PAIRS,           /* two names and a time, in this order */
    NAMED_PAIRS,     /* the heading names these columns, and can have others */
    UNNAMED_PAIRS,   /* two columns have names, and the heading does not say what they are */
};

struct pair_columns {
    uint32_t from, to, time;
};

struct site_table {
    struct cluster *cluster;
    struct text_table table;
    struct samples times;
    struct measurements *into;
};

/* ---- Cells ----------------------------------------------------------------------------------- */

static struct slice without_comment(struct slice line)
{
    const struct slice comment = after(line, " # ");
    if (comment.text != NULL)
        line.length -= comment.length + strlen(" # ");
    return line;
}

/* Markdown can have `**db1**`. */
static struct slice without_emphasis(struct slice cell, char separator)
{
    while (separator == '|' && cell.length > 1 && strchr("*_`", cell.text[0]) != NULL
           && cell.text[cell.length - 1] == cell.text[0])
        cell = trimmed(cell.text + 1, cell.length - 2);
    return cell;
}

static struct slice take_cell(struct slice *rest, char separator)
{
    return without_emphasis(table_take_cell(rest, separator), separator);
}

static struct slice cell_at(const struct text_table *t, struct slice line, uint32_t column)
{
    return without_emphasis(table_cell(line, t->separator, column), t->separator);
}

/* An address has more than one point, and a date more than one hyphen. */
static bool is_time(struct slice cell)
{
    return begins_with_digit(cell)
           && strspn(cell.text, "0123456789.,eE+- msun\xC2\xB5") >= cell.length
           && !has(after(cell, "."), ".") && !has(after(cell, "-"), "-");
}

static bool is_empty(struct slice cell)
{
    static const char *const marks[] = {"", "x", "–", "—", NULL};
    return is_any_word(cell, marks) || is_lost(cell);
}

static bool is_same(struct slice a, struct slice b)
{
    return a.length > 0 && slices_equal(a, b);
}

static bool has_column(const struct text_table *t, struct slice name)
{
    for (struct slice rest = t->heading.text; rest.text != NULL;)
        if (is_same(take_cell(&rest, t->separator), name))
            return true;
    return false;
}

/* What a line has behind its first cell. */
struct cell_counts {
    uint32_t times, words;
};

static struct cell_counts counts_of(struct slice line, char separator)
{
    struct cell_counts counts = {0};
    for ((void) take_cell(&line, separator); line.text != NULL;) {
        const struct slice cell = take_cell(&line, separator);
        counts.times += is_time(cell);
        counts.words += !is_time(cell) && !is_empty(cell);
    }
    return counts;
}

/* ---- The form -------------------------------------------------------------------------------- */

/* Two names and a time. `db1 : 0.45` comes from fping -C. */
static bool is_pair(struct slice line, char separator)
{
    if (table_cell_count(line, separator) != PAIR_CELLS)
        return false;
    const struct slice from = take_cell(&line, separator), to = take_cell(&line, separator);
    const bool has_ends = !is_time(from) && !is_time(to) && !is_empty(to);
    return has_ends && !is_word(to, ":") && is_time(take_cell(&line, separator));
}

/* The title `Latency in 2024` has the form of a pair, too, but a heading follows it. */
static bool begins_with_pairs(struct table_line line)
{
    const char separator = table_separator(line.text);
    if (!is_pair(line.text, separator))
        return false;
    table_advance(&line);
    return !table_has_line(&line) || counts_of(line.text, separator).times > 0;
}

/* `src`, `src_host` or `site_from`, but not `client_ms` or `local_time`. */
static bool names_role(struct slice name, const char *const *roles)
{
    static const char *const others[] = {"time", "timestamp", "date", "port", "bytes", NULL};
    return has_any_word(name, roles) && !has_any_word(name, others) && unit_in_name(name) == NULL
           && !names_latency(name);
}

/* `site_a`, `Region A` or `node1`, for the marks "aA1". */
static bool names_marked_site(struct slice name, const char *marks)
{
    static const char *const sites[] = {"site", "region", "zone",   "az",     "dc",       "city",
                                        "host", "node",   "member", "server", "location", NULL};
    if (name.length == 0 || strchr(marks, name.text[--name.length]) == NULL)
        return false;
    return is_any_word(next_letters(&name), sites) && next_letters(&name).length == 0;
}

/* The first column for this end of a pair, except `taken`; or else the number of columns. */
static uint32_t column_of_end(const struct text_table *t, const char *const *roles,
                              const char *marks, uint32_t taken)
{
    uint32_t column = 0;
    for (struct slice rest = t->heading.text; column < t->column_count; column++) {
        const struct slice name = take_cell(&rest, t->separator);
        if (column != taken && (names_role(name, roles) || names_marked_site(name, marks)))
            break;
    }
    return column;
}

/* The later pairs of words are weaker: a table with `src` and `dst` can have a `server`, too. */
static struct pair_columns named_ends(const struct text_table *t)
{
    static const struct {
        const char *from[5], *to[6], *from_marks, *to_marks;
    } ends[] = {
        {{"from", "source", "src", "origin"},
         {"to", "target", "destination", "dest", "dst"},
         "",
         ""},
        {{"client", "sender", "local"}, {"server", "receiver", "remote", "peer"}, "aA1", "bB2"},
    };
    struct pair_columns c = {0};
    for (size_t i = 0; i < sizeof ends / sizeof *ends; i++) {
        c.from = column_of_end(t, ends[i].from, ends[i].from_marks, t->column_count);
        c.to = column_of_end(t, ends[i].to, ends[i].to_marks, c.from);
        if (c.from < t->column_count && c.to < t->column_count)
            break;
    }
    return c;
}

/* The title `RTT (ms) from a to b` has these words, too, but no such row follows it. */
static bool heads_named_pairs(const struct text_table *t, struct slice row)
{
    const struct pair_columns ends = named_ends(t);
    if (ends.from == t->column_count || ends.to == t->column_count || !names_column_of_times(t))
        return false;
    if (t->separator == ' ')
        return table_row_fits(t, row) && table_has_number(row, ' ') && !has(row, " : ");
    return table_row_fits(t, row) || table_cell_count(row, t->separator) >= PAIR_CELLS;
}

/* With `West US 2`, a heading seems to have a time. The row has words of it, and then times. */
static bool has_unquoted_names(const struct text_table *t, struct slice row)
{
    const struct cell_counts names = counts_of(t->heading.text, ' ');
    if (t->separator != ' ' || names.times == 0 || names.words < 2 || has(row, " : "))
        return false;
    const struct cell_counts cells = counts_of(row, ' ');
    for (uint32_t i = 0; i <= cells.words; i++) {
        const struct slice word = take_cell(&row, ' ');
        if (is_time(word) || !has_column(t, word))
            return false;
    }
    return cells.times > 0 && table_cell_count(row, ' ') > 1;
}

/* The form of a table that begins with this heading and row. Pairs below a title need a heading,
 * because a line of any text can look like a pair. */
static enum table_form form_of(const struct text_table *t, struct slice row)
{
    if (!table_has_line(&t->heading))
        return begins_with_pairs(t->first_line) ? PAIRS : NO_TABLE;
    if (heads_named_pairs(t, row))
        return NAMED_PAIRS;
    if (has_unquoted_names(t, row))
        return UNQUOTED_MATRIX;
    const struct slice label = cell_at(t, row, 0);
    if (t->column_count == PAIR_CELLS && is_pair(row, t->separator))
        return names_index(cell_at(t, t->heading.text, 0)) ? NO_TABLE : PAIRS;
    const struct cell_counts cells = counts_of(row, t->separator);
    const bool has_names = t->column_count > 1 && !has(t->heading.text, "=")
                           && counts_of(t->heading.text, t->separator).times == 0;
    const bool is_title = t->separator != '|' && table_separator(row) == '|';
    if (!has_names || is_title || is_time(label) || has(row, " : "))
        return NO_TABLE;
    const bool has_only_times = cells.words == 0 && table_cell_count(row, t->separator) > 1;
    /* As a list of samples, a damaged matrix would give the times of one site to all links. */
    const bool is_damaged = t->column_count > 2 && cells.times > 0 && has_column(t, label);
    return has_only_times || is_damaged ? MATRIX : NO_TABLE;
}

static bool begins_rows(const struct text_table *above, struct slice line)
{
    return form_of(above, line) != NO_TABLE;
}

static const struct table_kind table_of_sites = {without_comment, begins_rows, true};

static bool names_member(struct cluster *c, struct slice cell)
{
    const char *site = arena_text(&c->arena, cell.text, cell.length);
    for (uint32_t node = 0; node < c->nodes.count; node++)
        if (site_names_member(c, node, site))
            return true;
    return false;
}

/* `Hong Kong` is a site, but `RTT (ms)` heads a list of samples. So the heading of a matrix must
 * name a member or a row. */
static bool heads_sites(struct cluster *c, const struct text_table *t)
{
    for (struct table_line row = t->first_row; table_has_line(&row); table_advance(&row)) {
        const struct slice label = cell_at(t, row.text, 0);
        if (has_column(t, label) && !is_same(label, cell_at(t, t->heading.text, 0)))
            return true;
    }
    struct slice rest = t->heading.text;
    for ((void) take_cell(&rest, t->separator); rest.text != NULL;)
        if (names_member(c, take_cell(&rest, t->separator)))
            return true;
    return false;
}

/* Whether the cell can name a site. `heading` is that of its column. */
static bool is_name(struct cluster *c, struct slice heading, struct slice cell)
{
    static const char *const attributes[]
        = {"status", "result", "error", "protocol", "proto", "method",  "type",
           "unit",   "url",    "path",  "note",     "notes", "comment", NULL};
    static const char *const addresses[] = {"ip", "address", NULL}; /* of the host beside it */
    if (is_time(cell) || is_empty(cell) || has_any_word(heading, attributes)
        || is_any_word(heading, addresses))
        return false;
    return (is_heading_letter(cell.text[0]) && !names_index(heading)) || names_member(c, cell);
}

static bool has_two_names(struct cluster *c, const struct text_table *t, struct slice row)
{
    uint32_t count = 0;
    for (struct slice headings = t->heading.text; row.text != NULL;) {
        const struct slice heading = take_cell(&headings, t->separator);
        count += is_name(c, heading, take_cell(&row, t->separator));
    }
    return count >= 2;
}

/* For a table that would otherwise be read as samples, which gives all links the same latency. */
static enum table_form form_of_samples(struct cluster *c, const struct text_table *t)
{
    const bool can_be_tool = t->separator == ' ' && table_has_number(t->heading.text, ' ');
    if (can_be_tool || !names_column_of_times(t) || !table_row_fits(t, t->first_row.text))
        return NO_TABLE;
    if (heads_named_pairs(t, t->first_row.text))
        return NAMED_PAIRS;
    for (struct table_line row = t->first_row; table_has_line(&row); table_advance(&row))
        if (has_two_names(c, t, row.text))
            return UNNAMED_PAIRS;
    return NO_TABLE;
}

/* ---- Rows ------------------------------------------------------------------------------------ */

static const char *site_of(struct site_table *s, struct slice cell)
{
    return arena_text(&s->cluster->arena, cell.text, cell.length);
}

static bool read_name_of_times(struct site_table *s, struct slice name)
{
    s->times.line = s->table.heading.number;
    return read_heading(&s->times, name) && check_titles(&s->times, &s->table, name);
}

/* `loss` is NAN if the table does not tell. An empty cell with a loss is a lost probe. */
static bool add_round_trip(struct site_table *s, const char *from, const char *to,
                           struct slice cell, uint32_t column, double loss)
{
    struct arena *arena = &s->cluster->arena;
    struct measured one = {from, to, "", .lost = loss, .line = s->times.line};
    if (is_empty(cell) && loss > 0)
        ARRAY_APPEND(arena, s->into->list, s->into->count, one);
    if (is_empty(cell))
        return true;
    if (!check_bytes(&s->times, cell) || !check_bytes(&s->times, (struct slice){from, strlen(from)})
        || !check_bytes(&s->times, (struct slice){to, strlen(to)}))
        return false;
    if (!is_time(cell))
        return refuse_line(&s->times, "write a time such as `80` or `80ms`, or `-`",
                           arena_format(arena, "has no round-trip time in column %u", column + 1));
    s->times.count = 0;
    if (!read_value(&s->times, cell))
        return false;
    one.times = arena_take(arena, sizeof *one.times);
    one.times[one.count++] = s->times.is_one_way ? s->times.table[0] : s->times.table[0] / 2;
    ARRAY_APPEND(arena, s->into->list, s->into->count, one);
    return true;
}

/* Text below a table has no time, and begins with no column's name. */
static bool is_caption(const struct text_table *t, struct slice line)
{
    return counts_of(line, t->separator).times == 0 && !has_column(t, cell_at(t, line, 0));
}

static uint32_t *answers_of(struct site_table *s, struct distinct *pairs, const struct measured *m)
{
    const bool turns = !s->times.is_one_way && strcmp(m->from, m->to) > 0;
    const char *key = arena_format(&s->cluster->arena, "%s\n%s", turns ? m->to : m->from,
                                   turns ? m->from : m->to);
    return &distinct_entry(pairs, key, strlen(key))->value;
}

/* A pair with only lost probes would get the latency inside a site. */
static bool check_answers(struct site_table *s)
{
    const struct measured *end = s->into->list + s->into->count, *m;
    struct distinct pairs = {0};
    for (m = s->into->list; m < end; m++)
        *answers_of(s, &pairs, m) += m->count;
    for (m = s->into->list; m < end && *answers_of(s, &pairs, m) > 0;)
        m++;
    distinct_free(&pairs);
    s->times.line = m < end ? m->line : 0;
    return m == end
           || refuse_line(&s->times, "measure it again, or remove its rows",
                          "has a pair that never answered");
}

static bool read_pairs(struct site_table *s, struct pair_columns columns)
{
    const struct text_table *t = &s->table;
    if (!read_name_of_times(s, table_cell(t->heading.text, t->separator, columns.time)))
        return false;
    const struct outcome_columns outcomes = outcome_columns_of(t, columns.time);
    for (struct table_line row = t->first_row; table_has_line(&row); table_advance(&row)) {
        const struct slice from = cell_at(t, row.text, columns.from),
                           to = cell_at(t, row.text, columns.to),
                           time = cell_at(t, row.text, columns.time);
        if (!is_time(time) && is_caption(t, row.text)
            && (t->separator == ' ' || !table_row_fits(t, row.text)))
            continue;
        struct outcome outcome;
        if (!check_row(&s->times, t, &row, from)
            || !read_outcome(&s->times, t, &outcomes, row.text, &outcome))
            return false;
        const bool has_time = outcome.is_answered && !is_empty(time);
        if (!has_time && is_same(from, to))
            continue;
        s->into->skipped += !has_time;
        if (!add_round_trip(s, site_of(s, from), site_of(s, to),
                            has_time ? time : behind(time, time.length), columns.time,
                            outcome.loss))
            return false;
    }
    return s->into->skipped == 0 || s->into->count == 0 || check_answers(s);
}

static bool read_plain_pairs(struct site_table *s)
{
    static const char *const plain_names[] = {"time", "value", NULL};
    static const struct pair_columns columns = {0, 1, 2};
    struct text_table *t = &s->table;
    const struct slice name = table_cell(t->heading.text, t->separator, columns.time);
    if (!table_has_line(&t->heading)) {
        t->separator = table_separator(t->first_row.text);
        t->column_count = PAIR_CELLS;
    } else if (!names_latency(name) && unit_in_name(name) == NULL
               && !is_any_word(name, plain_names)) {
        return refuse_line(&s->times, "write a heading like `from,to,rtt_ms`",
                           "does not name the third column as round trips");
    }
    return read_pairs(s, columns);
}

static bool read_named_pairs(struct site_table *s)
{
    struct pair_columns columns = named_ends(&s->table);
    return find_column_of_times(&s->times, &s->table, &columns.time) && read_pairs(s, columns);
}

/* The heading names the columns. Above the names of the rows, it can have a title or nothing. */
static bool read_matrix(struct site_table *s)
{
    struct text_table *t = &s->table;
    struct slice names = t->heading.text;
    const struct slice corner = cell_at(t, names, 0);
    const bool lacks_corner
        = is_same(corner, cell_at(t, t->first_row.text, 0))
          || (corner.length > 0
              && table_cell_count(t->first_row.text, t->separator) == t->column_count + 1);
    t->column_count += lacks_corner;
    s->times.line = t->heading.number;
    if (!check_bytes(&s->times, names))
        return false;
    if (!read_name_of_times(s, lacks_corner ? behind(corner, corner.length)
                                            : take_cell(&names, t->separator)))
        return false;
    const char **sites = arena_array(&s->cluster->arena, t->column_count, sizeof *sites);
    for (uint32_t column = 1; column < t->column_count; column++)
        sites[column] = site_of(s, take_cell(&names, t->separator));
    for (struct table_line row = t->first_row; table_has_line(&row); table_advance(&row)) {
        struct slice rest = row.text;
        const struct slice label = take_cell(&rest, t->separator);
        const char *from = site_of(s, label);
        if (is_caption(t, row.text))
            continue;
        if (!check_row(&s->times, t, &row, label))
            return false;
        for (uint32_t column = 1; column < t->column_count; column++)
            if (!add_round_trip(s, from, sites[column], take_cell(&rest, t->separator), column,
                                NAN))
                return false;
    }
    return true;
}

static bool read_form(struct site_table *s, enum table_form form)
{
    s->times.line = s->table.heading.number;
    if (form == UNQUOTED_MATRIX)
        return refuse_line(&s->times,
                           "put such names in quotes, as in `\"West US 2\"`, or use commas",
                           "has blanks both between its names and inside them");
    if (form == UNNAMED_PAIRS)
        return refuse_line(&s->times,
                           "if they are the ends of each link, name them `from` and `to`; "
                           "otherwise remove one of them",
                           "does not say what the two columns of names mean");
    if (form == MATRIX)
        return read_matrix(s);
    return form == PAIRS ? read_plain_pairs(s) : read_named_pairs(s);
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

bool site_table_read(struct cluster *cluster, struct measurements *into, struct file_error *error)
{
    const struct slice text
        = plain_text(&cluster->arena, (struct slice){into->file->text, into->file->length});
    struct site_table s = {cluster,
                           text_table_of(text, &table_of_sites),
                           {.reader = &cluster->reader, .usual_unit = "ms"},
                           .into = into};
    enum table_form form
        = table_has_line(&s.table.first_row) ? form_of(&s.table, s.table.first_row.text) : NO_TABLE;
    if (form == NO_TABLE || (form == MATRIX && !heads_sites(cluster, &s.table))) {
        s.table = sample_table_of(text);
        form = form_of_samples(cluster, &s.table);
    }
    if (form == NO_TABLE)
        return false;
    into->table = true;
    table_skip_headings(&s.table);
    if (read_form(&s, form))
        list_sites(&cluster->arena, into);
    into->is_one_way = s.times.is_one_way;
    *error = s.times.refusal;
    return true;
}
