/* Reads `faults:` and `chaos:`. */
#include "scenarios/language/read/faults.h"

#include <string.h>

#include "scenarios/language/read/condition.h"
#include "scenarios/language/read/corrections.h"
#include "scenarios/language/read/links.h"
#include "scenarios/language/text/characters.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/text/words.h"
#include "sim/faults/schedule/occurrences.h"
#include "sim/machine/clock.h"

bool find_fault_kind(const char *name, uint32_t *index)
{
    for (uint32_t i = 0; fault_kinds[i] != NULL; i++)
        if (strcmp(fault_kinds[i]->name, name) == 0) {
            *index = i;
            return true;
        }
    return false;
}

const char *fault_meant(const char *word)
{
    for (uint32_t i = 0; fault_kinds[i] != NULL; i++)
        for (const char *const *alias = fault_kinds[i]->aliases; alias != NULL && *alias != NULL;
             alias++)
            if (strcmp(*alias, word) == 0)
                return fault_kinds[i]->name;
    return NULL;
}

static bool is_common_key(const char *name)
{
    for (uint32_t i = 0; i < fault_keys.count; i++)
        if (strcmp(fault_keys.keys[i].field.name, name) == 0)
            return true;
    return false;
}

static bool is_field_of(const struct fault_kind *kind, const char *name)
{
    for (uint32_t i = kind->value_is_map ? kind->field_count : 1; i < kind->field_count; i++)
        if (strcmp(kind->fields[i].name, name) == 0)
            return true;
    return false;
}

static void complain_unknown_kind(struct reader *r, const struct yaml *key)
{
    const bool is_step = r->scenario->steps != NULL; /* they are read last */
    const char *ours = fault_meant(key->text);
    r->is_misspelt = true;
    if (ours != NULL) {
        complain(r, key, NULL, "unknown fault `%.80s`; the name in Conclave is `%s`", key->text,
                 ours);
        return;
    }
    const char *recipe = word_of_idea("faults", key->text);
    if (recipe != NULL) {
        complain(r, key, recipe, "unknown fault `%.80s`", key->text);
        return;
    }
    if (strcmp(key->text, "heal") == 0) {
        complain(r, key,
                 is_step ? "write `end: NAME` for a fault with `as: NAME`, or `end: all`"
                         : "a fault ends after its `for`, and `settle` ends all faults; under "
                           "`steps`, `end` does that",
                 "unknown fault `heal`");
        return;
    }
    struct names names = {0};
    for (uint32_t i = 0; i < step_keys.count; i++) {
        const char *name = step_keys.keys[i].field.name;
        if (strcmp(key->text, name) == 0) {
            complain(r, key, NULL,
                     is_step ? "`%s` needs a `wait` in the same step"
                             : "`%s` belongs to a step; write the list under `steps`",
                     name);
            return;
        }
        if (is_step)
            names_add(&names, name);
    }
    for (uint32_t i = 0; fault_kinds[i] != NULL; i++)
        names_add(&names, fault_kinds[i]->name);
    for (uint32_t i = 0; i < fault_keys.count; i++)
        names_add(&names, fault_keys.keys[i].field.name);
    complain(r, key, did_you_mean(r, key->text, key->length, &names), "unknown %s `%.80s`",
             is_step ? "step" : "fault", key->text);
}

/* Other tools write `type: crash`. Returns whether the entry has this error. */
static bool complain_of_kind_as_value(struct reader *r, const struct yaml *entry)
{
    for (uint32_t i = 0; i < entry->count; i++) {
        const struct yaml_entry *e = &entry->entries[i];
        uint32_t index;
        if (e->value->kind != YAML_SCALAR || is_common_key(e->key->text))
            continue;
        const char *ours = fault_meant(e->value->text);
        if (!find_fault_kind(ours != NULL ? ours : e->value->text, &index))
            continue;
        complain(r, e->key, arena_format(r->arena, "write it like %s", fault_kinds[index]->example),
                 "a fault has no key `%.80s`; its kind, `%s`, is itself the key", e->key->text,
                 fault_kinds[index]->name);
        return true;
    }
    return false;
}

static void complain_of_key(struct reader *r, const struct fault_kind *kind, const struct yaml *key)
{
    struct names names = {0};
    for (uint32_t i = 0; i < fault_keys.count; i++)
        names_add(&names, fault_keys.keys[i].field.name);
    for (uint32_t i = 0; i < kind->field_count; i++) {
        if (kind->value_is_map && strcmp(kind->fields[i].name, key->text) == 0) {
            complain(r, key,
                     arena_format(r->arena, "write `%s: {…, %s: …}`", kind->name, key->text),
                     "`%s` belongs inside the braces of `%s`", key->text, kind->name);
            return;
        }
        if (!kind->value_is_map && i > 0)
            names_add(&names, kind->fields[i].name);
    }
    complain(r, key, did_you_mean(r, key->text, key->length, &names), "`%s` has no key `%.80s`",
             kind->name, key->text);
}

/* Finds the key that names the fault. An entry must have exactly one. Returns false after
 * diagnostics. */
static bool find_kind_of(struct reader *r, const struct yaml *entry, const struct yaml_entry **at,
                         uint32_t *index)
{
    const struct fault_kind *kind = NULL;
    bool good = true;
    *at = NULL;
    for (uint32_t i = 0; i < entry->count; i++) {
        uint32_t found;
        if (!find_fault_kind(entry->entries[i].key->text, &found))
            continue;
        if (kind != NULL && is_field_of(kind, entry->entries[i].key->text))
            continue;
        if (kind != NULL && !is_field_of(fault_kinds[found], (*at)->key->text)) {
            complain(r, entry->entries[i].key, NULL,
                     "an entry can have only one fault, not `%s` and `%s`", kind->name,
                     entry->entries[i].key->text);
            return false;
        }
        kind = fault_kinds[found];
        *index = found;
        *at = &entry->entries[i];
    }
    if (kind == NULL && complain_of_kind_as_value(r, entry))
        return false;
    for (uint32_t i = 0; i < entry->count; i++) {
        const struct yaml *key = entry->entries[i].key;
        if (is_common_key(key->text) || (*at != NULL && key == (*at)->key)
            || (kind != NULL && is_field_of(kind, key->text)))
            continue;
        good = false;
        const bool has_own_word = kind != NULL && word_of_key(kind->name, key->text) != NULL;
        const char *line
            = line_for_guess(r, has_own_word ? kind->name : "faults", &entry->entries[i]);
        if (line != NULL && (kind != NULL || fault_meant(key->text) == NULL))
            complain(r, key, line, "a fault has no key `%.80s`", key->text);
        else if (kind == NULL || fault_meant(key->text) != NULL || strcmp(key->text, "as") == 0)
            complain_unknown_kind(r, key);
        else
            complain_of_key(r, kind, key);
    }
    if (kind == NULL && good)
        complain(r, entry, "`conclave list faults` shows all faults",
                 "this entry needs a fault, such as `crash: leader`");
    return kind != NULL && good;
}

static void complain_of_both_ways(struct reader *r, const struct fault_kind *kind,
                                  const struct yaml *one_way)
{
    complain(r, one_way,
             "write only `between: [n1, n2]` for both directions, or only `from: n1, to: n2` for "
             "one direction",
             "`%s` cannot have both `between` and `%s`", kind->name, one_way->text);
}

/* Reads `{from: a, to: b}`, or `{between: [a, b]}`, which needs neither of these two keys. */
static void read_ends(struct reader *r, const struct fault_kind *kind, const struct yaml *map,
                      struct fault_arguments *into)
{
    const bool is_pair = yaml_find(map, "between", NULL) != NULL;
    struct field *fields = arena_array(r->arena, kind->field_count, sizeof *fields);
    if (fields == NULL)
        return;
    for (uint32_t i = 0; i < kind->field_count; i++) {
        fields[i] = kind->fields[i];
        if (!is_pair || fields[i].type != FIELD_NODES)
            continue;
        const struct yaml *key;
        fields[i].default_text = "";
        if (yaml_find(map, fields[i].name, &key) != NULL) {
            complain_of_both_ways(r, kind, key);
            return;
        }
    }
    read_options(r, fields, kind->field_count, map, into, kind->name);
}

static void read_arguments(struct reader *r, const struct yaml *entry,
                           const struct yaml_entry *named, const struct fault_kind *kind,
                           struct fault_arguments *into)
{
    if (kind->value_is_map) {
        if (need_kind(r, named->value, YAML_MAP, kind->example))
            read_ends(r, kind, named->value, into);
        return;
    }
    for (uint32_t i = 0; i < kind->field_count; i++) {
        const struct field *field = &kind->fields[i];
        const struct yaml *value = i == 0 ? named->value : yaml_find(entry, field->name, NULL);
        if (value == NULL)
            value = default_value(r, field);
        if (value != NULL)
            read_field(r, field, value, into);
        else if (field->default_text == NULL)
            complain(r, entry, NULL, "`%s` needs `%s`", kind->name, field->name);
    }
}

/* A condition applies to the whole network, or to links. An entry can name the links in only one
 * way. */
static void check_links(struct reader *r, const struct yaml *entry, const struct fault_kind *kind)
{
    const struct yaml *of_key = NULL, *between_key = NULL, *from_key = NULL, *to_key = NULL;
    if (!is_field_of(kind, "between"))
        return;
    (void) yaml_find(entry, "of", &of_key);
    (void) yaml_find(entry, "between", &between_key);
    (void) yaml_find(entry, "from", &from_key);
    (void) yaml_find(entry, "to", &to_key);
    const struct yaml *one_way = from_key != NULL ? from_key : to_key;
    if (of_key != NULL && (between_key != NULL || one_way != NULL))
        complain(r, between_key != NULL ? between_key : one_way,
                 "write only `of: n1` for all links of a node, or only `between: [n1, n2]` for the "
                 "links of a pair",
                 "`%s` cannot have both `of` and `%s`", kind->name,
                 between_key != NULL ? "between" : one_way->text);
    else if (between_key != NULL && one_way != NULL)
        complain_of_both_ways(r, kind, one_way);
    else if ((from_key == NULL) != (to_key == NULL))
        complain(r, one_way, "write `from: n1, to: n2`; for all links of a node, write `of: n1`",
                 "`%s` needs `from` and `to` together", kind->name);
}

static void check_drift(struct reader *r, const struct yaml *entry, const struct fault_spec *spec)
{
    const int64_t ppb = spec->arguments.drift;
    const int percent = CLOCK_DRIFT_MAX_PPB / 10000000;
    if (ppb < -CLOCK_DRIFT_MAX_PPB || ppb > CLOCK_DRIFT_MAX_PPB)
        complain(r, yaml_find(entry, "to", NULL), NULL, "a drift must be between -%d%% and %d%%",
                 percent, percent);
}

static void check_bounds(struct reader *r, const struct yaml *entry, const struct fault_spec *spec)
{
    const struct yaml *key = NULL, *until = yaml_find(entry, "until", &key);
    if (spec->first.min < spec->first.max && yaml_find(entry, "when", NULL) != NULL)
        complain(r, yaml_find(entry, "at", NULL), NULL,
                 "with `when`, `at` takes one time, not a range");
    if (spec->wait_for_leader && yaml_find(entry, "when", NULL) != NULL)
        complain(r, yaml_find(entry, "wait_for_leader", NULL),
                 "for a fault at each win, write `when: any leads`",
                 "a fault with `when` begins right after its action; remove `wait_for_leader`");
    if (until != NULL && !spec->recurring)
        complain(r, key, "for the length of one fault, write `for`",
                 "`until` needs `every` or `when`");
    else if (until != NULL && spec->until <= spec->first.max)
        complain(r, until, "`until` is a time of the run, not a length",
                 "`until` must be later than %s", spec->has_first ? "`at`" : "0s");
}

sim_ns fault_span(const struct scenario *s, const struct fault_spec *spec)
{
    const sim_ns end = occurrences_end(s, spec);
    return end > spec->first.min ? end - spec->first.min : 0;
}

struct sim_range fault_first_time(const struct fault_spec *spec)
{
    return spec->has_first ? spec->first : spec->at;
}

struct sim_range fault_whole_length(const struct scenario *s, const struct fault_spec *spec)
{
    const bool takes_turns = fault_kinds[spec->kind]->duration == FAULT_ONE_BY_ONE;
    struct sim_range whole = spec->lasting;
    for (uint32_t turns = takes_turns ? selector_size(s, &spec->arguments.target) : 1; turns > 1;
         turns--) {
        whole.min = sim_add(whole.min, sim_add(spec->arguments.pause_between, spec->lasting.min));
        whole.max = sim_add(whole.max, sim_add(spec->arguments.pause_between, spec->lasting.max));
    }
    return whole;
}

bool fault_is_cut_short(const struct scenario *s, const struct fault_spec *spec)
{
    const bool is_timed = !spec->recurring && spec->step == 0 && !s->ends_with_steps;
    const bool all_end = s->heal == HEAL_ALL || s->settle == 0;
    return is_timed && all_end && spec->has_for
           && sim_add(spec->at.min, fault_whole_length(s, spec).min) > s->duration;
}

static void check_times(struct reader *r, const struct yaml *entry, const struct fault_kind *kind,
                        const struct fault_spec *spec)
{
    const struct yaml *at = yaml_find(entry, "at", NULL);
    const struct yaml *every = yaml_find(entry, "every", NULL);
    const struct yaml *lasting_key = NULL;
    const struct yaml *lasting = yaml_find(entry, "for", &lasting_key);
    const struct yaml *when = yaml_find(entry, "when", NULL), *chance_key = NULL;
    if (at == NULL && every == NULL && when == NULL && spec->step == 0)
        complain(r, entry, NULL, "`%s` needs `at`, `every` or `when`", kind->name);
    if (yaml_find(entry, "chance", &chance_key) != NULL && when == NULL)
        complain(r, chance_key, "write for example `{when: any votes, chance: 20%, crash: it}`",
                 "`chance` needs `when`");
    check_bounds(r, entry, spec);
    if (when != NULL && every != NULL)
        complain(r, when, NULL, "use either `every` or `when`, not both");
    else if (every != NULL && spec->recurring && spec->at.min <= 0)
        complain(r, every, NULL, "`every` must be more than 0s");
    else if (every != NULL && spec->recurring)
        (void) keeps_limit(r, every, LIMIT_REPETITIONS,
                           (uint64_t) (fault_span(r->scenario, spec) / spec->at.min));
    const sim_ns latest = spec->has_first ? spec->first.max : spec->at.max;
    if (at != NULL && r->scenario->duration > 0 && latest > r->scenario->duration) {
        char begin[UNIT_TEXT_MAX], end[UNIT_TEXT_MAX];
        write_duration(begin, latest);
        write_duration(end, r->scenario->duration);
        complain(r, at, NULL, "this fault begins at %s, after the end of the run at %s", begin,
                 end);
    }
    if (lasting != NULL && kind->duration == FAULT_INSTANT)
        complain(r, lasting_key, NULL, "`%s` happens in an instant; remove `for`", kind->name);
    if (lasting == NULL && kind->duration == FAULT_ONE_BY_ONE)
        complain(r, entry, "write for example `for: 3s`",
                 "`%s` needs `for`, the time that each node is down", kind->name);
}

/* Reads a duration or a range into *range. Returns any other distribution, or else NULL. */
static const struct distribution *read_time(struct reader *r, const struct yaml *value,
                                            struct sim_range *range)
{
    struct distribution d;
    if (!read_distribution(r, value, &d))
        return NULL;
    if (d.kind == DISTRIBUTION_CONSTANT || d.kind == DISTRIBUTION_UNIFORM) {
        *range = (struct sim_range){d.a, d.kind == DISTRIBUTION_UNIFORM ? d.b : d.a};
        return NULL;
    }
    struct distribution *kept = arena_take(r->arena, sizeof *kept);
    if (kept != NULL)
        *kept = d;
    return kept;
}

void read_every(struct reader *r, const struct yaml *value, void *base)
{
    struct fault_spec *spec = base;
    spec->first = spec->at; /* the table of keys has `at` first */
    spec->gaps = read_time(r, value, &spec->at);
    if (spec->gaps != NULL)
        spec->at.min = spec->at.max = distribution_mean(spec->gaps);
}

void read_for(struct reader *r, const struct yaml *value, void *base)
{
    struct fault_spec *spec = base;
    spec->lengths = read_time(r, value, &spec->lasting);
    if (spec->lengths != NULL)
        spec->lasting = (struct sim_range){0, distribution_upper(spec->lengths)};
}

/* A name stands in one line of a table, or in one label. NULL: the entry has no valid name. */
static const char *read_name(struct reader *r, const struct yaml *entry)
{
    const struct yaml *name = yaml_find(entry, "name", NULL);
    if (name == NULL || !need_scalar(r, name, "a name")
        || !keeps_limit(r, name, LIMIT_FAULT_NAME, name->length))
        return NULL;
    const unsigned char *text = (const unsigned char *) name->text;
    bool is_one_line = strspn(name->text, " ") < name->length;
    for (size_t i = 0; i < name->length; i++)
        is_one_line &= text[i] >= ' ' && !is_control_character(text + i, name->length - i);
    if (!is_one_line)
        complain(r, name, "write for example `name: leader crashes`",
                 "the name of a fault must be one line of text");
    return is_one_line ? name->text : NULL;
}

void read_fault(struct reader *r, const struct yaml *entry, struct fault_spec *into)
{
    const struct yaml_entry *named;
    if (!need_kind(r, entry, YAML_MAP, "a fault like {at: 1s, crash: leader}"))
        return;
    into->line = entry->line;
    into->chance = UINT64_C(1) << 32;
    unsigned errors = r->diagnostics->count + r->diagnostics->omitted;
    for (uint32_t i = 0; i < fault_keys.count; i++) {
        const struct field *field = &fault_keys.keys[i].field;
        const struct yaml *value = yaml_find(entry, field->name, NULL);
        if (value != NULL)
            (void) read_named(r, &fault_keys, field->name, value, into);
    }
    bool times_read = r->diagnostics->count + r->diagnostics->omitted == errors;
    into->name = read_name(r, entry);
    const bool has_when = yaml_find(entry, "when", NULL) != NULL;
    into->recurring = has_when || yaml_find(entry, "every", NULL) != NULL;
    into->has_first = into->recurring && yaml_find(entry, "at", NULL) != NULL;
    if (has_when) {
        into->first = into->at;
        into->at = (struct sim_range){0, 0};
    }
    into->has_for = yaml_find(entry, "for", NULL) != NULL;
    into->never_waits = !into->wait_for_leader && yaml_find(entry, "wait_for_leader", NULL) != NULL;
    const bool has_right_keys = find_kind_of(r, entry, &named, &into->kind);
    if (named == NULL)
        return;
    const struct fault_kind *kind = fault_kinds[into->kind];
    r->has_actor = has_when;
    if (has_right_keys)
        read_arguments(r, entry, named, kind, &into->arguments);
    else if (!kind->value_is_map) /* any other argument may be under the wrong key */
        read_field(r, &kind->fields[0], named->value, &into->arguments);
    r->has_actor = false;
    if (!has_right_keys)
        return;
    check_links(r, entry, kind);
    check_drift(r, entry, into);
    need_obedience(r, named->key, kind->needs & OBEYS_CAMPAIGN);
    if (times_read)
        check_times(r, entry, kind, into);
}

void read_faults(struct reader *r, const struct yaml *value, void *)
{
    if (!need_kind(r, value, YAML_LIST, "a list of faults"))
        return;
    struct fault_spec *faults = arena_array(r->arena, value->count, sizeof *faults);
    if (faults == NULL)
        return;
    uint32_t named = 0;
    for (uint32_t i = 0; i < value->count; i++) {
        const struct yaml *entry = correct_fault(r, value, i);
        if (entry != NULL)
            read_fault(r, entry, &faults[i]);
        faults[i].named_before = named;
        named += faults[i].stream != 0;
    }
    r->scenario->faults = faults;
    r->scenario->fault_count = value->count;
}

/* Whether the selector always includes a node for whose start these actions wait. */
static bool waits_for_start_of(const struct clause *actions, const struct selector *target,
                               uint32_t nodes)
{
    if (actions->kind == CLAUSE_OR)
        return waits_for_start_of(actions->left, target, nodes)
               || waits_for_start_of(actions->right, target, nodes);
    const struct who who = actions->who;
    if (actions->number != RECORD_STARTED || who.kind == WHO_LEADER)
        return false;
    for (uint32_t i = 0; i < target->count; i++) {
        const struct selector_item item = target->items[i];
        const bool is_same_node = who.kind == WHO_NODE && who.index == item.index;
        const bool is_member = item.kind == SELECTOR_NODE && item.index < nodes;
        if (item.kind == SELECTOR_ACTOR || (item.kind == SELECTOR_ALL && who.kind == WHO_ANY)
            || (is_member && (who.kind == WHO_ANY || is_same_node)))
            return true;
    }
    return false;
}

/* A fault that restarts a node whenever it starts recurs like one with `every`, and has the same
 * limit. Other loops depend on the algorithm or on chance, so only a run can find them. */
static void check_restart_loop(struct reader *r, const struct yaml *when,
                               const struct fault_spec *spec)
{
    const struct fault_kind *kind = fault_kinds[spec->kind];
    const bool restarts = (kind->effects & FAULT_CRASHES) != 0
                          && (spec->has_for || (kind->effects & FAULT_STARTS) != 0);
    const bool is_certain = spec->chance == UINT64_C(1) << 32;
    const sim_ns period = sim_add(spec->lasting.max, 1);
    const bool is_too_often
        = (uint64_t) (fault_span(r->scenario, spec) / period) > limit_infos[LIMIT_REPETITIONS].most;
    if (restarts && is_certain && is_too_often
        && waits_for_start_of(spec->when, &spec->arguments.target, r->scenario->nodes))
        complain(
            r, when,
            spec->has_for ? "write a longer `for`, or add for example `chance: 20%`"
                          : "wait for another action, or add for example `chance: 20%`",
            "this `%s` triggers itself without end: it restarts a node whenever that node starts",
            kind->name);
}

bool finish_faults(struct reader *r)
{
    const struct yaml *list = yaml_find(r->root, "faults", NULL);
    struct fault_spec *faults = (struct fault_spec *) (uintptr_t) r->scenario->faults;
    for (uint32_t i = 0; list != NULL && i < list->count; i++) {
        const struct yaml *when = yaml_find(list->entries[i].value, "when", NULL);
        if (when != NULL && need_scalar(r, when, "an action like `any votes`"))
            faults[i].when = read_actions(r, when);
        if (faults[i].when != NULL)
            check_restart_loop(r, when, &faults[i]);
    }
    return !r->arena->failed && !r->diagnostics->out_of_memory;
}

const struct yaml *fault_in_tree(const struct yaml *root, const struct scenario *s, uint32_t fault)
{
    const uint32_t step = s->faults[fault].step, index = step > 0 ? step - 1 : fault;
    const struct yaml *list = yaml_find(root, step > 0 ? "steps" : "faults", NULL);
    return list != NULL && index < list->count ? list->entries[index].value : NULL;
}

/* ---- Chaos ----------------------------------------------------------------------------------- */

void read_chaos_faults(struct reader *r, const struct yaml *value, void *)
{
    uint64_t count;
    if (!read_count_up_to(r, value, UINT64_MAX, &count))
        return;
    if (keeps_limit(r, value, LIMIT_RANDOM_FAULTS, count))
        r->scenario->chaos.faults = (uint32_t) count;
}

static void read_all_kinds(struct reader *r)
{
    uint32_t total = 0, count = 0;
    while (fault_kinds[total] != NULL)
        total++;
    uint32_t *kinds = arena_array(r->arena, total, sizeof *kinds);
    for (uint32_t i = 0; kinds != NULL && i < total; i++)
        if (fault_kinds[i]->in_chaos)
            kinds[count++] = i;
    r->scenario->chaos.kinds = kinds;
    r->scenario->chaos.kind_count = count;
}

void read_chaos_kinds(struct reader *r, const struct yaml *value, void *)
{
    if (value->kind == YAML_SCALAR && strcmp(value->text, "all") == 0) {
        read_all_kinds(r);
        return;
    }
    if (!need_kind(r, value, YAML_LIST, "a list of faults like [crash, partition]"))
        return;
    uint32_t *kinds = arena_array(r->arena, value->count, sizeof *kinds);
    if (kinds == NULL)
        return;
    uint32_t count = 0;
    for (uint32_t i = 0; i < value->count; i++) {
        const struct yaml *item = value->entries[i].value;
        if (!need_scalar(r, item, "the name of a fault"))
            continue;
        if (find_fault_kind(item->text, &kinds[count]))
            count++;
        else
            complain_unknown_kind(r, item);
    }
    if (value->count == 0)
        complain(r, value, NULL, "this list is empty; write at least one fault");
    r->scenario->chaos.kinds = kinds;
    r->scenario->chaos.kind_count = count;
}

void read_chaos_for(struct reader *r, const struct yaml *value, void *)
{
    struct chaos *chaos = &r->scenario->chaos;
    const char *why;
    if (!need_scalar(r, value, "`any`, `timeouts` or a range of durations"))
        return;
    if (strcmp(value->text, "any") == 0)
        chaos->lasting = CHAOS_ANY;
    else if (strcmp(value->text, "timeouts") == 0)
        chaos->lasting = CHAOS_TIMEOUTS;
    else if (read_range(value->text, value->length, &chaos->range, &why))
        chaos->lasting = CHAOS_RANGE;
    else
        complain(r, value, NULL, "expected `any`, `timeouts` or a range like 1s..5s; `%.80s` %s",
                 value->text, why);
}
