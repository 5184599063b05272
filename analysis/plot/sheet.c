#include "analysis/plot/sheet.h"

#include "analysis/plot/chart.h"

double sheet_gap(const struct sheet *s)
{
    return s->cells ? 0 : 0.4;
}

void sheet_put_place(const struct sheet *s, double x, double y)
{
    fprintf(s->out, "screen %.4f, screen %.4f", x / s->width, 1 - y / s->height);
}

void sheet_put_line(const struct sheet *s, struct line line, bool cut, double x, double y,
                    const char *how)
{
    if (s->out == NULL)
        return;
    fputs("set label ", s->out);
    chart_quote(s->out, line.text, line.length);
    fputs(cut ? ".\"…\" at " : " at ", s->out);
    sheet_put_place(s, x, y);
    fprintf(s->out, " %s front\n", how);
}

double sheet_put_lines(const struct sheet *s, const struct lines *lines, double x, double top,
                       const char *how)
{
    for (unsigned i = 0; i < lines->count; i++)
        sheet_put_line(s, lines->all[i], lines->cut && i + 1 == lines->count, x,
                       top + (i + 0.5) * SHEET_LINE, how);
    return lines->count * SHEET_LINE;
}
