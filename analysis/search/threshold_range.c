#include "analysis/search/threshold_range.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/memory.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/yaml_path.h"

/* The kinds of numbers in scenarios. Each is a whole number of small units. */
static bool read_count_text(const char *text, size_t length, int64_t *value)
{
    const char *why;
    uint64_t count;
    bool read = read_count(text, length, &count, &why) && count <= INT64_MAX;
    if (read)
        *value = (int64_t) count;
    return read;
}

static void write_count_text(char text[UNIT_TEXT_MAX], int64_t value)
{
    (void) snprintf(text, UNIT_TEXT_MAX, "%" PRId64, value);
}

static bool read_time_text(const char *text, size_t length, int64_t *value)
{
    const char *why;
    return read_signed_duration(text, length, value, &why);
}

static bool read_drift_text(const char *text, size_t length, int64_t *value)
{
    const char *why;
    return memchr(text, '%', length) == NULL && read_drift(text, length, value, &why);
}

/* Rates count millionths of a percent here. The language counts in 2^-32, which gives long decimal
 * numbers. */
static bool read_rate_text(const char *text, size_t length, int64_t *value)
{
    const char *why;
    uint64_t rate;
    bool read = read_rate(text, length, &rate, &why);
    if (read)
        *value = (int64_t) ((rate * 100000000 + (UINT64_C(1) << 31)) >> 32);
    return read;
}

static void write_rate_text(char text[UNIT_TEXT_MAX], int64_t value)
{
    int used
        = snprintf(text, UNIT_TEXT_MAX, "%" PRId64 ".%06" PRId64, value / 1000000, value % 1000000);
    while (text[used - 1] == '0')
        used--;
    used -= text[used - 1] == '.';
    (void) snprintf(text + used, UNIT_TEXT_MAX - (size_t) used, "%%");
}

static bool read_fixed_text(const char *text, size_t length, int64_t *value)
{
    const char *why;
    return read_fixed(text, length, value, &why);
}

static const struct number_kind number_kinds[] = {
    {read_count_text, write_count_text}, {read_time_text, write_duration},
    {read_drift_text, write_drift},      {read_rate_text, write_rate_text},
    {read_fixed_text, write_fixed},
};

/* The option that `key` names, as in raft.election_timeout; or NULL. */
static const struct field *option_named(const struct algorithm *a, const char *key)
{
    size_t length = strlen(a->name);
    if (strncmp(key, a->name, length) != 0 || key[length] != '.')
        return NULL;
    return catalog_option(a, key + length + 1, strlen(key + length + 1));
}

/* The scenario's range for the key; all zero if it has none. A single node without a value of its
 * own has that of the cluster. */
static struct sim_range range_in(const struct scenario *s, const char *key)
{
    const struct yaml *value = yaml_at_path(scenario_written_tree(s), key);
    const struct field *option = option_named(s->algorithm, key);
    struct sim_range range = {0};
    const char *why;
    if (option != NULL && option->type == FIELD_RANGE) {
        memcpy(&range, (const char *) s->config + option->offset, sizeof range);
        return range;
    }
    if (value == NULL && path_without_node(key) != key)
        return range_in(s, path_without_node(key));
    const bool is_range = value != NULL && value->kind == YAML_SCALAR
                          && read_range(value->text, value->length, &range, &why);
    return is_range ? range : (struct sim_range){0};
}

struct phrase range_setting(const struct range *r, int64_t value)
{
    char text[UNIT_TEXT_MAX], end[UNIT_TEXT_MAX];
    r->kind->write(text, value);
    if (r->shape.max == 0)
        return phrase_format("%s", text);
    write_duration(end, (sim_ns) ((double) value * (double) r->shape.max / (double) r->shape.min));
    return phrase_format("%s..%s", text, end);
}

static bool read_ends(const char *text, struct range *r)
{
    const char *dots = strstr(text, "..");
    if (dots == NULL)
        return false;
    for (size_t i = 0; i < sizeof number_kinds / sizeof *number_kinds; i++) {
        r->kind = &number_kinds[i];
        if (r->kind->read(text, (size_t) (dots - text), &r->low)
            && r->kind->read(dots + 2, strlen(dots + 2), &r->high))
            return r->low < r->high;
    }
    return false;
}

enum exit_status range_read(const struct text_list *vary, struct range *r)
{
    const char *equals = vary->count == 1 ? strchr(vary->texts[0], '=') : NULL;
    if (vary->count != 1)
        return cli_fail(EXIT_USAGE,
                        "give exactly one --vary KEY=A..B, for example clock.drift=0ppm..50000ppm");
    if (equals == NULL || equals == vary->texts[0] || !read_ends(equals + 1, r))
        return cli_fail(EXIT_USAGE,
                        "this --vary needs a range KEY=A..B with A below B, for example "
                        "network.loss=0%%..50%%, not `%s`",
                        vary->texts[0]);
    r->key = memory_needed(strndup(vary->texts[0], (size_t) (equals - vary->texts[0])));
    return EXIT_WELL;
}

/* Ends such as 0..1 look like counts. But a key that takes a percentage takes fractions, too. */
static void find_kind(struct range *r, const struct scenario *s)
{
    if (r->kind->write != write_count_text)
        return;
    struct diagnostics ignored = {0};
    const struct phrase high = phrase_format("%" PRId64 "00%%", r->high);
    struct scenario *changed
        = scenario_changed(s, &(struct override){r->key, high.text}, 1, &ignored);
    const struct phrase ends = phrase_format("%" PRId64 ".0..%" PRId64 ".0", r->low, r->high);
    struct range fractional = *r;
    if (changed != NULL && read_ends(ends.text, &fractional))
        *r = fractional;
    scenario_free(changed);
    diagnostics_clear(&ignored);
}

void range_fit(struct range *r, const struct scenario *scenario)
{
    find_kind(r, scenario);
    const struct sim_range own = range_in(scenario, r->key);
    if (r->kind->write == write_duration && own.min > 0 && own.max > own.min)
        r->shape = own;
}
