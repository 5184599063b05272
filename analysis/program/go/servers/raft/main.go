// A server of hashicorp/raft with the library's TCP transport and BoltDB: raft NAME ALL-NAMES TIMEOUT [SYNC].
// With SYNC, which is true or false, it stores the values of clients.
package main

import (
	"log"
	"net"
	"os"
	"strings"
	"time"

	"github.com/hashicorp/raft"
	boltdb "github.com/hashicorp/raft-boltdb/v2"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// tellingStore prints each term when it is durable. The library's own lines have no such term.
type tellingStore struct{ *boltdb.BoltStore }

func (s tellingStore) SetUint64(key []byte, value uint64) error {
	err := s.BoltStore.SetUint64(key, value)
	if string(key) == "CurrentTerm" {
		log.Print("stored the term ", value)
	}
	return err
}

func tellRole(o *raft.Observation) bool {
	switch change := o.Data.(type) {
	case raft.RaftState:
		log.Printf("now %v of term %d", change, o.Raft.CurrentTerm())
	case raft.LeaderObservation:
		log.Printf("the leader is [%s]", change.LeaderID)
	}
	return false
}

func main() {
	name, timeout := os.Args[1], must(time.ParseDuration(os.Args[3]))
	config := raft.DefaultConfig()
	config.LocalID, config.LogLevel = raft.ServerID(name), "info"
	config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = timeout, timeout, timeout/2
	var cluster raft.Configuration
	for id := range strings.SplitSeq(os.Args[2], ",") {
		cluster.Servers = append(cluster.Servers, raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress(id + ":8300")})
	}
	hasClients := len(os.Args) > 4
	store := tellingStore{must(boltdb.New(boltdb.Options{Path: "raft.db", NoSync: hasClients && os.Args[4] == "false"}))}
	snapshots := must(raft.NewFileSnapshotStore(".", 2, os.Stderr))
	transport := must(raft.NewTCPTransport(":8300", must(net.ResolveTCPAddr("tcp", name+":8300")), 3, 10*time.Second, os.Stderr))
	raft.BootstrapCluster(config, store, store, snapshots, transport, cluster) // it refuses after a restart
	applied := &raft.MockFSM{}
	server := must(raft.NewRaft(config, applied, store, store, snapshots, transport))
	server.RegisterObserver(raft.NewObserver(nil, false, tellRole))
	if hasClients {
		serveValues(server, applied)
	}
	select {}
}
