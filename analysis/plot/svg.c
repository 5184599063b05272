/* Paints SVG. */
#include "analysis/base/json.h"
#include "analysis/plot/painter.h"

static void begin(FILE *out, int width, int height)
{
    fprintf(out,
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" width=\"%d\" "
            "height=\"%d\" role=\"img\" font-family=\"sans-serif\">\n"
            "<rect width=\"100%%\" height=\"100%%\" fill=\"#fff\"/>\n",
            width, height, width, height);
}

/* Also ends the element. */
static void put_ink(FILE *out, const struct ink *ink)
{
    fprintf(out, " fill=\"%s\"", ink->fill != NULL ? ink->fill : "none");
    if (ink->transparency > 0)
        fprintf(out, " fill-opacity=\"%.2f\"", 1 - ink->transparency);
    if (ink->stroke != NULL)
        fprintf(out, " stroke=\"%s\"", ink->stroke);
    if (ink->width > 0)
        fprintf(out, " stroke-width=\"%.1f\"", ink->width);
    fputs(ink->dashed ? " stroke-dasharray=\"4 3\"/>" : "/>", out);
}

static void line(FILE *out, struct pixel from, struct pixel to, const struct ink *ink)
{
    fprintf(out, "<line x1=\"%.1f\" y1=\"%.0f\" x2=\"%.1f\" y2=\"%.0f\"", from.x, from.y, to.x,
            to.y);
    put_ink(out, ink);
}

static void area(FILE *out, const struct pixel *corners, unsigned count, const struct ink *ink)
{
    fputs("<polygon points=\"", out);
    for (unsigned i = 0; i < count; i++)
        fprintf(out, "%s%.1f,%.0f", i == 0 ? "" : " ", corners[i].x, corners[i].y);
    fputc('"', out);
    put_ink(out, ink);
}

static void circle(FILE *out, struct pixel centre, double radius, const struct ink *ink)
{
    fprintf(out, "<circle cx=\"%.1f\" cy=\"%.0f\" r=\"%.1f\"", centre.x, centre.y, radius);
    put_ink(out, ink);
}

static void text(FILE *out, struct pixel at, const char *words, const struct lettering *lettering)
{
    static const char *const anchors[] = {[ANCHOR_START] = "",
                                          [ANCHOR_MIDDLE] = " text-anchor=\"middle\"",
                                          [ANCHOR_END] = " text-anchor=\"end\""};
    fprintf(out, "<text x=\"%.1f\" y=\"%.0f\" font-size=\"%d\" fill=\"%s\"%s%s>", at.x, at.y,
            lettering->size, lettering->colour, anchors[lettering->anchor],
            lettering->bold ? " font-weight=\"bold\"" : "");
    xml_escape(out, words);
    fputs("</text>\n", out);
}

static void end(FILE *out)
{
    fputs("</svg>\n", out);
}

const struct painter svg_painter = {begin, line, area, circle, text, end, .has_tooltips = true};
