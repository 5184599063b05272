#include "analysis/runner/scenario_text/rows.h"

#include <math.h>
#include <string.h>

#include "analysis/base/text.h"
#include "analysis/record/phrase_node.h"
#include "scenarios/language/read/describe.h"
#include "scenarios/language/read/links.h"
#include "scenarios/language/text/wording.h"
#include "sim/cluster/needs.h"

#define LEFT_MAX 44      /* columns; a longer left column is not aligned with the others */
#define LEFT_MIN 28      /* the same, if the right column needs the room */
#define SPELT_OUT_MAX 5u /* a longer series of nodes is written as a range */
#define SERIES_MAX 12u
#define FACTOR_ONE 1000u /* see FIELD_FACTOR */

void model_line(struct model *m, const char *format, ...)
{
    struct builder b;
    va_list arguments;
    va_start(arguments, format);
    wording_print_list(builder_open(&b, m->arena), &m->s->wording, format, arguments);
    va_end(arguments);
    const char *text = builder_close(&b);
    if (*text == '\0')
        return;
    fprintf(m->out, "  %-*s  %s\n", text_field(m->label, MODEL_LABEL_MAX), m->label, text);
    m->label = "";
}

void model_pairs(struct model *m, const struct model_pair *pairs, unsigned count)
{
    int width = 0, room = LEFT_MAX;
    for (unsigned i = 0; i < count; i++) {
        const int beside = MODEL_COLUMNS - MODEL_INDENT - 3 - text_width(pairs[i].right);
        room = beside < room ? beside : room;
    }
    room = room > LEFT_MIN ? room : LEFT_MIN;
    for (unsigned i = 0; i < count; i++)
        if (text_width(pairs[i].left) > width && text_width(pairs[i].left) <= room)
            width = text_width(pairs[i].left);
    for (unsigned i = 0; i < count; i++) {
        const int gap = width - text_width(pairs[i].left);
        model_line(m, "%s%*s%s", pairs[i].left, gap < 0 ? 0 : gap + 3, gap < 0 ? ": " : "",
                   pairs[i].right);
    }
}

const char *model_join(const struct model *m, const char *first, const char *between,
                       const char *second)
{
    return TEXT(m, "%s%s%s", first, *first != '\0' && *second != '\0' ? between : "", second);
}

const char *model_worded(const struct model *m, const char *text)
{
    char worded[WORDING_TEXT_MAX];
    return TEXT(m, "%s", wording_text(worded, &m->s->wording, text));
}

/* ---- Values ---------------------------------------------------------------------------------- */

/* The largest unit in which the time needs no long fraction. A misreading can be in the fourth
 * digit, as in 600.1 s, so this is more exact than phrase_time(). */
struct phrase model_range(struct sim_range range)
{
    static const struct {
        const char *name;
        sim_ns size, least, step; /* both ends are multiples of `step` */
    } units[] = {{"days", DAY, 2 * DAY, DAY},
                 {"h", HOUR, HOUR, HOUR},
                 {"min", MINUTE, 3 * MINUTE, MINUTE},
                 {"s", SECOND, SECOND, 1},
                 {"ms", SECOND / 1000, 1, 1}};
    for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
        const double size = (double) units[i].size;
        if (range.max < units[i].least || range.min % units[i].step != 0
            || range.max % units[i].step != 0)
            continue;
        if (range.min == range.max)
            return phrase_format("%.6g %s", (double) range.max / size, units[i].name);
        return phrase_format("%.6g..%.6g %s", (double) range.min / size, (double) range.max / size,
                             units[i].name);
    }
    return phrase_format("%.6g s", (double) range.min / (double) SECOND);
}

struct phrase model_time(sim_ns time)
{
    return model_range((struct sim_range){time, time});
}

struct phrase model_rate(uint64_t rate)
{
    return phrase_format("%.4g %%", (double) rate * 100 / 4294967296.0);
}

static const char *as_written(const struct model *m, const struct field *field, const void *base)
{
    char text[256];
    field_write(text, sizeof text, field, base, m->s);
    return TEXT(m, "%s", text);
}

const char *model_distribution(const struct model *m, const struct distribution *d)
{
    const bool is_drawn_mean = d->kind == DISTRIBUTION_EXPONENTIAL && d->a % MICROSECOND != 0;
    if (is_drawn_mean) /* by `chaos`, to the nanosecond */
        return TEXT(m, "exponential(%s)", phrase_time(d->a).text);
    if (d->kind != DISTRIBUTION_CONSTANT && d->kind != DISTRIBUTION_UNIFORM)
        return as_written(m, &(struct field){.type = FIELD_DISTRIBUTION}, d);
    const struct sim_range range = {d->a, d->kind == DISTRIBUTION_UNIFORM ? d->b : d->a};
    return TEXT(m, "%s", model_range(range).text);
}

const char *model_value(const struct model *m, const struct field *field, const void *base)
{
    const void *value = (const char *) base + field->offset;
    switch (field->type) {
    case FIELD_DURATION:
    case FIELD_SIGNED: {
        const sim_ns time = *(const sim_ns *) value;
        return TEXT(m, "%s%s", time < 0 ? "-" : "", model_time(time < 0 ? -time : time).text);
    }
    case FIELD_FACTOR:
        return *(const uint32_t *) value <= FACTOR_ONE
                   ? TEXT(m, "%.4g %%", *(const uint32_t *) value * 100.0 / FACTOR_ONE)
                   : as_written(m, field, base);
    case FIELD_DRIFT: {
        const double ppm = (double) *(const int64_t *) value / 1e3;
        return fabs(ppm) < 1e3 ? as_written(m, field, base) : TEXT(m, "%g %%", ppm / 1e4);
    }
    case FIELD_RANGE:
        return TEXT(m, "%s", model_range(*(const struct sim_range *) value).text);
    case FIELD_RATE:
        return TEXT(m, "%s", model_rate(*(const uint64_t *) value).text);
    case FIELD_DISTRIBUTION:
        return model_distribution(m, value);
    default:
        return as_written(m, field, base);
    }
}

const char *model_yaml(const struct model *m, const struct yaml *value)
{
    struct builder b;
    FILE *out = builder_open(&b, m->arena);
    if (value->kind == YAML_SCALAR)
        fprintf(out, "%.*s", (int) strcspn(value->text, "\n"), value->text);
    else
        yaml_write(out, value);
    return builder_close(&b);
}

/* ---- Nodes ----------------------------------------------------------------------------------- */

static node_id first_spare(const struct model *m)
{
    return m->is_in_run ? m->s->nodes : scenario_first_members(m->s);
}

enum node_class model_class(const struct model *m, node_id id)
{
    if (id >= m->s->nodes)
        return CLASS_SERVICE;
    return id < first_spare(m) ? CLASS_MEMBER : CLASS_SPARE;
}

/* The nodes from `first` to before `end`. A `noun`, unless it is NULL, stands before them. */
static const char *series_of(const struct model *m, const bool *is_in, node_id first, node_id end,
                             const char *noun)
{
    const char *text = "";
    unsigned written = 0, omitted = 0;
    bool has_range = false;
    for (node_id id = first; id < end; id++) {
        if (!is_in[id])
            continue;
        if (written++ >= SERIES_MAX) {
            omitted++;
            continue;
        }
        node_id last = id;
        while (last + 1 < end && is_in[last + 1])
            last++;
        text = model_join(m, text, m->is_brief ? ", " : " ", phrase_node(m->s, id).text);
        if (last - id >= SPELT_OUT_MAX) {
            text = model_join(m, text, "..", phrase_node(m->s, last).text);
            id = last;
            has_range = true;
        }
    }
    if (noun != NULL && written > 0)
        text = TEXT(m, "the %s%s %s", noun, written > 1 || has_range ? "s" : "", text);
    return omitted > 0 ? TEXT(m, "%s and %u more", text, omitted) : text;
}

static const char *service_noun(const struct scenario *s)
{
    if (needs_of(s).what == NEEDS_STORE)
        return s->services > 1 ? "store node" : "store";
    return s->algorithm->service_title != NULL ? s->algorithm->service_title : "service";
}

const char *model_nodes(const struct model *m, const bool *is_in)
{
    const struct scenario *s = m->s;
    const node_id spares = first_spare(m);
    const char *text = model_join(m, series_of(m, is_in, 0, spares, NULL), " and ",
                                  series_of(m, is_in, spares, s->nodes, "spare"));
    return model_join(m, text, " and ",
                      series_of(m, is_in, s->nodes, s->nodes + s->services, service_noun(s)));
}

const char *model_services(const struct model *m)
{
    if (needs_of(m->s).what == NEEDS_STORE)
        return "the store";
    return TEXT(m, "the %s%s", service_noun(m->s), m->s->services > 1 ? "s" : "");
}

const char *model_selector(const struct model *m, const struct selector *selector, bool *is_plural)
{
    static const struct {
        const char *text;
        bool is_plural;
    } words[SELECTOR_LEADER_REGION + 1]
        = {[SELECTOR_LEADER] = {"the leader", false},
           [SELECTOR_FOLLOWER] = {"a random follower", false},
           [SELECTOR_RANDOM] = {"a random node", false},
           [SELECTOR_CRASHED] = {"all nodes that are down", true},
           [SELECTOR_ALL] = {"all members", true},
           [SELECTOR_MAJORITY] = {"the nodes of a random majority", true},
           [SELECTOR_MINORITY] = {"the nodes of a random minority", true},
           [SELECTOR_STORE_LEADER] = {"the store's leader", false},
           [SELECTOR_SPARE] = {"a spare", false},
           [SELECTOR_LEARNER] = {"a learner", false},
           [SELECTOR_ACTOR] = {"that node", false},
           [SELECTOR_HIGHEST] = {"the highest member", false},
           [SELECTOR_LOWEST] = {"the lowest member", false},
           [SELECTOR_LEADER_REGION] = {"the nodes of the leader's region", true}};
    const struct scenario *s = m->s;
    bool *is_in = arena_array(m->arena, s->nodes + s->services, sizeof *is_in);
    const char *roles = "";
    unsigned count = 0;
    for (uint32_t i = 0; i < selector->count; i++) {
        const struct selector_item *item = &selector->items[i];
        const bool has_words = words[item->kind].text != NULL;
        if (has_words || item->kind == SELECTOR_NAMED) {
            roles = model_join(m, roles, " and ",
                               has_words ? model_worded(m, words[item->kind].text)
                                         : s->step_names[item->index]);
            count += words[item->kind].is_plural ? 2 : 1;
            continue;
        }
        if (m->is_brief && item->kind == SELECTOR_REGION) { /* its nodes can differ by variant */
            roles = model_join(m, roles, " and ", s->regions[item->index].name);
            count++;
            continue;
        }
        const bool has_no_other_services = s->services == 0 || needs_of(s).what == NEEDS_STORE;
        if (m->is_brief && item->kind == SELECTOR_STORE && has_no_other_services) {
            roles = model_join(m, roles, " and ", "the store");
            count++;
            continue;
        }
        const bool is_node = item->kind == SELECTOR_NODE;
        const node_id first = is_node ? item->index : 0;
        for (node_id id = first; id < (is_node ? first + 1 : s->nodes + s->services); id++)
            if (!is_in[id] && names_node(s, &(struct selector){item, 1}, id)) {
                is_in[id] = true;
                count++;
            }
    }
    if (is_plural != NULL)
        *is_plural = count > 1;
    return count == 0 ? "no node" : model_join(m, roles, " and ", model_nodes(m, is_in));
}
