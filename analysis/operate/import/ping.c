#include "analysis/operate/import/ping.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/distinct.h"
#include "analysis/base/phrase.h"
#include "analysis/operate/import/sites.h"
#include "scenarios/language/samples/times.h"
#include "scenarios/language/text/units.h"

#define PINGS_ENOUGH 100u
#define TIMES_SHORT 24u /* so many different times fit a few lines */
#define GUESSED_NODES_MAX 32u
#define NO_PLACE 0u /* of a site without a member */
/* One-way latencies of a ping to the own machine. Windows shows no round trip below 1 ms. */
#define LOOPBACK_USUAL (50 * MICROSECOND)
#define LOOPBACK_MAX (500 * MICROSECOND)

/* ---- Values -------------------------------------------------------------------------------- */

/* `limit` 1000 leaves three digits, which is more than a ping can tell. */
static sim_ns rounded(sim_ns time, sim_ns limit)
{
    sim_ns unit = 1;
    while (time / unit >= limit)
        unit *= 10;
    return (time + unit / 2) / unit * unit;
}

const char *samples_text(struct arena *arena, const int64_t *times, uint32_t count)
{
    char time[UNIT_TEXT_MAX];
    struct builder b;
    uint32_t different = 1;
    for (uint32_t i = 1; i < count; i++)
        different += rounded(times[i], 1000) != rounded(times[i - 1], 1000);
    write_duration(time, rounded(times[0], 1000));
    if (different == 1)
        return arena_format(arena, "%s", time);
    const sim_ns limit = different > TIMES_SHORT ? 100 : 1000;
    FILE *out = builder_open(&b, arena);
    for (uint32_t i = 0, end = 0; i < count; i = end) {
        while (end < count && rounded(times[end], limit) == rounded(times[i], limit))
            end++;
        write_duration(time, rounded(times[i], limit));
        fprintf(out, "%s%s", i > 0 ? ", " : "", time);
        if (end - i > 1)
            fprintf(out, " x%u", end - i);
    }
    return arena_format(arena, "\"empirical(%s)\"", builder_close(&b));
}

static void describe(struct arena *arena, const int64_t *times, uint32_t count, double lost,
                     struct ping_values *into)
{
    into->latency = samples_text(arena, times, count);
    into->loss
        = lost > 1e-5 && lost < 1 ? arena_format(arena, "%.3g%%", loss_each_way(lost) * 100) : "";
}

/* All measurements together. */
static void describe_all(struct arena *arena, const struct measurements *m,
                         struct ping_values *into)
{
    size_t count = 0, at = 0, known = 0;
    double lost = 0;
    for (uint32_t i = 0; i < m->count; i++)
        count += m->list[i].count;
    int64_t *times = arena_array(arena, count, sizeof *times);
    for (uint32_t i = 0; i < m->count; i++) {
        if (m->list[i].count > 0)
            memcpy(times + at, m->list[i].times, m->list[i].count * sizeof *times);
        at += m->list[i].count;
        if (!isnan(m->list[i].lost)) {
            lost += m->list[i].lost;
            known++;
        }
    }
    times_sort(times, count);
    lost = known > 0 ? lost / (double) known : 0;
    describe(arena, times, (uint32_t) count, m->is_one_way ? loss_of_round_trips(lost) : lost,
             into);
}

/* ---- Members ------------------------------------------------------------------------------- */

static uint32_t find_member(const struct cluster *c, const struct measured *m)
{
    const uint32_t node = cluster_node(c, m->to);
    return node < c->nodes.count ? node : cluster_node(c, m->address);
}

static struct ping_link *new_link(struct ping *p, const char *from, const char *to)
{
    p->links[p->link_count] = (struct ping_link){.from = from, .to = to};
    return &p->links[p->link_count++];
}

/* A link without a loss of its own would get that of all links. */
static void keep_lossless(const struct ping *p, struct ping_link *link)
{
    if (*link->values.loss == '\0' && *p->all.loss != '\0')
        link->values.loss = "0%";
}

/* ---- From one machine ---------------------------------------------------------------------- */

static void note_doubts(struct cluster *c, const struct item *place, const struct measured *one)
{
    const uint32_t sent = one->sent > one->count ? one->sent : one->count;
    if (one->doubt != NULL)
        cluster_note(c, place, "%s", one->doubt);
    if (sent < PINGS_ENOUGH)
        cluster_note(c, place,
                     "%u %s little about loss and rare delays; measure at least %u, better 1000",
                     sent, plural(sent, "ping says", "pings say"), PINGS_ENOUGH);
}

/* Leaves out hosts that did not answer, and other hosts if there are members, too. */
static void keep_members(struct cluster *c, struct measurements *m)
{
    bool known = true, matched = false;
    uint32_t kept = 0;
    for (uint32_t i = 1; i < c->nodes.count; i++)
        known &= *member_label(&c->members[i]) != '\0';
    for (uint32_t i = 0; i < m->count; i++)
        matched |= m->list[i].count > 0 && find_member(c, &m->list[i]) < c->nodes.count;
    for (uint32_t i = 0; i < m->count; i++) {
        const struct measured *one = &m->list[i];
        const struct item place = {.file = m->file, .line = one->line};
        const bool is_unmatched
            = known && *one->to != '\0' && find_member(c, one) == c->nodes.count;
        if (one->count == 0 && *one->to != '\0')
            cluster_note(c, &place, "`%.60s` did not answer", one->to);
        else if (is_unmatched)
            cluster_note(c, &place, "`%.60s` is not a member of the cluster, %s", one->to,
                         matched ? "so its times are left out"
                                 : "but its times stand for all links");
        if (one->count == 0 || (is_unmatched && matched))
            continue;
        note_doubts(c, &place, one);
        m->list[kept++] = *one;
    }
    m->count = kept;
}

static void link_nodes(struct cluster *c, struct ping *p, uint32_t a, uint32_t b,
                       const struct measured *one, const char *comment)
{
    struct ping_link *link
        = new_link(p, arena_format(&c->arena, "n%u", a + 1), arena_format(&c->arena, "n%u", b + 1));
    describe(&c->arena, one->times, one->count, one->lost, &link->values);
    link->comment = comment;
    keep_lossless(p, link);
}

static int64_t median_of(const struct measured *one)
{
    return one->times[one->count / 2];
}

static struct measured *nearest_of(const struct measurements *m)
{
    struct measured *nearest = &m->list[0];
    for (uint32_t i = 0; i < m->count; i++)
        nearest = median_of(&m->list[i]) < median_of(nearest) ? &m->list[i] : nearest;
    return nearest;
}

static bool has_all_members(const struct cluster *c, const struct measurements *m)
{
    for (uint32_t node = 0; node < c->nodes.count; node++) {
        uint32_t i = 0;
        while (i < m->count && find_member(c, &m->list[i]) != node)
            i++;
        if (i == m->count)
            return false;
    }
    return true;
}

/* A loop over the members also pings the one that runs it. That is the nearest one, if all members
 * answered, or if the configuration is its own. */
static void drop_own_ping(struct cluster *c, struct measurements *m)
{
    struct measured *nearest = nearest_of(m);
    const uint32_t node = find_member(c, nearest);
    if (m->count < 2 || node == c->nodes.count)
        return;
    const bool is_configured = c->config_count == 1 && c->configs[0].node == node;
    const bool is_own = (median_of(nearest) <= LOOPBACK_MAX && has_all_members(c, m))
                        || (is_configured && median_of(nearest) <= LOOPBACK_USUAL);
    if (!is_own)
        return;
    cluster_note(c, &(struct item){.file = m->file, .line = nearest->line},
                 "`%.60s` seems to be the member that sent the pings, so its times are left out",
                 nearest->to);
    m->count--;
    memmove(nearest, nearest + 1, (size_t) (m->list + m->count - nearest) * sizeof *nearest);
}

/* The member that asked is the only one that was not asked. Between two others, the latency lies
 * between the difference and the sum of their own; the greater of the two is the middle. */
static void match_hosts(struct cluster *c, struct measurements *m, struct ping *into)
{
    const uint32_t nodes = c->nodes.count;
    const struct measured **to = arena_array(&c->arena, nodes + 1, sizeof(struct measured *));
    keep_members(c, m);
    drop_own_ping(c, m);
    describe_all(&c->arena, m, &into->all);
    uint32_t own = 0, unasked = 0;
    for (uint32_t i = 0; i < m->count; i++)
        to[find_member(c, &m->list[i])] = &m->list[i];
    for (uint32_t i = 0; i < nodes; i++) {
        own = to[i] == NULL ? i : own;
        unasked += to[i] == NULL;
    }
    into->comment = arena_format(&c->arena, "%s: half of a round trip%s", m->file->shown,
                                 nodes > 2 ? "; also for links that were not measured" : "");
    if (unasked != 1 && m->count > 1)
        cluster_note(c, &(struct item){.file = m->file},
                     "Conclave cannot tell which links these are, so each link gets all times; "
                     "ping all other members from one member, by the names in the configuration");
    if (unasked != 1 || nodes < 3)
        return;
    const struct measured *nearest = nearest_of(m);
    if (nodes <= GUESSED_NODES_MAX)
        describe(&c->arena, nearest->times, nearest->count, nearest->lost, &into->all);
    for (uint32_t i = 0; i < nodes; i++)
        if (to[i] != NULL)
            link_nodes(c, into, own, i, to[i], NULL);
    for (uint32_t a = 0; nodes <= GUESSED_NODES_MAX && a < nodes; a++)
        for (uint32_t b = a + 1; to[a] != NULL && b < nodes; b++) {
            const uint32_t far = to[b] != NULL && median_of(to[b]) > median_of(to[a]) ? b : a;
            if (to[b] != NULL)
                link_nodes(
                    c, into, a, b, to[far],
                    arena_format(&c->arena, "not measured: like n%u to n%u", own + 1, far + 1));
        }
}

/* ---- Between sites ------------------------------------------------------------------------- */

/* Of `east-us` and `east-us-2`, only the longer one is the site of `db-east-us-2`. */
static bool is_at_site(const struct cluster *c, const struct measurements *m, uint32_t node,
                       const char *site)
{
    if (site_is_member(c, node, site))
        return true;
    if (!site_names_member(c, node, site))
        return false;
    for (uint32_t i = 0; i < m->site_count; i++) {
        const char *other = m->sites[i];
        const bool is_longer = site_is_part_of(site, other) && !site_is_part_of(other, site);
        if (is_longer && site_names_member(c, node, other))
            return false;
    }
    return true;
}

/* The name of a site in the scenario: the member, or a region if several members are there. NULL:
 * no member is there. */
static const char *place_of(struct cluster *c, struct ping *p, const struct measurements *m,
                            const char *site)
{
    struct arena *arena = &c->arena;
    const char *nodes = "", *name = NULL;
    uint32_t count = 0;
    for (uint32_t i = 0; i < c->nodes.count; i++) {
        if (!is_at_site(c, m, i, site))
            continue;
        nodes = arena_format(arena, "%s%sn%u", nodes, count++ > 0 ? ", " : "", i + 1);
        name = count == 1 ? nodes : name;
    }
    p->placed += count;
    if (count < 2)
        return name;
    site = site_hyphenated(arena, site);
    for (uint32_t i = 0; i < p->region_count; i++)
        if (strcmp(p->regions[i].name, site) == 0)
            return site;
    if (site[strspn(site, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_")]
        != '\0')
        return NULL;
    p->regions[p->region_count++] = (struct ping_region){site, nodes};
    return site;
}

/* The cells of two places. Only one-way times can be in `back`, as both directions of a pair share
 * their round trip. */
struct pair {
    uint32_t from, to; /* numbers of places, as in the first cell */
    struct measurements forth, back;
};

/* What the table has named so far. A table of 200 sites has 40 000 cells, so nothing may be
 * searched for each of them. */
struct sites {
    const struct measurements *table;
    struct distinct names;  /* `value` is the number of the place */
    struct distinct places; /* names in the scenario; NO_PLACE is "" */
    struct distinct keys;   /* of `pairs`: two places, the lower number first */
    struct pair *pairs;
    uint32_t pair_count;
    struct item *unmatched; /* the name and line of each site without a member */
    uint32_t unmatched_count;
};

/* The number of the site's place. */
static uint32_t find_place(struct cluster *c, struct ping *p, struct sites *s, unsigned line,
                           const char *site)
{
    const uint32_t known = s->names.count;
    struct distinct_text *name = distinct_entry(&s->names, site, strlen(site));
    (void) distinct_entry(&s->places, "", 0);
    if (s->names.count == known)
        return name->value;
    const char *text = place_of(c, p, s->table, site);
    if (text == NULL)
        ARRAY_APPEND(&c->arena, s->unmatched, s->unmatched_count,
                     (struct item){.name = site, .line = line});
    name->value = distinct_entry(&s->places, or_empty(text), strlen(or_empty(text)))->number;
    return name->value;
}

static struct pair *find_pair(struct arena *arena, struct sites *s, uint32_t from, uint32_t to)
{
    const uint32_t key[] = {from < to ? from : to, from < to ? to : from};
    const uint32_t number = distinct_entry(&s->keys, key, sizeof key)->number;
    if (number == s->pair_count)
        ARRAY_APPEND(arena, s->pairs, s->pair_count, (struct pair){.from = from, .to = to});
    return &s->pairs[number];
}

static void match_cells(struct cluster *c, const struct measurements *m, struct ping *into,
                        struct sites *s, struct measurements *inside)
{
    for (uint32_t i = 0; i < m->count; i++) {
        const struct measured *one = &m->list[i];
        const uint32_t from = find_place(c, into, s, one->line, one->from);
        const uint32_t to = find_place(c, into, s, one->line, one->to);
        if (from == NO_PLACE || to == NO_PLACE)
            continue;
        struct measurements *cells = inside;
        if (from != to) {
            struct pair *pair = find_pair(&c->arena, s, from, to);
            cells = m->is_one_way && from != pair->from ? &pair->back : &pair->forth;
        }
        cells->is_one_way = m->is_one_way;
        ARRAY_APPEND(&c->arena, cells->list, cells->count, *one);
    }
}

static void link_pair(struct arena *arena, struct ping *p, const struct sites *s,
                      const struct pair *pair)
{
    const char *from = arena_format(arena, "%s", s->places.texts[pair->from].text);
    const char *to = arena_format(arena, "%s", s->places.texts[pair->to].text);
    struct ping_link *forth = new_link(p, from, to);
    struct ping_values back;
    describe_all(arena, &pair->forth, &forth->values);
    if (pair->back.count == 0)
        return;
    describe_all(arena, &pair->back, &back);
    forth->is_directed = strcmp(forth->values.latency, back.latency) != 0
                         || strcmp(forth->values.loss, back.loss) != 0;
    if (forth->is_directed)
        p->links[p->link_count++] = (struct ping_link){to, from, back, .is_directed = true};
}

static bool match_sites(struct cluster *c, const struct measurements *m, struct ping *into)
{
    struct measurements inside = {.file = m->file};
    struct sites sites = {.table = m};
    match_cells(c, m, into, &sites, &inside);
    for (uint32_t i = 0; i < sites.pair_count; i++)
        link_pair(&c->arena, into, &sites, &sites.pairs[i]);
    /* Without any link, the file can be of another kind, and its words can be secrets. */
    for (uint32_t i = 0; into->link_count > 0 && i < sites.unmatched_count; i++)
        diagnostics_add(c->input.notes, m->file->name, sites.unmatched[i].line, 0, NULL, 0, NULL,
                        "note: `%.60s` is not a member of the cluster", sites.unmatched[i].name);
    const uint64_t places = sites.places.count > 0 ? sites.places.count - 1 : 0;
    if (into->link_count > 0
        && (sites.pair_count < places * (places - 1) / 2 || into->placed < c->nodes.count))
        cluster_note(c, &(struct item){.file = m->file},
                     "some links were not measured; they get the latency inside a site");
    distinct_free(&sites.names);
    distinct_free(&sites.places);
    distinct_free(&sites.keys);
    if (into->link_count == 0) {
        diagnostics_add(c->input.wrong, m->file->name, 0, 0, NULL, 0,
                        "name the rows and columns like the members, or n1, n2, …",
                        "no two of its sites are members of the cluster");
        return false;
    }
    into->all = (struct ping_values){"200us..500us", ""};
    into->comment = inside.count > 0 ? arena_format(&c->arena, "%s: inside a site", m->file->shown)
                                     : "inside a site, a guess";
    if (inside.count > 0)
        describe_all(&c->arena, &inside, &into->all);
    for (uint32_t i = 0; i < into->link_count; i++)
        keep_lossless(into, &into->links[i]);
    return true;
}

bool ping_read(struct cluster *cluster, const struct import_file *file, struct ping *into)
{
    struct measurements m;
    struct arena *arena = &cluster->arena;
    *into = (struct ping){.link_count = 0};
    if (has_buckets((struct slice){file->text, file->length}))
        return cluster_refuse(cluster, &(struct item){.file = file}, "write `--metrics FILE`",
                              "this has Prometheus histograms, not pings");
    if (!measurements_read(cluster, file, &m))
        return false;
    size_t times = 0;
    bool asked = false; /* some host, but without an answer */
    for (uint32_t i = 0; i < m.count; i++) {
        times += m.list[i].count;
        asked |= !isnan(m.list[i].lost);
    }
    if (times == 0) {
        diagnostics_add(cluster->input.wrong, file->name, 0, 0, NULL, 0,
                        "save the output of a measurement, for example `ping -c 100 HOST >rtt.txt`",
                        asked ? "no host answered" : "the file has no round trips");
        return false;
    }
    if (m.skipped > 0)
        cluster_note(cluster, &(struct item){.file = file}, SKIPPED_SAMPLES, m.skipped,
                     m.skipped + (uint32_t) times);
    into->links = arena_array(arena, m.count + GUESSED_NODES_MAX * GUESSED_NODES_MAX / 2,
                              sizeof *into->links);
    into->regions = arena_array(arena, 2 * (size_t) m.count, sizeof *into->regions);
    if (m.table)
        return match_sites(cluster, &m, into);
    match_hosts(cluster, &m, into);
    return true;
}
