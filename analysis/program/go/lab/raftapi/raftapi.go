// Package raftapi serves a lab that comes without the course's package of this name.
package raftapi

// Raft is what Make returns.
type Raft interface {
	GetState() (term int, isLeader bool)
	Start(command any) (index, term int, isLeader bool)
}

// ApplyMsg carries a committed command or a snapshot.
type ApplyMsg struct {
	CommandValid                bool
	Command                     any
	CommandIndex                int
	SnapshotValid               bool
	Snapshot                    []byte
	SnapshotTerm, SnapshotIndex int
}
