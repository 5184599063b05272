//go:build ignore

package net

import "syscall"

func conclaveInterfaces(index int) []Interface {
	all := []Interface{
		{Index: 1, MTU: 65536, Name: "lo", Flags: FlagUp | FlagRunning | FlagLoopback},
		{Index: 2, MTU: 1500, Name: "eth0", Flags: FlagUp | FlagRunning},
	}
	if index == 0 {
		return all
	}
	return all[min(index-1, len(all)):min(index, len(all))]
}

func conclaveAddresses(of *Interface) []Addr {
	own := syscall.Conclave.Address()
	all := []Addr{
		&IPNet{IP: IPv4(127, 0, 0, 1), Mask: CIDRMask(8, 32)},
		&IPNet{IP: IPv4(own[0], own[1], own[2], own[3]), Mask: CIDRMask(8, 32)},
	}
	if of == nil {
		return all
	}
	return all[of.Index-1 : of.Index]
}
