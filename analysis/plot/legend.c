#include "analysis/plot/legend.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "analysis/base/file_names.h"
#include "analysis/plot/caveats.h"
#include "analysis/plot/sheet.h"
#include "analysis/variants/captions.h"
#include "analysis/variants/short_names.h"
#include "scenarios/language/diagnostic.h"
#include "scenarios/language/text/ascii.h"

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
        = {name, caption_variant(&chart->arena, name), name_in_words(&chart->arena, name, ""),
           arena_format(&chart->arena, "algorithm=%s", name), value != NULL ? value + 1 : ""};
    const char *text = NULL;
    for (size_t i = 0; text == NULL && i < sizeof forms / sizeof *forms; i++)
        text = own_text(chart, forms[i]);
    return text;
}

bool names_has_label(struct chart *chart, const char *name)
{
    return own_text_in_any_form(chart, name) != NULL;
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
        const char *part = arena_format(&chart->arena, "%.*s", (int) length, name);
        const char *own = own_text_in_any_form(chart, part);
        fprintf(out, "%s%s", own != NULL ? own : part, comma != NULL ? ", " : "");
        name += length + (comma != NULL ? 2 : 0);
    }
    return builder_close(&b);
}

/* The subtitle names the only system or algorithm, so the settings need not repeat it. */
static const char *only_design(const struct plot_runs *runs)
{
    bool has_one_system = *runs->runs->system != '\0';
    for (unsigned i = 1; has_one_system && i < runs->count; i++)
        has_one_system = strcmp(runs->runs[i].system, runs->runs->system) == 0;
    if (has_one_system)
        return runs->runs->system;
    return runs->several_algorithms ? "" : runs->runs->algorithm;
}

/* "length of fault 1" becomes "pause length", if that is the caption of its key. */
static const char *with_captions(struct arena *arena, const struct plot_runs *runs,
                                 const char *name)
{
    for (unsigned i = 0; i < runs->key_count; i++) {
        const struct plot_key *k = &runs->keys[i];
        if (k->caption == NULL)
            continue;
        const char *usual = caption_key(arena, k->key), *at = name;
        const size_t length = strlen(usual);
        while (*at != '\0'
               && (strncasecmp(at, usual, length) != 0 || isdigit((unsigned char) at[length])))
            at++;
        if (*at != '\0')
            name = arena_format(arena, "%.*s%c%s%s", (int) (at - name), name,
                                *at == *usual ? *k->caption : tolower((unsigned char) *k->caption),
                                k->caption + 1, at + length);
    }
    return name;
}

static const char *names_of_key(struct arena *arena, const struct plot_runs *runs, const char *key)
{
    return with_captions(arena, runs, caption_key(arena, key));
}

const char *names_of_factor(struct chart *chart, const struct plot_runs *runs, const char *key)
{
    struct arena *arena = &chart->arena;
    const char *words = names_of_key(arena, runs, key);
    const char *design
        = arena_format(arena, "%s ", caption_algorithm(arena, runs->runs->algorithm));
    if (!runs->several_algorithms && starts_with(words, design)) /* the setup names it */
        words += strlen(design);
    const size_t rest = strspn(words + 1, "abcdefghijklmnopqrstuvwxyz-");
    const bool is_plain = strchr(" ", words[1 + rest]) != NULL && !starts_with(words, "Raft");
    return arena_format(arena, "%c%s", is_plain ? tolower((unsigned char) *words) : *words,
                        words + 1);
}

/* "partition [[n1, n2], [n3]]" becomes "partition n1, n2 | n3". */
static const char *with_plain_sides(struct arena *arena, const char *name)
{
    static const char start[] = "partition [[", between[] = "], [";
    const char *at = strstr(name, start), *end = at != NULL ? strstr(at, "]]") : NULL;
    if (end == NULL || strstr(at, between) == NULL)
        return name;
    const char *text = arena_format(arena, "%.*spartition ", (int) (at - name), name);
    at += strlen(start);
    for (const char *next; (next = strstr(at, between)) != NULL && next < end;
         at = next + strlen(between))
        text = arena_format(arena, "%s%.*s | ", text, (int) (next - at), at);
    return arena_format(arena, "%s%.*s%s", text, (int) (end - at), at, end + 2);
}

static const char *in_words(struct arena *arena, const struct plot_runs *runs, const char *name)
{
    name = with_plain_sides(arena, name);
    return with_captions(arena, runs, name_in_words(arena, name, only_design(runs)));
}

const char *names_own_or_given(struct chart *chart, const struct plot_runs *runs, const char *name)
{
    const char *whole = own_text_in_any_form(chart, name);
    return whole != NULL ? whole : in_words(&chart->arena, runs, with_own_parts(chart, name));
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

static const char *without_first(const char *label, const char *part, size_t length)
{
    const bool has_part
        = strncmp(label, part, length) == 0 && strncmp(label + length, ", ", 2) == 0;
    return has_part ? label + length + 2 : label;
}

/* The system of a compared file, or else its title, if that tells each series from the others. */
static const char *name_of_file(const struct plot_runs *runs, unsigned series)
{
    bool has_systems = true, has_titles = !runs->several_algorithms;
    for (unsigned i = 0; i < runs->series_count; i++) {
        const struct plot_run *own = runs->firsts[i];
        has_systems &= *own->system != '\0';
        has_titles &= !file_name_is_yaml(own->scenario) && strlen(own->scenario) <= SHORT_MAX;
        for (unsigned k = 0; k < i; k++) {
            if (strcmp(own->scenario, runs->firsts[k]->scenario) == 0)
                return NULL;
            has_systems &= strcmp(own->system, runs->firsts[k]->system) != 0;
        }
    }
    const struct plot_run *run = runs->firsts[series];
    return has_systems ? run->system : has_titles ? run->scenario : NULL;
}

/* The name of a compared file implies its title, and that of a system implies its algorithm. */
static const char *label_in_picture(const struct plot_runs *runs, unsigned series)
{
    const struct plot_run *run = runs->firsts[series];
    const char *label = label_of(runs, series);
    if (runs_compare_files(runs) && runs->series_count > 1 && name_of_file(runs, series) != NULL)
        return name_of_file(runs, series);
    if (runs_compare_files(runs))
        label
            = without_first(label, run->scenario, groups_title_length(runs->groups, run->scenario));
    if (strstr(label, "system=") != NULL)
        label = without_first(label, run->algorithm, strlen(run->algorithm));
    return label;
}

/* The name with its keys. *heading gets what the long names share, if they are long. */
static const char *short_name(struct chart *chart, const struct plot_runs *runs, unsigned series,
                              bool is_drawn, const char **heading)
{
    const char **names
        = (const char **) arena_array(&chart->arena, runs->series_count, sizeof *names);
    bool are_long = false;
    for (unsigned i = 0; i < runs->series_count; i++) {
        const char *label = is_drawn ? label_in_picture(runs, i) : label_of(runs, i);
        names[i] = caption_variant(
            &chart->arena, chart->own_label_count > 0 ? with_own_parts(chart, label) : label);
        names[i] = runs->several_algorithms ? without_repetition(names[i]) : names[i];
        are_long = are_long || strlen(names[i]) > SHORT_MAX;
    }
    if (are_long)
        *heading = names_shorten(&chart->arena, names, runs->series_count);
    return names[series];
}

const char *names_for_csv(struct chart *chart, const struct plot_runs *runs, unsigned series)
{
    const char *own = chart->own_label_count > 0 ? own_name(chart, runs, series) : NULL, *heading;
    return own != NULL ? own : short_name(chart, runs, series, false, &heading);
}

/* A heading can end with the key of the names, or with only its section. */
static const char *heading_in_words(struct arena *arena, const struct plot_runs *runs,
                                    const char *heading)
{
    const char *comma = strrchr(heading, ','), *last = comma != NULL ? comma + 2 : heading;
    const size_t length = strlen(last);
    const char *before
        = arena_format(arena, "%.*s", comma != NULL ? (int) (comma - heading) : 0, heading);
    for (const struct plot_key *k = runs->keys; k < runs->keys + runs->key_count; k++) {
        if (length == 0 || strncmp(k->key, last, length) != 0
            || strchr(".", k->key[length]) == NULL)
            continue;
        before = in_words(arena, runs, before);
        if (strcmp(last, only_design(runs)) == 0)
            return before;
        return arena_format(arena, "%s%s%s", before, *before != '\0' ? ", " : "",
                            names_of_key(arena, runs, last));
    }
    return in_words(arena, runs, heading);
}

const char *names_of_series(struct chart *chart, const struct plot_runs *runs, unsigned series)
{
    const char *own = chart->own_label_count > 0 ? own_name(chart, runs, series) : NULL;
    if (own != NULL)
        return own;
    const char *heading = NULL, *name = short_name(chart, runs, series, true, &heading);
    if (heading != NULL)
        chart->legend_heading = heading_in_words(&chart->arena, runs, heading);
    return in_words(&chart->arena, runs, name);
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
        near != NULL ? arena_format(&chart->arena, "did you mean `%s`?", near)
                     : arena_format(&chart->arena, "the first one is `%s`", runs->labels[0]));
}

bool names_check_labels(struct chart *chart, const struct plot_runs *runs, struct failure *failure)
{
    for (unsigned i = 0; i < chart->own_label_count; i++)
        if (!chart->own_labels[i].used)
            return fail_unused(chart, runs, chart->own_labels[i].given, failure);
    return true;
}

/* ---- Entries and looks ----------------------------------------------------------------------- */

const char *legend_text(struct chart *chart, const struct plot_runs *runs, unsigned series,
                        const char *remark)
{
    const char *name
        = caveats_with_design_gap(chart, runs, series, names_of_series(chart, runs, series));
    const char *caveats = caveats_words(chart, caveats_of_series(runs, series));
    if (*caveats != '\0' && (remark == NULL || strcmp(remark, caveats) != 0))
        name = chart_words(chart, "%s (%s)", name, caveats);
    return remark == NULL ? name : chart_words(chart, "%s: %s", name, remark);
}

unsigned legend_look_of_run(const struct plot_runs *runs, const struct plot_run *run)
{
    const struct plot_run *same = runs->whole != NULL ? runs_find(runs->whole, run->id) : NULL;
    return (same != NULL ? same : run)->colour;
}

unsigned legend_look(const struct plot_runs *runs, unsigned series)
{
    const struct plot_runs *whole
        = runs->whole; /* the variants of one algorithm keep their colours */
    const struct plot_run *same = whole != NULL ? runs_find(whole, runs->firsts[series]->id) : NULL;
    if (same != NULL && !whole->several_algorithms && whole->series_count <= CHART_COLOURS) {
        runs = whole;
        series = same->series;
    }
    if (runs->series_count > CHART_LOOKS)
        return series % CHART_LOOKS;
    /* The series of an algorithm share its colour, unless all are its own and they are few. */
    unsigned count = runs->series_count > CHART_COLOURS ? CHART_LOOKS : CHART_COLOURS;
    for (unsigned i = 0; i < runs->series_count; i++)
        count = runs->firsts[i]->colour != runs->firsts[0]->colour ? CHART_LOOKS : count;
    bool taken[CHART_LOOKS] = {false};
    unsigned waiting = 0, look = 0;
    for (unsigned i = 0; i < runs->series_count; i++) {
        unsigned at = legend_look_of_run(runs, runs->firsts[i]);
        while (at < count && taken[at])
            at += CHART_COLOURS;
        if (at < count && i == series)
            return at;
        if (at < count)
            taken[at] = true;
        waiting += at >= count && i < series;
    }
    for (; taken[look] || waiting > 0; look++)
        waiting -= !taken[look];
    return look;
}

struct shade legend_colour(const struct plot_runs *runs, unsigned series)
{
    const struct plot_run *own = runs->firsts[series];
    const struct plot_run *same = runs->whole != NULL ? runs_find(runs->whole, own->id) : NULL;
    /* --variant keeps the shades, as far as they can be told apart. */
    if (same != NULL && same->series < runs->whole->series_count
        && runs->whole->series_count <= CHART_COLOURS) {
        runs = runs->whole;
        series = same->series;
    }
    const unsigned look = legend_look_of_run(runs, own);
    unsigned index = 0, count = 0;
    for (unsigned i = 0; i < runs->series_count; i++) {
        const bool shares = legend_look_of_run(runs, runs->firsts[i]) == look;
        index += shares && i < series;
        count += shares;
    }
    return colour_shade(look, index, count);
}

void legend_use_shades(struct chart *chart, const struct plot_runs *runs)
{
    for (unsigned i = 0; i < runs->series_count && runs->series_count <= CHART_LOOKS; i++) {
        const unsigned look = legend_look(runs, i);
        chart->shades[look] = chart_words(chart, "%s", legend_colour(runs, i).text);
        chart->is_dotted[look] = caveats_hazard(chart, caveats_of_series(runs, i)) != NULL;
    }
}

const char *legend_style(struct chart *chart, unsigned look)
{
    return arena_format(&chart->arena, "linetype %u", look + 1);
}

const char *legend_objective(struct chart *chart, const char *text)
{
    static const char line[] = "linecolor rgb objective_colour linewidth 1.2 dashtype (8,5)";
    chart_entry(chart, (struct chart_entry){chart_words(chart, "objective: %s",
                                                        caption_objective(&chart->arena, text)),
                                            .line = line});
    return line;
}
