/* What was measured, below the answer: the summary that `run` and `sweep` print. */
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/report/report.h"

static void write_row(FILE *out, const struct problem_row *row)
{
    char hint[PROBLEM_HINT_MAX];
    const size_t length = strcspn(row->text, "\n");
    fprintf(out, "<tr data-topic=\"%s\"%s><th scope=\"row\">%s%s</th><td>",
            problem_keys[row->topic], row->runs > 0 ? " class=\"problem\"" : "",
            row->runs > 0 ? "<span role=\"img\" aria-label=\"problem\">!</span>" : "", row->label);
    xml_escape_part(out, row->text, length);
    for (const char *line = row->text + length; *line == '\n'; line += strcspn(line, "\n")) {
        line++;
        fputs("<small>", out);
        xml_escape_part(out, line, strcspn(line, "\n"));
        fputs("</small>", out);
    }
    if (row->missing_expectation != NULL) {
        fputs("<small>", out);
        (void) problem_hint(hint, row);
        report_prose(out, hint, strlen(hint));
        fputs("</small>", out);
    }
    fputs("</td></tr>\n", out);
}

static void write_summary(struct report *r, uint32_t group)
{
    const struct problem_table table
        = problem_table_of(&r->arena, &r->groups.wording, &r->problems[group], &r->sums[group]);
    fputs("<table class=\"summary\">\n<caption>", r->out);
    if (r->groups.count == 1)
        fprintf(r->out, "Summary of %s", phrase_counted(table.runs, "run").text);
    else
        report_variant(r->out, r->groups.groups[group].short_name);
    fputs("</caption>\n", r->out);
    for (unsigned i = 0; i < table.count; i++)
        write_row(r->out, &table.rows[i]);
    fputs("</table>\n", r->out);
}

void report_summaries(struct report *r)
{
    if (r->groups.count == 1) {
        write_summary(r, 0);
        return;
    }
    report_section(r, "Summary of each variant, with the worst seeds", false);
    fputs("<div class=\"summaries\">\n", r->out);
    for (uint32_t i = 0; i < r->groups.count; i++)
        if (r->shown == NULL || r->shown[i])
            write_summary(r, i);
    fputs("</div></details>\n", r->out);
}
