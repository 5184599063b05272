// A server that knows nothing of Conclave, and checks the simulated machine from inside. Its
// arguments are the name of a test and of its node. A test fails the run with a panic.
package main

// #include <sys/socket.h>
import "C"

import (
	"bufio"
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"hash/maphash"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"
)

var tests = map[string]func(){
	"sealed":    noPacketLeaves,
	"names":     namesAndAddressesAreSimulated,
	"stream":    aStreamArrivesWhole,
	"overtake":  aClosedConnectionGoesOnSending,
	"deadline":  deadlinesFollowTheSimulatedClock,
	"restart":   aRestartedPeerResetsTheConnection,
	"datagram":  datagramsKeepTheirBorders,
	"files":     filesSurviveACrash,
	"links":     linksResolveAsTheNodeSeesThem,
	"readonly":  noPathMakesOtherFilesWritable,
	"signal":    stopIsSIGTERM,
	"unhandled": func() { select {} },
	"exit":      exitEndsAllGoroutines,
	"usage":     func() { fmt.Println("a wrong flag"); os.Exit(2) },
	"torn":      aRestartFailsAtOnce,
	"fatal":     func() { time.Sleep(time.Second); log.Fatal("cannot join") },
	"spin":      func() { go spin(func() {}); select {} },
	"yield":     func() { go spin(runtime.Gosched); select {} },
	"refusal":   aMachineRefusesAChildProcess,
	"unknown":   func() { syscall.Nanosleep(&syscall.Timespec{Nsec: 1}, nil) },
	"orders":    ordersComeFromTheSeed,
	"late":      aFollowerLearnsOfAnOldLeader,
	"lock":      holdALock,
	"keeper":    keepTheLock,
}

var (
	node      = os.Args[2]
	initToken = rand.Text()
)

func check(good bool, facts ...any) {
	if !good {
		panic(fmt.Sprint("wrong: ", facts))
	}
}

func must[T any](value T, err error) T {
	check(err == nil, err)
	return value
}

func pass() {
	fmt.Println("passed")
	select {}
}

// connect returns both ends of a connection from n2 to n1.
func connect() net.Conn {
	if node == "n1" {
		return must(must(net.Listen("tcp", ":7")).Accept())
	}
	return must(net.Dial("tcp", "n1:7"))
}

// REAL is the address of listeners that the test has opened on the real loopback.
func noPacketLeaves() {
	_, err := net.Dial("tcp", os.Getenv("REAL"))
	check(errors.Is(err, syscall.ECONNREFUSED), err)
	udp := must(net.Dial("udp", os.Getenv("REAL")))
	must(udp.Write([]byte("hello")))
	_, err = udp.Read(make([]byte, 9))
	check(errors.Is(err, syscall.ECONNREFUSED), err)
	must(net.Listen("tcp", os.Getenv("REAL"))) // the real port is in use
	_, err = C.socket(C.AF_INET, C.SOCK_STREAM, 0)
	check(errors.Is(err, syscall.EACCES), err)
	pass()
}

func namesAndAddressesAreSimulated() {
	check(must(os.Hostname()) == node && os.Getpid() == 1000 && runtime.NumCPU() == 1)
	check(os.Getenv("PATH") == "" && os.Getenv("PEERS") == map[string]string{"n1": "10.0.0.2:2", "n2": "10.0.0.1:1"}[node], os.Environ())
	check(string(must(os.ReadFile("etc/nodes"))) == "${kept} [n1],[n2] 1500 1500ms\n")
	check(slices.Equal(must(net.LookupHost("n2")), []string{"10.0.0.2"}) && must(net.LookupAddr("10.0.0.1"))[0] == "n1")
	check(must(net.InterfaceAddrs())[1].String() == "10.0.0."+node[1:]+"/8")
	var missing *net.DNSError
	_, err := net.LookupHost("n3")
	check(errors.As(err, &missing) && missing.IsNotFound, err)

	must(net.Listen("tcp", "localhost:7"))
	_, err = net.Listen("tcp", ":7")
	check(errors.Is(err, syscall.EADDRINUSE), err)
	must(net.Dial("tcp", "localhost:7"))
	_, err = net.Dial("tcp", "n1:7")
	check(errors.Is(err, syscall.ECONNREFUSED), "a listener on loopback answers at", err)
	pass()
}

func aStreamArrivesWhole() {
	c := connect().(*net.TCPConn)
	if node == "n1" {
		must(io.Copy(c, c))
		c.Close()
		pass()
	}
	data := make([]byte, 200_000)
	rand.Read(data)
	go func() {
		for part := range slices.Chunk(data, 5000) {
			must((&net.Buffers{part[:7], part[7:]}).WriteTo(c))
			time.Sleep(time.Millisecond)
		}
		c.CloseWrite()
	}()
	// Libraries such as gRPC read the descriptor themselves.
	var first [1]byte
	must(c.SyscallConn()).Read(func(fd uintptr) bool {
		_, _, err := syscall.Recvfrom(int(fd), first[:], syscall.MSG_PEEK)
		return err != syscall.EAGAIN
	})
	check(first[0] == data[0] && bytes.Equal(must(io.ReadAll(c)), data))
	pass()
}

// The scenario loses the packets of n2 from 1 s to 2 s.
func aClosedConnectionGoesOnSending() {
	if node == "n1" {
		texts := make(chan string)
		listener := must(net.Listen("tcp", ":7"))
		for range 2 {
			c := must(listener.Accept())
			go func() { texts <- string(must(io.ReadAll(c))) }()
		}
		check(<-texts == "second" && <-texts == "first")
		pass()
	}
	first, second := connect(), connect()
	time.Sleep(1100 * time.Millisecond)
	fmt.Fprint(first, "first")
	first.Close()
	time.Sleep(time.Second)
	fmt.Fprint(second, "second")
	second.Close()
	pass()
}

func deadlinesFollowTheSimulatedClock() {
	c, begun := connect(), time.Now()
	c.SetDeadline(begun.Add(3 * time.Second))
	time.AfterFunc(time.Second, func() { c.SetReadDeadline(begun.Add(2 * time.Second)) })
	_, err := c.Read(make([]byte, 1))
	check(errors.Is(err, os.ErrDeadlineExceeded) && time.Since(begun) == 2*time.Second, err, time.Since(begun))
	c.SetDeadline(time.Time{})
	time.AfterFunc(time.Second, func() { c.Close() })
	_, err = c.Read(make([]byte, 1))
	check(errors.Is(err, net.ErrClosed) || err == io.EOF, err)
	pass()
}

// n1 crashes at 1 s, and starts again. Only a keep-alive probe tells n2.
func aRestartedPeerResetsTheConnection() {
	c, begun := connect(), time.Now()
	_, err := c.Read(make([]byte, 1))
	check(errors.Is(err, syscall.ECONNRESET), err)
	fmt.Println("reset after", time.Since(begun).Round(time.Second))
	pass()
}

func datagramsKeepTheirBorders() {
	socket, into := must(net.ListenPacket("udp", ":7")), make([]byte, 4)
	if node == "n2" {
		must(socket.WriteTo([]byte("a\"\\%\r\n\xff"), must(net.ResolveUDPAddr("udp", "n1:7"))))
		pass()
	}
	count, from, err := socket.ReadFrom(into)
	check(err == nil && string(into[:count]) == `a"\%` && from.String() == "10.0.0.2:7", into, from, err)
	pass()
}

func filesSurviveACrash() {
	file := must(os.OpenFile("lives", os.O_CREATE|os.O_APPEND|os.O_RDWR, 0o600))
	check(syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) == nil)
	fmt.Fprint(file, node)
	begun := time.Now()
	check(file.Sync() == nil && time.Since(begun) == 7*time.Millisecond, time.Since(begun))
	fmt.Println("lives:", string(must(os.ReadFile(must(os.Getwd())+"/lives"))))

	check(must(os.MkdirTemp("", "")) != must(os.MkdirTemp("", "")))
	check(os.MkdirAll("a/b", 0o700) == nil && os.Rename("a", "c") == nil && os.RemoveAll("c") == nil)
	err := os.WriteFile(os.Getenv("HERE")+"/outside", nil, 0o600)
	check(errors.Is(err, syscall.EROFS), err)
	must(os.ReadFile(os.Getenv("HERE") + "/two.yaml"))
	pass()
}

func stopIsSIGTERM() {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGTERM)
	check(<-signals == syscall.SIGTERM)
	time.Sleep(time.Second)
	signal.Stop(signals)
	syscall.Kill(os.Getpid(), syscall.SIGTERM)
	panic("it has survived")
}

// The kernel still sends the last bytes of a process that exits.
func exitEndsAllGoroutines() {
	c := connect()
	if node == "n1" {
		check(string(must(io.ReadAll(c))) == "bye")
		pass()
	}
	defer panic("a deferred call runs")
	go panic("another goroutine runs")
	fmt.Fprint(c, "bye")
	os.Exit(3)
}

func aMachineRefusesAChildProcess() {
	check(exec.Command("/bin/true").Run() != nil)
	pass()
}

// What must repeat travels in a request, so that the trace hash covers it.
func ordersComeFromTheSeed() {
	go http.ListenAndServe(":80", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { w.Write(must(io.ReadAll(r.Body))) }))
	check(maphash.String(maphash.MakeSeed(), "") != maphash.String(maphash.MakeSeed(), ""))
	key, _, _ := ed25519.GenerateKey(nil)
	pointers := map[*[]byte]int{}
	for i := range 40 {
		pointers[new(make([]byte, 1<<(i%20)))] = i
	}
	text := fmt.Sprintf("%s %x", initToken, key)
	for _, i := range pointers {
		text += fmt.Sprint(" ", i)
	}
	fmt.Println("drew", initToken)
	reply := must(http.Post("http://n1/", "text/plain", strings.NewReader(text)))
	check(string(must(io.ReadAll(reply.Body))) == text)
	pass()
}

func aFollowerLearnsOfAnOldLeader() {
	if node == "n1" {
		fmt.Println("I lead term 2")
	} else {
		fmt.Println("I follow n1")
		time.Sleep(time.Second)
		fmt.Println("I have stored term 1")
	}
	pass()
}

// keepTheLock is a service. It grants the lock for 3 s.
func keepTheLock() {
	var until time.Time
	for listener := must(net.Listen("tcp", ":7")); ; {
		c := must(listener.Accept())
		if time.Now().After(until) {
			until = time.Now().Add(3 * time.Second)
			fmt.Fprintln(c, "yours")
		}
		c.Close()
	}
}

func holdALock() {
	for ; ; time.Sleep(100 * time.Millisecond) {
		begun := time.Now()
		c, err := net.Dial("tcp", "s1:7")
		if err == nil && bufio.NewScanner(c).Scan() {
			fmt.Println("I have the lock")
			time.Sleep(time.Until(begun.Add(3 * time.Second)))
			fmt.Println("my time is over")
		}
	}
}

func main() { tests[os.Args[1]]() }

func spin(step func()) {
	time.Sleep(time.Second)
	for {
		step()
	}
}

func aRestartFailsAtOnce() {
	if os.Mkdir("used", 0o700) != nil {
		os.Exit(3)
	}
	select {}
}
