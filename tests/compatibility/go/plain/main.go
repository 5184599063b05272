// An ordinary Go program for tests/compatibility/native/go.sh. Each argument names a test, which prints one line.
// It compiles with Go 1.19, too.
package main

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// busy runs the step in a loop until another goroutine ends it, which needs a preemption.
func busy(step func()) any {
	var stop atomic.Bool
	time.AfterFunc(20*time.Millisecond, func() { stop.Store(true) })
	for !stop.Load() {
		step()
	}
	return "ends"
}

func together(count int, work func(i int)) {
	var all sync.WaitGroup
	all.Add(count)
	for i := 0; i < count; i++ {
		go func(i int) { work(i); all.Done() }(i)
	}
	all.Wait()
}

//go:noinline
func callAtDepth(depth int) int {
	if depth == 0 {
		return syscall.Getppid() * 0
	}
	return callAtDepth(depth-1) + 1
}

//go:noinline
func count() (turns int) {
	for turns >= 0 {
		turns++
	}
	return turns
}

var tests = map[string]func() any{
	"order": func() any {
		order := make(chan rune, 5)
		together(5, func(i int) { order <- rune('a' + i) })
		return string([]rune{<-order, <-order, <-order, <-order, <-order})
	},
	"stacks": func() any { // a system call at each depth of a small stack
		var sum atomic.Int64
		together(500, func(i int) { sum.Add(int64(callAtDepth(i))) })
		return sum.Load()
	},
	"finalizer": func() any {
		ran := make(chan string)
		runtime.SetFinalizer(new([64]byte), func(*[64]byte) { ran <- "ran" })
		runtime.GC()
		return <-ran
	},
	"nil": func() (result any) {
		defer func() { result = recover() }()
		var nowhere *int
		return *nowhere
	},
	"signal": func() any {
		signals := make(chan os.Signal, 1)
		signal.Notify(signals, syscall.SIGHUP)
		_ = syscall.Kill(os.Getpid(), syscall.SIGHUP)
		return <-signals
	},
	"child": func() any {
		text, err := exec.Command("uname", "-n").Output()
		return fmt.Sprintf("%q %v", text, err)
	},
	"addresses": func() any {
		addresses, err := net.InterfaceAddrs()
		return fmt.Sprint(addresses, err)
	},
	"clock": func() any { return busy(func() { time.Now() }) },
	"yield": func() any { return busy(runtime.Gosched) },
	"channel": func() any {
		closed, never := make(chan int), make(chan int)
		close(closed)
		return busy(func() {
			select {
			case <-closed:
			case <-never:
			}
		})
	},
	"count": func() any { return count() },
}

func main() {
	fmt.Println("I lead")
	for _, name := range os.Args[1:] {
		fmt.Println("=", name, tests[name]())
	}
	time.Sleep(time.Hour)
}
