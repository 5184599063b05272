/* The rows `topology`, `round trips` and `messages`. */
#include <string.h>

#include "analysis/record/phrase_node.h"
#include "analysis/runner/scenario_text/rows.h"
#include "scenarios/language/read/links.h"
#include "scenarios/language/read/reader.h"

#define PLACES_MAX 64u /* all pairs are compared */
#define TRIPS_MAX 6u   /* the pairs of four regions */
#define LOSSES_MAX 3u

/* Nodes to which the same latencies apply. */
struct place {
    const char *name;
    node_id first, second; /* `second` is NODE_NONE if the place has one node */
    uint32_t region;
    const struct distribution *latency_to[PLACES_MAX]; /* each other place */
};

struct places {
    struct place all[PLACES_MAX];
    unsigned count;
    bool is_cut; /* there are more */
};

static void mark_named(const struct selector *selector, bool *is_named)
{
    for (uint32_t i = 0; i < selector->count; i++)
        if (selector->items[i].kind == SELECTOR_NODE)
            is_named[selector->items[i].index] = true;
}

static const char *name_of_place(const struct model *m, node_id id, bool has_named)
{
    const struct scenario *s = m->s;
    if (s->region_of[id] != NODE_NONE)
        return TEXT(m, "%s%s", has_named ? "rest of " : "", s->regions[s->region_of[id]].name);
    return id >= s->nodes ? model_services(m) : "other nodes";
}

/* A node that a link names is a place of its own. The others form one for each region. Outside the
 * regions, members and services form one each. */
static void find_places(const struct model *m, struct places *p)
{
    const struct scenario *s = m->s;
    bool *is_named = arena_array(m->arena, scenario_node_total(s), sizeof *is_named);
    bool *has_named = arena_array(m->arena, s->region_count + 2, sizeof *has_named);
    struct place **shared
        = (struct place **) arena_array(m->arena, s->region_count + 2, sizeof *shared);
    for (uint32_t i = 0; i < s->link_count; i++)
        if (s->links[i].conditions.has_latency) {
            mark_named(&s->links[i].from, is_named);
            mark_named(&s->links[i].to, is_named);
        }
    for (node_id id = 0; id < s->nodes + s->services; id++)
        if (is_named[id] && s->region_of[id] != NODE_NONE)
            has_named[s->region_of[id]] = true;
    for (node_id id = 0; id < s->nodes + s->services; id++) {
        const uint32_t region = s->region_of[id];
        const uint32_t key = region != NODE_NONE ? region : s->region_count + (id >= s->nodes);
        if (!is_named[id] && shared[key] != NULL) {
            shared[key]->second = id;
        } else if (p->count == PLACES_MAX) {
            p->is_cut = true;
        } else {
            const char *name = is_named[id] ? TEXT(m, "%s", phrase_node(s, id).text)
                                            : name_of_place(m, id, has_named[key]);
            p->all[p->count++] = (struct place){name, id, NODE_NONE, .region = region};
            if (!is_named[id])
                shared[key] = &p->all[p->count - 1];
        }
    }
}

/* As latency_between(), but in one pass, because a file can have a rule for each pair of nodes. */
static void find_latencies(const struct scenario *s, struct places *p)
{
    for (struct place *a = p->all; a < p->all + p->count; a++) {
        for (unsigned b = 0; b < p->count; b++)
            a->latency_to[b] = &s->network.latency;
        for (uint32_t i = 0; i < s->link_count; i++) {
            const struct link_rule *rule = &s->links[i];
            if (!rule->conditions.has_latency || !names_node(s, &rule->from, a->first))
                continue;
            for (unsigned b = 0; b < p->count; b++)
                if (names_node(s, &rule->to, p->all[b].first))
                    a->latency_to[b] = &rule->conditions.latency;
        }
    }
}

struct trip {
    const struct place *a, *b;
    const struct distribution *there, *back;
};

static sim_ns mean_of(struct trip t)
{
    return sim_add(distribution_mean(t.there), distribution_mean(t.back));
}

static bool is_bounded(const struct distribution *d)
{
    return d->kind == DISTRIBUTION_CONSTANT || d->kind == DISTRIBUTION_UNIFORM;
}

static sim_ns upper_end(const struct distribution *d)
{
    return d->kind == DISTRIBUTION_UNIFORM ? d->b : d->a;
}

static const char *time_of(const struct model *m, struct trip t)
{
    const char *there = model_distribution(m, t.there), *back = model_distribution(m, t.back);
    const bool has_range = is_bounded(t.there) && is_bounded(t.back);
    const struct sim_range range
        = {sim_add(t.there->a, t.back->a), sim_add(upper_end(t.there), upper_end(t.back))};
    const char *sum = has_range ? TEXT(m, "%s", model_range(range).text)
                                : TEXT(m, "%s on average", phrase_time(mean_of(t)).text);
    if (strcmp(there, back) != 0)
        return TEXT(m, "%s (%s there, %s back)", sum, there, back);
    return has_range ? sum : TEXT(m, "%s (each way %s)", sum, there);
}

static struct model_pair pair_of(const struct model *m, struct trip t, const char *prefix)
{
    return (struct model_pair){t.a == t.b ? TEXT(m, "%sinside %s", prefix, t.a->name)
                                          : TEXT(m, "%s%s - %s", prefix, t.a->name, t.b->name),
                               time_of(m, t)};
}

struct trips {
    struct trip first[TRIPS_MAX], shortest, longest;
    unsigned count;
    /* Where `network.latency` applies; these trips are not in the list. */
    bool is_usual_inside, is_usual_to_services, is_usual_elsewhere;
};

static void add_trip(const struct scenario *s, struct trips *all, const struct places *p,
                     unsigned from, unsigned to)
{
    const struct place *a = &p->all[from], *b = &p->all[to];
    struct trip t = {a, b, a->latency_to[to], b->latency_to[from]};
    if (a == b && a->second == NODE_NONE)
        return;
    if (a == b) {
        t.there = latency_between(s, a->first, a->second);
        t.back = latency_between(s, a->second, a->first);
    }
    const bool has_regions = a->region != NODE_NONE && b->region != NODE_NONE;
    const bool is_usual = t.there == &s->network.latency && t.back == t.there;
    if (is_usual && has_regions && a->region == b->region) {
        all->is_usual_inside = true;
    } else if (is_usual && !has_regions) {
        const bool is_to_service = b->region == NODE_NONE && b->first >= s->nodes;
        *(is_to_service ? &all->is_usual_to_services : &all->is_usual_elsewhere) = true;
    } else {
        if (all->count == 0 || mean_of(t) < mean_of(all->shortest))
            all->shortest = t;
        if (all->count == 0 || mean_of(t) >= mean_of(all->longest))
            all->longest = t;
        if (all->count++ < TRIPS_MAX)
            all->first[all->count - 1] = t;
    }
}

static const char *where_usual(const struct model *m, const struct trips *all)
{
    if (m->s->region_count == 0)
        return all->is_usual_elsewhere || all->is_usual_to_services ? "other links" : "";
    const char *text = all->is_usual_inside ? "inside a region" : "";
    if (all->is_usual_elsewhere)
        return model_join(m, text, ", and ", "to nodes in no region");
    return all->is_usual_to_services
               ? model_join(m, text, ", and ", TEXT(m, "to %s", model_services(m)))
               : text;
}

static void write_round_trips(struct model *m)
{
    const struct scenario *s = m->s;
    struct places places = {0};
    struct trips all = {0};
    find_places(m, &places);
    find_latencies(s, &places);
    for (unsigned a = 0; a < places.count; a++)
        for (unsigned b = a; b < places.count; b++)
            add_trip(s, &all, &places, a, b);
    const char *usual
        = time_of(m, (struct trip){.there = &s->network.latency, .back = &s->network.latency});
    const struct model_pair others = {where_usual(m, &all), usual};
    struct model_pair pairs[TRIPS_MAX + 1] = {others};
    unsigned count = *others.left != '\0' && s->region_count > 0;
    m->label = "round trips";
    if (all.count == 0 && !places.is_cut) {
        model_line(m, "%s", usual);
        return;
    }
    for (unsigned i = 0; all.count <= TRIPS_MAX && i < all.count; i++)
        pairs[count++] = pair_of(m, all.first[i], "");
    if (all.count > TRIPS_MAX) {
        pairs[count++] = pair_of(m, all.shortest, TEXT(m, "shortest of %u: ", all.count));
        pairs[count++] = pair_of(m, all.longest, "longest: ");
    }
    if (*others.left != '\0' && s->region_count == 0)
        pairs[count++] = others;
    model_pairs(m, pairs, count);
    if (places.is_cut)
        model_line(m, "(only the first %u regions and nodes were compared)", PLACES_MAX);
}

/* ---- Messages -------------------------------------------------------------------------------- */

static const char *loss_words(const struct model *m, const struct link_conditions *c,
                              bool tells_zero)
{
    const char *text = "";
    if (c->has_burst)
        text = TEXT(m, "bursts lose %s, otherwise %s are lost", model_rate(c->burst.loss_bad).text,
                    model_rate(c->burst.loss_good).text);
    else if (c->has_loss && c->loss > 0)
        text = TEXT(m, "%s are lost", model_rate(c->loss).text);
    else if (c->has_loss || tells_zero)
        text = "none are lost";
    if (c->has_duplicate && c->duplicate > 0 && m->s->transport == TRANSPORT_DATAGRAM)
        return model_join(m, text, ", ", TEXT(m, "%s arrive twice", model_rate(c->duplicate).text));
    return text;
}

static bool are_same(const struct selector *a, const struct selector *b)
{
    return a->count == b->count && memcmp(a->items, b->items, a->count * sizeof *a->items) == 0;
}

static void write_messages(struct model *m)
{
    const struct scenario *s = m->s;
    unsigned count = 0;
    m->label = "messages";
    const bool has_loss = s->network.has_burst || s->network.loss > 0;
    const char *except = !has_loss && *model_loss_briefly(m) != '\0' ? ", except:" : "";
    if (s->transport != TRANSPORT_TCP)
        model_line(m, "datagrams%s; %s%s", s->fifo ? ", in order" : "",
                   loss_words(m, &s->network, true), except);
    else if (has_loss)
        model_line(m, "TCP; of its packets, %s and then retransmitted",
                   loss_words(m, &s->network, true));
    else
        model_line(m, "TCP; no packet loss%s", except);
    for (uint32_t i = 0; i < s->link_count; i++) {
        const struct link_rule *rule = &s->links[i], *next = rule + 1;
        const char *loss = loss_words(m, &rule->conditions, false);
        const bool is_mutual = i + 1 < s->link_count && are_same(&rule->from, &next->to)
                               && are_same(&rule->to, &next->from)
                               && strcmp(loss, loss_words(m, &next->conditions, false)) == 0;
        i += is_mutual;
        if (*loss != '\0' && count++ < LOSSES_MAX)
            model_line(
                m, is_mutual ? "between %s and %s, %s" : "in the direction from %s to %s, %s",
                model_selector(m, &rule->from, NULL), model_selector(m, &rule->to, NULL), loss);
    }
    if (count > LOSSES_MAX)
        model_line(m, "and %u more", count - LOSSES_MAX);
}

const char *model_loss_briefly(const struct model *m)
{
    const struct scenario *s = m->s;
    for (uint32_t i = 0; i < s->link_count; i++) {
        const struct link_conditions *own = &s->links[i].conditions;
        if (own->has_burst || (own->has_loss && own->loss != s->network.loss))
            return "loss that depends on the link";
    }
    if (s->network.has_burst)
        return "loss in bursts";
    return s->network.loss > 0 ? TEXT(m, "%s loss", model_rate(s->network.loss).text) : "";
}

/* ---- Topology -------------------------------------------------------------------------------- */

#define LABELS_SHOWN_MAX 8u

/* Of many labels, it shows the first ones and the last. */
static void write_labels(struct model *m, const char *const *labels)
{
    const node_id last = m->s->nodes - 1;
    const char *text = "";
    for (node_id id = 0; id < last && id + 1 < LABELS_SHOWN_MAX; id++)
        text = TEXT(m, "%sn%u = %s, ", text, id + 1, labels[id]);
    model_line(m, "in the file, %s%sn%u = %s", text, last >= LABELS_SHOWN_MAX ? "…, " : "",
               last + 1, labels[last]);
}

static void write_topology(struct model *m)
{
    const struct scenario *s = m->s;
    if (!scenario_has_topology(s))
        return;
    uint64_t edges = (uint64_t) s->nodes * (s->nodes - 1) / 2;
    uint32_t diameter = s->nodes > 1 ? 1 : 0;
    m->label = "topology";
    if (s->topology != NULL) {
        edges = s->topology->edge_count;
        diameter = s->topology->diameter;
    } else if (strcmp(s->topology_name, "complete") != 0) {
        model_line(m, "%s, which `%s` keeps itself", s->topology_name, s->algorithm->name);
        return;
    }
    model_line(m, "%s: %s, diameter %u", s->topology_name, phrase_counted(edges, "edge").text,
               diameter);
    if (s->graph_labels != NULL)
        write_labels(m, s->graph_labels);
}

void model_network(struct model *m)
{
    write_topology(m);
    write_round_trips(m);
    write_messages(m);
}
