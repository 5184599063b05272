#include "analysis/program/protocol/role.h"

#include "analysis/program/protocol/reading.h"
#include "analysis/program/store/store.h"
#include "sim/observe/properties.h"
#include "sim/observer.h"

/* A follower that knows nobody needs no term. */
static bool read_term(struct hosting *h, struct json_span value, struct shown *s)
{
    const uint32_t need_terms = h->program->hello.algorithm.promises & INVARIANTS_OF_TERMS;
    s->has_term = !json_span_is_null(value);
    if (!s->has_term)
        return need_terms == 0
               || (s->view.role < ROLE_CANDIDATE && s->view.leader == NODE_NONE
                   && s->view.voted_for == NODE_NONE)
               || failure_set_user(&h->failure,
                                   "left out `term`, but its invariant %s needs terms; code "
                                   "without terms can declare one_leader",
                                   property_name(need_terms & -need_terms));
    return json_span_count(value, INT64_MAX - 1, &s->view.term)
           || reading_refuse(value, "`term`", "a whole number from 0 on", &h->failure);
}

static bool read_log(struct hosting *h, struct json_span index, struct json_span term,
                     struct node_view *view)
{
    static const char expected[] = "a whole number from 0 on";
    if ((h->program->hello.algorithm.view_lacks & VIEW_LOG) != 0)
        return (json_span_is_null(index) && json_span_is_null(term))
               || failure_set_user(&h->failure, "reported its log without `log` in `reports`");
    return (json_span_count(index, UINT32_MAX, &view->last_index)
            || reading_refuse(index, "`last_index`", expected, &h->failure))
           && (json_span_count(term, INT64_MAX - 1, &view->last_term)
               || reading_refuse(term, "`last_term`", expected, &h->failure));
}

static bool read_commit(struct hosting *h, struct json_span index, struct json_span term,
                        struct node_view *view)
{
    if (!h->program->hello.asks[ASKS_WRITE])
        return (json_span_is_null(index) && json_span_is_null(term))
               || failure_set_user(&h->failure, "reported a commit without `write` in `events`");
    if (!json_span_count(index, view->last_index, &view->commit_index))
        return reading_refuse(index, "`commit_index`", "a whole number from 0 to `last_index`",
                              &h->failure);
    return json_span_is_null(term) || json_span_count(term, view->last_term, &view->commit_term)
           || reading_refuse(term, "`commit_term`", "a whole number from 0 to `last_term`",
                             &h->failure);
}

static bool read_view(struct hosting *h, const struct node *self, struct json_span object,
                      struct shown *s)
{
    enum {
        ROLE,
        TERM,
        LEADER,
        VOTE,
        UNTIL,
        REASON,
        LAST_INDEX,
        LAST_TERM,
        COMMIT,
        COMMIT_TERM,
        COUNT
    };
    static const char *const keys[COUNT + 1]
        = {"role",   "term",       "leader",    "vote",         "until",
           "reason", "last_index", "last_term", "commit_index", "commit_term"};
    static const char *const roles[] = {"follower", "pre_candidate", "candidate", "leader", NULL};
    static const char *const reasons[]
        = {"higher_term", "lost_quorum", "lease_expired", "transfer", "stop", NULL};
    struct json_span v[COUNT] = {{0}};
    struct node_view *view = &s->view;
    unsigned role;
    sim_ns until;
    *s = (struct shown){.view = {.leader = NODE_NONE, .voted_for = NODE_NONE}};
    if (!reading_object(object, "`view`", keys, v, &h->failure)
        || !reading_choice(v[ROLE], "`role`", roles, &role, &h->failure)
        || !reading_time(v[UNTIL], "`until`", &until, &h->failure)
        || (!json_span_is_null(v[LEADER])
            && !hosting_read_node(h, self, v[LEADER], "`leader`", &view->leader))
        || (!json_span_is_null(v[VOTE])
            && !hosting_read_node(h, self, v[VOTE], "`vote`", &view->voted_for)))
        return false;
    s->has_reason = !json_span_is_null(v[REASON]);
    if (s->has_reason && !reading_choice(v[REASON], "`reason`", reasons, &s->reason, &h->failure))
        return false;
    view->role = (enum role) role;
    s->is_transfer
        = s->has_reason && s->reason == STEP_DOWN_TRANSFER && h->program->hello.asks[ASKS_TRANSFER];
    if (!read_term(h, v[TERM], s) || !read_log(h, v[LAST_INDEX], v[LAST_TERM], view)
        || !read_commit(h, v[COMMIT], v[COMMIT_TERM], view))
        return false;
    if (view->role == ROLE_LEADER && until <= node_monotonic(self)) {
        view->role = ROLE_FOLLOWER;
        s->has_reason = true;
        s->reason = STEP_DOWN_LEASE_EXPIRED;
    }
    if (view->role == ROLE_LEADER && until != SIM_FOREVER)
        view->lease_until = until;
    /* Many libraries remember the last leader until they learn of the next one. */
    if (view->role == ROLE_LEADER)
        view->leader = node_self(self);
    else if (view->role != ROLE_FOLLOWER || view->leader == node_self(self))
        view->leader = NODE_NONE;
    return true;
}

/* Without terms, each leadership gets the next number, and followers take that of their leader. */
static uint64_t number_for(const struct hosting *h, const struct announcer *a,
                           const struct node_view *now)
{
    if (now->role == ROLE_LEADER)
        return a->leads ? a->led_term : h->highest_term + 1;
    if (now->role == ROLE_CANDIDATE && (a->view.role != now->role || h->turn.is_start))
        return h->highest_term + 1;
    if (now->leader != NODE_NONE)
        return h->lives[hosting_number_of(h, now->leader) - 1].led_term;
    return a->view.term;
}

static void step_down(struct announcer *a, struct node *self, enum step_down_reason why)
{
    node_step_down(self, a->led_term, why);
    a->leads = false;
}

static void end_leadership(const struct hosting *h, struct announcer *a, struct node *self,
                           const struct shown *s)
{
    const struct world *w = h->run->world;
    if (s->has_reason)
        step_down(a, self, s->reason);
    else if (world_is_stopping(w, world_current_node(w)))
        step_down(a, self, STEP_DOWN_STOP);
    else if (h->program->hello.algorithm.only_holds_lock)
        step_down(a, self, STEP_DOWN_LEASE_EXPIRED);
    else
        announce_loss(a, self, s->view.term);
}

/* Announces the steps from the last view to this one, in the order in which a node takes them. */
static void announce_steps(const struct hosting *h, struct announcer *a, struct node *self,
                           const struct shown *s)
{
    const struct node_view before = a->view, now = s->view;
    const bool new_term = h->turn.is_start || now.term != before.term;
    const bool is_new = new_term || before.role != now.role;
    const bool remembers_vote = h->turn.is_start && now.role < ROLE_CANDIDATE;
    if (a->leads && (now.role != ROLE_LEADER || new_term))
        end_leadership(h, a, self, s);
    if (now.role == ROLE_FOLLOWER)
        announce(a, self, now);
    else if (now.role == ROLE_PRE_CANDIDATE && is_new)
        node_pre_campaign(self, now.term + 1);
    else if (now.role == ROLE_CANDIDATE && is_new)
        node_campaign(self, now.term, s->is_transfer ? CAMPAIGN_TRANSFER : CAMPAIGN_TIMEOUT);
    if (now.voted_for != NODE_NONE && !remembers_vote
        && (new_term || now.voted_for != before.voted_for))
        node_vote(self, now.term, now.voted_for);
    announce(a, self, now);
}

void role_announce(struct hosting *h, struct announcer *a, struct node *self, struct shown *s)
{
    const sim_ns until = a->view.lease_until;
    if (!s->has_term)
        s->view.term = number_for(h, a, &s->view);
    announce_steps(h, a, self, s);
    if (a->leads) {
        h->lives[h->turn.node].led_term = s->view.term;
        h->highest_term = s->view.term > h->highest_term ? s->view.term : h->highest_term;
    }
    if (s->view.lease_until == 0)
        node_clear_timer(self, TIMER_ROLE_END);
    else if (s->view.lease_until != until)
        node_set_timer(self, TIMER_ROLE_END, s->view.lease_until - node_monotonic(self));
}

bool role_show(struct hosting *h, struct announcer *a, struct node *self, struct json_span view)
{
    struct shown s;
    if (!read_view(h, self, view, &s))
        return false;
    role_announce(h, a, self, &s);
    return true;
}

void role_end(struct announcer *a, struct node *self)
{
    struct node_view now = a->view;
    now.role = ROLE_FOLLOWER;
    now.leader = NODE_NONE;
    now.lease_until = 0;
    node_clear_timer(self, TIMER_ROLE_END);
    step_down(a, self, STEP_DOWN_LEASE_EXPIRED);
    announce(a, self, now);
}

void role_look_at_clock(struct announcer *a, struct node *self)
{
    if (a->view.lease_until != 0 && a->view.lease_until <= node_monotonic(self))
        role_end(a, self);
}
