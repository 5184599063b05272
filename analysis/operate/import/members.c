/* Makes the list of members, and finds the member to whom each configuration belongs. */
#include <stdlib.h>
#include <string.h>

#include "analysis/operate/import/election.h"

static bool lists_others(const struct cluster *c)
{
    return strcmp(profile_text(&c->profile, "lists"), "others") == 0;
}

static bool lists_all_members(const struct cluster *c)
{
    FOR_EACH_PARTICIPANT (participant, c->election)
        if (participant->listed.count > 0)
            return !lists_others(c);
    return false;
}

/* All voters that the processes list. `without` gets those that have no vote. */
static struct member_list gather(struct cluster *c, struct member_list *without)
{
    struct member_list all = {0};
    const struct item *unclear = NULL;
    uint32_t longest = 0;
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct member_list *own = &participant->listed;
        unclear = unclear != NULL ? unclear : own->unclear;
        for (const struct listed *e = own->first; own->unclear != NULL && e != NULL; e = e->next)
            if (e->member.priority != NULL && e->member.priority->line == e->member.item->line)
                cluster_note_gap(
                    c, e->member.priority,
                    "Conclave cannot read this list, so the scenario lacks its priorities");
        if (participant->role == PARTICIPANT_MERGED || own->unclear != NULL)
            continue;
        /* A list that has 0.0.0.0 or a placeholder for its owner looks different in each file. */
        bool blurred = false;
        for (const struct listed *e = all.first; e != NULL; e = e->next)
            blurred |= *e->member.name == '\0'
                       && (*e->member.host == '\0' || strcmp(e->member.host, "0.0.0.0") == 0);
        for (const struct listed *e = own->first; e != NULL && !(blurred && own->count == longest);
             e = e->next) {
            const char *label = member_label(&e->member);
            if (!e->votes && list_add(c, without, e))
                cluster_note(c, e->member.item,
                             "this member has no vote, so the scenario leaves it out%s%s",
                             *label != '\0' ? ": " : "", label);
            if (e->votes && list_add(c, &all, e) && longest > 0 && !lists_others(c))
                cluster_note(c, e->member.item,
                             "the members' configurations conflict: not all of them list `%s`",
                             label);
        }
        longest = own->count > longest ? own->count : longest;
    }
    all.unclear = all.count == 0 ? unclear : NULL;
    return all;
}

static bool is_listed(struct cluster *c, const struct process *p, const struct member_list *list)
{
    for (const struct listed *e = list->first; e != NULL; e = e->next)
        if (is_own(c, p, &e->member))
            return true;
    return false;
}

/* Some files list only the other members. Several of them together list all. */
static void add_owner(struct cluster *c, struct member_list *all)
{
    bool known = false;
    FOR_EACH_PARTICIPANT (participant, c->election)
        known |= participant->role == PARTICIPANT_VOTER && participant->listed.count > 0
                 && profile_key(&c->profile, "counts")->count == 0
                 && (participant->listed.count < all->count
                     || is_listed(c, &participant->process, all));
    if (known || all->first == NULL)
        return;
    struct listed *owner = arena_take(&c->arena, sizeof *owner);
    *owner = (struct listed){
        {.name = "", .host = "", .item = all->first->member.item}, "", true, all->first};
    all->first = owner;
    all->count++;
}

/* Members with `last` come at the end. */
static void fill_members(struct cluster *c, const struct member_list *all, const struct item *extra)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < c->nodes.count; i++)
        c->members[i] = (struct member){.name = "", .host = ""};
    for (const struct listed *e = all->first; e != NULL && count < c->nodes.count; e = e->next)
        if (!e->member.last)
            c->members[count++] = e->member;
    for (const struct listed *e = all->first; e != NULL && count + c->last_count < c->nodes.count;
         e = e->next)
        if (e->member.last)
            c->members[c->nodes.count - ++c->last_count] = e->member;
    if (extra != NULL && c->last_count == 0 && c->nodes.count > 1
        && profile_key(&c->profile, "last")->count > 0)
        c->members[c->nodes.count - ++c->last_count]
            = (struct member){.name = "", .host = "", .item = extra, .last = true};
}

/* ---- Configurations ------------------------------------------------------------------------ */

/* The last version that `priority_tag` names has the tag. */
static void note_early_tag(struct cluster *c, const struct process *p)
{
    const struct yaml *tag = profile_key(&c->profile, "priority_tag");
    if (tag->kind != YAML_MAP || tag->count == 0)
        return;
    const struct yaml_entry *last = &tag->entries[tag->count - 1];
    const struct item *item = process_has(&c->profile, or_empty(last->value->text), p);
    item = item != NULL ? item : profile_finds(&c->profile, "priority_if", p, NULL);
    if (item == NULL)
        return;
    item_use(item);
    cluster_note(c, item, "this version ignores the priority; it needs %s %s",
                 c->profile.system.name, last->key->text);
}

static void take_own_priority(struct cluster *c, const struct process *p, struct member *member)
{
    const char *own = profile_text(&c->profile, "own_priority");
    const char *path = *own != '\0' ? own : profile_text(&c->profile, "priority_tag");
    if (*path == '\0') {
        note_early_tag(c, p);
        return;
    }
    const struct item *item = process_has(&c->profile, path, p);
    const char *most = profile_text(&c->profile, "priority_max");
    const struct yaml *value = NULL;
    const struct item *cause = profile_finds(&c->profile, "priority_if", p, &value);
    if (item == NULL && cause != NULL) {
        struct item *implied = arena_take(&c->arena, sizeof *implied);
        *implied = *cause;
        implied->value = or_empty(value->text);
        item = implied;
    }
    if (item == NULL || is_placeholder(item->value))
        return;
    item_use(item);
    if (*most != '\0'
        && (!path_matches("#", item->value)
            || strtoul(item->value, NULL, 10) > strtoul(most, NULL, 10)))
        cluster_note(c, item, "%s does not understand this priority, and uses its default",
                     c->profile.system.name);
    else
        member->priority = item;
}

static void name_member(const struct cluster *c, const struct process *p, struct member *member)
{
    const struct item *name = profile_finds(&c->profile, "own_name", p, NULL);
    const struct item *host = process_item(p, "@host");
    if (*member_label(member) != '\0' || p->replicas != 1)
        return;
    member->name
        = name != NULL && strcmp(name->value, "0.0.0.0") != 0 ? clean_name(name->value) : "";
    member->host = host != NULL ? clean_name(host->value) : "";
}

/* The member that the participant names, or that its list of the others lacks; else
 * c->nodes.count. */
static uint32_t named_node(struct cluster *c, const struct participant *participant,
                           const bool *taken)
{
    const struct text place = {.input = &c->input, .file = participant->process.file};
    for (uint32_t i = 0; i < c->nodes.count && input_spend(&place, participant->process.count); i++)
        if (!taken[i] && c->members[i].item != NULL
            && is_own(c, &participant->process, &c->members[i]))
            return i;
    const struct listed *owner = owner_by_path(c, &c->profile, participant);
    if (owner != NULL) {
        const char *name = owner->member.name;
        const uint32_t node = cluster_node(c, *name != '\0' ? name : owner->member.host);
        if (node < c->nodes.count && !taken[node])
            return node;
    }
    for (uint32_t i = 0; lists_others(c) && participant->listed.count > 0 && i < c->nodes.count;
         i++)
        if (!taken[i]
            && list_find(&participant->listed,
                         &(struct listed){.member = c->members[i], .text = ""})
                   == NULL)
            return i;
    return c->nodes.count;
}

static void place(struct cluster *c, const struct participant *participant, uint32_t node,
                  bool *taken)
{
    taken[node] = true;
    /* The first configuration also counts for the members that have none. */
    uint32_t at = c->config_count++;
    const struct import_file *file = participant->process.file;
    for (; at > 0 && precedes_by_path(c, file, c->configs[at - 1].process->file); at--)
        c->configs[at] = c->configs[at - 1];
    c->configs[at] = (struct config){.process = &participant->process, .node = node};
    name_member(c, &participant->process, &c->members[node]);
    take_own_priority(c, &participant->process, &c->members[node]);
}

static bool is_placed(const struct cluster *c, const struct participant *participant)
{
    for (uint32_t i = 0; i < c->config_count; i++)
        if (c->configs[i].process == &participant->process)
            return true;
    return false;
}

/* First come those that name their member, then files, then the others in their order. */
static void place_configs(struct cluster *c, const struct member_list *without, bool *taken)
{
    const bool watched = profile_key(&c->profile, "counts")->count > 0;
    const enum participant_role role
        = watched || participant_with(c->election, PARTICIPANT_VOTER) == NULL ? PARTICIPANT_UNSTATED
                                                                              : PARTICIPANT_VOTER;
    const char *kept = watched ? "members" : "voters";
    uint32_t next = 0, left_out = 0;
    for (unsigned pass = 0; pass < 3; pass++)
        FOR_EACH_PARTICIPANT (participant, c->election) {
            const struct process *p = &participant->process;
            if (participant->role != role || is_placed(c, participant) || is_listed(c, p, without))
                continue;
            const uint32_t node = pass == 0 ? named_node(c, participant, taken) : c->nodes.count;
            if (node < c->nodes.count)
                place(c, participant, node, taken);
            for (uint32_t i = 0;
                 pass == (p->kind == PROCESS_FILE ? 1u : 2u) && (i == 0 || i < p->replicas); i++) {
                while (next < c->nodes.count && taken[next])
                    next++;
                if (next < c->nodes.count)
                    place(c, participant, next, taken);
                else
                    left_out++;
            }
        }
    if (left_out > 0 && c->request.nodes == 0)
        cluster_note(c, c->nodes.item,
                     "the input has %u more %s than %s; the scenario has only the %s", left_out,
                     left_out == 1 ? "server" : "servers", kept, kept);
}

bool cluster_find_members(struct cluster *c)
{
    /* Without a list of all members, the order of the files says which one is n1. */
    if (lists_all_members(c))
        participants_sort(c, c->election);
    struct member_list without = {0}, all = gather(c, &without);
    const struct item *extra = NULL;
    if (lists_others(c))
        add_owner(c, &all);
    const char *most = profile_text(&c->profile, "voters_max");
    if (*most != '\0' && all.count > strtoul(most, NULL, 10))
        return cluster_refuse(
            c, all.first->member.item, "make some members non-voting",
            "%s refuses this configuration: it has %u voters, and at most %s are allowed",
            c->profile.system.name, all.count, most);
    if (!cluster_count(c, &all))
        return false;
    for (const struct participant *participant = c->election->participants;
         participant != NULL && extra == NULL && all.count == 0; participant = participant->next) {
        extra = profile_finds(&c->profile, "last_if", &participant->process, NULL);
        /* A resource states the number of the others. A container is counted already. */
        c->nodes.count
            += extra != NULL && participant->process.kind == PROCESS_FILE && c->request.nodes == 0;
    }
    if (c->nodes.count > MEMBERS_MAX && c->request.nodes == 0)
        return cluster_refuse(c, c->nodes.item, "check the number", "more than %u members",
                              MEMBERS_MAX);
    bool *taken = arena_array(&c->arena, c->nodes.count, sizeof *taken);
    c->members = arena_array(&c->arena, c->nodes.count, sizeof *c->members);
    c->configs = arena_array(&c->arena, c->nodes.count, sizeof *c->configs);
    fill_members(c, &all, extra);
    place_configs(c, &without, taken);
    item_use(c->nodes.item);
    if (c->nodes.count == 1)
        cluster_note(c, c->nodes.item,
                     "a single server cannot fail over: the service is down until it is back. %s",
                     c->request.nodes > 0
                         ? "Try `--nodes 3`"
                         : with_show(c, "If others have joined it since, add `--nodes N`"));
    if (*profile_text(&c->profile, "own_priority") != '\0' && c->config_count > 0
        && c->config_count < c->nodes.count)
        cluster_note_gap(
            c, NULL,
            "members whose files are missing get the default priority and the settings of "
            "this one");
    return input_good(&c->input);
}
