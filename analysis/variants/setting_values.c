#include "analysis/variants/setting_values.h"

#include <string.h>

#include "scenarios/language/text/units.h"

static bool read_as_count(const char *text, double *number)
{
    uint64_t value;
    const char *why;
    bool good = read_count(text, strlen(text), &value, &why);
    *number = good ? (double) value : 0;
    return good;
}

static bool read_as_duration(const char *text, double *number)
{
    sim_ns value;
    const char *why;
    bool good = read_duration(text, strlen(text), &value, &why);
    *number = good ? (double) value / 1e9 : 0;
    return good;
}

static bool read_as_rate(const char *text, double *number)
{
    uint64_t value;
    const char *why;
    bool good = read_rate(text, strlen(text), &value, &why);
    *number = good ? (double) value / 4294967296.0 : 0;
    return good;
}

static bool read_as_factor(const char *text, double *number)
{
    uint32_t value;
    const char *why;
    bool good = read_factor(text, strlen(text), &value, &why);
    *number = good ? (double) value / 1000 : 0;
    return good;
}

static bool read_as_range(const char *text, double *number)
{
    struct sim_range value;
    const char *why;
    bool good = read_range(text, strlen(text), &value, &why);
    *number = good ? (double) value.min + (double) value.max / 1e9 : 0;
    return good;
}

static bool (*const readers[VALUES_NAMES])(const char *text, double *number) = {
    [VALUES_COUNTS] = read_as_count, [VALUES_DURATIONS] = read_as_duration,
    [VALUES_RATES] = read_as_rate,   [VALUES_FACTORS] = read_as_factor,
    [VALUES_RANGES] = read_as_range,
};

static enum values_kind understand(const char *const *texts, double *numbers, unsigned count)
{
    for (enum values_kind kind = 0; kind < VALUES_NAMES; kind++) {
        unsigned understood = 0;
        while (understood < count && readers[kind](texts[understood], &numbers[understood]))
            understood++;
        if (understood == count)
            return kind;
    }
    memset(numbers, 0, count * sizeof *numbers);
    return VALUES_NAMES;
}

enum values_kind setting_values_sort(const char **texts, double *numbers, unsigned count)
{
    const enum values_kind kind = understand(texts, numbers, count);
    for (unsigned i = 1; i < count; i++) { /* insertion sort, because a setting has few values */
        const char *text = texts[i];
        const double number = numbers[i];
        unsigned k = i;
        for (; k > 0
               && (number != numbers[k - 1] ? number < numbers[k - 1]
                                            : strcmp(text, texts[k - 1]) < 0);
             k--) {
            texts[k] = texts[k - 1];
            numbers[k] = numbers[k - 1];
        }
        texts[k] = text;
        numbers[k] = number;
    }
    for (unsigned i = 0; kind >= VALUES_RANGES && i < count; i++)
        numbers[i] = i + 1;
    return kind;
}
