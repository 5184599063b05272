// A client for a store that speaks Redis's protocol, and whose followers refuse all commands, such as
// uhaha's example kvdb: respclient ALL-NAMES.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/gomodule/redigo/redis"
)

var (
	nodes      = strings.Split(os.Args[1], ",")
	connection redis.Conn // to nodes[0]; or nil
)

// ask turns to the next node after an error.
func ask(command string, arguments ...any) (answer any, err error) {
	if connection == nil {
		connection, err = redis.Dial("tcp", nodes[0]+":11001",
			redis.DialConnectTimeout(time.Second), redis.DialReadTimeout(time.Second))
	}
	if err == nil {
		if answer, err = connection.Do(command, arguments...); err != nil {
			connection.Close()
		}
	}
	if err != nil {
		connection, nodes = nil, append(nodes[1:], nodes[0])
	}
	return answer, err
}

func main() {
	ctx, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	count := 0
	for ; ctx.Err() == nil; time.Sleep(200 * time.Millisecond) {
		count++
		fmt.Println("tried", count)
		if _, err := ask("SET", count, "written"); err == nil {
			fmt.Println("acknowledged", count, "by", nodes[0])
		}
	}
	for n := 1; n <= count; {
		value, err := ask("GET", n)
		if err != nil {
			time.Sleep(200 * time.Millisecond)
			continue
		}
		if value != nil {
			fmt.Println("found", n)
		}
		n++
	}
	fmt.Println("done")
}
