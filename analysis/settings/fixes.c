#include "analysis/settings/fixes.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "algorithms/lock/lock.h"
#include "algorithms/shared/facts.h"
#include "algorithms/techniques.h"
#include "analysis/base/builder.h"
#include "analysis/record/phrase_node.h"
#include "analysis/settings/layouts.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/systems/size.h"
#include "scenarios/language/systems/translation.h"
#include "sim/assert.h"

/* The techniques that fix something. `value` turns on an option that is no switch. */
static const struct {
    const char *technique, *value;
    const char *cost;
} technique_fixes[] = {
    {"quorum", "majority", "a minority can no longer elect a leader"},
    {"randomized_timeouts", NULL, NULL},
    {"pre_vote", NULL, "each election takes one more round trip"},
    {"handoff", NULL, NULL},
};

struct listing {
    const struct scenario *scenario;
    const struct translation *system; /* or NULL */
    struct arena *arena;
    struct fix_list *list;
    struct failure *failure;
    bool has_read_scenario; /* the entry that is being read depends on it */
};

bool fix_changes_add(struct fix_changes *changes, struct override change)
{
    unsigned i = 0;
    while (i < changes->count && strcmp(changes->list[i].key, change.key) != 0)
        i++;
    if (i == FIX_CHANGES_MAX)
        return false;
    changes->list[i] = change;
    changes->count += i == changes->count;
    return true;
}

void fix_changes_set(struct fix_changes *changes, const char *key, const char *value)
{
    (void) fix_changes_add(changes, (struct override){key, value});
}

void fix_changes_calm(struct fix_changes *changes, const struct scenario *scenario)
{
    if (scenario->settle > 0)
        fix_changes_set(changes, "settle", "0s");
    if (scenario->chaos.faults > 0)
        fix_changes_set(changes, "chaos.faults", "0");
    if (scenario->hiccup_count > 0)
        fix_changes_set(changes, "hiccups", "[]");
}

const char *fix_changes_value(const struct fix_changes *changes, const char *key)
{
    for (unsigned i = 0; i < changes->count; i++)
        if (strcmp(changes->list[i].key, key) == 0)
            return changes->list[i].value;
    return NULL;
}

bool fix_changes_share_keys(const struct fix_changes *a, const struct fix_changes *b)
{
    for (unsigned i = 0; i < a->count; i++)
        if (fix_changes_value(b, a->list[i].key) != NULL)
            return true;
    return false;
}

bool fix_changes_include(const struct fix_changes *all, const struct fix_changes *part)
{
    for (unsigned i = 0; i < part->count; i++) {
        const char *value = fix_changes_value(all, part->list[i].key);
        if (value == NULL || strcmp(value, part->list[i].value) != 0)
            return false;
    }
    return true;
}

bool fix_changes_are_equal(const struct fix_changes *a, const struct fix_changes *b)
{
    return a->count == b->count && fix_changes_include(a, b);
}

void override_write_json(struct json *j, struct override change)
{
    json_begin(j, NULL, '{');
    json_text(j, "key", change.key);
    json_text(j, "value", change.value);
    json_end(j, '}');
}

void fix_changes_write_json(struct json *j, const struct fix_changes *changes)
{
    json_begin(j, "settings", '[');
    for (unsigned i = 0; i < changes->count; i++)
        override_write_json(j, changes->list[i]);
    json_end(j, ']');
}

struct fix *fix_list_add(struct fix_list *list, const struct fix *fix)
{
    if (fix->changes.count == 0 && fix->recipe == RECIPE_NONE)
        return NULL;
    struct fix *kept = arena_take(list->arena, sizeof *kept);
    *kept = *fix;
    kept->next = NULL;
    *(list->first == NULL ? &list->first : &list->last->next) = kept;
    list->last = kept;
    return kept;
}

struct phrase exact_time(sim_ns time)
{
    struct phrase phrase = {""};
    write_duration(phrase.text, time);
    return phrase;
}

struct scenario *change_apply(const struct scenario *scenario, const struct fix_changes *changes)
{
    struct diagnostics wrong = {0};
    struct scenario *s = scenario_changed(scenario, changes->list, changes->count, &wrong);
    diagnostics_clear(&wrong);
    return s;
}

struct scenario *change_require(const struct scenario *scenario, const struct fix_changes *changes,
                                struct failure *failure)
{
    struct diagnostics wrong = {0};
    struct scenario *s = scenario_changed(scenario, changes->list, changes->count, &wrong);
    if (s == NULL)
        failure_set(failure, "cannot change the scenario: %s", wrong.items[0].message);
    diagnostics_clear(&wrong);
    return s;
}

static bool fix_allows_split_brain(const struct fix *fix)
{
    const struct override *change = &fix->changes.list[0];
    return strstr(change->key, ".on_disconnect") != NULL && strcmp(change->value, "act") == 0;
}

/* Whether the scenario has this value of an option, or this guard, already. */
static bool is_present(const struct listing *l, const struct override *change)
{
    const struct scenario *s = l->scenario;
    const char *name = setting_of_owner(s, change->key);
    char now[TUNE_VALUE_MAX] = "";
    if (strcmp(change->key, "workload.guard") == 0)
        return strcmp(operation_guard_names[s->workload.guard], change->value) == 0;
    const struct field *option
        = name != NULL ? catalog_option(s->algorithm, name, strlen(name)) : NULL;
    if (option != NULL)
        field_write(now, sizeof now, option, s->config, s);
    return option != NULL && strcmp(now, change->value) == 0;
}

/* A suspect can have the same change. It then gets the documented source and instructions. */
static void append(struct listing *l, const struct fix *r)
{
    if (r->changes.count == 1 && is_present(l, &r->changes.list[0]))
        return;
    for (struct fix *same = l->list->first; same != NULL && r->changes.count == 1;
         same = same->next) {
        const char *value = fix_changes_value(&same->changes, r->changes.list[0].key);
        const bool is_bare_suspect
            = same->changes.count == 1 && same->how == NULL && same->source == NULL;
        if (is_bare_suspect && value != NULL && strcmp(value, r->changes.list[0].value) == 0) {
            same->how = r->how;
            same->paste = r->paste;
            same->source = r->source;
            if (r->cost != NULL && same->kind != FIX_WEAKENS)
                same->cost = r->cost;
        }
    }
    (void) fix_list_add(l->list, r);
}

void fix_list_add_corrections(struct fix_list *list, const struct scenario *scenario)
{
    const struct listing l = {.scenario = scenario};
    const struct algorithm_bug *bug = facts_of(scenario->algorithm)->bugs;
    for (; bug != NULL && bug->option != NULL; bug++) {
        const char *key = arena_format(list->arena, "%s.%s", settings_owner(scenario), bug->option);
        struct fix r = {.how = bug->how, .kind = FIX_RESTORES, .corrects_bug = true};
        fix_changes_set(&r.changes, key, bug->right);
        fix_changes_set(&r.replaced, key, bug->wrong);
        if (is_present(&l, &r.replaced.list[0]))
            (void) fix_list_add(list, &r);
    }
}

/* ---- The file of a system -------------------------------------------------------------------- */

const struct yaml *system_file_of(const struct scenario *scenario)
{
    const struct translation *system = scenario_translation(scenario);
    return system != NULL ? system->system->file : NULL;
}

const char *stated_version(const struct scenario *scenario)
{
    const char *rest = scenario->system + strcspn(scenario->system, " ");
    return rest + strspn(rest, " v");
}

const char *yaml_text_or(const struct yaml *map, const char *key, const char *otherwise)
{
    const struct yaml *value = yaml_find(map, key, NULL);
    return value != NULL ? value->text : otherwise;
}

static bool find_name(void *context, const char *name, size_t length, struct formula_value *value)
{
    struct listing *l = context;
    const struct {
        const char *name;
        uint32_t count;
    } counts[] = {{"members", scenario_first_members(l->scenario)},
                  {"services", l->scenario->services},
                  {"regions", l->scenario->region_count}};
    struct translation own = *l->system; /* find_setting() notes what it reads */
    l->has_read_scenario = true;
    for (size_t i = 0; i < sizeof counts / sizeof *counts; i++)
        if (strlen(counts[i].name) == length && memcmp(counts[i].name, name, length) == 0) {
            *value = (struct formula_value){FORMULA_NUMBER, counts[i].count, NULL};
            return true;
        }
    return find_setting(&own, name, length, value);
}

static bool fail_file(const struct listing *l, const struct yaml *at, const char *why)
{
    return failure_set_user(l->failure, "%s:%u:%u: in this fix, `%.80s` %s", at->source->name,
                            at->line, at->column, at->text, why);
}

/* `for` only tells readers what a fix is meant for. The runs decide what it does. */
static bool check_problems(const struct listing *l, const struct yaml *list)
{
    for (uint32_t i = 0; i < list->count; i++) {
        const struct yaml *word = list->entries[i].value;
        unsigned kind = 0;
        while (kind < PROBLEM_COUNT && strcmp(problem_kind_keys[kind], word->text) != 0)
            kind++;
        if (kind == PROBLEM_COUNT)
            return fail_file(l, word,
                             "is no problem that Conclave knows; use broken_promise, stays_down, "
                             "two_writers, lost_writes, outage or leader_changes");
    }
    return true;
}

/* A key is a setting of the system, or else a key of the scenario. */
static bool read_change(struct listing *l, const struct yaml_entry *entry, struct fix_changes *to)
{
    const char *name = entry->key->text, *why = NULL, *value;
    struct tune_setting now;
    if (entry->value->kind == YAML_SCALAR) {
        value = formula_fill(l->arena, entry->value->text, &(struct formula_names){find_name, l},
                             &why);
    } else {
        struct builder b;
        yaml_write(builder_open(&b, l->arena), entry->value);
        value = builder_close(&b);
    }
    if (value == NULL)
        return fail_file(l, entry->value, why);
    if (tune_setting_read(&now, l->scenario, name)) {
        char size[UNIT_TEXT_MAX];
        if (now.is_size)
            value = arena_format(
                l->arena, "%s", size_with_unit(setting_called(l->system, name)->spec, value, size));
        if (strcmp(now.written, value) == 0)
            return true;
        name = arena_format(l->arena, "%s", now.key);
    }
    const struct override change = {name, value};
    return is_present(l, &change) || fix_changes_add(to, change)
           || fail_file(l, entry->key, "is one setting too many");
}

/* A brace before a space belongs to the system's syntax, and any other one begins a formula. */
static bool read_paste(struct listing *l, const struct yaml *paste, struct fix *r)
{
    r->paste = "";
    for (const char *at = paste->text, *why = NULL; *at != '\0';) {
        const bool is_formula = at[0] == '{' && at[1] != ' ' && at[1] != '\n';
        const size_t length
            = is_formula ? strcspn(at, "}") + (strchr(at, '}') != NULL) : 1 + strcspn(at + 1, "{");
        const char *part = arena_format(l->arena, "%.*s", (int) length, at);
        if (is_formula)
            part = formula_fill(l->arena, part, &(struct formula_names){find_name, l}, &why);
        if (part == NULL)
            return fail_file(l, paste, why);
        r->paste = arena_format(l->arena, "%s%s", r->paste, part);
        at += length;
    }
    return r->how != NULL || fail_file(l, paste, "needs `how`, which says where to paste it");
}

/* A fix that changes the priorities suspects the members that cannot lead. The system writes 0
 * for them, which the scenario stores as a negative priority. */
static void suspect_priorities(const struct listing *l, struct fix *r)
{
    const struct scenario *s = l->scenario;
    const char *members = NULL;
    for (node_id id = 0; id < scenario_first_members(s); id++)
        if (s->priorities[id] < 0 && !node_is_arbiter(s, id))
            members = members == NULL
                          ? arena_format(l->arena, "0 on %s", phrase_node(s, id).text)
                          : arena_format(l->arena, "%s and %s", members, phrase_node(s, id).text);
    if (members != NULL)
        fix_changes_set(&r->replaced, "priority", members);
}

/* *r gets no changes if the entry does not apply. */
static bool read_fix(struct listing *l, const struct yaml *entry, struct fix *r)
{
    const struct system *system = l->system->system;
    const struct yaml *set = yaml_find(entry, "set", NULL),
                      *problems = yaml_find(entry, "for", NULL);
    const struct yaml *condition = yaml_find(entry, "if", NULL);
    const char *version = yaml_text_of(entry, "version"), *why = NULL;
    *r = (struct fix){.name = yaml_text_of(entry, "say"),
                      .cost = yaml_text_of(entry, "cost"),
                      .how = yaml_text_of(entry, "how"),
                      .source = yaml_text_of(entry, "source"),
                      .pastes = yaml_find(entry, "pastes", NULL),
                      .kind = FIX_ADDS};
    if (problems != NULL && !check_problems(l, problems))
        return false;
    if (condition != NULL
        && !formula_is_true(condition->text, &(struct formula_names){find_name, l}, &why))
        return why == NULL || fail_file(l, condition, why);
    if (version != NULL && !system_is_older_than(system, version))
        return true;
    if (yaml_find(set, "workload.guard", NULL) != NULL && lock_tokens_restart(l->scenario)) {
        l->has_read_scenario = true;
        return true;
    }
    if (version != NULL)
        fix_changes_set(&r->changes, "system",
                        arena_format(l->arena, "%s %s", system->name, version));
    const struct yaml *layout = yaml_find(entry, "layout", NULL);
    if (layout != NULL && strcmp(layout->text, "third_site") != 0)
        return fail_file(l, layout, "is no layout; use third_site");
    if (layout != NULL)
        layouts_move_to_third_site(l->scenario, l->arena, &r->changes);
    for (uint32_t i = 0; set != NULL && i < set->count; i++)
        if (!read_change(l, &set->entries[i], &r->changes))
            return false;
    const struct yaml *paste = yaml_find(entry, "paste", NULL);
    if (paste != NULL && !read_paste(l, paste, r))
        return false;
    if (fix_changes_value(&r->changes, "cluster.priorities") != NULL)
        suspect_priorities(l, r);
    const char *members = fix_changes_value(&r->changes, "cluster.nodes");
    if (members != NULL)
        layouts_grow(l->scenario, (uint32_t) strtoul(members, NULL, 10), l->arena, r);
    return true;
}

/* A layout is a step from the present cluster, so it is computed only once. */
static bool add_entry(struct listing *l, const struct yaml *entry)
{
    const bool is_layout
        = yaml_find(entry, "layout", NULL) != NULL
          || yaml_find(yaml_find(entry, "set", NULL), "cluster.nodes", NULL) != NULL;
    struct fix r;
    l->has_read_scenario = false;
    if (!read_fix(l, entry, &r))
        return false;
    if (l->has_read_scenario && !is_layout) {
        r.recipe = RECIPE_ENTRY;
        r.entry = entry;
    }
    append(l, &r);
    return true;
}

/* ---- Plain algorithms ------------------------------------------------------------------------ */

static void add_techniques(struct listing *l)
{
    const struct algorithm *a = l->scenario->algorithm;
    for (size_t i = 0; i < sizeof technique_fixes / sizeof *technique_fixes; i++) {
        const struct technique *t = technique_find(technique_fixes[i].technique);
        const struct technique_answer has = technique_of(t, a);
        if (has.state != TECHNIQUE_BY_OPTION)
            continue;
        const char *value = has.word != NULL ? has.word : technique_fixes[i].value;
        if (catalog_option(a, has.key, strlen(has.key))->type == FIELD_BOOL)
            value = "true";
        const struct override change = {arena_format(l->arena, "%s.%s", a->name, has.key), value};
        if (value != NULL)
            append(l, &(struct fix){{{change}, 1},
                                    .cost = technique_fixes[i].cost,
                                    .source = t->source,
                                    .kind = FIX_ADDS});
    }
}

/* The file of a system can have its own entry, which comes first, and names the token. */
static void add_fencing(struct listing *l)
{
    const struct fix r = {
        {{{"workload.guard", "fencing"}}, 1},
        .cost = "the guarded resource must check the term of each operation",
        .source = technique_find("fencing")->source,
        .how = "send a number that grows with each election, such as the term, as a fencing token "
               "with each write, and make the resource reject any token below the highest that it "
               "has seen",
        .kind = FIX_ADDS,
    };
    if (!lock_tokens_restart(l->scenario))
        append(l, &r);
}

/* The entries OPTION=VALUE of the algorithm's `tunable`. */
static void add_declared(struct listing *l)
{
    const struct algorithm *a = l->scenario->algorithm;
    for (const char *at = a->tunable; at != NULL && *at != '\0'; at += strspn(at, " ")) {
        const int length = (int) strcspn(at, " "), name = (int) strcspn(at, "= ");
        if (name < length) {
            const struct override change
                = {arena_format(l->arena, "%s.%.*s", a->name, name, at),
                   arena_format(l->arena, "%.*s", length - name - 1, at + name + 1)};
            struct fix r = {{{change}, 1}, .kind = FIX_ADDS};
            r.cost = fix_allows_split_brain(&r) ? "a partition can cause split brain" : NULL;
            append(l, &r);
        }
        at += length;
    }
    const struct algorithm_fix *known = facts_of(a)->fixes;
    for (; known != NULL && known->option != NULL; known++) {
        const struct override change
            = {arena_format(l->arena, "%s.%s", a->name, known->option), known->value};
        append(l, &(struct fix){{{change}, 1}, .cost = known->cost, .kind = FIX_ADDS});
    }
}

/* A lock can end with its connection at any time, and only the next renewal shows that. */
static struct fix lock_delay_for(const struct scenario *s, struct arena *arena)
{
    const struct lock_config *config = s->config;
    const sim_ns interval = lock_renew_interval(config), delay = sim_add(interval, interval / 5);
    struct fix r = {.kind = FIX_ADDS, .recipe = RECIPE_LOCK_DELAY};
    if (config->lock_delay < delay)
        fix_changes_set(&r.changes, "lock.lock_delay",
                        arena_format(arena, "%s", exact_time(delay).text));
    return r;
}

static void add_lock_delay(struct listing *l)
{
    const struct lock_config *config = l->scenario->config;
    if (l->scenario->algorithm != &lock_algorithm || config->stored_as != STORED_AS_CONNECTION)
        return;
    const struct fix r = lock_delay_for(l->scenario, l->arena);
    append(l, &r);
}

/* ---- All together ---------------------------------------------------------------------------- */

static void add_switches(struct listing *l, const struct tune_space *space)
{
    for (const struct tune_setting *t = space->settings; t < space->settings + space->setting_count;
         t++)
        if (t->kind == TUNE_SWITCH)
            append(l, &(struct fix){{{{t->key, t->other}}, 1}, .kind = FIX_ADDS});
}

bool fix_list_read(struct fix_list *list, const struct scenario *scenario,
                   const struct tune_space *space, struct failure *failure)
{
    struct listing l
        = {scenario, scenario_translation(scenario), list->arena, list, .failure = failure};
    const struct yaml *entries = yaml_find(system_file_of(scenario), "remedies", NULL);
    for (uint32_t i = 0; entries != NULL && i < entries->count; i++)
        if (!add_entry(&l, entries->entries[i].value))
            return false;
    /* A real system lacks most options of its algorithm, but any program can fence a resource. */
    if (l.system == NULL) {
        add_techniques(&l);
        add_fencing(&l);
        add_declared(&l);
        add_lock_delay(&l);
    } else if (workload_writes_outside(&scenario->workload)) {
        add_fencing(&l);
    }
    add_switches(&l, space);
    return true;
}

/* The main timeout, if it and the option are ranges; or NULL. */
static const struct field *range_behind(const struct algorithm *a, const char *name)
{
    const struct timing_fact *timing = facts_of(a)->timing;
    const struct field *own = catalog_option(a, name, strlen(name));
    if (own == NULL || own->type != FIELD_RANGE || timing == NULL)
        return NULL;
    const struct field *timeout = catalog_option(a, timing->name, strlen(timing->name));
    return timeout != NULL && timeout != own && timeout->type == FIELD_RANGE ? timeout : NULL;
}

/* The rule that derives the option's time; or NULL. */
static const struct timing_advice *rule_behind(const struct algorithm *a, const char *name)
{
    for (const struct timing_advice *t = a->timing; t != NULL && t->rule != TIMING_END; t++)
        if (t->rule != TIMING_LEASE && t->time.derived != NULL && strcmp(t->time.option, name) == 0)
            return t;
    return NULL;
}

bool option_can_be_automatic(const struct algorithm *a, const char *name)
{
    return range_behind(a, name) != NULL || rule_behind(a, name) != NULL;
}

/* Aim: a fix names a value, because a reader takes a timeout of 0 for none. */
static struct fix automatic_for(struct fix r, const struct scenario *candidate, struct arena *arena)
{
    const struct algorithm *a = candidate->algorithm;
    const char *key = r.changes.list[0].key, *name = name_in_key(key);
    const struct field *range = range_behind(a, name);
    const struct timing_advice *rule = rule_behind(a, name);
    struct scenario *s = change_apply(candidate, &(struct fix_changes){{{key, "0s"}}, 1});
    char text[TUNE_VALUE_MAX] = "0s";
    if (s == NULL)
        return r;
    const sim_ns derived = rule != NULL ? rule->time.derived(s->config) : SIM_FOREVER;
    if (range != NULL)
        field_write(text, sizeof text, range, s->config, s);
    else if (derived < SIM_FOREVER)
        write_duration(text, derived);
    scenario_free(s);
    r.changes.list[0].value = arena_format(arena, "%s", text);
    return r;
}

struct fix fix_for(const struct fix *fix, const struct scenario *candidate, struct arena *arena)
{
    sim_assert(fix->recipe != RECIPE_NONE);
    if (fix->recipe == RECIPE_LOCK_DELAY)
        return lock_delay_for(candidate, arena);
    if (fix->recipe == RECIPE_AUTOMATIC)
        return automatic_for(*fix, candidate, arena);
    /* A formula that has no value for the candidate, as after a division by 0, does not apply. */
    struct failure ignored = {0};
    struct listing l = {candidate, scenario_translation(candidate), arena, .failure = &ignored};
    struct fix r;
    if (!read_fix(&l, fix->entry, &r))
        r.changes.count = 0;
    failure_clear(&ignored);
    r.recipe = RECIPE_ENTRY;
    r.entry = fix->entry;
    return r;
}

bool lock_tokens_restart(const struct scenario *s)
{
    const struct lock_config *config = s->config;
    return s->algorithm == &lock_algorithm && config->stored_as == STORED_AS_VOLATILE_KEY;
}
