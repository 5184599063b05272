//go:build ignore

// The arguments of a system call are numbers, also if they point into the caller's stack. The
// simulated call is ordinary Go code, so that stack can move. These functions follow it.

package runtime

import (
	"internal/runtime/syscall/linux"
	"unsafe"
)

// conclaveKernel has the type of the variable kernel in conclave/internal/machine, which explains it.
//
//go:linkname conclaveKernel conclave/internal/machine.kernel
var conclaveKernel = struct {
	locate func(address uintptr, stack [2]uintptr) unsafe.Pointer
	call   func(number uintptr, arguments [6]uintptr, stack [2]uintptr) (result, errno uintptr)
}{conclaveLocate, conclaveRealCall}

//go:linkname conclaveInLife syscall.ConclaveInLife
//go:nosplit
func conclaveInLife() bool { return getg().life != nil }

//go:linkname conclaveStack syscall.conclaveStack
//go:nosplit
func conclaveStack() [2]uintptr { return [2]uintptr{getg().stack.lo, getg().stack.hi} }

//go:nosplit
func conclaveFollow(address uintptr, stack [2]uintptr) uintptr {
	if stack[0] <= address && address < stack[1] {
		return address + getg().stack.hi - stack[1]
	}
	return address
}

func conclaveLocate(address uintptr, stack [2]uintptr) unsafe.Pointer {
	address = conclaveFollow(address, stack)
	return *(*unsafe.Pointer)(unsafe.Pointer(&address))
}

func conclaveRealCall(number uintptr, a [6]uintptr, stack [2]uintptr) (result, errno uintptr) {
	for i := range a {
		a[i] = conclaveFollow(a[i], stack)
	}
	result, _, errno = linux.Syscall6(number, a[0], a[1], a[2], a[3], a[4], a[5])
	return result, errno
}

var conclaveIsLate bool

// conclaveOnSignal prints the goroutine that lets no time pass. Conclave sends SIGURG when its time
// limit is over. The runtime's own SIGURG goes to a thread, and so has another code.
func conclaveOnSignal(signal uint32, c *sigctxt, interrupted *g) {
	if signal != _SIGURG || !conclaveIsServer() || c.sigcode() != _SI_USER && !conclaveIsLate {
		return
	}
	gp := conclaveChosen.ptr()
	if gp == nil || conclaveRunning == nil {
		return
	}
	if mp := gp.m; mp != nil && mp != getg().m {
		conclaveIsLate = true
		signalM(mp, _SIGURG)
		return
	}
	goroutineheader(gp)
	mp, sp := getg().m, c.sigsp()
	if gp == interrupted && (mp.vdsoSP != 0 || gp.stack.lo <= sp && sp < gp.stack.hi) {
		tracebacktrap(c.sigpc(), sp, c.siglr(), gp)
	} else { // the scheduler runs, and has saved where the goroutine was
		inClock := mp.vdsoSP
		mp.vdsoSP = 0
		traceback(^uintptr(0), ^uintptr(0), 0, gp)
		mp.vdsoSP = inClock
	}
	conclaveIsLate = false
}
