/* Each stall counts as harmless until an election, an outage or a violation points at it. Times
 * and targets decide that; only `why` proves a cause, with a run without it. */
#include "sim/cluster/times.h"
#include "sim/engine/world_state.h"
#include "sim/observe/clients.h"
#include "sim/observe/collector_state.h"

#define BATCH 1024u /* stalls from one review to the next */
/* Shorter stalls depose nobody. Both are fractions of the time that members wait for a leader. */
#define LEADER_SHARE TIMES_HARMLESS_SHARE
#define BYSTANDER_SHARE 4

struct span {
    sim_ns begin, end;
};

struct review {
    struct world *world;
    struct stall_ledger *ledger;
    struct fault_row *rows;
    sim_ns election_timeout;
    sim_ns certain_until; /* nothing more can follow from an outage that ended earlier */
    sim_ns judges_until;  /* a stall that ended earlier can no longer be a cause */
};

/* ---- Rows of faults -------------------------------------------------------------------------- */

static sim_ns overlap(const struct fault_row *f, struct span s)
{
    return (f->end < s.end ? f->end : s.end) - (f->begin > s.begin ? f->begin : s.begin);
}

static uint32_t first_from(const struct review *v, sim_ns at)
{
    uint32_t first = 0, after = v->world->fault_rows.count;
    while (first < after) {
        uint32_t middle = first + (after - first) / 2;
        if (v->rows[middle].begin < at)
            first = middle + 1;
        else
            after = middle;
    }
    return first;
}

/* The next row that touches the span; the first one if `f` is NULL. NULL: there is none. */
static struct fault_row *next_in(const struct review *v, struct span s, const struct fault_row *f)
{
    const sim_ns earliest = s.begin > 0 ? s.begin - v->ledger->longest : 0;
    uint32_t i = f == NULL ? first_from(v, earliest) : (uint32_t) (f - v->rows) + 1;
    for (; i < v->world->fault_rows.count && v->rows[i].begin <= s.end; i++)
        if (v->rows[i].end >= s.begin)
            return &v->rows[i];
    return NULL;
}

static void keep(const struct review *v, struct fault_row *f)
{
    v->ledger->harmless.count -= f->harmless;
    f->harmless = false;
}

static struct span before(const struct review *v, sim_ns begin, sim_ns end)
{
    return (struct span){begin - sim_times(v->election_timeout, 2), end};
}

/* ---- Elections and violations ---------------------------------------------------------------- */

static bool hits_leader_or_store(const struct world *w, const struct fault_row *f, node_id leader)
{
    const node_id *targets = w->fault_targets.items;
    for (uint32_t i = f->target_begin; i < f->target_begin + f->target_count; i++)
        if (targets[i] == leader || (targets[i] != NODE_NONE && targets[i] >= w->node_count))
            return true;
    return false;
}

/* How well the fault explains the election: by its time within the span. 0: not at all. */
static sim_ns weight_of(const struct review *v, const struct fault_row *f,
                        const struct election_row *e, struct span s)
{
    const bool direct = hits_leader_or_store(v->world, f, e->previous_leader);
    const uint32_t effects = fault_kinds[f->kind]->effects;
    const sim_ns time = overlap(f, s);
    if (scenario_hiccup(v->world->scenario, f->spec) != NULL) {
        if (f->target_count == 0)
            return 0;
        if (time < v->election_timeout / (direct ? LEADER_SHARE : BYSTANDER_SHARE))
            return f->begin == e->lost;
    } else if (f->begin < s.begin && f->end > s.end) {
        return 0; /* the cluster has lived with it */
    } else if (direct && f->begin == f->end
               && (effects & (FAULT_CRASHES | FAULT_SHUTS_DOWN)) != 0) {
        return s.end - f->begin;
    }
    return direct ? time : time / BYSTANDER_SHARE;
}

/* Whether a stall explains the election better than any other fault does. */
static bool blame_election(const struct review *v, const struct election_row *e)
{
    if (e->trigger == TRIGGER_STARTUP || e->trigger == TRIGGER_CRASH || e->trigger == TRIGGER_STOP
        || e->trigger == TRIGGER_TRANSFER)
        return false;
    if (e->trigger == TRIGGER_TAKEOVER) /* the deposed leader takes its place back */
        return v->ledger->caused_last;
    const bool was_vacant = e->lost != TIME_NONE && e->lost < e->started;
    const struct span s = before(v, was_vacant ? e->lost : e->started, e->started);
    sim_ns most = 0;
    bool of_stall = false;
    for (const struct fault_row *f = NULL; (f = next_in(v, s, f)) != NULL;) {
        const sim_ns weight = weight_of(v, f, e, s);
        if (weight > most) {
            most = weight;
            of_stall = scenario_hiccup(v->world->scenario, f->spec) != NULL;
        }
    }
    /* Stalls often come in bursts, and then work together. */
    for (struct fault_row *f = NULL; of_stall && (f = next_in(v, s, f)) != NULL;)
        if (weight_of(v, f, e, s) > most / 3)
            keep(v, f);
    return of_stall;
}

static void review_elections(const struct review *v)
{
    struct stall_ledger *l = v->ledger;
    uint32_t count;
    const struct election_row *rows = elections_rows(v->world->elections, &count);
    for (; l->done.elections < count; l->done.elections++) {
        const struct election_row *e = &rows[l->done.elections];
        const bool caused = blame_election(v, e);
        if (e->outcome == ELECTION_OPEN)
            return;
        if (e->outcome == ELECTION_WON)
            l->caused_last = caused;
    }
}

static void review_violations(const struct review *v)
{
    uint32_t count;
    const struct violation_row *rows = world_violations(v->world, &count);
    for (uint32_t i = v->ledger->done.violations; i < count; i++) {
        const struct span s = before(v, rows[i].at, rows[i].at);
        for (struct fault_row *f = NULL; rows[i].promised && (f = next_in(v, s, f)) != NULL;)
            keep(v, f);
    }
    v->ledger->done.violations = count;
}

/* ---- Outages --------------------------------------------------------------------------------- */

/* Both lists are read in the order of time, and closed up behind the rows that stay. */
struct lists {
    struct outage_row *outages;
    uint32_t outage_count, next_outage;
    struct write_outage *writes;
    uint32_t write_count, next_write;
    sim_ns failing_since; /* a write outage that has no row yet; or TIME_NONE */
};

/* Outages and write outages that overlap. They stay or go together, so no time counts twice. */
struct stretch {
    struct span span;
    uint32_t outages, writes;
    bool harmless;
};

/* Whether the outage began and ended with harmless stalls. */
static bool is_tolerated(const struct review *v, const struct outage_row *o)
{
    bool began = false, ended = false;
    if (o->end - o->begin >= STALL_NOTICED || o->open)
        return false;
    const struct span s = {o->begin, o->end};
    for (const struct fault_row *f = NULL; (f = next_in(v, s, f)) != NULL;) {
        if (!f->harmless && f->begin >= o->begin)
            return false;
        began |= f->harmless && f->begin == o->begin;
        ended |= f->harmless && f->end == o->end;
    }
    return began && ended;
}

static struct stretch next_stretch(const struct review *v, const struct lists *l)
{
    const sim_ns noticed = sim_add(STALL_NOTICED, v->world->scenario->workload.interval);
    /* An experiment asks whether an outage disappears, so it needs the short ones, too. */
    const bool is_experiment = v->world->options.omitted_fault_count > 0;
    struct stretch s = {.span = {SIM_FOREVER, SIM_FOREVER}, .harmless = !is_experiment};
    for (;;) {
        const uint32_t i = l->next_outage + s.outages, k = l->next_write + s.writes;
        struct span next = {SIM_FOREVER, SIM_FOREVER};
        if (k < l->write_count)
            next = (struct span){l->writes[k].begin, l->writes[k].end};
        else if (k == l->write_count && l->failing_since != TIME_NONE)
            next = (struct span){l->failing_since, v->world->now};
        const bool is_outage = i < l->outage_count && l->outages[i].begin <= next.begin;
        if (is_outage)
            next = (struct span){l->outages[i].begin,
                                 l->outages[i].open ? v->world->now : l->outages[i].end};
        if (next.begin >= s.span.end)
            return s;
        if (s.outages + s.writes == 0)
            s.span = next;
        s.span.end = next.end > s.span.end ? next.end : s.span.end;
        s.harmless = s.harmless
                     && (is_outage ? is_tolerated(v, &l->outages[i])
                                   : s.outages > 0 && next.end - next.begin < noticed
                                         && next.end < v->world->now);
        s.outages += is_outage;
        s.writes += !is_outage;
    }
}

/* Keeps the stall that began the outage, and those that cover half of it. */
static void blame_outage(const struct review *v, struct span s)
{
    for (struct fault_row *f = NULL; (f = next_in(v, s, f)) != NULL;)
        if (f->begin == s.begin || overlap(f, s) > (s.end - s.begin) / 2)
            keep(v, f);
}

static void move_rows(struct stall_ledger *ledger, struct lists *l, const struct stretch *s)
{
    struct harmless_hiccups *h = &ledger->harmless;
    h->time += s->harmless ? s->span.end - s->span.begin : 0;
    for (uint32_t i = 0; i < s->outages; i++) {
        const struct outage_row o = l->outages[l->next_outage++];
        if (!s->harmless) {
            l->outages[++ledger->done.outages] = o;
            continue;
        }
        h->outages++;
        h->outage_time += o.end - o.begin;
        h->outage_max = o.end - o.begin > h->outage_max ? o.end - o.begin : h->outage_max;
    }
    for (uint32_t i = 0; i < s->writes; i++) {
        const struct write_outage o = l->writes[l->next_write++];
        if (!s->harmless) {
            l->writes[ledger->done.write_outages++] = o;
            continue;
        }
        ledger->harmless_write_outage_time += o.end - o.begin;
        if (o.end - o.begin > h->write_outage_max)
            h->write_outage_max = o.end - o.begin;
    }
}

static void review_outages(const struct review *v)
{
    struct outages *table = &v->world->collector->outages;
    const uint32_t first = v->ledger->done.outages + 1;
    struct lists l = {.outages = table->rows,
                      .outage_count = table->count,
                      .next_outage = first,
                      .next_write = v->ledger->done.write_outages};
    uint32_t *write_count;
    l.writes = clients_outages(v->world->clients, &write_count, &l.failing_since);
    l.write_count = *write_count;
    for (struct stretch s = next_stretch(v, &l); s.outages + s.writes > 0;
         s = next_stretch(v, &l)) {
        const bool is_over = s.span.end < v->certain_until;
        if (is_over ? !s.harmless : s.span.begin < v->judges_until)
            blame_outage(v, s.span);
        if (!is_over)
            break;
        move_rows(v->ledger, &l, &s);
    }
    for (table->count = v->ledger->done.outages + 1; l.next_outage < l.outage_count;)
        l.outages[table->count++] = l.outages[l.next_outage++];
    for (*write_count = v->ledger->done.write_outages; l.next_write < l.write_count;)
        l.writes[(*write_count)++] = l.writes[l.next_write++];
    for (uint32_t i = first; i < table->count; i++)
        l.outages[i].number = i;
}

/* ---- A review -------------------------------------------------------------------------------- */

static void drop_harmless(const struct review *v)
{
    struct world *w = v->world;
    node_id *targets = w->fault_targets.items;
    uint32_t *done = &v->ledger->done.faults, kept = *done;
    if (kept == w->fault_rows.count)
        return;
    w->fault_targets.count = v->rows[kept].target_begin;
    for (uint32_t i = kept; i < w->fault_rows.count; i++) {
        const struct fault_row f = v->rows[i];
        if (f.harmless && f.end < v->judges_until)
            continue;
        *done += *done == kept && !f.harmless;
        v->rows[kept] = f;
        v->rows[kept++].target_begin = w->fault_targets.count;
        for (uint32_t k = 0; k < f.target_count; k++)
            targets[w->fault_targets.count++] = targets[f.target_begin + k];
    }
    w->fault_rows.count = kept;
}

static void review(struct world *w)
{
    const struct workload *load = &w->scenario->workload;
    struct review v
        = {w, &w->stalls, w->fault_rows.items, world_election_timeout(w), SIM_FOREVER, SIM_FOREVER};
    if (w->status == WORLD_OUT_OF_MEMORY || collector_out_of_memory(w->collector)
        || clients_out_of_memory(w->clients))
        return;
    if (!w->finished) {
        const sim_ns reach = sim_add(sim_add(sim_times(v.election_timeout, 3), 2 * STALL_NOTICED),
                                     sim_add(load->timeout, sim_times(load->interval, 2)));
        v.certain_until = w->now - reach;
        v.judges_until = w->now - sim_times(reach, 2);
    }
    review_elections(&v);
    review_violations(&v);
    review_outages(&v);
    drop_harmless(&v);
}

void stall_ledger_begin_one(struct world *w)
{
    if (++w->stalls.begun % BATCH == 0)
        review(w);
    w->stalls.harmless.count++;
}

void stall_ledger_finish(struct world *w)
{
    sim_assert(w->finished);
    if (w->stalls.begun > 0)
        review(w);
    w->collector->harmless_write_outage_time = w->stalls.harmless_write_outage_time;
}

uint32_t world_fault_row_number(const struct world *w, uint32_t fault)
{
    const struct fault_row *row = fault == 0 ? NULL : schedule_row(w, fault - 1);
    return row == NULL ? 0 : (uint32_t) (row - (const struct fault_row *) w->fault_rows.items) + 1;
}
