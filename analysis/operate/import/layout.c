/* Finds how the processes stand to each other: the size of the store, and members that cannot
 * reach each other. */
#include <strings.h>

#include "analysis/operate/import/election.h"

static struct counted count_store_servers(const struct election *store)
{
    struct counted listed = {0}, containers = {.why = "its containers"};
    bool open = false;
    FOR_EACH_PARTICIPANT (participant, store) {
        uint32_t voters = 0;
        for (const struct listed *e = participant->listed.first; e != NULL; e = e->next)
            voters += e->votes;
        if (participant->listed.unclear == NULL && voters > listed.count)
            listed = (struct counted){voters, participant->listed.first->member.item, NULL};
        const struct item *said
            = profile_finds(store->profile, "count", &participant->process, NULL);
        if (said != NULL && item_number(said) > listed.count)
            listed = (struct counted){item_number(said), said, NULL};
        if (participant->role == PARTICIPANT_VOTER
            && participant->process.kind == PROCESS_CONTAINER) {
            containers.count += participant->process.replicas;
            open |= participant->process.replicas == 0;
        }
    }
    return listed.count > 0 || open ? listed : containers;
}

/* One address can be a balancer, and a list can lack servers. So addresses give only a guess. */
static void find_store(struct cluster *c)
{
    if (c->store != NULL)
        c->store_nodes = count_store_servers(c->store);
    const bool is_known = c->store_nodes.count > 0;
    for (const struct participant *participant = c->election->participants;
         !is_known && participant != NULL; participant = participant->next) {
        const struct member_list list
            = list_read(c, &c->profile, "store_at", &participant->process);
        if (list.unclear == NULL && list.count > 1 && list.count > c->store_nodes.count) {
            c->store_nodes = (struct counted){list.count, list.first->member.item, "its addresses"};
            c->store_guessed = true;
        }
    }
}

static bool has_address_of(const struct member *a, const struct member *b)
{
    const bool has_address = a->port != 0 && *a->host != '\0';
    return has_address && a->port == b->port && strcasecmp(a->host, b->host) == 0
           && a->item->file == b->item->file;
}

static void check_addresses(struct cluster *c)
{
    const struct member *twin = NULL;
    uint32_t addresses = 0;
    for (const struct member *m = c->members; m < c->members + c->nodes.count; m++) {
        const struct member *first = c->members;
        while (first < m && !has_address_of(first, m))
            first++;
        addresses += first == m;
        twin = twin == NULL && first < m ? m : twin;
    }
    if (twin == NULL)
        return;
    if (2 * addresses > c->nodes.count) {
        cluster_leave_out(c, twin->item, "same_address",
                          "members have the same address and port, so the others reach only one of "
                          "them, and the real cluster tolerates fewer failures");
        return;
    }
    c->unreachable = twin->item;
    cluster_note(c, twin->item,
                 "no quorum can form, because members have the same address and port, %s:%lu. So "
                 "the scenario loses every message; give each member its own address",
                 twin->host, twin->port);
}

bool cluster_find_layout(struct cluster *c)
{
    find_store(c);
    check_addresses(c);
    cluster_find_neighbours(c);
    return input_good(&c->input);
}
