// Package network is the TCP and UDP of one node. It is a state machine: no call blocks, and the
// caller supplies the time and carries the packets. Errors are those of Linux.
package network

import (
	"math"
	"math/rand/v2"
	"net/netip"
	"slices"
	"syscall"
	"time"
)

// Never is the time of a timer that is not set.
const Never = time.Duration(math.MaxInt64)

var loopback = netip.AddrFrom4([4]byte{127, 0, 0, 1})

// Host has the sockets of a node.
type Host struct {
	Now time.Duration // on the node's monotonic clock

	address netip.Addr
	exists  func(netip.Addr) bool
	send    func(*Packet)
	random  rand.PCG
	bound   []*Socket // that have a port
	streams []*stream // also those that the program has closed, or has not accepted yet
	local   []*Packet // on their way to this host
}

// NewHost makes a host. It calls send for each packet to another address that exists. The packet is
// valid only during the call.
func NewHost(address netip.Addr, seed uint64, exists func(netip.Addr) bool, send func(*Packet)) *Host {
	return &Host{address: address, exists: exists, send: send, random: *rand.NewPCG(seed, 0)}
}

func (h *Host) isOwn(address netip.Addr) bool { return address == h.address || address.IsLoopback() }

func (h *Host) emit(p *Packet) {
	if !h.isOwn(p.To.Addr()) {
		h.send(p)
		return
	}
	p.Data = slices.Clone(p.Data)
	h.local = append(h.local, p)
}

// route returns both ends of a packet from a socket's address to another one.
func (h *Host) route(from, to netip.AddrPort) (netip.AddrPort, netip.AddrPort, syscall.Errno) {
	if to.Addr().IsUnspecified() {
		to = netip.AddrPortFrom(loopback, to.Port())
	}
	switch {
	case !h.isOwn(to.Addr()) && (from.Addr().IsLoopback() || !h.exists(to.Addr())):
		return from, to, syscall.ENETUNREACH
	case !from.Addr().IsUnspecified():
		return from, to, 0
	case to.Addr().IsLoopback():
		return netip.AddrPortFrom(loopback, from.Port()), to, 0
	}
	return netip.AddrPortFrom(h.address, from.Port()), to, 0
}

func overlap(a, b netip.AddrPort) bool {
	return a.Port() == b.Port() && (a.Addr() == b.Addr() || a.Addr().IsUnspecified() || b.Addr().IsUnspecified())
}

// boundTo returns the socket of this protocol that has the address, or nil.
func (h *Host) boundTo(address netip.AddrPort, isStream bool) *Socket {
	for _, s := range h.bound {
		if s.isStream == isStream && overlap(s.local, address) {
			return s
		}
	}
	return nil
}

// Receive takes a packet. Its data must not change afterwards.
func (h *Host) Receive(p *Packet) {
	if p.Kind == Datagram {
		if s := h.boundTo(p.To, false); s != nil {
			s.takeDatagram(p)
		}
		return
	}
	for _, s := range h.streams {
		if s.connection == p.Connection && s.local == p.To && s.remote == p.From && s.state != ended {
			s.receive(p)
			return
		}
	}
	if listener := h.boundTo(p.To, true); p.Kind == Syn && listener != nil && listener.listens {
		h.open(p.To, p.From, p.Connection, listener, listener.options)
	} else if p.Kind != Reset {
		h.emit(&Packet{Kind: Reset, From: p.To, To: p.From, Connection: p.Connection})
	}
}

// Disconnect resets all connections to an address.
func (h *Host) Disconnect(peer netip.Addr) {
	for _, s := range h.streams {
		if s.remote.Addr() == peer && s.state != ended {
			s.receive(&Packet{Kind: Reset})
		}
	}
}

// Flush sends what the program has written and what the timers demand, and delivers the packets
// that stay on this host. So the writes between two calls share a packet.
func (h *Host) Flush() {
	for {
		for _, s := range h.streams {
			s.flush()
		}
		if len(h.local) == 0 {
			break
		}
		packets := h.local
		h.local = nil
		for _, p := range packets {
			h.Receive(p)
		}
	}
	h.streams = slices.DeleteFunc(h.streams, func(s *stream) bool { return s.state == ended })
}

// NextTimer returns the time at which Flush has work without a packet or a call, or Never.
func (h *Host) NextTimer() time.Duration {
	next := Never
	for _, s := range h.streams {
		next = min(next, s.retryAt, s.ackAt, s.probeAt())
	}
	return next
}
