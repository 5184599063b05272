#include "analysis/plot/rates.h"

#include <string.h>

#include "analysis/compare/answer/answer.h"
#include "analysis/plot/colours.h"
#include "analysis/rate/words.h"

bool rates_are_about(const struct metric_info *metric)
{
    return strcmp(metric->name, "false_failovers") == 0;
}

bool rates_exist(const struct answer *a)
{
    for (uint32_t i = 0; i < a->count; i++)
        if (rate_has_value(&a->facts[i].rate) && !a->facts[i].rate.is_undisturbed)
            return true;
    return false;
}

const struct rate *rates_find(const struct plot_runs *runs, const struct caveats *c)
{
    if (c->runs == 0 || caveats_never_led(*c) || c->runs < runs->groups->groups[c->run->group].runs)
        return NULL;
    const struct rate *rate = &runs->answer->facts[c->run->group].rate;
    return rate_has_value(rate) ? rate : NULL;
}

struct rate_limit rates_unit(const struct answer *a)
{
    return a->checks.objectives[0].rate_limit;
}

double rates_common_limit(const struct answer *a)
{
    for (uint32_t i = 1; i < a->count; i++)
        if (a->checks.objectives[i].rate_limit.per_day != rates_unit(a).per_day)
            return 0;
    return rates_unit(a).per_day;
}

bool rates_have_number(const struct answer *a, const struct rate *rate)
{
    return rate != NULL && rate_has_hits(rate) && !rate_is_below_display(rate, rates_unit(a));
}

void rates_note(struct chart *chart)
{
    chart_note(chart, "The rate of false failovers is an estimate from further runs.");
    chart->hidden_rates = NULL;
}

void rates_write_excess(FILE *out, char axis, double limit, bool has_words)
{
    fprintf(out,
            "set object rectangle from %s to graph 1, graph 1 behind fillstyle transparent solid "
            "0.08 noborder fillcolor rgb needless_colour\n",
            phrase_format(axis == 'x' ? "first %.9g, graph 0" : "graph 0, first %.9g", limit).text);
    if (has_words)
        fprintf(out,
                "set label \"too many\" at graph 1, graph 1 offset -0.5, -0.6 right textcolor rgb "
                "'%s' front\n",
                colour_mix(colours[COLOUR_SPURIOUS].fill, -0.25).text);
}
