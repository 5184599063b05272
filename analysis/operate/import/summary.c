#include "analysis/operate/import/summary.h"

#include <stdio.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/operate/import/election.h"
#include "analysis/operate/import/misconfigurations.h"
#include "analysis/problems/misconfiguration.h"

const char *member_names(struct arena *arena, const struct cluster *c)
{
    uint32_t named = c->nodes.count;
    struct builder b;
    FILE *out = builder_open(&b, arena);
    int used = 0;
    while (named > 0 && *member_label(&c->members[named - 1]) == '\0')
        named--;
    for (uint32_t i = 0; named > 0 && i < c->nodes.count; i++) {
        const struct member *m = &c->members[i];
        const char *name = member_label(m);
        if (i == named || used > 70) {
            fputs(", …", out);
            break;
        }
        const char *unnamed = i == 0 && c->watchers.count == 0 ? "this one" : "?";
        used += fprintf(out, "%s%.128s", i > 0 ? ", " : "", *name != '\0' ? name : unnamed);
        const char *neighbour = member_label(&c->members[(i + 1) % c->nodes.count]);
        if (c->nodes.count > 1 && m->port > 0 && strcmp(name, neighbour) == 0)
            used += fprintf(out, ":%lu", m->port);
    }
    return builder_close(&b);
}

struct rows {
    struct cluster *c;
    FILE *out;
    int width;
};

static void write_row(const struct rows *r, const char *name, const char *value,
                      const struct item *item, const char *why)
{
    fprintf(r->out, "  %-*s  %-*s  ", text_field(or_empty(name), r->width), or_empty(name),
            text_field(or_empty(value), 9), or_empty(value));
    if (item != NULL)
        fputs(item->file->shown, r->out);
    if (item != NULL && item->line > 0)
        fprintf(r->out, ":%u", item->line);
    fprintf(r->out, "%s%s\n", item != NULL && why != NULL ? ", " : "",
            item == NULL && why == NULL ? "default" : or_empty(why));
}

static void write_count(const struct rows *r, const char *name, struct counted number)
{
    write_row(r, name, arena_format(&r->c->arena, "%u", number.count), number.item,
              number.why == NULL && number.item != NULL ? item_doubt(number.item) : number.why);
}

static void write_given(const struct rows *r, const char *name, const struct given *g)
{
    const char *value = given_value(r->c, g);
    const char *unit = value[strspn(value, "0123456789.")] == '\0' ? setting_unit(g->setting) : "";
    write_row(r, name,
              arena_format(&r->c->arena, "%.40s%s%s", value, *unit != '\0' ? " " : "", unit),
              g->item, g->why);
}

static void write_settings(const struct rows *r)
{
    struct cluster *c = r->c;
    for (uint32_t i = 0; i < c->nodes.count; i++)
        if (c->members[i].priority != NULL)
            write_row(r, arena_format(&c->arena, "priority of n%u", i + 1),
                      clean_name(c->members[i].priority->value), c->members[i].priority, NULL);
    for (uint32_t k = 0; k < c->setting_count; k++) {
        write_given(r, c->given[k].setting->key->text, &c->given[k]);
        for (uint32_t i = 0; i < c->config_count; i++)
            if (strcmp(given_value(c, &c->given[k]), given_value(c, &c->configs[i].given[k])) != 0)
                write_given(r, arena_format(&c->arena, "  of n%u", c->configs[i].node + 1),
                            &c->configs[i].given[k]);
    }
}

static unsigned count_others(const struct cluster *c)
{
    static const char *const keys[]
        = {"members", "joins", "count", "own_name", "votes_if", "named_by"};
    unsigned count = 0;
    FOR_EACH_PARTICIPANT (participant, c->election)
        for (uint32_t i = 0;
             participant->role != PARTICIPANT_MERGED && i < participant->process.count; i++) {
            const struct item *item = participant->process.items[i];
            bool other = item->kind != ITEM_FACT && setting_for(&c->profile, item) == NULL;
            for (size_t k = 0; other && k < sizeof keys / sizeof *keys; k++)
                other = !profile_lists(&c->profile, keys[k], item);
            for (uint32_t k = 0; other && k < c->nodes.count; k++)
                other = c->members[k].priority != item;
            for (uint32_t k = 0; other && k < c->left_out_count; k++)
                other = c->left_out[k].item != item;
            count += other;
        }
    return count;
}

const char *summarise(struct cluster *c)
{
    struct builder b;
    const char *names = member_names(&c->arena, c);
    const struct misconfigurations misconfigurations = cluster_misconfigurations(c, PLACES_SHORT);
    struct rows r = {c, builder_open(&b, &c->arena), 14};
    for (uint32_t k = 0; k < c->setting_count; k++)
        if ((int) c->given[k].setting->key->length > r.width)
            r.width = (int) c->given[k].setting->key->length;
    for (uint32_t k = 0; k < c->left_out_count; k++)
        if (text_width(c->left_out[k].name) > r.width)
            r.width = text_width(c->left_out[k].name);
    for (uint32_t i = 0; i < misconfigurations.count; i++) {
        fputs("Misconfiguration: ", r.out);
        misconfiguration_write(r.out, &misconfigurations.list[i]);
        fputc('\n', r.out);
    }
    fprintf(r.out, "%s with %u %s%s%s\n", c->profile.system.name, c->nodes.count,
            plural(c->nodes.count, "member", "members"), *names != '\0' ? ": " : "", names);
    const char *blank = strchr(c->system_text, ' ');
    if (*c->profile.system.version != '\0')
        write_row(&r, "version", blank != NULL ? blank + 1 : c->profile.system.version, c->version,
                  c->version == NULL && blank != NULL ? "--system" : NULL);
    write_count(&r, "members", c->nodes);
    if (c->last_count > 0)
        write_count(&r, profile_key(&c->profile, "last")->entries[0].key->text,
                    (struct counted){c->last_count, c->members[c->nodes.count - 1].item, NULL});
    if (c->watchers.count > 0)
        write_count(&r, profile_key(&c->profile, "counts")->entries[0].key->text, c->watchers);
    if (c->store_nodes.count > 0)
        write_count(&r, "store servers", c->store_nodes);
    if (c->together != NULL)
        write_row(&r, "machines", "shared", c->together, NULL);
    write_settings(&r);
    for (const struct left_out *l = c->left_out; l != NULL && l < c->left_out + c->left_out_count;
         l++)
        write_row(&r, l->name, "left out", l->item, l->effect);
    const unsigned others = count_others(c);
    if (others > 0)
        fprintf(r.out, "The scenario does not use %u other %s.\n", others,
                plural(others, "key", "keys"));
    return builder_close(&b);
}
