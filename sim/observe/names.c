/* Words for what records and rows hold: the same in traces, tables and the database. */
#include "sim/observer.h"
#include "sim/result.h"

#define RECORD_TEXT(name, text, detail) text,
const char *const record_texts[RECORD_KIND_COUNT] = {RECORD_KINDS(RECORD_TEXT)};
static_assert(RECORD_KIND_COUNT < 64, "an observer's interest has a bit for each");

/* An outage has the word of the election that follows it, where there is one. */
#define TRIGGER_NAMES                                                                              \
    "startup", "crash", "stop", "pause", "partition", "timeout", "transfer", "takeover"
const char *const election_trigger_names[] = {TRIGGER_NAMES};
const char *const outage_cause_names[]
    = {TRIGGER_NAMES, "store", "lease", "unhealthy", "members", "hang", "warm_up", "disk_stall"};
const char *const outage_cause_abouts[] = {
    "the cluster starts, and has not agreed on its first leader yet",
    "the leader crashed, or nodes that the leader needs crashed",
    "an operator stopped the leader, or nodes that the leader needs",
    "the leader was paused, or nodes that the leader needs were paused",
    "a partition, total loss, a hold or a long delay separated the leader from nodes that it needs",
    "no fault removed the leader: a node became a candidate, or the leader gave up",
    "the leader handed its leadership over",
    "a node with a better claim took over",
    "the shared store did not run",
    "a healthy leader did not renew its lease in time",
    "the leader ran, but the program that serves its clients had failed",
    "the leader was removed, or a membership change left it without quorum",
    "the leader kept its role, but its work hung",
    "the leader yielded to one that was warming up, or the first one fell in its warm-up",
    "stalled disks blocked the first election"};
const char *const work_state_names[] = {"none", "active", "warm_up", "hang", "wind_down", NULL};
const char *const election_outcome_names[] = {"won", "failed", "open"};
const char *const leadership_end_names[]
    = {"higher_term", "lost_quorum", "lease_expired", "transfer", "stop", "crash", "run_ended"};
const char *const leadership_end_abouts[] = {"the leader learned of a newer term",
                                             "the leader lost quorum, and stepped down",
                                             "the leader did not renew its lease in time",
                                             "the leader handed its leadership over",
                                             "an operator stopped the leader",
                                             "the leader crashed",
                                             "the node still led when the run ended"};
#define LENGTH(names) (sizeof(names) / sizeof *(names))
static_assert(LENGTH(election_trigger_names) == TRIGGER_TAKEOVER + 1, "one for each");
static_assert(LENGTH(outage_cause_names) == OUTAGE_CAUSE_COUNT, "one for each");
static_assert(LENGTH(outage_cause_abouts) == OUTAGE_CAUSE_COUNT, "one for each");
static_assert((int) OUTAGE_TAKEOVER == (int) TRIGGER_TAKEOVER, "the same words");
static_assert(LENGTH(election_outcome_names) == ELECTION_OPEN + 1, "one for each");
static_assert(LENGTH(leadership_end_names) == LEADERSHIP_RUN_ENDED + 1, "one for each");
static_assert(LENGTH(leadership_end_abouts) == LEADERSHIP_RUN_ENDED + 1, "one for each");
