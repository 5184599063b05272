#include "analysis/program/native/network/stream.h"

#include "analysis/program/native/network/host.h"
#include "analysis/program/native/network/waits.h"

#define ISN_MAX 99991

static void emit(struct stream *s, struct packet p)
{
    p.from = s->socket->local;
    p.to = s->socket->remote;
    p.other_node = s->socket->other_node;
    p.connection = s->connection;
    p.isn = s->is_passive ? 0 : s->isn;
    p.ack = s->received;
    s->ack_at = NEVER;
    host_emit(&p);
}

static void emit_plain(struct stream *s, enum packet_kind kind)
{
    emit(s, (struct packet){.kind = kind});
}

static void greet(struct stream *s)
{
    emit(s, (struct packet){.kind = s->state == STREAM_CONNECTING ? PACKET_SYN : PACKET_SYN_ACK,
                            .offset = s->isn});
}

static void end(struct stream *s, int error)
{
    s->state = STREAM_ENDED;
    s->socket->error = error;
    buffer_free(&s->out);
    file_changed(&s->socket->file);
}

static const struct flight *first_flight(const struct stream *s)
{
    return s->flights.length > 0 ? (const struct flight *) s->flights.at : NULL;
}

static long user_timeout(const struct stream *s)
{
    return s->socket->options[OPTION_USER_TIMEOUT] * MILLISECOND;
}

/* ---- Sending --------------------------------------------------------------------------------- */

static void retry_after(struct stream *s, long delay)
{
    s->retry_at = machine->now + delay;
    if (user_timeout(s) > 0)
        s->retry_at = MIN(s->retry_at, s->waiting_since + user_timeout(s));
}

static void set_retry(struct stream *s)
{
    s->retry_at = NEVER;
    if (first_flight(s) != NULL)
        retry_after(s, MIN((s->round_trip + TIMEOUT_MIN) << s->retries, TIMEOUT_MAX));
}

static void go_back(struct stream *s)
{
    s->sent = s->acked;
    buffer_drop(&s->flights, s->flights.length);
}

/* Sends new bytes. After a timeout, only one packet travels until the peer answers. */
static void transmit(struct stream *s)
{
    while (s->state == STREAM_ESTABLISHED && !s->fin_is_acked
           && (s->retries == 0 || first_flight(s) == NULL)) {
        const long start = s->sent - s->acked, left = s->out.length - start;
        if (left < 0 || (left == 0 && !s->writes_no_more))
            return;
        const struct packet p = {.kind = PACKET_DATA,
                                 .offset = s->sent,
                                 .bytes = s->out.at + start,
                                 .length = MIN(left, PACKET_MAX),
                                 .fin = s->writes_no_more && left <= PACKET_MAX};
        if (s->highest == s->acked)
            s->waiting_since = machine->now;
        s->sent += p.length + p.fin;
        s->closes_first |= p.fin && !s->got_fin;
        const struct flight flight = {s->sent, machine->now, p.offset < s->highest};
        buffer_add(&s->flights, &flight, sizeof flight);
        s->highest = MAX(s->highest, s->sent);
        emit(s, p);
        if (s->flights.length == sizeof flight)
            set_retry(s);
    }
}

static void retry(struct stream *s)
{
    int most = s->socket->is_closed ? ORPHAN_RETRIES : DATA_RETRIES;
    if (s->state != STREAM_ESTABLISHED)
        most = HANDSHAKE_RETRIES;
    const bool is_too_late
        = user_timeout(s) > 0 && machine->now >= s->waiting_since + user_timeout(s);
    if (++s->retries > most || is_too_late) {
        if (!s->socket->is_closed)
            waits_note_end(s);
        end(s, ETIMEDOUT);
    } else if (s->state == STREAM_ESTABLISHED) {
        go_back(s);
    } else {
        retry_after(s, HANDSHAKE_TIMEOUT << s->retries);
        greet(s);
    }
}

/* When an idle connection asks whether the peer is there, or gives up on it. */
static long probe_at(const struct stream *s)
{
    const long *options = s->socket->options;
    if (s->state != STREAM_ESTABLISHED || first_flight(s) != NULL)
        return NEVER;
    if (s->socket->is_closed)
        return s->heard_at + ORPHAN_TIMEOUT;
    if (options[OPTION_KEEP_ALIVE] == 0 || host_has_both_ends(s->socket))
        return NEVER;
    return s->heard_at
           + (options[OPTION_KEEP_IDLE] + s->probes * options[OPTION_KEEP_INTERVAL]) * SECOND;
}

/* TCP_USER_TIMEOUT takes the place of the number of probes (tcp_keepalive_timer() of Linux). */
static bool has_probed_enough(const struct stream *s)
{
    if (user_timeout(s) > 0)
        return s->probes > 0 && machine->now - s->heard_at >= user_timeout(s);
    return s->probes >= s->socket->options[OPTION_KEEP_COUNT];
}

/* Only a later bind() without SO_REUSEADDR can notice TIME_WAIT. */
static void finish(struct stream *s)
{
    if (s->is_passive && s->closes_first && !host_may_reuse_port(s->socket))
        s->holds_port_until = machine->now + (s->got_fin ? TIME_WAIT : 0);
    end(s, 0);
}

static void probe(struct stream *s)
{
    if (has_probed_enough(s)) {
        waits_note_end(s);
        stream_abort(s, ETIMEDOUT);
        return;
    }
    /* If this event comes late, the probes that were due must not count as unanswered. */
    s->heard_at += machine->now - probe_at(s);
    s->probes++;
    emit_plain(s, PACKET_KEEP_ALIVE);
}

void stream_flush(struct stream *s)
{
    if (s->state != STREAM_ENDED && s->retry_at <= machine->now)
        retry(s);
    if (s->state != STREAM_ESTABLISHED)
        return;
    transmit(s);
    if (s->ack_at <= machine->now)
        emit_plain(s, PACKET_DATA);
    const bool is_probe_due = probe_at(s) <= machine->now;
    if (s->socket->is_closed && s->fin_is_acked && (s->got_fin || is_probe_due))
        finish(s);
    else if (is_probe_due)
        probe(s);
}

long stream_next_timer(const struct stream *s)
{
    const long probe_time = probe_at(s);
    return s->state == STREAM_ENDED ? NEVER : MIN(MIN(s->retry_at, s->ack_at), probe_time);
}

/* ---- Receiving ------------------------------------------------------------------------------- */

static void measure(struct stream *s, long trip)
{
    if (s->round_trip == 0)
        s->round_trip = s->fastest_trip = trip;
    s->round_trip += (trip - s->round_trip) / 8;
    s->fastest_trip = MIN(s->fastest_trip, trip);
}

static void establish(struct stream *s)
{
    if (s->state == STREAM_ESTABLISHED)
        return;
    if (s->retries == 0)
        measure(s, machine->now - s->waiting_since);
    s->state = STREAM_ESTABLISHED;
    s->retries = 0;
    s->retry_at = NEVER;
    s->socket->established_as = ++machine->tickets;
    file_changed(s->socket->listener != NULL ? &s->socket->listener->file : &s->socket->file);
}

static void take_ack(struct stream *s, const struct packet *p)
{
    const long count = p->ack - s->acked;
    const struct flight *f;
    if (count > 0) {
        if (s->out.length >= SEND_BUFFER)
            file_changed(&s->socket->file);
        s->fin_is_acked = count > s->out.length;
        buffer_drop(&s->out, MIN(count, s->out.length));
        s->acked = p->ack;
        s->sent = MAX(s->sent, p->ack);
        for (; (f = first_flight(s)) != NULL && f->end <= p->ack;
             buffer_drop(&s->flights, sizeof *f))
            if (f->end == p->ack && !f->is_repeated)
                measure(s, machine->now - f->sent_at);
        s->retries = 0;
        s->waiting_since = machine->now;
        set_retry(s);
    }
    /* As in RACK, a packet counts as lost if a later one has arrived, and a little more than a
     * round trip has passed. */
    f = first_flight(s);
    const bool reports_gap = p->kind == PACKET_GAP && p->ack == s->acked;
    if (reports_gap && f != NULL && machine->now - f->sent_at > s->fastest_trip * 5 / 4)
        go_back(s);
}

static void take_in_order(struct stream *s)
{
    for (struct packet *p; (p = s->early) != NULL && p->offset <= s->received; memory_give(p)) {
        const long known = s->received - p->offset;
        if (known <= p->length && !s->got_fin) {
            buffer_add(&s->in, p->bytes + known, p->length - known);
            s->received = p->offset + p->length + p->fin;
            s->got_fin = p->fin;
        }
        s->early = p->next;
    }
}

static void take_data(struct stream *s, const struct packet *p)
{
    if (s->socket->is_closed && p->length > 0 && p->offset + p->length > s->received) {
        stream_abort(s, 0);
        return;
    }
    const long before = s->received;
    const bool had_gap = s->early != NULL;
    struct packet **link = &s->early, *copy = packet_copy(p);
    while (*link != NULL && (*link)->offset < p->offset)
        link = &(*link)->next;
    copy->next = *link;
    *link = copy;
    take_in_order(s);
    if (s->received > before)
        file_changed(&s->socket->file);
    const bool is_unusual = s->received == before || had_gap || s->got_fin;
    if (s->early != NULL)
        emit_plain(s, PACKET_GAP);
    else if (is_unusual || p->length == PACKET_MAX || host_has_both_ends(s->socket))
        s->ack_at = machine->now;
    else
        s->ack_at = MIN(s->ack_at, machine->now + ACK_DELAY);
}

void stream_receive(struct stream *s, const struct packet *p)
{
    s->heard_at = machine->now;
    s->probes = 0;
    if (p->kind == PACKET_RESET) {
        end(s, s->state == STREAM_CONNECTING ? ECONNREFUSED : s->got_fin ? EPIPE : ECONNRESET);
    } else if (p->kind == PACKET_SYN) {
        greet(s);
    } else if (p->kind == PACKET_SYN_ACK || p->kind == PACKET_KEEP_ALIVE) {
        if (s->state == STREAM_CONNECTING)
            s->isn = p->offset;
        establish(s);
        s->ack_at = machine->now;
    } else {
        establish(s);
        take_ack(s, p);
        if (p->length > 0 || p->fin)
            take_data(s, p);
    }
}

/* ---- Beginning and ending -------------------------------------------------------------------- */

void stream_open(struct socket *socket, long connection, enum stream_state state)
{
    struct stream *s = socket->stream = memory_take(sizeof *s);
    *s = (struct stream){.socket = socket,
                         .connection = connection,
                         .isn = state == STREAM_ACCEPTING ? 1 + machine->now % ISN_MAX : 0,
                         .state = state,
                         .is_passive = state == STREAM_ACCEPTING,
                         .waiting_since = machine->now};
    retry_after(s, HANDSHAKE_TIMEOUT);
    LIST_APPEND(machine->streams, s);
    greet(s);
}

void stream_abort(struct stream *s, int error)
{
    if (s->state == STREAM_ENDED)
        return;
    emit_plain(s, PACKET_RESET);
    end(s, error);
}

void stream_close(struct stream *s)
{
    const long *options = s->socket->options;
    const bool resets = options[OPTION_LINGERS] != 0 && options[OPTION_LINGER_TIME] == 0;
    waits_note_end(s);
    if (s->state == STREAM_CONNECTING) {
        end(s, 0);
    } else if (s->in.length > 0 || resets) {
        transmit(s);
        stream_abort(s, 0);
    }
    s->writes_no_more = true;
}

void stream_free(struct stream *s)
{
    LIST_REMOVE(machine->streams, s);
    s->socket->stream = NULL;
    buffer_free(&s->out);
    buffer_free(&s->flights);
    buffer_free(&s->in);
    packets_free(&s->early);
    memory_give(s);
}
