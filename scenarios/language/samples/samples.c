/* Reads measured times. The first format that knows one of the lines reads the whole file. */
#include "scenarios/language/samples/samples.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "scenarios/language/samples/lines.h"
#include "scenarios/language/text/characters.h"
#include "scenarios/language/text/decimal.h"
#include "scenarios/language/text/units.h"

/* ---- Words --------------------------------------------------------------------------------- */

static bool is_blank(char c)
{
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

struct slice trimmed(const char *text, size_t length)
{
    while (length > 0 && is_blank(*text)) {
        text++;
        length--;
    }
    while (length > 0 && is_blank(text[length - 1]))
        length--;
    return (struct slice){text, length};
}

struct slice behind(struct slice text, size_t bytes)
{
    sim_assert(bytes <= text.length);
    return (struct slice){text.text + bytes, text.length - bytes};
}

struct slice after(struct slice line, const char *word)
{
    const size_t size = strlen(word);
    for (size_t i = 0; i + size <= line.length; i++)
        if (memcmp(line.text + i, word, size) == 0)
            return behind(line, i + size);
    return (struct slice){NULL, 0};
}

bool has(struct slice line, const char *word)
{
    return after(line, word).text != NULL;
}

bool slice_begins(struct slice text, const char *start)
{
    return text.length >= strlen(start) && memcmp(text.text, start, strlen(start)) == 0;
}

bool begins_with_digit(struct slice text)
{
    return text.length > 0 && text.text[0] >= '0' && text.text[0] <= '9';
}

bool is_word(struct slice text, const char *word)
{
    return text.length == strlen(word) && strncasecmp(text.text, word, text.length) == 0;
}

struct slice next_word(struct slice *rest)
{
    size_t length = 0;
    *rest = trimmed(rest->text, rest->length);
    while (length < rest->length && !is_blank(rest->text[length]))
        length++;
    const struct slice word = {rest->text, length};
    *rest = behind(*rest, length);
    return word;
}

/* ---- Samples ------------------------------------------------------------------------------- */

bool refuse_sample(struct samples *s, struct slice text, const char *hint, const char *what)
{
    s->refusal = (struct sample_refusal){s->line, text, what, hint};
    complain(s->reader, s->at, hint, "%.200s, line %u: `%.*s` %s", s->path, s->line,
             (int) (text.length < 60 ? text.length : 60), text.text, what);
    return false;
}

sim_ns unit_size(const char *unit)
{
    char one[8] = "1";
    sim_ns size = 0;
    const char *why;
    (void) strncat(one, unit, sizeof one - 2);
    const bool good = read_duration(one, strlen(one), &size, &why);
    sim_assert(good);
    return size;
}

bool add_time(struct samples *s, struct slice text, const char *unit, struct slice *rest)
{
    struct decimal number;
    const char *why;
    size_t at, bytes = 0;
    uint64_t time;
    if (!read_decimal(text.text, text.length, false, &number, &at, &why))
        return refuse_sample(s, text, NULL, why);
    const char *own = duration_unit_at(text.text + at, text.length - at, &bytes);
    at += own != NULL ? bytes : 0;
    *rest = trimmed(text.text + at, text.length - at);
    if (own != NULL && begins_with_digit(*rest)) { /* 1m30s */
        *rest = behind(text, text.length);
        return read_duration(text.text, text.length, &s->table[s->count++], &why)
               || refuse_sample(s, text, NULL, why);
    }
    unit = own != NULL ? own : unit;
    if (unit == NULL && (number.whole != 0 || number.fraction != 0))
        return refuse_sample(
            s, text, "write it once, as in `empirical(FILE, ms)` or in a heading of the file",
            "has no unit");
    if (number.unclear_comma)
        return refuse_sample(s, text, NULL, number_with_unclear_comma);
    if (!scale_rounded(&number, (uint64_t) unit_size(unit != NULL ? unit : "s"), INT64_MAX, &time,
                       &why))
        return refuse_sample(s, text, NULL, why);
    s->table[s->count++] = (int64_t) time;
    return true;
}

struct slice next_line(const char **next, const char *end)
{
    const char *begin = *next, *stop = begin;
    while (stop < end && *stop != '\n' && *stop != '\r')
        stop++;
    *next = stop + (end - stop > 1 && stop[0] == '\r' && stop[1] == '\n') + (stop < end);
    return trimmed(begin, (size_t) (stop - begin));
}

static const struct sample_format metrics = {knows_metric, read_metric, false},
                                  cells = {NULL, read_cell, false};

static bool knows_a_line(const struct sample_format *format, struct slice text)
{
    const char *end = text.text + text.length;
    for (const char *next = text.text; next < end;) {
        struct slice line = next_line(&next, end);
        if (line.length > 0 && line.text[0] != '#' && format->knows(line))
            return true;
    }
    return false;
}

static const struct sample_format *format_of(struct slice text)
{
    const struct sample_format *format = sample_tools;
    while (format->knows != NULL && !knows_a_line(format, text))
        format++;
    return format->knows != NULL ? format : knows_a_line(&metrics, text) ? &metrics : &cells;
}

static bool read_lines(struct samples *s, struct slice text)
{
    const struct sample_format *format = format_of(text);
    const char *end = text.text + text.length;
    s->words.round_trips |= format->round_trips;
    s->of_tool = format != &metrics && format != &cells;
    for (const char *next = text.text; next < end;) {
        struct slice line = next_line(&next, end);
        s->line++;
        if (line.length > 0 && line.text[0] != '#' && !format->read(s, line))
            return false;
    }
    return true;
}

static int by_size(const void *a, const void *b)
{
    int64_t left = *(const int64_t *) a, right = *(const int64_t *) b;
    return (left > right) - (left < right);
}

/* Leaves the sorted samples in s->table. */
static bool read_text(struct samples *s, struct slice text)
{
    struct arena *arena = s->reader->arena;
    char *plain = text_as_utf8(arena, text.text, &text.length);
    s->table = arena_array(arena, text.length / 2 + 1, sizeof *s->table);
    if (plain == NULL || s->table == NULL)
        return false;
    replace_spaces(plain, text.length);
    const struct slice whole = {plain, text.length};
    text = trimmed(plain, text.length);
    const bool json = text.length > 0 && (text.text[0] == '{' || text.text[0] == '[');
    if (has_buckets(text) && !read_histogram(s, text))
        return false;
    if (s->count == 0 && !(json ? read_json_samples(s, text) : read_lines(s, whole)))
        return false;
    if (s->count == 0) {
        complain(s->reader, s->at, NULL, "%.200s has no samples; write one duration per line",
                 s->path);
        return false;
    }
    for (uint32_t i = 0; s->words.round_trips && i < s->count; i++)
        s->table[i] /= 2;
    qsort(s->table, s->count, sizeof *s->table, by_size);
    return true;
}

bool read_samples(struct reader *r, const struct yaml *at, const char *path, struct slice text,
                  const struct sample_words *words, struct distribution *into)
{
    struct samples s = {.reader = r, .at = at, .path = path, .words = *words};
    if (!read_text(&s, text))
        return false;
    into->table = s.table;
    into->table_count = s.count;
    return true;
}

bool read_measured_trips(struct arena *arena, struct slice text, struct round_trips *into)
{
    static const char *const units[] = {NULL, "ms"}; /* as the text says, or else */
    static const struct source nowhere = {"", "", 0};
    const struct yaml at = {.kind = YAML_SCALAR, .source = &nowhere, .line = 1, .text = ""};
    struct diagnostics unseen = {0};
    struct reader r = {.arena = arena, .diagnostics = &unseen};
    *into = (struct round_trips){0};
    for (size_t i = 0; into->count == 0 && i < sizeof units / sizeof *units; i++) {
        struct samples s = {.reader = &r, .at = &at, .path = "", .words = {units[i], true}};
        const bool good = read_text(&s, text);
        *into = (struct round_trips){s.table, good ? s.count : 0, s.of_tool, {0}};
        if (s.of_tool || s.count > 0)
            into->refusal = s.refusal;
    }
    diagnostics_clear(&unseen);
    return !arena->failed;
}
