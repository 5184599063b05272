#include "analysis/import/fit.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "analysis/base/array.h"

#define CLAIMS_MAX 64u /* of one rule; the rest is not compared */

#define KEY(name, key) key,
static const char *const test_keys[FIT_TEST_COUNT] = {FIT_TESTS(KEY)};

struct fitting {
    struct cluster *c;
    struct misfit rule; /* without claims */
    const struct yaml *forms;
    struct claim claims[CLAIMS_MAX];
    uint32_t count;
};

static const struct yaml *part_of(const struct fitting *f, const char *key)
{
    return yaml_find(f->rule.rule, key, NULL);
}

/* ---- What the files set ---------------------------------------------------------------------- */

/* People hide values before they share a file, and systemd fills in `%H`. */
static bool is_stand_in(const char *value)
{
    return is_placeholder(value) || strchr(value, '%') != NULL
           || (value[strspn(value, "*xX.#-")] == '\0' && strlen(value) != 1)
           || strcmp(value, "null") == 0 || strstr(value, "…") != NULL
           || path_matches("*REDACTED*", value) || path_matches("*redacted*", value);
}

static bool is_certain(const struct item *item)
{
    return item_doubt(item) == NULL && !item->flow.repeats && !is_stand_in(item->value);
}

static bool is_server(const struct cluster *c, const struct seat *seat)
{
    const bool watched = profile_key(&c->profile, "counts")->count > 0;
    return (seat->role == SEAT_VOTER || (watched && seat->role == SEAT_SILENT))
           && seat->process.flow.branch == 0 && !seat->process.flow.repeats;
}

static bool is_list(const struct fitting *f, const struct item *item)
{
    return profile_lists(&f->c->profile, "members", item);
}

/* The item that sets the rule's setting. NULL if none does, or if the process has two values. */
static const struct item *setting_of(const struct fitting *f, const struct process *p)
{
    const struct item *found = NULL;
    for (uint32_t k = 0; k < f->forms->count; k++) {
        const struct item *last = process_has(&f->c->profile, f->forms->entries[k].value->text, p);
        found = found != NULL ? found : last;
        for (uint32_t i = 0; last != NULL && i < p->count; i++) {
            const struct item *item = p->items[i];
            const bool same_setting
                = strcmp(item->path, last->path) == 0
                  || (item->kind == ITEM_VARIABLE && item_is(&f->c->profile, last->path, item))
                  || (last->kind == ITEM_VARIABLE && item_is(&f->c->profile, item->path, last));
            if (same_setting
                && (!is_certain(item)
                    || (strcmp(item->value, found->value) != 0 && !is_list(f, item))))
                return NULL;
        }
    }
    return found;
}

static void add_claim(struct fitting *f, struct claim claim)
{
    /* One line can count for several processes, and a file can be given twice. */
    for (uint32_t i = 0; i < f->count; i++) {
        const struct item *known = f->claims[i].item;
        if (known == claim.item
            || (known->file != claim.item->file
                && strcmp(known->file->name, claim.item->file->name) == 0))
            return;
    }
    if (f->count < CLAIMS_MAX)
        f->claims[f->count++] = claim;
}

static void add_seat(struct fitting *f, const struct seat *seat)
{
    const struct profile *profile = &f->c->profile;
    const struct process *p = &seat->process;
    const struct yaml *defaults = part_of(f, "default");
    if (!is_server(f->c, seat) || process_meets(profile, part_of(f, "unless"), p) != NULL)
        return;
    /* A file that is not among the input can replace any value. */
    if (seat_unread(seat) != NULL && f->rule.test == FIT_LOCAL_IF)
        return;
    const struct item *item = setting_of(f, p);
    if (item != NULL)
        add_claim(f, (struct claim){seat, item, item->value, false});
    for (uint32_t i = 0; item == NULL && defaults != NULL && i < defaults->count; i++) {
        item = process_has(profile, defaults->entries[i].key->text, p);
        if (item != NULL)
            add_claim(f,
                      (struct claim){seat, item, or_empty(defaults->entries[i].value->text), true});
    }
}

static void add_files(struct fitting *f, const char *name)
{
    struct cluster *c = f->c;
    for (unsigned i = 0; i < c->input.file_count; i++) {
        const struct import_file *file = c->input.files[i];
        const char *value = text_copy(&c->arena, file->text, strcspn(file->text, " \t\r\n"));
        struct item *item = strcmp(file->shown, name) == 0 && !is_stand_in(value)
                                ? arena_take(&c->arena, sizeof *item)
                                : NULL;
        if (item == NULL)
            continue;
        *item = (struct item){.path = name, .name = name, .value = value, .file = file, .line = 1};
        add_claim(f, (struct claim){NULL, item, value, false});
    }
}

/* ---- Members with another name for the cluster ----------------------------------------------- */

static uint32_t voters_of(const struct election *e)
{
    uint32_t count = 0;
    for (const struct seat *seat = e->seats; seat != NULL; seat = seat->next)
        count += seat->role == SEAT_VOTER ? seat->process.replicas : 0;
    return count;
}

/* 0: nothing states it. */
static uint32_t stated_size(const struct cluster *c)
{
    uint32_t size = c->request.nodes;
    for (const struct seat *seat = c->election->seats; seat != NULL && size == 0;
         seat = seat->next) {
        const struct item *said = profile_finds(&c->profile, "count", &seat->process, NULL);
        if (seat->role == SEAT_VOTER)
            size = said != NULL                   ? item_number(said)
                   : seat->listed.unclear == NULL ? seat->listed.count
                                                  : 0;
    }
    return size;
}

/* Whether the members of the other election are just those that the chosen one lacks. Without a
 * stated size, only a single file beside two or four can be a stray one. */
static bool completes(const struct cluster *c, const struct election *other)
{
    const uint32_t size = stated_size(c), own = voters_of(c->election), its = voters_of(other);
    const struct seat *first = seat_with(c->election, SEAT_VOTER),
                      *second = seat_with(other, SEAT_VOTER);
    if (first == NULL || second == NULL || own == 0 || its == 0)
        return false;
    if (size > 0)
        return own + its == size;
    return first->process.kind == PROCESS_FILE && second->process.kind == PROCESS_FILE
           && first->process.file != second->process.file && (own == 1 || its == 1)
           && (own + its == 3 || own + its == 5);
}

static bool names_cluster(const struct fitting *f)
{
    return f->rule.test == FIT_EQUAL
           && profile_has(&f->c->profile, "named_by", f->forms->entries[0].value->text);
}

static void add_strays(struct fitting *f)
{
    const struct cluster *c = f->c;
    for (const struct election *e = c->elections; e != NULL; e = e->next)
        if (e != c->election && e->profile == c->election->profile
            && strcmp(e->key, c->election->key) != 0
            && (part_of(f, "among") != NULL || completes(c, e)))
            for (const struct seat *seat = e->seats; seat != NULL; seat = seat->next)
                add_seat(f, seat);
}

/* ---- Addresses ------------------------------------------------------------------------------- */

static bool is_loopback(const char *host)
{
    return path_matches("127.#.#.#", host) || strcasecmp(host, "localhost") == 0
           || strcmp(host, "::1") == 0;
}

/* Only a number surely means another machine: /etc/hosts can lead a name back to this one. */
static bool is_remote(const struct member *m, unsigned long port)
{
    return *m->host != '\0' && !is_loopback(m->host) && !is_one_of(m->host, "0.0.0.0 ::")
           && (is_numeric_host(m->host) || (m->port != 0 && m->port == port));
}

/* The addresses in a value such as `10.0.0.1,127.0.0.1`, `127.0.0.1 -::1` or `10.0.0.1 6379 2`. */
static struct member_list addresses_in(struct cluster *c, const struct item *item)
{
    struct member_list list = {0};
    for (const char *at = item->value; *at != '\0'; at += strspn(at, ", ")) {
        const size_t length = strcspn(at, ", ");
        const char *text = text_copy(&c->arena, at + (*at == '-'), length - (*at == '-'));
        struct listed entry = {address_of(c, text), text, true, NULL};
        entry.member.item = item;
        if (!path_matches("#", text))
            (void) list_add(c, &list, &entry);
        at += length;
    }
    return list;
}

struct machines_seen {
    const char *host; /* the first remote one */
    bool several;
};

static void see_machines(struct machines_seen *seen, struct member_list list)
{
    for (const struct listed *e = list.first; e != NULL; e = e->next) {
        /* Two names with one port are two machines. */
        const struct listed *other = e != list.first ? list.first : e->next;
        if (!is_remote(&e->member, other != NULL ? other->member.port : 0))
            continue;
        seen->several |= seen->host != NULL && !is_same_host(seen->host, e->member.host)
                         && is_numeric_host(seen->host) == is_numeric_host(e->member.host);
        seen->host = seen->host != NULL ? seen->host : e->member.host;
    }
}

/* The files show it by two addresses, or by one address and two members with the same port. */
static bool has_several_machines(struct cluster *c)
{
    struct machines_seen seen = {0};
    const struct item *ports[CLAIMS_MAX];
    unsigned count = 0;
    bool same_port = false;
    for (const struct seat *seat = c->election->seats; seat != NULL; seat = seat->next) {
        const struct process *p = &seat->process;
        if (seat->role == SEAT_MERGED || seat->role == SEAT_OFF)
            continue;
        see_machines(&seen, seat->listed);
        see_machines(&seen, list_read(c, &c->profile, "joins", p));
        for (uint32_t i = 0; i < p->count; i++)
            if (profile_lists(&c->profile, "addresses", p->items[i]))
                see_machines(&seen, addresses_in(c, p->items[i]));
        const struct item *port = profile_finds(&c->profile, "own_port", p, NULL);
        if (port == NULL || !is_certain(port) || count == CLAIMS_MAX)
            continue;
        for (unsigned i = 0; i < count; i++)
            same_port |= strcmp(ports[i]->file->name, port->file->name) != 0
                         && strcmp(ports[i]->value, port->value) == 0;
        ports[count++] = port;
    }
    return seen.several || (seen.host != NULL && same_port);
}

/* In a list of members, one loopback address is too many. A member's own setting can have one
 * beside another address. Returns the item at fault, or NULL. */
static const struct item *loopback_of(const struct fitting *f, const struct claim *claim)
{
    if (is_list(f, claim->item)) {
        for (const struct listed *e = claim->seat->listed.first; e != NULL; e = e->next)
            if (is_loopback(e->member.host) && is_certain(e->member.item))
                return e->member.item;
        return NULL;
    }
    const struct member_list own = addresses_in(f->c, claim->item);
    for (const struct listed *e = own.first; e != NULL; e = e->next)
        if (!is_loopback(e->member.host))
            return NULL;
    return own.count > 0 ? claim->item : NULL;
}

static void find_local(struct fitting *f, struct misfit *m)
{
    for (uint32_t i = 0; i < f->count; i++) {
        struct claim claim = f->claims[i];
        if (m->test == FIT_NOT_LOOPBACK && claim.seat != NULL)
            claim.item = loopback_of(f, &claim);
        if (claim.item != NULL)
            (void) ARRAY_APPEND(&f->c->arena, m->claims, m->count, claim);
    }
    if (m->count > 0 && !has_several_machines(f->c))
        m->count = 0;
}

/* ---- Pairs of members ------------------------------------------------------------------------ */

/* Whether both processes have the same value at one of the paths. */
static bool share(const struct cluster *c, const struct yaml *paths, const struct process *a,
                  const struct process *b)
{
    for (uint32_t k = 0; k < paths->count; k++)
        for (uint32_t i = 0; i < a->count; i++) {
            const char *path = paths->entries[k].value->text;
            if (!item_is(&c->profile, path, a->items[i]) || !is_certain(a->items[i]))
                continue;
            for (uint32_t j = 0; j < b->count; j++)
                if (item_is(&c->profile, path, b->items[j])
                    && strcmp(a->items[i]->value, b->items[j]->value) == 0)
                    return true;
        }
    return false;
}

/* A backup of a file, or an older version, has the address of its member. So has a file that was
 * copied to the next machine without a change; then each member has just one file. */
static bool can_be_one_member(struct cluster *c, const struct process *a, const struct process *b)
{
    if (a->file == b->file)
        return *a->name == '\0' && a->kind != PROCESS_CONTAINER
               && stated_size(c) != voters_of(c->election);
    const struct item *left = profile_finds(&c->profile, "addresses", a, NULL),
                      *right = profile_finds(&c->profile, "addresses", b, NULL);
    const bool differ = left != NULL && right != NULL && strcmp(left->value, right->value) != 0;
    return !differ && profile_key(&c->profile, "counts")->count == 0
           && stated_size(c) != voters_of(c->election);
}

static bool is_alone(const struct cluster *c, const struct seat *seat)
{
    const struct item *said = profile_finds(&c->profile, "count", &seat->process, NULL);
    return (seat->listed.count == 1 && strcmp(profile_text(&c->profile, "lists"), "others") != 0)
           || (said != NULL && item_number(said) == 1);
}

static bool are_peers(const struct fitting *f, const struct claim *a, const struct claim *b)
{
    if (a->seat == NULL || b->seat == NULL)
        return a->seat == b->seat;
    const struct process *p = &a->seat->process, *q = &b->seat->process;
    const struct yaml *among = part_of(f, "among");
    if ((among != NULL && !share(f->c, among, p, q))
        || (is_alone(f->c, a->seat) && is_alone(f->c, b->seat)))
        return false;
    if (f->rule.test == FIT_DIFFERENT)
        return !can_be_one_member(f->c, p, q);
    const struct item *left = profile_finds(&f->c->profile, "own_name", p, NULL),
                      *right = profile_finds(&f->c->profile, "own_name", q, NULL);
    const bool same_name = left != NULL && right != NULL && is_certain(left)
                           && strcmp(left->value, right->value) == 0
                           && strcmp(left->value, "0.0.0.0") != 0;
    /* One file can take part in several elections. */
    return !same_name && !(names_cluster(f) && p->file == q->file && p->line == q->line);
}

static bool has_ids(const struct member_list *list)
{
    for (const struct listed *e = list->first; e != NULL; e = e->next)
        if (*e->member.name == '\0' || !is_certain(e->member.item))
            return false;
    return list->count > 0 && list->unclear == NULL;
}

/* Members can know each other under several addresses, unless the rule says otherwise. */
static bool has_all_voters(const struct fitting *f, const struct member_list *list,
                           const struct member_list *of)
{
    for (const struct listed *e = of->first; e != NULL; e = e->next) {
        const struct listed *same = list_find(list, e);
        if (e->votes && same == NULL)
            return false;
        if (same != NULL && part_of(f, "with_addresses") != NULL
            && (strcasecmp(same->member.host, e->member.host) != 0
                || same->member.port != e->member.port))
            return false;
    }
    return true;
}

static bool conflict(const struct fitting *f, const struct claim *a, const struct claim *b)
{
    if (a == b || !are_peers(f, a, b))
        return false;
    if (a->seat != NULL && is_list(f, a->item)) {
        const struct member_list *left = &a->seat->listed, *right = &b->seat->listed;
        return has_ids(left) && has_ids(right)
               && !(has_all_voters(f, left, right) && has_all_voters(f, right, left));
    }
    const struct yaml *length = part_of(f, "length");
    const size_t most = length != NULL ? strtoul(length->text, NULL, 10) : IMPORT_BYTES_MAX;
    return (strncmp(a->value, b->value, most) == 0) == (f->rule.test == FIT_DIFFERENT);
}

static void find_conflict(struct fitting *f, struct misfit *m)
{
    const struct claim *odd = NULL, *end = f->claims + f->count;
    uint32_t most = 0;
    for (const struct claim *a = f->claims; a < end; a++) {
        const struct text place = {.input = &f->c->input, .file = a->item->file};
        const size_t items = a->seat != NULL ? a->seat->process.count : 1;
        uint32_t count = 0;
        for (const struct claim *b = f->claims; b < end && input_spend(&place, items); b++)
            count += conflict(f, a, b);
        if (count > most) {
            most = count;
            odd = a;
        }
    }
    if (odd == NULL)
        return;
    (void) ARRAY_APPEND(&f->c->arena, m->claims, m->count, *odd);
    for (const struct claim *b = f->claims; b < end; b++)
        if (conflict(f, odd, b))
            (void) ARRAY_APPEND(&f->c->arena, m->claims, m->count, *b);
}

/* ---- Rules ----------------------------------------------------------------------------------- */

static bool read_rule(struct fitting *f)
{
    const struct yaml *kind = part_of(f, "kind");
    struct misfit *m = &f->rule;
    while (m->test < FIT_TEST_COUNT && (f->forms = part_of(f, test_keys[m->test])) == NULL)
        m->test++;
    while (kind != NULL && m->kind < MISTAKE_KIND_COUNT
           && strcmp(mistake_kinds[m->kind].key, kind->text) != 0)
        m->kind++;
    if (f->forms != NULL && kind != NULL && m->kind < MISTAKE_KIND_COUNT)
        return true;
    complain(&f->c->reader, kind != NULL && f->forms != NULL ? kind : m->rule,
             "`conclave describe system_import` explains `must_fit`", "%s",
             f->forms != NULL
                 ? "this rule needs a known `kind` of mistake"
                 : "this rule needs `equal`, `different`, `not_loopback` or `local_if`");
    f->c->input.refused = true;
    return false;
}

static void apply_rule(struct cluster *c, const struct yaml *rule)
{
    struct fitting f = {.c = c, .rule.rule = rule};
    if (!read_rule(&f))
        return;
    struct misfit m = f.rule;
    for (const struct seat *seat = c->election->seats; seat != NULL; seat = seat->next)
        add_seat(&f, seat);
    const uint32_t seated = f.count;
    if (part_of(&f, "file") != NULL)
        add_files(&f, part_of(&f, "file")->text);
    if (f.count - seated > stated_size(c)) /* some are copies, or of another cluster */
        f.count = seated;
    const uint32_t own = f.count;
    if (names_cluster(&f) && c->request.name == NULL && own > 0)
        add_strays(&f);
    if (m.test == FIT_EQUAL || m.test == FIT_DIFFERENT)
        find_conflict(&f, &m);
    else
        find_local(&f, &m);
    if (m.count > 0 && f.count > own && m.count > own)
        c->stray_count = m.count - own;
    if (m.count > 0)
        (void) ARRAY_APPEND(&c->arena, c->misfits, c->misfit_count, m);
}

bool cluster_check_fit(struct cluster *c)
{
    const struct yaml *rules = profile_key(&c->profile, "must_fit");
    for (uint32_t i = 0; i < rules->count && input_good(&c->input); i++)
        apply_rule(c, rules->entries[i].value);
    return input_good(&c->input);
}

bool fit_reads_file(const struct cluster *c, const struct import_file *file)
{
    const struct yaml *rules = profile_key(&c->profile, "must_fit");
    for (uint32_t i = 0; i < rules->count; i++) {
        const struct yaml *name = yaml_find(rules->entries[i].value, "file", NULL);
        if (name != NULL && strcmp(name->text, file->shown) == 0)
            return true;
    }
    for (const struct misfit *m = c->misfits; m != NULL && m < c->misfits + c->misfit_count; m++)
        for (uint32_t i = 0; i < m->count; i++)
            if (m->claims[i].item->file == file)
                return true;
    return false;
}
