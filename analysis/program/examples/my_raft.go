// The election of Raft (Ongaro and Ousterhout 2014, section 5.2), on the bare protocol.
//
//	go build my_raft.go
//	conclave sweep contested-elections --program ./my_raft --seeds 1..300
package main

import (
	"encoding/json"
	"errors"
	"io"
	"log"
	"math/rand"
	"os"
)

var hello = map[string]any{
	"protocol":   1,
	"name":       "my_raft",
	"messages":   []string{"RequestVote", "Vote"},
	"heartbeats": []string{"Heartbeat", "Stale"},
	"options":    map[string]any{"election_timeout": "150ms..300ms", "heartbeat_interval": "50ms"},
	"patience":   "election_timeout",
	"invariants": []string{"election_safety", "vote_once", "term_monotonic", "leader_has_quorum", "eventual_leader"},
	"guard":      "quorum", // the whole Raft commits a write only with a majority
	"events":     []string{"campaign"},
	"initial":    []string{"term"},
	"aliases":    map[string]string{"RequestVoteResponse": "Vote"},
}

// All times are nanoseconds.
type event struct {
	Event, Node, From, Type, Campaigns string
	Now, Seed                          int64
	Nodes                              []string
	Stored, Initial                    durable // at most one of them is given
	Body                               body
	Options                            struct {
		Timeout  [2]int64 `json:"election_timeout"`
		Interval int64    `json:"heartbeat_interval"`
	}
}

type durable struct {
	Term int64  `json:"term"`
	Vote string `json:"vote,omitempty"`
}

type view struct {
	durable
	Role   string `json:"role"`
	Leader string `json:"leader,omitempty"`
}

type body struct {
	Term    int64 `json:"term"`
	Granted bool  `json:"granted,omitempty"`
}

type message struct {
	To        string `json:"to"`
	Type      string `json:"type"`
	Body      body   `json:"body"`
	AfterSync bool   `json:"after_sync"`
}

type answer struct {
	View  view      `json:"view"`
	Wake  int64     `json:"wake"`
	Store *durable  `json:"store,omitempty"`
	Send  []message `json:"send,omitempty"`
}

type node struct {
	view
	start     event
	random    *rand.Rand
	now, wake int64
	voters    map[string]bool
	outbox    []message
}

func (n *node) send(to, kind string, granted bool) {
	n.outbox = append(n.outbox, message{To: to, Type: kind, Body: body{n.Term, granted}, AfterSync: true})
}

func (n *node) broadcast(kind string) {
	for _, peer := range n.start.Nodes {
		if peer != n.start.Node {
			n.send(peer, kind, false)
		}
	}
}

func (n *node) waitForLeader() {
	timeout := n.start.Options.Timeout
	n.wake = n.now + timeout[0] + n.random.Int63n(timeout[1]-timeout[0]+1)
}

func (n *node) campaign() {
	n.view = view{Role: "candidate", durable: durable{Term: n.Term + 1, Vote: n.start.Node}}
	n.voters = map[string]bool{}
	n.broadcast("RequestVote")
	n.send(n.start.Node, "Vote", true) // the own vote, too, counts only when it is durable
	n.waitForLeader()
}

func (n *node) sendHeartbeats() {
	n.broadcast("Heartbeat")
	n.wake = n.now + n.start.Options.Interval
}

func (n *node) receive(from, kind string, b body) {
	if b.Term > n.Term {
		if n.Role == "leader" {
			n.waitForLeader()
		}
		n.view = view{Role: "follower", durable: durable{Term: b.Term}}
	}
	switch {
	case kind == "Heartbeat" && b.Term < n.Term:
		n.send(from, "Stale", false)
	case kind == "Heartbeat":
		n.Role, n.Leader = "follower", from
		n.waitForLeader()
	case kind == "RequestVote":
		granted := b.Term == n.Term && (n.Vote == "" || n.Vote == from)
		if granted {
			n.Vote = from
			n.waitForLeader()
		}
		n.send(from, "Vote", granted)
	case kind == "Vote" && b.Granted && b.Term == n.Term && n.Role == "candidate":
		n.voters[from] = true
		if len(n.voters) > len(n.start.Nodes)/2 {
			n.Role, n.Leader = "leader", n.start.Node
			n.sendHeartbeats()
		}
	}
}

func (n *node) handle(e event) answer {
	before := n.durable
	n.now, n.outbox = e.Now, nil
	switch {
	case e.Event == "start":
		n.waitForLeader()
	case e.Event == "message":
		n.receive(e.From, e.Type, e.Body)
	case n.Role == "leader":
		n.sendHeartbeats()
	case e.Event == "wake" && n.start.Campaigns == "manual":
		n.Leader = ""
		n.waitForLeader()
	default: // the timeout has passed, or the event is "campaign"
		n.campaign()
	}
	a := answer{View: n.view, Wake: n.wake, Send: n.outbox}
	if n.durable != before {
		a.Store = &n.durable
	}
	return a
}

func serve(events *json.Decoder, answers *json.Encoder) error {
	nodes := map[string]*node{}
	err := answers.Encode(hello)
	for err == nil {
		var e event
		if err = events.Decode(&e); err != nil {
			break
		}
		if e.Event == "start" {
			e.Stored.Term += e.Initial.Term
			nodes[e.Node] = &node{
				view:   view{Role: "follower", durable: e.Stored},
				start:  e,
				random: rand.New(rand.NewSource(e.Seed)),
			}
		}
		err = answers.Encode(nodes[e.Node].handle(e))
	}
	return err
}

func main() {
	err := serve(json.NewDecoder(os.Stdin), json.NewEncoder(os.NewFile(3, "answers")))
	if !errors.Is(err, io.EOF) {
		log.Fatal(err)
	}
}
