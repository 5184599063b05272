package main

import (
	"fmt"
	gobuild "go/build"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// A labCopy is the module "lab": a lab's package and the local packages that it imports, whatever
// their layout was.
type labCopy struct {
	folder       string
	files        map[string]labFile // by their paths in the module
	packages     map[string]string  // the new import paths, by the original folders
	prefixes     []string           // of import paths that mean local packages
	hasModules   bool               // it imports a third party's package
	replacements []string           // the folders that go.mod names in place of modules
}

type labFile struct{ origin, text string } // a generated file has no origin

// labAdditions is a file of each package. Its import also orders the init functions.
const labAdditions = `package %s

import conclaveLab "conclave/lab"
%s
type conclaveLoopType = conclaveLab.Loop
var conclaveRecover = conclaveLab.Recover
`

var (
	moduleLine = regexp.MustCompile(`(?m)^module\s+"?([^\s"]+).*`)
	goLine     = regexp.MustCompile(`(?m)^go\s+1\.(\d+).*`)
	localPath  = regexp.MustCompile(`=>\s*("[./][^"\n]*"|[./]\S*)`)
	hostName   = regexp.MustCompile(`^[a-z0-9.-]+\.[a-z]+/`)
)

func copyLab(folder string) (*labCopy, error) {
	c := &labCopy{folder: folder, files: map[string]labFile{}, packages: map[string]string{}}
	sources, err := readLab(folder)
	if err != nil {
		return nil, err
	}
	root, goMod := findGoMod(folder)
	if name := moduleLine.FindStringSubmatch(goMod); name != nil {
		c.prefixes = append(c.prefixes, name[1]+"/")
	}
	for _, s := range sources {
		for _, spec := range s.Imports {
			if prefix, name := path.Split(importPath(spec)); name == "labrpc" {
				c.prefixes = append(c.prefixes, prefix)
			}
		}
	}
	name, err := c.addPackage(folder, sources)
	c.files["main.go"] = labFile{text: fmt.Sprintf(labMain, name)}
	c.addGoMod(root, goMod)
	return c, err
}

// ancestors begins with the folder itself.
func ancestors(folder string) []string {
	if parent := filepath.Dir(folder); parent != folder {
		return append([]string{folder}, ancestors(parent)...)
	}
	return []string{folder}
}

func findGoMod(folder string) (root, text string) {
	for _, root := range ancestors(folder) {
		if text, err := os.ReadFile(filepath.Join(root, "go.mod")); err == nil {
			return root, string(text)
		}
	}
	return "", ""
}

// addGoMod keeps the lab's semantics of loop variables and timers, which are the same up to Go 1.21.
// Without a go.mod, each iteration has its own variables, which breaks no correct lab.
func (c *labCopy) addGoMod(root, original string) {
	minor := 22
	if line := goLine.FindStringSubmatch(original); line != nil {
		minor, _ = strconv.Atoi(line[1])
	}
	if minor < 21 {
		minor = 21
	}
	text := fmt.Sprintf("module lab\ngo 1.%d\n", minor)
	if c.hasModules && root != "" {
		rest := goLine.ReplaceAllString(moduleLine.ReplaceAllString(original, ""), "")
		text += localPath.ReplaceAllStringFunc(rest, func(arrow string) string {
			folder := strings.Trim(strings.TrimSpace(arrow[2:]), `"`)
			if !filepath.IsAbs(folder) {
				folder = filepath.Join(root, folder)
			}
			c.replacements = append(c.replacements, folder)
			return "=> " + strconv.Quote(folder)
		})
		sums, _ := os.ReadFile(filepath.Join(root, "go.sum"))
		c.files["go.sum"] = labFile{text: string(sums)}
	}
	c.files["go.mod"] = labFile{text: text}
}

// addPackage returns the new import path.
func (c *labCopy) addPackage(folder string, sources []*source) (string, error) {
	name := sources[0].Name.Name
	place := name
	if folder != c.folder {
		place += strconv.Itoa(len(c.packages))
	}
	c.packages[folder] = "lab/" + place
	instrument(sources)
	for _, s := range sources {
		for _, spec := range s.Imports {
			replacement, err := c.resolve(importPath(spec), folder)
			if err != nil {
				return "", fmt.Errorf("%s: %w", positions.Position(spec.Pos()), err)
			}
			s.replace(spec.Path.Pos(), spec.Path.End(), strconv.Quote(replacement))
		}
		c.files[place+"/"+filepath.Base(s.path)+".go"] = labFile{s.path, s.edited()} // no longer a test file
	}
	more := ""
	if folder == c.folder {
		if !declares(sources, "Persister") {
			more += "import conclaveTester \"conclave/lab/tester\"\ntype Persister = conclaveTester.Persister\n"
		}
		if hasTesterOf2021(sources) {
			more += "func init() { conclaveLab.SnapshotIsCommand = true }\n"
		}
		more += "func ConclaveRun() { conclaveLab.Run(Make, (*Raft)(nil)) }\n"
	}
	if declares(sources, "MakePersister") {
		more += "func init() { conclaveLab.MakePersister = MakePersister }\n"
	}
	c.files[place+"/conclave.go"] = labFile{text: fmt.Sprintf(labAdditions, name, more)}
	return c.packages[folder], nil
}

// resolve returns the new path of an import, and copies its package if that is local.
func (c *labCopy) resolve(imported, from string) (string, error) {
	if !gobuild.IsLocalImport(imported) && len(goFiles(filepath.Join(gobuild.Default.GOROOT, "src", imported))) > 0 {
		return imported, nil
	}
	name, folder, read := path.Base(imported), c.find(imported, from), readPackage
	switch {
	case name == "labrpc", folder == "" && (name == "labgob" || name == "raftapi"):
		return "conclave/lab/" + name, nil
	case name == "tester1" || name == "tester":
		if folder == "" || !exists(filepath.Join(folder, "persister.go")) {
			return "conclave/lab/tester", nil
		}
		read = readTester
	case folder == "" && hostName.MatchString(imported):
		c.hasModules = true
		return imported, nil
	case folder == "":
		return "", fmt.Errorf("cannot find the package %q; put its folder beside that of the lab", imported)
	}
	if known := c.packages[folder]; known != "" {
		return known, nil
	}
	sources, err := read(folder)
	if err != nil {
		return "", err
	}
	return c.addPackage(folder, sources)
}

// find returns the folder of a local package, or "". It needs neither GOPATH nor a correct go.mod.
func (c *labCopy) find(imported, from string) string {
	roots, names := ancestors(c.folder)[1:], []string{imported}
	for _, prefix := range c.prefixes {
		names = append(names, strings.TrimPrefix(imported, prefix))
	}
	if roots = append(roots, c.folder); gobuild.IsLocalImport(imported) {
		roots, names = []string{from}, names[:1]
	}
	for _, root := range roots {
		for _, name := range names {
			if folder := filepath.Join(root, name); len(goFiles(folder)) > 0 {
				return folder
			}
		}
	}
	return ""
}
