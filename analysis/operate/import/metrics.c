/* --metrics: histograms of Prometheus become the times of the disks and of the network. */
#include <string.h>

#include "analysis/operate/import/election.h"
#include "analysis/operate/import/machines.h"
#include "scenarios/language/samples/histograms.h"

#define SOURCES_MAX 256u
#define ROUND_TRIPS_ENOUGH 100

/* A source is one server: an instance in the files, or a file without instances. */
struct sources {
    struct cluster *c;
    struct bucket_values values; /* `owner` is the number of the source */
    uint32_t nodes[SOURCES_MAX], count;
    const char *names[SOURCES_MAX], *instances[SOURCES_MAX];
    const struct import_file *first[SOURCES_MAX], *last[SOURCES_MAX];
    const char *sync, *round_trip; /* the names of the metrics; or "" */
};

static const char *metric_for(const struct profile *profile, const char *key)
{
    for (uint32_t i = 0; i < profile->names->count; i++)
        if (strcmp(or_empty(profile->names->entries[i].value->text), key) == 0)
            return profile->names->entries[i].key->text;
    return "";
}

static bool report(const struct sources *s, const struct import_file *file,
                   const struct file_error *error, const char *metric)
{
    return cluster_refuse(s->c, &(struct item){.file = file, .line = error->line},
                          arena_format(&s->c->arena, HISTOGRAM_QUERY, metric), "%s",
                          file_error_sentence(&s->c->arena, error));
}

/* Members on one host differ only by the ports of their peers, which are not those of /metrics. */
static uint32_t node_of_instance(struct cluster *c, const char *instance)
{
    const char *host = address_of(c, instance).host;
    const uint32_t node = cluster_node(c, host);
    for (uint32_t i = node + 1; i < c->nodes.count; i++)
        if (is_same_host(c->members[i].host, host))
            return NO_NODE;
    return node < c->nodes.count ? node : NO_NODE;
}

/* The number of the source; SOURCES_MAX if there are too many. */
static uint32_t source_of(struct sources *s, const struct measured_file *f, const char *instance)
{
    const uint32_t node = f->node != NO_NODE ? f->node : node_of_instance(s->c, instance);
    uint32_t i = 0;
    while (i < s->count
           && (strcmp(s->instances[i], instance) != 0
               || (*instance == '\0' && s->first[i] != f->file
                   && (node == NO_NODE || s->nodes[i] != node))))
        i++;
    if (i == s->count && i < SOURCES_MAX) {
        s->nodes[i] = node;
        s->instances[i] = instance;
        s->names[i] = *clean_name(instance) != '\0' ? instance : f->file->shown;
        s->first[s->count++] = f->file;
    }
    if (i < SOURCES_MAX)
        s->last[i] = f->file;
    return i;
}

/* The text format allows blanks between its tokens. */
static struct slice without_blanks(struct cluster *c, const struct import_file *file)
{
    char *copy = arena_text(&c->arena, file->text, file->length);
    if (copy[strspn(copy, " \t\r\n")] == '{')
        return (struct slice){file->text, file->length};
    size_t kept = 0;
    bool in_labels = false, in_quotes = false;
    for (const char *at = file->text; *at != '\0'; at++) {
        if (in_quotes && *at == '\\' && at[1] != '\0')
            copy[kept++] = *at++;
        else if (*at == '"' || *at == '\n')
            in_quotes = *at == '"' && !in_quotes;
        if (!in_quotes && strchr("{}\n", *at) != NULL)
            in_labels = *at == '{';
        if (!in_labels || in_quotes || (*at != ' ' && *at != '\t'))
            copy[kept++] = *at;
    }
    copy[kept] = '\0';
    return (struct slice){copy, kept};
}

static bool read_file(struct sources *s, const char *argument)
{
    struct cluster *c = s->c;
    struct measured_file f;
    struct file_error error;
    const char *example = *s->sync != '\0' ? s->sync : s->round_trip;
    const uint32_t before = s->values.count;
    if (!measured_open(c, argument, &f))
        return false;
    if (!buckets_read(&c->arena, without_blanks(c, f.file), &s->values, &error))
        return report(s, f.file, &error, example);
    const uint32_t end = s->values.count;
    const struct item place = {.file = f.file};
    s->values.count = before;
    for (uint32_t i = before; i < end; i++) {
        struct bucket_value v = s->values.list[i];
        if (*v.metric == '\0'
            || (strcmp(v.metric, s->sync) != 0 && strcmp(v.metric, s->round_trip) != 0))
            continue;
        if (f.node != NO_NODE && s->values.count > before
            && strcmp(v.instance, s->values.list[before].instance) != 0)
            return cluster_refuse(c, &place, "leave out MEMBER=, and name the file after no member",
                                  "this has several instances, so it is not only of n%u",
                                  f.node + 1);
        v.owner = source_of(s, &f, v.instance);
        v.order = s->values.count;
        if (v.owner == SOURCES_MAX)
            return cluster_refuse(c, &place, NULL, "more than %u instances", SOURCES_MAX);
        s->values.list[s->values.count++] = v;
    }
    if (s->values.count == before
        && (strstr(f.file->text, "\"histogram\":") != NULL
            || strstr(f.file->text, "\"histograms\":") != NULL))
        return cluster_refuse(c, &place, "save the text of /metrics, which has the classic buckets",
                              "this is a native histogram, which Conclave cannot read");
    return s->values.count > before
           || cluster_refuse(c, &place, arena_format(&c->arena, HISTOGRAM_QUERY, example),
                             "this has no buckets of `%s`; quantiles, sums and counts do not show "
                             "the tail latency",
                             example);
}

/* The histogram of one metric, of one node or of all (NO_NODE). *place is one of its files. */
static bool gather(struct sources *s, const char *metric, uint32_t node, struct histogram *into,
                   struct item *place)
{
    struct bucket_values own
        = {.list = arena_array(&s->c->arena, s->values.count, sizeof *own.list)};
    struct file_error error;
    *place = (struct item){.file = s->first[0]};
    for (uint32_t i = 0; own.list != NULL && i < s->values.count; i++) {
        const struct bucket_value *v = &s->values.list[i];
        if (strcmp(v->metric, metric) == 0 && (node == NO_NODE || s->nodes[v->owner] == node))
            own.list[own.count++] = *v;
    }
    if (own.count > 0)
        place->file = s->first[own.list->owner];
    const sim_ns unit = metric_unit(metric) > 0 ? metric_unit(metric) : SECOND;
    return own.list != NULL
           && (histogram_of(&s->c->arena, &own, unit, into, &error)
               || report(s, place->file, &error, metric));
}

/* `what` is "syncs" or "round trips"; these count half. */
static void describe(struct sources *s, const struct histogram *h, const struct item *place,
                     const char *what, struct measured_value *into)
{
    struct cluster *c = s->c;
    const bool halved = strcmp(what, "syncs") != 0;
    struct histogram_times t;
    if (h->total <= 0)
        return;
    (void) histogram_times(&c->arena, h, &t);
    for (uint32_t i = 0; halved && i < t.count; i++)
        t.times[i] /= 2;
    for (size_t i = 0; i < sizeof t.doubts / sizeof *t.doubts; i++)
        if (t.doubts[i] != NULL)
            cluster_note(c, place, "%s: %s", what, t.doubts[i]);
    if (h->restarts > 0)
        cluster_note(c, place,
                     "counters decrease here, which Conclave treats as a restart. Give the files "
                     "of one member in chronological order");
    into->text = samples_text(&c->arena, t.times, t.count);
    into->comment = arena_format(&c->arena, "%s%.0f %s", halved ? "half of " : "", h->total, what);
}

static bool read_syncs(struct sources *s, struct machines *into)
{
    struct cluster *c = s->c;
    struct histogram h;
    struct item place;
    uint32_t measured = 0;
    if (s->nodes[0] != NO_NODE)
        into->syncs = arena_array(&c->arena, c->nodes.count, sizeof *into->syncs);
    for (uint32_t i = 0; into->syncs != NULL && i < s->count; i++) {
        struct measured_value *own = &into->syncs[s->nodes[i]];
        if (!gather(s, s->sync, s->nodes[i], &h, &place))
            return false;
        describe(s, &h, &place, "syncs", own);
        own->comment = arena_format(
            &c->arena, "%s%s%s: %s", s->names[i], s->last[i] != s->first[i] ? " to " : "",
            s->last[i] != s->first[i] ? s->last[i]->shown : "", or_empty(own->comment));
        measured += own->text != NULL;
    }
    if (!gather(s, s->sync, NO_NODE, &h, &place))
        return false;
    describe(s, &h, &place, "syncs", &into->sync);
    if (into->sync.text != NULL && measured < c->nodes.count && c->nodes.count > 1)
        cluster_note(c, &place,
                     "members without metrics of their own get the sync times of all that were "
                     "measured");
    return true;
}

static bool read_round_trips(struct sources *s, struct machines *into)
{
    struct histogram h;
    struct item place;
    if (!gather(s, s->round_trip, NO_NODE, &h, &place))
        return false;
    describe(s, &h, &place, "round trips", &into->latency);
    if (h.total > 0 && h.median_max / 4 > h.median_min)
        cluster_note(s->c, &place,
                     "the links have different round trips, but each link gets all of them; "
                     "`--ping` keeps them apart");
    if (h.total > 0 && h.total < ROUND_TRIPS_ENOUGH)
        cluster_note(s->c, &place, "%.0f round trips say little about rare delays", h.total);
    return true;
}

bool metrics_read(struct cluster *c, const char *const *arguments, unsigned count,
                  struct machines *into)
{
    if (count == 0)
        return true;
    struct sources *s = arena_take(&c->arena, sizeof *s);
    s->c = c;
    s->sync = metric_for(&c->profile, "disk.sync");
    s->round_trip = metric_for(&c->profile, "network.latency");
    if (*s->sync == '\0' && *s->round_trip == '\0')
        return cluster_refuse(c, NULL,
                              "use --stalls and --ping, or write `empirical(FILE)` with one "
                              "histogram into the scenario",
                              "--metrics: Conclave knows no histogram of %s",
                              c->profile.system.name);
    for (unsigned i = 0; i < count; i++)
        if (!read_file(s, arguments[i]))
            return false;
    for (uint32_t i = 0; i < s->count; i++)
        for (uint32_t k = 0; k < i; k++)
            if (s->nodes[i] == s->nodes[k] && s->nodes[i] != NO_NODE)
                return cluster_refuse(c, &(struct item){.file = s->first[i]},
                                      "keep only the data of this cluster, and each of it once",
                                      "`%.80s` and `%.80s` are both n%u", s->names[k], s->names[i],
                                      s->nodes[i] + 1);
    if (!measured_assign(c, s->first[0], s->nodes, s->names, s->count) || !read_syncs(s, into)
        || !read_round_trips(s, into))
        return false;
    return into->sync.text != NULL || into->latency.text != NULL
           || cluster_refuse(c, &(struct item){.file = s->first[0]},
                             "measure for a longer time, while clients write",
                             "the histograms have counted nothing in this time");
}
