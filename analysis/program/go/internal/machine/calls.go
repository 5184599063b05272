//go:build linux && (amd64 || arm64)

package machine

import (
	"fmt"
	"net/netip"
	"os"
	"runtime"
	"slices"
	"strings"
	. "syscall"
	"time"
	"unsafe"
)

// Exists reports whether system calls are simulated on this platform.
const Exists = true

// hooks are the ways from Go's own packages into the current machine. gobuild/edits.go calls them.
//
//go:linkname hooks
var hooks struct {
	call     func(number uintptr, arguments [6]uintptr, stack [2]uintptr) (uintptr, Errno)
	pollable func(fd int) bool
	await    func(fd, mode int, blocks bool) int
	deadline func(fd, mode int, left int64)
	evict    func(fd int)
	exit     func(status int)
	notify   func(channel, signals any) // no signals, not even an empty list: signal.Stop
	lookup   func(name string) []string
	reverse  func(address string) []string
	address  func() [4]byte
}

// kernel leads into gobuild/additions/runtime/conclave_linux.go. The stack is the range of addresses
// that the goroutine's stack had at the system call.
//
//go:linkname kernel
var kernel struct {
	// locate makes a pointer of an argument. It can point into the stack, so never store it in the heap.
	locate func(address uintptr, stack [2]uintptr) unsafe.Pointer
	// call makes a real system call.
	call func(number uintptr, arguments [6]uintptr, stack [2]uintptr) (result, errno uintptr)
}

// A call is a system call of a node.
type call struct {
	number    uintptr
	arguments [6]uintptr
	stack     [2]uintptr
}

func (c call) int(i int) int { return int(int32(c.arguments[i])) }

func argument[T any](c call, i int) *T { return (*T)(kernel.locate(c.arguments[i], c.stack)) }

// bytes returns the buffer whose address and length are the arguments i and i+1.
func (c call) bytes(i int) []byte { return unsafe.Slice(argument[byte](c, i), c.arguments[i+1]) }

func (c call) real() (uintptr, Errno) {
	result, errno := kernel.call(c.number, c.arguments, c.stack)
	return result, Errno(errno)
}

// Newer than the package syscall, and the same on all processors.
const sysPidfdOpen, sysClone3, sysFaccessat2, sysFchmodat2 = 434, 435, 439, 452

// refusals are the calls that are not simulated, but that a real machine can refuse, too.
var refusals = map[uintptr]Errno{
	SYS_PIPE2: EMFILE, SYS_SOCKETPAIR: EMFILE, SYS_EPOLL_CREATE1: EMFILE, SYS_EVENTFD2: EMFILE, SYS_INOTIFY_INIT1: EMFILE,
	SYS_TIMERFD_CREATE: EMFILE, SYS_SIGNALFD4: EMFILE, SYS_DUP: EMFILE, SYS_DUP3: EMFILE,
	SYS_CLONE: EAGAIN, sysClone3: EAGAIN, SYS_EXECVE: EACCES, SYS_WAIT4: ECHILD, SYS_WAITID: ECHILD,
	SYS_PRCTL: EPERM, SYS_SETPRIORITY: EPERM, SYS_SCHED_GETAFFINITY: EPERM, SYS_SCHED_SETAFFINITY: EPERM,
	SYS_MLOCKALL: EPERM, SYS_CHROOT: EPERM, SYS_SETSID: EPERM, SYS_ADJTIMEX: EPERM,
	SYS_GETXATTR: ENOTSUP, SYS_SETXATTR: ENOTSUP, SYS_FGETXATTR: ENOTSUP, SYS_FSETXATTR: ENOTSUP,
}

func (m *Machine) systemCall(c call) (uintptr, Errno) {
	if c.number == SYS_SOCKET {
		return m.newSocket(c)
	}
	if s := m.socket(c.int(0)); s != nil {
		return m.socketCall(s, c)
	}
	if shape, found := fileCalls[c.number]; found {
		return m.fileCall(shape, c)
	}
	if errno, found := refusals[c.number]; found {
		return 0, m.refuse(c, errno)
	}
	return m.processCall(c)
}

// refuse notes the first refusal of each call in the trace.
func (m *Machine) refuse(c call, errno Errno) Errno {
	if !slices.Contains(m.refused, c.number) {
		m.refused = append(m.refused, c.number)
		fmt.Fprintf(os.Stderr, "conclave: %s is not simulated, and fails: %v\n", c.name(), errno)
	}
	return errno
}

// name returns the function that makes the call, and the one that has called that function.
func (c call) name() string {
	var stack [16]uintptr
	var names []string
	frames := runtime.CallersFrames(stack[:runtime.Callers(2, stack[:])])
	for more := true; more && len(names) < 2; {
		var frame runtime.Frame
		frame, more = frames.Next()
		name := frame.Function
		if !strings.HasPrefix(name, "conclave/") && !strings.Contains(name, "Syscall") && name != "syscall.conclaveCall" {
			names = append(names, name)
		}
	}
	return fmt.Sprintf("the system call %d (%s)", c.number, strings.Join(names, ", called by "))
}

func (m *Machine) lookup(name string) []string {
	name = strings.ToLower(strings.TrimSuffix(name, "."))
	if name == "localhost" {
		return []string{"127.0.0.1"}
	} else if slices.Contains(m.Hosts, name) {
		return []string{Address(name).String()}
	}
	return nil
}

func (m *Machine) reverse(text string) []string {
	address, _ := netip.ParseAddr(text)
	if address.IsLoopback() {
		return []string{"localhost"}
	} else if name := m.nameOf(address); name != "" {
		return []string{name}
	}
	return nil
}

func (m *Machine) notify(channel chan<- os.Signal, signals any) {
	if signals == nil {
		m.handlers = slices.DeleteFunc(m.handlers, func(h handler) bool { return h.channel == channel })
	} else {
		m.handlers = append(m.handlers, handler{channel, slices.Clone(signals.([]os.Signal))})
	}
}

func init() {
	hooks.call = func(number uintptr, arguments [6]uintptr, stack [2]uintptr) (uintptr, Errno) {
		result, errno := current.systemCall(call{number, arguments, stack})
		if errno != 0 {
			return ^uintptr(0), errno
		}
		return result, 0
	}
	hooks.pollable = func(fd int) bool { return current.socket(fd) != nil }
	hooks.await = func(fd, mode int, blocks bool) int { return current.await(fd, mode, blocks) }
	hooks.deadline = func(fd, mode int, left int64) { current.setDeadline(fd, mode, time.Duration(left)) }
	hooks.evict = func(fd int) { current.evict(fd) }
	hooks.exit = func(status int) { current.node.Exit(status) }
	hooks.notify = func(channel, signals any) { current.notify(channel.(chan<- os.Signal), signals) }
	hooks.lookup = func(name string) []string { return current.lookup(name) }
	hooks.reverse = func(address string) []string { return current.reverse(address) }
	hooks.address = func() [4]byte { return Address(current.Name).As4() }
}
