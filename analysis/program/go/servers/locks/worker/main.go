// A worker that takes a lock in Redis again and again: worker LIBRARY ADDRESSES. It says when it
// holds the lock, as far as the library tells it.
package main

import (
	"context"
	"log"
	"os"
	"strings"
	"time"

	"github.com/bsm/redislock"
	"github.com/go-redsync/redsync/v4"
	pool "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"
	"github.com/redis/rueidis"
	"github.com/redis/rueidis/rueidislock"
)

const workTime = 6 * time.Second

// work ends early if the context does.
func work(held context.Context, length time.Duration) {
	if held.Err() != nil {
		return
	}
	log.Print("I hold the lock")
	select {
	case <-held.Done():
		log.Print("the lock has run out")
	case <-time.After(length):
		log.Print("my work is done")
	}
}

func workUntil(end time.Time) {
	held, cancel := context.WithDeadline(context.Background(), end)
	defer cancel()
	work(held, workTime)
}

func withRedsync(addresses []string, options ...redsync.Option) func() {
	var pools []pool.Pool
	for _, address := range addresses {
		pools = append(pools, goredis.NewPool(redis.NewClient(&redis.Options{Addr: address})))
	}
	return func() {
		mutex := redsync.New(pools...).NewMutex("leader", options...)
		if mutex.Lock() == nil {
			workUntil(mutex.Until())
			mutex.Unlock()
		}
	}
}

// The library does not tell when a lock ends, so the worker counts from before its call.
func withRedislock(address string) func() {
	const ttl = 8 * time.Second
	locker := redislock.New(redis.NewClient(&redis.Options{Addr: address}))
	options := &redislock.Options{RetryStrategy: redislock.LinearBackoff(200 * time.Millisecond)}
	return func() {
		begun := time.Now()
		if lock, err := locker.Obtain(context.Background(), "leader", ttl, options); err == nil {
			workUntil(begun.Add(ttl))
			lock.Release(context.Background())
		}
	}
}

// The library extends the lock by itself. Miniredis has no tracking for the client's cache.
func withRueidislock(address string) func() {
	locker, err := rueidislock.NewLocker(rueidislock.LockerOption{KeyMajority: 1,
		ClientOption: rueidis.ClientOption{InitAddress: []string{address}, DisableCache: true, ForceSingleClient: true}})
	if err != nil {
		log.Fatal(err)
	}
	return func() {
		if held, release, err := locker.WithContext(context.Background(), "leader"); err == nil {
			work(held, 10*workTime)
			release()
		}
	}
}

func main() {
	log.SetFlags(log.Lmicroseconds)
	addresses := strings.Split(os.Args[2], ",")
	var round func()
	switch os.Args[1] {
	case "redsync":
		round = withRedsync(addresses)
	case "redsync_one_try":
		round = withRedsync(addresses, redsync.WithTries(1))
	case "redislock":
		round = withRedislock(addresses[0])
	case "rueidislock":
		round = withRueidislock(addresses[0])
	}
	for ; ; time.Sleep(300 * time.Millisecond) {
		round()
	}
}
