#include "analysis/store/result_rows.h"

#include <string.h>

#include "analysis/record/fault_links.h"
#include "analysis/record/fault_target.h"
#include "analysis/record/nonvoters.h"
#include "analysis/record/phrase_node.h"
#include "analysis/store/stored_facts.h"
#include "analysis/store/stored_invariants.h"
#include "analysis/store/stored_problems.h"
#include "analysis/store/stored_sums.h"
#include "analysis/store/stored_untested.h"
#include "scenarios/language/read/describe.h"
#include "sim/metrics.h"
#include "sim/observe/properties.h"
#include "sim/observe/split_brain.h"

/* Of another row; 0: none. */
static void number(struct row *row, uint32_t value)
{
    if (value == 0)
        row_null(row);
    else
        row_integer(row, value);
}

static void node(struct row *row, const struct run_record *record, node_id id)
{
    static const char usual[][3] = {"n1", "n2", "n3", "n4", "n5", "n6", "n7", "n8", "n9"};
    char name[NODE_TEXT_MAX];
    if (id == NODE_NONE) {
        row_null(row);
    } else if (id < sizeof usual / sizeof *usual && id < record->scenario->nodes) {
        row_fixed_text(row, usual[id]); /* what write_node() would write, but needs no copy */
    } else {
        write_node_of(name, id, record->scenario);
        row_copied_text(row, name);
    }
}

static void write_elections(struct rows *rows, const struct run_record *record)
{
    for (uint32_t i = 0; i < record->result.election_count; i++) {
        const struct election_row *e = &record->result.elections[i];
        struct row row = row_begin(rows, TABLE_ELECTION);
        row_integer(&row, e->number);
        row_fixed_text(&row, election_trigger_names[e->trigger]);
        row_fixed_text(&row, election_outcome_names[e->outcome]);
        node(&row, record, e->previous_leader);
        node(&row, record, e->winner);
        row_integer(&row, (int64_t) e->term);
        row_time(&row, e->vacant);
        row_time(&row, e->started);
        row_time(&row, e->decided);
        row_time(&row, e->recognized);
        row_integer(&row, e->rounds);
        row_integer(&row, e->candidates);
        row_integer(&row, (int64_t) e->messages);
        number(&row, link_election_to_fault(record, i));
        if (record->causes == NULL)
            row_null(&row);
        else
            row_fixed_text(&row, record->cause_names[record->causes[i]]);
        row_integer(&row, e->false_failover != FALSE_FAILOVER_NONE);
        row_end(&row);
    }
}

static void write_rounds(struct rows *rows, const struct run_result *r)
{
    const struct round_row *first = r->rounds;
    for (uint32_t i = 0; i < r->election_count; first += r->elections[i++].rounds)
        for (uint32_t k = 1; k < r->elections[i].rounds; k++) {
            struct row row = row_begin(rows, TABLE_ROUND);
            row_integer(&row, r->elections[i].number);
            row_integer(&row, k + 1);
            row_time(&row, first[k].started);
            row_end(&row);
        }
}

static void write_candidacies(struct rows *rows, const struct run_record *record)
{
    for (uint32_t i = 0; i < record->result.candidacy_count; i++) {
        const struct candidacy_row *c = &record->result.candidacies[i];
        struct row row = row_begin(rows, TABLE_CANDIDACY);
        row_integer(&row, i + 1);
        node(&row, record, c->node);
        row_integer(&row, (int64_t) c->term);
        row_integer(&row, c->begin);
        row_integer(&row, c->end);
        row_fixed_text(&row, candidacy_outcome_names[c->outcome]);
        number(&row, c->election);
        row_end(&row);
    }
}

static void write_split_brain(struct rows *rows, const struct run_record *record, const char *kind,
                              const struct overlap_row *period)
{
    struct row row = row_begin(rows, TABLE_SPLIT_BRAIN);
    row_fixed_text(&row, kind);
    node(&row, record, period->older);
    node(&row, record, period->newer);
    row_integer(&row, period->begin);
    row_integer(&row, period->end);
    row_integer(&row, period->open);
    row_end(&row);
}

static void write_split_brains(struct rows *rows, const struct run_record *record)
{
    const struct run_result *r = &record->result;
    if (split_brain_count(r) == 0)
        return; /* faster than a test of each handover */
    for (uint32_t i = 0; i < r->overlap_count; i++)
        if (r->overlaps[i].is_split_brain)
            write_split_brain(rows, record, "overlap", &r->overlaps[i]);
    for (uint32_t i = 0; i < r->stale_write_count; i++) {
        const struct stale_write_row *s = &r->stale_writes[i];
        const struct overlap_row period = {s->begin, s->end, .older = s->older, .newer = s->newer};
        if (split_brain_is_stale_write(r, s))
            write_split_brain(rows, record, "stale_write", &period);
    }
}

static void write_storms(struct rows *rows, const struct run_result *r)
{
    for (uint32_t i = 0; i < r->storm_count; i++) {
        struct row row = row_begin(rows, TABLE_STORM);
        row_integer(&row, i + 1);
        row_time(&row, r->storms[i].begin);
        row_time(&row, r->storms[i].end);
        row_integer(&row, r->storms[i].rounds);
        row_integer(&row, r->storms[i].won);
        row_end(&row);
    }
}

static void write_leaderships(struct rows *rows, const struct run_record *record)
{
    for (uint32_t i = 0; i < record->result.leadership_count; i++) {
        const struct leadership_row *l = &record->result.leaderships[i];
        struct row row = row_begin(rows, TABLE_LEADERSHIP);
        node(&row, record, l->node);
        row_integer(&row, (int64_t) l->term);
        row_time(&row, l->begin);
        row_time(&row, l->end);
        row_fixed_text(&row, leadership_end_names[l->end_reason]);
        number(&row, l->election);
        row_end(&row);
    }
}

static void write_regional_leaders(struct rows *rows, const struct run_record *record)
{
    for (uint32_t i = 0; i < record->result.group_leader_count; i++) {
        const struct group_leader_row *l = &record->result.group_leaders[i];
        struct row row = row_begin(rows, TABLE_REGIONAL_LEADER);
        node(&row, record, l->node);
        row_copied_text(&row, phrase_group(record->scenario, l->group).text);
        row_time(&row, l->begin);
        row_time(&row, l->end);
        row_end(&row);
    }
}

/* Most faults hit one node, and need no memory. */
static void write_target(struct row *row, const struct run_record *record,
                         const struct fault_row *fault)
{
    const node_id *targets = fault_target_nodes(&record->result, fault);
    if (fault->target_count == 1 && targets[0] != NODE_NONE) {
        node(row, record, targets[0]);
        return;
    }
    struct arena arena = {0};
    row_copied_text(row, fault_target_text(&arena, record, fault));
    arena_free(&arena);
}

static void write_faults(struct rows *rows, const struct run_record *record)
{
    for (uint32_t i = 0; i < record->result.fault_count; i++) {
        const struct fault_row *f = &record->result.faults[i];
        struct row row = row_begin(rows, TABLE_FAULT);
        row_fixed_text(&row, fault_kinds[f->kind]->name);
        write_target(&row, record, f);
        row_time(&row, f->begin);
        row_time(&row, f->end);
        row_integer(&row, i + 1);
        row_copied_text(&row, untested_entry_name(fault_entry_of(record->scenario, f->spec)).text);
        row_integer(&row, f->miss == MISS_NONE);
        row_end(&row);
    }
}

static void write_nonvoters(struct rows *rows, const struct run_record *record)
{
    for (struct nonvoter p = {0}; nonvoter_next(record, &p);) {
        struct row row = row_begin(rows, TABLE_NONVOTER);
        node(&row, record, p.node);
        row_fixed_text(&row, p.status);
        row_integer(&row, p.begin);
        row_integer(&row, p.end);
        row_end(&row);
    }
}

static void write_traffic(struct rows *rows, const struct run_record *record)
{
    for (uint32_t i = 0; i < record->result.traffic_count; i++) {
        const struct traffic_row *t = &record->result.traffic[i];
        struct row row = row_begin(rows, TABLE_TRAFFIC);
        row_copied_text(&row, record->scenario->algorithm->messages[i].name);
        row_integer(&row, (int64_t) t->sent);
        row_integer(&row, (int64_t) t->delivered);
        row_integer(&row, (int64_t) t->lost);
        row_integer(&row, (int64_t) t->duplicated);
        row_integer(&row, (int64_t) t->retransmitted);
        row_end(&row);
    }
}

static void write_outages(struct rows *rows, const struct run_record *record)
{
    for (uint32_t i = 0; i < record->result.outage_count; i++) {
        const struct outage_row *o = &record->result.outages[i];
        struct row row = row_begin(rows, TABLE_OUTAGE);
        row_integer(&row, o->number);
        row_fixed_text(&row, outage_cause_names[o->cause]);
        row_time(&row, o->begin);
        row_time(&row, o->end);
        number(&row, link_outage_to_fault(record, i));
        row_integer(&row, o->open);
        row_end(&row);
    }
}

static void write_client_outages(struct rows *rows, const struct run_result *r)
{
    for (uint32_t i = 0; i < r->write_outage_count; i++) {
        struct row row = row_begin(rows, TABLE_WRITE_OUTAGE);
        row_integer(&row, i + 1);
        row_time(&row, r->write_outages[i].begin);
        row_time(&row, r->write_outages[i].end);
        row_integer(&row, r->clients->outage_is_open && i + 1 == r->write_outage_count);
        row_end(&row);
    }
}

static void write_leader_losses(struct rows *rows, const struct run_record *record)
{
    static const char *const outcomes[]
        = {[LOSS_SUCCEEDED] = "successor", [LOSS_RETURNED] = "returned", [LOSS_OPEN] = "open"};
    for (size_t i = 0; i < record->loss_count; i++) {
        const struct leader_loss *l = &record->losses[i];
        struct row row = row_begin(rows, TABLE_LEADER_LOSS);
        row_integer(&row, (int64_t) i + 1);
        node(&row, record, l->leader);
        row_integer(&row, l->begin);
        row_integer(&row, l->end);
        row_fixed_text(&row, outcomes[l->outcome]);
        if (l->has_entry)
            row_copied_text(&row, untested_entry_name(l->entry).text);
        else
            row_null(&row);
        row_end(&row);
    }
}

static void write_violations(struct rows *rows, const struct run_record *record)
{
    for (uint32_t i = 0; i < record->result.violation_count; i++) {
        const struct violation_row *v = &record->result.violations[i];
        if (!v->promised)
            continue;
        struct row row = row_begin(rows, TABLE_VIOLATION);
        row_copied_text(&row, property_name(v->property));
        row_time(&row, v->at);
        node(&row, record, v->node);
        node(&row, record, v->other_node);
        row_copied_text(&row, v->detail);
        row_end(&row);
    }
}

static void write_expectations(struct rows *rows, const struct run_record *record)
{
    for (uint32_t i = 0; i < record->scenario->expectation_count; i++) {
        const struct expectation_outcome *e = &record->expectations[i];
        struct row row = row_begin(rows, TABLE_EXPECTATION);
        row_copied_text(&row, record->scenario->expectations[i].text);
        if (e->has_value)
            row_real_number(&row, e->value);
        else
            row_null(&row);
        if (e->truth == TRUTH_UNDECIDED)
            row_null(&row);
        else
            row_integer(&row, e->truth == TRUTH_TRUE);
        row_integer(&row, e->measured);
        row_integer(&row, record->scenario->expectations[i].sometimes);
        row_end(&row);
    }
}

/* Most rows of a short run are metrics. In the order of the table's key, SQLite only appends. */
static void write_metrics(struct rows *rows, const struct run_record *record)
{
    for (uint32_t i = 0; i < metric_count(); i++) {
        const uint32_t metric = rows->metrics[i];
        const struct metric_value *value = &record->result.metrics[metric];
        struct row row = row_begin(rows, TABLE_METRIC);
        row_fixed_text(&row, metric_infos[metric].name);
        if (value->defined)
            row_real_number(&row, value->lo);
        else
            row_null(&row);
        row_integer(&row, metric_is_open(value));
        row_end(&row);
    }
}

/* Only a record with a prognosis can stay down. */
static void write_summary(struct rows *rows, const struct run_record *record)
{
    const struct problems problems = problems_of(record, 0);
    const struct problem_sums sums = problem_sums_of(record, &problems);
    stored_problems_write(rows, &problems);
    struct row row = row_begin(rows, TABLE_SUMMARY);
    stored_sums_put(&row, &sums);
    row_integer(&row, 1); /* has_periods */
    row_time(&row, record->result.vacant_since);
    stored_facts_put(&row, record);
    stored_invariants_put(&row, record->result.invariants);
    stored_problems_put_last_outage(&row, &problems);
    stored_untested_put(&row, record);
    row_integer(&row, (int64_t) sums.marked_false_failovers.count);
    row_end(&row);
}

bool result_rows_write(struct rows *rows, const struct run_record *record)
{
    write_elections(rows, record);
    write_rounds(rows, &record->result);
    write_candidacies(rows, record);
    write_split_brains(rows, record);
    write_storms(rows, &record->result);
    write_leaderships(rows, record);
    write_regional_leaders(rows, record);
    write_faults(rows, record);
    write_nonvoters(rows, record);
    write_traffic(rows, record);
    write_outages(rows, record);
    write_client_outages(rows, &record->result);
    write_leader_losses(rows, record);
    write_violations(rows, record);
    write_expectations(rows, record);
    write_metrics(rows, record);
    write_summary(rows, record);
    stored_untested_write(rows, record);
    return !rows->failed;
}
