/* Tells which member an error concerns, and when each member ran and took part. */
#include <string.h>

#include "analysis/logs/story.h"

/* ---- Addresses ------------------------------------------------------------------------------- */

#define ADDRESSES_MAX 256u

struct addresses {
    struct address {
        const char *text;
        name_id member;
    } list[ADDRESSES_MAX];
    unsigned count;
};

static void add_address(struct addresses *a, const char *text, name_id member)
{
    if (member != 0 && text != NULL && a->count < ADDRESSES_MAX)
        a->list[a->count++] = (struct address){text, member};
}

static size_t host_length(const char *address)
{
    const char *colon = strrchr(address, ':');
    const bool has_port = colon != NULL && colon[1 + strspn(colon + 1, "0123456789")] == '\0';
    return has_port ? (size_t) (colon - address) : strlen(address);
}

static bool have_one_host(const char *a, const char *b)
{
    return host_length(a) == host_length(b) && strncmp(a, b, host_length(a)) == 0;
}

/* An address with another port is not that of the member. A bare host is, unless members share it.
 */
static name_id member_at(const struct addresses *a, const char *text)
{
    const bool is_host = text[host_length(text)] == '\0';
    name_id found = 0;
    bool is_shared = false;
    for (const struct address *at = a->list; at < a->list + a->count; at++) {
        if (strcmp(at->text, text) == 0)
            return at->member;
        if (is_host && have_one_host(at->text, text)) {
            is_shared |= found != 0 && found != at->member;
            found = at->member;
        }
    }
    return is_shared ? 0 : found;
}

/* Only numeric addresses of several members show that a caller is none of them. */
static bool is_stranger(const struct addresses *a, const char *host)
{
    name_id known = 0;
    bool several = false;
    for (const struct address *at = a->list; at < a->list + a->count; at++) {
        if (have_one_host(at->text, host))
            return false;
        if (strchr(at->text, '.') != NULL && at->text[strspn(at->text, "0123456789.:")] == '\0') {
            several |= known != 0 && known != at->member;
            known = at->member;
        }
    }
    return several;
}

/* A sentinel writes one line when it loses another one, and one when that returns. */
static bool is_open(const struct log_events *log, const struct log_remark *m)
{
    const struct log_event *latest = NULL;
    for (const struct log_event *e = log->list; e < log->list + log->count; e++)
        if ((e->kind == LINE_VOTER_DOWN || e->kind == LINE_VOTER_UP) && e->who == m->who
            && e->parts[PART_VALUE] != 0 && strcmp(log->names[e->parts[PART_VALUE]], m->peer) == 0
            && (latest == NULL || e->at >= latest->at))
            latest = e;
    return latest != NULL && latest->kind == LINE_VOTER_DOWN && latest->at <= m->last + MICROSECOND;
}

void remarks_find_members(struct story *s, const name_id *members)
{
    const struct log_events *log = s->log;
    struct addresses a = {0};
    for (uint32_t name = 1; name <= log->name_count; name++)
        add_address(&a, log->names[name], members[name]);
    for (const struct log_event *e = log->list; e < log->list + log->count; e++)
        if (e->kind == LINE_MEMBER || e->kind == LINE_ID)
            add_address(&a, log->names[e->parts[PART_VALUE]],
                        e->kind == LINE_ID ? e->who : e->peer);
    for (struct log_remark *m = log->remarks.list; m < log->remarks.list + log->remarks.count;
         m++) {
        if (m->peer[0] == '\0')
            continue;
        m->target = member_at(&a, m->peer);
        m->is_open = s->system->observer != NULL && is_open(log, m);
        if (m->concern == CONCERN_CALLER && is_stranger(&a, m->peer))
            m->concern = CONCERN_CLIENTS;
    }
}

/* ---- Taking part ----------------------------------------------------------------------------- */

static void hear(struct presence *p, sim_ns at)
{
    if (at != TIME_NONE && at > p->heard)
        p->heard = at;
}

/* The end of a file tells about a member only if no other member writes into that file. */
static bool hear_files(const struct story *s, struct presence *members)
{
    enum { SEVERAL = UINT16_MAX };
    const struct log_events *log = s->log;
    name_id *writers = arena_array(log->arena, log->file_count + 1, sizeof *writers);
    if (writers == NULL)
        return false;
    for (const struct log_event *e = s->facts; e < s->events_end; e++) {
        name_id *writer = &writers[log->stretches[e->stretch].file];
        *writer = *writer == 0 || *writer == e->who ? e->who : SEVERAL;
        hear(&members[e->who], e->at);
    }
    for (uint32_t i = 0; i < log->remarks.count; i++)
        hear(&members[log->remarks.list[i].who], log->remarks.list[i].last);
    for (uint32_t i = 0; i < log->file_count; i++)
        if (writers[i] != SEVERAL && log->files[i].end <= s->end)
            hear(&members[writers[i]], log->files[i].end);
    return true;
}

bool event_joins(enum line_kind kind)
{
    return kind == LINE_LEADS || kind == LINE_SERVES || kind == LINE_FOLLOWS || kind == LINE_REJOINS
           || kind == LINE_ANNOUNCES;
}

static void take_event(struct presence *p, const struct log_event *e)
{
    /* Some followers write only that they have become followers. Members without a leader write
     * that, too, so it shows less than the other lines. */
    if (event_joins(e->kind) || e->kind == LINE_STEPS_DOWN || e->kind == LINE_BEGINS) {
        p->is_in = true;
    } else if (event_has(e, TRAIT_ENDS) || e->kind == LINE_TIMES_OUT || e->kind == LINE_LEAVES
               || e->kind == LINE_LACKS) {
        if (p->is_in)
            p->left = e->at;
        p->is_in = false;
    }
    if (event_joins(e->kind))
        p->joined = e->at;
    if (e->kind == LINE_STARTS)
        p->start = e;
    p->latest = e;
}

const struct presence *presences_until(const struct story *s, sim_ns until)
{
    struct presence *members = arena_array(s->log->arena, s->member_count + 1, sizeof *members);
    if (members == NULL || !hear_files(s, members))
        return NULL;
    for (const struct log_event *e = s->events; e < s->events_end && e->at <= until; e++)
        take_event(&members[e->who], e);
    return members;
}
