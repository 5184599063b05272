// Miniredis as a server. Its keys expire only when it is told that time has passed.
package main

import (
	"log"
	"os"
	"sync"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/alicebob/miniredis/v2/server"
)

func main() {
	redis := miniredis.NewMiniRedis()
	if err := redis.StartAddr(os.Args[1]); err != nil {
		log.Fatal(err)
	}
	var lock sync.Mutex
	last := time.Now()
	redis.Server().SetPreHook(func(*server.Peer, string, ...string) bool {
		if !redis.TryLock() { // a script holds the lock, and has given this command
			return false
		}
		redis.Unlock()
		lock.Lock()
		defer lock.Unlock()
		now := time.Now()
		redis.FastForward(now.Sub(last))
		last = now
		return false
	})
	select {}
}
