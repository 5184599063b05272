#include "scenarios/language/warnings/metric_names.h"

#include <ctype.h>
#include <string.h>

#include "scenarios/language/expression/rates.h"
#include "scenarios/language/warnings/look.h"
#include "sim/metrics.h"
#include "sim/observe/metric_traits.h"

static const struct {
    const char *stem, *note;
} misleading[] = {
    {"election_time", "`election_time` includes the start, and leaves out the time to detect a "
                      "failure; for a whole failover, use `failover_time`"},
};

static bool begins_a_word(const char *text, const char *prefix)
{
    for (const char *at = text; (at = strstr(at, prefix)) != NULL; at++)
        if (at == text || (at[-1] != '_' && !isalnum((unsigned char) at[-1])))
            return true;
    return false;
}

/* Another name of the same metric does not mislead. */
static bool is_written(const char *text, const char *stem)
{
    return metric_stem_is_in(text, stem) && begins_a_word(text, stem);
}

const char *metric_name_note(const char *text, unsigned *given)
{
    for (unsigned i = 0; i < sizeof misleading / sizeof *misleading; i++)
        if ((*given >> i & 1) == 0 && is_written(text, misleading[i].stem)) {
            *given |= 1u << i;
            return misleading[i].note;
        }
    return NULL;
}

static void look_at_entries(struct look *l, const struct yaml *node, unsigned *given)
{
    if (node == NULL)
        return;
    const char *note = node->kind == YAML_SCALAR ? metric_name_note(node->text, given) : NULL;
    if (note != NULL)
        tell(l, node, "%s", note);
    for (uint32_t i = 0; i < node->count; i++)
        look_at_entries(l, node->entries[i].value, given);
}

void look_at_metric_names(struct look *l)
{
    static const char *const keys[] = {"expect", "objectives", "steps"};
    unsigned given = 0;
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
        look_at_entries(l, yaml_find(l->root, keys[i], NULL), &given);
}

const struct yaml *test_of_metric(const struct yaml *root, const char *metric)
{
    const struct yaml *lists[]
        = {yaml_find(root, "expect", NULL), yaml_find(root, "objectives", NULL)};
    for (size_t k = 0; k < sizeof lists / sizeof *lists; k++)
        for (uint32_t i = 0; lists[k] != NULL && i < lists[k]->count; i++) {
            const struct yaml *test = lists[k]->entries[i].value;
            if (test->kind == YAML_SCALAR && begins_a_word(test->text, metric))
                return test;
        }
    return NULL;
}

static const char *percentile_in(const struct expression *e)
{
    for (const struct metric_info *m = metric_infos; m < metric_infos + metric_count(); m++)
        if (metric_has_statistic(m, STATISTIC_PERCENTILES) && expression_has_metric(e, m->name))
            return m->name;
    return NULL;
}

void look_at_percentiles(struct look *l)
{
    const struct yaml *expect = yaml_find(l->root, "expect", NULL);
    for (uint32_t i = 0; expect != NULL && i < scenario_expect_count(l->scenario); i++) {
        const struct expectation *e = &l->scenario->expectations[i];
        const char *name = e->sometimes ? NULL : percentile_in(e->expression);
        if (name == NULL)
            continue;
        tell(l, i < expect->count ? expect->entries[i].value : expect,
             "under `expect`, `%s` is the percentile of each single run, and often its maximum; "
             "`objectives` judges all runs together",
             name);
        return;
    }
}

static void tell_notes(struct look *l, const char *(*note_of)(const struct expression *expression))
{
    const struct yaml *expect = yaml_find(l->root, "expect", NULL);
    for (uint32_t i = 0; expect != NULL && i < scenario_expect_count(l->scenario); i++) {
        const char *note = note_of(l->scenario->expectations[i].expression);
        if (note != NULL)
            tell(l, i < expect->count ? expect->entries[i].value : expect, "%s", note);
    }
}

void look_at_quotients(struct look *l)
{
    tell_notes(l, expression_quotient_note);
}

void look_at_conversions(struct look *l)
{
    tell_notes(l, expression_conversion_note);
}
