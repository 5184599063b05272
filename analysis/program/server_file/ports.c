#include "analysis/program/server_file/ports.h"

#include <stdlib.h>

#include "analysis/program/process/hosting.h"
#include "analysis/program/protocol/reading.h"
#include "analysis/program/server_file/server.h"
#include "sim/observer.h"

#define SEVERAL UINT32_MAX /* any other owner is a node plus 1 */

bool ports_note_bound(struct hosting *h, struct json_span bound)
{
    const uint32_t own = h->turn.node + 1;
    if (!reading_list(bound, "`bound`", &h->failure))
        return false;
    for (struct json_span item = {0}; json_span_next(bound, NULL, &item);) {
        struct distinct_text *port = distinct_entry(&h->ports.owners, item.at, item.length);
        const uint32_t owner = port->value == 0 || port->value == own ? own : SEVERAL;
        h->ports.version += owner != port->value;
        port->value = owner;
    }
    return true;
}

static uint32_t port_of(const struct distinct_text *entry)
{
    return (uint32_t) (strtoull(entry->text, NULL, 10) & UINT16_MAX);
}

bool ports_have(const struct ports *p, uint32_t port)
{
    for (uint32_t i = 0; i < p->owners.count; i++)
        if (port_of(&p->owners.texts[i]) == port)
            return true;
    return false;
}

uint32_t ports_bound_by_several(const struct ports *p)
{
    for (uint32_t i = 0; i < p->owners.count; i++)
        if (p->owners.texts[i].value == SEVERAL)
            return port_of(&p->owners.texts[i]);
    return 0;
}

static uint32_t count_owned(const struct distinct *owners, uint32_t owner, uint32_t among_first)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < among_first; i++)
        count += owners->texts[i].value == owner;
    return count;
}

static bool is_shared(const struct hosting *h, uint32_t port)
{
    const struct distinct *owners = &h->ports.owners;
    const uint32_t owner = owners->texts[port].value,
                   members = world_scenario(h->run->world)->nodes;
    if (h->program->server->localhost != LOCALHOST_AUTO)
        return h->program->server->localhost == LOCALHOST_SHARED;
    const uint32_t earlier = count_owned(owners, owner, port);
    for (uint32_t other = 1; owner <= members && other <= members; other++)
        if (other != owner && count_owned(owners, other, owners->count) > earlier)
            return true;
    return false;
}

void ports_tell(struct hosting *h, node_id node, bool is_start)
{
    const uint32_t known = is_start ? 0 : h->lives[node].ports_version;
    const char *before = "\"";
    if (known == h->ports.version || !hosting_keeps_kernel(h, node))
        return;
    h->lives[node].ports_version = h->ports.version;
    bytes_add_text(&h->event, ",\"ports\":{");
    for (uint32_t i = 0; i < h->ports.owners.count; i++) {
        const struct distinct_text *port = &h->ports.owners.texts[i];
        if (port->value == SEVERAL || port->value == node + 1)
            continue;
        bytes_add_text(&h->event, before);
        bytes_add_text(&h->event, port->text);
        hosting_add_host(h, &h->event, "\":{\"owner\":\"", port->value - 1);
        bytes_add_text(&h->event, is_shared(h, i) ? "\",\"shared\":true}" : "\"}");
        before = ",\"";
    }
    bytes_add_text(&h->event, "}");
}
