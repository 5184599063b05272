#include "analysis/search/fuzz/target.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/record/origins.h"
#include "analysis/runner/summary/own_words.h"
#include "analysis/search/shrink/sketch.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/inputs.h"
#include "scenarios/language/read/reader.h"
#include "scenarios/language/text/units.h"
#include "sim/cluster/needs.h"
#include "sim/cluster/times.h"
#include "sim/observe/assumptions.h"
#include "sim/observe/minority_wins.h"
#include "sim/observe/stuck.h"

#define SLOW_FAILOVERS 10

/* Each list has NULL at the end. --set can pin the keys of the first one. */
static const char *const drawn_sections[] = {"network", "disk", "clock", "workload", NULL};
static const char *const fault_sections[]
    = {"duration", "settle", "heal", "faults", "chaos", "hiccups", "steps", "campaigns", NULL};
static const char *const other_sections[]
    = {"scenario", "about",    "seed",     "runs",    "expect",  "objectives",
       "draw",     "variants", "observed", "assumed", "cluster", "leader_change_cost",
       NULL};

/* `leader_overlap_time` and `leader_overlaps` are missing: they count stale leaders, too. */
static const char *const safety_metrics[] = {"split_brain",
                                             "effective_split_brain_time",
                                             "stale_writes",
                                             "lost_writes",
                                             "double_grants",
                                             "double_grant_time",
                                             "stale_lock_writes",
                                             "elected_without_quorum",
                                             NULL};

/* Whether the first part of a dotted key is in the list. */
static bool is_among(const char *key, const char *const *list)
{
    const size_t length = strcspn(key, ".");
    for (; *list != NULL; list++)
        if (strlen(*list) == length && strncmp(key, *list, length) == 0)
            return true;
    return false;
}

/* ---- What stays of the scenario -------------------------------------------------------------- */

static void keep_sections(struct target *t)
{
    const struct yaml *root = scenario_tree(t->base);
    struct builder b;
    FILE *out = builder_open(&b, &t->arena);
    for (const struct yaml_entry *e = root->entries; e < root->entries + root->count; e++) {
        const char *key = e->key->text;
        const bool is_of_another = catalog_find(key) != NULL && !sketch_runs(t->base, key);
        if (is_of_another || is_among(key, drawn_sections) || is_among(key, fault_sections)
            || is_among(key, other_sections) || yaml_is_empty(e->value))
            continue;
        yaml_write(out, e->key);
        fputs(": ", out);
        yaml_write(out, e->value);
        fputc('\n', out);
    }
    t->sections = builder_close(&b);
}

static void keep_cluster(struct target *t)
{
    static const char *const counts[] = {"nodes", "spares", NULL};
    const struct yaml *cluster = yaml_find(scenario_tree(t->base), "cluster", NULL);
    struct builder b;
    FILE *out = builder_open(&b, &t->arena);
    for (uint32_t i = 0; cluster != NULL && i < cluster->count; i++) {
        const struct yaml_entry *e = &cluster->entries[i];
        if (is_among(e->key->text, counts) || yaml_is_empty(e->value))
            continue;
        fprintf(out, ", %s: ", e->key->text);
        yaml_write(out, e->value);
    }
    t->cluster = builder_close(&b);
}

static bool keep_pins(struct target *t, struct failure *failure)
{
    unsigned count;
    const struct override *changes = scenario_overrides(t->base, &count);
    t->pins = arena_array(&t->arena, (size_t) count + 1, sizeof *t->pins);
    for (unsigned i = 0; i < count; i++) {
        if (is_among(changes[i].key, fault_sections))
            return failure_set_user(failure,
                                    "--set %s: `fuzz` draws the faults and the length of each run; "
                                    "`conclave hunt` searches with your own",
                                    changes[i].key);
        if (is_among(changes[i].key, drawn_sections))
            t->pins[t->pin_count++] = changes[i];
        t->keeps_cluster |= is_among(changes[i].key, (const char *const[]){"cluster", NULL});
    }
    return true;
}

/* Whether the expectation reads only metrics of safety, and allows none of their problems. Any
 * other limit suits only the faults of its own scenario. */
static bool is_about_safety(const struct expectation *e, struct metric_value *values)
{
    if (e->sometimes)
        return false;
    for (uint32_t i = 0; i < metric_count(); i++) {
        const char *name = metric_infos[i].name;
        if (expression_has_metric(e->expression, name) && !is_among(name, safety_metrics))
            return false;
        values[i] = (struct metric_value){.defined = true};
    }
    if (expression_evaluate(e->expression, values) != TRUTH_TRUE)
        return false;
    for (uint32_t i = 0; i < metric_count(); i++)
        values[i].lo = values[i].hi = metric_infos[i].unit == UNIT_SECONDS ? 1e-9 : 1;
    return expression_evaluate(e->expression, values) == TRUTH_FALSE;
}

static void keep_expectations(struct target *t)
{
    const uint32_t count = scenario_expect_count(t->base);
    struct metric_value *values = arena_array(&t->arena, metric_count(), sizeof *values);
    t->expectations = arena_array(&t->arena, (size_t) count + 1, sizeof *t->expectations);
    for (uint32_t i = 0; i < count; i++)
        if (is_about_safety(&t->base->expectations[i], values))
            t->expectations[t->expectation_count++] = t->base->expectations[i].text;
}

/* ---- What the code can do -------------------------------------------------------------------- */

static uint32_t invariants_of(const struct scenario *s)
{
    struct assumptions a;
    assumptions_open(&a, s);
    return a.properties;
}

static bool has_check_quorum(const struct scenario *s)
{
    static const char name[] = "check_quorum";
    const struct field *f = catalog_option(s->algorithm, name, strlen(name));
    for (node_id id = 0; id < s->nodes; id++)
        if (f == NULL || f->type != FIELD_BOOL
            || !*(const bool *) ((const char *) s->configs[id] + f->offset))
            return false;
    return true;
}

static bool has_election_messages(const struct algorithm *a)
{
    for (uint32_t i = 0; i < a->message_count; i++)
        if (a->messages[i].for_election)
            return !a->sends_bytes;
    return false;
}

static bool can_change_members(const struct target *t)
{
    const struct member_rules *rules = t->base->algorithm->members;
    if (t->keeps_cluster)
        return t->base->spares > 0;
    return rules != NULL && (rules->check == NULL || rules->check(t->base->config) == NULL);
}

/* A majority is only the default of `needs`. So the code must also guarantee what no code without a
 * quorum can keep in a partition. */
static bool needs_votes(const struct target *t)
{
    const struct algorithm *a = t->base->algorithm;
    const uint32_t of_quorums
        = ELECTION_SAFETY | LEADER_HAS_QUORUM | LEASE_EXCLUSIVE | ONE_LEADER | WRITES_SURVIVE;
    const bool is_implied
        = (t->properties & of_quorums) != 0 && (a->assumptions & ASSUMES_SYNCHRONY) == 0;
    return minority_wins_apply(t->base) && (a->needs != NULL || is_implied);
}

bool target_trusts_clocks(const struct target *t)
{
    return (t->properties & (LEASE_EXCLUSIVE | ONE_LEADER)) != 0 || t->expectation_count > 0
           || t->base->services > 0
           || (t->base->algorithm->assumptions & ASSUMES_BOUNDED_DRIFT) != 0;
}

bool target_has_checks(const struct target *t)
{
    const bool has_metric = target_can(t, NEEDS_VOTES) || target_can(t, CAN_RECOVER);
    const bool has_property = (t->properties & ~(uint32_t) (LEGAL_CALLS | FENCING_MONOTONIC)) != 0;
    return has_metric || has_property || t->expectation_count > 0;
}

bool target_discovers(const struct target *t)
{
    const bool knows_peers = t->has_fixed_size && t->base->services == 0;
    return t->kind >= TARGET_SERVER && !target_can(t, NEEDS_VOTES) && !knows_peers;
}

static uint32_t provided(bool condition, enum ability ability)
{
    return condition ? (uint32_t) ability : 0;
}

static uint32_t abilities_of(const struct target *t)
{
    const struct scenario *s = t->base;
    const struct algorithm *a = s->algorithm;
    const bool is_model = t->kind == TARGET_MODEL, is_server = t->kind >= TARGET_SERVER;
    const bool is_asynchronous = (a->assumptions & ASSUMES_SYNCHRONY) == 0;
    const bool has_disk = a->durable_size > 0 || a->durable_size_with != NULL;
    const bool has_tcp = s->transport == TRANSPORT_TCP || is_server;
    /* A node that campaigns on command votes for itself, although it may owe a lease. */
    const bool has_lease = (t->properties & (LEASE_EXCLUSIVE | ONE_LEADER)) != 0;
    /* Few programs guarantee liveness. But one that needs a quorum is made to fail over. */
    const bool is_live
        = (t->properties & EVENTUAL_LEADER) != 0 || (!is_model && needs_of(s).what != NEEDS_NOBODY);
    const bool can_skew = is_server && is_asynchronous && !target_trusts_clocks(t);
    const bool can_pause = is_asynchronous && (a->assumptions & ASSUMES_NO_PAUSE) == 0;
    /* A sync blocks a server's thread, and its store may keep leases only in memory. */
    const bool can_stall = is_server ? can_pause : is_asynchronous && has_disk;
    const bool can_crash_store = s->services > 0 && !(is_server && has_lease);
    return CAN_RESTART | provided(can_skew, CAN_SKEW) | provided(is_asynchronous, CAN_CUT)
           | provided(can_pause, CAN_PAUSE) | provided(can_stall, CAN_STALL)
           | provided(can_crash_store, CAN_CRASH_STORE)
           | provided(has_tcp || a->machine_keeps_office, CAN_KILL)
           | provided((a->assumptions & ASSUMES_DURABLE_STORAGE) == 0, CAN_WIPE)
           | provided(is_model, CAN_JUMP) | provided((a->obeys & OBEYS_TRANSFER) != 0, CAN_TRANSFER)
           | provided((a->obeys & OBEYS_CAMPAIGN) != 0 && !has_lease, CAN_CAMPAIGN)
           | provided(is_asynchronous && !has_tcp && a->message_count > 0, CAN_FILTER)
           | provided(can_change_members(t), CAN_CHANGE_MEMBERS)
           | provided(s->services > 0, CAN_LOSE_STORE)
           | provided(t->kind != TARGET_SLOW_STARTER, CAN_RESTART_OFTEN)
           | provided(is_live || (t->properties & OF_LIVENESS) != 0, CAN_SETTLE)
           | provided(is_live, CAN_RECOVER) | provided(has_check_quorum(s), CAN_CHECK_QUORUM)
           | provided((a->view_lacks & VIEW_VOTE) == 0, SHOWS_VOTES)
           | provided(has_disk || is_server, SHOWS_SYNCS)
           | provided(has_election_messages(a), SHOWS_ELECTION_MESSAGES)
           | provided(needs_votes(t), NEEDS_VOTES);
}

static enum target_kind kind_of(const struct scenario *s)
{
    const struct plugin_origin *origin = plugin_origin_of(s);
    if (origin == NULL || origin->program == NULL)
        return TARGET_MODEL;
    if (origin->starts_slowly)
        return TARGET_SLOW_STARTER;
    return s->algorithm->sends_bytes ? TARGET_SERVER : TARGET_PROGRAM;
}

/* A size counts if the options allow it, and if the code guarantees the same for it. */
static void find_sizes(struct target *t)
{
    t->sizes[t->size_count++] = scenario_first_members(t->base);
    for (uint32_t nodes = TARGET_NODES_MIN + 1; !t->keeps_cluster && nodes <= TARGET_NODES_MAX;
         nodes++) {
        struct diagnostics wrong = {0};
        const struct override size = {"cluster.nodes", arena_format(&t->arena, "%" PRIu32, nodes)};
        struct scenario *s = scenario_changed(t->base, &size, 1, &wrong);
        if (s != NULL && invariants_of(s) == t->properties)
            t->sizes[t->size_count++] = nodes;
        scenario_free(s);
        diagnostics_clear(&wrong);
    }
}

bool target_open(struct target *t, const struct scenario *base, const char *file,
                 bool keeps_cluster, struct failure *failure)
{
    *t = (struct target){.base = base,
                         .file = file,
                         .kind = kind_of(base),
                         .properties = invariants_of(base),
                         .keeps_cluster = keeps_cluster};
    t->has_fixed_size = t->kind != TARGET_MODEL && plugin_origin_of(base)->fixed_nodes != 0;
    t->keeps_cluster |= t->has_fixed_size;
    if (!keep_pins(t, failure))
        return false;
    keep_sections(t);
    keep_cluster(t);
    keep_expectations(t);
    find_sizes(t);
    t->can = abilities_of(t);
    for (node_id id = 0; base->algorithm->patience != NULL && id < base->nodes; id++) {
        const sim_ns election_timeout = base->algorithm->patience(base->configs[id], base->nodes);
        t->timeout = election_timeout > t->timeout ? election_timeout : t->timeout;
    }
    if (t->timeout > DAY)
        return failure_set_user(failure, "`fuzz` needs an election timeout of at most one day");
    return true;
}

void target_close(struct target *t)
{
    arena_free(&t->arena);
}

/* A failover that waits until TCP gives up is no design. Any shorter one may be. */
sim_ns target_least_wait(const struct target *t)
{
    if (t->lacks_failover && t->kind >= TARGET_SERVER)
        return TARGET_LONGEST_WAIT;
    return t->slow_failover < TCP_CONNECT_TIMEOUT ? SLOW_FAILOVERS * t->slow_failover : 0;
}

sim_ns target_outage_limit(const struct target *t, uint32_t nodes)
{
    const struct algorithm *a = t->base->algorithm;
    const sim_ns bound = a->liveness_bound != NULL ? a->liveness_bound(t->base->config, nodes)
                                                   : target_least_wait(t);
    const sim_ns timeout = t->is_measured && t->timeout < times_timeout(t->base)
                               ? times_timeout(t->base) /* the metric knows no better */
                               : t->timeout;
    return bound > STUCK_TIMEOUTS * timeout ? bound : STUCK_TIMEOUTS * timeout;
}

/* ---- Scenarios ------------------------------------------------------------------------------- */

void target_write_sections(FILE *out, const struct target *t, uint32_t nodes, uint32_t spares,
                           const char *conditions)
{
    const struct scenario *s = t->base;
    char keep_alive[UNIT_TEXT_MAX];
    fprintf(out, "scenario: Found by conclave fuzz\n%scluster: {nodes: %" PRIu32, t->sections,
            nodes);
    if (spares > 0)
        fprintf(out, ", spares: %" PRIu32, spares);
    fprintf(out, "%s}\nnetwork: {%s%s", t->cluster, conditions, s->fifo ? ", order: fifo" : "");
    write_duration(keep_alive, s->keep_alive);
    if (s->transport == TRANSPORT_TCP)
        fprintf(out, ", transport: tcp, keep_alive: %s", keep_alive);
    else if (own_words(s)->needs_tcp)
        fputs(", transport: datagram", out);
    fputs("}\n", out);
}

static bool read_text(struct reading *r, const struct target *t, const char *text,
                      const char *variant, unsigned pin_count, struct failure *failure)
{
    struct diagnostics wrong = {0};
    r->document = document_open(&(struct source){t->file, text, strlen(text)}, &wrong);
    if (t->base != NULL)
        document_borrow_inputs(r->document, t->base);
    r->scenario = r->document == NULL
                      ? NULL
                      : document_scenario(r->document, variant, t->pins, pin_count, NULL, &wrong);
    sim_assert(r->scenario != NULL || wrong.count > 0);
    if (r->scenario == NULL)
        (void) failure_set_user(failure, "the settings do not fit a scenario that `fuzz` drew: %s",
                                wrong.items[0].message);
    diagnostics_clear(&wrong);
    return r->scenario != NULL;
}

bool reading_open(struct reading *r, const struct target *t, const char *text,
                  struct failure *failure)
{
    return read_text(r, t, text, NULL, t->pin_count, failure);
}

bool reading_open_saved(struct reading *r, const struct target *t, const char *text,
                        const char *variant, struct failure *failure)
{
    return read_text(r, t, text, variant, 0, failure);
}

void reading_close(struct reading *r)
{
    scenario_free(r->scenario);
    document_free(r->document);
}
