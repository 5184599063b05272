/* The summary of each variant, with the rows that `run` and `sweep` print. */
#include <string.h>

#include "analysis/base/phrase.h"
#include "analysis/report/report.h"

static void write_row(FILE *out, const struct problem_row *row)
{
    fprintf(out, "<tr data-topic=\"%s\"%s><th scope=\"row\">%s%s</th><td>",
            problem_keys[row->topic], row->runs > 0 ? " class=\"problem\"" : "",
            row->runs > 0 ? "<span role=\"img\" aria-label=\"problem\">!</span> " : "", row->label);
    xml_escape(out, row->text);
    if (row->missing_expectation != NULL)
        fprintf(out, "\nNo expectation forbids this. To fail on it, add <code>%s</code>.",
                row->missing_expectation);
    fputs("</td></tr>\n", out);
}

static void write_table(FILE *out, const struct problem_table *table)
{
    fprintf(out, "<table class=\"summary\">\n<caption>Summary of %s</caption>\n",
            phrase_counted(table->runs, "run").text);
    for (unsigned i = 0; i < table->count; i++)
        write_row(out, &table->rows[i]);
    fputs("</table>\n", out);
}

static void write_variant(struct report *r, uint32_t group, const struct problem_table *table)
{
    fputs("<details class=\"summary\"><summary><b>", r->out);
    report_variant(r->out, r->groups.groups[group].name);
    fputs(table->problem_count == 0 ? "</b>: no problems" : "</b>: ", r->out);
    for (unsigned i = 0; i < table->problem_count; i++)
        fprintf(r->out, "%s%s", i == 0 ? "" : ", ", table->rows[i].label);
    fputs("</summary>\n", r->out);
    write_table(r->out, table);
    fputs("</details>\n", r->out);
}

void report_summaries(struct report *r)
{
    for (uint32_t i = 0; i < r->groups.count; i++) {
        const struct problem_table table
            = problem_table_of(&r->arena, &r->groups.wording, &r->harms[i], &r->problems[i]);
        if (r->groups.count == 1) {
            write_table(r->out, &table);
            return;
        }
        if (report_entry(r->out, i, r->groups.count))
            write_variant(r, i, &table);
        report_entry_end(r->out, i, r->groups.count);
    }
}
