//go:build !linux || !(amd64 || arm64)

package machine

// Exists reports whether system calls are simulated on this platform.
const Exists = false

// Seal has nothing to do, because servers do not run on this platform.
func Seal() {}

// Close has nothing to do, because gobuild leads no system calls here on this platform.
func (m *Machine) Close() {}

// EnterFolder has nothing to do, because servers do not run on this platform.
func (m *Machine) EnterFolder() {}
