/* Finds the item that counts for each setting of each member. */
#include <stdlib.h>
#include <string.h>

#include "analysis/operate/import/chosen.h"
#include "analysis/operate/import/election.h"
#include "analysis/operate/import/unread.h"
#include "scenarios/language/text/ascii.h"

static struct given *no_settings(struct cluster *c)
{
    struct given *given = arena_array(&c->arena, c->setting_count + 1, sizeof *given);
    for (uint32_t i = 0; i < c->setting_count; i++)
        given[i].setting = &c->profile.settings->entries[i];
    return given;
}

/* ZooKeeper turns `zookeeper.cnxTimeout` of its file into `zookeeper.zookeeper.cnxTimeout`. Returns
 * such a prefix of the item; or NULL. */
static const char *doubled_prefix(const struct cluster *c, const struct process *p,
                                  const struct item *item)
{
    const struct yaml *rules = profile_key(&c->profile, "adds_prefix");
    for (uint32_t i = 0; item->kind <= ITEM_QUOTED && i < rules->count; i++) {
        const char *prefix = rules->entries[i].key->text;
        if (!starts_with(item->path, prefix))
            continue;
        const struct item *mark = process_item(p, or_empty(rules->entries[i].value->text));
        if (mark != NULL && mark->file == item->file)
            return prefix;
    }
    return NULL;
}

/* The entry of `all` that the item sets in this process; or NULL. */
static struct given *target_of(const struct cluster *c, const struct process *p,
                               const struct item *item, struct given *all)
{
    const struct yaml_entry *setting = setting_for(&c->profile, item);
    if (setting == NULL || doubled_prefix(c, p, item) != NULL)
        return NULL;
    const struct yaml *rules = profile_key(&c->profile, "not_beside");
    for (uint32_t i = 0; i < rules->count; i++) {
        const struct item *other
            = item_is(&c->profile, rules->entries[i].key->text, item)
                  ? process_has(&c->profile, or_empty(rules->entries[i].value->text), p)
                  : NULL;
        if (other != NULL && (other->file == item->file || other->kind == ITEM_FACT))
            return NULL;
    }
    return &all[setting - c->profile.settings->entries];
}

/* ---- Settings of the whole cluster --------------------------------------------------------- */

static bool replaces(const struct item *item, const struct item *earlier, bool same_process)
{
    const bool is_more_concrete = is_placeholder(earlier->value) && !is_placeholder(item->value);
    const bool is_nearer_the_top
        = item->kind <= ITEM_QUOTED && strlen(item->path) < strlen(earlier->path);
    const bool is_repeated = same_process && strcmp(item->path, earlier->path) == 0;
    return is_more_concrete || is_nearer_the_top || is_repeated;
}

/* The value at the top is the running one; `bootstrap.dcs.ttl` was only the first. */
static void take_shared(struct cluster *c, struct given *g, const struct item *item,
                        bool same_process)
{
    if (g->item == NULL || replaces(item, g->item, same_process)) {
        g->item = item;
    } else if (strcmp(item->value, g->item->value) == 0) {
        item_use(item);
    } else if (!same_process && strcmp(item->path, g->item->path) == 0
               && *clean_name(item->value) != '\0') {
        if (c->request.rules != NULL && item->file->argument > g->item->file->argument) {
            const struct item *later = item; /* of two bases */
            item = g->item;
            g->item = later;
        }
        item_use(item);
        cluster_note(c, item,
                     "the members' configurations conflict: `%s` is %s here, but the scenario has "
                     "%s for all",
                     g->setting->key->text, value_shown(item->value).text,
                     value_shown(g->item->value).text);
        unread_add(
            c,
            (struct unread){
                item, chosen_name_of(&c->arena, item),
                .text = arena_format(
                    &c->arena,
                    "the runs take `%s` from %s:%u for all members, but it has another value here",
                    g->setting->key->text, g->item->file->name, g->item->line)});
    }
}

static bool contains(const struct process *p, const struct item *item)
{
    for (uint32_t i = 0; i < p->count; i++)
        if (p->items[i] == item)
            return true;
    return false;
}

static void find_shared(struct cluster *c, struct given *shared)
{
    const bool watched = profile_key(&c->profile, "counts")->count > 0;
    FOR_EACH_PARTICIPANT (participant, c->election)
        for (uint32_t i = 0;
             participant->role != PARTICIPANT_MERGED && i < participant->process.count; i++) {
            const struct item *item = participant->process.items[i];
            struct given *g = target_of(c, &participant->process, item, shared);
            if (g != NULL && (watched || profile_lists(&c->profile, "shared", item)))
                take_shared(c, g, item, contains(&participant->process, g->item));
        }
    const char *borrowed = profile_text(&c->profile, "from_store");
    const struct participant *store
        = c->store != NULL ? participant_with(c->store, PARTICIPANT_VOTER) : NULL;
    for (uint32_t i = 0; store != NULL && i < store->process.count; i++) {
        const struct yaml_entry *setting = setting_for(c->store->profile, store->process.items[i]);
        for (uint32_t k = 0; setting != NULL && k < c->setting_count; k++)
            if (strcmp(setting->key->text, borrowed) == 0
                && strcmp(shared[k].setting->key->text, borrowed) == 0)
                shared[k].item = store->process.items[i];
    }
}

static bool take_options(struct cluster *c, struct given *shared)
{
    const char *origin = c->request.set_origin != NULL ? c->request.set_origin : "--set";
    const char *system = c->profile.system.name;
    struct import_file *option = arena_take(&c->arena, sizeof *option);
    struct item *items = arena_array(&c->arena, c->request.set_count, sizeof *items);
    *option = (struct import_file){.name = origin, .shown = origin};
    for (unsigned i = 0; i < c->request.set_count; i++) {
        const char *set = c->request.set[i], *equals = strchr(set, '=');
        items[i].file = option;
        if (equals == NULL || equals == set)
            return cluster_refuse(c, &items[i],
                                  "write NAME=VALUE, for example sessionTimeoutMs=60000",
                                  "a setting needs a name and a value");
        if (starts_with(set, system) && set[strlen(system)] == '.')
            set += strlen(system) + 1;
        const char *name = text_copy(&c->arena, set, (size_t) (equals - set));
        items[i] = (struct item){
            .path = name, .name = name, .value = equals + 1, .file = option, .kind = ITEM_FLAG};
        const struct yaml_entry *setting = setting_for(&c->profile, &items[i]);
        if (setting != NULL)
            shared[setting - c->profile.settings->entries].item = &items[i];
        else if (yaml_find(profile_key(&c->profile, "counts"), name, NULL) != NULL
                 && path_matches("#", equals + 1))
            c->watchers
                = (struct counted){(uint32_t) strtoul(equals + 1, NULL, 10), &items[i], NULL};
        else
            return cluster_refuse(
                c, &items[i],
                arena_format(&c->arena, "`conclave describe %s` shows all settings", system),
                "%s has no setting `%.60s`", system, name);
    }
    return true;
}

/* A quorum needs as many watchers. If the input shows fewer, it does not show all. */
static void complete_watchers(struct cluster *c)
{
    const struct yaml *counts = profile_key(&c->profile, "counts");
    const struct given *quorum = NULL;
    for (uint32_t i = 0; i < c->setting_count; i++)
        if (strcmp(c->given[i].setting->key->text, profile_text(&c->profile, "at_least")) == 0)
            quorum = &c->given[i];
    const unsigned long least = quorum != NULL ? strtoul(given_value(c, quorum), NULL, 10) : 1;
    const bool has_enough = c->watchers.count >= least && c->watchers.count > 0;
    const bool is_number_stated
        = c->watchers.item != NULL
          && (c->watchers.item->file->text == NULL || c->watchers.item->is_chosen
              || profile_lists(&c->profile, "voter_count", c->watchers.item));
    if (counts->count == 0 || least > MEMBERS_MAX || has_enough || is_number_stated)
        return;
    const char *name = counts->entries[0].key->text;
    if (c->watchers.count > 1 && quorum != NULL && quorum->item != NULL)
        unread_add(
            c, (struct unread){quorum->item, "missing_members",
                               .text = arena_format(&c->arena,
                                                    "this needs %lu %s, but the files have only %u",
                                                    least, name, c->watchers.count)});
    c->watchers = (struct counted){least < 3 ? 3 : (uint32_t) least | 1, NULL, "an assumption"};
    c->watchers_guessed = true;
    cluster_note(c, NULL,
                 "the input does not show all %s, so the scenario assumes %u; correct this with "
                 "`--set %s=N`",
                 name, c->watchers.count, name);
}

/* ---- Settings of one member ---------------------------------------------------------------- */

static const char *origin_of_default(const struct process *p)
{
    const bool has_image = process_item(p, "@image") != NULL;
    if (!has_image && has_file(p))
        return "default of the chart or operator";
    if (!has_image && process_item(p, "@program") != NULL)
        return "default of the program";
    return "default of the image";
}

/* Without the line, some settings have another value than in the usual configuration, and some
 * systems do not start. Images, charts and operators have defaults of their own. */
static bool fill_missing(struct cluster *c, const struct process *p, struct given *all)
{
    const struct yaml *values = NULL;
    const struct item *in_file = NULL;
    for (uint32_t i = 0; i < c->setting_count; i++)
        if (all[i].item != NULL && all[i].item->kind <= ITEM_QUOTED
            && strcmp(all[i].item->path, all[i].setting->key->text) == 0)
            in_file = all[i].item;
    if (in_file != NULL)
        values = profile_key(&c->profile, "missing");
    else if (profile_finds(&c->profile, "defaults", p, &values) == NULL && p->count > 0
             && !has_file(p))
        values = profile_key(&c->profile, "image");
    for (uint32_t i = 0; i < c->setting_count; i++) {
        const char *name = all[i].setting->key->text;
        const struct yaml *value = yaml_find(values, name, NULL);
        if (value == NULL || all[i].value != NULL)
            continue;
        if (strcmp(or_empty(value->text), "refused") == 0)
            return cluster_refuse(c,
                                  &(struct item){.file = in_file != NULL ? in_file->file : p->file},
                                  "give the whole file, or add the line",
                                  "%s does not start without `%s`", c->profile.system.name, name);
        all[i].value = value->text;
        all[i].why = in_file != NULL ? "without this line" : origin_of_default(p);
    }
    return true;
}

static bool mention_misspelt(struct cluster *c, const struct process *p, const struct item *item)
{
    const char *prefix = doubled_prefix(c, p, item);
    if (prefix != NULL && setting_for(&c->profile, item) != NULL) {
        item_use(item);
        cluster_note(c, item, "%s ignores `%.60s`, because it adds `%s` itself; write `%.60s`",
                     c->profile.system.name, item->path, prefix, item->path + strlen(prefix));
    }
    const struct yaml_entry *near
        = setting_for(&c->profile, item) == NULL ? misspelt_setting(&c->profile, item) : NULL;
    if (near == NULL || item->is_chosen || unread_is_ignored(c, chosen_name_of(&c->arena, item)))
        return true;
    const char *system = c->profile.system.name, *name = near->key->text;
    item_use(item);
    if (item->kind == ITEM_FLAG
        || (item->kind != ITEM_VARIABLE
            && strcmp(profile_text(&c->profile, "unknown"), "refused") == 0))
        return cluster_refuse(c, item, arena_format(&c->arena, "did you mean `%s`?", name),
                              "%s does not start: it does not know `%.60s`", system, item->name);
    cluster_note(c, item,
                 "%s ignores `%.60s`, because it does not know this name. Did you mean `%s`? Its "
                 "default applies",
                 system, item->name, name);
    return true;
}

/* Some settings count only beside others: keepalived forgets `nopreempt` with `state MASTER`. */
static void drop_without_effect(struct cluster *c, const struct process *p, struct given *g)
{
    const struct yaml *beside
        = yaml_find(profile_key(&c->profile, "no_effect"), g->setting->key->text, NULL);
    const struct item *item = beside != NULL && beside->kind == YAML_MAP
                                  ? process_has(&c->profile, beside->entries[0].key->text, p)
                                  : NULL;
    if (item == NULL || strcmp(beside->entries[0].value->text, item->value) != 0)
        return;
    cluster_note(c, g->item, "%s ignores `%s`, because of `%s %s` in line %u",
                 c->profile.system.name, g->setting->key->text, item->name, item->value,
                 item->line);
    *g = (struct given){.setting = g->setting};
}

/* The item that meets the condition, unless another value of its setting counts. */
static const struct item *cause_of(const struct cluster *c, const struct yaml *condition,
                                   const struct process *p, struct given *all)
{
    const struct item *item = process_meets(&c->profile, condition, p);
    for (const struct participant *participant = c->election->participants;
         item == NULL && participant != NULL; participant = participant->next)
        if (profile_key(&c->profile, "counts")->count > 0
            || profile_key(&c->profile, "shared")->count > 0)
            item = process_meets(&c->profile, condition, &participant->process);
    const struct given *own = item != NULL ? target_of(c, p, item, all) : NULL;
    return own == NULL || (own->item != NULL && strcmp(own->item->value, item->value) == 0) ? item
                                                                                            : NULL;
}

/* Some lines change other settings: an IPv6 address makes keepalived use version 3. */
static void apply_implied(struct cluster *c, const struct process *p, struct given *all)
{
    const struct yaml *rules = profile_key(&c->profile, "implies");
    for (uint32_t i = 0; i < rules->count; i++) {
        const struct yaml *rule = rules->entries[i].value, *why = yaml_find(rule, "because", NULL);
        const struct item *cause = cause_of(c, yaml_find(rule, "if", NULL), p, all);
        for (struct given *g = all; cause != NULL && why != NULL && g < all + c->setting_count;
             g++) {
            const char *name = g->setting->key->text;
            const struct yaml *value = yaml_find(yaml_find(rule, "set", NULL), name, NULL);
            const bool by_option = g->item != NULL && g->item->file->text == NULL;
            if (value == NULL || by_option || strcmp(or_empty(value->text), given_value(c, g)) == 0)
                continue;
            if (g->item != NULL)
                cluster_note(c, g->item, "`%s` counts as %s, because %s", name,
                             or_empty(value->text), or_empty(why->text));
            *g = (struct given){g->setting, or_empty(value->text), cause, or_empty(why->text)};
        }
    }
}

/* The real system starts with a number that its members can never reach, but the model does not. */
static void limit_to_nodes(struct cluster *c, struct given *g)
{
    const char *name = g->setting->key->text;
    const struct yaml *effect = yaml_find(profile_key(&c->profile, "below_nodes"), name, NULL);
    if (effect == NULL || !path_matches("#", g->value)
        || strtoul(g->value, NULL, 10) < c->nodes.count)
        return;
    cluster_leave_out(c, g->item, name, or_empty(effect->text));
    g->value = arena_format(&c->arena, "%u", c->nodes.count - 1);
    g->why = "the most that the model allows";
}

/* A flag counts more than a variable, and that more than a file. Among equals, the last counts. */
static bool find_own(struct cluster *c, const struct process *p, struct given *all)
{
    const bool only_file = profile_finds(&c->profile, "only_file", p, NULL) != NULL;
    for (uint32_t i = 0; i < p->count; i++) {
        const struct item *item = p->items[i];
        struct given *g = only_file && item->kind > ITEM_QUOTED ? NULL : target_of(c, p, item, all);
        if (g == NULL)
            continue;
        const bool is_flag_and_variable = g->item != NULL && g->item->kind != item->kind
                                          && g->item->kind >= ITEM_VARIABLE
                                          && item->kind >= ITEM_VARIABLE;
        const bool twice = is_flag_and_variable && strcmp(g->item->value, item->value) != 0
                           && !is_placeholder(item->value);
        if (twice && strcmp(profile_text(&c->profile, "twice"), "refused") == 0)
            return cluster_refuse(c, item, "remove one of them",
                                  "%s does not start: line %u sets `%s`, too",
                                  c->profile.system.name, g->item->line, g->setting->key->text);
        if (g->item == NULL
            || ((g->item->kind <= ITEM_QUOTED || g->item->kind <= item->kind)
                && !is_placeholder(item->value)))
            g->item = item;
    }
    return true;
}

/* The last fallback of a setting counts. */
static void take_fallbacks(const struct cluster *c, struct given *all)
{
    static const struct import_file scenario = {.name = "scenario", .shown = "scenario"};
    static const struct item origin = {"", "", "", .file = &scenario};
    const char *system = c->profile.system.name;
    for (unsigned i = c->request.fallback_count; i > 0; i--) {
        const struct override *o = &c->request.fallbacks[i - 1];
        if (!starts_with(o->key, system) || o->key[strlen(system)] != '.')
            continue;
        const struct yaml_entry *setting = setting_named(&c->profile, o->key + strlen(system) + 1);
        struct given *g = setting != NULL ? &all[setting - c->profile.settings->entries] : NULL;
        if (g == NULL || g->value != NULL)
            continue;
        if (g->item == NULL || item_is_unfilled(g->item))
            *g = (struct given){setting, o->value, &origin, NULL};
    }
}

/* For each setting, the item that counts in this process. Only `read` and the fallbacks set a
 * value, which has the form of a scenario already. NULL after a failure. */
static struct given *choose_items(struct cluster *c, const struct process *p,
                                  const struct given *shared)
{
    struct given *all = no_settings(c);
    if (!find_own(c, p, all))
        return NULL;
    for (uint32_t i = 0; i < c->setting_count; i++)
        all[i] = shared[i].item != NULL ? shared[i] : all[i];
    take_fallbacks(c, all);
    return all;
}

static bool add_unfilled(struct cluster *c, const struct process *p, const struct given *shared,
                         struct given *unfilled)
{
    const struct given *all = choose_items(c, p, shared);
    for (uint32_t i = 0; all != NULL && i < c->setting_count; i++)
        if (unfilled[i].item == NULL && all[i].item != NULL && all[i].value == NULL
            && item_is_unfilled(all[i].item))
            unfilled[i].item = all[i].item;
    return all != NULL;
}

/* Looks at all members before any value is read, so that one attempt shows all that is missing. */
static bool check_filled(struct cluster *c, const struct process *first, const struct given *shared)
{
    struct given *unfilled = no_settings(c);
    bool good = add_unfilled(c, first, shared, unfilled);
    for (uint32_t i = 1; good && i < c->config_count; i++)
        if (c->configs[i].process != c->configs[i - 1].process)
            good = add_unfilled(c, c->configs[i].process, shared, unfilled);
    return good && given_refuse_unfilled(c, unfilled);
}

static struct given *read_process(struct cluster *c, const struct process *p,
                                  const struct given *shared)
{
    struct given *all = choose_items(c, p, shared);
    if (all == NULL)
        return NULL;
    for (uint32_t i = 0; i < c->setting_count; i++) {
        item_use(all[i].item);
        if (all[i].item != NULL && all[i].value == NULL && !given_read(c, &all[i]))
            return NULL;
    }
    apply_implied(c, p, all);
    for (uint32_t i = 0; i < c->setting_count; i++)
        if (all[i].item != NULL) {
            given_round(c, all, &all[i]);
            limit_to_nodes(c, &all[i]);
            drop_without_effect(c, p, &all[i]);
        }
    return fill_missing(c, p, all) ? all : NULL;
}

/* Members with different values are a finding. The scenario keeps the value of each. */
static void compare_members(struct cluster *c, uint32_t k)
{
    const struct given *first = &c->given[k];
    for (uint32_t i = 1; i < c->config_count; i++) {
        const struct given *other = &c->configs[i].given[k];
        if (strcmp(given_value(c, first), given_value(c, other)) == 0)
            continue;
        cluster_note(c, other->item != NULL ? other->item : first->item,
                     "the members' configurations conflict: `%s` is %s for n%u, and %s for n%u",
                     first->setting->key->text, value_shown(given_value(c, first)).text,
                     c->configs[0].node + 1, value_shown(given_value(c, other)).text,
                     c->configs[i].node + 1);
        return;
    }
}

bool cluster_read_settings(struct cluster *c)
{
    static const struct process nothing = {.name = ""};
    c->setting_count = c->profile.settings->count;
    struct given *shared = no_settings(c);
    FOR_EACH_PARTICIPANT (participant, c->election)
        for (uint32_t i = 0;
             participant->role <= PARTICIPANT_UNSTATED && i < participant->process.count; i++)
            if (!mention_misspelt(c, &participant->process, participant->process.items[i]))
                return false;
    find_shared(c, shared);
    if (profile_key(&c->profile, "counts")->count > 0)
        c->config_count = 0; /* the settings are those of the watchers */
    const struct participant *voter = participant_with(c->election, PARTICIPANT_VOTER);
    const struct process *first = c->config_count > 0 ? c->configs[0].process
                                  : voter != NULL     ? &voter->process
                                                      : &nothing;
    if (!take_options(c, shared) || !chosen_apply(c, shared) || !check_filled(c, first, shared))
        return false;
    c->given = read_process(c, first, shared);
    if (c->given == NULL)
        return false;
    for (uint32_t i = 0; i < c->config_count; i++) {
        const bool replica = i > 0 && c->configs[i].process == c->configs[i - 1].process;
        c->configs[i].given
            = replica ? c->configs[i - 1].given : read_process(c, c->configs[i].process, shared);
        if (c->configs[i].given == NULL)
            return false;
    }
    for (uint32_t k = 0; k < c->setting_count; k++)
        if (shared[k].item == NULL
            && profile_has(&c->profile, "own", c->given[k].setting->key->text))
            c->given[k] = shared[k];
        else
            compare_members(c, k);
    complete_watchers(c);
    return true;
}
