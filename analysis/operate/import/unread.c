#include "analysis/operate/import/unread.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/operate/import/election.h"
#include "analysis/operate/import/unapplied.h"
#include "scenarios/language/text/ascii.h"

#define UNREAD_MAX 24u /* the others appear when these are settled */

bool unread_is_ignored(const struct cluster *c, const char *name)
{
    const struct configuration_rules *rules = c->request.rules;
    for (uint32_t i = 0; rules != NULL && i < rules->ignored_count; i++)
        if (strcmp(rules->ignored[i], name) == 0)
            return true;
    return false;
}

void unread_add(struct cluster *c, struct unread unread)
{
    if (c->request.rules == NULL || unread_is_ignored(c, unread.name))
        return;
    for (uint32_t i = 0; i < c->unread_count; i++) {
        if (strcmp(c->unread[i].name, unread.name) == 0) {
            c->unread[i].yields_to_observed &= unread.yields_to_observed;
            return;
        }
        if (c->unread[i].setting == unread.setting)
            unread.setting = NULL;
    }
    if (c->unread_count >= UNREAD_MAX)
        return;
    struct item *item = arena_take(&c->arena, sizeof *item);
    *item = *unread.item;
    unread.item = item;
    ARRAY_APPEND(&c->arena, c->unread, c->unread_count, unread);
}

/* ---- Files that a tool renders --------------------------------------------------------------- */

static bool is_chart_template(const struct import_file *file)
{
    return strstr(file->text, "{{") != NULL && strstr(file->text, ".Values.") != NULL
           && strstr(file->name, "templates/") != NULL;
}

/* The command that renders a Kustomize patch or a Helm template; NULL for another file. */
static const char *renderer_of(struct cluster *c, const struct import_file *file)
{
    const int folder = (int) (base_name(file->name) - file->name);
    if (is_kustomization(file))
        return arena_format(&c->arena, "kustomize build %.*s%s", folder, file->name,
                            folder == 0 ? "." : "");
    return is_chart_template(file) ? "helm template CHART" : NULL;
}

static const char *render_words(struct cluster *c, const struct import_file *file)
{
    return arena_format(&c->arena,
                        "Render what you deploy before the test, as in `%s > rendered.yaml`, and "
                        "extend that file:\nextends: rendered.yaml",
                        renderer_of(c, file));
}

const char *unread_render_suggestion(struct cluster *c)
{
    for (unsigned i = c->input.file_count; i > 0; i--) {
        const struct import_file *file = c->input.files[i - 1];
        const bool is_template = is_chart_template(file) && !unread_is_ignored(c, "helm_templates");
        if (is_template || unapplied_has_patch(c, file))
            return arena_format(
                &c->arena,
                "these files are not rendered; extend what you deploy, such as the output of `%s`",
                renderer_of(c, file));
    }
    return NULL;
}

static void find_invalid(struct cluster *c, const struct import_file *file)
{
    if (*file->is_invalid)
        unread_add(c, (struct unread){&(struct item){.file = file, .line = 1},
                                      input_short_name(&c->input, file),
                                      .text = "this file is not valid YAML, so it was not read"});
}

/* ---- Members --------------------------------------------------------------------------------- */

static void find_named_files(struct cluster *c, const struct process *p)
{
    const bool has_own_file = has_file(p);
    for (uint32_t i = 0; i < p->count; i++) {
        const struct item *item = p->items[i];
        if (!names_unread_file(item, has_own_file))
            continue;
        const char *path = text_copy(&c->arena, item->value, strcspn(item->value, ":"));
        if (*path == '\0' || strstr(item->value, "://") != NULL
            || path[strspn(path, NAME_LETTERS "-./*")] != '\0')
            path = arena_format(&c->arena, "%s:%u", item->file->shown, item->line);
        unread_add(c,
                   (struct unread){item, path,
                                   .text = "this names a file that is not among the input; if "
                                           "it has settings of the election, add it to `extends`"});
    }
}

static void find_missing_switch(struct cluster *c, const struct process *p)
{
    const bool is_whole_file = p->kind == PROCESS_FILE && strcmp(p->name, p->file->name) == 0;
    if (profile_key(&c->profile, "on_if")->count == 0 || is_whole_file)
        return;
    /* A ConfigMap that none of the containers mounts turns nothing on. */
    bool is_unused = false;
    for (const struct process *o = c->input.first; o != NULL; o = o->next)
        is_unused |= p->kind == PROCESS_FILE && o->kind == PROCESS_CONTAINER;
    const bool lacks_switch
        = p->kind != PROCESS_FILE && profile_finds(&c->profile, "on_if", p, NULL) == NULL;
    if (is_unused || lacks_switch)
        unread_add(c,
                   (struct unread){&(struct item){.file = p->file, .line = p->line}, "election_off",
                                   .text = "nothing here turns the leader election on, and this "
                                           "program is not known to do so by default"});
}

static void find_misspelt_lists(struct cluster *c, const struct process *p)
{
    const struct yaml *forms = profile_key(&c->profile, "members");
    for (uint32_t i = 0; i < p->count; i++)
        for (uint32_t k = 0; p->items[i]->kind == ITEM_FLAG && k < forms->count; k++) {
            const struct item *item = p->items[i];
            const char *form = forms->entries[k].key->text;
            if (profile_lists(&c->profile, "members", item) || !nearly_same(item->name, form))
                continue;
            const char *name = arena_format(&c->arena, "--%s", clean_name(item->name));
            unread_add(c, (struct unread){
                              item, name,
                              .text = arena_format(
                                  &c->arena, "`%s` was not read, but resembles `%s`", name, form)});
        }
}

static bool share_value(struct cluster *c, const char *form, const struct process *a,
                        const struct process *b)
{
    const struct text place = {.input = &c->input, .file = a->file};
    for (uint32_t i = 0; i < a->count && input_spend(&place, b->count); i++)
        for (uint32_t k = 0; k < b->count && item_is(&c->profile, form, a->items[i]); k++)
            if (item_is(&c->profile, form, b->items[k])
                && strcmp(item_meaning(&c->arena, &c->profile, a->items[i]),
                          item_meaning(&c->arena, &c->profile, b->items[k]))
                       == 0)
                return true;
    return false;
}

/* `must_fit` compares only members that share a value of `among`, such as a virtual IP, because
 * others can be of two clusters. But a test takes them for one. */
static void find_strangers(struct cluster *c, const struct process *first, const struct process *p)
{
    const struct yaml *rules = profile_key(&c->profile, "must_fit");
    for (uint32_t i = 0; i < rules->count; i++) {
        const struct yaml *among = yaml_find(rules->entries[i].value, "among", NULL);
        const bool must_agree = yaml_find(rules->entries[i].value, "equal", NULL) != NULL;
        if (!must_agree || among == NULL || among->count != 1)
            continue;
        const char *form = among->entries[0].value->text;
        const struct item *item = process_has(&c->profile, form, p);
        if (item != NULL && process_has(&c->profile, form, first) != NULL
            && !share_value(c, form, first, p))
            unread_add(c, (struct unread){
                              item, "different_clusters",
                              .text = arena_format(
                                  &c->arena,
                                  "%s has another value here, so the two may not form one cluster",
                                  first->file->name)});
    }
}

/* A template serves all hosts, but a member's own settings go to one node only. */
static void find_shared_settings(struct cluster *c, const struct config *config)
{
    const struct item *name = profile_finds(&c->profile, "own_name", config->process, NULL);
    const bool is_template
        = is_ansible_template(config->process->file) || name == NULL || is_placeholder(name->value);
    for (uint32_t i = 0; is_template && i < c->setting_count; i++) {
        const struct given *g = &config->given[i];
        const char *setting = g->setting->key->text;
        const bool differs = strcmp(given_value(c, g), given_value(c, &c->given[i])) != 0;
        const bool is_of_file = g->item != NULL && g->item->file->text != NULL;
        if (differs && is_of_file && profile_has(&c->profile, "own", setting))
            unread_add(
                c,
                (struct unread){
                    g->item, setting,
                    .text = arena_format(
                        &c->arena,
                        "this file may give `%s` to every member, but the runs give it only to n%u",
                        setting, config->node + 1)});
    }
}

/* A container without replicas is harmless only as a spare, which the runs do not have. */
static void find_scaled_down(struct cluster *c)
{
    const struct item *none = NULL;
    uint32_t running = 0;
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct process *p = &participant->process;
        const bool is_watched = participant->role == PARTICIPANT_UNSTATED && c->watchers.count > 0;
        if (participant->role != PARTICIPANT_VOTER && !is_watched)
            continue;
        running += p->replicas;
        if (none == NULL && p->replicas_item != NULL && strcmp(p->replicas_item->value, "0") == 0)
            none = p->replicas_item;
    }
    const bool is_known = running <= 1 && unread_is_ignored(c, "single_member");
    if (none != NULL && !is_known && running < c->nodes.count + c->watchers.count)
        unread_add(c,
                   (struct unread){
                       none, "missing_members",
                       .text = "with 0 replicas this member does not start, but the runs have it"});
}

/* If all members have a profile of Compose, they are taken to start together. */
static void find_optional_member(struct cluster *c)
{
    const struct item *optional = NULL;
    uint32_t always = 0;
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct process *p = &participant->process;
        if (participant->role != PARTICIPANT_VOTER || p->kind != PROCESS_CONTAINER)
            continue;
        const struct item *profile = process_item(p, "@optional");
        if (profile != NULL)
            optional = profile;
        else
            always += p->replicas;
    }
    const uint32_t voters = c->watchers.count > 0 ? c->watchers.count : c->nodes.count;
    if (optional != NULL && always > 0 && always < voters)
        unread_add(c,
                   (struct unread){optional, "missing_members",
                                   .text = "only a profile starts this member, but the runs have "
                                           "it; extend the output of `docker compose config`"});
}

/* `must_fit` lets only a member that joins a running cluster have its own list. The default of a
 * variable does not show that it does. */
static bool joins_running_cluster(const struct profile *profile, const struct process *p)
{
    const struct yaml *rules = profile_key(profile, "must_fit");
    for (uint32_t i = 0; i < rules->count; i++) {
        const struct yaml *kind = yaml_find(rules->entries[i].value, "kind", NULL);
        const struct yaml *unless = yaml_find(rules->entries[i].value, "unless", NULL);
        if (kind == NULL || strcmp(or_empty(kind->text), "membership") != 0)
            continue;
        const struct item *item = process_meets(profile, unless, p);
        if (item != NULL && !item->fallback)
            return true;
    }
    return false;
}

static bool lists_with_address(const struct member_list *list, const struct listed *entry)
{
    const struct listed *found = list_find(list, entry);
    if (found == NULL || found->member.port != entry->member.port)
        return false;
    return strcmp(found->text, entry->text) == 0
           || is_same_host(found->member.host, entry->member.host);
}

/* Whether the member starts the cluster alone, and all others join it, as with kubeadm. */
static bool is_founder(const struct cluster *c, const struct participant *lone)
{
    if (lone->listed.count == 0 || joins_running_cluster(&c->profile, &lone->process))
        return false;
    FOR_EACH_PARTICIPANT (other, c->election) {
        if (other == lone || other->role > PARTICIPANT_UNSTATED)
            continue;
        if (!joins_running_cluster(&c->profile, &other->process)
            || !lists_with_address(&other->listed, lone->listed.first))
            return false;
    }
    return true;
}

/* The runs join all lists of members, which hides a member that is its own quorum. */
static void find_lone_member(struct cluster *c)
{
    const struct item *lone = NULL;
    bool has_named_members = false;
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct member_list *list = &participant->listed;
        const struct process *p = &participant->process;
        if (participant->role > PARTICIPANT_UNSTATED || list->unclear != NULL)
            continue;
        has_named_members |= list->count > 1 && *list->first->member.name != '\0';
        const bool has_no_peer
            = list->count == 0 || (list->count == 1 && is_own(c, p, &list->first->member));
        if (!has_no_peer || is_founder(c, participant))
            continue;
        for (uint32_t i = 0; i < p->count; i++)
            if (profile_lists(&c->profile, "members", p->items[i]))
                lone = p->items[i];
    }
    if (lone != NULL && has_named_members)
        unread_add(
            c, (struct unread){
                   lone, "different_clusters",
                   .text = "this member lists no other member, so it may form its own cluster"});
}

void unread_find(struct cluster *c)
{
    if (c->request.rules == NULL)
        return;
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct process *p = &participant->process;
        if (participant->role > PARTICIPANT_UNSTATED)
            continue;
        if (is_chart_template(p->file))
            unread_add(c,
                       (struct unread){
                           &(struct item){.file = p->file, .line = p->line > 0 ? p->line : 1},
                           "helm_templates", .text = "Conclave does not render Helm's templates"});
        find_named_files(c, p);
        find_missing_switch(c, p);
        find_misspelt_lists(c, p);
    }
    for (uint32_t i = 1; i < c->config_count; i++)
        find_strangers(c, c->configs[0].process, c->configs[i].process);
    for (uint32_t i = 0; c->config_count < c->nodes.count && i < c->config_count; i++)
        find_shared_settings(c, &c->configs[i]);
    for (unsigned i = 0; i < c->input.file_count; i++)
        find_invalid(c, c->input.files[i]);
    find_scaled_down(c);
    find_optional_member(c);
    find_lone_member(c);
    unapplied_find(c);
}

/* ---- The suggestion -------------------------------------------------------------------------- */

static bool ends_with_word(const char *name, const char *word)
{
    const size_t length = strlen(name), size = strlen(word);
    return length >= size && behind_name(name + length - size, word) != NULL;
}

/* The unit that a plain number probably has; NULL if the value needs none. */
static const char *likely_unit(const struct unread *u)
{
    const char *own = setting_unit(u->setting->setting);
    if (!path_matches("#", u->item->value) || !is_one_of(own, "s ms"))
        return NULL;
    if (ends_with_word(u->name, "ms") || ends_with_word(u->name, "millis")
        || ends_with_word(u->name, "milliseconds"))
        return "ms";
    return ends_with_word(u->name, "seconds") || ends_with_word(u->name, "sec") ? "s" : own;
}

/* NULL for NULL. */
static const struct yaml *scalar_of(struct cluster *c, const char *text)
{
    if (text == NULL)
        return NULL;
    struct yaml *scalar = arena_take(&c->arena, sizeof *scalar);
    *scalar = (struct yaml){.kind = YAML_SCALAR, .text = text, .length = strlen(text)};
    return scalar;
}

const char *unread_suggestion(struct cluster *c)
{
    const struct configuration_rules *now = c->request.rules;
    struct configuration_rules rules = *now;
    for (size_t i = 0; i < c->unread_count; i++) {
        const struct unread *u = &c->unread[i];
        if (renderer_of(c, u->item->file) != NULL)
            return render_words(c, u->item->file);
        if (u->setting != NULL && rules.read_count < CONFIGURATION_ENTRIES_MAX)
            rules.reads[rules.read_count++] = (struct configuration_read){
                u->setting->setting->key, scalar_of(c, u->name), scalar_of(c, likely_unit(u))};
        else if (rules.ignored_count < CONFIGURATION_ENTRIES_MAX)
            rules.ignored[rules.ignored_count++] = u->name;
    }
    const bool reads = rules.read_count > now->read_count;
    const bool ignores = rules.ignored_count > now->ignored_count;
    struct builder b;
    FILE *out = builder_open(&b, &c->arena);
    fputs(reads ? "If " : "Correct this. Or, if ", out);
    if (reads)
        fprintf(out, "`read` below names the right settings%s", ignores ? ", and " : "");
    if (ignores)
        fputs("the entries of `ignore` do not affect this election", out);
    fputs(now->key != NULL ? ", replace the scenario's `configuration` with this line:\n"
                           : ", add this line to the scenario:\n",
          out);
    configuration_write(out, &rules);
    return builder_close(&b);
}
