//go:build ignore

package syscall

import _ "unsafe"

// Conclave has the type of the variable hooks in conclave/internal/machine, which explains it.
//
//go:linkname Conclave conclave/internal/machine.hooks
var Conclave struct {
	Call     func(number uintptr, arguments [6]uintptr, stack [2]uintptr) (uintptr, Errno)
	Pollable func(fd int) bool
	Await    func(fd, mode int, blocks bool) int
	Deadline func(fd, mode int, left int64)
	Evict    func(fd int)
	Exit     func(status int)
	Notify   func(channel, signals any)
	Lookup   func(name string) []string
	Reverse  func(address string) []string
	Address  func() [4]byte
}

// ConclaveInLife reports whether the calling goroutine belongs to a node.
//
//go:linkname ConclaveInLife
func ConclaveInLife() bool

//go:linkname conclaveStack
func conclaveStack() [2]uintptr

//go:nosplit
func conclaveCall(number, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err Errno) {
	r1, err = Conclave.Call(number, [6]uintptr{a1, a2, a3, a4, a5, a6}, conclaveStack())
	return r1, 0, err
}
