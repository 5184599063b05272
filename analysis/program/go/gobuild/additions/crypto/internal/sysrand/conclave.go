//go:build ignore

package sysrand

import _ "unsafe"

//go:linkname conclaveEntropy
func conclaveEntropy(into []byte)
