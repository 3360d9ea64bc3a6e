package main

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/extract/locale"
)

// The file that defines the weights, and the file and function that supply the word lists.
const (
	weightFile = "node/extract/weight/weight.go"
	wordsFile  = "node/extract/locale/pattern.go"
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
			r := Rule{Kind: kindWeight, File: weightFile, Line: set.Position(v.Pos()).Line, Lines: 1, Text: v.Names[0].Name, First: len(out), Last: len(out)}
			if number, ok := v.Values[0].(*ast.BasicLit); ok {
				r.Value, _ = strconv.ParseFloat(number.Value, 64)
			}
			if r.Value == 0 {
				return nil, fmt.Errorf("%s: %s is not a positive number", weightFile, r.Text)
			}
			out = append(out, r)
		}
	}
	for _, k := range slices.Sorted(maps.Keys(locale.Kinds)) {
		out = append(out, Rule{Kind: kindWords, File: "node/extract/locale", Lines: len(locale.Words(k)), Text: string(k), First: len(out), Last: len(out)})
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

// writeWeights rewrites the changed weights in their source file and leaves the rest unchanged.
func writeWeights(file string, weights []Rule, values []float64) error {
	b, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	lines := strings.Split(string(b), "\n")
	number := regexp.MustCompile(`^([^=]*= )[\d.]+`)
	for i, w := range weights {
		if values[i] != w.Value {
			lines[w.Line-1] = number.ReplaceAllString(lines[w.Line-1], "${1}"+strconv.FormatFloat(values[i], 'f', -1, 64))
		}
	}
	if b, err = format.Source([]byte(strings.Join(lines, "\n"))); err != nil {
		return err
	}
	return durable.WriteFile(file, bytes.NewReader(b))
}
