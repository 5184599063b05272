//go:build ignore

// An unchanged main package is a server. Its process has one life, in which the init functions and
// main.main run. Only the package conclave and its imports start before that life.

package runtime

import (
	"internal/stringslite"
	"unsafe"
)

// conclaveEarly lists those packages, with a space before and after each. It is empty unless
// gobuild has added it to the main package.
//
//go:linkname conclaveEarly conclave.earlyPackages
var conclaveEarly string

//go:linkname conclaveServe conclave.serverMain
var conclaveServe func(main func())

func conclaveIsServer() bool { return conclaveEarly != "" }

func conclaveInit(tasks []*initTask) {
	for _, task := range tasks {
		firstFunction := *(*uintptr)(add(unsafe.Pointer(task), unsafe.Sizeof(*task)))
		if !conclaveIsServer() || stringslite.Index(conclaveEarly, " "+funcpkgpath(findfunc(firstFunction))+" ") >= 0 {
			doInit1(task)
		}
	}
}

func conclaveMain() {
	if !conclaveIsServer() {
		main := main_main
		main()
		return
	}
	conclaveServe(func() {
		doInit(firstmoduledata.inittasks)
		main := main_main
		main()
	})
}

// conclaveSteady gives a server the same addresses in each process, because they decide the order
// of a map whose keys are pointers. So no second processor, and no background collector, allocates.
func conclaveSteady(processors *int32) {
	if conclaveIsServer() {
		*processors, sched.customGOMAXPROCS, debug.gcstoptheworld = 1, true, 2
	}
}
