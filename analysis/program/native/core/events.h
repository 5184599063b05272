/* The node's side of the protocol: analysis/manual/program-protocol.md. */
#ifndef CONCLAVE_NATIVE_EVENTS_H
#define CONCLAVE_NATIVE_EVENTS_H

#include "analysis/base/json_span.h"
#include "analysis/program/native/network/packet.h"

/* Waits for the next event. It is valid until the next call. At the end of the input, the real
 * process ends. */
struct json_span events_read(void);
/* The value of a key; or no value. */
struct json_span events_field(struct json_span object, const char *name);
/* No value counts as 0. */
long events_number(struct json_span value);

/* Answers the last event, waits for the next one, and handles it. If that event ends the life, only
 * the launcher returns. */
void events_exchange(long wake);
/* Serves the network of a machine without processes. Returns the next event `start`. */
struct json_span events_await_start(void);

/* Adds a packet to the next answer. */
void events_send(const struct packet *p);
/* Waits until the simulated disk has synced. */
void events_sync(void);

/* Adds to the node's output. */
void events_print(const char *text, long length);
/* Whether the output ends with an incomplete line. */
bool events_is_inside_line(void);
/* Prints a line of the kernel: `prefix`, the text, and a newline. It comes before an incomplete
 * line of the program, which patterns must see whole. */
void events_print_apart(const char *prefix, const char *text, long length);
/* Prints the last line of a life. `what` is "status" or "signal". */
void events_print_exit(const char *what, int number);
/* Patterns need whole lines, so the begin of a line stays unless `is_last` is set. */
void events_flush_output(bool is_last);

#endif
