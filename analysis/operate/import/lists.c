/* Reads lists of members and of addresses. A member is a name, or a host and a port. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "analysis/operate/import/election.h"

bool is_numeric_host(const char *host)
{
    return host[strspn(host, "0123456789.")] == '\0' || strchr(host, ':') != NULL;
}

/* `db1` is also `db1.example.com`. */
bool is_same_host(const char *a, const char *b)
{
    const size_t length = strlen(a) < strlen(b) ? strlen(a) : strlen(b);
    if (length == 0 || strncasecmp(a, b, length) != 0)
        return false;
    const bool has_domain = a[length] == '.' || b[length] == '.';
    return a[length] == b[length] || (has_domain && !is_numeric_host(a));
}

/* `https://user:password@host:2380/path`, `[::1]:2380`, `host:2888:3888` or `host 6379` */
struct member address_of(struct cluster *c, const char *address)
{
    const char *scheme = strstr(address, "://");
    const char *text = scheme != NULL ? scheme + 3 : address, *at = strrchr(text, '@');
    text = at != NULL ? at + 1 : text;
    const bool bracket = *text == '[';
    const bool six = text[strspn(text, "0123456789abcdefABCDEF:")] <= ' '
                     && strstr(text, "::") != NULL && strcspn(text, ":") % 4 == 0;
    text += bracket;
    const size_t length = strcspn(text, bracket ? "]" : six ? " " : ":/?|; ");
    const char *end = text + length + (text[length] == ']');
    const char *host = text_copy(&c->arena, text, length);
    return (struct member){.name = "",
                           .host = clean_name(host),
                           .placeholder = is_named_placeholder(host) ? text : NULL,
                           .port = *end == ':' || *end == ' ' ? strtoul(end + 1, NULL, 10) : 0};
}

static bool is_same_entry(const struct listed *left, const struct listed *right)
{
    const struct member *a = &left->member, *b = &right->member;
    if (*a->name != '\0' && *b->name != '\0')
        return strcmp(a->name, b->name) == 0;
    if (*a->host == '\0' || is_placeholder(left->text))
        return strcmp(left->text, right->text) == 0;
    return strcasecmp(a->host, b->host) == 0 && a->port == b->port;
}

const struct listed *list_find(const struct member_list *list, const struct listed *entry)
{
    for (const struct listed *e = list->first; e != NULL; e = e->next)
        if (is_same_entry(e, entry))
            return e;
    return NULL;
}

bool list_add(struct cluster *c, struct member_list *list, const struct listed *entry)
{
    const struct text place = {.input = &c->input, .file = entry->member.item->file};
    if (!input_spend(&place, list->count) || list_find(list, entry) != NULL)
        return false;
    if (list->count == MEMBERS_MAX)
        return cluster_refuse(c, entry->member.item, "check the list", "more than %u members",
                              MEMBERS_MAX);
    struct listed **end = &list->first, *copy = arena_take(&c->arena, sizeof *copy);
    while (*end != NULL)
        end = &(*end)->next;
    *copy = *entry;
    copy->next = NULL;
    *end = copy;
    list->count++;
    return true;
}

struct reading {
    struct cluster *c;
    const struct profile *profile;
    const struct process *process;
    struct member_list list;
    const struct item *item;
    const char *star;         /* the number in members.2.host */
    const struct item *vague; /* such a host that is only a placeholder */
};

/* The item of the same member with a path such as members.*.priority; or NULL. */
static const struct item *beside(const struct reading *r, const char *pattern)
{
    const size_t before = strcspn(pattern, "*%#");
    if (*r->star == '\0' || pattern[before] == '\0')
        return NULL;
    return process_item(r->process, arena_format(&r->c->arena, "%.*s%s%s", (int) before, pattern,
                                                 r->star, pattern + before + 1));
}

static bool has_vote(const struct reading *r, const char *text)
{
    char entry[IMPORT_PATH_MAX] = "";
    for (size_t i = 0; text[i] != '\0' && i + 1 < sizeof entry; i++)
        entry[i] = (char) tolower((unsigned char) text[i]);
    const struct yaml *without = profile_key(r->profile, "without");
    for (uint32_t i = 0; i < without->count; i++) {
        const char *path = without->entries[i].key->text;
        const struct item *item = item_is(r->profile, path, r->item) ? r->item : beside(r, path);
        item_use(item);
        if (item != NULL
            && path_matches(or_empty(without->entries[i].value->text),
                            item == r->item ? entry : item->value))
            return false;
    }
    return true;
}

/* Whether a tool can write more entries than this one: in a loop, or behind the port. */
static bool may_grow(const struct item *item, const char *entry)
{
    const bool alone = strlen(entry) + 1 >= strlen(item->value);
    const bool is_written_by_loop = item->flow.repeats && alone && is_placeholder(entry);
    return is_placeholder(item->name) || strstr(entry, BLOCK_MARK) != NULL
           || path_matches("*:#$*", entry) || is_written_by_loop;
}

/* `name=address`, `name@address` or `address` */
static void add_entry(struct reading *r, const char *form, const char *name, const char *text)
{
    const char *sign = strpbrk(form, "=@"), *mark = sign != NULL ? strchr(text, *sign) : NULL;
    const struct yaml *last = profile_key(r->profile, "last");
    struct listed entry
        = {address_of(r->c, mark != NULL ? mark + 1 : text), text, has_vote(r, text), NULL};
    if (mark != NULL)
        name = text_copy(&r->c->arena, text, (size_t) (mark - text));
    entry.member.name = clean_name(path_matches("%.#", name) ? strchr(name, '.') + 1 : name);
    entry.member.item = r->item;
    entry.member.priority = beside(r, profile_text(r->profile, "priorities"));
    const struct item *is_last
        = last->count > 0 ? beside(r, or_empty(last->entries[0].value->text)) : NULL;
    entry.member.last = is_last != NULL && strcmp(is_last->value, "true") == 0;
    /* `${A}:2380` is one member, but `${PEERS}` and `provider=aws` are any number. */
    const bool is_unnamed = *entry.member.host == '\0' && *name == '\0';
    const bool is_one_address = strchr(text, ':') != NULL && is_placeholder(text);
    const bool is_pattern = is_placeholder(text) || strchr(text, '[') != NULL;
    const bool is_vague = *r->star != '\0' && is_pattern && strcmp(text, ANY_NUMBER) != 0;
    if (is_unnamed && !is_one_address)
        *(is_vague ? &r->vague : &r->list.unclear) = r->item;
    if (may_grow(r->item, text))
        r->list.unclear = r->item;
    /* A member that only one branch adds may be missing. */
    if (list_add(r->c, &r->list, &entry)
        && r->list.first->member.item->flow.branch != r->item->flow.branch)
        r->list.unclear = r->item;
}

/* Whether an open quote or a backslash has joined this word to the list, as in `a=http://a:2380
 * PASSWORD=x`. Unlike the first entry it has no port, and it has `=` or no comma before it. */
static bool is_wrongly_joined(const struct reading *r, const char *place, const char *text)
{
    const bool follows_address = r->list.first != NULL && r->list.first->member.item == r->item
                                 && r->list.first->member.port != 0;
    if (!follows_address || is_placeholder(text) || strstr(text, "://") != NULL
        || address_of(r->c, text).port != 0)
        return false;
    while (place > r->item->value && strchr(" \t\r\n\"'", place[-1]) != NULL)
        place--;
    return strchr(text, '=') != NULL || (place > r->item->value && place[-1] != ',');
}

/* A sentinel takes a client that copies the data, such as `redis-cli --rdb`, for a replica. Such a
 * client has the port 0. */
static bool is_phantom(const char *form, const char *text)
{
    return strcmp(form, "address port") == 0 && path_matches("* 0", text);
}

static void add_entries(struct reading *r, const char *pattern, const char *form)
{
    const bool named
        = *r->star != '\0' && strchr("*%#", pattern[strlen(pattern) - 1]) != NULL; /* server.1 */
    const char *ends = named || strcmp(form, "address port") == 0 ? "" : ",; \t\r\n\"'";
    for (const char *at = r->item->value; *at != '\0' && input_good(&r->c->input);) {
        const size_t length = strcspn(at, ends);
        const char *text = text_copy(&r->c->arena, at, length);
        /* In `host:2888:3888;2181`, the address for clients follows the semicolon. */
        const bool for_clients
            = at > r->item->value && at[-1] == ';' && strchr(text, ':') == strrchr(text, ':');
        if (length > 0 && !for_clients && !is_one_of(text, "null \\") && !is_phantom(form, text)) {
            if (is_wrongly_joined(r, at, text)) {
                r->list.unclear = r->item;
                return;
            }
            add_entry(r, form, named ? r->star : "", text);
        }
        at += length + (at[length] != '\0');
    }
}

struct member_list list_read(struct cluster *c, const struct profile *profile, const char *key,
                             const struct process *process)
{
    const struct yaml *rules = profile_key(profile, key);
    struct reading r = {.c = c, .profile = profile, .process = process};
    for (uint32_t i = 0; i < process->count; i++)
        for (uint32_t k = 0; k < rules->count; k++) {
            const struct yaml_entry *rule = &rules->entries[k];
            const char *pattern = (rule->key != NULL ? rule->key : rule->value)->text;
            r.item = process->items[i];
            if (!item_is(profile, pattern, r.item))
                continue;
            r.star = or_empty(path_capture(&c->arena, pattern, r.item->path));
            item_use(r.item);
            add_entries(&r, pattern, rule->key != NULL ? or_empty(rule->value->text) : "address");
        }
    /* In a short list, an entry with a placeholder can be the body of a loop. */
    if (r.list.count == 1 && is_placeholder(r.list.first->text))
        r.list.unclear = r.list.first->member.item;
    if (r.list.count == 2 && r.vague != NULL)
        r.list.unclear = r.vague;
    for (const struct listed *e = r.list.first; r.list.unclear == NULL && e != NULL; e = e->next)
        item_use(e->member.priority);
    return r.list;
}
