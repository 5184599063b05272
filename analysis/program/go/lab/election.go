package lab

import "conclave"

// election has what a node's messages tell beyond GetState. It is inferred from the names of
// methods and fields, so it serves to aim faults and to explain, and no invariant relies on it.
type election struct{ vote, leader choice }

type choice struct {
	term int
	node string
}

func (c *choice) update(term int, node string) {
	if term > 0 && term >= c.term {
		*c = choice{term, node}
	}
}

func (c choice) in(term int) string {
	if c.term != term {
		return ""
	}
	return c.node
}

func (c *call) asksForVote() bool {
	return c.handler.isForElection && !mentions(c.handler.Name, "prevote") && !c.request.hasFlag("pre")
}

func (e *election) noteRequest(c *call) {
	if c.asksForVote() && c.request.term() > e.vote.term {
		e.vote.update(c.request.term(), c.caller.ID)
	}
}

func (e *election) noteReply(c *call, reply fields) {
	if c.asksForVote() && reply.hasFlag("grant", "vote", "success", "agree", "accept") {
		e.vote.update(c.request.term(), c.caller.ID)
	}
}

func (e *election) noteHandled(c *call) {
	if term := c.request.term(); !c.handler.isForElection && c.caller.election.leader.in(term) == c.caller.ID {
		e.leader.update(term, c.caller.ID)
	}
}

func (e *election) view(self string, term int, isLeader bool) conclave.View {
	view := conclave.View{Role: conclave.Follower, Term: uint64(max(term, 0)), Vote: e.vote.in(term), Leader: e.leader.in(term)}
	if isLeader {
		view.Role = conclave.Leader
		e.leader.update(term, self)
	} else if view.Vote == self && view.Leader == "" {
		view.Role = conclave.Candidate
	}
	return view
}
