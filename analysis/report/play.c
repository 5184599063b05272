/* Buttons that open a run in the playground. The page holds the playground once, for all runs. */
#include <stdlib.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/playground/web_page.h"
#include "analysis/report/report.h"
#include "analysis/runner/load_stored.h"

void report_play(struct report *r, const struct loaded_run *stored)
{
    if (r->playground == NULL)
        return;
    char *data = web_page_data(stored->scenario, "run.yaml", &stored->original.run.seed, NULL, 0);
    fputs("<p><button class=\"play\" data-run=\"", r->out);
    xml_escape(r->out, data);
    fputs("\">Play this run</button></p>\n", r->out);
    free(data);
}

bool report_player(struct report *r)
{
    if (r->playground == NULL)
        return true;
    fputs("<script type=\"text/plain\" id=\"playground\">", r->out);
    report_base64(r->out, (const unsigned char *) r->playground, strlen(r->playground));
    fputs("</script>\n", r->out);
    return true;
}
