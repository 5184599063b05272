/* Reads `hiccups:`. Each entry becomes one source for each machine and kind of stall. */
#include <string.h>

#include "scenarios/language/samples/excerpt.h"

#define OWNER_SERVICES (UINT32_C(1) << 24) /* s1 has this number, however many members there are */

struct entry {
    const struct yaml *yaml;
    struct fault_spec fault; /* of a recording: only its target and its line */
    bool together, recorded;
    struct stall_file file;
    struct selector *machines;
    uint32_t machine_count;
};

static unsigned errors(const struct reader *r)
{
    return r->diagnostics->count + r->diagnostics->omitted + r->arena->failed;
}

/* ---- One entry ------------------------------------------------------------------------------- */

static bool refuse_fault_key(struct reader *r, const struct yaml *key, const struct yaml *)
{
    uint32_t kind;
    if (!find_fault_kind(key->text, &kind) && strcmp(key->text, "at") != 0)
        return false;
    complain(r, key, "a hiccup is a `pause`, `disk_stall` or `isolate` with `every` and `for`",
             "`%s` belongs under `faults`", key->text);
    return true;
}

static void read_recorded(struct reader *r, struct entry *e, size_t *bytes)
{
    const struct yaml *path = yaml_find(e->yaml, "recorded", NULL),
                      *of = yaml_find(e->yaml, "of", NULL);
    for (uint32_t i = 0; i < e->yaml->count; i++) {
        const struct yaml_entry *other = &e->yaml->entries[i];
        if (other->value != path && other->value != of)
            complain(r, other->key, NULL, "the recording has the kinds and times; remove `%s`",
                     other->key->text);
    }
    if (of == NULL)
        complain(r, e->yaml, "write for example `of: n1` or `of: all`", "`recorded` needs `of`");
    if (of == NULL || !read_selector(r, of, &e->fault.arguments.target)
        || !need_scalar(r, path, "the name of a file") || *bytes > SAMPLE_BYTES_MAX)
        return;
    const struct stall_file *file = read_stall_file(r, path, path->text);
    if (file == NULL)
        return;
    e->file = *file;
    *bytes += file->text.length;
    if (*bytes > SAMPLE_BYTES_MAX)
        complain(r, path, NULL, "all recordings together can have at most %zu bytes",
                 SAMPLE_BYTES_MAX);
}

static sim_ns middle(struct sim_range range)
{
    return range.min + (range.max - range.min) / 2;
}

static void read_drawn(struct reader *r, struct entry *e)
{
    const struct yaml *lasting = yaml_find(e->yaml, "for", NULL);
    const unsigned before = errors(r);
    if (lasting == NULL || yaml_find(e->yaml, "every", NULL) == NULL || e->yaml->count == 2) {
        complain(r, e->yaml, "write for example {pause: all, every: 10m, for: 200ms}",
                 "a hiccup needs a kind with `every` and `for`, or else `recorded`");
        return;
    }
    read_fault(r, e->yaml, &e->fault);
    const struct fault_spec *f = &e->fault;
    if (errors(r) == before
        && (f->lengths != NULL ? distribution_mean(f->lengths) : middle(f->lasting))
               >= middle(f->at))
        complain(r, lasting, NULL,
                 "`for` must be shorter than `every` on average, or the stall never ends");
}

static void read_entry(struct reader *r, const struct yaml *yaml, struct entry *e, size_t *bytes)
{
    static const struct field flag
        = {.name = "together", .type = FIELD_BOOL, .about = "true or false"};
    const unsigned before = errors(r);
    if (!need_kind(r, yaml, YAML_MAP, "a hiccup like {pause: all, every: 10m, for: 200ms}"))
        return;
    read_map(r, yaml, &hiccup_entry_keys, e, refuse_fault_key);
    const struct yaml *together = yaml_find(yaml, flag.name, NULL);
    if (together != NULL)
        read_field(r, &flag, together, &e->together);
    e->yaml = together != NULL ? yaml_without(r->arena, yaml, flag.name) : yaml;
    e->recorded = yaml_find(yaml, "recorded", NULL) != NULL;
    e->fault.line = yaml->line;
    if (errors(r) != before)
        return;
    if (e->recorded)
        read_recorded(r, e, bytes);
    else
        read_drawn(r, e);
}

/* ---- Machines -------------------------------------------------------------------------------- */

/* The processes on the machine of the node *alone. The result may point to it. */
static struct region machine_of(const struct scenario *s, const node_id *alone)
{
    return s->host_of != NULL && s->host_of[*alone] != NODE_NONE ? s->hosts[s->host_of[*alone]]
                                                                 : (struct region){NULL, alone, 1};
}

/* False: the item is a word like `leader`, which gets its nodes during the run. */
static bool choose(const struct scenario *s, const struct entry *e, struct selector_item item,
                   bool *chosen)
{
    node_id first = item.index, after = item.index + 1;
    if (item.kind == SELECTOR_ALL || item.kind == SELECTOR_STORE || item.kind == SELECTOR_REGION) {
        first = item.kind == SELECTOR_STORE ? s->nodes : 0;
        after = s->nodes + (item.kind == SELECTOR_ALL ? 0 : s->services);
    } else if (item.kind != SELECTOR_NODE) {
        return false;
    }
    for (node_id id = first; id < after; id++) {
        if (item.kind == SELECTOR_REGION && s->region_of[id] != item.index)
            continue;
        const struct region machine = machine_of(s, &id);
        chosen[id] = true;
        for (uint32_t i = 0; i < machine.count && (e->recorded || item.kind == SELECTOR_ALL); i++)
            chosen[machine.nodes[i]] = true;
    }
    return true;
}

static bool find_machines(struct reader *r, struct entry *e)
{
    const struct scenario *s = r->scenario;
    const struct selector *target = &e->fault.arguments.target;
    const uint32_t total = s->nodes + s->services;
    bool *chosen = arena_array(r->arena, total, sizeof *chosen);
    struct selector_item *items
        = arena_array(r->arena, (size_t) total + target->count, sizeof *items);
    e->machines = arena_array(r->arena, (size_t) total + target->count, sizeof *e->machines);
    if (chosen == NULL || items == NULL || e->machines == NULL)
        return false;
    uint32_t used = 0, words = 0;
    for (uint32_t i = 0; i < target->count; i++) {
        const struct selector_item item = target->items[i];
        /* Separate sources with the same word would share a stream, and stall the same node. */
        const bool is_repeated = !e->together && (words >> item.kind & 1) != 0;
        if (!is_repeated && !choose(s, e, item, chosen)) {
            items[used] = item;
            e->machines[e->machine_count++] = (struct selector){&items[used++], 1};
        }
        words |= item.kind >= SELECTOR_LEADER ? 1u << item.kind : 0;
    }
    for (node_id id = 0; id < total; id++) {
        const struct region machine = machine_of(s, &id);
        const uint32_t first = used;
        for (uint32_t i = 0; i < machine.count; i++) {
            if (chosen[machine.nodes[i]])
                items[used++] = (struct selector_item){SELECTOR_NODE, machine.nodes[i]};
            chosen[machine.nodes[i]] = false;
        }
        if (used > first)
            e->machines[e->machine_count++] = (struct selector){&items[first], used - first};
    }
    if (e->together) {
        e->machines[0] = (struct selector){items, used};
        e->machine_count = used > 0; /* see absent_store.h */
    }
    return true;
}

static uint32_t owner_of(const struct scenario *s, struct selector_item first)
{
    if (first.kind != SELECTOR_NODE)
        return 2 * OWNER_SERVICES + first.kind;
    return first.index < s->nodes ? first.index : OWNER_SERVICES + first.index - s->nodes;
}

/* ---- Recordings ------------------------------------------------------------------------------ */

static bool ran_beside(const struct entry *e, struct sim_range longest)
{
    const struct stall_file *f = &e->file;
    const sim_ns shared = (f->end < longest.max ? f->end : longest.max)
                          - (f->begin > longest.min ? f->begin : longest.min);
    return e->recorded
           && (f->has_span ? shared > (longest.max - longest.min) / 10 * 9 : shared > 0);
}

/* Stalls that hit several machines at once often depose nobody. So recordings of the same time
 * stay in step: they get the same begin and end. */
static void align_recordings(struct entry *entries, uint32_t count)
{
    struct sim_range longest = {0, 0};
    for (const struct entry *e = entries; e < entries + count; e++)
        if (e->file.end - e->file.begin > longest.max - longest.min)
            longest = (struct sim_range){e->file.begin, e->file.end};
    struct sim_range all = longest;
    for (const struct entry *e = entries; e < entries + count; e++)
        if (ran_beside(e, longest)) {
            all.min = e->file.begin < all.min ? e->file.begin : all.min;
            all.max = e->file.end > all.max ? e->file.end : all.max;
        }
    for (struct entry *e = entries; e < entries + count; e++)
        if (ran_beside(e, longest)) {
            e->file.begin = all.min;
            e->file.end = all.max;
        }
}

/* A calm recording still has a source, which says how long it was. */
static bool has_source(const struct entry *e, unsigned kind)
{
    return kind == 0 || e->file.counts[kind] > 0;
}

static bool take_recording(struct reader *r, const struct entry *e, unsigned kind,
                           struct hiccup_source *into)
{
    const struct stall_file *f = &e->file;
    struct recording *made = arena_take(r->arena, sizeof *made);
    struct recorded_stall *stalls = arena_array(r->arena, f->counts[kind], sizeof *stalls);
    if (made == NULL || stalls == NULL)
        return false;
    *made = (struct recording){stalls, f->counts[kind], f->end - f->begin,
                               .lower_bounds = f->lower_bounds};
    into->recording = made;
    into->fault.recurring = into->fault.has_for = true;
    into->fault.at.min = into->fault.at.max
        = made->period / (made->count > 0 ? made->count : 1) + 1;
    for (uint32_t i = 0; i < made->count; i++) {
        stalls[i] = f->stalls[kind][i];
        stalls[i].at -= f->begin;
        if (made->stalls[i].length > into->fault.lasting.max)
            into->fault.lasting.max = made->stalls[i].length;
    }
    return find_fault_kind(stall_faults[kind], &into->fault.kind);
}

/* ---- All entries ----------------------------------------------------------------------------- */

static void add_sources(struct reader *r, const struct entry *e, uint32_t index,
                        struct hiccup_source *sources)
{
    for (unsigned kind = 0; kind < STALL_KIND_COUNT; kind++) {
        struct hiccup_source source
            = {.fault = e->fault, .shifted = e->machine_count > 1, .entry = index};
        if (!has_source(e, kind) || (e->recorded && !take_recording(r, e, kind, &source)))
            continue;
        for (uint32_t i = 0; i < e->machine_count; i++) {
            source.fault.arguments.target = e->machines[i];
            source.owner = owner_of(r->scenario, e->machines[i].items[0]);
            sources[r->scenario->hiccup_count++] = source;
        }
    }
}

void read_hiccups(struct reader *r, const struct yaml *value, void *)
{
    struct scenario *s = r->scenario;
    if (!need_kind(r, value, YAML_LIST, "a list of hiccups")
        || !keeps_limit(r, value, LIMIT_HICCUP_SOURCES,
                        (uint64_t) value->count * (s->nodes + s->services)))
        return;
    struct entry *entries = arena_array(r->arena, value->count, sizeof *entries);
    size_t count = 0, bytes = 0;
    for (uint32_t i = 0; entries != NULL && i < value->count; i++)
        read_entry(r, value->entries[i].value, &entries[i], &bytes);
    if (entries == NULL || errors(r) > r->errors_before || !r->nodes_known || !r->services_known)
        return;
    align_recordings(entries, value->count);
    for (uint32_t i = 0; i < value->count; i++) {
        if (!find_machines(r, &entries[i]))
            return;
        for (unsigned kind = 0; kind < STALL_KIND_COUNT; kind++)
            count += has_source(&entries[i], kind) ? entries[i].machine_count : 0;
    }
    struct hiccup_source *sources = arena_array(r->arena, count, sizeof *sources);
    s->hiccups = sources;
    for (uint32_t i = 0; sources != NULL && i < value->count; i++)
        add_sources(r, &entries[i], i, sources);
    sim_ns expected = 0;
    for (uint32_t i = 0; sources != NULL && i < s->hiccup_count; i++)
        expected = sim_add(expected, s->duration / middle(s->hiccups[i].fault.at));
    (void) keeps_limit(r, value, LIMIT_HICCUPS, (uint64_t) expected);
}
