#include "analysis/explain/election/headline.h"

#include "analysis/base/phrase.h"
#include "analysis/explain/election/chain.h"
#include "analysis/explain/election/skew.h"
#include "analysis/explain/election/wait_words.h"
#include "analysis/explain/lock/words.h"
#include "analysis/problems/problems.h"
#include "analysis/record/leaderships.h"
#include "analysis/record/phrase_node.h"
#include "analysis/record/work.h"
#include "analysis/runner/summary/fault_words.h"
#include "analysis/runner/summary/own_words.h"
#include "scenarios/language/text/wording.h"
#include "sim/cluster/needs.h"

/* What a fault does to processes. The words follow a subject. */
static const struct process_effect {
    enum root_cause cause;
    enum fault_effect effect;
    const char *one, *several;
} process_effects[] = {
    {ROOT_CRASH, FAULT_CRASHES, "crashed", "crashed"},
    {ROOT_STOP, FAULT_SHUTS_DOWN, "was shut down", "were shut down"},
    {ROOT_PAUSE, FAULT_PAUSES, "was paused", "were paused"},
    {ROOT_DISK, FAULT_STALLS, "waited for a stalled disk", "waited for stalled disks"},
};

/* ---- The cause ------------------------------------------------------------------------------- */

static uint32_t hit_count(const struct run_result *result, uint32_t fault, node_id first,
                          node_id end)
{
    uint32_t count = 0;
    for (node_id id = first; id < end; id++)
        count += fault_hits(result, fault, id);
    return count;
}

/* Names the fault's targets by their role, and sets *several. NULL: the role is unclear. */
static const char *subject_of(const struct run_record *record, uint32_t fault, sim_ns lost_at,
                              bool *several)
{
    const struct scenario *s = record->scenario;
    const struct run_result *result = &record->result;
    const uint32_t members = hit_count(result, fault, 0, s->nodes);
    const uint32_t services = hit_count(result, fault, s->nodes, s->nodes + s->services);
    *several = false;
    if (fault_hit_leader(record, fault))
        return "the leader";
    if (needs_of(s).what == NEEDS_STORE && members == 0 && services > 0) {
        *several = services > 1 && services < s->services;
        return services == s->services ? "the store"
               : *several              ? "servers of the store"
                                       : "a server of the store";
    }
    *several = members + services > 1;
    if (lost_at != result->faults[fault].begin)
        return NULL;
    return *several ? "nodes that the leader needs" : "a node that the leader needs";
}

/* The only target of a partition, or NODE_NONE. */
static node_id isolated_by(const struct run_result *result, uint32_t fault)
{
    if (!fault_does(result, fault, FAULT_CUTS))
        return NODE_NONE;
    const struct fault_row *f = &result->faults[fault];
    return f->target_count == 1 ? result->fault_targets[f->target_begin] : NODE_NONE;
}

bool headline_one_way(FILE *out, const struct run_record *record, uint32_t fault)
{
    const node_id node = isolated_by(&record->result, fault);
    const enum fault_direction direction
        = node == NODE_NONE ? DIRECTION_BOTH
                            : fault_direction_of(record, &record->result.faults[fault]);
    if (direction == DIRECTION_BOTH)
        return false;
    if (fault_hit_leader(record, fault))
        wording_put(out, &record->scenario->wording, "the leader ");
    fprintf(out, "%s could %s", phrase_node(record->scenario, node).text,
            direction == DIRECTION_IN ? "send but not receive" : "receive but not send");
    return true;
}

/* How the fault isolated the leader when it began at `lost_at`; the nodes that the leader needs
 * follow. NULL: it did not. */
static const char *isolation_words(const struct run_result *result, enum root_cause cause,
                                   uint32_t fault, sim_ns lost_at)
{
    if (fault == NO_FAULT || result->faults[fault].begin != lost_at
        || cause != cause_of_isolation(result, fault))
        return NULL;
    if (cause == ROOT_PARTITION)
        return "a partition separated the leader from ";
    if (cause == ROOT_LOSS)
        return "total packet loss separated the leader from ";
    if (cause != ROOT_DELAY)
        return NULL;
    return fault_does(result, fault, FAULT_HOLDS)
               ? "held messages separated the leader from "
               : "latency above the timeout separated the leader from ";
}

/* A fault whose only target did not lead. False: it is no such crash. */
static bool put_earlier_crash(FILE *out, const struct run_record *record, uint32_t fault)
{
    const struct run_result *result = &record->result;
    if (!fault_does(result, fault, FAULT_CRASHES) || result->faults[fault].target_count != 1)
        return false;
    const node_id node = result->fault_targets[result->faults[fault].target_begin];
    fprintf(out, "%s %s", phrase_node(record->scenario, node).text,
            fault_does(result, fault, FAULT_ERASES) ? "started without its data" : "had crashed");
    return true;
}

/* False: the cause is no watchdog, hang or busy node, or the run does not show the node. */
static bool put_work(FILE *out, const struct run_record *record, enum root_cause cause,
                     uint32_t fault, sim_ns lost_at)
{
    const struct run_result *r = &record->result;
    const struct scenario *s = record->scenario;
    const struct watchdog_row *kill = work_kill_at(r, NODE_NONE, lost_at);
    const struct work_row *hang = work_period_at(r, NODE_NONE, WORK_HANG, lost_at);
    const bool is_busy = cause == ROOT_DELAY && fault_does(r, fault, FAULT_DEFERS);
    if (cause == ROOT_WATCHDOG && kill != NULL)
        fprintf(out, "the watchdog killed %s%s", phrase_node(s, kill->node).text,
                work_kill_reason(kill));
    else if (cause == ROOT_HANG && hang != NULL)
        fprintf(out,
                hang->end > lost_at ? "%s kept its role, but its work hung" : "the work of %s hung",
                phrase_node(s, hang->node).text);
    else if (is_busy && r->faults[fault].target_count == 1)
        fprintf(out, "messages waited at %s, which was busy",
                phrase_node(s, r->fault_targets[r->faults[fault].target_begin]).text);
    else if (is_busy)
        fputs("messages waited at busy nodes", out);
    else
        return false;
    return true;
}

void headline_cause(FILE *out, const struct run_record *record, enum root_cause cause,
                    uint32_t fault, sim_ns lost_at, const char *otherwise)
{
    const struct run_result *result = &record->result;
    const struct wording *wording = &record->scenario->wording;
    const enum leader_need need = needs_of(record->scenario).what;
    const char *partition = isolation_words(result, cause, fault, lost_at);
    for (size_t i = 0; i < sizeof process_effects / sizeof *process_effects; i++) {
        bool several = false;
        const char *subject = cause == process_effects[i].cause
                                      && fault_does(result, fault, process_effects[i].effect)
                                  ? subject_of(record, fault, lost_at, &several)
                                  : NULL;
        if (subject == NULL)
            continue;
        wording_put(out, wording, subject);
        fprintf(out, " %s", several ? process_effects[i].several : process_effects[i].one);
        return;
    }
    if (put_work(out, record, cause, fault, lost_at))
        return;
    if (cause == ROOT_CRASH && put_earlier_crash(out, record, fault))
        return;
    if (cause == ROOT_PARTITION && headline_one_way(out, record, fault))
        return;
    if (cause == ROOT_TRANSFER && fault_does(result, fault, FAULT_SHUTS_DOWN)
        && fault_hit_leader(record, fault)) {
        wording_put(out, wording, "the leader was shut down, and transferred its leadership");
    } else if (partition != NULL) {
        wording_put(out, wording, partition);
        wording_put(out, wording, need == NEEDS_NOBODY ? "other nodes" : leader_need_texts[need]);
    } else if (cause == ROOT_PARTITION && isolated_by(result, fault) != NODE_NONE) {
        fprintf(out, "%s was isolated",
                phrase_node(record->scenario, isolated_by(result, fault)).text);
    } else {
        wording_put(out, wording, otherwise);
    }
}

/* ---- The settings ---------------------------------------------------------------------------- */

/* The node whose options decide how long the candidate waits for a silent leader. */
static node_id owner_of_silence(const struct run_record *record, const struct explanation *e)
{
    const struct scenario *s = record->scenario;
    return wait_owner(s, own_words(s)->silence, e->candidate,
                      holder_before(&record->result, e->timer->at));
}

/* Whether the candidate waited for a silent leader for about as long as `silence` says. */
static bool waited_for_silence(const struct run_record *record, const struct explanation *e)
{
    const struct scenario *s = record->scenario;
    const unsigned of_silence = 1u << ROOT_CRASH | 1u << ROOT_PAUSE | 1u << ROOT_PARTITION
                                | 1u << ROOT_LOSS | 1u << ROOT_DELAY | 1u << ROOT_TIMEOUT
                                | 1u << ROOT_DISK | 1u << ROOT_WATCHDOG;
    const char *text = own_words(s)->silence;
    if (text == NULL || e->timer == NULL || e->armed == NULL || e->leader == NODE_NONE
        || e->leader == e->candidate || !own_words_of_timer(s, e->timer->detail).detects)
        return false;
    const sim_ns timeout = own_words_time(s, owner_of_silence(record, e), text);
    const sim_ns lost = e->election->lost;
    if (timeout == 0)
        return false;
    /* The first tick can come at once. A store counts from the last renewal before the loss. */
    return s->services == 0 ? e->armed->kind == RECORD_DELIVERED
                                  && e->timer->at - e->armed->at >= timeout - timeout / 5
                            : (of_silence >> e->cause & 1) != 0
                                  && (lost == TIME_NONE || e->timer->at - lost >= timeout / 3);
}

/* The node measured its wait with its own clock, so the real wait can differ from the setting. */
static void put_drift(FILE *out, const char *before, const struct history *h,
                      const struct run_record *record, const struct explanation *e)
{
    const struct record *timer = e->timer;
    const struct record *drift
        = history_last_change(h, timer->node, INTEREST(CLOCK_DRIFTED), timer->at);
    if (drift == NULL || fault_of(drift) == NO_FAULT)
        return;
    const bool was_corrected = drift->value == 0 && drift->at <= e->armed->at;
    if (was_corrected)
        return;
    fputs(before, out);
    own_words_put(out, record->scenario, timer->node,
                  "{node} measured that time with a clock whose rate had changed (");
    fault_print(out, record, fault_of(drift));
    fputs(").", out);
}

/* A node that stepped down before the election can have won another one since. */
static void put_other_leader(FILE *out, const struct run_record *record,
                             const struct election_row *row, node_id node, sim_ns at)
{
    const struct run_result *r = &record->result;
    const char *text = "{node} stayed leader, too.";
    for (uint32_t i = 0; i < r->leadership_count && r->leaderships[i].begin <= at; i++)
        if (r->leaderships[i].node == node && r->leaderships[i].begin >= row->started)
            text = "Meanwhile, {node} had become leader, too.";
    if (work_period_at(r, node, WORK_WIND_DOWN, at) != NULL)
        text = "{node} had given up its role, but still worked (`workload.wind_down`).";
    own_words_put(out, record->scenario, node, text);
}

void headline_split_brain(FILE *out, const char *before, const struct run_record *record,
                          const struct election_row *row)
{
    const struct work_row *warm_up
        = work_period_at(&record->result, row->winner, WORK_WARM_UP, row->decided);
    bool is_split = false;
    const sim_ns works_at = warm_up != NULL ? warm_up->end : row->decided;
    for (uint32_t i = 0; i < record->result.overlap_count && row->outcome == ELECTION_WON; i++) {
        const struct overlap_row *o = &record->result.overlaps[i];
        if (o->begin != works_at || !o->is_split_brain)
            continue;
        is_split = true;
        fputs(before, out);
        put_other_leader(out, record, row, o->older == row->winner ? o->newer : o->older, o->begin);
        fprintf(out, " This split brain lasted until %s.",
                o->open ? "the run ended" : phrase_instant(o->end).text);
    }
    const struct work_row *stale
        = work_period_at(&record->result, NODE_NONE, WORK_WIND_DOWN, works_at);
    if (!is_split && row->outcome == ELECTION_WON && stale != NULL && stale->node != row->winner)
        fprintf(out, "%s%s had given up its role, but worked until %s (`workload.wind_down`).",
                before, phrase_node(record->scenario, stale->node).text,
                phrase_instant(stale->end).text);
}

void headline_return(FILE *out, const char *before, const struct run_record *record,
                     const struct explanation *e)
{
    const struct run_result *result = &record->result;
    const struct record *end = e->deposed != NULL ? e->deposed : e->deposal;
    const bool was_deposed = end != NULL && end->detail == STEP_DOWN_HIGHER_TERM;
    if (!was_deposed || isolated_by(result, e->fault) != e->candidate
        || !own_words_have_terms(record->scenario) || e->first_candidacy->kind != RECORD_CAMPAIGNED)
        return;
    const struct fault_row *f = &result->faults[e->fault];
    const bool was_isolated = f->begin <= e->first_candidacy->at && e->first_candidacy->at < f->end;
    if (!was_isolated || end->at < f->end)
        return;
    fputs(before, out);
    own_words_put(out, record->scenario, e->candidate,
                  "{node} raised its term while it was isolated, and deposed the leader when it "
                  "returned.");
}

bool headline_needs_step_down(const struct run_record *record, const struct explanation *e)
{
    /* A follower that misses the leader's messages times out whether or not the leader gives up. */
    const bool missed_messages = e->outcomes.sent > e->outcomes.arrived + e->outcomes.recent;
    const bool timed_out_anyway
        = record->scenario->services == 0 && waited_for_silence(record, e) && missed_messages;
    return e->gave_up != NULL && !timed_out_anyway;
}

void headline_step_down(FILE *out, const struct history *h, const struct run_record *record,
                        const struct record *gave_up)
{
    own_words_put(out, record->scenario, gave_up->node, "{node} stepped down");
    step_down_print(out, h, record, gave_up);
    fputc('.', out);
}

static void put_priority(FILE *out, const char *before, const struct scenario *s,
                         const struct explanation *e)
{
    const node_id winner = e->election->winner, old = e->election->previous_leader;
    if (e->cause == ROOT_TAKEOVER && winner != NODE_NONE && old != NODE_NONE
        && s->priorities[winner] > s->priorities[old])
        fprintf(out, "%s%s has a higher priority than %s.", before, phrase_node(s, winner).text,
                phrase_node(s, old).text);
}

void headline_settings(FILE *out, const char *before, const struct history *h,
                       const struct run_record *record, const struct explanation *e)
{
    const struct scenario *s = record->scenario;
    const bool waited = waited_for_silence(record, e);
    const struct timed_incident *end = lock_end_before(h, &record->result, e->election);
    const bool ends_first = end != NULL && e->gave_up != NULL && end->at < e->gave_up->at;
    put_priority(out, before, s, e);
    if (ends_first)
        lock_end_print(out, before, h, s, end);
    if (headline_needs_step_down(record, e)) {
        fputs(before, out);
        headline_step_down(out, h, record, e->gave_up);
    }
    if (end != NULL && !ends_first)
        lock_end_print(out, before, h, s, end);
    const uint32_t wipe = fault_that_wiped_store(s, &record->result, e->election);
    if (wipe != NO_FAULT && (waited || wipe == e->fault)) {
        const bool is_total
            = hit_count(&record->result, wipe, s->nodes, s->nodes + s->services) == s->services;
        fputs(before, out);
        wording_put(out, &s->wording,
                    is_total ? "The store had lost its data, including the record of the leader."
                             : "A majority of the store's servers had lost their data.");
    } else if (e->skew.ahead != 0) {
        fputs(before, out);
        skew_print(out, record, &e->skew);
    } else if (waited) {
        fputs(before, out);
        wait_put(out, s, owner_of_silence(record, e), own_words(s)->silence);
        put_drift(out, before, h, record, e);
    }
}
