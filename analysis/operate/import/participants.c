/* Decides what each process of an election is: a voter, a client, a tool, or a part of another
 * one's configuration. */
#include <string.h>

#include "analysis/operate/import/addresses.h"
#include "analysis/operate/import/election.h"
#include "analysis/operate/import/unread.h"

const struct participant *participant_with(const struct election *election,
                                           enum participant_role role)
{
    FOR_EACH_PARTICIPANT (participant, election)
        if (participant->role == role)
            return participant;
    return NULL;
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
    static const char *const signs[] = {"conf", ".cfg", ".properties", ".hcl", ".js", ".sh"};
    for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
        if (strstr(mount, signs[i]) != NULL)
            return true;
    const bool is_folder_of_parts = path_matches("*.d", mount) || strstr(mount, ".d/") != NULL
                                    || strstr(mount, ".d:") != NULL;
    return is_folder_of_parts || path_matches("*.y*ml*", mount);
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

bool names_unread_file(const struct item *item, bool has_own_file)
{
    return !item->joined
           && (strcmp(item->path, "@include") == 0 || (!has_own_file && names_configuration(item)));
}

const struct item *participant_unread(const struct participant *participant)
{
    const bool has_one = has_file(&participant->process);
    for (uint32_t i = 0; i < participant->process.count; i++) {
        const struct item *item = participant->process.items[i];
        if (names_unread_file(item, has_one))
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

static bool is_tool(const struct election *e, const struct participant *participant)
{
    const struct process *p = &participant->process;
    const bool image = process_item(p, "@image") != NULL;
    if (p->kind == PROCESS_HELPER)
        return true;
    if ((participant->evidence & EVIDENCE_PROGRAM) != 0) /* `etcd --version` in a script */
        return participant->evidence == EVIDENCE_PROGRAM && *p->name == '\0' && !image
               && e->participants->next != NULL;
    if (profile_finds(e->profile, "tools", p, NULL) != NULL)
        return true;
    /* Exporters and web interfaces have some of the servers' variables, but not their image. */
    for (const struct participant *other = e->participants;
         image && (participant->evidence & EVIDENCE_IMAGE) == 0 && other != NULL;
         other = other->next)
        if ((other->evidence & EVIDENCE_IMAGE) != 0 && (other->evidence & EVIDENCE_KEY) != 0)
            return profile_finds(e->profile, "own_name", p, NULL) == NULL;
    return false;
}

/* Example: a container has the image of ZooKeeper, but runs a backup script, and has none of the
 * settings that the servers with this image have. The rule does not apply to Redis, whose servers
 * often have no settings. */
static bool starts_another_program(const struct election *e, const struct participant *participant)
{
    const struct item *program = process_item(&participant->process, "@program");
    if (program == NULL || (participant->evidence & ~(unsigned) EVIDENCE_HINTS) != EVIDENCE_IMAGE
        || profile_key(e->profile, "counts")->count > 0)
        return false;
    bool servers = false;
    FOR_EACH_PARTICIPANT (other, e) {
        if ((other->evidence & EVIDENCE_IMAGE) == 0 || (other->evidence & EVIDENCE_KEY) == 0)
            continue;
        const struct item *its = process_item(&other->process, "@program");
        if (its != NULL && strcmp(its->value, program->value) == 0)
            return false;
        servers = true;
    }
    return servers;
}

static void find_role(const struct election *e, struct participant *participant)
{
    const struct process *p = &participant->process;
    if (is_tool(e, participant))
        participant->role = PARTICIPANT_TOOL;
    else if (switched_off(e->profile, p) != NULL
             || profile_finds(e->profile, "refused", p, NULL) != NULL)
        participant->role = PARTICIPANT_OFF;
    else if (starts_another_program(e, participant))
        participant->role = PARTICIPANT_OTHER;
    else if (profile_key(e->profile, "votes_if")->count > 0
             && profile_finds(e->profile, "votes_if", p, NULL) == NULL)
        participant->role = PARTICIPANT_UNSTATED;
    else
        participant->role = PARTICIPANT_VOTER;
}

/* ---- Several files of one member ------------------------------------------------------------- */

static bool is_unmerged_file(const struct participant *participant)
{
    return participant->process.kind == PROCESS_FILE && participant->role != PARTICIPANT_MERGED;
}

static bool runs(const struct participant *participant)
{
    return participant->process.kind != PROCESS_FILE && participant->role <= PARTICIPANT_UNSTATED;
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

static void merge(struct cluster *c, const struct election *e, struct participant *into,
                  struct participant *from)
{
    process_inherit(&c->input, &into->process, &from->process);
    into->evidence |= from->evidence;
    into->listed = list_read(c, e->profile, "members", &into->process);
    find_role(e, into);
    from->role = PARTICIPANT_MERGED;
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
    for (struct participant *participant = e->participants; participant != NULL;
         participant = participant->next) {
        const bool has_only_variables
            = is_unmerged_file(participant) && !has_file(&participant->process);
        for (struct participant *o = e->participants; has_only_variables && o != NULL; o = o->next)
            if (is_unmerged_file(o) && has_file(&o->process)
                && are_named_alike(&participant->process, &o->process))
                merge(c, e, participant, o);
    }
}

/* Each whole file of a watcher does. */
static bool states_quorum(const struct profile *profile, const struct process *p)
{
    for (uint32_t i = 0; i < p->count; i++)
        if (strcmp(p->items[i]->name, profile_text(profile, "at_least")) == 0)
            return true;
    return false;
}

/* Whether the two configure one member, or one of them gives settings to all members. */
static bool are_layers(const struct profile *profile, const struct participant *lower,
                       const struct participant *upper)
{
    const struct process *a = &lower->process, *b = &upper->process;
    const struct item *left = profile_finds(profile, "own_name", a, NULL);
    const struct item *right = profile_finds(profile, "own_name", b, NULL);
    if (left != NULL && right != NULL)
        return strcmp(left->value, right->value) == 0 && !is_placeholder(left->value);
    if (a->kind != PROCESS_FILE)
        return process_item(a, "@workload") != NULL && strcmp(a->name, b->name) == 0;
    /* Without names, whole files are those of two members. */
    if (*profile_text(profile, "own_priority") != '\0')
        return false;
    if (profile_key(profile, "counts")->count > 0)
        return lower->role == upper->role && states_quorum(profile, a) != states_quorum(profile, b);
    const bool are_values
        = profile_key(profile, "own_name")->count == 0 && process_item(b, "kind") == NULL;
    const bool names_differ = left != NULL || right != NULL;
    const bool lists_differ = (lower->listed.count > 0) != (upper->listed.count > 0);
    return names_differ || lists_differ || are_values;
}

static const struct item *any_flag(const struct process *p)
{
    for (uint32_t i = 0; i < p->count; i++)
        if (p->items[i]->kind == ITEM_FLAG)
            return p->items[i];
    return NULL;
}

static void keep_unless_replaced(struct cluster *c, const struct profile *profile,
                                 struct participant *into, struct item *item,
                                 const struct process *other)
{
    const struct item *rival = process_item(other, item->path);
    /* Later flags can turn the election off. replaced.c handles those of lists. */
    const bool is_loose_flag
        = item->kind == ITEM_FLAG && item->list == START_NONE && item->list_path == NULL;
    if (rival == NULL && is_loose_flag && profile_lists(profile, "on_if", item))
        rival = any_flag(other);
    if (rival != NULL && rival->file->argument > item->file->argument)
        item->is_replaced = true;
    else if (rival != item || process_item(&into->process, item->path) != item)
        process_add(&c->input, &into->process, item);
}

/* `into` gets the items of both. Of two with the same path, that of the later file stays. */
static void overlay(struct cluster *c, const struct election *e, struct participant *into,
                    struct process lower, struct process upper)
{
    const struct text place = {.input = &c->input, .file = upper.file};
    into->process.count = into->process.capacity = 0;
    for (uint32_t i = 0; i < lower.count && input_spend(&place, upper.count); i++)
        keep_unless_replaced(c, e->profile, into, lower.items[i], &upper);
    for (uint32_t i = 0; i < upper.count && input_spend(&place, lower.count); i++)
        keep_unless_replaced(c, e->profile, into, upper.items[i], &lower);
    const struct process *counting = upper.replicas_item != NULL ? &upper : &lower;
    into->process.replicas = counting->replicas;
    into->process.replicas_item = counting->replicas_item;
    into->listed = list_read(c, e->profile, "members", &into->process);
    find_role(e, into);
}

/* How much the participant says about its identity. Of two layers, the one that says more stays. */
static unsigned identity_of(const struct profile *profile, const struct participant *participant)
{
    const bool has_name = profile_finds(profile, "own_name", &participant->process, NULL) != NULL;
    return 2u * has_name
           + (participant->listed.count > 0 || states_quorum(profile, &participant->process));
}

static bool changes_address(const struct profile *profile, const struct process *lower,
                            const struct process *upper)
{
    for (uint32_t i = 0; i < upper->count; i++) {
        const struct item *now = upper->items[i];
        const struct item *before
            = profile_lists(profile, "addresses", now) ? process_item(lower, now->path) : NULL;
        if (before != NULL && strcmp(before->value, now->value) != 0)
            return true;
    }
    return false;
}

/* The later file may move the member. Or it is another member's file, copied with the name. */
static void note_same_name(struct cluster *c, const struct profile *profile,
                           const struct process *lower, const struct process *upper)
{
    const struct item *name = profile_finds(profile, "own_name", upper, NULL);
    const bool have_names = name != NULL && profile_finds(profile, "own_name", lower, NULL) != NULL;
    if (!have_names || !changes_address(profile, lower, upper))
        return;
    const char *entry
        = arena_format(&c->arena, "same_name/%s", input_short_name(&c->input, upper->file));
    const char *text = arena_format(&c->arena,
                                    "%s has the same name but another address; each member needs "
                                    "its own name, and the runs have only one of the two",
                                    lower->file->name);
    unread_add(c, (struct unread){name, entry, .text = text});
}

/* For a file whose only name is an address such as 0.0.0.0: the number of members that it states.
 * Otherwise 0. */
static uint32_t wildcard_file_count(const struct profile *profile, const struct process *p)
{
    const struct item *name = profile_finds(profile, "own_name", p, NULL);
    const struct item *count = profile_finds(profile, "count", p, NULL);
    const bool has_wildcard = name != NULL && is_wildcard(name->value);
    return p->kind == PROCESS_FILE && has_wildcard && count != NULL ? item_number(count) : 0;
}

static bool has_wildcard_file_for_each_member(const struct election *e)
{
    uint32_t files = 0, members = 0;
    FOR_EACH_PARTICIPANT (participant, e) {
        const uint32_t count = wildcard_file_count(e->profile, &participant->process);
        files += count > 0;
        members = count > members ? count : members;
    }
    return members > 1 && files >= members;
}

/* Whether two whole files count as layers if there is not one file for each member. */
static bool are_presumed_layers(struct cluster *c, const struct profile *profile,
                                const struct participant *layer, const struct participant *other)
{
    return is_anonymous_file(profile, layer) && is_anonymous_file(profile, other)
           && owner_by_path(c, profile, layer) == NULL;
}

/* A setting or a listed member of `a` that `b` lacks, or has with another value; or NULL. */
static const struct item *difference(struct cluster *c, const struct profile *profile,
                                     const struct process *a, const struct process *b)
{
    const struct text place = {.input = &c->input, .file = a->file};
    for (uint32_t i = 0; i < a->count && input_spend(&place, b->count); i++) {
        const struct item *item = a->items[i], *other = process_item(b, item->path);
        const bool matters
            = setting_for(profile, item) != NULL || profile_lists(profile, "members", item);
        if (matters && (other == NULL || strcmp(item->value, other->value) != 0))
            return item;
    }
    return NULL;
}

static void note_presumed_layers(struct cluster *c, const struct profile *profile,
                                 const struct process *lower, const struct process *upper)
{
    const struct item *item = difference(c, profile, upper, lower);
    item = item != NULL ? item : difference(c, profile, lower, upper);
    if (item == NULL)
        return;
    const char *text = arena_format(
        &c->arena,
        "does %s override %s? The runs assume so. If they belong to different members, extend "
        "one file for each member",
        upper->file->name, lower->file->name);
    unread_add(c, (struct unread){item, "layered_files", .text = text});
}

/* Gives the layer to each participant that it configures. Returns whether there is one. */
static bool spread_layer(struct cluster *c, const struct election *e,
                         const struct participant *layer, bool is_one_file_each)
{
    bool is_spread = false;
    for (struct participant *o = e->participants; o != NULL; o = o->next) {
        const unsigned own = layer->process.file->argument, other = o->process.file->argument;
        const bool may_take = own != other && o->process.kind == layer->process.kind
                              && identity_of(e->profile, o) >= identity_of(e->profile, layer);
        if (!may_take)
            continue;
        const bool have_wildcards = wildcard_file_count(e->profile, &layer->process) > 1
                                    && wildcard_file_count(e->profile, &o->process) > 1;
        const bool is_presumed = have_wildcards || are_presumed_layers(c, e->profile, layer, o);
        if (is_presumed ? is_one_file_each : !are_layers(e->profile, layer, o))
            continue;
        o->evidence |= layer->evidence;
        const struct process lower = own < other ? layer->process : o->process;
        const struct process upper = own < other ? o->process : layer->process;
        note_same_name(c, e->profile, &lower, &upper);
        if (is_presumed)
            note_presumed_layers(c, e->profile, &lower, &upper);
        overlay(c, e, o, lower, upper);
        is_spread = true;
    }
    return is_spread;
}

/* In the list of `extends`, a later file wins over an earlier one for the same member. */
static void merge_layers(struct cluster *c, struct election *e)
{
    const bool is_one_file_each
        = has_file_for_each_member(e) || has_wildcard_file_for_each_member(e);
    for (struct participant **at = &e->participants; *at != NULL && input_good(&c->input);)
        if (spread_layer(c, e, *at, is_one_file_each))
            *at = (*at)->next;
        else
            at = &(*at)->next;
}

/* A file that contradicts no other counts for all members, like a second file in consul.d. */
static void merge_fragments(struct cluster *c, const struct election *e)
{
    for (struct participant *participant = e->participants;
         participant != NULL && input_good(&c->input); participant = participant->next) {
        bool fragment = is_unmerged_file(participant);
        for (const struct participant *o = e->participants; fragment && o != NULL; o = o->next)
            fragment = o == participant || !is_unmerged_file(o)
                       || !are_two_members(c, e->profile, &participant->process, &o->process);
        for (struct participant *o = e->participants; fragment && o != NULL; o = o->next)
            if (o != participant && is_unmerged_file(o))
                merge(c, e, o, participant);
    }
}

/* One file beside processes is the file of these processes, and one unit starts each file. */
static void merge_with_processes(struct cluster *c, const struct election *e)
{
    struct participant *file = NULL, *process = NULL;
    unsigned files = 0, processes = 0;
    for (struct participant *participant = e->participants; participant != NULL;
         participant = participant->next) {
        file = is_unmerged_file(participant) ? participant : file;
        process = runs(participant) ? participant : process;
        files += is_unmerged_file(participant);
        processes += runs(participant);
    }
    for (struct participant *participant = e->participants;
         participant != NULL && file != NULL && process != NULL; participant = participant->next)
        if (files == 1 && runs(participant)
            && (participant->role == PARTICIPANT_VOTER || processes == 1))
            merge(c, e, participant, file);
        else if (files > 1 && processes == 1 && process->process.kind == PROCESS_COMMAND
                 && is_unmerged_file(participant))
            merge(c, e, participant, process);
}

/* A useless file, such as the output of rs.status(), must not spoil one that lists the members. */
static void drop_useless(struct election *e)
{
    bool listed = false;
    FOR_EACH_PARTICIPANT (participant, e)
        listed |= participant->role == PARTICIPANT_VOTER && participant->listed.count > 0;
    for (struct participant **at = &e->participants; listed && *at != NULL;)
        if (is_unmerged_file(*at)
            && profile_finds(e->profile, "refused", &(*at)->process, NULL) != NULL)
            *at = (*at)->next;
        else
            at = &(*at)->next;
}

void participants_settle(struct cluster *c, struct election *e)
{
    for (struct participant *participant = e->participants; participant != NULL;
         participant = participant->next)
        find_role(e, participant);
    drop_useless(e);
    if (c->request.rules != NULL)
        merge_layers(c, e);
    merge_variables(c, e);
    merge_fragments(c, e);
    merge_with_processes(c, e);
}

/* ---- The chosen election --------------------------------------------------------------------- */

static bool check_without_voters(struct cluster *c)
{
    const struct participant *off = participant_with(c->election, PARTICIPANT_OFF),
                             *unstated = participant_with(c->election, PARTICIPANT_UNSTATED);
    const char *system = c->profile.system.name, *who = profile_text(&c->profile, "who_votes");
    const char *suggestion = with_show(c, "import the configuration of a member that can lead");
    const struct yaml *why = NULL;
    const struct item *item
        = off != NULL ? profile_finds(&c->profile, "refused", &off->process, &why) : NULL;
    if (item != NULL)
        return cluster_refuse(c, item, NULL, "%s", or_empty(why->text));
    bool open = c->request.system != NULL || c->request.nodes > 0, listed = false;
    FOR_EACH_PARTICIPANT (participant, c->election) {
        listed |= participant->listed.count > 0;
        open
            |= participant->role == PARTICIPANT_UNSTATED && participant_unread(participant) != NULL;
    }
    if (off != NULL && unstated == NULL && !listed) {
        item = switched_off(&c->profile, &off->process);
        return cluster_refuse(c, item, suggestion,
                              "with `%s: %s`, this %s takes part in no election",
                              clean_name(item->name), value_shown(item->value).text, system);
    }
    if (!open && !listed)
        return cluster_refuse(c, NULL, suggestion, "this is %s, but nothing here votes%s%s", system,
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

bool participants_check(struct cluster *c)
{
    const bool voters = participant_with(c->election, PARTICIPANT_VOTER) != NULL;
    bool told = false;
    if (c->election->participants != NULL && !voters && !check_without_voters(c))
        return false;
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct item *item
            = profile_finds(&c->profile, "only_file", &participant->process, NULL);
        if (participant->role == PARTICIPANT_VOTER && item != NULL
            && !has_file(&participant->process))
            return cluster_refuse(c, item, "import that file, too",
                                  "%s ignores all flags and variables beside this file",
                                  c->profile.system.name);
        item = participant->role <= PARTICIPANT_UNSTATED && !told ? participant_unread(participant)
                                                                  : NULL;
        if (item != NULL && c->request.rules == NULL) /* unread.c names each for a scenario */
            cluster_note(c, item,
                         "this names a file that is not among the input; if it has settings of the "
                         "election, import it, too");
        told |= item != NULL;
        const bool noted
            = participant->role <= PARTICIPANT_UNSTATED && add_notes(c, &participant->process);
        item = unknown_image(&c->profile, &participant->process);
        const bool has_unknown_image = item != NULL && participant->role == PARTICIPANT_VOTER;
        const bool points_elsewhere
            = participant->role <= PARTICIPANT_UNSTATED
              && profile_finds(&c->profile, "elsewhere_if", &participant->process, NULL) != NULL;
        c->settings_elsewhere |= told || has_unknown_image || points_elsewhere;
        if (has_unknown_image && !told && !noted)
            cluster_note_gap(
                c, item,
                "Conclave does not know what this image sets, or which variables it "
                "reads; to be sure, import the configuration from a running container");
        if (participant->role == PARTICIPANT_OTHER)
            cluster_note(c, process_item(&participant->process, "@program"),
                         "`%s` runs a different program than the servers, so it does not count; if "
                         "it is a server, add `--nodes N`",
                         clean_name(participant->process.name));
    }
    return true;
}
