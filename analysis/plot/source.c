#include "analysis/plot/source.h"

#include "analysis/plot/fairness.h"

bool plot_source_read(struct database *database, const struct run_groups *groups, bool one_run,
                      struct plot_source *source, struct failure *failure)
{
    struct plot_runs *runs = &source->runs;
    *source = (struct plot_source){.whole = NULL};
    bool good = runs_load(database, groups, one_run, runs, failure);
    if (good && !one_run && runs->count > 0)
        good = contenders_read(database, groups, &source->contenders, failure)
               && runs_find_writers(database, &source->contenders, runs, failure)
               && fairness_read(database, runs, failure);
    return good && (database_is_observed(database) || runs_find_untested(database, runs, failure));
}

void plot_source_free(struct plot_source *source)
{
    runs_free(&source->runs);
    contenders_free(&source->contenders);
}
