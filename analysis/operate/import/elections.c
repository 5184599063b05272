/* Finds the system of each process by evidence, and groups the processes into elections. */
#include <string.h>

#include "analysis/operate/import/election.h"
#include "scenarios/language/text/ascii.h"

#define SYSTEMS_MAX 64u
#define PARTS_MAX 256u

struct search {
    struct cluster *c;
    const struct profile *profiles[SYSTEMS_MAX], *wanted;
    unsigned count;
    struct election *first;
};

static void load_profiles(struct search *s)
{
    if (s->wanted != NULL)
        s->profiles[s->count++] = s->wanted;
    for (size_t i = 0; shipped_systems[i] != NULL && s->count < SYSTEMS_MAX; i += 2) {
        struct system system;
        struct profile *profile = arena_take(&s->c->arena, sizeof *profile);
        if (!system_read_shipped(&s->c->reader, shipped_systems[i], &system)) {
            s->c->input.refused = true;
            return;
        }
        *profile = profile_of(&system);
        profile->system.name = shipped_systems[i];
        const bool is_wanted
            = s->wanted != NULL && strcmp(s->wanted->system.name, system.name) == 0;
        if (!is_wanted && profile->import != NULL)
            s->profiles[s->count++] = profile;
    }
}

/* ---- Elections ----------------------------------------------------------------------------- */

static bool are_disjoint(struct cluster *c, const struct member_list *a,
                         const struct member_list *b)
{
    if (a->count == 0 || b->count == 0 || a->unclear != NULL || b->unclear != NULL)
        return false;
    const struct text place = {.input = &c->input, .file = a->first->member.item->file};
    for (const struct listed *x = a->first; x != NULL && input_spend(&place, b->count); x = x->next)
        for (const struct listed *y = b->first; y != NULL; y = y->next) {
            /* Members write their own address in many ways, so it shows nothing. */
            const bool own
                = strcmp(x->member.host, "0.0.0.0") == 0 || strcmp(y->member.host, "0.0.0.0") == 0;
            if (own ? a->count <= 2
                    : *x->member.host == '\0'
                          || (is_same_host(x->member.host, y->member.host)
                              && x->member.port == y->member.port))
                return false;
        }
    return true;
}

static bool ignores_an_election(const struct configuration_rules *rules)
{
    for (uint32_t i = 0; i < rules->ignored_count; i++)
        if (starts_with(rules->ignored[i], ELECTION_PREFIX))
            return true;
    return false;
}

/* In `extends`, a later file with the name of a member can move the cluster to other addresses,
 * where further members follow. A scenario that ignores an election says that there are two. */
static bool moves_cluster(struct cluster *c, const struct election *e,
                          const struct participant *participant)
{
    const struct process *p = &participant->process;
    if (c->request.rules == NULL || p->kind != PROCESS_FILE
        || ignores_an_election(c->request.rules))
        return false;
    const struct item *name = profile_finds(e->profile, "own_name", p, NULL);
    if (name == NULL || is_placeholder(name->value))
        return false;
    FOR_EACH_PARTICIPANT (other, e) {
        const struct item *its = profile_finds(e->profile, "own_name", &other->process, NULL);
        const bool is_other_base = other->process.kind == PROCESS_FILE
                                   && other->process.file->argument != p->file->argument;
        if (is_other_base && its != NULL && strcmp(its->value, name->value) == 0)
            return true;
        if (other->listed.count > 0 && !are_disjoint(c, &participant->listed, &other->listed))
            return true;
    }
    return false;
}

/* Whether the process shows that it belongs to another cluster than the election's processes. */
static bool stands_apart(struct cluster *c, const struct election *e,
                         const struct participant *participant)
{
    const struct member_list store = list_read(c, e->profile, "meets_at", &participant->process);
    if (strcmp(profile_text(e->profile, "lists"), "others") == 0)
        return false;
    FOR_EACH_PARTICIPANT (other, e) {
        if (store.count > 0) {
            const struct member_list its = list_read(c, e->profile, "meets_at", &other->process);
            if (its.count > 0)
                return are_disjoint(c, &store, &its) && !moves_cluster(c, e, participant);
        } else if (other->listed.count > 0) {
            return are_disjoint(c, &participant->listed, &other->listed)
                   && !moves_cluster(c, e, participant);
        }
    }
    return false;
}

static void append_participants(struct election *e, struct participant *participants)
{
    struct participant **end = &e->participants;
    while (*end != NULL)
        end = &(*end)->next;
    *end = participants;
}

static const char *part_of(struct cluster *c, const struct profile *profile,
                           const struct item *item)
{
    const struct yaml *forms = profile_key(profile, "elections");
    const char *part = item->part;
    for (uint32_t i = 0; part == NULL && i < forms->count; i++)
        part = path_capture(&c->arena, forms->entries[i].value->text, item->path);
    return part;
}

static void add_participant(struct search *s, const struct profile *profile,
                            const struct process *p, unsigned evidence, const char *part)
{
    struct cluster *c = s->c;
    struct participant *participant = arena_take(&c->arena, sizeof *participant);
    *participant = (struct participant){.process = *p, .evidence = evidence};
    participant->process.capacity = 0; /* the items are shared until one is added */
    participant->process.count = *part == '\0' ? p->count : 0;
    for (uint32_t i = 0; *part != '\0' && i < p->count; i++) {
        const char *own = part_of(c, profile, p->items[i]);
        if (own == NULL || strcmp(own, part) == 0)
            process_add(&c->input, &participant->process, p->items[i]);
    }
    participant->listed = list_read(c, profile, "members", &participant->process);
    const struct item *name = profile_finds(profile, "named_by", &participant->process, NULL);
    const bool decides = name != NULL && (*part == '\0' || name->part != NULL);
    const char *key = decides ? item_meaning(&c->arena, profile, name) : part;
    key = is_placeholder(key) && *part == '\0' ? "" : key;
    struct election **at = &s->first;
    while (*at != NULL
           && ((*at)->profile != profile || strcmp((*at)->key, key) != 0
               || stands_apart(c, *at, participant)))
        at = &(*at)->next;
    if (*at == NULL) {
        *at = arena_take(&c->arena, sizeof **at);
        **at = (struct election){.profile = profile,
                                 .key = key,
                                 .name = clean_name(*part != '\0'  ? part
                                                    : *key != '\0' ? key
                                                                   : base_name(p->name))};
    }
    append_participants(*at, participant);
}

static void add_participants(struct search *s, const struct profile *profile,
                             const struct process *p, unsigned evidence)
{
    const char *parts[PARTS_MAX] = {""};
    unsigned count = 0;
    for (uint32_t i = 0; i < p->count && count < PARTS_MAX; i++) {
        const char *part = part_of(s->c, profile, p->items[i]);
        unsigned known = 0;
        while (part != NULL && known < count && strcmp(parts[known], part) != 0)
            known++;
        if (part != NULL && known == count)
            parts[count++] = part;
    }
    for (unsigned i = 0; (i == 0 || i < count) && input_good(&s->c->input); i++)
        add_participant(s, profile, p, evidence, parts[i]);
}

/* Processes that name no election belong to the only one that has a name. */
static void adopt_unnamed(struct search *s)
{
    for (struct election **at = &s->first; *at != NULL;) {
        struct election *e = *at, *named = NULL;
        unsigned count = 0;
        for (struct election *other = s->first; *e->key == '\0' && other != NULL;
             other = other->next)
            if (other->profile == e->profile && *other->key != '\0') {
                named = other;
                count++;
            }
        if (count == 1 && !stands_apart(s->c, named, e->participants)) {
            append_participants(named, e->participants);
            *at = e->next;
        } else {
            at = &e->next;
        }
    }
}

/* ---- Evidence ------------------------------------------------------------------------------ */

/* Hints count only in files and commands, and only without better evidence. */
static unsigned weight_of(unsigned evidence, const struct process *p)
{
    if (evidence > EVIDENCE_HINTS)
        return evidence & ~(unsigned) EVIDENCE_HINTS;
    return evidence >= 2 && p->kind == PROCESS_FILE ? evidence : 0;
}

/* Fills in the evidence for each system, and returns the greatest weight. */
static unsigned weigh(const struct search *s, const struct process *p, unsigned *evidence)
{
    unsigned best = 0;
    for (unsigned i = 0; i < s->count; i++) {
        evidence[i] = p->count > 0 ? evidence_for(s->profiles[i], p) : 0;
        if (weight_of(evidence[i], p) > best)
            best = weight_of(evidence[i], p);
    }
    return best;
}

/* A server that a script starts has the variables that the script has set by then. */
static void hand_down_variables(struct search *s)
{
    unsigned evidence[SYSTEMS_MAX];
    for (struct process *p = s->c->input.first; p != NULL && input_good(&s->c->input);
         p = p->next) {
        if (p->kind != PROCESS_COMMAND || p->script == NULL || weigh(s, p, evidence) == 0)
            continue;
        struct process before = *p->script;
        while (before.count > 0 && before.items[before.count - 1]->line > p->line)
            before.count--;
        if (process_item(p, "@image") == NULL)
            process_inherit(&s->c->input, p, &before);
        p->script->absorbed |= before.count == p->script->count;
    }
}

static bool says_something(const struct profile *profile, const struct process *p)
{
    for (uint32_t i = 0; i < p->count; i++)
        if (p->items[i]->is_chosen || setting_for(profile, p->items[i]) != NULL
            || profile_lists(profile, "members", p->items[i])
            || profile_lists(profile, "count", p->items[i]))
            return true;
    return false;
}

static bool configures_system(const struct search *s, const struct process *p)
{
    for (unsigned i = 0; p->count > 0 && i < s->count; i++) {
        const unsigned evidence = evidence_for(s->profiles[i], p);
        if ((evidence & EVIDENCE_KEY) != 0 || (evidence > 0 && says_something(s->profiles[i], p)))
            return true;
    }
    return false;
}

/* If notes have a configuration in a code block, the rest only talks about it, as in `Never run
 * etcd --election-timeout=500`. Beside a block with a log, the rest can be the configuration. */
static void drop_prose(struct search *s)
{
    for (struct process *first = s->c->input.first, *end; first != NULL; first = end) {
        bool has_prose = false, has_configuration = false;
        for (end = first; end != NULL && end->file == first->file; end = end->next)
            has_prose |= end->is_prose;
        for (const struct process *p = first; has_prose && p != end; p = p->next)
            has_configuration = has_configuration || (!p->is_prose && configures_system(s, p));
        for (struct process *p = first; has_configuration && p != end; p = p->next)
            if (p->is_prose)
                p->count = 0;
    }
}

static bool has_system(const struct search *s, const struct profile *profile)
{
    const struct election *e = s->first;
    while (e != NULL && e->profile != profile)
        e = e->next;
    return e != NULL;
}

/* A process without sure evidence can be a part of a system that the user names, or that other
 * files show. */
static void place_doubtful(struct search *s, const struct process *p, const bool *shown)
{
    unsigned evidence[SYSTEMS_MAX];
    const unsigned best = weigh(s, p, evidence);
    bool placed = false;
    for (unsigned i = 0; i < s->count && !placed; i++) {
        const bool wanted = s->profiles[i] == s->wanted, file = p->kind == PROCESS_FILE;
        const bool fits = evidence[i] > 0 && (evidence[i] >= best || !shown[i]);
        placed = (shown[i] ? file : wanted) && (fits || says_something(s->profiles[i], p));
        if (placed)
            add_participants(s, s->profiles[i], p, evidence[i]);
    }
    for (unsigned i = 0; i < s->count && !placed && best > 0 && s->wanted == NULL; i++)
        if (evidence[i] == best)
            add_participants(s, s->profiles[i], p, evidence[i]);
}

/* Two systems can share a program and an image. Then the one counts whose keys the input has. */
static void place_sure(struct search *s)
{
    unsigned evidence[SYSTEMS_MAX];
    bool keyed[SYSTEMS_MAX] = {false};
    struct input *input = &s->c->input;
    for (const struct process *p = input->first; p != NULL && input_good(input); p = p->next)
        for (unsigned i = 0; !p->absorbed && i < s->count; i++)
            keyed[i] = keyed[i] || s->profiles[i] == s->wanted
                       || profile_finds(s->profiles[i], "known_by", p, NULL) != NULL;
    for (struct process *p = input->first; p != NULL && input_good(input); p = p->next) {
        const unsigned best = p->absorbed ? 0 : weigh(s, p, evidence);
        bool decided = false;
        for (unsigned i = 0; best > EVIDENCE_HINTS && i < s->count; i++)
            decided |= keyed[i] && weight_of(evidence[i], p) == best;
        for (unsigned i = 0; best > EVIDENCE_HINTS && i < s->count; i++)
            if (weight_of(evidence[i], p) == best && (keyed[i] || !decided))
                add_participants(s, s->profiles[i], p, evidence[i]);
        p->absorbed |= best > EVIDENCE_HINTS;
    }
}

/* Whether a part of the name, between signs such as `-`, is one of the words below `key`. */
static bool has_word(struct cluster *c, const struct profile *profile, const char *key,
                     const char *name)
{
    for (const char *at = name; *at != '\0'; at += strspn(at, "-_.")) {
        const size_t length = strcspn(at, "-_.");
        if (profile_has(profile, key, text_copy(&c->arena, at, length)))
            return true;
        at += length;
    }
    return false;
}

const struct item *elections_suspect(struct cluster *c, const char **system)
{
    struct search s = {.c = c};
    load_profiles(&s);
    for (const struct process *p = c->input.first; p != NULL; p = p->next)
        for (uint32_t k = 0; k < p->count; k++) {
            const struct item *item = p->items[k];
            const bool image = strcmp(item->path, "@image") == 0;
            for (unsigned i = 0; item->kind == ITEM_FACT && i < s.count; i++) {
                *system = s.profiles[i]->system.name;
                if (image ? has_word(c, s.profiles[i], "images", base_name(item->value))
                          : p->kind != PROCESS_FILE
                                && profile_has(s.profiles[i], "programs", item->value))
                    return item;
            }
        }
    return NULL;
}

/* If the user names a system that nothing shows, it is the only container with a similar image. */
static void place_similar(struct search *s)
{
    const struct process *similar = NULL;
    unsigned count = 0;
    for (const struct process *p = s->c->input.first; p != NULL; p = p->next) {
        const struct item *image = p->absorbed ? NULL : process_item(p, "@image");
        if (image != NULL && p->kind == PROCESS_CONTAINER
            && is_similar_image(s->wanted, base_name(image->value))) {
            similar = p;
            count++;
        }
    }
    if (count == 1 && similar->replicas_item != NULL)
        add_participants(s, s->wanted, similar, 0);
}

struct election *elections_find(struct cluster *c, const struct profile *wanted)
{
    struct search s = {.c = c, .wanted = wanted};
    bool shown[SYSTEMS_MAX];
    load_profiles(&s);
    drop_prose(&s);
    hand_down_variables(&s);
    /* A system of the user's own can be a relative of any other one. */
    if (wanted != NULL && !system_exists(wanted->system.name, strlen(wanted->system.name)))
        s.count = 1;
    place_sure(&s);
    for (unsigned i = 0; i < s.count; i++)
        shown[i] = has_system(&s, s.profiles[i]);
    for (const struct process *p = c->input.first; p != NULL && input_good(&c->input); p = p->next)
        if (!p->absorbed && p->count > 0)
            place_doubtful(&s, p, shown);
    if (wanted != NULL && !has_system(&s, wanted))
        place_similar(&s);
    adopt_unnamed(&s);
    for (struct election *e = s.first; e != NULL && input_good(&c->input); e = e->next)
        participants_settle(c, e);
    return s.first;
}
