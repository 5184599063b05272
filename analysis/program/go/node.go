package conclave

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"syscall"
	"time"
	"unsafe"

	"conclave/internal/harness"
	"conclave/internal/machine"
)

// Node is one life of a node, from its start to its crash or exit. All its goroutines may call the
// methods. Values travel as JSON, and a value that encoding/json cannot write causes a panic.
type Node struct {
	ID    string   // such as "n2"
	Nodes []string // all nodes, with this one
	Peers []string // the other nodes

	// With "ranks" in Program.Knows: from 1 to n, by "cluster.priorities" and then by number; n is the highest.
	Rank int
	// With "topology" in Program.Knows: the nodes to which this one may send, and the graph's diameter in hops.
	Neighbours []string
	Diameter   int

	Services []string // those of Program.Services
	HasTCP   bool     // the scenario has "transport: tcp"

	MayCampaign bool         // false: begin no election at the start or after a timeout; wait for the command
	Initial     InitialState // what to begin with if the disk is empty

	// No field needs a lock: a goroutine runs until it blocks.
	life    unsafe.Pointer
	machine *machine.Machine
	main    func(context.Context, *Node) error
	stop    context.CancelFunc
	options map[string]json.RawMessage
	ranks   map[string]int
	now     int64
	began   int64
	skew    int64 // of the wall clock
	answer  answer
	halted  bool // by os.Exit or a failure

	isFirstLife bool // of a server: it has no files of an earlier life

	view, shownView View
	shown           bool
	hasTerms        bool // an invariant needs a term in every view
	hasLog          bool // the program reports its log
	hasWrites       bool // and also its commit index
	watch           func() View
	watching        bool

	onMessage     func(Message)
	early         []Message // arrived before OnMessage
	onDisconnect  func(peer string)
	onCommand     func(Command)
	earlyCommands []Command
	onWrite       func() (index uint64, ok bool)

	stored    json.RawMessage
	saveCount int // of the answers that had a state to store
	saves     []save

	requestCount int
	requests     []waitingRequest
}

// Message is a message from a node. It can arrive late, twice, or never.
type Message struct {
	From, Type string
	Body       json.RawMessage
}

// Command is one of Program.Commands. A leader never gets "campaign", and only a leader gets "transfer".
type Command struct {
	Name string
	To   string // of "transfer": the next leader
}

// InitialState is what "cluster.initial" of the scenario gives to a node.
type InitialState struct {
	Term uint64   `json:"term"`
	Vote string   `json:"vote"` // "": none
	Log  []uint64 `json:"log"`  // the term of each entry
}

// save is a call of Save that waits until the first count answers with a state are durable.
type save struct {
	count   int
	durable chan struct{}
}

func newNode(start *event, program *Program) *Node {
	n := &Node{ID: start.Node, Nodes: start.Nodes, life: hooks.create(start.Seed, os.Getenv("CONCLAVE_SCHEDULE") != ""),
		Services: start.Services, HasTCP: start.Transport == "tcp", main: program.Main, options: start.Options, began: start.Now}
	n.hasTerms = slices.ContainsFunc(program.Invariants, func(name string) bool { return slices.Contains(invariantsOfTerms, name) })
	n.hasTerms = n.hasTerms || program.Writes || slices.Contains(program.Reports, "term")
	n.skew = int64(harness.Skew(slices.Index(n.Nodes, n.ID), start.Seed))
	n.hasWrites = program.Writes
	n.hasLog = program.Writes || slices.Contains(program.Reports, "log")
	n.MayCampaign, n.Initial = start.Campaigns != "manual", start.Initial
	n.Peers = slices.DeleteFunc(slices.Clone(n.Nodes), func(id string) bool { return id == n.ID })
	n.learn(start)
	n.isFirstLife = string(start.Stored) == "null"
	if text := string(start.Stored); text != "null" && text != onlyFiles {
		n.stored = start.Stored
	}
	n.machine = machine.New(machine.Config{
		Name: n.ID, Hosts: slices.Concat(start.Nodes, start.Services), Seed: start.Seed,
		Files: start.Folder + "/" + n.ID, HasFiles: string(start.Stored) != "null", OwnsFiles: start.Server != nil,
	}, process{n})
	return n
}

// learn takes what Program.Knows has asked for.
func (n *Node) learn(start *event) {
	n.Neighbours, n.Diameter = start.Neighbours, start.Diameter
	if start.Ranks == nil {
		return
	}
	n.ranks = make(map[string]int, len(start.Ranks))
	for i, rank := range start.Ranks {
		n.ranks[start.Nodes[i]] = rank
	}
	n.Rank = n.ranks[n.ID]
}

// RankOf returns the Rank of a member. It panics unless Program.Knows has "ranks".
func (n *Node) RankOf(member string) int {
	rank, known := n.ranks[member]
	if !known {
		panic(fmt.Sprintf(`conclave: %s has no rank; it must be a member, and Program.Knows must have "ranks"`, member))
	}
	return rank
}

// step handles an event, and runs the node's goroutines until all are blocked.
func (n *Node) step(e *event) answer {
	n.now, n.answer = e.Now, answer{}
	running = n
	hooks.enter(n.life, e.Now, e.WallOffset+n.skew)
	n.machine.Enter(time.Duration(e.Now))
	if e.Type == machine.TCP || e.Type == machine.UDP {
		n.machine.Receive(e.From, e.Body)
	} else if e.Event != "wake" {
		go n.handle(e)
	}
	n.machine.Wake()
	n.settle()
	n.reportView()
	if n.answer.Exit {
		n.machine.CloseSockets()
	}
	wake := int64(n.machine.NextTimer())
	if timer := hooks.leave(); timer >= 0 {
		wake = min(wake, timer)
	}
	if wake <= timeMax {
		n.answer.Wake = &wake
	}
	if n.answer.Store != nil {
		n.saveCount++
	}
	return n.answer
}

// settle lets the machine send only when all goroutines are blocked, so that their writes share packets.
func (n *Node) settle() {
	for more := true; more; more = !n.answer.Exit && n.machine.Wake() {
		hooks.settle()
		n.machine.Flush()
	}
}

// end frees what the life has.
func (n *Node) end() {
	hooks.destroy(n.life)
	n.machine.Close()
}

func (n *Node) handle(e *event) {
	switch e.Event {
	case "start":
		var ctx context.Context
		ctx, n.stop = context.WithCancel(context.Background())
		if err := n.main(ctx, n); err != nil {
			n.answer.Error = fmt.Sprint("Main returned: ", err)
		}
		n.answer.Exit = true
	case "stop":
		n.stop()
		if !n.machine.Signal(syscall.SIGTERM) && isServer() {
			process{n}.Exit(128 + int(syscall.SIGTERM))
		}
	case "message":
		if m := (Message{e.From, e.Type, e.Body}); n.onMessage != nil {
			n.onMessage(m)
		} else {
			n.early = append(n.early, m)
		}
	case "campaign", "transfer", "forget_leader":
		if c := (Command{e.Event, e.To}); n.onCommand != nil {
			n.onCommand(c)
		} else {
			n.earlyCommands = append(n.earlyCommands, c)
		}
	case "write":
		n.write(e.ID)
	case "synced":
		for ; len(n.saves) > 0 && n.saves[0].count <= e.Count; n.saves = n.saves[1:] {
			close(n.saves[0].durable)
		}
	case "reply":
		n.handleReply(e.Body)
	case "disconnect":
		if e.Peer == "store" {
			n.failRequests()
			break
		}
		n.machine.Disconnect(e.Peer)
		if n.onDisconnect != nil {
			n.onDisconnect(e.Peer)
		}
	}
}

// Send sends a message, and does not block. The Program must declare the type.
func (n *Node) Send(to, messageType string, body any) {
	n.answer.Send = append(n.answer.Send, message{to, messageType, encode(body)})
}

// OnMessage calls the handler for each message, in a new goroutine. Earlier messages wait for it.
func (n *Node) OnMessage(handler func(Message)) {
	n.onMessage = handler
	for _, m := range n.early {
		go handler(m)
	}
	n.early = nil
}

// OnCommand calls the handler for each command, in a new goroutine. Earlier commands wait for it.
func (n *Node) OnCommand(handler func(Command)) {
	n.onCommand = handler
	for _, c := range n.earlyCommands {
		go handler(c)
	}
	n.earlyCommands = nil
}

// OnWrite calls the handler for each write of a client, in a new goroutine. Only a leader gets writes, and
// only with Program.Writes. The handler appends the write to the log and returns its index, or refuses it.
// It may block until the entry is committed. The client has its acknowledgement when View.CommitIndex
// reaches the index. Without a handler, the node refuses writes.
func (n *Node) OnWrite(handler func() (index uint64, ok bool)) { n.onWrite = handler }

func (n *Node) write(id uint64) {
	answered := answeredWrite{ID: id}
	if n.onWrite != nil {
		if index, ok := n.onWrite(); ok {
			answered.Index = &index
		}
	}
	n.answer.Writes = append(n.answer.Writes, answered)
}

// OnDisconnect calls the handler in a new goroutine when a connection is closed or refused. That
// happens only in scenarios with "transport: tcp".
func (n *Node) OnDisconnect(handler func(peer string)) { n.onDisconnect = handler }

// Save replaces the state on the node's disk, and blocks until it is durable, like fsync.
func (n *Node) Save(state any) {
	n.stored = encode(state)
	if string(n.stored) == "null" {
		panic("conclave: Save cannot store nil")
	}
	process{n}.Sync()
}

// Load reads the last saved state, or after a crash the last durable one. If the disk is empty,
// it returns false.
func (n *Node) Load(state any) bool {
	if n.stored != nil {
		decode(n.stored, state, "the saved state")
	}
	return n.stored != nil
}

// Duration returns an option whose default is like "50ms".
func (n *Node) Duration(name string) time.Duration { return option[time.Duration](n, name) }

// Range returns an option whose default is like "150ms..300ms".
func (n *Node) Range(name string) (low, high time.Duration) {
	ends := option[[2]time.Duration](n, name)
	return ends[0], ends[1]
}

// Bool returns an option whose default is true or false.
func (n *Node) Bool(name string) bool { return option[bool](n, name) }

// Count returns an option whose default is a whole number.
func (n *Node) Count(name string) int { return option[int](n, name) }

// Choice returns an option whose default is a list of words.
func (n *Node) Choice(name string) string { return option[string](n, name) }

func option[T any](n *Node, name string) (value T) {
	if n.options[name] == nil {
		panic(fmt.Sprintf("conclave: the Program declares no option `%s`", name))
	}
	decode(n.options[name], &value, "the option `"+name+"`")
	return value
}

func encode(value any) json.RawMessage {
	if text, ok := value.(json.RawMessage); ok && text != nil && !slices.Contains(text, '\n') {
		return slices.Clone(text)
	}
	text, err := json.Marshal(value)
	if err != nil {
		panic(fmt.Sprint("conclave: ", err))
	}
	return text
}

func decode(text json.RawMessage, into any, what string) {
	if err := json.Unmarshal(text, into); err != nil {
		panic(fmt.Sprintf("conclave: cannot read %s: %v", what, err))
	}
}
