#include "analysis/explain/outage/explain.h"

#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/explain/contributors/text.h"
#include "analysis/explain/election/explain.h"
#include "analysis/explain/election/headline.h"
#include "analysis/explain/history/replay.h"
#include "analysis/explain/history/start.h"
#include "analysis/explain/lock/words.h"
#include "analysis/explain/outage/fenced.h"
#include "analysis/explain/outage/obstacles.h"
#include "analysis/explain/outage/quorum_loss.h"
#include "analysis/explain/outage/refusals.h"
#include "analysis/explain/outage/work_words.h"
#include "analysis/problems/server_notes.h"
#include "analysis/problems/words.h"
#include "analysis/record/leaderships.h"
#include "analysis/record/phrase_node.h"
#include "analysis/record/time_scale.h"
#include "analysis/record/work.h"
#include "analysis/runner/summary/own_words.h"
#include "scenarios/language/text/wording.h"
#include "sim/cluster/times.h"

#define SYNCS_PER_TIMEOUT 20 /* disks that do no more are slow */

#define LATE_MESSAGES "messages arrived late"

struct search {
    const struct run_record *record;
    struct history history;
    struct counterfactuals runs;
    const struct outage *outage;         /* the one to explain */
    const struct election_row *election; /* during it, or NULL */
    bool by_random_loss;                 /* the election has no fault; see blame_election() */
    uint32_t known;                      /* see blame_print() */
    struct outage_explained *into;
    struct failure *failure;
    FILE *out; /* of the summary */
};

/* Writes a text that is about leaders, followers or terms. */
static void put_words(struct search *s, const char *text)
{
    wording_put(s->out, &s->record->scenario->wording, text);
}

/* Repeats the run and keeps its records from a while before `from` until `to`. */
static bool record_window(struct search *s, sim_ns from, sim_ns to)
{
    const struct sim_range window
        = {from > 10 * SECOND ? from - 10 * SECOND : 0, sim_add(to, 10 * SECOND)};
    return replay_history(s->record, window, &s->history, s->failure);
}

static void test_fault(struct search *s, uint32_t traced)
{
    struct blame *b = &s->into->blame;
    *b = (struct blame){
        .symptom = outage_symptom(s->record, s->outage), .fault = NO_FAULT, .second = NO_FAULT};
    if (s->outage->number > 0 && !s->by_random_loss)
        *b = blame_find(&s->runs, b->symptom, traced);
    blame_length(&s->runs, b);
    s->into->fault = b->fault;
}

/* Tests the traced fault. True: it remains the cause, which the caller writes. False: the
 * counterfactual runs blame another fault, and this function has written the cause. */
static bool begin_cause(struct search *s, uint32_t traced)
{
    const struct blame *b = &s->into->blame;
    test_fault(s, traced);
    fputs(" Cause: ", s->out);
    if (b->fault == traced || b->outcome == BLAME_INDIRECT || s->outage->number == 0)
        return true;
    enum root_cause cause = cause_of_fault(&s->record->result, b->fault);
    const char *words = b->fault == NO_FAULT      ? "unknown"
                        : cause == ROOT_LOSS      ? "the network lost messages"
                        : cause == ROOT_DELAY     ? LATE_MESSAGES
                        : cause == ROOT_PARTITION ? "the network was partitioned"
                                                  : NULL;
    if (words != NULL)
        put_words(s, words);
    else
        headline_cause(s->out, s->record, cause, b->fault, s->outage->begin,
                       root_cause_about(s->record->scenario, cause));
    return false;
}

static void end_cause(struct search *s)
{
    blame_print_aside(s->out, s->record, &s->into->blame, s->known);
    fputc('.', s->out);
}

/* Writes the cause for a leader that was lost at `lost_at`. */
static void put_exact_cause(struct search *s, enum root_cause cause, const char *words,
                            uint32_t traced, sim_ns lost_at)
{
    if (begin_cause(s, traced))
        headline_cause(s->out, s->record, cause, traced, lost_at, words);
    end_cause(s);
}

/* ---- Without a usable leader ----------------------------------------------------------------- */

static sim_ns time_without_work(const struct search *s, const struct outage *outage)
{
    return work_delay_in(&s->record->result, (struct sim_range){outage->begin, outage->end});
}

/* Writes the cause if a hang or the watchdog began the outage. Else false. */
static bool put_cause_of_work(struct search *s, const struct outage *outage)
{
    const struct run_result *r = &s->record->result;
    const struct watchdog_row *kill = work_kill_at(r, NODE_NONE, outage->begin);
    const struct work_row *hang = work_period_at(r, NODE_NONE, WORK_HANG, outage->begin);
    const uint32_t fault = kill == NULL ? NO_FAULT : fault_behind_kill(r, kill);
    /* Writes that failed before the kill are its cause, not its effect. */
    const bool failed_before = fault != NO_FAULT && s->outage->begin < outage->begin;
    const enum root_cause cause = failed_before ? cause_of_fault(r, fault) : ROOT_WATCHDOG;
    if (kill != NULL)
        put_exact_cause(s, cause, root_cause_abouts[cause], fault, kill->at);
    else if (hang != NULL && r->outages[outage->number].cause == OUTAGE_HANG)
        put_exact_cause(s, ROOT_HANG, root_cause_abouts[ROOT_HANG],
                        fault_on(r, hang->node, FAULT_HANGS, hang->begin), outage->begin);
    else
        return false;
    return true;
}

static bool explain_by_election(struct search *s, const struct outage *outage,
                                const struct election_row *row)
{
    struct explanation e;
    if (!explain_again(s->record, row, &s->history, &e, s->failure))
        return false;
    if (e.fault == NO_FAULT)
        (void) blame_election(&s->runs, row, &e.cause, &e.fault);
    s->election = row;
    s->by_random_loss = e.cause == ROOT_LOSS && e.fault == NO_FAULT;
    const bool is_known_delay = e.cause == ROOT_DELAY && e.fault != NO_FAULT && e.fault == s->known;
    /* A kill during the outage has caused only the election. */
    const enum root_cause cause = e.cause == ROOT_WATCHDOG && e.fault != NO_FAULT
                                      ? cause_of_fault(&s->record->result, e.fault)
                                      : e.cause;
    if (!put_cause_of_work(s, outage))
        put_exact_cause(
            s, cause, is_known_delay ? LATE_MESSAGES : root_cause_about(s->record->scenario, cause),
            e.fault, row->lost);
    headline_settings(s->out, " ", &s->history, s->record, &e);
    const bool began_with_step_down = e.gave_up != NULL && e.gave_up->at == outage->begin;
    if (began_with_step_down || headline_needs_step_down(s->record, &e)) {
        struct builder b;
        headline_step_down(builder_open(&b, &s->into->chain.arena), &s->history, s->record,
                           e.gave_up);
        s->into->step_down = builder_close(&b);
    }
    headline_return(s->out, " ", s->record, &e);
    headline_split_brain(s->out, " ", s->record, row);
    const sim_ns before = row->started - outage->begin;
    const bool is_late = before > (outage->end - outage->begin) / 2
                         && before > time_scale_timeout(s->record->scenario) / 2;
    if (is_late && !outage_has_win_before(row, outage))
        fprintf(s->out, " The election began only after %s.", phrase_time(before).text);
    chain_add_election(&s->into->chain, &s->history, s->record, &e);
    return true;
}

static void put_round_trip(struct search *s)
{
    const struct scenario *scenario = s->record->scenario;
    const sim_ns round_trip = sim_times(usual_latency(scenario), 2);
    if (scenario->algorithm->patience == NULL || round_trip <= time_scale_timeout(scenario))
        return;
    fprintf(s->out, " A round trip takes up to %s, but the timeout is at most %s.",
            phrase_time(round_trip).text, phrase_time(time_scale_timeout(scenario)).text);
}

static bool is_unmatched(const struct run_record *record)
{
    return record->server_notes != NULL && record->server_notes->of[SERVER_UNMATCHED].count > 0;
}

/* The original scenario sets the limit, so that a longer timeout does not excuse the same start. */
static int64_t failed_start_time(const void *original, const struct run_record *record)
{
    const struct outage_row *start = &record->result.outages[0];
    return start->open || start->end > time_scale_reach(original) ? start->end : 0;
}

/* Writes the cause of a start that failed without a fault. */
static bool put_contributors_of_start(struct search *s)
{
    if (is_unmatched(s->record)) {
        fputs(" Cause: unknown, because the pattern for a leader has never matched.", s->out);
        return true;
    }
    struct contributor_findings found;
    const struct scenario *scenario = s->record->scenario;
    /* If a sync is far shorter than the timeout, a faster start without it is likely to be luck. */
    const bool has_slow_disks = sim_times(scenario_disk_upper(scenario), SYNCS_PER_TIMEOUT)
                                >= time_scale_timeout(scenario);
    const struct contributor_question question
        = {failed_start_time, scenario, .keeps_faults = false,
           .evident = has_slow_disks ? CONTRIBUTOR_DISKS : CONTRIBUTOR_OTHER};
    if (!contributors_find(&s->into->chain.arena, s->record, question, &found, s->failure))
        return false;
    fputs(" Cause: ", s->out);
    contributors_print_names(s->out, scenario, &found);
    if (found.count == 0)
        fputs(" `conclave check` warns of settings that do not fit.", s->out);
    return true;
}

static bool explain_failed_start(struct search *s, const struct outage *outage)
{
    const struct run_result *result = &s->record->result;
    const struct blame b = blame_start(&s->runs, outage_symptom(s->record, outage));
    s->into->blame = b;
    s->into->fault = b.fault;
    const bool too_short = outage->open && outage->end < time_scale_reach(s->record->scenario)
                           && b.fault == NO_FAULT;
    if (too_short) {
        fputs(" The run may be too short for an election.", s->out);
    } else if (b.outcome == BLAME_NO_FAULTS) {
        if (!put_contributors_of_start(s))
            return false;
    } else if (b.fault == NO_FAULT) {
        fputs(" Cause: unknown.", s->out);
    }
    if (b.fault != NO_FAULT) {
        put_words(s, " Cause: a fault kept the cluster from getting its first leader");
        end_cause(s);
    } else {
        put_round_trip(s);
    }
    if (result->election_count == 0)
        fputs(" No node became a candidate.", s->out);
    s->election = outage_election(result, outage);
    if (s->election == NULL)
        return true;
    struct explanation e;
    if (!explain_again(s->record, s->election, &s->history, &e, s->failure))
        return false;
    chain_add_election(&s->into->chain, &s->history, s->record, &e);
    return chain_add_refusals(&s->into->chain, s->record, s->election, s->failure);
}

static bool has_round(const struct run_result *result, const struct outage *outage)
{
    for (uint32_t i = 0; i < result->round_count; i++)
        if (result->rounds[i].started >= outage->begin && result->rounds[i].started < outage->end)
            return true;
    return false;
}

static bool explain_leader(struct search *s, const struct outage *outage)
{
    static const char *const causes[] = {
        [OUTAGE_STARTUP] = "the cluster had just started",
        [OUTAGE_CRASH] = "the leader, or nodes that it needs, crashed",
        [OUTAGE_STOP] = "the leader, or nodes that it needs, were shut down",
        [OUTAGE_PAUSE] = "the leader, or nodes that it needs, were paused",
        [OUTAGE_PARTITION] = "a partition separated the leader from nodes that it needs",
        [OUTAGE_TIMEOUT] = "a healthy leader stepped down or was deposed",
        [OUTAGE_TRANSFER] = "the leader transferred its leadership",
        [OUTAGE_TAKEOVER] = "a better candidate deposed the leader",
        [OUTAGE_STORE] = "the shared store was unavailable",
        [OUTAGE_LEASE] = "a healthy leader did not renew its lease in time",
        [OUTAGE_UNHEALTHY] = "the health check of the leader failed",
        [OUTAGE_MEMBERS] = "the membership changed",
        [OUTAGE_HANG] = "the leader kept its role, but its work hung",
        [OUTAGE_WARM_UP] = "the new leader was still warming up",
        [OUTAGE_DISK_STALL] = "stalled disks blocked the first election",
    };
    const struct run_result *result = &s->record->result;
    const struct election_row *row = outage_election(result, outage);
    sim_assert(outage->number < result->outage_count);
    const sim_ns without_work = time_without_work(s, outage);
    const bool won_in_time
        = without_work > 0 && outage->end - without_work <= time_scale_reach(s->record->scenario);
    if (outage->number == 0 && outage_start_failed(s->record) && !won_in_time)
        return explain_failed_start(s, outage);
    if (row != NULL && !outage_is_resumption(s->record, row))
        return explain_by_election(s, outage, row);
    if (!record_window(s, outage->begin, outage->begin))
        return false;
    const uint32_t fault = outage_first_fault(&s->history, outage);
    const enum outage_cause cause = result->outages[outage->number].cause;
    const char *of_lock
        = lock_step_down_reason(&s->history, leader_before(result, outage->begin), outage->begin);
    const char *words
        = of_lock == NULL
              ? causes[cause]
              : arena_format(&s->into->chain.arena, "the leader stepped down because %s", of_lock);
    if (!put_cause_of_work(s, outage))
        put_exact_cause(s,
                        cause == OUTAGE_PARTITION ? cause_of_isolation(result, fault)
                                                  : cause_of_fault(result, fault),
                        words, fault, outage->begin);
    if (outage->open)
        put_words(s, " No node won an election before the run ended.");
    else if (row == NULL && has_round(result, outage))
        put_words(s,
                  " An election began, but nobody won it before the leader became usable again.");
    else
        put_words(s, " There was no election: the leader became usable again.");
    return true;
}

/* ---- Without writes -------------------------------------------------------------------------- */

/* The longest period in which a fault kept a node's writes from becoming durable. The start of a
 * client's write is not recorded, so the period begins at the previous sync. */
struct stall {
    const struct record *before, *after; /* `after` is NULL if there is no stall */
};

static struct stall longest_stall(const struct history *h, node_id node,
                                  const struct outage *outage)
{
    struct stall longest = {.after = NULL};
    const struct record *before = NULL;
    for (size_t i = 0; i < h->count; i++) {
        const struct record *r = &h->records[i];
        if (r->kind != RECORD_SYNCED || r->node != node)
            continue;
        bool in_time = before != NULL && r->at > outage->begin && before->at < outage->end;
        if (in_time && fault_of(r) != NO_FAULT
            && (longest.after == NULL
                || r->at - before->at > longest.after->at - longest.before->at))
            longest = (struct stall){before, r};
        before = r;
    }
    return longest;
}

static bool put_disk(struct search *s, node_id node, const struct outage *outage)
{
    struct stall stall = longest_stall(&s->history, node, outage);
    if (stall.after == NULL)
        return false;
    if (begin_cause(s, fault_of(stall.after)))
        fprintf(s->out, "the disk of %s stalled, and finished no write from %s to %s",
                phrase_node(s->record->scenario, node).text, phrase_instant(stall.before->at).text,
                phrase_instant(stall.after->at).text);
    end_cause(s);
    return true;
}

static void put_delivery_error(struct search *s, node_id leader, const struct outage *outage)
{
    static const char *const words[DELIVERY_KIND_COUNT] = {
        [DELIVERY_OK]
        = "no message was lost or unusually slow, but the guard refused the operations",
        [DELIVERY_PARTITIONED] = "a partition separated the leader from other nodes",
        [DELIVERY_HELD] = "the network held back the leader's messages or their answers",
        [DELIVERY_DOWN] = "a node had crashed, although enough others were up",
        [DELIVERY_STOPPED] = "a node was shut down, although enough others were up",
        [DELIVERY_PAUSED] = "the leader or nodes that it needs were paused",
        [DELIVERY_SLOW] = "the leader's messages or their answers arrived late",
        [DELIVERY_LOST] = "the network lost the leader's messages or their answers",
    };
    const struct traced_run run
        = {&s->history, s->record->scenario, &s->record->result, &(bool){false}};
    struct delivery_error t = delivery_between(&run, leader, NODE_NONE, outage->begin, outage->end);
    if (begin_cause(s, t.kind == DELIVERY_OK ? NO_FAULT : t.fault))
        put_words(s, words[t.kind]);
    end_cause(s);
}

static bool explain_writes(struct search *s, const struct outage *outage)
{
    const struct outage without_leader
        = outage_of(s->record, outage_behind_writes(s->record, outage));
    if (without_leader.number > 0) {
        put_words(s, " For at least a part of this time, the cluster had no usable leader");
        fprintf(s->out, " (outage %" PRIu32 ").", without_leader.number);
        return explain_leader(s, &without_leader);
    }
    node_id leader = leader_before(&s->record->result, outage->begin + 1);
    if (!record_window(s, outage->begin, outage->end))
        return false;
    if (leader != NODE_NONE && leader == leader_before(&s->record->result, outage->end)) {
        fprintf(s->out, " %s", phrase_node(s->record->scenario, leader).text);
        put_words(s, " was the leader throughout.");
    }
    if (leader != NODE_NONE && put_disk(s, leader, outage))
        return true;
    for (node_id id = 0; id < s->record->scenario->nodes; id++)
        if (id != leader && put_disk(s, id, outage))
            return true;
    put_delivery_error(s, leader, outage);
    return true;
}

/* ---- Both ------------------------------------------------------------------------------------ */

static bool put_cause(struct search *s, const struct outage *outage)
{
    struct fenced_leader fenced;
    if (!fenced_leader_find(s->record, (struct sim_range){outage->begin, outage->end}, &fenced,
                            s->failure))
        return false;
    if (fenced.is_cause) {
        test_fault(s, NO_FAULT);
        fputs(" Cause: ", s->out);
    } else if (!(outage->kind == OUTAGE_OF_LEADER ? explain_leader : explain_writes)(s, outage)) {
        return false;
    } else if (fenced.node != NODE_NONE) {
        fputs(" Meanwhile, ", s->out);
    }
    if (fenced.node != NODE_NONE)
        fenced_leader_print(s->out, s->record->scenario, &fenced);
    return true;
}

static void put_heading(struct search *s, const struct outage *outage)
{
    /* A summary counts each kind alone, but the numbers of write outages follow the others. */
    if (outage->kind == OUTAGE_OF_WRITES)
        fprintf(s->out, "Write outage (--outage %" PRIu32 "): ", outage->number);
    else
        fprintf(s->out, "Outage %" PRIu32 ": ", outage->number);
    put_words(s, outage->kind == OUTAGE_OF_LEADER ? "the cluster had no usable leader"
                                                  : "no write succeeded");
    fprintf(s->out, " from %s", phrase_instant(outage->begin).text);
    const struct phrase time = phrase_time(outage->end - outage->begin);
    if (!outage->open) {
        fprintf(s->out, " to %s (%s).", phrase_instant(outage->end).text, time.text);
        return;
    }
    fprintf(s->out, " on, and %sdid not recover in the remaining %s.",
            outage->kind == OUTAGE_OF_LEADER ? "" : "the cluster ", time.text);
    problem_write_prognosis(s->out, s->record);
}

/* Of the blamed faults, the one that ended last during the outage, after `since`; or NO_FAULT. */
static uint32_t last_healed(const struct search *s, sim_ns since)
{
    const uint32_t blamed[] = {s->into->blame.fault, s->into->blame.second};
    uint32_t found = NO_FAULT;
    for (size_t i = 0; i < 2; i++) {
        sim_ns end = blamed[i] == NO_FAULT ? TIME_NONE : fault_end(&s->record->result, blamed[i]);
        if (end > since && end <= s->outage->end) {
            found = blamed[i];
            since = end;
        }
    }
    return found;
}

static void put_healing(struct search *s, uint32_t fault)
{
    const struct run_result *result = &s->record->result;
    const struct fault_row *f = &result->faults[fault];
    const sim_ns end = fault_end(result, fault), delay = s->outage->end - end;
    fputs(s->outage->kind == OUTAGE_OF_WRITES ? " Writes resumed " : " The outage ended ", s->out);
    if (delay > (end - s->outage->begin) / 20) {
        fprintf(s->out, "%s after ", phrase_time(delay).text);
    } else {
        fputs("when ", s->out);
    }
    if (f->target_count == 1
        && (fault_kinds[f->kind]->effects & (FAULT_CRASHES | FAULT_SHUTS_DOWN | FAULT_CUTS)) != 0) {
        fprintf(s->out, "%s returned",
                phrase_node(s->record->scenario, result->fault_targets[f->target_begin]).text);
    } else {
        fprintf(s->out, "%s ended", fault_name(s->record, fault).text);
    }
    fprintf(s->out, " at %s.", phrase_instant(end).text);
}

/* Names the setting that asks for more replicas than there are. */
static void put_refusal(struct search *s, const struct quorum_loss *quorum)
{
    const struct scenario *scenario = s->record->scenario;
    if (quorum->nodes == NULL || quorum->lack != LACK_OF_COUNT || quorum->together == 0
        || !outage_can_be_refusal(scenario))
        return;
    put_words(s, " The leader refused writes because ");
    own_words_put(s->out, scenario, 0, own_words(scenario)->gave_up);
    fputc('.', s->out);
}

/* Writes what prolonged the outage, and what ended it. */
static bool put_end(struct search *s)
{
    const struct outage *outage = s->outage;
    const sim_ns length = outage->end - outage->begin;
    struct quorum_loss quorum;
    if (!quorum_loss_find(s->record, outage->begin + length / 2, &quorum, s->failure))
        return false;
    quorum_loss_print(s->out, " ", &quorum);
    if (time_without_work(s, outage) <= length / 2)
        quorum_print_margin(s->out, " ", &quorum, &s->record->result, s->into->fault);
    put_refusal(s, &quorum);
    const bool blocked = quorum.nodes == NULL && length > times_timeout(s->record->scenario);
    s->into->blame.stuck = quorum.nodes != NULL;
    const bool won = s->election != NULL && s->election->outcome == ELECTION_WON;
    const sim_ns decided = won ? s->election->decided : outage->begin;
    const uint32_t healed
        = outage->open ? NO_FAULT : last_healed(s, quorum.nodes != NULL ? quorum.at : decided);
    const bool blocked_later = won && decided < quorum.at;
    if (blocked && !blocked_later && !obstacles_print(s->out, s->record, quorum.at, s->failure))
        return false;
    const bool ended
        = !outage->open && healed == NO_FAULT
          && work_delay_in(&s->record->result, (struct sim_range){decided, outage->end}) == 0
          && outage->end - decided <= sim_add(length / 4, s->record->scenario->workload.interval);
    /* In the short answer, the first step of the chain says that. */
    if (won && !(ended && s->known != NO_FAULT)) {
        fputs(ended ? " The outage ended when " : " ", s->out);
        fprintf(s->out, "%s won election %" PRIu32,
                phrase_node(s->record->scenario, s->election->winner).text, s->election->number);
        if (!ended)
            fprintf(s->out, " at %s", phrase_instant(decided).text);
        fputc('.', s->out);
    }
    if (blocked && blocked_later && !obstacles_print(s->out, s->record, quorum.at, s->failure))
        return false;
    work_words_print(s->out, s->record, (struct sim_range){outage->begin, outage->end});
    if (healed != NO_FAULT)
        put_healing(s, healed);
    blame_print(s->out, " ", s->record, &s->into->blame, s->known);
    return true;
}

bool outage_explain(const struct run_record *record, uint32_t number, uint32_t known,
                    struct outage_explained *explained, struct failure *failure)
{
    struct builder summary;
    *explained = (struct outage_explained){.fault = NO_FAULT};
    const struct outage outage = outage_of(record, number);
    struct search s = {.record = record,
                       .runs = {.record = record},
                       .outage = &outage,
                       .known = known,
                       .into = explained,
                       .failure = failure};
    s.out = builder_open(&summary, &explained->chain.arena);
    put_heading(&s, &outage);
    bool good = put_cause(&s, &outage) && put_end(&s);
    good = counterfactuals_close(&s.runs, failure) && good;
    explained->summary = builder_close(&summary);
    history_clear(&s.history);
    return good && account_find(record, &outage, &explained->blame, &explained->account, failure);
}

void outage_explained_clear(struct outage_explained *explained)
{
    chain_clear(&explained->chain);
    account_clear(&explained->account);
    *explained = (struct outage_explained){.fault = NO_FAULT};
}
