/* Paints PNG and PDF: writes a program for gnuplot's cairo terminals. Lines lie above areas, and
 * texts above lines. */
#include <string.h>

#include "analysis/plot/chart.h"
#include "analysis/plot/painter.h"

#define PNG_SCALE 2 /* so that the picture is sharp on a slide */

static void put_frame(FILE *out, int width, int height)
{
    fprintf(out,
            " font 'DejaVu Sans,12' noenhanced background '#ffffff'\nset encoding utf8\n"
            "unset border; unset tics; unset key\nset margins 0, 0, 0, 0\n"
            "set xrange [0:%d]\nset yrange [%d:0]\n",
            width, height);
}

static void begin_png(FILE *out, int width, int height)
{
    fprintf(out, "set terminal pngcairo size %d,%d fontscale %.2f linewidth %d dashlength %d",
            PNG_SCALE * width, PNG_SCALE * height, 0.7 * PNG_SCALE, PNG_SCALE, PNG_SCALE);
    put_frame(out, width, height);
}

static void begin_pdf(FILE *out, int width, int height)
{
    fprintf(out, "set terminal pdfcairo size %.3fin,%.3fin fontscale 0.525 linewidth 1.5",
            width / 96.0, height / 96.0);
    put_frame(out, width, height);
}

static void put_stroke(FILE *out, const struct ink *ink)
{
    fprintf(out, " linewidth %.1f dashtype %s\n", ink->width > 0 ? ink->width : 1,
            ink->dashed ? "(4,4)" : "solid");
}

static void put_ink(FILE *out, const struct ink *ink)
{
    if (ink->fill != NULL)
        fprintf(out, " back fillcolor rgb '%s' fillstyle transparent solid %.2f", ink->fill,
                1 - ink->transparency);
    else
        fputs(" back fillstyle empty", out);
    if (ink->stroke != NULL)
        fprintf(out, " border linecolor rgb '%s'", ink->stroke);
    else
        fputs(" noborder", out);
    put_stroke(out, ink);
}

static void line(FILE *out, struct pixel from, struct pixel to, const struct ink *ink)
{
    fprintf(out, "set arrow from %.1f,%.1f to %.1f,%.1f nohead back linecolor rgb '%s'", from.x,
            from.y, to.x, to.y, ink->stroke);
    put_stroke(out, ink);
}

static void area(FILE *out, const struct pixel *corners, unsigned count, const struct ink *ink)
{
    fputs("set object polygon", out);
    for (unsigned i = 0; i <= count; i++)
        fprintf(out, " %s %.1f,%.1f", i == 0 ? "from" : "to", corners[i % count].x,
                corners[i % count].y);
    put_ink(out, ink);
}

static void circle(FILE *out, struct pixel centre, double radius, const struct ink *ink)
{
    fprintf(out, "set object circle at %.1f,%.1f size %.1f nowedge", centre.x, centre.y, radius);
    put_ink(out, ink);
}

static void text(FILE *out, struct pixel at, const char *words, const struct lettering *lettering)
{
    static const char *const anchors[]
        = {[ANCHOR_START] = "left", [ANCHOR_MIDDLE] = "center", [ANCHOR_END] = "right"};
    fputs("set label ", out);
    chart_quote(out, words, strlen(words));
    fprintf(out, " at %.1f,%.1f %s front font 'DejaVu Sans%s,%d' textcolor rgb '%s'\n", at.x,
            at.y - 0.4 * lettering->size, anchors[lettering->anchor],
            lettering->bold ? " Bold" : "", lettering->size, lettering->colour);
}

/* gnuplot draws only together with a curve, so this one lies outside the picture. */
static void end(FILE *out)
{
    fputs("plot -1\n", out);
}

const struct painter png_painter = {begin_png, line, area, circle, text, end, false};
const struct painter pdf_painter = {begin_pdf, line, area, circle, text, end, false};
