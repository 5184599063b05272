// player SCRIPT NAME makes the calls that tests/go/same_tcp.sh has drawn for this node, and prints
// their results. tests/native/player.c does the same.
package main

import (
	"fmt"
	"os"
	. "syscall"
	"time"
)

const tcpUserTimeout = 18

var (
	sockets = map[int]int{} // by port
	data    = make([]byte, 1<<20)
	peer    = [4]byte{10, 1, 0, 1}
)

func open(kind, port int) int {
	fd, _ := Socket(AF_INET, kind|SOCK_NONBLOCK, 0)
	Bind(fd, &SockaddrInet4{Port: port})
	sockets[port] = fd
	return fd
}

func play(call string, port, number int) (int, error) {
	fd, to := sockets[port], &SockaddrInet4{Addr: peer, Port: port}
	switch call {
	case "listen":
		return 0, Listen(open(SOCK_STREAM, port), 9)
	case "connect":
		return 0, Connect(open(SOCK_STREAM, port), to)
	case "udp":
		return 0, Connect(open(SOCK_DGRAM, port), to)
	case "accept":
		accepted, _, err := Accept4(fd, SOCK_NONBLOCK)
		Close(fd)
		sockets[port] = accepted
		return 0, err
	case "write":
		for i := range number {
			data[i] = byte(i * 7)
		}
		return Write(fd, data[:number])
	case "read":
		count, err := Read(fd, data)
		sum := count
		for _, c := range data[:max(count, 0)] {
			sum = (sum*31 + int(c)) % 1000003
		}
		return sum, err
	case "shutdown", "close":
		if _, err := Getpeername(fd); err == nil {
			Shutdown(fd, SHUT_WR)
		}
		if call == "close" {
			Close(fd)
			delete(sockets, port)
		}
	case "linger":
		SetsockoptLinger(fd, SOL_SOCKET, SO_LINGER, &Linger{Onoff: 1})
	case "keep_alive":
		SetsockoptInt(fd, SOL_SOCKET, SO_KEEPALIVE, 1)
		SetsockoptInt(fd, IPPROTO_TCP, TCP_KEEPIDLE, number)
	case "user_timeout":
		SetsockoptInt(fd, IPPROTO_TCP, tcpUserTimeout, number)
	}
	return 0, nil
}

func main() {
	script, _ := os.Open(os.Args[1])
	if os.Args[2] == "s1" {
		peer[1] = 0
	}
	var at int64
	var node, call string
	var port, number int
	for {
		if _, err := fmt.Fscan(script, &at, &node, &call, &port, &number); err != nil {
			select {}
		}
		opens := call == "listen" || call == "connect" || call == "udp"
		if node != os.Args[2] || !opens && sockets[port] <= 0 {
			continue
		}
		time.Sleep(time.Until(time.Unix(946684800, at)))
		result, err := play(call, port, number)
		if errno, failed := err.(Errno); failed {
			result = -int(errno)
		}
		fmt.Println("=", call, port, result)
	}
}
