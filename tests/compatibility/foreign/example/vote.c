#include "vote.h"

#include <stdlib.h>
#include <string.h>

struct vote {
    const struct vote_callbacks *call;
    void *user;
    int self, servers, timeout;
    uint64_t term;
    int voted_for, leader;
    enum vote_role role;
    /* when the leader sends its next heartbeat, or when another server becomes a candidate */
    int64_t due;
    bool granted[]; /* by server: whether it voted for this candidate */
};

static void wait_for_a_leader(struct vote *v)
{
    v->due = v->call->time(v->user) + v->timeout + v->call->random(v->user, v->timeout);
}

struct vote *vote_new(const struct vote_callbacks *callbacks, void *user, int self, int servers,
                      int timeout, uint64_t term, int voted_for)
{
    struct vote *v = calloc(1, sizeof *v + (size_t) servers * sizeof *v->granted);
    if (v == NULL)
        return NULL;
    v->call = callbacks;
    v->user = user;
    v->self = self;
    v->servers = servers;
    v->timeout = timeout;
    v->term = term;
    v->voted_for = voted_for;
    v->leader = VOTE_NOBODY;
    wait_for_a_leader(v);
    return v;
}

void vote_free(struct vote *v)
{
    free(v);
}

static void tell_all(struct vote *v, const struct vote_message *m)
{
    for (int to = 0; to < v->servers; to++)
        if (to != v->self)
            v->call->send(v->user, to, m);
}

static void beat(struct vote *v)
{
    v->due = v->call->time(v->user) + v->timeout / 4;
    tell_all(v, &(struct vote_message){.kind = VOTE_HEARTBEAT, .term = v->term});
}

static void start_election(struct vote *v)
{
    v->role = VOTE_CANDIDATE;
    v->leader = VOTE_NOBODY;
    v->voted_for = v->self;
    v->call->save(v->user, ++v->term, v->self);
    memset(v->granted, 0, (size_t) v->servers * sizeof *v->granted);
    v->granted[v->self] = true;
    wait_for_a_leader(v);
    tell_all(v, &(struct vote_message){.kind = VOTE_REQUEST, .term = v->term});
}

void vote_tick(struct vote *v)
{
    if (v->call->time(v->user) < v->due)
        return;
    if (v->role == VOTE_LEADER)
        beat(v);
    else
        start_election(v);
}

static void follow(struct vote *v, int leader)
{
    v->role = VOTE_FOLLOWER;
    v->leader = leader;
    wait_for_a_leader(v);
}

static void answer(struct vote *v, int candidate, uint64_t term)
{
    bool grant = term == v->term && (v->voted_for == VOTE_NOBODY || v->voted_for == candidate);
    if (grant && v->voted_for == VOTE_NOBODY) {
        v->voted_for = candidate;
        v->call->save(v->user, v->term, candidate);
        wait_for_a_leader(v);
    }
    struct vote_message m = {.kind = VOTE_ANSWER, .term = v->term, .granted = grant};
    v->call->send(v->user, candidate, &m);
}

static void count(struct vote *v, int voter)
{
    int votes = 0;
    v->granted[voter] = true;
    for (int i = 0; i < v->servers; i++)
        votes += v->granted[i];
    if (votes <= v->servers / 2)
        return;
    v->role = VOTE_LEADER;
    v->leader = v->self;
    beat(v);
}

void vote_receive(struct vote *v, int from, const struct vote_message *m)
{
    if (m->term > v->term) {
        v->term = m->term;
        v->voted_for = VOTE_NOBODY;
        v->call->save(v->user, v->term, VOTE_NOBODY);
        if (v->role == VOTE_LEADER)
            wait_for_a_leader(v);
        v->role = VOTE_FOLLOWER;
        v->leader = VOTE_NOBODY;
    }
    if (m->kind == VOTE_REQUEST)
        answer(v, from, m->term);
    else if (m->kind == VOTE_HEARTBEAT && m->term == v->term)
        follow(v, from);
    /* the answer shows an old leader that there is a newer term */
    else if (m->kind == VOTE_HEARTBEAT)
        answer(v, from, m->term);
    else if (m->granted && m->term == v->term && v->role == VOTE_CANDIDATE)
        count(v, from);
}

enum vote_role vote_role(const struct vote *v)
{
    return v->role;
}

uint64_t vote_term(const struct vote *v)
{
    return v->term;
}

int vote_leader(const struct vote *v)
{
    return v->leader;
}
