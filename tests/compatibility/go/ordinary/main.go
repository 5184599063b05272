// Ordinary Go code that checks the simulated runtime from inside. The option `test` chooses a test.
// A test fails the run with a panic, and sends what must repeat, so that the trace hash covers it.
package main

import (
	"context"
	cryptorand "crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	oldrand "math/rand"
	"math/rand/v2"
	"net"
	"os"
	"os/signal"
	"runtime"
	"slices"
	"sync"
	"syscall"
	"time"

	"conclave"
)

var tests = map[string]func(context.Context, *conclave.Node){
	"orders":  ordersComeFromTheSeed,
	"timers":  timersKeepTheSimulatedTime,
	"pause":   aPausedNodeDoesNotWork,
	"jump":    onlyTheWallClockJumps,
	"crash":   aCrashEndsAllGoroutines,
	"stop":    stopCancelsTheContext,
	"store":   theStoreHasAllOperations,
	"until":   aRoleEndsByItself,
	"echo":    aMessageArrivesUnchanged,
	"machine": eachLifeHasItsOwnMachine,
	"obey":    commandsArrive,
	"knows":   aNodeKnowsRanksAndNeighbours,
	"panic":   func(context.Context, *conclave.Node) { panic("a bad mood") },
}

func check(good bool, facts ...any) {
	if !good {
		panic(fmt.Sprint("wrong: ", facts))
	}
}

func ordersComeFromTheSeed(_ context.Context, node *conclave.Node) {
	var lock sync.Mutex
	var group sync.WaitGroup
	var starts, locks, timers, cases, keys []int
	set := map[int]bool{}
	closed := make(chan int)
	close(closed)
	for i := range 20 {
		set[i] = true
		group.Go(func() {
			starts = append(starts, i)
			runtime.Gosched()
			lock.Lock()
			time.Sleep(time.Millisecond)
			locks = append(locks, i)
			lock.Unlock()
		})
		time.AfterFunc(5*time.Millisecond, func() { timers = append(timers, i) })
		select {
		case <-closed:
			cases = append(cases, 0)
		case <-closed:
			cases = append(cases, 1)
		}
	}
	group.Wait()
	for key := range set {
		keys = append(keys, key)
	}
	for name, order := range map[string]any{
		"starts": starts, "locks": locks, "timers": timers, "cases": cases, "keys": keys,
		"rand": rand.Int32(), "oldrand": oldrand.Int31(), "cryptorand": cryptorand.Text(),
	} {
		fmt.Println(name, order)
		node.Send(node.ID, "Note", map[string]any{name: order, "now": time.Now().String()})
	}
}

func timersKeepTheSimulatedTime(ctx context.Context, _ *conclave.Node) {
	begun := time.Now()
	at := func(want time.Duration) { check(time.Since(begun) == want, time.Since(begun), want) }
	time.Sleep(time.Second)
	at(time.Second)
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	stopped := time.AfterFunc(time.Second, func() { check(false, "a stopped timer fired") })
	stopped.Stop()
	<-ctx.Done()
	at(3 * time.Second)
	ticker := time.NewTicker(time.Second)
	<-ticker.C
	<-ticker.C
	at(5 * time.Second)
	time.AfterFunc(1<<63-1, func() {})
}

// The scenario pauses the node from 2.5 s to 7 s.
func aPausedNodeDoesNotWork(context.Context, *conclave.Node) {
	begun := time.Now()
	for range 3 {
		time.Sleep(time.Second)
	}
	check(time.Since(begun) == 7*time.Second, time.Since(begun))
}

// The scenario sets the wall clock back by an hour.
func onlyTheWallClockJumps(context.Context, *conclave.Node) {
	begun := time.Now()
	time.Sleep(5 * time.Second)
	check(time.Since(begun) == 5*time.Second, time.Since(begun))
	check(time.Since(begun.Round(0)) == 5*time.Second-time.Hour, time.Since(begun.Round(0)))
}

var global = make(chan int)

func aCrashEndsAllGoroutines(_ context.Context, node *conclave.Node) {
	check(runtime.NumGoroutine() < 10, runtime.NumGoroutine())
	select {
	case global <- 1:
		check(false, "a goroutine of an earlier life received")
	default:
	}
	var lives int
	node.Load(&lives)
	node.Save(lives + 1)
	fmt.Println("life", lives+1)

	var lock sync.Mutex
	var readers sync.RWMutex
	var group sync.WaitGroup
	lock.Lock()
	readers.Lock()
	group.Add(1)
	waits := []func(){
		lock.Lock, readers.RLock, readers.Lock, group.Wait,
		func() { c := sync.NewCond(new(sync.Mutex)); c.L.Lock(); c.Wait() },
		func() { time.Sleep(time.Hour) },
		func() { <-global },
		func() { make(chan int) <- 1 },
		func() { select {} },
		func() {
			select {
			case <-global:
			case make(chan int) <- 1:
			case <-time.After(time.Hour):
			}
		},
	}
	for _, wait := range slices.Repeat(waits, 3) {
		go func() {
			defer check(false, "a deferred call ran")
			ballast := make([]byte, 1<<16) // makes the collector run
			wait()
			runtime.KeepAlive(ballast)
		}()
	}
}

func stopCancelsTheContext(ctx context.Context, node *conclave.Node) {
	<-ctx.Done()
	time.Sleep(time.Second)
	node.Save("farewell")
}

func theStoreHasAllOperations(ctx context.Context, node *conclave.Node) {
	store := node.Store()
	gives := func(ok bool, value string) func(conclave.Reply, error) conclave.Reply {
		return func(reply conclave.Reply, err error) conclave.Reply {
			check(err == nil && reply.OK == ok && string(reply.Value) == value, reply, err)
			return reply
		}
	}
	gives(false, "")(store.Get(ctx, "k"))
	first := gives(true, "1")(store.SetIfAbsent(ctx, "k", 1, 0))
	gives(false, "1")(store.SetIfAbsent(ctx, "k", 2, 0))
	gives(true, "2")(store.CompareAndSwap(ctx, "k", conclave.Version(first.Version), 2, 0))
	gives(false, "2")(store.CompareAndSwap(ctx, "k", conclave.Version(first.Version), 3, 0))
	gives(true, "3")(store.CompareAndSwap(ctx, "k", 2, 3, 0))
	gives(false, "3")(store.DeleteIfEqual(ctx, "k", 2))
	gives(true, "")(store.DeleteIfEqual(ctx, "k", 3))
	gives(false, "")(store.Delete(ctx, "k"))
	gives(true, "4")(store.Set(ctx, "k", 4, time.Second))
	time.Sleep(2 * time.Second)
	gives(false, "")(store.Get(ctx, "k"))
	hasty, cancel := context.WithTimeout(ctx, time.Nanosecond)
	defer cancel()
	_, err := store.Set(hasty, "k", 5, 0)
	check(errors.Is(err, context.DeadlineExceeded), err)
	time.Sleep(time.Second)
	gives(true, "5")(store.Get(ctx, "k"))
}

func aMessageArrivesUnchanged(_ context.Context, node *conclave.Node) {
	const body = `{"a":["}],\"\\",{"now":1}],"b":null}`
	node.Send(node.ID, "Note", json.RawMessage(body))
	time.Sleep(time.Second) // the message waits for its handler
	arrived := make(chan conclave.Message)
	node.OnMessage(func(m conclave.Message) { arrived <- m })
	m := <-arrived
	check(m.From == node.ID && m.Type == "Note" && string(m.Body) == body, m)
}

func aRoleEndsByItself(_ context.Context, node *conclave.Node) {
	time.Sleep(time.Second)
	node.SetView(conclave.View{Role: conclave.Leader, Until: time.Now().Add(2 * time.Second)})
}

// All nodes share the process. The scenario crashes n1, and then stops it.
func eachLifeHasItsOwnMachine(_ context.Context, node *conclave.Node) {
	file, err := os.OpenFile("/conclave/lives", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	check(err == nil && syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) == nil, err)
	fmt.Fprint(file, node.ID)
	check(file.Sync() == nil && !node.Load(new(any)))
	lives, _ := os.ReadFile("/conclave/lives")
	listener, err := net.Listen("tcp", ":7")
	check(err == nil, err)
	go listener.Accept()
	_, err = net.Dial("tcp", node.Nodes[1]+":7")
	check(err == nil, err)
	signals := make(chan os.Signal, 1)
	signal.Notify(signals)
	fmt.Println("passed", <-signals, string(lives))
	os.Exit(1)
}

// The program for tests/cli/program/commands.yaml.
func commandsArrive(_ context.Context, node *conclave.Node) {
	term, log := node.Initial.Term, node.Initial.Log
	check(!node.MayCampaign)
	view := conclave.View{Term: term, Vote: node.Initial.Vote, LastIndex: uint64(len(log)), LastTerm: log[len(log)-1]}
	lead := func() {
		view = conclave.View{Role: conclave.Leader, Term: term + 1, LastIndex: view.LastIndex + 1, LastTerm: term + 1}
	}
	node.WatchView(func() conclave.View { return view })
	node.OnMessage(func(conclave.Message) { lead() })
	node.OnWrite(func() (uint64, bool) {
		time.Sleep(100 * time.Millisecond)
		if view.LastIndex == 4 {
			return 0, false
		}
		view.LastIndex, view.CommitIndex = 4, 4
		return 4, true
	})
	node.OnCommand(func(c conclave.Command) {
		if c.Name == "campaign" {
			lead()
			return
		}
		view.Role, view.Leader = conclave.Follower, c.To
		if c.Name == "transfer" {
			node.Send(c.To, "Note", 0)
		}
	})
}

func aNodeKnowsRanksAndNeighbours(_ context.Context, node *conclave.Node) {
	fmt.Println(node.Rank, node.RankOf("n3"), node.Neighbours, node.Diameter)
}

func main() {
	conclave.Run(conclave.Program{
		Name: "ordinary", Messages: []string{"Note"}, Needs: "store",
		Commands: []string{"campaign", "transfer", "forget_leader"}, Initial: []string{"vote", "log"}, Reports: []string{"vote"},
		Writes: true, Guard: "quorum", Knows: []string{"ranks", "topology"},
		Options: map[string]any{"test": slices.Sorted(maps.Keys(tests))},
		Main: func(ctx context.Context, node *conclave.Node) error {
			tests[node.Choice("test")](ctx, node)
			fmt.Println("passed")
			<-ctx.Done()
			return nil
		},
	})
}
