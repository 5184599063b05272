/* Writes the timeline as JSON. */
#include <inttypes.h>

#include "analysis/operate/logs/output/words.h"
#include "analysis/problems/misconfiguration.h"
#include "analysis/problems/words.h"

static void write_places(struct json *j, const struct log_timeline *t,
                         const struct evidence *evidence)
{
    json_begin(j, "evidence", '[');
    for (unsigned i = 0; i < evidence->count; i++)
        json_text(j, NULL, words_place(t, evidence->list[i]).text);
    json_end(j, ']');
}

static void write_cause(struct json *j, const struct log_timeline *t, const struct leadership *c)
{
    json_text(j, "cause", log_causes[c->cause]);
    json_bool(j, "inferred", c->inferred);
    json_text(j, "rule", log_rule_names[c->rule]);
    const name_id stale = change_stale_candidate(c);
    json_text(j, "stale_candidate", stale != 0 ? t->members[stale].name : NULL);
    json_begin(j, "possible_faults", '[');
    for (unsigned f = 0; f < POSSIBLE_FAULT_COUNT; f++)
        if ((c->possible >> f & 1) != 0)
            json_text(j, NULL, possible_faults[f].key);
    json_end(j, ']');
    json_begin(j, "stalled_disks", '[');
    for (unsigned i = 0; i < c->stalled_disks.members.count; i++)
        json_text(j, NULL, t->members[c->stalled_disks.members.list[i]].name);
    json_end(j, ']');
    write_places(j, t, &c->evidence);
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

static void write_period(struct json *j, const struct log_timeline *t, const struct period *p)
{
    static const char *const states[] = {"leader", "no_leader", "two_leaders", "unknown"};
    json_begin(j, NULL, '{');
    json_text(j, "state", states[p->state]);
    json_text(j, "from", stamp_text(p->from, 'T').text);
    json_text(j, "to", stamp_text(p->to, 'T').text);
    json_begin(j, "members", '[');
    if (p->state == PERIOD_LEADER || p->state == PERIOD_TWO_LEADERS)
        json_text(j, NULL, t->members[p->leadership->member].name);
    if (p->state == PERIOD_TWO_LEADERS && p->other != 0)
        json_text(j, NULL, t->members[p->other].name);
    json_end(j, ']');
    json_text(j, "reason", describe_period(t, p).text);
    json_text(j, "refusal", log_refusals[p->reason].key);
    json_number(j, "failures", p->failures);
    if (p->state == PERIOD_NO_LEADER)
        write_outage(j, &p->outage);
    write_places(j, t, &p->evidence);
    json_end(j, '}');
}

static void write_span(struct json *j, const struct log_timeline *t, const struct member_span *span)
{
    json_begin(j, NULL, '{');
    json_text(j, "member", t->members[span->member].name);
    json_text(j, "state", member_states[span->state]);
    json_text(j, "from", stamp_text(span->from, 'T').text);
    json_text(j, "to", stamp_text(span->to, 'T').text);
    json_text(j, "rule", log_rule_names[span->rule]);
    json_begin(j, "peers", '[');
    for (unsigned i = 0; i < span->reporters.count; i++)
        json_text(j, NULL, t->members[span->reporters.list[i]].name);
    json_end(j, ']');
    json_begin(j, "evidence", '[');
    if (span->first != NULL)
        json_text(j, NULL, words_line(t, span->first->file, span->first->line).text);
    if (span->last != span->first)
        json_text(j, NULL, words_line(t, span->last->file, span->last->line).text);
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

static void write_leader(struct json *j, const struct log_timeline *t, const struct leadership *c)
{
    json_begin(j, NULL, '{');
    json_text(j, "member", t->members[c->member].name);
    json_raw(j, "term", c->term != NO_TERM ? phrase_format("%" PRId64, c->term).text : "null");
    json_text(j, "at", stamp_text(c->at, 'T').text);
    json_bool(j, "exact", c->exact);
    write_length(j, "outage",
                 c->vacant != TIME_NONE && !c->vacant_late ? c->at - c->vacant : TIME_NONE);
    write_outage(j, &c->outage);
    write_cause(j, t, c);
    json_end(j, '}');
}

static void write_remarks(struct json *j, const struct log_timeline *t)
{
    const struct log_remark *first = NULL;
    uint64_t unmatched = 0;
    json_begin(j, "quotes", '[');
    for (const struct log_remark *m = t->log->remarks.list; m < t->log->remarks.end; m++) {
        unmatched += m->is_unmatched ? m->count : 0;
        first = m->is_unmatched && (first == NULL || m->first < first->first) ? m : first;
        if (!t->is_quoted[m - t->log->remarks.list])
            continue;
        const struct shown_line line = show_remark(t, m, AUDIENCE_FILE);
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
    json_text(j, "first", first != NULL ? words_line(t, first->file, first->line).text : NULL);
    json_end(j, '}');
}

void log_timeline_json(struct json *j, const struct log_timeline *t)
{
    const struct misconfigurations misconfigurations = describe_misconfigurations(t);
    const struct notes notes = describe_notes(t, true);
    json_text(j, "system", log_system_name(t->log));
    json_text(j, "answer", describe_summary(t, true).text);
    json_number(j, "changes", t->changes);
    misconfigurations_json(j, &misconfigurations);
    problems_write_json(j, &t->problems);
    json_begin(j, "periods", '[');
    for (uint32_t i = 0; i < t->period_count; i++)
        write_period(j, t, &t->periods[i]);
    json_end(j, ']');
    json_begin(j, "leaders", '[');
    for (const struct leadership *c = t->leaderships; c < t->ending; c++)
        write_leader(j, t, c);
    json_end(j, ']');
    if (t->leaderless) {
        json_begin(j, "leaderless", '{');
        write_cause(j, t, t->ending);
        json_end(j, '}');
    }
    json_begin(j, "member_states", '[');
    for (uint32_t i = 0; i < t->histories->count; i++)
        write_span(j, t, &t->histories->spans[i]);
    json_end(j, ']');
    write_timing(j, t->log->fitting == NULL ? &t->timing : &(struct timing){0});
    write_remarks(j, t);
    json_begin(j, "notes", '[');
    for (unsigned i = 0; i < notes.count; i++)
        json_text(j, NULL, notes.list[i]);
    json_end(j, ']');
}
