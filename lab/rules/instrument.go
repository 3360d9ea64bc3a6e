package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/recto-edge/recto/embedded/durable"
)

// What can be left out.
const (
	aFile      = "file"
	aFunction  = "function"
	aBranch    = "branch"    // what an if or a case does
	aCondition = "condition" // a part of one that && or || join
	aWeight    = "weight"    // left out, it is 0
	someWords  = "words"     // those of a kind, in all countries and languages
)

// Rule is what is left out at a time.
type Rule struct {
	Kind        string
	File        string
	Line        int
	Lines       int     // of words, how many they are
	Text        string  // the function's name; of others the source of the condition, too
	Value       float64 // of a weight
	First, Last int     // numbers of its parts
}

// notRules are packages that read files and pictures, or weigh what rules found.
var notRules = []string{"decode", "ocr", "einvoice", "flow", "split", "ticks", "legible", "trust", "trees", "types", "testdata"}

// instrument writes copies of all files of rules, whose parts can be left out, and the
// overlay that has Go build them in place of the real ones.
func instrument(root, into string, o options) (rules []Rule, overlay string, err error) {
	data, err := dataParts(root)
	if err != nil {
		return nil, "", err
	}
	replace := map[string]string{}
	rules, next := slices.Clone(data), len(data)
	err = filepath.WalkDir(filepath.Join(root, "node/extract"), func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && slices.Contains(notRules, d.Name()):
			return filepath.SkipDir
		case d.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go"):
			return nil
		}
		name, err := filepath.Rel(root, path)
		if err != nil {
			return err
		}
		source, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		c := &copied{file: name, source: source, set: token.NewFileSet(), next: next, data: data}
		if err := c.instrument(o); err != nil {
			return err
		}
		if c.next > next {
			rules = append(rules, Rule{Kind: aFile, File: name, Line: 1, Lines: bytes.Count(source, []byte("\n")), First: next, Last: c.next - 1})
		}
		rules, next = append(rules, c.rules...), c.next
		to := filepath.Join(into, fmt.Sprintf("%d.go", len(replace)))
		replace[path] = to
		return durable.WriteFile(to, strings.NewReader(c.text()))
	})
	if err != nil {
		return nil, "", err
	}
	b, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return nil, "", err
	}
	overlay = filepath.Join(into, "overlay.json")
	return rules, overlay, durable.WriteFile(overlay, bytes.NewReader(b))
}

// copied is a copy of a file whose parts ask whether they are there.
type copied struct {
	file   string
	source []byte
	set    *token.FileSet
	next   int    // number of the next part
	data   []Rule // see dataParts
	rules  []Rule
	edits  []edit
}

// edit puts text into a file.
type edit struct {
	at   int
	text string
}

func (c *copied) at(p token.Pos) int { return c.set.Position(p).Offset }

func (c *copied) put(p token.Pos, text string) { c.edits = append(c.edits, edit{c.at(p), text}) }

func (c *copied) instrument(o options) error {
	f, err := parser.ParseFile(c.set, c.file, c.source, parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	c.put(f.Name.End(), `; import rulesOff "github.com/recto-edge/recto/lab/rules/off"`)
	c.put(f.FileEnd, "\nvar _ = rulesOff.Goes\n")
	for _, d := range f.Decls {
		fn, ok := d.(*ast.FuncDecl)
		if !ok || fn.Body == nil || fn.Name.Name == "init" || o.kind == aWeight || o.kind == someWords || f.Name.Name == "pattern" {
			continue
		}
		c.named(fn.Type.Results)
		c.edits = append(c.edits, edit{c.at(fn.Body.Lbrace) + 1, fmt.Sprintf(" if !rulesOff.Goes(%d) { return };", c.next)})
		c.rule(aFunction, fn.Name.Name, fn, fn)
		ast.Inspect(fn.Body, func(n ast.Node) bool {
			c.part(fn.Name.Name, n)
			return true
		})
	}
	c.switchData(f)
	return nil
}

// rule notes that what of is the next part, and how many lines go with it.
func (c *copied) rule(kind, name string, of, with ast.Node) {
	if kind != aFunction {
		name += ": " + strings.Join(strings.Fields(string(c.source[c.at(of.Pos()):c.at(of.End())])), " ")
	}
	from, to := c.set.Position(with.Pos()).Line, c.set.Position(with.End()).Line
	c.rules = append(c.rules, Rule{Kind: kind, File: c.file, Line: c.set.Position(of.Pos()).Line, Lines: to - from + 1, Text: name, First: c.next, Last: c.next})
	c.next++
}

// part has a branch or condition ask whether it is there.
func (c *copied) part(name string, n ast.Node) {
	with := func(x ast.Expr, then string) {
		c.put(x.Pos(), "((")
		c.put(x.End(), fmt.Sprintf(") %s(%d))", then, c.next))
	}
	switch n := n.(type) {
	case *ast.IfStmt:
		with(n.Cond, "&& rulesOff.Goes")
		c.rule(aBranch, name, n.Cond, n.Body)
	case *ast.SwitchStmt:
		for _, s := range n.Body.List {
			clause, ok := s.(*ast.CaseClause)
			if !ok || n.Tag != nil || len(clause.List) == 0 {
				continue
			}
			for _, x := range clause.List {
				with(x, "&& rulesOff.Goes")
			}
			c.rule(aBranch, name, clause.List[0], clause)
		}
	case *ast.BinaryExpr:
		then, ok := map[token.Token]string{token.LAND: "|| rulesOff.Without", token.LOR: "&& rulesOff.Goes"}[n.Op]
		if !ok {
			return
		}
		for _, x := range []ast.Expr{n.X, n.Y} {
			if same, ok := x.(*ast.BinaryExpr); ok && same.Op == n.Op {
				continue // its own parts are next
			}
			with(x, then)
			c.rule(aCondition, name, x, x)
		}
	}
}

// named gives names to results that have none, so that a function can return nothing.
func (c *copied) named(results *ast.FieldList) {
	if results == nil || len(results.List[0].Names) > 0 {
		return
	}
	for n, field := range results.List {
		text := fmt.Sprintf("said%d ", n)
		if n == 0 && !results.Opening.IsValid() { // a single type without brackets
			text = "(" + text
			c.put(results.End(), ")")
		}
		c.put(field.Type.Pos(), text)
	}
}

// text gives the copy. What encloses a part was put down before it, and so comes to stand around it.
func (c *copied) text() string {
	slices.SortStableFunc(c.edits, func(a, b edit) int { return cmp.Compare(b.at, a.at) })
	out := string(c.source)
	for _, e := range c.edits {
		out = out[:e.at] + e.text + out[e.at:]
	}
	return out
}
