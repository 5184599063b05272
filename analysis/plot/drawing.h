/* The frame of a space-time diagram: where times and nodes lie, and the axis. Horizontal places are
 * in tenths of a pixel, and vertical ones in pixels. */
#ifndef CONCLAVE_PLOT_DRAWING_H
#define CONCLAVE_PLOT_DRAWING_H

#include <stddef.h>

#include "analysis/plot/colours.h"
#include "analysis/plot/painter.h"
#include "analysis/plot/timeline.h"

/* The margins, and the height of a lane, in pixels. */
#define LEFT 60
#define RIGHT 36
#define LANE 84

#define TEXT_COLOUR COLOUR_INK

struct drawing {
    FILE *out;
    const struct painter *painter;
    const struct timeline *t;
    const struct run_record *run;
    uint32_t lanes;
    bool without_heartbeats;
    size_t first, after;   /* the records whose events are drawn */
    struct sim_range part; /* their times, if others are left out; or zeros */
    int width, top;        /* of the picture, and of its first lane */
    int64_t zoom;          /* how many times the focus is magnified; 1: not at all */
    bool measures;         /* only compute the size of the legend, and write nothing */
};

/* A narrow focus gets about half of the picture. */
int64_t drawing_zoom(const struct timeline *t);
/* Times outside the window lie outside the picture. */
int64_t drawing_x(const struct drawing *d, sim_ns at);
/* The same, but such times lie on the window's edge. */
int64_t drawing_x_within(const struct drawing *d, sim_ns at);

struct drawing_span {
    int64_t x, end;
};
/* Moves *span, zeros at first, on to the next period of a row. It gets a visible width, so a row
 * has a bounded number of marks. False: it is outside the window, or the last one covers it. */
bool drawing_next_span(const struct drawing *d, sim_ns begin, sim_ns end,
                       struct drawing_span *span);
/* Writes the first of two texts that fits into the span, if any. */
void drawing_put_label(const struct drawing *d, struct drawing_span span, int y, const char *text,
                       const char *shorter, const char *colour);
/* The middle of the node's lane. */
int drawing_y(const struct drawing *d, node_id node);

#define NAME_LINES_MAX 3

/* A few lines for names, which are placed from left to right, so that none collides or is cut off.
 * All lengths have the same unit, and a line begins at 0. */
struct name_lines {
    int count;            /* of lines, at most NAME_LINES_MAX */
    double width, letter; /* of a line, and of a wide letter */
    double free_from[NAME_LINES_MAX];
};

struct name_place {
    int line;    /* the first one with room; -1: none has room */
    double from; /* left of the wanted place if the line ends too soon */
};

/* Takes the room for a name of so many letters that should begin at `at`. */
struct name_place name_lines_place(struct name_lines *lines, double at, size_t letters);

/* Empty lines for names, across the whole picture. */
struct name_lines drawing_lines(const struct drawing *d, int count);

void drawing_put_line(const struct drawing *d, int64_t x1, int y1, int64_t x2, int y2,
                      struct ink ink);
void drawing_put_box(const struct drawing *d, int64_t x, int y, int64_t width, int height,
                     struct ink ink);
void drawing_put_circle(const struct drawing *d, int64_t x, int y, double radius, struct ink ink);
/* `y` is the base line. Without a colour or a size, the text has the usual one. */
void drawing_put_text(const struct drawing *d, int64_t x, int y, const char *text,
                      struct lettering lettering);
/* Begins some shapes that share a tooltip. True: write its text now, escaped as XML, and then call
 * drawing_end_tooltip(). False: the format has no tooltips. */
bool drawing_begin_group(const struct drawing *d);
void drawing_end_tooltip(const struct drawing *d);
void drawing_end_group(const struct drawing *d);
/* Writes the marks of the times, and the frame of the focus. */
void drawing_put_axis(const struct drawing *d);

/* ---- Messages, votes and timers: events.c ---------------------------------------------------- */

/* Chooses at most one event for each pixel of the width: all, those of elections, or a part of
 * these. True: that part is small, and should be magnified. */
bool events_choose(struct drawing *d);
/* Whether a chosen event, or message, is of this kind. */
bool events_have(const struct drawing *d, enum record_kind kind);
bool events_have_message(const struct drawing *d, uint32_t kind);
void events_draw(const struct drawing *d);

/* For the legend: the symbols around their middles. */
void events_put_message(const struct drawing *d, int64_t x, int y, uint32_t kind);
void events_put_cross(const struct drawing *d, int64_t x, int y, struct ink ink);
void events_put_vote(const struct drawing *d, int64_t x, int y);
void events_put_timer(const struct drawing *d, int64_t x, int y);

/* ---- The rows below the axis: round_rows.c, step_rows.c -------------------------------------- */

/* Whether the window has a failed round. */
bool round_rows_have_failures(const struct drawing *d);
bool round_rows_have_split_brain(const struct drawing *d);
/* In pixels; 0: the window has neither a storm nor a failed round. */
int round_rows_height(const struct drawing *d);
void round_rows_draw(const struct drawing *d, int top);
/* The height of these rows in pixels; 0 if no step lies in the window. */
int step_rows_height(const struct drawing *d);
/* Draws them from `top` down. A step that failed also gets a line through all lanes. */
void step_rows_draw(const struct drawing *d, int top);

#endif
