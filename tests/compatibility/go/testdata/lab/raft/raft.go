// Package raft is a lab for tests/compatibility/go/labs.sh. $VARIANT plants a bug, or selects a harmless habit.
package raft

import (
	"bytes"
	"log"
	"os"
	"sync"
	"time"

	"6.824/labgob"
	"6.824/labrpc"
	"6.824/timing"
)

var variant = os.Getenv("VARIANT")

type Entry struct {
	Term    int
	Command interface{}
}

type durable struct {
	Term, Base int
	Log        []Entry // from the index Base, which the snapshot covers
}

type Raft struct {
	sync.Mutex
	durable
	peers            []*labrpc.ClientEnd
	persister        *Persister
	me, vote, commit int
	image            []byte
	leads            bool
	deadline         time.Time
	next, match      []int
	committed        *sync.Cond
}

// Args serves all calls. Index and LogTerm name a candidate's last entry, or the one before Entries.
type Args struct {
	Term, From, Index, LogTerm, Commit int
	Entries                            []Entry
	Image                              []byte
}

type Reply struct {
	Term, Commit int
	Success      bool
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	r := &Raft{peers: peers, me: me, persister: persister, durable: durable{Log: []Entry{{}}}}
	var state []byte
	state, r.image, r.vote = persister.Get()
	labgob.NewDecoder(bytes.NewReader(state)).Decode(&r.durable)
	switch variant {
	case "forgets-vote":
		r.vote = -1
	case "forgets-snapshot":
		r.image = nil
	case "panics-twice":
		if r.Term > 0 {
			panic("restarted")
		}
	}
	r.commit, r.committed = r.Base, sync.NewCond(r)
	r.postpone()
	go r.tick()
	go r.apply(applyCh)
	return r
}

func (r *Raft) last() int            { return r.Base + len(r.Log) - 1 }
func (r *Raft) termAt(index int) int { return r.Log[index-r.Base].Term }
func (r *Raft) postpone()            { r.deadline = time.Now().Add(shortestTimeout + timing.Jitter(variant)) }

func (r *Raft) saveAndUnlock() {
	var state bytes.Buffer
	labgob.NewEncoder(&state).Encode(r.durable)
	if variant != "stores-nothing" {
		r.persister.Put(state.Bytes(), r.image, r.vote)
	}
	r.committed.Signal()
	r.Unlock()
}

func (r *Raft) GetState() (int, bool) {
	if variant == "times-get-state" {
		go time.Sleep(200 * time.Millisecond)
	}
	r.Lock()
	defer r.Unlock()
	return r.Term, r.leads
}

func (r *Raft) Start(command interface{}) (int, int, bool) {
	r.Lock()
	defer r.saveAndUnlock()
	if r.leads && variant != "only-elects" {
		r.Log = append(r.Log, Entry{r.Term, command})
	}
	return r.last(), r.Term, r.leads
}

func (r *Raft) Snapshot(index int, image []byte) {
	r.Lock()
	defer r.saveAndUnlock()
	if variant == "decodes-snapshot" {
		var first int
		labgob.NewDecoder(bytes.NewReader(image)).Decode(&first)
		log.Printf("snapshot %d begins with %d", index, first)
	}
	if index > r.Base {
		r.Log, r.Base, r.image = r.Log[index-r.Base:], index, image
	}
}

// isCurrent also adopts a higher term.
func (r *Raft) isCurrent(term int) bool {
	if term > r.Term {
		r.Term, r.vote, r.leads = term, -1, false
	}
	return term == r.Term
}

func (r *Raft) RequestVote(args *Args, reply *Reply) {
	r.Lock()
	defer r.saveAndUnlock()
	own := r.termAt(r.last())
	isRecent := args.LogTerm > own || args.LogTerm == own && args.Index >= r.last()
	if r.isCurrent(args.Term) && (r.vote < 0 || variant == "votes-twice") && isRecent {
		r.vote, reply.Success = args.From, true
		r.postpone()
	}
	reply.Term = r.Term
}

func (r *Raft) follows(args *Args, reply *Reply) bool {
	if r.isCurrent(args.Term) {
		r.postpone()
	}
	reply.Term, reply.Commit = r.Term, r.commit
	return args.Term == r.Term
}

func (r *Raft) has(index, term int) bool {
	return index >= r.Base && index <= r.last() && r.termAt(index) == term
}

func (r *Raft) AppendEntries(args *Args, reply *Reply) {
	r.Lock()
	defer r.saveAndUnlock()
	if variant == "panics-twice" && len(r.peers) == 6 {
		panic("too many peers")
	}
	if reply.Success = r.follows(args, reply) && r.has(args.Index, args.LogTerm); !reply.Success {
		return
	}
	for i, entry := range args.Entries {
		if index := args.Index + 1 + i; !r.has(index, entry.Term) {
			r.Log = append(r.Log[:index-r.Base], entry)
		}
	}
	r.commit = max(r.commit, min(args.Commit, args.Index+len(args.Entries)))
}

// InstallSnapshot takes its arguments by value, as the course allows.
func (r *Raft) InstallSnapshot(args Args, reply *Reply) {
	r.Lock()
	defer r.saveAndUnlock()
	if reply.Success = r.follows(&args, reply); !reply.Success || args.Index <= r.commit {
		return
	}
	if !r.has(args.Index, args.LogTerm) {
		r.Log, r.Base, r.image = []Entry{{Term: args.LogTerm}}, args.Index, args.Image
	}
	r.commit = args.Index
}

func (r *Raft) call(peer int, method string, args Args, then func(Reply)) {
	var reply Reply
	if peer == r.me || !r.peers[peer].Call("Raft."+method, &args, &reply) {
		return
	}
	r.Lock()
	defer r.saveAndUnlock()
	if r.isCurrent(reply.Term) && args.Term == r.Term {
		then(reply)
	}
}

func (r *Raft) tick() {
	for {
		r.Lock()
		if time.Now().Before(r.deadline) {
			rest := time.Until(r.deadline)
			r.Unlock()
			if variant != "spins" {
				time.Sleep(min(rest, 100*time.Millisecond))
			}
			continue
		}
		if r.leads {
			r.deadline = time.Now().Add(100 * time.Millisecond)
			for peer := range r.peers {
				r.replicate(peer)
			}
		} else {
			r.campaign()
		}
		r.saveAndUnlock()
	}
}

func (r *Raft) campaign() {
	switch variant {
	case "panics":
		r.termAt(7)
	case "unlocks-twice":
		r.Unlock()
	case "locks-twice":
		r.Lock() // again
	case "calls-under-lock":
		for r.me == 0 {
			r.peers[r.me].Call("Raft.RequestVote", &Args{}, &Reply{})
		}
	case "exits":
		log.Fatal("giving up")
	}
	r.Term, r.vote = r.Term+1, r.me
	r.postpone()
	votes := 0
	count := func(reply Reply) {
		if !reply.Success {
			return
		}
		if votes++; votes == majority(len(r.peers)) {
			r.leads, r.deadline = true, time.Now()
			r.next, r.match = make([]int, len(r.peers)), make([]int, len(r.peers))
			for peer := range r.next {
				r.next[peer] = r.last() + 1
			}
		}
	}
	count(Reply{Success: true})
	for peer := range r.peers {
		go r.call(peer, "RequestVote", Args{Term: r.Term, From: r.me, Index: r.last(), LogTerm: r.termAt(r.last())}, count)
	}
}

func (r *Raft) replicate(peer int) {
	method, args := "AppendEntries", Args{Term: r.Term, From: r.me, Index: min(r.next[peer]-1, r.last()), Commit: r.commit}
	if args.Index < r.Base {
		method, args.Index, args.Image = "InstallSnapshot", r.Base, r.image
	} else {
		args.Entries = append(args.Entries, r.Log[args.Index+1-r.Base:]...)
	}
	args.LogTerm = r.termAt(args.Index)
	r.acknowledge(r.me, r.last())
	go r.call(peer, method, args, func(reply Reply) {
		if r.next[peer] = reply.Commit + 1; reply.Success {
			r.acknowledge(peer, args.Index+len(args.Entries))
		}
	})
}

func (r *Raft) acknowledge(peer, index int) {
	r.next[peer], r.match[peer] = index+1, max(r.match[peer], index)
	copies := 0
	for _, match := range r.match {
		if match >= index {
			copies++
		}
	}
	if r.has(index, r.Term) && (copies >= majority(len(r.peers)) || variant == "commits-alone") {
		r.commit = max(r.commit, index)
	}
}

func (r *Raft) apply(applyCh chan ApplyMsg) {
	for index := 1; ; index++ {
		r.Lock()
		for index > r.commit {
			r.committed.Wait()
		}
		var message ApplyMsg
		if index > r.Base {
			message = ApplyMsg{CommandValid: true, CommandIndex: index, Command: r.Log[index-r.Base].Command}
		} else {
			message = ApplyMsg{SnapshotValid: true, SnapshotIndex: r.Base, SnapshotTerm: r.termAt(r.Base), Snapshot: r.image}
			index = r.Base
		}
		r.Unlock()
		if variant != "skips-entry" || index != 3 {
			applyCh <- message
		}
	}
}
