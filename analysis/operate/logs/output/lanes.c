/* Draws the timeline, with a lane for each member and for each kind of problem. */
#include "analysis/operate/logs/output/words.h"
#include "scenarios/language/text/wording.h"

#define LANES_MAX 40u
#define WIDTH 1000.0
#define BAR_MIN 2.0

struct lanes {
    FILE *out;
    const struct log_timeline *timeline;
    sim_ns begin, end;
    double drawn; /* the right end of the lane's last bar; below 0: the lane is not open */
    const char *name, *remark;
};

/* A lane opens with its first bar. */
static void begin_lane(struct lanes *p, const char *name, const char *remark)
{
    if (p->drawn >= 0)
        fputs("</svg></div>\n", p->out);
    *p = (struct lanes){p->out, p->timeline, p->begin, p->end, -1, name, remark};
}

static void open_lane(struct lanes *p)
{
    fputs("<div class=\"lane\"><p><b>", p->out);
    xml_escape(p->out, p->name);
    fprintf(p->out,
            "</b><span>%s</span></p><svg viewBox=\"0 0 1000 10\" preserveAspectRatio=\"none\" "
            "role=\"img\" aria-label=\"",
            p->remark);
    xml_escape(p->out, p->name);
    fputs("\">", p->out);
    p->drawn = 0;
}

/* Bars that would add nothing visible are left out, so a lane has a limited size. */
static void draw_bar(struct lanes *p, const char *class, sim_ns from, sim_ns to)
{
    const double scale = WIDTH / (double) (p->end - p->begin + 1);
    double x = (double) (from - p->begin) * scale, width = (double) (to - from) * scale;
    width = width > BAR_MIN ? width : BAR_MIN;
    x = x < WIDTH - BAR_MIN ? x : WIDTH - BAR_MIN;
    if (p->drawn < 0)
        open_lane(p);
    if (x + width < p->drawn + BAR_MIN / 8)
        return;
    p->drawn = x + width;
    fprintf(p->out, "<rect class=\"%s\" x=\"%.1f\" y=\"2\" width=\"%.1f\" height=\"6\"/>", class, x,
            width);
}

static void draw_member(struct lanes *p, uint32_t member)
{
    const struct log_timeline *t = p->timeline;
    begin_lane(p, t->members[member].name, t->members[member].last == 0 ? "no log" : "");
    open_lane(p);
    for (const struct period *period = t->periods; period < t->periods + t->period_count;
         period++) {
        const bool two = period->state == PERIOD_TWO_LEADERS;
        const bool led = period->state == PERIOD_LEADER || period->kind == PERIOD_OF_OVERLAP;
        const bool is_own = period->leadership->member == member;
        if ((led && is_own) || (two && period->other == member))
            draw_bar(p, two ? "split" : "election", period->from, period->to);
    }
}

static void draw_state(struct lanes *p, enum period_state state, const char *class)
{
    const struct log_timeline *t = p->timeline;
    const struct sentence name = words_state(t, state);
    const sim_ns least = state == PERIOD_UNKNOWN ? t->timing.timeout : 0;
    begin_lane(p, name.text, state == PERIOD_NO_LEADER ? "estimated" : "");
    for (const struct period *period = t->periods; period < t->periods + t->period_count; period++)
        if (period->state == state && period->to - period->from >= least)
            draw_bar(p, class, period->from, period->to);
    begin_lane(p, "", "");
}

static void draw_lines(struct lanes *p, const struct log_events *log)
{
    begin_lane(p, "Stalls", "logged");
    for (const struct log_event *e = log->events; e < log->events_end; e++)
        if (event_is_stall(e))
            draw_bar(p, "believer", e->at - e->number, e->at);
    begin_lane(p, "Refused failovers", "logged");
    for (const struct log_event *e = log->events; e < log->events_end; e++)
        if (event_is(e, KIND(ABORTS) | KIND(FAILS) | KIND(BLOCKED)))
            draw_bar(p, "needless", e->at, e->at);
    begin_lane(p, "", "");
}

void log_report_draw(FILE *out, const struct log_timeline *t)
{
    struct lanes p = {out, t, t->log->begin, t->log->end, .drawn = -1};
    if (t->period_count > 0 && t->periods->from < p.begin)
        p.begin = t->periods->from;
    fputs("<div class=\"lanes\">\n", out);
    for (uint32_t i = 1, lanes = 0; i <= t->log->member_count; i++)
        if (t->members[i].is_candidate && lanes++ < LANES_MAX)
            draw_member(&p, i);
    draw_state(&p, PERIOD_NO_LEADER, "outage");
    draw_state(&p, PERIOD_TWO_LEADERS, "split");
    draw_state(&p, PERIOD_UNKNOWN, "open");
    draw_lines(&p, t->log);
    fprintf(out,
            "<div class=\"lane axis\"><p>UTC</p><div><span style=\"left:0.0%%\">%s</span>"
            "<span style=\"left:50%%\">%s</span><span class=\"last\">%s</span></div></div></div>\n",
            words_time(t, p.begin).text, words_time(t, p.begin + (p.end - p.begin) / 2).text,
            words_time(t, p.end).text);
    wording_put(out, &t->log->wording,
                "<p class=\"note\">A member has a bar while it was the leader. Bars are to scale, "
                "but very short ones are widened so that they show.</p>\n");
}
