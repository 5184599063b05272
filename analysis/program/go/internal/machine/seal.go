//go:build linux && (amd64 || arm64)

package machine

import (
	"runtime"
	. "syscall"
	"unsafe"
)

// Seal makes the real kernel refuse new sockets to all threads of the process, for C code and
// assembly, whose calls no machine sees. A kernel without seccomp goes on as before.
func Seal() {
	const (
		noNewPrivileges, setFilter, allThreads = 38, 1, 1
		allow, fail                            = 0x7fff0000, 0x00050000
	)
	filter := []SockFilter{
		{Code: BPF_LD | BPF_W | BPF_ABS}, // the number of the call
		{Code: BPF_JMP | BPF_JEQ | BPF_K, K: SYS_SOCKET, Jf: 1},
		{Code: BPF_RET | BPF_K, K: fail | uint32(EACCES)},
		{Code: BPF_RET | BPF_K, K: allow},
	}
	program := SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	runtime.LockOSThread() // the first call concerns one thread
	defer runtime.UnlockOSThread()
	RawSyscall6(SYS_PRCTL, noNewPrivileges, 1, 0, 0, 0, 0)
	RawSyscall(sysSeccomp, setFilter, allThreads, uintptr(unsafe.Pointer(&program)))
}
