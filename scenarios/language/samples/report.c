/* The table of `mtr --report`, and the last lines of `ping -q`. They have only a summary of the
 * times, so this file makes samples with the same number, average, deviation, best and worst time.
 */
#include <stdlib.h>

#include "scenarios/language/samples/tools.h"
#include "scenarios/language/text/decimal.h"
#include "sim/base/fixed.h"

#define REPORT_SAMPLES_MAX 1000
#define BISECTIONS 40

/* The columns of a report, from the right. */
enum column { DEVIATION, WORST, BEST, AVERAGE, LAST, SENT, LOST, COLUMNS };

/* Splits off the last words of the line. False: it has fewer words. */
static bool last_words(struct slice line, struct slice words[COLUMNS])
{
    for (unsigned i = 0; i < COLUMNS; i++) {
        line = trimmed(line.text, line.length);
        size_t begin = line.length;
        while (begin > 0 && line.text[begin - 1] != ' ' && line.text[begin - 1] != '\t')
            begin--;
        words[i] = behind(line, begin);
        line.length = begin;
        if (words[i].length == 0)
            return false;
    }
    return true;
}

static bool is_heading(struct slice line)
{
    static const char *const names[COLUMNS]
        = {"StDev", "Wrst", "Best", "Avg", "Last", "Snt", "Loss%"};
    struct slice words[COLUMNS];
    bool same = last_words(line, words);
    for (unsigned i = 0; same && i < COLUMNS; i++)
        same = is_word(words[i], names[i]);
    return same;
}

/* A number of the table, with at most the digits that mtr prints; a negative number: not one. mtr
 * cuts a number to the width of its column, which leaves `1204.` of a time above one second. */
static double number_of(struct slice word)
{
    struct decimal number;
    size_t at;
    const char *why;
    uint64_t thousandths;
    if (!begins_with_digit(word)
        || !read_decimal(word.text, word.length, false, &number, &at, &why))
        return -1;
    const struct slice rest = behind(word, at);
    const bool is_whole = rest.length == 0 || slice_begins(rest, "%") || is_word(rest, ".");
    if (!is_whole || !scale_rounded(&number, 1000, INT64_MAX / 1000000, &thousandths, &why))
        return -1;
    return (double) thousandths / 1000;
}

static void add_milliseconds(struct samples *s, double milliseconds)
{
    (void) add_sample(s, (int64_t) (milliseconds * 1e6 + 0.5));
}

/* Times from a normal distribution, clipped at the best and the worst time. */
struct clipped_normal {
    double z[REPORT_SAMPLES_MAX]; /* quantiles of the standard normal one; z[0] is the farthest */
    uint32_t count;
    double best, worst, centre, width;
};

static double normal_time(const struct clipped_normal *b, uint32_t i)
{
    const double time = b->centre + b->width * b->z[i];
    if (time < b->best)
        return b->best;
    return time > b->worst ? b->worst : time;
}

/* Moves the centre until the times have this average. */
static void fit_centre(struct clipped_normal *b, double average)
{
    const double reach = b->width * b->z[0];
    double low = b->best - reach, high = b->worst + reach;
    for (unsigned step = 0; step < BISECTIONS; step++) {
        double sum = 0;
        b->centre = (low + high) / 2;
        for (uint32_t i = 0; i < b->count; i++)
            sum += normal_time(b, i);
        *(sum < average * b->count ? &low : &high) = b->centre;
    }
}

/* Clipping changes the average and the variance, most of all for a few outliers above a low
 * average. This restores both. If no times can have both, the average wins. */
static void fit_normal(struct clipped_normal *b, double average, double variance)
{
    double low = 0, high = (b->worst - b->best) * b->count;
    for (unsigned step = 0; step < BISECTIONS; step++) {
        double squares = 0;
        b->width = (low + high) / 2;
        fit_centre(b, average);
        for (uint32_t i = 0; i < b->count; i++)
            squares += (normal_time(b, i) - average) * (normal_time(b, i) - average);
        *(squares < variance * b->count ? &low : &high) = b->width;
    }
}

/* The best and the worst time are samples. The others have the average and the deviation that these
 * two leave for them. */
static void add_samples(struct samples *s, const double values[COLUMNS], double answers)
{
    sim_assert(answers >= 0);
    const uint32_t count
        = answers < REPORT_SAMPLES_MAX ? (uint32_t) (answers + 0.5) : REPORT_SAMPLES_MAX;
    const double best = values[BEST], worst = values[WORST], average = values[AVERAGE];
    const double squares = values[DEVIATION] * values[DEVIATION] + average * average;
    if (count < 3) {
        for (uint32_t i = 0; i < count; i++)
            add_milliseconds(s, i == 0 ? best : worst);
        return;
    }
    const uint32_t others = count - 2;
    const double middle = (count * average - best - worst) / others;
    const double variance
        = (count * squares - best * best - worst * worst) / others - middle * middle;
    struct clipped_normal normal
        = {.count = others, .best = best, .worst = worst, .centre = middle};
    for (uint32_t i = 0; i < others; i++) {
        const uint64_t share = UINT64_MAX / (2 * (uint64_t) others) * (2 * (uint64_t) i + 1);
        normal.z[i] = (double) fixed_normal(share) / (double) FIXED_ONE;
    }
    if (variance > 0 && best < middle && middle < worst)
        fit_normal(&normal, middle, variance);
    add_milliseconds(s, best);
    add_milliseconds(s, worst);
    for (uint32_t i = 0; i < others; i++)
        add_milliseconds(s, normal_time(&normal, i));
}

bool is_summary(struct slice line)
{
    return has(line, "min/avg/max") || has(line, "Loss%");
}

bool refuse_summary(struct samples *s, struct slice line)
{
    return refuse_sample(s, line, "save each time: use ping without -q, or `mtr --raw HOST`",
                         "belongs to a summary");
}

/* `db1 : xmt/rcv/%loss = 10/10/0%, min/avg/max = 0.1/0.2/0.4` is all that `fping -q` prints. */
bool read_other_summary(struct tool_block *b, struct samples *s, struct slice line)
{
    if (!is_summary(line))
        return false;
    const struct slice average = after(after(after(line, "min/avg/max"), "="), "/");
    b->average = average.length > 0 ? strtod(average.text, NULL) : b->average;
    b->summary_count += has(line, "min/avg/max");
    (void) refuse_summary(s, line);
    return true;
}

/* ---- mtr --report ---------------------------------------------------------------------------- */

/* What follows the number in `2.|-- db1 …`, or the network in `2. AS64500 db1 …` of `mtr -z`.
 * `text` is NULL for other lines, such as those that name a second path to a hop. */
static struct slice hop_text(struct slice line)
{
    const struct slice number = next_word(&line);
    if (!begins_with_digit(number))
        return (struct slice){NULL, 0};
    if (has(number, ".|--"))
        return line;
    const bool network
        = number.text[number.length - 1] == '.' && slice_begins(next_word(&line), "AS");
    return network ? line : (struct slice){NULL, 0};
}

/* `db1 (10.0.0.1)  0.0%  10  0.3  0.3  0.2  0.5  0.1`; the address comes from `mtr -b`. */
static bool read_hop(struct tool_block *b, struct samples *s, struct slice line, struct slice hop)
{
    struct slice words[COLUMNS];
    double values[COLUMNS];
    s->count = 0; /* only the last host counts */
    if (!last_words(hop, words))
        return refuse_sample(s, line, NULL, "is not a line of `mtr --report`");
    for (unsigned i = 0; i < COLUMNS; i++)
        if ((values[i] = number_of(words[i])) < 0)
            return refuse_unknown(s, words[i], NULL, "is not a number");
    if (values[LOST] > 100)
        return refuse_sample(s, words[LOST], NULL, "is a loss of more than 100%");
    b->trips.host = host_at(b->arena, next_word(&hop).text);
    const struct slice address = next_word(&hop);
    b->trips.address = slice_begins(address, "(") ? host_at(b->arena, address.text) : "";
    b->report_sent = values[SENT];
    b->report_lost = values[SENT] * (values[LOST] / 100);
    add_samples(s, values, values[SENT] * (1 - values[LOST] / 100));
    return true;
}

bool read_mtr_report(struct tool_block *b, struct samples *s, struct slice line)
{
    const struct slice hop = hop_text(line);
    if (hop.length > 0)
        (void) read_hop(b, s, line, hop);
    else if (is_summary(line) && !is_heading(line))
        (void) refuse_summary(s, line);
    return hop.length > 0;
}

/* ---- ping -q --------------------------------------------------------------------------------- */

/* `min/avg/max/mdev = 0.4/0.5/0.9/0.1 ms`; `rest` follows the `max`. */
static bool read_statistics(struct samples *s, struct slice line, struct slice rest, double answers)
{
    static const enum column order[] = {BEST, AVERAGE, WORST, DEVIATION};
    double values[COLUMNS];
    if (s->count > 0)
        return refuse_sample(s, line, "keep one in each file, or use ping without -q",
                             "is a second summary");
    rest = after(rest, "= ");
    for (size_t i = 0; i < sizeof order / sizeof *order; i++) {
        size_t length = 0;
        while (length < rest.length && rest.text[length] != '/' && rest.text[length] != ' ')
            length++;
        values[order[i]] = number_of((struct slice){rest.text, length});
        if (values[order[i]] < 0)
            return refuse_summary(s, line);
        rest = behind(rest, length < rest.length ? length + 1 : length);
    }
    add_samples(s, values, answers);
    return true;
}

/* `10 packets transmitted, 9 received, 10% packet loss`, and the line with the times below it. */
bool read_ping_statistics(struct tool_block *b, struct samples *s, struct slice line)
{
    struct slice rest = after(line, "packets transmitted, ");
    const struct slice values = after(line, "min/avg/max");
    const bool total = begins_with_digit(rest);
    if (rest.text != NULL) {
        const struct slice word = next_word(&rest);
        if ((b->received = number_of(word)) < 0)
            (void) refuse_sample(s, word, NULL, "is not a number");
    }
    if (values.text != NULL && s->refusal.what == NULL)
        (void) read_statistics(s, line, values, b->received);
    return total;
}
