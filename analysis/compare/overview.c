#include "analysis/compare/overview.h"

#include <math.h>
#include <stddef.h>
#include <string.h>

#include "analysis/compare/flaws.h"

static const struct {
    const char *metric;
    size_t offset; /* of its quantile in struct overview_row */
} estimates[] = {
    {"availability", offsetof(struct overview_row, availability)},
    {"startup_time", offsetof(struct overview_row, startup)},
    {"lost_time", offsetof(struct overview_row, lost_time)},
    {"leader_moves", offsetof(struct overview_row, leader_changes)},
    {"lost_writes", offsetof(struct overview_row, lost_writes)},
};

static const struct quantile no_value = {.value = (double) NAN};

struct overview_source {
    struct database *database;
    const struct run_groups *groups;
    struct failure *failure;
};

double overview_remaining(const struct harms *harms)
{
    return fmax(flaws_stay_down(harms) ? harms->of[HARM_STAYS_DOWN].remaining : 0,
                harms->of[HARM_OUTAGE].remaining);
}

static bool read_table(const struct overview_source *from, const char *name, struct table *t)
{
    const struct metric_info *metric = &metric_infos[metric_find(name, strlen(name))];
    return table_read(from->database, metric, from->groups, t, from->failure);
}

static bool read_estimate(const struct overview_source *from, size_t which, struct overview *o)
{
    struct table t;
    const bool read = read_table(from, estimates[which].metric, &t);
    for (size_t i = 0; read && i < t.count; i++) {
        const struct table_row *row = &t.rows[i];
        const struct quantile mean = {row->estimate, row->low, row->high, row->at_least};
        memcpy((char *) &o->rows[i] + estimates[which].offset, row->count > 0 ? &mean : &no_value,
               sizeof mean);
    }
    table_free(&t);
    return read;
}

static bool read_failovers(const struct overview_source *from, struct overview *o)
{
    struct table t;
    const bool read = read_table(from, "failover_time.p99", &t);
    for (size_t i = 0; read && i < t.count; i++) {
        const struct table_row *row = &t.rows[i];
        o->rows[i].failover_p50 = row->count > 0 ? row->p50 : no_value;
        o->rows[i].failover_p99 = row->count > 0 ? row->p99 : no_value;
        o->rows[i].failovers = row->count > 0 ? row->sample_count : 0;
    }
    table_free(&t);
    return read;
}

static bool read_elections(const struct overview_source *from, struct overview *o)
{
    struct stored_wins wins;
    struct selection all = select_wins(from->database, &wins, from->failure);
    while (selection_next(&all)) {
        const uint32_t group = groups_of(from->groups, wins.run);
        if (group == GROUP_NONE)
            continue;
        struct election_sums *sums = &o->rows[group].elections[wins.cause];
        sums->count += (uint64_t) wins.count;
        sums->seconds += wins.seconds;
        sums->messages += wins.messages;
    }
    return selection_close(&all);
}

static void find_seeds(const struct run_groups *groups, struct overview *o)
{
    o->seed_first = UINT64_MAX;
    for (size_t i = 0; i < groups->run_count; i++) {
        const uint64_t seed = groups->runs[i].seed;
        o->seed_first = seed < o->seed_first ? seed : o->seed_first;
        o->seed_last = seed > o->seed_last ? seed : o->seed_last;
    }
}

bool overview_read(struct database *database, const struct run_groups *groups,
                   const struct verdict *verdict, struct arena *arena, struct overview *o,
                   struct failure *failure)
{
    const struct overview_source from = {database, groups, failure};
    *o = (struct overview){.arena = arena,
                           .wording = &groups->wording,
                           .heading = *groups->shared == '\0' ? "variant" : groups->shared,
                           .rows = arena_array(arena, (size_t) groups->count + 1, sizeof *o->rows)};
    if (!arena_check(arena, failure))
        return false;
    o->count = groups->count;
    for (uint32_t i = 0; i < o->count; i++) {
        const struct run_group *group = &groups->groups[i];
        o->rows[i] = (struct overview_row){
            .name = *group->short_name == '\0' ? "(all)" : group->short_name,
            .runs = group->runs,
            .missed = verdict->missed[i],
            .harms = &verdict->harms[i],
            .problems = &verdict->problems[i],
            .downtime = verdict->downtimes[i],
        };
    }
    find_seeds(groups, o);
    for (size_t i = 0; i < sizeof estimates / sizeof *estimates; i++)
        if (!read_estimate(&from, i, o))
            return false;
    return read_failovers(&from, o) && read_elections(&from, o);
}
