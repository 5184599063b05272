/* Resolves the addresses in error messages to members. */
#include <string.h>

#include "analysis/operate/logs/read/log.h"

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

/* The port must match, too. A bare host matches unless several members share it. */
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

/* A caller is known to be no member only if the logs give the IP addresses of several members. */
static bool is_non_member(const struct addresses *a, const char *host)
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
    for (const struct log_event *e = log->list; e < log->list + log->count; e++) {
        if (!event_is(e, KIND(VOTER_DOWN) | KIND(VOTER_UP)) || e->parts[PART_VALUE] == 0)
            continue;
        const bool is_same = log->segments[e->segment].label == m->label
                             && strcmp(log->names[e->parts[PART_VALUE]], m->peer) == 0;
        if (is_same && (latest == NULL || e->at >= latest->at))
            latest = e;
    }
    return event_is(latest, KIND(VOTER_DOWN)) && latest->at <= m->last + MICROSECOND;
}

void remarks_find_members(struct log_events *log, const name_id *members)
{
    struct addresses a = {0};
    for (uint32_t name = 1; name <= log->name_count; name++)
        add_address(&a, log->names[name], members[name]);
    for (const struct log_event *e = log->list; e < log->list + log->count; e++)
        if (e->kind == LINE_MEMBER || e->kind == LINE_ID)
            add_address(&a, log->names[e->parts[PART_VALUE]],
                        e->kind == LINE_ID ? e->who : e->peer);
    for (struct log_event *e = log->list; e < log->list + log->count; e++)
        if (event_is(e, KIND(VOTER_DOWN) | KIND(VOTER_UP) | KIND(DIALS)) && e->parts[PART_VALUE])
            e->peer = member_at(&a, log->names[e->parts[PART_VALUE]]);
    for (struct log_remark *m = log->remarks.list; m < log->remarks.end; m++) {
        if (m->peer[0] == '\0')
            continue;
        m->target = member_at(&a, m->peer);
        m->is_open = log->system->observer != NULL && is_open(log, m);
        if (m->concern == CONCERN_CALLER && is_non_member(&a, m->peer))
            m->concern = CONCERN_CLIENTS;
    }
}
