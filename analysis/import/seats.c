/* Decides what each process of an election is: a voter, a client, a tool, or a part of another
 * one's configuration. */
#include <string.h>

#include "analysis/import/election.h"

const struct seat *seat_with(const struct election *election, enum seat_role role)
{
    const struct seat *seat = election->seats;
    while (seat != NULL && seat->role != role)
        seat = seat->next;
    return seat;
}

bool has_file(const struct process *p)
{
    /* The lines of a unit file are not those of the system. */
    const struct item *program = p->kind == PROCESS_COMMAND ? process_item(p, "@program") : NULL;
    for (uint32_t i = 0; i < p->count; i++)
        if (p->items[i]->kind <= ITEM_QUOTED
            && (program == NULL || *p->name == '\0' || program->file != p->items[i]->file))
            return true;
    return false;
}

static bool may_be_configuration(const char *mount)
{
    static const char *const signs[] = {"conf", ".cfg", ".properties", ".hcl", ".js", ".sh", ".d"};
    for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
        if (strstr(mount, signs[i]) != NULL)
            return true;
    return path_matches("*.y*ml*", mount);
}

static bool names_configuration(const struct item *item)
{
    const char *dot = strrchr(item->value, '.');
    const char *ending = dot != NULL ? dot + 1 : "";
    if (item->kind == ITEM_FLAG)
        return is_one_of(item->path, "config config-file config-dir");
    if (strcmp(item->path, "@mount") == 0)
        return may_be_configuration(item->value);
    return strcmp(item->path, "@argument") == 0
           && is_one_of(ending, "conf cfg properties yml yaml hcl json js");
}

const struct item *seat_unread(const struct seat *seat)
{
    const bool has_one = has_file(&seat->process);
    for (uint32_t i = 0; i < seat->process.count; i++) {
        const struct item *item = seat->process.items[i];
        if (!item->joined
            && (strcmp(item->path, "@include") == 0 || (!has_one && names_configuration(item))))
            return item;
    }
    return NULL;
}

/* ---- Roles ----------------------------------------------------------------------------------- */

static const struct item *switched_off(const struct profile *profile, const struct process *p)
{
    const struct yaml *off = profile_key(profile, "off");
    for (uint32_t i = 0; i < off->count; i++) {
        const struct item *item = process_has(profile, off->entries[i].key->text, p);
        if (item != NULL && strcmp(item->value, or_empty(off->entries[i].value->text)) == 0)
            return item;
    }
    return NULL;
}

static bool is_tool(const struct election *e, const struct seat *seat)
{
    const struct process *p = &seat->process;
    const bool image = process_item(p, "@image") != NULL;
    if (p->kind == PROCESS_HELPER)
        return true;
    if ((seat->evidence & EVIDENCE_PROGRAM) != 0) /* `etcd --version` in a script */
        return seat->evidence == EVIDENCE_PROGRAM && *p->name == '\0' && !image
               && e->seats->next != NULL;
    if (profile_finds(e->profile, "tools", p, NULL) != NULL)
        return true;
    /* Exporters and web interfaces have some of the servers' variables, but not their image. */
    for (const struct seat *other = e->seats;
         image && (seat->evidence & EVIDENCE_IMAGE) == 0 && other != NULL; other = other->next)
        if ((other->evidence & EVIDENCE_IMAGE) != 0 && (other->evidence & EVIDENCE_KEY) != 0)
            return profile_finds(e->profile, "own_name", p, NULL) == NULL;
    return false;
}

/* Example: a container has the image of ZooKeeper, but runs a backup script, and has none of the
 * settings that the servers with this image have. The rule does not apply to Redis, whose servers
 * often have no settings. */
static bool starts_another_program(const struct election *e, const struct seat *seat)
{
    const struct item *program = process_item(&seat->process, "@program");
    if (program == NULL || (seat->evidence & ~(unsigned) EVIDENCE_HINTS) != EVIDENCE_IMAGE
        || profile_key(e->profile, "counts")->count > 0)
        return false;
    bool servers = false;
    for (const struct seat *other = e->seats; other != NULL; other = other->next) {
        if ((other->evidence & EVIDENCE_IMAGE) == 0 || (other->evidence & EVIDENCE_KEY) == 0)
            continue;
        const struct item *its = process_item(&other->process, "@program");
        if (its != NULL && strcmp(its->value, program->value) == 0)
            return false;
        servers = true;
    }
    return servers;
}

static void find_role(const struct election *e, struct seat *seat)
{
    const struct process *p = &seat->process;
    if (is_tool(e, seat))
        seat->role = SEAT_TOOL;
    else if (switched_off(e->profile, p) != NULL
             || profile_finds(e->profile, "refused", p, NULL) != NULL)
        seat->role = SEAT_OFF;
    else if (starts_another_program(e, seat))
        seat->role = SEAT_OTHER;
    else if (profile_key(e->profile, "votes_if")->count > 0
             && profile_finds(e->profile, "votes_if", p, NULL) == NULL)
        seat->role = SEAT_SILENT;
    else
        seat->role = SEAT_VOTER;
}

/* ---- Several files of one member ------------------------------------------------------------- */

static bool is_unmerged_file(const struct seat *seat)
{
    return seat->process.kind == PROCESS_FILE && seat->role != SEAT_MERGED;
}

static bool runs(const struct seat *seat)
{
    return seat->process.kind != PROCESS_FILE && seat->role <= SEAT_SILENT;
}

/* Two files are two members if they name two, or if they answer the same question. */
static bool are_two_members(struct cluster *c, const struct profile *profile,
                            const struct process *a, const struct process *b)
{
    const struct text place = {.input = &c->input, .file = a->file};
    const struct item *left = profile_finds(profile, "own_name", a, NULL);
    const struct item *right = profile_finds(profile, "own_name", b, NULL);
    if (left != NULL && right != NULL && strcmp(left->value, right->value) != 0)
        return true;
    for (uint32_t i = 0; i < a->count && input_spend(&place, b->count + 100); i++) {
        const struct item *own = a->items[i], *other = process_item(b, own->path);
        if (own->part != NULL && profile_finds(profile, "named_by", b, NULL) != NULL)
            return true;
        const bool is_shared
            = other != NULL && own->part == NULL && profile_lists(profile, "shared", own);
        if (other == NULL || other == own || own->kind == ITEM_FACT || is_shared)
            continue;
        if (strcmp(own->value, other->value) != 0 || profile_lists(profile, "known_by", own))
            return true;
    }
    return false;
}

static void merge(struct cluster *c, const struct election *e, struct seat *into, struct seat *from)
{
    process_inherit(&c->input, &into->process, &from->process);
    into->evidence |= from->evidence;
    into->listed = list_read(c, e->profile, "members", &into->process);
    find_role(e, into);
    from->role = SEAT_MERGED;
}

/* `patroni.env` beside `patroni.yml` */
static bool are_named_alike(const struct process *a, const struct process *b)
{
    const char *ending = strrchr(base_name(a->name), '.');
    return a->file != b->file && ending != NULL
           && strncmp(a->name, b->name, (size_t) (ending + 1 - a->name)) == 0;
}

/* The variables beside a member's file belong to that member, even if they give it another name. */
static void merge_variables(struct cluster *c, const struct election *e)
{
    if (strcmp(profile_text(e->profile, "twice"), "variable") != 0)
        return;
    for (struct seat *seat = e->seats; seat != NULL; seat = seat->next) {
        const bool has_only_variables = is_unmerged_file(seat) && !has_file(&seat->process);
        for (struct seat *o = e->seats; has_only_variables && o != NULL; o = o->next)
            if (is_unmerged_file(o) && has_file(&o->process)
                && are_named_alike(&seat->process, &o->process))
                merge(c, e, seat, o);
    }
}

/* A file that contradicts no other counts for all members, like a second file in consul.d. */
static void merge_fragments(struct cluster *c, const struct election *e)
{
    for (struct seat *seat = e->seats; seat != NULL && input_good(&c->input); seat = seat->next) {
        bool fragment = is_unmerged_file(seat);
        for (const struct seat *o = e->seats; fragment && o != NULL; o = o->next)
            fragment = o == seat || !is_unmerged_file(o)
                       || !are_two_members(c, e->profile, &seat->process, &o->process);
        for (struct seat *o = e->seats; fragment && o != NULL; o = o->next)
            if (o != seat && is_unmerged_file(o))
                merge(c, e, o, seat);
    }
}

/* One file beside processes is the file of these processes, and one unit starts each file. */
static void merge_with_processes(struct cluster *c, const struct election *e)
{
    struct seat *file = NULL, *process = NULL;
    unsigned files = 0, processes = 0;
    for (struct seat *seat = e->seats; seat != NULL; seat = seat->next) {
        file = is_unmerged_file(seat) ? seat : file;
        process = runs(seat) ? seat : process;
        files += is_unmerged_file(seat);
        processes += runs(seat);
    }
    for (struct seat *seat = e->seats; seat != NULL && file != NULL && process != NULL;
         seat = seat->next)
        if (files == 1 && runs(seat) && (seat->role == SEAT_VOTER || processes == 1))
            merge(c, e, seat, file);
        else if (files > 1 && processes == 1 && process->process.kind == PROCESS_COMMAND
                 && is_unmerged_file(seat))
            merge(c, e, seat, process);
}

/* A useless file, such as the output of rs.status(), must not spoil one that lists the members. */
static void drop_useless(struct election *e)
{
    bool listed = false;
    for (const struct seat *seat = e->seats; seat != NULL; seat = seat->next)
        listed |= seat->role == SEAT_VOTER && seat->listed.count > 0;
    for (struct seat **at = &e->seats; listed && *at != NULL;)
        if (is_unmerged_file(*at)
            && profile_finds(e->profile, "refused", &(*at)->process, NULL) != NULL)
            *at = (*at)->next;
        else
            at = &(*at)->next;
}

void seats_settle(struct cluster *c, struct election *e)
{
    for (struct seat *seat = e->seats; seat != NULL; seat = seat->next)
        find_role(e, seat);
    drop_useless(e);
    merge_variables(c, e);
    merge_fragments(c, e);
    merge_with_processes(c, e);
}

/* ---- The chosen election --------------------------------------------------------------------- */

static bool check_without_voters(struct cluster *c)
{
    const struct seat *off = seat_with(c->election, SEAT_OFF),
                      *unstated = seat_with(c->election, SEAT_SILENT);
    const char *system = c->profile.system.name, *who = profile_text(&c->profile, "who_votes");
    const char *remedy = with_show(c, "import the configuration of a member that can lead");
    const struct yaml *why = NULL;
    const struct item *item
        = off != NULL ? profile_finds(&c->profile, "refused", &off->process, &why) : NULL;
    if (item != NULL)
        return cluster_refuse(c, item, NULL, "%s", or_empty(why->text));
    bool open = c->request.system != NULL || c->request.nodes > 0, listed = false;
    for (const struct seat *seat = c->election->seats; seat != NULL; seat = seat->next) {
        listed |= seat->listed.count > 0;
        open |= seat->role == SEAT_SILENT && seat_unread(seat) != NULL;
    }
    if (off != NULL && unstated == NULL && !listed) {
        item = switched_off(&c->profile, &off->process);
        return cluster_refuse(c, item, remedy, "with `%s: %s`, this %s takes part in no election",
                              clean_name(item->name), value_shown(item->value).text, system);
    }
    if (!open && !listed)
        return cluster_refuse(c, NULL, remedy, "this is %s, but nothing here votes%s%s", system,
                              *who != '\0' ? ": " : "", who);
    cluster_note(c, NULL, "nothing shows that this is the configuration of a voter%s%s",
                 *who != '\0' ? ": " : "", who);
    return true;
}

/* An image can bring its own configuration, and its start script can ignore any variable. So the
 * system's file must name it below `defaults`. Returns the item that names another one, or NULL. */
static const struct item *unknown_image(const struct profile *profile, const struct process *p)
{
    const struct yaml *defaults = profile_key(profile, "defaults");
    const struct item *built = process_item(p, "@build");
    bool any = false;
    for (uint32_t i = 0; i < defaults->count; i++) {
        const char *condition = defaults->entries[i].key->text;
        if (!path_matches("@image=*", condition))
            continue;
        if (built == NULL && process_has(profile, condition, p) != NULL)
            return NULL;
        any = true;
    }
    return !any || has_file(p) ? NULL : built != NULL ? built : process_item(p, "@image");
}

/* Adds the notes that the system's file has for the process. Returns whether it has any. */
static bool add_notes(struct cluster *c, const struct process *p)
{
    const struct yaml *notes = profile_key(&c->profile, "notes");
    bool any = false;
    for (uint32_t i = 0; i < notes->count; i++) {
        const struct item *item = process_has(&c->profile, notes->entries[i].key->text, p);
        if (item != NULL && !item->joined)
            cluster_note(c, item, "%s", or_empty(notes->entries[i].value->text));
        any |= item != NULL;
    }
    return any;
}

bool seats_check(struct cluster *c)
{
    const bool voters = seat_with(c->election, SEAT_VOTER) != NULL;
    bool told = false;
    if (c->election->seats != NULL && !voters && !check_without_voters(c))
        return false;
    for (const struct seat *seat = c->election->seats; seat != NULL; seat = seat->next) {
        const struct item *item = profile_finds(&c->profile, "only_file", &seat->process, NULL);
        if (seat->role == SEAT_VOTER && item != NULL && !has_file(&seat->process))
            return cluster_refuse(c, item, "import that file, too",
                                  "%s ignores all flags and variables beside this file",
                                  c->profile.system.name);
        item = seat->role <= SEAT_SILENT && !told ? seat_unread(seat) : NULL;
        if (item != NULL)
            cluster_note(c, item,
                         "this names a file that is not among the input; if it has settings of the "
                         "election, import it, too");
        told |= item != NULL;
        const bool noted = seat->role <= SEAT_SILENT && add_notes(c, &seat->process);
        item = unknown_image(&c->profile, &seat->process);
        const bool has_unknown_image = item != NULL && seat->role == SEAT_VOTER;
        const bool points_elsewhere
            = seat->role <= SEAT_SILENT
              && profile_finds(&c->profile, "elsewhere_if", &seat->process, NULL) != NULL;
        c->settings_elsewhere |= told || has_unknown_image || points_elsewhere;
        if (has_unknown_image && !told && !noted)
            cluster_note(c, item,
                         "Conclave does not know what this image sets, or which variables it "
                         "reads; to be sure, import the configuration from a running container");
        if (seat->role == SEAT_OTHER)
            cluster_note(c, process_item(&seat->process, "@program"),
                         "`%s` starts another program than the servers, so it does not count; "
                         "if it is a server, add `--nodes N`",
                         clean_name(seat->process.name));
    }
    return true;
}
