/* Each rule examines one process of a member at a time, and claims spans for its state. Where
 * claims overlap, the later rule wins. */
#include "analysis/operate/logs/members/history.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"

#define STARTING SECOND             /* a process logs for this long before its startup message */
#define GAP (15 * SECOND)           /* the longest gap in a series of connection errors */
#define STALE (12 * SECOND)         /* a reporter can repeat an old error for this long */
#define PROBE (35 * SECOND)         /* the longest retry interval */
#define SEARCH (10 * SECOND)        /* the longest time to find a reachable leader */
#define AT_ONCE (100 * MILLISECOND) /* the longest connect to a reachable member */
#define CANDIDACIES 3u
#define BATCHES 4u /* of members; the sightings of all together would double the memory */

const char *const member_states[] = {"unknown", "up", "unreachable", "never_joined", "down"};

/* The sightings of a member from one start to the next. */
struct process {
    const struct sighting *begin, *end;
    const struct sighting *next_start;             /* or NULL */
    const struct sighting *first_line, *last_line; /* NULL: it has no line */
    const struct sighting *after_alive; /* the first one after the last sign that it ran */
};

struct span_list {
    struct member_span *list; /* owned */
    uint32_t count;
};

struct walk {
    const struct log_events *log;
    struct span_list claims;
    bool has_joined; /* in an earlier process */
};

void member_list_add(struct member_list *l, name_id member)
{
    if (member != 0)
        l->count = sorted_insert(l->list, l->count, NAMED_MEMBERS_MAX, member);
}

/* ---- Processes ------------------------------------------------------------------------------- */

/* Whether the next process can have written this line while it started. */
static bool may_be_of_next(const struct walk *w, const struct process *p, const struct sighting *s)
{
    const sim_ns before = p->next_start != NULL ? p->next_start->at - s->at : INT64_MAX;
    if (s->kind == SEEN_TRACE)
        return before < w->log->system->max_gap;
    return s->kind == SEEN_LINE && before < STARTING;
}

/* The first sighting of this kind from `s` on; or the end of the process. */
static const struct sighting *next_of_kind(const struct process *p, const struct sighting *s,
                                           enum sighting_kind kind)
{
    while (s < p->end && s->kind != kind)
        s++;
    return s;
}

static struct process process_at(const struct walk *w, const struct sighting *begin,
                                 const struct sighting *end)
{
    struct process p = {begin, begin + 1, .after_alive = begin};
    while (p.end < end && p.end->kind != SEEN_START)
        p.end++;
    p.next_start = p.end < end ? p.end : NULL;
    for (const struct sighting *s = begin; s < p.end; s++) {
        if (s->kind > SEEN_ANSWER || may_be_of_next(w, &p, s))
            continue;
        p.after_alive = s + 1;
        if (s->kind < SEEN_TRACE) {
            p.first_line = p.first_line != NULL ? p.first_line : s;
            p.last_line = s;
        }
    }
    return p;
}

/* Equal lines in a row are folded, so the time before a repeated event is no gap. */
static bool continues(sim_ns last, const struct sighting *s)
{
    return s->at - last <= GAP || (s->event != NULL && s->event->repeats > 0);
}

/* Whether the reporter may only repeat an error from before the member came back. */
static bool is_stale(const struct process *p, const struct sighting *failure)
{
    if (failure->until > failure->at)
        return false;
    for (const struct sighting *s = failure; s > p->begin && failure->at - s[-1].at < STALE;) {
        const bool same_reporter = (--s)->reporter == failure->reporter;
        if (s->kind == SEEN_START || (same_reporter && s->event->kind == LINE_RETURNS))
            return true;
        if (same_reporter && s->kind == SEEN_CLOSING)
            return false;
    }
    return false;
}

/* The start of the burst of closed connections just before the sighting; or else the sighting. */
static const struct sighting *closing_before(const struct process *p, const struct sighting *s)
{
    const struct sighting *found = s;
    for (const struct sighting *c = s; c > p->after_alive;) {
        const sim_ns reach = found->kind == SEEN_CLOSING ? SECOND : PROBE;
        if (found->at - (--c)->at > reach)
            break;
        if (c->kind == SEEN_CLOSING)
            found = c;
    }
    return found;
}

/* ---- The rules ------------------------------------------------------------------------------- */

static void claim(struct walk *w, const struct sighting *first, const struct sighting *last,
                  sim_ns from, sim_ns to)
{
    const struct member_span span = {.from = from, .to = to, .first = first, .last = last};
    ARRAY_APPEND(NULL, w->claims.list, w->claims.count, span);
}

static void own_lines(struct walk *w, const struct process *p)
{
    const struct sighting *first = p->first_line, *last = first;
    if (first == NULL)
        return;
    for (const struct sighting *s = first; s <= p->last_line; s++) {
        if (s->kind >= SEEN_TRACE)
            continue;
        if (w->log->system->quiet_start && !continues(last->at, s)) {
            claim(w, first, last, first->at, last->at);
            first = s;
        }
        last = s;
    }
    claim(w, first, last, first->at, last->at);
}

static sim_ns first_own_line(const struct process *p, const struct member_span *span)
{
    for (const struct sighting *s = span->first; s < p->end && s->at <= span->to; s++)
        if (s->kind < SEEN_TRACE)
            return s->at;
    return span->to;
}

static bool goes_on(const struct member_span *span, const struct sighting *failure,
                    bool returns_are_logged)
{
    /* A reporter that logs only state changes gives the exact end of the span. */
    if (span->last->kind == SEEN_ANSWER || span->last->until > span->last->at)
        return failure->at <= span->to;
    return continues(span->to, failure) || (returns_are_logged && failure->at - span->to <= PROBE);
}

/* Whether the reporter only replaced a connection that an earlier partition had broken. */
static bool reconnects_at_once(const struct process *p, const struct sighting *failure)
{
    for (const struct sighting *s = failure; s < p->end && s->at - failure->at <= AT_ONCE; s++)
        if (s->reporter == failure->reporter && event_is(s->event, KIND(RETURNS)))
            return failure->kind == SEEN_SILENCE && failure->until == failure->at;
    return false;
}

/* Whether the answer dates the member's return. A line that only names the leader can come long
 * after that, when an election has ended. */
static bool dates_return(const struct sighting *answer)
{
    return answer->event->kind != LINE_FOLLOWS;
}

/* Adds a failure to the span. `latest` is the reporter whose failure dates the span's end. */
static void extend(struct member_span *span, name_id *latest, const struct sighting *failure,
                   sim_ns until)
{
    if (span->reporters.count > 0 && failure->reporter != *latest)
        span->shared_until = later(span->shared_until, earlier(span->to, until));
    if (until >= span->to)
        *latest = failure->reporter;
    span->to = later(span->to, until);
    span->last = failure;
    member_list_add(&span->reporters, failure->reporter);
}

static void failed_contact(struct walk *w, const struct process *p)
{
    const uint32_t before = w->claims.count;
    const sim_ns end = p->next_start != NULL ? p->next_start->at : w->log->end;
    struct member_span *span = NULL;
    bool returns_are_logged = false;
    bool has_joined = false; /* since the last failure, so it may have been reachable */
    sim_ns renewed = 0;      /* when a broken connection was last replaced */
    name_id latest = 0;
    for (const struct sighting *s = p->begin; s < p->end; s++) {
        has_joined |= s->kind == SEEN_JOIN;
        returns_are_logged |= s->kind == SEEN_ANSWER && s->event->kind == LINE_RETURNS;
        if (s->kind == SEEN_ANSWER && span != NULL && span->last->kind != SEEN_ANSWER) {
            const bool had_failed = s->at - span->to <= GAP || s->event->kind == LINE_RETURNS;
            if (had_failed && s->reporter == span->last->reporter) {
                const bool kept_trying = s->at - renewed > AT_ONCE && !s->is_first_try;
                span->to = kept_trying && dates_return(s) ? later(span->to, s->at) : span->to;
                span->last = s;
            }
        }
        if (s->kind < SEEN_REFUSAL || is_stale(p, s))
            continue;
        if (reconnects_at_once(p, s)) {
            renewed = s->at;
            continue;
        }
        const bool is_new = span == NULL || (has_joined && s->at > span->to);
        if (is_new || !goes_on(span, s, returns_are_logged))
            claim(w, s, s, s->at, s->at);
        has_joined = false;
        span = &w->claims.list[w->claims.count - 1];
        extend(span, &latest, s, earlier(s->until, end));
    }
    for (uint32_t i = before; i < w->claims.count; i++)
        w->claims.list[i].quiet_until = first_own_line(p, &w->claims.list[i]);
}

/* Whether the latest role change of any other member shows it as leader or follower. */
static bool others_take_part(const struct log_events *log, name_id member, sim_ns at)
{
    const struct log_event *end = log_seek(log, at);
    for (const struct log_event *e = end; e > log->events && end - e < LINES_SEARCHED;)
        if ((--e)->who != member && event_is(e, JOINING_KINDS | ENDING_KINDS))
            return event_is(e, JOINING_KINDS);
    return false;
}

static void lone_search(struct walk *w, const struct process *p)
{
    const struct sighting *start = p->begin, *last = start;
    unsigned candidacies = 0;
    for (const struct sighting *s = start; s < p->end && !w->has_joined; s++) {
        /* A member that wins an election but finds no follower has not joined. */
        w->has_joined = s->kind == SEEN_JOIN && s->event->kind != LINE_LEADS;
        if (s->kind != SEEN_CANDIDACY)
            continue;
        /* Some followers log nothing when they join. A long gap between candidacies reveals it, and
         * so does a timeout that names the lost leader. */
        w->has_joined = s->at - last->at > w->log->system->max_gap || s->event->peer != 0;
        candidacies += !w->has_joined;
        last = w->has_joined ? last : s;
    }
    const bool is_long = candidacies >= CANDIDACIES && last->at - start->at > SEARCH;
    if (start->kind == SEEN_START && is_long
        && others_take_part(w->log, start->member, start->at + SEARCH))
        claim(w, start, last, start->at, last->at);
    w->has_joined
        |= start->kind != SEEN_START && p->last_line != NULL; /* the log begins too late to tell */
}

/* Whether "connection refused" shows that the process is down. If the reporter was partitioned from
 * it before, and no connection has closed since, a firewall may be rejecting the connection. */
static bool is_refusal(const struct process *p, const struct sighting *refusal)
{
    if (refusal->kind != SEEN_REFUSAL || is_stale(p, refusal))
        return false;
    if (closing_before(p, refusal) != refusal)
        return true;
    for (const struct sighting *s = refusal; refusal - s < LINES_SEARCHED; s--) {
        const bool is_own = s->reporter == refusal->reporter;
        if (s->kind == SEEN_CLOSING || (is_own && s->kind == SEEN_ANSWER) || s == p->begin)
            return true;
        if (is_own && (s->kind == SEEN_RESET || event_is(s->event, KIND(NO_ANSWER))))
            return false;
    }
    return true;
}

/* Whether the reporter of this refusal had reached the member before. If no line tells, a second
 * refusal must confirm it. */
static bool port_worked(const struct process *p, const struct sighting *refusal)
{
    if (closing_before(p, refusal) != refusal)
        return true;
    for (const struct sighting *s = p->last_line; s > p->begin && p->last_line->at - s->at < GAP;
         s--)
        if (s->reporter == refusal->reporter && s->kind != SEEN_SILENCE)
            return s->kind != SEEN_REFUSAL || is_stale(p, s);
    return !refusal->is_first_try && next_of_kind(p, refusal + 1, SEEN_REFUSAL) < p->end;
}

/* Without a later start, the log can simply end too early. So only refusals count as proof. */
static void dead_port(struct walk *w, const struct process *p)
{
    struct member_span *span = NULL;
    if (p->last_line == NULL || p->next_start != NULL)
        return;
    for (const struct sighting *s = p->after_alive; s < p->end; s++) {
        if (!is_refusal(p, s))
            continue;
        if (span == NULL && !port_worked(p, s))
            return;
        if (span == NULL || !continues(span->to, s))
            claim(w, closing_before(p, s), s, closing_before(p, s)->at, s->at);
        span = &w->claims.list[w->claims.count - 1];
        span->last = s;
        span->to = w->log->end - s->at <= RETRY ? w->log->end : s->at;
    }
}

/* A hung or isolated member can be killed much later, so a timeout does not date its exit. */
static void later_start(struct walk *w, const struct process *p)
{
    const struct sighting *refusal = NULL, *closing = NULL;
    sim_ns refused = 0;
    bool was_silent = false;
    if (p->next_start == NULL)
        return;
    for (const struct sighting *s = p->after_alive; s < p->end; s++) {
        was_silent |= s->kind == SEEN_SILENCE;
        if (s->kind == SEEN_CLOSING && !was_silent)
            closing = s;
        if (!is_refusal(p, s))
            continue;
        /* Before the member's log begins, it can have run between two refusals. */
        if (refusal == NULL || (p->last_line == NULL && !continues(refused, s)))
            refusal = s;
        refused = s->at;
    }
    const struct sighting *sign = refusal != NULL ? refusal : closing;
    if (p->last_line == NULL && (refusal == NULL || p->next_start->at - refused > GAP))
        return;
    sign = sign != NULL ? closing_before(p, sign) : p->next_start;
    claim(w, sign, p->next_start, sign->at, p->next_start->at);
}

static void logged_exit(struct walk *w, const struct process *p)
{
    const struct sighting *exit = NULL, *last = p->last_line;
    for (const struct sighting *s = p->begin; last != NULL && s <= last; s++) {
        const bool is_old = exit != NULL && s->at - exit->at > w->log->system->max_gap;
        if ((is_old && s->kind < SEEN_TRACE) || event_is(s->event, KIND(LEADS)))
            exit = NULL;
        if (exit == NULL && s->kind == SEEN_EXIT)
            exit = s;
    }
    if (exit == NULL)
        return;
    /* A process can outlive its last line. Its closed connections show when it exited. */
    const struct sighting *sign = next_of_kind(p, exit, SEEN_CLOSING);
    const bool is_seen_gone
        = sign < p->end || next_of_kind(p, exit, SEEN_REFUSAL) < p->end || p->next_start != NULL;
    /* If the logs end while the process shuts down, they do not show that it ever exited. */
    const struct sighting *final = p->after_alive - 1;
    const uint64_t leading = KIND(LEADS) | KIND(TRANSFER);
    const struct log_event *role = log_last(w->log, leading | (ENDING_KINDS & ~KIND(STOPS)),
                                            exit->member, 0, p->begin->at, last->at);
    const bool hands_over = w->log->system->slow_stop && event_is(role, leading);
    const bool may_linger = hands_over && !is_seen_gone;
    if (event_is(exit->event, KIND(STOPS)) && final->at + (may_linger ? STALE : 0) >= w->log->end)
        return;
    if (sign < p->end && sign > last && sign->at - last->at < STALE)
        last = sign;
    /* If a peer hears the member later, its log lacks the next start. */
    if (p->next_start != NULL)
        claim(w, exit, p->next_start, last->at, p->next_start->at);
    else if (final->kind != SEEN_ANSWER && final->at - last->at <= w->log->system->max_gap)
        claim(w, exit, exit, later(final->at, last->at), w->log->end);
}

/* ---- The history of one member --------------------------------------------------------------- */

static void append(struct span_list *to, struct member_span span, sim_ns from)
{
    span.from = from;
    ARRAY_APPEND(NULL, to->list, to->count, span);
}

/* Overwrites the spans with the claims. Both lists are sorted by time. */
static void cover(struct walk *w, struct span_list *spans)
{
    struct span_list result = {0};
    const struct member_span *c = w->claims.list, *claims_end = c + w->claims.count;
    sim_ns now = w->log->begin;
    for (const struct member_span *old = spans->list; old < spans->list + spans->count; old++) {
        for (; c < claims_end && c->from <= old->to; c++) {
            struct member_span before = *old, claimed = *c;
            before.to = c->from;
            if (now < before.to)
                append(&result, before, now);
            now = later(now, c->from);
            claimed.to = later(now, earlier(c->to, w->log->end));
            append(&result, claimed, now);
            now = claimed.to;
        }
        const bool is_news = result.count == 0 || result.list[result.count - 1].state != old->state;
        const bool is_instant = old->from == old->to && is_news;
        if (now < old->to || (is_instant && now == old->to))
            append(&result, *old, now);
        now = later(now, old->to);
    }
    free(spans->list);
    *spans = result;
}

static const struct sighting *keep(const struct walk *w, const struct sighting *s)
{
    return s != NULL ? memcpy(arena_take(w->log->arena, sizeof *s), s, sizeof *s) : NULL;
}

static void add_history(struct histories *all, struct walk *w, name_id member,
                        const struct sighting *begin, const struct sighting *end)
{
    static const struct history_rule {
        void (*apply)(struct walk *w, const struct process *p);
        enum log_rule rule;
        enum member_state state;
    } rules[] = {{own_lines, RULE_own_lines, MEMBER_UP},
                 {failed_contact, RULE_failed_contact, MEMBER_UNREACHABLE},
                 {lone_search, RULE_lone_search, MEMBER_NEVER_JOINED},
                 {dead_port, RULE_dead_port, MEMBER_DOWN},
                 {later_start, RULE_later_start, MEMBER_DOWN},
                 {logged_exit, RULE_logged_exit, MEMBER_DOWN},
                 {0}};
    struct span_list spans = {0};
    append(&spans, (struct member_span){.to = w->log->end}, w->log->begin);
    w->has_joined = false;
    for (const struct history_rule *r = rules; r->apply != NULL; r++) {
        w->claims.count = 0;
        for (struct process p = {.end = begin}; p.end < end && r->rule != w->log->without;) {
            p = process_at(w, p.end, end);
            r->apply(w, &p);
        }
        for (uint32_t i = 0; i < w->claims.count; i++) {
            w->claims.list[i].rule = r->rule;
            w->claims.list[i].state = r->state;
        }
        if (w->claims.count > 0)
            cover(w, &spans);
    }
    for (uint32_t i = 0; i < spans.count; i++) {
        struct member_span *span = &spans.list[i];
        const bool has_one_line = span->first == span->last;
        span->member = member;
        span->first = keep(w, span->first);
        span->last = has_one_line ? span->first : keep(w, span->last);
        ARRAY_APPEND(NULL, all->spans, all->count, *span);
    }
    free(spans.list);
}

void histories_find(struct histories *all, const struct log_events *log)
{
    struct walk w = {.log = log};
    all->of = arena_array(log->arena, log->member_count + 1, sizeof *all->of);
    array_make_room(NULL, &all->spans, 0, sizeof *all->spans);
    struct sightings batch = {0};
    const struct sighting *s = NULL;
    for (uint32_t m = 1; m <= log->member_count; m++) {
        if (m > batch.last) {
            batch.first = (name_id) m;
            batch.last = (name_id) (m + log->member_count / BATCHES);
            sightings_find(&batch, log);
            s = batch.list;
        }
        const struct sighting *begin = s;
        for (; s < batch.list + batch.count && s->member == m; s++)
            if (s->kind <= SEEN_TRACE)
                all->of[m].last_line = s->at;
        if (log->end != 0 && (s > begin || log->members[m].is_candidate))
            add_history(all, &w, (name_id) m, begin, s);
    }
    free(batch.list);
    free(w.claims.list);
    const struct member_span *span = all->spans;
    for (uint32_t m = 0; m <= log->member_count; m++) {
        all->of[m].spans = span;
        while (span < all->spans + all->count && span->member == m)
            span++;
        all->of[m].spans_end = span;
    }
}

void histories_close(struct histories *all)
{
    free(all->spans);
}

/* ---- Queries --------------------------------------------------------------------------------- */

const struct member_span *history_seek(const struct history *h, sim_ns at)
{
    const struct member_span *low = h->spans, *high = h->spans_end;
    BISECT(low, high, middle->to < at);
    return low;
}

const struct member_span *history_span_in(const struct history *h, enum member_state state,
                                          sim_ns from, sim_ns to)
{
    for (const struct member_span *s = history_seek(h, from); s < h->spans_end && s->from <= to;
         s++)
        if (s->state == state)
            return s;
    return NULL;
}

/* A paused member logs again when it resumes, and reporters repeat their errors for a while after
 * that. So only a much earlier line proves that it ran. */
bool history_was_running(const struct member_span *span)
{
    return span->state == MEMBER_UNREACHABLE && span->quiet_until + STALE < span->to;
}

sim_ns history_return(const struct history *h, const struct member_span *span)
{
    if (span->last->kind == SEEN_ANSWER && !dates_return(span->last))
        return later(span->to, span->last->at);
    if (span->last->kind == SEEN_START || span->last->kind == SEEN_ANSWER)
        return span->to;
    while (++span < h->spans_end)
        if (span->state == MEMBER_UP || span->state == MEMBER_NEVER_JOINED)
            return span->from;
    return TIME_NONE;
}

const struct presence *presences_until(const struct log_events *log, sim_ns until)
{
    struct presence *all = arena_array(log->arena, log->member_count + 1, sizeof *all);
    const struct log_event *end = log_seek(log, until + 1);
    for (const struct log_event *e = log->events; e < end; e++) {
        struct presence *p = &all[e->who];
        if (e->who == 0)
            continue;
        /* Some followers log only that they became followers. Members without a leader log that,
         * too, so it does not count for `joined`. */
        if (event_is(e, JOINING_KINDS | KIND(STEPS_DOWN) | KIND(BEGINS))) {
            p->is_in = true;
        } else if (event_is(e, ENDING_KINDS | KIND(TIMES_OUT) | KIND(LEAVES) | KIND(LACKS))) {
            p->left = p->is_in ? e->at : p->left;
            p->is_in = false;
        }
        p->joined = event_is(e, JOINING_KINDS) ? e->at : p->joined;
        p->start = e->kind == LINE_STARTS ? e : p->start;
        p->latest = e;
    }
    return all;
}
