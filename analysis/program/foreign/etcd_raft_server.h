/* One server of etcd's Raft library inside the simulator. etcd_raft.c (options, messages and events
 * of the algorithm), etcd_raft_load.c (calls to the library) and etcd_raft_ready.c (the library's
 * answers) share this header. */
#ifndef CONCLAVE_FOREIGN_ETCD_RAFT_SERVER_H
#define CONCLAVE_FOREIGN_ETCD_RAFT_SERVER_H

#include "analysis/program/foreign/announcer.h"
#include "analysis/program/foreign/etcd_raft/library.h"
#include "sim/members.h"

struct etcd_raft_config {
    sim_ns tick_interval;
    struct sim_range tick_offset;
    uint32_t election_ticks, heartbeat_ticks;
    bool pre_vote, check_quorum, stop_transfers;
    uint32_t snapshot_count, snapshot_catch_up, snapshot_ticks;
};

enum etcd_raft_message {
    MESSAGE_APP,
    MESSAGE_APP_RESP,
    MESSAGE_VOTE,
    MESSAGE_VOTE_RESP,
    MESSAGE_PRE_VOTE,
    MESSAGE_PRE_VOTE_RESP,
    MESSAGE_HEARTBEAT,
    MESSAGE_HEARTBEAT_RESP,
    MESSAGE_SNAP,
    MESSAGE_SNAP_RECEIVED, /* a confirmation between the transports of etcd's servers */
    MESSAGE_TIMEOUT_NOW,
    MESSAGE_TRANSFER_LEADER,
    MESSAGE_SYNCED, /* to itself: the writes up to this number are durable */
    MESSAGE_FAILED, /* to itself: the reason why the process ends, for the trace */
    ETCD_RAFT_MESSAGE_COUNT
};

struct etcd_raft_synced {
    uint32_t writes;
};
struct etcd_raft_snap_received {
    uint32_t index;
};

/* The reason why the library ends its process. */
enum etcd_raft_defect : uint32_t {
    DEFECT_NONE,
    DEFECT_PANIC,
    DEFECT_LOG_LOST, /* "tocommit is out of range. Was the raft log corrupted, truncated, or lost?"
                      */
    DEFECT_DISK_FULL /* the log has entries of more terms than a simulated disk holds */
};

struct etcd_raft_failed {
    enum etcd_raft_defect defect;
};

/* The state that survives a crash: etcd's write-ahead log and its newest snapshot. */
struct etcd_raft_disk {
    uint32_t commit;
    struct etcd_members members; /* of the snapshot */
    struct disk_log log;
};

#define ETCD_RAFT_PENDING_MAX 512u

struct etcd_raft_operation {
    uint64_t number;
    uint32_t index, term;
};

/* Lives in the node's workspace. */
struct etcd_raft_server {
    const struct etcd_raft_config *config;
    uint64_t handle; /* names the server in the library; 0: none */
    enum etcd_raft_defect defect;
    uint32_t writes;
    bool writing, tick_waits, stopping;
    uint32_t stop_ticks;
    uint64_t term_durable;
    /* Committed entries are applied as soon as they may be: see applies_when_written. */
    uint32_t applied, applies_later;
    /* The library's state after the last call. */
    uint32_t state, lead, transferee;
    uint64_t live_term;
    struct member_set members;
    uint32_t members_at; /* the last entry that the library knows as applied */
    /* The state in the library's last Ready. etcd's server acts on this one. */
    uint32_t told_state, told_lead;
    uint64_t term, stood_term, pre_stood_term;
    struct etcd_raft_disk disk; /* all writes, durable or not */
    uint32_t operation_count;
    struct etcd_raft_operation operations[ETCD_RAFT_PENDING_MAX];
    uint32_t snapshot_ticks[]; /* for each member: ticks until its snapshot counts as lost; 0: no
                                  snapshot is on its way */
};

struct etcd_raft {
    struct etcd_raft_server *server;
    struct announcer told;
    bool members_change;
    uint32_t commands; /* so far; the change tells the world that the library has got one */
};

/* etcd_raft_load.c: loads the library. Returns NULL, or the reason why that is impossible. */
const char *etcd_raft_load(void);
bool etcd_raft_create(struct etcd_raft_server *s, struct node *self, struct etcd_call *answer);
/* Calls the library, and copies the needed parts of the answer into *s. */
void etcd_raft_ask(struct etcd_raft_server *s, struct node *self, struct etcd_call *call);
void etcd_raft_free(struct etcd_raft_server *s);

/* etcd_raft_ready.c: applies the entries up to this one, and completes their operations. */
void etcd_raft_apply(struct etcd_raft_server *s, struct node *self, uint32_t up_to);
/* Carries out the library's answer, and the answers that follow from it. */

void etcd_raft_handle(struct etcd_raft *e, struct node *self, struct etcd_call *answer);

#endif
