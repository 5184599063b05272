/* The summary of a run as JSON. */

#include <inttypes.h>

#include "analysis/base/build.h"
#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/problems/problem_table.h"
#include "analysis/problems/untested.h"
#include "analysis/problems/words.h"
#include "analysis/record/fault_target.h"
#include "analysis/record/phrase_node.h"
#include "analysis/runner/summary/steps.h"
#include "analysis/runner/summary/summary.h"
#include "sim/observe/properties.h"

static void add_elections(struct json *j, const struct run_record *record)
{
    json_begin(j, "elections", '[');
    for (uint32_t i = 0; i < record->result.election_count; i++) {
        const struct election_row *e = &record->result.elections[i];
        json_begin(j, NULL, '{');
        json_unsigned(j, "number", e->number);
        json_text(j, "trigger", election_trigger_names[e->trigger]);
        json_text(j, "outcome", election_outcome_names[e->outcome]);
        json_node(j, "previous_leader", record->scenario, e->previous_leader);
        json_node(j, "winner", record->scenario, e->winner);
        json_unsigned(j, "term", e->term);
        json_instant(j, "vacant_ns", e->vacant);
        json_instant(j, "started_ns", e->started);
        json_instant(j, "decided_ns", e->decided);
        json_instant(j, "recognized_ns", e->recognized);
        json_bool(j, "false_failover", e->false_failover != FALSE_FAILOVER_NONE);
        json_unsigned(j, "rounds", e->rounds);
        json_unsigned(j, "candidates", e->candidates);
        json_unsigned(j, "messages", e->messages);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void add_leaderships(struct json *j, const struct run_record *record)
{
    json_begin(j, "leaderships", '[');
    for (uint32_t i = 0; i < record->result.leadership_count; i++) {
        const struct leadership_row *l = &record->result.leaderships[i];
        json_begin(j, NULL, '{');
        json_node(j, "node", record->scenario, l->node);
        json_unsigned(j, "term", l->term);
        json_instant(j, "begin_ns", l->begin);
        json_instant(j, "end_ns", l->end);
        json_text(j, "end_reason", leadership_end_names[l->end_reason]);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void add_outages(struct json *j, const struct run_record *record)
{
    json_begin(j, "outages", '[');
    for (uint32_t i = 0; i < record->result.outage_count; i++) {
        const struct outage_row *o = &record->result.outages[i];
        json_begin(j, NULL, '{');
        json_unsigned(j, "number", o->number);
        json_text(j, "cause", outage_cause_names[o->cause]);
        json_instant(j, "begin_ns", o->begin);
        json_instant(j, "end_ns", o->end);
        json_bool(j, "open", o->open);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void add_faults(struct json *j, const struct run_record *record)
{
    json_begin(j, "faults", '[');
    for (uint32_t i = 0; i < record->result.fault_count; i++) {
        const struct fault_row *f = &record->result.faults[i];
        json_begin(j, NULL, '{');
        json_text(j, "kind", fault_kinds[f->kind]->name);
        json_key(j, "target");
        fputc('"', j->out);
        fault_target_write(j->out, record, f);
        fputc('"', j->out);
        json_instant(j, "begin_ns", f->begin);
        json_instant(j, "end_ns", f->end);
        json_bool(j, "hit", f->miss == MISS_NONE);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void add_endings(struct json *j, const struct run_record *record,
                        const struct endings *endings)
{
    json_begin(j, "ended_processes", '[');
    for (uint32_t i = 0; endings != NULL && i < endings->count && i < ENDINGS_MAX; i++) {
        json_begin(j, NULL, '{');
        json_node(j, "node", record->scenario, endings->items[i].node);
        json_instant(j, "at_ns", endings->items[i].at);
        json_text(j, "why", endings->items[i].why);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void add_traffic(struct json *j, const struct run_record *record)
{
    json_begin(j, "traffic", '[');
    for (uint32_t i = 0; i < record->result.traffic_count; i++) {
        const struct traffic_row *t = &record->result.traffic[i];
        json_begin(j, NULL, '{');
        json_text(j, "message", record->scenario->algorithm->messages[i].name);
        json_unsigned(j, "sent", t->sent);
        json_unsigned(j, "delivered", t->delivered);
        json_unsigned(j, "lost", t->lost);
        json_unsigned(j, "duplicated", t->duplicated);
        json_unsigned(j, "retransmitted", t->retransmitted);
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void add_violations(struct json *j, const struct run_record *record)
{
    json_begin(j, "violations", '[');
    for (uint32_t i = 0; i < record->result.violation_count; i++) {
        const struct violation_row *v = &record->result.violations[i];
        if (!v->promised)
            continue;
        json_begin(j, NULL, '{');
        json_text(j, "property", property_name(v->property));
        json_instant(j, "at_ns", v->at);
        json_node(j, "node", record->scenario, v->node);
        json_node(j, "other_node", record->scenario, v->other_node);
        json_text(j, "detail", v->detail);
        json_end(j, '}');
    }
    json_end(j, ']');
}

/* Writes the key "void_promises": the names of the invariants that do not hold. */
static void caveats_write_json(struct json *j, const struct run_record *record)
{
    json_begin(j, "void_promises", '[');
    for (const struct property_info *p = property_infos; p->name != NULL; p++)
        if ((record->result.voided.promises & p->bit) != 0)
            json_text(j, NULL, p->name);
    json_end(j, ']');
    server_notes_put_unused(j, record->server_notes);
}

static void add_metrics(struct json *j, const struct run_record *record)
{
    json_begin(j, "metrics", '{');
    for (uint32_t i = 0; i < metric_count(); i++)
        json_real(j, metric_infos[i].name, record->result.metrics[i].defined,
                  record->result.metrics[i].lo);
    json_end(j, '}');
    json_begin(j, "at_least", '['); /* the metrics whose value is only a lower bound */
    for (uint32_t i = 0; i < metric_count(); i++)
        if (record->result.metrics[i].defined && record->result.metrics[i].unbounded)
            json_text(j, NULL, metric_infos[i].name);
    json_end(j, ']');
}

static void add_expectations(struct json *j, const struct run_record *record)
{
    static const char *const truths[] = {"failed", "passed", "undecided"};
    json_begin(j, "expectations", '[');
    for (uint32_t i = 0; i < record->scenario->expectation_count; i++) {
        const struct expectation_outcome *o = &record->expectations[i];
        json_begin(j, NULL, '{');
        json_text(j, "text", record->scenario->expectations[i].text);
        json_bool(j, "sometimes", record->scenario->expectations[i].sometimes);
        json_text(j, "outcome", truths[o->truth]);
        json_real(j, "value", o->has_value, o->value);
        json_bool(j, "measured", o->measured);
        json_end(j, '}');
    }
    json_end(j, ']');
}

void summary_put_json(struct json *j, const struct run_record *record,
                      const struct endings *endings, bool passed)
{
    const struct scenario *s = record->scenario;
    const struct run_result *r = &record->result;
    json_text(j, "scenario", s->title);
    json_text(j, "file", s->file);
    json_text(j, "variant", s->variant);
    json_text(j, "system", s->system);
    json_text(j, "algorithm", s->algorithm->name);
    json_raw(j, "parameters", s->parameters);
    json_unsigned(j, "seed", r->seed);
    json_unsigned(j, "nodes", s->nodes);
    json_number(j, "duration_ns", r->ended_at);
    json_text(j, "version", CONCLAVE_VERSION);
    json_text(j, "build", build_digest);
    json_text(j, "outcome", world_status_names[r->status]);
    json_unsigned(j, "events", r->events);
    json_unsigned(j, "messages", r->messages);
    json_text(j, "trace_hash", phrase_format("%016" PRIx64, run_record_hash(record)).text);
    json_bool(j, "passed", passed);
    const struct problems problems = problems_of(record, 0);
    problems_write_json(j, &problems);
    struct arena arena = {0};
    const struct problem_table table = problem_table_of_run(&arena, record);
    problem_table_write_json(j, &table);
    arena_free(&arena);
    const struct untested untested = untested_of(record);
    untested_put(j, &untested);
    add_faults(j, record);
    add_endings(j, record, endings);
    add_elections(j, record);
    problem_write_storms_json(j, r);
    add_leaderships(j, record);
    add_outages(j, record);
    add_traffic(j, record);
    add_violations(j, record);
    caveats_write_json(j, record);
    add_metrics(j, record);
    steps_put_json(j, record);
    add_expectations(j, record);
}

void summary_print_json(const struct run_record *record, const struct endings *endings, FILE *out)
{
    struct json j = {.out = out};
    json_begin(&j, NULL, '{');
    summary_put_json(&j, record, endings, !run_record_failed(record));
    json_end(&j, '}');
}
