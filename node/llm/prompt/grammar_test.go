package prompt_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/prompt"
)

func TestGrammar(t *testing.T) {
	t.Parallel()
	got := prompt.Grammar([]byte(`{"type":"object","properties":{"größe":{"type":["number","null"]},"tree":{"$ref":"#/$defs/d0"}},
		"$defs":{"d0":{"type":"array","items":{"anyOf":[{"$ref":"#/$defs/d0"},{"enum":["a\\b",2]}]}}}}`))
	const want = `root ::= "{" "\"größe\"" ":" " "? (number | null) "," " "? "\"tree\"" ":" " "? d0 "}"
d0 ::= "[" ((d0 | ("\"a\\\\b\"" | "2")) ( "," " "? (d0 | ("\"a\\\\b\"" | "2")))*)? "]"
string ::= `
	if !strings.HasPrefix(got, want) {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestBuild_UnlimitedUnionsKeepNullAndNumbers(t *testing.T) {
	t.Parallel()
	var fields []doc.FieldSpec
	for i := range 20 {
		fields = append(fields, doc.FieldSpec{Name: fmt.Sprint("amount_", i), Type: doc.Money})
	}
	for _, isUnlimited := range []bool{false, true} {
		q := prompt.Request{Fields: fields, UnlimitedUnions: isUnlimited}.Build()
		if strings.Contains(string(q.Schema), `["number","null"]`) != isUnlimited || strings.Contains(q.User, "Write null") != isUnlimited {
			t.Errorf("unlimited is %t: %s\n%s", isUnlimited, q.User, q.Schema)
		}
	}
}

func TestParseGrammarAnswer_QuotedNullIsAbsent(t *testing.T) {
	t.Parallel()
	fields := []doc.FieldSpec{{Name: "note", Type: doc.Text, Pointer: "/note", Schema: []byte(`{"type":"string"}`)}}
	const text = `{"fields":{"note":"null"}}`
	usual, _ := prompt.ParseAnswer(text, fields)
	got, ok := prompt.ParseGrammarAnswer(text, fields)
	if !ok || len(got.Values["note"]) != 0 || len(usual.Values["note"]) != 1 {
		t.Errorf("got %+v with a grammar, and %+v without", got, usual)
	}
}
