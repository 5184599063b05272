// A client for the server beside it, and for hraftd, which has the same interface: raftclient ALL-NAMES.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"syscall"
	"time"
)

var (
	nodes  = strings.Split(os.Args[1], ",")
	client = http.Client{Timeout: time.Second}
)

// Only the leader takes a write, and it does not pass one on.
func write(node, key string) bool {
	body := fmt.Sprintf(`{%q: "written"}`, key)
	answer, err := client.Post("http://"+node+":11000/key", "application/json", strings.NewReader(body))
	if err != nil {
		return false
	}
	answer.Body.Close()
	return answer.StatusCode == http.StatusOK
}

// Any node answers a read from what it has applied. A node that has just acknowledged a write has
// applied all earlier ones.
func readAll(node string, count int) (found []int, complete bool) {
	if !write(node, "barrier") {
		return nil, false
	}
	for n := 1; n <= count; n++ {
		key, values := strconv.Itoa(n), map[string]string{}
		answer, err := client.Get("http://" + node + ":11000/key/" + key)
		if err != nil {
			return nil, false
		}
		err = json.NewDecoder(answer.Body).Decode(&values)
		answer.Body.Close()
		if err != nil {
			return nil, false
		}
		if values[key] != "" {
			found = append(found, n)
		}
	}
	return found, true
}

func main() {
	ctx, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	count, turn := 0, 0
	for ; ctx.Err() == nil; time.Sleep(200 * time.Millisecond) {
		count++
		fmt.Println("tried", count)
		if node := nodes[turn%len(nodes)]; write(node, strconv.Itoa(count)) {
			fmt.Println("acknowledged", count, "by", node)
		} else {
			turn++
		}
	}
	for ; ; turn++ {
		if found, complete := readAll(nodes[turn%len(nodes)], count); complete {
			for _, n := range found {
				fmt.Println("found", n)
			}
			fmt.Println("done")
			return
		}
		time.Sleep(200 * time.Millisecond)
	}
}
