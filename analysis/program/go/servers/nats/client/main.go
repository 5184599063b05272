// A client that tests whether a stream of JetStream keeps its messages: client n1:4222,n2:4222,…
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

const name = "writes" // of the stream, and its subject

var (
	addresses  = strings.Split(os.Args[1], ",")
	turn       int
	connection *nats.Conn
)

// try uses one server until a request fails, and then the next one.
func try(request func(context.Context, jetstream.JetStream) error) (err error) {
	if connection == nil {
		connection, err = nats.Connect(addresses[turn], nats.NoReconnect(), nats.Timeout(time.Second))
	}
	if err == nil {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		js, _ := jetstream.New(connection)
		err = request(ctx, js)
	}
	if err != nil {
		fmt.Println(addresses[turn], "fails:", err)
		connection.Close()
		connection, turn = nil, (turn+1)%len(addresses)
		time.Sleep(100 * time.Millisecond)
	}
	return err
}

func create(ctx context.Context, js jetstream.JetStream) error {
	_, err := js.CreateStream(ctx, jetstream.StreamConfig{Name: name, Storage: jetstream.FileStorage, Replicas: min(len(addresses), 5)})
	return err
}

// The answer comes from the leader of the stream, and does not name it.
func write(ctx context.Context, js jetstream.JetStream, number int) error {
	fmt.Println("tried", number)
	_, err := js.Publish(ctx, name, []byte(strconv.Itoa(number)))
	if err == nil {
		fmt.Println("acknowledged", number)
	}
	return err
}

// read asks the leader of the stream for each message, because the stream does not allow direct reads.
func read() {
	var stream jetstream.Stream
	var through *nats.Conn
	for next, last := uint64(1), uint64(1); next <= last; {
		try(func(ctx context.Context, js jetstream.JetStream) (err error) {
			if through != connection {
				if stream, err = js.Stream(ctx, name); errors.Is(err, jetstream.ErrStreamNotFound) {
					fmt.Println("the stream does not exist")
					last = 0
					return nil
				} else if err != nil {
					return err
				}
				through, last = connection, max(last, stream.CachedInfo().State.LastSeq)
			}
			message, err := stream.GetMsg(ctx, next)
			if err == nil {
				fmt.Println("found", string(message.Data))
			} else if !errors.Is(err, jetstream.ErrMsgNotFound) {
				return err
			}
			next++
			return nil
		})
	}
}

func main() {
	writing, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	for writing.Err() == nil && try(create) != nil {
	}
	for number := 1; writing.Err() == nil; number++ {
		try(func(ctx context.Context, js jetstream.JetStream) error { return write(ctx, js, number) })
		time.Sleep(200 * time.Millisecond)
	}
	read()
	fmt.Println("done")
}
