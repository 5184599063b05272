/* The rule tracks_progress: what a leader sends to which follower (etcd's tracker/progress.go;
 * sendAppend(), sendHeartbeat(), and stepLeader() in raft.go). It differs from the paper in three
 * ways:
 *
 * - A heartbeat has no index that the follower compares with its log. So a follower never refuses
 *   one. Here, such a heartbeat is an AppendEntries without entries and with `prev_log_index` 0.
 * - The leader probes a follower if it does not know how far their logs agree: after the leader's
 *   election, and after a refusal. To such a follower it sends one message with entries, and the
 *   next one only after an answer to that message or to a heartbeat. So on a lossy link, each lost
 *   message costs up to one heartbeat interval.
 * - As soon as the leader commits an entry, it tells all followers.
 *
 * The leader still has the committed entries, and sends them like any others. A message with
 * committed entries has a `leader_commit` above its `prev_log_index`. Of these entries, the message
 * only contains the last term, as `prev_log_term`.
 *
 * Differs from etcd: a follower whose log is long enough accepts committed entries at once, even if
 * it would refuse the first probe because of another term. There are no snapshots, because etcd
 * keeps at least 5000 entries for slow followers. */
#ifndef CONCLAVE_ALGORITHMS_RAFT_PROGRESS_H
#define CONCLAVE_ALGORITHMS_RAFT_PROGRESS_H

#include "algorithms/raft/raft.h"

/* Sends the entries that the follower lacks. Without such entries, it sends a message only if
 * `even_if_empty`. False: nothing was sent, or the leader now waits for an answer. */
bool raft_progress_send(struct raft *r, struct node *self, node_id to, bool even_if_empty);
void raft_progress_heartbeat(struct raft *r, struct node *self, node_id to);

/* The follower answered a heartbeat. */
void raft_progress_heard(struct raft *r, struct node *self, node_id from);
/* The follower lacks the entry before those that it was sent. */
void raft_progress_refused(struct raft *r, struct node *self, node_id from,
                           const struct append_response *m);
/* The follower has more entries than before. `committed`: so the leader committed some. */
void raft_progress_acknowledged(struct raft *r, struct node *self, node_id from, bool committed);

#endif
