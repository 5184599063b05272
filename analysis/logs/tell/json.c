/* Writes the story as JSON. */
#include <inttypes.h>

#include "analysis/base/mistake.h"
#include "analysis/harm/words.h"
#include "analysis/logs/tell/words.h"

static void write_places(struct json *j, const struct story *s, const struct evidence *evidence)
{
    json_begin(j, "evidence", '[');
    for (unsigned i = 0; i < evidence->count; i++)
        json_text(j, NULL, words_place(s, evidence->list[i]).text);
    json_end(j, ']');
}

static void write_cause(struct json *j, const struct story *s, const struct leadership *c)
{
    json_text(j, "cause", log_causes[c->cause]);
    json_bool(j, "inferred", c->inferred);
    json_text(j, "rule", log_rule_names[c->rule]);
    json_begin(j, "possible_faults", '[');
    for (unsigned f = 0; f < POSSIBLE_FAULT_COUNT; f++)
        if ((c->possible >> f & 1) != 0)
            json_text(j, NULL, possible_faults[f].key);
    json_end(j, ']');
    write_places(j, s, &c->evidence);
}

static void write_length(struct json *j, const char *key, sim_ns length)
{
    json_real(j, key, length != TIME_NONE, (double) length / 1e9);
}

static void write_outage(struct json *j, const struct outage *outage)
{
    write_length(j, "outage_estimate", outage->estimate);
    write_length(j, "outage_min", outage->min);
    write_length(j, "outage_max", outage->max);
}

static void write_period(struct json *j, const struct story *s, const struct period *p)
{
    static const char *const states[] = {"leader", "no_leader", "two_leaders", "unknown"};
    char time[STAMP_TEXT_MAX];
    json_begin(j, NULL, '{');
    json_text(j, "state", states[p->state]);
    json_text(j, "from", stamp_write(time, p->from));
    json_text(j, "to", stamp_write(time, p->to));
    json_begin(j, "members", '[');
    if (p->state == PERIOD_LEADER || p->state == PERIOD_TWO_LEADERS)
        json_text(j, NULL, s->members[p->leadership->member].name);
    if (p->state == PERIOD_TWO_LEADERS && p->other != 0)
        json_text(j, NULL, s->members[p->other].name);
    json_end(j, ']');
    json_text(j, "reason", narrate_reason(s, p).text);
    json_text(j, "refusal",
              p->refusal != NULL ? log_refusals[log_pattern(s->log, p->refusal)->refusal].key
                                 : NULL);
    json_number(j, "failures", p->failures);
    if (p->state == PERIOD_NO_LEADER)
        write_outage(j, &p->outage);
    write_places(j, s, &p->evidence);
    json_end(j, '}');
}

static void write_span(struct json *j, const struct story *s, const struct member_span *span)
{
    char time[STAMP_TEXT_MAX];
    json_begin(j, NULL, '{');
    json_text(j, "member", s->members[span->member].name);
    json_text(j, "state", member_states[span->state]);
    json_text(j, "from", stamp_write(time, span->from));
    json_text(j, "to", stamp_write(time, span->to));
    json_text(j, "rule", log_rule_names[span->rule]);
    json_begin(j, "peers", '[');
    for (unsigned i = 0; i < span->witnesses.count; i++)
        json_text(j, NULL, s->members[span->witnesses.list[i]].name);
    json_end(j, ']');
    json_begin(j, "evidence", '[');
    if (span->first != NULL)
        json_text(j, NULL, words_line(s, span->first->file, span->first->line).text);
    if (span->last != span->first)
        json_text(j, NULL, words_line(s, span->last->file, span->last->line).text);
    json_end(j, ']');
    json_end(j, '}');
}

static void write_timing(struct json *j, const struct timing *t)
{
    static const char *const origins[]
        = {[TIMING_KNOWN] = "known", [TIMING_DEFAULT] = "default", [TIMING_FITTED] = "fitted"};
    const double unit = t->is_time ? 1e9 : 1;
    json_begin(j, "timeout", '{');
    json_text(j, "setting", t->setting);
    json_text(j, "origin", origins[t->origin]);
    json_real(j, "value", t->setting != NULL, (double) t->value / unit);
    json_real(j, "min", t->least > 0, (double) t->least / unit);
    json_real(j, "max", t->most > 0, (double) t->most / unit);
    json_end(j, '}');
}

static void write_leader(struct json *j, const struct story *s, const struct leadership *c)
{
    char time[STAMP_TEXT_MAX];
    json_begin(j, NULL, '{');
    json_text(j, "member", s->members[c->member].name);
    json_raw(j, "term", c->term != NO_TERM ? phrase_format("%" PRId64, c->term).text : "null");
    json_text(j, "at", stamp_write(time, c->at));
    json_bool(j, "exact", c->exact);
    write_length(j, "outage",
                 c->vacant != TIME_NONE && !c->vacant_late ? c->at - c->vacant : TIME_NONE);
    write_outage(j, &c->outage);
    write_cause(j, s, c);
    json_end(j, '}');
}

static void write_remarks(struct json *j, const struct story *s)
{
    const struct log_remark *first = NULL;
    uint64_t unmatched = 0;
    json_begin(j, "quotes", '[');
    for (const struct log_remark *m = s->log->remarks.list; m < s->log->remarks.end; m++) {
        unmatched += m->is_unmatched ? m->count : 0;
        first = m->is_unmatched && (first == NULL || m->first < first->first) ? m : first;
        if (!s->is_quoted[m - s->log->remarks.list])
            continue;
        const struct shown_line line = show_remark(s, m);
        json_begin(j, NULL, '{');
        json_text(j, "place", line.place);
        json_text(j, "text", line.quote);
        json_text(j, "meaning", line.says);
        json_number(j, "count", m->count);
        json_end(j, '}');
    }
    json_end(j, ']');
    json_begin(j, "unmatched_warnings", '{');
    json_unsigned(j, "count", unmatched);
    json_text(j, "first", first != NULL ? words_line(s, first->file, first->line).text : NULL);
    json_end(j, '}');
}

void narrate_json(struct json *j, const struct story *s)
{
    const struct mistakes mistakes = narrate_mistakes(s);
    const struct notes notes = narrate_notes(s, true);
    json_text(j, "system", log_system_name(s->log));
    json_text(j, "answer", narrate_answer(s, true).text);
    json_number(j, "changes", s->changes);
    mistakes_json(j, &mistakes);
    harms_write_json(j, &s->harms);
    json_begin(j, "periods", '[');
    for (uint32_t i = 0; i < s->period_count; i++)
        write_period(j, s, &s->periods[i]);
    json_end(j, ']');
    json_begin(j, "leaders", '[');
    for (const struct leadership *c = s->leaderships; c < s->ending; c++)
        write_leader(j, s, c);
    json_end(j, ']');
    if (s->leaderless) {
        json_begin(j, "leaderless", '{');
        write_cause(j, s, s->ending);
        json_end(j, '}');
    }
    json_begin(j, "member_states", '[');
    for (uint32_t i = 0; i < s->histories->count; i++)
        write_span(j, s, &s->histories->spans[i]);
    json_end(j, ']');
    write_timing(j, s->log->fitting == NULL ? &s->timing : &(struct timing){0});
    write_remarks(j, s);
    json_begin(j, "notes", '[');
    for (unsigned i = 0; i < notes.count; i++)
        json_text(j, NULL, notes.list[i]);
    json_end(j, ']');
}
