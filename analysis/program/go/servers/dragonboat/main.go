// A server of dragonboat with its own transport and store, and one shard: dragonboat NUMBER ALL-ADDRESSES.
package main

import (
	"io"
	"log"
	"os"
	"strconv"
	"strings"

	"github.com/lni/dragonboat/v4"
	"github.com/lni/dragonboat/v4/config"
	sm "github.com/lni/dragonboat/v4/statemachine"
)

// empty is a state machine without a state.
type empty struct{}

func (empty) Update(sm.Entry) (sm.Result, error)                                        { return sm.Result{}, nil }
func (empty) Lookup(any) (any, error)                                                   { return nil, nil }
func (empty) SaveSnapshot(io.Writer, sm.ISnapshotFileCollection, <-chan struct{}) error { return nil }
func (empty) RecoverFromSnapshot(io.Reader, []sm.SnapshotFile, <-chan struct{}) error   { return nil }
func (empty) Close() error                                                              { return nil }

func main() {
	number, _ := strconv.ParseUint(os.Args[1], 10, 64)
	members := map[uint64]string{}
	for i, address := range strings.Split(os.Args[2], ",") {
		members[uint64(i+1)] = address
	}
	small := config.ExpertConfig{LogDB: config.GetTinyMemLogDBConfig(),
		Engine: config.EngineConfig{ExecShards: 1, CommitShards: 1, ApplyShards: 1, SnapshotShards: 1, CloseShards: 1}}
	small.LogDB.Shards = 1
	host, err := dragonboat.NewNodeHost(config.NodeHostConfig{NodeHostDir: "data", RTTMillisecond: 100, RaftAddress: members[number], Expert: small})
	if err == nil {
		err = host.StartReplica(members, false, func(uint64, uint64) sm.IStateMachine { return empty{} },
			config.Config{ShardID: 1, ReplicaID: number, ElectionRTT: 10, HeartbeatRTT: 1, CheckQuorum: true, PreVote: true})
	}
	if err != nil {
		log.Fatal(err)
	}
	select {}
}
