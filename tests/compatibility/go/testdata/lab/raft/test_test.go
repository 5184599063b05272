package raft

import (
	"testing"
	"time"
)

// The lab borrows this constant.
const shortestTimeout = 300 * time.Millisecond

func TestNothing(t *testing.T) { (&config{t: t}).begin() }
