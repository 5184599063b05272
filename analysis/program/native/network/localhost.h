/* Ports of localhost that lead to other nodes. Conclave decides which do: see
 * server_file/ports.h. Such a packet keeps its addresses of the loopback. */
#ifndef CONCLAVE_NATIVE_LOCALHOST_H
#define CONCLAVE_NATIVE_LOCALHOST_H

#include "analysis/program/native/network/packet.h"

/* A program has bound this port by its number. The next answer says so. */
void localhost_bound(struct endpoint local);
/* Takes the value of `ports`, if the event has one. */
void localhost_read_ports(struct json_span ports);
/* Remembers the sender of a datagram, so that a reply finds it. */
void localhost_received(const struct packet *p);
/* The address of the node that gets packets to a port which no socket of this node has; or 0. */
uint32_t localhost_node_of(struct endpoint to);

#endif
