#include "analysis/program/native/network/host.h"

#include <fcntl.h>
#include <net/if.h>
#include <netinet/in.h>
#include <string.h>

#include "analysis/program/native/core/events.h"
#include "analysis/program/native/core/gaps.h"
#include "analysis/program/native/kernel_lines.h"
#include "analysis/program/native/network/localhost.h"

/* Without it, time would stand while a program talks to itself. */
#define LOOPBACK_DELAY (50 * MICROSECOND)

/* ---- Addresses ------------------------------------------------------------------------------- */

struct interface host_interface(int index)
{
    const int up = IFF_UP | IFF_RUNNING;
    if (index == 1)
        return (struct interface){"lo", index, up | IFF_LOOPBACK, 65536, ADDRESS_LOOPBACK, 0};
    return (struct interface){
        "eth0",           index, up | IFF_BROADCAST | IFF_MULTICAST, 1500, machine->address,
        ADDRESS_BROADCAST};
}

static bool host_owns(uint32_t address)
{
    return address == machine->address || address_is_loopback(address);
}

static bool exists(uint32_t address)
{
    for (int i = 0; i < machine->host_count; i++)
        if (machine->hosts[i] == address)
            return true;
    return false;
}

void host_note_unknown_name(const char *name)
{
    static const char letters[]
        = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    const bool is_name = name != NULL && *name != '\0' && name[strspn(name, letters)] == '\0';
    if (is_name && strcmp(name, "localhost") != 0)
        note(KERNEL_SIGN_NAME "%.*s", HOST_NAME_MAX, name);
}

static bool is_at(const struct socket *s, bool is_stream, struct endpoint e)
{
    const bool overlaps = s->local.address == e.address || s->local.address == ADDRESS_ANY
                          || e.address == ADDRESS_ANY;
    return s->is_bound && s->is_stream == is_stream && s->local.port == e.port && overlaps;
}

uint32_t host_other_node(const struct socket *s, struct endpoint to)
{
    if (!address_is_loopback(to.address))
        return 0;
    FOR_EACH (own, machine->sockets)
        if (is_at(own, s->is_stream, to) && (own->listens || !own->is_stream))
            return 0;
    return localhost_node_of(to);
}

bool host_has_both_ends(const struct socket *s)
{
    return s->other_node == 0 && host_owns(s->remote.address);
}

static bool both_have(const struct socket *a, const struct socket *b, enum socket_option option)
{
    return a->options[option] != 0 && b->options[option] != 0;
}

static bool is_free_for(const struct socket *s, struct endpoint e, bool may_share)
{
    FOR_EACH (other, machine->sockets) {
        const bool shares = both_have(s, other, OPTION_REUSE_PORT)
                            || (both_have(s, other, OPTION_REUSE_ADDRESS) && !other->listens);
        if (other != s && is_at(other, s->is_stream, e) && !(may_share && shares))
            return false;
    }
    return true;
}

bool host_may_reuse_port(const struct socket *s)
{
    return s->options[OPTION_REUSE_ADDRESS] != 0 || s->options[OPTION_REUSE_PORT] != 0;
}

/* An accepted connection holds the port of its listener, also after its process has ended. */
static bool is_held_by_connection(const struct socket *s, int port)
{
    FOR_EACH (other, machine->streams) {
        const bool holds = other->state != STREAM_ENDED || other->holds_port_until > machine->now;
        const bool shares = host_may_reuse_port(s) && host_may_reuse_port(other->socket);
        if (other->is_passive && other->socket->local.port == port && holds && !shares)
            return true;
    }
    return false;
}

bool host_has_listener(const struct socket *s)
{
    return !is_free_for(s, s->local, true);
}

long host_bind(struct socket *s, struct endpoint local)
{
    const bool is_chosen = local.port != 0;
    if (s->local.port != 0)
        return -EINVAL;
    if (local.address != ADDRESS_ANY && !host_owns(local.address)
        && !address_is_group(local.address))
        return -EADDRNOTAVAIL;
    if (s->is_stream && is_held_by_connection(s, local.port))
        return -EADDRINUSE;
    const int start = machine_draw() % PORT_COUNT;
    for (int i = 0; i < (is_chosen ? 1 : PORT_COUNT); i++) {
        local.port = is_chosen ? local.port : FIRST_PORT + (start + i) % PORT_COUNT;
        if (is_free_for(s, local, is_chosen)) {
            s->local = local;
            s->bound_address = local.address;
            s->is_bound = true;
            if (is_chosen)
                localhost_bound(local);
            return 0;
        }
    }
    return -EADDRINUSE;
}

long host_route(const struct socket *s, struct endpoint *from, struct endpoint *to)
{
    *from = s->local;
    if (to->address == ADDRESS_ANY)
        to->address = ADDRESS_LOOPBACK;
    if (address_is_group(to->address) && !s->is_stream) {
        from->address = machine->address;
        return s->options[OPTION_BROADCAST] != 0 || IN_MULTICAST(to->address) ? 0 : -EACCES;
    }
    /* To learn their own address, programs connect a socket for UDP to any other one. */
    const bool has_route = exists(to->address) || !s->is_stream;
    const uint32_t a = to->address;
    if (a >> 8 == machine->address >> 8 && !exists(a))
        note(KERNEL_SIGN_ADDRESS "%u.%u.%u.%u", a >> 24, a >> 16 & 255, a >> 8 & 255, a & 255);
    if (!host_owns(a) && !has_route)
        return gap_refuse(ENETUNREACH, "the address %u.%u.%u.%u", a >> 24, a >> 16 & 255,
                          a >> 8 & 255, a & 255);
    if (!host_owns(a) && address_is_loopback(from->address))
        return -ENETUNREACH;
    if (from->address == ADDRESS_ANY || address_is_group(from->address))
        from->address = address_is_loopback(to->address) ? ADDRESS_LOOPBACK : machine->address;
    return 0;
}

/* ---- Sockets --------------------------------------------------------------------------------- */

struct socket *host_add_socket(bool is_stream)
{
    struct socket *s = file_make(FILE_SOCKET, sizeof *s, O_RDWR);
    s->is_stream = is_stream;
    LIST_APPEND(machine->sockets, s);
    return s;
}

static void free_socket(struct socket *s)
{
    if (s->stream != NULL)
        stream_free(s->stream);
    LIST_REMOVE(machine->sockets, s);
    packets_free(&s->datagrams);
    memory_give(s);
}

void host_close_socket(struct socket *s)
{
    s->is_closed = true;
    s->is_bound = false;
    FOR_EACH (waiting, machine->sockets)
        if (waiting->listener == s) {
            waiting->listener = NULL;
            waiting->is_closed = true;
            stream_abort(waiting->stream, 0);
        }
    if (s->stream != NULL)
        stream_close(s->stream);
    else
        free_socket(s);
}

/* Of several sockets on one port, the source decides which one gets a packet. */
static struct socket *receiver_of(const struct packet *p)
{
    const bool is_stream = p->kind < PACKET_DATAGRAM;
    struct socket *chosen = NULL;
    unsigned count = 0;
    FOR_EACH (s, machine->sockets) {
        if (!is_at(s, is_stream, p->to) || (is_stream && !s->listens))
            continue;
        if (s->is_connected && endpoints_are_equal(s->remote, p->from))
            return s;
        if (s->is_connected)
            continue;
        count++;
        if (s->options[OPTION_REUSE_PORT] == 0 || p->from.port % count == 0)
            chosen = s;
    }
    return chosen;
}

/* ---- Packets --------------------------------------------------------------------------------- */

/* A plain acknowledgement changes nothing that a program could answer, so it needs no delay. */
void host_emit(const struct packet *p)
{
    if (p->other_node != 0 || !host_owns(p->to.address)) {
        events_send(p);
        return;
    }
    struct packet **link = &machine->loopback, *copy = packet_copy(p);
    const bool is_plain_ack = p->kind == PACKET_DATA && p->length == 0 && !p->fin;
    copy->due = machine->now + (is_plain_ack ? 0 : LOOPBACK_DELAY);
    while (*link != NULL && (*link)->due <= copy->due)
        link = &(*link)->next;
    copy->next = *link;
    *link = copy;
}

static void refuse(struct socket *s)
{
    s->error = ECONNREFUSED;
    file_changed(&s->file);
}

/* Notes the name of a query for an IPv4 address (RFC 1035, section 4.1). */
static void note_query(const struct packet *p)
{
    enum { HEADER_SIZE = 12, TYPE_A = 1 };
    char name[HOST_NAME_MAX + 1];
    long at = HEADER_SIZE, length = 0;
    while (at < p->length && p->bytes[at] != 0) {
        const long size = (unsigned char) p->bytes[at++];
        if (at + size > p->length || length + size >= (long) sizeof name)
            return;
        memcpy(name + length, p->bytes + at, size);
        name[length + size] = '.';
        length += size + 1;
        at += size;
    }
    if (length == 0 || at + 2 >= p->length || p->bytes[at + 2] != TYPE_A)
        return;
    name[length - 1] = '\0';
    host_note_unknown_name(name);
}

void host_send_datagram(struct socket *s, struct packet p)
{
    const uint32_t to = p.to.address;
    if (address_is_group(to)) {
        const bool loops = !IN_MULTICAST(to) || s->options[OPTION_MULTICAST_LOOP] != 0;
        p.group = to;
        for (int i = 0; i < machine->host_count; i++) {
            p.to.address = machine->hosts[i];
            if (loops || !host_owns(p.to.address))
                host_emit(&p);
        }
        return;
    }
    if (!host_owns(to) && !exists(to)) {
        note("datagrams to %u.%u.%u.%u are lost, because no node has that address; broadcasts go "
             "to 10.255.255.255",
             to >> 24, to >> 16 & 255, to >> 8 & 255, to & 255);
        return;
    }
    p.other_node = host_other_node(s, p.to);
    const bool stays = p.other_node == 0 && host_owns(to);
    if (stays && p.to.port == DNS_PORT && receiver_of(&p) == NULL)
        note_query(&p);
    if (s->is_connected && stays && receiver_of(&p) == NULL) {
        refuse(s);
        return;
    }
    p.connection = s->is_connected;
    host_emit(&p);
}

static bool has_joined(const struct socket *s, uint32_t group)
{
    for (int i = 0; i < GROUPS_MAX; i++)
        if (s->groups[i] == group)
            return true;
    return false;
}

/* By default, a socket also gets the multicasts that other sockets of its node have asked for. */
static bool hears_group(const struct socket *s, const struct packet *p)
{
    bool is_wanted = !IN_MULTICAST(p->group);
    FOR_EACH (member, machine->sockets)
        if (member == s || s->options[OPTION_MULTICAST_ALL] != 0)
            is_wanted |= has_joined(member, p->group);
    return is_wanted && is_at(s, false, (struct endpoint){p->group, p->to.port})
           && (!s->is_connected || endpoints_are_equal(s->remote, p->from));
}

static void take_datagram(struct socket *s, const struct packet *p)
{
    if (s->datagram_count == QUEUE_MAX)
        return;
    LIST_APPEND(s->datagrams, packet_copy(p));
    s->datagram_count++;
    file_changed(&s->file);
}

/* Linux reports a closed port only to a connected socket, so the others get no ICMP here. */
static void receive_udp(const struct packet *p)
{
    struct socket *receiver = p->group == 0 ? receiver_of(p) : NULL;
    if (p->kind == PACKET_UNREACHABLE) {
        if (receiver != NULL && receiver->is_connected)
            refuse(receiver);
    } else if (p->group != 0) {
        FOR_EACH (s, machine->sockets)
            if (hears_group(s, p))
                take_datagram(s, p);
    } else if (receiver != NULL) {
        localhost_received(p);
        take_datagram(receiver, p);
    } else if (p->connection != 0) {
        host_emit(&(struct packet){
            .kind = PACKET_UNREACHABLE, .from = p->to, .to = p->from, .other_node = p->other_node});
    }
}

/* Linux drops a SYN if more connections than the backlog wait for accept(). */
static bool has_full_backlog(const struct socket *listener)
{
    int count = 0;
    FOR_EACH (s, machine->sockets)
        count += s->listener == listener && s->established_as != 0;
    return count > listener->backlog;
}

static void take_connection(struct socket *listener, const struct packet *p)
{
    if (has_full_backlog(listener))
        return;
    struct socket *s = host_add_socket(true);
    s->listener = listener;
    s->local = p->to;
    s->remote = p->from;
    s->other_node = p->other_node;
    s->is_connected = true;
    memcpy(s->options, listener->options, sizeof s->options);
    memcpy(s->file.timeouts, listener->file.timeouts, sizeof s->file.timeouts);
    stream_open(s, p->connection, STREAM_ACCEPTING);
}

/* A late copy of a SYN opens a stream again, but no packet of the earlier one may establish it. */
static bool belongs_to(const struct packet *p, const struct stream *s)
{
    return s->connection == p->connection && (p->isn == 0 || p->isn == s->isn)
           && endpoints_are_equal(s->socket->local, p->to)
           && endpoints_are_equal(s->socket->remote, p->from);
}

void host_receive(const struct packet *p)
{
    if (p->kind >= PACKET_DATAGRAM) {
        receive_udp(p);
        return;
    }
    FOR_EACH (s, machine->streams)
        if (s->state != STREAM_ENDED && belongs_to(p, s)) {
            stream_receive(s, p);
            return;
        }
    struct socket *listener = p->kind == PACKET_SYN ? receiver_of(p) : NULL;
    if (listener != NULL)
        take_connection(listener, p);
    else if (p->kind != PACKET_RESET)
        host_emit(&(struct packet){.kind = PACKET_RESET,
                                   .from = p->to,
                                   .to = p->from,
                                   .other_node = p->other_node,
                                   .connection = p->connection});
}

void host_disconnect(uint32_t peer)
{
    FOR_EACH (s, machine->streams)
        if ((s->socket->remote.address == peer || s->socket->other_node == peer)
            && s->state != STREAM_ENDED)
            stream_receive(s, &(struct packet){.kind = PACKET_RESET});
}

static bool deliver_loopback(void)
{
    bool has_delivered = false;
    for (struct packet *p; (p = machine->loopback) != NULL && p->due <= machine->now;) {
        machine->loopback = p->next;
        host_receive(p);
        memory_give(p);
        has_delivered = true;
    }
    return has_delivered;
}

long host_flush(void)
{
    do {
        FOR_EACH (s, machine->streams)
            stream_flush(s);
    } while (deliver_loopback());
    long next = machine->loopback != NULL ? machine->loopback->due : NEVER;
    FOR_EACH_SAFELY (s, machine->streams) {
        const long timer = stream_next_timer(s);
        const bool never_opened = s->socket->listener != NULL && s->socket->established_as == 0;
        next = MIN(next, timer);
        const bool is_over = s->state == STREAM_ENDED && s->holds_port_until <= machine->now;
        if (is_over && (s->socket->is_closed || never_opened))
            free_socket(s->socket);
    }
    return next;
}
