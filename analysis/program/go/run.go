// Package conclave runs ordinary Go code under "conclave --program", on the simulated clock.
// Goroutines, channels, select, time, context, sync, math/rand and crypto/rand work as usual, and
// the same seed gives the same run. On Linux, so do net, os and os/signal. The program can also reach
// the network and the disk through its [Node].
//
// Build the program with the command gobuild of this module instead of "go build".
package conclave

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"time"

	"conclave/internal/machine"
)

// Program declares an algorithm. The page program-protocol.md of the manual explains the fields,
// under "The first line".
type Program struct {
	Name       string         `json:"name"`
	Messages   []string       `json:"messages,omitempty"`
	Heartbeats []string       `json:"heartbeats,omitempty"`
	Options    map[string]any `json:"options,omitempty"`
	Patience   string         `json:"patience,omitempty"`
	Invariants []string       `json:"invariants"`
	Guard      string         `json:"guard,omitempty"`
	Writes     bool           `json:"-"` // the program has a log: see Node.OnWrite
	Assumes    []string       `json:"assumes,omitzero"`
	Needs      string         `json:"needs,omitempty"`
	DriftBound string         `json:"drift_bound,omitempty"`
	Services   int            `json:"services,omitempty"` // s1, s2, …: they run Main, too
	Knows      []string       `json:"knows,omitempty"`    // "ranks", "topology": see Node.Rank and Node.Neighbours

	// What scripted tests can ask of the program.
	Commands []string          `json:"-"` // "campaign", "transfer", "forget_leader": see Node.OnCommand
	Initial  []string          `json:"initial,omitempty"`
	Reports  []string          `json:"reports,omitempty"`
	Aliases  map[string]string `json:"aliases,omitempty"`

	// Main is the main function of a node, and runs at each start. The fault "stop" cancels the
	// context, and sends SIGTERM. When Main returns, the node's process ends; an error fails the run.
	Main func(ctx context.Context, node *Node) error `json:"-"`
}

// timeMax is the latest time that the protocol carries. A later timer never fires.
const timeMax = math.MaxInt64 / 4

// Run answers Conclave's events until their end, and then ends the process. Call it from main.
func Run(program Program) {
	if program.Main == nil {
		fmt.Fprintln(os.Stderr, "conclave: the Program has no Main")
		os.Exit(2)
	}
	program.Invariants = append([]string{}, program.Invariants...) // nil would become null
	events := append([]string{"synced", "disconnect", "stop", "end"}, program.Commands...)
	if program.Writes {
		events = append(events, "write")
	}
	program.Heartbeats = slices.Concat(program.Heartbeats, []string{machine.TCP, machine.UDP})
	firstLine := struct {
		Protocol int      `json:"protocol"`
		Events   []string `json:"events"`
		Folder   bool     `json:"folder"`
		Program
	}{1, events, true, program}
	run(firstLine, os.Args[0], func(*event) *Program { return &program })
}

// run ends the process. The user's option for Conclave is "--program usage".
func run(firstLine any, usage string, programOf func(start *event) *Program) {
	if err := serve(firstLine, usage, programOf); err != nil {
		fmt.Fprintln(os.Stderr, "conclave:", err)
		os.Exit(2)
	}
	os.Exit(0)
}

func serve(firstLine any, usage string, programOf func(start *event) *Program) error {
	if hooks.create == nil {
		return errors.New("this program lacks the simulated runtime; build it with gobuild, not with `go build`: see program-protocol.md")
	}
	if isClockFrozen {
		hooks.leave()
	}
	runtime.GOMAXPROCS(1)
	time.Local = time.UTC
	if machine.Exists {
		os.Setenv("TMPDIR", machine.Folder+"/tmp")
	}
	garbage := newCollector()

	in, answers := bufio.NewReader(os.Stdin), os.NewFile(3, "file descriptor 3")
	if err := json.NewEncoder(answers).Encode(firstLine); err != nil {
		return fmt.Errorf("start this program with `conclave run SCENARIO --program %s` (%w)", usage, err)
	}
	nodes := map[string]*Node{}
	var out []byte
	for {
		line, err := in.ReadBytes('\n')
		if err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		var e event
		if err := e.read(line); err != nil {
			return err
		}
		if old := nodes[e.Node]; old != nil && (e.Event == "start" || e.Event == "end") {
			old.end()
			delete(nodes, e.Node)
		}
		if e.Event == "start" {
			nodes[e.Node] = newNode(&e, programOf(&e))
		}
		var a answer
		if node := nodes[e.Node]; node != nil {
			a = node.step(&e)
		}
		out = a.appendTo(out[:0])
		if _, err := answers.Write(out); err != nil {
			return err
		}
		garbage.collectIfDue()
	}
}

// collector runs Go's garbage collector only between events, because it interrupts goroutines.
type collector struct{ limit uint64 }

func newCollector() *collector {
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(math.MaxInt64)
	if isServer() {
		return &collector{limit: 64 << 20} // most lives end before that
	}
	return &collector{}
}

func (c *collector) collectIfDue() {
	if hooks.heapBytes() > c.limit {
		runtime.GC()
		c.limit = 2*hooks.heapBytes() + 8<<20
	}
}
