#include "analysis/operate/import/write.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/operate/import/misconfigurations.h"
#include "analysis/operate/import/side_files.h"
#include "analysis/operate/import/summary.h"
#include "analysis/problems/misconfiguration.h"
#include "analysis/settings/fixes.h"
#include "scenarios/language/read/assumed.h"
#include "scenarios/language/read/inputs.h"
#include "scenarios/language/systems/translation.h"
#include "scenarios/language/text/units.h"
#include "sim/cluster/needs.h"
#include "sim/cluster/times.h"
#include "sim/observe/assumptions.h"
#include "sim/observe/properties.h"

#define COMMENT_COLUMN 46
#define DRAFT_LINES_MAX 4096u
#define USUAL_LATENCY "200us..500us"
#define PLAYED_MAX HOUR /* of a recording, so that a run stays quick */

/* The text, and where the value in each of its lines comes from. */
struct draft {
    struct arena *arena;
    FILE *out;
    unsigned line; /* the next one, from 1 */
    const struct item *origins[DRAFT_LINES_MAX];
    /* For a line whose value goes on behind its first word: the error, without that text. */
    const char *discreet[DRAFT_LINES_MAX];
    FILE *assumed; /* takes the entries of `assumed:` */
    bool omits_guesses;
    /* As the draft before this one has shown: */
    bool checks_health, lacks_safety;
    sim_ns partition_max;
};

void draft_line(struct draft *d, const struct item *origin, const char *comment, const char *format,
                ...)
{
    va_list arguments;
    va_start(arguments, format);
    const bool empty_line = *format == '\n';
    const int width = vfprintf(d->out, format, arguments) - empty_line;
    va_end(arguments);
    d->line += empty_line;
    if (comment != NULL || origin != NULL)
        fprintf(d->out, "%*s# ", width < COMMENT_COLUMN ? COMMENT_COLUMN - width : 2, "");
    if (origin != NULL && origin->line > 0)
        fprintf(d->out, "%s:%u", origin->file->shown, origin->line);
    else if (origin != NULL)
        fputs(origin->file->shown, d->out);
    if (comment != NULL)
        fprintf(d->out, "%s%s", origin != NULL ? ": " : "", comment);
    fputc('\n', d->out);
    if (d->line < DRAFT_LINES_MAX)
        d->origins[d->line] = origin;
    d->line++;
}

void draft_value(struct draft *d, const struct item *origin, const char *comment,
                 const char *indent, const char *key, const char *value)
{
    struct builder b;
    if (origin != NULL && origin->file->text != NULL && value_goes_on(value)
        && d->line < DRAFT_LINES_MAX)
        d->discreet[d->line] = arena_format(d->arena, "`%s` cannot have the value `%s`",
                                            clean_name(origin->name), value_shown(value).text);
    yaml_write_text(builder_open(&b, d->arena), value);
    draft_line(d, origin, comment, "%s%s: %s", indent, key, builder_close(&b));
}

void draft_assume(struct draft *d, const char *key, const char *value)
{
    fprintf(d->assumed, "  %s:%s%s\n", key, *value != '\0' ? " " : "", value);
}

/* ---- The cluster ----------------------------------------------------------------------------- */

/* The value as a scenario writes it. */
static const char *value_of(const struct draft *d, const struct cluster *c, const struct given *g)
{
    char size[UNIT_TEXT_MAX];
    return arena_format(d->arena, "%s", size_with_unit(g->setting->value, given_value(c, g), size));
}

static void write_priorities(struct draft *d, const struct cluster *c)
{
    const bool is_tag = *profile_text(&c->profile, "priority_tag") != '\0';
    bool any = false;
    for (uint32_t i = 0; i < c->nodes.count; i++) {
        const struct member *m = &c->members[i];
        if (m->priority == NULL || m->last)
            continue;
        if (!any)
            draft_line(d, NULL, NULL, "  priorities:");
        any = true;
        const char *value = m->priority->value;
        if (is_tag)
            value = arena_format(d->arena, "%lld", strtoll(value, NULL, 10) - 1);
        draft_value(d, m->priority, is_tag ? "one less, because 0 is the default here" : NULL,
                    "    ", phrase_format("n%u", i + 1).text, value);
    }
}

static void begin_override(struct draft *d, uint32_t node, uint32_t *last)
{
    if (*last == NO_NODE)
        draft_line(d, NULL, NULL, "  overrides:");
    if (*last != node)
        draft_line(d, NULL, NULL, "    n%u:", node + 1);
    *last = node;
}

/* The settings in which a member differs from the others. */
static void write_overrides(struct draft *d, const struct cluster *c, const struct machines *m)
{
    uint32_t last = NO_NODE;
    for (uint32_t node = 0; node < c->nodes.count; node++) {
        const struct config *config = c->configs, *end = c->configs + c->config_count;
        while (config < end && config->node != node)
            config++;
        if (m->syncs != NULL && m->syncs[node].text != NULL) {
            begin_override(d, node, &last);
            draft_line(d, NULL, m->syncs[node].comment, "      disk.sync: %s", m->syncs[node].text);
        }
        for (uint32_t k = 0; config < end && k < c->setting_count; k++) {
            const struct given *g = &config->given[k];
            if (strcmp(given_value(c, g), given_value(c, &c->given[k])) == 0)
                continue;
            begin_override(d, node, &last);
            const char *key
                = arena_format(d->arena, "%s.%s", c->profile.system.name, g->setting->key->text);
            draft_value(d, g->item, g->item == NULL ? "its default" : g->why, "      ", key,
                        value_of(d, c, g));
        }
    }
}

static void write_shared_machines(struct draft *d, const struct cluster *c)
{
    draft_line(d, c->together, "these run together", "  machines:");
    for (uint32_t machine = 1; machine <= c->machine_count; machine++) {
        struct builder b;
        FILE *out = builder_open(&b, c->input.arena);
        for (uint32_t i = 0, count = 0; i < c->nodes.count + c->watchers.count; i++)
            if (c->machines[i] == machine)
                fprintf(out, "%s%c%u", count++ > 0 ? ", " : "", i < c->nodes.count ? 'n' : 's',
                        1 + (i < c->nodes.count ? i : i - c->nodes.count));
        const char *processes = builder_close(&b);
        if (*processes != '\0')
            draft_line(d, NULL, NULL, "    m%u: [%s]", machine, processes);
    }
}

static void write_cluster(struct draft *d, const struct cluster *c,
                          const struct scenario_parts *parts, const struct machines *m)
{
    const struct ping *ping = parts->ping;
    const char *names = member_names(d->arena, c), *origin = *names != '\0' ? names : c->nodes.why;
    draft_line(d, NULL, NULL, "\ncluster:");
    if (parts->nodes_origin != NULL)
        draft_line(d, NULL, parts->nodes_origin, "  nodes: %u", c->nodes.count);
    else
        draft_line(d, c->nodes.item, origin, "  nodes: %u", c->nodes.count);
    if (c->nodes_guessed || parts->nodes_guessed)
        draft_assume(d, "cluster.nodes", phrase_format("%u", c->nodes.count).text);
    if (ping != NULL && ping->region_count > 0)
        draft_line(d, NULL, NULL, "  regions:");
    for (uint32_t i = 0; ping != NULL && i < ping->region_count; i++)
        draft_line(d, NULL, NULL, "    %s: [%s]", ping->regions[i].name, ping->regions[i].nodes);
    if (c->together != NULL)
        write_shared_machines(d, c);
    write_priorities(d, c);
    write_overrides(d, c, m);
}

/* A whole configuration without the setting shows that its default counts. */
static bool is_guess(const struct cluster *c, const struct given *g)
{
    return g->item == NULL && (c->input.file_count == 0 || c->settings_elsewhere)
           && !profile_has(&c->profile, "minor", g->setting->key->text);
}

static void assume_setting(struct draft *d, const struct cluster *c, const char *name,
                           const char *value)
{
    struct builder b;
    yaml_write_text(builder_open(&b, d->arena), value);
    const char *quoted = builder_close(&b);
    draft_assume(d, arena_format(d->arena, "%s.%s", c->profile.system.name, name), quoted);
}

static void write_store(struct draft *d, const struct cluster *c)
{
    const struct counted *store = &c->store_nodes;
    draft_line(d, NULL, NULL, "  store: replicated");
    draft_line(d, store->item, store->why, "  store_nodes: %u", store->count);
    if (c->store_guessed)
        assume_setting(d, c, "store_nodes", phrase_format("%u", store->count).text);
}

static void assume_left_out(struct draft *d, const struct cluster *c)
{
    for (uint32_t i = 0; i < c->left_out_count; i++) {
        struct builder b;
        yaml_write_text(builder_open(&b, d->arena), c->left_out[i].effect);
        const char *quoted = builder_close(&b);
        draft_assume(d, arena_format(d->arena, LEFT_OUT_PREFIX "%s", c->left_out[i].name), quoted);
    }
}

static void write_system(struct draft *d, const struct cluster *c)
{
    bool any = c->last_count > 0 || c->watchers.count > 0 || c->store_nodes.count > 1;
    for (uint32_t i = 0; i < c->setting_count; i++)
        any |= c->given[i].value != NULL || is_guess(c, &c->given[i]);
    draft_line(d, c->version, any ? NULL : "with its defaults", "\nsystem: %s", c->system_text);
    if (any)
        draft_line(d, NULL, NULL, "%s:", c->profile.system.name);
    for (const struct given *g = c->given; g < c->given + c->setting_count; g++) {
        const char *name = g->setting->key->text;
        if (d->omits_guesses && g->item != NULL && g->item->file->text == NULL)
            continue; /* the scenario has this value itself */
        if (g->value != NULL)
            draft_value(d, g->item, g->why, "  ", name, value_of(d, c, g));
        else if (is_guess(c, g) && !d->omits_guesses)
            draft_value(d, NULL, "a guess: the default", "  ", name, value_of(d, c, g));
        if (is_guess(c, g))
            assume_setting(d, c, name, value_of(d, c, g));
    }
    if (c->store_nodes.count > 1)
        write_store(d, c);
    if (c->last_count > 0)
        draft_line(d, c->members[c->nodes.count - 1].item, NULL, "  %s: %u",
                   profile_key(&c->profile, "last")->entries[0].key->text, c->last_count);
    if (c->watchers.count == 0 || (c->watchers_guessed && d->omits_guesses))
        return;
    const char *watchers = profile_key(&c->profile, "counts")->entries[0].key->text;
    draft_line(d, c->watchers.item, c->watchers.why, "  %s: %u", watchers, c->watchers.count);
    if (c->watchers_guessed)
        assume_setting(d, c, watchers, phrase_format("%u", c->watchers.count).text);
}

/* ---- Network, faults, expectation ------------------------------------------------------------ */

static void write_network(struct draft *d, const struct cluster *c,
                          const struct scenario_parts *parts, const struct machines *m)
{
    const struct ping *ping = parts->ping;
    draft_line(d, NULL, NULL, "\nnetwork:");
    if (parts->needs_datagrams)
        draft_line(d, NULL, "so that a partition can be one-way", "  transport: datagram");
    if (c->unreachable != NULL) {
        draft_line(d, c->unreachable, "members have the same address and port", "  loss: 100%%");
        return;
    }
    if (ping == NULL && m->latency.text != NULL) {
        draft_line(d, NULL, m->latency.comment, "  latency: %s", m->latency.text);
        return;
    }
    if (ping == NULL) {
        draft_line(d, NULL, "a guess: one data centre; `--ping FILE` has real ones",
                   "  latency: " USUAL_LATENCY);
        draft_assume(d, "network.latency", USUAL_LATENCY);
        return;
    }
    draft_line(d, NULL, ping->comment, "  latency: %s", ping->all.latency);
    if (*ping->all.loss != '\0')
        draft_line(d, NULL, NULL, "  loss: %s", ping->all.loss);
    if (ping->link_count > 0)
        draft_line(d, NULL, NULL, "  links:");
    for (uint32_t i = 0; i < ping->link_count; i++) {
        const struct ping_link *l = &ping->links[i];
        const char *ends = l->is_directed
                               ? arena_format(d->arena, "from: %s, to: %s", l->from, l->to)
                               : arena_format(d->arena, "between: [%s, %s]", l->from, l->to);
        draft_line(d, NULL, l->comment, "    - {%s, latency: %s%s%s}", ends, l->values.latency,
                   *l->values.loss != '\0' ? ", loss: " : "", l->values.loss);
    }
}

static void write_machines(struct draft *d, const struct cluster *c, const struct machines *m)
{
    bool needed = m->syncs == NULL;
    for (uint32_t i = 0; !needed && i < c->nodes.count; i++)
        needed = m->syncs[i].text == NULL;
    if (m->sync.text != NULL && needed) {
        draft_line(d, NULL, NULL, "\ndisk:");
        draft_line(d, NULL, m->sync.comment, "  sync: %s", m->sync.text);
    }
    if (m->recording_count > 0)
        draft_line(d, NULL, NULL, "\nhiccups:");
    for (unsigned i = 0; i < m->recording_count; i++) {
        const struct recorded_file *r = &m->recordings[i];
        const char *label
            = r->source.node != NO_NODE ? member_label(&c->members[r->source.node]) : "";
        draft_value(d, NULL, NULL, "  - ", "recorded", r->name);
        if (r->source.node == NO_NODE)
            draft_line(d, NULL, NULL, "    of: all");
        else
            draft_line(d, NULL, *label != '\0' ? label : NULL, "    of: n%u", r->source.node + 1);
    }
}

/* The shortest of the usual times that is not less. */
static sim_ns rounded_up(sim_ns time)
{
    static const int seconds[] = {2, 5, 10, 15, 20, 30, 40, 60, 90, 120, 180, 300, 600, 1200, 3600};
    for (size_t i = 0; i < sizeof seconds / sizeof *seconds; i++)
        if (time <= seconds[i] * SECOND)
            return seconds[i] * SECOND;
    return (time / HOUR + 1) * HOUR;
}

/* The time is drawn, so that the fault meets each moment between two heartbeats. */
static void write_fault(struct draft *d, sim_ns at, sim_ns pace, sim_ns length, const char *what,
                        const char *comment)
{
    const char *fault = arena_format(d->arena, "  - {at: %s..%s, for: %s, %s}", exact_time(at).text,
                                     exact_time(at + pace).text, exact_time(length).text, what);
    draft_line(d, NULL, comment, "%s", fault);
    fprintf(d->assumed, "  %s\n", fault);
}

/* As keepalived does if it tracks a script. The first draft has no scenario to ask yet. */
static bool checks_health(const struct scenario *s)
{
    if (s == NULL || s->algorithm->health_rule == NULL)
        return false;
    for (node_id id = 0; id < s->nodes; id++)
        if (s->algorithm->health_rule(s->configs[id], s->priorities[id]).reaction != HEALTH_IGNORED)
            return true;
    return false;
}

/* As for keepalived: whatever its leaders do, they violate no safety invariant. */
static bool lacks_safety(const struct scenario *s)
{
    if (s == NULL)
        return false;
    struct assumptions declared;
    assumptions_open(&declared, s);
    return (declared.properties & ~properties_guaranteed(OF_LIVENESS)) == 0;
}

/* If a node needs nobody to lead, a partition that outlasts the timeout is split brain with any
 * settings. A guessed fault must not break the goal in that way. */
static sim_ns partition_max(const struct scenario *s)
{
    if (s == NULL || needs_of(s).what != NEEDS_NOBODY)
        return SIM_FOREVER;
    return (times_election_timeout(s) / 4 + MILLISECOND - 1) / MILLISECOND * MILLISECOND;
}

static void write_goals(struct draft *d, const struct cluster *c)
{
    const char *own = profile_text(&c->profile, "goal");
    draft_line(d, NULL, NULL, "\nexpect:");
    draft_line(d, NULL, "add your own limits; `tune` keeps them", "  - safety_violations == 0");
    if (d->lacks_safety)
        draft_line(d, NULL, "the system has no safety invariant", "  - %s",
                   *own != '\0' ? own : "split_brain == 0");
}

static void write_faults(struct draft *d, const struct cluster *c, sim_ns pace)
{
    const char *own = profile_text(&c->profile, "failure");
    const char *failure = *own != '\0' ? own : "kill";
    const char *what = arena_format(d->arena, "%s: leader", failure);
    draft_line(d, NULL, NULL, "\nfaults:");
    draft_assume(d, "faults", "");
    write_fault(d, 2 * pace, pace, pace, what, "the leader dies, and comes back");
    const sim_ns partition = pace / 2 < d->partition_max ? pace / 2 : d->partition_max;
    write_fault(d, 5 * pace, pace, partition, "isolate: leader", "a short partition");
    if (profile_key(&c->profile, "store")->count > 0)
        write_fault(d, 8 * pace, pace, pace / 2, "pause: store", "the store does not answer");
    if (*profile_text(&c->profile, "writes") != '\0')
        write_fault(d, 8 * pace, pace, pace, "disk_stall: leader", "a slow disk");
    if (d->checks_health)
        write_fault(d, 8 * pace, pace, 2 * pace, "unhealthy: leader", "the tracked script fails");
    what = arena_format(d->arena, "rolling_restart: all, pause_between: %s", exact_time(pace).text);
    write_fault(d, 11 * pace, pace, pace / 2, what, "an update");
}

static void write_observed(struct draft *d, const struct misconfigurations *misconfigurations,
                           const char *question)
{
    if (misconfigurations->count == 0 && question == NULL)
        return;
    draft_line(d, NULL, "no run has these; delete one when you have corrected or answered it",
               "\nobserved:");
    if (question != NULL)
        draft_value(d, NULL, NULL, "  ", "question", question);
    if (misconfigurations->count > 0)
        draft_line(d, NULL, NULL, "  mistakes:");
    for (uint32_t i = 0; i < misconfigurations->count; i++) {
        struct builder b;
        misconfiguration_write_yaml(builder_open(&b, d->arena), &misconfigurations->list[i]);
        draft_line(d, NULL, NULL, "    - %s", builder_close(&b));
    }
}

/* `outage` is the longest time without a leader that is normal. */
static void write_scenario(struct draft *d, const struct cluster *c,
                           const struct scenario_parts *parts, sim_ns outage)
{
    const sim_ns limit = rounded_up(outage), pace = limit < 5 * SECOND ? 5 * SECOND : limit;
    static const struct machines unmeasured;
    const struct machines *m = parts->machines != NULL ? parts->machines : &unmeasured;
    const bool named = c->input.file_count > 0;
    const char *title
        = arena_format(d->arena, "%s with %u %s%s%.100s%s", c->profile.system.name, c->nodes.count,
                       plural(c->nodes.count, "server", "servers"), named ? " (" : "",
                       named ? c->input.files[0]->shown : "", named ? ")" : "");
    draft_value(d, NULL, NULL, "", "scenario", parts->title != NULL ? parts->title : title);
    /* The rolling restart takes up to one and a half times the pace for each node. */
    const sim_ns faults = 14 * pace + (sim_ns) c->nodes.count * (pace / 2 * 3);
    /* Stalls end when the cluster begins to settle. */
    const sim_ns played
        = m->recorded > 0 ? (m->recorded < PLAYED_MAX ? m->recorded : PLAYED_MAX) + 2 * pace : 0;
    const sim_ns end = faults > played ? faults : played;
    const sim_ns unit = end > 5 * MINUTE ? MINUTE : 10 * SECOND;
    draft_line(
        d, NULL,
        m->recorded > PLAYED_MAX ? "the recording is longer; `tune` weighs all of it" : NULL,
        "duration: %s",
        exact_time(parts->events != NULL ? parts->duration : (end + unit - 1) / unit * unit).text);
    const sim_ns settle
        = 2 * pace + (*profile_text(&c->profile, "settles_late") != '\0' ? MINUTE : 0);
    if (parts->events == NULL)
        draft_line(d, NULL, NULL, "settle: %s", exact_time(settle).text);
    write_cluster(d, c, parts, m);
    write_system(d, c);
    write_network(d, c, parts, m);
    write_machines(d, c, m);
    const char *writes = profile_text(&c->profile, "writes");
    if (*writes != '\0') {
        draft_line(d, NULL, NULL, "\nworkload:");
        draft_value(d, NULL, "a guess: the interval between client writes", "  ", "interval",
                    writes);
        draft_assume(d, "workload.interval", writes);
    }
    if (parts->events == NULL)
        write_faults(d, c, pace);
    write_goals(d, c);
    if (parts->events != NULL)
        parts->events(d, parts->context);
    assume_left_out(d, c);
}

struct stated cluster_write_stated(struct cluster *c)
{
    struct builder b, guesses;
    struct draft *d = arena_take(&c->arena, sizeof *d);
    *d = (struct draft){&c->arena, builder_open(&b, &c->arena), .line = 1, .omits_guesses = true};
    d->assumed = builder_open(&guesses, &c->arena);
    write_system(d, c);
    write_cluster(d, c, &(struct scenario_parts){0}, &(struct machines){0});
    const struct misconfigurations misconfigurations = cluster_misconfigurations(c, PLACES_SHORT);
    write_observed(d, &misconfigurations, c->open_questions);
    (void) builder_close(&guesses);
    return (struct stated){builder_close(&b), d->origins, DRAFT_LINES_MAX - 1};
}

/* ---- The check ------------------------------------------------------------------------------- */

static const struct item *origin_of(const struct draft *d, unsigned line)
{
    return line < DRAFT_LINES_MAX ? d->origins[line] : NULL;
}

static sim_ns outage_of(struct cluster *c)
{
    const char *formula = profile_text(&c->profile, "outage"), *why = NULL;
    const struct translation *found = scenario_translation(c->scenario);
    if (found == NULL || *formula == '\0')
        return 30 * SECOND;
    struct translation translation = *found;
    const struct formula_names names = {find_setting, &translation};
    const struct formula_value value = formula_value_of(formula, &names, &why);
    if (why != NULL || value.kind != FORMULA_TIME)
        (void) cluster_refuse(c, NULL, NULL, "`outage` of %s: %s", c->profile.system.name,
                              why != NULL ? why : "must be a time");
    return value.number <= 0 ? 30 * SECOND : value.number < 24 * HOUR ? value.number : 24 * HOUR;
}

/* Errors in the scenario are errors in the configuration: they get its file and line. */
static bool check_draft(struct cluster *c, const struct draft *d)
{
    struct diagnostics wrong = {0};
    c->document = document_open(&c->text, &wrong);
    for (const struct side_file *f = c->side_files; c->document != NULL && f != NULL; f = f->next)
        (void) document_add_input(c->document, &f->content);
    if (c->document != NULL)
        c->scenario = document_scenario(c->document, NULL, NULL, 0, NULL, &wrong);
    for (unsigned i = 0; c->scenario == NULL && i < wrong.count; i++) {
        const struct item *origin = origin_of(d, wrong.items[i].line);
        const char *discreet = origin != NULL ? d->discreet[wrong.items[i].line] : NULL;
        diagnostics_add(c->input.wrong, origin != NULL ? origin->file->name : "import",
                        origin != NULL ? origin->line : 0, 0, NULL, 0,
                        discreet != NULL ? VALUE_GOES_ON_SUGGESTION : wrong.items[i].suggestion,
                        "%s", discreet != NULL ? discreet : wrong.items[i].message);
    }
    diagnostics_clear(&wrong);
    if (c->scenario == NULL)
        return false;
    for (const struct remark *r = scenario_remarks(c->scenario); r != NULL; r = r->next)
        if (origin_of(d, r->at->line) != NULL)
            cluster_note(c, origin_of(d, r->at->line), "%s", r->text);
    return input_good(&c->input);
}

static bool make_draft(struct cluster *c, const struct scenario_parts *parts, sim_ns outage)
{
    struct builder b, guesses;
    struct draft d = {&c->arena, builder_open(&b, &c->arena), .line = 1};
    d.checks_health = checks_health(c->scenario);
    /* The caller's events can reproduce an incident, which may have had split brain. */
    d.lacks_safety = parts->events == NULL && lacks_safety(c->scenario);
    d.partition_max = partition_max(c->scenario);
    scenario_free(c->scenario);
    document_free(c->document);
    c->scenario = NULL;
    c->document = NULL;
    d.assumed = builder_open(&guesses, &c->arena);
    write_scenario(&d, c, parts, outage);
    if (parts->events == NULL) {
        const struct misconfigurations misconfigurations
            = cluster_misconfigurations(c, PLACES_SHORT);
        write_observed(&d, &misconfigurations, c->open_questions);
    }
    const char *assumed = builder_close(&guesses);
    if (*assumed != '\0')
        fprintf(d.out,
                "\n# The guesses above. Each counts until you change its value there, or delete it "
                "here.\nassumed:\n%s",
                assumed);
    const char *text = builder_close(&b);
    c->text = (struct source){c->reader.scenario->file, text, b.size};
    return input_good(&c->input) && check_draft(c, &d);
}

/* The first draft shows how long a failover takes. The usual faults depend on that. */
bool cluster_write(struct cluster *c, const struct scenario_parts *parts)
{
    return make_draft(c, parts, 30 * SECOND)
           && (parts->events != NULL || make_draft(c, parts, outage_of(c)));
}
