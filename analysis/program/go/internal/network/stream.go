package network

import (
	"cmp"
	"net/netip"
	"slices"
	"syscall"
	"time"
)

// This TCP is frozen. native/network/stream.c began with the same rules, and understands its packets.

type state int

const (
	connecting state = iota
	accepting
	established
	ended
)

// A flight is a packet without an acknowledgement.
type flight struct {
	end      int64
	sentAt   time.Duration
	repeated bool
}

// A stream is one end of a connection. It shares nothing with other streams, so they overtake it.
type stream struct {
	host          *Host
	local, remote netip.AddrPort
	connection    uint32
	listener      *Socket // nil at the end that has dialed
	options       Options
	state         state
	errno         syscall.Errno

	readsNoMore, writesNoMore, closed bool

	out          []byte // begins at the offset acked
	acked, sent  int64
	highest      int64 // sent goes back after a timeout, but this does not
	finAcked     bool
	flights      []flight
	retries      int
	retryAt      time.Duration
	waitingSince time.Duration
	roundTrip    time.Duration // smoothed
	fastestTrip  time.Duration

	in       []byte
	received int64
	early    []*Packet // behind a gap, by offset
	gotFin   bool
	ackAt    time.Duration
	heardAt  time.Duration
	probes   int
}

func (h *Host) open(local, remote netip.AddrPort, connection uint32, listener *Socket, options Options) *stream {
	s := &stream{host: h, local: local, remote: remote, connection: connection, listener: listener, options: options,
		retryAt: h.Now + handshakeTimeout, waitingSince: h.Now, ackAt: Never}
	if listener != nil {
		s.state = accepting
	}
	h.streams = append(h.streams, s)
	s.greet()
	return s
}

func (s *stream) emit(p *Packet) {
	p.From, p.To, p.Connection, p.Ack = s.local, s.remote, s.connection, s.received
	s.ackAt = Never
	s.host.emit(p)
}

func (s *stream) greet() {
	if s.state == connecting {
		s.emit(&Packet{Kind: Syn})
	} else {
		s.emit(&Packet{Kind: SynAck})
	}
}

func (s *stream) end(errno syscall.Errno) { s.state, s.errno, s.out = ended, errno, nil }

func (s *stream) abort(errno syscall.Errno) {
	if s.state != ended {
		s.emit(&Packet{Kind: Reset})
		s.end(errno)
	}
}

func (s *stream) close() {
	s.closed, s.writesNoMore = true, true
	if s.state == connecting {
		s.end(0)
	} else if len(s.in) > 0 || s.options.ResetOnClose {
		s.transmit()
		s.abort(0)
	}
}

// ---- Receiving ----

func (s *stream) receive(p *Packet) {
	now := s.host.Now
	s.heardAt, s.probes = now, 0
	switch {
	case p.Kind == Reset && s.state == connecting:
		s.end(syscall.ECONNREFUSED)
	case p.Kind == Reset:
		s.end(syscall.ECONNRESET)
	case p.Kind == Syn:
		s.greet()
	case p.Kind == SynAck || p.Kind == KeepAlive:
		s.establish()
		s.ackAt = now
	default:
		s.establish()
		s.takeAck(p)
		if len(p.Data) > 0 || p.Fin {
			s.takeData(p)
		}
	}
}

func (s *stream) establish() {
	if s.state == established {
		return
	}
	if s.retries == 0 {
		s.measure(s.host.Now - s.waitingSince)
	}
	s.state, s.retries, s.retryAt = established, 0, Never
	if s.listener != nil {
		s.listener.backlog = append(s.listener.backlog, s)
	}
}

func (s *stream) measure(trip time.Duration) {
	if s.roundTrip == 0 {
		s.roundTrip, s.fastestTrip = trip, trip
	}
	s.roundTrip += (trip - s.roundTrip) / 8
	s.fastestTrip = min(s.fastestTrip, trip)
}

func (s *stream) takeAck(p *Packet) {
	now := s.host.Now
	if count := p.Ack - s.acked; count > 0 {
		s.finAcked = count > int64(len(s.out))
		s.out = s.out[min(count, int64(len(s.out))):]
		s.acked, s.sent = p.Ack, max(s.sent, p.Ack)
		for ; len(s.flights) > 0 && s.flights[0].end <= p.Ack; s.flights = s.flights[1:] {
			if f := s.flights[0]; f.end == p.Ack && !f.repeated {
				s.measure(now - f.sentAt)
			}
		}
		s.retries, s.waitingSince = 0, now
		s.setRetry()
	}
	// As in RACK, a packet counts as lost if a later one has arrived, and a little more than a
	// round trip has passed.
	if p.Kind == Gap && p.Ack == s.acked && len(s.flights) > 0 && now-s.flights[0].sentAt > s.fastestTrip*5/4 {
		s.sent, s.flights = s.acked, nil
	}
}

func (s *stream) takeData(p *Packet) {
	if s.closed && len(p.Data) > 0 && p.Offset+int64(len(p.Data)) > s.received {
		s.abort(0)
		return
	}
	before, hadGap := s.received, len(s.early) > 0
	place, _ := slices.BinarySearchFunc(s.early, p.Offset, func(q *Packet, offset int64) int { return cmp.Compare(q.Offset, offset) })
	s.early = slices.Insert(s.early, place, p)
	for ; len(s.early) > 0 && s.early[0].Offset <= s.received; s.early = s.early[1:] {
		next := s.early[0]
		if known := s.received - next.Offset; known <= int64(len(next.Data)) && !s.gotFin {
			s.in = append(s.in, next.Data[known:]...)
			s.received, s.gotFin = next.Offset+int64(len(next.Data)), next.Fin
			if next.Fin {
				s.received++
			}
		}
	}
	switch {
	case len(s.early) > 0:
		s.emit(&Packet{Kind: Gap})
	case s.received == before || hadGap || s.gotFin || len(p.Data) == packetMax || s.host.isOwn(s.remote.Addr()):
		s.ackAt = s.host.Now
	default:
		s.ackAt = min(s.ackAt, s.host.Now+ackDelay)
	}
}

// ---- Sending ----

func (s *stream) flush() {
	now := s.host.Now
	if s.state != ended && s.retryAt <= now {
		s.retry()
	}
	if s.state != established {
		return
	}
	s.transmit()
	if s.ackAt <= now {
		s.emit(&Packet{Kind: Data})
	}
	if s.closed && s.finAcked && (s.gotFin || s.probeAt() <= now) {
		s.end(0)
	} else if s.probeAt() <= now {
		s.probe()
	}
}

// transmit sends new bytes. After a timeout, only one packet travels until the peer answers.
func (s *stream) transmit() {
	for s.state == established && !s.finAcked && (s.retries == 0 || len(s.flights) == 0) {
		start := int(s.sent - s.acked)
		if start > len(s.out) || start == len(s.out) && !s.writesNoMore {
			return
		}
		p := &Packet{Kind: Data, Offset: s.sent, Data: s.out[start:min(start+packetMax, len(s.out))]}
		p.Fin = s.writesNoMore && start+len(p.Data) == len(s.out)
		if s.highest == s.acked {
			s.waitingSince = s.host.Now
		}
		s.sent += int64(len(p.Data))
		if p.Fin {
			s.sent++
		}
		s.flights = append(s.flights, flight{s.sent, s.host.Now, p.Offset < s.highest})
		s.highest = max(s.highest, s.sent)
		s.emit(p)
		if len(s.flights) == 1 {
			s.setRetry()
		}
	}
}

func (s *stream) setRetry() {
	s.retryAt = Never
	if len(s.flights) > 0 {
		s.retryAt = s.host.Now + min((s.roundTrip+timeoutMin)<<s.retries, timeoutMax)
	}
	if limit := s.options.UserTimeout; limit > 0 && len(s.flights) > 0 {
		s.retryAt = min(s.retryAt, s.waitingSince+limit)
	}
}

func (s *stream) retry() {
	most := dataRetries
	if s.state != established {
		most = handshakeRetries
	} else if s.closed {
		most = orphanRetries
	}
	s.retries++
	switch limit := s.options.UserTimeout; {
	case s.retries > most || limit > 0 && s.host.Now >= s.waitingSince+limit:
		s.end(syscall.ETIMEDOUT)
	case s.state == established:
		s.sent, s.flights = s.acked, nil
	default:
		s.retryAt = s.host.Now + handshakeTimeout<<s.retries
		s.greet()
	}
}

// probeAt returns when an idle connection asks whether the peer is there, or gives up on it.
func (s *stream) probeAt() time.Duration {
	switch o := &s.options; {
	case s.state != established || len(s.flights) > 0:
		return Never
	case s.closed:
		return s.heardAt + orphanTimeout
	case o.KeepAlive && !s.host.isOwn(s.remote.Addr()):
		return s.heardAt + o.KeepAliveIdle + time.Duration(s.probes)*o.KeepAliveInterval
	}
	return Never
}

func (s *stream) probe() {
	if s.probes == s.options.KeepAliveCount {
		s.abort(syscall.ETIMEDOUT)
		return
	}
	// After a pause, the probes that were due must not count as unanswered.
	s.heardAt += s.host.Now - s.probeAt()
	s.probes++
	s.emit(&Packet{Kind: KeepAlive})
}
