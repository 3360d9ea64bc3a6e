package doc

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"text/template"

	"github.com/recto-edge/recto/lab/sourcetest"
)

// TestReferenceCodes generates the first part of docs/reference/codes.md. Packages accept and detect generate the rest.
func TestReferenceCodes(t *testing.T) {
	t.Parallel()
	page, err := template.New("codes.md.tmpl").Option("missingkey=error").ParseFiles("testdata/codes.md.tmpl")
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	if err := page.Execute(&text, map[string]string{
		"Findings":      findingTable(t),
		"Reasons":       reasonTable(),
		"Holds":         holdTable(t, false),
		"DerivedHolds":  holdTable(t, true),
		"Warnings":      warningTable(t),
		"Rejections":    rejectionTable(t),
		"LayoutReasons": layoutReasonTable(t),
	}); err != nil {
		t.Fatal(err)
	}
	sourcetest.CheckReferencePart(t, "codes.md", text.String())
}

func codeSpan[T ~string](code T) string { return "`" + string(code) + "`" }

// declaredCodes returns the values of the string constants in a Go file whose names begin with prefix.
func declaredCodes(t *testing.T, path, prefix string) (codes []string) {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	ast.Inspect(file, func(n ast.Node) bool {
		spec, ok := n.(*ast.ValueSpec)
		if !ok || len(spec.Values) != 1 || !strings.HasPrefix(spec.Names[0].Name, prefix) {
			return true
		}
		if literal, ok := spec.Values[0].(*ast.BasicLit); ok {
			if code, err := strconv.Unquote(literal.Value); err == nil {
				codes = append(codes, code)
			}
		}
		return false
	})
	if len(codes) == 0 {
		t.Fatalf("%s declares no constant that begins with %s", path, prefix)
	}
	return codes
}

func findingTable(t *testing.T) string {
	t.Helper()
	declared := slices.Concat(
		declaredCodes(t, "extraction.go", "Problem"),
		slices.DeleteFunc(declaredCodes(t, "value_status.go", "Value"), func(s string) bool { return !ValueStatus(s).IsDoubtful() }),
		declaredCodes(t, "../extract/jsonschema/outdated.go", "code"),
		declaredCodes(t, "../result/result.go", "code"),
	)
	var described []string
	rows := [][]string{{"code", "kind", "meaning", "what to do"}}
	for _, row := range findingRows {
		described = append(described, row[0])
		rows = append(rows, append([]string{codeSpan(row[0])}, row[1:]...))
	}
	slices.Sort(declared)
	slices.Sort(described)
	if !slices.Equal(described, declared) {
		t.Errorf("findingRows describes %q, want %q", described, declared)
	}
	return sourcetest.MarkdownTable(rows)
}

func reasonTable() string {
	rows := [][]string{{"code", "meaning", "resolved by"}}
	for _, spec := range reasonSpecs {
		rows = append(rows, []string{codeSpan(spec.code), spec.meaning, spec.resolvedBy})
	}
	return sourcetest.MarkdownTable(rows)
}

// clearances lists the events that clear h.
func clearances(h ReviewHold) string {
	var events []string
	for _, event := range []Clearance{
		ClearedByCorrection, ClearedByApproval, ClearedByAnswer, ClearedBySecondReader, ClearedByBulkApproval, ClearedByTypeChange,
	} {
		if h.IsClearedBy(event) {
			events = append(events, strings.ReplaceAll(string(event), "_", " "))
		}
	}
	if h.Code.IsDeferrable() {
		events[len(events)-1] += "; may be deferred"
	}
	return strings.Join(events, ", ")
}

func holdTable(t *testing.T, derived bool) string {
	t.Helper()
	rows := [][]string{{"code", "message", "review reason", "cleared by"}}
	for _, code := range HoldCodes() {
		if code.IsDerived() != derived {
			continue
		}
		for _, warning := range code.spec().typeChangeOf {
			if warning.Hold() != code {
				t.Errorf("a type change clears the hold %s of the warning %s, which does not raise that hold", code, warning)
			}
		}
		message := strings.TrimSpace(code.Sentence() + " " + holdNotes[code])
		rows = append(rows, []string{codeSpan(code), message, codeSpan(code.Reason()), clearances(ReviewHold{Code: code})})
	}
	return sourcetest.MarkdownTable(rows)
}

// messageWithNames returns the message of a warning with the name of each parameter in place of its value.
func messageWithNames(spec warningSpec) string {
	names := spec.params
	return formatVerb.ReplaceAllStringFunc(spec.format, func(verb string) string {
		if verb == "%%" {
			return "%"
		}
		name := "{" + names[0] + "}"
		if names = names[1:]; verb == "%q" {
			return `"` + name + `"`
		}
		return name
	})
}

func warningTable(t *testing.T) string {
	t.Helper()
	for code := range warningNotes {
		if _, known := warningSpecs[code]; !known {
			t.Errorf("warningNotes explains %s, which is not a warning", code)
		}
	}
	rows := [][]string{{"code", "message", "hold and effects", "cleared by", "notes"}}
	for _, code := range slices.Sorted(maps.Keys(warningSpecs)) {
		spec, effects, clearedBy, notes := warningSpecs[code], []string{"none"}, "", warningNotes[code]
		if hold := code.Hold(); hold != "" {
			effects[0], clearedBy = codeSpan(hold), clearances(ReviewHold{Code: hold, Warning: code})
		}
		if code.has(needsRescan) {
			effects = append(effects, "new scan")
		}
		if code.has(notifiesSender) {
			effects = append(effects, "reply")
		}
		if spec.short != "" {
			notes = strings.TrimSpace(notes + " " + codeSpan(spec.params[len(spec.params)-1]) + " may be absent.")
		}
		rows = append(rows, []string{codeSpan(code), messageWithNames(spec), strings.Join(effects, "; "), clearedBy, notes})
	}
	return sourcetest.MarkdownTable(rows)
}

// meaningTable returns a table of codes and their texts, and fails for a code without a text.
func meaningTable[T ~string](t *testing.T, codes []string, texts map[T]string) string {
	t.Helper()
	rows := [][]string{{"code", "meaning"}}
	for _, code := range codes {
		if texts[T(code)] == "" {
			t.Errorf("the code %s has no text", code)
		}
		rows = append(rows, []string{codeSpan(code), texts[T(code)]})
	}
	return sourcetest.MarkdownTable(rows)
}

func rejectionTable(t *testing.T) string {
	t.Helper()
	return meaningTable(t, declaredCodes(t, "rejection.go", "Rejected"), rejectionTexts)
}

// layoutReasonTable describes the codes of a LayoutReason with the sentences of the web interface.
func layoutReasonTable(t *testing.T) string {
	t.Helper()
	raw, err := os.ReadFile("../../ui/messages/en.layouts.json")
	if err != nil {
		t.Fatal(err)
	}
	var messages struct {
		Reasons map[string]string `json:"layout_reason"`
	}
	if err := json.Unmarshal(raw, &messages); err != nil {
		t.Fatal(err)
	}
	return meaningTable(t, slices.Concat(
		declaredCodes(t, "../extract/learned/induction/reading.go", "Reason"),
		declaredCodes(t, "layout_use.go", "LayoutReason"),
	), messages.Reasons)
}
