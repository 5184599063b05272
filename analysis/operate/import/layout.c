/* Finds how the processes stand to each other: the size of the store, members that cannot reach
 * each other, and shared machines. */
#include <string.h>
#include <strings.h>

#include "analysis/base/array.h"
#include "analysis/operate/import/addresses.h"
#include "analysis/operate/import/election.h"

/* ---- The store ------------------------------------------------------------------------------- */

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

/* ---- Equal addresses ------------------------------------------------------------------------- */

static bool has_address_of(const struct member *a, const struct member *b)
{
    const bool has_address = a->port != 0 && *a->host != '\0';
    return has_address && a->port == b->port && strcasecmp(a->host, b->host) == 0
           && a->item->file == b->item->file;
}

static void check_addresses(struct cluster *c)
{
    const struct member *duplicate = NULL;
    uint32_t addresses = 0;
    for (const struct member *m = c->members; m < c->members + c->nodes.count; m++) {
        const struct member *first = c->members;
        while (first < m && !has_address_of(first, m))
            first++;
        addresses += first == m;
        duplicate = duplicate == NULL && first < m ? m : duplicate;
    }
    if (duplicate == NULL)
        return;
    if (2 * addresses > c->nodes.count) {
        cluster_leave_out(c, duplicate->item, "same_address",
                          "members have the same address and port, so the others reach only one of "
                          "them, and the real cluster tolerates fewer failures");
        return;
    }
    c->unreachable = duplicate->item;
    cluster_note(c, duplicate->item,
                 "no quorum can form, because members have the same address and port, %s:%lu. So "
                 "the scenario loses every message; give each member its own address",
                 duplicate->host, duplicate->port);
}

/* ---- Machines that members and watchers share ------------------------------------------------ */

/* A process whose files show its address. */
struct resident {
    const struct item *item;
    const char *host, *port;
    bool is_watcher;
    uint32_t machine; /* 0: nothing else has its address */
};

struct residents {
    struct resident *list;
    uint32_t count;
};

/* The containers of a pod have the name and the file of their workload. */
static bool share_a_pod(const struct process *a, const struct process *b)
{
    return a->file == b->file && strcmp(a->name, b->name) == 0
           && process_item(a, "@workload") != NULL && process_item(b, "@workload") != NULL;
}

static const struct item *find_pairs(const struct cluster *c)
{
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct process *p = &participant->process;
        if (participant->role != PARTICIPANT_VOTER)
            continue;
        const struct item *item = profile_finds(&c->profile, "together_if", p, NULL);
        if (item != NULL)
            return item;
        if (starts_two_programs(&c->profile, p))
            return process_item(p, "@program");
        FOR_EACH_PARTICIPANT (o, c->election)
            if (o->role == PARTICIPANT_UNSTATED && share_a_pod(p, &o->process))
                return process_item(p, "@workload");
    }
    return NULL;
}

/* Gives each watcher that has no machine yet one with a server that has none. */
static void pair_the_rest(struct cluster *c)
{
    uint32_t *watchers = c->machines + c->nodes.count;
    for (uint32_t node = 0, watcher = 0; node < c->nodes.count; node++) {
        while (watcher < c->watchers.count && watchers[watcher] != 0)
            watcher++;
        if (c->machines[node] == 0 && watcher < c->watchers.count)
            c->machines[node] = watchers[watcher] = ++c->machine_count;
    }
}

/* ---- The same address is the same machine ---------------------------------------------------- */

/* The first address of `127.0.0.1 -::1 10.0.0.5` that not every machine has; or "". It can be a
 * placeholder, so it is not safe to print. */
static const char *own_host(struct cluster *c, const char *addresses)
{
    for (const char *at = addresses; *at != '\0'; at += strspn(at, " ")) {
        at += *at == '-';
        const size_t length = strcspn(at, " ");
        const char *text = text_copy(&c->arena, at, length);
        const char *host = is_named_placeholder(text) ? text : clean_name(text);
        if (*host != '\0' && !is_one_of(host, "127.0.0.1 localhost ::1 0.0.0.0 :: ::0"))
            return host;
        at += length;
    }
    return "";
}

/* Two processes cannot bind one port, so the second file is a copy. */
static bool is_copy(const struct residents *all, const struct resident *r)
{
    for (uint32_t i = 0; i < all->count; i++) {
        const struct resident *known = &all->list[i];
        if (known->is_watcher == r->is_watcher && is_same_host(known->host, r->host)
            && strcmp(known->port, r->port) == 0)
            return true;
    }
    return false;
}

static struct residents find_residents(struct cluster *c)
{
    struct residents all = {0};
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct item *item
            = profile_finds(&c->profile, "machine_at", &participant->process, NULL);
        const struct item *port
            = profile_finds(&c->profile, "own_port", &participant->process, NULL);
        if (participant->role > PARTICIPANT_UNSTATED || item == NULL || item_doubt(item) != NULL)
            continue;
        const struct resident r = {item, own_host(c, item->value), port != NULL ? port->value : "",
                                   .is_watcher = participant->role == PARTICIPANT_VOTER};
        if (*r.host != '\0' && !is_copy(&all, &r))
            ARRAY_APPEND(&c->arena, all.list, all.count, r);
    }
    return all;
}

/* A server takes the place of the member with its address, if the files list the members. */
static void settle(struct cluster *c, const struct resident *r)
{
    const uint32_t end = c->nodes.count + (r->is_watcher ? c->watchers.count : 0);
    uint32_t place = r->is_watcher ? c->nodes.count : cluster_node(c, r->host);
    if (!r->is_watcher && (place == end || c->machines[place] != 0))
        place = 0;
    while (place < end && c->machines[place] != 0)
        place++;
    if (place < end)
        c->machines[place] = r->machine;
}

static void share_by_address(struct cluster *c)
{
    const struct residents all = find_residents(c);
    uint32_t pairs = 0;
    for (uint32_t i = 0; i < all.count; i++) {
        struct resident *r = &all.list[i], *first = all.list;
        while (!is_same_host(first->host, r->host))
            first++;
        if (first == r)
            continue;
        if (first->machine == 0) {
            first->machine = ++c->machine_count;
            pairs += first->is_watcher != r->is_watcher;
            settle(c, first);
        }
        r->machine = first->machine;
        settle(c, r);
        c->together = c->together != NULL ? c->together : r->item;
    }
    /* The files of one machine usually stand for all machines. */
    if (pairs > 0 && 2 * pairs == all.count)
        pair_the_rest(c);
}

/* `$ip:2380` and `${ip}:2480`. With equal ports, the text only hides several hosts, as in an
 * example with `<ip>:2380` for each member. */
static bool differ_only_in_port(const char *a, const char *b)
{
    for (int depth = 0;; a++, b++) {
        for (; *a == '{' || *a == '}'; a++)
            depth += *a == '{' ? 1 : -1;
        b += strspn(b, "{}");
        if (*a != *b || *a == '\0')
            return false;
        if (*a == ':' && depth == 0) /* `${hosts:0:8}` has no port */
            return strcmp(a, b) != 0;
    }
}

static bool share_a_host(const struct member *a, const struct member *b)
{
    if (a->placeholder != NULL && b->placeholder != NULL)
        return differ_only_in_port(a->placeholder, b->placeholder);
    return !is_loopback(b->host) && !is_wildcard(b->host) && is_same_host(a->host, b->host);
}

static void share_listed_addresses(struct cluster *c)
{
    for (uint32_t i = 0; i < c->nodes.count; i++) {
        const struct member *m = &c->members[i];
        uint32_t first = 0;
        while (first < i && !share_a_host(&c->members[first], m))
            first++;
        if (first == i)
            continue;
        if (c->machines[first] == 0)
            c->machines[first] = ++c->machine_count;
        c->machines[i] = c->machines[first];
        c->together = m->item;
    }
}

/* Members that meet on loopback addresses can only run on one machine. */
static bool share_loopback(struct cluster *c)
{
    uint32_t listed = 0;
    while (listed < c->nodes.count && is_loopback(c->members[listed].host))
        listed++;
    c->together = listed > 1 && listed == c->nodes.count ? c->members->item : c->loopback;
    if (c->together == NULL)
        return false;
    for (uint32_t i = 0; i < c->nodes.count + c->watchers.count; i++)
        c->machines[i] = c->machine_count = 1;
    cluster_note_gap(c, c->together,
                     "all members have loopback addresses, so they share one machine, or cannot "
                     "form a cluster. If production has other addresses, give its files");
    return true;
}

static void find_neighbours(struct cluster *c)
{
    c->machines = arena_array(&c->arena, c->nodes.count + c->watchers.count, sizeof *c->machines);
    if (share_loopback(c))
        return;
    if (c->watchers.count == 0) {
        share_listed_addresses(c);
        return;
    }
    c->together = find_pairs(c);
    if (c->together != NULL)
        pair_the_rest(c);
    else
        share_by_address(c);
}

bool cluster_find_layout(struct cluster *c)
{
    find_store(c);
    check_addresses(c);
    find_neighbours(c);
    return input_good(&c->input);
}
