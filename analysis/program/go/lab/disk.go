package lab

import (
	"reflect"

	"conclave"
)

// MakePersister is the lab's function of that name, if it has one.
var MakePersister any

// disk stores the fields of the lab's own Persister, whose methods differ among years and students.
//
// Labs rely on a save that takes no time. So the lab goes on, and only its messages wait for the
// disk. To the other nodes, a crash before the sync is then a crash before the save.
type disk struct {
	node      *conclave.Node
	persister reflect.Value
	fields    []reflect.Value
	saved     []reflect.Value
	durable   chan struct{} // closed when saved is durable; nil before the first save
}

// versions has all that the nodes have saved. The simulated disk holds only a label.
var versions [][]reflect.Value

type label struct {
	Version int `json:"version"`
	Bytes   int `json:"bytes"`
}

func openDisk(node *conclave.Node, persister reflect.Type) *disk {
	d := &disk{node: node, persister: reflect.New(persister.Elem())}
	if reflect.TypeOf(MakePersister) == reflect.FuncOf(nil, []reflect.Type{persister}, false) {
		d.persister = reflect.ValueOf(MakePersister).Call(nil)[0]
	}
	for _, field := range d.persister.Elem().Fields() {
		if field.Kind() == reflect.Slice || isScalar(field) {
			d.fields = append(d.fields, reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()) // it is not exported
		}
	}
	if stored := (label{}); node.Load(&stored) {
		for i, value := range clone(versions[stored.Version]) {
			d.fields[i].Set(value)
		}
	}
	d.saved = clone(d.fields)
	return d
}

func clone(values []reflect.Value) (copies []reflect.Value) {
	for _, value := range values {
		if value.Kind() == reflect.Slice && !value.IsNil() {
			value = reflect.AppendSlice(reflect.MakeSlice(value.Type(), 0, value.Len()), value)
		}
		copies = append(copies, reflect.ValueOf(value.Interface()))
	}
	return copies
}

func (d *disk) hasChanged() bool {
	for i, field := range d.fields {
		if !reflect.DeepEqual(field.Interface(), d.saved[i].Interface()) {
			return true
		}
	}
	return false
}

// sync blocks until all that the lab has saved so far is durable.
func (d *disk) sync() {
	if !d.hasChanged() {
		if d.durable != nil {
			<-d.durable
		}
		return
	}
	d.saved, d.durable = clone(d.fields), make(chan struct{})
	defer close(d.durable)
	stored := label{Version: len(versions)}
	for _, value := range d.saved {
		if value.Kind() == reflect.Slice {
			stored.Bytes += value.Len()
		}
	}
	versions = append(versions, d.saved)
	d.node.Save(stored)
}
