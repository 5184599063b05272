#include "analysis/explain/outage/quorum_loss.h"

#include <inttypes.h>

#include "algorithms/shared/waits.h"
#include "analysis/explain/election/cause.h"
#include "analysis/explain/past/replay.h"
#include "analysis/record/member_words.h"
#include "analysis/runner/summary/own_words.h"
#include "sim/cluster/membership.h"
#include "sim/cluster/needs.h"
#include "sim/engine/inspect.h"

static bool is_up(const struct world *w, node_id id)
{
    return world_is_running(w, id) && !world_is_paused(w, id);
}

static bool reaches(const struct world *w, node_id a, node_id b)
{
    return is_up(w, a) && is_up(w, b) && world_passes_both_ways(w, a, b);
}

/* The most nodes from `first` to before `end` that one of them reaches, itself included. */
static uint32_t most_together(const struct world *w, node_id first, node_id end)
{
    uint32_t most = 0;
    for (node_id a = first; a < end; a++) {
        uint32_t count = 0;
        for (node_id b = first; b < end; b++)
            count += reaches(w, a, b);
        most = count > most ? count : most;
    }
    return most;
}

static uint32_t isolated_voters(const struct world *w, uint32_t voters)
{
    uint32_t alone = 0;
    bool others_meet = false;
    for (node_id id = 0; id < world_scenario(w)->nodes; id++) {
        if (!member_is_in(voters, id) || !is_up(w, id))
            continue;
        const bool meets = (membership_passing(w, id, reaches) & voters & ~member_bit(id)) != 0;
        alone |= meets ? 0 : member_bit(id);
        others_meet |= meets;
    }
    return others_meet ? alone : 0;
}

/* False if enough voters of this set have the data and reach each other. */
static bool lacks_voters(struct quorum_loss *q, const struct world *w, struct member_set set)
{
    q->together = 0;
    q->all = member_count(set.voters);
    q->behind = membership_behind(w);
    for (node_id id = 0; id < world_scenario(w)->nodes; id++) {
        const uint32_t reached
            = member_count(membership_passing(w, id, reaches) & set.voters & ~q->behind);
        if (member_is_in(set.voters, id) && reached > q->together)
            q->together = reached;
        q->dead |= world_is_running(w, id) ? 0 : member_bit(id);
    }
    if (q->together > q->all / 2)
        return false;
    q->nodes = "voters";
    q->set = set;
    q->isolated = isolated_voters(w, set.voters);
    return true;
}

static void count_voters(struct quorum_loss *q, const struct world *w)
{
    const uint32_t nodes = world_scenario(w)->nodes;
    if (lacks_voters(q, w, membership_committed(w)))
        return;
    for (node_id id = 0; id < nodes; id++)
        if (membership_votes(w, id) && world_is_usable(w, id))
            return;
    for (node_id id = 0; id < nodes && !q->is_uncommitted; id++)
        q->is_uncommitted = membership_votes(w, id) && is_up(w, id)
                            && lacks_voters(q, w, membership_known(w, id));
}

/* True if too few services reach each other for a new leader. */
static bool lacks_services(struct quorum_loss *q, const struct world *w)
{
    const struct scenario *scenario = world_scenario(w);
    const bool is_store = needs_of(scenario).what == NEEDS_STORE;
    const char *services = is_store ? "servers of the store" : own_words(scenario)->voting_services;
    if (services == NULL)
        return false;
    q->all = scenario->services;
    q->together = most_together(w, scenario->nodes, scenario->nodes + q->all);
    if (q->together > q->all / 2) {
        if (is_store || q->together >= own_words_time(scenario, 0, "{quorum}"))
            return false;
        q->lack = LACK_OF_QUORUM;
        q->needed = (uint64_t) own_words_time(scenario, 0, "{quorum}");
    }
    q->nodes = services;
    q->is_store = is_store;
    q->is_of_services = !is_store;
    return true;
}

/* Counts votes in place of members. */
static void count_weights(struct quorum_loss *q, const struct world *w)
{
    const struct scenario *scenario = world_scenario(w);
    bool one_each = true;
    q->all = q->together = 0;
    for (node_id a = 0; a < scenario->nodes; a++) {
        uint32_t votes = 0;
        for (node_id b = 0; b < scenario->nodes; b++)
            votes += reaches(w, a, b) ? scenario->weights[b] : 0;
        q->together = votes > q->together ? votes : q->together;
        q->all += scenario->weights[a];
        one_each &= scenario->weights[a] == 1;
    }
    q->nodes = one_each ? "members" : "votes";
    q->lack = one_each ? LACK_OF_MAJORITY : LACK_OF_WEIGHT;
}

static void count_margin(struct quorum_loss *q, const struct world *w)
{
    const struct scenario *scenario = world_scenario(w);
    uint32_t voters = member_bits_below(scenario->nodes), down = 0;
    if (scenario->members_change)
        voters = membership_committed(w).voters;
    for (node_id id = 0; id < scenario->nodes; id++)
        down |= world_is_running(w, id) ? 0 : member_bit(id);
    if (member_count(voters & ~down) == member_count(voters) / 2 + 1)
        q->down_beside_quorum = voters & down;
}

static void count_given_up(struct quorum_loss *q, const struct world *w)
{
    const struct giving_up *words = giving_up_of(world_scenario(w)->algorithm);
    if (words == NULL)
        return;
    q->why_gave_up = words->exits;
    for (node_id id = 0; id < world_scenario(w)->nodes; id++)
        q->gave_up += world_ended_itself(w, id);
}

static void count(void *context, const struct world *w)
{
    struct quorum_loss *q = context;
    const struct scenario *scenario = world_scenario(w);
    const struct leader_needs needs = needs_of(scenario);
    if (needs.what == NEEDS_MAJORITY && scenario->nodes <= CHANGING_NODES_MAX)
        count_margin(q, w);
    if (scenario->members_change) {
        count_voters(q, w);
        return;
    }
    const uint32_t together = most_together(w, 0, scenario->nodes);
    if (together > 0 && (lacks_services(q, w) || needs.what == NEEDS_STORE))
        return;
    for (node_id id = 0; together > 0 && id < scenario->nodes; id++)
        if (world_can_lead(w, id))
            return;
    q->nodes = "members";
    q->all = scenario->nodes;
    q->together = together;
    q->needed = needs.count;
    q->lack = needs.what == NEEDS_COUNT    ? LACK_OF_COUNT
              : needs.what == NEEDS_GROUPS ? LACK_OF_GROUPS
                                           : LACK_OF_MAJORITY;
    if (together > 0 && needs.what == NEEDS_WEIGHT)
        count_weights(q, w);
    if (together == 0)
        count_given_up(q, w);
}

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

bool quorum_loss_find(const struct run_record *record, sim_ns at, struct quorum_loss *q,
                      struct failure *failure)
{
    *q = (struct quorum_loss){.at = at};
    find_pruned(q, record);
    return replay_inspect(record, at, count, q, failure);
}

struct quorum_loss quorum_loss_now(const struct world *w)
{
    struct quorum_loss q = {.nodes = NULL};
    count(&q, w);
    return q;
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
