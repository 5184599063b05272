#include "sim/observe/trace_hash.h"

#include <string.h>

#include "sim/base/apart.h"
#include "sim/base/rng.h"

#define PARTS_MAX 64u /* 32-bit parts of a body: MESSAGE_BODY_MAX in all */
static_assert(PARTS_MAX * sizeof(uint32_t) >= MESSAGE_BODY_MAX, "a body of numbers alone");

/* How a message's body is read: its fields in declared order as 32-bit parts, low part first, then
 * its bytes. Worked out once, since every message sent is read so. */
struct reading {
    uint32_t part_count, byte_count;
    uint16_t parts[PARTS_MAX]; /* offsets */
    uint16_t bytes[PARTS_MAX];
};

/* What enters the hash for each message of one kind. */
struct message_naming {
    uint64_t sent, delivered; /* names of these two records, together with the message's name; as
                                 the second factor of trace_hash_mix() */
    uint64_t byte_digests[2]; /* of the only byte, by its value; 0, if there is none */
    uint32_t plain_count; /* from the start on, so many fours of parts are two numbers in memory */
    uint16_t byte;        /* offset of the only byte; 0, if there is none */
    bool is_plain;        /* that is all: one or two such fours, and one byte at most */
    bool is_one_number;   /* of 64 bits, at the start, and nothing else */
};

/* What enters the hash for a record of one kind. */
struct record_naming {
    uint64_t name;
    const uint64_t *details; /* names by the record's `detail`; NULL: `detail` counts as a number */
};

struct trace_hash {
    const struct sim_memory *memory;
    uint64_t value;
    uint64_t left, right, origin; /* constants: see mix() */
    struct record_naming records[RECORD_KIND_COUNT];
    struct message_naming *messages; /* by message kind */
    struct reading *readings;        /* the same */
    const uint64_t *faults;          /* names by kind of fault */
    uint32_t message_count, timer_count, fault_count;
    uint64_t names[]; /* of messages, timers and faults; then come `messages` and `readings` */
};

/* Whether the machine stores the low part of a 64-bit number first. */
static bool low_part_first(void)
{
    const uint64_t one = 1;
    uint32_t first;
    memcpy(&first, &one, sizeof first);
    return first == 1;
}

static void add_part(struct reading *r, uint32_t offset)
{
    sim_assert(r->part_count < PARTS_MAX);
    sim_assert(offset + sizeof(uint32_t) <= MESSAGE_BODY_MAX);
    r->parts[r->part_count++] = (uint16_t) offset;
}

static void add_field(struct reading *r, const struct field *f)
{
    uint32_t low = low_part_first() ? 0 : 4;
    switch (f->type) {
    case FIELD_BOOL:
        sim_assert(r->byte_count < PARTS_MAX);
        sim_assert(f->offset < MESSAGE_BODY_MAX);
        r->bytes[r->byte_count++] = (uint16_t) f->offset;
        return;
    case FIELD_COUNT:
    case FIELD_NODE:
    case FIELD_FACTOR:
    case FIELD_CHOICE:
        add_part(r, f->offset);
        return;
    case FIELD_UINT64:
    case FIELD_DURATION:
    case FIELD_SIGNED:
    case FIELD_RATE:
    case FIELD_DRIFT:
        add_part(r, f->offset + low);
        add_part(r, f->offset + 4 - low);
        return;
    case FIELD_RANGE:
    case FIELD_QUORUM:
    case FIELD_COUNTS:
    case FIELD_ALGORITHM:
    case FIELD_DISTRIBUTION:
    case FIELD_NODES:
    case FIELD_GROUPS:
    case FIELD_PAIR:
    case FIELD_MESSAGES:
        break;
    }
    sim_unreachable(); /* options only: a message has none of these */
}

static uint64_t part(const unsigned char *body, uint32_t offset)
{
    uint32_t value;
    memcpy(&value, body + offset, sizeof value);
    return value;
}

/* Two parts that follow each other, as one number. */
static uint64_t pair(const unsigned char *body, const uint16_t *offsets)
{
    return part(body, offsets[0]) | part(body, offsets[1]) << 32;
}

/* A part that is in no four. */
static uint64_t digest_of_single(const unsigned char *body, uint32_t offset, uint64_t place)
{
    return trace_hash_mix(part(body, offset) + place, UINT64_C(0x13198a2e03707344));
}

static uint64_t number_at(const unsigned char *at)
{
    uint64_t value;
    memcpy(&value, at, sizeof value);
    return value;
}

static void count_plain(struct message_naming *m, const struct reading *r)
{
    uint32_t parts = 0;
    while (parts < r->part_count && r->parts[parts] == 4 * parts)
        parts++;
    m->plain_count = low_part_first() ? parts / 4 : 0;
    m->byte = r->bytes[0];
    for (uint64_t value = 0; value < 2; value++)
        m->byte_digests[value] = r->byte_count == 0 ? 0 : trace_hash_mix(value, m->plain_count);
    m->is_plain = m->plain_count > 0 && m->plain_count <= 2 && m->plain_count * 4 == r->part_count
                  && r->byte_count <= 1;
    m->is_one_number = parts == 2 && r->part_count == 2 && r->byte_count == 0;
    sim_assert(4 * m->plain_count <= r->part_count);
}

/* The fields behind the plain ones. `place` counts the products so far. */
static uint64_t digest_of_rest(const struct reading *r, const unsigned char *body, uint64_t place)
{
    uint64_t digest = 0, bytes = 0;
    const uint16_t *at = r->parts + 4 * place, *end = r->parts + r->part_count;
    for (; end - at >= 4; at += 4)
        digest ^= trace_hash_mix(pair(body, at) + place++, pair(body, at + 2));
    for (; at < end; at++)
        digest ^= digest_of_single(body, *at, place++);
    if (r->byte_count == 0)
        return digest;
    for (uint32_t i = 0; i < r->byte_count; i++)
        bytes = bytes << 8 | body[r->bytes[i]];
    return digest ^ trace_hash_mix(bytes, place);
}

/* trace_hash_mix() for what happens with each message. An instruction that reads a constant from
 * memory is shorter than one that contains it, and saves another one. */
static inline uint64_t mix_with(const struct trace_hash *t, uint64_t a, uint64_t factor)
{
    return rng_fold(a ^ t->left, factor);
}

static inline uint64_t mix(const struct trace_hash *t, uint64_t a, uint64_t b)
{
    return mix_with(t, a, b ^ t->right);
}

/* A record's `node`, `peer` and `cause` as one number. */
static inline uint64_t origin_of(const struct trace_hash *t, uint64_t nodes, uint64_t cause)
{
    return mix(t, nodes + t->origin, cause);
}

static inline uint64_t digest_of_four(const struct trace_hash *t, const unsigned char *body,
                                      uint64_t place)
{
    return mix(t, number_at(body + 16 * place) + place, number_at(body + 16 * place + 8));
}

static uint64_t digest_of_body(const struct trace_hash *t, uint32_t message,
                               const unsigned char *body)
{
    const struct message_naming *m = &t->messages[message];
    uint64_t digest = digest_of_rest(&t->readings[message], body, m->plain_count);
    for (uint64_t place = 0; place < m->plain_count; place++)
        digest ^= digest_of_four(t, body, place);
    return digest;
}

static uint64_t digest_of_numbers(const struct trace_hash *t, const struct record *r)
{
    uint64_t value = (uint64_t) r->value;
    if (r->kind == RECORD_FAULT_BEGAN || r->kind == RECORD_FAULT_ENDED) {
        sim_assert(value < t->fault_count);
        value = t->faults[value];
    }
    return r->term == 0 && value == 0 ? 0 : trace_hash_mix(r->term, value);
}

/* The parts of a record are digested side by side, and only one product depends on the record
 * before. The record's number is its place in the sequence. */
static inline void add(struct trace_hash *t, uint64_t digest)
{
    t->value = mix(t, t->value ^ digest, digest);
}

static APART void add_sent(struct trace_hash *t, sim_ns at, uint64_t nodes, uint64_t cause,
                           uint32_t message, const void *body)
{
    const struct message_naming *m = &t->messages[message];
    uint64_t place = mix_with(t, (uint64_t) at, m->sent) ^ origin_of(t, nodes, cause);
    if (m->is_one_number)
        add(t, place + (digest_of_single(body, 0, 0) ^ digest_of_single(body, 4, 1)));
    else
        add(t, place + digest_of_body(t, message, body));
}

/* A body counts where it is sent: what happens to the message later names that record as its cause.
 */
void trace_hash_sent(struct trace_hash *t, sim_ns at, uint64_t nodes, uint64_t cause,
                     uint32_t message, const void *body)
{
    sim_debug_assert(message < t->message_count);
    const struct message_naming *m = &t->messages[message];
    if (!m->is_plain) {
        add_sent(t, at, nodes, cause, message, body);
        return;
    }
    uint64_t place = mix_with(t, (uint64_t) at, m->sent) ^ origin_of(t, nodes, cause);
    uint64_t digest = digest_of_four(t, body, 0);
    if (m->plain_count > 1)
        digest ^= digest_of_four(t, body, 1);
    digest ^= m->byte_digests[((const unsigned char *) body)[m->byte] & 1];
    add(t, place + digest);
}

void trace_hash_delivered(struct trace_hash *t, sim_ns at, uint64_t nodes, uint64_t cause,
                          uint32_t message)
{
    sim_debug_assert(message < t->message_count);
    add(t, mix_with(t, (uint64_t) at, t->messages[message].delivered) ^ origin_of(t, nodes, cause));
}

APART void trace_hash_timer(struct trace_hash *t, sim_ns at, uint64_t nodes, uint64_t cause,
                            uint32_t timer)
{
    sim_assert(timer < t->timer_count);
    const struct record_naming *naming = &t->records[RECORD_TIMER_FIRED];
    add(t,
        mix(t, (uint64_t) at, naming->name + naming->details[timer]) ^ origin_of(t, nodes, cause));
}

void trace_hash_synced(struct trace_hash *t, sim_ns at, uint64_t nodes, uint64_t cause,
                       uint32_t flags)
{
    const struct record_naming *naming = &t->records[RECORD_SYNCED];
    sim_assert(naming->details == NULL);
    add(t, mix(t, (uint64_t) at, naming->name + ((uint64_t) flags << 32))
               ^ origin_of(t, nodes, cause));
}

void trace_hash_record(struct trace_hash *t, const struct record *r)
{
    const struct record_naming *naming = &t->records[r->kind];
    uint64_t what = naming->name + ((uint64_t) r->flags << 32);
    uint64_t rest = 0;
    what += naming->details == NULL ? r->detail : naming->details[r->detail];
    if (naming->details == NULL)
        rest = digest_of_numbers(t, r);
    else if (r->kind == RECORD_SENT)
        rest = digest_of_body(t, r->detail, r->body);
    uint64_t origin = origin_of(t, trace_hash_nodes(r->node, r->peer), r->cause);
    add(t, (mix(t, (uint64_t) r->at, what) ^ origin) + rest);
}

/* ---- Names ----------------------------------------------------------------------------------- */

static uint64_t digest_of_name(const char *name)
{
    sim_assert(name != NULL);
    return trace_hash_mix(rng_key(name, strlen(name)), UINT64_C(0x082efa98ec4e6c89));
}

static void name_records(struct trace_hash *t)
{
#define RECORD_NAME(name, text, detail) #name,
    static const char *const names[] = {RECORD_KINDS(RECORD_NAME)};
#undef RECORD_NAME
    static const enum record_kind of_messages[]
        = {RECORD_SENT,       RECORD_DELIVERED, RECORD_LOST,
           RECORD_DUPLICATED, RECORD_HELD,      RECORD_RETRANSMITTED};
    for (size_t kind = 0; kind < RECORD_KIND_COUNT; kind++)
        t->records[kind].name = digest_of_name(names[kind]);
    for (size_t i = 0; i < sizeof of_messages / sizeof *of_messages; i++)
        t->records[of_messages[i]].details = t->names;
    t->records[RECORD_TIMER_FIRED].details = t->names + t->message_count;
}

static void name_details(struct trace_hash *t, const struct algorithm *a)
{
    uint64_t *into = t->names;
    for (uint32_t i = 0; i < a->message_count; i++)
        *into++ = digest_of_name(a->messages[i].name);
    for (uint32_t i = 0; i < a->timer_count; i++)
        *into++ = digest_of_name(a->timers[i]);
    t->faults = into;
    for (uint32_t i = 0; i < t->fault_count; i++)
        *into++ = digest_of_name(fault_kinds[i]->name);
    sim_assert(into == t->names + t->message_count + t->timer_count + t->fault_count);
    t->messages = (struct message_naming *) into;
    t->readings = (struct reading *) (t->messages + t->message_count);
}

/* ---- The hash of a world --------------------------------------------------------------------- */

static uint32_t count_faults(void)
{
    uint32_t count = 0;
    while (fault_kinds[count] != NULL)
        count++;
    return count;
}

static size_t size_with(uint32_t messages, uint32_t timers, uint32_t faults)
{
    return sizeof(struct trace_hash) + ((size_t) messages + timers + faults) * sizeof(uint64_t)
           + messages * (sizeof(struct message_naming) + sizeof(struct reading));
}

struct trace_hash *trace_hash_create(const struct sim_memory *memory,
                                     const struct scenario *scenario)
{
    const struct algorithm *a = scenario->algorithm;
    uint32_t faults = count_faults();
    struct trace_hash *t
        = memory_zeroed(memory, size_with(a->message_count, a->timer_count, faults));
    if (t == NULL)
        return NULL;
    t->memory = memory;
    t->left = TRACE_HASH_LEFT;
    t->right = TRACE_HASH_RIGHT;
    t->origin = UINT64_C(0xa4093822299f31d0);
    t->message_count = a->message_count;
    t->timer_count = a->timer_count;
    t->fault_count = faults;
    name_records(t);
    name_details(t, a);
    for (uint32_t kind = 0; kind < a->message_count; kind++) {
        for (uint32_t i = 0; i < a->messages[kind].field_count; i++)
            if (!a->messages[kind].fields[i].is_remark)
                add_field(&t->readings[kind], &a->messages[kind].fields[i]);
        count_plain(&t->messages[kind], &t->readings[kind]);
        t->messages[kind].sent = TRACE_HASH_RIGHT ^ (t->records[RECORD_SENT].name + t->names[kind]);
        t->messages[kind].delivered
            = TRACE_HASH_RIGHT ^ (t->records[RECORD_DELIVERED].name + t->names[kind]);
    }
    return t;
}

void trace_hash_reset(struct trace_hash *t)
{
    if (t == NULL)
        return;
    sim_assert(t->left == TRACE_HASH_LEFT);
    t->value = 0;
}

void trace_hash_destroy(struct trace_hash *t)
{
    if (t != NULL)
        memory_release(t->memory, t, size_with(t->message_count, t->timer_count, t->fault_count));
}

uint64_t trace_hash_value(const struct trace_hash *t)
{
    return t == NULL ? 0 : t->value;
}
