/* The output of ping, fping and mtr. These programs measure round trips. */
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/samples/lines.h"
#include "scenarios/language/text/decimal.h"
#include "scenarios/language/text/units.h"

/* The time in `icmp_seq=1 ttl=64 time=0.045 ms`, in any language: the number with a unit. */
static struct slice ping_time(struct slice line)
{
    for (size_t i = 0; i + 1 < line.length; i++) {
        struct slice rest = behind(line, i + 1);
        struct decimal number;
        size_t at, bytes;
        const char *why;
        if ((line.text[i] == '=' || line.text[i] == '<') && begins_with_digit(rest)
            && read_decimal(rest.text, rest.length, false, &number, &at, &why)
            && duration_unit_at(rest.text + at, rest.length - at, &bytes) != NULL)
            return behind(line, i);
    }
    return (struct slice){NULL, 0};
}

/* `PING db1 (10.0.0.1) 56(84) bytes of data.`; macOS: `PING6(56=40+8+8 bytes) ::1 --> ::2`;
 * Windows: `Pinging db1 [10.0.0.1] with 32 bytes of data:`, or `Ping …` in other languages. */
bool begins_ping(struct slice line)
{
    return slice_begins(line, "PING ") || slice_begins(line, "PING6(")
           || slice_begins(line, "Pinging ") || (slice_begins(line, "Ping ") && has(line, " 32 "));
}

static bool is_ping(struct slice line)
{
    return ping_time(line).text != NULL;
}

static bool read_ping(struct samples *s, struct slice line)
{
    struct slice time = ping_time(line), rest;
    if (time.text == NULL || has(line, "DUP!"))
        return true;
    if (time.text[0] == '<')
        return refuse_sample(s, line, "measure with a ping that shows fractions of a millisecond",
                             "has no exact time");
    return add_time(s, behind(time, 1), NULL, &rest);
}

/* `host : [0], 64 bytes, 0.45 ms (0.45 avg, 0% loss)` or `host is alive (0.45 ms)` */
static struct slice fping_time(struct slice line)
{
    struct slice time = after(line, " bytes, ");
    return time.text != NULL && has(line, " : [") ? time : after(line, " is alive (");
}

static bool is_fping(struct slice line)
{
    return begins_with_digit(fping_time(line));
}

static bool read_fping(struct samples *s, struct slice line)
{
    struct slice rest;
    return !is_fping(line) || add_time(s, fping_time(line), "ms", &rest);
}

bool count_fping_list(struct slice line, double *sent, double *answers)
{
    struct slice rest = after(line, " : ");
    *sent = *answers = 0;
    while (rest.length > 0) {
        const struct slice word = next_word(&rest);
        if (!begins_with_digit(word) && !is_word(word, "-"))
            return false;
        *sent += 1;
        *answers += begins_with_digit(word);
    }
    return *sent > 0;
}

static bool is_fping_list(struct slice line)
{
    double sent, answers;
    return count_fping_list(line, &sent, &answers) && answers > 0;
}

static bool read_fping_list(struct samples *s, struct slice line)
{
    struct slice rest = after(line, " : "), unused;
    while (is_fping_list(line) && rest.length > 0) {
        struct slice word = next_word(&rest);
        if (begins_with_digit(word) && !add_time(s, word, "ms", &unused))
            return false;
    }
    return true;
}

/* `mtr --raw` writes `h HOP ADDRESS`, then `p HOP MICROSECONDS SEQUENCE` for each answer. */
bool is_mtr(struct slice line)
{
    return line.length > 2 && strchr("hpx", line.text[0]) != NULL && line.text[1] == ' '
           && begins_with_digit(behind(line, 2));
}

/* Only the last host counts. It can answer for several hops, because mtr does not know at first how
 * far away the host is. */
static bool read_mtr(struct samples *s, struct slice line)
{
    struct slice rest = behind(line, 1), unused;
    unsigned long hop = is_mtr(line) ? strtoul(next_word(&rest).text, NULL, 10) : HOPS_MAX;
    if (hop >= HOPS_MAX || line.text[0] == 'x')
        return true;
    const struct slice word = next_word(&rest), last = s->hops[s->last_hop];
    const struct slice address = line.text[0] == 'h' ? word : s->hops[hop];
    bool same = address.length == last.length && address.length > 0
                && memcmp(address.text, last.text, last.length) == 0;
    if (line.text[0] == 'p')
        return !same || add_time(s, word, "us", &unused);
    s->hops[hop] = address;
    if (hop >= s->last_hop) {
        s->count = same ? s->count : 0;
        s->last_hop = (unsigned) hop;
    }
    return true;
}

static bool is_summary(struct slice line)
{
    return has(line, "min/avg/max") || has(line, "Loss%");
}

bool refuse_summary(struct samples *s, struct slice line)
{
    return !is_summary(line)
           || refuse_sample(s, line, "save each time: use ping without -q, or `mtr --raw HOST`",
                            "belongs to a summary");
}

const struct sample_format sample_tools[] = {
    {is_report, read_report, true},
    {is_ping, read_ping, true},
    {is_fping, read_fping, true},
    {is_fping_list, read_fping_list, true},
    {is_mtr, read_mtr, true},
    {is_ping_summary, read_ping_summary, true},
    {is_summary, refuse_summary, false},
    {NULL, NULL, false},
};
