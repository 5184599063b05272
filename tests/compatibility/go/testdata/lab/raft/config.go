package raft

import (
	"testing"

	"6.824/labrpc"
)

// config stands for the course's tester, which does not compile with Conclave's labrpc.
type config struct {
	t   *testing.T
	net *labrpc.Network
}

func (c *config) begin() { c.net = labrpc.MakeNetwork() }

// The lab borrows this function.
func majority(count int) int { return count/2 + 1 }

// Without ingestSnap, this is the tester of 2021.
func (c *config) applierSnap() {}
