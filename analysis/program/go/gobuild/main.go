// Gobuild is "go build" for programs that run under Conclave. It takes the same arguments:
//
//	go run "$(conclave describe go_module)"/gobuild/*.go -o node .
//
// The compiler reads edited copies of a few files of Go from a temporary folder. The installation
// of Go and the user's module stay as they are. A main package that does not import conclave becomes
// a server, which a server file starts. With "vet" as its first argument, it runs "go vet" on the
// packages that the build has compiled; the module must then require conclave. With "lab FOLDER", it
// builds a lab for "conclave --program FOLDER".
//
// This command also compiles with old releases of Go, so that it can tell their users what it needs.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// installation has the values of "go env".
type installation struct{ GOVERSION, GOROOT, GOMODCACHE, GOFLAGS, GOOS, GOARCH, GOMOD string }

func main() {
	if len(os.Args) == 3 && os.Args[1] == "lab" {
		answerForLab(os.Args[2])
		return
	}
	err := build(os.Args[1:])
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		os.Exit(1) // go has said why
	} else if err != nil {
		fmt.Fprintln(os.Stderr, "gobuild:", err)
		os.Exit(2)
	}
}

func build(arguments []string) error {
	var in installation
	text, err := askGo("env", "-json", "GOVERSION", "GOROOT", "GOMODCACHE", "GOFLAGS", "GOOS", "GOARCH", "GOMOD")
	if err != nil {
		return err
	}
	if err := json.Unmarshal(text, &in); err != nil {
		return err
	}
	flags := append(strings.Fields(in.GOFLAGS), arguments...)
	if err := check(in.GOVERSION, flags); err != nil {
		return err
	}
	folder, err := os.MkdirTemp("", "conclave-go-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(folder)

	// Go refuses an overlay inside its module cache, where it keeps the toolchains that it downloads.
	if strings.HasPrefix(in.GOROOT, in.GOMODCACHE+string(filepath.Separator)) {
		link := filepath.Join(folder, "go")
		if err := os.Symlink(in.GOROOT, link); err != nil {
			return err
		}
		in.GOROOT = link
	}
	j := job{in, overlay{}, folder}
	if err := j.files.adapt(filepath.Join(in.GOROOT, "src"), in); err != nil {
		return fmt.Errorf("cannot adapt the runtime of %s: %w", in.GOVERSION, err)
	}
	verb := "build"
	if len(arguments) > 0 && arguments[0] == "vet" {
		verb, arguments = "vet", arguments[1:]
	} else if arguments, err = j.prepare(arguments); err != nil {
		return err
	}
	command, err := j.command(verb, arguments)
	if err != nil {
		return err
	}
	command.Stdout = os.Stdout
	return command.Run()
}

// A job is one build.
type job struct {
	installation
	files  overlay
	folder string // is removed at the end
}

// prepare completes the overlay, and returns the arguments for "go build".
func (j job) prepare(arguments []string) ([]string, error) {
	if err := j.supplyModule(); err != nil {
		return nil, err
	}
	packages, err := j.list(without(arguments, "o"))
	if err != nil {
		return nil, err
	}
	warnOfCgo(packages)
	return j.addServers(packages, arguments)
}

// command makes a command of go that reads the present overlay.
func (j job) command(verb string, arguments []string) (*exec.Cmd, error) {
	list, err := j.files.write(j.folder)
	command := exec.Command(filepath.Join(j.GOROOT, "bin", "go"), append([]string{verb, "-overlay", list}, arguments...)...)
	command.Env = append(os.Environ(), "GOROOT="+j.GOROOT, "GOTOOLCHAIN=local")
	command.Stderr = os.Stderr
	return command, err
}

// askGo runs a command of go, and returns its output.
func askGo(arguments ...string) ([]byte, error) {
	command := exec.Command("go", arguments...)
	command.Stderr = os.Stderr
	return command.Output()
}

func hasFlag(flags []string, name string) bool {
	for _, flag := range flags {
		if regexp.MustCompile("^--?"+name+"(=|$)").MatchString(flag) && !strings.HasSuffix(flag, "=false") {
			return true
		}
	}
	return false
}

// check refuses the releases and the flags with which a program would run wrongly.
func check(version string, flags []string) error {
	for _, name := range []string{"race", "overlay"} {
		if hasFlag(flags, name) {
			return fmt.Errorf("the flag -%s does not work with the simulated runtime; leave it out", name)
		}
	}
	if strings.HasPrefix(version, release+".") {
		return nil
	}
	return fmt.Errorf("this is %s, but Conclave supports only %s, because it edits Go's runtime.\n"+
		"Install that release. From go1.21 on, GOTOOLCHAIN=%[2]s.0 before the command downloads it.",
		version, release)
}
