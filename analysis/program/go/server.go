package conclave

import (
	"context"
	"encoding/json"
	"maps"
	"math/rand/v2"
	"os"
	"path"
	"slices"
	"strings"
	"time"
	_ "unsafe"

	"conclave/internal/machine"
)

// A server is a main package that does not import conclave. gobuild fills earlyPackages, and then
// the runtime calls serverMain in place of main.main.
var (
	//go:linkname earlyPackages
	earlyPackages string

	//go:linkname serverMain
	serverMain = serveUnchanged
)

func isServer() bool { return earlyPackages != "" }

// usesCgo tells whether the server has C code, besides that of the standard library.
func usesCgo() bool { return strings.Contains(earlyPackages, " C ") }

// serverStart comes from the server file, with the placeholders filled in.
type serverStart struct {
	Command     []string          `json:"command"`
	Environment map[string]string `json:"environment"`
	Files       map[string]string `json:"files"`
	FirstFiles  map[string]string `json:"first_files"`
	StartSpread time.Duration     `json:"start_spread"`
	StartDelay  time.Duration     `json:"start_delay"`
}

// serveUnchanged hosts one life. The function has the server's init functions and its main.main.
func serveUnchanged(main func()) {
	machine.Seal()
	firstLine := json.RawMessage(`{"protocol":1,"server":true}`)
	run(firstLine, "SERVER_FILE.yaml", func(start *event) *Program {
		s := start.Server
		os.Args = s.Command
		os.Setenv("HOME", machine.Folder)
		os.Setenv("HOSTNAME", start.Node)
		for _, name := range slices.Sorted(maps.Keys(s.Environment)) {
			os.Setenv(name, s.Environment[name])
		}
		return &Program{Main: func(_ context.Context, n *Node) error {
			if s.StartSpread > 0 {
				s.StartDelay += rand.N(s.StartSpread)
			}
			if s.StartDelay > 0 {
				time.Sleep(s.StartDelay)
				n.began = n.now
			}
			if usesCgo() {
				n.machine.EnterFolder()
			}
			n.machine.KeepsWrites = true
			for _, name := range slices.Sorted(maps.Keys(s.FirstFiles)) {
				if _, err := os.Lstat(name); err != nil {
					s.Files[name] = s.FirstFiles[name]
				}
			}
			if err := writeFiles(s.Files); err != nil {
				return err
			}
			n.machine.KeepsWrites = usesCgo() // we do not see what C code does to the same files
			main()
			os.Exit(0)
			return nil
		}}
	})
}

func writeFiles(files map[string]string) error {
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := os.MkdirAll(path.Dir(name), 0o700); err != nil {
			return err
		}
		if err := os.WriteFile(name, []byte(files[name]), 0o600); err != nil {
			return err
		}
	}
	return nil
}
