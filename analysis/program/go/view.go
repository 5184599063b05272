package conclave

import "time"

// Role is the part that a node plays in the election.
type Role string

// The roles. The empty Role is a follower.
const (
	Follower     Role = "follower"
	PreCandidate Role = "pre_candidate"
	Candidate    Role = "candidate"
	Leader       Role = "leader"
)

// View is what a node believes. Conclave checks the invariants with it. Only Role is required.
type View struct {
	Role   Role
	Term   uint64    // 0 at all times if the algorithm has no terms
	Leader string    // the node that this one follows
	Vote   string    // the node that this one has voted for in Term
	Until  time.Time // a leader's role ends at this time by itself, also during a pause

	LastIndex, LastTerm uint64 // the end of the log, if Program.Reports names "log", or with Program.Writes

	CommitIndex, CommitTerm uint64 // with Program.Writes: the last entry that is known to be committed
}

type wireView struct {
	Role   Role    `json:"role"`
	Term   *uint64 `json:"term,omitempty"`
	Leader string  `json:"leader,omitempty"`
	Vote   string  `json:"vote,omitempty"`
	Until  *int64  `json:"until,omitempty"`

	LastIndex *uint64 `json:"last_index,omitempty"`
	LastTerm  *uint64 `json:"last_term,omitempty"`

	CommitIndex *uint64 `json:"commit_index,omitempty"`
	CommitTerm  uint64  `json:"commit_term,omitempty"`
}

var invariantsOfTerms = []string{"election_safety", "vote_once", "term_monotonic", "leader_has_quorum", "leader_of_term"}

// SetView reports the view. Conclave sees the last one of each event.
func (n *Node) SetView(view View) { n.view, n.watch = view, nil }

// WatchView takes the view from a function after each event. If the function blocks, for example on
// a mutex whose holder waits for the disk, the last view stays until it returns.
func (n *Node) WatchView(watch func() View) { n.watch = watch }

func (n *Node) reportView() {
	if n.watch != nil && !n.watching && !n.halted {
		n.watching = true
		go n.readView()
		n.settle()
	}
	v := n.view
	wire := wireView{Role: v.Role, Leader: v.Leader, Vote: v.Vote}
	if wire.Role == "" {
		wire.Role = Follower
	}
	if v.Term != 0 || n.hasTerms {
		wire.Term = &v.Term
	}
	if n.hasLog {
		wire.LastIndex, wire.LastTerm = &v.LastIndex, &v.LastTerm
	}
	if n.hasWrites {
		wire.CommitIndex, wire.CommitTerm = &v.CommitIndex, v.CommitTerm
	}
	if v.Role == Leader && !v.Until.IsZero() {
		until := n.now + max(0, min(int64(time.Until(v.Until)), timeMax-n.now))
		wire.Until = &until
	}
	if !n.shown || v != n.shownView || wire.Until != nil { // a wall clock can move Until
		n.answer.View = &wire
	}
	n.shown, n.shownView = true, v
}

func (n *Node) readView() {
	n.view = n.watch()
	n.watching = false
}
