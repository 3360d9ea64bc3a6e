package repocheck_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/lab/sourcetest"
	"github.com/recto-edge/recto/node/doc"
)

var (
	// messageText matches the expressions that hold the text of a warning, a notice or a failure reason.
	messageText = regexp.MustCompile(`\.Warnings(\[.*\])?$|[rR]eason\.(Message|Error\(\))$|Summary\.Reason$|\bNewWarning\(.*\)\.Text$`)
	// warningList matches the expressions that hold a list of warnings or notices.
	warningList = regexp.MustCompile(`\.(Warnings|WarningDetails|AllWarnings\(\)|Notices\(\))(\)|$)`)
	// textMatcher matches the functions that search a text or a list.
	textMatcher = regexp.MustCompile(`^(strings|slices)\.(Has|Contains|Cut|Index|LastIndex|Equal|Delete|TrimPrefix|TrimSuffix)|\.(Match|Find\w*)String`)
)

// findTextMatches returns the places in file that compare or search the text of a warning, a notice or a failure
// reason. It goes by names, so it does not follow a text into another function.
func findTextMatches(file *ast.File) (found []token.Pos) {
	for _, decl := range file.Decls {
		var locals []string // expressions in decl that hold such a text
		isText := func(e ast.Expr) bool {
			text := types.ExprString(e)
			return messageText.MatchString(text) || slices.Contains(locals, text)
		}
		ast.Inspect(decl, func(n ast.Node) bool {
			matches := false
			switch n := n.(type) {
			case *ast.RangeStmt:
				if n.Value != nil && warningList.MatchString(types.ExprString(n.X)) {
					locals = append(locals, types.ExprString(n.Value), types.ExprString(n.Value)+".Text")
				}
			case *ast.Field:
				if typ := types.ExprString(n.Type); slices.Contains([]string{"doc.Warning", "doc.Notice", "Warning", "Notice"}, typ) {
					for _, name := range n.Names {
						locals = append(locals, name.Name+".Text")
					}
				}
			case *ast.AssignStmt:
				if n.Tok == token.DEFINE && isText(n.Rhs[0]) {
					locals = append(locals, types.ExprString(n.Lhs[0]))
				}
			case *ast.CallExpr:
				called := types.ExprString(n.Fun)
				matches = textMatcher.MatchString(called) && slices.ContainsFunc(n.Args, func(arg ast.Expr) bool {
					call, cloned := arg.(*ast.CallExpr)
					return isText(arg) || cloned && types.ExprString(call.Fun) == "slices.Clone" && isText(call.Args[0])
				})
			case *ast.BinaryExpr:
				other := types.ExprString(n.Y)
				matches = (n.Op == token.EQL || n.Op == token.NEQ) && (isText(n.X) || isText(n.Y)) && other != `""` && other != "nil"
			case *ast.SwitchStmt:
				matches = n.Tag != nil && isText(n.Tag)
			}
			if matches {
				found = append(found, n.Pos())
			}
			return true
		})
	}
	return found
}

// TestNoBehaviourDependsOnWording fails if code matches the text of a warning or a reason instead of its code.
func TestNoBehaviourDependsOnWording(t *testing.T) {
	t.Parallel()
	exempt := []string{
		"node/store/migrate/revision_codes.go", // reads the records of earlier releases
		"node/doc/warning.go",                  // compares the text of a hold with that of its warning
		"ui/document.go",                       // looks for punctuation in the translated reason, to lay out the page
	}
	for _, s := range sourcetest.Files(t) {
		if s.IsTest || slices.Contains(exempt, s.Path) {
			continue
		}
		for _, pos := range findTextMatches(s.Syntax) {
			t.Errorf("%s: use a doc.WarningCode or a doc.Rejection instead of matching the text", s.Fset.Position(pos))
		}
	}
}

func TestFindTextMatches(t *testing.T) {
	t.Parallel()
	for statement, want := range map[string]int{
		`_ = strings.HasPrefix(r.Reason.Message, "it")`:                         1,
		`_ = r.Reason.Message == replaced`:                                      1,
		`m := r.Reason.Message; _ = pattern.FindStringSubmatch(m)`:              1,
		`_ = slices.DeleteFunc(slices.Clone(r.Warnings), isSplit)`:              1,
		`for _, w := range r.Warnings { _ = strings.HasSuffix(w, note) }`:       1,
		`for _, n := range r.Notices() { switch n.Text {} }`:                    1,
		`_ = func(w doc.Warning) bool { return strings.Contains(w.Text, "a") }`: 1,
		`for _, w := range r.AllWarnings() { _ = w.Code == doc.WarnOther }`:     0,
		`_, _ = r.Reason.Message != "", strings.Join(r.Warnings, "; ")`:         0,
	} {
		file, err := parser.ParseFile(token.NewFileSet(), "", "package p; func f() { "+statement+" }", 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(findTextMatches(file)); got != want {
			t.Errorf("%s: %d matches, want %d", statement, got, want)
		}
	}
}

// TestWarningsGetTheirParameters checks the number of arguments wherever a warning is created, which go vet cannot.
func TestWarningsGetTheirParameters(t *testing.T) {
	t.Parallel()
	counts := warningParameterCounts(t)
	creates := regexp.MustCompile(`\.(NewWarning|warn|omit)$`)
	for _, s := range sourcetest.Files(t) {
		ast.Inspect(s.Syntax, func(n ast.Node) bool {
			call, ok := n.(*ast.CallExpr)
			if !ok || len(call.Args) == 0 || call.Ellipsis.IsValid() || !creates.MatchString(types.ExprString(call.Fun)) {
				return true
			}
			if want, ok := counts[types.ExprString(call.Args[0])]; ok && !slices.Contains(want, len(call.Args)-1) {
				t.Errorf("%s: %d parameters, want %v", s.Fset.Position(call.Pos()), len(call.Args)-1, want)
			}
			return true
		})
	}
}

// warningCatalogue is the file that declares the code of each warning.
const warningCatalogue = "node/doc/finding_codes.go"

// warningParameterCounts returns the permitted numbers of parameters by the qualified name of each warning code.
func warningParameterCounts(t *testing.T) map[string][]int {
	t.Helper()
	all := sourcetest.Files(t)
	counts := map[string][]int{}
	ast.Inspect(all[slices.IndexFunc(all, func(s sourcetest.File) bool { return s.Path == warningCatalogue })].Syntax, func(n ast.Node) bool {
		constant, ok := n.(*ast.ValueSpec)
		if !ok || !strings.HasPrefix(constant.Names[0].Name, "Warn") {
			return true
		}
		full, short := doc.WarningCode(strings.Trim(types.ExprString(constant.Values[0]), `"`)).Formats()
		name, count := "doc."+constant.Names[0].Name, strings.Count(strings.ReplaceAll(full, "%%", ""), "%")
		if counts[name] = []int{count}; short != "" {
			counts[name] = append(counts[name], count-1)
		}
		return false
	})
	if len(counts) == 0 {
		t.Fatal("found no warnings in " + warningCatalogue)
	}
	return counts
}
