/* The writers of units.h, and Conclave's own spelling of each unit. */
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "scenarios/language/text/decimal.h"
#include "scenarios/language/text/periods.h"
#include "scenarios/language/text/units.h"

__extension__ typedef unsigned __int128 wide;

struct unit {
    const char *name;
    sim_ns size;
};

/* From large to small, because write_duration() needs this order. */
static const struct unit duration_units[]
    = {{"d", DAY},          {"h", HOUR},         {"m", MINUTE},     {"s", SECOND},
       {"ms", MILLISECOND}, {"us", MICROSECOND}, {"ns", NANOSECOND}};
#define DURATION_UNIT_COUNT (sizeof duration_units / sizeof *duration_units)

/* From large to small, because write_size() needs this order. */
static const struct unit size_units[]
    = {{"TiB", 1LL << 40}, {"GiB", 1 << 30}, {"MiB", 1 << 20}, {"KiB", 1 << 10}, {"B", 1}};

const char *duration_unit_at(const char *text, size_t length, size_t *bytes)
{
    size_t written = 0;
    const sim_ns size = time_unit_at(text, length, &written);
    for (size_t i = 0; i < DURATION_UNIT_COUNT; i++)
        if (duration_units[i].size == size) {
            *bytes = written;
            return duration_units[i].name;
        }
    return NULL;
}

/* Writes digits / 10^places without trailing zeros; places <= 18. */
static void write_decimal(char *text, size_t size, bool negative, uint64_t digits, unsigned places,
                          const char *unit)
{
    while (places > 0 && digits % 10 == 0) {
        digits /= 10;
        places--;
    }
    uint64_t power = power_of_ten(places);
    const char *sign = negative ? "-" : "";
    if (places == 0)
        snprintf(text, size, "%s%" PRIu64 "%s", sign, digits, unit);
    else
        snprintf(text, size, "%s%" PRIu64 ".%0*" PRIu64 "%s", sign, digits / power, (int) places,
                 digits % power, unit);
}

void write_duration(char text[UNIT_TEXT_MAX], sim_ns value)
{
    uint64_t size = value < 0 ? 0 - (uint64_t) value : (uint64_t) value;
    if (size == 0) {
        snprintf(text, UNIT_TEXT_MAX, "0s");
        return;
    }
    text[0] = '\0';
    unsigned places = 9;
    for (size_t i = 0; i < DURATION_UNIT_COUNT; i++) {
        const struct unit *unit = &duration_units[i];
        uint64_t unit_size = (uint64_t) unit->size;
        char candidate[UNIT_TEXT_MAX] = "";
        if (size % unit_size == 0)
            write_decimal(candidate, sizeof candidate, value < 0, size / unit_size, 0, unit->name);
        else if (unit->size <= SECOND && size > unit_size) /* 100ms, not 0.1s */
            write_decimal(candidate, sizeof candidate, value < 0, size, places, unit->name);
        bool whole = size % unit_size == 0;
        size_t now = strlen(candidate), best = strlen(text);
        bool better
            = best == 0 || now < best || (now == best && whole && strchr(text, '.') != NULL);
        if (now > 0 && better)
            memcpy(text, candidate, now + 1);
        if (unit->size <= SECOND)
            places -= 3;
    }
}

void write_range(char text[UNIT_TEXT_MAX], struct sim_range value)
{
    char min[UNIT_TEXT_MAX], max[UNIT_TEXT_MAX];
    write_duration(min, value.min);
    write_duration(max, value.max);
    if (value.min == value.max)
        memcpy(text, min, sizeof min);
    else
        snprintf(text, UNIT_TEXT_MAX, "%.30s..%.30s", min, max);
}

void write_size(char text[UNIT_TEXT_MAX], int64_t bytes)
{
    const struct unit *unit = size_units;
    while (unit->size > 1 && (bytes == 0 || bytes % unit->size != 0))
        unit++;
    (void) snprintf(text, UNIT_TEXT_MAX, "%" PRId64 "%s", bytes / unit->size, unit->name);
}

void write_rate(char text[UNIT_TEXT_MAX], uint64_t value)
{
    for (unsigned places = 0; places <= 12; places++) {
        wide scaled = (wide) value * 100 * power_of_ten(places);
        uint64_t digits = (uint64_t) ((scaled + ((wide) 1 << 31)) >> 32);
        write_decimal(text, UNIT_TEXT_MAX, false, digits, places, "%");
        uint64_t again;
        const char *why;
        if (read_rate(text, strlen(text), &again, &why) && again == value)
            return;
    }
}

void write_factor(char text[UNIT_TEXT_MAX], uint32_t value)
{
    write_decimal(text, UNIT_TEXT_MAX, false, value, 3, "x");
}

void write_drift(char text[UNIT_TEXT_MAX], int64_t ppb)
{
    uint64_t size = ppb < 0 ? 0 - (uint64_t) ppb : (uint64_t) ppb;
    write_decimal(text, UNIT_TEXT_MAX, ppb < 0, size, 3, "ppm");
}

void write_fixed(char text[UNIT_TEXT_MAX], int64_t value)
{
    uint64_t size = value < 0 ? 0 - (uint64_t) value : (uint64_t) value;
    for (unsigned places = 0; places <= 10; places++) {
        wide scaled = (wide) size * power_of_ten(places);
        uint64_t digits = (uint64_t) ((scaled + ((wide) 1 << 31)) >> 32);
        write_decimal(text, UNIT_TEXT_MAX, value < 0, digits, places, "");
        int64_t again;
        const char *why;
        if (read_fixed(text, strlen(text), &again, &why) && again == value)
            return;
    }
}

/* ---- What there is --------------------------------------------------------------------------- */

const struct number_info number_infos[] = {
    {"duration", "250ms, 1.5s, 1m30s, 500us, 30 s",
     "a number with a unit, exact to the nanosecond; the unit is required. `us` may have a micro "
     "sign. Words such as `min`, `day` and `week` also work; a month is 30d, and a year 365d"},
    {"range", "150ms..300ms, 150-300ms, 150ms - 300ms, 2s",
     "two durations. Each use draws a value from the range, which includes both ends. A single "
     "duration is a range with one value"},
    {"rate", "1%, 0.5, 99.9%", "a share: a percentage, or a number from 0 to 1"},
    {"factor", "10x, 1.5x, 80%", "a multiple, also as a percentage"},
    {"drift", "100ppm, -50ppm, 0.1%",
     "how much faster than real time a clock runs, in ppb, ppm or %"},
    {"count", "0, 3, 1000000", "a whole number without a unit"},
    {NULL, NULL, NULL},
};

void write_duration_units(char *text, size_t size)
{
    size_t used = 0;
    for (size_t i = DURATION_UNIT_COUNT; i-- > 0 && used < size;)
        used += (size_t) snprintf(text + used, size - used, "%s%s", duration_units[i].name,
                                  i > 0 ? " " : "");
}
