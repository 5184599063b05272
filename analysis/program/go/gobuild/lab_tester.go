package main

import (
	"go/ast"
	"go/token"
	"path"
	"regexp"
	"strings"
)

var (
	// testerCode matches what only the course's tester uses, and our packages lack.
	testerCode = regexp.MustCompile(`"testing"|\blabrpc\.(Make|Network)|\btester\.(Config|IService|Tgid|Tester|Demux|Daemon)|\brfsrv\b`)
	// versionSuffix is the part of math/rand/v2, yaml.v3 and tester1 that the name of the package lacks.
	versionSuffix = regexp.MustCompile(`([/.]v\d+|1)$`)
)

// hasTesterOf2021 looks for a tester that takes snapshots, but lacks the method that reads their later format.
func hasTesterOf2021(sources []*source) bool {
	has := func(method string) bool {
		for _, s := range sources {
			if strings.Contains(s.text, "*config) "+method+"(") {
				return true
			}
		}
		return false
	}
	return has("applierSnap") && !has("ingestSnap")
}

// removeTester removes the course's tester, which shares the lab's package. Labs borrow constants and
// helpers from its files, so the declarations that the lab uses stay.
func removeTester(sources []*source) {
	var own, tester []*source
	for _, s := range sources {
		if isTestFile(s.path) || testerCode.MatchString(s.text) && s.Scope.Lookup("Make") == nil {
			tester = append(tester, s)
		} else {
			own = append(own, s)
		}
	}
	used, kept := map[string]bool{"Raft": true, "MakePersister": true}, map[ast.Decl]bool{}
	for _, s := range own {
		s.addUses(used, s.File)
	}
	for hasGrown := true; hasGrown; {
		hasGrown = false
		for _, s := range tester {
			for _, d := range s.Decls {
				if !kept[d] && s.isNeeded(d, used, own) {
					kept[d], hasGrown = true, true
					s.addUses(used, d)
				}
			}
		}
	}
	for _, s := range tester {
		s.keepOnly(kept)
	}
}

// addUses adds the names in the node that belong to its package or to an import.
func (s *source) addUses(used map[string]bool, node ast.Node) {
	for _, name := range s.Unresolved {
		if node.Pos() <= name.Pos() && name.Pos() < node.End() {
			used[name.Name] = true
		}
	}
	ast.Inspect(node, func(node ast.Node) bool {
		if name, ok := node.(*ast.Ident); ok && name.Obj != nil && name.Obj == s.Scope.Lookup(name.Name) {
			used[name.Name] = true
		}
		return true
	})
}

func (s *source) isNeeded(d ast.Decl, used map[string]bool, own []*source) bool {
	if f, ok := d.(*ast.FuncDecl); ok {
		usesTester := isTestFile(s.path) || testerCode.MatchString(s.text[positions.Position(d.Pos()).Offset:positions.Position(d.End()).Offset])
		if f.Recv.NumFields() == 1 {
			receiver := lastName(f.Recv.List[0].Type)
			return used[receiver] && !(usesTester && declares(own, receiver))
		}
		if f.Name.Name == "init" {
			return !usesTester
		}
	}
	for name, object := range s.Scope.Objects {
		if isHere := d.Pos() <= object.Pos() && object.Pos() < d.End(); isHere && used[name] && !declares(own, name) {
			return true
		}
	}
	return false
}

// keepOnly removes the other declarations, and the imports that only they need.
func (s *source) keepOnly(kept map[ast.Decl]bool) {
	declarations, imports, used := s.Decls, s.Imports, map[string]bool{}
	s.Decls, s.Imports = nil, nil
	for _, d := range declarations {
		if group, ok := d.(*ast.GenDecl); kept[d] {
			s.Decls = append(s.Decls, d)
			s.addUses(used, d)
		} else if !ok || group.Tok != token.IMPORT {
			s.replace(d.Pos(), d.End(), "const ()")
		}
	}
	for _, spec := range imports {
		full := importPath(spec)
		isUsed := used[path.Base(full)] || used[path.Base(versionSuffix.ReplaceAllString(full, ""))]
		if spec.Name != nil {
			isUsed = used[spec.Name.Name]
		}
		if isUsed {
			s.Imports = append(s.Imports, spec)
		} else {
			s.replace(spec.Pos(), spec.End(), `_ "unsafe"`)
		}
	}
}
