package network

import (
	"net/netip"
	"slices"
	"syscall"
	"time"
)

// Options are the socket options that have an effect.
type Options struct {
	KeepAlive                        bool
	KeepAliveIdle, KeepAliveInterval time.Duration
	KeepAliveCount                   int
	UserTimeout                      time.Duration // for an acknowledgement; 0: none
	ResetOnClose                     bool          // SO_LINGER with a time of 0
}

// Socket is a listener, one end of a connection, or a socket for UDP. Its methods are the system
// calls of a socket that does not block.
type Socket struct {
	host          *Host
	isStream      bool
	local, remote netip.AddrPort
	options       Options

	listens   bool
	backlog   []*stream
	stream    *stream
	datagrams []*Packet
	refused   bool // the last datagram found no socket on this host
}

// NewSocket makes a socket for TCP or for UDP.
func (h *Host) NewSocket(isStream bool) *Socket {
	return &Socket{host: h, isStream: isStream, local: netip.AddrPortFrom(netip.IPv4Unspecified(), 0),
		options: Options{KeepAliveIdle: keepAliveIdle, KeepAliveInterval: keepAliveInterval, KeepAliveCount: keepAliveCount}}
}

func (s *Socket) IsStream() bool         { return s.isStream }
func (s *Socket) Local() netip.AddrPort  { return s.local }
func (s *Socket) Remote() netip.AddrPort { return s.remote }

// Options returns the options, which the caller may change.
func (s *Socket) Options() *Options {
	if s.stream != nil {
		return &s.stream.options
	}
	return &s.options
}

// Bind chooses a free port if the address has none.
func (s *Socket) Bind(address netip.AddrPort) syscall.Errno {
	h := s.host
	switch {
	case s.local.Port() != 0:
		return syscall.EINVAL
	case !address.Addr().IsUnspecified() && !h.isOwn(address.Addr()):
		return syscall.EADDRNOTAVAIL
	}
	first, count := uint64(address.Port()), uint64(1)
	if first == 0 {
		first, count = firstPort, portCount
	}
	for start, i := h.random.Uint64()%count, uint64(0); i < count; i++ {
		address = netip.AddrPortFrom(address.Addr(), uint16(first+(start+i)%count))
		if h.boundTo(address, s.isStream) == nil {
			s.local = address
			h.bound = append(h.bound, s)
			return 0
		}
	}
	return syscall.EADDRINUSE
}

func (s *Socket) needPort() syscall.Errno {
	if s.local.Port() != 0 {
		return 0
	}
	return s.Bind(s.local)
}

func (s *Socket) Listen() syscall.Errno {
	if !s.isStream || s.stream != nil {
		return syscall.EOPNOTSUPP
	}
	s.listens = true
	return s.needPort()
}

func (s *Socket) Accept() (*Socket, syscall.Errno) {
	if !s.listens {
		return nil, syscall.EINVAL
	} else if len(s.backlog) == 0 {
		return nil, syscall.EAGAIN
	}
	first := s.backlog[0]
	s.backlog = s.backlog[1:]
	return &Socket{host: s.host, isStream: true, local: first.local, remote: first.remote, stream: first}, 0
}

// Connect of TCP returns EINPROGRESS. When the socket is writable, TakeError has the outcome.
func (s *Socket) Connect(to netip.AddrPort) syscall.Errno {
	if s.stream != nil || s.listens {
		return syscall.EISCONN
	} else if errno := s.needPort(); errno != 0 {
		return errno
	}
	from, to, errno := s.host.route(s.local, to)
	if errno != 0 {
		return errno
	}
	s.local, s.remote = from, to
	if !s.isStream {
		return 0
	}
	s.stream = s.host.open(from, to, uint32(s.host.random.Uint64()%1e6+1), nil, s.options)
	return syscall.EINPROGRESS
}

// IsConnected reports whether the socket has a peer.
func (s *Socket) IsConnected() bool {
	return s.remote.IsValid() && (s.stream == nil || s.stream.state != connecting)
}

// TakeError returns the reason why the connection has ended, once.
func (s *Socket) TakeError() (errno syscall.Errno) {
	if s.stream != nil {
		errno, s.stream.errno = s.stream.errno, 0
	} else if s.refused {
		errno, s.refused = syscall.ECONNREFUSED, false
	}
	return errno
}

// Readable reports whether Read or Accept gives anything but EAGAIN.
func (s *Socket) Readable() bool {
	if t := s.stream; t != nil {
		return len(t.in) > 0 || t.gotFin || t.readsNoMore || t.state == ended
	}
	return len(s.backlog) > 0 || len(s.datagrams) > 0 || s.refused
}

// Writable reports whether Write gives anything but EAGAIN.
func (s *Socket) Writable() bool {
	t := s.stream
	return t == nil || t.state == ended || t.state == established && len(t.out) < sendBuffer
}

// Read returns 0 at the end of a stream. It drops the part of a datagram that does not fit.
func (s *Socket) Read(into []byte, peeks bool) (count int, from netip.AddrPort, errno syscall.Errno) {
	switch t := s.stream; {
	case s.isStream && t == nil:
		errno = syscall.ENOTCONN
	case !s.Readable():
		errno = syscall.EAGAIN
	case len(s.datagrams) > 0:
		count, from = copy(into, s.datagrams[0].Data), s.datagrams[0].From
		if !peeks {
			s.datagrams = s.datagrams[1:]
		}
	case t != nil && (len(t.in) > 0 || t.gotFin):
		count = copy(into, t.in)
		if !peeks {
			t.in = t.in[count:]
		}
	default:
		errno = s.TakeError()
	}
	return count, from, errno
}

// Write keeps no reference to the data. Only a datagram can have an address.
func (s *Socket) Write(data []byte, to netip.AddrPort) (int, syscall.Errno) {
	if errno := s.TakeError(); errno != 0 {
		return 0, errno
	}
	switch t := s.stream; {
	case !s.isStream:
		return len(data), s.sendDatagram(data, to)
	case t == nil || t.state == ended || t.writesNoMore:
		return 0, syscall.EPIPE
	case !s.Writable():
		return 0, syscall.EAGAIN
	default:
		data = data[:min(len(data), sendBuffer-len(t.out))]
		t.out = append(t.out, data...)
		return len(data), 0
	}
}

func (s *Socket) sendDatagram(data []byte, to netip.AddrPort) syscall.Errno {
	if !to.IsValid() {
		to = s.remote
	}
	if !to.IsValid() {
		return syscall.EDESTADDRREQ
	} else if len(data) > datagramMax {
		return syscall.EMSGSIZE
	} else if errno := s.needPort(); errno != 0 {
		return errno
	}
	h := s.host
	from, to, errno := h.route(s.local, to)
	if errno == 0 {
		s.refused = to == s.remote && h.isOwn(to.Addr()) && h.boundTo(to, false) == nil
		h.emit(&Packet{Kind: Datagram, From: from, To: to, Data: slices.Clone(data)})
	}
	return errno
}

func (s *Socket) takeDatagram(p *Packet) {
	if len(s.datagrams) < queueMax && (!s.remote.IsValid() || s.remote == p.From) {
		s.datagrams = append(s.datagrams, p)
	}
}

func (s *Socket) Shutdown(reading, writing bool) syscall.Errno {
	t := s.stream
	if t == nil || t.state != established {
		return syscall.ENOTCONN
	}
	t.readsNoMore = t.readsNoMore || reading
	t.writesNoMore = t.writesNoMore || writing
	return 0
}

// Close frees the port. A connection goes on sending what the program has written.
func (s *Socket) Close() {
	h := s.host
	h.bound = slices.DeleteFunc(h.bound, func(other *Socket) bool { return other == s })
	if s.stream != nil {
		s.stream.close()
	}
	for _, t := range h.streams {
		if t.listener == s && t.state == accepting || slices.Contains(s.backlog, t) {
			t.abort(0)
		}
	}
}
