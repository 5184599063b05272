#include "analysis/suite/events.h"

#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/text.h"
#include "analysis/record/phrase_node.h"
#include "analysis/record/work.h"
#include "analysis/runner/extension.h"
#include "analysis/runner/summary/fault_words.h"
#include "analysis/runner/summary/happenings.h"
#include "scenarios/language/text/wording.h"
#include "sim/assert.h"
#include "sim/cluster/times.h"
#include "sim/steps/step.h"

#define NO_EVENT SIZE_MAX
#define TRIES_MAX 40u     /* events that compete for the lines; each try reads all events */
#define INCIDENT_LINES 2u /* that remain for the worst incident, however many faults there are */

enum event_kind {
    EVENT_FAULT,
    EVENT_LEADER,
    EVENT_STORM,
    EVENT_SPLIT_BRAIN,
    EVENT_EXIT,
    EVENT_OTHER,
    EVENT_KINDS
};

struct listed_event {
    sim_ns at;
    enum event_kind kind;
    const struct happening *happening; /* or, for a split brain, the next one */
    const struct overlap_row *overlap;
    sim_ns stale; /* of a step-down: see stale_time() */
    bool is_shown;
};

struct events {
    struct arena arena;
    const struct run_record *record;
    const struct endings *endings;
    struct listed_event *all;
    size_t count;
    unsigned lines_max, tries;
};

/* ---- What is news ---------------------------------------------------------------------------- */

static enum event_kind kind_of(const struct happening *h)
{
    switch (h->kind) {
    case FAULT_BEGAN:
        return EVENT_FAULT;
    case LEADERSHIP_BEGAN:
        return EVENT_LEADER;
    case STORM_BEGAN:
        return EVENT_STORM;
    case PROCESS_ENDED:
        return EVENT_EXIT;
    default:
        return EVENT_OTHER;
    }
}

static bool has_split_brain(const struct run_result *r, const struct leadership_row *l)
{
    for (uint32_t i = 0; i < r->overlap_count; i++) {
        const struct overlap_row *o = &r->overlaps[i];
        const bool takes_part = o->older == l->node || o->newer == l->node;
        if (o->is_split_brain && takes_part && o->begin < l->end && o->end > l->begin)
            return true;
    }
    return false;
}

/* For how long a leader kept its role after its successor had won. 0 if that was only a handover,
 * or if the leader was not stale: it could commit, or it became the newest leader again. */
static sim_ns stale_time(const struct run_record *record, uint32_t index)
{
    const struct run_result *r = &record->result;
    const struct leadership_row *l = &r->leaderships[index];
    if (index + 1 == r->leadership_count || l->end - l[1].begin <= times_handover(record->scenario))
        return 0;
    for (uint32_t i = 0; i < r->comeback_count; i++)
        if (r->comebacks[i] >= l[1].begin && r->comebacks[i] < l->end)
            return 0;
    return l[1].term < l->term || has_split_brain(r, l) ? 0 : l->end - l[1].begin;
}

/* A storm hides all leaders but the one that outlasts it. A crash or a handover implies a
 * step-down. */
static bool is_news(const struct run_record *record, const struct happening *h, sim_ns storm_end)
{
    const struct run_result *r = &record->result;
    if (h->kind != LEADERSHIP_BEGAN && h->kind != LEADERSHIP_ENDED)
        return h->kind != LEADERSHIP_WENT_ON;
    const struct leadership_row *l = &r->leaderships[h->index];
    if (l->end <= storm_end && l->end_reason != LEADERSHIP_RUN_ENDED)
        return false;
    if (h->kind == LEADERSHIP_BEGAN || work_kill_at(r, l->node, l->end) != NULL)
        return true;
    if (l->end_reason == LEADERSHIP_CRASH || l->end_reason == LEADERSHIP_STOP)
        return false;
    const bool has_successor = h->index + 1 < r->leadership_count && l[1].begin <= l->end;
    return !has_successor || stale_time(record, h->index) > 0;
}

static void gather(struct events *e)
{
    const struct run_result *r = &e->record->result;
    uint32_t count, overlap = 0;
    const struct happening *all = happenings_list(&e->arena, e->record, e->endings, false, &count);
    sim_ns storm_end = -1;
    for (uint32_t i = 0; i <= count; i++) {
        const sim_ns at = i < count ? all[i].at : SIM_FOREVER;
        for (; overlap < r->overlap_count && r->overlaps[overlap].begin < at; overlap++) {
            const struct overlap_row *row = &r->overlaps[overlap];
            if (row->is_split_brain)
                ARRAY_APPEND(&e->arena, e->all, e->count,
                             (struct listed_event){row->begin, EVENT_SPLIT_BRAIN, .overlap = row});
        }
        if (i == count || !is_news(e->record, &all[i], storm_end))
            continue;
        if (all[i].kind == STORM_BEGAN)
            storm_end = r->storms[all[i].index].end;
        const sim_ns stale
            = all[i].kind == LEADERSHIP_ENDED ? stale_time(e->record, all[i].index) : 0;
        ARRAY_APPEND(&e->arena, e->all, e->count,
                     (struct listed_event){at, kind_of(&all[i]), &all[i], .stale = stale});
    }
}

/* ---- Which events get a line ----------------------------------------------------------------- */

/* The step-down of a stale leader must not hide a fault or a leader. So these get only the spare
 * lines, and the longest come first. If the list folds anyway, they compete like other events. */
static void drop_surplus_step_downs(struct events *e)
{
    size_t others = 0;
    for (size_t i = 0; i < e->count; i++)
        others += e->all[i].stale == 0;
    while (others <= e->lines_max && e->count > e->lines_max) {
        size_t shortest = NO_EVENT;
        for (size_t i = 0; i < e->count; i++)
            if (e->all[i].stale > 0
                && (shortest == NO_EVENT || e->all[i].stale < e->all[shortest].stale))
                shortest = i;
        sim_assert(shortest != NO_EVENT);
        e->count--;
        memmove(&e->all[shortest], &e->all[shortest + 1], (e->count - shortest) * sizeof *e->all);
    }
}

static struct sim_range worst_incident(const struct run_result *r, const struct problem_table *t)
{
    const enum problem_kind kind = problems_worst(&t->problems);
    const bool is_unstable = kind == PROBLEM_STAYS_DOWN && problems_are_unstable(&t->problems);
    if (kind != PROBLEM_VIOLATION && steps_failed(r) != NULL)
        return (struct sim_range){r->ended_at, r->ended_at};
    if (t->sums.storms.runs > 0 && (kind >= PROBLEM_OUTAGE || is_unstable))
        return (struct sim_range){t->sums.largest_storm.begin, t->sums.largest_storm.end};
    if (kind == PROBLEM_COUNT)
        return (struct sim_range){0, r->ended_at};
    const struct problem *p = &t->problems.of[kind];
    return (struct sim_range){p->at, sim_add(p->at, llround(fmax(p->longest, p->remaining) * 1e9))};
}

/* Hidden events in a row share one line. */
static unsigned count_lines(const struct events *e)
{
    unsigned lines = 1;
    for (size_t i = 1; i < e->count; i++)
        lines += e->all[i].is_shown || e->all[i - 1].is_shown;
    return lines;
}

static void show_if_room(struct events *e, size_t index)
{
    if (index >= e->count || e->all[index].is_shown || e->tries++ >= TRIES_MAX)
        return;
    e->all[index].is_shown = true;
    e->all[index].is_shown = count_lines(e) <= e->lines_max;
}

/* The user has asked for each of them, so the list grows if they need that. One line is enough for
 * an entry with several parts, such as a rolling restart. */
static void show_one_time_faults(struct events *e)
{
    const struct scenario *s = e->record->scenario;
    bool *is_listed = arena_array(&e->arena, (size_t) s->fault_count + 1, sizeof *is_listed);
    for (struct listed_event *event = e->all; event < e->all + e->count; event++) {
        if (event->kind != EVENT_FAULT)
            continue;
        const uint32_t spec = e->record->result.faults[event->happening->index].spec;
        if (spec_is_one_time(s, spec) && !is_listed[spec])
            event->is_shown = is_listed[spec] = true;
    }
    if (e->lines_max < count_lines(e) + INCIDENT_LINES)
        e->lines_max = count_lines(e) + INCIDENT_LINES;
}

static size_t last_of(const struct events *e, enum event_kind kind, sim_ns from, sim_ns to)
{
    for (size_t i = e->count; i-- > 0 && e->all[i].at >= from;)
        if (e->all[i].kind == kind && e->all[i].at <= to)
            return i;
    return NO_EVENT;
}

/* The most important events come first. */
static void choose(struct events *e, struct sim_range incident)
{
    const size_t fault = last_of(e, EVENT_FAULT, 0, incident.min);
    const sim_ns from = fault != NO_EVENT ? e->all[fault].at : 0;
    show_one_time_faults(e);
    show_if_room(e, last_of(e, EVENT_SPLIT_BRAIN, incident.min, incident.min));
    show_if_room(e, last_of(e, EVENT_STORM, incident.min, incident.max));
    show_if_room(e, fault);
    show_if_room(e, last_of(e, EVENT_LEADER, from, incident.max));
    show_if_room(e, last_of(e, EVENT_EXIT, 0, SIM_FOREVER));
    for (size_t i = fault != NO_EVENT ? fault : 0; i-- > 0;)
        if (e->all[i].kind == EVENT_FAULT
            && e->record->result.faults[e->all[i].happening->index].end > incident.min)
            show_if_room(e, i);
    for (size_t i = 0; i < e->count && e->all[i].at <= incident.max; i++)
        if (e->all[i].at >= from)
            show_if_room(e, i);
}

/* ---- Words ----------------------------------------------------------------------------------- */

static void write_fault(FILE *out, const struct run_record *record, const struct fault_row *f)
{
    const char *name = scenario_fault_name(record->scenario, f->spec);
    if (fault_words_write(out, record, f) && f->end > f->begin && f->end < record->result.ended_at)
        fprintf(out, " for %s", phrase_time(f->end - f->begin).text);
    if (name != NULL)
        fprintf(out, " (\"%s\")", name);
}

/* The only election is complete, although no quorum has recognised its winner. */
static bool has_silent_winner(const struct run_result *r)
{
    static const char name[] = "convergence_time";
    const struct metric_value *time = &r->metrics[metric_find(name, strlen(name))];
    const bool has_converged = time->defined && !metric_is_open(time);
    return has_converged && r->election_count == 1 && r->elections[0].recognized == TIME_NONE
           && r->elections[0].agreed == TIME_NONE;
}

static void write_event(FILE *out, const struct events *e, const struct listed_event *event)
{
    const struct scenario *s = e->record->scenario;
    const struct run_result *r = &e->record->result;
    const struct happening *h = event->happening;
    if (event->kind == EVENT_SPLIT_BRAIN) {
        const struct overlap_row *o = event->overlap;
        fprintf(out, "split brain of %s and %s for %s%s", phrase_node(s, o->older).text,
                phrase_node(s, o->newer).text, o->open ? "≥ " : "",
                phrase_time(o->end - o->begin).text);
    } else if (event->kind == EVENT_FAULT) {
        write_fault(out, e->record, &r->faults[h->index]);
    } else if (event->kind == EVENT_LEADER) {
        const node_id leader = r->leaderships[h->index].node;
        wording_print(out, &s->wording, "%s leads", phrase_node(s, leader).text);
        if (s->graph_labels != NULL)
            fprintf(out, " (%s in the graph's file)", s->graph_labels[leader]);
        if (has_silent_winner(r))
            fputs(", but no other node sets `leader`", out);
    } else if (event->kind == EVENT_STORM) {
        const struct storm_row *storm = &r->storms[h->index];
        fprintf(out, "election storm for %s: %s, %s won",
                phrase_time(storm->end - storm->begin).text,
                phrase_counted(storm->rounds, "round").text, phrase_count(storm->won).text);
    } else {
        happening_write(e->record, e->endings, h, out);
        if (event->stale > 0)
            fprintf(out, ", stale for %s", phrase_time(event->stale).text);
    }
}

static void write_counts(FILE *out, const struct events *e, size_t first, size_t end)
{
    static const char *const nouns[EVENT_KINDS]
        = {"fault", "new leader", "storm", "split brain", "process exit", "other event"};
    uint64_t counts[EVENT_KINDS] = {0};
    const char *before = "";
    for (size_t i = first; i < end; i++)
        counts[e->all[i].kind]++;
    for (unsigned kind = 0; kind < EVENT_KINDS; kind++)
        if (counts[kind] > 0) {
            fputs(before, out);
            wording_put(out, &e->record->scenario->wording,
                        phrase_counted(counts[kind], nouns[kind]).text);
            before = ", ";
        }
}

void events_print(FILE *out, const struct run_record *record, const struct endings *endings,
                  const struct problem_table *table, unsigned lines_max)
{
    struct events e = {.record = record, .endings = endings, .lines_max = lines_max};
    gather(&e);
    drop_surplus_step_downs(&e);
    const bool folds = e.count > lines_max;
    if (folds)
        choose(&e, worst_incident(&record->result, table));
    if (e.count == 0)
        wording_put(out, &record->scenario->wording,
                    "  no leader was elected, and no fault began\n");
    for (size_t i = 0, end; i < e.count; i = end) {
        const int width = text_width(phrase_instant(e.all[e.count - 1].at).text);
        const bool is_hidden = folds && !e.all[i].is_shown;
        for (end = i + 1; is_hidden && end < e.count && !e.all[end].is_shown;)
            end++;
        if (end == i + 1) {
            fprintf(out, "  %*s  ", width, phrase_instant(e.all[i].at).text);
            write_event(out, &e, &e.all[i]);
        } else {
            fprintf(out, " %*s…  ", width, "");
            write_counts(out, &e, i, end);
        }
        fputc('\n', out);
    }
    arena_free(&e.arena);
}
