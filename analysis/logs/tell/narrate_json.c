/* Writes the story as JSON. */
#include "analysis/base/mistake.h"
#include "analysis/harm/words.h"
#include "analysis/logs/tell/narrate.h"

static void write_places(struct json *j, const struct story *s,
                         const struct log_event *const *evidence, unsigned count)
{
    json_begin(j, "evidence", '[');
    for (unsigned i = 0; i < count; i++)
        json_text(j, NULL, narrate_place(s, evidence[i]).text);
    json_end(j, ']');
}

static void write_cause(struct json *j, const struct story *s, const struct leadership *c)
{
    json_text(j, "cause", log_causes[c->cause].name);
    json_bool(j, "inferred", c->inferred);
    json_text(j, "rule", c->rule);
    json_begin(j, "possible_faults", '[');
    for (unsigned f = 0; f < POSSIBLE_FAULT_COUNT; f++)
        if ((c->possible >> f & 1) != 0)
            json_text(j, NULL, possible_faults[f].key);
    json_end(j, ']');
    write_places(j, s, c->evidence, c->evidence_count);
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
    char time[STAMP_TEXT_MAX];
    json_begin(j, NULL, '{');
    json_text(j, "state", period_states[p->state]);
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
    write_places(j, s, p->evidence, p->evidence_count);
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
    json_text(j, "rule", history_rules[span->rule].name);
    json_begin(j, "peers", '[');
    for (unsigned i = 0; i < span->witnesses.count; i++)
        json_text(j, NULL, s->members[span->witnesses.list[i]].name);
    json_end(j, ']');
    json_begin(j, "evidence", '[');
    if (span->first != NULL)
        json_text(j, NULL, narrate_line(s, span->first->file, span->first->line).text);
    if (span->last != span->first)
        json_text(j, NULL, narrate_line(s, span->last->file, span->last->line).text);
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

static void write_warnings(struct json *j, const struct log_events *log)
{
    struct sentence first = {""};
    const struct log_warnings *w = &log->unmatched;
    (void) snprintf(first.text, sizeof first.text, "%s:%u", log->files[w->file].name, w->line);
    json_begin(j, "unmatched_warnings", '{');
    json_unsigned(j, "count", w->count);
    json_text(j, "first", w->count > 0 ? first.text : NULL);
    json_end(j, '}');
}

void narrate_json(struct json *j, const struct story *s)
{
    char time[STAMP_TEXT_MAX];
    json_text(j, "system", log_system_name(s->log));
    json_text(j, "answer", narrate_answer(s).text);
    json_number(j, "changes", story_changes(s));
    mistakes_json(j, &s->diagnosis.mistakes);
    harms_write_json(j, &s->harms);
    json_begin(j, "periods", '[');
    for (uint32_t i = 0; i < s->period_count; i++)
        write_period(j, s, &s->periods[i]);
    json_end(j, ']');
    json_begin(j, "leaders", '[');
    for (const struct leadership *c = s->leaderships; c < s->leaderships + s->leadership_count;
         c++) {
        const bool known = c->vacant != TIME_NONE;
        const double outage = known ? (double) (c->at - c->vacant) / 1e9 : 0;
        json_begin(j, NULL, '{');
        json_text(j, "member", s->members[c->member].name);
        if (c->term != NO_TERM)
            json_number(j, "term", c->term);
        else
            json_text(j, "term", NULL);
        json_text(j, "at", stamp_write(time, c->at));
        json_bool(j, "exact", c->exact);
        json_real(j, "outage", known && !c->vacant_late, outage);
        write_outage(j, &c->outage);
        write_cause(j, s, c);
        json_end(j, '}');
    }
    json_end(j, ']');
    if (s->leaderless) {
        json_begin(j, "leaderless", '{');
        write_cause(j, s, &s->ending);
        json_end(j, '}');
    }
    json_begin(j, "member_states", '[');
    for (uint32_t i = 0; i < s->histories.count; i++)
        write_span(j, s, &s->histories.spans[i]);
    json_end(j, ']');
    write_timing(j, &s->timing);
    write_warnings(j, s->log);
    json_begin(j, "notes", '[');
    for (unsigned i = 0; i < s->log->note_count; i++)
        json_text(j, NULL, s->log->notes[i]);
    json_end(j, ']');
}
