//go:build linux && (amd64 || arm64)

package machine

import (
	"crypto/rand"
	"os"
	"slices"
	. "syscall"
	"time"
	"unsafe"
)

// Every node has the same process number and hardware, so that a seed repeats on other machines.
const (
	processID   = 1000
	memoryBytes = 16 << 30
	diskBytes   = 1 << 40
	openMax     = 1 << 20
)

// harmless are the signals that a process of Go survives without a handler.
var harmless = []Signal{0, SIGCHLD, SIGCONT, SIGURG, SIGWINCH, SIGUSR1, SIGUSR2, SIGPIPE, SIGALRM}

// processCall serves the calls that concern neither a socket nor a file, or fails the run.
func (m *Machine) processCall(c call) (uintptr, Errno) {
	switch c.number {
	case SYS_MADVISE, SYS_MPROTECT, SYS_MLOCK, SYS_MUNLOCK, SYS_GETGROUPS:
		return c.real()
	case SYS_SENDFILE, SYS_SPLICE, sysCopyFileRange, sysPidfdOpen, sysStatx:
		return 0, ENOSYS // as an old kernel; Go then takes another way
	case SYS_IOCTL:
		return 0, ENOTTY
	case SYS_RT_SIGACTION, SYS_RT_SIGPROCMASK, SYS_SETRLIMIT:
	case SYS_GETPID:
		return processID, 0
	case SYS_EXIT_GROUP:
		m.node.Exit(c.int(0))
	case SYS_KILL:
		return 0, m.kill(c.int(0), Signal(c.int(1)))
	case sysGetrandom:
		data := make([]byte, c.arguments[1])
		rand.Read(data)
		return uintptr(copy(c.bytes(0), data)), 0
	case SYS_CLOCK_GETTIME:
		now := int64(m.host.Now)
		if c.int(0) == 0 { // CLOCK_REALTIME
			now = time.Now().UnixNano()
		}
		*argument[Timespec](c, 1) = NsecToTimespec(now)
	case SYS_GETRUSAGE:
		*argument[Rusage](c, 1) = Rusage{}
	case SYS_SYSINFO:
		*argument[Sysinfo_t](c, 0) = Sysinfo_t{Totalram: memoryBytes, Freeram: memoryBytes, Unit: 1}
	case SYS_GETRLIMIT:
		*argument[Rlimit](c, 1) = Rlimit{Cur: openMax, Max: openMax}
	case SYS_PRLIMIT64:
		if limit := argument[Rlimit](c, 3); limit != nil {
			*limit = Rlimit{Cur: openMax, Max: openMax}
		}
	case SYS_UNAME:
		names := argument[[unsafe.Sizeof(Utsname{}) / 65][65]byte](c, 0)
		clear(names[:])
		for i, text := range []string{"Linux", m.Name, "6.1.0"} {
			copy(names[i][:], text)
		}
	default:
		m.node.Fail(c.name() + " is not simulated")
	}
	return 0, 0
}

func (m *Machine) kill(process int, signal Signal) Errno {
	if process != processID && process != realProcessID {
		return ESRCH
	}
	if signal == SIGKILL || !m.Signal(signal) && !slices.Contains(harmless, signal) {
		m.node.Exit(128 + int(signal))
	}
	return 0
}

var realProcessID = os.Getpid() // golang.org/x/sys/unix asks the real kernel

// EnterFolder makes the node's folder the real working folder of the process. The relative paths of
// C code then lead there, and not into the user's own folder.
func (m *Machine) EnterFolder() {
	fd, errno := openReal(m.realPath(Folder), O_RDONLY)
	if errno == 0 {
		_, errno = realCall(SYS_FCHDIR, fd, 0, 0, 0)
		realCall(SYS_CLOSE, fd, 0, 0, 0)
	}
	if errno != 0 {
		m.node.Fail("cannot enter its folder: " + errno.Error())
	}
}
