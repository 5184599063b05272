/* The data and functions that the simulator shares with libconclave_etcd.so. This library is etcd's
 * Raft library behind a few C functions. raft.go only copies these structs in and out, and makes no
 * decisions. */
#ifndef CONCLAVE_FOREIGN_ETCD_RAFT_LIBRARY_H
#define CONCLAVE_FOREIGN_ETCD_RAFT_LIBRARY_H

#include "analysis/program/foreign/disk_log.h"

/* raftpb.MessageType: the types of messages between servers. */
enum etcd_type {
    ETCD_APP = 3,
    ETCD_APP_RESP = 4,
    ETCD_VOTE = 5,
    ETCD_VOTE_RESP = 6,
    ETCD_SNAP = 7,
    ETCD_HEARTBEAT = 8,
    ETCD_HEARTBEAT_RESP = 9,
    ETCD_TRANSFER_LEADER = 13,
    ETCD_TIMEOUT_NOW = 14,
    ETCD_PRE_VOTE = 17,
    ETCD_PRE_VOTE_RESP = 18
};

/* raft.StateType */
enum etcd_state { ETCD_FOLLOWER, ETCD_CANDIDATE, ETCD_LEADER, ETCD_PRE_CANDIDATE };

/* raftpb.ConfChangeType. A change is DISK_CHANGE + type * ETCD_SERVERS_MAX + server - 1. */
enum etcd_change { ETCD_ADD_NODE = 0, ETCD_REMOVE_NODE = 1, ETCD_ADD_LEARNER_NODE = 3 };
#define ETCD_SERVERS_MAX 32u /* of a cluster whose members change */

/* raftpb.ConfState, with a bit for each server. Without voters: the first members. */
struct etcd_members {
    uint32_t voters, learners;
};

#define ETCD_MESSAGE_RUNS 24u

/* raftpb.Message. Servers are numbered from 1. A simulated message has the same body; if it has no
 * entries, the body ends before `runs`. */
struct etcd_message {
    uint64_t term;
    uint32_t type, from, to;
    uint32_t log_term, index, commit, reject_hint;
    uint32_t snapshot_index, snapshot_term;
    struct etcd_members snapshot_members;
    bool reject, transfer; /* transfer: the context CampaignTransfer */
    uint32_t entries, run_count;
    struct disk_run runs[ETCD_MESSAGE_RUNS];
};

/* raft.Config, and the settings of etcd's server around the library. */
struct etcd_config {
    uint32_t id, members, election_ticks, heartbeat_ticks, snapshot_count, snapshot_catch_up;
    bool pre_vote, check_quorum;
    struct etcd_members snapshot_members;
};

enum etcd_request {
    ETCD_TICK,
    ETCD_STEP,            /* `message` has arrived */
    ETCD_PROPOSE,         /* a leader adds one entry */
    ETCD_CHANGE,          /* a leader adds the change of the members that `peer` holds */
    ETCD_TRANSFER,        /* hand leadership to `peer`; 0: to the server with the longest log */
    ETCD_WRITTEN,         /* the last write is durable */
    ETCD_SNAPSHOT_DONE,   /* `peer` has received its snapshot */
    ETCD_SNAPSHOT_FAILED, /* `peer` has not received its snapshot */
    ETCD_MORE,            /* return the rest of a long answer */
    ETCD_CAMPAIGN,
    ETCD_TICK_QUIESCED /* time passes, but no timeout makes the server a candidate */
};

#define ETCD_ANSWER_MESSAGES 64u
#define ETCD_WHY_MAX 120

struct etcd_call {
    enum etcd_request request;
    uint32_t peer;
    struct etcd_message message;

    /* From here on: the answer. */
    bool failed;  /* the library panicked, for the reason in `why`, and cannot be used any more */
    bool dropped; /* the library refused the proposal */
    bool more;    /* the answer continues: call ETCD_MORE */
    /* the answer has a raft.Ready; the fields from `write` to `compacted_term` belong to it */
    bool ready;
    /* write the Ready to disk, and then call ETCD_WRITTEN; the library gives no other Ready
     * before that */
    bool write;
    /* the committed entries are among those that must be written first */
    bool applies_when_written;
    /* send the messages without waiting for the disk, because the server is a leader */
    bool at_once;
    uint32_t entries_from, entries, run_count, committed;
    /* the snapshot from the leader, which replaces the log; 0: none */
    uint32_t installed_index, installed_term;
    /* the snapshot that the server itself has made; 0: none */
    uint32_t compacted_index, compacted_term;
    struct etcd_members snapshot_members; /* of the newer of these two */
    uint32_t message_count;
    /* The server's state after the call. */
    uint32_t state, lead, vote, transferee, commit, last_index, applied;
    struct etcd_members members; /* at `applied` */
    uint64_t term;
    char why[ETCD_WHY_MAX];
    struct disk_run runs[DISK_RUNS_MAX];
    struct etcd_message messages[ETCD_ANSWER_MESSAGES];
};

typedef uint64_t (*etcd_draw)(void);

/* The functions that the program finds in the library. Only one thread at a time may call functions
 * for the same server. Different servers can run in different threads. The library calls `draw` in
 * the thread of the caller. */
/* the sizes of the structs when raft.go was built; see ETCD_SIZES */
typedef uint64_t (*etcd_sizes_function)(void);
typedef void (*etcd_open_function)(etcd_draw draw);
typedef uint64_t (*etcd_create_function)(const struct etcd_config *config,
                                         const struct disk_log *log, uint32_t commit,
                                         /* a handle for the server; 0: failed */
                                         struct etcd_call *answer);
typedef void (*etcd_call_function)(uint64_t handle, struct etcd_call *call);
typedef void (*etcd_free_function)(uint64_t handle);
/* A call from C into Go takes nine system calls. This function calls `work` from inside Go, so that
 * calls from there need none. */
typedef void (*etcd_work)(void *context);
typedef void (*etcd_inside_function)(etcd_work work, void *context);

#define ETCD_SIZES                                                                                 \
    ((uint64_t) sizeof(struct etcd_call) << 32 | sizeof(struct etcd_config) << 16                  \
     | sizeof(struct etcd_message))

#endif
