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

// Where the weights stand, and the function that gives the words of a kind.
const (
	weightFile = "node/extract/weight/weight.go"
	wordsFile  = "node/extract/locale/pattern.go"
	wordsFunc  = "Words"
)

// dataParts gives the parts that are data and not code, which have the first numbers: the weights, then the kinds of words.
func dataParts(root string) ([]Rule, error) {
	set := token.NewFileSet()
	f, err := parser.ParseFile(set, filepath.Join(root, weightFile), nil, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	var out []Rule
	for n := range ast.Preorder(f) {
		if v, ok := n.(*ast.ValueSpec); ok {
			r := Rule{Kind: aWeight, File: weightFile, Line: set.Position(v.Pos()).Line, Lines: 1, Text: v.Names[0].Name, First: len(out), Last: len(out)}
			if number, ok := v.Values[0].(*ast.BasicLit); ok {
				r.Value, _ = strconv.ParseFloat(number.Value, 64)
			}
			if r.Value == 0 {
				return nil, fmt.Errorf("%s: %s is no positive number", weightFile, r.Text)
			}
			out = append(out, r)
		}
	}
	for _, k := range slices.Sorted(maps.Keys(locale.Kinds)) {
		out = append(out, Rule{Kind: someWords, File: "node/extract/locale", Lines: len(locale.Words(k)), Text: string(k), First: len(out), Last: len(out)})
	}
	return out, nil
}

// switchData has a file ask for each weight and list of words that it uses. In the copy each weight has a function
// beside it, which is called in its place.
func (c *copied) switchData(f *ast.File) {
	weights, lists := map[string]bool{}, ""
	for _, r := range c.data {
		if r.Kind == someWords {
			lists += fmt.Sprintf("%q: %d, ", r.Text, r.First)
			continue
		}
		weights[r.Text] = true
		if c.file == weightFile {
			c.put(f.FileEnd, fmt.Sprintf("\nfunc %[1]sNow() float64 { return rulesOff.Weight(%d, %[1]s) }\n", r.Text, r.First))
		}
	}
	for n := range ast.Preorder(f) {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			switch pkg := fmt.Sprint(n.X); {
			case pkg == "weight" && weights[n.Sel.Name]:
				c.put(n.End(), "Now()")
			case pkg == "sync" && n.Sel.Name == "OnceValue":
				copy(c.source[c.at(n.Pos()):], "rulesOff.Once ") // as long, so that all else keeps its place
				c.put(f.FileEnd, "\nvar _ sync.Once\n")
			}
		case *ast.FuncDecl:
			if c.file == wordsFile && n.Name.Name == wordsFunc { // no words at all would be found everywhere
				c.put(n.Body.Lbrace+1, fmt.Sprintf(` if n, ok := map[Kind]int{%s}[%s]; ok && !rulesOff.Words(n) { return []string{"qqqq"} };`, lists, n.Type.Params.List[0].Names[0]))
			}
		}
	}
}

// writeWeights puts values into the file of the weights, and leaves all else in it.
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
