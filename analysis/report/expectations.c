/* The report's section of expectations: one row for each, with the variants that fail it. */
#include <inttypes.h>

#include "analysis/report/report.h"

static void write_variant(struct report *r, FILE *out, const struct checked_goal *goal,
                          uint32_t group)
{
    const struct tally *t = &goal->tally;
    fprintf(out, "<p><b>%s</b> %s in %" PRIu64 " of %" PRIu64 " runs", report_variant(r, group),
            t->failed > 0 ? "FAIL" : "undecided", t->failed > 0 ? t->failed : t->undecided,
            tally_judged(t));
    if (t->failed > 0 && t->undecided > 0)
        fprintf(out, ", undecided in %" PRIu64, t->undecided);
    fprintf(out, ", first seed %" PRIu64 ": ", t->first_seed);
    report_repeat(r, out, "why", t->first_run, goal->text);
    fputs("</p>", out);
}

static bool is_listed(const struct checked_goal *goal)
{
    return goal != NULL && checked_goal_blames_runs(goal);
}

static void add_row(struct report *r, struct grid *g, const struct checked_expectation *e)
{
    const struct tally *t = &e->all.tally;
    const bool good = e->all.result <= CHECK_SKIPPED, sometimes = e->all.kind == EXPECTED_SOMETIMES;
    uint32_t entries = 0, entry = 0;
    for (uint32_t i = 0; i < r->groups.count; i++)
        entries += is_listed(e->of[i]);
    GRID_CELL(g, .row_kind = good ? "pass" : "alert",
              .markup = arena_format(&r->arena, "%s<code>%s</code>", sometimes ? "sometimes: " : "",
                                     report_text(r, e->all.text)));
    const char *answer = good ? "<strong>PASS</strong>" : "<strong>FAIL</strong>";
    GRID_CELL(g, .markup = e->all.result == CHECK_SKIPPED ? "<strong>SKIP</strong>" : answer);
    struct builder b;
    FILE *out = builder_open(&b, &r->arena);
    if (sometimes)
        fprintf(out, "true in %" PRIu64 " of %" PRIu64 " runs", t->passed, tally_judged(t));
    else if (e->all.result == CHECK_SKIPPED)
        fputs(e->all.skipped, out);
    else if (good)
        fprintf(out, "%" PRIu64 " of %" PRIu64 " runs passed", t->passed, tally_judged(t));
    else
        fprintf(out, "%" PRIu64 " of %" PRIu64 " runs did not pass", tally_unmet(t),
                tally_judged(t));
    for (uint32_t i = 0; i < r->groups.count; i++)
        if (is_listed(e->of[i]) && report_entry(out, entry++, entries))
            write_variant(r, out, e->of[i], i);
    report_entries_end(out, entry);
    GRID_CELL(g, .markup = builder_close(&b));
}

bool report_expectations(struct report *r)
{
    if (r->checks == NULL || r->checks->expectation_count == 0)
        return true;
    struct grid g = {.arena = &r->arena, .alignment = "lll", .heading_count = 1};
    GRID_ROW(&g, "expectation", "verdict", "runs, and variants that did not pass");
    bool all_hold = true;
    for (size_t i = 0; i < r->checks->expectation_count; i++) {
        add_row(r, &g, &r->checks->expectations[i]);
        all_hold &= r->checks->expectations[i].all.result <= CHECK_SKIPPED;
    }
    report_section(r, "Expectations", !all_hold);
    grid_write_html(r->out, &g, "Expectations", "plain");
    fputs("</details>\n", r->out);
    return true;
}
