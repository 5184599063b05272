#include "sim/observe/voters.h"

#include <string.h>

#define NO_TALLY UINT32_MAX
#define TALLIES_MAX 64u /* of one candidate: terms that it can still win, or vote in */

struct pledge { /* what a node must respect after a crash */
    uint64_t term, voted_in;
    node_id candidate;
};

struct write { /* of a pledge that is on its way to the disk */
    struct pledge pledge;
    sim_ns written_at, durable_at;
};

struct voter {
    uint64_t voted_in;                 /* the term of its last vote */
    uint64_t kept_term, kept_voted_in; /* what a crash does not undo: a pledge */
    node_id candidate, kept_candidate;
    uint32_t writing; /* in v->writes, or NO_SLOT */
    uint32_t tally;   /* the first of those of votes for it, or NO_TALLY */
};

struct early_vote {
    uint64_t term;
    node_id voter, candidate;
};

struct tally {
    uint64_t term, weight;
    uint32_t count;
    uint32_t next; /* of the same candidate, or NO_TALLY */
    /* the voters' bits follow */
};

static struct tally *tally_at(const struct voters *v, uint32_t index)
{
    sim_assert(index < v->capacity);
    return (struct tally *) (void *) ((unsigned char *) v->tallies
                                      + (size_t) v->tally_size * index);
}

static struct tally *find_tally(const struct voters *v, node_id candidate, uint64_t term)
{
    sim_assert(candidate < v->scenario->nodes);
    for (uint32_t at = v->members[candidate].tally; at != NO_TALLY; at = tally_at(v, at)->next)
        if (tally_at(v, at)->term == term)
            return tally_at(v, at);
    return NULL;
}

static struct tally *clear_tally(const struct voters *v, struct tally *t, uint64_t term,
                                 uint32_t next)
{
    memset(t, 0, v->tally_size);
    t->term = term;
    t->next = next;
    return t;
}

/* Finds a tally of the candidate that is no longer needed: its term is over for the candidate for
 * good. If the candidate has very many tallies, this is the oldest one. */
static struct tally *spare_tally(const struct voters *v, node_id candidate)
{
    struct tally *oldest = NULL;
    uint32_t count = 0;
    for (uint32_t at = v->members[candidate].tally; at != NO_TALLY; at = tally_at(v, at)->next) {
        struct tally *t = tally_at(v, at);
        if (oldest == NULL || t->term < oldest->term)
            oldest = t;
        count++;
    }
    if (oldest == NULL || oldest->term < v->members[candidate].kept_voted_in
        || count == TALLIES_MAX)
        return oldest;
    return NULL;
}

/* Votes for a candidate are counted by term. If candidates take turns, a candidate can get votes
 * for a later term while it can still win an earlier one. A crash can undo the vote that it gave
 * itself in a later term. It cannot win a term after which it has voted durably, unless it
 * has lost its disk and votes for itself in that term. */
static struct tally *tally_of(struct voters *v, node_id voter, node_id candidate, uint64_t term)
{
    struct voter *c = &v->members[candidate];
    struct tally *t = find_tally(v, candidate, term);
    const bool is_over = term < c->kept_voted_in && voter != candidate;
    if (t != NULL || is_over)
        return t;
    t = spare_tally(v, candidate);
    if (t != NULL)
        return clear_tally(v, t, term, t->next);
    if (!memory_reserve(v->memory, &v->tallies, &v->capacity, v->tally_size, v->count + 1)) {
        v->out_of_memory = true;
        return NULL;
    }
    t = clear_tally(v, tally_at(v, v->count), term, c->tally);
    c->tally = v->count++;
    return t;
}

static void count_vote(struct voters *v, node_id voter, uint64_t term, node_id candidate)
{
    sim_assert(voter < v->scenario->nodes);
    struct tally *t = tally_of(v, voter, candidate, term);
    if (t == NULL)
        return;
    uint64_t *words = (uint64_t *) (void *) (t + 1);
    uint64_t bit = UINT64_C(1) << (voter % 64);
    if (words[voter / 64] & bit)
        return;
    words[voter / 64] |= bit;
    t->count++;
    t->weight += v->scenario->weights == NULL ? 1 : v->scenario->weights[voter];
    sim_assert(t->count <= v->scenario->nodes);
    sim_assert(t->weight <= v->weight);
}

static bool has_vote_of(const struct voters *v, node_id candidate, uint64_t term, node_id voter)
{
    sim_assert(voter < v->scenario->nodes);
    const struct tally *t = find_tally(v, candidate, term);
    if (t == NULL)
        return false;
    const uint64_t *words = (const uint64_t *) (const void *) (t + 1);
    return ((words[voter / 64] >> (voter % 64)) & 1) != 0;
}

/* In a term before the member's last vote. A healthy node has left this term for good. */
static bool voted_for_another(const struct voters *v, node_id voter, uint64_t term,
                              node_id candidate)
{
    sim_assert(voter < v->scenario->nodes);
    for (node_id other = 0; other < v->scenario->nodes; other++)
        if (other != candidate && has_vote_of(v, other, term, voter))
            return true;
    return false;
}

void voters_send_early(struct voters *v, node_id voter, uint64_t term, node_id candidate)
{
    struct early_vote *early = v->early;
    for (uint32_t i = v->early_count; i-- > 0;) /* a later durable vote has ended these terms */
        if (early[i].term < v->members[early[i].voter].kept_voted_in)
            early[i] = early[--v->early_count];
    if (!memory_reserve(v->memory, &v->early, &v->early_capacity, sizeof *early,
                        v->early_count + 1)) {
        v->out_of_memory = true;
        return;
    }
    early = v->early;
    early[v->early_count++] = (struct early_vote){term, voter, candidate};
}

static bool sent_to_another(const struct voters *v, node_id voter, uint64_t term, node_id candidate)
{
    const struct early_vote *early = v->early;
    for (uint32_t i = 0; i < v->early_count; i++)
        if (early[i].voter == voter && early[i].term == term && early[i].candidate != candidate)
            return true;
    return false;
}

bool voters_vote(struct voters *v, node_id voter, uint64_t term, node_id candidate)
{
    sim_assert(voter < v->scenario->nodes);
    struct voter *m = &v->members[voter];
    bool first = term < m->voted_in ? !voted_for_another(v, voter, term, candidate)
                                    : term > m->voted_in || m->candidate == candidate;
    if (term >= m->voted_in) {
        m->voted_in = term;
        m->candidate = candidate;
    }
    if (candidate < v->scenario->nodes)
        count_vote(v, voter, term, candidate);
    return first && !sent_to_another(v, voter, term, candidate);
}

static void keep(struct voter *m, const struct pledge *p)
{
    sim_assert(p->voted_in <= m->voted_in);
    m->kept_term = p->term;
    m->kept_voted_in = p->voted_in;
    m->kept_candidate = p->candidate;
}

/* Begins to write, or writes more in the same instant. */
static void write_pledge(struct voters *v, const struct world *w, node_id member,
                         const struct pledge *p)
{
    struct voter *m = &v->members[member];
    sim_assert(p->voted_in == m->voted_in);
    if (m->writing == NO_SLOT)
        m->writing = pool_take(v->memory, &v->writes);
    if (m->writing == NO_SLOT) {
        v->out_of_memory = true;
        return;
    }
    *(struct write *) pool_at(&v->writes, m->writing)
        = (struct write){*p, world_now(w), world_disk_done(w, member)};
}

/* What is on its way to the disk is durable, or lost. */
static void end_write(struct voters *v, struct voter *m, bool is_durable)
{
    sim_assert(m->writing != NO_SLOT);
    if (is_durable)
        keep(m, &((const struct write *) pool_at(&v->writes, m->writing))->pledge);
    pool_give(&v->writes, m->writing);
    m->writing = NO_SLOT;
}

/* Votes and terms are durable when everything is that the member has written until now. Writes of
 * one instant belong together, because some algorithms write the vote after the term. */
bool voters_follow_disk(struct voters *v, const struct world *w, node_id member, uint64_t term)
{
    sim_assert(member < v->scenario->nodes);
    struct voter *m = &v->members[member];
    const struct pledge now = {term, m->voted_in, m->candidate};
    if (m->writing != NO_SLOT) {
        const struct write *write = pool_at(&v->writes, m->writing);
        sim_assert(write->written_at <= world_now(w));
        if (write->written_at < world_now(w)) {
            if (write->durable_at > world_now(w) || world_disk_is_stalled(w, member))
                return true;
            end_write(v, m, true);
        }
    }
    if (m->writing == NO_SLOT && world_disks_are_instant(w))
        keep(m, &now);
    if (m->writing == NO_SLOT && term == m->kept_term && now.voted_in == m->kept_voted_in
        && now.candidate == m->kept_candidate)
        return false;
    write_pledge(v, w, member, &now);
    return true;
}

uint64_t voters_crash(struct voters *v, const struct world *w, node_id member)
{
    sim_assert(member < v->scenario->nodes);
    struct voter *m = &v->members[member];
    if (m->writing != NO_SLOT) {
        const struct write *write = pool_at(&v->writes, m->writing);
        end_write(v, m, write->durable_at <= world_now(w) && !world_disk_is_stalled(w, member));
    }
    m->voted_in = m->kept_voted_in;
    m->candidate = m->kept_candidate;
    return m->kept_term;
}

bool voters_are_majority(struct voters *v, node_id candidate, uint64_t term)
{
    const struct tally *t = find_tally(v, candidate, term);
    if (t == NULL)
        return false;
    bool by_count = 2 * (uint64_t) t->count > v->scenario->nodes;
    bool by_weight = 2 * t->weight > v->weight;
    v->counted = v->counted || (by_count && !by_weight);
    v->weighed = v->weighed || (by_weight && !by_count);
    return (by_count || by_weight) && !(v->counted && v->weighed);
}

bool voters_are_majority_of(const struct voters *v, node_id candidate, uint64_t term,
                            struct member_set set)
{
    uint32_t nodes = 0;
    for (node_id id = 0; id < v->scenario->nodes; id++)
        nodes |= has_vote_of(v, candidate, term, id) ? member_bit(id) : 0;
    return member_set_has_majority(set, nodes);
}

bool voters_open(struct voters *v, const struct sim_memory *memory, const struct scenario *scenario)
{
    *v = (struct voters){.memory = memory, .scenario = scenario};
    v->tally_size
        = (uint32_t) (sizeof(struct tally) + (scenario->nodes + 63) / 64 * sizeof(uint64_t));
    for (node_id id = 0; id < scenario->nodes; id++)
        v->weight += scenario->weights == NULL ? 1 : scenario->weights[id];
    v->members = memory_zeroed(memory, scenario->nodes * sizeof *v->members);
    pool_init(&v->writes, sizeof(struct write));
    sim_assert(v->weight > 0);
    return v->members != NULL;
}

void voters_reset(struct voters *v)
{
    const struct initial_state *initial = v->scenario->initial;
    for (node_id id = 0; id < v->scenario->nodes; id++) {
        struct voter *m = &v->members[id];
        *m = (struct voter){.candidate = NODE_NONE,
                            .kept_candidate = NODE_NONE,
                            .writing = NO_SLOT,
                            .tally = NO_TALLY};
        if (initial != NULL && initial[id].vote != 0) {
            m->voted_in = m->kept_voted_in = initial[id].term;
            m->candidate = m->kept_candidate = initial[id].vote - 1;
        }
    }
    pool_reset(&v->writes);
    v->count = v->early_count = 0;
    v->counted = v->weighed = v->out_of_memory = false;
}

void voters_close(struct voters *v)
{
    pool_destroy(v->memory, &v->writes);
    memory_release(v->memory, v->early, v->early_capacity * sizeof(struct early_vote));
    memory_release(v->memory, v->tallies, (size_t) v->capacity * v->tally_size);
    if (v->members != NULL)
        memory_release(v->memory, v->members, v->scenario->nodes * sizeof *v->members);
}
