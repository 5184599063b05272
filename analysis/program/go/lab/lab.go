// Package lab runs a Raft lab of MIT's course 6.824 or 6.5840, in place of the course's tester.
// Only the code that "gobuild lab" generates calls it. See fuzz.md in the manual.
//
// As under the course's tester, all nodes share one process. Conclave starts a new one for each
// run, so global variables hold the state of the run.
package lab

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"runtime/debug"
	"slices"
	"time"

	"conclave"
	"conclave/internal/harness"
)

// raft has the methods that the labs of all years have.
type raft interface {
	GetState() (term int, isLeader bool)
	Start(command any) (index, term int, isLeader bool)
}

// peer is a node from its start to its crash.
type peer struct {
	*conclave.Node
	raft      raft
	disk      *disk
	history   *history
	election  election
	watchdog  watchdog
	isWriting bool

	term     int // from GetState, like isLeader
	isLeader bool
	askedAt  time.Time   // zero if the node has sent, received or saved something since
	reminder *time.Timer // causes an event, so that GetState is called again
}

// Every package of the lab imports this one, so this runs before their own init functions.
func init() {
	harness.FreezeClock()
	debug.SetMaxStack(64 << 20) // an endless recursion would take 1 GB in each job
	harness.OnExit = func(status int) { failAtCaller(fmt.Sprint("exit with status ", status)) }
	// Labs seed generators from the time, in any unit, and often at each heartbeat. Simulated nodes
	// can read their clocks in the same nanosecond, and would then draw equal timeouts forever.
	harness.Skew = func(index int, seed uint64) time.Duration {
		return time.Duration(index)*1002*time.Millisecond + time.Duration(seed)%time.Millisecond
	}
	// Log files with relative paths must not land in the user's folder.
	if program, err := os.Executable(); err == nil {
		os.Chdir(filepath.Dir(program))
	}
}

// Run takes the lab's function Make, and a nil pointer to its type Raft.
func Run(makeRaft any, sample raft) {
	maker := reflect.ValueOf(makeRaft)
	if !isMake(maker.Type()) {
		fmt.Fprintf(os.Stderr, "Make is a %v, but it must be as in the course: Make(peers, me, persister, applyCh)\n", maker.Type())
		os.Exit(2)
	}
	program := conclave.Program{
		Name: "lab", Invariants: []string{"election_safety"}, Guard: "quorum", Reports: []string{"term", "vote"},
		Options: map[string]any{"commands": 500, "command_interval": "1ms..400ms", "snapshot_every": 10, "call_timeout": "500ms..2500ms"},
		Main: func(ctx context.Context, node *conclave.Node) error {
			go start(node, maker)
			<-ctx.Done()
			return nil
		},
	}
	declareHandlers(&program, reflect.TypeOf(sample))
	conclave.Run(program)
}

func isMake(t reflect.Type) bool {
	takesFour := t.NumIn() == 4 || t.NumIn() == 5 && t.IsVariadic()
	if !takesFour || t.NumOut() != 1 {
		return false
	}
	hasStruct := func(t reflect.Type, kind reflect.Kind) bool {
		return t.Kind() == kind && t.Elem().Kind() == reflect.Struct
	}
	hasPeers := t.In(0) == reflect.TypeFor[[]*ClientEnd]() && t.In(1) == reflect.TypeFor[int]()
	return hasPeers && hasStruct(t.In(2), reflect.Pointer) && hasStruct(t.In(3), reflect.Chan)
}

func start(node *conclave.Node, maker reflect.Value) {
	defer Recover()
	p := &peer{Node: node, disk: openDisk(node, maker.Type().In(2)), history: joinHistory(node)}
	p.watchdog.label(p.ID)
	var ends []*ClientEnd
	for _, id := range node.Nodes {
		ends = append(ends, &ClientEnd{p, id})
	}
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, maker.Type().In(3).Elem()), 0)
	go p.apply(applyCh)
	me := slices.Index(node.Nodes, node.ID)
	p.raft = maker.Call([]reflect.Value{reflect.ValueOf(ends), reflect.ValueOf(me), p.disk.persister, applyCh})[0].Interface().(raft)
	p.reminder = time.AfterFunc(0, func() {})
	node.OnMessage(p.receive)
	node.WatchView(p.afterEvent)
}

func (p *peer) afterEvent() conclave.View {
	defer Recover()
	p.watchdog.label(p.ID)
	if p.disk.hasChanged() {
		p.noteActivity()
		go p.disk.sync()
	}
	p.askForState()
	if p.isLeader && !p.isWriting {
		p.isWriting = true
		go p.write()
	}
	return p.election.view(p.ID, p.term, p.isLeader)
}

func (p *peer) noteActivity() { p.askedAt = time.Time{} }

// askForState limits the rate of calls for an idle node. Some labs set a timer in GetState, and if
// each timer led to another call, their number would only grow.
func (p *peer) askForState() {
	const gap = 20 * time.Millisecond
	if time.Since(p.askedAt) < gap {
		p.reminder.Reset(gap)
		return
	}
	p.reminder.Stop()
	p.askedAt = time.Now()
	p.term, p.isLeader = p.watchdog.getState(p.ID, p.raft)
}

// write submits commands while the node leads. They are unique, and cannot be mistaken for indexes.
func (p *peer) write() {
	defer Recover()
	const firstCommand = 1001
	for {
		time.Sleep(max(p.draw("command_interval"), time.Millisecond))
		if p.history.submitted >= p.Count("commands") {
			return
		}
		if p.isWriting = p.isLeader; !p.isWriting {
			return
		}
		command := firstCommand + p.history.submitted
		p.history.submitted++
		p.raft.Start(command)
	}
}

func (p *peer) draw(option string) time.Duration {
	low, high := p.Range(option)
	return low + rand.N(high-low+1)
}
