/* The title of a board: the choice, or else the scenario's title, or else what the board shows. */
#include <limits.h>
#include <string.h>

#include "analysis/compare/answer/verdict.h"
#include "analysis/plot/board/reading.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/setup.h"
#include "analysis/rate/words.h"
#include "analysis/record/labels.h"
#include "scenarios/language/text/ascii.h"

#define NAMES_BYTES 24u    /* of the series that a title lists */
#define SETTINGS_BYTES 50u /* of the choice */

/* "Raft with failure timeout 2 s". A name such as "after" says nothing, so its settings follow. */
static const char *name_choice(const struct board_reading *r)
{
    struct chart *chart = r->chart;
    struct arena *arena = &chart->arena;
    const struct plot_runs *runs = r->plan->runs;
    const struct plot_run *run = r->caveats[r->board->choice].run;
    const char *variant = runs->groups->groups[run->group].name;
    const char *name = names_own_or_given(chart, runs, caption_variant(arena, variant));
    const char *comma = strstr(name, ", "), *settings = "";
    if (comma != NULL && starts_with(variant, "algorithm="))
        return arena_format(arena, "%.*s with %s", (int) (comma - name), name, comma + 2);
    if (strchr(variant, '=') != NULL || strcmp(variant, run->algorithm) == 0)
        return name;
    for (const struct plot_key *k = runs->keys; k < runs->keys + runs->key_count; k++)
        if (k->differs && runs_parameter(run, k->key) != NULL)
            settings = arena_format(arena, "%s%s%s=%s", settings, *settings != '\0' ? ", " : "",
                                    k->key, runs_parameter(run, k->key));
    const char *words = names_own_or_given(chart, runs, caption_variant(arena, settings));
    if (*words == '\0' || strlen(words) > SETTINGS_BYTES)
        return arena_format(arena, "“%s”", name);
    return arena_format(arena, "“%s”: %s", name, setup_with_dashes(arena, words));
}

static void state_choice(const struct board_reading *r)
{
    struct chart *chart = r->chart;
    const struct verdict *v = r->plan->verdict;
    const uint32_t choice = v->outcome.choice;
    chart->title = chart_words(chart, "Choose %s%s", name_choice(r),
                               v->too_short == choice ? ", but with a longer timeout" : "");
    if (r->request->title != NULL)
        chart_note(chart, "%s.", chart->title);
    if (r->board->has_curves)
        chart_note(chart, "A ring marks the choice.");
    const bool beats_shorter = v->too_short != GROUP_NONE && v->too_short != choice;
    if (r->plan->shows_timeouts && beats_shorter)
        chart_note(chart, "It has the shortest timeout with estimated false failovers below %s.",
                   rate_limit_words(v->checks.objectives[choice].rate_limit).text);
}

/* "Bully and Lease", if only one or two of the series had split brain; or NULL. */
static const char *few_with_split_brain(const struct board_reading *r)
{
    const struct board *b = r->board;
    const unsigned each = b->facet_count * b->x_count;
    const struct factor *factor = factors_first(&r->plan->factors, FACTOR_SERIES);
    const char *names = "";
    unsigned count = 0;
    const struct board_panel *last = &b->panels[b->panel_count - 1];
    if (b->has_curves && last->size_name == NULL) /* no panel shows it */
        return NULL;
    if (factor == NULL || !factor->competes) /* a condition, such as "30% loss", has nothing */
        return NULL;
    for (unsigned series = 0; series < b->series_count; series++) {
        bool has = false;
        for (unsigned at = series * each; at < (series + 1) * each; at++)
            has |= r->caveats[at].split_brain;
        if (!has && b->series[series].is_unsafe) /* "only" would make it seem safe */
            return NULL;
        if (has)
            names = chart_words(r->chart, "%s%s%s", names, count++ > 0 ? " and " : "",
                                b->series[series].name);
    }
    const bool are_few = count > 0 && count <= 2 && count < b->series_count;
    const bool are_plain = b->series_heading == NULL && strlen(names) <= NAMES_BYTES;
    return are_few && are_plain && !b->omits_runs ? names : NULL;
}

/* "Only PreVote off, CheckQuorum on had false failovers", if the panel of a problem has only one
 * bar; or NULL. */
static const char *only_row_with_problem(const struct board_reading *r)
{
    const struct board *b = r->board;
    const struct board_panel *p = &b->panels[b->panel_count - 1];
    unsigned found = 0, with = 0, without = 0;
    if (b->has_curves || p->kind != PANEL_SHARE || b->omits_runs || b->series_heading != NULL)
        return NULL;
    for (unsigned at = 0; at < board_cell_count(b); at++) {
        if (r->caveats[at].runs > 0 && (!cell_has_value(&p->cells[at]) || r->caveats[at].untested))
            return NULL;
        found = p->cells[at].value > 0 ? at : found;
        with += p->cells[at].value > 0;
        without += p->cells[at].value == 0;
    }
    const char *block = b->facets[found % b->facet_count].heading;
    const char *name = chart_words(r->chart, "%s%s%s", block, *block != '\0' ? ", " : "",
                                   b->series[found / b->facet_count].name);
    if (with != 1 || without == 0 || strlen(name) > SETTINGS_BYTES)
        return NULL;
    return chart_words(r->chart, "Only “%s” had %s", name, p->problem);
}

/* "Downtime by packet loss: only Bully had split brain" */
static const char *describe(const struct board_reading *r)
{
    const struct factors *f = &r->plan->factors;
    struct arena *arena = &r->chart->arena;
    const char *unsafe = few_with_split_brain(r), *keys[FACTORS_MAX];
    unsigned count = 0;
    for (const struct factor *one = f->all; one != NULL && one < f->all + f->count; one++)
        if (unsafe == NULL || one->role != FACTOR_SERIES)
            keys[count++] = names_of_factor(r->chart, r->plan->runs, one->key);
    const char *title = r->board->panels->title;
    for (unsigned i = 0; i < count; i++) {
        const char *joint = i + 1 < count ? ", " : " and ";
        title = arena_format(arena, "%s%s%s", title, i == 0 ? " by " : joint, keys[i]);
    }
    return unsafe != NULL ? arena_format(arena, "%s: only %s had " LABEL_SPLIT_BRAIN, title, unsafe)
                          : title;
}

void title_choose(const struct board_reading *r)
{
    const char *finding = only_row_with_problem(r);
    r->chart->subject = finding != NULL ? finding : describe(r);
    if (r->board->choice != UINT_MAX)
        state_choice(r);
}
