/* Reads `steps:`. This comes after all other keys, because a step can name the algorithm's messages
 * and measure time in its timeouts. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "scenarios/language/expression/expression.h"
#include "scenarios/language/read/condition.h"
#include "scenarios/language/read/faults.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/text_stream.h"
#include "scenarios/language/text/units.h"

#define WITHIN_TIMEOUTS 100 /* step_keys says so, too */
#define USUAL_WAIT_TIMEOUTS 2
#define STEP_TIME_MAX (365 * DAY)
#define TEXT_MAX 400u /* a longer text of a step is cut */

struct steps_reader {
    struct reader *r;
    struct scenario_step *steps, *step;
    struct fault_spec *faults;
    const char **names;
    const struct yaml *entry;
};

static unsigned error_count(const struct reader *r)
{
    return r->diagnostics->count + r->diagnostics->omitted;
}

/* ---- Times ----------------------------------------------------------------------------------- */

static sim_ns timeout_with(const struct scenario *s, const void *config)
{
    const sim_ns election_timeout
        = s->algorithm->patience == NULL ? 0 : s->algorithm->patience(config, s->nodes);
    return election_timeout > 0 ? election_timeout : SECOND;
}

static sim_ns longest_timeout(const struct scenario *s)
{
    sim_ns longest = 0;
    for (node_id id = 0; id < s->nodes; id++)
        if (timeout_with(s, s->configs[id]) > longest)
            longest = timeout_with(s, s->configs[id]);
    return longest;
}

/* Reads "3 timeouts". False if the value has another form. */
static bool read_timeouts(struct reader *r, const struct yaml *value, sim_ns *time)
{
    const struct scenario *s = r->scenario;
    if (value->kind != YAML_SCALAR)
        return false;
    const size_t digits = strspn(value->text, "0123456789.");
    const char *unit = value->text + digits + strspn(value->text + digits, " "), *why;
    char factor[UNIT_TEXT_MAX];
    uint32_t thousandths;
    if (digits + 2 > sizeof factor
        || (strcmp(unit, "timeouts") != 0 && strcmp(unit, "timeout") != 0))
        return false;
    snprintf(factor, sizeof factor, "%.*sx", (int) digits, value->text);
    if (!read_factor(factor, digits + 1, &thousandths, &why))
        return false;
    if (s->algorithm->patience == NULL)
        complain_unfit(r, value, "write a time like `2s`; a program can declare its `patience`",
                       "`%s` does not say how long its timeout is", s->algorithm->name);
    *time = sim_times(timeout_with(s, s->config), thousandths) / 1000;
    return true;
}

static void read_step_time(struct steps_reader *sr, const struct yaml *value, bool takes_range)
{
    struct sim_range *time = &sr->step->time;
    const char *why = "";
    if (!need_scalar(sr->r, value, "a time like `2s` or `3 timeouts`"))
        return;
    const bool is_one = read_timeouts(sr->r, value, &time->min)
                        || read_duration(value->text, value->length, &time->min, &why);
    time->max = time->min;
    if (!is_one && !(takes_range && read_range(value->text, value->length, time, &why)))
        complain(sr->r, value, NULL, "expected a time like `2s` or `3 timeouts`; `%.80s` %s",
                 value->text, why);
    else if (time->max > STEP_TIME_MAX)
        complain(sr->r, value, NULL, "a step can take at most 365d");
}

/* ---- Names ----------------------------------------------------------------------------------- */

static uint32_t find_name(const struct scenario *s, const char *text)
{
    for (uint32_t i = 0; i < s->step_name_count; i++)
        if (strcmp(s->step_names[i], text) == 0)
            return i;
    return STEP_NO_NAME;
}

static const struct scenario_step *step_of_name(const struct scenario *s, uint32_t name)
{
    const struct scenario_step *step = s->steps;
    while (step->name != name)
        step++;
    return step;
}

bool need_named_nodes(struct reader *r, const struct yaml *at, uint32_t name)
{
    const struct scenario_step *step = step_of_name(r->scenario, name);
    if (step->kind != STEP_FAULT || r->scenario->faults[step->fault].step == 0)
        return true;
    const struct fault_spec *f = &r->scenario->faults[step->fault];
    const struct fault_arguments *a = &f->arguments;
    if (fault_kinds[f->kind]->fields[0].type == FIELD_GROUPS
        || a->target.count + a->from.count + a->between.ends[0].count > 0)
        return true;
    complain(r, at, NULL, "`%.80s` means no nodes: the `%s` in line %u is for the whole network",
             at->text, fault_kinds[f->kind]->name, step->line);
    return false;
}

static bool is_taken(const struct reader *r, const struct yaml *name)
{
    bool exists, taken = condition_has_word(name->text) || find_machine(r, name) != NULL
                         || parse_node_name(r, name->text, name->length, &exists) != NODE_NONE;
    for (uint32_t i = 0; selector_words[i] != NULL; i++)
        taken |= strcmp(selector_words[i], name->text) == 0;
    for (uint32_t i = 0; i < r->scenario->region_count; i++)
        taken |= strcmp(r->scenario->regions[i].name, name->text) == 0;
    return taken;
}

static void read_name(struct steps_reader *sr)
{
    struct reader *r = sr->r;
    struct scenario *s = r->scenario;
    const struct yaml *name = yaml_find(sr->entry, "as", NULL);
    if (name == NULL || !need_scalar(r, name, "a name like `first`"))
        return;
    const bool is_word = name->length > 0 && name->length <= 40
                         && strspn(name->text, NAME_LETTERS) == name->length
                         && !is_digit(name->text[0]);
    const uint32_t earlier = find_name(s, name->text);
    if (!is_word)
        complain(r, name, "write for example `old_leader`",
                 "a name begins with a letter, and has up to 40 letters, digits and underscores");
    else if (is_taken(r, name))
        complain(r, name, "choose another name, such as `first`", "`%s` has a meaning already",
                 name->text);
    else if (earlier != STEP_NO_NAME)
        complain(r, name, NULL, "the step in line %u has the name `%s` already",
                 step_of_name(s, earlier)->line, name->text);
    else if (keeps_limit(r, name, LIMIT_STEP_NAMES, s->step_name_count + UINT64_C(1))) {
        sr->step->name = s->step_name_count;
        sr->names[s->step_name_count++] = name->text;
    }
}

/* ---- The kinds of steps ---------------------------------------------------------------------- */

static bool is_time(const struct yaml *value)
{
    return value->text[0] != '\0' && strchr("0123456789.", value->text[0]) != NULL
           && strpbrk(value->text, "<=>") == NULL;
}

static void read_wait(struct steps_reader *sr, const struct yaml *value)
{
    const struct yaml *key, *within = yaml_find(sr->entry, "within", &key);
    if (!need_scalar(sr->r, value, "a condition like `leaders == 1`, or a time"))
        return;
    if (is_time(value)) {
        sr->step->kind = STEP_SLEEP;
        read_step_time(sr, value, true);
        if (within != NULL)
            complain(sr->r, key, NULL, "a wait for a time needs no `within`");
        return;
    }
    const sim_ns generous = sim_times(longest_timeout(sr->r->scenario), WITHIN_TIMEOUTS);
    sr->step->time.min = sr->step->time.max = generous < STEP_TIME_MAX ? generous : STEP_TIME_MAX;
    if (within != NULL)
        read_step_time(sr, within, false);
    sr->step->condition = read_condition(sr->r, value, sr->step);
}

static void read_given(struct steps_reader *sr, const struct yaml *value)
{
    sr->step->is_given = true;
    if (value->kind == YAML_SCALAR && is_time(value))
        complain(sr->r, value, "to let time pass, write `wait`",
                 "`given` takes a condition, not the time `%.80s`", value->text);
    else
        read_wait(sr, value);
}

static void read_check(struct steps_reader *sr, const struct yaml *value)
{
    const struct yaml *lasting = yaml_find(sr->entry, "for", NULL);
    if (lasting != NULL)
        read_step_time(sr, lasting, false);
    if (need_scalar(sr->r, value, "a condition like `leaders == 1`"))
        sr->step->condition = read_condition(sr->r, value, sr->step);
}

static void read_pick(struct steps_reader *sr, const struct yaml *value)
{
    (void) read_selector(sr->r, value, &sr->step->picked);
    if (yaml_find(sr->entry, "as", NULL) == NULL)
        complain(sr->r, sr->entry, "write for example `{pick: leader, as: first}`",
                 "`pick` needs `as`, the name for the nodes");
    read_name(sr);
}

static void read_write(struct steps_reader *sr, const struct yaml *value)
{
    (void) read_selector(sr->r, value, &sr->step->picked);
    need_writes(sr->r, value);
}

static bool can_end(const struct steps_reader *sr, const struct scenario_step *step)
{
    if (step->kind != STEP_FAULT)
        return false;
    const enum fault_duration lasts = fault_kinds[sr->faults[step->fault].kind]->duration;
    return lasts == FAULT_LASTING || lasts == FAULT_EITHER;
}

static void end_here(struct steps_reader *sr, struct scenario_step *step)
{
    step->ended_by = (uint32_t) (sr->step - sr->steps) + 1;
    sr->faults[step->fault].has_end_step = true;
}

static void end_all(struct steps_reader *sr, const struct yaml *at)
{
    bool found = false;
    for (struct scenario_step *step = sr->steps; step < sr->step; step++)
        if (can_end(sr, step) && step->ended_by == 0) {
            end_here(sr, step);
            found = true;
        }
    if (!found && error_count(sr->r) == sr->r->errors_before)
        complain(sr->r, at, "the faults under `faults:` end after their own `for`",
                 "no fault of an earlier step is left to end");
}

static void end_one(struct steps_reader *sr, const struct yaml *name)
{
    struct reader *r = sr->r;
    if (!need_scalar(r, name, "a name that `as` has given, or `all`"))
        return;
    const uint32_t index = find_name(r->scenario, name->text);
    if (strcmp(name->text, "all") == 0) {
        end_all(sr, name);
        return;
    }
    if (index == STEP_NO_NAME) {
        struct names names = {{"all"}, 1};
        for (uint32_t i = 0; i < r->scenario->step_name_count; i++)
            names_add(&names, sr->names[i]);
        const char *hint = did_you_mean(r, name->text, name->length, &names);
        complain(r, name, hint != NULL ? hint : "name the fault: `{isolate: n1, as: NAME}`",
                 "no earlier step has the name `%.80s`", name->text);
        return;
    }
    struct scenario_step *step = &sr->steps[step_of_name(r->scenario, index) - sr->steps];
    if (step->kind == STEP_FAULT && sr->faults[step->fault].step == 0)
        return; /* that step has an error */
    if (!can_end(sr, step))
        complain(r, name, NULL, "nothing to end: the step `%s` in line %u happens in an instant",
                 name->text, step->line);
    else if (step->ended_by != 0)
        complain(r, name, NULL, "the step in line %u has ended `%s` already",
                 sr->steps[step->ended_by - 1].line, name->text);
    else
        end_here(sr, step);
}

static void read_end(struct steps_reader *sr, const struct yaml *value)
{
    if (value->kind != YAML_LIST || value->count == 0)
        end_one(sr, value);
    for (uint32_t i = 0; value->kind == YAML_LIST && i < value->count; i++)
        end_one(sr, value->entries[i].value);
}

static const struct step_word {
    const char *word;
    enum step_kind kind;
    const char *other_key; /* or "" */
    void (*read)(struct steps_reader *sr, const struct yaml *value);
} step_words[]
    = {{"wait", STEP_WAIT, "within", read_wait}, {"given", STEP_WAIT, "within", read_given},
       {"check", STEP_CHECK, "for", read_check}, {"pick", STEP_PICK, "as", read_pick},
       {"write", STEP_WRITE, "", read_write},    {"end", STEP_END, "", read_end}};

static void complain_of_key(struct steps_reader *sr, const struct step_word *word,
                            const struct yaml *key)
{
    uint32_t kind;
    bool is_step = find_fault_kind(key->text, &kind);
    for (size_t i = 0; i < sizeof step_words / sizeof *step_words; i++)
        is_step |= strcmp(step_words[i].word, key->text) == 0;
    const struct names names = {{word->other_key}, 1};
    const char *hint = did_you_mean(sr->r, key->text, key->length, &names);
    if (is_step)
        hint = "each step is an entry of its own; begin it with `- `";
    else if (strcmp(key->text, "as") == 0)
        hint = "name nodes in a step of its own: `{pick: leader, as: first}`";
    else if (strcmp(key->text, "for") == 0 || strcmp(key->text, "within") == 0
             || strcmp(key->text, "timeout") == 0)
        hint = "`wait` takes `within`, a limit; `check` takes `for`, the time that it must hold";
    complain(sr->r, key, hint, "`%s` has no key `%.80s`", word->word, key->text);
}

/* In `{add_member: n4, as: learner}`, `as` belongs to the fault, and gives no name. */
static bool adds_learner(const struct yaml *entry)
{
    const struct yaml *as = yaml_find(entry, "as", NULL);
    return yaml_find(entry, "add_member", NULL) != NULL && as != NULL && as->kind == YAML_SCALAR
           && strcmp(as->text, "learner") == 0;
}

/* What read_fault() is to see: the entry without its name, and `for` as a duration. */
static const struct yaml *plain_fault(struct steps_reader *sr)
{
    struct arena *arena = sr->r->arena;
    struct yaml *plain = arena_take(arena, 2 * sizeof *plain), *lasting = plain + 1;
    struct yaml_entry *entries = arena_array(arena, sr->entry->count, sizeof *entries);
    char *text = arena_take(arena, UNIT_TEXT_MAX);
    if (arena->failed)
        return NULL;
    *plain = *sr->entry;
    plain->entries = entries;
    plain->count = 0;
    for (uint32_t i = 0; i < sr->entry->count; i++) {
        struct yaml_entry e = sr->entry->entries[i];
        sim_ns time;
        if (strcmp(e.key->text, "for") == 0 && read_timeouts(sr->r, e.value, &time)) {
            write_duration(text, time);
            *lasting = *e.value;
            lasting->text = text;
            lasting->length = strlen(text);
            e.value = lasting;
        }
        if (strcmp(e.key->text, "at") == 0 || strcmp(e.key->text, "every") == 0
            || strcmp(e.key->text, "until") == 0)
            complain(sr->r, e.key, "put `wait: 1s` before it, or move the fault to `faults:`",
                     "a step has no `%s`; it follows the step before it", e.key->text);
        else if (strcmp(e.key->text, "when") == 0 || strcmp(e.key->text, "chance") == 0)
            complain(sr->r, e.key, "put `wait: n1 votes` before it, or move the fault to `faults:`",
                     "a step has no `%s`; it follows the step before it", e.key->text);
        else if (strcmp(e.key->text, "wait_for_leader") == 0)
            complain(sr->r, e.key, "put `wait: usable_leaders == 1` before it",
                     "a step has no `wait_for_leader`; it follows the step before it");
        else if (strcmp(e.key->text, "name") == 0)
            complain(sr->r, e.key, "write `as: NAME`, or move the fault to `faults:`",
                     "a step has no `name`");
        else if (strcmp(e.key->text, "as") != 0 || adds_learner(sr->entry))
            entries[plain->count++] = e;
    }
    return plain;
}

static void read_fault_step(struct steps_reader *sr)
{
    struct reader *r = sr->r;
    const unsigned errors = error_count(r);
    const struct yaml *plain = plain_fault(sr), *key;
    struct fault_spec *spec = &sr->faults[r->scenario->fault_count];
    sr->step->fault = r->scenario->fault_count++;
    spec->step = (uint32_t) (sr->step - sr->steps) + 1;
    if (plain != NULL)
        read_fault(r, plain, spec);
    if (spec->stream == 0)
        spec->stream = sr->step->stream;
    const struct fault_kind *kind = fault_kinds[spec->kind];
    if (error_count(r) != errors || plain == NULL)
        spec->step = 0; /* later steps do not complain of it again */
    else if (kind->duration == FAULT_ONE_BY_ONE && yaml_find(sr->entry, "as", &key) != NULL)
        complain(r, key, NULL, "`%s` affects one node at a time, so it cannot have a name",
                 kind->name);
    if (spec->step != 0) /* read_fault() has asked for a campaign */
        need_obedience(r, sr->entry, kind->needs & ~(uint32_t) OBEYS_CAMPAIGN);
    if (!adds_learner(sr->entry))
        read_name(sr);
}

static const char *text_of(struct reader *r, const struct yaml *entry)
{
    char *text = NULL;
    size_t length = 0;
    FILE *out = text_stream(&text, &length);
    if (out != NULL)
        yaml_write(out, entry);
    if (out == NULL || fclose(out) != 0 || text == NULL) {
        free(text);
        r->arena->failed = true;
        return NULL;
    }
    size_t kept = 0, i = 1; /* for people: without the outer braces, and without quotes */
    for (; i + 1 < length && (kept < TEXT_MAX || (text[i] & 0xC0) == 0x80); i++)
        if (text[i] != '"')
            text[kept++] = text[i];
    const char *copy
        = arena_format(r->arena, "%.*s%s", (int) kept, text, i + 1 < length ? "…" : "");
    free(text);
    return copy;
}

/* FNV-1a of the text; equal steps get the numbers that follow. Never 0, which names no stream. */
static uint32_t stream_of(const struct steps_reader *sr)
{
    uint32_t stream = UINT32_C(0x811c9dc5);
    for (const char *c = sr->step->text; *c != '\0'; c++)
        stream = (stream ^ (unsigned char) *c) * UINT32_C(0x01000193);
    for (const struct scenario_step *step = sr->steps; step < sr->step; step++)
        stream += step->text != NULL && strcmp(step->text, sr->step->text) == 0;
    return stream | UINT32_C(1) << 31;
}

static void read_step(struct steps_reader *sr)
{
    *sr->step = (struct scenario_step){.line = sr->entry->line, .name = STEP_NO_NAME};
    if (sr->entry->kind != YAML_MAP || sr->entry->count == 0) {
        sr->step->kind = STEP_SLEEP;
        complain(sr->r, sr->entry, "`conclave describe steps` explains all steps",
                 "expected a step like `wait: leaders == 1` or `crash: leader`");
        return;
    }
    sr->step->text = text_of(sr->r, sr->entry);
    sr->step->stream = sr->step->text != NULL ? stream_of(sr) : 1;
    for (size_t i = 0; i < sizeof step_words / sizeof *step_words; i++) {
        const struct step_word *word = &step_words[i];
        const struct yaml *value = yaml_find(sr->entry, word->word, NULL);
        if (value == NULL)
            continue;
        for (uint32_t k = 0; k < sr->entry->count; k++) {
            const struct yaml *key = sr->entry->entries[k].key;
            if (strcmp(key->text, word->word) != 0
                && (key->length == 0 || strcmp(key->text, word->other_key) != 0))
                complain_of_key(sr, word, key);
        }
        sr->step->kind = word->kind;
        word->read(sr, value);
        return;
    }
    read_fault_step(sr);
}

/* ---- The scenario ---------------------------------------------------------------------------- */

/* As an expectation, a step is a test case, a row of the database and a tally of a sweep. */
static bool add_expectations(struct reader *r, const struct yaml *list)
{
    static const char passes[] = "failed_steps == 0";
    struct scenario *s = r->scenario;
    struct expectation *all
        = arena_array(r->arena, (size_t) s->expectation_count + s->step_count, sizeof *all);
    if (r->arena->failed)
        return false;
    for (uint32_t i = 0; i < s->expectation_count; i++)
        all[i] = s->expectations[i];
    s->expectations = all;
    for (uint32_t i = 0; i < s->step_count; i++) {
        const struct yaml *at = list->entries[i].value;
        all[s->expectation_count++] = (struct expectation){
            .text = arena_format(r->arena, "step %u: %s", i + 1, s->steps[i].text),
            .expression = expression_parse(passes, sizeof passes - 1, s->file, at->line, at->column,
                                           NULL, 0, r->diagnostics),
            .line = at->line,
            .column = at->column,
            .step = i + 1};
    }
    return !r->arena->failed && !r->diagnostics->out_of_memory;
}

/* Without `duration`, the steps decide how long a run can take at most. */
static void derive_duration(struct reader *r, const struct yaml *list)
{
    struct scenario *s = r->scenario;
    const sim_ns usual = sim_times(timeout_with(s, s->config), USUAL_WAIT_TIMEOUTS);
    s->ends_with_steps = true;
    s->duration = 1;
    for (const struct scenario_step *step = s->steps; step < s->steps + s->step_count; step++) {
        const bool is_shorter = step->kind == STEP_WAIT && usual < step->time.max;
        s->duration = sim_add(s->duration, step->time.max);
        s->usual_duration = sim_add(s->usual_duration, is_shorter ? usual : step->time.max);
    }
    if (scenario_end(s) > INT64_MAX / 2) {
        complain(r, list, NULL, "the steps and `settle` together must take less than 146 years");
        return;
    }
    const struct yaml *faults = yaml_find(r->root, "faults", NULL);
    for (uint32_t i = 0; faults != NULL && i < faults->count; i++) {
        const struct fault_spec *f = &s->faults[i];
        const struct yaml *at = faults->entries[i].value;
        if (f->recurring && f->at.min > 0) /* else it has `when` */
            (void) keeps_limit(r, at, LIMIT_REPETITIONS, (uint64_t) (fault_span(s, f) / f->at.min));
        if ((f->recurring ? f->first.max : f->at.max) > s->duration)
            complain(r, at, "set `duration`, or make the fault a step",
                     "this fault begins after the last step, which ends the run");
    }
}

bool finish_steps(struct reader *r)
{
    struct scenario *s = r->scenario;
    const struct yaml *list = yaml_find(r->root, "steps", NULL);
    if (list == NULL || list->count == 0)
        return true;
    if (!keeps_limit(r, list, LIMIT_STEPS, list->count)
        || !keeps_limit(r, list, LIMIT_STEP_NODES, (uint64_t) s->nodes + s->services))
        return false;
    struct steps_reader sr = {
        .r = r,
        .steps = arena_array(r->arena, list->count, sizeof *sr.steps),
        .faults = arena_array(r->arena, (size_t) s->fault_count + list->count, sizeof *sr.faults),
        .names = arena_array(r->arena, STEP_NAMES_MAX, sizeof *sr.names)};
    if (r->arena->failed)
        return false;
    for (uint32_t i = 0; i < s->fault_count; i++)
        sr.faults[i] = s->faults[i];
    s->faults = sr.faults;
    s->steps = sr.steps;
    s->step_names = sr.names;
    for (; s->step_count < list->count; s->step_count++) {
        sr.step = &sr.steps[s->step_count];
        sr.entry = list->entries[s->step_count].value;
        read_step(&sr);
    }
    if (error_count(r) == r->errors_before && yaml_find(r->root, "duration", NULL) == NULL)
        derive_duration(r, list);
    return error_count(r) == r->errors_before && add_expectations(r, list);
}

void read_steps(struct reader *r, const struct yaml *value, void *)
{
    (void) need_kind(r, value, YAML_LIST, "a list of steps");
}
