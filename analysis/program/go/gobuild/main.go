// Gobuild is "go build" for programs that run under Conclave. It takes the same arguments:
//
//	go run conclave/gobuild -o node .
//
// The compiler reads edited copies of a few files of Go from a temporary folder. The
// installation of Go stays as it is. A main package that does not import conclave becomes a server,
// which a server file starts. With "vet" as its first argument, it runs "go vet" on the
// packages that the build has compiled.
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
	root := in.GOROOT
	if strings.HasPrefix(root, in.GOMODCACHE+string(filepath.Separator)) {
		root = filepath.Join(folder, "go")
		if err := os.Symlink(in.GOROOT, root); err != nil {
			return err
		}
	}
	files := overlay{}
	if err := files.adapt(filepath.Join(root, "src"), in); err != nil {
		return fmt.Errorf("cannot adapt the runtime of %s: %w", in.GOVERSION, err)
	}
	verb := "build"
	if len(arguments) > 0 && arguments[0] == "vet" {
		verb, arguments = "vet", arguments[1:]
	} else if arguments, err = files.addServers(in, arguments, folder); err != nil {
		return err
	}
	list, err := files.write(folder)
	if err != nil {
		return err
	}
	command := exec.Command(filepath.Join(root, "bin", "go"), append([]string{verb, "-overlay", list}, arguments...)...)
	command.Env = append(os.Environ(), "GOROOT="+root, "GOTOOLCHAIN=local")
	command.Stdout, command.Stderr = os.Stdout, os.Stderr
	return command.Run()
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
	for _, release := range releases {
		if strings.HasPrefix(version, release+".") {
			return nil
		}
	}
	return fmt.Errorf("this is %s, but Conclave supports only %s, because it edits Go's runtime.\n"+
		"Install one of them. From go1.21 on, GOTOOLCHAIN=%s.0 before the command downloads it.",
		version, strings.Join(releases, " and "), releases[len(releases)-1])
}
