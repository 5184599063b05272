#include "analysis/plot/observed.h"

bool observed_build(const struct plot_kind *kind, struct database *database, struct plot_runs *runs,
                    const struct plot_request *request, struct chart *chart,
                    struct failure *failure)
{
    const struct plot_run *run = request->one_run ? runs_find(runs, request->run) : runs->runs;
    if (kind == plot_find("election-time"))
        return kind->build(database, runs, request, chart, failure);
    if (kind != plot_find("leadership") && kind != plot_find("storm"))
        return failure_set_user(
            failure,
            "logs lack the metrics that the plot `%s` needs; for observed runs, "
            "give --kind leadership, storm or election-time",
            kind->name);
    if (!(run->duration > 0))
        return chart_empty(chart, "the logs cover only one instant")
               || failure_set(failure, "out of memory");
    return kind->build(database, runs, request, chart, failure);
}
