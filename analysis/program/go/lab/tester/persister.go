package tester

import "bytes"

// Persister serves a lab that comes without one. It has the methods of all years.
type Persister struct{ raftstate, snapshot []byte }

func (p *Persister) Save(state, snapshot []byte)                 { p.SaveRaftState(state); p.SaveSnapshot(snapshot) }
func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) { p.Save(state, snapshot) }

func (p *Persister) SaveRaftState(state []byte) { p.raftstate = bytes.Clone(state) }
func (p *Persister) ReadRaftState() []byte      { return bytes.Clone(p.raftstate) }
func (p *Persister) RaftStateSize() int         { return len(p.raftstate) }

func (p *Persister) SaveSnapshot(data []byte) { p.snapshot = bytes.Clone(data) }
func (p *Persister) ReadSnapshot() []byte     { return bytes.Clone(p.snapshot) }
func (p *Persister) SnapshotSize() int        { return len(p.snapshot) }
