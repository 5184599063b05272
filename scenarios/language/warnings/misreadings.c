/* Notes about valid lines that often mean something else than their author thinks. Each rule is
 * narrow on purpose: wider forms also fit scenarios that are right. */
#include <string.h>

#include "scenarios/language/read/reader.h"
#include "scenarios/language/text/units.h"
#include "scenarios/language/warnings/look.h"
#include "scenarios/language/warnings/unmeasured.h"
#include "sim/cluster/times.h"
#include "sim/engine/run_end.h"
#include "sim/faults/schedule/chaos.h"
#include "sim/faults/schedule/occurrences.h"
#include "sim/faults/schedule/severity.h"
#include "sim/steps/step.h"

#define RECOVERY_TIMEOUTS 3 /* a run should go on for so long after a fault has ended */

/* ---- The network ----------------------------------------------------------------------------- */

/* The region that a value names, if it has nodes; or NULL. */
static const struct region *region_called(const struct scenario *s, const struct yaml *name)
{
    for (uint32_t i = 0; name != NULL && name->kind == YAML_SCALAR && i < s->region_count; i++)
        if (s->regions[i].count > 0 && strcmp(s->regions[i].name, name->text) == 0)
            return &s->regions[i];
    return NULL;
}

void look_at_ways_back(struct look *l)
{
    const struct scenario *s = l->scenario;
    const struct yaml *links = yaml_find(yaml_find(l->root, "network", NULL), "links", NULL);
    for (uint32_t i = 0; links != NULL && i < links->count && i < FAULTS_LOOKED_AT; i++) {
        const struct yaml *link = links->entries[i].value;
        const struct region *from = region_called(s, yaml_find(link, "from", NULL));
        const struct region *to = region_called(s, yaml_find(link, "to", NULL));
        const bool joins_regions = from != NULL && to != NULL && from != to;
        if (joins_regions && yaml_find(link, "latency", NULL) != NULL
            && latency_between(s, to->nodes[0], from->nodes[0]) == &s->network.latency)
            tell(l, link,
                 "this latency is one-way, and the way back takes `network.latency`; for both, "
                 "write `between: [%.40s, %.40s]`",
                 from->name, to->name);
    }
}

void look_at_distances(struct look *l)
{
    const struct scenario *s = l->scenario;
    const struct yaml *key = NULL;
    (void) yaml_find(yaml_find(l->root, "cluster", NULL), "regions", &key);
    if (s->region_count < 2)
        return;
    for (uint32_t i = 0; i < s->link_count; i++)
        if (s->links[i].conditions.has_latency) {
            is_used(l, key);
            return;
        }
    tell_idle(l, key,
              "no link sets a latency, so the regions are no farther apart than the nodes of one; "
              "write `network.links: [{between: [%.40s, %.40s], latency: 40ms}]`",
              s->regions[0].name, s->regions[1].name);
}

void look_at_store_regions(struct look *l)
{
    const struct scenario *s = l->scenario;
    const struct yaml *regions = yaml_find(yaml_find(l->root, "cluster", NULL), "regions", NULL);
    for (uint32_t i = 0; i < s->region_count && s->services > 0; i++) {
        const struct region *region = &s->regions[i];
        const struct yaml *word = store_in_region(regions->entries[i].value);
        const bool has_service = region->count > 0 && region->nodes[region->count - 1] >= s->nodes;
        if (has_service)
            is_used(l, word);
        else
            tell_idle(l, word, "`store` selects no node in `%.40s`: `%s` has only %u service%s",
                      region->name, s->algorithm->name, s->services, s->services == 1 ? "" : "s");
    }
}

/* ---- Faults ---------------------------------------------------------------------------------- */

static bool is_bare_node(const struct yaml *written, const struct selector *group)
{
    return written->kind == YAML_SCALAR && group->count == 1 && group->items->kind == SELECTOR_NODE;
}

void look_at_single_groups(struct look *l)
{
    const struct scenario *s = l->scenario;
    for (uint32_t i = 0; i < s->fault_count && i < FAULTS_LOOKED_AT; i++) {
        const struct field *value = &fault_kinds[s->faults[i].kind]->fields[0];
        const struct groups *g = &s->faults[i].arguments.groups;
        const struct yaml *list = yaml_find(entry_of(l, i), value->name, NULL);
        if (value->type != FIELD_GROUPS || g->count < 2 || list == NULL)
            continue;
        char names[128] = "";
        uint32_t bare = 0, members = 0;
        for (; bare < g->count && is_bare_node(list->entries[bare].value, &g->listed[bare]);
             bare++) {
            members += g->listed[bare].items->index < scenario_first_members(s);
            (void) snprintf(names + strlen(names), sizeof names - strlen(names), "%s%s",
                            bare > 0 ? ", " : "", list->entries[bare].value->text);
        }
        if (bare < g->count || members >= scenario_first_members(s))
            continue;
        const bool is_whole = strlen(names) + 1 < sizeof names;
        tell(l, list,
             "each of these nodes is alone, so there are %u groups; to keep them together, "
             "%s `%s: [[%s]]`",
             g->count + 1, is_whole ? "write" : "double the brackets:", value->name,
             is_whole ? names : "…");
    }
}

/* Any `duration` cuts off some of the faults that recur, so only the first one counts. */
static struct fault_spec first_occurrence(const struct fault_spec *f)
{
    struct fault_spec first = *f;
    first.at = fault_first_time(f);
    first.recurring = f->when != NULL;
    return first;
}

/* Whether the nodes that the fault takes away return in the last instant of the run. */
static bool returns_at_end(const struct scenario *s, const struct fault_spec *f)
{
    const uint32_t takes_away = FAULT_CRASHES | FAULT_SHUTS_DOWN | FAULT_PAUSES | FAULT_CUTS;
    const bool is_timed = !f->recurring && f->step == 0 && !s->ends_with_steps;
    const bool returns = f->has_for && (fault_kinds[f->kind]->effects & takes_away) != 0;
    const bool fills_run = f->at.min == 0;
    const bool ends_with_run
        = s->settle == 0 && sim_add(f->at.min, fault_whole_length(s, f).min) == s->duration;
    return is_timed && returns && !fills_run && ends_with_run;
}

/* In whole seconds. It leaves time for the recovery, unless `settle` does. */
static sim_ns duration_for(const struct scenario *s, const struct fault_spec *f)
{
    const sim_ns recovery = s->settle == 0 ? sim_times(times_timeout(s), RECOVERY_TIMEOUTS) : 0;
    const sim_ns end = sim_add(f->at.max, fault_whole_length(s, f).max);
    return sim_add(sim_add(end, recovery), SECOND - 1) / SECOND * SECOND;
}

static bool has_word_of(const struct selector *selector, enum selector_kind kind)
{
    for (uint32_t i = 0; i < selector->count; i++)
        if (selector->items[i].kind == kind)
            return true;
    return false;
}

static bool aims_at(const struct fault_spec *f, enum selector_kind kind)
{
    const struct groups *g = &f->arguments.groups;
    for (uint32_t i = 0; i < g->count; i++)
        if (has_word_of(&g->listed[i], kind))
            return true;
    return has_word_of(&f->arguments.target, kind) || has_word_of(&f->arguments.from, kind);
}

static void tell_of_cut_fault(struct look *l, uint32_t entry)
{
    const struct scenario *s = l->scenario;
    /* No run is extended for the election that a returning follower causes. */
    if (fault_may_outlast_duration(s, &s->faults[entry])
        && aims_at(&s->faults[entry], SELECTOR_LEADER))
        return;
    const struct fault_spec f = first_occurrence(&s->faults[entry]);
    const bool is_cut = fault_is_cut_short(s, &f);
    if (f.at.min >= s->duration || !(is_cut || returns_at_end(s, &f)))
        return; /* look_at_idle_faults() tells of a fault that has no time at all */
    const struct yaml *at = yaml_find(entry_of(l, entry), "for", NULL);
    char left[UNIT_TEXT_MAX], whole[UNIT_TEXT_MAX], needed[UNIT_TEXT_MAX];
    write_duration(left, s->duration - f.at.min);
    write_duration(whole, fault_whole_length(s, &f).min);
    write_duration(needed, duration_for(s, &f));
    const char *at_most = f.at.min < f.at.max || f.wait_for_leader ? "at most " : "";
    if (is_cut && scenario_has_open_end(s))
        tell(l, at, "the run may end during this fault, after %s%s of %s; write `duration: %s`",
             at_most, left, whole, needed);
    else if (is_cut)
        tell(l, at, "`duration` ends this fault after %s%s of %s; write `duration: %s`", at_most,
             left, whole, needed);
    else
        tell(l, at, "the run ends before the recovery; write `duration: %s`", needed);
}

bool chaos_is_too_short(const struct scenario *s)
{
    bool lasts = false;
    for (uint32_t i = 0; s->chaos.faults > 0 && i < s->chaos.kind_count; i++)
        lasts |= fault_kinds[s->chaos.kinds[i]]->duration != FAULT_INSTANT;
    return lasts && yaml_find(yaml_find(scenario_tree(s), "chaos", NULL), "for", NULL) == NULL
           && times_election_timeout(s) > CHAOS_LONGEST;
}

static bool names(const struct fault_spec *f, enum selector_kind kind)
{
    const struct fault_arguments *a = &f->arguments;
    return aims_at(f, kind) || has_word_of(&a->to, kind) || has_word_of(&a->between.ends[0], kind)
           || has_word_of(&a->between.ends[1], kind);
}

bool region_faults_miss_services(const struct scenario *s)
{
    bool is_unplaced = false, hits_region = false;
    for (uint32_t i = 0; s->region_count > 0 && i < s->services; i++)
        is_unplaced |= s->region_of[s->nodes + i] == NODE_NONE;
    for (uint32_t i = 0; is_unplaced && i < s->fault_count; i++)
        hits_region |= names(&s->faults[i], SELECTOR_REGION)
                       || names(&s->faults[i], SELECTOR_LEADER_REGION);
    return hits_region;
}

static void tell_of_short_chaos(struct look *l)
{
    const struct scenario *s = l->scenario;
    if (!chaos_is_too_short(s))
        return;
    char longest[UNIT_TEXT_MAX], timeout[UNIT_TEXT_MAX];
    write_duration(longest, CHAOS_LONGEST);
    write_duration(timeout, times_election_timeout(s));
    tell(l, key_of(l->root, "chaos"),
         "these faults last at most %s, less than the timeout of %s; write `for: timeouts`",
         longest, timeout);
}

void look_at_cut_faults(struct look *l)
{
    for (uint32_t i = 0; i < l->scenario->fault_count && i < FAULTS_LOOKED_AT; i++)
        tell_of_cut_fault(l, i);
    tell_of_short_chaos(l);
}

/* The earliest timed fault after which followers wait for a silent leader; or UINT32_MAX. */
static uint32_t first_leader_fault(const struct scenario *s)
{
    uint32_t first = UINT32_MAX;
    for (uint32_t i = 0; i < s->fault_count; i++) {
        const struct fault_spec *f = &s->faults[i];
        const uint32_t silences = FAULT_CRASHES | FAULT_PAUSES | FAULT_CUTS | FAULT_HOLDS;
        const bool is_timed = f->step == 0 && f->when == NULL;
        const bool is_earlier
            = first == UINT32_MAX
              || fault_first_time(f).min < fault_first_time(&s->faults[first]).min;
        if (is_timed && is_earlier && (fault_kinds[f->kind]->effects & silences) != 0
            && aims_at(f, SELECTOR_LEADER))
            first = i;
    }
    return first;
}

void look_at_phase(struct look *l)
{
    const struct scenario *s = l->scenario;
    const struct algorithm *a = l->parts[l->part_count - 1].algorithm;
    const uint32_t first = first_leader_fault(s);
    const struct yaml *chosen = yaml_find(l->root, "algorithm", NULL);
    /* The fixed times of a shipped scenario suit the algorithms that it names itself. */
    const bool is_reviewed = (l->list->skipped & WARNING_FOR_AUTHOR) != 0 && chosen != NULL
                             && chosen->source == l->root->source;
    if (!l->list->sums_seeds || !a->has_fixed_phase || first == UINT32_MAX || is_reviewed)
        return;
    const struct fault_spec *f = &s->faults[first];
    const sim_ns at = fault_first_time(f).min;
    const bool is_drawn = at < fault_first_time(f).max || occurrences_begin_after_drawn_gap(f);
    if (is_drawn || at >= s->duration || (f->until > 0 && at >= f->until))
        return;
    /* A timeout covers several heartbeats, so each moment between two is about equally likely. */
    const sim_ns width = (times_timeout(s) + SECOND - 1) / SECOND * SECOND;
    sim_ns end = at + width < s->duration ? at + width : s->duration;
    if (f->until > 0 && end >= f->until)
        end = at + (f->until - at) / 2;
    char range[UNIT_TEXT_MAX];
    if (at % SECOND == 0 && end % SECOND == 0) /* not `10m..603s` */
        (void) snprintf(range, sizeof range, "%llds..%llds", (long long) (at / SECOND),
                        (long long) (end / SECOND));
    else
        write_range(range, (struct sim_range){at, end});
    const char *verb = f->recurring && !f->has_first ? "add" : "write";
    tell(l, entry_of(l, first),
         "with every seed, this fault meets the timers of `%s` at the same point, which biases the "
         "failover time; %s `at: %s`",
         a->name, verb, range);
    tell_briefly(l, entry_of(l, first), "a fixed time biases the failover of `%s`; %s `at: %s`",
                 a->name, verb, range);
}

/* ---- Tests ----------------------------------------------------------------------------------- */

/* Whether the fault can silence a leader whose process lives on, for as long as a short timeout. */
static bool can_depose(const struct fault_spec *f, sim_ns timeout)
{
    const uint32_t effects = fault_kinds[f->kind]->effects;
    const bool is_long = !f->has_for || f->lasting.max >= timeout / 2;
    if ((effects & FAULT_PAUSES) != 0)
        return is_long && !aims_at(f, SELECTOR_FOLLOWER);
    return is_long && (effects & FAULT_CUTS) != 0 && aims_at(f, SELECTOR_LEADER);
}

void look_at_spurious(struct look *l)
{
    const struct scenario *s = l->scenario;
    const struct yaml *test = test_of_metric(l->root, "spurious_elections");
    if (test == NULL || test_of_metric(l->root, "false_failovers") != NULL)
        return;
    const sim_ns timeout = times_timeout(s);
    for (uint32_t i = 0; i < s->fault_count + s->hiccup_count; i++) {
        const struct fault_spec *f
            = i < s->fault_count ? &s->faults[i] : &s->hiccups[i - s->fault_count].fault;
        const bool can_be_stall
            = !severity_is_failure(s, f, f->has_for ? f->lasting.min : SIM_FOREVER);
        if (can_be_stall && can_depose(f, timeout))
            tell(
                l, test,
                "`spurious_elections` leaves out any elections that `%s` may cause; to count them, "
                "test `false_failovers`",
                fault_kinds[f->kind]->name);
    }
}

/* The model releases at once, as plain client-go does when its context is cancelled. */
void look_at_release(struct look *l)
{
    const struct yaml *at = key_of(yaml_find(l->root, "workload", NULL), "wind_down");
    const struct field *release = option_of(l->parts[0].algorithm, "release_on_cancel");
    const bool winds_down = at != NULL && distribution_upper(&l->scenario->workload.wind_down) > 0;
    if (winds_down && release != NULL && option_is_on(l, &l->parts[0], release, "true"))
        tell(l, at,
             "the runs assume that the work of `wind_down` goes on after the release of the lease. "
             "controller-runtime first waits for its workers, so count only the work that outlasts "
             "this wait");
}

/* Whether a value reads the same field of the same nodes as `field` does. */
static bool reads_field(const struct clause *value, const struct clause *field)
{
    if (value->kind == CLAUSE_ADD || value->kind == CLAUSE_SUBTRACT)
        return reads_field(value->left, field) || reads_field(value->right, field);
    const bool has_same_nodes
        = value->who.kind == field->who.kind && value->who.index == field->who.index;
    return value->kind == CLAUSE_FIELD && value->number == field->number && has_same_nodes;
}

static bool share_field(const struct clause *a, const struct clause *b)
{
    if (a->kind == CLAUSE_ADD || a->kind == CLAUSE_SUBTRACT)
        return share_field(a->left, b) || share_field(a->right, b);
    return a->kind == CLAUSE_FIELD && reads_field(b, a);
}

static bool has_self_comparison(const struct clause *c)
{
    if (c == NULL)
        return false;
    const bool is_comparison = c->kind >= CLAUSE_LESS && c->kind <= CLAUSE_NOT_EQUAL;
    if ((is_comparison || c->kind == CLAUSE_SUBTRACT) && share_field(c->left, c->right))
        return true;
    return has_self_comparison(c->left) || has_self_comparison(c->right);
}

void look_at_self_comparisons(struct look *l)
{
    const struct scenario *s = l->scenario;
    const struct yaml *steps = yaml_find(l->root, "steps", NULL);
    for (uint32_t i = 0; steps != NULL && i < steps->count && i < s->step_count; i++)
        if (has_self_comparison(s->steps[i].condition))
            tell(l, steps->entries[i].value,
                 "this compares each node with itself; compare with one node, as in `all.term == "
                 "leader.term`");
}
