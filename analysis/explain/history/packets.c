#include "analysis/explain/history/packets.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/explain/history/replay.h"
#include "analysis/record/message_fields.h"
#include "sim/observer.h"

#define PACKETS_MAX ((size_t) 1 << 17) /* then the older half goes */
#define BYTES_MAX 2048u                /* of a packet; an HTTP head is shorter */
#define WORD_MIN 3u                    /* fewer printable bytes in a row are chance */
#define HEX_MAX 24u
#define HEAD_DISTANCE 64u /* packets between the head and the body of a message */

/* Undoes packet_write() of the simulated kernel. */
static size_t decode(struct json_span string, char bytes[BYTES_MAX + 1])
{
    const char *end = string.at + string.length - 1;
    size_t length = 0;
    for (const char *at = string.at + 1; at < end && length < BYTES_MAX; at++) {
        char c = *at;
        if (c == '%' && end - at > 2) {
            c = (char) strtol((char[]){at[1], at[2], '\0'}, NULL, 16);
            at += 2;
        } else if (c == '\\') {
            at++;
            c = (char) (*at == 'r' ? '\r' : *at == 'n' ? '\n' : *at);
        }
        bytes[length++] = c;
    }
    bytes[length] = '\0';
    return length;
}

/* A text that is too long ends with "…". */
static void append(char text[PACKET_TEXT_SIZE], const char *more, size_t length)
{
    const size_t used = strlen(text), most = PACKET_TEXT_SIZE - sizeof "…";
    if (used > most)
        return;
    const bool fits = used + length <= most;
    (void) snprintf(text + used, PACKET_TEXT_SIZE - used, "%.*s%s",
                    (int) (fits ? length : most - used), more, fits ? "" : "…");
}

static size_t count_printable(const char *bytes, size_t length)
{
    size_t count = 0;
    while (count < length && isprint((unsigned char) bytes[count]))
        count++;
    return count;
}

/* Of binary data, the words say the most; without any, short data are written as numbers. */
static void append_data(char text[PACKET_TEXT_SIZE], const char *bytes, size_t length)
{
    bool is_text = true, has_words = false;
    char piece[32];
    for (size_t i = 0; i < length; i++)
        is_text &= isprint((unsigned char) bytes[i]) || isspace((unsigned char) bytes[i]);
    for (size_t at = 0, run; at < length; at += run + 1) {
        run = count_printable(bytes + at, length - at);
        if (run < (is_text ? 1 : WORD_MIN))
            continue;
        append(text, " ", *text != '\0');
        append(text, bytes + at, run);
        has_words = true;
    }
    for (size_t i = 0; !is_text && !has_words && i < length && i < HEX_MAX; i++) {
        (void) snprintf(piece, sizeof piece, "%s%02x", *text != '\0' ? " " : "",
                        (unsigned char) bytes[i]);
        append(text, piece, strlen(piece));
    }
    (void) snprintf(piece, sizeof piece, " (%zu%s bytes)", length, length == BYTES_MAX ? "+" : "");
    append(text, piece, is_text ? 0 : strlen(piece));
}

/* Of an HTTP head, only the method and the path stay, or the status. Returns its length, or 0. */
static size_t append_head(struct packet_data *d, const char *bytes, size_t length)
{
    static const char version[] = "HTTP/1.1 ";
    const char *end = strstr(bytes, "\r\n\r\n"), *mark = strstr(bytes, "HTTP/1.");
    const size_t line = strcspn(bytes, "\r");
    if (end == NULL || mark == NULL || mark >= bytes + line || line < sizeof version)
        return 0;
    append_data(d->text, mark == bytes ? bytes + strlen(version) : bytes, line - strlen(version));
    const size_t head = (size_t) (end - bytes) + strlen("\r\n\r\n");
    d->lacks_body = head == length;
    return head;
}

static struct packet_data *head_of(const struct packets *p, const struct packet_data *body)
{
    for (size_t back = 1; back <= p->count && back <= HEAD_DISTANCE; back++) {
        struct packet_data *d = &p->list[p->count - back];
        if (d->connection == body->connection && d->from == body->from && d->to == body->to)
            return d->lacks_body ? d : NULL;
    }
    return NULL;
}

static void on_arrival(void *context, const struct world *w, const struct record *r)
{
    struct packets *p = context;
    char bytes[BYTES_MAX + 1];
    const struct message_kind *kind = &world_scenario(w)->algorithm->messages[r->detail];
    if (r->at > p->until || !message_has_data(kind, r->body))
        return;
    if (p->count == PACKETS_MAX) {
        p->count /= 2;
        memcpy(p->list, p->list + p->count, p->count * sizeof *p->list);
    }
    struct packet_data d = {.record = r->number, .from = r->peer, .to = r->node};
    const struct json_span connection = message_packet_field(r->body, "connection");
    if (connection.at != NULL)
        (void) json_span_count(connection, UINT64_MAX, &d.connection);
    const size_t length = decode(message_packet_field(r->body, "bytes"), bytes);
    const size_t skipped = append_head(&d, bytes, length);
    struct packet_data *head = skipped == 0 ? head_of(p, &d) : NULL;
    if (head != NULL)
        memcpy(d.text, head->text, sizeof d.text);
    append_data(d.text, bytes + skipped, length - skipped);
    if (head != NULL)
        memcpy(head->text, d.text, sizeof d.text);
    ARRAY_APPEND(NULL, p->list, p->count, d);
}

bool packets_find(struct packets *p, const struct run_record *record, sim_ns until,
                  struct failure *failure)
{
    const struct observer observer = {p, INTEREST(DELIVERED), on_arrival, NULL};
    p->until = until;
    return replay_observed(record, &observer, failure);
}

static int compare_with(const void *number, const void *packet)
{
    const uint64_t a = *(const uint64_t *) number,
                   b = ((const struct packet_data *) packet)->record;
    return (a > b) - (a < b);
}

const char *packets_text(const struct packets *p, const struct record *arrival)
{
    const struct packet_data *found
        = p->count > 0 ? bsearch(&arrival->number, p->list, p->count, sizeof *p->list, compare_with)
                       : NULL;
    return found != NULL ? found->text : NULL;
}

void packets_free(struct packets *p)
{
    free(p->list);
    *p = (struct packets){0};
}
