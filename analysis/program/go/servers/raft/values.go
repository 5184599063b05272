package main

import (
	"encoding/json"
	"io"
	"log"
	"net/http"
	"time"

	"github.com/hashicorp/raft"
)

// serveValues makes the server a store. POST /key writes the pairs of a JSON object, and answers when
// they are committed. GET /key/NAME reads from this node, which can lag behind.
func serveValues(server *raft.Raft, applied *raft.MockFSM) {
	http.HandleFunc("POST /key", func(w http.ResponseWriter, r *http.Request) {
		pairs, err := io.ReadAll(r.Body)
		if err == nil {
			err = server.Apply(pairs, time.Second).Error()
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		}
	})
	http.HandleFunc("GET /key/{name}", func(w http.ResponseWriter, r *http.Request) {
		values := map[string]string{}
		for _, pairs := range applied.Logs() {
			json.Unmarshal(pairs, &values)
		}
		name := r.PathValue("name")
		json.NewEncoder(w).Encode(map[string]string{name: values[name]})
	})
	log.Fatal(http.ListenAndServe(":11000", nil))
}
