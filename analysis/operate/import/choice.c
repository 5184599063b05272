/* Chooses one election of the input, and names the others. Two elections are never mixed. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "analysis/operate/import/fit.h"
#include "analysis/operate/import/unread.h"
#include "analysis/patterns/patterns.h"

#define LIST_MAX 400

static bool open_system(struct cluster *c, const char *text)
{
    const struct yaml *node = system_option(&c->arena, text);
    struct system system;
    if (!system_open(&c->reader, node, &system))
        return false;
    c->system_text = text;
    c->profile = profile_of(&system);
    /* A store's own file can have the same names with other meanings, as `timeout` in Redis. */
    const bool is_set_in_code
        = c->profile.import == NULL && system_exists(text, strcspn(text, " "));
    if (is_set_in_code && c->input.first != NULL) {
        complain(
            &c->reader, node, "leave the files out, and give the settings with `--set NAME=VALUE`",
            "Conclave cannot read the configuration of %s: the application sets it", system.name);
        return false;
    }
    const char *blank = strrchr(text, ' ');
    c->profile.version = blank != NULL && isdigit((unsigned char) blank[1]) ? blank + 1 : NULL;
    return true;
}

/* ---- The version ----------------------------------------------------------------------------- */

const char *participant_version(struct cluster *c, const struct profile *profile,
                                const struct participant *participant, const struct item **item)
{
    const struct yaml *tags = NULL;
    *item = profile_finds(profile, "version", &participant->process, NULL);
    if (*item == NULL
        || ((*item)->kind == ITEM_FACT && (participant->evidence & EVIDENCE_IMAGE) == 0))
        return "";
    const char *colon = strchr(base_name((*item)->value), ':');
    const char *tag = colon != NULL && (*item)->kind != ITEM_FACT ? colon + 1 : (*item)->value;
    const char *text
        = profile_finds(profile, "tags", &participant->process, &tags) != NULL ? "" : tag;
    for (uint32_t i = 0; tags != NULL && i < tags->count && *text == '\0'; i++) {
        const char *form = tags->entries[i].key->text, *meant = tags->entries[i].value->text;
        const size_t fixed = strcspn(meant, "*");
        const char *rest = tag;
        if (!path_matches(form, tag))
            continue;
        for (; *rest != '\0' && *form != '*' && *form != '\0'; form++)
            rest += *form == '#' ? strspn(rest, "0123456789") : 1;
        text = arena_format(&c->arena, "%.*s%s", (int) fixed, meant,
                            meant[fixed] != '\0' ? rest : "");
    }
    text += *text == 'v';
    size_t length = strspn(text, "0123456789");
    if (path_matches("#.#*", text))
        length += 1 + strspn(text + length + 1, "0123456789");
    return length < 8 ? text_copy(&c->arena, text, length) : "";
}

/* NULL unless a member shows two numbers, which the rules of a model need. */
static const char *member_version(struct cluster *c, const struct participant *participant,
                                  const struct item **item)
{
    if (participant->role > PARTICIPANT_UNSTATED)
        return NULL;
    const char *version = participant_version(c, &c->profile, participant, item);
    return strchr(version, '.') != NULL ? version : NULL;
}

static bool find_version(struct cluster *c)
{
    const char *version = "";
    if (strpbrk(c->system_text, " /") != NULL || *c->profile.system.version == '\0')
        return true;
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct item *item = NULL;
        const char *own = member_version(c, participant, &item);
        if (own == NULL)
            continue;
        if (*version == '\0' || precedes_by_path(c, item->file, c->version->file)) {
            version = own;
            c->version = item;
        }
    }
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct item *item = NULL;
        const char *own = member_version(c, participant, &item);
        if (own != NULL && strcmp(own, version) != 0)
            cluster_note(c, item, "this is version %s, but the scenario has %s for all members",
                         own, version);
    }
    return *version == '\0'
           || open_system(c, arena_format(&c->arena, "%s %s", c->system_text, version));
}

/* ---- The election ---------------------------------------------------------------------------- */

/* 2: it has voters; 1: it can have some; 0: it has none. */
static int substance_of(const struct election *e)
{
    int most = 0;
    FOR_EACH_PARTICIPANT (participant, e)
        if (participant->role == PARTICIPANT_VOTER || participant->listed.count > 0)
            return 2;
        else if (participant->role == PARTICIPANT_UNSTATED
                 && participant_unread(participant) != NULL)
            most = 1;
    return most;
}

static bool is_store_of(const struct election *store, const struct election *e)
{
    return profile_has(e->profile, "store", store->profile->system.name);
}

/* Gives each election of a system a name of its own. */
static void name_all(struct cluster *c, struct election *all)
{
    for (struct election *e = all; e != NULL; e = e->next) {
        unsigned number = 1;
        bool taken = *e->name == '\0';
        for (const struct election *o = all; o != e; o = o->next) {
            number += o->profile == e->profile;
            taken |= o->profile == e->profile && strcmp(o->name, e->name) == 0;
        }
        if (taken)
            e->name
                = arena_format(&c->arena, "%s%s%u", e->name, *e->name != '\0' ? "-" : "", number);
    }
}

/* The options that choose each election besides `chosen`, which can be NULL. */
static void list_others(const struct election *all, const struct election *chosen,
                        char text[LIST_MAX])
{
    size_t used = 0;
    *text = '\0';
    for (const struct election *e = all; e != NULL && used < LIST_MAX; e = e->next) {
        bool alone = true;
        for (const struct election *o = all; o != NULL; o = o->next)
            alone &= o == e || o->profile != e->profile;
        if (e == chosen || (substance_of(e) == 0 && chosen != NULL))
            continue;
        if (used + strlen(e->name) + 60 > LIST_MAX) {
            (void) snprintf(text + used, LIST_MAX - used, ", and more");
            return;
        }
        const bool same = chosen != NULL && chosen->profile == e->profile;
        used
            += (size_t) snprintf(text + used, LIST_MAX - used, "%s`%s%s%s%s`", used > 0 ? ", " : "",
                                 same ? "" : "--system ", same ? "" : e->profile->system.name,
                                 alone  ? ""
                                 : same ? "--name "
                                        : " --name ",
                                 alone ? "" : e->name);
    }
}

/* For `configuration.ignore`. */
static const char *short_name(struct cluster *c, const struct election *e)
{
    return arena_format(&c->arena, ELECTION_PREFIX "%s", e->name);
}

/* A scenario tests one election. Its `system` dismisses those of other systems. */
static void add_untested(struct cluster *c, const struct election *all, const struct election *best)
{
    for (const struct election *e = all; e != NULL; e = e->next) {
        const bool is_relevant = e != best && e->profile == best->profile;
        const struct participant *off = participant_with(e, PARTICIPANT_OFF);
        if (!is_relevant || (substance_of(e) == 0 && off == NULL))
            continue;
        const struct process *p = &e->participants->process;
        const struct item *place = p->items[0];
        for (uint32_t i = 0; place->part == NULL && i < p->count; i++)
            place = p->items[i]->part != NULL ? p->items[i] : place;
        unread_add(
            c,
            (struct unread){
                place, short_name(c, e),
                .text = arena_format(
                    &c->arena,
                    "the runs test the election `%s`, and not `%s`. To test that one, ignore `%s`",
                    best->name, e->name, short_name(c, best))});
    }
}

static bool is_wanted(struct cluster *c, const struct election *e)
{
    if (unread_is_ignored(c, short_name(c, e)))
        return false;
    return (c->request.system == NULL || e->profile == &c->profile)
           && (c->request.name == NULL || strcmp(c->request.name, e->name) == 0);
}

static bool without_election(struct cluster *c, const struct election *all)
{
    char others[LIST_MAX];
    list_others(all, NULL, others);
    if (all != NULL && c->request.name != NULL)
        return cluster_refuse(c, NULL, arena_format(&c->arena, "choose one of %s", others),
                              "no election has the name `%s`", clean_name(c->request.name));
    if (c->input.first == NULL && c->input.file_count > 0)
        return cluster_refuse(c, NULL, "give the files with which the servers start",
                              "this is %s, not the configuration of a real system",
                              c->input.files[0]->own_kind);
    const char *system = NULL;
    const struct item *suspect = c->request.system == NULL ? elections_suspect(c, &system) : NULL;
    if (suspect != NULL)
        return cluster_refuse(c, suspect,
                              arena_format(&c->arena,
                                           "import the files that configure it, too; for its "
                                           "defaults, add `--system %s`",
                                           system),
                              "this may be %s, but Conclave finds none of its settings here",
                              system);
    if (c->request.system == NULL)
        return cluster_refuse(
            c, NULL,
            "name the system, for example `--system etcd`; `conclave list systems` shows all", "%s",
            c->input.file_count > 0
                ? "this is not the configuration of a system that Conclave knows"
                : "nothing to import: give a file, or a system");
    /* A container that nothing is known about can run any system. */
    bool possible = all == NULL;
    for (const struct process *p = c->input.first; p != NULL; p = p->next)
        possible |= !p->absorbed && p->kind == PROCESS_CONTAINER;
    c->election = arena_take(&c->arena, sizeof *c->election);
    *c->election = (struct election){.profile = &c->profile, .key = "", .name = ""};
    if (!possible
        && !(is_store_of(all, c->election) && *profile_text(&c->profile, "from_store") != '\0'))
        return cluster_refuse(c, NULL,
                              arena_format(&c->arena, "leave out --system, or write %s", others),
                              "this is a configuration of %s, not of %s", all->profile->system.name,
                              c->profile.system.name);
    if (c->input.file_count > 0)
        cluster_note(c, NULL, "Conclave finds nothing of %s here, so its defaults apply",
                     c->profile.system.name);
    return true;
}

static bool is_better_choice(const struct election *e, const struct election *best)
{
    if (substance_of(e) > 0 && is_store_of(best, e))
        return true;
    return substance_of(e) > substance_of(best)
           && (substance_of(best) == 0 || !is_store_of(e, best));
}

/* Whether the user must choose between the two. */
static bool competes_with(const struct election *e, const struct election *best)
{
    const bool is_other_system = e->profile != best->profile && !is_store_of(e, best);
    return is_other_system && substance_of(e) >= substance_of(best) && substance_of(e) > 0;
}

/* The first election with voters. A system comes before the store that it uses. */
static bool pick(struct cluster *c, struct election *all)
{
    struct election *best = NULL;
    char others[LIST_MAX];
    for (struct election *e = all; e != NULL; e = e->next)
        if (is_wanted(c, e) && (best == NULL || is_better_choice(e, best)))
            best = e;
    if (best == NULL)
        return without_election(c, all);
    for (const struct election *e = all; e != NULL; e = e->next)
        if (is_wanted(c, e) && competes_with(e, best)) {
            list_others(all, NULL, others);
            return cluster_refuse(c, NULL, arena_format(&c->arena, "choose one of %s", others),
                                  "this can be imported as several systems");
        }
    list_others(all, best, others);
    if (c->request.rules != NULL)
        add_untested(c, all, best);
    else if (*others != '\0' && c->request.name == NULL)
        cluster_note(
            c, NULL,
            "there are several elections. Conclave takes `%s` of %s; for another one, add %s",
            best->name, best->profile->system.name, others);
    c->election = best;
    c->profile = *best->profile;
    if (c->request.system == NULL)
        c->system_text = best->profile->system.name;
    return true;
}

void election_note_idle_files(struct cluster *c)
{
    for (unsigned i = 0; c->election->participants != NULL && i < c->input.file_count; i++) {
        const struct import_file *file = c->input.files[i];
        bool counts = (c->input.environment != NULL && c->input.environment->file == file)
                      || fit_reads_file(c, file);
        for (const struct participant *participant = c->election->participants;
             participant != NULL && !counts; participant = participant->next)
            for (uint32_t k = 0; k < participant->process.count; k++) {
                const struct item *item = participant->process.items[k];
                counts |= item->file == file
                          || (item->variable != NULL && item->variable->file == file);
            }
        if (!counts && (c->store == NULL || c->store->participants->process.file != file))
            cluster_note(c, &(struct item){.file = file}, "%s says nothing about this election",
                         file->shown);
    }
}

bool election_choose(struct cluster *c)
{
    if (c->request.system != NULL && !open_system(c, c->request.system))
        return false;
    struct election *all = c->input.first != NULL
                               ? elections_find(c, c->request.system != NULL ? &c->profile : NULL)
                               : NULL;
    name_all(c, all);
    c->elections = all;
    if (!input_good(&c->input) || !pick(c, all))
        return false;
    unsigned stores = 0;
    for (struct election *e = all; e != NULL; e = e->next)
        if (is_store_of(e, c->election))
            c->store = ++stores == 1 ? e : NULL;
    return find_version(c);
}
