//go:build ignore

// gobuild adds this file to the package runtime, and edits.go inserts the calls to it.
//
// Each life of a node has its own goroutines, timers and random numbers. Only one life runs at a
// time, and one of its goroutines runs until it blocks. All lives share one synctest bubble,
// because the runtime already takes the time of a bubble's goroutines from the bubble.

package runtime

import "unsafe"

const (
	conclaveBoot  = 1e9          // the runtime needs times above zero
	conclaveEpoch = 946684800e09 // the wall clock starts on 1 January 2000
)

type conclaveLife struct {
	timers     timers
	ready      guintptr // a list through schedlink, because the scheduler must not allocate
	readyCount uint32
	ended      bool
	wallOffset int64

	// Separate streams, so that one more select does not change the program's random numbers.
	// Only numbers and events last longer than an event: see conclaveEnter.
	numbers, events, order, others conclaveStream
	mapSeed                        uint64
}

var (
	conclaveBubble    *synctestBubble
	conclaveRunning   *conclaveLife // nil between events
	conclaveDriver    guintptr      // set while the driver waits for the running life
	conclaveChosen    guintptr      // the last goroutine of a life that got the processor
	conclaveTimeStart int64         // the package time subtracts this from monotonic readings
	conclaveLogs      bool          // each choice of the scheduler goes to standard error
	conclaveOutside   conclaveStream
)

// conclaveHooks has the type of the variable hooks in the package conclave, which explains it.
//
//go:linkname conclaveHooks conclave.hooks
var conclaveHooks = struct {
	create    func(seed uint64, logs bool) unsafe.Pointer
	enter     func(life unsafe.Pointer, now, wallOffset int64)
	settle    func()
	halt      func()
	leave     func() int64
	destroy   func(life unsafe.Pointer)
	heapBytes func() uint64
}{conclaveCreate, conclaveEnter, conclaveSettle, conclaveHalt, conclaveLeave, conclaveDestroy, conclaveHeapBytes}

// conclaveStream is the generator SplitMix64.
type conclaveStream uint64

func (s *conclaveStream) next() uint64 {
	*s += 0x9e3779b97f4a7c15
	z := uint64(*s)
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

func (s *conclaveStream) below(n uint32) uint32 { return uint32(s.next() >> 32 * uint64(n) >> 32) }

func conclaveCreate(seed uint64, logs bool) unsafe.Pointer {
	conclaveLogs = logs
	if conclaveBubble == nil {
		// An active bubble never moves its clock by itself.
		conclaveBubble = &synctestBubble{id: bubbleGen.Add(1), active: 1, now: conclaveBoot}
		getg().bubble = conclaveBubble
	}
	life, seeds := new(conclaveLife), conclaveStream(seed)
	life.events = conclaveStream(seeds.next())
	life.numbers = conclaveStream(seeds.next())
	return unsafe.Pointer(life)
}

// The clock jumps to now. If it passed through the timers in between, a paused node would work
// during its pause.
//
// Each event gets new streams. A library that fills a global variable on its first use draws more
// numbers in the first run of a process, and that must not shift the rest of the run.
func conclaveEnter(pointer unsafe.Pointer, now, wallOffset int64) {
	life := (*conclaveLife)(pointer)
	life.wallOffset = wallOffset
	life.mapSeed = life.events.next()
	life.order = conclaveStream(life.events.next())
	life.others = conclaveStream(life.events.next())
	conclaveBubble.now = conclaveBoot + now
	conclaveRunning = life
}

func conclaveSettle() {
	for !conclaveRunning.ended {
		systemstack(func() { conclaveRunning.timers.check(conclaveBubble.now, conclaveBubble) })
		if conclaveRunning.readyCount == 0 {
			return
		}
		conclaveYield()
	}
}

// conclaveHalt ends the calling goroutine, and lets no other one of its life run again.
func conclaveHalt() {
	life := getg().life
	life.ended, life.ready, life.readyCount = true, 0, 0
	goexit1()
}

// conclaveYield returns when no goroutine of the running life is ready.
func conclaveYield() {
	conclaveDriver.set(getg())
	gopark(nil, nil, waitReasonSynctestWait, traceBlockSynctest, 0)
}

func conclaveLeave() int64 {
	ts := &conclaveRunning.timers
	conclaveRunning = nil
	ts.lock()
	ts.adjust(conclaveBubble.now, true) // stopped timers must not wake the node
	when := ts.wakeTime()
	ts.unlock()
	if when == 0 {
		return -1
	}
	return when - conclaveBoot
}

// conclaveDestroy wakes the goroutines of a life, and each of them exits in conclaveResume.
func conclaveDestroy(pointer unsafe.Pointer) {
	life := (*conclaveLife)(pointer)
	life.ended = true
	for _, gp := range allgs {
		if gp.life == life && readgstatus(gp) == _Gwaiting {
			conclaveInterrupt(gp)
		}
	}
	conclaveRunning = life
	conclaveYield()
	conclaveRunning = nil
}

// conclaveInterrupt takes a goroutine out of the queues that it waits in, because a global
// variable can keep such a queue alive. A goroutine that waits for anything else stays behind.
func conclaveInterrupt(gp *g) {
	switch reason := gp.waitreason; {
	case reason == waitReasonSyncCondWait:
		notifyListNotifyAll((*notifyList)(gp.waiting.elem.get()))
	case reason.isSyncWait() || reason == waitReasonSynctestWaitGroupWait:
		address := (*uint32)(gp.waiting.elem.get())
		root := semtable.rootFor(address)
		for readgstatus(gp) == _Gwaiting { // the waiters of other lives queue up again
			lock(&root.lock)
			waiter, _, _ := root.dequeue(address)
			root.nwait.Add(-1)
			unlock(&root.lock)
			goready(waiter.g, 0)
		}
	case reason.isChanWait() || reason.isIdleInSynctest() && reason != waitReasonCoroutine:
		for waiter := gp.waiting; waiter != nil; waiter = waiter.waitlink {
			conclaveUnlink(&waiter.c.get().sendq, waiter)
			conclaveUnlink(&waiter.c.get().recvq, waiter)
		}
		goready(gp, 0)
	}
}

func conclaveUnlink(queue *waitq, waiter *sudog) {
	for other := queue.first; other != nil; other = other.next {
		if other == waiter {
			queue.dequeueSudoG(waiter)
			return
		}
	}
}

// conclaveResume runs after a goroutine was blocked. As in a crash, deferred calls do not run.
func conclaveResume() {
	if gp := getg(); gp.life != nil && gp.life.ended {
		gp.waiting, gp.activeStackChans = nil, false
		gp.selectDone.Store(0)
		goexit1()
	}
}

func conclaveHeapBytes() uint64 { return gcController.heapLive.Load() }

// conclaveReady keeps the goroutines of lives out of the queues of Go's scheduler.
func conclaveReady(gp *g) bool {
	life := gp.life
	if life == nil {
		return false
	}
	gp.schedlink = life.ready
	life.ready.set(gp)
	life.readyCount++
	return true
}

// conclaveNext draws the next goroutine of the running life. If none is ready, goroutines outside
// the lives get their turn (nil), and then the driver.
func conclaveNext(pp *p) *g {
	if conclaveDriver == 0 {
		return nil
	}
	if life := conclaveRunning; life.readyCount > 0 {
		link := &life.ready
		for skip := life.order.below(life.readyCount); skip > 0; skip-- {
			link = &link.ptr().schedlink
		}
		gp := link.ptr()
		*link = gp.schedlink
		life.readyCount--
		conclaveChosen.set(gp)
		if conclaveLogs {
			println("schedule: runs", funcname(findfunc(gp.startpc)), "before", life.readyCount, "others")
		}
		return gp
	}
	if !runqempty(pp) || !sched.runq.empty() {
		return nil
	}
	gp := conclaveDriver.ptr()
	conclaveDriver = 0
	casgstatus(gp, _Gwaiting, _Grunnable)
	return gp
}

// conclaveOrder decides among the ready cases of a select, and among timers of the same instant.
func conclaveOrder(n uint32) uint32 {
	if life := getg().life; life != nil {
		conclaveLogDraw()
		return life.order.below(n)
	}
	return cheaprandn(n)
}

// conclaveNumber serves math/rand.
//
//go:linkname conclaveNumber
func conclaveNumber() uint64 {
	if life := getg().life; life != nil {
		conclaveLogDraw()
		return life.numbers.next()
	}
	return rand()
}

// conclaveRand serves all others but maps: temporary files, hash/maphash, and the libraries that link
// to the runtime's generators. Pools and caches are among them, so this stream ends with the event.
//
//go:linkname conclaveRand
func conclaveRand() uint64 {
	if life := getg().life; life != nil {
		conclaveLogDraw()
		return life.others.next()
	}
	return rand()
}

//go:linkname conclaveCheaprand runtime.cheaprand
func conclaveCheaprand() uint32 { return uint32(conclaveRand()) }

//go:linkname conclaveCheaprandn runtime.cheaprandn
func conclaveCheaprandn(n uint32) uint32 { return uint32(conclaveRand() >> 32 * uint64(n) >> 32) }

//go:linkname conclaveCheaprand64 runtime.cheaprand64
func conclaveCheaprand64() int64 { return int64(conclaveRand() >> 1) }

// conclaveEntropy replaces the kernel's random bytes. Outside of lives, all processes get the same.
//
//go:linkname conclaveEntropy crypto/internal/sysrand.conclaveEntropy
func conclaveEntropy(into []byte) {
	stream := &conclaveOutside
	if life := getg().life; life != nil {
		conclaveLogDraw()
		stream = &life.numbers
	}
	for i := range into {
		into[i] = byte(stream.next())
	}
}

func conclaveLogDraw() {
	if !conclaveLogs {
		return
	}
	var stack [6]uintptr
	print("schedule: draws in")
	for _, pc := range stack[:callers(2, stack[:])] {
		print(" ", funcname(findfunc(pc)))
	}
	println()
}

// conclaveNow has a wall clock and a monotonic clock, unlike a bubble.
func conclaveNow() (sec int64, nsec int32, mono int64) {
	wall := conclaveEpoch + conclaveBubble.now - conclaveBoot + conclaveRunning.wallOffset
	return wall / 1e9, int32(wall % 1e9), conclaveTimeStart + conclaveBubble.now
}
