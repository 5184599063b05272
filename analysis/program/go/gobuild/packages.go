package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
)

// goPackage has the values of "go list".
type goPackage struct {
	Name, Dir, ImportPath   string
	Deps, GoFiles, CgoFiles []string
	DepOnly, Standard       bool
	Module                  *struct {
		Path, Dir, GoVersion string
		Main                 bool
	}
}

func (p goPackage) imports(path string) bool {
	for _, dependency := range p.Deps {
		if dependency == path {
			return true
		}
	}
	return false
}

// The standard library has C code for names and users. The machine answers for names.
func (p goPackage) usesCgo() bool { return len(p.CgoFiles) > 0 && !p.Standard }

// list returns the packages that the arguments name, and all that they import.
func (j job) list(arguments []string) (packages []goPackage, err error) {
	const fields = "-json=Name,Dir,ImportPath,Deps,GoFiles,CgoFiles,DepOnly,Standard,Module"
	command, err := j.command("list", append([]string{"-deps", fields}, arguments...))
	if err != nil {
		return nil, err
	}
	text, err := command.Output()
	for all := json.NewDecoder(bytes.NewReader(text)); err == nil && all.More(); {
		var p goPackage
		err = all.Decode(&p)
		packages = append(packages, p)
	}
	return packages, err
}

func warnOfCgo(packages []goPackage) {
	var names []string
	for _, p := range packages {
		if p.usesCgo() {
			names = append(names, p.ImportPath)
		}
	}
	if len(names) > 0 {
		fmt.Fprintf(os.Stderr, "gobuild: warning: these packages use cgo: %s\n"+
			"  C code is not simulated. It sees the real clock and real files, and a crash loses none of its writes.\n"+
			"  If the program also builds without C, put CGO_ENABLED=0 before the command.\n", strings.Join(names, ", "))
	}
}

// supplyModule shows the packages of the module conclave to Go as a part of its standard library,
// unless the user's module requires it. A requirement would raise the go line of the user's go.mod,
// and that line decides about loop variables, timer channels and the other settings of GODEBUG.
func (j job) supplyModule() error {
	if exec.Command("go", "list", "-mod=readonly", "-m", "conclave").Run() == nil {
		return nil
	}
	return walkModule(func(name, text string) { j.files[filepath.Join(j.GOROOT, "src", "conclave", name)] = text })
}

// walkModule visits the Go files of the module conclave, with their paths inside it.
func walkModule(visit func(name, text string)) error {
	source, err := moduleFolder()
	if err != nil {
		return err
	}
	return filepath.WalkDir(source, func(path string, entry os.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && path != source && exists(filepath.Join(path, "go.mod")) {
			return filepath.SkipDir // an example
		}
		if entry.IsDir() || !strings.HasSuffix(path, ".go") {
			return nil
		}
		text, err := os.ReadFile(path)
		visit(strings.TrimPrefix(path, source), string(text))
		return err
	})
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// moduleFolder finds the module that this file is a part of. After -trimpath, only conclave knows it.
func moduleFolder() (string, error) {
	if _, file, _, _ := runtime.Caller(0); filepath.IsAbs(file) && exists(file) {
		return filepath.EvalSymlinks(filepath.Dir(filepath.Dir(file)))
	}
	text, err := exec.Command("conclave", "describe", "go_module").Output()
	if err != nil {
		return "", errors.New("cannot find the module conclave: `conclave describe go_module` failed")
	}
	return strings.TrimSuffix(string(text), "\n"), nil
}
