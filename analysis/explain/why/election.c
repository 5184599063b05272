#include "analysis/explain/why/election.h"

#include <inttypes.h>
#include <stdlib.h>

#include "analysis/base/builder.h"
#include "analysis/base/memory.h"
#include "analysis/base/phrase.h"
#include "analysis/explain/outage/obstacles.h"
#include "analysis/explain/outage/refusals.h"
#include "analysis/record/origins.h"
#include "analysis/record/time_scale.h"

/* A preferred member may take over soon after the start. The faults matter more. */
static bool is_early_takeover(const struct run_result *result, uint32_t index)
{
    const struct election_row *row = &result->elections[index];
    return row->trigger == TRIGGER_TAKEOVER && index + 1 < result->election_count
           && result->fault_count > 0 && row->decided < result->faults[0].begin;
}

/* A planned leadership transfer matters less than a later loss of the leader. */
static bool is_transfer_before_failover(const struct run_result *result, uint32_t index)
{
    if (result->elections[index].trigger != TRIGGER_TRANSFER)
        return false;
    for (uint32_t i = index + 1; i < result->election_count; i++) {
        const struct election_row *row = &result->elections[i];
        if (row->outcome == ELECTION_WON && row->trigger != TRIGGER_TRANSFER
            && row->trigger != TRIGGER_TAKEOVER)
            return true;
    }
    return false;
}

/* The first election after the start that has a winner; else one without; else the start itself. */
static const struct election_row *first_change(const struct run_result *result)
{
    const uint32_t start = elections_of_start(result);
    for (uint32_t i = start; i < result->election_count; i++)
        if (result->elections[i].outcome == ELECTION_WON && !is_early_takeover(result, i)
            && !is_transfer_before_failover(result, i))
            return &result->elections[i];
    return &result->elections[start % result->election_count];
}

static const struct election_row *choose(const uint64_t *asked, const struct run_result *result,
                                         const struct breakdown *breakdown, struct failure *failure)
{
    if (asked == NULL)
        return breakdown->main != NULL ? &result->elections[breakdown->example]
                                       : first_change(result);
    if (*asked > 0 && *asked <= result->election_count)
        return &result->elections[*asked - 1];
    failure_set_user(failure, "the run has %s, but no election %" PRIu64,
                     phrase_counted(result->election_count, "election").text, *asked);
    return NULL;
}

/* What makes an election a good example. Each merit outweighs all those before it. */
enum merit {
    MERIT_WON = 1,
    MERIT_USUAL_CHOICE = 2,
    MERIT_WITHOUT_CRASH = 4, /* no setting prevents the failover after a crash */
    MERIT_OF_CAUSE = 8,
    MERIT_AFTER_START = 16,
    MERIT_IN_SCOPE = 32
};

/* If the problem is that there are many elections, a necessary one is a poor example. */
static bool is_good_example(const struct scope *scope, const struct election_row *row)
{
    if (scope->subject == OF_STORM)
        return trigger_is_without_crash(row->trigger);
    return !subject_is_elections(scope->subject) || !breakdown_applies(&scope->record->result)
           || trigger_is_without_crash(row->trigger) || row->trigger == TRIGGER_TAKEOVER;
}

static unsigned merits_of(const struct scope *scope, const struct election_row *row)
{
    unsigned merits = row->outcome == ELECTION_WON ? MERIT_WON : 0;
    if (is_good_example(scope, row))
        merits |= MERIT_WITHOUT_CRASH;
    if (row->trigger != TRIGGER_STARTUP)
        merits |= MERIT_AFTER_START;
    if (scope_has_election(scope, row))
        merits |= MERIT_IN_SCOPE;
    return merits;
}

/* Replaces the usual choice *row by the first election with the most merits. If no entry is the
 * cause of the scope's elections, one without a fault is the best example. */
static bool prefer_example(const struct scope *scope, const struct ranked_entry *cause,
                           const struct election_row **row, struct failure *failure)
{
    const struct run_result *result = &scope->record->result;
    const struct election_row *usual = *row;
    struct reason *reasons = memory_array(result->election_count, sizeof *reasons);
    const bool good = reasons_find(scope->record, reasons, failure);
    unsigned most = 0;
    for (uint32_t i = 0; good && i < result->election_count; i++) {
        const struct election_row *next = &result->elections[i];
        const bool is_of_cause = cause != NULL
                                     ? ranked_entry_has(cause, scope->record, reasons[i].fault)
                                     : reasons[i].fault == NO_FAULT;
        const unsigned merits = merits_of(scope, next) | (is_of_cause ? MERIT_OF_CAUSE : 0)
                                | (next == usual ? MERIT_USUAL_CHOICE : 0);
        if (merits > most) {
            most = merits;
            *row = next;
        }
    }
    free(reasons);
    return good;
}

/* A paused leader steps down only when it resumes, so the outage can have begun earlier. */
static sim_ns outage_begin(const struct run_result *result, sim_ns vacant)
{
    for (uint32_t i = 0; i < result->outage_count; i++)
        if (result->outages[i].begin < vacant && vacant < result->outages[i].end)
            return result->outages[i].begin;
    return vacant;
}

/* Looks at the nodes in the middle of an outage that took longer than a timeout. */
static bool find_blockage(const struct run_record *record, struct why_election *found,
                          struct failure *failure)
{
    const struct election_row *row = found->explanation.election;
    const sim_ns end = row->outcome == ELECTION_OPEN ? record->result.ended_at : row->decided;
    found->obstacles = "";
    if (row->lost == TIME_NONE || end == TIME_NONE)
        return true;
    const sim_ns begin = outage_begin(&record->result, row->lost),
                 middle = begin + (end - begin) / 2;
    if (end - begin <= time_scale_timeout(record->scenario))
        return true;
    if (!quorum_loss_find(record, middle, &found->quorum, failure))
        return false;
    if (found->quorum.nodes != NULL || plugin_file_of_scenario(record->scenario) != NULL)
        return true;
    struct builder b;
    const bool good
        = obstacles_print(builder_open(&b, &found->chain.arena), record, middle, failure);
    found->obstacles = builder_close(&b);
    return good;
}

bool why_election_find(const struct scope *scope, const uint64_t *number,
                       const struct ranked_entry *cause, struct why_election *found,
                       struct failure *failure)
{
    const struct run_record *record = scope->record;
    *found = (struct why_election){0};
    if (number == NULL && record->result.election_count == 0)
        return true;
    const bool has_many = number == NULL && breakdown_applies(&record->result);
    if (has_many && !breakdown_explain(record, &found->breakdown, failure))
        return false;
    const struct election_row *row = choose(number, &record->result, &found->breakdown, failure);
    if (row == NULL)
        return false;
    const bool has_other_faults = cause != NULL && cause->fault_count < record->result.fault_count;
    const bool is_poor = !scope_has_election(scope, row) || !is_good_example(scope, row);
    const bool has_choice = number == NULL && (has_other_faults || is_poor);
    if ((has_choice && !prefer_example(scope, cause, &row, failure))
        || !explain_and_test(record, row, &found->history, &found->explanation, &found->blame,
                             failure))
        return false;
    chain_add_election(&found->chain, &found->history, record, &found->explanation);
    return chain_add_refusals(&found->chain, record, row, failure)
           && account_of_election(record, row, &found->blame, &found->account, failure);
}

bool why_election_find_details(const struct run_record *record, struct why_election *found,
                               struct failure *failure)
{
    const struct election_row *row = found->explanation.election;
    const struct sim_range time
        = {election_begin(row), row->decided != TIME_NONE ? row->decided : record->result.ended_at};
    return find_blockage(record, found, failure)
           && printed_find(record, time, PRINTED_ALL_NODES, &found->printed, failure);
}

void why_election_clear(struct why_election *found)
{
    breakdown_clear(&found->breakdown);
    account_clear(&found->account);
    chain_clear(&found->chain);
    history_clear(&found->history);
}
