/* Buttons that open a run in the playground. The page holds the playground once, for all runs. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/json.h"
#include "analysis/playground/web_page.h"
#include "analysis/report/report.h"
#include "analysis/runner/stored_repeat.h"

#define LEAD_TIME SECOND /* that the player shows before the problem */

struct playable_run {
    int64_t id;
    const char *data; /* for the playground; NULL: this program does not repeat the run */
};

static const char *data_of(struct report *r, int64_t id)
{
    if (report_missing_algorithm(r, id) != NULL)
        return NULL;
    struct loaded_run stored;
    struct run_record record;
    const char *kept = NULL;
    const enum exit_status status
        = stored_repeat_try(r->path, id, (struct stored_repeat){0}, &stored, &record);
    if (status == EXIT_MACHINE)
        failure_set(r->failure, "%s: run %" PRId64 " could not be repeated", r->path, id);
    if (status == EXIT_WELL && !stored.comparison.differs) {
        char *data = web_page_data(stored.scenario, "run.yaml", &stored.original.run.seed, NULL, 0);
        kept = arena_format(&r->arena, "%s", data);
        free(data);
    }
    run_record_free(&record);
    load_stored_free(&stored);
    return kept;
}

/* A run can have several buttons, but the page has its data once. */
static bool is_playable(struct report *r, int64_t id)
{
    for (uint32_t i = 0; i < r->playable_count; i++)
        if (r->playable[i].id == id)
            return r->playable[i].data != NULL;
    const struct playable_run run = {id, data_of(r, id)};
    ARRAY_APPEND(&r->arena, r->playable, r->playable_count, run);
    return run.data != NULL;
}

const char *report_play_button(struct report *r, uint32_t group)
{
    const struct grouped_run *run = r->playground == NULL ? NULL : report_worst_run(r, group);
    if (run == NULL || !is_playable(r, run->id))
        return NULL;
    const enum problem_kind kind = problems_worst(&r->problems[group]);
    const sim_ns at = kind == PROBLEM_COUNT ? 0 : r->problems[group].of[kind].at;
    return arena_format(&r->arena,
                        "<button class=\"play\" data-run=\"%" PRId64 "\" data-from=\"%" PRId64
                        "\" aria-label=\"Play the worst run of %s\">▶ Play seed %" PRIu64
                        "</button>",
                        run->id, (int64_t) (at > LEAD_TIME ? at - LEAD_TIME : 0),
                        report_variant(r, group), (uint64_t) run->seed);
}

void report_play(struct report *r, uint32_t group)
{
    const char *button = report_play_button(r, group);
    if (button != NULL)
        fprintf(r->out, "<p>%s</p>\n", button);
}

bool report_player(struct report *r)
{
    if (r->playground == NULL)
        return true;
    for (uint32_t i = 0; i < r->playable_count; i++)
        if (r->playable[i].data != NULL)
            fprintf(r->out, "<template id=\"run-%" PRId64 "\">%s</template>\n", r->playable[i].id,
                    report_text(r, r->playable[i].data));
    fputs("<script type=\"text/plain\" id=\"playground\">", r->out);
    report_base64(r->out, (const unsigned char *) r->playground, strlen(r->playground));
    fputs("</script>\n", r->out);
    return true;
}
