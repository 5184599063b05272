/* Commit messages, which are the primary's heartbeats. Replicas answer them only if the primary
 * needs the answers: for its lease (VR Revisited, section 6.3, which does not define the messages),
 * or to find a replica that is less busy. */
#include "algorithms/shared/leader_lease.h"
#include "algorithms/viewstamped_replication/viewstamped_replication.h"

bool vr_answers(const struct vr_config *c)
{
    return c->leader_lease || c->detector.load.aware;
}

/* The lease begins when the primary sent the latest Commit that a quorum has answered. The answer
 * that has just arrived belongs to the Commit of time `sent`. So the search begins there, and goes
 * back. */
static void extend_lease(struct vr *v, const struct node *self, sim_ns sent)
{
    sim_assert(vr_leads(v));
    sim_assert(v->peers != NULL);
    const struct vr_config *c = v->config;
    sim_ns length = leader_lease_length(c->view_change_timeout, c->clock_drift_bound);
    while (c->leader_lease && sim_add(sent, length) > v->lease_until) {
        uint64_t weight = 0;
        sim_ns before
            = INT64_MIN; /* the latest earlier Commit that is some replica's last answer */
        for (node_id id = 0; id < v->count; id++) {
            const struct vr_peer *p = &v->peers[id];
            if (p->known && p->acknowledged >= sent)
                weight += quorum_weight(&c->quorum, self, id);
            else if (p->known && p->acknowledged > before)
                before = p->acknowledged;
        }
        if (weight >= v->quorum)
            v->lease_until = sim_add(sent, length);
        if (weight >= v->quorum || before == INT64_MIN)
            return;
        sent = before;
    }
}

void vr_commit(struct vr *v, struct node *self)
{
    sim_assert(vr_leads(v));
    if (!vr_answers(v->config)) {
        vr_send_to_others(v, self, VR_COMMIT);
        return;
    }
    struct vr_timed_commit m = {.view = v->durable.view, .sent = node_monotonic(self)};
    v->peers[v->self] = (struct vr_peer){.acknowledged = m.sent, .known = true};
    for (node_id id = 0; id < v->count; id++)
        if (id != v->self)
            node_send_after_sync(self, id, VR_TIMED_COMMIT, &m);
    extend_lease(v, self, m.sent);
}

void vr_on_timed_commit(struct vr *v, struct node *self, node_id from,
                        const struct vr_timed_commit *m)
{
    sim_assert(from != v->self);
    vr_follow(v, self, m->view);
    if (vr_leads(v) || v->status != VR_NORMAL)
        return;
    if (v->config->leader_lease)
        v->promised_until = sim_add(node_monotonic(self), v->config->view_change_timeout);
    struct vr_commit_ok answer = {.view = m->view, .sent = m->sent, .load = node_load(self)};
    node_send_after_sync(self, from, VR_COMMIT_OK, &answer);
}

void vr_on_commit_ok(struct vr *v, struct node *self, node_id from, const struct vr_commit_ok *m)
{
    sim_assert(from != v->self);
    if (!vr_leads(v) || m->view != v->durable.view || !vr_answers(v->config))
        return;
    struct vr_peer *p = &v->peers[from];
    if (p->known && p->acknowledged > m->sent)
        return; /* the answer to a later Commit came first */
    *p = (struct vr_peer){.acknowledged = m->sent, .load = m->load, .known = true};
    extend_lease(v, self, m->sent);
}

/* A busy primary starts the next view of the least busy replica. That replica must be below the
 * threshold, and must have answered recently. Among equals, it takes the next one in turn. */
void vr_move_on_if_loaded(struct vr *v, struct node *self)
{
    sim_assert(vr_leads(v));
    const struct vr_config *c = v->config;
    sim_ns since = sim_add(node_monotonic(self), -c->view_change_timeout);
    node_id best = NODE_NONE;
    if (!load_is_high(&c->detector.load, self))
        return;
    for (uint32_t step = 1; step < v->count; step++) {
        node_id id = (v->self + step) % v->count;
        const struct vr_peer *p = &v->peers[id];
        bool fit = p->known && p->acknowledged >= since && p->load < c->detector.load.threshold;
        if (fit && (best == NODE_NONE || p->load < v->peers[best].load))
            best = id;
    }
    sim_assert(best != v->self);
    if (best != NODE_NONE)
        vr_start_view_change(v, self, vr_next_view_of(v, best), CAMPAIGN_TRANSFER);
}
