package main

import (
	"errors"
	"fmt"
	"go/ast"
	gobuild "go/build"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"sort"
	"strconv"
	"strings"
)

// A source is a file of a lab, with the changes for its copy. No change moves a line.
type source struct {
	*ast.File
	path, text string
	changes    []change
}

type change struct {
	from, to int
	text     string
}

var positions = token.NewFileSet()

func importPath(spec *ast.ImportSpec) string {
	path, _ := strconv.Unquote(spec.Path.Value)
	return path
}

func isTestFile(path string) bool { return strings.HasSuffix(path, "_test.go") }

// goFiles returns the files that "go test" would compile.
func goFiles(folder string) (paths []string) {
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		if entry.IsDir() || filepath.Ext(entry.Name()) != ".go" {
			continue
		}
		if matches, err := gobuild.Default.MatchFile(folder, entry.Name()); matches || err != nil {
			paths = append(paths, filepath.Join(folder, entry.Name()))
		}
	}
	return paths
}

func readSources(paths ...string) (sources []*source, err error) {
	for _, path := range paths {
		if strings.ContainsAny(path, "\r\n") { // it would end the //line comment of the copy
			return nil, fmt.Errorf("the path %q has a line break; rename it", path)
		}
		data, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		s := &source{path: path, text: strings.TrimPrefix(string(data), "\ufeff")}
		if s.File, err = parser.ParseFile(positions, path, s.text, 0); err != nil {
			return nil, err
		}
		sources = append(sources, s)
	}
	return sources, nil
}

func readPackage(folder string) ([]*source, error) {
	var paths []string
	for _, path := range goFiles(folder) {
		if !isTestFile(path) {
			paths = append(paths, path)
		}
	}
	if len(paths) == 0 {
		return nil, fmt.Errorf("%s has no Go files%s", folder, suggestLab(folder))
	}
	return readSources(paths...)
}

// readTester takes only the Persister of the course's package tester1.
func readTester(folder string) ([]*source, error) {
	module, err := moduleFolder()
	if err != nil {
		return nil, err
	}
	return readSources(filepath.Join(folder, "persister.go"), filepath.Join(module, "lab", "tester", "annotations.go"))
}

func readLab(folder string) ([]*source, error) {
	sources, err := readPackage(folder)
	if err != nil {
		return nil, err
	}
	if !declares(sources, "Make") || !declares(sources, "Raft") {
		return nil, errors.New("a lab of 6.824 or 6.5840 has a function Make and a type Raft, and this folder does not" + suggestLab(folder))
	}
	noteSnapshotFields(sources)
	for _, path := range goFiles(folder) {
		if !isTestFile(path) {
			continue
		}
		if test, err := readSources(path); err == nil && test[0].Name.Name == sources[0].Name.Name {
			sources = append(sources, test...)
		}
	}
	removeTester(sources)
	return sources, nil
}

// noteSnapshotFields tells the author of a lab with snapshots why it takes none: see lab/apply.go.
func noteSnapshotFields(sources []*source) {
	missing := []string{"SnapshotValid", "SnapshotIndex", "Snapshot"}
	hasMessage, hasSnapshots := false, false
	inspect(sources, func(_ *source, node ast.Node) {
		switch node := node.(type) {
		case *ast.FuncDecl:
			hasSnapshots = hasSnapshots || strings.Contains(strings.ToLower(node.Name.Name), "snap")
		case *ast.TypeSpec:
			if message, ok := node.Type.(*ast.StructType); ok && node.Name.Name == "ApplyMsg" {
				hasMessage = true
				for _, field := range message.Fields.List {
					for _, name := range field.Names {
						missing = slices.DeleteFunc(missing, func(other string) bool { return other == name.Name })
					}
				}
			}
		}
	})
	if hasMessage && hasSnapshots && len(missing) > 0 {
		fmt.Fprintf(os.Stderr, "conclave: note: snapshots are not tested, because ApplyMsg has no field %s\n", strings.Join(missing, " or "))
	}
}

func suggestLab(folder string) string {
	for _, place := range []string{"src/raft1", "src/raft", "raft1", "raft", "../raft1", "../raft"} {
		if other := filepath.Join(folder, place); other != folder && len(goFiles(other)) > 0 {
			return "; did you mean " + other + "?"
		}
	}
	return "; --program takes a command, a server file, or the folder with a lab's raft.go"
}

func declares(sources []*source, name string) bool {
	for _, s := range sources {
		if s.Scope.Lookup(name) != nil {
			return true
		}
	}
	return false
}

// replace also keeps the columns of the text that follows.
func (s *source) replace(from, to token.Pos, text string) {
	begin, end := positions.PositionFor(from, false), positions.PositionFor(to, false)
	s.changes = append(s.changes, change{begin.Offset, end.Offset, fmt.Sprintf("%s/*line :%d:%d*/", text, end.Line, end.Column)})
}

func (s *source) edited() string {
	sort.SliceStable(s.changes, func(i, k int) bool { return s.changes[i].from < s.changes[k].from })
	var text strings.Builder
	done := 0
	for _, c := range s.changes {
		text.WriteString(s.text[done:c.from] + c.text)
		done = c.to
	}
	return text.String() + s.text[done:]
}

func inspect(sources []*source, visit func(*source, ast.Node)) {
	for _, s := range sources {
		ast.Inspect(s.File, func(node ast.Node) bool { visit(s, node); return true })
	}
}

// instrument inserts the calls of lab/inserted.go.
func instrument(sources []*source) {
	started, recovers := map[any]bool{}, false // the names and literals of functions in go statements
	inspect(sources, func(_ *source, node ast.Node) {
		switch node := node.(type) {
		case *ast.Ident:
			recovers = recovers || node.Name == "recover"
		case *ast.GoStmt:
			started[node.Call.Fun], started[lastName(node.Call.Fun)] = true, true
		}
	})
	inspect(sources, func(s *source, node ast.Node) {
		protect := func(body *ast.BlockStmt) { s.replace(body.Lbrace+1, body.Lbrace+1, "defer conclaveRecover();") }
		switch node := node.(type) {
		case *ast.ForStmt:
			s.watchLoop(node)
		case *ast.FuncLit:
			if started[node] {
				protect(node.Body)
			}
		case *ast.FuncDecl:
			if started[node.Name.Name] && node.Body != nil && !recovers { // else a caller may expect the panic
				protect(node.Body)
			}
		}
	})
}

func (s *source) watchLoop(loop *ast.ForStmt) {
	const first, last = "for conclaveLoop := new(conclaveLoopType); ", "; conclaveLoop.Iterate() "
	switch {
	case loop.Init != nil || loop.Post != nil: // it counts
	case loop.Cond == nil:
		s.replace(loop.For, loop.Body.Lbrace, first+last)
	default:
		s.replace(loop.For, loop.Cond.Pos(), first)
		s.replace(loop.Cond.End(), loop.Body.Lbrace, last)
	}
}

// lastName returns the b of b, a.b, *b and b[T]; or "".
func lastName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	case *ast.StarExpr:
		return lastName(e.X)
	case *ast.IndexExpr:
		return lastName(e.X)
	}
	return ""
}
