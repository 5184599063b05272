#include "analysis/explain/outage/quorum_loss.h"

#include <inttypes.h>

#include "analysis/explain/election/cause.h"
#include "analysis/explain/history/replay.h"
#include "analysis/record/member_words.h"
#include "analysis/runner/summary/own_words.h"
#include "sim/cluster/membership.h"

static void find_pruned(struct quorum_loss *q, const struct run_record *record)
{
    const struct scenario *scenario = record->scenario;
    const struct member_rules *rules = scenario->algorithm->members;
    if (!scenario->members_change || rules->changes_by_itself == NULL
        || !rules->changes_by_itself(scenario->config))
        return;
    for (node_id id = 0; id < scenario->nodes; id++) {
        const struct member_row *removal = removal_of(&record->result, id, q->at);
        if (removal == NULL || removal->fault != 0)
            continue;
        q->pruned |= member_bit(id);
        if (removal->at > q->pruned_at)
            q->pruned_at = removal->at;
    }
}

static void count(void *q, const struct world *w)
{
    *(struct quorum_loss *) q = quorum_loss_now(w);
}

bool quorum_loss_find(const struct run_record *record, sim_ns at, struct quorum_loss *q,
                      struct failure *failure)
{
    *q = (struct quorum_loss){.nodes = NULL};
    const bool good = replay_inspect(record, at, count, q, failure);
    q->at = at;
    find_pruned(q, record);
    return good;
}

static struct phrase requirement_of(const struct quorum_loss *q)
{
    switch (q->lack) {
    case LACK_OF_MAJORITY:
    case LACK_OF_WEIGHT:
        return phrase_format("%s", q->is_of_services ? "no majority" : "quorum lost");
    case LACK_OF_QUORUM:
        return phrase_format("quorum of %" PRIu64 " not reached", q->needed);
    case LACK_OF_COUNT:
        return phrase_format("a leader needs %" PRIu64, q->needed);
    case LACK_OF_GROUPS:
        return phrase_format("no quorum of regions");
    }
    sim_unreachable();
}

static struct phrase given_up(const struct quorum_loss *q)
{
    if (q->gave_up == q->all)
        return phrase_format("each member gave up %s", q->why_gave_up);
    return phrase_format("no member is up; %" PRIu32 " of %" PRIu32 " gave up %s", q->gave_up,
                         q->all, q->why_gave_up);
}

struct phrase quorum_loss_reason(const struct quorum_loss *q)
{
    sim_assert(q->nodes != NULL);
    if (q->gave_up > 0)
        return given_up(q);
    const bool some_lack_data = (q->set.voters & ~q->dead & ~q->isolated & q->behind) != 0;
    if (q->together == 0 && q->lack != LACK_OF_WEIGHT && !some_lack_data)
        return q->is_store ? phrase_format("the store is unavailable")
                           : phrase_format("none of the %s is up", q->nodes);
    const char *detail = some_lack_data   ? " with the data"
                         : q->pruned != 0 ? "; autopilot had removed a server"
                                          : "";
    return phrase_format("%s (%" PRIu32 " of %" PRIu32 " %s available%s)", requirement_of(q).text,
                         q->together, q->all, q->nodes, detail);
}

static void print_nodes(FILE *out, const char *before, uint32_t nodes, const char *one,
                        const char *several)
{
    if (nodes == 0)
        return;
    fputs(before, out);
    member_words_nodes(out, nodes);
    fprintf(out, " %s", plural(member_count(nodes), one, several));
}

static void print_voters(FILE *out, const struct quorum_loss *q)
{
    const uint32_t alive = q->set.voters & ~q->dead;
    fprintf(out, "%" PRIu32 " of %" PRIu32 " voters %s alive", member_count(alive), q->all,
            plural(member_count(alive), "is", "are"));
    print_nodes(out, ": ", q->set.voters & q->dead, "is dead, but was never removed",
                "are dead, but were never removed");
    print_nodes(out, ". ", q->isolated, "is isolated", "are isolated");
    print_nodes(out, ". ", alive & ~q->isolated & q->behind, "has not caught up",
                "have not caught up");
    print_nodes(out, ". ", q->set.learners & ~q->dead, "runs, but has no vote yet",
                "run, but have no vote yet");
    if (q->together < member_count(alive & ~q->isolated & ~q->behind))
        fprintf(out, ". Because of partitions or pauses, at most %" PRIu32 " can reach each other",
                q->together);
    fprintf(out, ". A quorum needs %" PRIu32 ".", q->all / 2 + 1);
    if (q->pruned != 0) {
        fputs(" Autopilot had removed ", out);
        member_words_nodes(out, q->pruned);
        fprintf(out, " %s %s.", plural(member_count(q->pruned), "at", "by"),
                phrase_instant(q->pruned_at).text);
    }
    if (q->is_uncommitted)
        fputs(" Servers act on this set of voters, although it is not the committed one.", out);
}

void quorum_loss_print(FILE *out, const char *before, const struct quorum_loss *q)
{
    if (q->nodes == NULL)
        return;
    fprintf(out, "%sAt %s, ", before, phrase_instant(q->at).text);
    if (q->set.voters != 0)
        print_voters(out, q);
    else if (q->together == 0 && q->is_store)
        fputs("the store was unavailable.", out);
    else if (q->gave_up > 0)
        fprintf(out, "no member was up: %" PRIu32 " of %" PRIu32 " had given up %s.", q->gave_up,
                q->all, q->why_gave_up);
    else if (q->together == 0 && q->lack != LACK_OF_WEIGHT)
        fprintf(out, "none of the %s was up.", q->nodes);
    else if (q->lack == LACK_OF_WEIGHT)
        fprintf(out,
                "there was no quorum: the connected members had %" PRIu32 " of %" PRIu32 " votes.",
                q->together, q->all);
    else if (q->lack == LACK_OF_MAJORITY && !q->is_of_services)
        fprintf(out, "there was no quorum: %" PRIu32 " of %" PRIu32 " %s %s up and connected.",
                q->together, q->all, q->nodes, plural(q->together, "was", "were"));
    else
        fprintf(out, "only %" PRIu32 " of %" PRIu32 " %s %s up and connected: %s.", q->together,
                q->all, q->nodes, plural(q->together, "was", "were"), requirement_of(q).text);
}

void quorum_print_margin(FILE *out, const char *before, const struct quorum_loss *q,
                         const struct run_result *result, uint32_t named)
{
    uint32_t down = q->down_beside_quorum;
    for (node_id id = 0; id < CHANGING_NODES_MAX && named != NO_FAULT; id++)
        down &= fault_hits(result, named, id) ? ~member_bit(id) : UINT32_MAX;
    if (q->nodes != NULL || down == 0)
        return;
    fprintf(out, "%sAt %s, ", before, phrase_instant(q->at).text);
    print_nodes(out, "", down, "was down", "were down");
    fputs(", so a quorum needed every running member.", out);
}
