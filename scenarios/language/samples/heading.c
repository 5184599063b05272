#include "scenarios/language/samples/heading.h"

#include <string.h>

#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/units.h"

/* How clearly a word of a heading names the unit, in rising order. */
enum unit_rank {
    RANK_NO_UNIT,
    RANK_OF_AMOUNT,   /* every 100 ms */
    RANK_MAYBE_PLACE, /* from us to eu */
    RANK_IN_NAME,     /* ms-sql */
    RANK_ALONE,       /* ms between racks */
    RANK_OF_QUANTITY, /* latency ms; in ms */
    RANK_IN_BRACKETS, /* (ms) */
};

struct unit_hint {
    enum unit_rank rank;
    struct slice word;
    const char *unit; /* NULL: the heading names none */
    bool has_rival;   /* another word names another unit */
};

bool is_heading_letter(char c)
{
    return is_letter(c) || (unsigned char) c >= 0x80;
}

struct slice next_letters(struct slice *rest)
{
    size_t length = 0;
    while (rest->length > 0 && !is_heading_letter(rest->text[0]))
        *rest = behind(*rest, 1);
    while (length < rest->length && is_heading_letter(rest->text[length]))
        length++;
    const struct slice word = {rest->text, length};
    *rest = behind(*rest, length);
    return word;
}

bool has_any_word(struct slice text, const char *const *words)
{
    while (text.length > 0) {
        const struct slice word = next_letters(&text);
        for (const char *const *w = words; *w != NULL; w++)
            if (is_word(word, *w))
                return true;
    }
    return false;
}

bool names_latency(struct slice text)
{
    static const char *const words[] = {"latency", "delay", "rtt", "ping", "duration", NULL};
    return has_any_word(text, words);
}

/* ---- Round trips ----------------------------------------------------------------------------- */

static bool names_round_trip(struct slice previous, struct slice word)
{
    const bool is_two_words = is_word(previous, "round") && is_word(word, "trip");
    return is_two_words || is_word(word, "rtt") || is_word(word, "roundtrip");
}

static bool names_one_way(struct slice previous, struct slice word)
{
    return is_word(word, "oneway") || (is_word(previous, "one") && is_word(word, "way"));
}

/* `half hour` and `half duplex` are about something else. `rest` follows the word. */
static bool is_bare_half(struct slice word, struct slice rest)
{
    static const char *const others[]
        = {"second", "minute", "hour", "hourly", "day", "year", "duplex", NULL};
    return is_word(word, "half") && !has_any_word(next_letters(&rest), others);
}

/* Whether the text from `begin` to the word has punctuation that ends a phrase. */
static bool begins_phrase(const char *begin, struct slice word)
{
    const struct slice gap = {begin, (size_t) (word.text - begin)};
    return has(gap, ",") || has(gap, ";") || has(gap, ":");
}

/* `/2` and `) / 2`, but not `/ 2024` and `/ 2nd`. `rest` follows a word. */
static bool divides_by_two(struct slice rest)
{
    while (rest.length > 0 && strchr(" )]", rest.text[0]) != NULL)
        rest = behind(rest, 1);
    if (!slice_begins(rest, "/"))
        return false;
    rest = trimmed(rest.text + 1, rest.length - 1);
    const bool is_continued
        = rest.length > 1 && (is_digit(rest.text[1]) || is_heading_letter(rest.text[1]));
    return slice_begins(rest, "2") && !is_continued;
}

/* What a heading says about round trips. */
struct trip_hints {
    bool says_round_trip, says_one_way, says_half;
    bool is_one_way; /* the verdict */
};

/* The first term names the quantity, and a later one explains it: `one-way (from the RTT)`. A half
 * counts only in the phrase of the round trip: `half the RTT` and `RTT (half)`, but not
 * `RTT, site A / 2` and `RTT for half of the hosts`. */
static struct trip_hints trip_hints_of(struct slice text)
{
    struct trip_hints h = {0};
    bool has_trip = false, has_half = false; /* in this phrase */
    bool ends_with_half = false;
    for (struct slice previous = {text.text, 0}, word; (word = next_letters(&text)).length > 0;
         previous = word) {
        const bool is_unit = unit_called(word) != NULL || is_word(word, "in");
        if (begins_phrase(previous.text, word) && !is_unit)
            has_trip = has_half = false;
        const bool is_trip = names_round_trip(previous, word), is_half = is_bare_half(word, text);
        const bool is_divided = divides_by_two(text);
        has_trip |= is_trip;
        has_half |= is_half;
        h.says_round_trip |= is_trip;
        h.says_one_way |= names_one_way(previous, word);
        h.says_half |= is_half || is_divided;
        h.is_one_way |= h.says_one_way && !h.says_round_trip;
        h.is_one_way |= (is_trip && has_half) || (has_trip && is_divided);
        if (!is_unit)
            ends_with_half = is_half && h.says_round_trip;
    }
    h.is_one_way |= ends_with_half;
    return h;
}

void note_round_trips(struct samples *s, struct slice text)
{
    const struct trip_hints h = trip_hints_of(text);
    s->words.round_trips |= h.says_round_trip && !h.is_one_way;
    if ((h.says_one_way || h.says_half) && s->words.round_trips)
        s->assumed[ASSUMED_TRIPS] = "the times are round trips, and halved them, although the "
                                    "heading could also mean one-way times";
    else if (h.is_one_way && h.says_round_trip)
        s->assumed[ASSUMED_TRIPS] = "the times are one-way, although the heading also mentions "
                                    "round trips; to halve them, write `empirical(FILE, rtt)`";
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

bool mentions_unit(struct slice text)
{
    while (text.length > 0)
        if (unit_called(next_letters(&text)) != NULL)
            return true;
    return false;
}

/* Names of places and hosts look like units, as in `us-east`, `ns1`, `s3` and `eu-us`. */
static bool can_be_place(struct slice word)
{
    return is_word(word, "us") || is_word(word, "ns") || is_word(word, "s");
}

static bool precedes_place(struct slice word)
{
    static const char *const words[] = {"to", "from", "eu", "east", "west", "central"};
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (is_word(word, words[i]))
            return true;
    return false;
}

const char *unit_suffix(struct slice name)
{
    while (has(name, "_"))
        name = after(name, "_");
    return can_be_place(name) ? NULL : unit_called(name);
}

/* `100 ms` and `500ms`, but not `p99 ms`. */
static bool follows_number(struct slice heading, struct slice word)
{
    const char *end = word.text;
    if (end > heading.text && end[-1] == ' ')
        end--;
    const char *start = end;
    while (start > heading.text && is_digit(start[-1]))
        start--;
    return start < end && (start == heading.text || !is_heading_letter(start[-1]));
}

/* A name can also have the unit, as in `latency-ms-p99`. `rest` follows the word. */
static enum unit_rank rank_of(struct slice heading, struct slice previous, struct slice word,
                              struct slice rest)
{
    if (unit_called(word) == NULL)
        return RANK_NO_UNIT;
    const struct slice before = word.text > heading.text ? (struct slice){word.text - 1, 1} : word;
    const bool is_opened = slice_begins(before, "(") || slice_begins(before, "[");
    const bool is_closed = slice_begins(rest, ")") || slice_begins(rest, "]");
    const bool is_continued = slice_begins(rest, "-") || begins_with_digit(rest);
    if (is_opened && is_closed)
        return RANK_IN_BRACKETS;
    if (can_be_place(word) && is_continued)
        return RANK_NO_UNIT;
    if (follows_number(heading, word))
        return RANK_OF_AMOUNT;
    const bool is_last = next_letters(&rest).length == 0;
    const bool stands_like_unit = is_word(previous, "in") || (is_last && !precedes_place(previous));
    if (is_word(heading, "us") || (can_be_place(word) && !stands_like_unit))
        return RANK_MAYBE_PLACE;
    if (is_continued || slice_begins(before, "-"))
        return RANK_IN_NAME;
    const bool follows_quantity = is_word(previous, "in") || names_latency(previous);
    return follows_quantity && (is_last || !can_be_place(word)) ? RANK_OF_QUANTITY : RANK_ALONE;
}

/* Of two units with the same rank, the later one wins, unless it can be a place. */
static struct unit_hint clearest_unit(struct slice heading)
{
    struct unit_hint best = {.rank = RANK_NO_UNIT};
    for (struct slice rest = heading, previous = {"", 0}; rest.length > 0;) {
        const struct slice word = next_letters(&rest);
        const enum unit_rank rank = rank_of(heading, previous, word, rest);
        const char *unit = unit_called(word);
        previous = word;
        if (rank == RANK_NO_UNIT)
            continue;
        best.has_rival |= best.unit != NULL && strcmp(best.unit, unit) != 0;
        if (rank > best.rank || (rank == best.rank && !can_be_place(word)))
            best = (struct unit_hint){rank, word, unit, best.has_rival};
    }
    return best;
}

/* Any other line could be a secret, so no message quotes it. */
static bool is_one_name(struct slice heading)
{
    for (size_t i = 0; i < heading.length; i++)
        if (!is_heading_letter(heading.text[i]) && heading.text[i] != '_')
            return false;
    return true;
}

bool read_heading(struct samples *s, struct slice heading)
{
    note_round_trips(s, heading);
    const struct unit_hint hint = clearest_unit(heading);
    if (hint.unit == NULL || (s->words.unit != NULL && strcmp(hint.unit, s->words.unit) == 0))
        return true;
    const bool is_clear = hint.rank > RANK_IN_NAME && !hint.has_rival;
    if (is_clear && s->words.unit != NULL)
        return refuse_sample(s, is_one_name(heading) ? heading : hint.word,
                             "write the unit only once", "has a different unit than the scenario");
    if (s->words.unit == NULL)
        s->words.unit = hint.unit;
    if (!is_clear && s->assumed[ASSUMED_UNIT] == NULL)
        s->assumed[ASSUMED_UNIT] = arena_format(s->reader->arena,
                                                "the unit is %s, but the heading is ambiguous; "
                                                "`empirical(FILE, UNIT)` chooses another one",
                                                s->words.unit);
    return true;
}
