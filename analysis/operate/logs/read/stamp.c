#define _GNU_SOURCE /* for timegm() */
#include "analysis/operate/logs/read/stamp.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "analysis/base/memory.h"
#include "scenarios/language/text/ascii.h"

/* Y, M, D: digits. b: the name of a month. d: a day of one or two digits. c: the time of day.
 * z: a zone, if there is one. l: a level of klog. w: a weekday. Z: the short name of a zone. */
static const char *const layouts[]
    = {"Y-M-DTcz", "Y-M-D cz", "Y/M/D cz", "Y-M-D @ c",  "lMD c",     "D b Y c",
       "D b c",    "b d c Y:", "b d c",    "b d, Y @ c", "w Y-M-D cZ"};

/* These functions pass NULL on. */
static const char *digits(const char *at, int count, int least, int most, int *value)
{
    *value = 0;
    for (; at != NULL && count > 0; count--, at++) {
        if (!is_digit(*at))
            return NULL;
        *value = *value * 10 + (*at - '0');
    }
    return *value >= least && *value <= most ? at : NULL;
}

static const char *letter(const char *at, char wanted)
{
    return at != NULL && *at == wanted ? at + 1 : NULL;
}

static const char *read_clock(const char *at, struct stamp *s)
{
    int hour, minute, second;
    at = letter(digits(at, 2, 0, 23, &hour), ':');
    at = letter(digits(at, 2, 0, 59, &minute), ':');
    at = digits(at, 2, 0, 60, &second);
    s->clock = (hour * 3600 + minute * 60 + second) * SECOND;
    s->has_fraction = at != NULL && (*at == '.' || *at == ',') && is_digit(at[1]);
    for (sim_ns unit = SECOND / 10; s->has_fraction && is_digit(*++at); unit /= 10)
        s->clock += (*at - '0') * unit;
    return at;
}

/* +02, +0200 or +02:00. After GMT or UTC, the hour can have one digit: GMT+2, GMT+5:30. */
static const char *read_offset(const char *at, bool follows_name, struct stamp *s)
{
    if (*at != '+' && *at != '-')
        return NULL;
    int hours, minutes = 0;
    const bool has_short_hour = follows_name && strspn(at + 1, "0123456789") % 2 == 1;
    const char *end = digits(at + 1, has_short_hour ? 1 : 2, 0, 14, &hours);
    if (end != NULL && is_digit(end[*end == ':']))
        end = digits(end + (*end == ':'), 2, 0, 59, &minutes);
    if (end != NULL)
        s->offset = (*at == '-' ? -60 : 60) * (hours * 60 + minutes);
    return end;
}

static const char *read_zone(const char *text, struct stamp *s)
{
    const char *at = text + (*text == ' '), *end;
    if (*text == 'Z') {
        end = text + 1;
    } else if (starts_with(at, "UTC") || starts_with(at, "GMT")) {
        end = read_offset(at + 3, true, s);
        if (end == NULL)
            end = at + 3;
    } else {
        end = read_offset(at, false, s);
    }
    s->has_zone = end != NULL;
    return end != NULL ? end : text;
}

/* Other names, such as CST and IST, stand for several zones. */
static const char *read_zone_name(const char *text, struct stamp *s)
{
    static const struct {
        char name[5];
        int hours;
    } zones[] = {{"WET", 0},  {"WEST", 1}, {"CET", 1},  {"CEST", 2},  {"EET", 2},   {"EEST", 3},
                 {"MSK", 3},  {"JST", 9},  {"KST", 9},  {"AEST", 10}, {"AEDT", 11}, {"EST", -5},
                 {"EDT", -4}, {"MST", -7}, {"MDT", -6}, {"PDT", -7}};
    const char *end = read_zone(text, s);
    if (s->has_zone || *text != ' ')
        return end;
    const size_t length = strspn(text + 1, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");
    if (length < 3 || length > 4)
        return text;
    for (size_t i = 0; i < sizeof zones / sizeof *zones; i++)
        if (zones[i].name[length] == '\0' && memcmp(zones[i].name, text + 1, length) == 0) {
            s->has_zone = true;
            s->offset = zones[i].hours * 3600;
        }
    return text + 1 + length;
}

static const char *read_weekday(const char *at)
{
    static const char days[][4] = {"Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"};
    for (size_t i = 0; *at >= 'F' && *at <= 'W' && i < sizeof days / sizeof *days; i++)
        if (strncmp(at, days[i], 3) == 0)
            return at + 3;
    return NULL;
}

static const char *read_field(const char *at, char field, struct stamp *s)
{
    static const char months[][4]
        = {"Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    switch (field) {
    case 'Y':
        return digits(at, 4, STAMP_YEAR_MIN, STAMP_YEAR_MAX, &s->year);
    case 'M':
        return digits(at, 2, 1, 12, &s->month);
    case 'D':
        return digits(at, 2, 1, 31, &s->day);
    case 'd':
        at += *at == ' ';
        return digits(at, is_digit(*at) && is_digit(at[1]) ? 2 : 1, 1, 31, &s->day);
    case 'b':
        for (s->month = 1; *at >= 'A' && s->month <= 12; s->month++)
            if ((*at & ~0x20) == *months[s->month - 1]
                && strncasecmp(at, months[s->month - 1], 3) == 0)
                return at + 3;
        return NULL;
    case 'c':
        return read_clock(at, s);
    case 'z':
        return read_zone(at, s);
    case 'Z':
        return read_zone_name(at, s);
    case 'w':
        return read_weekday(at);
    case 'l':
        return strspn(at, "IWEF") > 0 ? at + 1 : NULL;
    default:
        return letter(at, field);
    }
}

static struct tm date_of(sim_ns instant)
{
    const time_t seconds = (time_t) (instant / SECOND);
    struct tm date = {0};
    (void) gmtime_r(&seconds, &date);
    return date;
}

/* Seconds, milliseconds, microseconds or nanoseconds since 1970; the size tells which. */
static const char *read_unix(const char *text, struct stamp *s)
{
    char *end;
    double seconds = strtod(text, &end);
    for (int i = 0; i < 3 && seconds > 1e11; i++)
        seconds /= 1000;
    if (!(seconds > 1e9 && seconds < 4e9))
        return NULL;
    const sim_ns instant = llround(seconds * 1e6) * 1000;
    const struct tm date = date_of(instant);
    *s = (struct stamp){
        date.tm_year + 1900, date.tm_mon + 1, date.tm_mday, instant % DAY, 0, true, true};
    return end;
}

static const char *read_layouts(const char *text, struct stamp *into)
{
    /* Most places fail this test: a digit comes second, or a space follows three letters. */
    if (*text == '\0' || text[1] == '\0'
        || (!is_digit(text[1]) && (text[2] == '\0' || text[3] != ' ')))
        return NULL;
    for (size_t i = 0; i < sizeof layouts / sizeof *layouts; i++) {
        if (is_digit(*text) != (*layouts[i] == 'Y' || *layouts[i] == 'D'))
            continue;
        struct stamp s = {0};
        const char *at = text;
        for (const char *field = layouts[i]; at != NULL && *field != '\0'; field++)
            at = read_field(at, *field, &s);
        if (at != NULL) {
            *into = s;
            return at;
        }
    }
    return NULL;
}

const char *stamp_read(const char *text, struct stamp *into)
{
    const char *end = read_layouts(text, into);
    return end != NULL || !is_digit(*text) ? end : read_unix(text, into);
}

/* Returns 0 for an unknown name. */
static int local_month(const char *name, size_t length)
{
    /* As the C library writes them in English, German, French, Spanish, Italian, Portuguese, Dutch,
     * Swedish, Danish, Norwegian, Polish, Turkish and Russian. */
    static const char *const months[] = {"jan jän janv ene gen sty oca янв",
                                         "feb févr fev lut Şub фев",
                                         "mar mär mars mrt мар",
                                         "apr avr avril abr april kwi nis апр",
                                         "may mai mag mei maj мая май",
                                         "jun juin giu juni cze haz июн",
                                         "jul juil lug juli lip tem июл",
                                         "aug août ago sie ağu авг",
                                         "sep sept set wrz eyl сен",
                                         "oct okt ott out paź eki окт",
                                         "nov lis kas ноя",
                                         "dec dez déc dic des gru ara дек"};
    length -= name[length - 1] == '.';
    for (int month = 1; month <= 12; month++)
        for (const char *at = months[month - 1]; *at != '\0'; at += strspn(at, " ")) {
            const size_t size = strcspn(at, " ");
            if (size == length && strncasecmp(at, name, length) == 0)
                return month;
            at += size;
        }
    /* Chinese, Japanese and Korean number the months. */
    int month;
    const char *sign = digits(name, is_digit(name[1]) ? 2 : 1, 1, 12, &month);
    if (sign != NULL && (starts_with(sign, "月 ") || starts_with(sign, "월 ")))
        return month;
    return 0;
}

const char *stamp_read_local(const char *text, struct stamp *into)
{
    const size_t length = strcspn(text, " ");
    struct stamp s = {0};
    const char *at = digits(letter(text + length, ' '), 2, 1, 31, &s.day);
    if (length == 0 || (at = read_clock(letter(at, ' '), &s)) == NULL)
        return NULL;
    s.month = local_month(text, length);
    *into = s;
    return at;
}

bool stamp_begins(const char *text)
{
    const char *date = letter(read_weekday(text), ' ');
    return stamp_find(date != NULL ? date : text, 2).month != 0;
}

/* Whether Valkey's milliseconds begin at this place: "7:M 1798304204669 ". */
static bool follows_role(const char *message, size_t i)
{
    return i >= 4 && message[i - 3] == ':' && message[i - 1] == ' ' && is_digit(message[i - 4])
           && strchr("MSXC", message[i - 2]) != NULL && strspn(message + i, "0123456789") == 13;
}

struct stamp stamp_find(const char *message, size_t reach)
{
    static const char *const keys[] = {
        "\"$date\":", "\"ts\":", "\"@timestamp\":", "\"time\":", "\"asctime\":", "\"timestamp\":"};
    struct stamp s = {0};
    for (size_t i = 0; *message == '{' && i < sizeof keys / sizeof *keys; i++) {
        const char *at = strstr(message, keys[i]);
        if (at == NULL)
            continue;
        at += strlen(keys[i]);
        if (stamp_read(at + strspn(at, " \""), &s) != NULL)
            return s;
    }
    if (*message == '\0' || stamp_read(message, &s) != NULL)
        return s;
    for (size_t i = 1; i < reach && message[i] != '\0'; i++)
        if (!is_digit(message[i - 1])
            && (read_layouts(message + i, &s) != NULL
                || (follows_role(message, i) && read_unix(message + i, &s) != NULL)))
            break;
    return s;
}

/* ---- Years and zones ------------------------------------------------------------------------- */

/* As if the stamp were in UTC. */
static sim_ns local_instant(const struct stamp *s, int year)
{
    struct tm date = {.tm_year = year - 1900, .tm_mon = s->month - 1, .tm_mday = s->day};
    return (sim_ns) timegm(&date) * SECOND + s->clock;
}

static sim_ns last_before(const struct stamp *s, sim_ns limit)
{
    int year = date_of(limit).tm_year + 1900;
    year -= local_instant(s, year) > limit;
    year = year < STAMP_YEAR_MIN ? STAMP_YEAR_MIN : year;
    return local_instant(s, year > STAMP_YEAR_MAX ? STAMP_YEAR_MAX : year);
}

static sim_ns offset_at(sim_ns instant)
{
    const time_t seconds = (time_t) (instant / SECOND);
    struct tm d = {0};
    (void) localtime_r(&seconds, &d);
    const struct stamp s = {.month = d.tm_mon + 1,
                            .day = d.tm_mday,
                            .clock = (d.tm_hour * 3600 + d.tm_min * 60 + d.tm_sec) * SECOND};
    return local_instant(&s, d.tm_year + 1900) - seconds * SECOND;
}

/* Clocks go back on a Sunday night: Europe in late October, North America in early November, and
 * Australia in early April. */
static void guess_change(struct calendar *c, sim_ns local)
{
    const struct tm d = date_of(local);
    const bool is_early_week = (d.tm_mon == 10 || d.tm_mon == 3) && d.tm_mday <= 7;
    const bool is_week = is_early_week || (d.tm_mon == 9 && d.tm_mday >= 25);
    c->is_near_change = is_week && d.tm_wday == 0 && d.tm_hour < 4;
    c->repeats_after = c->is_near_change && d.tm_hour > 0 ? 4 * QUARTER : 0;
}

static void find_offset(struct calendar *c, sim_ns local)
{
    const sim_ns before = offset_at(local - DAY), after = offset_at(local + DAY);
    const bool is_before = offset_at(local - before) == before;
    const bool is_after = offset_at(local - after) == after;
    c->offset = (int) ((is_before || !is_after ? before : after) / SECOND);
    c->repeats_after = is_before && is_after ? before - after : 0;
    c->is_near_change = is_before && offset_at(local - before + 8 * QUARTER) < before;
}

static sim_ns zone_offset(struct calendar *c, sim_ns local)
{
    if (c->offset_at != local / QUARTER && c->named_zone)
        find_offset(c, local);
    else if (c->offset_at != local / QUARTER && !c->has_zone)
        guess_change(c, local);
    c->offset_at = local / QUARTER;
    return c->offset * SECOND;
}

bool calendar_set_zone(struct calendar *c, const char *zone)
{
    struct stamp s = {0};
    c->has_zone = true;
    if (*read_zone(zone, &s) == '\0') {
        c->offset = s.offset;
        return s.has_zone;
    }
    /* The C library takes an unknown name for UTC without a word. */
    char path[512], magic[4];
    const char *folder = getenv("TZDIR");
    (void) snprintf(path, sizeof path, "%s/%s", folder != NULL ? folder : "/usr/share/zoneinfo",
                    zone);
    if (strchr(zone, '.') != NULL || *zone == '/')
        return false;
    FILE *file = fopen(path, "rb");
    if (file == NULL) {
        (void) memory_check_error(errno);
        return false;
    }
    c->named_zone = fread(magic, 1, 4, file) == 4 && memcmp(magic, "TZif", 4) == 0;
    if (c->named_zone && setenv("TZ", zone, 1) != 0)
        memory_is_out();
    (void) fclose(file);
    tzset();
    return c->named_zone;
}

sim_ns calendar_instant(struct calendar *c, struct stamp own, struct stamp wrapper, uint8_t *lacks)
{
    const struct stamp *s = own.month != 0 ? &own : &wrapper;
    if (s->month == 0)
        return TIME_NONE;
    if (wrapper.year != 0)
        c->last = local_instant(&wrapper, wrapper.year) - wrapper.offset * SECOND;
    const sim_ns near = c->last;
    const sim_ns local = s->year != 0   ? local_instant(s, s->year)
                         : near != 0    ? last_before(s, near + 183 * DAY)
                         : c->year != 0 ? local_instant(s, c->year)
                                        : last_before(s, c->written + 2 * DAY);
    if (s->year != 0 || near != 0 || c->year != 0)
        c->last = local;
    *lacks = (uint8_t) ((s->year == 0 && wrapper.year == 0 ? STAMP_NO_YEAR : 0)
                        | (s->has_fraction ? 0 : STAMP_WHOLE_SECONDS));
    if (s->has_zone)
        return local - s->offset * SECOND;
    if (wrapper.has_zone && llabs(local - near) < DAY) /* the wrapper shows the line's zone */
        return local + (near - local + DAY + QUARTER / 2) / QUARTER * QUARTER - DAY;
    *lacks |= STAMP_NO_ZONE;
    return local - zone_offset(c, local);
}

sim_ns stamp_length(const char *text, size_t length)
{
    static const struct {
        const char *name;
        double ns;
    } units[] = {{"ms", 1e6}, {"us", 1e3}, {"µs", 1e3},   {"ns", 1},
                 {"s", 1e9},  {"m", 60e9}, {"h", 3600e9}, {"", 0}};
    double sum = 0;
    for (const char *end = text + length; text < end && is_digit(*text);) {
        char *unit;
        const double number = strtod(text, &unit);
        size_t i = 0;
        unit += *unit == ' ';
        while (!starts_with(unit, units[i].name))
            i++;
        sum += number * units[i].ns;
        text = unit + strlen(units[i].name);
    }
    return sum < (double) DAY ? (sim_ns) sum : DAY;
}

struct phrase stamp_text(sim_ns instant, char separator)
{
    const struct tm d = date_of(instant);
    return phrase_format("%d-%02d-%02d%c%02d:%02d:%02d.%06dZ", 1900 + d.tm_year, 1 + d.tm_mon,
                         d.tm_mday, separator, d.tm_hour, d.tm_min, d.tm_sec,
                         (int) (instant % SECOND / 1000));
}
