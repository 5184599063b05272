#include "scenarios/language/expression/objective.h"

#include <string.h>

#include "scenarios/language/expression/tree.h"
#include "sim/observe/metric_traits.h"

struct conversion {
    struct arena *arena;
    const struct yaml *text;
    struct expression_place place;
    struct diagnostics *diagnostics;
};

static bool refuse(const struct conversion *c, const char *reason, const char *suggestion)
{
    const struct expression_place *at = &c->place;
    diagnostics_add(c->diagnostics, at->file, at->line, at->column, at->line_text, at->line_length,
                    suggestion, "`%.80s` cannot be an objective: %s", c->text->text, reason);
    return false;
}

/* `messages_per_election` has the unit of a count, but does not grow with the length of a run. */
static bool counts_events(const struct metric_info *metric)
{
    return metric->unit == UNIT_COUNT && !metric_has_flag(metric, METRIC_IS_QUOTIENT);
}

bool metric_is_total_time(const struct metric_info *metric)
{
    return metric_has_flag(metric, METRIC_SUMS_TIME);
}

/* A time in each period: `5m/30d`. */
static bool take_budget(const struct conversion *c, const struct term *number,
                        struct objective_bound *bound)
{
    if (!metric_is_total_time(&metric_infos[bound->metric]))
        return refuse(c, "only a sum of times has an error budget",
                      "write for example `downtime.total < 5m/30d`");
    if (number->number >= number->per)
        return refuse(c, "an error budget must be shorter than its period",
                      "`m` is a minute; write a month as `30d`");
    bound->per = number->per;
    return true;
}

static bool take_limit(const struct conversion *c, const struct term *number,
                       struct objective_bound *bound)
{
    const struct metric_info *metric = &metric_infos[bound->metric];
    bound->limit = number->number;
    if (metric_has_statistic(metric, STATISTIC_MAX))
        return refuse(c, "a maximum grows with the number of runs",
                      "use a percentile such as `.p99`, or check each run with `expect:`");
    if (bound->limit == 0 && bound->is_upper)
        return refuse(c, "no number of runs proves a limit of 0", "check each run with `expect:`");
    if (number->dimension == DIMENSION_TIME && number->per > 0)
        return take_budget(c, number, bound);
    if (metric->unit == UNIT_SECONDS && number->per > 0) /* 0 fits every metric */
        return refuse(c, "a time has no rate", "write for example `downtime.total < 5m/30d`");
    if (counts_events(metric) && number->per == 0)
        return refuse(c, "a count needs a rate",
                      "write the limit like `1/d` or `5/h`, or check each run with `expect:`");
    if (metric->unit == UNIT_COUNT && !counts_events(metric) && number->per != 0)
        return refuse(c, "this metric is a mean, and has no rate", "write a plain number");
    if (strcmp(metric->name, "elections_per_hour") == 0) /* only a count of 0 has an upper bound */
        bound->metric = metric_find("elections", strlen("elections"));
    if (counts_events(&metric_infos[bound->metric])) {
        bound->per = number->per != 0 ? number->per : 3600;
        bound->limit *= number->dimension == DIMENSION_PER_HOUR ? bound->per / 3600 : 1;
    }
    return true;
}

static bool take_bound(const struct conversion *c, const struct term *t, bool is_negated,
                       struct objective_bound *bound)
{
    if (t->kind == TERM_EQUAL || t->kind == TERM_NOT_EQUAL)
        return refuse(c, "an estimate is never exact",
                      "use `<` or `>`, or check each run with `expect:`");
    const bool is_mirrored = t->left->kind == TERM_NUMBER;
    const struct term *metric = is_mirrored ? t->right : t->left;
    const struct term *number = is_mirrored ? t->left : t->right;
    if (metric->kind != TERM_METRIC || number->kind != TERM_NUMBER)
        return refuse(c, "each comparison needs one metric and one number",
                      "write for example `failover_time.p99 < 1.5s`; `expect:` allows arithmetic");
    const bool says_less = t->kind == TERM_LESS || t->kind == TERM_LESS_EQUAL;
    const bool says_equal = t->kind == TERM_LESS_EQUAL || t->kind == TERM_GREATER_EQUAL;
    bound->metric = metric->metric;
    bound->is_removed = metric->is_removed;
    bound->is_upper = says_less == (is_mirrored == is_negated);
    bound->is_inclusive = says_equal != is_negated;
    return take_limit(c, number, bound);
}

static const struct objective_term *convert(const struct conversion *c, const struct term *t,
                                            bool is_negated)
{
    if (t->kind == TERM_NOT)
        return convert(c, t->left, !is_negated);
    struct objective_term *made = arena_take(c->arena, sizeof *made);
    if (made == NULL)
        return NULL;
    *made = (struct objective_term){.kind = OBJECTIVE_BOUND};
    if (term_compares(t))
        return take_bound(c, t, is_negated, &made->bound) ? made : NULL;
    made->kind = (t->kind == TERM_AND) != is_negated ? OBJECTIVE_AND : OBJECTIVE_OR;
    made->left = convert(c, t->left, is_negated);
    made->right = made->left != NULL ? convert(c, t->right, is_negated) : NULL;
    return made->right != NULL ? made : NULL;
}

const struct objective_term *objective_parse(struct arena *arena, const struct yaml *text,
                                             bool is_stored, struct diagnostics *diagnostics)
{
    struct conversion c = {arena,
                           text,
                           {.file = text->source->name, .line = text->line, .column = text->column},
                           diagnostics};
    c.place.is_stored = is_stored;
    c.place.line_text = yaml_line(text->source, text->begin, &c.place.line_length);
    struct expression *e
        = expression_parse_at(text->text, text->length, c.place, DIALECT_OBJECTIVE, diagnostics);
    const struct objective_term *root = e != NULL ? convert(&c, e->root, false) : NULL;
    expression_free(e);
    return root;
}

bool objective_bound_is_estimated(const struct objective_bound *bound)
{
    return bound->per > 0 && !bound->is_removed
           && metric_traits_of(&metric_infos[bound->metric]).subject == ABOUT_FALSE_FAILOVERS;
}
