#include "analysis/report/report.h"

#include <string.h>

#include "analysis/base/json.h"

/* The text of an observed run is its timeline, whose first line is the answer. */
static bool write_timeline(struct report *r, int64_t id, const char *timeline, const char *heading)
{
    const size_t length = strcspn(timeline, "\n");
    fprintf(r->out, "<section>\n<%s>", heading);
    xml_escape(r->out, builder_format(&r->arena, "%.*s", (int) length, timeline));
    fprintf(r->out, "</%s>\n<p>This run was reconstructed from real logs.</p>\n", heading);
    const bool good = report_plot(r, "leadership", "The leaders over time", id)
                      && report_plot(r, "storm", "The elections over time", id);
    fputs("<pre class=\"table\" tabindex=\"0\">", r->out);
    xml_escape(r->out, timeline + length + strspn(timeline + length, "\n"));
    fputs("</pre>\n</section>\n", r->out);
    return good;
}

bool report_observed(struct report *r)
{
    struct listed_run run;
    struct selection runs = select_runs(r->database, &run, r->failure);
    bool good = true;
    for (unsigned i = 0; good && selection_next(&runs); i++) {
        struct run_contents contents;
        struct selection one = select_contents(r->database, run.id, &contents, r->failure);
        good = !selection_next(&one)
               || write_timeline(r, run.id, contents.scenario_text, i == 0 ? "h1" : "h2");
        good = selection_close(&one) && good;
    }
    return selection_close(&runs) && good;
}
