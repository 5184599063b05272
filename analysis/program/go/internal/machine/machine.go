// Package machine is the kernel that the goroutines of a node see: sockets, names, files and
// signals. gobuild leads their system calls here. Only one goroutine runs at a time, so nothing
// needs a lock.
package machine

import (
	"net/netip"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"conclave/internal/network"
)

// The types of the messages that carry packets.
const (
	TCP = "TCP-segment"
	UDP = "UDP-datagram"
)

// Folder is the path under which each node sees its own files.
const Folder = "/conclave"

// Node is what a machine needs from its node. Sync, Exit and Fail run in a goroutine of the node.
type Node interface {
	Send(to, messageType string, body []byte)
	Sync()           // blocks until the disk has synced
	UseDisk()        // from now on, an empty disk means that a fault has wiped it
	Exit(status int) // does not return
	Fail(reason string)
}

// Config describes one life of a node.
type Config struct {
	Name      string   // such as "n2" or "s1"
	Hosts     []string // all nodes and services
	Seed      uint64
	Files     string // the real folder behind Folder
	HasFiles  bool   // of an earlier life
	OwnsFiles bool   // Folder is the working folder, and all other files are read-only
}

// Machine is the kernel of one life.
type Machine struct {
	Config
	KeepsWrites bool // no crash loses the present writes, such as those of the server file

	node     Node
	host     *network.Host
	sockets  []*socket
	files    map[int]*file
	mappings map[uintptr]uintptr // of files: address and length
	hasDisk  bool
	changes  uintptr // the real descriptor for the records of changes.go; or 0
	writes   int64   // among these records
	workIn   string  // the working folder; "": that of the process
	handlers []handler
	refused  []uintptr // the calls for which the trace has a note

	realFolder string // Files without links; "": not yet known
}

// current is the machine whose goroutines run.
var current *Machine

// New makes the machine of a life.
func New(config Config, node Node) *Machine {
	m := &Machine{Config: config, node: node, files: map[int]*file{}, mappings: map[uintptr]uintptr{}}
	m.host = network.NewHost(Address(m.Name), m.Seed, func(a netip.Addr) bool { return m.nameOf(a) != "" }, m.send)
	if m.OwnsFiles {
		m.workIn = Folder
	}
	return m
}

// Address returns 10.0.0.K for the node nK, and 10.1.0.K for the service sK.
func Address(name string) netip.Addr {
	number, _ := strconv.Atoi(name[1:])
	return netip.AddrFrom4([4]byte{10, byte(strings.IndexByte("ns", name[0])), byte(number >> 8), byte(number)})
}

// nameOf returns "" if no host has the address.
func (m *Machine) nameOf(address netip.Addr) string {
	for _, name := range m.Hosts {
		if Address(name) == address {
			return name
		}
	}
	return ""
}

func (m *Machine) send(p *network.Packet) {
	messageType := TCP
	if p.Kind == network.Datagram {
		messageType = UDP
	}
	m.node.Send(m.nameOf(p.To.Addr()), messageType, p.AppendJSON(make([]byte, 0, 128+3*len(p.Data))))
}

// Enter begins an event. Until the next call, all system calls of nodes go to this machine.
func (m *Machine) Enter(now time.Duration) {
	current, m.host.Now = m, now
}

// Receive takes the body of a message of the type TCP or UDP.
func (m *Machine) Receive(from string, body []byte) {
	m.host.Receive(network.ReadPacket(body, Address(from), Address(m.Name)))
}

// Disconnect resets the connections to a node or service.
func (m *Machine) Disconnect(peer string) { m.host.Disconnect(Address(peer)) }

// Flush sends the packets that are due.
func (m *Machine) Flush() { m.host.Flush() }

// Wake makes the goroutines ready whose wait for a socket is over. It reports whether there are any.
func (m *Machine) Wake() (woke bool) {
	for _, s := range m.sockets {
		woke = s.wake(m.host.Now) || woke
	}
	return woke
}

// NextTimer returns the next time at which Flush or Wake has work, or network.Never.
func (m *Machine) NextTimer() time.Duration {
	next := m.host.NextTimer()
	for _, s := range m.sockets {
		for _, side := range &s.sides {
			if side.waits {
				next = min(next, side.deadline)
			}
		}
	}
	return next
}

// CloseSockets does what the kernel does for a process that exits.
func (m *Machine) CloseSockets() {
	for _, s := range m.sockets {
		s.Close()
	}
	m.sockets = nil
	m.host.Flush()
}

type handler struct {
	channel chan<- os.Signal
	signals []os.Signal // empty: all
}

// Signal delivers a signal, and reports whether the program handles it.
func (m *Machine) Signal(signal syscall.Signal) (handled bool) {
	var told []chan<- os.Signal
	for _, h := range m.handlers {
		if (len(h.signals) == 0 || slices.Contains(h.signals, os.Signal(signal))) && !slices.Contains(told, h.channel) {
			told = append(told, h.channel)
			select {
			case h.channel <- signal:
			default:
			}
		}
	}
	return len(told) > 0
}
