#include "analysis/plot/command.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/output.h"
#include "analysis/base/phrase.h"
#include "analysis/store/query.h"
#include "analysis/store/sweep_plan.h"
#include "analysis/variants/captions.h"
#include "analysis/variants/groups.h"

/* Resolves the names of --variant. A legend leaves out the settings that are on an axis, so its
 * names are only parts of the variants' names: `raft` for `algorithm=raft, cluster.nodes=3`. */

struct names {
    const char **all;
    unsigned count;
};

struct part {
    const char *text;
    size_t length;
};

static bool is_text(struct part part, const char *text, size_t length)
{
    return part.length == length && memcmp(part.text, text, length) == 0;
}

static size_t item_length(const char *list, const char *separator)
{
    const char *end = strstr(list, separator);
    return end != NULL ? (size_t) (end - list) : strlen(list);
}

static const char *next_item(const char *list, const char *separator)
{
    list += item_length(list, separator);
    return *list != '\0' ? list + strlen(separator) : list;
}

static bool is_listed(struct part part, const char *list, const char *separator)
{
    for (; *list != '\0'; list = next_item(list, separator))
        if (is_text(part, list, item_length(list, separator)))
            return true;
    return false;
}

static bool has_part(const struct run_groups *groups, const struct run_group *g, struct part part)
{
    const char *title = g->texts[GROUP_SCENARIO], *algorithm = g->texts[GROUP_ALGORITHM];
    const struct phrase number = phrase_format("text %u", g->text_number);
    return is_text(part, algorithm, strlen(algorithm))
           || is_text(part, number.text, strlen(number.text)) || is_listed(part, title, ", ")
           || is_text(part, title, groups_title_length(groups, title))
           || is_listed(part, g->texts[GROUP_VARIANT], ", ")
           || is_listed(part, g->texts[GROUP_SETTINGS], "\n") || is_listed(part, g->origin, ", ");
}

static bool has_parts(const struct run_groups *groups, const struct run_group *g, const char *name,
                      const char *caption)
{
    bool has_all = *name != '\0';
    for (; has_all && *name != '\0'; name = next_item(name, ", ")) {
        const struct part part = {name, item_length(name, ", ")};
        has_all = has_part(groups, g, part) || is_listed(part, caption, ", ")
                  || is_listed(part, g->short_name, ", ");
    }
    return has_all;
}

static bool is_whole_name(const struct run_groups *groups, const char *name)
{
    for (const struct run_group *g = groups->groups; g < groups->groups + groups->count; g++)
        if (strcmp(g->name, name) == 0 || strcmp(g->texts[GROUP_VARIANT], name) == 0)
            return true;
    return false;
}

static void add_names(const struct run_groups *groups, const char *name, struct arena *arena,
                      struct names *names)
{
    const unsigned before = names->count;
    const bool is_whole = is_whole_name(groups, name);
    for (uint32_t i = 0; !is_whole && i < groups->count; i++)
        if (has_parts(groups, &groups->groups[i], name,
                      caption_variant(arena, groups->groups[i].name)))
            ARRAY_APPEND(arena, names->all, names->count,
                         arena_format(arena, "%s", groups->groups[i].name));
    if (names->count == before)
        ARRAY_APPEND(arena, names->all, names->count, name);
}

/* Replaces each name that no variant has by the names of all variants that have its parts. Other
 * names stay, also unknown ones. The list ends with NULL, and can be NULL itself; the new one
 * lives in the arena. False: *failure says why. */
static bool choice_expand(struct database *database, const char *const **names, struct arena *arena,
                          struct failure *failure)
{
    struct run_groups groups = {0};
    struct names expanded = {0};
    if (*names == NULL)
        return true;
    const bool good = groups_read(database, NULL, &groups, failure);
    for (const char *const *name = *names; good && *name != NULL; name++)
        add_names(&groups, *name, arena, &expanded);
    ARRAY_APPEND(arena, expanded.all, expanded.count, NULL);
    groups_free(&groups);
    *names = expanded.all;
    return good;
}

/* ---- The command ----------------------------------------------------------------------------- */

/* Opens all files before it draws, and keeps them only if everything could be written. */
static bool write_all(const struct plot_kind *kind, const struct chart *chart,
                      const struct plot_outputs *to, struct failure *failure)
{
    const char *csv = to->csv, *picture = to->picture;
    struct output drawn = {0}, data = {0}, screen = {0};
    bool good = (csv == NULL || output_open(&data, csv, OUTPUT_CSV, failure))
                && (picture == NULL || output_open(&drawn, picture, to->format.output, failure));
    if (good && csv != NULL)
        fwrite(chart->csv_text, 1, chart->csv_size, data.file);
    good = good && (csv == NULL || output_flush(&data, failure))
           && (picture == NULL || plot_draw(kind, chart, &to->format, drawn.file, failure));
    if (good && to->terminal)
        good = output_open(&screen, "-", OUTPUT_PICTURE, failure)
               && plot_draw(kind, chart, plot_format_find("terminal"), screen.file, failure);
    good = output_close(&screen, good, failure) && good;
    good = output_close(&drawn, good, failure) && good;
    return output_close(&data, good, failure) && good;
}

/* A picture of a given size shrinks its letters until all texts have room. */
static void say_what_lacks_room(const struct chart *chart, const struct plot_format *format)
{
    const struct canvas canvas = canvas_make(chart, format->medium, format->size);
    if (canvas.shrunk < 0.85)
        (void) cli_say("warning: the font is reduced to %.0f %% of its size to fit the plot; "
                       "give a larger --size or only a width, or choose fewer variants",
                       100 * canvas.shrunk);
}

static enum exit_status show(const struct plot_kind *kind, struct chart *chart,
                             const struct plot_outputs *to)
{
    struct failure failure = {0};
    if (chart->missing != NULL)
        (void) cli_say(SWEEP_INCOMPLETE ": %s.", chart->missing);
    if (chart->empty != NULL)
        return cli_fail(EXIT_FAILED, "nothing to draw: %s", chart->empty);
    if (chart->warning != NULL)
        (void) cli_say("warning: %s", chart->warning);
    if (to->omits_setup)
        chart_omit_setup(chart);
    if (!write_all(kind, chart, to, &failure))
        return cli_fail_with(&failure);
    const bool is_drawn = to->picture != NULL || to->terminal;
    for (unsigned i = 0; !is_drawn && i < chart->caution_count; i++)
        (void) cli_say("warning: %s", chart->cautions[i]);
    if (chart->answer != NULL)
        chart_note(chart, "The answer of `compare`: %s", chart->answer);
    const char *caption = chart_caption(chart);
    if (*caption != '\0')
        (void) cli_say("caption: %s", caption);
    if (to->picture != NULL)
        say_what_lacks_room(chart, &to->format);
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
