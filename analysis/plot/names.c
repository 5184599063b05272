#include "analysis/plot/names.h"

#include <string.h>
#include <strings.h>

#include "analysis/compare/captions.h"
#include "analysis/compare/short_names.h"
#include "scenarios/language/diagnostic.h"

#define SUGGESTIONS_MAX 64u
#define SHORT_MAX 26u /* bytes; a name such as raft.pre_vote=true is clearer with its key */

/* The text of the label for this name, or NULL. Both a name and a text can contain `=`, so the name
 * decides where a label is split. */
static const char *own_text(struct chart *chart, const char *name)
{
    const size_t length = strlen(name);
    const char *text = NULL;
    for (unsigned i = 0; length > 0 && i < chart->own_label_count; i++) {
        struct chart_label *label = &chart->own_labels[i];
        if (strncmp(label->given, name, length) != 0 || label->given[length] != '=')
            continue;
        label->used = true;
        text = label->given + length + 1;
    }
    return text;
}

/* Users know a name from the picture, from `compare`, or from their own command line. */
static const char *own_text_in_any_form(struct chart *chart, const char *name)
{
    const char *value = strchr(name, '=');
    const char *const forms[]
        = {name, caption_variant(&chart->arena, name),
           builder_format(&chart->arena, "algorithm=%s", name), value != NULL ? value + 1 : ""};
    const char *text = NULL;
    for (size_t i = 0; text == NULL && i < sizeof forms / sizeof *forms; i++)
        text = own_text(chart, forms[i]);
    return text;
}

static const char *own_name(struct chart *chart, const struct plot_runs *runs, unsigned series)
{
    const char *label = runs->labels[series];
    const char *whole = own_text_in_any_form(chart, label);
    for (unsigned i = 0; whole == NULL && i < runs->count; i++)
        if (runs->runs[i].series == series && runs->runs[i].group != GROUP_NONE)
            whole = own_text(chart, runs->groups->groups[runs->runs[i].group].name);
    return whole;
}

/* The name with the user's texts for its parts. */
static const char *with_own_parts(struct chart *chart, const char *name)
{
    struct builder b;
    FILE *out = builder_open(&b, &chart->arena);
    while (*name != '\0') {
        const char *comma = strstr(name, ", ");
        const size_t length = comma != NULL ? (size_t) (comma - name) : strlen(name);
        const char *part = builder_format(&chart->arena, "%.*s", (int) length, name);
        const char *own = own_text_in_any_form(chart, part);
        fprintf(out, "%s%s", own != NULL ? own : part, comma != NULL ? ", " : "");
        name += length + (comma != NULL ? 2 : 0);
    }
    return builder_close(&b);
}

/* "raft, Raft with pre-vote" needs no first part. */
static const char *without_repetition(const char *name)
{
    const size_t length = strcspn(name, ",");
    if (strncmp(name + length, ", ", 2) != 0)
        return name;
    const char *rest = name + length + 2;
    return strncasecmp(name, rest, length) == 0 && strchr(" ,", rest[length]) != NULL ? rest : name;
}

/* A series without a name has that of its algorithm in the CSV. A reader knows its system. */
static const char *label_of(const struct plot_runs *runs, unsigned series)
{
    const struct plot_run *run = runs->firsts[series];
    const bool is_unnamed = strcmp(runs->labels[series], run->algorithm) == 0
                            && strstr(run->variant, run->algorithm) == NULL;
    bool has_system = is_unnamed && *run->system != '\0';
    for (unsigned i = 0; has_system && i < runs->count; i++)
        has_system
            = runs->runs[i].series != series || strcmp(runs->runs[i].system, run->system) == 0;
    return has_system ? run->system : runs->labels[series];
}

const char *names_of_series(struct chart *chart, const struct plot_runs *runs, unsigned series)
{
    const char *own = chart->own_label_count > 0 ? own_name(chart, runs, series) : NULL;
    if (own != NULL)
        return own;
    const char **names
        = (const char **) arena_array(&chart->arena, runs->series_count, sizeof *names);
    bool are_long = false;
    if (names == NULL)
        return "";
    for (unsigned i = 0; i < runs->series_count; i++) {
        const char *label = label_of(runs, i);
        names[i] = caption_variant(
            &chart->arena, chart->own_label_count > 0 ? with_own_parts(chart, label) : label);
        names[i] = runs->several_algorithms ? without_repetition(names[i]) : names[i];
        are_long = are_long || strlen(names[i]) > SHORT_MAX;
    }
    if (are_long)
        chart->legend_heading = names_shorten(&chart->arena, names, runs->series_count);
    return names[series];
}

static bool fail_unused(struct chart *chart, const struct plot_runs *runs, const char *given,
                        struct failure *failure)
{
    const char *equals = strrchr(given, '=');
    if (equals == NULL || runs->series_count == 0)
        return failure_set_user(failure, "--label takes VARIANT=TEXT, not `%s`", given);
    const unsigned count
        = runs->series_count < SUGGESTIONS_MAX ? runs->series_count : SUGGESTIONS_MAX;
    const char *near = nearest_name(given, (size_t) (equals - given), runs->labels, count);
    return failure_set_user(
        failure, "--label `%s` names no variant of this plot; %s", given,
        near != NULL ? builder_format(&chart->arena, "did you mean `%s`?", near)
                     : builder_format(&chart->arena, "the first one is `%s`", runs->labels[0]));
}

bool names_check_labels(struct chart *chart, const struct plot_runs *runs, struct failure *failure)
{
    if (!arena_check(&chart->arena, failure))
        return false;
    for (unsigned i = 0; i < chart->own_label_count; i++)
        if (!chart->own_labels[i].used)
            return fail_unused(chart, runs, chart->own_labels[i].given, failure);
    return true;
}
