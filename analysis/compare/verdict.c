#include "analysis/compare/verdict.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/compare/conditions.h"
#include "analysis/compare/curve_sentences.h"
#include "analysis/compare/flaws.h"
#include "analysis/compare/gaps.h"
#include "analysis/compare/sentences.h"
#include "analysis/compare/short_names.h"
#include "analysis/store/stored_advice.h"

#define WARNED_MAX 2u /* variants that are named for one harm */

/* Whether two groups differ only in what a user does not choose between: files of samples, plug-ins
 * or builds. */
static bool differ_in_origin(const struct run_groups *g)
{
    struct distinct choices = {0};
    bool read = true;
    for (uint32_t i = 0; read && i < g->count; i++) {
        const char *const *texts = g->groups[i].texts;
        const char *const choice[] = {texts[GROUP_SCENARIO_TEXT], texts[GROUP_VARIANT],
                                      texts[GROUP_ALGORITHM], texts[GROUP_SETTINGS]};
        read = distinct_entry(&choices, choice, sizeof choice) != NULL;
    }
    bool differ = read && choices.count < g->count;
    distinct_free(&choices);
    return differ;
}

static bool lengths_differ(const struct contenders *c)
{
    for (size_t i = 1; i < c->count; i++) {
        const double first = c->all[0].traits.duration, own = c->all[i].traits.duration;
        if (is_noticeably_less(first, own) || is_noticeably_less(own, first))
            return true;
    }
    return false;
}

/* Why the variants cannot be ranked; or NULL. */
static const char *find_obstacle(const struct run_groups *groups, const struct contenders *c,
                                 struct arena *arena)
{
    if (c->count == 0)
        return "the database has no runs";
    if (differ_in_origin(groups))
        return "the runs used different sample files, plug-ins or builds of Conclave";
    if (c->limited > 0)
        return "some runs ended early, at the event or memory limit";
    if (c->preferred == NULL && c->all[0].traits.ends_with_steps)
        return "each run ends with its last step, so their durations differ. `compare --prefer "
               "failed_steps` ranks them by their failures";
    if (c->preferred == NULL && lengths_differ(c))
        return "their durations differ. `compare --prefer METRIC` ranks them by one metric";
    for (size_t i = 0; c->preferred != NULL && i < c->count; i++) {
        const struct contender *own = &c->all[i];
        const bool had_no_outage
            = metric_is_outage(c->preferred)
              || (own->traits.writes && strncmp(c->preferred->name, "write_outage.", 13) == 0);
        if (own->preferred.is_missing && !had_no_outage)
            return builder_format(arena, "%s has no value for %s", own->name, c->preferred->name);
    }
    return NULL;
}

static bool judge_all(const struct contenders *c, struct judgement *judgement)
{
    const struct judgement_request request = contenders_request(c, c->all, c->count);
    return judge(&request, judgement);
}

static uint32_t group_named(const struct run_groups *groups, const char *name)
{
    for (uint32_t i = 0; name != NULL && i < groups->count; i++)
        if (strcmp(groups->groups[i].name, name) == 0
            || strcmp(groups->groups[i].texts[GROUP_VARIANT], name) == 0)
            return i;
    return GROUP_NONE;
}

static void cut_headline(struct headline h, struct arena *arena, struct verdict *v)
{
    if (h.end <= h.begin || h.end >= strlen(v->text))
        h = (struct headline){0}; /* the stream has failed */
    const char *after = v->text + h.end;
    v->headline = builder_format(arena, "%.*s", (int) (h.end - h.begin), v->text + h.begin);
    if (h.is_sentence)
        v->rest = builder_format(arena, "%.*s%s", (int) h.begin, v->text,
                                 after + 1 + (after[1] == ' '));
}

/* Replaces the answer if the variants are curves. The choice stays. */
static void tell_curves(const struct run_groups *groups, const struct contenders *c,
                        struct arena *arena, struct verdict *v)
{
    struct curve_standings standings;
    v->curves = curves_find(groups, c, arena);
    if (v->curves.count == 0 || !curves_judge(&v->curves, c, arena, &standings))
        return;
    curve_sentences_write(c, &standings, arena, v);
    if (v->ruling == VERDICT_CHOOSE)
        v->ruling = VERDICT_RESERVED;
}

static void add_doubts(const struct run_groups *groups, const struct contenders *c,
                       struct arena *arena, struct verdict *v)
{
    v->doubts.all = handicaps_sentences(&c->handicaps, groups, arena, &v->doubts.count);
    for (unsigned i = 0; i < v->doubts.count; i++) {
        v->text = builder_format(arena, "%s %s", v->text, v->doubts.all[i]);
        if (v->opening != NULL)
            v->opening = builder_format(arena, "%s %s", v->opening, v->doubts.all[i]);
    }
}

static void refuse(const char *obstacle, struct arena *arena, struct verdict *v)
{
    v->headline = "The variants cannot be ranked";
    v->text = v->rest = builder_format(arena, "%s: %s.", v->headline, obstacle);
}

/* A variant that a fault has missed looks better than it is. */
static bool wins_by_missing(const struct contenders *c, const struct judgement *j)
{
    if (j->ruling != RULING_WINNER || variation_of(c->all, c->count) != VARIES_SETUP)
        return false;
    const double own = contender_mean(&c->all[j->best], SCORE_MISSED_ENTRY);
    for (size_t i = 0; i < c->count; i++)
        if (own > contender_mean(&c->all[i], SCORE_MISSED_ENTRY) + JUDGEMENT_TIE)
            return true;
    return false;
}

static void tell_untested(const struct contenders *c, struct arena *arena, struct verdict *v)
{
    struct gap *gaps = arena_array(arena, c->count + 1, sizeof *gaps);
    if (gaps == NULL)
        return;
    for (size_t i = 0; i < c->count; i++)
        gaps[i] = (struct gap){c->all[i].name, c->all[i].untested};
    const char *words = gaps_words(arena, gaps, c->count, GAPS_FIRST);
    if (*words == '\0')
        return;
    v->untested = words;
    v->text = builder_format(arena, "%s %s", words, v->text);
    v->rest = builder_format(arena, "%s%s%s", words, *v->rest == '\0' ? "" : " ", v->rest);
    if (v->opening != NULL)
        v->opening = builder_format(arena, "%s %s", words, v->opening);
    if (v->ruling == VERDICT_CHOOSE && c->all[v->choice].untested.missed > 0)
        v->ruling = VERDICT_RESERVED;
}

static void warn_of(FILE *out, const struct contenders *c, enum harm_kind kind)
{
    size_t count = 0;
    for (const struct contender *own = c->all; own < c->all + c->count; own++) {
        if ((flaws_of(own, DEFECT_NONE) & FLAW(kind)) == 0 || count++ >= WARNED_MAX)
            continue;
        const char *name = own->short_name == NULL ? "The cluster" : own->short_name;
        fprintf(out, " %s ", name_takes_verb(name) ? name : own->name);
        flaws_write(out, c, own, DEFECT_NONE, FLAW(kind));
        fputc('.', out);
    }
    if (count > WARNED_MAX)
        fprintf(out, " The same happened to %s.",
                phrase_counted(count - WARNED_MAX, "more variant").text);
}

static const char *warnings_of(const struct contenders *c, struct sentences doubts,
                               struct arena *arena)
{
    static const enum harm_kind kinds[]
        = {HARM_BROKEN_PROMISE, HARM_TWO_WRITERS, HARM_STAYS_DOWN, HARM_LOST_WRITES};
    struct builder b;
    FILE *out = builder_open(&b, arena);
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        warn_of(out, c, kinds[i]);
    if (lengths_differ(c))
        fputs(" The variants have different durations.", out);
    for (unsigned i = 0; i < doubts.count; i++)
        fprintf(out, " %s", doubts.all[i]);
    return builder_close(&b);
}

static void judge_variants(const struct run_groups *groups, const struct contenders *c,
                           const char *baseline, struct arena *arena, struct verdict *v)
{
    const char *obstacle = find_obstacle(groups, c, arena);
    if (obstacle != NULL) {
        refuse(obstacle, arena, v);
        return;
    }
    struct judgement judgement;
    if (!judge_all(c, &judgement)) {
        arena->failed = true;
    } else if (wins_by_missing(c, &judgement)) {
        refuse(builder_format(
                   arena,
                   "%s does best, but fewer faults took effect in it than in another variant",
                   c->all[judgement.best].name),
               arena, v);
    } else {
        struct builder b;
        const uint32_t today = group_named(groups, baseline);
        const struct headline h = sentences_write(builder_open(&b, arena), arena, c, &judgement,
                                                  today == GROUP_NONE ? 0 : today);
        v->text = v->rest = builder_close(&b);
        if (!arena->failed)
            cut_headline(h, arena, v);
        if (variation_of(c->all, c->count) != VARIES_SETUP) {
            v->ruling = VERDICT_EFFECT;
        } else if (judgement.ruling == RULING_WINNER && c->count > 1) {
            v->choice = (uint32_t) judgement.best;
            v->ruling = h.recommends ? VERDICT_CHOOSE : VERDICT_RESERVED;
        }
        tell_curves(groups, c, arena, v);
        add_doubts(groups, c, arena, v);
    }
    judgement_free(&judgement);
}

/* A database of 0.3.0 has only the text and the choice of `tune`, so the headline follows from the
 * choice and its runs. The first variant has the present settings. */
static void head_advice(const struct contenders *c, const char *variant, struct arena *arena,
                        struct verdict *v)
{
    v->ruling = v->choice == GROUP_NONE ? VERDICT_OPEN : VERDICT_RESERVED;
    if (v->choice == GROUP_NONE) {
        v->headline = "No settings meet all requirements";
    } else if (contender_runs_with(&c->all[v->choice], SCORE_BROKEN) > 0) {
        v->headline = "The cluster violates an invariant even with the best settings";
    } else if (v->choice == 0) {
        v->headline = "The search found no better settings";
    } else {
        v->headline = builder_format(arena, "Choose %s", variant);
        v->ruling = VERDICT_CHOOSE;
    }
}

/* `tune` weighs its runs and obeys options that the runs do not show, so its own answer counts. The
 * verdict stays without a text if there is none, or if the user looks only at other variants. */
static bool read_advice(struct database *database, const struct run_groups *groups,
                        const struct contenders *c, struct arena *arena, struct verdict *v,
                        struct failure *failure)
{
    struct stored_advice advice;
    if (!stored_advice_read(database, arena, &advice, failure))
        return false;
    v->choice = group_named(groups, advice.choice);
    if (advice.sentence != NULL && (advice.choice == NULL || v->choice != GROUP_NONE)) {
        v->text = v->rest = advice.sentence;
        head_advice(c, advice.choice, arena, v);
        v->headline = advice.headline != NULL ? advice.headline : v->headline;
    }
    return true;
}

static struct quantile downtime_of(const struct contender *c, struct arena *arena)
{
    struct run_value *values = arena_array(arena, c->run_count + 1, sizeof *values);
    if (values == NULL || c->run_count == 0)
        return (struct quantile){0};
    for (size_t i = 0; i < c->run_count; i++)
        values[i].value = c->runs[i].of[SCORE_OUTAGES];
    return estimate_mean(UNIT_SECONDS, values, c->run_count);
}

bool verdict_read(struct database *database, const struct run_groups *groups, const char *prefer,
                  const char *baseline, struct arena *arena, struct verdict *v,
                  struct failure *failure)
{
    *v = (struct verdict){.ruling = VERDICT_OPEN, .choice = GROUP_NONE};
    struct contenders contenders;
    const bool good
        = contenders_read(database, groups, prefer, &contenders, failure)
          && (prefer != NULL || read_advice(database, groups, &contenders, arena, v, failure));
    struct harms *harms = arena_array(arena, contenders.count + 1, sizeof *harms);
    uint64_t *missed = arena_array(arena, contenders.count + 1, sizeof *missed);
    struct problem_sums *problems = arena_array(arena, contenders.count + 1, sizeof *problems);
    struct quantile *downtimes = arena_array(arena, contenders.count + 1, sizeof *downtimes);
    for (size_t i = 0; !arena->failed && i < contenders.count; i++) {
        downtimes[i] = downtime_of(&contenders.all[i], arena);
        problems[i] = contenders.all[i].problems;
        harms[i] = contenders.all[i].harms;
        missed[i] = contenders.all[i].untested.missed;
    }
    v->harms = harms;
    v->problems = problems;
    v->missed = missed;
    v->downtimes = downtimes;
    if (good && v->text == NULL) {
        judge_variants(groups, &contenders, baseline, arena, v);
        if (!arena->failed)
            tell_untested(&contenders, arena, v);
    }
    if (v->opening == NULL)
        v->opening = v->text;
    v->warnings = good ? warnings_of(&contenders, v->doubts, arena) : "";
    contenders_free(&contenders);
    return good && arena_check(arena, failure);
}

bool verdict_best(struct database *database, const struct run_groups *groups, uint32_t most,
                  bool *chosen, struct failure *failure)
{
    struct contenders contenders;
    struct judgement judgement = {.standings = NULL};
    const bool good
        = contenders_read(database, groups, NULL, &contenders, failure)
          && (judge_all(&contenders, &judgement) || failure_set(failure, "out of memory"));
    for (uint32_t i = 0; judgement.standings != NULL && i < groups->count; i++)
        chosen[i] = judgement.standings[i].rank < most || i == 0;
    judgement_free(&judgement);
    contenders_free(&contenders);
    return good;
}
