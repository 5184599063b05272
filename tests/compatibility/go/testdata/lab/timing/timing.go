// Package timing draws timeouts in the ways that students do.
package timing

import (
	"math/rand"
	"time"
)

var shared = rand.New(rand.NewSource(time.Now().UnixNano()))

// Jitter is below 300 ms.
func Jitter(variant string) time.Duration {
	source := shared
	switch variant {
	case "seeds-nanoseconds":
		source = rand.New(rand.NewSource(time.Now().UnixNano()))
	case "seeds-seconds":
		source = rand.New(rand.NewSource(time.Now().Unix()))
	}
	return time.Duration(source.Intn(300)) * time.Millisecond
}
