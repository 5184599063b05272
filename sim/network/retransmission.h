/* When Linux sends a lost packet again (RFC 6298, RFC 6937, RFC 8985). These rules know only times
 * and counts; connections.c sends the packets. results/tcp compares them with real sockets.
 *
 * Differs from Linux: the congestion window does not grow again, so the packets of the first round
 * trip after a loss may exceed it; one packet repeats all that is missing; an answer is a packet of
 * its own, which is not delayed; and only a loss makes a measured round trip longer. */
#ifndef CONCLAVE_SIM_RETRANSMISSION_H
#define CONCLAVE_SIM_RETRANSMISSION_H

#include <stdint.h>

#include "sim/time.h"

/* Linux, include/net/tcp.h: TCP_RTO_MIN, TCP_TIMEOUT_INIT, TCP_RTO_MAX, TCP_RETR2. */
#define RETRANSMISSION_MIN (200 * MILLISECOND)
#define RETRANSMISSION_OF_OPENING SECOND
#define RETRANSMISSION_MAX (120 * SECOND)
#define RETRANSMISSIONS 15u
/* Linux gives up at the first timeout that comes this long after the first retransmission. It is
 * the time of all RETRANSMISSIONS with the least timeout, which doubles nine times, whatever the
 * real timeout is (tcp_model_timeout). */
#define RETRANSMISSIONS_END (1023 * RETRANSMISSION_MIN + (RETRANSMISSIONS - 9) * RETRANSMISSION_MAX)
/* The coarsest step of the timer wheel that RETRANSMISSION_MAX reaches. */
#define RETRANSMISSION_PHASES (2048 * MILLISECOND)

enum retransmission_step : uint8_t {
    RETRANSMIT_NOTHING, /* no message lacks its answer */
    RETRANSMIT_PROBE,   /* the last packet, whose answer shows what is missing */
    RETRANSMIT_FAST,    /* the answer to a later packet has shown it */
    RETRANSMIT_TIMEOUT
};

/* The timers of the sender's machine. */
struct retransmission_timers {
    uint32_t phase;         /* of its timer wheel, in ns; below RETRANSMISSION_PHASES */
    uint32_t later_percent; /* each wait is so much longer */
};

/* What earlier losses have done to a connection; all zero: nothing. */
struct retransmission_memory {
    sim_ns delay;     /* by this much the smoothed round trip exceeds the true one */
    sim_ns deviation; /* four times the mean deviation of the round trips */
    sim_ns margin;    /* by this much the timeout's margin exceeds RETRANSMISSION_MIN */
    uint32_t passed;  /* packets that got through since the last loss; the caller counts them */
    uint8_t window;   /* the congestion window, in packets; 0: the initial one */
};

struct retransmission { /* of one sender; all zero: nothing to do */
    sim_ns due;         /* of `step` */
    sim_ns oldest_sent; /* when the oldest packet without an answer last left */
    sim_ns repaired;    /* when the first repetition left that arrived; or SIM_FOREVER */
    sim_ns round_trip, timeout;
    enum retransmission_step step;
    uint8_t room;    /* so many new packets may leave, if the window allows it */
    uint8_t answers; /* to new packets, since `oldest_sent` */
    bool has_later_packets, has_probed, is_recovering, has_answers;
    struct retransmission_timers timers;
    struct retransmission_memory memory;
};

/* When a timer fires that the sender's kernel sets now. It is up to an eighth late. */
sim_ns retransmission_timer(const struct retransmission *r, sim_ns now, sim_ns wait);

/* The first packet that will get no answer has left. */
void retransmission_begin(struct retransmission *r, sim_ns now, sim_ns round_trip);
/* Whether a new packet may leave. */
bool retransmission_has_room(const struct retransmission *r, sim_ns now);
/* A new packet has left; there must be room. `answer`: when its answer arrives, or SIM_FOREVER. */
void retransmission_note_new(struct retransmission *r, sim_ns now, sim_ns answer);
/* Whether the packet that is due carries the missing messages. */
bool retransmission_repairs(const struct retransmission *r);
/* That packet carries them, leaves now, and will arrive. */
void retransmission_note_arrival(struct retransmission *r, sim_ns now);
/* The packet that was due has left. Plans the next one. */
void retransmission_note_repeated(struct retransmission *r, sim_ns now, sim_ns answer);
/* Nothing lacks its answer any more. The timers and the memory stay. */
void retransmission_end(struct retransmission *r);

#endif
