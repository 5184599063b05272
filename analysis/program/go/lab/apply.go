package lab

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"

	"conclave"
	"conclave/internal/harness"
)

// history has what the nodes of one cluster have applied. Its rules are those on which the testers
// of all years agree: a node may repeat entries, and after a restart it may go on where it was.
type history struct {
	submitted int
	commands  []any          // by index, from 1
	appliers  []string       // the first node that applied each command
	reached   map[string]int // the highest index of each node, over all its restarts
	isVoid    bool           // a node has restarted, and the lab stores nothing: that is the bug to report
}

// histories has one entry, unless another algorithm runs the lab in several groups.
var histories = map[string]*history{}

func joinHistory(node *conclave.Node) *history {
	h := histories[node.Nodes[0]]
	if h == nil {
		h = &history{commands: []any{nil}, appliers: []string{""}, reached: map[string]int{}}
		histories[node.Nodes[0]] = h
	}
	if _, isRestart := h.reached[node.ID]; !isRestart {
		h.reached[node.ID] = 0
	} else if len(versions) == 0 && h.submitted > 0 {
		h.isVoid = true
	}
	return h
}

func (h *history) addCommand(node string, index int, command any) {
	switch next := h.reached[node] + 1; {
	case index > next:
		harness.Fail(fmt.Sprintf("entries applied out of order: %s applied index %d before index %d", node, index, next))
	case index == len(h.commands):
		h.commands, h.appliers = append(h.commands, command), append(h.appliers, node)
	case !reflect.DeepEqual(command, h.commands[index]):
		harness.Fail(fmt.Sprintf("different entries applied: at index %d, %s applied command %v, but %s had applied %v",
			index, node, command, h.appliers[index], h.commands[index]))
	}
	h.reached[node] = max(h.reached[node], index)
}

func (h *history) addSnapshot(node string, index int, data []byte) {
	if index >= len(h.commands) {
		harness.Fail(fmt.Sprintf("wrong snapshot applied: %s applied one for index %d, which no node has reached", node, index))
	} else if expected := h.snapshot(index); !bytes.Equal(data, expected) {
		harness.Fail(fmt.Sprintf("wrong snapshot applied: %s applied %d bytes for index %d, which differ from the %d bytes of that index's snapshot",
			node, len(data), index, len(expected)))
	}
	h.reached[node] = max(h.reached[node], index)
}

// SnapshotIsCommand selects the format of 2021: only the last command.
var SnapshotIsCommand bool

// snapshot has the format of the course's tester, because some labs decode it.
func (h *history) snapshot(index int) []byte {
	var data bytes.Buffer
	encoder := gob.NewEncoder(&data)
	if SnapshotIsCommand {
		encoder.Encode(h.commands[index])
	} else {
		encoder.Encode(index)
		encoder.Encode(h.commands[:index+1])
	}
	return data.Bytes()
}

// member returns a field of an ApplyMsg, or zero if this lab has no such field.
func member[T any](message reflect.Value, name string) (value T) {
	if field := message.FieldByName(name); field.IsValid() && field.CanConvert(reflect.TypeFor[T]()) {
		value, _ = field.Convert(reflect.TypeFor[T]()).Interface().(T)
	}
	return value
}

// commandIndex is 0 for a message without a command. Before 2018, all messages had one.
func commandIndex(message reflect.Value) int {
	if !message.FieldByName("CommandValid").IsValid() {
		return member[int](message, "Index")
	}
	if !member[bool](message, "CommandValid") {
		return 0
	}
	return member[int](message, "CommandIndex")
}

// hasSnapshotFields looks for the names of 2021 and later. Before, students chose their own.
func hasSnapshotFields(message reflect.Type) bool {
	for _, name := range []string{"SnapshotValid", "SnapshotIndex", "Snapshot"} {
		if _, exists := message.FieldByName(name); !exists {
			return false
		}
	}
	return true
}

// apply is the service on top of Raft.
func (p *peer) apply(applyCh reflect.Value) {
	defer Recover()
	highest, every := 0, p.Count("snapshot_every")
	canApplySnapshot := hasSnapshotFields(applyCh.Type().Elem())
	takesSnapshots := hasSnapshots && canApplySnapshot && every > 0
	for message := range applyCh.Seq() {
		if len(p.Peers) == 0 {
			p.watchdog.beginWait()
			p.disk.sync() // no message has waited for the entry
			p.watchdog.endWait()
		}
		switch index := commandIndex(message); {
		case p.history.isVoid:
		case canApplySnapshot && member[bool](message, "SnapshotValid"):
			highest = max(highest, p.installSnapshot(message))
		case index > 0:
			p.history.addCommand(p.ID, index, member[any](message, "Command"))
			isDue := takesSnapshots && index > highest && (index+1)%every == 0 // at the tester's indexes
			if r, ok := p.raft.(interface{ Snapshot(int, []byte) }); ok && isDue {
				p.watchdog.isTrimming = true
				r.Snapshot(index, p.history.snapshot(index))
				p.watchdog.isTrimming = false
			}
			highest = max(highest, index)
		}
	}
}

// installSnapshot returns the index of the snapshot, or 0 if the lab declines it.
func (p *peer) installSnapshot(message reflect.Value) int {
	index, data := member[int](message, "SnapshotIndex"), member[[]byte](message, "Snapshot")
	r, asks := p.raft.(interface{ CondInstallSnapshot(int, int, []byte) bool }) // 2021 and 2022
	if index <= 0 || asks && !r.CondInstallSnapshot(member[int](message, "SnapshotTerm"), index, data) {
		return 0
	}
	p.history.addSnapshot(p.ID, index, data)
	return index
}
