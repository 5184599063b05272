/* The report's last section: everything that is needed to repeat the runs. */
#include <inttypes.h>
#include <string.h>

#include "analysis/base/distinct.h"
#include "analysis/report/report.h"

static void add_variant(struct report *r, struct grid *g, const struct run_group *group,
                        const struct run_description *d)
{
    grid_add(g, "%s", report_name(group->name));
    grid_add(g, "%s", d->algorithm);
    grid_add(g, "%" PRId64, d->nodes);
    grid_add(g, "%s", phrase_seconds(d->duration).text);
    grid_add(g, "%" PRIu64, group->runs);
    GRID_CELL(g, .markup = arena_format(&r->arena, "<code>%s</code>", report_text(r, d->settings)));
    grid_add(g, "%s", d->version);
}

/* Writes a row for each variant, from its first run. */
static bool write_variants(struct report *r)
{
    struct grid g
        = {.arena = &r->arena, .alignment = "lllllll", .heading_count = 1, .labelled = true};
    GRID_ROW(&g, "variant", "algorithm", "nodes", "simulated time", "runs", "changed settings",
             "version");
    bool good = true;
    const struct grouped_run *run = r->groups.runs; /* the groups are in the order of their runs */
    for (uint32_t i = 0; good && i < r->groups.count; i++) {
        while (run->group != i)
            run++;
        struct run_description row;
        struct selection rows = select_description(r->database, run->id, &row, r->failure);
        if (selection_next(&rows))
            add_variant(r, &g, &r->groups.groups[i], &row);
        good = selection_close(&rows);
    }
    grid_write_html(r->out, &g, "Variants and their settings", "labelled");
    return good;
}

#define SCENARIO_BYTES_MAX 1000000u /* for all scenarios together */
#define HASHES_MAX 1000

/* Writes each scenario of the variants once. */
static void write_scenarios(struct report *r)
{
    struct distinct written = {0};
    size_t size = 0, left_out = 0;
    for (uint32_t i = 0; i < r->groups.count; i++) {
        const char *const *texts = r->groups.groups[i].texts;
        const char *const scenario[] = {texts[GROUP_SCENARIO_TEXT], texts[GROUP_SCENARIO]};
        struct distinct_text *entry = distinct_entry(&written, scenario, sizeof scenario);
        if (entry->value++ > 0)
            continue;
        size += strlen(scenario[0]);
        if (i > 0 && size > SCENARIO_BYTES_MAX)
            left_out++;
        else
            fprintf(r->out,
                    "<details><summary>Scenario: <b>%s</b></summary>\n"
                    "<pre tabindex=\"0\">%s</pre></details>\n",
                    report_text(r, scenario[1]), report_text(r, scenario[0]));
    }
    distinct_free(&written);
    if (left_out > 0)
        fprintf(r->out, "<p class=\"note\">%zu more scenarios are only in the database.</p>\n",
                left_out);
}

bool report_origin(struct report *r)
{
    FILE *out = r->out;
    fputs("<h3>How to reproduce these runs</h3>\n", out);
    fputs("<p>The scenario, its settings and the seed determine a run completely. ", out);
    report_repeat(r, out, "replay", 1, NULL);
    fputs(" repeats the first run and compares its trace hash, elections and metrics with this "
          "database. <code>conclave report</code> generates this report again.</p>\n",
          out);
    if (!write_variants(r))
        return false;
    write_scenarios(r);
    fputs("<details><summary>Trace hashes: run, seed, hash</summary>\n<pre tabindex=\"0\">", out);
    struct listed_run run;
    struct selection runs = select_runs(r->database, &run, r->failure);
    for (int i = 0; i < HASHES_MAX && selection_next(&runs); i++)
        fprintf(out, "%" PRId64 " %" PRId64 " %s\n", run.id, run.seed, run.trace_hash);
    if (r->groups.run_count > HASHES_MAX)
        fputs("… The database has those of all runs: SELECT id, seed, trace_hash FROM run", out);
    fputs("</pre></details>\n", out);
    return selection_close(&runs);
}
