// Package harness connects the package conclave to the package lab, which runs code that was not
// written for Conclave.
package harness

import "time"

// The package conclave sets these.
var (
	// FreezeClock gives the remaining init functions the simulated clock. Goroutines that they start never run.
	FreezeClock func()
	// Fail fails the run. Only a goroutine of a node may call it, and it does not return.
	Fail func(reason string)
)

// The package lab replaces these.
var (
	// Skew is added to the wall clock of the node with this index, for the life with this seed.
	Skew = func(index int, seed uint64) time.Duration { return 0 }
	// OnExit runs in the goroutine that calls os.Exit.
	OnExit = func(status int) {}
)
