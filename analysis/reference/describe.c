#include "analysis/reference/describe.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "analysis/base/phrase.h"
#include "analysis/base/shell.h"
#include "analysis/base/text.h"
#include "analysis/reference/describe_json.h"
#include "analysis/reference/fields.h"
#include "analysis/reference/measured.h"
#include "analysis/reference/nature.h"
#include "analysis/reference/shipped_runs.h"
#include "analysis/reference/systems.h"
#include "analysis/reference/techniques.h"
#include "analysis/reference/topics.h"
#include "analysis/runner/extension.h"
#include "analysis/runner/load.h"
#include "analysis/runner/shipped.h"
#include "scenarios/language/expression/metric_hint.h"
#include "scenarios/language/expression/renamed_metrics.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/read/failure_timeout.h"
#include "scenarios/language/read/variants.h"
#include "scenarios/language/text/words.h"
#include "sim/guest.h"
#include "sim/metrics.h"
#include "sim/observe/metric_traits.h"
#include "sim/observe/properties.h"

/* ---- Text ------------------------------------------------------------------------------------ */

static void print_set(const char *title, uint32_t set, const struct property_info *infos)
{
    bool titled = false;
    for (; infos->name != NULL; infos++) {
        if ((set & infos->bit) == 0)
            continue;
        if (!titled)
            text_printf("\n%s\n", title);
        titled = true;
        text_print_beside(phrase_format("  %s", infos->name).text, infos->about, 24, 72);
    }
}

/* ---- Each kind of thing ---------------------------------------------------------------------- */

#define GUESTS_TEXT_MAX 4096

static void print_guests(const struct algorithm *host)
{
    char names[GUESTS_TEXT_MAX], text[GUESTS_TEXT_MAX + 200];
    if (guest_field(host) == NULL)
        return;
    guest_choices(names, sizeof names, host);
    (void) snprintf(
        text, sizeof text,
        "`%s` can name one of these algorithms. Set its options in the section with its "
        "name, or in the value itself, as in {raft: {pre_vote: true}}: %s",
        guest_field(host)->name, names);
    text_line("");
    text_print(text, 0, 94);
}

/* Of the fields of an array, such as records[3].guid, only the first element's are shown. */
static bool is_first_of_array(const struct message_kind *m, uint32_t k)
{
    const char *name = m->fields[k].name, *behind = strchr(name, ']');
    size_t before = strcspn(name, "[");
    for (uint32_t i = 0; behind != NULL && i < k; i++) {
        const char *earlier = strchr(m->fields[i].name, ']');
        if (earlier != NULL && strcmp(earlier, behind) == 0
            && strncmp(m->fields[i].name, name, before + 1) == 0)
            return false;
    }
    return true;
}

static void write_message_fields(char *text, size_t size, const struct message_kind *m)
{
    size_t used = 0;
    *text = '\0';
    for (uint32_t k = 0; k < m->field_count && used < size; k++) {
        const char *name = m->fields[k].name, *behind = strchr(name, ']');
        if (!is_first_of_array(m, k))
            continue;
        used += (size_t) snprintf(text + used, size - used, "%s%.*s%s%s", used == 0 ? "" : ", ",
                                  (int) strcspn(name, "["), name, behind == NULL ? "" : "[…",
                                  behind == NULL ? "" : behind);
    }
}

static void print_messages(const struct algorithm *a)
{
    text_printf("\nMessages\n");
    for (uint32_t i = 0; i < a->message_count; i++) {
        char fields[1024], name[128];
        write_message_fields(fields, sizeof fields, &a->messages[i]);
        (void) snprintf(name, sizeof name, "  %s%s", a->messages[i].name,
                        *fields == '\0' ? "" : ":");
        text_print_beside(name, fields, 6, 88);
    }
}

static void print_measured(const struct algorithm *a)
{
    struct measured m;
    if (!measured_find(a, &m) || !m.failover.known)
        return;
    text_printf("Measured with the defaults, after a crash: %s without a leader (five nodes);\n"
                "  messages for the election with 3, 5, 7 and 9 nodes: ",
                phrase_seconds(m.failover.value).text);
    for (unsigned i = 0; i < MEASURED_SIZES; i++)
        text_printf("%.4g%s", m.messages[i].value, i + 1 < MEASURED_SIZES ? ", " : "\n");
    if (a->failover_is != NULL)
        text_printf("  what its failover time means: %s\n", a->failover_is);
}

static void print_scenarios(const struct algorithm *a)
{
    struct shipped all = shipped_scenarios("");
    bool titled = false;
    for (size_t i = 0; i < all.count; i++) {
        if (!shipped_runs(all.names[i], a->name))
            continue;
        if (!titled)
            text_printf("\nScenarios with this algorithm (conclave describe NAME)\n");
        titled = true;
        text_printf("  %s\n", all.names[i]);
    }
    shipped_free(&all);
}

static void print_scaled_times(const struct algorithm *a)
{
    if (a->scaled_times == NULL)
        return;
    text_line("\n`failure_timeout: T` sets");
    for (const struct scaled_time *t = a->scaled_times; t->option != NULL; t++) {
        if (t->bounds_latency)
            continue;
        text_printf("  %-20s %g T", t->option, t->percent / 100.0);
        if (t->max_percent > 0)
            text_printf(" to %g T", t->max_percent / 100.0);
        if (t->in_whole_seconds && failure_timeout_rounding_option(a) != NULL)
            text_printf("; a fraction, or less than %ds, turns " WHOLE_SECONDS_OPTION " off",
                        WHOLE_SECONDS_FROM);
        else if (t->in_whole_seconds)
            text_printf(", in whole seconds");
        text_line("");
    }
}

static void describe_algorithm(const struct algorithm *a)
{
    text_printf("%s (algorithm: %s)\n\n", a->title, a->name);
    text_print(a->about, 0, 94);
    text_line("");
    text_print_beside("Source:", a->source, 2, 92);
    if (a->tolerates != NULL)
        text_print_beside("Tolerates:", a->tolerates, 2, 92);
    nature_print("algorithm", a->name);
    print_measured(a);
    if (a->option_count > 0)
        text_printf("\nOptions, under `%s:`\n", a->name);
    for (uint32_t i = 0; i < a->option_count; i++)
        field_print(&a->options[i]);
    print_scaled_times(a);
    print_guests(a);
    print_messages(a);
    text_printf("\nTechniques (`conclave list techniques`)\n");
    techniques_print_of(a);
    print_set("Invariants and liveness properties, as far as the options and the workload allow",
              properties_guaranteed(a->promises), property_infos);
    print_set("Assumes", a->assumptions, assumption_infos);
    print_set("one_leader, if the options add it, assumes only", a->one_leader_assumes,
              assumption_infos);
    print_scenarios(a);
}

static void describe_fault(const struct fault_kind *f)
{
    static const char *const durations[] = {
        "This fault is instantaneous: it takes no `for`.",
        "This fault lasts for the time `for`. Without `for` it lasts to the end, or to `settle`.",
        ("This fault ends after the time `for`. Without `for` it lasts until a `restart`, or to "
         "`settle`."),
        "This fault affects one node at a time. The time `for` applies to each node."};
    text_printf("%s (fault)\n\n", f->name);
    text_print_sentence(f->about);
    text_printf("%s\n\nExample: - %s\n\nTakes\n", durations[f->duration], f->example);
    for (uint32_t i = 0; i < f->field_count; i++)
        field_print(&f->fields[i]);
}

static void describe_distribution(const struct distribution_info *d)
{
    text_printf("%s(", d->name);
    for (uint32_t i = 0; i < d->parameter_count; i++)
        text_printf("%s%s", i == 0 ? "" : ", ", d->parameters[i].name);
    text_printf(") (distribution)\n\n");
    text_print_sentence(d->about);
    if (d->more != NULL)
        text_print(d->more, 0, 94);
    text_line("Conclave draws it with integers only, so every machine draws the same values.");
}

static void describe_metric(const struct metric_info *m)
{
    static const char *const units[]
        = {"seconds", "a count", "a share of 1", "per hour", "per second"};
    text_printf("%s (metric, %s, %s is better)\n\n", m->name, units[m->unit],
                m->less_is_better ? "less" : "more");
    text_print_sentence(m->about);
    text_line("");
    text_print(m->definition, 0, 94);
    if (extension_leaves_out(m))
        text_print("If a late fault extends a run beyond `duration`, this metric leaves out the "
                   "extension. Counts and times include it.",
                   0, 94);
}

static void describe_property(const struct property_info *p)
{
    text_printf("%s (property)\n\n", p->name);
    text_print_sentence(p->about);
    if (p->source != NULL)
        text_printf("Source: %s\n", p->source);
    text_print("Conclave checks this property from outside, if the algorithm declares it. A "
               "violation gets a row in the table `violation`, unless a broken assumption excuses "
               "it: see `conclave describe summary`.",
               0, 94);
}

struct key_search {
    const char *path;
    bool json, found;
};

static void look_at_key(void *context, const char *path, const char *takes, const struct field *key)
{
    struct key_search *search = context;
    if (strcmp(path, search->path) != 0)
        return;
    search->found = true;
    if (search->json) {
        describe_json_key(path, takes, key);
        return;
    }
    text_printf("%s (key of a scenario)\n\n", path);
    field_print_as(path, takes, key);
}

static enum exit_status describe_scenario(const char *name, bool json)
{
    struct loaded loaded;
    enum exit_status status = load_document(name, &loaded);
    if (status != EXIT_WELL)
        return status;
    const struct load_request none = {0};
    const char *variant = document_needs_variant(loaded.document)
                              ? document_variant_name(loaded.document, 0)
                              : NULL;
    struct scenario *s = load_scenario(&none, &loaded, variant, NULL, 0, &status);
    if (s != NULL && json) {
        describe_json_scenario(s, loaded.document);
    } else if (s != NULL) {
        text_printf("%s (scenario, %s)\n\n", s->title, s->file);
        text_print(s->about, 0, 94);
        for (unsigned i = 0; i < document_variant_count(loaded.document); i++)
            text_printf("%s  %s\n", i == 0 ? "\nVariants (--variant NAME)\n" : "",
                        document_variant_name(loaded.document, i));
        text_printf("\nRun it: conclave %s", variant != NULL ? "sweep" : "run");
        shell_put_path(text_out(), name);
        text_line("");
    }
    scenario_free(s);
    load_free(&loaded);
    return status;
}

/* ---- Finding a name -------------------------------------------------------------------------- */

/* `failover_time` finds failover_time.mean, the first metric of that family. */
static uint32_t find_metric(const char *name)
{
    const struct phrase median = phrase_format("%s.p50", name);
    const uint32_t member = metric_find(median.text, strlen(median.text));
    uint32_t found = metric_find(name, strlen(name));
    for (uint32_t i = 0; member != UINT32_MAX && found == UINT32_MAX; i++)
        if (strcmp(metric_stem(&metric_infos[i]), metric_stem(&metric_infos[member])) == 0)
            found = i;
    return found;
}

/* The algorithm whose name stands before the dot, or NULL. */
static const struct algorithm *algorithm_of(const char *name)
{
    size_t length = strcspn(name, ".");
    for (const struct algorithm *const *a = catalog(); *a != NULL; a++)
        if (name[length] == '.' && strlen((*a)->name) == length
            && strncmp((*a)->name, name, length) == 0)
            return *a;
    return NULL;
}

static bool describe_option(const char *name, bool json)
{
    const struct algorithm *a = algorithm_of(name);
    for (uint32_t i = 0; a != NULL && i < a->option_count; i++)
        if (strcmp(a->options[i].name, name + strlen(a->name) + 1) == 0) {
            field_describe_option(name, a->title, &a->options[i], json);
            if (!json)
                systems_print_values(a, &a->options[i]);
            return true;
        }
    return system_describe_key(name, json);
}

static bool describe_from_tables(const char *name, bool json)
{
    for (const struct algorithm *const *a = catalog(); *a != NULL; a++)
        if (strcmp((*a)->name, name) == 0) {
            if (!json && system_describe(name, false)) /* a system can have its algorithm's name */
                text_line("");
            (json ? describe_json_algorithm : describe_algorithm)(*a);
            return true;
        }
    if (system_describe(name, json))
        return true;
    for (const struct fault_kind *const *f = fault_kinds; *f != NULL; f++)
        if (strcmp((*f)->name, name) == 0)
            return (json ? describe_json_fault : describe_fault)(*f), true;
    for (unsigned i = 0; i < DISTRIBUTION_KIND_COUNT; i++)
        if (strcmp(distribution_infos[i].name, name) == 0)
            return (json ? describe_json_distribution
                         : describe_distribution)(&distribution_infos[i]),
                   true;
    uint32_t metric = find_metric(name);
    if (metric != UINT32_MAX)
        return (json ? describe_json_metric : describe_metric)(&metric_infos[metric]), true;
    for (const struct property_info *p = property_infos; p->name != NULL; p++)
        if (strcmp(p->name, name) == 0)
            return (json ? describe_json_property : describe_property)(p), true;
    const struct technique *technique = technique_find(name);
    if (technique != NULL)
        return (json ? technique_put : technique_print)(technique), true;
    if (describe_option(name, json))
        return true;
    struct key_search search = {.path = name, .json = json};
    language_visit_keys(look_at_key, &search);
    return search.found;
}

static bool is_scenario(const char *name)
{
    char *path = load_find_shipped(name);
    bool named_as_file = strchr(name, '/') != NULL || strchr(name, '.') != NULL;
    bool found
        = path != NULL || shipped_text(name) != NULL || (named_as_file && access(name, F_OK) == 0);
    free(path);
    return found;
}

static const char *nearest_of_all(const char *name)
{
    const char *names[256];
    size_t count = 0;
    for (const struct algorithm *const *a = catalog(); *a != NULL && count < 40; a++)
        names[count++] = (*a)->name;
    for (const struct fault_kind *const *f = fault_kinds; *f != NULL && count < 90; f++)
        names[count++] = (*f)->name;
    for (unsigned i = 0; i < DISTRIBUTION_KIND_COUNT; i++)
        names[count++] = distribution_infos[i].name;
    for (uint32_t i = 0; i < metric_count() && count < 230; i++)
        names[count++] = metric_infos[i].name;
    for (const struct property_info *p = property_infos; p->name != NULL; p++)
        names[count++] = p->name;
    for (unsigned i = 0; topic_at(i) != NULL && count < 250; i++)
        names[count++] = topic_at(i)->name;
    for (const struct technique *t = techniques; t->name != NULL && count < 256; t++)
        names[count++] = t->name;
    return nearest_name(name, strlen(name), names, count);
}

/* `key` is a key or an option that is nearly `name`; or empty. */
static enum exit_status unknown(const char *name, const char *key)
{
    const struct phrase section = phrase_format("%.*s", (int) strcspn(name, "."), name);
    const struct algorithm *a = algorithm_of(name);
    if (a == NULL && strchr(name, '.') != NULL)
        a = system_algorithm(section.text);
    const char *ours = word_of_algorithm(name), *near = NULL, *options[64];
    uint32_t count = 0;
    for (const struct absent_algorithm *b = catalog_absent(); b->name != NULL; b++)
        if (strcmp(b->name, name) == 0)
            return cli_fail(EXIT_USAGE, "this program was built without the algorithm `%s`: %s",
                            name, b->why);
    if (ours != NULL)
        return cli_fail(EXIT_USAGE, "unknown name `%s`; Conclave calls it %s", name, ours);
    for (; a != NULL && count < a->option_count && count < 64; count++)
        options[count] = a->options[count].name;
    if (a != NULL) {
        const char *option = strchr(name, '.') + 1;
        near = nearest_name(option, strlen(option), options, count);
    } else {
        near = nearest_of_all(name);
        if (*key != '\0' && (near == NULL || !nearly_same(near, name)))
            near = key;
    }
    char hint[METRIC_HINT_MAX];
    const bool is_near_metric = near != NULL && metric_find(near, strlen(near)) != UINT32_MAX;
    const bool was_metric = renamed_metric_find(renamed_metrics, name, strlen(name)) != NULL
                            || renamed_metric_find(removed_metrics, name, strlen(name)) != NULL;
    if (a == NULL && (is_near_metric || was_metric))
        return cli_fail(EXIT_USAGE, "unknown name `%s`; %s", name,
                        metric_hint(hint, name, strlen(name)));
    const bool is_option = a != NULL && near != NULL;
    const struct phrase see = is_option
                                  ? phrase_see(phrase_format("%s.%s", section.text, near).text)
                                  : phrase_see(near);
    return cli_fail(EXIT_USAGE, "unknown name `%s`%s `conclave list`", name, see.text);
}

/* ---- The last part of a name, such as `transport` for network.transport ---------------------- */

struct full_names {
    const char *last;
    char text[512]; /* all full names, separated by commas */
    char first[128], misspelled[128];
    unsigned count;
};

static void add_full_name(struct full_names *found, const char *name)
{
    const char *dot = strrchr(name, '.');
    size_t used = strlen(found->text);
    const char *part = dot == NULL || strchr(found->last, '.') != NULL ? name : dot + 1;
    if (*found->misspelled == '\0' && nearly_same(part, found->last))
        (void) snprintf(found->misspelled, sizeof found->misspelled, "%s", part);
    if (dot == NULL || strcmp(dot + 1, found->last) != 0)
        return;
    if (found->count++ == 0)
        (void) snprintf(found->first, sizeof found->first, "%s", name);
    (void) snprintf(found->text + used, sizeof found->text - used, "%s%s", used == 0 ? "" : ", ",
                    name);
}

static void look_at_last_part(void *context, const char *path, const char *, const struct field *)
{
    add_full_name(context, path);
}

static struct full_names find_full_names(const char *last)
{
    struct full_names found = {.last = last};
    language_visit_keys(look_at_last_part, &found);
    for (const struct algorithm *const *a = catalog(); *a != NULL; a++)
        for (uint32_t i = 0; i < (*a)->option_count; i++) {
            char name[128];
            (void) snprintf(name, sizeof name, "%s.%s", (*a)->name, (*a)->options[i].name);
            add_full_name(&found, name);
        }
    return found;
}

/* ---- The list of names ----------------------------------------------------------------------- */

/* Prints names behind a title, on lines as wide as a terminal. */
struct name_list {
    const char *title;
    int column;
};

static void add_name(struct name_list *l, const char *name)
{
    int length = (int) strlen(name);
    if (l->column == 0)
        l->column = text_printf("  %-16s%s", l->title, name);
    else if (l->column + 2 + length > text_columns_up_to(99) - 1)
        l->column = text_printf(",\n%18s%s", "", name) - 2;
    else
        l->column += text_printf(", %s", name);
}

void describe_names(void)
{
    text_line("`conclave describe NAME` explains:\n");
    struct name_list electing = {"algorithms", 0}, faults = {"faults", 0};
    struct name_list distributions = {"distributions", 0}, properties = {"properties", 0};
    struct name_list all_techniques = {"techniques", 0};
    for (const struct algorithm *const *a = catalog(); *a != NULL; a++)
        add_name(&electing, (*a)->name);
    text_line("");
    for (const struct technique *t = techniques; t->name != NULL; t++)
        add_name(&all_techniques, t->name);
    text_line("");
    for (const struct fault_kind *const *f = fault_kinds; *f != NULL; f++)
        add_name(&faults, (*f)->name);
    text_line("");
    for (unsigned i = 0; i < DISTRIBUTION_KIND_COUNT; i++)
        add_name(&distributions, distribution_infos[i].name);
    text_line("");
    for (const struct property_info *p = property_infos; p->name != NULL; p++)
        add_name(&properties, p->name);
    text_line("\n  metrics         see `conclave list metrics`\n"
              "  scenarios       see `conclave list scenarios`\n"
              "  options         for example raft.pre_vote\n"
              "  keys            for example network.loss; `conclave describe language` lists all\n"
              "  schema          the JSON schema of the scenario language, for editors\n"
              "\nTopics");
    for (unsigned i = 0; topic_at(i) != NULL; i++)
        text_print_beside(phrase_format("  %s", topic_at(i)->name).text, topic_at(i)->about, 18,
                          78);
}

bool describe_named(const char *name, bool json)
{
    if (strcmp(name, "schema") == 0) {
        language_write_schema(stdout);
        return true;
    }
    if (json && strcmp(name, "language") == 0) {
        describe_json_language();
        return true;
    }
    /* A topic such as `faults` is also a key. As text, its page is more useful. */
    if (!json && topic_print(name))
        return true;
    if (!describe_from_tables(name, json))
        return json && topic_put(name);
    const struct full_names namesakes = find_full_names(name);
    if (!json && namesakes.count > 0) {
        text_line("");
        text_print_beside("See also:", namesakes.text, 2, 92);
    }
    return true;
}

enum exit_status describe_other(const char *name, bool json)
{
    if (is_scenario(name))
        return describe_scenario(name, json);
    const char *page = is_selector_word(name)   ? "selectors"
                       : is_topology_word(name) ? "network.topology"
                                                : word_page(name);
    if (page == NULL && topic_has_summary_word(name))
        page = "summary";
    if (page != NULL && describe_named(page, json))
        return EXIT_WELL;
    struct full_names full = find_full_names(page != NULL ? page : name);
    if (full.count > 1)
        return cli_fail(EXIT_USAGE, "`%s` is in several sections; write one of these names: %s",
                        name, full.text);
    const bool is_known = full.count == 1 && describe_named(full.first, json);
    return is_known ? EXIT_WELL : unknown(name, full.misspelled);
}
