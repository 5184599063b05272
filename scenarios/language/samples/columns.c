#include "scenarios/language/samples/columns.h"

#include <float.h>
#include <string.h>

#include "scenarios/language/samples/heading.h"
#include "scenarios/language/text/decimal.h"

constexpr uint32_t NO_COLUMN = UINT32_MAX;
constexpr size_t NAME_QUOTE_MAX = 40; /* bytes */
constexpr uint32_t CANDIDATES_KEPT = 8;
/* Two durations are in ascending order too often. */
constexpr uint32_t RISES_MIN = 2;
constexpr uint32_t RISES_PER_FALL_MIN = 3; /* in a column of timestamps */
/* Timestamps have an epoch if the first one is at least this number, and this many times their
 * span. Durations that end at a timeout have a small span, too. */
constexpr double EPOCH_MIN = 1e9;
constexpr double EPOCH_SPANS_MIN = 100;
/* Timestamps are regular if at least so many intervals differ by at most this factor. */
constexpr uint32_t REGULAR_RISES_MIN = 20;
constexpr double REGULAR_STEP_RATIO_MAX = 2;

static const char *const stalls[] = {"pause", "pauses", "stall", "stalls", "stw", NULL};

/* ---- Names ----------------------------------------------------------------------------------- */

/* The index of a data frame has no name. */
bool names_counter(struct slice name)
{
    static const char *const counters[]
        = {"seq", "sequence", "n", "i", "no", "nr", "id", "index", "row", NULL};
    return name.length == 0 || (has_any_word(name, counters) && unit_in_name(name) == NULL);
}

bool names_clock(struct slice name)
{
    static const char *const clocks[] = {"t", "time", "timestamp", "date", "elapsed", NULL};
    return is_any_word(next_letters(&name), clocks) && !names_latency(name);
}

bool names_index(struct slice name)
{
    return names_counter(name) || names_clock(name);
}

/* With such a column, a row stands for many samples. */
static bool names_distribution(struct slice name)
{
    static const char *const counts[]
        = {"count", "counts", "frequency", "requests", "packets", "samples", "occurrences", NULL};
    static const char *const shares[] = {"quantile", "percentile", "cdf", "bucket", NULL};
    return is_any_word(name, counts) || has_any_word(name, shares);
}

enum naming naming_of(struct slice name)
{
    static const char *const other_times[]
        = {"timestamp", "jitter", "stddev", "stdev", "std", "mdev", "timeout", "interval", NULL};
    static const char *const instants[]
        = {"start", "begin", "end", "at", "ts", "stamp", "epoch", "unix", "uptime", "offset", NULL};
    static const char *const attributes[]
        = {"id",     "no",   "seq",  "count", "num",  "number", "loss",   "host",
           "status", "size", "unit", "type",  "kind", "cause",  "reason", NULL};
    const bool has_unit = unit_in_name(name) != NULL;
    if (has_any_word(name, other_times) || (!has_unit && has_any_word(name, attributes)))
        return NAMES_NO_TIMES;
    if (names_latency(name))
        return has_unit ? NAMES_BOTH : NAMES_LATENCY;
    if (!has_unit && has_any_word(name, stalls) && !has_any_word(name, instants))
        return NAMES_LATENCY;
    if (is_word(name, "value") || is_word(name, "0"))
        return NAMES_VALUE;
    /* Beside other columns, `us` can be a site. */
    const bool is_duration = has_unit && !has_any_word(name, instants) && !is_word(name, "us");
    return is_duration ? NAMES_UNIT : NAMES_NO_TIMES;
}

/* ---- Headings -------------------------------------------------------------------------------- */

struct slice column_name(const struct text_table *t, uint32_t column)
{
    return table_cell(t->heading.text, t->separator, column);
}

/* What a heading says. */
struct columns {
    uint32_t candidates[CANDIDATES_KEPT]; /* the first ones that can have the times */
    uint32_t count;                       /* of all candidates */
    uint32_t distribution;                /* or NO_COLUMN */
    enum naming best;                     /* of the candidates */
};

static uint32_t kept_count(const struct columns *c)
{
    return c->count < CANDIDATES_KEPT ? c->count : CANDIDATES_KEPT;
}

/* With `chosen`, the candidates are the columns of that name. */
static struct columns columns_of(const struct text_table *t, const char *chosen)
{
    struct columns c = {.distribution = NO_COLUMN};
    struct slice rest = t->heading.text;
    for (uint32_t column = 0; column < t->column_count; column++) {
        const struct slice name = table_take_cell(&rest, t->separator);
        if (names_distribution(name))
            c.distribution = column;
        const enum naming naming
            = column == 0 && names_clock(name) ? NAMES_NO_TIMES : naming_of(name);
        if (chosen != NULL ? !is_word(name, chosen) : naming == NAMES_NO_TIMES)
            continue;
        if (c.count < CANDIDATES_KEPT)
            c.candidates[c.count] = column;
        c.count++;
        c.best = naming > c.best ? naming : c.best;
    }
    return c;
}

bool names_column(const struct text_table *t, const char *name)
{
    return table_has_line(&t->heading) && columns_of(t, name).count > 0;
}

bool names_latency_with_unit(const struct text_table *t)
{
    return columns_of(t, NULL).best == NAMES_BOTH;
}

bool names_column_of_times(const struct text_table *t)
{
    const struct columns c = columns_of(t, NULL);
    if (t->column_count < 2 || c.count == 0)
        return false;
    if (c.count > 1 || c.best == NAMES_BOTH)
        return true;
    const struct slice first = column_name(t, 0);
    if (c.best == NAMES_UNIT) /* in the first column, a bare `s` can be a clock or a bucket */
        return c.candidates[0] > 0 || c.distribution != NO_COLUMN || unit_called(first) == NULL;
    if (t->separator == ' ') /* `Ping results` is a title */
        return false;
    return c.best == NAMES_LATENCY || (names_index(first) && t->column_count == 2);
}

/* ---- Several candidates ---------------------------------------------------------------------- */

static void drop_candidate(struct columns *c, uint32_t i)
{
    memmove(&c->candidates[i], &c->candidates[i + 1], (--c->count - i) * sizeof *c->candidates);
}

/* `PT0.1S` is a duration of ISO 8601, as Java prints it. */
static bool is_text(struct slice cell)
{
    const bool is_iso = cell.length > 2 && memcmp(cell.text, "PT", 2) == 0;
    return cell.length > 0 && is_heading_letter(cell.text[0]) && !is_iso;
}

static bool has_only_text(const struct text_table *t, uint32_t column)
{
    bool has_text = false;
    for (struct table_line row = t->first_row; table_has_line(&row); table_advance(&row)) {
        const struct slice cell = table_cell(row.text, t->separator, column);
        if (cell.length > 0 && !is_text(cell))
            return false;
        has_text |= cell.length > 0;
    }
    return has_text;
}

/* `pause_name` only describes the pauses. Under a name of times, text marks missing ones. */
static void drop_text_columns(const struct text_table *t, struct columns *c)
{
    if (c->count > CANDIDATES_KEPT)
        return;
    for (uint32_t i = c->count; c->count > 1 && i-- > 0;) {
        const struct slice name = column_name(t, c->candidates[i]);
        if (unit_in_name(name) == NULL && !names_latency(name)
            && has_only_text(t, c->candidates[i]))
            drop_candidate(c, i);
    }
}

static double value_of(struct decimal number)
{
    double fraction = (double) number.fraction;
    for (; number.places > 0; number.places--)
        fraction /= 10;
    return (double) number.whole + fraction;
}

/* How the numbers of a column rise and fall; all 0 unless each row has a number there. An appended
 * table can begin anew. */
struct steps {
    uint32_t rises, falls;
    double first;             /* the number of the first row */
    double smallest, largest; /* of the differences between two rows */
};

static struct steps steps_of(const struct text_table *t, uint32_t column)
{
    double last = 0;
    struct steps steps = {.smallest = DBL_MAX};
    for (struct table_line row = t->first_row; table_has_line(&row); table_advance(&row)) {
        const struct slice cell = table_cell(row.text, t->separator, column);
        struct decimal number;
        const char *why;
        size_t used;
        if (!read_decimal(cell.text, cell.length, false, &number, &used, &why))
            return (struct steps){};
        const double value = value_of(number), step = value - last;
        last = value;
        if (row.number == t->first_row.number) {
            steps.first = value;
        } else if (!row.follows_heading) {
            steps.rises += step > 0;
            steps.falls += step < 0;
            steps.smallest = step < steps.smallest ? step : steps.smallest;
            steps.largest = step > steps.largest ? step : steps.largest;
        }
    }
    return steps;
}

/* A clock counts from a distant epoch, or was read at regular intervals. Many sorted
 * durations do neither. */
static bool is_like_clock(const struct steps *steps)
{
    const bool has_epoch = steps->first >= EPOCH_MIN
                           && steps->first > EPOCH_SPANS_MIN * steps->largest * steps->rises;
    const bool is_regular = steps->rises >= REGULAR_RISES_MIN
                            && steps->largest <= REGULAR_STEP_RATIO_MAX * steps->smallest;
    return has_epoch || is_regular;
}

/* `elapsed_ms` in the first column has durations if its numbers often fall. Timestamps do so only
 * where rows are out of order, or another host begins. */
static void add_first_column(const struct text_table *t, struct columns *c)
{
    const struct slice name = column_name(t, 0);
    if (!names_clock(name) || naming_of(name) == NAMES_NO_TIMES)
        return;
    const struct steps steps = steps_of(t, 0);
    if (steps.falls < RISES_MIN || RISES_PER_FALL_MIN * steps.falls <= steps.rises)
        return;
    memmove(&c->candidates[1], c->candidates, (CANDIDATES_KEPT - 1) * sizeof *c->candidates);
    c->candidates[0] = 0;
    c->count++;
}

/* Sorted durations rise, too. So beside `cpu_ms`, an ascending `time_ms` can have them. */
static bool has_peer(const struct text_table *t, const struct columns *c, uint32_t column)
{
    const char *unit = unit_in_name(column_name(t, column));
    for (uint32_t i = 0; unit != NULL && i < c->count; i++) {
        const struct slice other = column_name(t, c->candidates[i]);
        if (c->candidates[i] != column && naming_of(other) == NAMES_UNIT
            && strcmp(unit, unit_in_name(other)) == 0 && !has_any_word(other, stalls))
            return true;
    }
    return false;
}

/* After the first column, `time_ms` can name timestamps or durations. */
static void drop_timestamps(const struct text_table *t, struct columns *c)
{
    for (uint32_t i = 0; c->count > 1 && c->count <= CANDIDATES_KEPT && i < c->count; i++) {
        if (!names_clock(column_name(t, c->candidates[i])))
            continue;
        const struct steps steps = steps_of(t, c->candidates[i]);
        if (steps.falls > 0 || steps.rises < RISES_MIN)
            continue;
        if (is_like_clock(&steps) || !has_peer(t, c, c->candidates[i])) {
            drop_candidate(c, i);
            return;
        }
    }
}

/* The user has asked for round trips, so the only column with such a name is meant. */
static void prefer_round_trips(const struct text_table *t, struct columns *c)
{
    uint32_t found = NO_COLUMN, count = 0;
    for (uint32_t i = 0; i < kept_count(c); i++)
        if (names_round_trip(column_name(t, c->candidates[i]))) {
            found = c->candidates[i];
            count++;
        }
    if (count == 1 && c->count <= CANDIDATES_KEPT) {
        c->candidates[0] = found;
        c->count = 1;
    }
}

/* ---- Refusals -------------------------------------------------------------------------------- */

/* These two give "" if there is no memory. */
static const char *name_text(struct samples *s, const struct text_table *t, uint32_t column)
{
    const struct slice name = column_name(t, column);
    const char *text = arena_text(s->reader->arena, name.text,
                                  name.length < NAME_QUOTE_MAX ? name.length : NAME_QUOTE_MAX);
    return text != NULL ? text : "";
}

static const char *list_of(struct samples *s, const struct text_table *t, const struct columns *c)
{
    const char *list = "";
    for (uint32_t i = 0; list != NULL && i < kept_count(c); i++) {
        const char *between = i + 1 == c->count ? " and " : ", ";
        list = arena_format(s->reader->arena, "%s%s`%s`", list, i > 0 ? between : "",
                            name_text(s, t, c->candidates[i]));
    }
    if (list != NULL && c->count > CANDIDATES_KEPT)
        list = arena_format(s->reader->arena, "%s and %u more", list, c->count - CANDIDATES_KEPT);
    return list != NULL ? list : "";
}

/* The hint shows no name, because a user would take it for advice. */
static const char *how_to_choose(const struct samples *s)
{
    if (s->words.column != NULL)
        return "give each column its own name";
    if (s->usual_unit != NULL)
        return "keep one of them, or name only the round trips like `rtt_ms`";
    return "choose one with `empirical(FILE, column=NAME)`";
}

bool find_column_of_times(struct samples *s, const struct text_table *t, uint32_t *column)
{
    struct arena *arena = s->reader->arena;
    struct columns c = columns_of(t, s->words.column);
    sim_assert(c.count > 0);
    drop_text_columns(t, &c);
    drop_timestamps(t, &c);
    if (s->words.column == NULL)
        add_first_column(t, &c);
    if (s->usual_unit != NULL || s->words.round_trips)
        prefer_round_trips(t, &c);
    *column = c.candidates[0];
    s->line = t->heading.number;
    if (!check_unit_bytes(s, t->heading.text))
        return false;
    if (c.distribution != NO_COLUMN)
        return refuse_line(
            s, "save one row for each sample; if the rows are samples, rename that column",
            arena_format(arena, "has the column `%s`, so its rows are no single samples",
                         name_text(s, t, c.distribution)));
    return c.count == 1
           || refuse_line(s, how_to_choose(s),
                          arena_format(arena, "names several columns that can have the times: %s",
                                       list_of(s, t, &c)));
}

/* Other lines can hold secrets, so only the names of times are quoted. */
bool refuse_unknown_column(struct samples *s, const struct text_table *t)
{
    struct arena *arena = s->reader->arena;
    const struct columns c = columns_of(t, NULL);
    const bool has_heading = table_has_line(&t->heading);
    const bool has_times = has_heading && names_column_of_times(t);
    s->line = has_heading ? t->heading.number : 1;
    return refuse_line(s,
                       has_times ? arena_format(arena, "its times are in %s", list_of(s, t, &c))
                                 : "write a name from the file's heading, or remove `column`",
                       arena_format(arena, "has no column `%.80s`", s->words.column));
}
