package imports

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftplayground/raft/sim"
)

// The compiler catches a misspelled constant, but not a misspelled string. Tests and their independent checkers
// spell commands out, so that they notice if a constant changes.
func TestCommandsAreNamedByTheirConstants(t *testing.T) {
	files := token.NewFileSet()
	err := filepath.WalkDir("../..", func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := entry.Name()
		if entry.IsDir() && name != ".." && (name[0] == '.' || slices.Contains([]string{"node_modules", "test", "testdata"}, name)) {
			return fs.SkipDir
		}
		if entry.IsDir() || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return nil
		}
		file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for node := range ast.Preorder(file) {
			for _, value := range valuesOfDo(node) {
				if literal, ok := value.(*ast.BasicLit); ok {
					if do, _ := strconv.Unquote(literal.Value); sim.IsAction(do) {
						t.Errorf("%v: use the constant in raft/sim/commands.go instead of %q", files.Position(value.Pos()), do)
					}
				}
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// valuesOfDo returns the expressions that a node assigns to a field named Do, or compares with one.
func valuesOfDo(node ast.Node) (values []ast.Expr) {
	var field ast.Expr
	switch n := node.(type) {
	case *ast.KeyValueExpr:
		field, values = n.Key, []ast.Expr{n.Value}
	case *ast.BinaryExpr:
		field, values = n.X, []ast.Expr{n.Y}
	case *ast.AssignStmt:
		field, values = n.Lhs[0], n.Rhs[:1]
	case *ast.SwitchStmt:
		field = n.Tag
		for _, clause := range n.Body.List {
			values = append(values, clause.(*ast.CaseClause).List...)
		}
	}
	if selector, ok := field.(*ast.SelectorExpr); ok {
		field = selector.Sel
	}
	if name, ok := field.(*ast.Ident); ok && name.Name == "Do" {
		return values
	}
	return nil
}
