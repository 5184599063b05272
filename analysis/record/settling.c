#include "analysis/record/settling.h"

#include <math.h>
#include <string.h>

static bool is_any(const struct election_row *e)
{
    return e->trigger != TRIGGER_STARTUP;
}

static bool is_move(const struct election_row *e)
{
    return is_any(e) && e->winner != e->previous_leader;
}

static bool is_spurious(const struct election_row *e)
{
    return e->trigger == TRIGGER_TIMEOUT;
}

static bool is_false_failover(const struct election_row *e)
{
    return e->false_failover != FALSE_FAILOVER_NONE;
}

static const struct {
    const char *metric;
    bool (*counts)(const struct election_row *won);
} wins[] = {{"elections", is_any},
            {"leader_changes", is_move},
            {"false_failovers", is_false_failover},
            {"spurious_elections", is_spurious}};

static double wins_from(const struct run_result *r, size_t kind, sim_ns from)
{
    double count = 0;
    for (uint32_t i = 0; i < r->election_count; i++) {
        const struct election_row *e = &r->elections[i];
        const sim_ns begin = e->vacant != TIME_NONE ? e->vacant : e->started;
        count += e->outcome == ELECTION_WON && begin >= from && wins[kind].counts(e);
    }
    return count;
}

static double seconds_from(sim_ns begin, sim_ns end, sim_ns from)
{
    return begin >= from ? (double) (end - begin) / 1e9 : 0;
}

double settling_part(const struct run_result *r, const char *metric, sim_ns settle)
{
    const sim_ns from = r->ended_at - settle;
    double seconds = 0;
    for (size_t i = 0; i < sizeof wins / sizeof *wins; i++)
        if (strcmp(metric, wins[i].metric) == 0)
            return wins_from(r, i, from);
    if (strcmp(metric, "downtime.total") == 0) {
        for (uint32_t i = 1; i < r->outage_count; i++)
            seconds += seconds_from(r->outages[i].begin, r->outages[i].end, from);
        return seconds;
    }
    if (strcmp(metric, "write_outage.total") != 0)
        return (double) NAN;
    for (uint32_t i = 0; i < r->write_outage_count; i++)
        seconds += seconds_from(r->write_outages[i].begin, r->write_outages[i].end, from);
    return seconds;
}
