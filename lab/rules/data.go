package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path/filepath"
	"slices"

	"github.com/recto-edge/recto/node/extract/core/locale"
)

// The file that defines the weights, and the file and function that supply the word lists.
const (
	weightFile = "node/extract/rules/weight/weight.go"
	wordsFile  = "node/extract/core/locale/pattern.go"
	wordsFunc  = "Words"
)

// dataRules returns the rules that are data rather than code: the weights and then the word lists. They take the
// first rule numbers.
func dataRules(root string) ([]Rule, error) {
	set := token.NewFileSet()
	f, err := parser.ParseFile(set, filepath.Join(root, weightFile), nil, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	var out []Rule
	for n := range ast.Preorder(f) {
		if v, ok := n.(*ast.ValueSpec); ok {
			line := set.Position(v.Pos()).Line
			out = append(out, Rule{Kind: kindWeight, File: weightFile, Line: line, Lines: 1, Text: v.Names[0].Name, First: len(out), Last: len(out)})
		}
	}
	for _, k := range slices.Sorted(maps.Keys(locale.Kinds)) {
		out = append(out, Rule{Kind: kindWords, File: "node/extract/core/locale", Lines: len(locale.Words(k)), Text: string(k), First: len(out), Last: len(out)})
	}
	return out, nil
}

// instrumentData makes the weights and word lists that a file uses switchable at run time. In the instrumented
// copy, each weight has an accessor function that is called instead.
func (c *instrumenter) instrumentData(f *ast.File) {
	weights, lists := map[string]bool{}, ""
	for _, r := range c.data {
		if r.Kind == kindWords {
			lists += fmt.Sprintf("%q: %d, ", r.Text, r.First)
			continue
		}
		weights[r.Text] = true
		if c.file == weightFile {
			c.insert(f.FileEnd, fmt.Sprintf("\nfunc %[1]sNow() float64 { return rulesOff.Weight(%d, %[1]s) }\n", r.Text, r.First))
		}
	}
	for n := range ast.Preorder(f) {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			switch pkg := fmt.Sprint(n.X); {
			case pkg == "weight" && weights[n.Sel.Name]:
				c.insert(n.End(), "Now()")
			case pkg == "sync" && n.Sel.Name == "OnceValue":
				copy(c.source[c.offset(n.Pos()):], "rulesOff.Once ") // same length, so that offsets do not change
				c.insert(f.FileEnd, "\nvar _ sync.Once\n")
			}
		case *ast.FuncDecl:
			if c.file == wordsFile && n.Name.Name == wordsFunc { // an empty list would match everywhere
				c.insert(n.Body.Lbrace+1, fmt.Sprintf(` if n, ok := map[Kind]int{%s}[%s]; ok && !rulesOff.Words(n) { return []string{"qqqq"} };`, lists, n.Type.Params.List[0].Names[0]))
			}
		}
	}
}
