// An operator of controller-runtime whose only work is to say that it runs: manager URL RELEASE.
package main

import (
	"context"
	"log"
	"os"

	"github.com/go-logr/logr/funcr"
	"k8s.io/client-go/rest"
	logging "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/manager/signals"
)

func work(ctx context.Context) error {
	log.Print("the controllers run")
	<-ctx.Done()
	log.Print("the controllers have stopped")
	return nil
}

func main() {
	logging.SetLogger(funcr.New(func(prefix, text string) { log.Print(prefix, " ", text) }, funcr.Options{}))
	server := &rest.Config{Host: os.Args[1], ContentConfig: rest.ContentConfig{ContentType: "application/json"}}
	m, err := manager.New(server, manager.Options{
		LeaderElection: true, LeaderElectionID: "operator", LeaderElectionNamespace: "default",
		LeaderElectionReleaseOnCancel: os.Args[2] == "true",
	})
	if err == nil {
		err = m.Add(manager.RunnableFunc(work))
	}
	if err == nil {
		err = m.Start(signals.SetupSignalHandler())
	}
	if err != nil {
		log.Fatal(err)
	}
}
