#include "analysis/program/native/network/localhost.h"

#include "analysis/program/native/core/events.h"
#include "analysis/program/native/kernel_lines.h"
#include "analysis/program/native/network/host.h"

struct route {
    long port; /* see number_of() */
    uint32_t node;
    bool is_shared;
};

static long number_of(struct endpoint e)
{
    return (long) (e.address == ADDRESS_ANY ? ADDRESS_LOOPBACK : e.address) << 16 | e.port;
}

static struct route *find(const struct buffer *routes, struct endpoint e)
{
    for (long at = 0; at < routes->length; at += sizeof(struct route))
        if (((struct route *) (routes->at + at))->port == number_of(e))
            return (struct route *) (routes->at + at);
    return NULL;
}

void localhost_bound(struct endpoint local)
{
    struct buffer *b = &machine->bound;
    if (local.address == ADDRESS_ANY || address_is_loopback(local.address))
        buffer_add_number(b, b->length == 0 ? ",\"bound\":[" : ",", number_of(local));
}

void localhost_read_ports(struct json_span ports)
{
    if (ports.at == NULL)
        return;
    buffer_free(&machine->owners);
    for (struct json_span port = {0}, facts = {0}; json_span_next(ports, &port, &facts);) {
        const struct route route = {events_number((struct json_span){port.at + 1, port.length - 2}),
                                    address_of(events_field(facts, "owner").at + 1),
                                    json_span_begins(events_field(facts, "shared"), 't')};
        buffer_add(&machine->owners, &route, sizeof route);
    }
}

void localhost_received(const struct packet *p)
{
    if (p->other_node == 0)
        return;
    struct route *known = find(&machine->senders, p->from);
    const struct route route = {number_of(p->from), p->other_node, true};
    if (known != NULL)
        *known = route;
    else
        buffer_add(&machine->senders, &route, sizeof route);
}

uint32_t localhost_node_of(struct endpoint to)
{
    char name[8];
    if (!address_is_loopback(to.address))
        return 0;
    const struct route *owner = find(&machine->owners, to), *sender = find(&machine->senders, to);
    if (owner == NULL && sender == NULL && to.port != DNS_PORT)
        note(KERNEL_SIGN_PORT "%d", to.port);
    if (owner == NULL)
        return sender != NULL ? sender->node : 0;
    if (owner->is_shared)
        return owner->node;
    note("access to port %d of %s" KERNEL_LINE_LOCALHOST KERNEL_LINE_REFUSAL "ECONNREFUSED",
         to.port, address_name(owner->node, name));
    return 0;
}
