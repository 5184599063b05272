package conclave

import "conclave/internal/harness"

var (
	running       *Node // handles the present event
	isClockFrozen bool
)

func init() {
	harness.Fail = func(reason string) { process{running}.Fail(reason) }
	harness.FreezeClock = func() {
		if hooks.create != nil {
			hooks.enter(hooks.create(0, false), 0, 0)
			isClockFrozen = true
		}
	}
}
