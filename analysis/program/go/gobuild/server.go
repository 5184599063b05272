package main

import (
	"bytes"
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

// addServers adds a file to each main package that does not import conclave. It returns the
// arguments for "go build".
func (j job) addServers(packages []goPackage, arguments []string) ([]string, error) {
	moved := map[string]string{}
	for _, p := range packages {
		if p.DepOnly || p.Name != "main" || p.imports("conclave") {
			continue
		}
		text, err := j.serverFileOf(p, packages)
		if err != nil {
			return nil, err
		}
		if inside := strings.TrimPrefix(p.Dir, j.GOMODCACHE); inside != p.Dir {
			link, err := linkModuleCache(j.GOMODCACHE)
			if err != nil {
				return nil, err
			}
			p.Dir, moved[p.Module.Path] = link+inside, link+strings.TrimPrefix(p.Module.Dir, j.GOMODCACHE)
		}
		j.files[filepath.Join(p.Dir, "conclave_server.go")] = text
	}
	if len(moved) == 0 {
		return arguments, nil
	}
	if hasFlag(arguments, "modfile") {
		return nil, errors.New("the flag -modfile does not work with a server from the module cache")
	}
	modfile, err := replaceModules(j.GOMOD, moved, j.folder)
	return append([]string{"-modfile", modfile}, arguments...), err
}

func (j job) serverFileOf(p goPackage, packages []goPackage) (string, error) {
	if !hasMachine(j.installation) {
		return "", fmt.Errorf("%s does not import conclave, and such a server runs only on linux/amd64 and linux/arm64", p.ImportPath)
	}
	if p.ImportPath == "command-line-arguments" {
		return "", errors.New("name the folder of a server, not its files")
	}
	early, err := j.list([]string{"conclave"})
	names := mark
	for _, e := range early {
		names += e.ImportPath + " "
	}
	for _, other := range packages {
		if other.usesCgo() && (other.ImportPath == p.ImportPath || p.imports(other.ImportPath)) {
			names += "C " // see usesCgo in the package conclave
		}
	}
	return ownDefaults(p) + fmt.Sprintf(serverFile, names), err
}

// ownDefaults gives a server from another module the settings of GODEBUG that a build in its own
// module has. Go would take them from the go line of the module that only requires the server.
func ownDefaults(p goPackage) string {
	if p.Module == nil || p.Module.Main {
		return ""
	}
	for _, name := range append(p.GoFiles, p.CgoFiles...) {
		if text, _ := os.ReadFile(filepath.Join(p.Dir, name)); bytes.Contains(text, []byte("//go:debug default=")) {
			return ""
		}
	}
	version := p.Module.GoVersion
	if version == "" {
		version = "1.20" // as for "go install"
	}
	return "//go:debug default=go" + version + "\n"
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
