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
