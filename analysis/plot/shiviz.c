/* Writes a log for ShiViz. The first line is a regular expression, and the second line is empty.
 * Then each event has two lines. One of them has the vector clock of its node (Fidge 1988, Mattern
 * 1989). If a message was sent before the window, its clock is unknown and left out. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/memory.h"
#include "analysis/plot/timeline.h"
#include "analysis/runner/summary/trace_text.h"
#include "scenarios/language/read/describe.h"

struct shiviz {
    FILE *out;
    const struct timeline *t;
    uint32_t nodes;     /* number of nodes, services included */
    uint32_t *clocks;   /* nodes × nodes numbers */
    uint32_t *sendings; /* by the index of a record: the vector clock of the sender */
};

static uint32_t *clock_of(const struct shiviz *s, node_id node)
{
    return s->clocks + (size_t) node * s->nodes;
}

static void merge(uint32_t *into, const uint32_t *from, uint32_t nodes)
{
    for (uint32_t i = 0; i < nodes; i++)
        if (from[i] > into[i])
            into[i] = from[i];
}

static void write_clock(const struct shiviz *s, node_id node)
{
    const uint32_t *clock = clock_of(s, node);
    char name[NODE_TEXT_MAX];
    bool first = true;
    write_node_of(name, node, s->t->scenario);
    fprintf(s->out, "%s {", name);
    for (node_id id = 0; id < s->nodes; id++) {
        if (clock[id] == 0)
            continue;
        write_node_of(name, id, s->t->scenario);
        fprintf(s->out, "%s\"%s\":%" PRIu32, first ? "" : ", ", name, clock[id]);
        first = false;
    }
    fputs("}\n", s->out);
}

static void write_event(const struct shiviz *s, const struct record *r)
{
    fprintf(s->out, "%.9f ", (double) r->at / 1e9);
    trace_event_write(s->out, s->t->scenario, r);
    fputc('\n', s->out);
}

/* A loss happens in the network, so it is no event of a node. */
static bool is_event(const struct timeline *t, const struct record *r)
{
    return r->at >= t->from && r->node != NODE_NONE && r->kind != RECORD_LOST
           && r->kind != RECORD_DUPLICATED && r->kind != RECORD_RETRANSMITTED
           && r->kind != RECORD_HELD && r->kind != RECORD_SYNCED;
}

static void write_record(struct shiviz *s, size_t place)
{
    const struct record *r = &s->t->records[place].record;
    uint32_t *clock = clock_of(s, r->node);
    const struct timeline_record *sending
        = r->kind == RECORD_DELIVERED ? timeline_sending(s->t, r->cause) : NULL;
    if (sending != NULL && sending->record.at >= s->t->from)
        merge(clock, s->sendings + (size_t) (sending - s->t->records) * s->nodes, s->nodes);
    clock[r->node]++;
    if (r->kind == RECORD_SENT)
        memcpy(s->sendings + place * s->nodes, clock, s->nodes * sizeof *clock);
    write_event(s, r);
    write_clock(s, r->node);
}

void timeline_write_shiviz(FILE *out, const struct timeline *t)
{
    struct shiviz s = {.out = out, .t = t, .nodes = scenario_node_total(t->scenario)};
    s.clocks = memory_array((size_t) s.nodes * s.nodes, sizeof *s.clocks);
    s.sendings = memory_array((t->count + 1) * s.nodes, sizeof *s.sendings);
    fputs("(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n\n", out);
    for (size_t i = 0; i < t->count; i++)
        if (is_event(t, &t->records[i].record))
            write_record(&s, i);
    free(s.clocks);
    free(s.sendings);
}
