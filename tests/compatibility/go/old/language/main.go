// Prints what depends on the go line of the module.
package main

import (
	"fmt"
	"math/rand"
	"net/http"
	"time"
)

func main() {
	var variables []*int
	for i := 0; i < 2; i++ {
		variables = append(variables, &i)
	}
	timer := time.NewTimer(time.Millisecond)
	time.Sleep(50 * time.Millisecond)
	rand.Seed(1)
	first := rand.Int()
	rand.Seed(1)
	mux := http.NewServeMux()
	mux.Handle("/{name}", http.NotFoundHandler())
	request, _ := http.NewRequest("GET", "/a", nil)
	_, pattern := mux.Handler(request)
	fmt.Printf("shared=%v buffer=%d seeded=%v wildcards=%v\n",
		variables[0] == variables[1], cap(timer.C), first == rand.Int(), pattern != "")
}
