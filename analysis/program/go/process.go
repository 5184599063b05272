package conclave

import (
	"encoding/json"
	"fmt"
	"os"

	"conclave/internal/harness"
)

// process is the node as its machine sees it.
type process struct{ *Node }

// onlyFiles is the durable state of a node that has files, but has never called Save. If a fault
// wipes the disk, the state is null, and the machine empties the folder.
const onlyFiles = `"its files"`

func (p process) Send(to, messageType string, body []byte) {
	p.answer.Send = append(p.answer.Send, message{to, messageType, body})
}

func (p process) UseDisk() {
	p.answer.Store = p.stored
	if p.stored == nil {
		p.answer.Store = json.RawMessage(onlyFiles)
	}
}

func (p process) Sync() {
	p.UseDisk()
	durable := make(chan struct{})
	p.saves = append(p.saves, save{p.saveCount + 1, durable})
	<-durable
}

// A server that gives up before any time has passed has a wrong command line or configuration.
// In a later life, a crash can have torn its files, so its exit is a result of the run.
func (p process) Exit(status int) {
	harness.OnExit(status)
	if isServer() && status != 0 && p.isFirstLife && p.now == p.began {
		p.Fail(fmt.Sprintf("%s exited at its start with status %d", p.ID, status))
	}
	fmt.Fprintf(os.Stderr, "conclave: the process exits with status %d\n", status)
	p.halt()
}

func (p process) Fail(reason string) {
	p.answer.Error = reason
	p.halt()
}

func (p process) halt() {
	p.answer.Exit, p.halted = true, true
	hooks.halt()
}
