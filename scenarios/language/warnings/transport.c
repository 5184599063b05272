/* Warnings about options that need TCP. */
#include "algorithms/techniques.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/warnings/look.h"

static bool is_lossy(const struct link_conditions *c)
{
    return c->has_burst || (c->has_loss && c->loss > 0);
}

bool has_lossy_links(const struct scenario *s)
{
    bool loses = is_lossy(&s->network);
    for (uint32_t i = 0; i < s->link_count; i++)
        loses |= is_lossy(&s->links[i].conditions);
    return loses;
}

void look_at_transport(struct look *l)
{
    const struct part *p = &l->parts[0];
    for (uint32_t i = 0; p->section != NULL && i < p->section->count; i++) {
        const struct yaml *key = p->section->entries[i].key;
        if (!option_needs_tcp(p->algorithm, key->text)
            || is_system_default(scenario_translation(l->scenario), key))
            continue;
        if (l->scenario->transport == TRANSPORT_TCP)
            is_used(l, key);
        else
            tell_idle(l, key, "`%s` has no effect: it needs `transport: tcp`", key->text);
    }
}

void look_at_connections(struct look *l)
{
    const struct part *p = &l->parts[0];
    const struct field *f = option_of(p->algorithm, "stored_as");
    if (f == NULL || f->type != FIELD_CHOICE || l->scenario->transport == TRANSPORT_TCP)
        return;
    if (option_is_on(l, p, f, "connection"))
        tell(l, warn_about(l, p, f->name, NULL),
             "datagrams have no connection that could close, so the lock outlives its holder's "
             "process; set `network.transport: tcp`");
}
