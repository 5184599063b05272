#include "analysis/compare/answer/notes.h"

#include <ctype.h>
#include <string.h>

#include "analysis/runner/version_changes.h"
#include "analysis/variants/gaps.h"
#include "analysis/variants/guards.h"

struct noting {
    struct arena *arena;
    const struct run_groups *groups;
    const struct contenders *all;
    struct answer *answer;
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
        runs += answer_runs_without_effect(n->answer, n->groups, i);
    if (ways < 2 || runs == 0)
        return NULL;
    return arena_format(n->arena, "A fault had no effect in %s of %s. Most often, %c%s",
                        phrase_count(runs).text, phrase_counted(sum->runs, "run").text,
                        tolower((unsigned char) *commonest), commonest + 1);
}

static void tell_untested(const struct noting *n)
{
    const struct contenders *c = n->all;
    struct answer *a = n->answer;
    size_t most = 0, least = 0;
    struct untested sum = {0};
    struct gap *gaps = arena_array(n->arena, c->count, sizeof *gaps);
    for (size_t i = 0; i < c->count; i++) {
        gaps[i] = (struct gap){c->all[i].name, c->all[i].untested};
        untested_add(&sum, &c->all[i].untested);
        most = a->facts[i].missed > a->facts[most].missed ? i : most;
        least = a->facts[i].missed < a->facts[least].missed ? i : least;
    }
    const char *words = gaps_words(n->arena, gaps, c->count, GAPS_FIRST);
    a->untested = *words == '\0' ? NULL : words;
    const char *missed = words_of_many_misses(n, &sum);
    if (missed == NULL)
        missed = untested_words(n->arena, &sum, UNTESTED_MISSES);
    if (*missed == '\0') /* a fault with `chance` may have missed in only one variant */
        missed = gaps_words(n->arena, gaps, c->count, UNTESTED_MISSES);
    if (*missed != '\0')
        a->caveats[CAVEAT_MISSED] = arena_format(
            n->arena, most == least ? "%.*s" : "%.*s Most affected: %s.",
            (int) strcspn(missed, "\n"), missed, n->groups->groups[most].spoken_name);
    a->caveats[CAVEAT_ENDED_EARLY] = a->ends.words;
    const unsigned topic = sum.tails.too_short > 0 ? UNTESTED_TOO_SHORT : UNTESTED_LATE;
    const char *tail = gaps_words(n->arena, gaps, c->count, topic);
    a->caveats[CAVEAT_TAIL] = *tail == '\0' ? NULL : tail;
    const char *configuration = gaps_words(n->arena, gaps, c->count, UNTESTED_CONFIGURATION);
    a->caveats[CAVEAT_CONFIGURATION] = *configuration == '\0' ? NULL : configuration;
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
    const char **caveats = n->answer->caveats;
    for (uint32_t i = 1; i < groups->count; i++)
        if (versions_differ_in_split_brain(groups->groups[0].texts[GROUP_VERSION],
                                           groups->groups[i].texts[GROUP_VERSION]))
            caveats[CAVEAT_VERSIONS] = SPLIT_BRAIN_RULES_DIFFER;
    caveats[CAVEAT_UNFAIR] = handicaps_sentence(handicaps, groups, n->arena);
    n->answer->unfairness = handicaps_opening(handicaps, groups, n->arena);
    const char *guards = guards_differences(n->all, groups, n->arena);
    if (guards != NULL)
        caveats[CAVEAT_OTHER_GUARDS]
            = arena_format(n->arena, "`workload.guard` differs: %s.", guards);
    if (guards_hide_late_writes(n->all, groups))
        caveats[CAVEAT_LATE_WRITES] = LATE_WRITES_NOTE "; add `workload: {interval: 100ms}`.";
}

/* ---- What no column shows -------------------------------------------------------------------- */

/* The worst defect, and how many variants have it. Only the lack of a leader concerns a study of
 * one election. */
static const char *defect_caveat(const struct noting *n)
{
    const struct contenders *c = n->all;
    const struct contender *worst = NULL;
    enum defect defect = c->study.kind == STUDY_OF_ELECTION ? DEFECT_NO_LEADER : DEFECT_NO_FAILOVER;
    size_t count = 0;
    for (size_t i = 0; i < c->count; i++) {
        const enum defect own = n->answer->facts[i].defect;
        if (own < defect || own == DEFECT_STAYS_DOWN || c->all[i].untested.ended_early > 0)
            continue;
        if (own > defect || worst == NULL) {
            worst = &c->all[i];
            defect = own;
            count = 0;
        }
        count++;
    }
    const uint32_t choice = n->answer->outcome.choice;
    if (choice != GROUP_NONE && n->answer->facts[choice].defect != DEFECT_NONE)
        return arena_format(n->arena, "Even the choice %s.",
                            defect_words(n->arena, &c->all[choice]));
    if (worst == NULL)
        return NULL;
    const char *name = worst->short_name == NULL ? "The cluster" : worst->name;
    const char *others
        = count > 1 ? arena_format(n->arena, " (the first of %zu such variants)", count) : "";
    return arena_format(n->arena, "%s %s%s.", name, defect_words(n->arena, worst), others);
}

static bool is_excused_more(const struct excused *a, const struct excused *b)
{
    if (a->violated_runs != b->violated_runs)
        return a->violated_runs > b->violated_runs;
    return a->runs > b->runs;
}

/* One sentence for all variants, with the seed of the one that it names; or NULL. */
static const char *excused_caveat(struct arena *arena, const struct contenders *c)
{
    struct excused sum = {0};
    size_t most = 0;
    for (size_t i = 0; i < c->count; i++) {
        excused_add(&sum, &c->all[i].sums.excused);
        if (is_excused_more(&c->all[i].sums.excused, &c->all[most].sums.excused))
            most = i;
    }
    if (sum.runs == 0)
        return NULL;
    sum.seed = c->all[most].sums.excused.seed;
    const char *words = excused_words(arena, &sum);
    const bool are_alike = sum.runs == sum.known_runs && sum.violated_runs == 0;
    if (c->count == 1 || are_alike)
        return arena_format(arena, "%s.", words);
    return arena_format(arena, "%s. Most affected: %s.", words, c->all[most].name);
}

static void tell_hidden(const struct noting *n)
{
    const struct contenders *c = n->all;
    const char **caveats = n->answer->caveats;
    bool all_are_late = c->limited == 0;
    caveats[CAVEAT_DEFECT] = defect_caveat(n);
    caveats[CAVEAT_EXCUSED] = excused_caveat(n->arena, c);
    for (const struct contender *own = c->all; own < c->all + c->count; own++) {
        /* Runs before 0.12.0 did not store what they excused, so their scenario must tell. */
        if (own->traits.voids_invariants && own->sums.excused.known_runs < own->problems.runs)
            caveats[CAVEAT_VOID_INVARIANTS] = "The algorithm assumes durable storage, so no "
                                              "violation counts after a disk is wiped.";
        all_are_late
            &= contender_mean(own, SCORE_MISSED_FAULTS) > 0.5 && defect_of(own) != DEFECT_NO_LEADER;
    }
    if (all_are_late)
        caveats[CAVEAT_LATE_START]
            = "Most of the scenario is over before the first leader is elected.";
}

/* ---- Which notes matter ---------------------------------------------------------------------- */

/* A partition gives such a variant a leader on each side. */
static bool favours_variant_without_quorum(const struct noting *n)
{
    const struct answer *a = n->answer;
    for (uint32_t i = 0; i < n->groups->count; i++)
        if (a->outcome.standings[i].has_star && n->all->all[i].traits.needs_nobody)
            return true;
    return false;
}

/* Other caveats exist only if they matter, such as CAVEAT_TAIL. */
static void find_minor(const struct noting *n)
{
    bool *is_minor = n->answer->is_minor;
    is_minor[CAVEAT_OTHER_GUARDS] = !guards_matter(n->all) || n->answer->suggests_fencing;
    is_minor[CAVEAT_FAULTS] = n->all->had_crash && !favours_variant_without_quorum(n);
    /* Faults without effect make a variant look better, which does not help an unsafe one. */
    bool helps_some = false, misses_some = false;
    for (uint32_t i = 0; i < n->groups->count; i++) {
        const bool misses = answer_runs_without_effect(n->answer, n->groups, i) > 0;
        misses_some |= misses;
        helps_some |= misses && !n->answer->entrants[i].is_unsafe;
    }
    is_minor[CAVEAT_MISSED] = misses_some && !helps_some;
}

/* These are about failovers and writes, which a study of one election does not have. */
static void drop_advice(struct answer *a)
{
    static const enum caveat for_operators[]
        = {CAVEAT_UNFAIR, CAVEAT_OTHER_GUARDS, CAVEAT_LATE_WRITES, CAVEAT_LATE_START};
    for (size_t i = 0; i < sizeof for_operators / sizeof *for_operators; i++)
        a->caveats[for_operators[i]] = NULL;
    a->unfairness = NULL;
}

void notes_add(struct arena *arena, const struct run_groups *groups, const struct contenders *all,
               bool is_of_metric, struct answer *a)
{
    const struct noting n = {arena, groups, all, a};
    const char **caveats = a->caveats;
    if (all->doubt != NULL)
        caveats[CAVEAT_STORED_TEXT] = arena_format(
            arena, "%s%s", all->doubt, groups->count > 1 ? " For a choice, repeat the sweep." : "");
    tell_untested(&n);
    tell_hidden(&n);
    if (groups->count > 1)
        tell_differences(&n);
    if (all->study.kind == STUDY_OF_ELECTION)
        drop_advice(a);
    a->text = a->sentence;
    if (groups->count == 1)
        return;
    if (contenders_differ_in_duration(all) && (is_of_metric || a->obstacle == NULL))
        caveats[CAVEAT_DURATIONS] = "The variants have different durations.";
    if (!is_of_metric && all->study.kind != STUDY_OF_ELECTION && a->outcome.contest_count > 0)
        caveats[CAVEAT_FAULTS] = untested_faults(all);
    find_minor(&n);
    for (unsigned i = 0; i < a->detail_count; i++)
        a->text = arena_format(arena, "%s %s", a->text, a->details[i]);
    for (unsigned i = 0; i < a->headlines.count; i++)
        a->text = arena_format(arena, "%s %s: %s.", a->text, a->headlines.all[i].label,
                               headline_joined(arena, &a->headlines.all[i]));
    for (unsigned i = 0; i < CAVEAT_COUNT; i++)
        if (caveats[i] != NULL)
            a->text = arena_format(arena, "%s %s", a->text, caveats[i]);
}
