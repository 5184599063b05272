// As much of Kubernetes' API server as an election needs: one Lease, in memory.
package main

import (
	"encoding/json"
	"log"
	"net/http"
	"os"
	"strconv"
	"sync"
)

type lease struct {
	Kind       string          `json:"kind"`
	APIVersion string          `json:"apiVersion"`
	Metadata   map[string]any  `json:"metadata"`
	Spec       json.RawMessage `json:"spec"`
}

var (
	lock    sync.Mutex
	stored  *lease
	version int
)

func serve(w http.ResponseWriter, r *http.Request) {
	var sent lease
	err := json.NewDecoder(r.Body).Decode(&sent)
	lock.Lock()
	defer lock.Unlock()
	switch {
	case r.Method != http.MethodPost && stored == nil:
		w.WriteHeader(http.StatusNotFound)
		return
	case r.Method == http.MethodGet:
	case err != nil || sent.Metadata == nil:
		w.WriteHeader(http.StatusBadRequest)
		return
	case stored != nil && sent.Metadata["resourceVersion"] != stored.Metadata["resourceVersion"]:
		w.WriteHeader(http.StatusConflict)
		return
	default:
		version++
		stored, sent.Metadata["resourceVersion"] = &sent, strconv.Itoa(version)
	}
	w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(w).Encode(stored)
}

func main() {
	const leases = "/apis/coordination.k8s.io/v1/namespaces/default/leases"
	http.HandleFunc(leases, serve)
	http.HandleFunc(leases+"/", serve)
	log.Fatal(http.ListenAndServe(os.Args[1], nil))
}
