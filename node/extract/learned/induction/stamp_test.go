package induction

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestRead_TypeOfAStampHoldsInAFreeArea(t *testing.T) {
	const size = 20
	r := teachBulletins(t)
	r.freeArea(bulletin(2, oldNews, newNews))
	for name, c := range map[string]struct {
		text    string
		edit    func(*doc.Word)
		isStamp bool
	}{
		"capitals":        {"DISPUTED", func(*doc.Word) {}, false},
		"bold":            {"Disputed", func(w *doc.Word) { w.Style = doc.StyleBold }, false},
		"bold capitals":   {"DISPUTED", func(w *doc.Word) { w.Style = doc.StyleBold }, true},
		"larger font":     {"Disputed", func(w *doc.Word) { w.Size = 1.3 * size }, true},
		"taller capitals": {"DISPUTED", func(w *doc.Word) { w.Box[2] += w.Box.W() / 2; w.Box[3] += w.Box.H() / 6 }, true},
		"warning":         {"Quarantine", func(*doc.Word) {}, true},
	} {
		pages := bulletin(3, oldNews, c.text).pages
		words := pages[0].Words
		for i := range words {
			words[i].Size = size
		}
		c.edit(&words[slices.IndexFunc(words, func(w doc.Word) bool { return w.Text == c.text })])
		if got := r.read(document{source: transcribe(doc.Reading{Pages: pages})}); got.HasGeneralDoubt() != c.isStamp {
			t.Errorf("%s: doubts %v", name, got.Doubts)
		}
	}
}
