#include "analysis/compare/answer/headlines.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/join.h"
#include "analysis/compare/answer/entrants.h"
#include "analysis/variants/captions.h"

#define NAMED_MAX 4u /* variants in one entry */
#define RANGE_MIN 3u /* so many adjacent numbers become a range */
static constexpr size_t TITLE_BYTES = 110; /* two lines of a plot */

/* A variant is one of the rivals, with a cell for each combination of the conditions. */
struct grid_cells {
    struct arena *arena;
    uint32_t count;
    struct factors factors; /* the series are the variants */
    unsigned variant_count;
    unsigned *variant_of;                         /* by cell */
    const struct factor *conditions[FACTORS_MAX]; /* in the order of the table's labels */
    unsigned condition_count;
    const struct naming *naming; /* or NULL */
    bool is_brief;               /* an entry does not list its conditions */
};

static const char **new_texts(struct arena *arena, unsigned count)
{
    return (const char **) arena_array(arena, count, sizeof(const char *));
}

/* ---- The conditions of one variant's marks --------------------------------------------------- */

/* The values of one factor at which a variant has a mark. */
struct value_set {
    const struct factor *factor;
    bool *has; /* by value */
    unsigned count;
    unsigned lacking, last_lacking; /* of the other values at which the variant ran */
};

static struct value_set marked_values(const struct grid_cells *g, const struct factor *factor,
                                      unsigned variant, const bool *marked)
{
    struct value_set set = {factor, .has = arena_array(g->arena, factor->count, sizeof *set.has)};
    bool *ran = arena_array(g->arena, factor->count, sizeof *ran);
    for (uint32_t i = 0; i < g->count; i++) {
        if (g->variant_of[i] != variant)
            continue;
        ran[factor->of_group[i]] = true;
        set.has[factor->of_group[i]] |= marked[i];
    }
    for (unsigned value = 0; value < factor->count; value++) {
        set.count += set.has[value];
        if (ran[value] && !set.has[value]) {
            set.lacking++;
            set.last_lacking = value;
        }
    }
    return set;
}

static bool has_names(const struct factor *factor)
{
    return !factor->is_setting || factor->kind == VALUES_NAMES;
}

static const char *value_text(const struct grid_cells *g, const struct factor *factor, unsigned i)
{
    const char *value = factor->values[i];
    if (!factor->is_setting)
        return arena_format(g->arena, "\"%s\"", naming_words(g->naming, value));
    return g->naming != NULL ? caption_values(g->arena, value) : value;
}

/* `5% to 30% loss`, or `"leader pauses" and "leader crashes"`. */
static const char *values_text(const struct grid_cells *g, const struct factor *factor,
                               const bool *has)
{
    struct arena *arena = g->arena;
    const char **parts = new_texts(arena, factor->count);
    unsigned count = 0;
    for (unsigned first = 0; first < factor->count; first++) {
        unsigned end = first;
        while (end < factor->count && has[end])
            end++;
        if (end - first >= RANGE_MIN && !has_names(factor)) {
            parts[count++] = arena_format(arena, "%s to %s", value_text(g, factor, first),
                                          value_text(g, factor, end - 1));
            first = end;
        } else if (has[first]) {
            parts[count++] = value_text(g, factor, first);
        }
    }
    if (!factor->is_setting)
        return join_list(arena, parts, count, " and ");
    const char *values = join_list(arena, parts, count, " or ");
    if (factor_is_design(factor))
        return values;
    const bool has_noun = strcmp(caption_noun(factor->key), factor->key) != 0;
    if (g->naming == NULL || has_noun)
        return caption_setting(arena, factor->key, values);
    return arena_format(arena, "%s %s", g->naming->of_key(g->naming->context, factor->key), values);
}

static const char *preposition_of(const struct factor *factor)
{
    return factor->is_setting ? "with" : "under";
}

/* `under "leader pauses"`, for the one value that the set lacks. */
static const char *exception_text(const struct grid_cells *g, const struct value_set *set)
{
    struct arena *arena = g->arena;
    bool *only = arena_array(arena, set->factor->count, sizeof *only);
    only[set->last_lacking] = true;
    return arena_format(arena, "%s %s", preposition_of(set->factor),
                        values_text(g, set->factor, only));
}

/* "" if every combination of the sets' values has the mark. */
static const char *gaps_text(const struct grid_cells *g, const struct value_set *sets,
                             unsigned variant, const bool *marked)
{
    uint32_t named = 0, with_mark = 0;
    for (uint32_t i = 0; i < g->count; i++) {
        bool is_named = g->variant_of[i] == variant;
        for (unsigned k = 0; k < g->condition_count; k++)
            is_named &= sets[k].has[sets[k].factor->of_group[i]];
        named += is_named;
        with_mark += is_named && marked[i];
    }
    if (with_mark == named)
        return "";
    return 2 * with_mark > named ? " in most cases" : " in some cases";
}

/* What follows the name of a variant that has the mark, such as " with 3 to 9 nodes". */
static const char *conditions_text(const struct grid_cells *g, unsigned variant, const bool *marked)
{
    struct arena *arena = g->arena;
    struct value_set sets[FACTORS_MAX];
    const char *settings[FACTORS_MAX], *exceptions[FACTORS_MAX], *names = "";
    unsigned setting_count = 0, exception_count = 0;
    for (unsigned k = 0; k < g->condition_count; k++) {
        const struct factor *factor = g->conditions[k];
        sets[k] = marked_values(g, factor, variant, marked);
        if (sets[k].lacking == 0)
            continue;
        if (g->is_brief)
            return " in some cases";
        const char *values = values_text(g, factor, sets[k].has);
        if (has_names(factor) && sets[k].lacking == 1 && sets[k].count > 1)
            exceptions[exception_count++] = exception_text(g, &sets[k]);
        else if (factor->is_setting)
            settings[setting_count++] = values;
        else
            names = arena_format(arena, "%s under %s", names, values);
    }
    const char *text = arena_format(arena, "%s%s", gaps_text(g, sets, variant, marked), names);
    if (setting_count > 0)
        text = arena_format(arena, "%s with %s", text,
                            join_list(arena, settings, setting_count, " and "));
    const bool has_subject = *text != '\0' || g->variant_count > 1;
    if (exception_count > 0)
        return arena_format(arena, "%s, except %s", has_subject ? text : " in all cases",
                            join_list(arena, exceptions, exception_count, " or "));
    return *text == '\0' && g->condition_count > 0 ? " in all cases" : text;
}

/* Whether the marks reach every value of every condition, so that these name no case. */
static bool spans_all_values(const struct grid_cells *g, unsigned variant, const bool *marked)
{
    for (unsigned k = 0; k < g->condition_count; k++)
        if (marked_values(g, g->conditions[k], variant, marked).lacking > 0)
            return false;
    return true;
}

/* A title has no table beside it. Instead of "in most cases", it names or counts the cases. */
static const char *cases_text(const struct grid_cells *g, unsigned variant, const bool *marked)
{
    if (g->naming == NULL || !spans_all_values(g, variant, marked))
        return conditions_text(g, variant, marked);
    bool *others = arena_array(g->arena, g->count, sizeof *others);
    uint32_t all = 0, hits = 0;
    for (uint32_t i = 0; i < g->count; i++) {
        others[i] = !marked[i];
        all += g->variant_of[i] == variant;
        hits += g->variant_of[i] == variant && marked[i];
    }
    if (hits == all)
        return conditions_text(g, variant, marked);
    if (g->is_brief || spans_all_values(g, variant, others))
        return arena_format(g->arena, " in %u of %u cases", hits, all);
    return arena_format(g->arena, " in all cases, except%s", conditions_text(g, variant, others));
}

/* ---- Lines ----------------------------------------------------------------------------------- */

/* By variant; NULL for those without the mark. */
static const char **conditions_of_all(const struct grid_cells *g, const bool *marked)
{
    const char **texts = new_texts(g->arena, g->variant_count);
    for (uint32_t i = 0; i < g->count; i++)
        if (marked[i] && texts[g->variant_of[i]] == NULL)
            texts[g->variant_of[i]] = cases_text(g, g->variant_of[i], marked);
    return texts;
}

/* Names the variants that have the conditions of `first`, and takes them out of `conditions`. */
static const char *take_variants(const struct grid_cells *g, const char **conditions,
                                 unsigned first)
{
    const char *shared = conditions[first], *names[NAMED_MAX] = {0};
    unsigned count = 0;
    for (unsigned i = first; i < g->variant_count; i++) {
        if (conditions[i] == NULL || strcmp(conditions[i], shared) != 0)
            continue;
        conditions[i] = NULL;
        if (count < NAMED_MAX) {
            const char *name = naming_words(
                g->naming, factors_level_name(&g->factors, FACTOR_SERIES, i, g->arena));
            names[count] = arena_format(g->arena, strchr(name, ',') ? "\"%s\"" : "%s", name);
        }
        count++;
    }
    if (count <= NAMED_MAX)
        return join_list(g->arena, names, count, " and ");
    if (count == g->variant_count)
        return "all variants";
    names[NAMED_MAX - 1] = "others";
    return join_list(g->arena, names, NAMED_MAX, " and ");
}

/* It has no entries if no cell is marked. */
static struct headline line_of(const struct grid_cells *g, const char *label, const bool *marked)
{
    struct headline line = {.label = label};
    const char **conditions = conditions_of_all(g, marked);
    for (unsigned i = 0; i < g->variant_count; i++) {
        const char *own = conditions[i];
        if (own == NULL)
            continue;
        if (line.count == HEADLINE_ENTRIES_MAX) {
            line.entries[line.count - 1] = "further variants; see the table";
            break;
        }
        const char *entry = arena_format(g->arena, "%s%s", take_variants(g, conditions, i), own);
        line.entries[line.count++] = entry + strspn(entry, " "); /* a sole variant has no name */
    }
    return line;
}

static const char *no_split_brain(const struct answer *a, uint32_t count)
{
    uint32_t hidden = 0;
    for (uint32_t i = 0; i < count; i++)
        hidden += a->sums[i].hides_split_brain;
    if (hidden == 0)
        return "none";
    return hidden == count ? "not measured" : "none where measured";
}

/* Only the title of a plot has a line for a mark without a label. */
static const char *label_of(struct arena *arena, const struct answer *a, enum failure_mark mark)
{
    if (mark_words[mark].label != NULL)
        return mark_words[mark].label;
    const char *words = marks_heading(a, mark);
    return arena_format(arena, "%c%s", toupper((unsigned char) *words), words + 1);
}

static struct headline failure_line(const struct grid_cells *g, const struct answer *a,
                                    enum failure_mark mark)
{
    bool *marked = arena_array(g->arena, g->count, sizeof *marked);
    for (uint32_t i = 0; i < g->count; i++)
        marked[i] = marks_runs(a, i, mark) > 0;
    struct headline line = line_of(g, label_of(g->arena, a, mark), marked);
    line.is_failure = line.count > 0;
    if (mark == FAILURE_LOST_WRITES && a->measures_losses_unequally)
        line.label = "Lost writes, where measured";
    if (mark == FAILURE_SPLIT_BRAIN && line.count == 0)
        line.entries[line.count++] = no_split_brain(a, g->count);
    return line;
}

static bool is_condition_of(const struct factor *factor, const struct factor *also)
{
    return !entrants_differ_by(factor) || factor == also;
}

/* `also` counts as a condition, and can be NULL. The result borrows from the answer. */
static struct grid_cells cells_of(struct arena *arena, const struct answer *a,
                                  const struct factor *also)
{
    const struct factors *factors = &a->factors;
    const uint32_t count = a->count;
    struct grid_cells g
        = {arena, count, *factors, .variant_of = arena_array(arena, count, sizeof *g.variant_of)};
    const struct factor *x = factors_first(factors, FACTOR_X);
    for (unsigned i = 0; i < factors->count; i++) {
        const struct factor *factor = &factors->all[i];
        const bool is_condition = is_condition_of(factor, also);
        g.factors.all[i].role = is_condition ? FACTOR_PANEL : FACTOR_SERIES;
        if (is_condition && factor != x)
            g.conditions[g.condition_count++] = factor;
    }
    if (x != NULL && is_condition_of(x, also))
        g.conditions[g.condition_count++] = x;
    for (uint32_t i = 0; i < count; i++) {
        g.variant_of[i] = factors_level_of(&g.factors, FACTOR_SERIES, i);
        if (g.variant_of[i] >= g.variant_count)
            g.variant_count = g.variant_of[i] + 1;
    }
    return g;
}

const char *headlines_of_stars(struct arena *arena, const struct answer *a,
                               const struct naming *naming)
{
    struct grid_cells g = cells_of(arena, a, NULL);
    g.naming = naming;
    bool *stars = arena_array(arena, g.count, sizeof *stars);
    for (uint32_t i = 0; i < g.count; i++)
        stars[i] = a->outcome.standings[i].has_star;
    const struct headline line = line_of(&g, NULL, stars);
    return line.count > 0 ? headline_joined(arena, &line) : NULL;
}

struct headlines headlines_find(struct arena *arena, const struct answer *a)
{
    const struct grid_cells g = cells_of(arena, a, factors_find(&a->factors, a->timeout_key));
    struct headlines lines = {.count = 0};
    bool is_needed = false;
    for (uint32_t i = 0; i < g.count; i++)
        is_needed |= a->outcome.standings[i].has_star;
    for (enum failure_mark mark = 0; g.condition_count > 0 && mark < FAILURE_MARK_COUNT; mark++) {
        if (mark_words[mark].label == NULL)
            continue;
        const struct headline line = failure_line(&g, a, mark);
        is_needed |= line.is_failure;
        if (line.count > 0)
            lines.all[lines.count++] = line;
    }
    return is_needed ? lines : (struct headlines){.count = 0};
}

static const char *title_of(struct arena *arena, const struct headline *line)
{
    const char *text = arena_format(arena, "%s: %s", line->label, line->entries[0]);
    for (unsigned i = 1; i < line->count; i++)
        text = arena_format(arena, "%s;\n%s", text, line->entries[i]);
    return text;
}

static bool shows_any_rate(const struct answer *a)
{
    for (uint32_t i = 0; i < a->count; i++)
        if (a->facts[i].shows_rate)
            return true;
    return false;
}

/* Short runs miss a rate that is far too high, so counts must not stand beside estimates. NULL if
 * no estimate is too high. */
static const char *rates_sentence(const struct grid_cells *g, const struct answer *a)
{
    bool *is_high = arena_array(g->arena, g->count, sizeof *is_high);
    bool *is_unknown = arena_array(g->arena, g->count, sizeof *is_unknown);
    for (uint32_t i = 0; i < g->count; i++) {
        is_unknown[i] = !a->facts[i].shows_rate;
        is_high[i] = !is_unknown[i] && marks_runs(a, i, FAILURE_FALSE_FAILOVERS) > 0;
    }
    const struct headline high = line_of(g, "Too many false failovers", is_high);
    const struct headline unknown = line_of(g, NULL, is_unknown);
    if (high.count == 0)
        return NULL;
    if (unknown.count == 0)
        return title_of(g->arena, &high);
    return arena_format(g->arena, "%s;\nno estimate %s%s", title_of(g->arena, &high),
                        g->variant_count > 1 ? "for " : "", headline_joined(g->arena, &unknown));
}

/* NULL if no cell has the failure. */
static const char *failure_sentence(const struct grid_cells *g, const struct answer *a,
                                    enum failure_mark mark)
{
    if (mark == FAILURE_FALSE_FAILOVERS && shows_any_rate(a))
        return rates_sentence(g, a);
    const struct headline line = failure_line(g, a, mark);
    return line.is_failure ? title_of(g->arena, &line) : NULL;
}

const char *headlines_title(struct arena *arena, const struct answer *a,
                            const struct naming *naming)
{
    struct grid_cells g = cells_of(arena, a, factors_find(&a->factors, a->timeout_key));
    g.naming = naming;
    struct grid_cells brief = g;
    brief.is_brief = true;
    const char *title = NULL;
    for (enum failure_mark mark = 0; g.condition_count > 0 && mark < FAILURE_MARK_COUNT; mark++) {
        const char *text = failure_sentence(&g, a, mark);
        /* Only the worst problem has a panel, but an unsafe one is also named at its data. */
        if (text == NULL || (title != NULL && mark_words[mark].sign != SIGN_UNSAFE))
            continue;
        const char *before = title != NULL ? arena_format(arena, "%s.\n", title) : "";
        const bool names_variants = g.variant_count > 1; /* or the brief form would name nothing */
        if (names_variants && strlen(before) + strlen(text) > TITLE_BYTES)
            text = failure_sentence(&brief, a, mark);
        if (title != NULL && strlen(before) + strlen(text) > TITLE_BYTES)
            break;
        title = arena_format(arena, "%s%s", before, text);
    }
    return title;
}

const char *headline_joined(struct arena *arena, const struct headline *line)
{
    const char *text = line->entries[0];
    for (unsigned i = 1; i < line->count; i++)
        text = arena_format(arena, "%s; %s", text, line->entries[i]);
    return text;
}
