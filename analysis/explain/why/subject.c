#include "analysis/explain/why/subject.h"

#include "analysis/explain/rounds/storm_rounds.h"
#include "sim/observe/metric_samples.h"
#include "sim/observe/metric_traits.h"

/* The first row counts that one of the metrics is about. */
static const struct {
    unsigned about;
    enum subject subject;
} subjects[] = {
    {ABOUT_SPLIT_BRAIN | ABOUT_STALE_OWNERS, OF_SPLIT_BRAIN},
    {ABOUT_LOST_WRITES, OF_LOST_WRITES},
    {ABOUT_START, OF_START},
    {ABOUT_FAILOVER, OF_FAILOVER},
    {ABOUT_WRITE_OUTAGES, OF_WRITE_OUTAGE},
    {ABOUT_ANY_OUTAGE, OF_ANY_OUTAGE},
    {ABOUT_OUTAGES | ABOUT_STUCK_CLUSTER, OF_OUTAGE},
    {ABOUT_MESSAGES, OF_NOTHING},
    {ABOUT_STORMS, OF_STORM},
    {ABOUT_FALSE_FAILOVERS, OF_FALSE_FAILOVER},
    {ABOUT_SPURIOUS_ELECTIONS, OF_SPURIOUS_ELECTION},
    {ABOUT_LEADER_CHANGES, OF_LEADER_CHANGE},
    {ABOUT_SPLIT_VOTES, OF_SPLIT_VOTE},
    {ABOUT_ELECTIONS | ABOUT_TERMS, OF_ELECTION},
};

enum subject subject_of_metric(const struct metric_info *metric)
{
    for (size_t i = 0; i < sizeof subjects / sizeof *subjects; i++)
        if ((metric_traits_of(metric).subject & subjects[i].about) != 0)
            return subjects[i].subject;
    return OF_NOTHING;
}

enum subject subject_of_goal(const struct user_goals *goals, const struct user_goal *goal)
{
    for (size_t i = 0; i < sizeof subjects / sizeof *subjects; i++)
        if ((user_goal_traits(goals, goal).subject & subjects[i].about) != 0)
            return subjects[i].subject;
    return OF_NOTHING;
}

enum subject subject_of_topic(const struct run_record *record, enum problem_topic topic)
{
    const struct problems problems = problems_of(record, 0);
    const struct problem_sums sums = problem_sums_of(record, &problems);
    switch (topic) {
    case TOPIC_SPLIT_BRAIN:
    case TOPIC_DOUBLE_GRANTS:
        return OF_SPLIT_BRAIN;
    case TOPIC_LOST_WRITES:
        return OF_LOST_WRITES;
    case TOPIC_STORMS:
        return OF_STORM;
    case TOPIC_DOWNTIME:
        if (sums.slow_starts.worst > sums.longest_write_outage)
            return OF_ANY_OUTAGE;
        return sums.write_outage > sums.downtime ? OF_WRITE_OUTAGE : OF_OUTAGE;
    case TOPIC_LEADER_CHANGES:
        return sums.flapping.count > sums.marked_false_failovers.count ? OF_FLAPPING
                                                                       : OF_MARKED_FALSE_FAILOVER;
    case TOPIC_INVARIANTS:
    case TOPIC_COUNT:
        return OF_NOTHING;
    }
    sim_unreachable();
}

enum problem_kind subject_safety_problem(enum subject subject)
{
    if (subject == OF_SPLIT_BRAIN)
        return PROBLEM_SPLIT_BRAIN;
    return subject == OF_LOST_WRITES ? PROBLEM_LOST_WRITES : PROBLEM_COUNT;
}

bool subject_is_outages(enum subject subject)
{
    return subject >= OF_START && subject <= OF_OUTAGE;
}

bool subject_is_elections(enum subject subject)
{
    return subject >= OF_STORM;
}

bool subject_is_false_failovers(enum subject subject)
{
    return subject >= OF_FALSE_FAILOVER && subject <= OF_SPURIOUS_ELECTION;
}

/* ---- In one run ------------------------------------------------------------------------------ */

struct scope scope_of(const struct run_record *record, enum subject subject)
{
    return (struct scope){subject, record, storms_largest(&record->result)};
}

static bool meets_storm(const struct scope *scope, sim_ns begin, sim_ns end)
{
    return scope->storm != NULL && begin <= scope->storm->end && end >= scope->storm->begin;
}

/* The row of a failed election has no end, but the next election follows it. */
static sim_ns latest_end(const struct run_result *r, const struct election_row *row)
{
    if (row->decided != TIME_NONE)
        return row->decided;
    return row->number < r->election_count ? row[1].started - 1 : r->ended_at;
}

bool scope_has_election(const struct scope *scope, const struct election_row *row)
{
    const bool is_won = row->outcome == ELECTION_WON;
    switch (scope->subject) {
    case OF_STORM:
        return meets_storm(scope, row->started, latest_end(&scope->record->result, row));
    case OF_FALSE_FAILOVER:
        return row->false_failover != FALSE_FAILOVER_NONE;
    case OF_MARKED_FALSE_FAILOVER:
        return row->false_failover == FALSE_FAILOVER_UNASKED;
    case OF_SPURIOUS_ELECTION:
        return row->trigger == TRIGGER_TIMEOUT && row->deposed;
    case OF_FLAPPING:
        return is_won
               && (trigger_is_without_crash(row->trigger) || row->trigger == TRIGGER_TAKEOVER);
    case OF_LEADER_CHANGE:
        return is_won && row->trigger != TRIGGER_STARTUP && row->winner != row->previous_leader;
    case OF_SPLIT_VOTE:
        return row->rounds > 1 || row->outcome == ELECTION_FAILED;
    default:
        return true;
    }
}

/* Whether an election replaced a lost leader during it, or it never ended. */
static bool is_failover(const struct run_result *r, const struct outage *o)
{
    const struct election_row *row = outage_election(r, o);
    return o->open || (row != NULL && election_is_failover(row));
}

bool scope_has_outage(const struct scope *scope, const struct outage *o)
{
    const enum subject subject = scope->subject;
    const struct run_result *r = &scope->record->result;
    if (subject == OF_STORM)
        return meets_storm(scope, o->begin, o->end);
    if (subject_is_elections(subject)) {
        const struct election_row *row = outage_election(r, o);
        return row != NULL && scope_has_election(scope, row);
    }
    if (!subject_is_outages(subject))
        return true;
    if (subject == OF_START || o->number == 0)
        return o->number == 0 && (o->open || subject == OF_START || subject == OF_ANY_OUTAGE);
    if ((o->kind == OUTAGE_OF_WRITES) != (subject == OF_WRITE_OUTAGE))
        return false;
    return subject != OF_FAILOVER || is_failover(r, o);
}
