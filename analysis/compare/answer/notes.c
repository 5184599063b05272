#include "analysis/compare/answer/notes.h"

#include <ctype.h>
#include <string.h>

#include "analysis/runner/version_changes.h"
#include "analysis/variants/conditions.h"
#include "analysis/variants/gaps.h"
#include "analysis/variants/guards.h"

struct noting {
    struct arena *arena;
    const struct run_groups *groups;
    const struct contenders *all;
    struct verdict *verdict;
};

/* ---- What the runs did not test -------------------------------------------------------------- */

/* The words for one entry of the sum, without its number of runs; or "". */
static const char *words_of_entry(struct arena *arena, const struct untested *sum, uint32_t index)
{
    struct untested one = {.runs = sum->runs, .runs_told = sum->runs_told, .entry_count = 1};
    one.entries[0] = sum->entries[index];
    if (*untested_words(arena, &one, UNTESTED_MISSES) == '\0')
        return "";
    one.runs = one.runs_told = one.entries[0].runs = 1;
    return untested_words(arena, &one, UNTESTED_MISSES);
}

/* If faults missed in several ways, the runs of one way would contradict the table, which counts
 * all. NULL if there is at most one way. */
static const char *words_of_many_misses(const struct noting *n, const struct untested *sum)
{
    const char *commonest = "";
    uint64_t most = 0, runs = 0;
    unsigned ways = 0;
    for (uint32_t i = 0; i < sum->entry_count; i++) {
        const char *words = words_of_entry(n->arena, sum, i);
        ways += *words != '\0';
        if (*words != '\0' && sum->entries[i].runs > most) {
            most = sum->entries[i].runs;
            commonest = words;
        }
    }
    for (uint32_t i = 0; i < n->groups->count; i++)
        runs += verdict_runs_without_effect(n->verdict, n->groups, i);
    if (ways < 2 || runs == 0)
        return NULL;
    return arena_format(n->arena, "A fault had no effect in %s of %s. Most often, %c%s",
                        phrase_count(runs).text, phrase_counted(sum->runs, "run").text,
                        tolower((unsigned char) *commonest), commonest + 1);
}

static void tell_untested(const struct noting *n)
{
    const struct contenders *c = n->all;
    struct verdict *v = n->verdict;
    size_t most = 0, least = 0;
    struct untested sum = {0};
    struct gap *gaps = arena_array(n->arena, c->count, sizeof *gaps);
    for (size_t i = 0; i < c->count; i++) {
        gaps[i] = (struct gap){c->all[i].name, c->all[i].untested};
        untested_add(&sum, &c->all[i].untested);
        most = v->facts[i].missed > v->facts[most].missed ? i : most;
        least = v->facts[i].missed < v->facts[least].missed ? i : least;
    }
    const char *words = gaps_words(n->arena, gaps, c->count, GAPS_FIRST);
    v->untested = *words == '\0' ? NULL : words;
    const char *missed = words_of_many_misses(n, &sum);
    if (missed == NULL)
        missed = untested_words(n->arena, &sum, UNTESTED_MISSES);
    if (*missed == '\0') /* a fault with `chance` may have missed in only one variant */
        missed = gaps_words(n->arena, gaps, c->count, UNTESTED_MISSES);
    if (*missed != '\0')
        v->answer.caveats[CAVEAT_MISSED] = arena_format(
            n->arena, most == least ? "%.*s" : "%.*s Most affected: %s.",
            (int) strcspn(missed, "\n"), missed, n->groups->groups[most].spoken_name);
    v->answer.caveats[CAVEAT_ENDED_EARLY] = v->ends.words;
    const unsigned topic = sum.tails.too_short > 0 ? UNTESTED_TOO_SHORT : UNTESTED_LATE;
    const char *tail = gaps_words(n->arena, gaps, c->count, topic);
    v->answer.caveats[CAVEAT_TAIL] = *tail == '\0' ? NULL : tail;
    const char *configuration = gaps_words(n->arena, gaps, c->count, UNTESTED_CONFIGURATION);
    v->answer.caveats[CAVEAT_CONFIGURATION] = *configuration == '\0' ? NULL : configuration;
}

static const char *untested_faults(const struct contenders *c)
{
    if (c->doubt != NULL) /* only the scenario shows that a loss of 100 % is a partition */
        return NULL;
    if (c->had_crash)
        return c->had_partition ? NULL : "No partition was tested.";
    return c->had_partition ? "No crash was tested." : "No crash or partition was tested.";
}

/* ---- What makes the comparison unequal ------------------------------------------------------- */

static void tell_differences(const struct noting *n)
{
    const struct run_groups *groups = n->groups;
    const struct handicaps *handicaps = &n->all->handicaps;
    const char **caveats = n->verdict->answer.caveats;
    for (uint32_t i = 1; i < groups->count; i++)
        if (versions_differ_in_split_brain(groups->groups[0].texts[GROUP_VERSION],
                                           groups->groups[i].texts[GROUP_VERSION]))
            caveats[CAVEAT_VERSIONS] = SPLIT_BRAIN_RULES_DIFFER;
    caveats[CAVEAT_UNFAIR] = handicaps_sentence(handicaps, groups, n->arena);
    n->verdict->unfairness = handicaps_opening(handicaps, groups, n->arena);
    const char *guards = guards_differences(n->all, groups, n->arena);
    if (guards != NULL)
        caveats[CAVEAT_OTHER_GUARDS]
            = arena_format(n->arena, "`workload.guard` differs: %s.", guards);
    if (guards_hide_late_writes(n->all, groups))
        caveats[CAVEAT_LATE_WRITES] = LATE_WRITES_NOTE "; add `workload: {interval: 100ms}`.";
}

/* ---- Which notes matter ---------------------------------------------------------------------- */

/* A partition gives such a variant a leader on each side. */
static bool favours_variant_without_quorum(const struct noting *n)
{
    const struct verdict *v = n->verdict;
    for (uint32_t i = 0; i < n->groups->count; i++)
        if ((i == v->choice || v->is_best[i]) && n->all->all[i].traits.needs_nobody)
            return true;
    return false;
}

/* Other caveats exist only if they matter, such as CAVEAT_PRICE. */
static void find_minor(const struct noting *n)
{
    bool *is_minor = n->verdict->is_minor;
    const struct answer *answer = &n->verdict->answer;
    is_minor[CAVEAT_OWN_FLAW] = answer->reason != NULL && answer->reason_has_own_flaws;
    is_minor[CAVEAT_OTHER_GUARDS] = !guards_matter(n->all);
    is_minor[CAVEAT_FAULTS] = n->all->had_crash && !favours_variant_without_quorum(n);
}

/* These are about failovers and writes, which a study of one election does not have. */
static void drop_advice(struct verdict *v)
{
    static const enum caveat for_operators[]
        = {CAVEAT_UNFAIR, CAVEAT_OTHER_GUARDS, CAVEAT_LATE_WRITES, CAVEAT_LATE_START, CAVEAT_SIZES};
    for (size_t i = 0; i < sizeof for_operators / sizeof *for_operators; i++)
        v->answer.caveats[for_operators[i]] = NULL;
    v->unfairness = NULL;
}

void notes_add(struct arena *arena, const struct run_groups *groups, const struct contenders *all,
               bool is_of_metric, struct verdict *v)
{
    const struct noting n = {arena, groups, all, v};
    const char **caveats = v->answer.caveats;
    if (all->doubt != NULL)
        caveats[CAVEAT_STORED_TEXT] = arena_format(
            arena, "%s%s", all->doubt, groups->count > 1 ? " For a choice, repeat the sweep." : "");
    tell_untested(&n);
    if (groups->count > 1)
        tell_differences(&n);
    if (all->study.kind == STUDY_OF_ELECTION)
        drop_advice(v);
    if (groups->count == 1)
        return;
    if (is_of_metric && contenders_differ_in_duration(all))
        caveats[CAVEAT_DURATIONS] = "The variants have different durations.";
    if (!is_of_metric && variation_of(all->all, all->count) != VARIES_CONDITIONS)
        caveats[CAVEAT_FAULTS] = untested_faults(all);
    find_minor(&n);
    for (unsigned i = 0; i < CAVEAT_COUNT; i++)
        if (caveats[i] != NULL)
            v->text = arena_format(arena, "%s %s", v->text, caveats[i]);
}
