/* Reads measured times. One format counts for the whole file: a tool, Prometheus, or a column. */
#include "scenarios/language/samples/samples.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "scenarios/language/samples/rows.h"
#include "scenarios/language/samples/times.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/characters.h"
#include "scenarios/language/text/decimal.h"
#include "scenarios/language/text/units.h"

#define QUOTE_MAX 60u
#define SHORT_NUMBER_MAX 10u /* bytes */
#define GC_LINES_MAX 100u    /* a GC log shows what it is within so many lines */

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
        if (line.text[i] == word[0] && memcmp(line.text + i, word, size) == 0)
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

bool slices_equal(struct slice a, struct slice b)
{
    return a.length == b.length && (a.length == 0 || memcmp(a.text, b.text, a.length) == 0);
}

bool begins_with_digit(struct slice text)
{
    return text.length > 0 && is_digit(text.text[0]);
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

struct slice next_item(struct slice *rest)
{
    const char *comma = memchr(rest->text, ',', rest->length);
    const size_t length = comma != NULL ? (size_t) (comma - rest->text) : rest->length;
    const struct slice item = trimmed(rest->text, length);
    *rest = behind(*rest, length + (comma != NULL));
    return item;
}

struct slice without_timestamp(struct slice line)
{
    if (!slice_begins(line, "["))
        return line;
    const struct slice rest = behind(line, 1 + strspn(line.text + 1, "0123456789."));
    return slice_begins(rest, "] ") ? behind(rest, 2) : line;
}

struct slice plain_text(struct arena *arena, struct slice text)
{
    char *plain = arena_text(arena, text.text, text.length);
    if (plain != NULL)
        replace_spaces(plain, text.length);
    return (struct slice){plain, text.length};
}

/* ---- Errors ---------------------------------------------------------------------------------- */

const char *file_error_sentence(struct arena *arena, const struct file_error *error)
{
    const int length = (int) (error->text.length < QUOTE_MAX ? error->text.length : QUOTE_MAX);
    const char *sentence
        = error->text.text == NULL
              ? arena_format(arena, "this line %s", error->what)
              : arena_format(arena, "`%.*s` %s", length, error->text.text, error->what);
    return sentence != NULL ? sentence : "";
}

bool refuse_sample(struct samples *s, struct slice text, const char *hint, const char *what)
{
    if (s->refusal.what == NULL)
        s->refusal = (struct file_error){s->line, text, what, hint};
    return false;
}

bool refuse_line(struct samples *s, const char *hint, const char *what)
{
    return refuse_sample(s, (struct slice){NULL, 0}, hint, what);
}

bool refuse_unknown(struct samples *s, struct slice text, const char *hint, const char *what)
{
    bool number = text.length <= SHORT_NUMBER_MAX;
    for (size_t i = 0; number && i < text.length; i++)
        number = !isalpha((unsigned char) text.text[i]);
    return refuse_sample(s, s->is_column || number ? text : (struct slice){NULL, 0}, hint, what);
}

bool check_bytes(struct samples *s, struct slice used)
{
    return !has(used, BAD_BYTE_MARK)
           || refuse_line(s, "save the file as UTF-8",
                          "has a byte that is not UTF-8 in a time, a unit or a name");
}

/* ---- Samples ------------------------------------------------------------------------------- */

void *with_room(struct arena *arena, void *list, size_t size, uint32_t count, uint32_t *capacity)
{
    if (count < *capacity)
        return list;
    void *longer = arena_array(arena, 2 * (size_t) count + 8, size);
    if (longer != NULL && count > 0)
        memcpy(longer, list, count * size);
    if (longer != NULL)
        *capacity = 2 * count + 8;
    return longer;
}

bool add_sample(struct samples *s, int64_t time)
{
    int64_t *table = with_room(s->reader->arena, s->table, sizeof *table, s->count, &s->capacity);
    if (table == NULL)
        return false;
    s->table = table;
    s->table[s->count++] = time;
    return true;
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

static bool refuse_title_unit(struct samples *s)
{
    struct arena *arena = s->reader->arena;
    return refuse_line(
        s,
        arena_format(arena, "write the unit in the heading, as in `rtt_%s`, or behind each time",
                     s->title_unit),
        arena_format(arena, "has a time without a unit, and only the title names the unit %s",
                     s->title_unit));
}

bool add_time(struct samples *s, struct slice text, const char *unit, struct slice *rest)
{
    struct decimal number;
    const char *why;
    size_t at, bytes = 0;
    uint64_t time;
    if (!read_decimal(text.text, text.length, false, &number, &at, &why))
        return refuse_unknown(s, text, NULL, why);
    const char *own = duration_unit_at(text.text + at, text.length - at, &bytes);
    at += own != NULL ? bytes : 0;
    *rest = trimmed(text.text + at, text.length - at);
    if (own != NULL && begins_with_digit(*rest)) { /* 1m30s */
        *rest = behind(text, text.length);
        sim_ns sum;
        return read_duration(text.text, text.length, &sum, &why)
                   ? add_sample(s, sum)
                   : refuse_unknown(s, text, NULL, why);
    }
    unit = own != NULL ? own : unit;
    if (unit == NULL && s->title_unit != NULL)
        return refuse_title_unit(s);
    if (unit == NULL)
        unit = s->usual_unit;
    if (unit == NULL && (number.whole != 0 || number.fraction != 0))
        return refuse_unknown(
            s, text, "write it once, as in `empirical(FILE, ms)` or in a heading of the file",
            "has no unit");
    if (number.unclear_comma)
        return refuse_unknown(s, text, NULL, number_with_unclear_comma);
    if (!scale_rounded(&number, (uint64_t) unit_size(unit != NULL ? unit : "s"), INT64_MAX, &time,
                       &why))
        return refuse_unknown(s, text, NULL, why);
    return add_sample(s, (int64_t) time);
}

struct slice next_line(const char **next, const char *end)
{
    const char *begin = *next, *stop = begin;
    while (stop < end && *stop != '\n' && *stop != '\r')
        stop++;
    *next = stop + (end - stop > 1 && stop[0] == '\r' && stop[1] == '\n') + (stop < end);
    return trimmed(begin, (size_t) (stop - begin));
}

/* The line without its timestamp; empty for a comment. */
static struct slice next_sample_line(const char **next, const char *end)
{
    const struct slice line = without_timestamp(next_line(next, end));
    return slice_begins(line, "#") ? behind(line, line.length) : line;
}

/* A title such as `Run 2` has the form of a metric, too. But then a table follows it, whereas
 * promtool writes `@[TIME]` behind its values. */
static bool has_metric(struct slice text)
{
    const char *next = text.text, *end = text.text + text.length;
    struct slice lines[2] = {{"", 0}, {"", 0}};
    for (size_t i = 0; i < 2; i++)
        while (lines[i].length == 0 && next < end)
            lines[i] = next_sample_line(&next, end);
    if (!is_metric_line(lines[0]) || is_table_of_times(text))
        return false;
    if (has(lines[0], "{") || has(lines[0], "=>"))
        return true;
    return lines[1].length == 0 || is_metric_line(lines[1]) || has(lines[1], "@[");
}

/* Logs begin with a bracket, too, as in `[10.5s][info] …`. But their line continues behind it. */
static bool is_json(struct slice text)
{
    if (!slice_begins(text, "["))
        return slice_begins(text, "{");
    const char *next = text.text;
    const struct slice line = behind(next_line(&next, text.text + text.length), 1);
    const size_t plain = strcspn(line.text, "[]{\"\r\n");
    if (plain >= line.length || line.text[plain] != ']')
        return true;
    struct slice rest = behind(line, plain + 1);
    const struct slice word = next_word(&rest);
    return word.length == 0 || slice_begins(word, "#");
}

/* The forms of `-Xlog:gc`, and of `-XX:+PrintGC` up to Java 8. */
static bool is_line_of_gc_log(struct slice line)
{
    const bool is_of_java_8 = has(line, "[GC ") || has(line, "[Full GC");
    return is_of_java_8 || has(line, "][gc") || has(line, "] GC(") || slice_begins(line, "GC(");
}

bool check_no_gc_log(struct slice text, struct file_error *error)
{
    const char *next = text.text, *end = text.text + text.length;
    for (unsigned number = 1; number <= GC_LINES_MAX && next < end; number++) {
        if (!is_line_of_gc_log(next_sample_line(&next, end)) || is_table_of_times(text))
            continue;
        *error = (struct file_error){
            .line = number,
            .what = "belongs to a JVM's GC log, not to a list of times",
            .hint = "for `hiccups`, list one pause per line; with `-Xlog:gc`, use "
                    "`awk '/Pause.*[0-9]ms/ {print $NF}' gc.log >pauses.txt`"};
        return false;
    }
    return true;
}

bool read_other_samples(struct samples *s, struct slice text)
{
    const struct slice inner = trimmed(text.text, text.length);
    if (is_json(inner))
        return read_json_samples(s, inner);
    if (!has_metric(text))
        return read_rows(s, text);
    const char *end = text.text + text.length;
    for (const char *next = text.text; next < end;) {
        const struct slice line = next_sample_line(&next, end);
        s->line++;
        if (line.length > 0 && !(check_bytes(s, line) && read_metric(s, line)))
            return false;
    }
    return true;
}

bool read_scaled(struct slice text, sim_ns unit, sim_ns most, sim_ns *into)
{
    struct decimal number;
    const char *why;
    size_t used;
    uint64_t value = 0;
    const bool good = read_decimal(text.text, text.length, false, &number, &used, &why)
                      && used == text.length
                      && scale_rounded(&number, (uint64_t) unit, (uint64_t) most, &value, &why);
    *into = (sim_ns) value;
    return good;
}

static int by_size(const void *a, const void *b)
{
    int64_t left = *(const int64_t *) a, right = *(const int64_t *) b;
    return (left > right) - (left < right);
}

void times_sort(int64_t *times, size_t count)
{
    qsort(times, count, sizeof *times, by_size);
}

static bool read_text(struct samples *s, struct slice text)
{
    text = plain_text(s->reader->arena, text);
    if (text.text == NULL)
        return false;
    const struct slice inner = trimmed(text.text, text.length);
    /* A cell can have a text that ping or Prometheus could have written, such as `?wait=5s`. */
    if (s->words.column != NULL || (!is_json(inner) && is_table_of_times(text)))
        return read_rows(s, text);
    if (!check_no_gc_log(text, &s->refusal))
        return false;
    if (has_buckets(inner) && !read_histogram(s, inner))
        return false;
    if (s->count > 0)
        return true;
    return (is_json(inner) || read_tool_samples(s, text))
           && (s->known || read_other_samples(s, text));
}

bool read_samples(struct reader *r, const struct yaml *at, const char *path, struct slice text,
                  const struct sample_words *words, struct measured_times *into)
{
    struct samples s = {.reader = r, .at = at, .path = path, .words = *words};
    const bool good = read_text(&s, text);
    if (s.refusal.what != NULL)
        complain(r, at, s.refusal.hint, "%.200s, line %u: %s", path, s.refusal.line,
                 file_error_sentence(r->arena, &s.refusal));
    else if (good && s.count == 0)
        complain(r, at, NULL, "%.200s has no samples; write one duration per line", path);
    if (!good || s.count == 0)
        return false;
    for (uint32_t i = 0; s.words.round_trips && i < s.count; i++)
        s.table[i] /= 2;
    times_sort(s.table, s.count);
    if (s.loss_count > 0) {
        const double lost = s.loss_sum / s.loss_count;
        set_loss(&s, s.words.round_trips ? loss_each_way(lost) : lost);
    }
    *into = (struct measured_times){s.table, s.count, s.has_loss, s.loss, NULL};
    if (s.column.length > 0)
        into->column = arena_text(r->arena, s.column.text, s.column.length);
    if (s.lost_count > 0)
        note_about_file(r, at, path, SKIPPED_SAMPLES, s.lost_count, s.lost_count + s.count);
    if (s.has_gaps)
        note_about_file(r, at, path,
                        "gaps in the sequence numbers do not count as loss; keep ping's summary, "
                        "or set `network.loss`");
    return !r->arena->failed;
}
