// The unchanged hashicorp/raft under Conclave. The options have the library's defaults.
package main

import (
	"context"

	"github.com/hashicorp/raft"

	"conclave"
	"conclave/hashicorpraft"
)

func serve(ctx context.Context, node *conclave.Node) error {
	config := raft.DefaultConfig()
	config.HeartbeatTimeout = node.Duration("heartbeat_timeout")
	config.ElectionTimeout = node.Duration("election_timeout")
	config.LeaderLeaseTimeout = node.Duration("leader_lease_timeout")
	config.PreVoteDisabled = !node.Bool("pre_vote")
	config.LogLevel = node.Choice("log_level")
	transport := hashicorpraft.NewTransport(node)
	transport.FastPath = node.Bool("fast_path")
	transport.Retransmission = node.Duration("retransmission")

	_, err := hashicorpraft.Start(node, config, &raft.MockFSM{}, transport)
	if err == nil {
		<-ctx.Done()
	}
	return err
}

func main() {
	conclave.Run(conclave.Program{
		Name:       "real_hashicorp_raft",
		Main:       serve,
		Messages:   hashicorpraft.Messages,
		Heartbeats: hashicorpraft.Heartbeats,
		Invariants: hashicorpraft.Invariants,
		Patience:   "heartbeat_timeout",
		Options: map[string]any{
			"heartbeat_timeout": "1s", "election_timeout": "1s", "leader_lease_timeout": "500ms", "pre_vote": true,
			"fast_path": true, "retransmission": "200ms", "log_level": []string{"info", "debug", "off"},
		},
	})
}
