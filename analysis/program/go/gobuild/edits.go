package main

import "strings"

// release is the release of Go whose runtime the edits are tested with. tests/compatibility/go/library
// reads this line.
const release = "go1.27"

// An edit replaces a passage that occurs exactly once in a file of Go's source. No edit adds a line,
// so stack traces keep their line numbers. An edit only calls the files in the folder additions.
type edit struct{ file, passage, replacement string }

func after(file, passage, addition string) edit { return edit{file, passage, passage + addition} }

// inLife makes a function run other statements if a goroutine of a node calls it.
func inLife(file, head, statements string) edit {
	test := "syscall.ConclaveInLife()"
	if strings.HasPrefix(file, "runtime/") {
		test = "getg().life != nil"
	} else if strings.HasPrefix(file, "syscall/") {
		test = "ConclaveInLife()"
	}
	return after(file, head, " if "+test+" { "+statements+" };")
}

// drawsFrom links a package to a function of the additions instead of runtime.rand.
func drawsFrom(file, function string) edit {
	const link = "//go:linkname runtime_rand runtime."
	return edit{file, link + "rand\n", link + function + "\n"}
}

// yieldsName leaves the symbol of a generator to the additions. Libraries that link to it then draw
// from the seed. The runtime keeps its own generator, because its draws depend on earlier runs.
func yieldsName(function string) edit {
	link := "//go:linkname " + function
	return edit{"runtime/rand.go", link + "\n", link + " runtime.own_" + function + "\n"}
}

var edits = []edit{
	// A goroutine belongs to the life in which it starts, and ends with it.
	after("runtime/runtime2.go", "\tbubble  *synctestBubble", "; life *conclaveLife"),
	after("runtime/proc.go", "newg.bubble = callergp.bubble", "; if newg.bubble != nil { newg.life = conclaveRunning }"),
	after("runtime/proc.go", "gp.timer = nil\n\tgp.bubble = nil", "; gp.life = nil"),
	after("runtime/proc.go", "\tmcall(park_m)", "; conclaveResume()"),

	// The seed decides which goroutine runs next. Real time never takes the processor from one.
	after("runtime/proc.go", "func runqput(pp *p, gp *g, next bool) {", " if conclaveReady(gp) { return }"),
	after("runtime/proc.go", "func globrunqput(gp *g) {", " if conclaveReady(gp) { return }"),
	after("runtime/proc.go", "\t\tgcstopm()\n\t\tgoto top\n\t}", "; if next := conclaveNext(pp); next != nil { return next, true, false }"),
	after("runtime/proc.go", "func retake(now int64) uint32 {", " if conclaveBubble != nil || conclaveIsServer() { return 0 }"),
	after("runtime/synctest.go", "changegstatus(gp *g, oldval, newval uint32) {", " if bubble == conclaveBubble { return }"),
	{"runtime/select.go", "cheaprandn(uint32(norder + 1))", "conclaveOrder(uint32(norder + 1))"},

	// Each life has its own clocks and timers. A select adds its timers in the order of their
	// addresses, so a timer draws its rank earlier: when it is set.
	after("runtime/time.go", "func time_runtimeNow() (sec int64, nsec int32, mono int64) {", " if getg().bubble != nil && conclaveRunning != nil { return conclaveNow() }"),
	after("runtime/time.go", "func time_runtimeNano() int64 {", " if conclaveTimeStart == 0 { conclaveTimeStart = nanotime(); return conclaveTimeStart }"),
	after("runtime/time.go", "\t\tts = &bubble.timers", "; if conclaveRunning != nil { ts = &conclaveRunning.timers }"),
	after("runtime/time.go", "t.trace(\"modify\")", "; if t.isFake { t.rand = conclaveOrder(1<<32 - 1) }"),
	{"runtime/time.go", "t.rand = cheaprand()", ""},
	inLife("runtime/sema.go", "func internal_sync_nanotime() int64 {", "return conclaveBubble.now"),

	// Random numbers come from the seed. Hash functions have the same keys in every process.
	// The compiler calls runtime.rand for maps, which get one value for the whole event, because
	// caches create them on their first use. So every other caller must be led to a stream.
	inLife("runtime/rand.go", "func rand() uint64 {", "return getg().life.mapSeed"),
	drawsFrom("math/rand/rand.go", "conclaveNumber"),
	drawsFrom("math/rand/v2/rand.go", "conclaveNumber"),
	drawsFrom("hash/maphash/maphash.go", "conclaveRand"),
	drawsFrom("net/dnsclient.go", "conclaveRand"),
	drawsFrom("os/tempfile.go", "conclaveRand"),
	{"runtime/alg.go", "rand()))) // any kind of NaN\n\tdefault:\n\t\treturn memhash(p, h, 4)", "conclaveRand())))\n\tdefault:\n\t\treturn memhash(p, h, 4)"},
	{"runtime/alg.go", "rand()))) // any kind of NaN", "conclaveRand())))"},
	inLife("runtime/rand.go", "func legacy_fastrand() uint32 {", "return uint32(conclaveRand())"),
	inLife("runtime/rand.go", "func randn(n uint32) uint32 {", "return conclaveCheaprandn(n)"),
	inLife("runtime/rand.go", "func legacy_fastrand64() uint64 {", "return conclaveRand()"),
	yieldsName("cheaprand"),
	yieldsName("cheaprandn"),
	yieldsName("cheaprand64"),
	{"runtime/rand.go", "globalRand.state.Init(*seed)", "globalRand.state.Init([32]byte{})"},
	{"crypto/internal/sysrand/rand.go", "func Read(b []byte) {", "func Read(b []byte) { conclaveEntropy(b) }; func _(b []byte) {"},

	// A node has one processor, and cannot start the garbage collector. It gets no finalizers,
	// because they would run outside of its life.
	inLife("runtime/debug.go", "func GOMAXPROCS(n int) int {", "return 1"),
	inLife("runtime/debug.go", "func NumCPU() int {", "return 1"),
	inLife("runtime/mgc.go", "func GC() {", "return"),
	inLife("runtime/mgc.go", "func gcStart(trigger gcTrigger) {", "return"),
	inLife("runtime/mfinal.go", "func SetFinalizer(obj any, finalizer any) {", "return"),
	inLife("runtime/mcleanup.go", "cleanup func(S), arg S) Cleanup {", "return Cleanup{}"),

	// A server starts inside its life, and inherits no environment.
	{"runtime/proc.go", "doInit(m.inittasks)", "conclaveInit(m.inittasks)"},
	{"runtime/proc.go", "fn := main_main", "fn := conclaveMain"},
	{"runtime/proc.go", "if procresize(procs) != nil {", "if conclaveSteady(&procs); procresize(procs) != nil {"},
	{"runtime/runtime1.go", "envs = make([]string, n)", "if conclaveIsServer() { n = 0 }; envs = make([]string, n)"},
}

// machineEdits lead the system calls of a node to conclave/internal/machine. They are for Linux.
func machineEdits(processor string) []edit {
	const (
		poll  = "internal/poll/fd_poll_runtime.go"
		three = "(trap, a1, a2, a3 uintptr) (r1, r2 uintptr, err Errno) {"
		six   = "(trap, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2 uintptr, err Errno) {"
	)
	socket := func(head, statements string) edit {
		return after(poll, head, " if pd.socket != 0 { "+statements+" };")
	}
	return []edit{
		inLife("syscall/syscall_linux.go", "func Syscall"+three, "return conclaveCall(trap, a1, a2, a3, 0, 0, 0)"),
		inLife("syscall/syscall_linux.go", "func Syscall6"+six, "return conclaveCall(trap, a1, a2, a3, a4, a5, a6)"),
		inLife("syscall/syscall_linux.go", "func RawSyscall6"+six, "return conclaveCall(trap, a1, a2, a3, a4, a5, a6)"),

		// Conclave asks a server for its stack with a signal.
		after("runtime/signal_unix.go", "mp := gsignal.m\n\tc := &sigctxt{info, ctxt}", "; conclaveOnSignal(sig, c, gp)"),

		// These calls take another way to the kernel.
		inLife("syscall/zsyscall_linux_"+processor+".go", "func Getpid() (pid int) {", "id, _, _ := RawSyscall(SYS_GETPID, 0, 0, 0); return int(id)"),
		inLife("runtime/vgetrandom_linux.go", "(ret int, supported bool) {", "conclaveEntropy(p); return len(p), true"),
		inLife("os/proc.go", "func Exit(code int) {", "syscall.Conclave.Exit(code)"),
		after("os/signal/signal.go", "\t\"sync\"", "; \"syscall\""),
		inLife("os/signal/signal.go", "func Notify(c chan<- os.Signal, sig ...os.Signal) {", "syscall.Conclave.Notify(c, sig); return"),
		inLife("os/signal/signal.go", "func Stop(c chan<- os.Signal) {", "syscall.Conclave.Notify(c, nil); return"),

		// A goroutine waits for a socket in the machine, not in epoll.
		after(poll, "\truntimeCtx uintptr", "; socket int"),
		inLife(poll, "init(fd *FD) error {", "if !syscall.Conclave.Pollable(fd.Sysfd) { return syscall.EPERM }; pd.socket = fd.Sysfd; return nil"),
		socket("pollable() bool {", "return true"),
		socket("evict() {", "syscall.Conclave.Evict(pd.socket); return"),
		socket("prepare(mode int, isFile bool) error {", "return convertErr(syscall.Conclave.Await(pd.socket, mode, false), isFile)"),
		socket("wait(mode int, isFile bool) error {", "return convertErr(syscall.Conclave.Await(pd.socket, mode, true), isFile)"),
		after(poll, "defer fd.decref()", "; if fd.pd.socket != 0 { syscall.Conclave.Deadline(fd.pd.socket, mode, d); return nil }"),

		// Names and interfaces come from the machine. Go's own code would share a cache among nodes.
		after("net/conf.go", "\t\"sync\"", "; \"syscall\""),
		after("net/hosts.go", "\t\"sync\"", "; \"syscall\""),
		inLife("net/conf.go", "lookupOrder(r *Resolver, hostname string) (ret hostLookupOrder, dnsConf *dnsConfig) {", "return hostLookupFiles, nil"),
		inLife("net/hosts.go", "func lookupStaticHost(host string) ([]string, string) {", "return syscall.Conclave.Lookup(host), host"),
		inLife("net/hosts.go", "func lookupStaticAddr(addr string) []string {", "return syscall.Conclave.Reverse(addr)"),
		inLife("net/interface_linux.go", "func interfaceTable(ifindex int) ([]Interface, error) {", "return conclaveInterfaces(ifindex), nil"),
		inLife("net/interface_linux.go", "func interfaceAddrTable(ifi *Interface) ([]Addr, error) {", "return conclaveAddresses(ifi), nil"),
	}
}
