#include "analysis/explain/election/cause.h"

#include "analysis/explain/election/candidacy.h"
#include "analysis/explain/election/outcomes.h"
#include "analysis/explain/election/skew.h"
#include "analysis/explain/history/delivery.h"
#include "analysis/record/leaderships.h"
#include "analysis/record/work.h"
#include "sim/cluster/needs.h"
#include "sim/cluster/times.h"

#define ROOT_NAME(name, text, about) text,
const char *const root_cause_names[ROOT_CAUSE_COUNT] = {ROOT_CAUSES(ROOT_NAME)};
#define ROOT_ABOUT(name, text, about) about,
const char *const root_cause_abouts[ROOT_CAUSE_COUNT] = {ROOT_CAUSES(ROOT_ABOUT)};
const char *const candidate_role_names[CANDIDATE_ROLE_COUNT]
    = {[ROLE_FIRST] = "first", [ROLE_SUCCESSOR] = "successor", [ROLE_CHALLENGER] = "challenger"};

/* ---- Who led --------------------------------------------------------------------------------- */

/* Whether the candidate knew of a leadership at the time `until`: the candidate had followed the
 * leader, or had had enough time to hear from the leader. However short its timer was, that takes
 * a round trip. */
static bool knew_of(const struct traced_run *run, const struct explanation *e,
                    const struct leadership_row *leadership, sim_ns until)
{
    const struct history *h = run->history;
    const sim_ns set = e->armed != NULL ? e->armed->at : until;
    const bool is_news = until - leadership->begin < times_round_trip(run->scenario);
    if (leadership->node == e->candidate || (leadership->begin < set - (until - set) && !is_news))
        return true;
    for (size_t i = history_since(h, leadership->begin); i < h->count && h->records[i].at <= until;
         i++)
        if (h->records[i].kind == RECORD_FOLLOWED && h->records[i].node == e->candidate
            && h->records[i].peer == leadership->node)
            return true;
    return false;
}

/* When the candidate decided: at its timer, or else at the candidacy itself. */
static sim_ns set_off_at(const struct explanation *e)
{
    return e->timer != NULL ? e->timer->at : e->first_candidacy->at;
}

/* Finds the last leadership that the candidate knew of, or would have without message loss. A newer
 * one, which it could not know yet, does not explain the candidacy. */
static void find_leadership(const struct traced_run *run, struct explanation *e)
{
    const struct run_result *result = run->result;
    sim_ns until = set_off_at(e);
    e->leadership = e->unnoticed = NULL;
    for (uint32_t i = leaderships_begun(result, e->first_candidacy->at);
         i-- > 0 && e->leadership == NULL;) {
        const struct leadership_row *row = &result->leaderships[i]; /* in the order of begin */
        if (row->begin >= until && row->node == e->candidate)
            continue;
        if (row->begin < until
            && (knew_of(run, e, row, until)
                || delivery_between(run, row->node, e->candidate, row->begin, until).kind
                       != DELIVERY_OK))
            e->leadership = row;
        else if (e->unnoticed == NULL)
            e->unnoticed = row;
    }
    e->leader = e->leadership == NULL ? NODE_NONE : e->leadership->node;
}

/* Returns the event that ended this leadership before the timer fired, or NULL. */
static const struct record *end_of_leadership(const struct history *h, struct explanation *e)
{
    const struct leadership_row *leadership = e->leadership;
    if (leadership == NULL || leadership->end > set_off_at(e)
        || leadership->end_reason == LEADERSHIP_RUN_ENDED)
        return NULL;
    e->incomplete |= h->skipped && leadership->end < h->from;
    return history_last(h, leadership->node, INTEREST(STEPPED_DOWN) | INTEREST(CRASHED),
                        (struct sim_range){leadership->end, leadership->end});
}

/* Returns the candidacy whose term deposed the leader, or NULL. */
static const struct record *
candidacy_that_raised_term(const struct history *h, struct explanation *e, const struct record *end)
{
    for (size_t i = (size_t) (end - h->records); i-- > 0;) {
        const struct record *r = &h->records[i];
        if (r->kind == RECORD_CAMPAIGNED && r->term > end->term)
            return r->number < e->first_candidacy->number ? r : NULL;
    }
    e->incomplete |= h->skipped;
    return NULL;
}

/* ---- What happened to the nodes -------------------------------------------------------------- */

/* Returns the pause that lasts at time `at`, or NULL. */
static const struct record *pause_across(const struct traced_run *run, node_id node, sim_ns at)
{
    const struct record *last = history_last_change(run->history, node, PAUSE_CHANGES, at);
    return last != NULL && last->kind == RECORD_PAUSED ? last : NULL;
}

/* Finds what happened to candidate and leader while the timer ran, including ongoing pauses. */
static void find_events(const struct traced_run *run, struct explanation *e)
{
    const uint64_t changes = INTEREST(PAUSED) | INTEREST(RESUMED) | INTEREST(STARTED)
                             | INTEREST(CLOCK_JUMPED) | INTEREST(CLOCK_DRIFTED);
    const uint64_t of_leader = INTEREST(PAUSED) | INTEREST(RESUMED) | INTEREST(STEPPED_DOWN);
    sim_ns from = e->armed->at, to = e->timer->at;
    e->candidate_event
        = history_last(run->history, e->candidate, changes, (struct sim_range){from, to});
    if (e->candidate_event == NULL)
        e->candidate_event = pause_across(run, e->candidate, from);
    if (e->leader == NODE_NONE)
        return;
    e->leader_event
        = history_last(run->history, e->leader, of_leader, (struct sim_range){from, to});
    if (e->leader_event == NULL)
        e->leader_event = pause_across(run, e->leader, from);
}

/* Returns the event that made the leader unusable: it crashed, paused or stepped down, a partition
 * began, or other nodes stopped. */
static const struct record *loss_of_leader(const struct history *h, const struct election_row *row)
{
    const uint64_t kinds = LOSS_KINDS & ~INTEREST(STOPS_WORKING);
    if (row->lost == TIME_NONE)
        return NULL;
    return history_loss(h, row->previous_leader, kinds, row->lost);
}

/* ---- From events to the cause ---------------------------------------------------------------- */

static enum root_cause cause_of_trigger(enum election_trigger trigger)
{
    static const enum root_cause causes[] = {
        [TRIGGER_STARTUP] = ROOT_STARTUP,     [TRIGGER_CRASH] = ROOT_CRASH,
        [TRIGGER_STOP] = ROOT_STOP,           [TRIGGER_PAUSE] = ROOT_PAUSE,
        [TRIGGER_PARTITION] = ROOT_PARTITION, [TRIGGER_TIMEOUT] = ROOT_TIMEOUT,
        [TRIGGER_TRANSFER] = ROOT_TRANSFER,   [TRIGGER_TAKEOVER] = ROOT_TAKEOVER,
    };
    return causes[trigger];
}

/* The cause if messages were lost or late, or else `otherwise`. */
static enum root_cause cause_of_error(struct explanation *e, const struct delivery_error *t,
                                      enum root_cause otherwise)
{
    static const enum root_cause causes[DELIVERY_KIND_COUNT] = {
        [DELIVERY_PARTITIONED] = ROOT_PARTITION,
        [DELIVERY_HELD] = ROOT_DELAY,
        [DELIVERY_DOWN] = ROOT_CRASH,
        [DELIVERY_STOPPED] = ROOT_STOP,
        [DELIVERY_PAUSED] = ROOT_PAUSE,
        [DELIVERY_SLOW] = ROOT_DELAY,
        [DELIVERY_LOST] = ROOT_LOSS,
    };
    if (t->kind == DELIVERY_OK)
        return otherwise;
    e->fault = t->fault;
    e->decisive = t->message;
    for (uint32_t i = 0; i < e->outcomes.bad_count; i++)
        if (e->outcomes.bad[i].sent == t->message.sent)
            e->decisive = (struct missed_message){0}; /* `outcomes` lists this message already */
    return causes[t->kind];
}

/* Searches the given period, and then up to `times` earlier ones, each twice as long: some
 * algorithms act on the failures of earlier rounds. */
static struct delivery_error recent_error(const struct traced_run *run, node_id node, sim_ns from,
                                          sim_ns to, int times)
{
    struct delivery_error t = delivery_between(run, node, NODE_NONE, from, to);
    const sim_ns now = to;
    sim_ns span = to - from + MILLISECOND;
    for (; t.kind == DELIVERY_OK && times > 0 && from > 0; times--, span *= 2) {
        to = from;
        from = from > span ? from - span : 0;
        *run->incomplete |= run->history->skipped && from < run->history->from;
        t = delivery_between(run, node, NODE_NONE, from, to);
        if (delivery_is_outdated(run, &t, now))
            return (struct delivery_error){DELIVERY_OK, .fault = NO_FAULT};
    }
    return t;
}

/* A leader stepped down because answers were missing. Why were they missing? */
static enum root_cause cause_of_missing_answers(const struct traced_run *run, struct explanation *e,
                                                const struct record *end)
{
    const struct record *timer = candidacy_origin(run->history, end);
    const struct record *armed = timer == NULL ? NULL : history_cause(run->history, timer);
    e->incomplete |= run->history->skipped && armed == NULL;
    sim_ns from = armed == NULL ? end->at : armed->at;
    struct delivery_error t = recent_error(run, end->node, from, end->at, 16);
    /* A server whose write waits does not answer, so there is no late message to find. */
    const uint32_t stall = fault_on(run->result, NODE_NONE, FAULT_STALLS, end->at);
    if (t.kind == DELIVERY_OK && stall != NO_FAULT)
        t = (struct delivery_error){DELIVERY_SLOW, .fault = stall};
    return cause_of_error(e, &t, ROOT_RESIGNED);
}

/* When the leader sent the message that set the timer. What happened to the leader since then may
 * explain that no message followed. */
static sim_ns last_heard(const struct history *h, struct explanation *e)
{
    if (e->armed->kind != RECORD_DELIVERED || e->armed->peer != e->leader)
        return e->armed->at;
    const struct record *sent = history_cause(h, e->armed);
    e->incomplete |= h->skipped && sent == NULL;
    return sent == NULL ? e->armed->at : sent->at;
}

static enum root_cause cause_of_event(const struct traced_run *run, struct explanation *e,
                                      const struct record *r)
{
    e->fault = fault_behind(run->history, r);
    bool clock = r->kind == RECORD_CLOCK_JUMPED || r->kind == RECORD_CLOCK_DRIFTED;
    return clock ? ROOT_CLOCK : r->kind == RECORD_STARTED ? ROOT_RESTART : ROOT_PAUSE;
}

/* Whether the leader stopped sending after the message that set the timer. If it kept sending only
 * to other nodes, those relay its messages to the candidate, so it was not silent. */
static bool leader_fell_silent(const struct history *h, const struct explanation *e, sim_ns from,
                               sim_ns to)
{
    const struct record *armed = e->armed;
    uint32_t others = 0, own = 0;
    if (armed->kind != RECORD_DELIVERED || armed->peer != e->leader
        || e->outcomes.sent > e->outcomes.recent)
        return false;
    for (size_t i = history_since(h, from + 1); i < h->count && h->records[i].at <= to; i++) {
        const struct record *r = &h->records[i];
        if (r->kind == RECORD_SENT && r->node == e->leader && r->detail == armed->detail) {
            own += r->peer == e->candidate;
            others += r->peer != e->candidate;
        }
    }
    return own > 0 || others == 0;
}

/* The leader still led, but the candidate did not hear from it often enough. */
static enum root_cause cause_of_silence(const struct traced_run *run, struct explanation *e)
{
    if (e->timer == NULL || e->armed == NULL)
        return ROOT_TIMEOUT;
    sim_ns from = last_heard(run->history, e), to = e->timer->at;
    struct delivery_error t = delivery_between(run, e->leader, e->candidate, from, to);
    if (t.kind != DELIVERY_OK)
        return cause_of_error(e, &t, ROOT_TIMEOUT);
    if (e->candidate_event != NULL)
        return cause_of_event(run, e, e->candidate_event);
    if (e->leader_event != NULL && e->leader_event->kind != RECORD_STEPPED_DOWN)
        return cause_of_event(run, e, e->leader_event);
    uint32_t stall = fault_on(run->result, e->leader, FAULT_STALLS, from + (to - from) / 2);
    if (stall != NO_FAULT && e->outcomes.arrived == 0) {
        e->fault = stall;
        return ROOT_DISK;
    }
    const struct missed_message overdue = e->outcomes.overdue;
    if (overdue.sent != NULL && e->outcomes.arrived == 0 && run->scenario->services == 0) {
        t = (struct delivery_error){DELIVERY_SLOW, fault_of(overdue.sent), overdue};
        return cause_of_error(e, &t, ROOT_TIMEOUT);
    }
    if (e->unnoticed == NULL && leader_fell_silent(run->history, e, from, to))
        return ROOT_TIMEOUT;
    t = recent_error(run, e->leader, from, to, 2);
    if (t.kind == DELIVERY_OK)
        t = recent_error(run, NODE_NONE, from, to, 2);
    return cause_of_error(e, &t, ROOT_TIMEOUT);
}

/* An operator's command led to the candidacy. */
static enum root_cause cause_of_command(const struct traced_run *run, struct explanation *e,
                                        const struct record *asked)
{
    e->asked = asked;
    e->fault = fault_behind(run->history, asked);
    if (asked->detail == ADMIN_CAMPAIGN)
        return ROOT_CAMPAIGN;
    return asked->detail == ADMIN_TRANSFER ? ROOT_TRANSFER : ROOT_STOP;
}

/* A leader stepped down for another leader, because of an operator's command or a message. Finds
 * out why the candidate did not hear from the new one. */
static enum root_cause cause_of_yielding(const struct traced_run *run, struct explanation *e,
                                         const struct record *end)
{
    const struct record *origin = candidacy_origin(run->history, end);
    if (origin != NULL && origin->kind == RECORD_ADMIN)
        return cause_of_command(run, e, origin);
    const struct record *input = history_cause(run->history, end);
    if (input == NULL || input->kind != RECORD_DELIVERED || input->peer == e->candidate)
        return ROOT_TAKEOVER;
    e->leader = input->peer;
    e->outcomes = (struct message_outcomes){0};
    outcomes_gather(run, e);
    enum root_cause cause = cause_of_silence(run, e);
    return cause == ROOT_TIMEOUT ? ROOT_TAKEOVER : cause;
}

/* The leader's leadership had ended before the timer fired. */
static enum root_cause cause_of_end(const struct traced_run *run, struct explanation *e,
                                    const struct record *end)
{
    e->leader_event = end;
    e->fault = fault_behind(run->history, end);
    if (end->kind == RECORD_CRASHED)
        return end->detail == CRASH_STOP ? ROOT_STOP : ROOT_CRASH;
    switch ((enum step_down_reason) end->detail) {
    case STEP_DOWN_LOST_QUORUM:
    case STEP_DOWN_LEASE_EXPIRED:
        return cause_of_missing_answers(run, e, end);
    case STEP_DOWN_TRANSFER:
        return ROOT_TRANSFER;
    case STEP_DOWN_STOP:
        return ROOT_STOP;
    case STEP_DOWN_HIGHER_TERM:
        break;
    }
    return cause_of_yielding(run, e, end);
}

/* The candidate began before anybody led. Why did it not hear of the leader since? */
static enum root_cause cause_of_unknown_leader(const struct traced_run *run, struct explanation *e)
{
    const sim_ns started = e->election->started;
    const bool is_late = leader_gave_up_by(run->result, started);
    for (uint32_t i = run->result->leadership_count; i-- > 0;) {
        const struct leadership_row *l = &run->result->leaderships[i];
        if (l->begin >= started || l->node == e->candidate)
            continue;
        struct delivery_error t = delivery_between(run, l->node, e->candidate, l->begin,
                                                   l->end < started ? l->end : started);
        e->unnoticed = l;
        e->candidate_event = NULL;
        if (e->deposed == NULL)
            e->leader_event = history_last(run->history, l->node, INTEREST(STEPPED_DOWN),
                                           (struct sim_range){l->begin, started});
        return cause_of_error(e, &t, is_late ? ROOT_DELAY : ROOT_STARTUP);
    }
    return ROOT_STARTUP;
}

/* The leader was healthy and reachable. Why did a node become a candidate? */
static enum root_cause cause_of_spurious(const struct traced_run *run, struct explanation *e)
{
    if (e->asked != NULL)
        return cause_of_command(run, e, e->asked);
    e->fault = fault_that_wiped_store(run->scenario, run->result, e->election);
    if (e->fault != NO_FAULT)
        return cause_of_fault(run->result, e->fault);
    if (e->timer != NULL && e->armed != NULL
        && e->first_candidacy->at - e->timer->at > e->timer->at - e->armed->at) {
        struct delivery_error t = delivery_on_the_way(run, e->timer, e->first_candidacy);
        if (t.kind != DELIVERY_OK) /* a delayed message, not the timer, began the candidacy */
            return cause_of_error(e, &t, ROOT_DELAY);
    }
    if (e->leadership == NULL)
        return cause_of_unknown_leader(run, e);
    const struct record *end = end_of_leadership(run->history, e);
    if (end != NULL) {
        const enum root_cause cause = cause_of_end(run, e, end);
        const struct delivery_error t = candidacy_missed_successor(run, e);
        return cause_of_error(e, &t, cause);
    }
    if (e->armed == NULL || e->armed->kind != RECORD_STARTED)
        return cause_of_silence(run, e);
    e->fault = fault_behind(run->history, e->armed);
    return e->fault == NO_FAULT ? ROOT_STARTUP : ROOT_RESTART;
}

/* Finds the leader while the timer ran, and what happened to leader and candidate in that time. */
static void find_circumstances(const struct traced_run *run, struct explanation *e)
{
    find_leadership(run, e);
    candidacy_find_last_contact(run->history, run->scenario, e);
    outcomes_gather(run, e);
    if (e->timer != NULL && e->armed != NULL)
        find_events(run, e);
}

/* If a higher term had deposed the leader before, explain why a node raised the term. */
static void follow_term(const struct traced_run *run, struct explanation *e)
{
    const struct record *end, *raised;
    while ((end = end_of_leadership(run->history, e)) != NULL && end->kind == RECORD_STEPPED_DOWN
           && end->detail == STEP_DOWN_HIGHER_TERM
           && (raised = candidacy_that_raised_term(run->history, e, end)) != NULL) {
        e->deposed = e->deposed == NULL ? end : e->deposed;
        e->outcomes = (struct message_outcomes){0};
        e->candidate_event = e->leader_event = e->asked = NULL;
        candidacy_trace(run->history, e, raised);
        find_circumstances(run, e);
    }
}

static bool is_silence(const struct record *r)
{
    return r->kind == RECORD_CONNECTIVITY && r->flags == CONNECTIVITY_OF_SILENCE;
}

/* `lost` is the event that ended the leadership. Find the fault behind it. */
static void trace_loss(const struct traced_run *run, struct explanation *e)
{
    const struct election_row *row = e->election;
    e->fault = e->lost == NULL ? NO_FAULT : fault_behind(run->history, e->lost);
    if (row->trigger == TRIGGER_PARTITION && e->fault != NO_FAULT && is_silence(e->lost))
        e->cause = cause_of_isolation(run->result, e->fault);
    if (e->fault != NO_FAULT || row->trigger != TRIGGER_PARTITION)
        return;
    if (e->lost != NULL && e->lost->kind == RECORD_STEPPED_DOWN) {
        e->cause = cause_of_end(run, e, e->lost);
        return;
    }
    const bool has_started = e->armed != NULL && e->armed->kind == RECORD_STARTED;
    if (row->lost == TIME_NONE && has_started)
        e->fault = fault_behind(run->history, e->armed);
    if (e->fault != NO_FAULT) {
        e->cause = ROOT_RESTART;
        return;
    }
    /* Without a vacancy, the leader has been unheard since it won. */
    const struct leadership_row *l = leadership_before(run->result, row);
    const sim_ns won = l != NULL ? l->begin : row->started;
    const sim_ns since = row->lost != TIME_NONE ? row->lost : won;
    *run->incomplete |= run->history->skipped && since < run->history->from;
    struct delivery_error t
        = delivery_between(run, row->previous_leader, NODE_NONE, since, row->started);
    e->cause = cause_of_error(e, &t, ROOT_PARTITION);
    sim_ns last = row->started > since ? row->started : since;
    if (e->fault == NO_FAULT) /* the leader had been isolated before, and sent nothing since */
        e->fault = fault_that_isolated(run->history, row->previous_leader, last, run->incomplete);
}

/* Finds the fault behind a leadership transfer or a takeover. */
static void trace_change(const struct traced_run *run, struct explanation *e)
{
    if (e->cause == ROOT_TAKEOVER && candidacy_is_only_restart(run->result, e)) {
        e->fault = fault_behind(run->history, e->armed);
        e->cause = e->fault == NO_FAULT ? ROOT_STARTUP : ROOT_RESTART;
        return;
    }
    const struct record *origin
        = e->armed == NULL ? NULL : candidacy_origin(run->history, e->armed);
    if (e->cause == ROOT_TAKEOVER && e->leadership != NULL && e->leadership->node != e->candidate)
        e->fault = fault_against(run->history, e->candidate, e->leadership->node,
                                 e->leadership->begin, run->incomplete);
    if (e->cause == ROOT_TRANSFER && e->asked == NULL && origin != NULL
        && origin->kind == RECORD_ADMIN)
        e->asked = origin;
    if (e->asked != NULL)
        e->fault = fault_behind(run->history, e->asked);
}

/* A leader may obey a command late. So look for the command in the whole leadership. */
static uint32_t fault_behind_command(const struct traced_run *run, const struct explanation *e)
{
    if (e->leadership == NULL)
        return NO_FAULT;
    const struct record *input
        = history_last_change(run->history, e->leadership->node, INTEREST(ADMIN), e->candidacy->at);
    enum admin_command command = e->cause == ROOT_TRANSFER ? ADMIN_TRANSFER : ADMIN_STOP;
    return input != NULL && input->detail == command && input->at >= e->leadership->begin
               ? fault_of(input)
               : NO_FAULT;
}

/* A leader that only a higher term deposed was challenged. If a leader gave up by itself or was
 * lost, the candidate is its successor. */
static enum candidate_role role_of(const struct run_result *result, const struct election_row *row)
{
    if (row->previous_leader == NODE_NONE)
        return ROLE_FIRST;
    if (row->lost != TIME_NONE)
        return ROLE_SUCCESSOR;
    const struct leadership_row *l = leadership_before(result, row);
    return l == NULL || l->end > row->started || l->end_reason == LEADERSHIP_HIGHER_TERM
               ? ROLE_CHALLENGER
               : ROLE_SUCCESSOR;
}

static const struct record *giving_up(const struct traced_run *run, const struct election_row *row)
{
    const struct leadership_row *l = leadership_before(run->result, row);
    if (l == NULL || !leadership_was_given_up(l, row->started))
        return NULL;
    return history_last(run->history, l->node, INTEREST(STEPPED_DOWN),
                        (struct sim_range){l->end, l->end});
}

/* A membership change may have removed the leader or its challenger, or broken the quorum. */
static void trace_removal(const struct run_result *result, struct explanation *e)
{
    const struct election_row *row = e->election;
    const node_id node = row->trigger == TRIGGER_TIMEOUT ? e->candidate : row->previous_leader;
    const struct member_row *removal = removal_of(result, node, row->started);
    const struct fault_row *fault = removal == NULL ? NULL : result_fault(result, removal->fault);
    for (uint32_t i = 0; fault == NULL && i < result->member_event_count; i++)
        if (result->member_events[i].at == row->lost && e->lost == NULL)
            fault = result_fault(result, result->member_events[i].fault);
    if (fault != NULL)
        e->fault = (uint32_t) (fault - result->faults);
    if (fault_does(result, e->fault, FAULT_CHANGES_MEMBERS))
        e->cause = ROOT_MEMBERS;
}

/* The engine reports a watchdog's kill as a crash. */
static void trace_watchdog(const struct run_result *result, struct explanation *e)
{
    const struct leadership_row *ended[] = {leadership_before(result, e->election), e->leadership};
    const struct watchdog_row *kill
        = e->lost == NULL ? NULL : work_kill_at(result, e->lost->node, e->lost->at);
    for (size_t i = 0; i < 2 && kill == NULL; i++)
        if (ended[i] != NULL && ended[i]->end <= e->election->started)
            kill = work_kill_at(result, ended[i]->node, ended[i]->end);
    if (kill == NULL)
        return;
    e->cause = ROOT_WATCHDOG;
    if (e->fault == NO_FAULT)
        e->fault = fault_behind_kill(result, kill);
}

/* A hung leader fails its health check, so a system that has one replaces it. */
static void trace_work(const struct run_result *result, struct explanation *e)
{
    const struct election_row *row = e->election;
    if (e->cause == ROOT_CRASH && !fault_does(result, e->fault, FAULT_CRASHES))
        trace_watchdog(result, e);
    const bool gave_up = e->cause == ROOT_RESIGNED || e->cause == ROOT_STOP
                         || e->cause == ROOT_TRANSFER || e->cause == ROOT_CRASH;
    if (gave_up && e->fault == NO_FAULT && row->previous_leader != NODE_NONE)
        e->fault = fault_on(result, row->previous_leader, FAULT_HANGS, election_begin(row));
    if (e->cause != ROOT_WATCHDOG && fault_does(result, e->fault, FAULT_HANGS))
        e->cause = ROOT_HANG;
}

/* The priority decides only the ranks, so the default will do. */
static bool checks_health(const struct scenario *s, node_id member)
{
    return member != NODE_NONE && s->algorithm->health_rule != NULL
           && s->algorithm->health_rule(s->configs[member], 0).reaction != HEALTH_IGNORED;
}

struct explanation explain_election(const struct history *h, const struct scenario *s,
                                    const struct run_result *result, const struct election_row *row)
{
    struct explanation e = {.election = row,
                            .fault = NO_FAULT,
                            .leader = row->previous_leader,
                            .cause = cause_of_trigger(row->trigger),
                            .role = role_of(result, row),
                            .candidacy = history_find(h, row->started_record)};
    const struct traced_run run = {h, s, result, &e.incomplete};
    e.incomplete = h->skipped && row->lost != TIME_NONE && row->lost < h->from;
    if (e.candidacy == NULL) {
        e.incomplete = true;
        return e;
    }
    candidacy_trace(h, &e, e.candidacy);
    if (row->trigger == TRIGGER_TIMEOUT)
        candidacy_skip_ignored(h, s, &e);
    find_circumstances(&run, &e);
    e.lost = loss_of_leader(h, row);
    e.gave_up = giving_up(&run, row);
    /* With a long tail of latencies, the engine's start can outlast a whole leadership. */
    const bool is_late = row->trigger == TRIGGER_STARTUP && leader_gave_up_by(result, row->started);
    if (is_late && e.gave_up != NULL) {
        e.cause = cause_of_end(&run, &e, e.gave_up);
    } else if (is_late || row->trigger == TRIGGER_TIMEOUT) {
        follow_term(&run, &e);
        e.cause = cause_of_spurious(&run, &e);
    } else if (row->lost != TIME_NONE || row->trigger == TRIGGER_PARTITION) {
        trace_loss(&run, &e);
    } else {
        trace_change(&run, &e);
    }
    if (e.fault == NO_FAULT && (e.cause == ROOT_TRANSFER || e.cause == ROOT_STOP))
        e.fault = fault_behind_command(&run, &e);
    if (e.fault == NO_FAULT && checks_health(s, row->previous_leader))
        e.fault = fault_on(result, row->previous_leader, FAULT_SICKENS, row->started);
    if (e.cause != ROOT_TAKEOVER && fault_does(result, e.fault, FAULT_STALLS))
        e.cause = ROOT_DISK;
    const bool began_in_store
        = e.armed != NULL && e.armed->node >= s->nodes && needs_of(s).what == NEEDS_STORE;
    if (e.cause == ROOT_RESTART && began_in_store) /* the candidate has not restarted */
        e.cause = cause_of_fault(result, e.fault);
    if (fault_does(result, e.fault, FAULT_SICKENS))
        e.cause = ROOT_UNHEALTHY;
    if (result->work_period_count + result->watchdog_kill_count > 0)
        trace_work(result, &e);
    trace_removal(result, &e);
    skew_trace(&run, &e);
    e.deposal = candidacy_deposal(h, result, &e);
    return e;
}
