// Uses the parts of conclave/hashicorpraft that elections do not need: entries, snapshots and
// transfers. It is built in the module of the examples, which names the version of the library.
package main

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/hashicorp/raft"

	"conclave"
	"conclave/hashicorpraft"
)

// counter counts the entries.
type counter int

func (c *counter) Apply(*raft.Log) any                 { *c++; return nil }
func (c *counter) Snapshot() (raft.FSMSnapshot, error) { return *c, nil }
func (c counter) Release()                             {}

func (c *counter) Restore(from io.ReadCloser) error {
	_, err := fmt.Fscan(from, c)
	return err
}

func (c counter) Persist(sink raft.SnapshotSink) error {
	fmt.Fprint(sink, c)
	return sink.Close()
}

// The leader writes ten entries. At its stop, each node prints its count, and a leader hands over.
func serve(ctx context.Context, node *conclave.Node) error {
	config := raft.DefaultConfig()
	config.SnapshotInterval, config.SnapshotThreshold, config.TrailingLogs = 200*time.Millisecond, 2, 1
	count := new(counter)
	server, err := hashicorpraft.Start(node, config, count, hashicorpraft.NewTransport(node))
	if err != nil {
		return err
	}
	for ; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
		if server.State() == raft.Leader && *count < 10 && server.Barrier(0).Error() == nil && *count < 10 {
			_ = server.Apply(nil, 0).Error()
		}
	}
	fmt.Println("count", *count)
	if server.State() == raft.Leader {
		return server.LeadershipTransfer().Error()
	}
	return nil
}

func main() {
	conclave.Run(conclave.Program{
		Name: "snapshots", Main: serve,
		Messages: hashicorpraft.Messages, Heartbeats: hashicorpraft.Heartbeats, Invariants: hashicorpraft.Invariants,
	})
}
