/* The table of `mtr --report`, and the last lines of `ping -q`. They have only a summary of the
 * times, so this file makes samples with the same number, average, deviation, best and worst time.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/samples/lines.h"
#include "scenarios/language/text/decimal.h"
#include "sim/base/fixed.h"

#define REPORT_SAMPLES_MAX 1000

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

/* A number of the table, with at most the digits that mtr prints; a negative number: not one. */
static double number_of(struct slice word)
{
    struct decimal number;
    size_t at;
    const char *why;
    uint64_t thousandths;
    if (!begins_with_digit(word) || !read_decimal(word.text, word.length, false, &number, &at, &why)
        || (at < word.length && word.text[at] != '%')
        || !scale_rounded(&number, 1000, INT64_MAX / 1000000, &thousandths, &why))
        return -1;
    return (double) thousandths / 1000;
}

static void add_sample(struct samples *s, double milliseconds)
{
    s->table[s->count++] = (int64_t) (milliseconds * 1e6 + 0.5);
}

/* The best and the worst time are samples. The others are normal, with the average and the
 * deviation that these two leave for them. */
static void add_samples(struct samples *s, const double figures[COLUMNS], uint32_t count)
{
    const double best = figures[BEST], worst = figures[WORST], average = figures[AVERAGE];
    const double squares = figures[DEVIATION] * figures[DEVIATION] + average * average;
    if (count < 3) {
        for (uint32_t i = 0; i < count; i++)
            add_sample(s, i == 0 ? best : worst);
        return;
    }
    const uint32_t others = count - 2;
    const double middle = (count * average - best - worst) / others;
    const double variance
        = (count * squares - best * best - worst * worst) / others - middle * middle;
    const double deviation = variance > 0 ? sqrt(variance) : 0;
    add_sample(s, best);
    add_sample(s, worst);
    for (uint32_t i = 0; i < others; i++) {
        const uint64_t share = UINT64_MAX / (2 * (uint64_t) others) * (2 * (uint64_t) i + 1);
        const double z = (double) fixed_normal(share) / (double) FIXED_ONE;
        const double time = middle + deviation * z;
        add_sample(s, time < best ? best : time > worst ? worst : time);
    }
}

static bool make_samples(struct samples *s, const double figures[COLUMNS], double answers)
{
    sim_assert(answers >= 0);
    sim_assert(s->count == 0); /* the new table has no room for earlier samples */
    const uint32_t count
        = answers < REPORT_SAMPLES_MAX ? (uint32_t) (answers + 0.5) : REPORT_SAMPLES_MAX;
    if (s->summary == NULL) /* all hops of a report share it */
        s->summary = arena_array(s->reader->arena, REPORT_SAMPLES_MAX, sizeof *s->summary);
    s->table = s->summary;
    if (s->table != NULL)
        add_samples(s, figures, count);
    return s->table != NULL;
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

bool is_report(struct slice line)
{
    return hop_text(line).length > 0;
}

bool find_report_hop(struct slice line, struct report_hop *hop)
{
    struct slice rest = hop_text(line), words[COLUMNS];
    if (rest.length == 0 || !last_words(rest, words))
        return false;
    hop->host = next_word(&rest);
    const struct slice address = next_word(&rest);
    hop->address = slice_begins(address, "(") ? behind(address, 1) : (struct slice){"", 0};
    hop->sent = number_of(words[SENT]);
    hop->lost = number_of(words[LOST]) / 100;
    return hop->sent >= 0 && hop->lost >= 0 && hop->lost <= 1;
}

/* Only the last host counts. */
bool read_report(struct samples *s, struct slice line)
{
    struct slice words[COLUMNS];
    double figures[COLUMNS];
    if (!is_report(line))
        return is_heading(line) || refuse_summary(s, line);
    s->count = 0;
    if (!last_words(hop_text(line), words))
        return refuse_sample(s, line, NULL, "is not a line of `mtr --report`");
    for (unsigned i = 0; i < COLUMNS; i++)
        if ((figures[i] = number_of(words[i])) < 0)
            return refuse_sample(s, words[i], NULL, "is not a number");
    if (figures[LOST] > 100)
        return refuse_sample(s, words[LOST], NULL, "is a loss of more than 100%");
    return make_samples(s, figures, figures[SENT] * (1 - figures[LOST] / 100));
}

/* ---- ping -q --------------------------------------------------------------------------------- */

/* The answers in `10 packets transmitted, 9 received, 10% packet loss`. */
static struct slice received_in(struct slice line)
{
    return after(line, "packets transmitted, ");
}

bool is_ping_summary(struct slice line)
{
    return begins_with_digit(received_in(line));
}

/* `rtt min/avg/max/mdev = 0.4/0.5/0.9/0.1 ms` */
bool read_ping_summary(struct samples *s, struct slice line)
{
    static const enum column order[] = {BEST, AVERAGE, WORST, DEVIATION};
    double figures[COLUMNS];
    struct slice rest = received_in(line);
    if (rest.text != NULL) {
        const struct slice word = next_word(&rest);
        if ((s->received = number_of(word)) < 0)
            return refuse_sample(s, word, NULL, "is not a number");
    }
    rest = after(line, "min/avg/max");
    if (rest.text == NULL)
        return true;
    if (s->count > 0)
        return refuse_sample(s, line, "keep one in each file, or use ping without -q",
                             "is a second summary");
    rest = after(rest, "= ");
    for (size_t i = 0; i < sizeof order / sizeof *order; i++) {
        size_t length = 0;
        while (length < rest.length && rest.text[length] != '/' && rest.text[length] != ' ')
            length++;
        figures[order[i]] = number_of((struct slice){rest.text, length});
        if (figures[order[i]] < 0)
            return refuse_summary(s, line);
        rest = behind(rest, length < rest.length ? length + 1 : length);
    }
    return make_samples(s, figures, s->received);
}
