#include "analysis/explain/ranking/text.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/explain/blame/blame.h"
#include "analysis/explain/contributors/text.h"
#include "analysis/explain/election/chain.h"
#include "analysis/problems/untested.h"
#include "analysis/record/labels.h"
#include "analysis/record/time_scale.h"
#include "analysis/runner/scenario_text/model.h"
#include "analysis/runner/summary/fault_words.h"
#include "scenarios/language/text/wording.h"

#define NAMED_MAX 3u  /* entries in one cause */
#define OTHERS_MAX 4u /* further entries with a line of their own */

struct writer {
    FILE *out;
    const struct run_record *record;
    const struct ranking *ranking;
    bool is_brief; /* one further entry, and no effect beside the end of the problem */
};

static bool has(uint32_t set, uint32_t member)
{
    return (set >> member & 1) != 0;
}

static uint32_t size_of(uint32_t set)
{
    return (uint32_t) __builtin_popcount(set);
}

/* ---- Entries --------------------------------------------------------------------------------- */

static const struct fault_kind *kind_of(const struct run_record *record,
                                        const struct ranked_entry *e)
{
    return fault_kinds[e->first_fault != NO_FAULT
                           ? record->result.faults[e->first_fault].kind
                           : scenario_hiccup(record->scenario, e->spec)->fault.kind];
}

struct delay {
    const char *of;
    sim_ns time;
};

/* The longest delay during the entry's faults; its time is 0 unless the entry sets a latency. */
static struct delay delay_of(const struct run_record *record, const struct ranked_entry *e)
{
    const struct scenario *s = record->scenario;
    const struct fault_kind *kind = kind_of(record, e);
    const bool sets_latency
        = kind->field_count > 0
          && kind->fields[0].offset == offsetof(struct fault_arguments, latency);
    if (!sets_latency || e->spec >= s->fault_count)
        return (struct delay){.time = 0};
    const struct fault_arguments *arguments = &s->faults[e->spec].arguments;
    const sim_ns latency = distribution_upper(&arguments->latency);
    const bool may_spare_answers = arguments->from.count > 0 || arguments->only.count > 0;
    return may_spare_answers ? (struct delay){"a message", latency}
                             : (struct delay){"a round trip", sim_times(latency, 2)};
}

static bool has_same_targets(const struct run_result *r, const struct fault_row *a,
                             const struct fault_row *b)
{
    bool same = a->target_count == b->target_count;
    for (uint32_t i = 0; same && i < a->target_count; i++)
        same = r->fault_targets[a->target_begin + i] == r->fault_targets[b->target_begin + i];
    return same;
}

static bool keeps_its_targets(const struct run_record *record, const struct ranked_entry *e)
{
    const struct run_result *r = &record->result;
    for (uint32_t i = e->first_fault; i < r->fault_count; i++)
        if (ranked_entry_has(e, record, i)
            && !has_same_targets(r, &r->faults[e->first_fault], &r->faults[i]))
            return false;
    return true;
}

/* Names the nodes if they never change: "n3 is isolated"; else "a random follower is isolated". */
static void put_fault(const struct writer *t, const struct ranked_entry *e)
{
    const struct scenario *s = t->record->scenario;
    const struct fault_row *first = &t->record->result.faults[e->first_fault];
    const bool keeps_nodes = first->miss == MISS_NONE && keeps_its_targets(t->record, e);
    struct arena arena = {0};
    if (e->fault_count > 1)
        fputs(model_fault_trigger(&arena, s, e->spec), t->out);
    if (keeps_nodes || e->spec >= s->fault_count)
        (void) fault_words_write(t->out, t->record, first);
    else
        fputs(model_fault(&arena, s, &s->faults[e->spec], false), t->out);
    arena_free(&arena);
}

static void put_entry(const struct writer *t, const struct ranked_entry *e)
{
    const struct fault_entry entry = fault_entry_of(t->record->scenario, e->spec);
    const struct phrase name = fault_entry_name(t->record->scenario, e->spec);
    if (entry.list == ENTRY_HICCUPS) {
        fprintf(t->out, "recurring %s (%s)", kind_of(t->record, e)->name, name.text);
        return;
    }
    put_fault(t, e);
    if (e->fault_count > 1) {
        fprintf(t->out, " (%s times, %s)", phrase_count(e->fault_count).text, name.text);
        return;
    }
    fault_print_time(t->out, &t->record->result.faults[e->first_fault]);
    fault_print_aside(t->out, t->record, e->first_fault, e->first_fault);
}

static void put_entries(const struct writer *t, uint32_t entries, const char *between)
{
    uint32_t named = 0;
    for (uint32_t i = 0; i < t->ranking->count && named < NAMED_MAX; i++)
        if (has(entries, i)) {
            fputs(named++ > 0 ? between : "", t->out);
            put_entry(t, &t->ranking->entries[i]);
        }
    if (named < size_of(entries))
        fprintf(t->out, "%s%" PRIu32 " more", between, size_of(entries) - named);
    fputc('.', t->out);
}

/* Adds caveats about the entries of a cause. */
static void put_remarks(const struct writer *t, const struct attribution *a)
{
    const uint32_t entries = a->entries;
    const struct scenario *s = t->record->scenario;
    bool is_remote = entries != 0;
    struct delay delay = {"", 0};
    for (uint32_t i = 0; i < t->ranking->count; i++) {
        const struct ranked_entry *e = &t->ranking->entries[i];
        if (!has(entries, i))
            continue;
        is_remote &= e->is_remote;
        if (delay_of(t->record, e).time > delay.time)
            delay = delay_of(t->record, e);
    }
    if (s->algorithm->patience != NULL && delay.time > time_scale_timeout(s))
        fprintf(t->out, " With that latency, %s takes up to %s, but the timeout is at most %s.",
                delay.of, phrase_time(delay.time).text, phrase_time(time_scale_timeout(s)).text);
    if (a->are_apart)
        wording_put(t->out, &s->wording,
                    " They are far apart, so an earlier one may only have changed the leader or "
                    "the random timing.");
    else if (is_remote)
        wording_put(t->out, &s->wording,
                    " No outage followed soon, so the effect may be indirect: another leader, or "
                    "other random timing.");
    else if (a->are_remote)
        wording_put(t->out, &s->wording,
                    " The problem did not follow soon, so the effect may be indirect: another "
                    "leader, or other random timing.");
}

/* ---- Causes ---------------------------------------------------------------------------------- */

/* With a load, the measure is the union of the downtime and the write outages. */
static const char *downtime_noun(const struct writer *t)
{
    if (scenario_has_load(t->record->scenario))
        return "time without service";
    const bool has_start = t->ranking->includes_start || result_never_led(&t->record->result);
    return has_start ? "time without a leader" : LABEL_DOWNTIME;
}

#define UNMARKED ", except after a one-time stall"

/* `bound` is a prefix of the remaining amount, such as "at most ". */
static void put_effect(const struct writer *t, enum measure m, const char *bound)
{
    const int64_t whole = t->ranking->whole.of[m], left = t->ranking->of[m].left;
    static const char *const gone[]
        = {[MEASURE_CONDITION] = "the problem does not occur",
           [MEASURE_DOWNTIME] = "there is no outage",
           [MEASURE_STORM_ROUNDS] = "there is no storm",
           [MEASURE_ELECTIONS] = "no election follows the start",
           [MEASURE_FALSE_FAILOVERS] = "there is no false failover",
           [MEASURE_MARKED_FALSE_FAILOVERS] = ("there is no false failover" UNMARKED)};
    static const char *const units[] = {[MEASURE_STORM_ROUNDS] = "round",
                                        [MEASURE_ELECTIONS] = "election",
                                        [MEASURE_FALSE_FAILOVERS] = "false failover",
                                        [MEASURE_MARKED_FALSE_FAILOVERS] = "false failover"};
    if (left == 0)
        fputs(gone[m], t->out);
    else if (m == MEASURE_CONDITION)
        fputs("the problem still occurs", t->out);
    else if (m == MEASURE_DOWNTIME)
        fprintf(t->out, "the %s%s is %s%s instead of %s", downtime_noun(t),
                t->ranking->includes_start ? ", including the start," : "", bound,
                phrase_time(left).text, phrase_time(whole).text);
    else
        fprintf(t->out, "%s %s%s instead of %s%s",
                m == MEASURE_STORM_ROUNDS ? "storms have" : "the run has", bound,
                phrase_counted((uint64_t) left, units[m]).text, phrase_count((uint64_t) whole).text,
                m == MEASURE_MARKED_FALSE_FAILOVERS ? UNMARKED : "");
}

static void put_other_seeds(const struct writer *t, const char *before)
{
    const struct other_seeds *other = &t->ranking->other_seeds;
    fprintf(t->out, "%sWithout any fault, %" PRIu32 " of %" PRIu32 " other seeds %s the problem.",
            before, other->problem_runs, other->runs, plural(other->problem_runs, "has", "have"));
    fputc('\n', t->out);
}

static void put_cause_without_fault(const struct writer *t, const struct attribution *a)
{
    if (a->contributors.count > 0) {
        contributors_print(t->out, "", t->record, &a->contributors);
        return;
    }
    if (a->kind == ATTRIBUTION_IDLE) {
        fputs("unknown. A run in which nothing happens has this problem, too, so removing the "
              "faults proves nothing.\n",
              t->out);
        return;
    }
    contributors_print_names(t->out, t->record->scenario, &a->contributors);
    fputs(a->kind == ATTRIBUTION_EARLIER ? " The storm also begins without any fault.\n" : "\n",
          t->out);
}

/* `a` is the attribution of all these measures. */
static void put_cause(const struct writer *t, const struct attribution *a, unsigned measures)
{
    const char *without = " Without that fault, ";
    switch (a->kind) {
    case ATTRIBUTION_NONE:
        sim_unreachable();
    case ATTRIBUTION_UNTESTED:
        fputs("unknown, because the counterfactual runs reached their limit.\n", t->out);
        return;
    case ATTRIBUTION_CHANCE:
        fputs("the network's random message loss.\n", t->out);
        return;
    case ATTRIBUTION_NO_FAULT:
    case ATTRIBUTION_EARLIER:
    case ATTRIBUTION_IDLE:
        put_cause_without_fault(t, a);
        return;
    case ATTRIBUTION_ONE:
        put_entries(t, a->entries, "");
        break;
    case ATTRIBUTION_TOGETHER:
        fprintf(t->out, "a combination of %" PRIu32 " faults: ", size_of(a->entries));
        put_entries(t, a->entries, ", and ");
        without = " Without any one of them, ";
        break;
    case ATTRIBUTION_EITHER:
        put_entries(t, a->entries, ", or ");
        without = " Removing only one of them is not enough. Without both, ";
        break;
    case ATTRIBUTION_SEVERAL:
        fputs(a->entries != 0 ? "several faults. The costliest: " : "several faults", t->out);
        put_entries(t, a->entries, "");
        without = a->entries != 0 ? without : " Without all of them, ";
        break;
    }
    put_remarks(t, a);
    if (t->is_brief) {
        fputc('\n', t->out);
        without += strspn(without, " ");
    }
    if (t->is_brief && has(measures, MEASURE_CONDITION))
        measures = MEASURE_BIT(MEASURE_CONDITION);
    for (unsigned m = 0, shown = 0; m < MEASURE_COUNT; m++)
        if (has(measures, m)) {
            fputs(shown++ == 0 ? without : ", and ", t->out);
            put_effect(t, m, a->kind == ATTRIBUTION_TOGETHER ? "at most " : "");
        }
    const struct storm_row *storm
        = ranking_earlier_storm(t->ranking, &t->record->result, a->entries);
    if (has(measures, MEASURE_STORM_ROUNDS) && storm != NULL)
        fprintf(t->out, ". The storm's first round, at %s, came before the fault",
                phrase_instant(storm->begin).text);
    fputs(".\n", t->out);
}

void ranking_print_cause(FILE *out, const struct run_record *record, const struct ranking *ranking,
                         enum measure measure)
{
    put_cause(&(struct writer){out, record, ranking, false}, &ranking->of[measure],
              MEASURE_BIT(measure));
}

static void put_label(const struct writer *t, unsigned measures)
{
    const char *const nouns[]
        = {[MEASURE_CONDITION] = "first problem",
           [MEASURE_DOWNTIME] = downtime_noun(t),
           [MEASURE_STORM_ROUNDS] = plural(t->record->result.storm_count, "storm", "storms"),
           [MEASURE_ELECTIONS] = "elections",
           [MEASURE_FALSE_FAILOVERS] = LABEL_FALSE_FAILOVERS,
           [MEASURE_MARKED_FALSE_FAILOVERS] = LABEL_FALSE_FAILOVERS};
    const char *opening = t->is_brief ? "of" : "What caused"; /* the screen has a label */
    for (unsigned m = 0, shown = 0; m < MEASURE_COUNT; m++)
        if (has(measures, m))
            fprintf(t->out, "%s the %s", shown++ == 0 ? opening : " and", nouns[m]);
    fputs(": ", t->out);
}

/* ---- The other entries ----------------------------------------------------------------------- */

/* Random timeouts alone change the downtime of a run by a small share. */
static bool is_much_downtime(const struct writer *t, sim_ns downtime)
{
    return downtime > time_scale_timeout(t->record->scenario)
           || downtime > t->ranking->whole.of[MEASURE_DOWNTIME] / 20;
}

/* Omitting any fault changes who leads later, and so the count of elections in a later storm. */
static bool adds_elections(const struct ranked_entry *e)
{
    return e->saved.of[MEASURE_ELECTIONS] > 0 && e->near.of[MEASURE_ELECTIONS] > 0;
}

/* The downtime far from a fault can be its true cost, or chance. So the text has both parts. */
static void put_caveat(const struct writer *t, const struct ranked_entry *e)
{
    const sim_ns saved = e->saved.of[MEASURE_DOWNTIME], near = e->near.of[MEASURE_DOWNTIME];
    /* Omitting any fault changes the random timing of the outages that need no fault. */
    if (!e->is_remote && saved > 0 && attribution_needs_no_fault(&t->ranking->of[MEASURE_DOWNTIME]))
        fputs(" with this seed; some or all of that can be random variation", t->out);
    else if (e->is_remote)
        fputs(", perhaps only indirectly", t->out);
    else if (near < saved / 2 && is_much_downtime(t, saved - near))
        fprintf(t->out,
                ". The outages near it take only %s; the rest is indirect, or random variation",
                phrase_time(near).text);
}

static void put_other(const struct writer *t, const struct ranked_entry *e)
{
    const int64_t *saved = e->saved.of;
    fputs("Also: ", t->out);
    put_entry(t, e);
    fputs(", which adds ", t->out);
    if (saved[MEASURE_DOWNTIME] > 0)
        fprintf(t->out, "%s %s%s", phrase_time(saved[MEASURE_DOWNTIME]).text,
                scenario_has_load(t->record->scenario) ? "without service" : "of " LABEL_DOWNTIME,
                adds_elections(e) ? " and " : "");
    if (adds_elections(e))
        fputs(phrase_counted((uint64_t) saved[MEASURE_ELECTIONS], "election").text, t->out);
    put_caveat(t, e);
    fputs(".\n", t->out);
}

static void put_others(const struct writer *t, uint32_t named)
{
    const struct ranking *r = t->ranking;
    uint32_t shown = 0, rest = 0;
    for (uint32_t i = 0; i < r->count; i++) {
        const struct ranked_entry *e = &r->entries[i];
        const bool has_cost
            = is_much_downtime(t, e->saved.of[MEASURE_DOWNTIME]) || adds_elections(e);
        if (has(named, i) || !has_cost)
            continue;
        if (shown++ < (t->is_brief ? 1 : OTHERS_MAX))
            put_other(t, e);
        else
            rest++;
    }
    if (rest > 0 && !t->is_brief)
        fprintf(t->out, "--json lists %s with a smaller cost.\n",
                phrase_counted(rest, "more fault").text);
    if (r->untested > 0)
        fprintf(t->out, "The cost of %s is unknown, because the number of runs is limited.\n",
                phrase_counted(r->untested, r->count > 0 ? "more fault" : "fault").text);
}

static bool are_alike(const struct attribution *a, const struct attribution *b)
{
    if (a->kind == ATTRIBUTION_IDLE || b->kind == ATTRIBUTION_IDLE)
        return a == b;
    if (attribution_needs_no_fault(a))
        return attribution_needs_no_fault(b);
    return a->kind == b->kind && a->entries == b->entries;
}

/* A fault that occurs once, or only after the first rounds, does not explain why rounds repeat. */
static bool only_triggers_storm(const struct writer *t, const struct attribution *a)
{
    const struct ranked_entry *e = ranking_cause(t->ranking, MEASURE_STORM_ROUNDS);
    return (a->kind == ATTRIBUTION_ONE && e->fault_count == 1)
           || ranking_earlier_storm(t->ranking, &t->record->result, a->entries) != NULL;
}

/* Writes the contributors and the faults of one cause. Faults that are only a trigger come last.
 * `is_usual`: most other seeds do not need them. */
static void put_whole_cause(const struct writer *t, const struct attribution *a, unsigned measures,
                            bool is_usual)
{
    const bool is_trigger = (has(measures, MEASURE_STORM_ROUNDS) && only_triggers_storm(t, a))
                            || contributors_of_kind(&a->contributors, CONTRIBUTOR_RANGE) != NULL;
    if (attribution_needs_no_fault(a)) {
        put_cause(t, a, measures);
    } else if (is_usual) {
        put_cause_without_fault(t, a);
        put_other_seeds(t, "");
        fputs("With this seed: ", t->out);
        put_cause(t, a, measures);
    } else if (is_trigger && a->contributors.count > 0) {
        contributors_print(t->out, "", t->record, &a->contributors);
        fputs(CONTRIBUTORS_LABEL, t->out);
        put_cause(t, a, measures);
    } else {
        put_cause(t, a, measures);
        contributors_print(t->out, CONTRIBUTORS_LABEL, t->record, &a->contributors);
    }
}

static void put_ranking(struct writer t, unsigned measures, bool names_measures)
{
    const struct ranking *ranking = t.ranking;
    uint32_t named = 0;
    const bool has_faults = ranking->count + ranking->untested > 0;
    const struct other_seeds *other = &ranking->other_seeds;
    const bool is_usual = other_seeds_need_no_fault(other);
    for (unsigned m = 0; m < MEASURE_COUNT; m++)
        if (ranking->of[m].kind == ATTRIBUTION_NONE)
            measures &= ~MEASURE_BIT(m);
    bool is_by_chance = false;
    for (unsigned i = 0, rest = measures; i < MEASURE_COUNT; i++) {
        const enum measure m = measures_worst_first[i];
        const struct attribution *a = &ranking->of[m];
        unsigned alike = 0;
        if (!has(rest, m))
            continue;
        for (unsigned k = 0; k < MEASURE_COUNT; k++)
            if (has(rest, k) && are_alike(a, &ranking->of[k]))
                alike |= MEASURE_BIT(k);
        rest &= ~alike;
        /* Only one measure of each cause has been tested for contributors. */
        for (unsigned k = 0; k < MEASURE_COUNT; k++)
            if (has(alike, k) && ranking->of[k].contributors.count > 0)
                a = &ranking->of[k];
        if (!has_faults && a->contributors.count == 0)
            continue;
        if (names_measures || alike != measures)
            put_label(&t, alike);
        put_whole_cause(&t, a, alike, is_usual && has(alike, other->measure));
        named |= a->entries;
        is_by_chance |= a->kind == ATTRIBUTION_CHANCE;
    }
    if (other->problem_runs > 0 && !is_usual)
        put_other_seeds(&t, "That holds for this seed. ");
    /* The costs of the entries would include what only chance has changed. */
    if (!is_by_chance)
        put_others(&t, named);
}

void ranking_print(FILE *out, const struct run_record *record, const struct ranking *ranking,
                   unsigned measures, bool names_measures)
{
    put_ranking((struct writer){out, record, ranking, false}, measures, names_measures);
}

void ranking_print_brief(FILE *out, const struct run_record *record, const struct ranking *ranking,
                         unsigned measures)
{
    put_ranking((struct writer){out, record, ranking, true}, measures, false);
}

/* ---- JSON ------------------------------------------------------------------------------------ */

#define MEASURE_KEY(name, key) key,
static const char *const measure_keys[] = {MEASURES(MEASURE_KEY)};

static void put_entry_json(struct json *j, const struct run_record *record,
                           const struct ranked_entry *e)
{
    json_begin(j, NULL, '{');
    json_text(j, "entry", untested_entry_name(fault_entry_of(record->scenario, e->spec)).text);
    json_text(j, "kind", kind_of(record, e)->name);
    fault_json(j, "fault", e->first_fault);
    json_number(j, "faults", e->fault_count);
    json_number(j, "downtime_ns", e->saved.of[MEASURE_DOWNTIME]);
    json_number(j, "storm_rounds", e->saved.of[MEASURE_STORM_ROUNDS]);
    json_number(j, "elections", e->saved.of[MEASURE_ELECTIONS]);
    json_number(j, "near_downtime_ns", e->near.of[MEASURE_DOWNTIME]);
    json_end(j, '}');
}

void ranking_contributors_json(struct json *j, const struct ranking *ranking)
{
    for (unsigned i = 0; i < MEASURE_COUNT; i++) {
        const enum measure m = measures_worst_first[i];
        contributors_json(j, measure_keys[m], &ranking->of[m].contributors);
    }
}

void ranking_json(struct json *j, const struct run_record *record, const struct ranking *ranking)
{
    static const char *const kinds[]
        = {[ATTRIBUTION_ONE] = "one",           [ATTRIBUTION_TOGETHER] = "together",
           [ATTRIBUTION_EITHER] = "either",     [ATTRIBUTION_SEVERAL] = "several",
           [ATTRIBUTION_NO_FAULT] = "no_fault", [ATTRIBUTION_UNTESTED] = "untested",
           [ATTRIBUTION_CHANCE] = "chance",     [ATTRIBUTION_EARLIER] = "earlier",
           [ATTRIBUTION_IDLE] = "idle"};
    json_begin(j, "causes", '[');
    for (uint32_t i = 0; i < ranking->count; i++)
        put_entry_json(j, record, &ranking->entries[i]);
    json_end(j, ']');
    json_number(j, "untested_causes", ranking->untested);
    json_number(j, "seeds_without_faults", ranking->other_seeds.runs);
    json_number(j, "problem_seeds_without_faults", ranking->other_seeds.problem_runs);
    json_begin(j, "attributions", '[');
    for (unsigned m = 0; m < MEASURE_COUNT; m++) {
        const struct attribution *a = &ranking->of[m];
        if (a->kind == ATTRIBUTION_NONE)
            continue;
        json_begin(j, NULL, '{');
        json_text(j, "of", measure_keys[m]);
        json_text(j, "kind", kinds[a->kind]);
        json_begin(j, "causes", '[');
        for (uint32_t i = 0; i < ranking->count; i++)
            if (has(a->entries, i))
                json_number(j, NULL, i);
        json_end(j, ']');
        json_end(j, '}');
    }
    json_end(j, ']');
}
