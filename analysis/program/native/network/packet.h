/* Addresses, and the messages that carry TCP and UDP. The frozen kernel of gobuild understands
 * them, too: see go/internal/network/packet.go. */
#ifndef CONCLAVE_NATIVE_PACKET_H
#define CONCLAVE_NATIVE_PACKET_H

#include "analysis/base/json_span.h"
#include "analysis/program/native/network/rules.h"

/* Addresses and ports are in the byte order of the host. */
#define ADDRESS_ANY 0u
#define ADDRESS_LOOPBACK 0x7f000001u
#define ADDRESS_BROADCAST 0x0affffffu /* of the network 10.0.0.0/8 */
#define ADDRESS_MASK 0xff000000u

struct endpoint {
    uint32_t address;
    int port;
};

enum packet_kind {
    PACKET_SYN,
    PACKET_SYN_ACK,
    PACKET_DATA, /* also a plain acknowledgement, and a FIN */
    PACKET_GAP,  /* an acknowledgement that reports later bytes, as SACK does */
    PACKET_KEEP_ALIVE,
    PACKET_RESET,
    PACKET_DATAGRAM,
    PACKET_UNREACHABLE /* ICMP: nobody has the port of a datagram */
};

struct packet {
    struct packet *next;
    enum packet_kind kind;
    struct endpoint from, to;
    uint32_t other_node; /* its address, if that is not in the endpoints: see localhost.h */
    uint32_t group;  /* the address of a broadcast or multicast, of which this is one copy; or 0 */
    long connection; /* tells a connection from an earlier one with the same ports; a datagram has 1
                       * if its socket is connected */
    long offset, ack; /* in bytes from the start of the stream; a FIN counts as one */
    /* The initial sequence number of the accepting end. Its SYN-ACK has that as `offset`,
     * and the other end repeats it here. 0: none, as with the frozen kernel. */
    long isn;
    bool fin;
    const char *bytes;
    long length;
    long due; /* on the loopback */
};

/* 10.0.0.K for the name nK, and 10.1.0.K for sK. Any text can follow the number. */
uint32_t address_of(const char *name);
/* Returns `name`. */
char *address_name(uint32_t address, char name[8]);
bool address_is_loopback(uint32_t address);
/* Whether it is an address for broadcasts or for multicasts. */
bool address_is_group(uint32_t address);
bool endpoints_are_equal(struct endpoint a, struct endpoint b);

/* The copy and its bytes are one piece of memory, which the caller owns. */
struct packet *packet_copy(const struct packet *p);
/* Frees a whole list, and empties it. */
void packets_free(struct packet **list);
/* Adds all but the addresses as JSON. Readable bytes stay text, and the others become %00 to
 * %ff. */
void packet_write(const struct packet *p, struct buffer *out);
/* Reads what packet_write() has written. The caller owns the result. */
struct packet *packet_read(struct json_span body, uint32_t from, uint32_t to);

#endif
