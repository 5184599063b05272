// The unchanged leader election of client-go under Conclave. The options have Kubernetes' defaults.
package main

import (
	"context"
	"time"

	"k8s.io/client-go/tools/leaderelection"

	"conclave"
	"conclave/clientgo"
)

func serve(ctx context.Context, node *conclave.Node) error {
	config := leaderelection.LeaderElectionConfig{
		LeaseDuration:   node.Duration("lease_duration"),
		RenewDeadline:   node.Duration("renew_deadline"),
		RetryPeriod:     node.Duration("retry_period"),
		ReleaseOnCancel: node.Bool("release_on_cancel"),
	}
	for {
		if err := clientgo.Run(ctx, node, config); err != nil {
			return err
		}
		// A component that has lost its lease exits, and its supervisor starts it again.
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(config.RetryPeriod):
		}
	}
}

func main() {
	conclave.Run(conclave.Program{
		Name:       "real_client_go",
		Main:       serve,
		Needs:      "store",
		Invariants: []string{"one_leader"},
		Assumes:    []string{"no_pause", "durable_storage", "clean_cut"},
		DriftBound: "200ppm",
		Patience:   "lease_duration",
		Options: map[string]any{
			"lease_duration": "15s", "renew_deadline": "10s", "retry_period": "2s", "release_on_cancel": false,
		},
	})
}
