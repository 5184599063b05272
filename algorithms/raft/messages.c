/* Raft's messages: their names, and the fields that traces and the trace hash contain. */
#include "algorithms/raft/members.h"

/* raft_on_message() reads the term before it looks at the kind of a message. */
#define TERM_COMES_FIRST(type)                                                                     \
    static_assert(offsetof(struct type, term) == 0, #type " does not begin with its term")
TERM_COMES_FIRST(request_vote);
TERM_COMES_FIRST(vote_response);
TERM_COMES_FIRST(append_entries);
TERM_COMES_FIRST(append_response);
TERM_COMES_FIRST(install_snapshot);
TERM_COMES_FIRST(timeout_now);
TERM_COMES_FIRST(tuned_heartbeat);
TERM_COMES_FIRST(tuned_heartbeat_response);
TERM_COMES_FIRST(load_report);
TERM_COMES_FIRST(stream);

#define RAFT_TERM(type) MESSAGE_FIELD(type, term, FIELD_TERM)
static const struct field vote_fields[] = {
    RAFT_TERM(struct request_vote),
    MESSAGE_FIELD(struct request_vote, last_log_index, FIELD_COUNT),
    MESSAGE_FIELD(struct request_vote, last_log_term, FIELD_COUNT),
    MESSAGE_FIELD(struct request_vote, transfer, FIELD_BOOL),
};
/* {sender} and {receiver} are nodes; the other names in braces are fields of the response. */
#define REFUSED "{sender} refused its vote to {receiver}: "
static const char *const refusals[] = {
    [NOT_REFUSED] = "",
    [REFUSED_OLDER_TERM] = REFUSED "{sender} was already in term {term}",
    [REFUSED_ALREADY_VOTED] = REFUSED "{sender} had voted for {voted_for} in term {term}",
    [REFUSED_OLDER_LOG] = REFUSED "the log of {sender} was newer",
    [REFUSED_IS_LEADER] = REFUSED "{sender} was the leader of term {term}",
    [REFUSED_HEARD_LEADER] = REFUSED "{sender} heard from the leader {leader} {silence} ago",
    [REFUSED_HAS_LEADER] = REFUSED "{sender} was following the leader {leader}",
    [REFUSED_NO_VOTER] = REFUSED "{sender} did not know {receiver} as a voter",
    NULL,
};
static const struct field vote_response_fields[] = {
    RAFT_TERM(struct vote_response),
    MESSAGE_FIELD(struct vote_response, granted, FIELD_BOOL),
    MESSAGE_REMARK(struct vote_response, refusal, FIELD_CHOICE, refusals),
    MESSAGE_REMARK(struct vote_response, voted_for, FIELD_NODE, NULL),
    MESSAGE_REMARK(struct vote_response, leader, FIELD_NODE, NULL),
    MESSAGE_REMARK(struct vote_response, silence, FIELD_DURATION, NULL),
};
static const struct field append_fields[] = {
    RAFT_TERM(struct append_entries),
    MESSAGE_FIELD(struct append_entries, prev_log_index, FIELD_COUNT),
    MESSAGE_FIELD(struct append_entries, prev_log_term, FIELD_COUNT),
    MESSAGE_FIELD(struct append_entries, entries, FIELD_COUNT),
    MESSAGE_FIELD(struct append_entries, entries_term, FIELD_COUNT),
    MESSAGE_FIELD(struct append_entries, leader_commit, FIELD_COUNT),
    MESSAGE_FIELD(struct append_entries, round, FIELD_COUNT),
};
static const struct field append_response_fields[] = {
    RAFT_TERM(struct append_response),
    MESSAGE_FIELD(struct append_response, index, FIELD_COUNT),
    MESSAGE_FIELD(struct append_response, round, FIELD_COUNT),
    MESSAGE_FIELD(struct append_response, success, FIELD_BOOL),
};
static const struct field snapshot_fields[] = {
    RAFT_TERM(struct install_snapshot),
    MESSAGE_FIELD(struct install_snapshot, last_included_index, FIELD_COUNT),
    MESSAGE_FIELD(struct install_snapshot, last_included_term, FIELD_COUNT),
};
static const struct field timeout_now_fields[] = {RAFT_TERM(struct timeout_now)};
static const struct field tuned_heartbeat_fields[] = {
    RAFT_TERM(struct tuned_heartbeat),
    MESSAGE_FIELD(struct tuned_heartbeat, sent, FIELD_DURATION),
    MESSAGE_FIELD(struct tuned_heartbeat, round_trip, FIELD_DURATION),
    MESSAGE_FIELD(struct tuned_heartbeat, number, FIELD_COUNT),
    MESSAGE_FIELD(struct tuned_heartbeat, commit, FIELD_COUNT),
};
static const struct field tuned_response_fields[] = {
    RAFT_TERM(struct tuned_heartbeat_response),
    MESSAGE_FIELD(struct tuned_heartbeat_response, sent, FIELD_DURATION),
    MESSAGE_FIELD(struct tuned_heartbeat_response, interval, FIELD_DURATION),
};
static const struct field load_fields[] = {
    RAFT_TERM(struct load_report),
    MESSAGE_FIELD(struct load_report, load, FIELD_FACTOR),
};
static const struct field stream_fields[] = {
    RAFT_TERM(struct stream),
    MESSAGE_FIELD(struct stream, answer, FIELD_BOOL),
};

#define PART(type, part, name, kind)                                                               \
    FIELD_NAMED(#name, struct type, part.name, kind, NULL, NULL, NULL)
/* The sets themselves are in the records of the servers that act on them. */
#define CONFIGURATION(type, name, i)                                                               \
    FIELD_NAMED(name, struct type, configurations.list[i].index, FIELD_COUNT, NULL, NULL, NULL)
static const struct field append_members_fields[] = {
    PART(append_members, append, term, FIELD_TERM),
    PART(append_members, append, prev_log_index, FIELD_COUNT),
    PART(append_members, append, prev_log_term, FIELD_COUNT),
    PART(append_members, append, entries, FIELD_COUNT),
    PART(append_members, append, entries_term, FIELD_COUNT),
    PART(append_members, append, leader_commit, FIELD_COUNT),
    PART(append_members, append, round, FIELD_COUNT),
    CONFIGURATION(append_members, "members_index", 0),
    CONFIGURATION(append_members, "change_index", 1),
};
static const struct field snapshot_members_fields[] = {
    PART(snapshot_members, snapshot, term, FIELD_TERM),
    PART(snapshot_members, snapshot, last_included_index, FIELD_COUNT),
    PART(snapshot_members, snapshot, last_included_term, FIELD_COUNT),
    CONFIGURATION(snapshot_members, "members_index", 0),
};
static const struct field probe_fields[] = {
    MESSAGE_FIELD(struct gossip_probe, origin, FIELD_NODE),
    MESSAGE_FIELD(struct gossip_probe, target, FIELD_NODE),
    MESSAGE_FIELD(struct gossip_probe, is_answer, FIELD_BOOL),
};

const struct message_kind raft_messages[RAFT_MEMBER_MESSAGE_END] = {
    [REQUEST_VOTE] = MESSAGE("RequestVote", struct request_vote, vote_fields, true),
    [REQUEST_VOTE_RESPONSE]
    = MESSAGE("RequestVoteResponse", struct vote_response, vote_response_fields, true),
    [PRE_VOTE] = MESSAGE("PreVote", struct request_vote, vote_fields, true),
    [PRE_VOTE_RESPONSE]
    = MESSAGE("PreVoteResponse", struct vote_response, vote_response_fields, true),
    [APPEND_ENTRIES] = MESSAGE("AppendEntries", struct append_entries, append_fields, false),
    [APPEND_ENTRIES_RESPONSE]
    = MESSAGE("AppendEntriesResponse", struct append_response, append_response_fields, false),
    [INSTALL_SNAPSHOT]
    = MESSAGE("InstallSnapshot", struct install_snapshot, snapshot_fields, false),
    [TIMEOUT_NOW] = MESSAGE("TimeoutNow", struct timeout_now, timeout_now_fields, true),
    [TUNED_HEARTBEAT] = MESSAGE("Heartbeat", struct tuned_heartbeat, tuned_heartbeat_fields, false),
    [TUNED_HEARTBEAT_RESPONSE]
    = MESSAGE("HeartbeatResponse", struct tuned_heartbeat_response, tuned_response_fields, false),
    [LOAD_REPORT] = MESSAGE("LoadReport", struct load_report, load_fields, false),
    [STREAM] = MESSAGE("Stream", struct stream, stream_fields, false),
    [APPEND_MEMBERS]
    = MESSAGE("AppendMembers", struct append_members, append_members_fields, false),
    [SNAPSHOT_MEMBERS]
    = MESSAGE("InstallMembers", struct snapshot_members, snapshot_members_fields, false),
    [GOSSIP_PROBE] = MESSAGE("GossipProbe", struct gossip_probe, probe_fields, false),
};

/* If the members can change, these messages do the work of those in the paper. */
const struct message_alias raft_aliases[] = {
    {"AppendEntries", "AppendMembers"},
    {"InstallSnapshot", "InstallMembers"},
    {NULL, NULL},
};

enum vote_mark raft_vote_mark(unsigned kind, const void *body)
{
    static const enum vote_mark marks[] = {
        [NOT_REFUSED] = VOTE_GRANTED,
        [REFUSED_OLDER_TERM] = VOTE_OLDER_TERM,
        [REFUSED_ALREADY_VOTED] = VOTE_ALREADY_CAST,
        [REFUSED_OLDER_LOG] = VOTE_OLDER_LOG,
        [REFUSED_IS_LEADER] = VOTE_HAS_LEADER,
        [REFUSED_HEARD_LEADER] = VOTE_HAS_LEADER,
        [REFUSED_HAS_LEADER] = VOTE_HAS_LEADER,
        [REFUSED_NO_VOTER] = VOTE_REFUSED,
    };
    if (kind == REQUEST_VOTE_RESPONSE || kind == PRE_VOTE_RESPONSE)
        return marks[((const struct vote_response *) body)->refusal];
    return kind == REQUEST_VOTE || kind == PRE_VOTE ? VOTE_REQUEST : VOTE_UNRELATED;
}

struct vote_response raft_answer(const struct raft *r, const struct node *self, uint64_t term,
                                 enum raft_refusal refusal)
{
    struct vote_response m = {.term = term, .granted = refusal == NOT_REFUSED};
    if (m.granted)
        return m;
    sim_assert(refusal != REFUSED_HEARD_LEADER || r->leader != NODE_NONE);
    sim_assert(refusal != REFUSED_ALREADY_VOTED || r->durable.voted_for != NODE_NONE);
    m.refusal = refusal;
    m.voted_for = r->durable.voted_for;
    m.leader = r->leader;
    m.silence = r->heard_at == NEVER_HEARD ? 0 : node_monotonic(self) - r->heard_at;
    return m;
}
