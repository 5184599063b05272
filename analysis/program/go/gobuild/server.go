package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// serverFile is the only change to a server's main package. runtime/conclave_server.go reads it.
const serverFile = `package main

import (
	_ "conclave"
	_ "unsafe"
)

//go:linkname conclaveEarlyPackages conclave.earlyPackages
var conclaveEarlyPackages = %q
`

// mark tells Conclave that it may start the file as a server.
const mark = " conclave-server-1 "

// goPackage has the values of "go list".
type goPackage struct {
	Name, Dir, ImportPath string
	Deps                  []string
	Module                *struct{ Path, Dir string }
}

func (p goPackage) isServer() bool {
	for _, path := range p.Deps {
		if path == "conclave" {
			return false
		}
	}
	return p.Name == "main"
}

// addServers adds a file to each main package that does not import conclave. It returns the
// arguments for "go build".
func (o overlay) addServers(in installation, arguments []string, folder string) ([]string, error) {
	text, err := askGo(append([]string{"list", "-json=Name,Dir,ImportPath,Deps,Module"}, without(arguments, "o")...)...)
	if err != nil {
		return nil, err
	}
	moved := map[string]string{}
	for list := json.NewDecoder(bytes.NewReader(text)); list.More(); {
		var p goPackage
		if err := list.Decode(&p); err != nil {
			return nil, err
		}
		if !p.isServer() {
			continue
		}
		if !hasMachine(in) {
			return nil, fmt.Errorf("%s does not import conclave, and such a server runs only on linux/amd64 and linux/arm64", p.ImportPath)
		}
		if p.ImportPath == "command-line-arguments" {
			return nil, errors.New("name the folder of a server, not its files")
		}
		if inside := strings.TrimPrefix(p.Dir, in.GOMODCACHE); inside != p.Dir {
			link, err := linkModuleCache(in.GOMODCACHE)
			if err != nil {
				return nil, err
			}
			p.Dir, moved[p.Module.Path] = link+inside, link+strings.TrimPrefix(p.Module.Dir, in.GOMODCACHE)
		}
		early, err := askGo("list", "-deps", "conclave")
		if err != nil {
			return nil, err
		}
		o[filepath.Join(p.Dir, "conclave_server.go")] = fmt.Sprintf(serverFile, mark+strings.ReplaceAll(string(early), "\n", " "))
	}
	if len(moved) == 0 {
		return arguments, nil
	}
	if hasFlag(arguments, "modfile") {
		return nil, errors.New("the flag -modfile does not work with a server from the module cache")
	}
	modfile, err := replaceModules(in.GOMOD, moved, folder)
	return append([]string{"-modfile", modfile}, arguments...), err
}

// without leaves out a flag and its value.
func without(arguments []string, name string) (rest []string) {
	for i := 0; i < len(arguments); i++ {
		if !hasFlag(arguments[i:i+1], name) {
			rest = append(rest, arguments[i])
		} else if !strings.Contains(arguments[i], "=") {
			i++
		}
	}
	return rest
}

// linkModuleCache returns a second path of the module cache, because Go refuses an overlay inside
// it. The path stays the same, so that the next build finds the compiled packages.
func linkModuleCache(cache string) (string, error) {
	home, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	link := filepath.Join(home, "conclave", "go"+strings.ReplaceAll(cache, string(filepath.Separator), "-"))
	if err := os.MkdirAll(filepath.Dir(link), 0o755); err != nil {
		return "", err
	}
	if err := os.Symlink(cache, link); !errors.Is(err, os.ErrExist) {
		return link, err
	}
	return link, nil
}

// replaceModules writes a copy of go.mod and go.sum in which the modules have other folders.
func replaceModules(goMod string, moved map[string]string, folder string) (string, error) {
	for _, ending := range []string{".mod", ".sum"} {
		text, err := os.ReadFile(strings.TrimSuffix(goMod, ".mod") + ending)
		if err != nil {
			return "", err
		}
		if err := os.WriteFile(filepath.Join(folder, "copy"+ending), text, 0o600); err != nil {
			return "", err
		}
	}
	modfile := filepath.Join(folder, "copy.mod")
	for module, place := range moved {
		if _, err := askGo("mod", "edit", "-replace", module+"="+place, modfile); err != nil {
			return "", err
		}
	}
	return modfile, nil
}
