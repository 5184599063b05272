package lab

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime/pprof"
	"slices"
	"strings"
	"time"

	"conclave/internal/harness"
)

// watchdog reports a node whose GetState does not return. Otherwise it would keep its last role.
// It counts ticks and not time, because a paused node is not deadlocked.
type watchdog struct {
	labels     context.Context
	timer      *time.Timer
	ticks      int  // since GetState was called, or the last wait has ended
	waits      int  // for the network or the disk, during which the lab may hold its lock
	isAsking   bool // in GetState
	isTrimming bool // in Snapshot
}

const deadlockSeconds = 6

func (w *watchdog) beginWait() { w.waits++ }
func (w *watchdog) endWait()   { w.waits, w.ticks = w.waits-1, 0 }

func (w *watchdog) getState(node string, r raft) (term int, isLeader bool) {
	w.ticks, w.isAsking = 0, true
	w.timer = time.AfterFunc(time.Second, func() { w.tick(node) })
	term, isLeader = r.GetState()
	w.isAsking = false
	w.timer.Stop()
	return term, isLeader
}

func (w *watchdog) tick(node string) {
	if !w.isAsking {
		return
	}
	if w.ticks++; w.ticks <= deadlockSeconds || w.waits > 0 {
		w.timer.Reset(time.Second)
		return
	}
	detail := "although no Call is pending"
	if w.isTrimming {
		detail = "and Snapshot() blocks too; does it wait for a goroutine that sends on applyCh?"
	}
	printWaiting(node)
	harness.Fail(fmt.Sprintf("deadlock: GetState() of %s has blocked for %d s, %s", node, deadlockSeconds, detail))
}

// label marks the calling goroutine, and those that it starts, as the node's.
func (w *watchdog) label(node string) {
	if w.labels == nil {
		w.labels = pprof.WithLabels(context.Background(), pprof.Labels("node", node))
	}
	pprof.SetGoroutineLabels(w.labels)
}

// printWaiting prints the lab's lines at which the node's labelled goroutines wait.
func printWaiting(node string) {
	var profile strings.Builder
	var lines []string
	pprof.Lookup("goroutine").WriteTo(&profile, 1)
	heading := regexp.MustCompile(`(\d+) @.*\n# labels: .*"node":"` + regexp.QuoteMeta(node) + `"`)
	frame := regexp.MustCompile(`\tlab/(\S+)\+0x\w+\t+(.*)`)
	for stack := range strings.SplitSeq(profile.String(), "\n\n") {
		count, frames := heading.FindStringSubmatch(stack), frame.FindAllStringSubmatch(stack, 4)
		if count == nil || frames == nil {
			continue
		}
		line := fmt.Sprintf("%s: %s waiting in %s", filepath.Base(frames[0][2]), count[1], frames[0][1])
		for _, caller := range frames[1:] {
			line += ", from " + filepath.Base(caller[2])
		}
		lines = append(lines, line+"\n")
	}
	slices.Sort(lines)
	fmt.Fprint(os.Stderr, strings.Join(lines, ""))
}
