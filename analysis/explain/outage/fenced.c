#include "analysis/explain/outage/fenced.h"

#include <inttypes.h>

#include "analysis/explain/history/replay.h"
#include "analysis/record/phrase_node.h"
#include "analysis/settings/fixes.h"

struct search {
    struct sim_range outage;
    node_id newest;
    uint64_t accepted;
    uint64_t writes, fenced_writes; /* during the outage: all, and those of the newest leader */
    struct fenced_leader last;
};

static void on_record(void *context, const struct world *, const struct record *r)
{
    struct search *s = context;
    if (r->kind == RECORD_LED) {
        s->newest = r->node;
        return;
    }
    if (r->detail == OPERATION_ACCEPTED)
        s->accepted = r->term;
    if (r->at < s->outage.min || r->at >= s->outage.max)
        return;
    s->writes++;
    if (r->detail == OPERATION_REJECTED && r->term < s->accepted) {
        s->fenced_writes += r->node == s->newest;
        if (r->node == s->newest || s->fenced_writes == 0)
            s->last = (struct fenced_leader){r->node, r->term, .accepted = s->accepted};
    }
}

bool fenced_leader_find(const struct run_record *record, struct sim_range outage,
                        struct fenced_leader *found, struct failure *failure)
{
    struct search s = {outage, .newest = NODE_NONE, .last.node = NODE_NONE};
    const struct observer observer
        = {&s, INTEREST(LED) | INTEREST(OPERATION), .on_record = on_record};
    *found = (struct fenced_leader){.node = NODE_NONE};
    if (record->scenario->workload.guard != GUARD_FENCING)
        return true;
    if (!replay_observed(record, &observer, failure))
        return false;
    *found = s.last;
    found->is_cause = 2 * s.fenced_writes > s.writes;
    return true;
}

void fenced_leader_print(FILE *out, const struct scenario *s, const struct fenced_leader *leader)
{
    fprintf(out,
            "fencing rejected the writes of %s, because its token was %" PRIu64
            ", and the resource had seen %" PRIu64 ".",
            phrase_node(s, leader->node).text, leader->token, leader->accepted);
    if (lock_tokens_restart(s))
        fputs(" A restart of the store resets the tokens (`stored_as: volatile_key`).", out);
}
