package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strings"
)

// selectCallers limits the batch to the tests that call one of the functions, directly or through other functions and
// methods of their test files. Functions are matched by name alone, which can only select too many tests.
func (b *batch) selectCallers(functions []string) error {
	callers := map[string][]string{}
	for _, p := range b.packages {
		for _, name := range slices.Concat(p.TestGoFiles, p.XTestGoFiles) {
			file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
			if err != nil {
				return err
			}
			addCallers(callers, file)
		}
	}
	for _, function := range functions {
		if len(callers[function]) == 0 {
			return fmt.Errorf("no test calls %s: correct the flag -calling", function)
		}
	}
	reached := slices.Clone(functions)
	for i := 0; i < len(reached); i++ {
		for _, caller := range callers[reached[i]] {
			if !slices.Contains(reached, caller) {
				reached = append(reached, caller)
			}
		}
	}
	selected := slices.DeleteFunc(reached, func(name string) bool { return !strings.HasPrefix(name, "Test") })
	b.flags = append(b.flags, "-run=^("+strings.Join(selected, "|")+")$")
	return nil
}

// addCallers lists each function of file under all names that the function mentions.
func addCallers(callers map[string][]string, file *ast.File) {
	for _, declaration := range file.Decls {
		if function, ok := declaration.(*ast.FuncDecl); ok {
			for node := range ast.Preorder(function) {
				if name, ok := node.(*ast.Ident); ok {
					callers[name.Name] = append(callers[name.Name], function.Name.Name)
				}
			}
		}
	}
}
