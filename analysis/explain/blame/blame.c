/* Omitting a fault also changes who leads later, and which messages are lost at random. So a
 * symptom can disappear with a fault that has nothing to do with it. For this reason a fault to
 * which no event points is blamed only if the run without any fault has no such symptom. */
#include "analysis/explain/blame/blame.h"

#include "analysis/base/phrase.h"
#include "analysis/explain/election/chain.h"
#include "analysis/explain/election/explain.h"
#include "analysis/problems/problems.h"
#include "analysis/record/observed.h"
#include "analysis/record/time_scale.h"
#include "analysis/record/work.h"
#include "scenarios/language/text/wording.h"

#define SUSPECTS_MAX 8u

/* ---- Symptoms -------------------------------------------------------------------------------- */

static struct run_symptom symptom_of_election(const struct election_row *row)
{
    return (struct run_symptom){.kind = RUN_SYMPTOM_ELECTION,
                                .begin = election_begin(row),
                                .end = row->decided > row->started ? row->decided : row->started,
                                .caused_by = row->lost > row->started ? row->lost : row->started};
}

static uint32_t count_of(const struct run_result *r, enum run_symptom_kind kind)
{
    const uint32_t counts[] = {[RUN_SYMPTOM_ELECTION] = r->election_count,
                               [RUN_SYMPTOM_NO_LEADER] = r->outage_count,
                               [RUN_SYMPTOM_NO_WRITES] = r->write_outage_count,
                               [RUN_SYMPTOM_VIOLATION] = r->violation_count,
                               [RUN_SYMPTOM_SPLIT_BRAIN] = r->overlap_count,
                               [RUN_SYMPTOM_LOST_WRITES] = r->write_loss_count,
                               [RUN_SYMPTOM_STALE_WRITES] = r->stale_write_count};
    return counts[kind];
}

static struct sim_range time_of(const struct run_result *r, const struct run_symptom *of,
                                uint32_t i)
{
    switch (of->kind) {
    case RUN_SYMPTOM_ELECTION: {
        struct run_symptom s = symptom_of_election(&r->elections[i]);
        return (struct sim_range){s.begin, s.end};
    }
    case RUN_SYMPTOM_NO_LEADER:
        return (struct sim_range){r->outages[i].begin, r->outages[i].end};
    case RUN_SYMPTOM_NO_WRITES:
        return (struct sim_range){r->write_outages[i].begin, r->write_outages[i].end};
    case RUN_SYMPTOM_VIOLATION: {
        sim_ns at = r->violations[i].promised ? r->violations[i].at : TIME_NONE;
        return (struct sim_range){at, at};
    }
    case RUN_SYMPTOM_SPLIT_BRAIN:
        return r->overlaps[i].is_split_brain
                   ? (struct sim_range){r->overlaps[i].begin, r->overlaps[i].end}
                   : (struct sim_range){TIME_NONE, TIME_NONE};
    case RUN_SYMPTOM_STALE_WRITES:
        return split_brain_is_stale_write(r, &r->stale_writes[i])
                   ? (struct sim_range){r->stale_writes[i].begin, r->stale_writes[i].end}
                   : (struct sim_range){TIME_NONE, TIME_NONE};
    case RUN_SYMPTOM_LOST_WRITES:
        return (struct sim_range){r->write_losses[i].at,
                                  r->write_losses[i].at + r->write_losses[i].span};
    }
    sim_unreachable();
}

/* Some systems start with a leader. Their startup has length 0, and is no symptom. Nor is the first
 * warm-up, which a later outage can cut short. */
static bool is_only_start(const struct run_result *r, const struct run_symptom *s,
                          struct sim_range first)
{
    if (first.max == 0)
        return s->kind != RUN_SYMPTOM_VIOLATION;
    return s->kind == RUN_SYMPTOM_NO_LEADER && s->begin > 0
           && work_period_at(r, NODE_NONE, WORK_WARM_UP, s->begin) != NULL;
}

static bool shows(const struct run_result *r, const struct run_symptom *s)
{
    /* If the leader was not lost, another first candidate may begin the same election later. */
    const bool may_move = (s->kind == RUN_SYMPTOM_ELECTION && s->begin == s->caused_by)
                          || s->kind >= RUN_SYMPTOM_VIOLATION;
    const sim_ns last = may_move ? s->end : s->caused_by;
    for (uint32_t i = 0; i < count_of(r, s->kind); i++) {
        struct sim_range t = time_of(r, s, i);
        if (i == 0 && is_only_start(r, s, t))
            continue;
        if (t.min <= last && (t.max > s->begin || t.min == s->begin))
            return true;
    }
    return false;
}

static sim_ns overlap(const struct run_result *r, const struct run_symptom *s)
{
    sim_ns sum = 0;
    for (uint32_t i = 0; i < count_of(r, s->kind); i++) {
        struct sim_range t = time_of(r, s, i);
        sim_ns from = t.min > s->begin ? t.min : s->begin, to = t.max < s->end ? t.max : s->end;
        sum += to > from ? to - from : 0;
    }
    return sum;
}

/* Whether a healthy leader was lost. That is no part of the start, however early it comes. */
static bool is_timeout(const struct run_result *r, const struct run_symptom *of, uint32_t i)
{
    if (of->kind == RUN_SYMPTOM_ELECTION)
        return r->elections[i].trigger == TRIGGER_TIMEOUT;
    return of->kind == RUN_SYMPTOM_NO_LEADER
           && (r->outages[i].cause == OUTAGE_TIMEOUT || r->outages[i].cause == OUTAGE_LEASE);
}

/* Whether a run has neither the symptom, nor another of its kind once the cluster has started. */
static bool is_symptom_free(const struct scenario *scenario, const struct run_result *r,
                            const struct run_symptom *s)
{
    sim_ns started = sim_add(r->outages[0].end, time_scale_reach(scenario));
    for (uint32_t i = 0; i < count_of(r, s->kind); i++)
        if (time_of(r, s, i).min > started || is_timeout(r, s, i))
            return false;
    return !shows(r, s);
}

/* ---- Suspects -------------------------------------------------------------------------------- */

/* For how long the fault had been over at this time; 0: it still lasted. */
static sim_ns age_of(const struct run_result *r, uint32_t fault, sim_ns at)
{
    sim_ns end = fault_end(r, fault);
    return end < at ? at - end : 0;
}

/* Whether a one-time fault was due by this time, but still waited for a leader. */
static bool waits_at(const struct run_record *record, uint32_t fault, sim_ns time)
{
    const struct fault_row *row = &record->result.faults[fault];
    if (row->spec >= record->scenario->fault_count || row->begin <= time)
        return false;
    const struct fault_spec *spec = &record->scenario->faults[row->spec];
    return !spec->recurring && spec->step == 0 && spec->at.min <= time && spec->at.max < row->begin;
}

struct suspects {
    uint32_t faults[SUSPECTS_MAX + 1], count;
    sim_ns ages[SUSPECTS_MAX + 1];
};

/* The other faults that began no later than `last`, ordered by how recently they were active. Ties
 * go to the later fault. One that still waited for a leader counts, too: without the fault that
 * removed the leader, it hits that leader instead. */
static struct suspects suspects_of(const struct run_record *record, const struct blame *b,
                                   sim_ns last)
{
    const struct run_result *r = &record->result;
    struct suspects s = {.count = 0};
    for (uint32_t fault = 0; fault < r->fault_count; fault++) {
        if (fault == b->fault || (r->faults[fault].begin > last && !waits_at(record, fault, last)))
            continue;
        sim_ns age = age_of(r, fault, b->symptom.begin);
        uint32_t at = s.count;
        for (; at > 0 && s.ages[at - 1] >= age; at--) {
            s.faults[at] = s.faults[at - 1];
            s.ages[at] = s.ages[at - 1];
        }
        s.faults[at] = fault;
        s.ages[at] = age;
        s.count += s.count < SUSPECTS_MAX;
    }
    return s;
}

/* ---- The search ------------------------------------------------------------------------------ */

static const struct run_result *without(struct counterfactuals *x, uint32_t fault, uint32_t second)
{
    return counterfactual_result(x, (struct omission){OMIT_ROWS, fault, second});
}

/* A rare election or outage disappears with any change, so one run proves little about a fault from
 * which the cluster had long recovered. */
static bool may_be_indirect(const struct run_record *record, const struct run_symptom *s,
                            uint32_t fault)
{
    return (s->kind == RUN_SYMPTOM_ELECTION || s->kind == RUN_SYMPTOM_NO_LEADER)
           && fault_is_past(record->scenario, &record->result, fault, s->begin);
}

static bool confirm(struct counterfactuals *x, struct blame *b, uint32_t fault)
{
    const struct run_result *r = without(x, fault, NO_FAULT);
    if (r == NULL || shows(r, &b->symptom))
        return false;
    b->outcome = may_be_indirect(x->record, &b->symptom, fault) ? BLAME_INDIRECT : BLAME_CONFIRMED;
    b->fault = fault;
    b->left = overlap(r, &b->symptom);
    return true;
}

bool blame_confirms(struct counterfactuals *x, struct run_symptom symptom, uint32_t fault)
{
    return confirm(x, &(struct blame){.symptom = symptom}, fault);
}

static bool confirm_pair(struct counterfactuals *x, struct blame *b, uint32_t fault,
                         uint32_t second)
{
    const struct run_result *r = without(x, fault, second);
    if (r == NULL || shows(r, &b->symptom))
        return false;
    b->outcome = BLAME_EITHER;
    b->fault = fault;
    b->second = second;
    return true;
}

/* Whether a fault that began at this time can be the cause in place of the traced one. If the
 * symptom began with the traced fault, an earlier one has only decided whom that hit. */
static bool may_replace(const struct run_result *r, const struct blame *b, sim_ns begin)
{
    const bool began_with_traced = r->faults[b->fault].begin == b->symptom.begin;
    if (!began_with_traced)
        return begin <= b->symptom.caused_by;
    /* A lost leader can return until the first candidacy, unless another fault prevents that. */
    const sim_ns last
        = b->symptom.kind == RUN_SYMPTOM_ELECTION ? b->symptom.caused_by : b->symptom.begin;
    return b->symptom.begin <= begin && begin <= last;
}

/* The symptom remains without the traced fault, so look for another sufficient cause. */
static void find_other_cause(struct counterfactuals *x, struct blame *b)
{
    const struct run_result *r = &x->record->result;
    const struct suspects s = suspects_of(x->record, b, b->symptom.end);
    for (uint32_t i = 0; i < s.count && s.ages[i] <= time_scale_reach(x->record->scenario); i++) {
        if (may_replace(r, b, r->faults[s.faults[i]].begin) && confirm(x, b, s.faults[i]))
            return;
        if (confirm_pair(x, b, b->fault, s.faults[i]))
            return;
    }
}

static void find_untraced(struct counterfactuals *x, struct blame *b)
{
    const struct suspects s = suspects_of(x->record, b, b->symptom.caused_by);
    b->outcome = BLAME_SEVERAL;
    for (uint32_t i = 0; i < s.count; i++) {
        if (without(x, s.faults[i], NO_FAULT) == NULL || confirm(x, b, s.faults[i]))
            return;
        if (i == 1 && confirm_pair(x, b, s.faults[1], s.faults[0]))
            return;
    }
}

struct blame blame_find(struct counterfactuals *x, struct run_symptom symptom, uint32_t traced)
{
    const struct run_result *r = &x->record->result;
    struct blame b = {.symptom = symptom, .fault = traced, .second = NO_FAULT};
    if (traced == NO_FAULT && (r->fault_count == 0 || r->faults[0].begin > symptom.caused_by))
        return b;
    b.outcome = BLAME_UNTESTED;
    if (traced != NO_FAULT) {
        if (without(x, traced, NO_FAULT) == NULL || confirm(x, &b, traced))
            return b;
        b.outcome = BLAME_UNCONFIRMED;
        if (r->faults[traced].begin > symptom.caused_by) { /* it came too late to be the cause */
            b.fault = traced = NO_FAULT;
            b.outcome = BLAME_UNTESTED;
        }
    }
    const struct run_result *control
        = counterfactual_result(x, (struct omission){.kind = OMIT_ALL});
    if (control == NULL)
        return b;
    if (!is_symptom_free(x->record->scenario, control, &symptom))
        b.outcome = traced == NO_FAULT ? BLAME_USUAL : BLAME_UNCONFIRMED;
    else if (traced == NO_FAULT)
        find_untraced(x, &b);
    else
        find_other_cause(x, &b);
    return b;
}

struct blame blame_election(struct counterfactuals *x, const struct election_row *row,
                            enum root_cause *cause, uint32_t *fault)
{
    const struct run_symptom symptom = symptom_of_election(row);
    /* Random loss disappears with any change, so a counterfactual run would mislead. */
    bool by_random_loss = *cause == ROOT_LOSS;
    if (*fault == NO_FAULT && (by_random_loss || row->trigger == TRIGGER_STARTUP))
        return (struct blame){.symptom = symptom, .fault = NO_FAULT, .second = NO_FAULT};
    struct blame b = blame_find(x, symptom, *fault);
    /* A wipe also counts as a crash, but its node may have been down already. */
    const bool only_started
        = *cause == ROOT_RESTART && fault_does(&x->record->result, b.fault, FAULT_STARTS);
    const bool is_certain = *cause == ROOT_TAKEOVER || *cause == ROOT_WATCHDOG || only_started;
    if (b.fault != *fault && b.fault != NO_FAULT && !is_certain && b.outcome != BLAME_INDIRECT)
        *cause = cause_of_fault(&x->record->result, b.fault);
    else if (b.outcome == BLAME_SEVERAL && (*cause == ROOT_TIMEOUT || *cause == ROOT_STARTUP))
        *cause = ROOT_FAULT;
    *fault = b.fault;
    return b;
}

bool explain_and_test(const struct run_record *record, const struct election_row *row,
                      struct history *h, struct explanation *e, struct blame *blame,
                      struct failure *failure)
{
    struct counterfactuals x = {.record = record};
    if (!explain_again(record, row, h, e, failure))
        return false;
    *blame = blame_election(&x, row, &e->cause, &e->fault);
    return counterfactuals_close(&x, failure);
}

/* Whether the blamed fault meets the same leadership at the same time in the other run. */
static bool meets_same_leader(const struct run_record *record, const struct run_result *other,
                              const struct blame *b)
{
    const struct run_result *r = &record->result;
    const struct fault_row *same
        = b->fault == NO_FAULT ? NULL : counterfactual_counterpart(record, b->fault, other);
    if (same == NULL || same->begin != r->faults[b->fault].begin)
        return false;
    for (uint32_t i = 0; i < r->leadership_count && i < other->leadership_count; i++) {
        const struct leadership_row *own = &r->leaderships[i], *there = &other->leaderships[i];
        if (own->begin <= b->symptom.begin && own->end >= b->symptom.end)
            return own->node == there->node && own->begin == there->begin;
    }
    return false;
}

void blame_length(struct counterfactuals *x, struct blame *b)
{
    if (b->outcome == BLAME_EITHER)
        return;
    const struct suspects s = suspects_of(x->record, b, b->symptom.end - 1);
    const sim_ns length = b->symptom.end - b->symptom.begin;
    /* A past fault changes who wins, and which warm-ups are drawn. That is random variation. */
    const struct sim_range time = {b->symptom.begin, b->symptom.end};
    const bool is_mostly_work = work_delay_in(&x->record->result, time) > length / 2;
    const sim_ns timeout = time_scale_timeout(x->record->scenario);
    for (uint32_t i = 0; i < s.count; i++) {
        if (is_mostly_work && s.ages[i] > 0)
            continue;
        const struct run_result *r = without(x, s.faults[i], NO_FAULT);
        sim_ns share = r == NULL ? 0 : length - overlap(r, &b->symptom);
        /* A past fault that removes the whole outage may only have changed which node led. */
        const bool counts = s.ages[i] == 0
                            || (r != NULL && b->symptom.kind == RUN_SYMPTOM_NO_WRITES
                                && meets_same_leader(x->record, r, b));
        if (share == length && (!counts || b->fault == NO_FAULT))
            continue;
        bool ended_it = x->record->result.faults[s.faults[i]].end == b->symptom.end;
        /* Random timeouts alone make outages differ by up to one timeout. */
        bool much = share >= length / 3
                    && (share == length || (ended_it && b->symptom.end < x->record->result.ended_at)
                        || share > (s.ages[i] > 0 ? timeout : timeout / 2));
        if (much && share > b->share + (b->second == NO_FAULT ? 0 : timeout)) {
            b->second = s.faults[i];
            b->share = share;
        }
    }
}

/* Only the time until the first leader counts, and no later outage in the same period. */
static sim_ns start_within(const struct run_result *r, const struct run_symptom *start)
{
    return r->outages[0].end < start->end ? r->outages[0].end : start->end;
}

struct blame blame_start(struct counterfactuals *x, struct run_symptom symptom)
{
    struct blame b = {.symptom = symptom, .fault = NO_FAULT, .second = NO_FAULT};
    const struct suspects s = suspects_of(x->record, &b, symptom.end - 1);
    const struct run_result *control
        = s.count == 0 ? NULL : counterfactual_result(x, (struct omission){.kind = OMIT_ALL});
    if (control == NULL || start_within(control, &symptom) > symptom.end / 2) {
        b.outcome = s.count > 0 && control == NULL ? BLAME_UNTESTED : BLAME_NO_FAULTS;
        return b;
    }
    b.outcome = BLAME_SEVERAL;
    for (uint32_t i = 0; i < s.count; i++) {
        const struct run_result *r = without(x, s.faults[i], NO_FAULT);
        const sim_ns left = r == NULL ? symptom.end : start_within(r, &symptom);
        if (left > symptom.end / 2)
            continue;
        if (b.fault == NO_FAULT) {
            b.outcome = BLAME_CONFIRMED;
            b.fault = s.faults[i];
            b.left = left;
        } else if (symptom.end - left > b.share) {
            b.second = s.faults[i];
            b.share = symptom.end - left;
        }
    }
    return b;
}

/* ---- Output ---------------------------------------------------------------------------------- */

/* What is left of the symptom without the fault, as the end of a sentence. */
static void print_remainder(FILE *out, const struct blame *b, const char *noun)
{
    const struct phrase left = phrase_time(b->left);
    if (b->left > 0 && b->symptom.begin == 0 && b->symptom.kind == RUN_SYMPTOM_NO_LEADER)
        fprintf(out, "the start takes %s.", left.text);
    else if (b->left > 0)
        fprintf(out, "the %s begins later, and only %s of this period remain.", noun, left.text);
    else
        fprintf(out, "this %s does not happen.", noun);
}

static void print_outcome(FILE *out, const struct run_record *record, const struct blame *b)
{
    static const struct {
        const char *one, *many;
    } nouns[] = {[RUN_SYMPTOM_ELECTION] = {"election", "elections"},
                 [RUN_SYMPTOM_NO_LEADER] = {"outage", "outages"},
                 [RUN_SYMPTOM_NO_WRITES] = {"outage", "outages"},
                 [RUN_SYMPTOM_VIOLATION] = {"violation", "violations"},
                 [RUN_SYMPTOM_SPLIT_BRAIN] = {"split brain", "split brain"},
                 [RUN_SYMPTOM_STALE_WRITES] = {"stale write", "stale writes"},
                 [RUN_SYMPTOM_LOST_WRITES] = {"loss", "such losses"}};
    const char *noun = nouns[b->symptom.kind].one;
    switch (b->outcome) {
    case BLAME_NO_FAULTS:
        return;
    case BLAME_CONFIRMED:
        fprintf(out, "%s: without %s, ", counterfactual_verdict(record->scenario),
                fault_occurrence_name(record, b->fault).text);
        print_remainder(out, b, noun);
        return;
    case BLAME_INDIRECT:
        fputs("Without a past fault", out);
        fault_print_aside(out, record, b->fault, NO_FAULT);
        fputs(", ", out);
        print_remainder(out, b, noun);
        fprintf(out, " That fault ended %s earlier, ",
                phrase_time(age_of(&record->result, b->fault, b->symptom.begin)).text);
        wording_put(out, &record->scenario->wording,
                    "so the effect may be indirect: another leader, or other random timing.");
        return;
    case BLAME_EITHER:
        fault_print(out, record, b->second);
        fprintf(out, ". With it, the %s happens even without %s; without both, it does not.", noun,
                fault_occurrence_name(record, b->fault).text);
        return;
    case BLAME_UNCONFIRMED:
        fprintf(
            out,
            "A counterfactual run does not confirm the cause: without %s, the %s still happens.",
            fault_occurrence_name(record, b->fault).text, noun);
        return;
    case BLAME_SEVERAL:
        fprintf(out,
                "Without faults, this %s does not happen, but counterfactual runs found no single "
                "fault that causes it.",
                noun);
        return;
    case BLAME_USUAL:
        fprintf(out,
                "The run has %s without its faults, too, so counterfactual runs cannot tell "
                "whether a fault contributed.",
                nouns[b->symptom.kind].many);
        return;
    case BLAME_UNTESTED:
        fputs("The cause is not confirmed: the counterfactual run did not finish.", out);
        return;
    }
    sim_unreachable();
}

static void print_share(FILE *out, const struct run_record *record, const struct blame *b,
                        uint32_t known)
{
    const sim_ns length = b->symptom.end - b->symptom.begin;
    if (b->share == length)
        fputs(" The outage also needed a second fault, and does not happen without it (", out);
    else if (b->symptom.end == record->result.ended_at) /* such an outage has no length */
        fprintf(out, " A %sfault prolonged the outage (", b->fault == NO_FAULT ? "" : "second ");
    else
        fprintf(out, " A %sfault added %s, or %.0f %% of the outage (",
                b->fault == NO_FAULT ? "" : "second ", phrase_time(b->share).text,
                100.0 * (double) b->share / (double) length);
    if (b->second == known)
        fputs(fault_occurrence_name(record, known).text, out);
    else
        fault_print(out, record, b->second);
    fputs(").", out);
    if (b->share < length)
        fprintf(out, " Without it, %s remain.", phrase_time(length - b->share).text);
    if (age_of(&record->result, b->second, b->symptom.begin) > 0
        && fault_kinds[record->result.faults[b->second].kind]->duration != FAULT_INSTANT)
        fputs(" That fault had ended before the outage began.", out);
    if (!b->stuck && b->share < length && record->result.faults[b->second].begin < b->symptom.begin
        && b->share < time_scale_reach(record->scenario))
        fputs(" A fault also changes later random timeouts, so this share can be random variation.",
              out);
}

void blame_print(FILE *out, const char *before, const struct run_record *record,
                 const struct blame *b, uint32_t known)
{
    const bool is_mostly_known
        = b->second == known && b->share > (b->symptom.end - b->symptom.begin) / 2;
    const bool is_known = b->outcome == BLAME_CONFIRMED && (b->fault == known || is_mostly_known);
    if (b->outcome != BLAME_NO_FAULTS && !is_known) {
        fputs(before, out);
        print_outcome(out, record, b);
    }
    if (b->share > 0) {
        print_share(out, record, b, known);
    } else if (b->outcome == BLAME_CONFIRMED && b->second != NO_FAULT) {
        fputs(" It also needs a second fault (", out);
        fault_print(out, record, b->second);
        fputs(").", out);
    }
}

void blame_print_aside(FILE *out, const struct run_record *record, const struct blame *b,
                       uint32_t known)
{
    if (b->outcome != BLAME_INDIRECT)
        fault_print_aside(out, record, b->fault, known);
}

void blame_print_cause(FILE *out, const struct run_record *record, const struct blame *b)
{
    if (b->outcome == BLAME_CONFIRMED) {
        fault_print_itself(out, record, b->fault);
        fault_print_aside(out, record, b->fault, b->fault);
        fputs("\nWithout it, this does not happen.\n", out);
    } else if (b->outcome != BLAME_NO_FAULTS) {
        print_outcome(out, record, b);
        fputc('\n', out);
    }
}

void fault_json(struct json *j, const char *key, uint32_t fault)
{
    json_real(j, key, fault != NO_FAULT, (double) fault + 1);
}

void blame_json(struct json *j, const struct blame *b)
{
    static const char *const names[]
        = {[BLAME_NO_FAULTS] = NULL,      [BLAME_CONFIRMED] = "confirmed",
           [BLAME_EITHER] = "either",     [BLAME_UNCONFIRMED] = "unconfirmed",
           [BLAME_SEVERAL] = "several",   [BLAME_USUAL] = "usual",
           [BLAME_UNTESTED] = "untested", [BLAME_INDIRECT] = "indirect"};
    json_text(j, "experiment", names[b->outcome]);
    fault_json(j, "second_fault", b->second);
}
