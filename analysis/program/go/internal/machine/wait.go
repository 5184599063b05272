package machine

import (
	"slices"
	"time"

	"conclave/internal/network"
)

// A socket is an open descriptor of the program.
type socket struct {
	*network.Socket
	fd      int
	closing bool
	sides   [2]side // reading and writing
}

// Package poll lets only one goroutine wait for each side.
type side struct {
	deadline time.Duration
	waits    bool
	woken    chan struct{}
}

// The outcomes of a wait, with the numbers of package poll.
const (
	ready = iota
	closed
	timedOut
)

// Simulated descriptors have numbers that no real one has, and that the process never uses again.
// So a descriptor in a global variable cannot reach a socket or file of another node.
const firstDescriptor = 1 << 20

var descriptorCount int

func newDescriptor() int {
	descriptorCount++
	return firstDescriptor + descriptorCount%(1<<30)
}

func (m *Machine) addSocket(s *network.Socket) int {
	idle := side{deadline: network.Never}
	added := &socket{Socket: s, fd: newDescriptor(), sides: [2]side{idle, idle}}
	m.sockets = append(m.sockets, added)
	return added.fd
}

// socket returns nil if the descriptor is none of this machine's sockets.
func (m *Machine) socket(fd int) *socket {
	if i := slices.IndexFunc(m.sockets, func(s *socket) bool { return s.fd == fd }); i >= 0 {
		return m.sockets[i]
	}
	return nil
}

func (s *socket) obstacle(side int, now time.Duration) int {
	if s.closing {
		return closed
	} else if s.sides[side].deadline <= now {
		return timedOut
	}
	return ready
}

func (s *socket) mayGoOn(side int, now time.Duration) bool {
	return s.obstacle(side, now) != ready || side == 0 && s.Readable() || side == 1 && s.Writable()
}

func (s *socket) wake(now time.Duration) (woke bool) {
	for i := range s.sides {
		if side := &s.sides[i]; side.waits && s.mayGoOn(i, now) {
			side.waits, woke = false, true
			side.woken <- struct{}{}
		}
	}
	return woke
}

// ownSocket fails the run if the socket belongs to another life.
func (m *Machine) ownSocket(fd int) *socket {
	s := m.socket(fd)
	if s == nil {
		m.node.Fail(m.Name + " uses a socket of another node or life, probably through a global variable; set the option `fresh_process`")
	}
	return s
}

// await is poll's wait for the mode 'r' or 'w'. Without blocks, it only looks for an obstacle.
func (m *Machine) await(fd, mode int, blocks bool) int {
	s, i := m.ownSocket(fd), 0
	if mode == 'w' {
		i = 1
	}
	for side := &s.sides[i]; blocks && !s.mayGoOn(i, m.host.Now); <-side.woken {
		if side.woken == nil {
			side.woken = make(chan struct{}, 1)
		}
		side.waits = true
	}
	return s.obstacle(i, m.host.Now)
}

// setDeadline takes the mode 'r', 'w' or their sum. If the time left is 0, there is no deadline.
func (m *Machine) setDeadline(fd, mode int, left time.Duration) {
	s, deadline := m.ownSocket(fd), network.Never
	if left != 0 {
		deadline = m.host.Now + min(left, network.Never-m.host.Now)
	}
	if mode != 'w' {
		s.sides[0].deadline = deadline
	}
	if mode != 'r' {
		s.sides[1].deadline = deadline
	}
	s.wake(m.host.Now)
}

func (m *Machine) evict(fd int) {
	s := m.ownSocket(fd)
	s.closing = true
	s.wake(m.host.Now)
}

// A file is an open descriptor of a file in the node's folder.
type file struct {
	real  uintptr
	syncs bool // each write, because of O_SYNC or O_DSYNC
}
