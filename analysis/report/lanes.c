#include "analysis/report/lanes.h"

#include <math.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/report/report.h"
#include "sim/assert.h"

#define WIDTH 1000.0 /* of a strip, in its own units; the browser stretches the strip */
#define HEIGHT 100.0
#define TICKS_MAX 6 /* so many numbers fit on a phone */

/* The place of a time on the strip: 0 is its left end, and 1 its right end. */
static double lane_place(const struct lane_axis *axis, double seconds)
{
    sim_assert(axis->from < axis->to);
    return (seconds - axis->from) / (axis->to - axis->from);
}

/* The next round time after `seconds`: 1, 2 or 5 times a power of ten, or a round part of an hour
 * or a day. */
static double next_step(double seconds)
{
    static const double steps[]
        = {1,    2,    5,     10,    15,    30,    60,     120,    300,    600,     900,    1800,
           3600, 7200, 10800, 21600, 43200, 86400, 172800, 432000, 864000, 1728000, 4320000};
    double unit = 1;
    for (size_t i = 0; seconds >= 1 && i < sizeof steps / sizeof *steps; i++)
        if (steps[i] > seconds * 1.0001)
            return steps[i];
    if (seconds >= 1)
        return seconds * 2;
    while (unit > seconds * 1.0001)
        unit /= 10;
    return unit * 2 > seconds * 1.0001   ? unit * 2
           : unit * 5 > seconds * 1.0001 ? unit * 5
                                         : unit * 10;
}

/* Fills in the times of the numbers, and returns how many there are. */
static unsigned ticks_of(const struct lane_axis *axis, double ticks[TICKS_MAX + 2])
{
    unsigned count = 0;
    double step = 1e-9;
    while ((axis->to - axis->from) / step > TICKS_MAX)
        step = next_step(step);
    double first = ceil(axis->from / step);
    while ((first + count) * step <= axis->to && count <= TICKS_MAX) {
        ticks[count] = (first + count) * step;
        count++;
    }
    return count;
}

void lanes_begin(FILE *out)
{
    fputs("<div class=\"lanes\">\n", out);
}

void lane_begin(FILE *out, const struct lane_axis *axis, const char *name, const char *words)
{
    double ticks[TICKS_MAX + 2];
    unsigned count = axis == NULL ? 0 : ticks_of(axis, ticks);
    fputs("<div class=\"lane\"><p><b>", out);
    report_variant(out, name);
    fputs("</b> <span>", out);
    xml_escape(out, words);
    fprintf(out,
            "</span></p><svg viewBox=\"0 0 %.0f %.0f\" preserveAspectRatio=\"none\" role=\"img\" "
            "aria-label=\"",
            WIDTH, HEIGHT);
    report_variant(out, name);
    fputs(": ", out);
    xml_escape(out, words);
    fputs("\"><path class=\"grid\" d=\"", out);
    for (unsigned i = 0; i < count; i++)
        fprintf(out, "M%.1f 0v%.0f", lane_place(axis, ticks[i]) * WIDTH, HEIGHT);
    fputs("\"/>", out);
}

void lane_bars(FILE *out, const char *kind)
{
    fprintf(out, "<path class=\"%s\" d=\"", kind);
}

void lane_bar(FILE *out, double from, double to, double height)
{
    sim_assert(from <= to && height >= 0);
    double width = (to - from) * WIDTH, high = fmin(height, 1) * HEIGHT;
    if (height > 0)
        fprintf(out, "M%.4g %.0fv-%.3gh%.3gv%.3gz", from * WIDTH, HEIGHT, high, fmax(width, 1.5),
                high);
}

void lane_bars_end(FILE *out)
{
    fputs("\"/>", out);
}

void lane_end(FILE *out)
{
    fputs("</svg></div>\n", out);
}

void lanes_end(FILE *out, const struct lane_axis *axis, const char *label)
{
    double ticks[TICKS_MAX + 2];
    unsigned count = axis == NULL ? 0 : ticks_of(axis, ticks);
    fprintf(out, "<div class=\"lane axis\"><p>%s</p><div>", label);
    for (unsigned i = 0; i < count; i++) {
        double place = lane_place(axis, ticks[i]);
        fprintf(out, place > 0.94 ? "<span class=\"last\">" : "<span style=\"left:%.1f%%\">",
                100 * place);
        fprintf(out, "%s</span>", ticks[i] == 0 ? "0" : phrase_seconds(ticks[i]).text);
    }
    fputs("</div></div>\n</div>\n", out);
}

void lanes_legend(FILE *out, const struct wording *wording, const char *const *entries)
{
    fputs("<p class=\"legend\">", out);
    for (; *entries != NULL; entries += 2) {
        fprintf(out, "<span><i class=\"%s\"></i>", entries[0]);
        wording_put(out, wording, entries[1]);
        fputs("</span> ", out);
    }
    fputs("</p>\n", out);
}
