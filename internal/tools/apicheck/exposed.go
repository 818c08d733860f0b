package main

import (
	"go/types"
	"slices"
	"strings"
)

func isInternal(p *types.Package) bool {
	return slices.Contains(strings.Split(p.Path(), "/"), "internal")
}

// exposedTypes returns the internal types that an API mentions, by package. A program can't name them, but it can use
// their exported fields and methods.
func exposedTypes(api []*types.Package) map[*types.Package][]string {
	exposed, seen := map[*types.Package][]string{}, map[types.Type]bool{}
	var visit func(types.Type)
	visitExported := func(o types.Object) {
		if o.Exported() {
			visit(o.Type())
		}
	}
	visit = func(t types.Type) {
		if seen[t] {
			return
		}
		seen[t] = true
		switch t := types.Unalias(t).(type) {
		case *types.Named:
			if p := t.Obj().Pkg(); p != nil && isInternal(p) {
				exposed[p] = append(exposed[p], t.Obj().Name())
			}
			for m := range t.Methods() {
				visitExported(m)
			}
			visit(t.Underlying())
		case *types.Struct:
			for f := range t.Fields() {
				visitExported(f)
			}
		case *types.Interface:
			for m := range t.Methods() {
				visitExported(m)
			}
		case *types.Signature:
			for _, v := range slices.AppendSeq(slices.Collect(t.Params().Variables()), t.Results().Variables()) {
				visit(v.Type())
			}
		case *types.Map:
			visit(t.Key())
			visit(t.Elem())
		case interface{ Elem() types.Type }:
			visit(t.Elem())
		}
	}
	for _, p := range api {
		for _, name := range p.Scope().Names() {
			visitExported(p.Scope().Lookup(name))
		}
	}
	return exposed
}

// followMoves gives the internal packages of a baseline their new paths. Programs can't import them, so a move breaks
// nothing as long as their types keep their members.
func followMoves(baseline []*types.Package, moved map[string]string) {
	for p := range exposedTypes(baseline) {
		if path, ok := moved[p.Path()]; ok {
			old := p.Scope()
			*p = *types.NewPackage(path, p.Name()) // in place, because the types point to it
			for _, name := range old.Names() {
				p.Scope().Insert(old.Lookup(name))
			}
		}
	}
}

// isAbout reports whether a message of apidiff, such as "(*T).M: removed" or "T.F: removed", is about one of the types.
func isAbout(message string, names []string) bool {
	words := strings.FieldsFunc(message, func(r rune) bool { return strings.ContainsRune("(*).:", r) })
	return slices.Contains(names, words[0])
}
