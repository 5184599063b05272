#include "analysis/store/stored_facts.h"

#include <string.h>

#include "scenarios/language/advice/unmeasured.h"
#include "scenarios/language/read/parameters.h"
#include "sim/cluster/times.h"

struct scenario_facts scenario_facts_of(const struct scenario *s)
{
    return (struct scenario_facts){.is_known = true,
                                   .settle = s->settle,
                                   .timeout = times_timeout(s),
                                   .write_interval = s->workload.interval,
                                   .constants = scenario_constants(s)};
}

/* A list can have the same text with and without `sometimes`. */
static bool is_only_sometimes(const struct scenario *s, uint32_t expectation)
{
    const char *text = s->expectations[expectation].text;
    if (!s->expectations[expectation].sometimes)
        return false;
    for (uint32_t i = 0; i < s->expectation_count; i++)
        if (!s->expectations[i].sometimes && strcmp(s->expectations[i].text, text) == 0)
            return false;
    return true;
}

static void write_text(struct rows *rows, enum table_id table, const char *text)
{
    struct row row = row_begin(rows, table);
    row_copied_text(&row, text);
    (void) row_end(&row);
}

void stored_facts_write(struct rows *rows, const struct scenario *s)
{
    const struct scenario_facts facts = scenario_facts_of(s);
    struct row row = row_begin(rows, TABLE_SCENARIO);
    row_integer(&row, facts.settle);
    row_integer(&row, facts.timeout);
    row_integer(&row, facts.write_interval);
    row_integer(&row, facts.constants);
    (void) row_end(&row);
    for (const char *const *key = scenario_drawn_keys(s); *key != NULL; key++)
        write_text(rows, TABLE_DRAWN, *key);
    for (uint32_t i = 0; i < s->expectation_count; i++)
        if (is_only_sometimes(s, i))
            write_text(rows, TABLE_SOMETIMES, s->expectations[i].text);
}
