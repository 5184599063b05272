package lab

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"conclave/internal/harness"
)

// Recover turns a panic into a failure that names the lab's line. gobuild defers it in the lab's goroutines.
func Recover() {
	if cause := recover(); cause != nil {
		if !hasBegun() {
			panic(cause)
		}
		failAtCaller(fmt.Sprint("panic: ", cause))
	}
}

// failAtCaller prints the lab's part of the stack, and fails the run with its innermost line.
func failAtCaller(reason string) {
	stack, place := make([]uintptr, 32), ""
	frames := runtime.CallersFrames(stack[:runtime.Callers(0, stack)])
	for frame, more := frames.Next(); more; frame, more = frames.Next() {
		if function, isOfLab := strings.CutPrefix(frame.Function, "lab/"); isOfLab {
			fmt.Fprintf(os.Stderr, "%s:%d: in %s\n", frame.File, frame.Line, function)
			if place == "" {
				place = fmt.Sprintf("%s:%d: ", filepath.Base(frame.File), frame.Line)
			}
		}
	}
	harness.Fail(place + strings.TrimSpace(reason))
}

// A Loop watches one execution of a "for" statement that may poll without sleeping.
type Loop struct {
	last               time.Time
	iterations, pauses int // since the loop last waited by itself
}

// Iterate lets time pass in a busy loop, as if its goroutine had lost the processor. Each pause makes
// it less likely that the loop does any work, so the next one comes sooner.
func (l *Loop) Iterate() {
	const (
		iterationsMin, iterationsMax = 4, 2048
		wait, pause                  = 100 * time.Microsecond, 5 * time.Millisecond
	)
	if time.Since(l.last) >= wait {
		*l = Loop{}
	}
	if l.iterations++; l.iterations > max(iterationsMax>>l.pauses, iterationsMin) && hasBegun() {
		time.Sleep(pause - time.Duration(time.Now().UnixNano())%pause) // the loops of a node share one event
		l.iterations, l.pauses = 0, l.pauses+1
	}
	l.last = time.Now()
}

// hasBegun is false in init functions.
func hasBegun() bool { return len(histories) > 0 }
