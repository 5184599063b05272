/* Draws who led when, with a lane for each member and for each kind of trouble. */
#include "analysis/logs/tell/narrate.h"
#include "analysis/logs/tell/page.h"
#include "scenarios/language/text/wording.h"

#define LANES_MAX 40u
#define WIDTH 1000.0
#define BAR_MIN 2.0

struct picture {
    FILE *out;
    const struct story *story;
    sim_ns begin, end;
    double drawn; /* the right end of the lane's last bar */
};

static void open_lane(struct picture *p, const char *name, const char *remark)
{
    fputs("<div class=\"lane\"><p><b>", p->out);
    xml_escape(p->out, name);
    fprintf(p->out,
            "</b><span>%s</span></p><svg viewBox=\"0 0 1000 10\" preserveAspectRatio=\"none\" "
            "role=\"img\" aria-label=\"",
            remark);
    xml_escape(p->out, name);
    fputs("\">", p->out);
    p->drawn = -1;
}

static void close_lane(const struct picture *p)
{
    fputs("</svg></div>\n", p->out);
}

/* Bars that would add nothing visible are left out, so a lane has a limited size. */
static void draw_bar(struct picture *p, const char *class, sim_ns from, sim_ns to)
{
    const double scale = WIDTH / (double) (p->end - p->begin + 1);
    double x = (double) (from - p->begin) * scale, width = (double) (to - from) * scale;
    width = width > BAR_MIN ? width : BAR_MIN;
    x = x < WIDTH - BAR_MIN ? x : WIDTH - BAR_MIN;
    if (x + width < p->drawn + BAR_MIN / 8)
        return;
    p->drawn = x + width;
    fprintf(p->out, "<rect class=\"%s\" x=\"%.1f\" y=\"2\" width=\"%.1f\" height=\"6\"/>", class, x,
            width);
}

static void draw_member(struct picture *p, uint32_t member)
{
    const struct story *s = p->story;
    open_lane(p, s->members[member].name, s->members[member].last == 0 ? "without its log" : "");
    for (const struct period *t = s->periods; t < s->periods + s->period_count; t++) {
        const bool two = t->state == PERIOD_TWO_LEADERS;
        const bool led = t->state == PERIOD_LEADER || t->kind == PERIOD_OF_OVERLAP;
        const bool is_own = t->leadership != NULL && t->leadership->member == member;
        if ((led && is_own) || (two && t->other == member))
            draw_bar(p, two ? "split" : "election", t->from, t->to);
    }
    close_lane(p);
}

static void draw_state(struct picture *p, enum period_state state, const char *class)
{
    const struct story *s = p->story;
    bool open = false;
    for (const struct period *t = s->periods; t < s->periods + s->period_count; t++) {
        if (t->state != state || (state == PERIOD_UNKNOWN && t->to - t->from < s->timing.timeout))
            continue;
        if (!open)
            open_lane(p, narrate_state(s, t).text, state == PERIOD_NO_LEADER ? "estimated" : "");
        open = true;
        draw_bar(p, class, t->from, t->to);
    }
    if (open)
        close_lane(p);
}

static void draw_lines(struct picture *p, bool stalls)
{
    const struct story *s = p->story;
    bool open = false;
    for (const struct log_event *e = s->log->events; e < s->log->events_end; e++) {
        const bool refusal
            = e->kind == LINE_ABORTS || e->kind == LINE_FAILS || e->kind == LINE_BLOCKED;
        if (stalls ? !page_shows_stall(e) : !refusal)
            continue;
        if (!open)
            open_lane(p, stalls ? "Stalls" : "Refused failovers", "logged");
        open = true;
        draw_bar(p, stalls ? "believer" : "needless", stalls ? e->at - e->number : e->at, e->at);
    }
    if (open)
        close_lane(p);
}

void page_draw(FILE *out, const struct story *s)
{
    struct picture p = {out, s, s->log->begin, .end = s->log->end};
    if (s->period_count > 0 && s->periods->from < p.begin)
        p.begin = s->periods->from;
    fputs("<div class=\"lanes\">\n", out);
    for (uint32_t i = 1, lanes = 0; i <= s->log->member_count; i++)
        if (s->members[i].is_candidate && lanes++ < LANES_MAX)
            draw_member(&p, i);
    draw_state(&p, PERIOD_NO_LEADER, "outage");
    draw_state(&p, PERIOD_TWO_LEADERS, "split");
    draw_state(&p, PERIOD_UNKNOWN, "open");
    draw_lines(&p, true);
    draw_lines(&p, false);
    fprintf(out,
            "<div class=\"lane axis\"><p>UTC</p><div><span style=\"left:0.0%%\">%s</span>"
            "<span style=\"left:50%%\">%s</span><span class=\"last\">%s</span></div></div></div>\n",
            narrate_time(s, p.begin).text, narrate_time(s, p.begin + (p.end - p.begin) / 2).text,
            narrate_time(s, p.end).text);
    wording_put(out, &s->log->wording,
                "<p class=\"note\">A member has a bar while it was the leader. Bars are to scale, "
                "but very short ones are widened so that they show.</p>\n");
}
