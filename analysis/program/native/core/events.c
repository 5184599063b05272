#include "analysis/program/native/core/events.h"

#include <string.h>
#include <sys/uio.h>

#include "analysis/program/native/calls/clocks.h"
#include "analysis/program/native/calls/processes.h"
#include "analysis/program/native/calls/signals.h"
#include "analysis/program/native/core/scheduler.h"
#include "analysis/program/native/core/trap.h"
#include "analysis/program/native/kernel_lines.h"
#include "analysis/program/native/network/host.h"
#include "analysis/program/native/network/localhost.h"
#include "analysis/program/native/network/waits.h"

#define STOP_EVENT "stop"
#define PIECE (64L << 10) /* a pipe holds as much */

static void write_all(int fd, const char *bytes, long length)
{
    while (length > 0) {
        const long written = real(write, fd, bytes, length);
        if (written < 0)
            real(exit_group, REAL_EXIT_STATUS);
        bytes += written;
        length -= written;
    }
}

/* ---- Output ---------------------------------------------------------------------------------- */

void events_print(const char *text, long length)
{
    buffer_add(&machine->output, text, length);
    if (machine->output.length >= PIECE)
        events_flush_output(true);
}

bool events_is_inside_line(void)
{
    const struct buffer *b = &machine->output;
    return b->length > 0 && b->at[b->length - 1] != '\n';
}

void events_print_apart(const char *prefix, const char *text, long length)
{
    events_flush_output(false);
    write_all(REAL_OUTPUT, prefix, strlen(prefix));
    write_all(REAL_OUTPUT, text, length);
    write_all(REAL_OUTPUT, "\n", 1);
}

void events_print_exit(const char *what, int number)
{
    struct buffer *b = &machine->output;
    if (events_is_inside_line())
        buffer_add_text(b, "\n");
    buffer_add_text(b, KERNEL_LINE_EXIT);
    buffer_add_text(b, what);
    buffer_add_number(b, " ", number);
    buffer_add_text(b, "\n");
}

void events_flush_output(bool is_last)
{
    struct buffer *b = &machine->output;
    long length = b->length;
    while (!is_last && length > 0 && b->at[length - 1] != '\n')
        length--;
    write_all(REAL_OUTPUT, b->at, length);
    buffer_drop(b, length);
}

/* ---- Answers --------------------------------------------------------------------------------- */

void events_send(const struct packet *p)
{
    struct buffer *b = &machine->sends;
    char name[8];
    buffer_add_text(b, b->length == 0 ? "{\"send\":[{\"to\":\"" : ",{\"to\":\"");
    buffer_add_text(b, address_name(p->other_node != 0 ? p->other_node : p->to.address, name));
    buffer_add_text(b, p->kind >= PACKET_DATAGRAM ? "\",\"type\":\"UDP-datagram\",\"body\":"
                                                  : "\",\"type\":\"TCP-segment\",\"body\":");
    packet_write(p, b);
    buffer_add_text(b, "}");
}

/* Files are real, so the stored state only tells the next life that no fault has wiped them. */
static void answer(long wake)
{
    struct buffer *b = &machine->sends;
    buffer_add_text(b, b->length == 0 ? "{\"send\":[]" : "]");
    if (wake < NEVER)
        buffer_add_number(b, ",\"wake\":", wake);
    if (machine->wants_sync)
        buffer_add_text(b, ",\"store\":\"its files\"");
    if (machine->added_time > 0) {
        buffer_add_number(b, ",\"polled\":", machine->added_time);
        buffer_add_text(b, ",\"polls_with\":\"");
        buffer_add_text(b, trap_call_name(machine->polling_call));
        buffer_add_text(b, "\"");
    }
    if (machine->bound.length > 0) {
        buffer_add(b, machine->bound.at, machine->bound.length);
        buffer_add_text(b, "]");
        buffer_free(&machine->bound);
    }
    waits_write(b);
    buffer_add_text(b, machine->has_exited ? ",\"exit\":true}\n" : "}\n");
    machine->syncs_asked += machine->wants_sync;
    machine->wants_sync = machine->has_exited = false;
    machine->added_time = 0;
    events_flush_output(false);
    machine->awaits_event = true;
    write_all(REAL_ANSWERS, b->at, b->length);
    buffer_drop(b, b->length);
}

void events_sync(void)
{
    const long count = machine->syncs_asked + 1;
    machine->wants_sync = true;
    while (machine->syncs_done < count)
        scheduler_wait_firmly(&machine->syncs_done, NEVER);
}

/* ---- Events ---------------------------------------------------------------------------------- */

static struct json_span last_event(void)
{
    return (struct json_span){machine->event.at, machine->event.length - 1};
}

struct json_span events_read(void)
{
    struct buffer *b = &machine->event;
    buffer_drop(b, b->length);
    while (b->length == 0 || b->at[b->length - 1] != '\n') {
        const long got = real(read, REAL_EVENTS, buffer_room(b, PIECE), PIECE);
        if (got <= 0)
            real(exit_group, REAL_EXIT_STATUS);
        b->length += got;
    }
    machine->awaits_event = false;
    b->at[b->length - 1] = '\0';
    return last_event();
}

struct json_span events_field(struct json_span object, const char *name)
{
    for (struct json_span key = {0}, value = {0}; json_span_next(object, &key, &value);)
        if (json_span_is(key, name))
            return value;
    return (struct json_span){0};
}

long events_number(struct json_span value)
{
    long number = 0;
    const bool is_negative = json_span_begins(value, '-');
    for (size_t i = is_negative; i < value.length; i++)
        number = number * 10 + (value.at[i] - '0');
    return is_negative ? -number : number;
}

void events_exchange(long wake)
{
    enum { EVENT, NOW, WALL_OFFSET, FROM, BODY, COUNT, PEER, PROCESS, PORTS, KEY_COUNT };
    static const char *const keys[]
        = {"event", "now", "wall_offset", "from", "body", "count", "peer", "process", "ports"};
    struct json_span v[KEY_COUNT] = {{0}};
    answer(wake);
    const struct json_span event = events_read();
    for (struct json_span key = {0}, value = {0}; json_span_next(event, &key, &value);)
        for (int i = 0; i < KEY_COUNT; i++)
            if (key.at[1] == *keys[i] && json_span_is(key, keys[i]))
                v[i] = value;
    clocks_set(events_number(v[NOW]), events_number(v[WALL_OFFSET]));
    localhost_read_ports(v[PORTS]);
    if (json_span_is(v[EVENT], "message")) {
        struct packet *p = packet_read(v[BODY], address_of(v[FROM].at + 1), machine->address);
        host_receive(p);
        memory_give(p);
    } else if (json_span_is(v[EVENT], "synced")) {
        machine->syncs_done = events_number(v[COUNT]);
        scheduler_wake_all(&machine->syncs_done);
    } else if (json_span_is(v[EVENT], "disconnect")) {
        host_disconnect(address_of(v[PEER].at + 1));
    } else if (json_span_is(v[EVENT], STOP_EVENT) && machine->is_alive) {
        machine->is_stopping = true;
        signal_post(machine->first, NULL, SIGTERM, (struct origin){SI_USER, 1, 0, 0});
    }
    machine->is_starting = json_span_is(v[EVENT], "start");
    machine->is_paused = json_span_is(v[PROCESS], "paused");
    if (machine->is_alive && (machine->is_starting || json_span_is(v[PROCESS], "ended")))
        process_end_life();
}

struct json_span events_await_start(void)
{
    while (!machine->is_starting)
        events_exchange(host_flush());
    machine->is_starting = false;
    return last_event();
}
