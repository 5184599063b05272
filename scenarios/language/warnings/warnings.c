/* Warnings about a scenario. The table at the end lists the kinds of warning: each kind has a
 * sentence and a function that checks the scenario. */
#include <string.h>

#include "algorithms/techniques.h"
#include "scenarios/language/read/failure_timeout.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/warnings/look.h"
#include "sim/guest.h"
#include "sim/members.h"

/* ---- What a scenario says -------------------------------------------------------------------- */

/* The key of a mapping; NULL if the mapping does not have this key. */
const struct yaml *key_of(const struct yaml *map, const char *name)
{
    const struct yaml *key = NULL;
    return yaml_find(map, name, &key) == NULL ? NULL : key;
}

const struct field *option_of(const struct algorithm *a, const char *name)
{
    for (uint32_t i = 0; i < a->option_count; i++)
        if (strcmp(a->options[i].name, name) == 0)
            return &a->options[i];
    return NULL;
}

/* Whether `words`, a list with spaces between the words, contains `word`. */
static bool has_word(const char *words, const char *word)
{
    size_t length = strlen(word);
    for (const char *at = words; *at != '\0'; at += strspn(at, " ")) {
        size_t next = strcspn(at, " ");
        if (next == length && strncmp(at, word, length) == 0)
            return true;
        at += next;
    }
    return false;
}

/* Whether an option is switched on. An option with choices is on if its value is one of `words`. */
static bool is_on_in(const struct field *f, const void *config, const char *words)
{
    const void *value = (const char *) config + f->offset;
    switch (f->type) {
    case FIELD_BOOL:
        return *(const bool *) value;
    case FIELD_COUNT:
        return *(const uint32_t *) value != 0;
    case FIELD_CHOICE:
        return words == NULL || has_word(words, f->choices[*(const uint32_t *) value]);
    case FIELD_QUORUM:
        return ((const struct quorum_option *) value)->rule == QUORUM_WEIGHTED;
    default:
        return true;
    }
}

bool option_is_on(const struct look *l, const struct part *p, const struct field *f,
                  const char *words)
{
    const struct scenario *s = l->scenario;
    if (is_on_in(f, p->config, words))
        return true;
    for (uint32_t i = 0; p->config == s->config && i < s->nodes + s->services; i++)
        if (s->configs[i] != s->config && is_on_in(f, s->configs[i], words))
            return true;
    return false;
}

/* Writes "raft.timeouts=phi_accrual or dynatune" for the words "phi_accrual dynatune". */
static void write_setting(char *text, size_t size, const struct algorithm *a, const char *option,
                          const char *words)
{
    int used = snprintf(text, size, "%s.%s%s", a->name, option, words == NULL ? "" : "=");
    for (const char *at = words; at != NULL && *at != '\0' && used > 0 && (size_t) used < size;) {
        size_t length = strcspn(at, " ");
        used += snprintf(text + used, size - (size_t) used, "%s%.*s", at == words ? "" : " or ",
                         (int) length, at);
        at += length + (at[length] == ' ');
    }
}

/* The second option if the document sets only that one; else the first. */
static const char *option_written(const struct part *p, const char *first, const char *second)
{
    if (second != NULL && yaml_find(p->section, first, NULL) == NULL
        && yaml_find(p->section, second, NULL) != NULL)
        return second;
    return first;
}

const struct yaml *place_of(const struct look *l, const struct part *p, const char *first,
                            const char *second)
{
    const struct yaml *at = yaml_find(p->section, option_written(p, first, second), NULL);
    if (at == NULL)
        at = failure_timeout_behind(l->root, p->algorithm, first);
    return at != NULL ? at : yaml_find(l->root, "algorithm", NULL);
}

const struct yaml *warn_about(struct look *l, const struct part *p, const char *first,
                              const char *second)
{
    l->setting
        = setting_name_of(scenario_translation(l->scenario), option_written(p, first, second));
    return place_of(l, p, first, second);
}

/* ---- What the cluster says of its members ---------------------------------------------------- */

bool technique_works(const struct look *l, const char *name, char *setting, size_t size,
                     const char **why)
{
    const struct technique *t = technique_find(name);
    *setting = '\0';
    *why = NULL;
    for (unsigned i = 0; i < l->part_count; i++) {
        const struct part *p = &l->parts[i];
        const struct technique_answer answer = technique_of(t, p->algorithm);
        if (answer.state == TECHNIQUE_BUILT_IN || answer.state == TECHNIQUE_UNSAID)
            return true;
        if (answer.state == TECHNIQUE_UNFIT) {
            *why = answer.text;
            continue;
        }
        const struct field *f = option_of(p->algorithm, answer.key);
        if (f == NULL || option_is_on(l, p, f, answer.word))
            return true;
        write_setting(setting, size, p->algorithm, answer.key,
                      f->type == FIELD_BOOL ? "true" : answer.word);
    }
    return false;
}

/* `guard: quorum` needs an algorithm that commits writes or elects leaders by a quorum. */
static void look_at_guard(struct look *l)
{
    const struct algorithm *a = l->parts[0].algorithm;
    const struct yaml *at = yaml_find(yaml_find(l->root, "workload", NULL), "guard", NULL);
    char setting[ADVICE_SETTING_MAX];
    const char *why;
    const struct workload *load = &l->scenario->workload;
    const bool asks_quorum
        = load->interval > 0 && load->kind == WORKLOAD_OPERATIONS && load->guard == GUARD_QUORUM;
    const bool has_quorum = a->on_operation != NULL || quorum_of(a) != NULL
                            || scenario_natural_guard(l->scenario) == GUARD_QUORUM;
    if (asks_quorum && !has_quorum && !technique_works(l, "quorum", setting, sizeof setting, &why))
        tell(l, at,
             "`%s` uses no quorum; with this guard the writes of its stale leaders look harmless, "
             "although nothing stops them; use `fencing` or `none`",
             a->name);
}

/* ---- Options of what is off ------------------------------------------------------------------ */

/* `belonging` lists options that have an effect only if `option` is on or has one of `words`. */
static const struct {
    const char *option, *words, *belonging;
} switches[] = {
    {"timeouts", "phi_accrual", "phi_threshold min_standard_deviation acceptable_pause"},
    {"timeouts", "phi_accrual dynatune", "window"},
    {"timeouts", "dynatune", "dynatune_safety_factor dynatune_arrival"},
    {"load_aware", "true", "load_threshold"},
    {"breaker_elections", NULL, "breaker_window breaker_cool_down"},
    {"leader_lease", "true", "clock_drift_bound"},
    {"expiry", "wall_clock", "skew_bound"},
    {"track_script", "true", "script_interval script_fall script_rise script_bonus script_penalty"},
    {"store", "replicated", "store_election_timeout store_heartbeat_interval"},
    {"store", "replicated", "changes_server failover_restarts_delay forward_timeout"},
    {"holder_watches", "true", "watch_timeout"},
    {"steps_down", "at_deadline", "renew_deadline answer_deadline"},
};

/* Writes "phi_accrual dynatune", without the words that the option does not accept. */
static void write_known_words(char *text, size_t size, const struct field *f, const char *words)
{
    size_t used = 0;
    *text = '\0';
    for (const char *const *choice = f->choices; *choice != NULL && used < size; choice++)
        if (has_word(words, *choice))
            used += (size_t) snprintf(text + used, size - used, "%s%s", used > 0 ? " " : "",
                                      *choice);
}

/* Only `always` demands a lease: the default `true` asks for one where it is possible. */
static void look_at_quorum_lease(struct look *l, const struct part *p)
{
    const struct algorithm *a = p->algorithm;
    const struct field *f = option_of(a, "quorum_lease");
    if (f == NULL || f->type != FIELD_CHOICE || a->promises_with == NULL)
        return;
    const struct yaml *key = key_of(p->section, f->name);
    if (key == NULL || !is_on_in(f, p->config, "always"))
        return;
    if ((a->promises_with(p->config, l->scenario->nodes) & ONE_LEADER) != 0)
        is_used(l, key);
    else
        tell_idle(l, key,
                  "`%s` has no effect: it needs `require_majority: true` and `rules: textbooks`",
                  f->name);
}

static void look_at_switches(struct look *l)
{
    for (unsigned i = 0; i < l->part_count; i++)
        look_at_quorum_lease(l, &l->parts[i]);
    const unsigned count = sizeof switches / sizeof *switches;
    for (unsigned i = 0; i < l->part_count * count; i++) {
        const struct part *p = &l->parts[i / count];
        const char *words = switches[i % count].words;
        const struct field *f = option_of(p->algorithm, switches[i % count].option);
        for (uint32_t k = 0; f != NULL && p->section != NULL && k < p->section->count; k++) {
            const struct yaml *key = p->section->entries[k].key;
            char known[ADVICE_SETTING_MAX], setting[ADVICE_SETTING_MAX];
            const struct translation *t = scenario_translation(l->scenario);
            if (!has_word(switches[i % count].belonging, key->text) || is_system_default(t, key))
                continue;
            if (option_is_on(l, p, f, words)) {
                is_used(l, key);
                continue;
            }
            if (f->type == FIELD_CHOICE) {
                write_known_words(known, sizeof known, f, words);
                words = known;
            }
            write_setting(setting, sizeof setting, p->algorithm, f->name, words);
            tell_idle(l, key, "`%s` has no effect: it needs %s%s%s", setting_name_of(t, key->text),
                      t != NULL ? t->system->name : "",
                      setting + (t != NULL ? strlen(p->algorithm->name) : 0),
                      words == NULL ? " above 0" : "");
            words = switches[i % count].words;
        }
    }
}

static bool settles(const struct scenario *s)
{
    return s->settle > 0;
}

static bool has_chaos(const struct scenario *s)
{
    return s->chaos.faults > 0;
}

static bool lacks_client(const struct scenario *s)
{
    return !scenario_has_client(s);
}

static bool has_operations(const struct scenario *s)
{
    return s->workload.kind == WORKLOAD_OPERATIONS && scenario_has_load(s);
}

static bool has_connections(const struct scenario *s)
{
    return s->transport == TRANSPORT_TCP;
}

static bool has_datagrams(const struct scenario *s)
{
    return s->transport == TRANSPORT_DATAGRAM;
}

static bool has_lock(const struct scenario *s)
{
    return s->workload.kind == WORKLOAD_LOCK;
}

static bool has_watchdog(const struct scenario *s)
{
    return s->workload.watchdog > 0;
}

static bool writes_without_majority(const struct scenario *s)
{
    return !workload_asks_majority(&s->workload);
}

static bool has_spares(const struct scenario *s)
{
    return s->spares > 0;
}

/* Keys that have an effect only together with another setting. */
static const struct {
    const char *section, *keys; /* NULL: the top level of the document */
    bool (*are_used)(const struct scenario *s);
    const char *why;
} needs[] = {
    {NULL, "heal", settles, "`settle` is 0s, so nothing is healed"},
    {"cluster", "catch_up", has_spares,
     "it needs `cluster.spares`. The time in which a follower of ZooKeeper gets its leader's data "
     "is the option `sync_time`"},
    {"chaos", "kinds subset for", has_chaos, "`chaos.faults` is 0"},
    {"workload", "kind interval duration acknowledged_by", lacks_client,
     "the `client` of the server file takes the place of the workload"},
    {"workload", "timeout acknowledged_by", has_operations,
     "it needs `kind: operations` and an `interval`"},
    {"workload", "clients hold lock_lease new_leader", has_lock, "it needs `kind: lock`"},
    {"workload", "restart_after", has_watchdog, "it needs a `watchdog`"},
    {"workload", "wind_down", writes_without_majority,
     "a majority acknowledges each write, and accepts none of a former leader. For writes to a "
     "resource outside the cluster, write `acknowledged_by: resource`, with the guard `none` or "
     "`fencing`"},
    {"network", "keep_alive", has_connections, "it needs `transport: tcp`"},
    {"network", "duplicate order", has_datagrams,
     "with `transport: tcp`, each message arrives once and in order"},
};

static void look_at_client(struct look *l)
{
    const struct yaml *at = yaml_find(l->root, "settle", NULL);
    if (at != NULL && scenario_has_client(l->scenario) && l->scenario->settle == 0)
        tell(l, at,
             "with `settle: 0s`, the client never reads its writes back, so it cannot find a loss; "
             "remove that key");
}

static void look_at_needs(struct look *l)
{
    for (unsigned i = 0; i < sizeof needs / sizeof *needs; i++) {
        const struct yaml *map
            = needs[i].section == NULL ? l->root : yaml_find(l->root, needs[i].section, NULL);
        for (uint32_t k = 0; map != NULL && k < map->count; k++) {
            const struct yaml *key = map->entries[k].key;
            if (!has_word(needs[i].keys, key->text)
                || is_system_default(scenario_translation(l->scenario), key))
                continue;
            if (needs[i].are_used(l->scenario))
                is_used(l, key);
            else
                tell_idle(l, key, "`%s` has no effect: %s", key->text, needs[i].why);
        }
    }
}

static void look_at_homeless(struct look *l)
{
    const struct scenario *s = l->scenario;
    for (uint32_t i = 0; s->region_count > 0 && i < s->services; i++)
        if (s->region_of[s->nodes + i] == NODE_NONE) {
            tell(
                l, key_of(yaml_find(l->root, "cluster", NULL), "regions"),
                "the service s%u is in no region, so it survives the loss of every region, and has "
                "the local latency to every region unless a link sets another; add `store` to a "
                "region, as in `%.40s: [n1, store]`",
                i + 1, s->regions[0].name);
            return;
        }
}

#define NAMED_MAX 8u /* members in one note */

/* A spare gets no note, because it may never join. */
static void look_at_unplaced(struct look *l)
{
    const struct scenario *s = l->scenario;
    char names[NAMED_MAX * 16 + 32] = "";
    uint32_t count = 0;
    for (node_id id = 0; s->region_count > 0 && id < scenario_first_members(s); id++)
        if (s->region_of[id] == NODE_NONE && ++count <= NAMED_MAX)
            (void) snprintf(names + strlen(names), sizeof names - strlen(names), "%sn%u",
                            count > 1 ? ", " : "", id + 1);
    if (count > NAMED_MAX)
        (void) snprintf(names + strlen(names), sizeof names - strlen(names), " and %u more",
                        count - NAMED_MAX);
    if (count > 0)
        tell(l, key_of(yaml_find(l->root, "cluster", NULL), "regions"),
             "%s %s in no region, so the loss of a region never affects %s", names,
             count == 1 ? "is" : "are", count == 1 ? "it" : "them");
}

/* ---- All of it ------------------------------------------------------------------------------- */

/* X(name, function, topic, sentence) */
#define WARNINGS(X)                                                                                \
    X(late_heartbeats, look_at_rhythms, CLUSTER,                                                   \
      "the leader sends heartbeats so rarely that its followers time out and replace it")          \
    X(single_values, look_at_single_values, CLUSTER,                                               \
      "random timeouts need a range: with a single value, all members wait equally long, and "     \
      "their votes split repeatedly")                                                              \
    X(rivals, look_at_rivals, CLUSTER,                                                             \
      "so many members become candidates at a time that their votes split repeatedly")             \
    X(late_holders, look_at_leases, CLUSTER,                                                       \
      "the holder of a lease does not give up before others may take the lease, so two leaders "   \
      "act")                                                                                       \
    X(late_clients, look_at_built_in_overlap, GAPS,                                                \
      "a system's client gives up only after its lock has expired, whatever the settings are")     \
    X(no_connections, look_at_connections, CLUSTER,                                                \
      "a lock ends with its connection, but datagrams have no connections")                        \
    X(short_timeouts, look_at_round_trips, CLUSTER,                                                \
      "a timeout is shorter than a round trip between two nodes, so it ends before the answer "    \
      "arrives")                                                                                   \
    X(broken_bounds, look_at_bounds, SPELLING,                                                     \
      "an option is an upper bound of the latency, but more than 1 % of the messages take longer") \
    X(unequal_timeouts, look_at_failure_timeout, CLUSTER,                                          \
      "`failure_timeout` has no effect on the algorithm's times, or is too short for it")          \
    X(unequal_intervals, look_at_intervals, CLUSTER,                                               \
      "with version 2 of VRRP, members whose `advert_int` differs ignore each other")              \
    X(slow_join, look_at_joins, CLUSTER,                                                           \
      "a follower needs longer to sync with its leader than the limit allows, so it never joins")  \
    X(long_run, look_at_lengths, FILE,                                                             \
      "something happens at least a hundred million times in a run, so the simulation takes "      \
      "minutes or hours")                                                                          \
    X(crowd, look_at_crowds, CLUSTER,                                                              \
      "a thousand or more members all send to all members, which makes a million messages at a "   \
      "time")                                                                                      \
    X(large_cluster, look_at_large_clusters, GAPS,                                                 \
      "hundreds of members all send to all members, which makes a run slow")                       \
    X(many_initiators, look_at_initiators, CLUSTER,                                                \
      "so many initiators flood a complete graph that they send many millions of messages")        \
    X(one_election, look_at_one_election, FAULTS,                                                  \
      "an algorithm that holds only one election tolerates neither a crash nor a lost message")    \
    X(whole_rates, look_at_ones, CLUSTER, "a rate of 1 means 100%, but many people read it as 1%") \
    X(other_effects, look_at_effects, EFFECTS,                                                     \
      "the system does not use this value as it is: etcd counts whole ticks, and ZooKeeper "       \
      "limits the timeouts of its clients")                                                        \
    X(unknown_versions, look_at_versions, MODEL,                                                   \
      "Conclave does not know this version of the system, and uses the rules of the nearest one")  \
    X(ambiguous_samples, look_at_samples, SPELLING,                                                \
      "something in a file of samples or of a graph was skipped, renumbered or assumed")           \
    X(half_rules, look_at_rules, CLUSTER,                                                          \
      "one option follows etcd, but the others follow the Raft paper")                             \
    X(vendor, look_at_vendor, CLUSTER, "the system's documentation advises against this setting")  \
    X(trial, look_at_trial, CLUSTER,                                                               \
      "the system's documentation does not advise against these settings, but in short runs of "   \
      "the scenario, healthy leaders lost leadership")                                             \
    X(idle_weights, look_at_weights, CLUSTER,                                                      \
      "`cluster.weights` have an effect only if the quorum is weighted")                           \
    X(small_quorum, look_at_small_quorum, CLUSTER,                                                 \
      "a quorum of at most half the members allows two leaders")                                   \
    X(equal_weights, look_at_weighted_quorum, CLUSTER,                                             \
      "without `cluster.weights`, a weighted quorum is a majority")                                \
    X(idle_priorities, look_at_priorities, CLUSTER,                                                \
      "`cluster.priorities` have an effect only if the algorithm has priorities and they are "     \
      "switched on")                                                                               \
    X(unread_priorities, look_at_unread_priorities, SPELLING,                                      \
      "a program learns of `cluster.priorities` only if it asks for ranks")                        \
    X(priority_0, look_at_priority_0, CLUSTER,                                                     \
      "a member with priority 0 can lead, although 0 means the opposite in the system that the "   \
      "algorithm models")                                                                          \
    X(foreign_guards, look_at_guard, CLUSTER,                                                      \
      "`workload.guard: quorum` needs an algorithm that uses a quorum")                            \
    X(quorum_without_log, look_at_replication, GAPS,                                               \
      "with `replication: false`, a write that waits for a quorum is never acknowledged")          \
    X(unanswered_faults, look_at_answers, FAULTS,                                                  \
      "the faults `load` and `transfer` affect only some algorithms")                              \
    X(weak_health_checks, look_at_health_weights, CLUSTER,                                         \
      "a health check with a weight causes a failover only if another member preempts, and then "  \
      "has the higher priority")                                                                   \
    X(unchecked_health, look_at_health_faults, FAULTS,                                             \
      "the fault `unhealthy` causes a failover only if the members run a local health check")      \
    X(idle_faults, look_at_idle_faults, FAULTS,                                                    \
      "a fault can do nothing, because of its time, its amount or the nodes that it selects")      \
    X(idle_restarts, look_at_restarts, FAULTS,                                                     \
      "a `restart` has no effect on a node that no earlier fault has stopped")                     \
    X(idle_stalls, look_at_stalls, FAULTS,                                                         \
      "a `disk_stall` has no effect while nothing writes to the disk")                             \
    X(left_out_services, look_at_groups, FAULTS,                                                   \
      "if the groups of a partition name all members but only some services, no node can reach "   \
      "the other services")                                                                        \
    X(roles_without_place, look_at_group_roles, FAULTS,                                            \
      "if the groups of a partition name every member, a role such as `leader` changes their "     \
      "sizes")                                                                                     \
    X(services_without_region, look_at_homeless, FILE,                                             \
      "a service that is in no region survives the loss of every region, and has the local "       \
      "latency to every region unless a link sets another")                                        \
    X(members_without_region, look_at_unplaced, GAPS,                                              \
      "a member that is in no region survives the loss of every region")                           \
    X(regions_without_service, look_at_store_regions, FILE,                                        \
      "the services go in turn to the regions that list `store`, so a region can get none")        \
    X(one_way_links, look_at_ways_back, GAPS,                                                      \
      "a link with `from` and `to` sets no latency for the way back")                              \
    X(regions_without_distance, look_at_distances, GAPS,                                           \
      "without `network.links`, messages between regions are as fast as those inside one")         \
    X(single_groups, look_at_single_groups, GAPS,                                                  \
      "`partition: [n4, n5]` makes a group of each node, and one more of the rest")                \
    X(cut_faults, look_at_cut_faults, GAPS,                                                        \
      "`duration` ends a fault or its recovery early, or the faults of `chaos` are shorter than "  \
      "the timeout")                                                                               \
    X(fixed_phase, look_at_phase, GAPS,                                                            \
      "if a plug-in's timers are the same with every seed, a fault at a fixed time biases "        \
      "the failover time")                                                                         \
    X(uncounted_elections, look_at_spurious, NAMES,                                                \
      "spurious_elections leaves out the elections after pauses and partitions of the leader")     \
    X(self_comparisons, look_at_self_comparisons, FILE,                                            \
      "a word such as `all` means the same node on both sides of a comparison")                    \
    X(work_after_release, look_at_release, SPELLING,                                               \
      "`wind_down` is the work that goes on after the release of a lease, not before it")          \
    X(failover_without_work, look_at_failover_tests, FILE,                                         \
      "failover_time leaves out warm-ups, which downtime counts")                                  \
    X(default_grace, look_at_grace, FAULTS,                                                        \
      "the default `grace` of a shutdown ends a longer `wind_down`")                               \
    X(needs_tcp, look_at_transport, GAPS, "an option has no effect with datagrams")                \
    X(idle_options, look_at_switches, CLUSTER,                                                     \
      "the options of a technique have no effect while the technique is switched off")             \
    X(idle_overrides, look_at_overrides, CLUSTER,                                                  \
      "the services ignore an option of a single node, such as their number or a session timeout") \
    X(idle_sections, look_at_sections, NAMES,                                                      \
      "the section of an algorithm has no effect while another algorithm runs")                    \
    X(unknown_sections, look_at_unknown_sections, CLUSTER,                                         \
      "a section with an unknown name has no effect, unless a plug-in of that name runs")          \
    X(idle_changes, look_at_changes, FILE,                                                         \
      "a variant or --set changes an algorithm, a system or a `failure_timeout` that none of its " \
      "runs uses")                                                                                 \
    X(inherited_draws, look_at_inherited_draws, CLUSTER,                                           \
      "the `draw` of a base replaces a value of the file that extends it")                         \
    X(drawn_values, look_at_own_draws, NAMES, "`draw` replaces a value of the same file")          \
    X(misleading_metrics, look_at_metric_names, NAMES,                                             \
      "election_time does not measure a failover")                                                 \
    X(percentile_of_one_run, look_at_percentiles, NAMES,                                           \
      "a percentile under `expect` is that of a single run")                                       \
    X(quotient_as_rate, look_at_quotients, FILE,                                                   \
      "under `expect`, `1/24h` and `5m/30d` are quotients, not rates")                             \
    X(unconverted_rates, look_at_conversions, GAPS,                                                \
      "an expectation converts between hours and seconds by hand, so it is computed as written")   \
    X(unmeasured, look_at_unmeasured, FILE,                                                        \
      "an expectation tests nothing if it is always true, or if the scenario cannot have its "     \
      "metric, as one about writes without a `workload`")                                          \
    X(idle_keys, look_at_needs, FILE,                                                              \
      "keys of `cluster`, `chaos`, `workload` and `network`, and `heal`, have no effect while "    \
      "the part that they configure is off")                                                       \
    X(unread_writes, look_at_client, FILE,                                                         \
      "the `client` of a server file reads its writes back only during `settle`")

#define WARNING_KIND(name, look, topic, about) {#name, about, WARNING_ON_##topic},
const struct warning_kind warning_kinds[] = {WARNINGS(WARNING_KIND){NULL, NULL, 0}};

#define WARNING_LOOK(name, look, topic, about) look,
static void (*const looks[])(struct look *l) = {WARNINGS(WARNING_LOOK)};

static void find_parts(struct look *l)
{
    const struct scenario *s = l->scenario;
    l->parts[0]
        = (struct part){s->algorithm, s->config, yaml_find(l->root, s->algorithm->name, NULL)};
    l->part_count = 1;
    const struct field *field = guest_field(s->algorithm);
    if (field == NULL)
        return;
    const struct guest_option *guest
        = (const struct guest_option *) (const void *) ((const char *) s->config + field->offset);
    if (guest->algorithm != NULL)
        l->parts[l->part_count++] = (struct part){guest->algorithm, guest->config,
                                                  yaml_find(l->root, guest->algorithm->name, NULL)};
}

void warning_list_add(struct warning_list *list, const struct scenario *scenario, bool tells)
{
    struct look l
        = {.list = list, .scenario = scenario, .root = scenario_tree(scenario), .tells = tells};
    find_parts(&l);
    for (l.kind = 0; l.kind < sizeof looks / sizeof *looks; l.kind++) {
        l.setting = NULL;
        l.basis = BASIS_MODEL;
        if ((warning_kinds[l.kind].topic & list->skipped) == 0)
            looks[l.kind](&l);
    }
}
