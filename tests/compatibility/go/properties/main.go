// Checks properties of random numbers, timers and maps that hold in every correct runtime. The same
// source runs as a plain program and as a server under Conclave, and prints "property NAME true".
// A line "sample NAME VALUES" has values that must depend on the seed and on the node.
//
// In a plain build, chance fails a property less than once in a million runs, and no property
// depends on the speed of the machine.
package main

import (
	"context"
	cryptorand "crypto/rand"
	"encoding/binary"
	"fmt"
	"hash/maphash"
	"maps"
	"math"
	oldrand "math/rand"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"
	_ "unsafe"
)

//go:linkname fastrand runtime.fastrand
func fastrand() uint32

//go:linkname fastrandn runtime.fastrandn
func fastrandn(uint32) uint32

//go:linkname fastrand64 runtime.fastrand64
func fastrand64() uint64

//go:linkname cheaprand runtime.cheaprand
func cheaprand() uint32

//go:linkname cheaprandn runtime.cheaprandn
func cheaprandn(uint32) uint32

//go:linkname cheaprand64 runtime.cheaprand64
func cheaprand64() int64

const (
	draws = 256
	bits  = 24 // of each number
	step  = time.Millisecond
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func property(name string, holds bool) { fmt.Println("property", name, holds) }

func distinct[T comparable](count int, draw func() T) int {
	seen := map[T]bool{}
	for range count {
		seen[draw()] = true
	}
	return len(seen)
}

// ---- Random numbers ----

var hashSeed = maphash.MakeSeed()

var generators = map[string]func() uint64{
	"math/rand":    oldrand.Uint64,
	"math/rand/v2": rand.Uint64,
	"crypto/rand": func() uint64 {
		var bytes [8]byte
		must(cryptorand.Read(bytes[:]))
		return binary.BigEndian.Uint64(bytes[:])
	},
	"maphash":     func() uint64 { return maphash.String(maphash.MakeSeed(), "text") },
	"nan32":       func() uint64 { return maphash.Comparable(hashSeed, float32(math.NaN())) },
	"nan64":       func() uint64 { return maphash.Comparable(hashSeed, math.NaN()) },
	"fastrand":    func() uint64 { return uint64(fastrand()) },
	"fastrandn":   func() uint64 { return uint64(fastrandn(1 << bits)) },
	"fastrand64":  fastrand64,
	"cheaprand":   func() uint64 { return uint64(cheaprand()) },
	"cheaprandn":  func() uint64 { return uint64(cheaprandn(1 << bits)) },
	"cheaprand64": func() uint64 { return uint64(cheaprand64()) },
	"temporary": func() uint64 {
		folder := must(os.MkdirTemp("", ""))
		defer os.Remove(folder)
		return must(strconv.ParseUint(filepath.Base(folder), 10, 64))
	},
}

// No time passes between the draws.
func checkNumbers() {
	for _, name := range slices.Sorted(maps.Keys(generators)) {
		draw := func() uint64 { return generators[name]() % (1 << bits) }
		fmt.Println("sample", name, draw(), draw(), draw())
		property(name+" rarely repeats", distinct(draws, draw) > draws-4)
		var ones [bits]int
		for range draws {
			number := draw()
			for i := range ones {
				ones[i] += int(number >> i & 1)
			}
		}
		property(name+" has fair bits", slices.Min(ones[:]) > draws/4 && slices.Max(ones[:]) < draws*3/4)
	}
	property("a bound holds", distinct(draws, func() uint32 { return fastrandn(3) }) == 3 &&
		distinct(draws, func() uint32 { return cheaprandn(3) }) == 3)
	ready := make(chan int)
	close(ready)
	property("select takes each ready case", distinct(draws, func() int {
		select {
		case <-ready:
			return 0
		case <-ready:
			return 1
		case <-ready:
			return 2
		}
	}) == 3)
}

// ---- Timers ----

func silent(c <-chan time.Time) bool {
	select {
	case <-c:
		return false
	case <-time.After(3 * step):
		return true
	}
}

func takes(least time.Duration, wait func()) bool {
	begun := time.Now()
	wait()
	return time.Since(begun) >= least
}

func checkTimers() {
	property("sleep is not short", takes(step, func() { time.Sleep(step) }))
	property("a timer is not early", takes(step, func() { <-time.After(step) }))
	property("a function is not early", takes(step, func() {
		done := make(chan int)
		time.AfterFunc(step, func() { close(done) })
		<-done
	}))
	property("a context is not early", takes(step, func() {
		ctx, cancel := context.WithTimeout(context.Background(), step)
		defer cancel()
		<-ctx.Done()
	}))
	property("a ticker is not early", takes(2*step, func() {
		ticker := time.NewTicker(step)
		defer ticker.Stop()
		<-ticker.C
		<-ticker.C
	}))

	timer := time.NewTimer(step)
	time.Sleep(2 * step)
	property("an unread timer can stop", timer.Stop() && silent(timer.C))
	timer.Reset(step)
	time.Sleep(2 * step)
	property("reset drops the old time", timer.Reset(time.Hour) && silent(timer.C))
	timer.Reset(-step)
	<-timer.C
	property("a timer fires once", silent(timer.C) && !timer.Stop())

	ticker := time.NewTicker(step)
	defer ticker.Stop()
	time.Sleep(10 * step)
	resumed := time.Now()
	<-ticker.C
	property("a ticker drops the ticks that nobody reads", (<-ticker.C).After(resumed.Add(-step)))
}

// ---- Maps ----

func filled(size int) map[int]bool {
	m := map[int]bool{}
	for key := range size {
		m[key] = true
	}
	return m
}

// Time passes between the loops, because Conclave gives maps one random number for each event.
func varies(order func() []int) bool {
	return distinct(24, func() string {
		time.Sleep(step)
		return fmt.Sprint(order())
	}) > 1
}

func checkMaps() {
	for _, size := range []int{8, 100, 3000} {
		m := filled(size)
		keys := slices.Sorted(maps.Keys(m))
		property(fmt.Sprint("a loop meets each of ", size, " keys once"), len(keys) == size && len(slices.Compact(keys)) == size)
		property(fmt.Sprint("the order of ", size, " keys varies"), varies(func() []int { return slices.Collect(maps.Keys(m)) }))
	}
	fmt.Println("sample map", slices.Collect(maps.Keys(filled(30))))
	property("the order of a new sync.Map varies", varies(func() (keys []int) {
		var m sync.Map
		for key := range 30 {
			m.Store(key, true)
		}
		for key := range m.Range {
			keys = append(keys, key.(int))
		}
		return keys
	}))
}

func main() {
	checkNumbers()
	checkTimers()
	checkMaps()
	fmt.Println("property all are checked true")
	if len(os.Args) > 1 { // a server must not end
		time.Sleep(time.Hour)
	}
}
