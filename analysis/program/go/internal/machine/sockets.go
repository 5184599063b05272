//go:build linux && (amd64 || arm64)

package machine

import (
	"net/netip"
	"slices"
	. "syscall"
	"time"
	"unsafe"

	"conclave/internal/network"
)

const tcpUserTimeout = 18

// newSocket serves TCP and UDP over IPv4. Go finds out by itself that the rest is missing.
func (m *Machine) newSocket(c call) (uintptr, Errno) {
	kind, protocol := c.int(1)&^(SOCK_NONBLOCK|SOCK_CLOEXEC), c.int(2)
	switch {
	case c.int(0) != AF_INET:
		return 0, EAFNOSUPPORT
	case kind != SOCK_STREAM && kind != SOCK_DGRAM, protocol != 0 && protocol != IPPROTO_TCP && protocol != IPPROTO_UDP:
		return 0, EPROTONOSUPPORT
	case c.int(1)&SOCK_NONBLOCK == 0: // only the package net knows how to wait
		return 0, m.refuse(c, EACCES)
	}
	return uintptr(m.addSocket(m.host.NewSocket(kind == SOCK_STREAM))), 0
}

func (m *Machine) socketCall(s *socket, c call) (uintptr, Errno) {
	switch c.number {
	case SYS_READ:
		return receive(s, c.bytes(1), 0, nil, nil)
	case SYS_RECVFROM:
		return receive(s, c.bytes(1), c.int(3), argument[RawSockaddrInet4](c, 4), argument[uint32](c, 5))
	case SYS_READV:
		return receiveParts(s, &Msghdr{Iov: argument[Iovec](c, 1), Iovlen: uint64(c.int(2))}, 0)
	case SYS_RECVMSG:
		return receiveParts(s, argument[Msghdr](c, 1), c.int(2))
	case SYS_WRITE:
		return transmit(s, c.bytes(1), nil)
	case SYS_SENDTO:
		return transmit(s, c.bytes(1), argument[RawSockaddrInet4](c, 4))
	case SYS_WRITEV:
		return transmitParts(s, &Msghdr{Iov: argument[Iovec](c, 1), Iovlen: uint64(c.int(2))})
	case SYS_SENDMSG:
		return transmitParts(s, argument[Msghdr](c, 1))
	case SYS_BIND:
		return 0, s.Bind(readAddress(argument[RawSockaddrInet4](c, 1)))
	case SYS_CONNECT:
		return 0, s.Connect(readAddress(argument[RawSockaddrInet4](c, 1)))
	case SYS_LISTEN:
		return 0, s.Listen()
	case SYS_ACCEPT4:
		accepted, errno := s.Accept()
		if errno != 0 {
			return 0, errno
		}
		writeAddress(accepted.Remote(), argument[RawSockaddrInet4](c, 1), argument[uint32](c, 2))
		return uintptr(m.addSocket(accepted)), 0
	case SYS_GETSOCKNAME:
		writeAddress(s.Local(), argument[RawSockaddrInet4](c, 1), argument[uint32](c, 2))
	case SYS_GETPEERNAME:
		if !s.IsConnected() {
			return 0, ENOTCONN
		}
		writeAddress(s.Remote(), argument[RawSockaddrInet4](c, 1), argument[uint32](c, 2))
	case SYS_SHUTDOWN:
		errno := s.Shutdown(c.int(1) != SHUT_WR, c.int(1) != SHUT_RD)
		s.wake(m.host.Now)
		return 0, errno
	case SYS_SETSOCKOPT:
		return 0, setOption(s.Options(), c)
	case SYS_GETSOCKOPT:
		return 0, getOption(s, c)
	case SYS_CLOSE:
		s.Close()
		m.sockets = slices.DeleteFunc(m.sockets, func(other *socket) bool { return other == s })
	case SYS_FCNTL:
		if c.int(1) == F_DUPFD || c.int(1) == F_DUPFD_CLOEXEC {
			return 0, m.refuse(c, EMFILE)
		} else if c.int(1) == F_GETFL {
			return O_RDWR | O_NONBLOCK, 0
		}
	default:
		return m.processCall(c)
	}
	return 0, 0
}

func swapBytes(port uint16) uint16 { return port<<8 | port>>8 }

func readAddress(raw *RawSockaddrInet4) netip.AddrPort {
	if raw == nil {
		return netip.AddrPort{}
	}
	return netip.AddrPortFrom(netip.AddrFrom4(raw.Addr), swapBytes(raw.Port))
}

func writeAddress(address netip.AddrPort, into *RawSockaddrInet4, length *uint32) {
	if into != nil && address.IsValid() {
		*into = RawSockaddrInet4{Family: AF_INET, Port: swapBytes(address.Port()), Addr: address.Addr().As4()}
		*length = SizeofSockaddrInet4
	}
}

func receive(s *socket, into []byte, flags int, from *RawSockaddrInet4, length *uint32) (uintptr, Errno) {
	count, sender, errno := s.Read(into, flags&MSG_PEEK != 0)
	writeAddress(sender, from, length)
	return uintptr(count), errno
}

func transmit(s *socket, data []byte, to *RawSockaddrInet4) (uintptr, Errno) {
	count, errno := s.Write(data, readAddress(to))
	return uintptr(count), errno
}

func receiveParts(s *socket, message *Msghdr, flags int) (uintptr, Errno) {
	parts, room := unsafe.Slice(message.Iov, message.Iovlen), 0
	for _, part := range parts {
		room += int(part.Len)
	}
	data := make([]byte, room)
	message.Controllen, message.Flags = 0, 0
	count, errno := receive(s, data, flags, (*RawSockaddrInet4)(unsafe.Pointer(message.Name)), &message.Namelen)
	data = data[:count]
	for _, part := range parts {
		data = data[copy(unsafe.Slice(part.Base, part.Len), data):]
	}
	return count, errno
}

func transmitParts(s *socket, message *Msghdr) (uintptr, Errno) {
	var data []byte
	for _, part := range unsafe.Slice(message.Iov, message.Iovlen) {
		data = append(data, unsafe.Slice(part.Base, part.Len)...)
	}
	return transmit(s, data, (*RawSockaddrInet4)(unsafe.Pointer(message.Name)))
}

// setOption accepts the options without an effect, too, such as the sizes of buffers.
func setOption(o *network.Options, c call) Errno {
	if c.int(4) < 4 {
		return 0
	}
	switch value := *argument[int32](c, 3); [2]int{c.int(1), c.int(2)} {
	case [2]int{SOL_SOCKET, SO_KEEPALIVE}:
		o.KeepAlive = value != 0
	case [2]int{SOL_SOCKET, SO_LINGER}:
		o.ResetOnClose = value != 0 && argument[Linger](c, 3).Linger == 0
	case [2]int{IPPROTO_TCP, TCP_KEEPIDLE}:
		o.KeepAliveIdle = time.Duration(max(value, 1)) * time.Second
	case [2]int{IPPROTO_TCP, TCP_KEEPINTVL}:
		o.KeepAliveInterval = time.Duration(max(value, 1)) * time.Second
	case [2]int{IPPROTO_TCP, TCP_KEEPCNT}:
		o.KeepAliveCount = int(max(value, 1))
	case [2]int{IPPROTO_TCP, tcpUserTimeout}:
		o.UserTimeout = time.Duration(value) * time.Millisecond
	case [2]int{IPPROTO_IP, IP_ADD_MEMBERSHIP}:
		return ENODEV
	}
	return 0
}

func getOption(s *socket, c call) Errno {
	value := argument[int32](c, 3)
	switch [2]int{c.int(1), c.int(2)} {
	case [2]int{SOL_SOCKET, SO_ERROR}:
		*value = int32(s.TakeError())
	case [2]int{SOL_SOCKET, SO_TYPE}:
		*value = SOCK_DGRAM
		if s.IsStream() {
			*value = SOCK_STREAM
		}
	default:
		return ENOPROTOOPT
	}
	return 0
}
