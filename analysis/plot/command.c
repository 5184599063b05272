#include "analysis/plot/command.h"

#include "analysis/base/output.h"
#include "analysis/plot/choice.h"
#include "analysis/store/query.h"

/* Opens all files before it draws, and keeps them only if everything could be written. */
static bool write_all(const struct plot_kind *kind, const struct chart *chart,
                      const struct plot_outputs *to, struct failure *failure)
{
    const char *csv = to->csv, *picture = to->picture;
    struct output drawn = {0}, data = {0}, screen = {0};
    bool good = (csv == NULL || output_open(&data, csv, failure))
                && (picture == NULL || output_open(&drawn, picture, failure));
    if (good && csv != NULL)
        fwrite(chart->csv_text, 1, chart->csv_size, data.file);
    good = good && (csv == NULL || output_flush(&data, failure))
           && (picture == NULL || plot_draw(kind, chart, &to->format, drawn.file, failure));
    if (good && to->terminal)
        good = output_open(&screen, "-", failure)
               && plot_draw(kind, chart, plot_format_find("terminal"), screen.file, failure);
    good = output_close(&screen, good, failure) && good;
    good = output_close(&drawn, good, failure) && good;
    return output_close(&data, good, failure) && good;
}

/* A picture of a given size shrinks its letters until all texts have room. It has one line for
 * notes. */
static void say_what_lacks_room(const struct chart *chart, const struct plot_format *format)
{
    const struct canvas canvas = canvas_make(chart, format->medium, format->size);
    const char *rest
        = chart->notes == NULL ? "" : chart->notes + frame_notes(&canvas.frame.sheet, chart).length;
    if (*rest != '\0')
        (void) cli_say("note: %s", rest + (*rest == ' '));
    if (canvas.shrunk < 0.85)
        (void) cli_say("warning: the font is reduced to %.0f %% of its size to fit the plot; "
                       "give a larger --size or only a width, or choose fewer variants",
                       100 * canvas.shrunk);
}

static enum exit_status show(const struct plot_kind *kind, struct chart *chart,
                             const struct plot_outputs *to)
{
    struct failure failure = {0};
    if (chart->empty != NULL)
        return cli_fail(EXIT_FAILED, "nothing to draw: %s", chart->empty);
    if (chart->warning != NULL)
        (void) cli_say("warning: %s", chart->warning);
    if (to->notes_apart && chart->notes != NULL) {
        (void) cli_say("for your caption: %s", chart->notes);
        chart->notes = NULL;
    }
    if (!write_all(kind, chart, to, &failure))
        return cli_fail_with(&failure);
    if (to->picture != NULL || (to->terminal && !kind->over_time))
        say_what_lacks_room(chart,
                            to->picture != NULL ? &to->format : plot_format_find("terminal"));
    return EXIT_WELL;
}

enum exit_status plot_to_files(const char *db, const struct plot_kind *kind,
                               struct plot_request request, const struct plot_outputs *to)
{
    enum exit_status status;
    struct failure failure = {0};
    struct chart chart = {0};
    struct arena arena = {0};
    struct database *database = database_open_any(db, &failure);
    bool good = database != NULL && choice_expand(database, &request.variants, &arena, &failure);
    request.path = db;
    if (good && plot_build(kind, database, &request, &chart, &failure))
        status = show(kind, &chart, to);
    else
        status = cli_fail_with(&failure);
    cli_say_left_out(chart.left_out);
    chart_free(&chart);
    arena_free(&arena);
    database_close(database);
    return status;
}
