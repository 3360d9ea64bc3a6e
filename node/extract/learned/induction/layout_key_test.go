package induction

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestLayoutKey_MatchesOnlyItsLayout(t *testing.T) {
	t.Parallel()
	const (
		crane  = "Crane record|Orvenna Marine Ltd|Remarks|%s|Signature|Keep this record for five years and show it on request"
		boiler = "Boiler inspection|Halden Heating Services|Remarks|%s|Signature|Display beside your appliance until next winter"
	)
	wordsOf := func(form, remark string) doc.Reading {
		page := doc.Page{Number: 1, Width: 1200, Height: 1600, Source: doc.FromText}
		for y, line := range strings.Split(fmt.Sprintf(form, remark), "|") {
			x := 50
			for word := range strings.FieldsSeq(line) {
				page.Words = append(page.Words, doc.Word{Text: word, Confidence: 1, Box: doc.Box{x, 50 + 40*y, x + 10*len(word), 70 + 40*y}})
				x += 10*len(word) + 8
			}
		}
		return doc.Reading{Pages: []doc.Page{page}}
	}
	exampleOf := func(form, remark string) *Example {
		return Learn(doc.Type{Fields: []doc.FieldSpec{{Name: "site", Type: doc.Text}}}, wordsOf(form, remark), Answer{ID: doc.ID(form[:3] + remark)})
	}
	examples := []*Example{exampleOf(crane, "gate locked"), exampleOf(boiler, "gate locked"), exampleOf(boiler, "flue swept")}
	words := wordsOf(crane, "Mara Oswell attended")
	if key := NewLayoutKey(examples, "new", words); key != nil {
		t.Errorf("one example gives the key %x", key)
	}
	examples = append(examples, exampleOf(crane, "spare slings"))
	key := NewLayoutKey(examples, "new", words)
	if other := NewLayoutKey(examples, "new", wordsOf(crane, "somebody else came")); string(other) != string(key) {
		t.Error("the key depends on the document's own text")
	}
	if !key.Matches(exampleOf(crane, "heavy rain delayed our lift until late afternoon, so nothing else could be done today")) {
		t.Error("the key does not match a later example of its layout")
	}
	if key.Matches(examples[1]) || LayoutKey(nil).Matches(examples[0]) {
		t.Error("a key matches another layout")
	}
}
