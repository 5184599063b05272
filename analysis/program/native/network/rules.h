/* The numbers of TCP and UDP. They are the defaults of Linux. Differs from Linux: there is no
 * receive window, a packet has up to 64 KiB, and the congestion window matters only after a
 * timeout. */
#ifndef CONCLAVE_NATIVE_RULES_H
#define CONCLAVE_NATIVE_RULES_H

#include "analysis/program/native/core/machine.h"

#define FIRST_PORT 32768 /* of sockets that name none */
#define PORT_COUNT 28232
#define DATAGRAM_MAX 65507
#define QUEUE_MAX 1024   /* datagrams that nobody has read */
#define BACKLOG_MAX 4096 /* net.core.somaxconn */
#define SEND_BUFFER (4 << 20)
#define PACKET_MAX (64 << 10)

#define ACK_DELAY (40 * MILLISECOND)
#define HANDSHAKE_TIMEOUT SECOND
#define TIMEOUT_MIN (200 * MILLISECOND)
#define TIMEOUT_MAX (120 * SECOND)
#define ORPHAN_TIMEOUT (60 * SECOND) /* a closed connection waits so long for the FIN of its peer */
#define TIME_WAIT (60 * SECOND)
#define HANDSHAKE_RETRIES 6
#define ORPHAN_RETRIES 8
#define DATA_RETRIES 15

#define KEEP_ALIVE_IDLE (7200 * SECOND)
#define KEEP_ALIVE_INTERVAL (75 * SECOND)
#define KEEP_ALIVE_COUNT 9

#endif
