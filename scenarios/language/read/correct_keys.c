/* Corrects the keys of the top level and of its sections. */
#include <string.h>

#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/corrections.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/text/words.h"
#include "scenarios/language/text/yaml_edit.h"

#define LISTED_NODES_MAX 24u /* more do not fit in a hint */

bool as_duration(const struct yaml *value, sim_ns *into)
{
    const char *why;
    return value != NULL && value->kind == YAML_SCALAR
           && read_duration(value->text, value->length, into, &why);
}

static const struct yaml *rename_synonym(struct reader *r, const struct yaml *map,
                                         const char *section, const struct yaml_entry *entry)
{
    const char *ours = word_of_key(section, entry->key->text);
    if (ours == NULL || yaml_find(map, ours, NULL) != NULL)
        return map;
    const char *hint = line_for_guess(r, section, entry);
    if (hint != NULL && strcmp(ours, "system") == 0 && yaml_find(map, "algorithm", NULL) != NULL) {
        hint = arena_format(r->arena, "%s, and remove `algorithm`", hint);
        map = yaml_dropping(r->arena, map, "algorithm");
    }
    complain(r, entry->key, hint, "unknown key `%.80s`", entry->key->text);
    return yaml_with(r->arena, yaml_dropping(r->arena, map, entry->key->text),
                     yaml_as_text(r->arena, entry->key, ours), entry->value);
}

/* Turns `regions: {eu: 2, us: 1}` into lists of nodes, and adds `nodes` if that is missing. Returns
 * the section itself unless every region is a count. */
static const struct yaml *with_listed_regions(struct reader *r, const struct yaml *cluster)
{
    const struct yaml *key = NULL, *counts = yaml_find(cluster, "regions", &key), *lists = counts;
    if (counts == NULL || counts->kind != YAML_MAP || counts->count == 0)
        return cluster;
    unsigned total = 0;
    for (uint32_t i = 0; i < counts->count; i++) {
        const struct yaml *value = counts->entries[i].value;
        uint64_t count;
        const char *why;
        if (value->kind != YAML_SCALAR || !read_count(value->text, value->length, &count, &why)
            || count == 0 || count > LISTED_NODES_MAX - total)
            return cluster;
        const struct yaml *list = yaml_as_empty(r->arena, value, YAML_LIST);
        for (; count > 0; count--)
            list = yaml_with(r->arena, list, NULL,
                             yaml_as_text(r->arena, value, arena_format(r->arena, "n%u", ++total)));
        lists = yaml_with(r->arena, lists, counts->entries[i].key, list);
    }
    if (yaml_find(cluster, "nodes", NULL) == NULL)
        cluster = yaml_with(r->arena, cluster, yaml_as_text(r->arena, key, "nodes"),
                            yaml_as_text(r->arena, key, arena_format(r->arena, "%u", total)));
    return yaml_with(r->arena, cluster, key, lists);
}

static const struct yaml *correct_regions(struct reader *r, const struct yaml *cluster)
{
    const struct yaml *listed = with_listed_regions(r, cluster);
    if (listed != cluster)
        complain(r, yaml_find(cluster, "regions", NULL),
                 arena_format(r->arena, "write `cluster: %s`", yaml_for_hint(r->arena, listed)),
                 "a region takes a list of nodes, not their number");
    return listed;
}

static const struct yaml *correct_jitter(struct reader *r, const struct yaml *network)
{
    const struct yaml *key = NULL;
    sim_ns latency, jitter;
    if (yaml_find(network, "jitter", &key) == NULL
        || !as_duration(yaml_find(network, "jitter", NULL), &jitter)
        || !as_duration(yaml_find(network, "latency", NULL), &latency))
        return network;
    char range[UNIT_TEXT_MAX];
    write_range(range, (struct sim_range){latency > jitter ? latency - jitter : 0,
                                          sim_add(latency, jitter)});
    complain(r, key, arena_format(r->arena, "remove `jitter`, and write `latency: %s`", range),
             "unknown key `jitter`");
    return yaml_dropping(r->arena, network, "jitter");
}

static const struct {
    const char *section;
    const struct yaml *(*correct)(struct reader *r, const struct yaml *map);
} value_corrections[] = {{"cluster", correct_regions}, {"network", correct_jitter}};

/* The section of a plug-in or of a user's system can have any name. */
static bool is_unknown(const struct reader *r, const struct yaml_entry *entry)
{
    const char *name = entry->key->text;
    const bool is_section = entry->value->kind == YAML_MAP || yaml_is_empty(entry->value);
    return find_key(&scenario_keys, name) == NULL && catalog_find(name) == NULL
           && !(is_section && may_stand(r, name));
}

/* `map` is the top level or `network`. Returns it without the tables of latencies or losses. */
static const struct yaml *without_link_tables(struct reader *r, const struct yaml *map)
{
    const struct yaml *written = map;
    for (uint32_t i = 0; i < written->count; i++) {
        const struct yaml_entry *e = &written->entries[i];
        const char *name = e->key->text, *synonym = word_of_key("network", name);
        const bool is_round_trip = word_is_round_trip("network", name);
        const char *ours = is_round_trip ? "latency" : synonym != NULL ? synonym : name;
        if (e->value->count == 0 || !is_unknown(r, e) || find_key(&link_keys, ours) == NULL
            || find_key(&network_keys, ours) == NULL)
            continue;
        complain(r, e->key,
                 arena_format(r->arena,
                              "`%s` is one value for all links (see `conclave describe "
                              "network.%s`); for pairs of regions or nodes, "
                              "write `network: {links: [{between: [eu, us], %s: …}]}`%s",
                              ours, ours, ours,
                              is_round_trip ? ", with half of the round trip" : ""),
                 "`%.80s` cannot be a list or a mapping", name);
        map = yaml_dropping(r->arena, map, name);
    }
    return map;
}

/* Moves the section's keys from the top level into `map`. All hints show the whole section, so that
 * following them does not write the section twice. */
static const struct yaml *gather(struct reader *r, const struct key *section,
                                 const struct yaml *map)
{
    const struct yaml *written = r->root, *moved[DIAGNOSTICS_MAX];
    const char *name = section->field.name, *names[DIAGNOSTICS_MAX];
    unsigned count = 0;
    for (uint32_t i = 0; i < written->count && count < DIAGNOSTICS_MAX; i++) {
        const struct yaml_entry *e = &written->entries[i];
        if (!is_unknown(r, e))
            continue;
        const char *synonym = word_of_key(name, e->key->text);
        const char *ours = synonym != NULL ? synonym : e->key->text;
        const bool is_in_file = e->key->source == written->source; /* not from --set */
        if (!is_in_file || find_key(section->inside, ours) == NULL
            || yaml_find(map, ours, NULL) != NULL)
            continue;
        map = yaml_with(r->arena, map != NULL ? map : yaml_as_empty(r->arena, e->key, YAML_MAP),
                        yaml_as_text(r->arena, e->key, ours), e->value);
        r->root = yaml_dropping(r->arena, r->root, e->key->text);
        names[count] = ours;
        moved[count++] = e->key;
    }
    if (count > 0)
        map = with_listed_regions(r, map);
    for (unsigned i = 0; i < count; i++)
        complain(r, moved[i],
                 arena_format(r->arena, "`%s` belongs under `%s`: write `%s: %s`", names[i], name,
                              name, yaml_for_hint(r->arena, map)),
                 "unknown key `%.80s`", moved[i]->text);
    return map;
}

static void correct_section(struct reader *r, const struct key *section)
{
    const char *name = section->field.name;
    const struct yaml *written = yaml_find(r->root, name, NULL), *map = written;
    if (written != NULL && written->kind != YAML_MAP)
        return;
    if (written != NULL && section->inside == &network_keys)
        map = without_link_tables(r, written);
    const struct yaml *kept = map;
    for (uint32_t i = 0; kept != NULL && i < kept->count; i++)
        map = rename_synonym(r, map, name, &kept->entries[i]);
    map = gather(r, section, map);
    for (size_t i = 0; i < sizeof value_corrections / sizeof *value_corrections; i++)
        if (strcmp(value_corrections[i].section, name) == 0)
            map = value_corrections[i].correct(r, map);
    if (map != written)
        r->root = yaml_with(r->arena, r->root, yaml_as_text(r->arena, map, name), map);
}

bool correct_keys(struct reader *r)
{
    const struct yaml *written = r->root;
    if (written == NULL)
        return false;
    const struct yaml *kept = r->root = without_link_tables(r, written);
    for (uint32_t i = 0; kept != NULL && i < kept->count; i++)
        if (is_unknown(r, &kept->entries[i]))
            r->root = rename_synonym(r, r->root, "", &kept->entries[i]);
    for (uint32_t i = 0; i < scenario_keys.count; i++)
        if (scenario_keys.keys[i].inside != NULL)
            correct_section(r, &scenario_keys.keys[i]);
    r->is_misspelt |= r->root != written;
    return !r->arena->failed;
}
