#include "scenarios/language/samples/heading.h"

#include <string.h>

#include "scenarios/language/samples/table.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/units.h"

/* ---- Words ----------------------------------------------------------------------------------- */

bool is_heading_letter(char c)
{
    return is_letter(c) || (unsigned char) c >= 0x80;
}

/* `rttMs` has two words, but `mSec` has one. */
static bool begins_word(struct slice text, size_t at)
{
    if (at < 2)
        return false;
    const char previous = text.text[at - 1], c = text.text[at];
    return previous >= 'a' && previous <= 'z' && c >= 'A' && c <= 'Z';
}

struct slice next_letters(struct slice *rest)
{
    size_t length = 0;
    while (rest->length > 0 && !is_heading_letter(rest->text[0]))
        *rest = behind(*rest, 1);
    while (length < rest->length && is_heading_letter(rest->text[length])
           && !begins_word(*rest, length))
        length++;
    const struct slice word = {rest->text, length};
    *rest = behind(*rest, length);
    return word;
}

bool is_any_word(struct slice word, const char *const *words)
{
    while (*words != NULL && !is_word(word, *words))
        words++;
    return *words != NULL;
}

bool has_any_word(struct slice text, const char *const *words)
{
    while (text.length > 0)
        if (is_any_word(next_letters(&text), words))
            return true;
    return false;
}

static bool has_two_words(struct slice text, const char *first, const char *second)
{
    for (struct slice previous = {"", 0}; text.length > 0;) {
        const struct slice word = next_letters(&text);
        if (is_word(previous, first) && is_word(word, second))
            return true;
        previous = word;
    }
    return false;
}

/* ---- Round trips ----------------------------------------------------------------------------- */

bool names_round_trip(struct slice text)
{
    static const char *const words[] = {"rtt", "rtts", "roundtrip", NULL};
    return has_any_word(text, words) || has_two_words(text, "round", "trip");
}

bool names_one_way(struct slice text)
{
    static const char *const words[] = {"oneway", "owd", NULL};
    return has_any_word(text, words) || has_two_words(text, "one", "way")
           || has_two_words(text, "half", "rtt") || has(text, "RTT/2") || has(text, "rtt/2");
}

bool names_half(struct slice text)
{
    static const char *const words[] = {"half", "halved", NULL};
    return has_any_word(text, words) || has(text, "/2") || has(text, "/ 2");
}

bool names_latency(struct slice text)
{
    static const char *const words[]
        = {"latency", "latencies", "latenz", "delay", "ping", "duration", NULL};
    return has_any_word(text, words) || names_round_trip(text) || names_one_way(text)
           || has_two_words(text, "response", "time");
}

bool read_round_trips(struct samples *s, struct slice text)
{
    if (s->words.round_trips || !names_round_trip(text))
        return true;
    s->words.round_trips = true;
    return (!names_one_way(text) && !names_half(text))
           || refuse_line(s,
                          "write a name like `rtt_ms` for round trips, or `latency_ms` for "
                          "one-way times",
                          "can mean round trips or one-way times");
}

/* ---- Units ----------------------------------------------------------------------------------- */

const char *unit_called(struct slice word)
{
    size_t bytes = 0;
    const char *unit = duration_unit_at(word.text, word.length, &bytes);
    if (unit == NULL || bytes != word.length)
        return NULL;
    return strchr("smun", unit[0]) != NULL && strcmp(unit, "m") != 0 ? unit : NULL;
}

/* Names of places and hosts look like units, as in `us-east`, `ns1`, `s3` and `eu-us`. */
static bool can_be_place(struct slice word)
{
    return is_word(word, "us") || is_word(word, "ns") || is_word(word, "s");
}

const char *unit_suffix(struct slice name)
{
    while (has(name, "_"))
        name = after(name, "_");
    return can_be_place(name) ? NULL : unit_called(name);
}

/* `100 ms` and `500ms`, but not `p99 ms`. */
static bool follows_number(struct slice name, struct slice word)
{
    const char *end = word.text;
    if (end > name.text && end[-1] == ' ')
        end--;
    const char *start = end;
    while (start > name.text && is_digit(start[-1]))
        start--;
    return start < end && (start == name.text || !is_heading_letter(start[-1]));
}

/* Whether a word that spells a unit is the unit of the numbers. It is not in `every 100 ms`,
 * `req/s` and `to us`. `rest` follows the word. */
static bool is_unit_of_name(struct slice name, struct slice previous, struct slice word,
                            struct slice rest)
{
    static const char *const before_places[]
        = {"to", "from", "eu", "east", "west", "central", NULL};
    const bool follows_slash = word.text > name.text && word.text[-1] == '/';
    const bool is_rate = is_word(previous, "per") || (follows_slash && !names_latency(previous));
    if (is_rate || follows_number(name, word))
        return false;
    if (!can_be_place(word) || slice_begins(rest, ")") || slice_begins(rest, "]"))
        return true;
    const bool ends_phrase
        = rest.length == 0 || slice_begins(rest, ",") || slice_begins(rest, " (");
    const bool is_country
        = slice_begins(word, "US") && (word.text == name.text || word.text[-1] == ' ');
    return ends_phrase && !is_country && !is_any_word(previous, before_places);
}

/* The first unit in the name that is not `known`, which can be NULL; or NULL. */
static const char *other_unit(struct slice name, const char *known)
{
    for (struct slice rest = name, previous = {"", 0}; rest.length > 0;) {
        const struct slice word = next_letters(&rest);
        const char *unit = unit_called(word);
        if (unit != NULL && is_unit_of_name(name, previous, word, rest)
            && (known == NULL || strcmp(unit, known) != 0))
            return unit;
        previous = word;
    }
    return NULL;
}

const char *unit_in_name(struct slice name)
{
    return other_unit(name, NULL);
}

bool check_unit_bytes(struct samples *s, struct slice text)
{
    while (text.length > 0) {
        const struct slice word = next_letters(&text);
        if (slice_begins(word, BAD_BYTE_MARK) && unit_called(after(word, BAD_BYTE_MARK)) != NULL)
            return check_bytes(s, word);
    }
    return true;
}

/* As `fsync_ms`. A host such as `prod-us` or `kube_ns` only seems to have a unit. */
static bool is_word_with_unit(struct slice text)
{
    const char *unit = unit_in_name(text);
    const bool is_one_word
        = table_cell_count(text, ' ') == 1 && !has(text, ",") && !has(text, "-") && !has(text, ".");
    return is_one_word && unit != NULL && !can_be_place((struct slice){unit, strlen(unit)});
}

bool is_name_of_times(struct slice text)
{
    static const char *const parts[]
        = {"in", "time", "times", "one", "way", "round", "trip", "response", NULL};
    text = trimmed(text.text, text.length);
    if (names_half(text))
        return false;
    if (is_word_with_unit(text))
        return true;
    if (!names_latency(text))
        return false;
    for (struct slice word = next_letters(&text); word.length > 0; word = next_letters(&text))
        if (!names_latency(word) && unit_called(word) == NULL && !is_any_word(word, parts))
            return false;
    return true;
}

bool read_heading(struct samples *s, struct slice heading)
{
    const char *unit = unit_in_name(heading), *stated = s->words.unit;
    const char *other = other_unit(heading, unit);
    if (!check_bytes(s, heading) || !read_round_trips(s, heading))
        return false;
    s->is_one_way = names_one_way(heading) && !s->words.round_trips;
    const bool is_stated_other = other != NULL && stated != NULL && strcmp(other, stated) == 0;
    if (unit == NULL || is_stated_other)
        return true;
    if (stated != NULL && strcmp(unit, stated) != 0)
        return refuse_line(s, "write the unit only once",
                           arena_format(s->reader->arena,
                                        "names the unit %s, but the unit is already %s", unit,
                                        stated));
    if (stated == NULL && other != NULL)
        return refuse_line(
            s, "keep one, or choose it as in `empirical(FILE, ms)`",
            arena_format(s->reader->arena, "names two units, %s and %s", unit, other));
    s->words.unit = unit;
    return true;
}
