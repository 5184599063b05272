#include "analysis/reference/list.h"

#include <stdlib.h>
#include <string.h>

#include "algorithms/shared/facts.h"
#include "analysis/base/builder.h"
#include "analysis/base/join.h"
#include "analysis/base/json.h"
#include "analysis/base/phrase.h"
#include "analysis/base/shell.h"
#include "analysis/base/text.h"
#include "analysis/plot/plot.h"
#include "analysis/record/labels.h"
#include "analysis/reference/measured.h"
#include "analysis/reference/overview.h"
#include "analysis/reference/shipped_runs.h"
#include "analysis/reference/systems.h"
#include "analysis/reference/techniques.h"
#include "analysis/reference/topics.h"
#include "analysis/runner/load.h"
#include "analysis/runner/shipped.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/reader.h"
#include "sim/metrics.h"

/* Where an entry is printed: as an aligned line, or as an object in a JSON array. */
struct listing {
    struct json *json; /* NULL: text */
    bool all;          /* all metrics, and whole texts */
    unsigned count;
    int indent; /* of the texts */
};

static void print_entry(const struct listing *l, const char *name, const char *about)
{
    const struct phrase left = phrase_format("  %s", name);
    if (l->all)
        text_print_beside(left.text, about, l->indent, 100 - l->indent);
    else
        overview_line(left.text, l->indent, about);
}

static void entry(struct listing *l, const char *name, const char *title, const char *about)
{
    l->count++;
    if (l->json == NULL) {
        print_entry(l, name, about);
        return;
    }
    json_begin(l->json, NULL, '{');
    json_text(l->json, "name", name);
    if (*title != '\0')
        json_text(l->json, "title", title);
    json_text(l->json, "about", about);
    json_end(l->json, '}');
}

/* ---- Algorithms ------------------------------------------------------------------------------ */

#define ORIGIN_MAX 27u
#define AT_FIVE 1 /* the place of five nodes in measured_nodes */

/* An algorithm without a short origin is listed with the beginning of its source. */
static struct phrase origin_of(const struct algorithm *a)
{
    const char *origin = a->origin != NULL ? a->origin : a->source;
    size_t length = a->origin != NULL ? strlen(origin) : strcspn(origin, ",;(");
    return phrase_format("%.*s", (int) (length < ORIGIN_MAX ? length : ORIGIN_MAX), origin);
}

static void put_algorithm(struct json *j, const struct algorithm *a, const char *origin,
                          const struct measured *m)
{
    json_begin(j, NULL, '{');
    json_text(j, "name", a->name);
    json_text(j, "title", a->title);
    json_text(j, "about", a->tolerates == NULL ? a->about : a->tolerates);
    json_text(j, "origin", origin);
    json_text(j, "tolerates", a->tolerates);
    json_text(j, "failover_is", a->failover_is);
    json_bool(j, "holds_one_election", facts_of(a)->holds_one_election);
    json_text(j, "message_complexity", *m->complexity == '\0' ? NULL : m->complexity);
    json_begin(j, "messages_per_election", '{');
    for (unsigned i = 0; i < MEASURED_SIZES; i++)
        json_real(j, phrase_format("%u", measured_nodes[i]).text, m->messages[i].known,
                  m->messages[i].value);
    json_end(j, '}');
    json_real(j, "failover_s", m->failover.known, m->failover.value);
    json_end(j, '}');
}

static void print_algorithm(const struct algorithm *a, const char *origin, const struct measured *m)
{
    const struct measured_number *sent = &m->messages[AT_FIVE];
    text_printf("  %-24s %-28s%-12s %s\n", a->name, origin,
                strcmp(m->complexity, "0") == 0 ? "none"
                : sent->known ? phrase_format("O(%s) %.4g", m->complexity, sent->value).text
                              : "-",
                m->failover.known ? phrase_seconds(m->failover.value).text : "-");
    text_print(a->tolerates == NULL ? a->about : a->tolerates, 6, 86);
    if (a->failover_is != NULL)
        text_printf("      failover time: %s\n", a->failover_is);
    /* The measurement has the default order of the nodes. */
    if (facts_of(a)->worst_messages != NULL)
        text_printf("      messages: O(%s) in the worst order of the nodes; O(n) is the best\n",
                    facts_of(a)->worst_messages);
}

static void print_algorithm_legend(void)
{
    text_line("\n  The line below each algorithm says what the algorithm tolerates.");
    text_print_beside("  messages:",
                      "sent for an election after a crash, without heartbeats: how their number "
                      "grows with the number of nodes n, and the number for five nodes",
                      13, 79);
    text_print_beside("  failover:",
                      "mean time without a leader after a crash, with five nodes and default "
                      "options; it depends mostly on the timeouts, which are options",
                      13, 79);
    text_line("  Both are measured (results/make-algorithms).");
}

static void list_algorithms(struct listing *l)
{
    if (l->json == NULL)
        text_printf("  %-24s %-28s%-12s %s\n", "", "from", "messages", "failover");
    for (const struct algorithm *const *a = catalog(); *a != NULL; a++) {
        struct measured m;
        (void) measured_find(*a, &m);
        l->count++;
        if (l->json != NULL)
            put_algorithm(l->json, *a, origin_of(*a).text, &m);
        else
            print_algorithm(*a, origin_of(*a).text, &m);
    }
    for (const struct absent_algorithm *a = catalog_absent(); a->name != NULL; a++)
        if (l->json != NULL)
            entry(l, a->name, a->title, a->why);
        else
            text_printf("  %-23s  %s\n", a->name, a->why);
    if (l->json == NULL)
        print_algorithm_legend();
}

/* ---- The other lists ------------------------------------------------------------------------- */

static void list_techniques(struct listing *l)
{
    for (const struct technique *t = techniques; t->name != NULL; t++) {
        l->count++;
        if (l->json == NULL) {
            print_entry(l, t->name, t->about);
            technique_print_holders(t);
            continue;
        }
        json_begin(l->json, NULL, '{');
        json_text(l->json, "name", t->name);
        json_text(l->json, "about", t->about);
        technique_put_holders(l->json, t);
        json_end(l->json, '}');
    }
    if (l->json == NULL)
        text_line(
            "  `conclave describe NAME` shows which option turns a technique on, or why it does "
            "not fit.");
}

static void list_faults(struct listing *l)
{
    for (const struct fault_kind *const *f = fault_kinds; *f != NULL; f++)
        entry(l, (*f)->name, "", (*f)->about);
}

static void list_steps(struct listing *l)
{
    for (const struct key *k = step_keys.keys; k < step_keys.keys + step_keys.count; k++)
        entry(l, k->field.name, "", k->field.about);
}

static void list_distributions(struct listing *l)
{
    for (unsigned i = 0; i < DISTRIBUTION_KIND_COUNT; i++)
        entry(l, distribution_infos[i].name, "", distribution_infos[i].about);
}

static void list_headline_metrics(struct listing *l)
{
    for (const struct headline_metric *h = headline_metrics; h->name != NULL; h++, l->count++)
        text_printf("  %-23s  %s: %s\n", h->name, h->label, h->about);
    text_printf("  * is mean, p50, p90, p95, p99 or max; write_outage also has a total.\n"
                "  --all lists all %u metrics. `conclave describe METRIC` defines one.\n",
                metric_count());
}

static void list_metrics(struct listing *l)
{
    if (l->json == NULL && !l->all) {
        list_headline_metrics(l);
        return;
    }
    for (uint32_t i = 0; i < metric_count(); i++) {
        const struct metric_info *m = &metric_infos[i];
        l->count++;
        if (l->json == NULL) {
            print_entry(l, m->name, m->about);
            continue;
        }
        json_begin(l->json, NULL, '{');
        json_text(l->json, "name", m->name);
        json_text(l->json, "about", m->about);
        json_text(l->json, "definition", m->definition);
        json_end(l->json, '}');
    }
    if (l->json == NULL)
        text_line("  `conclave describe METRIC` explains exactly what a metric measures.");
}

static void list_plots(struct listing *l)
{
    for (const struct plot_kind *const *k = plot_kinds; *k != NULL; k++)
        entry(l, (*k)->name, "", (*k)->about);
}

/* An algorithm of the scenario that this program was built without, or NULL. */
static const struct absent_algorithm *missing_in(const char *name)
{
    const struct absent_algorithm *a = catalog_absent();
    while (a->name != NULL && !shipped_runs(name, a->name))
        a++;
    return a->name == NULL ? NULL : a;
}

static void write_check_hint(char *about, size_t size, const char *name)
{
    struct arena arena = {0};
    struct builder b;
    shell_put_path(builder_open(&b, &arena), name);
    const char *word = builder_close(&b);
    (void) snprintf(about, size, "has errors: see `conclave check%s`", word);
    arena_free(&arena);
}

static void list_loaded(struct listing *l, const char *name, const struct scenario *scenario,
                        bool is_own)
{
    const struct absent_algorithm *missing = missing_in(name);
    char line[512] = "(yours) ", *about = line + strlen(line);
    const size_t size = sizeof line - strlen(line);
    if (scenario == NULL && missing == NULL)
        write_check_hint(about, size, name);
    else if (scenario == NULL)
        (void) snprintf(about, size, "needs %s, %s", missing->name, missing->why);
    else if (missing != NULL) /* first, because a long line loses its end */
        (void) snprintf(about, size, "(variants need %s) %s", missing->name, scenario->title);
    else
        (void) snprintf(about, size, "%s", scenario->title);
    entry(l, name, "", is_own && l->json == NULL ? line : about);
}

static bool is_users(const char *name, const char *text)
{
    const char *ours = shipped_text(phrase_format("shipped:/%s.yaml", name).text);
    return ours == NULL || text == NULL || strcmp(ours, text) != 0;
}

static void list_scenario(struct listing *l, const char *name)
{
    const struct load_request none = {0};
    struct arena arena = {0};
    const char *path = shipped_find(&arena, name);
    struct loaded loaded = {0};
    struct diagnostics wrong = {0};
    struct scenario *scenario = NULL;
    if (path != NULL && load_document_into(path, &loaded, &wrong) == EXIT_WELL)
        scenario = load_if_right(&none, &loaded, NULL);
    list_loaded(l, name, scenario, is_users(name, loaded.text));
    scenario_free(scenario);
    load_free(&loaded);
    diagnostics_clear(&wrong);
    arena_free(&arena);
}

static void list_stories(struct listing *l)
{
    struct shipped all = shipped_scenarios("stories/");
    if (all.count > 0)
        entry(l, "stories", "",
              "The conformance suite: one scripted test for each rule; --program COMMAND tests "
              "your own code");
    for (size_t i = 0; i < all.count; i++)
        list_scenario(l, arena_format(&all.arena, "stories/%s", all.names[i]));
    shipped_free(&all);
}

/* The scenarios to start from, the simplest first. */
static const char *const first_scenarios[] = {
    "quickstart",       "choose",
    "four-failures",    "three-faults",
    "six-failures",     "layouts",
    "latency-storm",    "rolling-restart",
    "quorum-loss",      "kubernetes-controller-manager",
    "mongodb-failover", "patroni",
    "distributed-lock", "swarm",
};
#define FIRST_SCENARIOS (sizeof first_scenarios / sizeof *first_scenarios)
#define SCENARIO_LINES 25u /* with the title and the last line */

static bool names_users_file(const char *name)
{
    struct arena arena = {0};
    struct loaded loaded = {0};
    struct diagnostics wrong = {0};
    const char *path = shipped_find(&arena, name);
    const bool is_file = path != NULL && shipped_text(path) == NULL;
    if (is_file)
        (void) load_document_into(path, &loaded, &wrong);
    const bool is_own = is_file && is_users(name, loaded.text);
    load_free(&loaded);
    diagnostics_clear(&wrong);
    arena_free(&arena);
    return is_own;
}

/* The user's own scenarios come first, but leave room for the shipped ones. */
static void list_few_scenarios(struct listing *l, const struct shipped *all)
{
    const unsigned before = l->count, own_max = SCENARIO_LINES - 2 - FIRST_SCENARIOS;
    unsigned own = 0;
    bool is_listed[FIRST_SCENARIOS] = {false};
    for (size_t i = 0; i < all->count; i++) {
        if (!names_users_file(all->names[i]) || ++own > own_max)
            continue;
        list_scenario(l, all->names[i]);
        for (size_t k = 0; k < FIRST_SCENARIOS; k++)
            is_listed[k] |= strcmp(first_scenarios[k], all->names[i]) == 0;
    }
    for (size_t k = 0; k < FIRST_SCENARIOS; k++)
        if (!is_listed[k])
            list_scenario(l, first_scenarios[k]);
    text_printf("  --all lists %zu more%s, and the conformance suite `stories`.\n",
                all->count - (l->count - before),
                own > own_max ? phrase_format(" (%u of them yours)", own - own_max).text : "");
}

static void list_scenarios(struct listing *l)
{
    if (shipped_wrong_folder() != NULL && l->json == NULL) {
        text_printf("  " WRONG_SCENARIO_FOLDER "\n", shipped_wrong_folder());
        l->count++;
    }
    struct shipped all = shipped_scenarios("");
    if (l->json == NULL && !l->all && all.count > 0) {
        list_few_scenarios(l, &all);
    } else {
        for (size_t i = 0; i < all.count; i++)
            list_scenario(l, all.names[i]);
        list_stories(l);
    }
    shipped_free(&all);
}

static server_finder *find_servers;
static const char *why_no_servers;

void list_lack_servers(const char *why)
{
    why_no_servers = why;
}

void list_find_servers_with(server_finder *finder)
{
    find_servers = finder;
}

static void list_servers(struct listing *l)
{
    if (why_no_servers != NULL && l->json == NULL) {
        text_printf("  %s\n", why_no_servers);
        l->count++;
    }
    if (find_servers == NULL)
        return;
    struct arena arena = {0};
    struct shipped_server *all;
    const size_t count = find_servers(&arena, &all);
    for (size_t i = 0; i < count; i++, l->count++) {
        if (l->json == NULL) {
            text_print_beside(phrase_format("  %s", all[i].name).text, all[i].about, 25, 75);
            text_print(all[i].install, 25, 75);
            continue;
        }
        json_begin(l->json, NULL, '{');
        json_text(l->json, "name", all[i].name);
        json_text(l->json, "about", all[i].about);
        json_text(l->json, "install", all[i].install);
        json_end(l->json, '}');
    }
    if (l->json == NULL && count > 0)
        text_line("  To change one, copy it from share/conclave/program/servers.");
    if (l->json == NULL && count == 0) {
        text_line("  The server files are missing. The packages have them in "
                  "share/conclave/program/servers.");
        l->count++;
    }
    arena_free(&arena);
}

static void list_system(void *listing, const char *name, const char *about)
{
    entry(listing, name, "", about);
}

static void list_systems(struct listing *l)
{
    systems_visit(list_system, l);
}

static void list_topics(struct listing *l)
{
    for (unsigned i = 0; topic_at(i) != NULL; i++)
        entry(l, topic_at(i)->name, "", topic_at(i)->about);
}

static const struct category {
    const char *name, *title;
    void (*list)(struct listing *l);
    int indent;
} categories[] = {
    {"systems", "Systems (`system:`), with their own names of settings", list_systems, 19},
    {"algorithms", "Algorithms (`algorithm:`)", list_algorithms, 0},
    {"techniques", "Techniques, and which algorithm has them", list_techniques, 24},
    {"faults", "Faults (entries of `faults:`)", list_faults, 19},
    {"steps", "Steps (keys in `steps:`, which also takes all faults)", list_steps, 10},
    {"distributions", "Distributions of latency and disk time", list_distributions, 15},
    {"metrics", "Metrics, for `expect:`, `objectives:`, --for and --metric", list_metrics, 31},
    {"plots", "Plots, for `conclave plot DB --kind`", list_plots, 17},
    {"scenarios", "Scenarios, for `conclave run NAME`", list_scenarios, 35},
    {"servers", "Shipped server files, and what they need: --program NAME.yaml", list_servers, 0},
    {"topics", "Topics: the scenario language and more, for `conclave describe`", list_topics, 18},
};

#define CATEGORY_COUNT (sizeof categories / sizeof *categories)

const char *list_name(unsigned n)
{
    return n < CATEGORY_COUNT ? categories[n].name : NULL;
}

static void list_category(const struct category *c, struct json *json, bool all)
{
    struct listing l = {.json = json, .all = all, .indent = c->indent};
    if (json == NULL)
        text_printf("%s\n", c->title);
    else
        json_begin(json, c->name, '[');
    c->list(&l);
    if (json != NULL)
        json_end(json, ']');
    else if (l.count == 0)
        text_line("  (none)");
}

static enum exit_status unknown(const char *name)
{
    const char *names[CATEGORY_COUNT];
    for (unsigned i = 0; i < CATEGORY_COUNT; i++)
        names[i] = categories[i].name;
    const char *near = nearest_name(name, strlen(name), names, CATEGORY_COUNT);
    fprintf(text_err(), "conclave: unknown list `%s`; %s lists are %s", name,
            near == NULL ? "the" : phrase_format("did you mean `%s`? The", near).text, names[0]);
    for (unsigned i = 1; i < CATEGORY_COUNT; i++)
        fprintf(text_err(), "%s%s", join_separator(i, CATEGORY_COUNT, " and "), names[i]);
    fputc('\n', text_err());
    return EXIT_USAGE;
}

enum exit_status list_print(const char *wanted, bool as_json, bool all)
{
    struct json json = {.out = stdout}, *to = as_json ? &json : NULL;
    bool found = false;
    for (unsigned i = 0; wanted != NULL && i < CATEGORY_COUNT; i++)
        found = found || strcmp(categories[i].name, wanted) == 0;
    if (wanted != NULL && !found)
        return unknown(wanted);
    if (found && why_no_servers != NULL && strcmp(wanted, "servers") == 0)
        return cli_fail(EXIT_USAGE, "the server files are %s", why_no_servers);
    if (to != NULL)
        json_begin(to, NULL, '{');
    for (unsigned i = 0, listed = 0; i < CATEGORY_COUNT; i++) {
        if (wanted != NULL && strcmp(categories[i].name, wanted) != 0)
            continue;
        if (to == NULL && listed++ > 0)
            text_line("");
        list_category(&categories[i], to, all);
    }
    if (to != NULL)
        json_end(to, '}');
    return EXIT_WELL;
}
