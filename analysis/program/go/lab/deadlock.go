package lab

import (
	"fmt"
	"time"

	"conclave/internal/harness"
)

// watchdog reports a node whose GetState does not return. Otherwise it would keep its last role.
// It counts ticks and not time, because a paused node is not deadlocked.
type watchdog struct {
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
		detail = "and Snapshot() blocks too; is the lock held during a send on applyCh?"
	}
	harness.Fail(fmt.Sprintf("deadlock: GetState() of %s has blocked for %d s, %s", node, deadlockSeconds, detail))
}
