/* The sockets of a node, and the ways of packets to them. Nothing here waits. */
#ifndef CONCLAVE_NATIVE_HOST_H
#define CONCLAVE_NATIVE_HOST_H

#include "analysis/program/native/calls/descriptors.h"
#include "analysis/program/native/network/stream.h"

#define DNS_PORT 53
#define GROUPS_MAX 20 /* of multicast, for one socket */

/* The options that have an effect. calls/options.c knows more, which a socket only remembers. */
enum socket_option {
    OPTION_REUSE_ADDRESS,
    OPTION_REUSE_PORT,
    OPTION_BROADCAST,
    OPTION_MULTICAST_ALL,
    OPTION_MULTICAST_LOOP,
    OPTION_KEEP_ALIVE,
    OPTION_KEEP_IDLE,
    OPTION_KEEP_INTERVAL,
    OPTION_KEEP_COUNT,
    OPTION_USER_TIMEOUT,
    OPTION_LINGERS,
    OPTION_LINGER_TIME,
    OPTION_FIRST_REMEMBERED,
    OPTION_COUNT = 32
};

struct socket {
    struct file file;
    struct socket *next;
    bool is_stream, listens;
    int backlog;
    bool is_closed;    /* it stays until its stream has ended */
    bool is_connected; /* connect() has reported that, or accept() has made the socket */
    bool is_bound;     /* it holds its port against bind() */
    struct endpoint local, remote;
    uint32_t other_node;    /* of a connection: see struct packet */
    uint32_t bound_address; /* `local` has the address that connect() has chosen */
    int error;              /* for the next call */
    long options[OPTION_COUNT];

    struct stream *stream;
    struct socket *listener; /* until accept() */
    long established_as;     /* accept() takes the lowest */

    struct packet *datagrams;
    int datagram_count;
    uint32_t groups[GROUPS_MAX]; /* 0: a free place */
};

#define INTERFACE_COUNT 2
struct interface {
    const char *name;
    int index, flags, mtu;
    uint32_t address, broadcast;
};
/* The index begins with 1. */
struct interface host_interface(int index);

/* Tells Conclave of a lookup that has failed. `name` can be NULL. */
void host_note_unknown_name(const char *name);

struct socket *host_add_socket(bool is_stream);
void host_close_socket(struct socket *s);
/* Chooses a free port if the endpoint has none. Returns 0, or minus an error. */
long host_bind(struct socket *s, struct endpoint local);
/* Whether it has SO_REUSEADDR or SO_REUSEPORT. */
bool host_may_reuse_port(const struct socket *s);
/* Whether another socket listens where this one would. */
bool host_has_listener(const struct socket *s);
/* Completes both ends of a packet from the socket. Returns 0, or minus an error. */
long host_route(const struct socket *s, struct endpoint *from, struct endpoint *to);
/* Sends a datagram, also to a group. */
void host_send_datagram(struct socket *s, struct packet p);

/* The value of `other_node` for a packet of this socket. */
uint32_t host_other_node(const struct socket *s, struct endpoint to);
/* Whether both ends of the connection are in this node. */
bool host_has_both_ends(const struct socket *s);
void host_emit(const struct packet *p);
void host_receive(const struct packet *p);
/* Resets all connections to the address. */
void host_disconnect(uint32_t peer);
/* Sends and delivers what is due. Returns when that is next needed, or NEVER. */
long host_flush(void);

#endif
