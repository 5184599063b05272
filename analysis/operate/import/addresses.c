#include "analysis/operate/import/addresses.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define SEEN_MAX 64u /* addresses or ports; the rest is not compared */

bool is_loopback(const char *host)
{
    return path_matches("127.#.#.#", host) || strcasecmp(host, "localhost") == 0
           || strcmp(host, "::1") == 0;
}

bool is_wildcard(const char *host)
{
    return *host == '\0' || is_one_of(host, "0.0.0.0 :: ::0");
}

struct member_list addresses_in(struct cluster *c, const struct item *item, const char *value)
{
    struct member_list list = {0};
    for (const char *at = value; *at != '\0'; at += strspn(at, ", ")) {
        const size_t length = strcspn(at, ", ");
        const char *text = text_copy(&c->arena, at + (*at == '-'), length - (*at == '-'));
        struct listed entry = {address_of(c, text), text, true, NULL};
        entry.member.item = item;
        if (!path_matches("#", text))
            (void) list_add(c, &list, &entry);
        at += length;
    }
    return list;
}

/* ---- Machines -------------------------------------------------------------------------------- */

struct seen {
    struct member addresses[SEEN_MAX]; /* without loopback and wildcards */
    const struct item *ports[SEEN_MAX];
    unsigned address_count, port_count;
    bool has_number, two_machines, one_port_twice;
};

/* /etc/hosts can lead two names to one machine. But then they cannot have the same port. */
static bool are_two_machines(const struct member *a, const struct member *b)
{
    if (is_same_host(a->host, b->host) || is_numeric_host(a->host) != is_numeric_host(b->host))
        return false;
    return is_numeric_host(a->host) || (a->port != 0 && a->port == b->port);
}

static void see_addresses(struct seen *seen, struct member_list list)
{
    for (const struct listed *e = list.first; e != NULL; e = e->next) {
        if (is_loopback(e->member.host) || is_wildcard(e->member.host))
            continue;
        seen->has_number |= is_numeric_host(e->member.host);
        for (unsigned i = 0; i < seen->address_count; i++)
            seen->two_machines |= are_two_machines(&seen->addresses[i], &e->member);
        if (seen->address_count < SEEN_MAX)
            seen->addresses[seen->address_count++] = e->member;
    }
}

static void see_port(struct seen *seen, const struct item *port)
{
    if (port == NULL || item_doubt(port) != NULL || !path_matches("#", port->value))
        return;
    for (unsigned i = 0; i < seen->port_count; i++)
        seen->one_port_twice |= strcmp(seen->ports[i]->file->name, port->file->name) != 0
                                && strcmp(seen->ports[i]->value, port->value) == 0;
    if (seen->port_count < SEEN_MAX)
        seen->ports[seen->port_count++] = port;
}

bool has_several_machines(struct cluster *c)
{
    struct seen seen = {0};
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct process *p = &participant->process;
        if (participant->role == PARTICIPANT_MERGED || participant->role == PARTICIPANT_OFF)
            continue;
        see_addresses(&seen, participant->listed);
        see_addresses(&seen, list_read(c, &c->profile, "joins", p));
        for (uint32_t i = 0; i < p->count; i++)
            if (profile_lists(&c->profile, "addresses", p->items[i]))
                see_addresses(&seen, addresses_in(c, p->items[i], p->items[i]->value));
        see_port(&seen, profile_finds(&c->profile, "own_port", p, NULL));
    }
    return seen.two_machines || (seen.has_number && seen.one_port_twice);
}

/* ---- Lists ----------------------------------------------------------------------------------- */

static bool uses_tls(const struct listed *e)
{
    return strstr(e->text, "https://") != NULL;
}

/* The 3888 of `host:2888:3888`; or 0. */
static unsigned long second_port(const struct listed *e)
{
    const char *host = strstr(e->text, e->member.host);
    const char *first = host != NULL ? strchr(host + strlen(e->member.host), ':') : NULL;
    const char *second = first != NULL ? first + 1 + strspn(first + 1, "0123456789") : "";
    return *second == ':' ? strtoul(second + 1, NULL, 10) : 0;
}

static bool differ_if_known(unsigned long a, unsigned long b)
{
    return a != 0 && b != 0 && a != b;
}

/* For two entries with the same id. */
static bool entries_contradict(const struct listed *a, const struct listed *b, bool same_addresses)
{
    const struct member *left = &a->member, *right = &b->member;
    const bool same_host = strcasecmp(left->host, right->host) == 0;
    if (same_addresses)
        return !same_host || left->port != right->port || uses_tls(a) != uses_tls(b);
    return same_host && !is_wildcard(left->host)
           && (differ_if_known(left->port, right->port)
               || differ_if_known(second_port(a), second_port(b)));
}

/* Each member can call itself `localhost`, so such an address proves nothing. */
static bool is_at(const struct member *m, const struct member *address)
{
    const bool is_anyone = is_wildcard(m->host) || is_loopback(m->host);
    return !is_anyone && m->port == address->port && strcasecmp(m->host, address->host) == 0;
}

static bool has_under_another_id(const struct member_list *list, const struct listed *entry)
{
    const struct listed *e = list->first;
    while (e != NULL && !is_at(&e->member, &entry->member))
        e = e->next;
    return e != NULL && strcmp(e->member.name, entry->member.name) != 0;
}

static bool agrees_with(const struct member_list *list, const struct member_list *of,
                        bool same_addresses)
{
    for (const struct listed *e = of->first; e != NULL; e = e->next) {
        const struct listed *same = list_find(list, e);
        if (same == NULL ? e->votes : entries_contradict(same, e, same_addresses))
            return false;
        if (same != NULL && !is_at(&same->member, &e->member) && has_under_another_id(list, e))
            return false;
    }
    return true;
}

bool lists_contradict(const struct member_list *a, const struct member_list *b, bool same_addresses)
{
    return !agrees_with(a, b, same_addresses) || !agrees_with(b, a, same_addresses);
}
