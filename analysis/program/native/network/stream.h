/* One end of a TCP connection. */
#ifndef CONCLAVE_NATIVE_STREAM_H
#define CONCLAVE_NATIVE_STREAM_H

#include "analysis/program/native/network/packet.h"

enum stream_state { STREAM_CONNECTING, STREAM_ACCEPTING, STREAM_ESTABLISHED, STREAM_ENDED };

/* A packet without an acknowledgement. */
struct flight {
    long end, sent_at;
    bool is_repeated;
};

/* It lives until it has ended, its socket is closed, and it holds no port. */
struct stream {
    struct stream *next;
    struct socket *socket; /* its own from the first packet on, also before accept() */
    long connection, isn;  /* see struct packet */
    enum stream_state state;
    bool reads_no_more, writes_no_more;
    bool is_passive;   /* the peer has opened it */
    bool closes_first; /* it has sent its FIN before it got one, and so ends in TIME_WAIT */
    long holds_port_until;

    struct buffer out; /* begins at the offset `acked` */
    long acked, sent;
    long highest; /* `sent` goes back after a timeout, but this does not */
    bool fin_is_acked;
    struct buffer flights;
    int retries;
    long retry_at, waiting_since;
    long round_trip, fastest_trip; /* the first one is smoothed */

    struct buffer in;
    long received;
    struct packet *early; /* behind a gap, by offset */
    bool got_fin;
    bool was_read; /* while it had no bytes */
    long ack_at, heard_at;
    int probes;
};

/* Gives the socket a stream, and sends the first packet. */
void stream_open(struct socket *socket, long connection, enum stream_state state);
void stream_receive(struct stream *s, const struct packet *p);
/* Sends what the program has written, and what the timers demand. */
void stream_flush(struct stream *s);
/* When stream_flush() has work without a packet or a call; or NEVER. */
long stream_next_timer(const struct stream *s);
/* The connection goes on sending what the program has written. */
void stream_close(struct stream *s);
/* Resets the connection. */
void stream_abort(struct stream *s, int error);
/* Takes the stream from its socket. */
void stream_free(struct stream *s);

#endif
