/* The names of the blocks of --each-fault. */
#include <string.h>

#include "analysis/plot/board/reading.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/setup.h"
#include "analysis/runner/scenario_text/model.h"
#include "analysis/runner/stored_text.h"

bool faults_describe_blocks(const struct board_reading *r)
{
    struct board *b = r->board;
    struct arena *arena = &r->chart->arena;
    const struct factors *f = &r->plan->factors;
    if (b->has_curves || !r->plan->runs->contenders->are_lone_failures
        || factors_count(f, FACTOR_PANEL) != 1
        || strcmp(factors_first(f, FACTOR_PANEL)->key, FACTOR_FAULT) != 0)
        return true;
    const char **words = (const char **) arena_array(arena, b->facet_count, sizeof *words);
    bool *is_named = arena_array(arena, b->facet_count, sizeof *is_named);
    struct stored_scenario stored = {0};
    bool good = true, are_known = true;
    for (unsigned at = 0; are_known && at < board_cell_count(b); at++) {
        const unsigned facet = at % b->facet_count;
        if (r->caveats[at].runs == 0)
            continue;
        good = stored_text_rebuild(r->database, r->caveats[at].run->id, (struct rebuilding){0},
                                   &stored, r->failure);
        are_known = good && stored.scenario != NULL && stored.scenario->fault_count > 0;
        if (!are_known)
            break;
        stored.scenario->wording = r->plan->runs->groups->wording;
        const char *own = setup_with_dashes(arena, model_brief(arena, stored.scenario).schedule);
        are_known = words[facet] == NULL || strcmp(words[facet], own) == 0;
        words[facet] = own;
        is_named[facet] = stored.scenario->faults->name != NULL;
    }
    stored_scenario_free(&stored);
    b->describes_faults = are_known;
    for (unsigned i = 0; are_known && i < b->facet_count; i++) {
        if (words[i] == NULL)
            continue;
        /* Two failures can differ only in their times, which the words leave out. */
        const char *name = factors_level_name(f, FACTOR_PANEL, i, arena);
        bool keeps_name = is_named[i] || names_has_label(r->chart, name);
        for (unsigned other = 0; other < b->facet_count; other++)
            keeps_name |= other != i && words[other] != NULL && strcmp(words[other], words[i]) == 0;
        if (keeps_name)
            chart_note(r->chart, "%s: %s.", b->facets[i].heading, words[i]);
        else
            b->facets[i].heading = setup_capitalised(arena, words[i]);
    }
    return good;
}
