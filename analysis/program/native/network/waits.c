#include "analysis/program/native/network/waits.h"

#include "analysis/program/native/network/host.h"

#define LENGTH_MIN (200 * MILLISECOND) /* a peer that answers is quicker */

static bool has_unanswered_bytes(const struct stream *s)
{
    return s->highest > s->acked;
}

static struct silence silence_of(const struct stream *s)
{
    const struct socket *socket = s->socket;
    const bool connects = s->state == STREAM_CONNECTING;
    const bool has_reader = s->was_read || socket->file.pollers != 0;
    const bool receives = s->state == STREAM_ESTABLISHED && has_reader && !s->got_fin;
    if (!(connects || receives) || host_has_both_ends(socket))
        return (struct silence){0};
    const long since = connects || has_unanswered_bytes(s) ? s->waiting_since : s->heard_at;
    const uint32_t peer = socket->other_node != 0 ? socket->other_node : socket->remote.address;
    return (struct silence){machine->now - since, peer, connects};
}

static void keep_longer(struct silence *longest, struct silence other)
{
    if (other.length >= LENGTH_MIN && other.length > longest->length)
        *longest = other;
}

void waits_note_end(const struct stream *s)
{
    keep_longer(&machine->ended_wait, silence_of(s));
}

static void write_wait(struct buffer *answer, const char *key, struct silence wait)
{
    char name[8];
    if (wait.length == 0)
        return;
    buffer_add_text(answer, key);
    buffer_add_number(answer, "{\"for\":", wait.length);
    buffer_add_text(answer, wait.connects ? ",\"connects\":true,\"peer\":\"" : ",\"peer\":\"");
    buffer_add_text(answer, address_name(wait.peer, name));
    buffer_add_text(answer, "\"}");
}

/* A reader of an idle connection has asked for nothing, so it is not yet known to wait. */
void waits_write(struct buffer *answer)
{
    struct silence open = {0};
    FOR_EACH (s, machine->streams)
        if (!s->socket->is_closed && (s->state == STREAM_CONNECTING || has_unanswered_bytes(s)))
            keep_longer(&open, silence_of(s));
    write_wait(answer, ",\"waited\":", machine->ended_wait);
    write_wait(answer, ",\"waits\":", open);
    machine->ended_wait = (struct silence){0};
}
