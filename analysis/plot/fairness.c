#include "analysis/plot/fairness.h"

#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/compare/answer/answer.h"
#include "analysis/store/stored_scenario.h"
#include "analysis/variants/captions.h"
#include "analysis/variants/guards.h"
#include "scenarios/language/warnings/warnings.h"

#define NAMED_MAX 5u /* more designs get only the range of their timeouts */

/* An answer takes long for many runs, and otherwise says nothing that the notes need. */
static bool needs_answer(const struct contenders *c)
{
    for (const struct contender *own = c->all; own < c->all + c->count; own++) {
        const bool has_other_timeout
            = own->traits.election_timeout != c->all->traits.election_timeout;
        const bool has_same_setting
            = own->traits.failure_timeout > 0
              && own->traits.failure_timeout == c->all->traits.failure_timeout;
        if ((has_other_timeout && !has_same_setting)
            || problems_have(&own->problems, PROBLEM_LOST_WRITES))
            return true;
    }
    return false;
}

/* The timeout as users set it; a random one can be longer. 0: unknown. */
static double setting_of(const struct traits *t)
{
    return t->failure_timeout > 0 ? t->failure_timeout : t->least_timeout;
}

/* A variant whose seeds draw settings has no timeout of its own, but each of its runs has one. */
static bool read_drawn_timeouts(struct database *database, struct plot_runs *runs,
                                struct failure *failure)
{
    struct stored_scenario stored = {0};
    bool good = true;
    for (struct plot_run *run = runs->runs; good && run < runs->runs + runs->count; run++) {
        if (run->group == GROUP_NONE || contenders_doubt(runs->contenders, run->group) != NULL)
            continue;
        good = stored_scenario_rebuild(database, run->id, (struct rebuilding){0}, &stored, failure);
        if (stored.scenario == NULL)
            continue;
        const struct traits t = traits_of(stored.scenario);
        run->timeout = t.failure_timeout > 0 ? t.failure_timeout : t.election_timeout;
        run->least_timeout = setting_of(&t);
    }
    stored_scenario_free(&stored);
    return good;
}

static bool read_answer(struct database *database, struct plot_runs *runs, struct failure *failure)
{
    if (!needs_answer(runs->contenders))
        return true;
    const struct answer *a = runs_answer(database, runs, failure);
    if (a == NULL)
        return false;
    for (struct plot_run *run = runs->runs; run < runs->runs + runs->count; run++) {
        const struct variant_facts *facts = &a->facts[run->group];
        const struct traits *traits = &runs->contenders->all[run->group].traits;
        run->timeout = a->hides_timeouts ? traits->election_timeout : 0;
        run->least_timeout = setting_of(traits);
        run->unmeasured_losses
            = a->measures_losses_unequally && !run->lost_writes && !facts->counts_lost_writes;
    }
    return true;
}

bool fairness_read(struct database *database, struct plot_runs *runs, struct failure *failure)
{
    const struct contenders *c = runs->contenders;
    bool compares_drawn = false;
    for (size_t i = 1; i < c->count; i++)
        compares_drawn
            |= runs->groups->groups[i].drawn && c->all[i].traits.model != c->all->traits.model;
    return read_answer(database, runs, failure)
           && (!compares_drawn || read_drawn_timeouts(database, runs, failure));
}

struct design {
    const char *name;   /* of a system, or else of an algorithm */
    double least, most; /* the timeouts of its variants, in s */
};

/* Not every algorithm declares the lower end of its random timeout. */
static struct phrase range_words(struct design d)
{
    if (d.least == d.most)
        return phrase_format("up to %s", phrase_seconds(d.most).text);
    return phrase_format("%s to %s", phrase_seconds(d.least).text, phrase_seconds(d.most).text);
}

static const char *design_of(const struct plot_run *run)
{
    return *run->system != '\0' ? run->system : run->algorithm;
}

static void add_timeout(struct design *d, const struct plot_run *run)
{
    const double least
        = run->least_timeout > 0 ? fmin(run->least_timeout, run->timeout) : run->timeout;
    *d = (struct design){design_of(run), d->name == NULL ? least : fmin(d->least, least),
                         fmax(d->most, run->timeout)};
}

/* Returns the number of designs whose timeouts are known; 0 if these are equal. */
static unsigned find_unequal(const struct plot_runs *runs, struct arena *arena,
                             struct design **found)
{
    struct design *all = NULL;
    unsigned count = 0;
    for (const struct plot_run *run = NULL; (run = runs_next(runs, run)) != NULL;) {
        unsigned i = 0;
        if (run->timeout == 0)
            continue;
        while (i < count && strcmp(all[i].name, design_of(run)) != 0)
            i++;
        if (i == count)
            ARRAY_APPEND(arena, all, count, (struct design){0});
        add_timeout(&all[i], run);
    }
    *found = all;
    for (unsigned i = 1; i < count; i++)
        if (strcmp(range_words(all[i]).text, range_words(all[0]).text) != 0)
            return count;
    return 0;
}

void fairness_note_timeouts(struct chart *chart, const struct plot_runs *runs)
{
    struct design *all, whole = {.least = INFINITY};
    const unsigned count = find_unequal(runs, &chart->arena, &all);
    const char *list = "";
    for (unsigned i = 0; i < count; i++) {
        whole.least = fmin(whole.least, all[i].least);
        whole.most = fmax(whole.most, all[i].most);
        list
            = arena_format(&chart->arena, "%s%s%s %s", list, i > 0 ? ", " : "",
                           caption_algorithm(&chart->arena, all[i].name), range_words(all[i]).text);
    }
    if (count > 0)
        chart_caution(chart, chart_words(chart, "Unequal timeouts: %s",
                                         count <= NAMED_MAX ? list : range_words(whole).text));
}

/* Timeouts and guards concern failovers and writes, which one election does not have. */
static bool is_of_election(const struct plot_runs *runs)
{
    return runs->contenders->study.kind == STUDY_OF_ELECTION;
}

void fairness_note_guards(struct chart *chart, const struct plot_runs *runs)
{
    if (is_of_election(runs))
        return;
    const char *guards = guards_words(runs->contenders, runs->groups, &chart->arena);
    if (guards != NULL)
        chart_note(chart, "Guard against stale leaders: %s.", guards);
    if (guards_hide_late_writes(runs->contenders, runs->groups))
        chart_note(chart, LATE_WRITES_NOTE ".");
}

void fairness_note(struct chart *chart, const struct plot_runs *runs)
{
    const char *changed = groups_changed_input(runs->groups, &chart->arena);
    if (changed != NULL)
        chart_caution(chart, chart_words(chart, "The runs used different versions of %s", changed));
    if (is_of_election(runs))
        return;
    const struct handicaps *handicaps = &runs->contenders->handicaps;
    const char *why = handicaps_sentence(handicaps, runs->groups, &chart->arena);
    const unsigned before = chart->caution_count;
    fairness_note_timeouts(chart, runs);
    if (why != NULL)
        chart_note(chart, "%s", why);
    bool is_of_timeouts = true;
    for (unsigned i = 0; i < handicaps->count; i++)
        is_of_timeouts &= strcmp(handicaps->all[i].kind->name, "unequal_timeouts") == 0;
    const bool is_told = is_of_timeouts && chart->caution_count > before;
    const bool has_one_subject = handicaps->count == 1 && runs->several_algorithms;
    if (why != NULL && has_one_subject && !is_of_timeouts)
        chart_caution(chart,
                      chart_words(chart, "The comparison may be unfair to %s",
                                  caption_algorithm(&chart->arena, handicaps->all->algorithm)));
    else if (why != NULL && !is_told)
        chart_caution(chart, handicaps_opening(handicaps, runs->groups, &chart->arena));
    for (const struct plot_run *run = runs->runs; run < runs->runs + runs->count; run++)
        if (run->unmeasured_losses)
            chart_caution(chart, "Lost writes were not measured in all variants");
}
