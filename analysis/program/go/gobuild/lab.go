package main

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"sort"
	"strings"
	"time"
)

// labMain lets the seed of the run decide, also after rand.Seed.
const labMain = `//go:debug randseednop=1
package main

import raft %q

func main() { raft.ConclaveRun() }
`

const labCacheLifetime = 7 * 24 * time.Hour // since the last use

// answerForLab builds a lab for analysis/program/lab/build.c. It prints "built DIGEST PROGRAM" or
// "error TEXT", because "go run" does not pass on an exit status.
func answerForLab(folder string) {
	digest, program, err := buildLab(folder)
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		fmt.Print("error Go's messages are above. If `go build` accepts the lab, note that Conclave replaces labrpc and the tester; see fuzz.md")
	} else if err != nil {
		fmt.Print("error ", err)
	} else {
		fmt.Print("built ", digest, " ", program)
	}
}

func buildLab(folder string) (digest, program string, err error) {
	if err := check(runtime.Version(), nil); err != nil {
		return "", "", err
	}
	c, err := copyLab(folder)
	if err != nil {
		return "", "", err
	}
	if digest, err = c.digest(); err != nil {
		return "", "", err
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", "", err
	}
	cache = filepath.Join(cache, "conclave", "labs")
	// The program has the paths of the sources, for its stack traces.
	entry := filepath.Join(cache, fmt.Sprintf("%.12x", sha256.Sum256([]byte(digest+folder))))
	program = filepath.Join(entry, "lab")
	if exists(program) {
		os.Chtimes(entry, time.Now(), time.Now())
		return digest, program, nil
	}
	notice := "Building the lab."
	if !exists(cache) {
		notice += " The first build can take a minute."
	}
	if err := os.MkdirAll(entry, 0o755); err != nil {
		return "", "", fmt.Errorf("%w; set XDG_CACHE_HOME to a folder that you can write to", err)
	}
	fmt.Fprintln(os.Stderr, notice)
	err = c.compile(program)
	removeUnused(cache)
	return digest, program, err
}

// digest covers all that decides the program's behaviour, but not the place of the lab.
func (c *labCopy) digest() (string, error) {
	parts := []string{runtime.Version() + runtime.GOOS + runtime.GOARCH}
	for name, file := range c.files {
		parts = append(parts, name+"\x00"+file.text)
	}
	for _, folder := range c.replacements {
		parts = append(parts, moduleSources(folder)...)
	}
	err := walkModule(func(name, text string) { parts = append(parts, name+"\x00"+text) })
	sort.Strings(parts)
	return fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(parts, "\x00")))), err
}

// moduleSources returns the name and text of each source file. It leaves errors to the compiler,
// because the lab may not need this module.
func moduleSources(folder string) (parts []string) {
	filepath.Walk(folder+"/", func(path string, _ os.FileInfo, _ error) error { // the slash follows a link
		switch filepath.Ext(path) {
		case ".go", ".mod", ".s", ".c", ".h":
			text, _ := os.ReadFile(path)
			parts = append(parts, path+"\x00"+string(text))
		}
		return nil
	})
	return parts
}

// compile works in a folder of its own and renames the result, so several builds can run at once.
func (c *labCopy) compile(program string) error {
	work, err := os.MkdirTemp(filepath.Dir(program), "build-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(work)
	for name, file := range c.files {
		path := filepath.Join(work, name)
		if file.origin != "" {
			file.text = "//line " + file.origin + ":1:1\n" + file.text
		}
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(path, []byte(file.text), 0o644); err != nil {
			return err
		}
	}
	if err := os.Chdir(work); err != nil {
		return err
	}
	if err := build([]string{"-mod=mod", "-buildvcs=false", "-ldflags=-s -w", "-o", "lab.part", "."}); err != nil {
		return err
	}
	return os.Rename("lab.part", program)
}

func removeUnused(cache string) {
	entries, _ := os.ReadDir(cache)
	for _, entry := range entries {
		if facts, err := entry.Info(); err == nil && time.Since(facts.ModTime()) > labCacheLifetime {
			os.RemoveAll(filepath.Join(cache, entry.Name()))
		}
	}
}
