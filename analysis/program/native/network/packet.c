#include "analysis/program/native/network/packet.h"

#include <netinet/in.h>
#include <string.h>

#include "analysis/program/native/core/events.h"

static const char *const kinds[]
    = {"syn", "syn_ack", "data", "gap", "keep_alive", "reset", "udp", "unreachable"};

uint32_t address_of(const char *name)
{
    uint32_t number = 0;
    for (const char *digit = name + 1; *digit >= '0' && *digit <= '9'; digit++)
        number = number * 10 + (*digit - '0');
    return 10u << 24 | (*name == 's' ? 1u << 16 : 0) | number;
}

char *address_name(uint32_t address, char name[8])
{
    int length = 2;
    for (uint32_t rest = address & 0xffff; rest >= 10; rest /= 10)
        length++;
    name[0] = (address >> 16 & 1) != 0 ? 's' : 'n';
    name[length] = '\0';
    for (uint32_t rest = address & 0xffff; length > 1; rest /= 10)
        name[--length] = '0' + rest % 10;
    return name;
}

bool address_is_loopback(uint32_t address)
{
    return address >> 24 == 127;
}

bool address_is_group(uint32_t address)
{
    return address == ADDRESS_BROADCAST || address == UINT32_MAX || IN_MULTICAST(address);
}

bool endpoints_are_equal(struct endpoint a, struct endpoint b)
{
    return a.address == b.address && a.port == b.port;
}

struct packet *packet_copy(const struct packet *p)
{
    struct packet *copy = memory_take(sizeof *p + p->length);
    *copy = *p;
    copy->next = NULL;
    copy->bytes = p->length > 0 ? memcpy(copy + 1, p->bytes, p->length) : NULL;
    return copy;
}

void packets_free(struct packet **list)
{
    for (struct packet *p; (p = *list) != NULL; memory_give(p))
        *list = p->next;
}

static void add_unless_zero(struct buffer *out, const char *key, long value)
{
    if (value != 0)
        buffer_add_number(out, key, value);
}

static void add_bytes(struct buffer *out, const unsigned char *bytes, long length)
{
    char *begin = buffer_room(out, 3 * length), *at = begin;
    for (long i = 0; i < length; i++) {
        const unsigned char c = bytes[i];
        if (c == '"' || c == '\r' || c == '\n') {
            *at++ = '\\';
            *at++ = c == '"' ? '"' : c == '\r' ? 'r' : 'n';
        } else if (c < ' ' || c > '~' || c == '\\' || c == '%') {
            *at++ = '%';
            *at++ = "0123456789abcdef"[c >> 4];
            *at++ = "0123456789abcdef"[c & 15];
        } else {
            *at++ = c;
        }
    }
    out->length += at - begin;
}

void packet_write(const struct packet *p, struct buffer *out)
{
    buffer_add_text(out, "{\"kind\":\"");
    buffer_add_text(out, kinds[p->kind]);
    buffer_add_text(out, "\"");
    add_unless_zero(out, ",\"from_port\":", p->from.port);
    add_unless_zero(out, ",\"to_port\":", p->to.port);
    if (p->other_node != 0) {
        buffer_add_number(out, ",\"from_address\":", p->from.address);
        buffer_add_number(out, ",\"to_address\":", p->to.address);
    }
    add_unless_zero(out, ",\"group\":", p->group);
    add_unless_zero(out, ",\"connection\":", p->connection);
    add_unless_zero(out, ",\"offset\":", p->offset);
    add_unless_zero(out, ",\"ack\":", p->ack);
    add_unless_zero(out, ",\"isn\":", p->isn);
    if (p->fin)
        buffer_add_text(out, ",\"fin\":true");
    if (p->length > 0) {
        buffer_add_text(out, ",\"bytes\":\"");
        add_bytes(out, (const unsigned char *) p->bytes, p->length);
    }
    buffer_add_text(out, p->length > 0 ? "\"}" : "}");
}

static int hex_digit(char c)
{
    return c <= '9' ? c - '0' : c - 'a' + 10;
}

/* Reads up to the closing quote, and returns the number of bytes. */
static long read_bytes(const char *text, char *into)
{
    char *at = into;
    while (*text != '"')
        if (*text == '%') {
            *at++ = hex_digit(text[1]) << 4 | hex_digit(text[2]);
            text += 3;
        } else if (*text == '\\') {
            *at++ = text[1] == 'r' ? '\r' : text[1] == 'n' ? '\n' : '"';
            text += 2;
        } else {
            *at++ = *text++;
        }
    return at - into;
}

struct packet *packet_read(struct json_span body, uint32_t from, uint32_t to)
{
    struct packet *p = memory_take(sizeof *p + body.length);
    *p = (struct packet){.from.address = from, .to.address = to, .bytes = (char *) (p + 1)};
    for (struct json_span key = {0}, value = {0}; json_span_next(body, &key, &value);)
        if (json_span_is(key, "kind"))
            while (p->kind < PACKET_UNREACHABLE && !json_span_is(value, kinds[p->kind]))
                p->kind++;
        else if (json_span_is(key, "from_port"))
            p->from.port = events_number(value);
        else if (json_span_is(key, "to_port"))
            p->to.port = events_number(value);
        else if (json_span_is(key, "connection"))
            p->connection = events_number(value);
        else if (json_span_is(key, "offset"))
            p->offset = events_number(value);
        else if (json_span_is(key, "ack"))
            p->ack = events_number(value);
        else if (json_span_is(key, "isn"))
            p->isn = events_number(value);
        else if (json_span_is(key, "group"))
            p->group = events_number(value);
        else if (json_span_is(key, "from_address"))
            p->from.address = events_number(value);
        else if (json_span_is(key, "to_address"))
            p->to.address = events_number(value);
        else if (json_span_is(key, "fin"))
            p->fin = true;
        else
            p->length = read_bytes(value.at + 1, (char *) (p + 1));
    p->other_node = p->from.address != from || p->to.address != to ? from : 0;
    return p;
}
