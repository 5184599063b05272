/* Two tables decide what an answer depends on: one for the entries of `assumed:`, and one for the
 * defaults of Conclave. */
#include "analysis/runner/assumptions.h"

#include <string.h>

#include "algorithms/lock/lock.h"
#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "scenarios/language/systems/translation.h"
#include "sim/cluster/needs.h"

#define EVERY_ANSWER (~0u)
#define NEGLIGIBLE 10 /* a round trip is, if so many fit into the time to detect a failure */
#define NAMED_MAX 8u  /* nodes in one line */

struct finder {
    struct assumptions *list;
    struct arena *arena;
    const struct scenario *scenario;
    const char *section; /* of the system or the algorithm */
};

static void add(const struct finder *f, struct assumed found)
{
    struct assumed **end = &f->list->first;
    for (; *end != NULL; end = &(*end)->next)
        if (strcmp((*end)->key, found.key) == 0 && strcmp((*end)->value, found.value) == 0)
            return;
    *end = arena_take(f->arena, sizeof **end);
    **end = found;
}

static const char *value_text(const struct finder *f, const struct yaml *value)
{
    if (value->kind == YAML_SCALAR && value->plain)
        return arena_format(f->arena, "%s", value->text);
    struct builder b;
    yaml_write(builder_open(&b, f->arena), value);
    return builder_close(&b);
}

static bool is_written(const struct finder *f, const char *section, const char *key)
{
    return yaml_find(yaml_find(scenario_tree(f->scenario), section, NULL), key, NULL) != NULL;
}

static const struct field *option_named(const struct scenario *s, const char *name)
{
    for (uint32_t i = 0; i < s->algorithm->option_count; i++)
        if (strcmp(s->algorithm->options[i].name, name) == 0)
            return &s->algorithm->options[i];
    return NULL;
}

/* The value of an option that is a count or a choice. */
static uint32_t option_value(const struct scenario *s, const struct field *option)
{
    uint32_t value;
    memcpy(&value, (const char *) s->config + option->offset, sizeof value);
    return value;
}

/* ---- Entries of `assumed:` ------------------------------------------------------------------- */

static bool latency_matters(const struct scenario *s)
{
    const sim_ns round_trip = 2 * distribution_mean(&s->network.latency);
    return s->algorithm->patience == NULL
           || round_trip > s->algorithm->patience(s->config, s->nodes) / NEGLIGIBLE;
}

/* The first row counts whose key is the entry's key, or its beginning. */
static const struct guess_rule {
    const char *key;
    unsigned covers;
    bool (*matters)(const struct scenario *s); /* NULL: always */
    const char *before, *after;                /* the value; without `after`, the claim has none */
    const char *remedy;                        /* NULL: set the key */
} guess_rules[] = {
    {"cluster.nodes", EVERY_ANSWER, NULL, "the cluster has ", " members", NULL},
    {"network.latency", COVERS_TIMEOUTS, latency_matters, "a message takes ", "",
     "Else set `network.latency`, or import with `--ping FILE`."},
    {"workload.interval", COVERS_WORKLOAD, NULL, "clients write every ", "", NULL},
    {"faults.", COVERS_FAULTS, NULL, "some faults are guesses", NULL,
     "Correct them under `faults:`; the comments there say what is known."},
    {"faults", COVERS_FAULTS, NULL, "the faults are examples, and not what your cluster meets",
     NULL, "Write your own under `faults:`, or let `conclave logs` find them."},
    {"hiccups", COVERS_FAULTS, NULL, "the stalls were no longer than the logs prove", NULL,
     "`conclave probe` measures real ones."},
};

static struct guess_rule rule_of(const struct finder *f, const struct guess *guess)
{
    for (size_t i = 0; i < sizeof guess_rules / sizeof *guess_rules; i++)
        if (strncmp(guess->key, guess_rules[i].key, strlen(guess_rules[i].key)) == 0)
            return guess_rules[i];
    const struct setting *setting = guess->setting;
    const bool is_time = setting != NULL && setting->value.kind == FORMULA_TIME;
    const struct yaml *unit = is_time ? yaml_find(setting->spec, "unit", NULL) : NULL;
    const char *after = "";
    if (unit != NULL && strspn(guess->value->text, "-0123456789.") == guess->value->length)
        after = arena_format(f->arena, " %s", unit->text); /* the value lacks its unit */
    return (struct guess_rule){.covers = is_time ? COVERS_TIMEOUTS : EVERY_ANSWER,
                               .before
                               = arena_format(f->arena, setting != NULL ? "%s " : "`%s` is ",
                                              setting != NULL ? setting->name : guess->key),
                               .after = after};
}

/* The texts come from the scenario, so they can have control characters. */
static const char *printable(const struct finder *f, const char *text)
{
    struct builder b;
    FILE *out = builder_open(&b, f->arena);
    for (const char *at = text; *at != '\0'; at++)
        fputc(*at >= ' ' && *at <= '~' ? *at : '?', out);
    return builder_close(&b);
}

/* Nobody knows which answers such a setting changes, so all of them name it. */
static void add_left_out(const struct finder *f, const struct guess *guess)
{
    const char *key = printable(f, guess->key);
    const char *name = printable(f, guess->key + strlen(LEFT_OUT_PREFIX));
    add(f, (struct assumed){
               .key = key,
               .value = value_text(f, guess->value),
               .claim = arena_format(f->arena, "`%s` (%s)", name, printable(f, guess->value->text)),
               .remedy = "Conclave has no model of this, so the real cluster can "
                         "behave differently.",
               .is_left_out = true});
}

static void add_guess(const struct finder *f, const struct guess *guess, unsigned covers)
{
    if (strncmp(guess->key, LEFT_OUT_PREFIX, strlen(LEFT_OUT_PREFIX)) == 0) {
        add_left_out(f, guess);
        return;
    }
    const struct guess_rule rule = rule_of(f, guess);
    if ((rule.covers & covers) == 0 || (rule.matters != NULL && !rule.matters(f->scenario)))
        return;
    const char *value = value_text(f, guess->value), *remedy = rule.remedy;
    if (guess->setting != NULL)
        remedy = arena_format(f->arena,
                              "Write your own values under `%s:`, or delete the right ones "
                              "from `assumed:`.",
                              f->section);
    else if (remedy == NULL)
        remedy = arena_format(f->arena, "Else set `%s`.", guess->key);
    add(f,
        (struct assumed){.key = arena_format(f->arena, "%s", guess->key),
                         .value = value,
                         .claim = rule.after == NULL ? rule.before
                                                     : arena_format(f->arena, "%s%s%s", rule.before,
                                                                    value, rule.after),
                         .remedy = remedy,
                         .is_setting = guess->setting != NULL});
}

/* ---- Defaults of Conclave -------------------------------------------------------------------- */

static void find_latency(const struct finder *f)
{
    const struct key *key = network_keys.keys;
    while (key->read != read_latency)
        key++;
    const struct yaml value = {.kind = YAML_SCALAR, .text = key->field.default_text};
    if (!is_written(f, "network", "latency") && f->scenario->link_count == 0)
        add_guess(f, &(struct guess){"network.latency", &value, NULL}, COVERS_TIMEOUTS);
}

/* An arbiter votes, but stores no write. So a majority can elect a leader and yet acknowledge
 * nothing. */
static void find_write_concern(const struct finder *f)
{
    static const struct {
        const char *value, *claim;
    } concerns[]
        = {{"leader", "clients write with w: 1"}, {"majority", "clients write with w: majority"}};
    const struct scenario *s = f->scenario;
    const struct field *arbiters = option_named(s, "arbiters");
    const bool majority = workload_asks_majority(&s->workload);
    const bool guard_decides = s->workload.guard_written && s->workload.guard != GUARD_FENCING;
    if (arbiters == NULL || arbiters->type != FIELD_COUNT || option_value(s, arbiters) == 0
        || guard_decides || is_written(f, "workload", "acknowledged_by"))
        return;
    add(f, (struct assumed){
               .key = "workload.acknowledged_by",
               .value = concerns[majority].value,
               .claim = concerns[majority].claim,
               .remedy = arena_format(f->arena, "If %s, add `--set workload.acknowledged_by=%s`.",
                                      concerns[!majority].claim, concerns[!majority].value)});
}

static const char *service_title(const struct scenario *s)
{
    return s->algorithm->service_title != NULL ? s->algorithm->service_title : "service";
}

static bool lacks_machine(const struct scenario *s, node_id id)
{
    return id >= s->nodes && (s->host_of == NULL || s->host_of[id] == NODE_NONE);
}

static bool lacks_region(const struct scenario *s, node_id id)
{
    return s->region_count > 0 && s->region_of[id] == NODE_NONE
           && (id < s->nodes ? id < scenario_first_members(s) : !assumes_store_outside(s));
}

bool assumes_store_outside(const struct scenario *s)
{
    const bool has_store = needs_of(s).what == NEEDS_STORE || s->algorithm->serves_without_store;
    return has_store && s->services == 1 && s->region_of[s->nodes] == NODE_NONE
           && lacks_machine(s, s->nodes);
}

/* "n3, s1"; *count receives their number. */
static const char *names_of(const struct finder *f,
                            bool (*chosen)(const struct scenario *, node_id), uint32_t *count)
{
    const struct scenario *s = f->scenario;
    struct builder b;
    FILE *out = builder_open(&b, f->arena);
    *count = 0;
    for (node_id id = 0; id < s->nodes + s->services; id++)
        if (chosen(s, id) && ++*count <= NAMED_MAX)
            fprintf(out, "%s%c%u", *count > 1 ? ", " : "", id < s->nodes ? 'n' : 's',
                    (id < s->nodes ? id : id - s->nodes) + 1);
    if (*count > NAMED_MAX)
        fprintf(out, " and %u more", *count - NAMED_MAX);
    return builder_close(&b);
}

/* What the scenario has under `cluster`, or an empty mapping. */
static const char *layout_text(const struct finder *f, const char *key)
{
    const struct yaml *cluster = yaml_find(scenario_tree(f->scenario), "cluster", NULL);
    const struct yaml *value = yaml_find(cluster, key, NULL);
    return value != NULL ? value_text(f, value) : "{}";
}

static bool store_can_be_replicated(const struct scenario *s)
{
    const struct lock_config *lock = s->config;
    return s->algorithm != &lock_algorithm || lock->stored_as != STORED_AS_VOLATILE_KEY;
}

static void find_outside_store(const struct finder *f)
{
    const struct scenario *s = f->scenario;
    const struct field *store = option_named(s, "store");
    if (!assumes_store_outside(s))
        return;
    const char *name = strcmp(service_title(s), "store") == 0
                           ? ""
                           : arena_format(f->arena, " (%s)", service_title(s));
    struct assumed found
        = {.key = "cluster.machines",
           .value = layout_text(f, "machines"),
           .claim = arena_format(f->arena,
                                 "the store%s runs elsewhere, and outlives each of these "
                                 "machines%s",
                                 name, s->region_count > 0 ? " and regions" : ""),
           .remedy = "Else place s1 in `cluster.machines`."};
    if (store != NULL && store->type == FIELD_CHOICE && store_can_be_replicated(s)) {
        found.key = arena_format(f->arena, "%s.store", f->section);
        found.value = store->choices[option_value(s, store)];
        found.remedy = arena_format(
            f->arena, "Else add `--set %s=replicated`, and place s1 to s3 in `cluster.machines`.",
            found.key);
    }
    add(f, found);
}

/* A scenario that gives every service a machine shows their number. */
static bool places_all_services(const struct scenario *s)
{
    for (node_id id = s->nodes; id < s->nodes + s->services; id++)
        if (lacks_machine(s, id))
            return false;
    return true;
}

static void find_service_count(const struct finder *f)
{
    const struct scenario *s = f->scenario;
    const struct field *count = option_named(s, "sentinels");
    count = count != NULL ? count : option_named(s, "store_nodes");
    if (count == NULL || places_all_services(s) || assumes_store_outside(s)
        || is_written(f, s->algorithm->name, count->name))
        return;
    const char *key = arena_format(f->arena, "%s.%s", f->section, count->name);
    add(f, (struct assumed){.key = key,
                            .value = arena_format(f->arena, "%u", s->services),
                            .claim = arena_format(f->arena, "there %s %u %s %s",
                                                  plural(s->services, "is", "are"), s->services,
                                                  service_title(s),
                                                  plural(s->services, "process", "processes")),
                            .remedy = arena_format(f->arena, "Else set `%s`.", key)});
}

static void find_service_machines(const struct finder *f)
{
    uint32_t count;
    const char *names = names_of(f, lacks_machine, &count);
    if (count > 0 && !assumes_store_outside(f->scenario))
        add(f, (struct assumed){.key = "cluster.machines",
                                .value = layout_text(f, "machines"),
                                .claim = arena_format(f->arena, "%s (%s) %s", names,
                                                      service_title(f->scenario),
                                                      plural(count, "has a machine of its own",
                                                             "have machines of their own")),
                                .remedy = "Else use `cluster.machines`."});
}

static void find_regions(const struct finder *f)
{
    uint32_t count;
    const char *names = names_of(f, lacks_region, &count);
    if (count > 0)
        add(f, (struct assumed){.key = "cluster.regions",
                                .value = layout_text(f, "regions"),
                                .claim = arena_format(
                                    f->arena,
                                    "%s %s in no region, so the loss of a region never hits %s",
                                    names, plural(count, "is", "are"), plural(count, "it", "them")),
                                .remedy = "Else complete `cluster.regions`."});
}

static const struct {
    unsigned covers;
    void (*find)(const struct finder *f);
} default_rules[] = {
    {COVERS_TIMEOUTS, find_latency},
    {COVERS_WRITES, find_write_concern},
    {COVERS_MACHINES | COVERS_REGIONS, find_outside_store},
    {COVERS_MACHINES, find_service_count},
    {COVERS_MACHINES, find_service_machines},
    {COVERS_MACHINES | COVERS_REGIONS, find_regions},
};

/* ---- The list -------------------------------------------------------------------------------- */

void assumptions_add(struct assumptions *list, struct arena *arena, const struct scenario *scenario,
                     unsigned covers)
{
    const struct translation *t = scenario_translation(scenario);
    const struct finder f
        = {list, arena, scenario, t != NULL ? t->system->name : scenario->algorithm->name};
    const struct provenance *p = scenario_provenance(scenario);
    for (uint32_t i = 0; i < p->guess_count; i++)
        add_guess(&f, &p->guesses[i], covers);
    for (size_t i = 0; i < sizeof default_rules / sizeof *default_rules; i++)
        if ((default_rules[i].covers & covers) != 0)
            default_rules[i].find(&f);
}

void assumptions_json(struct json *j, const struct assumptions *list)
{
    json_begin(j, "assumptions", '[');
    for (const struct assumed *a = list->first; a != NULL; a = a->next) {
        json_begin(j, NULL, '{');
        json_text(j, "key", a->key);
        json_text(j, "value", a->value);
        json_text(j, "remedy", a->remedy);
        json_end(j, '}');
    }
    json_end(j, ']');
}

/* Neighbours with the same remedy share a line, which has each claim once. */
void assumptions_print(FILE *out, const struct assumptions *list)
{
    const struct assumed *before = NULL;
    for (const struct assumed *a = list->first; a != NULL; a = a->next) {
        if (before == NULL)
            fprintf(out, "%s: %s", a->is_left_out ? "Left out" : "Assumed", a->claim);
        else if (strcmp(before->claim, a->claim) != 0)
            fprintf(out, ", %s", a->claim);
        before = a->next != NULL && strcmp(a->next->remedy, a->remedy) == 0 ? a : NULL;
        if (before == NULL)
            fprintf(out, ". %s\n", a->remedy);
    }
}
