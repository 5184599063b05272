// Package hashicorpraft connects github.com/hashicorp/raft (1.7.3 or later) to Conclave's network
// and disk. The library itself runs unchanged.
package hashicorpraft

import (
	"github.com/hashicorp/raft"

	"conclave"
)

// What a conclave.Program declares for this adapter.
var (
	Messages = []string{
		"RequestPreVote", "RequestPreVoteResponse", "RequestVote", "RequestVoteResponse",
		"TimeoutNow", "TimeoutNowResponse",
	}
	Heartbeats = []string{
		"Heartbeat", "HeartbeatResponse", "AppendEntries", "AppendEntriesResponse",
		"InstallSnapshot", "InstallSnapshotResponse",
	}
	Invariants = []string{"election_safety", "vote_once", "term_monotonic"}
)

// Start starts a server like raft.NewRaft, and reports its view. On an empty disk, it first
// bootstraps a cluster in which all nodes vote. It sets config.LocalID.
func Start(node *conclave.Node, config *raft.Config, fsm raft.FSM, transport *Transport) (*raft.Raft, error) {
	config.LocalID = raft.ServerID(node.ID)
	disk := NewDisk(node)
	exists, err := raft.HasExistingState(disk, disk, disk)
	if err != nil {
		return nil, err
	}
	if !exists {
		var cluster raft.Configuration
		for _, id := range node.Nodes {
			cluster.Servers = append(cluster.Servers, raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress(id)})
		}
		// The library bootstraps in two writes, and a crash between them leaves a server without
		// members. An operator would repair that, so here both writes count as one.
		if err := disk.together(func() error { return raft.BootstrapCluster(config, disk, disk, disk, transport, cluster) }); err != nil {
			return nil, err
		}
	}
	// NewRaft waits for the disk. Meanwhile the node already has its old term.
	term, _ := disk.GetUint64([]byte(keyTerm))
	node.SetView(conclave.View{Term: term, Vote: disk.voteIn(term)})
	server, err := raft.NewRaft(config, fsm, disk, disk, disk, transport)
	if err == nil {
		node.WatchView(func() conclave.View { return View(server, disk, transport) })
	}
	return server, err
}

// View returns the view of a server, for programs that call raft.NewRaft themselves.
func View(server *raft.Raft, disk *Disk, transport *Transport) conclave.View {
	term := server.CurrentTerm()
	_, leader := server.LeaderWithID()
	view := conclave.View{Role: conclave.Follower, Term: term, Leader: string(leader), Vote: disk.voteIn(term)}
	// The library's state Candidate includes the pre-vote, and the wait for the disk before a term.
	switch state := server.State(); {
	case state == raft.Leader:
		view.Role = conclave.Leader
	case state == raft.Candidate && transport.preVoteTerm > term:
		view.Role = conclave.PreCandidate
	case state == raft.Candidate && (transport.voteTerm == term || view.Vote == transport.node.ID):
		view.Role = conclave.Candidate
	}
	return view
}
