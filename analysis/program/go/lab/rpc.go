package lab

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"conclave"
)

// handler is a method of Raft that can serve a call.
type handler struct {
	reflect.Method
	requestType, replyType string // of its messages
	isForElection          bool
}

// call holds the values of an RPC. Its messages carry only its number, and fields for the reader.
type call struct {
	handler     *handler
	caller      *peer
	request     fields
	args, reply reflect.Value // pointers; reply is valid once the request has arrived
	answered    chan struct{}
}

var (
	handlers     = map[string]*handler{}
	hasSnapshots bool // there is a handler for them
	calls        = map[int]*call{}
	callCount    int

	// One stream for all values, because gob compiles each type anew for each stream.
	stream  bytes.Buffer
	encoder = gob.NewEncoder(&stream)
	decoder = gob.NewDecoder(&stream)
)

func declareHandlers(program *conclave.Program, raft reflect.Type) {
	for method := range raft.Methods() {
		t := method.Type
		if t.NumIn() != 3 || t.NumOut() != 0 || t.In(2).Kind() != reflect.Pointer {
			continue
		}
		name := fmt.Sprintf("%.35s", method.Name) // the protocol allows 40 characters
		h := &handler{method, name, name + "Reply", mentions(method.Name+" "+t.In(2).Elem().Name(), "vote", "elect")}
		handlers[method.Name] = h
		hasSnapshots = hasSnapshots || mentions(method.Name+" "+t.In(2).Elem().Name(), "snap")
		list := &program.Heartbeats
		if h.isForElection {
			list = &program.Messages
		}
		for _, name := range []string{h.requestType, h.replyType} {
			if !slices.Contains(program.Messages, name) && !slices.Contains(program.Heartbeats, name) {
				*list = append(*list, name)
			}
		}
	}
}

// transmit copies a value with gob, as the course does: fields that are zero or not exported do not travel.
func transmit(from, into any) {
	err := encoder.Encode(from)
	if err == nil {
		err = decoder.Decode(into)
	}
	if err != nil {
		failAtCaller(fmt.Sprintf("cannot send a %T: %v", from, err))
	}
}

// ClientEnd leads from one node to another.
type ClientEnd struct {
	from *peer
	to   string
}

// Call calls a method such as "Raft.RequestVote". It returns false if no reply comes in time.
func (e *ClientEnd) Call(method string, args, reply any) bool {
	p, h := e.from, handlers[method[strings.LastIndex(method, ".")+1:]]
	if h == nil {
		failAtCaller(method + " is no exported method with the parameters (args, *reply) and no result")
	}
	c := &call{handler: h, caller: p, args: reflect.New(h.Type.In(1)), answered: make(chan struct{})}
	transmit(args, c.args.Interface())
	p.noteActivity()
	p.watchdog.beginWait()
	defer p.watchdog.endWait()
	c.request = fieldsOf(c.args)
	p.disk.sync()
	callCount++
	calls[callCount] = c
	p.election.noteRequest(c)
	p.Send(e.to, h.requestType, c.request.body(callCount))
	timeout := time.NewTimer(p.draw("call_timeout"))
	defer timeout.Stop()
	select {
	case <-c.answered:
		transmit(c.reply.Interface(), reply)
		return true
	case <-timeout.C:
		return false
	}
}

// receive drops duplicates, because the course's network has none.
func (p *peer) receive(m conclave.Message) {
	defer Recover()
	p.noteActivity()
	number, _ := strconv.Atoi(string(m.Body[bytes.LastIndexByte(m.Body, ':')+1 : len(m.Body)-1]))
	switch c := calls[number]; {
	case c == nil:
	case m.Type == c.handler.replyType:
		delete(calls, number)
		if c.caller == p { // else the caller has crashed
			close(c.answered)
		}
	case !c.reply.IsValid():
		p.serve(c, number)
	}
}

func (p *peer) serve(c *call, number int) {
	p.watchdog.label(p.ID)
	replyType := c.handler.Type.In(2).Elem()
	c.reply = reflect.New(replyType)
	reply := reflect.New(replyType)
	c.handler.Func.Call([]reflect.Value{reflect.ValueOf(p.raft), c.args.Elem(), reply})
	transmit(reply.Interface(), c.reply.Interface())
	p.noteActivity()
	p.election.noteHandled(c)
	p.disk.sync()
	shown := fieldsOf(c.reply)
	p.election.noteReply(c, shown)
	p.Send(c.caller.ID, c.handler.replyType, shown.body(number))
}
