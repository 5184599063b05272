/* The diagram of a cluster's layout: a box for each region, and in it one for each machine. The
 * regions are stacked, so that the diagram fits a phone. */
#include <math.h>

#include "analysis/base/builder.h"
#include "analysis/operate/review/page.h"
#include "analysis/settings/layouts.h"
#include "scenarios/language/read/reader.h"
#include "scenarios/language/text/characters.h"

#define ARCS_MAX 4u      /* more regions get no lines between them */
#define MACHINES_MAX 24u /* in one region */
#define PROCESSES_MAX 4u /* on one machine */
#define COLUMNS 3u
enum { BOX = 86, GAP = 6, LINE = 15, HEAD = 24, BETWEEN = 14, BULGE = 34 };
enum { REGION_WIDTH = COLUMNS * (BOX + GAP) + GAP };

/* ---- Facts ----------------------------------------------------------------------------------- */

static node_id node_end(const struct scenario *s)
{
    return s->nodes + s->services;
}

/* A spare is not there yet. */
static bool is_shown(const struct scenario *s, node_id id)
{
    return id < scenario_first_members(s) || id >= s->nodes;
}

/* The nodes without a region come after the last one. */
static uint32_t region_of(const struct scenario *s, node_id id)
{
    return s->region_count > 0 && s->region_of[id] != NODE_NONE ? s->region_of[id]
                                                                : s->region_count;
}

/* Whether the node is the first one of a machine in this region. */
static bool begins_machine(const struct scenario *s, uint32_t region, node_id id)
{
    for (node_id other = 0; other < id; other++)
        if (is_shown(s, other) && region_of(s, other) == region && scenario_same_host(s, other, id))
            return false;
    return is_shown(s, id) && region_of(s, id) == region;
}

static const char *machine_name(const struct scenario *s, node_id id)
{
    return s->host_of != NULL && s->host_of[id] != NODE_NONE ? s->hosts[s->host_of[id]].name : NULL;
}

static struct phrase process_name(const struct scenario *s, node_id id)
{
    const char *title = s->algorithm->service_title;
    if (id >= s->nodes)
        return phrase_format("s%u %s", id - s->nodes + 1, title != NULL ? title : "service");
    if (node_is_arbiter(s, id))
        return phrase_format("n%u arbiter", id + 1);
    bool is_above = false, is_below = false;
    for (node_id other = 0; other < scenario_first_members(s); other++) {
        is_above |= s->priorities[id] > s->priorities[other] && !node_is_arbiter(s, other);
        is_below |= s->priorities[id] < s->priorities[other] && !node_is_arbiter(s, other);
    }
    return phrase_format("n%u%s", id + 1, is_above && !is_below ? " preferred" : "");
}

static bool selects(const struct scenario *s, const struct selector *selector, node_id id)
{
    for (uint32_t k = 0; k < selector->count; k++) {
        const struct selector_item *i = &selector->items[k];
        const bool names_node = i->kind == SELECTOR_NODE && i->index == id;
        const bool names_region = i->kind == SELECTOR_REGION && i->index == region_of(s, id);
        const bool names_store = i->kind == SELECTOR_STORE && id >= s->nodes;
        if (i->kind == SELECTOR_ALL || names_node || names_region || names_store)
            return true;
    }
    return false;
}

static double one_way(const struct scenario *s, node_id from, node_id to)
{
    const struct distribution *latency = &s->network.latency;
    for (uint32_t i = 0; i < s->link_count; i++) {
        const struct link_rule *l = &s->links[i];
        if (l->conditions.has_latency && selects(s, &l->from, from) && selects(s, &l->to, to))
            latency = &l->conditions.latency;
    }
    return (double) distribution_mean(latency) / 1e9;
}

/* The mean round trip on the slowest link between two regions, or within one. */
static struct phrase round_trip(const struct scenario *s, uint32_t a, uint32_t b)
{
    double longest = 0;
    for (node_id from = 0; from < node_end(s); from++)
        for (node_id to = 0; to < node_end(s) && region_of(s, from) == a; to++)
            if (from != to && region_of(s, to) == b)
                longest = fmax(longest, one_way(s, from, to) + one_way(s, to, from));
    return phrase_estimate(longest, ROUND_NEAREST);
}

/* Whether the cluster does not survive the loss of the node's machine, or of its region. */
static bool is_weak_spot(const struct survey *v, enum case_kind kind, node_id id)
{
    for (size_t i = 0; i < v->case_count; i++)
        if (v->cases[i].kind == kind && outcome_is_fatal(&v->outcomes[i])
            && target_has(v->testbed.source, v->cases[i].first, id))
            return true;
    return false;
}

/* ---- The diagram ----------------------------------------------------------------------------- */

struct drawing {
    FILE *out;
    const struct review *review;
    bool has_weak_spot;
};

/* A long name is truncated, and a tooltip shows all of it. */
static void draw_text(FILE *out, int x, int y, const char *kind, const char *text, unsigned most)
{
    const size_t length = utf8_fit(text, (int) most);
    fprintf(out, "<text x=\"%d\" y=\"%d\" class=\"%s\">", x, y, kind);
    xml_escape_part(out, text, length);
    if (text[length] != '\0') {
        fputs("…<title>", out);
        xml_escape(out, text);
        fputs("</title>", out);
    }
    fputs("</text>", out);
}

static void draw_box(struct drawing *d, const int box[4], const char *kind, bool is_weak)
{
    fprintf(d->out, "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"5\" class=\"%s%s\"/>",
            box[0], box[1], box[2], box[3], kind, is_weak ? " weak" : "");
    d->has_weak_spot |= is_weak;
}

static int machine_height(const struct scenario *s, node_id first)
{
    unsigned count = 0;
    for (node_id id = first; id < node_end(s); id++)
        count += is_shown(s, id) && scenario_same_host(s, first, id);
    count = (count < PROCESSES_MAX ? count : PROCESSES_MAX) + (machine_name(s, first) != NULL);
    return (int) count * LINE + 2 * GAP;
}

static void draw_machine(struct drawing *d, node_id first, int x, int y, int height)
{
    const struct scenario *s = d->review->scenario;
    const int bottom = y + height - GAP;
    draw_box(d, (int[]){x, y, BOX, height}, "machine",
             is_weak_spot(d->review->survey, CASE_MACHINE, first));
    y += GAP - 3;
    if (machine_name(s, first) != NULL)
        draw_text(d->out, x + 4, y += LINE, "name", machine_name(s, first), 9);
    for (node_id id = first; id < node_end(s) && y + LINE <= bottom; id++)
        if (is_shown(s, id) && scenario_same_host(s, first, id))
            draw_text(d->out, x + 4, y += LINE, "small", process_name(s, id).text, 13);
}

/* Returns the height of the region, which is 0 if it is empty. */
static int draw_region(struct drawing *d, uint32_t region, int top)
{
    const struct scenario *s = d->review->scenario;
    unsigned count = 0;
    int row = 0;
    node_id any = NODE_NONE;
    for (node_id id = 0; id < node_end(s); id++)
        if (begins_machine(s, region, id)) {
            if (machine_height(s, id) > row)
                row = machine_height(s, id);
            any = id;
            count++;
        }
    if (count == 0)
        return 0;
    const unsigned shown = count < MACHINES_MAX ? count : MACHINES_MAX;
    const int height = HEAD + (int) ((shown + COLUMNS - 1) / COLUMNS) * (row + GAP);
    draw_box(d, (int[]){2, top, REGION_WIDTH, height}, "region",
             region < s->region_count && is_weak_spot(d->review->survey, CASE_REGION, any));
    const char *name = region < s->region_count ? s->regions[region].name
                       : region > 0             ? "in no region"
                                                : "one site";
    if (count > shown)
        name = arena_format(d->review->arena, "%u of %u machines: %s", shown, count, name);
    draw_text(d->out, 2 + GAP, top + LINE + 1, region < s->region_count ? "name" : "quiet", name,
              34);
    for (node_id id = 0, i = 0; i < shown; id++)
        if (begins_machine(s, region, id)) {
            draw_machine(d, id, 2 + GAP + (int) (i % COLUMNS) * (BOX + GAP),
                         top + HEAD + (int) (i / COLUMNS) * (row + GAP), row);
            i++;
        }
    return height;
}

static void draw_links(const struct drawing *d, const int middles[ARCS_MAX])
{
    const struct scenario *s = d->review->scenario;
    const int edge = REGION_WIDTH + 2;
    for (unsigned labels = 0; labels < 2; labels++)
        for (uint32_t a = 0; a < s->region_count; a++)
            for (uint32_t b = a + 1; b < s->region_count; b++) {
                const int bulge = BULGE * (int) (b - a) - 8, far = edge + bulge * 4 / 3;
                const int y = (middles[a] + middles[b]) / 2;
                if (labels)
                    fprintf(
                        d->out,
                        "<rect x=\"%d\" y=\"%d\" width=\"6\" height=\"16\" class=\"gap\"/>"
                        "<text x=\"%d\" y=\"%d\" text-anchor=\"middle\" class=\"halo\">%s</text>",
                        edge + bulge - 3, y - 8, edge + bulge, y + 4, round_trip(s, a, b).text);
                else
                    fprintf(d->out, "<path class=\"link\" d=\"M%d %dC%d %d %d %d %d %d\"/>", edge,
                            middles[a], far, middles[a], far, middles[b], edge, middles[b]);
            }
}

static void draw(const struct sheet *p, const struct review *r)
{
    const struct scenario *s = r->scenario;
    const bool has_links = s->region_count > 1 && s->region_count <= ARCS_MAX;
    struct builder b;
    struct drawing d = {builder_open(&b, p->arena), r, false};
    int middles[ARCS_MAX + 1], top = 2;
    for (uint32_t region = 0; region <= s->region_count; region++) {
        const int height = draw_region(&d, region, top);
        middles[region < ARCS_MAX ? region : ARCS_MAX] = top + height / 2;
        top += height > 0 ? height + BETWEEN : 0;
    }
    if (has_links)
        draw_links(&d, middles);
    fprintf(p->out,
            "<figure><svg role=\"img\" aria-label=\"The regions and machines of the cluster\" "
            "viewBox=\"0 0 %d %d\">%s</svg>\n<figcaption>Each inner box is a machine. ",
            REGION_WIDTH + (s->region_count == ARCS_MAX ? 3 : 2) * BULGE + 20, top - BETWEEN + 2,
            builder_close(&b));
    if (has_links)
        fputs("The times are mean round trips. ", p->out);
    else if (s->region_count <= 1 && node_end(s) > 1)
        fprintf(p->out, "A mean round trip takes %s. ", round_trip(s, 0, 0).text);
    if (d.has_weak_spot)
        fputs("The cluster does not survive the loss of a box with a dashed border.", p->out);
    fputs("</figcaption></figure>\n", p->out);
}

/* ---- The table ------------------------------------------------------------------------------- */

static void add_region(struct grid *g, const struct scenario *s, uint32_t region)
{
    struct builder b;
    const char *between = "";
    FILE *out = builder_open(&b, g->arena);
    for (node_id first = 0; first < node_end(s); first++) {
        const char *name = machine_name(s, first);
        if (!begins_machine(s, region, first))
            continue;
        fprintf(out, "%s%s%s", between, name != NULL ? name : "", name != NULL ? ": " : "");
        for (node_id id = first; id < node_end(s); id++)
            if (is_shown(s, id) && scenario_same_host(s, first, id))
                fprintf(out, "%s%s", id > first ? " and " : "", process_name(s, id).text);
        between = "; ";
    }
    const char *machines = builder_close(&b);
    if (*machines == '\0')
        return;
    out = builder_open(&b, g->arena);
    for (uint32_t other = 0, count = 0; other < s->region_count && region < s->region_count;
         other++)
        if (other != region)
            fprintf(out, "%s%s to %s", count++ > 0 ? "; " : "", round_trip(s, region, other).text,
                    s->regions[other].name);
    if (s->region_count <= 1 && region == 0)
        fputs(round_trip(s, 0, 0).text, out);
    GRID_ROW(g, region < s->region_count ? s->regions[region].name : "none", machines,
             builder_close(&b));
}

void review_put_layout(const struct sheet *sheet, const struct review *r)
{
    struct grid g = {sheet->arena, "lll", .heading_count = 1};
    if (!sheet->markdown) {
        draw(sheet, r);
        return;
    }
    GRID_ROW(&g, "region", "machines", "mean round trip");
    for (uint32_t region = 0; region <= r->scenario->region_count; region++)
        add_region(&g, r->scenario, region);
    sheet_put_table(sheet, &g, "Layout");
}
