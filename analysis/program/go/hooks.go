package conclave

import "unsafe"

// hooks leads into gobuild/additions/runtime/conclave.go. After a plain "go build", its functions are nil.
// Only the goroutine of Run calls them, except halt. Times are nanoseconds on the node's monotonic clock.
//
//go:linkname hooks
var hooks struct {
	// create makes a life: the goroutines, timers and random numbers of one start of a node.
	// With logs, the scheduler prints its choices.
	create func(seed uint64, logs bool) unsafe.Pointer
	// enter sets the clocks. Until leave, new goroutines belong to this life.
	enter func(life unsafe.Pointer, now, wallOffset int64)
	// settle fires the timers that are due, and runs the goroutines until all are blocked.
	settle func()
	// halt ends the caller, and no goroutine of its life runs again.
	halt func()
	// leave returns the time of the life's next timer, or -1.
	leave func() int64
	// destroy ends the goroutines of a life, without their deferred calls.
	destroy   func(life unsafe.Pointer)
	heapBytes func() uint64
}
