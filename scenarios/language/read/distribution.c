/* Reads distributions: `uniform(5ms, 10ms)`, `5ms..10ms`, `5ms`, `empirical(FILE)`. */
#include <string.h>

#include "scenarios/language/read/reader.h"
#include "scenarios/language/read/refusal.h"
#include "scenarios/language/samples/excerpt.h"
#include "scenarios/language/samples/lines.h"
#include "scenarios/language/samples/table.h"
#include "scenarios/language/text/units.h"

/* The name in `column=NAME`, without its quotes; empty for another word. */
static struct slice chosen_column(struct slice word)
{
    const char *equals = memchr(word.text, '=', word.length);
    const size_t key = equals != NULL ? (size_t) (equals - word.text) : 0;
    if (!is_word(trimmed(word.text, key), "column"))
        return (struct slice){"", 0};
    struct slice name = trimmed(equals + 1, word.length - key - 1);
    return table_take_cell(&name, ',');
}

/* The first comma outside double quotes; or NULL. */
static const char *next_comma(struct slice text)
{
    bool is_quoted = false;
    for (size_t i = 0; i < text.length; i++) {
        is_quoted ^= text.text[i] == '"';
        if (text.text[i] == ',' && !is_quoted)
            return &text.text[i];
    }
    return NULL;
}

static bool refuse_word(struct reader *r, const struct yaml *at, struct slice word,
                        const struct sample_words *words)
{
    const char *hint = words->column != NULL
                           ? "put a name with a comma in quotes, as in `column=\"a, b\"`"
                           : "write for example `empirical(FILE, ms, rtt)`, or `column=NAME` for a "
                             "column";
    complain(r, at, hint, "`%.*s` is neither a unit nor `rtt`",
             (int) (word.length < 80 ? word.length : 80), word.text);
    return false;
}

/* Reads `FILE`, and then the unit of its numbers, `rtt` and `column=NAME` in any order. */
static bool read_empirical(struct reader *r, const struct yaml *at, struct slice inside,
                           struct distribution *into, struct measured_times *measured)
{
    struct sample_words words = {0};
    const char *path = NULL;
    if (are_listed_samples(inside))
        return read_listed_samples(r, at, inside, into);
    while (path == NULL || inside.length > 0) {
        const char *comma = next_comma(inside);
        const size_t length = comma != NULL ? (size_t) (comma - inside.text) : inside.length;
        const struct slice word = trimmed(inside.text, length);
        const struct slice column = chosen_column(word);
        size_t bytes = 0;
        const char *unit = duration_unit_at(word.text, word.length, &bytes);
        inside.text += length + (comma != NULL);
        inside.length -= length + (comma != NULL);
        if (path == NULL) {
            path = arena_text(r->arena, word.text, word.length);
            if (path == NULL)
                return false;
        } else if (word.length == 3 && memcmp(word.text, "rtt", 3) == 0) {
            words.round_trips = true;
        } else if (unit != NULL && bytes == word.length) {
            words.unit = unit;
        } else if (slice_begins(column, "\"")) {
            complain(r, at, "add the closing `\"`", "the name after `column=` has an open quote");
            return false;
        } else if (column.length > 0) {
            words.column = arena_text(r->arena, column.text, column.length);
            if (words.column == NULL)
                return false;
        } else {
            return refuse_word(r, at, word, &words);
        }
    }
    const struct measured_times *times = read_sample_file(r, at, path, &words);
    if (times == NULL)
        return false;
    *measured = *times;
    into->table = measured->table;
    into->table_count = measured->count;
    return true;
}

/* ---- Calls --------------------------------------------------------------------------------- */

static const struct distribution_info *find_distribution(struct slice name, uint32_t *kind)
{
    for (uint32_t i = 0; i < DISTRIBUTION_KIND_COUNT; i++)
        if (strlen(distribution_infos[i].name) == name.length
            && memcmp(distribution_infos[i].name, name.text, name.length) == 0) {
            *kind = i;
            return &distribution_infos[i];
        }
    return NULL;
}

static bool read_parameter(struct reader *r, const struct yaml *at, struct slice text,
                           const struct distribution_parameter *parameter, int64_t *value)
{
    const char *why = NULL;
    bool good = false;
    switch (parameter->type) {
    case PARAMETER_DURATION:
        good = read_duration(text.text, text.length, value, &why);
        break;
    case PARAMETER_NUMBER:
        good = read_fixed(text.text, text.length, value, &why);
        break;
    case PARAMETER_FILE:
        sim_unreachable();
    }
    if (!good)
        complain(r, at, NULL, "%s `%.*s` %s", parameter->name,
                 (int) (text.length < 80 ? text.length : 80), text.text, why);
    return good;
}

static void describe_call(const struct distribution_info *info, char *text, size_t size)
{
    snprintf(text, size, "%s(", info->name);
    for (uint32_t i = 0; i < info->parameter_count; i++) {
        size_t used = strlen(text);
        snprintf(text + used, size - used, "%s%s", i > 0 ? ", " : "", info->parameters[i].name);
    }
    size_t used = strlen(text);
    snprintf(text + used, size - used, ")");
}

static bool read_call(struct reader *r, const struct yaml *value, struct slice name,
                      struct slice inside, struct distribution *into,
                      struct measured_times *measured)
{
    uint32_t kind = 0;
    const struct distribution_info *info = find_distribution(name, &kind);
    if (info == NULL) {
        struct names names = {0};
        for (uint32_t i = 0; i < DISTRIBUTION_KIND_COUNT; i++)
            names_add(&names, distribution_infos[i].name);
        complain(r, value, did_you_mean(r, name.text, name.length, &names),
                 "unknown distribution `%.*s`", (int) (name.length < 80 ? name.length : 80),
                 name.text);
        return false;
    }
    struct distribution read = {.kind = kind};
    if (kind == DISTRIBUTION_EMPIRICAL && inside.length > 0) {
        if (!read_empirical(r, value, inside, &read, measured))
            return false;
        *into = read;
        return true;
    }
    uint32_t count = inside.length > 0;
    for (size_t i = 0; i < inside.length; i++)
        count += inside.text[i] == ',';
    if (count != info->parameter_count) {
        char call[128];
        describe_call(info, call, sizeof call);
        complain(r, value, NULL, "`%s` takes %u parameters, not %u", call, info->parameter_count,
                 count);
        return false;
    }
    int64_t *parameters[] = {&read.a, &read.b};
    sim_assert(count <= sizeof parameters / sizeof *parameters);
    for (uint32_t i = 0; i < count; i++) {
        const char *comma = memchr(inside.text, ',', inside.length);
        size_t length = comma != NULL ? (size_t) (comma - inside.text) : inside.length;
        if (!read_parameter(r, value, trimmed(inside.text, length), &info->parameters[i],
                            parameters[i]))
            return false;
        inside.text += length + (comma != NULL);
        inside.length -= length + (comma != NULL);
    }
    *into = read;
    return true;
}

bool read_distribution(struct reader *r, const struct yaml *value, struct distribution *into)
{
    struct measured_times unused;
    return read_measured_distribution(r, value, into, &unused);
}

bool read_measured_distribution(struct reader *r, const struct yaml *value,
                                struct distribution *into, struct measured_times *measured)
{
    *measured = (struct measured_times){0};
    if (!need_scalar(r, value, "a duration or a distribution"))
        return false;
    const char *open = memchr(value->text, '(', value->length);
    if (open != NULL) {
        const char *close = value->text + value->length - 1;
        if (*close != ')') {
            complain(r, value, NULL, "`%.80s` has no closing parenthesis", value->text);
            return false;
        }
        if (!read_call(r, value, trimmed(value->text, (size_t) (open - value->text)),
                       trimmed(open + 1, (size_t) (close - open - 1)), into, measured))
            return false;
    } else {
        struct sim_range range;
        const char *why;
        if (!read_range(value->text, value->length, &range, &why))
            return refuse_number(r, value, why);
        *into = (struct distribution){.kind = range.min == range.max ? DISTRIBUTION_CONSTANT
                                                                     : DISTRIBUTION_UNIFORM,
                                      .a = range.min,
                                      .b = range.min == range.max ? 0 : range.max};
    }
    const char *wrong = distribution_check(into);
    if (wrong != NULL)
        complain(r, value, NULL, "`%.80s`: %s", value->text, wrong);
    return wrong == NULL;
}

/* A draw interpolates between two neighbouring samples, and each pair is equally likely. */
static sim_ns mean_of_samples(const struct distribution *d)
{
    if (d->table_count == 1)
        return d->table[0];
    rng_word sum = 0;
    for (uint32_t i = 1; i < d->table_count; i++)
        sum += (uint64_t) d->table[i - 1] + (uint64_t) d->table[i];
    return (sim_ns) (sum / (2 * (rng_word) (d->table_count - 1)));
}

sim_ns distribution_mean(const struct distribution *d)
{
    enum { DRAWS = 256 };
    if (d->kind == DISTRIBUTION_EXPONENTIAL)
        return d->a;
    if (d->kind == DISTRIBUTION_EMPIRICAL)
        return mean_of_samples(d);
    struct rng stream = rng_stream(0, RNG_FAULT, 0, 0);
    rng_word sum = 0;
    for (unsigned i = 0; i < DRAWS; i++)
        sum += (uint64_t) distribution_draw(d, &stream);
    return (sim_ns) (sum / DRAWS);
}
