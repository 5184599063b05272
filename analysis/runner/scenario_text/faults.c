/* The rows `faults`, `hiccups`, `chaos` and `steps`. Each kind of fault has its own words: see
 * fault_kind.words. */
#include <math.h>
#include <string.h>

#include "analysis/runner/scenario_text/groups.h"
#include "analysis/runner/scenario_text/model.h"
#include "analysis/runner/scenario_text/rows.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/read/links.h"
#include "scenarios/language/read/reader.h"
#include "sim/engine/run_end.h"
#include "sim/faults/schedule/absent_store.h"
#include "sim/faults/schedule/occurrences.h"
#include "sim/steps/step.h"

#define FAULTS_MAX 8u
#define LISTED_STALLS_MAX 4u
#define BRIEF_KINDS_MAX 6u /* in a brief with more than BRIEF_FAULTS_MAX faults */

/* ---- What happens ---------------------------------------------------------------------------- */

static const char *message_names(const struct model *m, const struct message_names *only)
{
    const char *text = "";
    for (uint32_t i = 0; i < only->count; i++)
        text = model_join(m, text, ", ", only->names[i]);
    return text;
}

static const char *messages_text(const struct model *m, const struct fault_arguments *a)
{
    const char *which = a->only.count > 0 ? TEXT(m, "the messages (%s)", message_names(m, &a->only))
                                          : "all messages";
    if (a->between.ends[0].count > 0)
        return TEXT(m, "%s between %s and %s", which, model_selector(m, &a->between.ends[0], NULL),
                    model_selector(m, &a->between.ends[1], NULL));
    if (a->from.count > 0)
        return TEXT(m, "%s from %s to %s", which, model_selector(m, &a->from, NULL),
                    model_selector(m, &a->to, NULL));
    return a->target.count > 0
               ? TEXT(m, "%s from and to %s", which, model_selector(m, &a->target, NULL))
               : which;
}

/* A sentence that is being filled in. */
struct sentence {
    const struct model *m;
    const struct fault_kind *kind;
    const struct fault_arguments *arguments;
    const char *length; /* " for 5 s"; "" once it has its place */
    uint64_t said;      /* a bit for each field */
    bool is_plural;
};

/* The text number `index` of "a|b|c", which ends at `}`. */
static const char *choice_of(const struct model *m, const char *choices, uint32_t index)
{
    for (; index > 0 && choices[strcspn(choices, "|}")] == '|'; index--)
        choices += strcspn(choices, "|") + 1;
    return TEXT(m, "%.*s", (int) strcspn(choices, "|}"), choices);
}

static bool selects_messages(const struct field *f)
{
    return f->type == FIELD_NODES || f->type == FIELD_PAIR || f->type == FIELD_MESSAGES;
}

/* `name` points behind an opening brace. */
static const char *fill(struct sentence *t, const char *name)
{
    const size_t size = strcspn(name, ":}");
    const bool is_messages = strncmp(name, "messages}", size + 1) == 0;
    for (uint32_t i = 0; i < t->kind->field_count; i++) {
        const struct field *f = &t->kind->fields[i];
        const void *value = (const char *) t->arguments + f->offset;
        const bool is_meant = strlen(f->name) == size && strncmp(f->name, name, size) == 0;
        t->said |= (uint64_t) (is_meant || (is_messages && selects_messages(f))) << i;
        if (!is_meant)
            continue;
        if (name[size] == ':')
            return choice_of(t->m, name + size + 1, *(const uint32_t *) value);
        if (f->type == FIELD_NODES)
            return model_selector(t->m, value, &t->is_plural);
        if (f->type != FIELD_GROUPS)
            return model_value(t->m, f, t->arguments);
        const char *groups = groups_text(t->m, value, t->length);
        t->length = "";
        return groups;
    }
    sim_assert(is_messages);
    return messages_text(t->m, t->arguments);
}

/* Fills in fault_kind.words, or a part of it. */
static const char *filled(struct sentence *t, const char *words)
{
    const struct model *m = t->m;
    const char *text = "";
    for (const char *at = words; *at != '\0';) {
        const char *part;
        if (*at == '{') {
            part = fill(t, at + 1);
            at += strcspn(at, "}") + 1;
        } else if (*at == '[') {
            /* Both are filled in, so that a field of only one does not follow in parentheses. */
            const int bar = (int) strcspn(at, "|"), end = (int) strcspn(at, "]");
            const char *one = filled(t, TEXT(m, "%.*s", bar - 1, at + 1));
            const char *many = filled(t, TEXT(m, "%.*s", end - bar - 1, at + bar + 1));
            part = t->is_plural ? many : one;
            at += end + 1;
        } else {
            const int plain = (int) strcspn(at, "{[");
            part = model_worded(m, TEXT(m, "%.*s", plain, at));
            at += plain;
        }
        text = TEXT(m, "%s%s", text, part);
    }
    return text;
}

static const char *other_fields(const struct sentence *t)
{
    const char *text = "";
    for (uint32_t i = 0; i < t->kind->field_count; i++) {
        const struct field *f = &t->kind->fields[i];
        char value[256];
        if ((t->said >> i & 1) != 0)
            continue;
        field_write(value, sizeof value, f, t->arguments, t->m->s);
        const bool is_unset
            = *value == '\0' || strcmp(value, "[]") == 0 || strcmp(value, "[[], []]") == 0;
        const bool is_default = f->default_text != NULL && strcmp(value, f->default_text) == 0;
        if (!is_unset && !is_default)
            text = model_join(t->m, text, ", ", TEXT(t->m, "%s: %s", f->name, value));
    }
    return text;
}

static bool selects_no_node(const struct scenario *s, const struct selector *selector)
{
    return selector->count > 0 && selector_size(s, selector) == 0;
}

static bool has_fixed_links(const struct fault_arguments *a)
{
    const struct selector all[]
        = {a->target, a->from, a->to, a->between.ends[0], a->between.ends[1]};
    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        for (uint32_t k = 0; k < all[i].count; k++)
            if (!is_fixed_item(&all[i].items[k]))
                return false;
    return true;
}

/* Two nodes that are on both sides lose both directions. */
static bool is_one_way(const struct scenario *s, const struct fault_arguments *a)
{
    const node_id end = a->from.count > 0 && has_fixed_links(a) ? s->nodes + s->services : 0;
    unsigned shared = 0;
    for (node_id id = 0; id < end && shared < 2; id++)
        shared += names_node(s, &a->from, id) && names_node(s, &a->to, id);
    return a->from.count > 0 && shared < 2;
}

static const char *words_of(const struct model *m, const struct fault_kind *kind)
{
    if (kind->words != NULL)
        return kind->words;
    const bool has_value = kind->field_count > 0 && !kind->value_is_map;
    return has_value ? TEXT(m, "%s {%s}", kind->name, kind->fields->name) : kind->name;
}

static const char *what_happens(const struct model *m, const struct fault_spec *f,
                                const char *length)
{
    struct sentence t = {m, fault_kinds[f->kind], &f->arguments, .length = length};
    const bool lacks_nodes = selects_no_node(m->s, &f->arguments.target)
                             || selects_no_node(m->s, &f->arguments.from)
                             || selects_no_node(m->s, &f->arguments.to);
    if (lacks_nodes && !(m->is_brief && fault_lacks_store(m->s, f)))
        return TEXT(m, "`%s` has no target", t.kind->name);
    (void) model_selector(m, &f->arguments.target, &t.is_plural); /* a noun can come before it */
    const char *text = filled(&t, words_of(m, t.kind));
    if (t.kind->effects == FAULT_CUTS && is_one_way(m->s, &f->arguments))
        text = TEXT(m, "%s (one way)", text);
    const char *others = other_fields(&t);
    return TEXT(m, *others != '\0' ? "%s%s (%s)" : "%s%s%s", text, t.length, others);
}

/* ---- When, and for how long ------------------------------------------------------------------ */

bool model_fault_has_value(const struct fault_kind *kind)
{
    if (kind->value_is_map || kind->field_count == 0)
        return false;
    return kind->fields->type == FIELD_DISTRIBUTION || kind->fields->type == FIELD_RATE;
}

/* Whether the fault sets a value of links, and has no end of its own. */
static bool is_stage(const struct fault_spec *f)
{
    const bool has_end = f->has_for || f->while_leading || f->has_end_step;
    return !has_end && f->arguments.only.count == 0 && model_fault_has_value(fault_kinds[f->kind]);
}

static bool has_one_time(const struct fault_spec *f)
{
    return !f->recurring && f->step == 0 && !f->wait_for_leader;
}

/* How a later stage ends this fault; NULL if none can. Only a run knows drawn times and nodes, and
 * whether different selectors name the same links. */
static const char *stage_length(const struct model *m, const struct fault_spec *f, const char *end)
{
    const char *text = NULL;
    for (uint32_t i = 0; i < m->s->fault_count && is_stage(f); i++) {
        const struct fault_spec *next = &m->s->faults[i];
        const bool are_timed = has_one_time(f) && has_one_time(next);
        const bool is_earlier = are_timed && next->at.max < f->at.min;
        if (next == f || next->kind != f->kind || !is_stage(next) || is_earlier)
            continue;
        const bool follows = are_timed && next->at.min > f->at.max && next->at.max < m->s->duration;
        const bool has_same_links
            = has_fixed_links(&f->arguments)
              && strcmp(messages_text(m, &f->arguments), messages_text(m, &next->arguments)) == 0;
        if (follows && has_same_links)
            return " until the next stage (no `for`)";
        text = TEXT(m, " until %s or a later stage on the same links (no `for`)", end);
    }
    return text;
}

/* What can end a fault that has no `for`. */
static const char *open_length(const struct model *m, const struct fault_spec *f)
{
    const struct fault_kind *kind = fault_kinds[f->kind];
    const struct scenario *s = m->s;
    const char *settle = s->settle > 0 ? "`settle`" : "";
    if ((kind->effects & FAULT_HANGS) != 0)
        return TEXT(m, " until %s (no `for`)",
                    model_join(m, settle, " or ", "the end of the process"));
    if (kind->duration != FAULT_EITHER) {
        const char *end = s->settle > 0 ? settle : "the end", *of_stage = stage_length(m, f, end);
        return of_stage != NULL ? of_stage : TEXT(m, " until %s (no `for`)", end);
    }
    bool restarts = false;
    for (uint32_t i = 0; i < s->fault_count; i++)
        restarts |= fault_kinds[s->faults[i].kind]->effects == FAULT_STARTS;
    const char *ends = model_join(m, restarts ? "a `restart`" : "", " or ", settle);
    return TEXT(m, " (no `for`: down until %s)", *ends != '\0' ? ends : "the end");
}

static const char *length_of(const struct model *m, const struct fault_spec *f)
{
    const struct scenario *s = m->s;
    const enum fault_duration duration = fault_kinds[f->kind]->duration;
    if (duration == FAULT_INSTANT)
        return "";
    const char *leads = f->when != NULL ? " while that node leads"
                                        : model_worded(m, " while the same leader leads");
    if (!f->has_for)
        return f->while_leading ? leads : open_length(m, f);
    const char *each = f->lengths != NULL ? model_distribution(m, f->lengths)
                                          : TEXT(m, "%s", model_range(f->lasting).text);
    if (f->while_leading)
        return TEXT(m, "%s, for at most %s", leads, each);
    if (!fault_is_cut_short(s, f))
        return TEXT(m, duration == FAULT_ONE_BY_ONE ? ", each down for %s" : " for %s", each);
    if (fault_may_outlast_duration(s, f))
        return TEXT(m, " for %s (the run goes on if its end would hide a problem)", each);
    if (scenario_has_open_end(s) && duration != FAULT_ONE_BY_ONE)
        return TEXT(m, " until the run ends, not for %s", each);
    const sim_ns latest = f->wait_for_leader ? s->duration : f->at.max;
    const struct sim_range left = {s->duration - latest, s->duration - f->at.min};
    if (duration != FAULT_ONE_BY_ONE)
        return TEXT(m, " for %s, not %s", model_range(left).text, each);
    return TEXT(m, ", each down for %s; cut short after %s of %s", each, model_range(left).text,
                model_range(fault_whole_length(s, f)).text);
}

static double middle(struct sim_range range)
{
    return ((double) range.min + (double) range.max) / 2;
}

static const char *gap_of(const struct model *m, const struct fault_spec *f)
{
    return f->gaps != NULL ? TEXT(m, "%s on average", phrase_time(f->at.min).text)
                           : TEXT(m, "%s", model_range(f->at).text);
}

static const char *times_text(const struct model *m, double count, bool is_exact)
{
    if (count < 1)
        return "rarely";
    if (count == 1)
        return is_exact ? "once" : "about once";
    return TEXT(m, "%s%s times", is_exact ? "" : "about ", phrase_count((uint64_t) count).text);
}

/* A run begins somewhere inside a gap between two stalls, but at the start of a fault's gap. */
static const char *how_often(const struct model *m, const struct fault_spec *f, bool is_stall)
{
    const char *every = TEXT(m, "every %s", gap_of(m, f));
    if (m->s->ends_with_steps)
        return every;
    const sim_ns end = occurrences_end(m->s, f);
    const struct sim_range first = fault_first_time(f);
    const bool begins_at_random = is_stall || occurrences_begin_after_drawn_gap(f);
    if (!begins_at_random && first.min >= end)
        return TEXT(m, "never, %s", every);
    const bool has_fixed_gap = f->gaps == NULL && f->at.min == f->at.max && !f->wait_for_leader;
    if (!begins_at_random && has_fixed_gap && first.min == first.max && f->at.min > 0) {
        const sim_ns count = (end - 1 - first.min) / f->at.min + 1;
        return TEXT(m, "%s, %s", times_text(m, (double) count, true), every);
    }
    const double gaps = ((double) end - middle(first)) / fmax(middle(f->at), 1);
    const bool has_no_memory = f->gaps != NULL && f->gaps->kind == DISTRIBUTION_EXPONENTIAL;
    const double count = round(gaps + (is_stall || has_no_memory ? 1 : 0.5));
    return TEXT(m, "%s, %s", times_text(m, count, false), every);
}

/* Appends what limits a recurring fault. */
static const char *with_limits(const struct model *m, const struct fault_spec *f, const char *text,
                               bool has_end)
{
    if (f->when != NULL && f->chance < UINT64_C(1) << 32)
        text = TEXT(m, "%s, with a chance of %s", text, model_rate(f->chance).text);
    if (f->has_first)
        text = TEXT(m, "%s from %s", text, model_range(f->first).text);
    return has_end ? TEXT(m, "%s until %s", text, model_time(occurrences_end(m->s, f)).text) : text;
}

/* The action that begins a fault, in the user's words; `any` gets its noun. */
static const char *trigger_of(const struct model *m, const struct yaml *action)
{
    static const char any[] = "any ";
    const char *text = model_yaml(m, action);
    return strncmp(text, any, strlen(any)) == 0
               ? TEXT(m, "whenever any node %s", text + strlen(any))
               : TEXT(m, "whenever %s", text);
}

static const char *when_it_begins(const struct model *m, const struct fault_spec *f,
                                  const struct yaml *entry)
{
    const struct yaml *action = yaml_find(entry, "when", NULL);
    if (!f->recurring)
        return TEXT(m, "once, at %s", model_range(f->at).text);
    const char *text = action != NULL ? trigger_of(m, action) : how_often(m, f, false);
    return with_limits(m, f, text, f->until > 0 || !m->s->ends_with_steps);
}

/* ---- The rows -------------------------------------------------------------------------------- */

static void write_faults(struct model *m)
{
    const struct scenario *s = m->s;
    struct model_pair pairs[FAULTS_MAX] = {0};
    unsigned count = 0;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct fault_spec *f = &s->faults[i];
        if (f->step != 0 || count++ >= FAULTS_MAX)
            continue;
        const char *what = what_happens(m, f, length_of(m, f));
        if (f->wait_for_leader)
            what = TEXT(m, "%s, %s", model_worded(m, "as soon as a leader is usable"), what);
        pairs[count - 1]
            = (struct model_pair){when_it_begins(m, f, fault_in_tree(m->root, s, i)),
                                  f->name != NULL ? TEXT(m, "\"%s\": %s", f->name, what) : what};
    }
    m->label = "faults";
    model_pairs(m, pairs, count < FAULTS_MAX ? count : FAULTS_MAX);
    if (count > FAULTS_MAX)
        model_line(m, "and %u more", count - FAULTS_MAX);
    if (s->fault_count + s->hiccup_count + s->chaos.faults == 0)
        model_line(m, "none");
}

/* An entry has a source for each machine and kind, and its first one stands for the others.
 * Returns the source after those others. */
static uint32_t next_stall(const struct scenario *s, uint32_t first)
{
    const struct hiccup_source *h = &s->hiccups[first];
    uint32_t next = first;
    while (next < s->hiccup_count && s->hiccups[next].entry == h->entry
           && s->hiccups[next].fault.kind == h->fault.kind)
        next++;
    return next;
}

static const char *stall_of(const struct model *m, const struct hiccup_source *h)
{
    return what_happens(m, &h->fault,
                        h->recording != NULL
                            ? TEXT(m, " for up to %s", phrase_time(h->fault.lasting.max).text)
                            : length_of(m, &h->fault));
}

static void write_stalls(struct model *m)
{
    const struct scenario *s = m->s;
    struct model_pair pairs[LISTED_STALLS_MAX] = {0};
    unsigned count = 0;
    for (uint32_t i = 0, next = 0; i < s->hiccup_count; i = next) {
        const struct hiccup_source *h = &s->hiccups[i];
        next = next_stall(s, i);
        if (count++ >= LISTED_STALLS_MAX)
            continue;
        const bool is_recorded = h->recording != NULL;
        const char *what = stall_of(m, h);
        pairs[count - 1] = (struct model_pair){
            is_recorded ? TEXT(m, "as recorded, %u in %s", h->recording->count,
                               phrase_time(h->recording->period).text)
                        : how_often(m, &h->fault, true),
            next - i > 1 ? TEXT(m, "%s; likewise %u more, independently", what, next - i - 1)
                         : what};
    }
    m->label = "hiccups";
    model_pairs(m, pairs, count < LISTED_STALLS_MAX ? count : LISTED_STALLS_MAX);
    if (count > LISTED_STALLS_MAX)
        model_line(m, "and %u more", count - LISTED_STALLS_MAX);
}

static const char *chaos_amount(const struct model *m)
{
    const struct chaos *chaos = &m->s->chaos;
    return TEXT(m, "%s%s%s", chaos->subset ? "up to " : "",
                phrase_counted(chaos->faults, "random fault").text,
                chaos->lasting == CHAOS_RANGE ? TEXT(m, " of %s", model_range(chaos->range).text)
                                              : "");
}

static void write_chaos(struct model *m)
{
    const struct chaos *chaos = &m->s->chaos;
    const char *kinds = "";
    for (uint32_t i = 0; i < chaos->kind_count; i++)
        kinds = model_join(m, kinds, ", ", fault_kinds[chaos->kinds[i]]->name);
    m->label = "chaos";
    if (chaos->faults > 0)
        model_line(m, "%s: %s", chaos_amount(m), kinds);
}

void model_faults(struct model *m)
{
    write_faults(m);
    write_stalls(m);
    write_chaos(m);
    unsigned faults = 0;
    for (uint32_t i = 0; i < m->s->step_count; i++)
        faults += m->s->steps[i].kind == STEP_FAULT;
    m->label = "steps";
    if (m->s->step_count > 0)
        model_line(m, "%u, with %s", m->s->step_count, phrase_counted(faults, "fault").text);
}

/* ---- In brief -------------------------------------------------------------------------------- */

static const char *clause_of(const struct model *m, const struct fault_spec *f, const char *length)
{
    const char *what = what_happens(m, f, length);
    const struct fault_kind *kind = fault_kinds[f->kind];
    const bool has_only_groups = kind->field_count > 0 && kind->fields->type == FIELD_GROUPS;
    return has_only_groups && strstr(what, "a partition") != what
               ? TEXT(m, "a partition (%s)", what)
               : what;
}

const char *model_fault(struct arena *arena, const struct scenario *scenario,
                        const struct fault_spec *fault, bool is_in_run)
{
    return clause_of(&(struct model){scenario, .arena = arena, .is_in_run = is_in_run}, fault, "");
}

const char *model_fault_trigger(struct arena *arena, const struct scenario *scenario,
                                uint32_t entry)
{
    if (entry >= scenario->fault_count || scenario->faults[entry].when == NULL)
        return "";
    const struct model m = {scenario, scenario_tree(scenario), .arena = arena};
    const struct yaml *action = yaml_find(fault_in_tree(m.root, scenario, entry), "when", NULL);
    return action != NULL ? TEXT(&m, "%s, ", trigger_of(&m, action)) : "";
}

static const char *fault_briefly(const struct model *m, const struct fault_spec *f, bool with_times)
{
    const bool has_length = with_times && (f->has_for || f->while_leading);
    const char *what = clause_of(m, f, has_length ? length_of(m, f) : "");
    if (!f->recurring)
        return what;
    if (f->when != NULL)
        what = TEXT(m, "%s%s", model_fault_trigger(m->arena, m->s, (uint32_t) (f - m->s->faults)),
                    what);
    else if (with_times)
        what = TEXT(m, "%s, every %s", what, gap_of(m, f));
    else
        what = TEXT(m, "%s, repeatedly", what);
    return with_times ? with_limits(m, f, what, occurrences_end(m->s, f) < m->s->duration) : what;
}

static const char *few_faults(const struct model *m, unsigned untimed)
{
    const char *text = "";
    for (uint32_t i = 0; i < m->s->fault_count; i++) {
        const struct fault_spec *f = &m->s->faults[i];
        const bool follows = i > 0 && !f->recurring && !f[-1].recurring && f->at.min > f[-1].at.max;
        const bool with_times = (untimed & 1u << i) == 0;
        text = model_join(m, text, follows ? ", then " : "; ", fault_briefly(m, f, with_times));
    }
    return text;
}

/* "5 faults: the leader crashes; n2 pauses". Each stands once, and by its name if it has one. */
static const char *many_faults(const struct model *m)
{
    const char **kinds = (const char **) arena_array(m->arena, m->s->fault_count, sizeof *kinds);
    const char *text = "";
    uint32_t count = 0;
    for (uint32_t i = 0; i < m->s->fault_count; i++) {
        const struct fault_spec *f = &m->s->faults[i];
        kinds[count] = f->name != NULL ? f->name : fault_briefly(m, f, false);
        uint32_t first = 0;
        while (strcmp(kinds[first], kinds[count]) != 0)
            first++;
        count += first == count;
    }
    for (uint32_t i = 0; i < count && i < BRIEF_KINDS_MAX; i++)
        text = model_join(m, text, "; ", kinds[i]);
    return TEXT(m, "%u faults: %s%s", m->s->fault_count, text,
                count > BRIEF_KINDS_MAX ? "; and others" : "");
}

/* The stall of the first source, and of the others for which it stands. */
static const char *stall_briefly(const struct model *m, uint32_t first, enum hiccup_form form)
{
    const struct hiccup_source *h = &m->s->hiccups[first];
    const uint32_t end = next_stall(m->s, first);
    uint32_t nodes = 0;
    for (uint32_t i = first; i < end; i++)
        nodes += m->s->hiccups[i].owner < m->s->nodes;
    const char *when
        = h->recording != NULL ? "as recorded" : TEXT(m, "every %s", gap_of(m, &h->fault));
    const char *what
        = form == HICCUPS_WITHOUT_LENGTH ? what_happens(m, &h->fault, "") : stall_of(m, h);
    const char *text = model_join(m, what, ", ", form == HICCUPS_WITHOUT_GAP ? "" : when);
    const char *node = model_selector(m, &h->fault.arguments.target, NULL),
               *at = strstr(text, node);
    if (end == first + 1)
        return text;
    if (nodes != m->s->nodes || at == NULL)
        return TEXT(m, "%s, as do others", text);
    return TEXT(m, "%.*seach node%s", (int) (at - text), text, at + strlen(node));
}

const char *model_hiccups_briefly(const struct model *m, enum hiccup_form form)
{
    const struct scenario *s = m->s;
    const char *text = "";
    if (s->hiccup_count > 0 && form == HICCUPS_ONE_WORD)
        return "stalls";
    for (uint32_t i = 0, count = 0; i < s->hiccup_count; i = next_stall(s, i)) {
        if (count++ == BRIEF_FAULTS_MAX)
            return TEXT(m, "%s; and other stalls", text);
        text = model_join(m, text, "; ", stall_briefly(m, i, form));
    }
    return text;
}

const char *model_faults_briefly(const struct model *m, unsigned untimed)
{
    const struct scenario *s = m->s;
    const char *text = s->fault_count > BRIEF_FAULTS_MAX ? many_faults(m) : few_faults(m, untimed);
    return s->chaos.faults > 0 ? model_join(m, text, "; ", chaos_amount(m)) : text;
}
