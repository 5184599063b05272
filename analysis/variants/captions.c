#include "analysis/variants/captions.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/record/labels.h"
#include "scenarios/language/expression/objective.h"
#include "scenarios/language/systems/system.h"
#include "sim/algorithm.h"
#include "sim/observe/metric_aliases.h"
#include "sim/observe/metric_traits.h"

#define TITLE_BYTES 23u /* a longer title of an algorithm is a description */
#define KEY_LETTERS "abcdefghijklmnopqrstuvwxyz_"

/* "split_votes" becomes "split votes". */
static void put_spaces(char *text)
{
    for (; *text != '\0'; text++)
        if (*text == '_' || *text == '.')
            *text = ' ';
}

/* ---- Metrics --------------------------------------------------------------------------------- */

/* Whether the metric grows with the length of a run. */
static bool is_amount(const struct metric_info *metric)
{
    return metric_is_total_time(metric)
           || (metric->unit == UNIT_COUNT && !metric_has_flag(metric, METRIC_IS_QUOTIENT));
}

static const struct {
    enum metric_statistic statistic;
    const char *before, *after;
} statistics[] = {
    {STATISTIC_P50, "median ", ""},
    {STATISTIC_P90, "", ", 90th percentile"},
    {STATISTIC_P95, "", ", 95th percentile"},
    {STATISTIC_P99, "", ", 99th percentile"},
};

struct phrase caption_column(const struct metric_info *metric)
{
    return phrase_format("%s%s", label_of_metric(metric).text, metric_qualifier(metric));
}

struct phrase caption_metric(const struct metric_info *metric)
{
    struct phrase words = is_amount(metric)
                              ? phrase_format("%s per run", label_of_metric(metric).text)
                              : caption_column(metric);
    for (size_t i = 0; i < sizeof statistics / sizeof *statistics; i++)
        if (metric_has_statistic(metric, statistics[i].statistic))
            words = phrase_format("%s%s%s", statistics[i].before, label_of_family(metric).text,
                                  statistics[i].after);
    words.text[0] = (char) toupper((unsigned char) words.text[0]);
    return words;
}

const char *caption_remark(const struct metric_info *metric)
{
    if (strcmp(metric->name, "lost_time") == 0)
        return "Lost time is the time without service, plus an assumed cost for each election.";
    return strcmp(metric->name, "availability") == 0
               ? "Availability includes the start; uptime does not."
               : NULL;
}

/* ---- Systems --------------------------------------------------------------------------------- */

/* The file of the shipped system with which a key or a name begins; or NULL. */
static const struct yaml *system_file(struct arena *arena, const char *key)
{
    const size_t length = strcspn(key, ".");
    if (!system_exists(key, length))
        return NULL;
    struct diagnostics wrong = {0};
    struct reader r = {.arena = arena, .diagnostics = &wrong};
    struct system system;
    const bool good = system_read_shipped(&r, arena_text(arena, key, length), &system);
    diagnostics_clear(&wrong);
    return good ? system.file : NULL;
}

/* The same system's title; or NULL. */
static const char *system_title(struct arena *arena, const char *key)
{
    struct arena scratch = {0};
    const struct yaml *title = yaml_find(system_file(&scratch, key), "title", NULL);
    const char *text = title != NULL ? arena_format(arena, "%s", title->text) : NULL;
    arena_free(&scratch);
    return text;
}

const char *caption_plain_unit(struct arena *arena, const char *key)
{
    const char *dot = strchr(key, '.');
    if (dot == NULL)
        return "";
    struct arena scratch = {0};
    const struct yaml *settings = yaml_find(system_file(&scratch, key), "settings", NULL);
    const struct yaml *unit = yaml_find(yaml_find(settings, dot + 1, NULL), "unit", NULL);
    const char *text = unit != NULL ? arena_format(arena, "%s", unit->text) : "";
    arena_free(&scratch);
    return text;
}

/* ---- Settings -------------------------------------------------------------------------------- */

static const struct known_key {
    const char *key, *caption;
    const char *noun; /* follows a value */
} keys[] = {
    {"cluster.nodes", "Number of nodes", "nodes"},
    {"network.loss", "Packet loss", "loss"},
    {"network.latency", "Network latency", "latency"},
    {"network.topology", "Topology", "topology"},
};
#define KEY_COUNT (sizeof keys / sizeof *keys)

static const struct known_key *find_key(const char *key, size_t length)
{
    for (size_t i = 0; i < KEY_COUNT; i++)
        if (strlen(keys[i].key) == length && strncmp(keys[i].key, key, length) == 0)
            return &keys[i];
    return NULL;
}

/* The field's terms for the parts of keys that are no words. */
static const char *words_of_part(struct arena *arena, const char *part)
{
    static const char *const terms[][2] = {
        {"pre_vote", "PreVote"},  {"check_quorum", "CheckQuorum"},
        {"for", "length"},        {"at", "start"},
        {"every", "interval"},    {"until", "end"},
        {"isolate", "isolation"}, {"hirschberg_sinclair", "Hirschberg–Sinclair"},
    };
    const char *dot = strrchr(part, '.'), *last = dot != NULL ? dot + 1 : part;
    const int before = (int) (last - part);
    for (size_t i = 0; i < sizeof terms / sizeof *terms; i++)
        if (strcmp(last, terms[i][0]) == 0)
            last = terms[i][1];
    struct phrase words = phrase_format("%.*s%s", before, part, last);
    put_spaces(words.text);
    return arena_format(arena, "%s", words.text);
}

/* A number in a key is the index of an entry, as in `network.links.0.loss`: "loss of link 1". */
static const char *words_of_key(struct arena *arena, const char *key)
{
    const char *list = key, *section_end = strchr(key, '.');
    const char *system = section_end != NULL ? system_title(arena, key) : NULL;
    if (system != NULL)
        return arena_format(arena, "%s %s", system, words_of_key(arena, section_end + 1));
    for (const char *dot = strchr(key, '.'); dot != NULL; dot = strchr(dot + 1, '.')) {
        const char *after = dot + 1 + strspn(dot + 1, "0123456789");
        const bool is_index = after > dot + 1 && (*after == '.' || *after == '\0');
        if (!is_index) {
            list = dot + 1;
            continue;
        }
        const int length = (int) (dot - list);
        const bool has_plain_plural = length > 2 && dot[-1] == 's' && dot[-2] != 'e';
        const char *entry
            = arena_format(arena, has_plain_plural ? "%.*s %lu" : "%.*s, entry %lu",
                           length - has_plain_plural, list, strtoul(dot + 1, NULL, 10) + 1);
        if (*after == '\0')
            return entry;
        return arena_format(arena, "%s of %s", words_of_part(arena, after + 1), entry);
    }
    return words_of_part(arena, key);
}

const char *caption_key(struct arena *arena, const char *key)
{
    const struct known_key *known = find_key(key, strlen(key));
    if (known != NULL)
        return known->caption;
    const char *words = words_of_key(arena, key);
    if (*words == '\0' || system_exists(key, strcspn(key, "."))) /* "etcd" keeps its case */
        return strchr(key, '.') != NULL ? words : caption_algorithm(arena, key);
    return arena_format(arena, "%c%s", toupper((unsigned char) words[0]), words + 1);
}

const char *caption_noun(const char *key)
{
    const struct known_key *known = find_key(key, strlen(key));
    return known != NULL ? known->noun : key;
}

const char *caption_setting(struct arena *arena, const char *key, const char *values)
{
    const struct known_key *known = find_key(key, strlen(key));
    if (known == NULL)
        return arena_format(arena, "%s=%s", key, values);
    const bool one = known == &keys[0] && strcmp(values, "1") == 0;
    return arena_format(arena, "%s %s", values, one ? "node" : known->noun);
}

const char *caption_variant(struct arena *arena, const char *name)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    while (*name != '\0') {
        const size_t length = strcspn(name, ","), key = strcspn(name, "=,");
        const struct known_key *known = key < length ? find_key(name, key) : NULL;
        const size_t gap = strspn(name + length, ", ");
        if (known != NULL && strcspn(name, "([{") >= length) {
            const char *value
                = arena_format(arena, "%.*s", (int) (length - key - 1), name + key + 1);
            fputs(caption_setting(arena, known->key, value), out);
        } else if (strncmp(name, "algorithm=", 10) == 0) {
            fwrite(name + 10, 1, length - 10, out);
        } else {
            fwrite(name, 1, length, out);
        }
        fwrite(name + length, 1, gap, out);
        name += length + gap;
    }
    return builder_close(&b);
}

/* The length of the number at the begin of the text, and in *unit that of its unit of time. */
static size_t number_length(const char *text, size_t *unit)
{
    size_t length = strspn(text, "0123456789");
    if (length > 0 && text[length] == '.' && isdigit((unsigned char) text[length + 1]))
        length += 1 + strspn(text + length + 1, "0123456789");
    *unit = length > 0 ? strspn(text + length, "numsihd") : 0;
    return length;
}

/* In a scenario, `m` is a minute; a reader would take it for a metre or a month. */
static const char *in_minutes(const char *unit)
{
    return strcmp(unit, "m") == 0 ? "min" : unit;
}

const char *caption_values(struct arena *arena, const char *values)
{
    if (strcmp(values, "true") == 0 || strcmp(values, "false") == 0)
        return *values == 't' ? "on" : "off";
    size_t unit, last_unit;
    const size_t first = number_length(values, &unit);
    const char *rest = values + first + unit;
    if (unit > 0 && *rest == '\0')
        return arena_format(arena, "%.*s %s", (int) first, values, in_minutes(values + first));
    if (unit == 0 || strncmp(rest, "..", 2) != 0)
        return values;
    const size_t last = number_length(rest + 2, &last_unit);
    const char *name = rest + 2 + last;
    if (last_unit == 0 || name[last_unit] != '\0')
        return values;
    if (unit == last_unit && strncmp(values + first, name, unit) == 0)
        return arena_format(arena, "%.*s–%.*s %s", (int) first, values, (int) last, rest + 2,
                            in_minutes(name));
    return arena_format(arena, "%.*s %.*s–%.*s %s", (int) first, values, (int) unit, values + first,
                        (int) last, rest + 2, in_minutes(name));
}

const char *caption_algorithm(struct arena *arena, const char *name)
{
    const char *system = strchr(name, '.') == NULL ? system_title(arena, name) : NULL;
    if (system != NULL)
        return system;
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++) {
        if (strcmp((*a)->name, name) != 0)
            continue;
        const bool has_short_title = (*a)->title != NULL && strlen((*a)->title) <= TITLE_BYTES;
        return has_short_title ? (*a)->title : caption_key(arena, name);
    }
    return name;
}

const char *caption_name(struct arena *arena, const char *name)
{
    const size_t length = strcspn(name, " ");
    const char *first = arena_format(arena, "%.*s", (int) length, name);
    if (isdigit((unsigned char) *name) || name[length] == '\0')
        first = caption_values(arena, first);
    /* Before the noun of a setting stands its value: "ring topology" names no algorithm. */
    bool is_value = false;
    for (size_t i = 0; name[length] != '\0' && i < KEY_COUNT; i++)
        is_value |= strcmp(name + length + 1, keys[i].noun) == 0;
    return arena_format(arena, "%s%s", is_value ? first : caption_algorithm(arena, first),
                        name + length);
}

/* A choice tells its subject without these sections: "guard: fencing". */
static const char *without_section(const char *key)
{
    static const char *const sections[] = {"cluster.", "network.", "workload."};
    for (size_t i = 0; i < sizeof sections / sizeof *sections; i++)
        if (strncmp(key, sections[i], strlen(sections[i])) == 0)
            return strchr(key, '.') == strrchr(key, '.') ? key + strlen(sections[i]) : key;
    return key;
}

const char *caption_in_words(struct arena *arena, const char *key, const char *values)
{
    if (strcmp(key, "system") == 0)
        return caption_name(arena, values);
    const char *spaced = caption_values(arena, values);
    if (find_key(key, strlen(key)) != NULL)
        return caption_setting(arena, key, spaced);
    const bool is_choice = spaced == values && values[strspn(values, KEY_LETTERS)] == '\0';
    if (is_choice) {
        struct phrase choice = phrase_format("%s", values);
        put_spaces(choice.text);
        return arena_format(arena, "%s: %s", words_of_key(arena, without_section(key)),
                            choice.text);
    }
    const char *words = words_of_key(arena, key);
    const bool ends_with_number
        = *words != '\0' && isdigit((unsigned char) words[strlen(words) - 1]);
    return arena_format(arena, ends_with_number ? "%s: %s" : "%s %s", words, spaced);
}

const char *caption_objective(struct arena *arena, const char *text)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    while (*text != '\0') {
        const size_t length = strspn(text, KEY_LETTERS ".0123456789");
        const uint32_t metric = length > 0 ? metric_find(text, length) : UINT32_MAX;
        size_t unit;
        if (*text == '/' && number_length(text + 1, &unit) > 0 && unit > 0) { /* 5m/30d */
            fputs(" per ", out);
            text++;
        } else if (length == 0) {
            fputc(*text++, out);
        } else if (metric != UINT32_MAX) {
            fputs(label_of_metric(&metric_infos[metric]).text, out);
        } else {
            fputs(caption_values(arena, arena_format(arena, "%.*s", (int) length, text)), out);
        }
        text += length;
    }
    return builder_close(&b);
}

/* ---- Units ----------------------------------------------------------------------------------- */

struct caption_unit caption_unit(enum metric_unit unit, double largest)
{
    if (unit == UNIT_RATIO)
        return (struct caption_unit){100, "%"};
    if (unit != UNIT_SECONDS)
        return (struct caption_unit){1, ""};
    if (largest >= 1 || largest <= 0)
        return (struct caption_unit){1, "s"};
    return largest < 1e-3 ? (struct caption_unit){1e6, "µs"} : (struct caption_unit){1e3, "ms"};
}

const char *caption_with_unit(struct arena *arena, const char *words, struct caption_unit unit)
{
    return arena_format(arena, *unit.name == '\0' ? "%s%s" : "%s (%s)", words, unit.name);
}

struct phrase caption_number(double value, struct caption_unit unit)
{
    const double number = value * unit.factor;
    /* The digits that count in a share are those of what it lacks to 100 %. */
    if (strcmp(unit.name, "%") == 0 && value > 0.9 && value < 1)
        return phrase_format("%.*f", (int) fmin(fmax(1 - floor(log10(100 - number)), 2), 8),
                             number);
    if (number == floor(number))
        return phrase_format("%.0f", number);
    return phrase_format("%.*f", (int) fmin(fmax(2 - floor(log10(fabs(number))), 0), 8), number);
}
