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

// Kinds of rules that can be disabled.
const (
	kindFile      = "file"
	kindFunction  = "function"
	kindBranch    = "branch"    // the body of an if or a case
	kindCondition = "condition" // an operand of && or ||
	kindWeight    = "weight"    // 0 when disabled
	kindWords     = "words"     // a word list, in all countries and languages
)

// Rule is a unit of extraction code or data that can be disabled: a file, function, branch, condition, weight or
// word list.
type Rule struct {
	Kind        string
	File        string
	Line        int
	Lines       int    // for a word list, the number of words
	Text        string // function name, plus the source of a branch or condition
	First, Last int    // range of its switch numbers
}

// sourceFolders hold the code of extraction.
var sourceFolders = []string{"node/extract", "node/extract"}

// shortFile returns the path of the rule's file within its source folder.
func (r Rule) shortFile() string {
	_, name, _ := strings.Cut(r.File, "/extract/")
	return name
}

// excludedPackages are not instrumented: they read files and images, or weigh what the rules found.
var excludedPackages = []string{"read", "split", "accept", "trust", "trees", "types", "testdata"}

// instrument writes to outDir a copy of each extraction source file under root in which rules can be disabled, and
// a go build overlay that substitutes the copies. It returns the rules and the overlay's path.
func instrument(root, outDir string, o options) (rules []Rule, overlay string, err error) {
	data, err := dataRules(root)
	if err != nil {
		return nil, "", err
	}
	replace := map[string]string{}
	rules, next := slices.Clone(data), len(data)
	visit := func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && slices.Contains(excludedPackages, d.Name()):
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
		if bytes.HasPrefix(source, []byte("// Code generated ")) {
			return nil // the deprecated aliases, which extraction never calls
		}
		c := &instrumenter{file: name, source: source, set: token.NewFileSet(), next: next, data: data}
		if err := c.instrument(o); err != nil {
			return err
		}
		if c.next > next {
			rules = append(rules, Rule{Kind: kindFile, File: name, Line: 1, Lines: bytes.Count(source, []byte("\n")), First: next, Last: c.next - 1})
		}
		rules, next = append(rules, c.rules...), c.next
		to := filepath.Join(outDir, fmt.Sprintf("%d.go", len(replace)))
		replace[path] = to
		return durable.WriteFile(to, strings.NewReader(c.render()))
	}
	for _, folder := range sourceFolders {
		if err := filepath.WalkDir(filepath.Join(root, folder), visit); err != nil {
			return nil, "", err
		}
	}
	b, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return nil, "", err
	}
	overlay = filepath.Join(outDir, "overlay.json")
	return rules, overlay, durable.WriteFile(overlay, bytes.NewReader(b))
}

// instrumenter rewrites one source file so that each of its rules checks at run time whether it is enabled.
type instrumenter struct {
	file   string
	source []byte
	set    *token.FileSet
	next   int    // next switch number
	data   []Rule // see dataRules
	rules  []Rule
	edits  []insertion
}

// insertion is text to insert at a byte offset of a source file.
type insertion struct {
	at   int
	text string
}

// offset returns the byte offset of p in the source file.
func (c *instrumenter) offset(p token.Pos) int { return c.set.Position(p).Offset }

// insert schedules text to be inserted at p.
func (c *instrumenter) insert(p token.Pos, text string) {
	c.edits = append(c.edits, insertion{c.offset(p), text})
}

// instrument parses the file and schedules the insertions that make its functions, branches, conditions and data
// switchable.
func (c *instrumenter) instrument(o options) error {
	f, err := parser.ParseFile(c.set, c.file, c.source, parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	c.insert(f.Name.End(), `; import rulesOff "github.com/recto-edge/recto/lab/rules/off"`)
	c.insert(f.FileEnd, "\nvar _ = rulesOff.Goes\n")
	for _, d := range f.Decls {
		fn, ok := d.(*ast.FuncDecl)
		if !ok || fn.Body == nil || fn.Name.Name == "init" || o.kind == kindWeight || o.kind == kindWords || f.Name.Name == "pattern" {
			continue
		}
		c.nameResults(fn.Type.Results)
		c.edits = append(c.edits, insertion{c.offset(fn.Body.Lbrace) + 1, fmt.Sprintf(" if !rulesOff.Goes(%d) { return };", c.next)})
		c.addRule(kindFunction, fn.Name.Name, fn, fn)
		ast.Inspect(fn.Body, func(n ast.Node) bool {
			c.instrumentNode(fn.Name.Name, n)
			return true
		})
	}
	c.instrumentData(f)
	return nil
}

// addRule registers the syntax node as a rule with the next switch number. name is the enclosing function, and
// extent determines the rule's line count.
func (c *instrumenter) addRule(kind, name string, node, extent ast.Node) {
	if kind != kindFunction {
		name += ": " + strings.Join(strings.Fields(string(c.source[c.offset(node.Pos()):c.offset(node.End())])), " ")
	}
	from, to := c.set.Position(extent.Pos()).Line, c.set.Position(extent.End()).Line
	c.rules = append(c.rules, Rule{Kind: kind, File: c.file, Line: c.set.Position(node.Pos()).Line, Lines: to - from + 1, Text: name, First: c.next, Last: c.next})
	c.next++
}

// instrumentNode makes n switchable if it is a branch or a condition. name is the enclosing function.
func (c *instrumenter) instrumentNode(name string, n ast.Node) {
	with := func(x ast.Expr, then string) {
		c.insert(x.Pos(), "((")
		c.insert(x.End(), fmt.Sprintf(") %s(%d))", then, c.next))
	}
	switch n := n.(type) {
	case *ast.IfStmt:
		with(n.Cond, "&& rulesOff.Goes")
		c.addRule(kindBranch, name, n.Cond, n.Body)
	case *ast.SwitchStmt:
		for _, s := range n.Body.List {
			clause, ok := s.(*ast.CaseClause)
			if !ok || n.Tag != nil || len(clause.List) == 0 {
				continue
			}
			for _, x := range clause.List {
				with(x, "&& rulesOff.Goes")
			}
			c.addRule(kindBranch, name, clause.List[0], clause)
		}
	case *ast.BinaryExpr:
		then, ok := map[token.Token]string{token.LAND: "|| rulesOff.Without", token.LOR: "&& rulesOff.Goes"}[n.Op]
		if !ok {
			return
		}
		for _, x := range []ast.Expr{n.X, n.Y} {
			if same, ok := x.(*ast.BinaryExpr); ok && same.Op == n.Op {
				continue // its operands are visited next
			}
			with(x, then)
			c.addRule(kindCondition, name, x, x)
		}
	}
}

// nameResults names a function's unnamed results, so that a bare return compiles.
func (c *instrumenter) nameResults(results *ast.FieldList) {
	if results == nil || len(results.List[0].Names) > 0 {
		return
	}
	for n, field := range results.List {
		text := fmt.Sprintf("said%d ", n)
		if n == 0 && !results.Opening.IsValid() { // a single type without parentheses
			text = "(" + text
			c.insert(results.End(), ")")
		}
		c.insert(field.Type.Pos(), text)
	}
}

// render returns the source with all insertions applied. An enclosing node's insertions were scheduled before
// those of its children, so they end up outside them.
func (c *instrumenter) render() string {
	slices.SortStableFunc(c.edits, func(a, b insertion) int { return cmp.Compare(b.at, a.at) })
	out := string(c.source)
	for _, e := range c.edits {
		out = out[:e.at] + e.text + out[e.at:]
	}
	return out
}
