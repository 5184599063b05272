#include "analysis/program/server_file/output.h"

#include <ctype.h>
#include <string.h>

#include "analysis/program/server_file/causes.h"
#include "analysis/program/server_file/server.h"
#include "sim/observer.h"

/* Whether the text is the word, or the word and then a port or a domain. */
static bool begins_with(struct span text, const char *word)
{
    const size_t length = strlen(word);
    return length > 0 && text.length >= length && memcmp(text.text, word, length) == 0
           && (text.length == length || !isalnum((unsigned char) text.text[length]));
}

node_id output_member_called(const struct hosting *h, const struct node *self, struct span text)
{
    for (node_id id = 0; id < node_count(self); id++) {
        const uint32_t number = hosting_number_of(h, id);
        char name[16], address[32];
        (void) snprintf(name, sizeof name, "n%u", number);
        (void) snprintf(address, sizeof address, "10.0.%u.%u", number / 256, number % 256);
        if (begins_with(text, name) || begins_with(text, address)
            || begins_with(text, h->lives[number - 1].own_id))
            return id;
        const char *hostname = h->lives[number - 1].hostname;
        if (strcmp(hostname, "localhost") != 0 && begins_with(text, hostname))
            return id;
    }
    return NODE_NONE;
}

/* Of several reasons in one event, the first is the cause. */
static void note_reason(struct shown *s, enum line_kind kind, bool hands_over)
{
    if (s->view.role != ROLE_LEADER || s->has_reason)
        return;
    s->has_reason = true;
    if (kind == LINE_LOST_QUORUM)
        s->reason = STEP_DOWN_LOST_QUORUM;
    else if (kind == LINE_LOST_LEASE || kind == LINE_EXPIRED)
        s->reason = STEP_DOWN_LEASE_EXPIRED;
    else if (kind == LINE_HANDS_OVER || kind == LINE_RESIGNS || hands_over)
        s->reason = STEP_DOWN_TRANSFER;
    else if (kind == LINE_OUTBID || kind == LINE_FOLLOWS)
        s->reason = STEP_DOWN_HIGHER_TERM;
    else
        s->has_reason = false;
}

static void become(struct shown *s, enum role role, node_id leader)
{
    s->view.role = role;
    s->view.leader = leader;
}

/* ZooKeeper chooses its term only after the election. No invariant may depend on the guess. */
static bool guesses_term_of_candidate(const struct program *p)
{
    return !p->server->patterns.has_candidate_terms
           && (p->hello.algorithm.promises & INVARIANTS_OF_TERMS) == ELECTION_SAFETY;
}

/* Returns whether the event concerns the role. A leader that begins to shut down still leads. */
static bool follow(struct hosting *h, const struct node *self, const struct line_event *e,
                   struct shown *s)
{
    struct life *life = &h->lives[h->turn.node];
    const node_id peer = output_member_called(h, self, e->peer);
    if (e->me.length > 0)
        (void) snprintf(life->own_id, sizeof life->own_id, "%.*s", (int) e->me.length, e->me.text);
    if (e->kind == LINE_LEADS || e->kind == LINE_SERVES) {
        become(s, ROLE_LEADER, node_self(self));
        h->mishaps.has_seen_leader = true;
    } else if (e->kind == LINE_TRANSFER) {
        life->transfers = true;
    } else if (e->kind == LINE_FOLLOWS && peer != node_self(self)) {
        const bool may_be_self = peer == NODE_NONE && e->peer.length > 0 && *life->own_id == '\0';
        h->mishaps.has_doubtful_step_down |= may_be_self && s->view.role == ROLE_LEADER;
        note_reason(s, e->kind, life->transfers);
        become(s, ROLE_FOLLOWER, peer);
        life->transfers = false;
    } else if (e->kind == LINE_TIMES_OUT && s->view.role != ROLE_LEADER) {
        become(s, ROLE_PRE_CANDIDATE, NODE_NONE);
    } else if (e->kind == LINE_LEAVES && s->view.role == ROLE_FOLLOWER) {
        become(s, ROLE_FOLLOWER, NODE_NONE);
    } else if ((line_kinds[e->kind].traits & TRAIT_ENDS) != 0 && e->kind != LINE_STOPS) {
        note_reason(s, e->kind, life->transfers);
        become(s, e->kind == LINE_STANDS ? ROLE_CANDIDATE : ROLE_FOLLOWER, NODE_NONE);
    } else if (e->kind != LINE_TERM) {
        return false;
    }
    if (e->has_term)
        s->view.term = e->term;
    else if (e->kind == LINE_STANDS && guesses_term_of_candidate(h->program))
        s->view.term = h->highest_term + 1;
    return true;
}

void output_show_role(struct hosting *h, struct announcer *a, struct node *self)
{
    const struct line_patterns *patterns = &h->program->server->patterns;
    struct life *life = &h->lives[h->turn.node];
    struct shown s = {.view = a->view, .has_term = patterns->has_terms};
    bool has_changed = h->turn.is_start;
    if (h->turn.is_start) {
        s.view
            = (struct node_view){.term = life->term, .leader = NODE_NONE, .voted_for = NODE_NONE};
        life->transfers = false;
        conduct_note_role(h, false, ROLE_FOLLOWER);
    }
    for (struct span line = {0}; child_next_line(h->asked, &line);) {
        struct line_event events[PATTERNS_PER_LINE_MAX];
        if (causes_is_remark(line))
            continue;
        const int count = line_patterns_match(patterns, line, events);
        mishaps_watch_line(h, line, events, count);
        bool concerns_role = false;
        for (int i = 0; i < count; i++) {
            const enum role before = s.view.role;
            concerns_role |= follow(h, self, &events[i], &s);
            if (s.view.role != before || events[i].kind == LINE_STANDS)
                conduct_note_role(h, before == ROLE_LEADER, s.view.role);
        }
        hosting_note_line(h, &line, !concerns_role);
        has_changed |= concerns_role;
    }
    s.is_transfer = life->transfers;
    if (has_changed)
        role_announce(h, a, self, &s);
    if (s.view.role == ROLE_CANDIDATE)
        life->transfers = false;
    life->term = s.view.term;
}
