/* The heading, the order of the rows, and the rows about the cluster, its clients and its tests. */
#include "analysis/runner/scenario_text/model.h"

#include <string.h>

#include "analysis/base/text.h"
#include "analysis/runner/scenario_text/rows.h"
#include "scenarios/language/read/reader.h"
#include "scenarios/language/text/characters.h"
#include "sim/cluster/needs.h"

#define GROUPS_MAX 8u
#define TESTS_MAX 4u
#define VARIANTS_MAX 6u
#define ROW_COLUMNS (MODEL_COLUMNS - MODEL_INDENT)
constexpr int NAME_COLUMNS = 28;

static void write_heading(const struct model *m)
{
    const struct scenario *s = m->s;
    fprintf(m->out, "%s%s: %s, %s", s->title,
            *s->variant != '\0' ? TEXT(m, " (%s)", s->variant) : "",
            *s->system != '\0' ? s->system : s->algorithm->title,
            phrase_counted(scenario_first_members(s), "node").text);
    if (s->spares > 0)
        fprintf(m->out, " and %s", phrase_counted(s->spares, "spare").text);
    fprintf(m->out, ", %s",
            s->ends_with_steps ? "until the last step" : model_time(s->duration).text);
    if (s->settle > 0)
        fprintf(m->out, ", then %s %s", model_time(s->settle).text,
                s->heal == HEAL_ALL ? "without faults" : "in which only a majority is healed");
    fputs("\n\n", m->out);
}

/* ---- The cluster ----------------------------------------------------------------------------- */

/* The nodes that are in this group, which can be NODE_NONE. */
static const char *nodes_in(const struct model *m, const uint32_t *group_of, uint32_t group)
{
    bool *is_in = arena_array(m->arena, m->s->nodes + m->s->services, sizeof *is_in);
    for (node_id id = 0; id < m->s->nodes + m->s->services; id++)
        is_in[id] = group_of[id] == group;
    return model_nodes(m, is_in);
}

/* Regions or machines, and then `rest`. */
static void write_groups(struct model *m, const struct region *groups, uint32_t count,
                         const uint32_t *group_of, const char *rest)
{
    const char *line = "";
    for (uint32_t i = 0; i <= count; i++) {
        const char *part = rest;
        if (i < count && i == GROUPS_MAX) {
            part = TEXT(m, "and %u more", count - i);
            i = count - 1;
        } else if (i < count) {
            const char *nodes = nodes_in(m, group_of, i);
            part = TEXT(m, "%s: %s", groups[i].name, *nodes != '\0' ? nodes : "no node");
        }
        if (text_width(line) + 3 + text_width(part) > ROW_COLUMNS) {
            model_line(m, "%s", line);
            line = "";
        }
        line = model_join(m, line, "   ", part);
    }
    model_line(m, "%s", line);
}

static void write_nodes(struct model *m)
{
    const struct scenario *s = m->s;
    const char *rest = nodes_in(m, s->region_of, NODE_NONE);
    m->label = "nodes";
    write_groups(m, s->regions, s->region_count, s->region_of,
                 s->region_count > 0 && *rest != '\0' ? TEXT(m, "in no region: %s", rest) : rest);
    m->label = "machines";
    write_groups(m, s->hosts, s->host_count, s->host_of, "");
}

/* A row for a key whose value means what it says. */
static void write_key(struct model *m, const struct yaml *section, const char *key)
{
    const struct yaml *value = yaml_find(section, key, NULL);
    m->label = key;
    if (value != NULL && !yaml_is_empty(value))
        model_line(m, "%s", model_yaml(m, value));
}

static void write_leader(struct model *m)
{
    const struct scenario *s = m->s;
    const struct leader_needs needs = needs_of(s);
    const struct yaml *cluster = yaml_find(m->root, "cluster", NULL);
    const uint32_t members = scenario_first_members(s);
    const char *leader = model_worded(m, "leader");
    m->label = text_width(leader) <= MODEL_LABEL_MAX ? leader : "to lead";
    if (needs.what == NEEDS_MAJORITY || needs.what == NEEDS_COUNT)
        model_line(m, "needs %u of %s", needs.what == NEEDS_COUNT ? needs.count : members / 2 + 1,
                   phrase_counted(members, "node").text);
    else
        model_line(m, "needs %s",
                   needs.what == NEEDS_STORE ? "the store"
                                             : model_worded(m, leader_need_texts[needs.what]));
    if (s->campaigns == CAMPAIGNS_MANUAL)
        model_line(m, "is elected only after a `campaign`");
    const struct yaml *priorities = yaml_find(cluster, "priorities", NULL);
    m->label = "priorities";
    if (priorities != NULL)
        model_line(m, "%s; the highest is preferred", model_yaml(m, priorities));
    write_key(m, cluster, "weights");
}

/* ---- Clients and tests ----------------------------------------------------------------------- */

static const char *acknowledger(const struct model *m)
{
    if (workload_writes_outside(&m->s->workload))
        return "a resource outside the cluster";
    return workload_asks_majority(&m->s->workload) ? "a majority" : model_worded(m, "the leader");
}

static void write_writes(struct model *m)
{
    static const char *const guards[] = {[GUARD_NONE] = "nothing rejects",
                                         [GUARD_FENCING] = "fencing tokens reject",
                                         [GUARD_QUORUM] = "the quorum rejects"};
    static const char *const unused[] = {[GUARD_NONE] = "nothing",
                                         [GUARD_FENCING] = "fencing tokens",
                                         [GUARD_QUORUM] = "the quorum"};
    const struct scenario *s = m->s;
    const struct workload *load = &s->workload;
    m->label = "writes";
    if (scenario_has_client(s))
        model_line(m, "those of the server file's client");
    else if (load->interval == 0)
        model_line(m, "none; %s would reject those of a stale leader", unused[load->guard]);
    else if (load->kind == WORKLOAD_LOCK)
        model_line(m, "every %s, under a lock with %s; %s those of a stale holder",
                   model_time(load->interval).text, phrase_counted(load->clients, "client").text,
                   guards[load->guard]);
    else
        model_line(m, "every %s, acknowledged by %s; %s those of a stale leader",
                   model_time(load->interval).text, acknowledger(m), guards[load->guard]);
}

static sim_ns shortest_grace(const struct scenario *s)
{
    sim_ns shortest = SIM_FOREVER;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct fault_spec *f = &s->faults[i];
        if ((fault_kinds[f->kind]->effects & FAULT_SHUTS_DOWN) != 0
            && f->arguments.grace < shortest)
            shortest = f->arguments.grace;
    }
    return shortest;
}

static void write_work(struct model *m)
{
    const struct workload *load = &m->s->workload;
    m->label = "work";
    if (distribution_upper(&load->warm_up) > 0)
        model_line(m, "a new leader warms up for %s before it works",
                   model_distribution(m, &load->warm_up));
    if (distribution_upper(&load->wind_down) > 0)
        model_line(m,
                   workload_asks_majority(load)
                       ? "the wind-down of %s has no effect: a majority acknowledges writes"
                       : "a leader keeps working for %s after it steps down or is stopped",
                   model_distribution(m, &load->wind_down));
    const sim_ns grace = shortest_grace(m->s);
    if (grace < distribution_upper(&load->wind_down) && !workload_asks_majority(load))
        model_line(m, "the `grace` of a shutdown ends that work after %s", model_time(grace).text);
    if (load->watchdog > 0)
        model_line(
            m, "a watchdog kills a leader after %s without a successful write; restart after %s",
            model_time(load->watchdog).text, model_time(load->restart_after).text);
}

static const char *first_tests(const struct model *m, const char *const *texts, uint32_t count)
{
    const char *text = "";
    for (uint32_t i = 0; i < count && i < TESTS_MAX; i++)
        text = model_join(m, text, "; ", texts[i]);
    return count > TESTS_MAX ? TEXT(m, "%s; and %u more", text, count - TESTS_MAX) : text;
}

static void write_tests(struct model *m)
{
    const struct scenario *s = m->s;
    const struct yaml *objectives = yaml_find(m->root, "objectives", NULL);
    const uint32_t expected = scenario_expect_count(s),
                   wanted = objectives != NULL ? objectives->count : 0;
    const char *texts[TESTS_MAX] = {0};
    m->label = "tests";
    for (uint32_t i = 0; i < expected && i < TESTS_MAX; i++)
        texts[i] = TEXT(m, "%s%s", s->expectations[i].sometimes ? "sometimes " : "",
                        s->expectations[i].text);
    if (expected > 0)
        model_line(m, "in each run: %s", first_tests(m, texts, expected));
    for (uint32_t i = 0; i < wanted && i < TESTS_MAX; i++)
        texts[i] = model_yaml(m, objectives->entries[i].value);
    if (wanted > 0)
        model_line(m, "over all runs: %s", first_tests(m, texts, wanted));
    if (expected + wanted == 0)
        model_line(m, s->step_count > 0 ? "the steps, and the invariants" : "only the invariants");
    write_key(m, m->root, "runs");
}

/* ---- Variants -------------------------------------------------------------------------------- */

/* At most so many columns. */
static const char *shortened(const struct model *m, const char *text, int columns)
{
    if (text_width(text) <= columns)
        return text;
    return TEXT(m, "%.*s…", (int) utf8_fit(text, columns - 1), text);
}

static const char *differences(const struct model *m, const struct yaml *set)
{
    const char *text = "", *tests = "";
    for (uint32_t i = 0; set != NULL && i < set->count; i++) {
        const struct yaml_entry *e = &set->entries[i];
        if (strcmp(e->key->text, "expect") == 0 || strcmp(e->key->text, "objectives") == 0)
            tests = "other tests";
        else
            text = model_join(m, text, ", ",
                              TEXT(m, "%s: %s", e->key->text, model_yaml(m, e->value)));
    }
    text = model_join(m, text, ", ", tests);
    return *text != '\0' ? text : "as above";
}

static void write_variants(struct model *m)
{
    const struct yaml *list = yaml_find(m->root, "variants", NULL);
    const uint32_t count = list != NULL ? list->count : 0;
    const uint32_t shown = count > VARIANTS_MAX ? VARIANTS_MAX - 1 : count;
    struct model_pair pairs[VARIANTS_MAX] = {0};
    int width = 0;
    for (uint32_t i = 0; i < shown; i++) {
        const struct yaml *name = yaml_find(list->entries[i].value, "name", NULL);
        pairs[i].left = shortened(m, model_yaml(m, name), NAME_COLUMNS);
        width = text_width(pairs[i].left) > width ? text_width(pairs[i].left) : width;
    }
    for (uint32_t i = 0; i < shown; i++)
        pairs[i].right
            = shortened(m, differences(m, yaml_find(list->entries[i].value, "set", NULL)),
                        ROW_COLUMNS - 3 - width);
    m->label = "variants";
    model_pairs(m, pairs, shown);
    if (count > shown)
        model_line(m, "and %u more", count - shown);
    m->label = "draws";
    if (scenario_draws(m->s))
        model_line(m, "each seed draws other settings; these are those of seed %llu",
                   (unsigned long long) m->s->seed);
}

static void write_samples(struct model *m, const struct sample_files *files)
{
    m->label = "samples";
    for (size_t i = 0; i < files->count; i++) {
        const struct sample_file *f = &files->all[i];
        const char *source = f->path;
        if (f->column != NULL)
            source = TEXT(m, "%s, column `%s`", f->path, shortened(m, f->column, NAME_COLUMNS));
        text_distrust(source);
        model_line(m, "%s: median %s, max %s", source, phrase_time(f->median).text,
                   phrase_time(f->max).text);
    }
}

const char *model_text(struct arena *arena, const struct scenario *scenario,
                       const struct sample_files *samples)
{
    struct builder rows, fitted;
    struct model m
        = {scenario, scenario_tree(scenario), arena, builder_open(&rows, arena), .label = ""};
    write_heading(&m);
    write_nodes(&m);
    write_leader(&m);
    model_network(&m);
    model_settings(&m);
    write_key(&m, m.root, "clock");
    write_key(&m, m.root, "disk");
    model_faults(&m);
    write_samples(&m, samples);
    write_writes(&m);
    write_work(&m);
    write_tests(&m);
    write_variants(&m);
    model_origins(&m);
    const char *text = builder_close(&rows);
    text_fit(builder_open(&fitted, arena), text, MODEL_COLUMNS);
    return builder_close(&fitted);
}

/* ---- In brief -------------------------------------------------------------------------------- */

static bool has_only_regions(const struct selector *selector)
{
    for (uint32_t i = 0; i < selector->count; i++)
        if (selector->items[i].kind != SELECTOR_REGION)
            return false;
    return selector->count > 0;
}

static bool joins_regions(const struct link_rule *rule)
{
    return has_only_regions(&rule->from) && has_only_regions(&rule->to)
           && rule->from.items->index != rule->to.items->index;
}

/* The range of the links' own latencies. One that has no bounds counts with its mean. */
static const char *links_briefly(const struct model *m)
{
    struct sim_range all = {SIM_FOREVER, 0};
    bool are_between_regions = true, has_means = false;
    for (uint32_t i = 0; i < m->s->link_count; i++) {
        const struct link_rule *rule = &m->s->links[i];
        const struct distribution *d = &rule->conditions.latency;
        if (!rule->conditions.has_latency)
            continue;
        const bool is_range = d->kind == DISTRIBUTION_UNIFORM;
        const sim_ns least = is_range ? d->a : distribution_mean(d), most = is_range ? d->b : least;
        all.min = least < all.min ? least : all.min;
        all.max = most > all.max ? most : all.max;
        has_means |= !is_range && d->kind != DISTRIBUTION_CONSTANT;
        are_between_regions &= joins_regions(rule);
    }
    if (all.min > all.max)
        return "";
    return TEXT(m, "%s%s %s", model_range(all).text, has_means ? " on average" : "",
                are_between_regions ? "between regions" : "on some links");
}

struct model_brief model_brief(struct arena *arena, const struct scenario *s)
{
    const struct model m = {s, scenario_tree(s), .arena = arena, .is_brief = true};
    const bool has_timeout = model_has_failure_timeout(&m);
    const char *transport = s->transport == TRANSPORT_TCP ? "TCP" : "datagrams";
    struct model_brief brief
        = {.facts
           = {[FACT_DESIGN] = TEXT(&m, "%s", *s->system != '\0' ? s->system : s->algorithm->title),
              [FACT_NODES] = TEXT(&m, "%s", phrase_counted(scenario_first_members(s), "node").text),
              [FACT_TOPOLOGY]
              = scenario_has_topology(s) ? TEXT(&m, "topology %s", s->topology_name) : "",
              [FACT_TIMEOUT]
              = has_timeout ? TEXT(&m, "timeout %s", model_time(s->failure_timeout).text) : "",
              [FACT_TRANSPORT] = transport,
              [FACT_LATENCY] = TEXT(&m, "latency %s", model_distribution(&m, &s->network.latency)),
              [FACT_LINKS] = links_briefly(&m),
              [FACT_LOSS] = model_loss_briefly(&m)},
           .duration = s->ends_with_steps ? "" : TEXT(&m, "%s", model_time(s->duration).text)};
    const char *hiccups[HICCUPS_ONE_WORD + 1];
    for (enum hiccup_form form = HICCUPS_WHOLE; form <= HICCUPS_ONE_WORD; form++)
        hiccups[form] = model_hiccups_briefly(&m, form);
    for (unsigned untimed = BRIEF_FAULT_FORMS; untimed-- > 0;) { /* ends with the whole one */
        brief.schedule = model_faults_briefly(&m, untimed);
        for (unsigned i = untimed; i < BRIEF_FORMS; i += BRIEF_FAULT_FORMS)
            brief.faults[i] = model_join(&m, brief.schedule, "; ", hiccups[i / BRIEF_FAULT_FORMS]);
    }
    brief.hiccups = hiccups[HICCUPS_WHOLE];
    return brief;
}
