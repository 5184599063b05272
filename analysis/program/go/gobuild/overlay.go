package main

import (
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

//go:embed additions
var additions embed.FS

// An overlay has the texts that the compiler reads in place of files, by their paths.
type overlay map[string]string

func hasMachine(in installation) bool {
	return in.GOOS == "linux" && (in.GOARCH == "amd64" || in.GOARCH == "arm64")
}

// adapt adds the edits and the additions for the source of Go in the folder.
func (o overlay) adapt(source string, in installation) error {
	all := edits
	if hasMachine(in) {
		all = append(all, machineEdits(in.GOARCH)...)
	}
	for _, e := range all {
		path := filepath.Join(source, e.file)
		if o[path] == "" {
			text, err := os.ReadFile(path)
			if err != nil {
				return err
			}
			o[path] = string(text)
		}
		if count := strings.Count(o[path], e.passage); count != 1 {
			return fmt.Errorf("%s has %q %d times, not once", e.file, e.passage, count)
		}
		o[path] = strings.Replace(o[path], e.passage, e.replacement, 1)
	}
	return fs.WalkDir(additions, "additions", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := additions.ReadFile(name)
		o[filepath.Join(source, strings.TrimPrefix(name, "additions"))] = strings.TrimPrefix(string(text), "//go:build ignore")
		return err
	})
}

// write puts the texts into the folder, and returns the file for "-overlay".
func (o overlay) write(folder string) (string, error) {
	places := map[string]string{}
	for path, text := range o {
		places[path] = filepath.Join(folder, strconv.Itoa(len(places))+".go")
		if err := os.WriteFile(places[path], []byte(text), 0o600); err != nil {
			return "", err
		}
	}
	text, err := json.Marshal(map[string]any{"Replace": places})
	if err != nil {
		return "", err
	}
	list := filepath.Join(folder, "overlay.json")
	return list, os.WriteFile(list, text, 0o600)
}
