// A client that tests whether etcd keeps its writes: client n1:2379,n2:2379,…
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"syscall"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

const prefix = "write/"

var (
	addresses = strings.Split(os.Args[1], ",")
	turn      int
	client    *etcd.Client
)

// try uses one member until a request fails, and then the next one.
func try(request func(context.Context) error) (err error) {
	time.Sleep(100 * time.Millisecond)
	if client == nil {
		if client, err = etcd.New(etcd.Config{Endpoints: addresses[turn : turn+1], Logger: zap.NewNop()}); err != nil {
			log.Fatal(err)
		}
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	if err = request(ctx); err != nil {
		client.Close()
		client, turn = nil, (turn+1)%len(addresses)
	}
	return err
}

func write(ctx context.Context, number int) error {
	fmt.Println("tried", number)
	reply, err := client.Put(ctx, prefix+strconv.Itoa(number), strconv.Itoa(number))
	if err == nil {
		fmt.Println("acknowledged", number, "by", addresses[turn], "in term", reply.Header.RaftTerm)
	}
	return err
}

// read is linearizable.
func read(ctx context.Context) error {
	reply, err := client.Get(ctx, prefix, etcd.WithPrefix())
	if err == nil {
		for _, pair := range reply.Kvs {
			fmt.Println("found", string(pair.Value))
		}
	}
	return err
}

func main() {
	writing, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	for number := 1; writing.Err() == nil; number++ {
		try(func(ctx context.Context) error { return write(ctx, number) })
	}
	for try(read) != nil {
	}
	fmt.Println("done")
}
