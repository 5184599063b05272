/* Writes JSON in Chromium's "Trace Event Format". Times are in microseconds, with nanoseconds as
 * decimals. Process 1 holds the nodes. Each node has two tracks: one for its role, and one for its
 * messages. */
#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/json.h"
#include "analysis/plot/timeline.h"
#include "analysis/problems/failed_rounds.h"
#include "analysis/record/message_fields.h"
#include "analysis/runner/summary/fault_words.h"
#include "analysis/runner/summary/remark.h"
#include "analysis/runner/summary/steps.h"
#include "analysis/runner/summary/trace_text.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/text/wording.h"
#include "sim/observe/properties.h"

enum { PROCESS_NODES = 1, PROCESS_ELECTIONS, PROCESS_FAULTS, PROCESS_STEPS };

struct perfetto {
    FILE *out;
    const struct timeline *t;
    const struct run_record *run;
    struct arena arena;
    bool comma;
};

static int role_track(node_id node)
{
    return (int) (2 * node + 1);
}

static int message_track(node_id node)
{
    return (int) (2 * node + 2);
}

static void put_time(FILE *out, const char *key, sim_ns at)
{
    fprintf(out, ",\"%s\":%" PRId64 ".%03d", key, at / 1000, (int) (at % 1000));
}

/* Writes the beginning of an event: {"ph":"X","pid":1,"tid":3,"name":"…". The caller adds the rest
 * and closes the object. */
static void begin_event(struct perfetto *p, const char *phase, int process, int track,
                        const char *name)
{
    fprintf(p->out, "%s{\"ph\":\"%s\",\"pid\":%d,\"tid\":%d,\"name\":", p->comma ? ",\n" : "",
            phase, process, track);
    json_quote(p->out, name);
    p->comma = true;
}

static void name_process(struct perfetto *p, int process, const char *name)
{
    begin_event(p, "M", process, 0, "process_name");
    fputs(",\"args\":{\"name\":", p->out);
    json_quote(p->out, name);
    fputs("}}", p->out);
}

static void name_track(struct perfetto *p, int track, const char *node, const char *what)
{
    begin_event(p, "M", PROCESS_NODES, track, "thread_name");
    fprintf(p->out, ",\"args\":{\"name\":\"%s%s\"}}", node, what);
    begin_event(p, "M", PROCESS_NODES, track, "thread_sort_index");
    fprintf(p->out, ",\"args\":{\"sort_index\":%d}}", track);
}

/* ---- Roles ----------------------------------------------------------------------------------- */

static void write_role(struct perfetto *p, const struct timeline_state *s, sim_ns until)
{
    static const char *const roles[] = {"follower", "pre-candidate", "candidate", "leader"};
    sim_ns from = s->at < p->t->from ? p->t->from : s->at;
    if (until <= from)
        return;
    char role[WORDING_TEXT_MAX];
    (void) wording_text(role, &p->t->scenario->wording, roles[s->role]);
    begin_event(p, "X", PROCESS_NODES, role_track(s->node),
                !s->running ? "down"
                : s->paused ? "paused"
                            : role);
    fputs(",\"cat\":\"role\"", p->out);
    put_time(p->out, "ts", from);
    put_time(p->out, "dur", until - from);
    fprintf(p->out, ",\"args\":{\"term\":%" PRIu64 "}}", s->term);
}

static void write_roles(struct perfetto *p, node_id node)
{
    const struct timeline_state *last = NULL;
    for (size_t i = 0; i < p->t->state_count; i++) {
        const struct timeline_state *s = &p->t->states[i];
        if (s->node != node)
            continue;
        if (last != NULL)
            write_role(p, last, s->at);
        last = s;
    }
    if (last != NULL)
        write_role(p, last, p->t->to);
}

/* ---- Messages and what else happens at a node ------------------------------------------------ */

static void write_fields(struct perfetto *p, const struct timeline_record *r)
{
    const struct message_kind *kind = &p->t->scenario->algorithm->messages[r->record.detail];
    const void *body = timeline_body(p->t, r);
    char peer[NODE_TEXT_MAX];
    write_node_of(peer, r->record.peer, p->t->scenario);
    fprintf(p->out, ",\"args\":{\"peer\":\"%s\"", peer);
    struct message_fields f
        = {.scenario = p->t->scenario, .kind = kind, .body = body, .with_stored = true};
    while (message_fields_next(&f)) {
        fputc(',', p->out);
        json_quote(p->out, f.name);
        fputc(':', p->out);
        json_quote(p->out, f.value);
    }
    char remark[REMARK_MAX];
    if (body != NULL && remark_write(remark, p->t->scenario, &r->record, body)) {
        fputs(",\"remark\":", p->out);
        json_quote(p->out, remark);
    }
    fputc('}', p->out);
}

static bool began_in_window(const struct timeline *t, const struct record *delivered)
{
    const struct timeline_record *sending = timeline_sending(t, delivered->cause);
    return sending != NULL && sending->record.at >= t->from;
}

/* Writes a slice of one nanosecond, because an arrow can only begin or end at a slice. The slice
 * itself names its arrow: a separate flow event would attach to any slice of that nanosecond.
 * `direction` NULL: there is no arrow. */
static void write_end_of_arrow(struct perfetto *p, const struct timeline_record *r,
                               const char *direction, uint64_t id)
{
    const struct record *record = &r->record;
    const char *name = trace_detail_text(p->t->scenario, record);
    begin_event(p, "X", PROCESS_NODES, message_track(record->node), name);
    fprintf(p->out, ",\"cat\":\"%s\"", record_texts[record->kind]);
    put_time(p->out, "ts", record->at);
    fputs(",\"dur\":0.001", p->out);
    if (direction != NULL)
        fprintf(p->out, ",\"bind_id\":\"0x%" PRIx64 "\",\"%s\":true", id, direction);
    if (direction != NULL && record->kind == RECORD_DELIVERED)
        fputs(",\"bp\":\"e\"", p->out); /* the arrow ends at this slice, not at the next one */
    write_fields(p, r);
    fputc('}', p->out);
}

static void write_instant(struct perfetto *p, const struct record *r)
{
    char name[128], peer[NODE_TEXT_MAX], event[WORDING_TEXT_MAX];
    write_node_of(peer, r->peer, p->t->scenario);
    (void) wording_text(event, &p->t->scenario->wording, record_texts[r->kind]);
    const char *detail = trace_detail_text(p->t->scenario, r);
    (void) snprintf(name, sizeof name, "%.63s%s%s%s%s", event, r->peer == NODE_NONE ? "" : " ",
                    r->peer == NODE_NONE ? "" : peer, *detail == '\0' ? "" : " ", detail);
    begin_event(p, "i", PROCESS_NODES,
                r->kind == RECORD_LOST ? message_track(r->node) : role_track(r->node), name);
    fprintf(p->out, ",\"s\":\"t\",\"cat\":\"%s\"", record_texts[r->kind]);
    put_time(p->out, "ts", r->at);
    if (r->term != 0)
        fprintf(p->out, ",\"args\":{\"term\":%" PRIu64 "}", r->term);
    fputc('}', p->out);
}

static void write_record(struct perfetto *p, const struct timeline_record *r)
{
    const struct record *record = &r->record;
    if (record->at < p->t->from || record->node == NODE_NONE)
        return;
    switch (record->kind) {
    case RECORD_SENT:
        write_end_of_arrow(p, r, "flow_out", record->number);
        return;
    case RECORD_DELIVERED:
        write_end_of_arrow(p, r, began_in_window(p->t, record) ? "flow_in" : NULL, record->cause);
        return;
    case RECORD_SYNCED:
    case RECORD_DUPLICATED:
    case RECORD_STARTED:
    case RECORD_FOLLOWED:
        return; /* slices already show these records, or they need no mark */
    default:
        write_instant(p, record);
    }
}

/* ---- Elections and faults -------------------------------------------------------------------- */

static void write_span_edge(struct perfetto *p, const char *phase, int process, uint64_t id,
                            sim_ns at, const char *name, const char *category)
{
    begin_event(p, phase, process, 0, name);
    fprintf(p->out, ",\"cat\":\"%s\",\"id\":%" PRIu64, category, id);
    put_time(p->out, "ts", at);
    fputc('}', p->out);
}

/* A slice on its own track, for the time from `from` to `to` that is inside the window. */
static void write_span(struct perfetto *p, int process, uint64_t id, sim_ns from, sim_ns to,
                       const char *name, const char *category)
{
    if (to < p->t->from || from > p->t->to)
        return;
    write_span_edge(p, "b", process, id, from < p->t->from ? p->t->from : from, name, category);
    write_span_edge(p, "e", process, id, to > p->t->to ? p->t->to : to, name, category);
}

static void write_elections(struct perfetto *p)
{
    const struct run_result *r = &p->run->result;
    for (uint32_t i = 0; i < r->election_count; i++) {
        const struct election_row *e = &r->elections[i];
        char name[96], winner[NODE_TEXT_MAX];
        write_node_of(winner, e->winner, p->t->scenario);
        (void) snprintf(name, sizeof name, "election %" PRIu32 " (%s): %s %s", e->number,
                        election_trigger_names[e->trigger], election_outcome_names[e->outcome],
                        winner);
        bool vacant = e->lost != TIME_NONE && e->lost < e->started;
        write_span(p, PROCESS_ELECTIONS, e->number, vacant ? e->lost : e->started,
                   e->decided == TIME_NONE ? r->ended_at : e->decided, name, "election");
    }
}

static void write_rounds(struct perfetto *p)
{
    const struct run_result *r = &p->run->result;
    uint64_t id = r->election_count; /* the elections have the ids up to this one */
    for (uint32_t i = 0; i < r->storm_count; i++)
        write_span(p, PROCESS_ELECTIONS, ++id, r->storms[i].begin, r->storms[i].end,
                   storm_row_words(&r->storms[i]).text, "storm");
    for (struct failed_round round = {0}; failed_round_next(r, &round);)
        write_span(p, PROCESS_ELECTIONS, ++id, round.begin, round.end, "failed round", "round");
}

static void write_faults(struct perfetto *p)
{
    const struct run_result *r = &p->run->result;
    for (uint32_t i = 0; i < r->fault_count; i++) {
        const struct fault_row *f = &r->faults[i];
        struct builder name;
        FILE *words = builder_open(&name, &p->arena);
        const char *own = scenario_fault_name(p->run->scenario, f->spec);
        if (own != NULL)
            fprintf(words, "%s: ", own);
        (void) fault_words_write(words, p->run, f);
        write_span(p, PROCESS_FAULTS, i + UINT64_C(1), f->begin, f->end, builder_close(&name),
                   "fault");
    }
    for (uint32_t i = 0; i < r->violation_count; i++) {
        const struct violation_row *v = &r->violations[i];
        if (!v->promised || v->at < p->t->from || v->at > p->t->to)
            continue;
        begin_event(p, "i", PROCESS_FAULTS, 0, property_name(v->property));
        put_time(p->out, "ts", v->at);
        fputs(",\"s\":\"g\",\"cat\":\"violation\"}", p->out);
    }
}

static void write_steps(struct perfetto *p)
{
    const struct run_result *r = &p->run->result;
    if (r->step_count > 0)
        name_process(p, PROCESS_STEPS, "steps");
    for (uint32_t i = 0; i < r->step_count && r->steps[i].outcome >= STEP_PASSED; i++) {
        struct builder name;
        steps_write_outcome(builder_open(&name, &p->arena), p->run, i);
        write_span(p, PROCESS_STEPS, i + UINT64_C(1), r->steps[i].begin, r->steps[i].end,
                   builder_close(&name), "step");
    }
}

void timeline_write_perfetto(FILE *out, const struct timeline *t, const struct run_record *run)
{
    struct perfetto p = {.out = out, .t = t, .run = run};
    fputs("{\"displayTimeUnit\":\"ms\",\"otherData\":{\"scenario\":", out);
    json_quote(out, run->scenario->title);
    fputs(",\"variant\":", out);
    json_quote(out, run->scenario->variant);
    fprintf(out, ",\"algorithm\":\"%s\",\"seed\":\"%" PRIu64 "\"},\n\"traceEvents\":[\n",
            run->scenario->algorithm->name, run->result.seed);
    name_process(&p, PROCESS_NODES, "nodes");
    name_process(&p, PROCESS_ELECTIONS, "elections");
    name_process(&p, PROCESS_FAULTS, "faults");
    for (node_id node = 0; node < scenario_node_total(run->scenario); node++) {
        char name[NODE_TEXT_MAX];
        write_node_of(name, node, run->scenario);
        name_track(&p, role_track(node), name, "");
        name_track(&p, message_track(node), name, " messages");
        write_roles(&p, node);
    }
    write_elections(&p);
    write_rounds(&p);
    write_faults(&p);
    write_steps(&p);
    for (size_t i = 0; i < t->count; i++)
        write_record(&p, &t->records[i]);
    fputs("\n]}\n", out);
    arena_free(&p.arena);
}
