package wording

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestMarks_OnlyReadOnesAreAccountedFor(t *testing.T) {
	t.Parallel()
	scan := func(stamp doc.Box, ink ...doc.Box) doc.Page {
		return doc.Page{Width: 1000, Source: doc.FromOCR, Marks: []doc.Mark{{Box: stamp}}, Ink: ink}
	}
	struck := func(line int, words ...string) (p doc.Page) {
		p.Width = 1000
		for i, text := range words {
			p.Words = append(p.Words, doc.Word{Text: text, Struck: true, Line: line, Box: doc.Box{100 * i, 30 * line, 100*i + 80, 30*line + 20}})
		}
		return p
	}
	skipped := func(script string) (p doc.Page) {
		p.AddWarnings(doc.NewWarning(doc.WarnScriptSkipped, script, "add the language"))
		return p
	}
	signature, round := doc.Box{600, 900, 800, 980}, doc.Box{100, 600, 220, 720}
	withCode := scan(signature, round)
	withCode.Symbols = []doc.Symbol{{Format: "qr_code", Box: round}}
	for name, c := range map[string]struct {
		read, later doc.Page
		unread      int
	}{
		"the same scan":          {scan(signature), scan(doc.Box{610, 905, 805, 990}), 0},
		"a lower signature":      {scan(signature), scan(doc.Box{600, 1100, 800, 1180}), 0},
		"dirt":                   {scan(signature), scan(signature, doc.Box{10, 10, 25, 20}), 0},
		"a decoded code":         {scan(signature), withCode, 0},
		"a round stamp":          {scan(signature), scan(signature, round), 1},
		"a stamp in its place":   {scan(signature), scan(doc.Box{400, 850, 900, 1050}), 1},
		"nothing was stored":     {doc.Page{}, scan(signature), 1},
		"another list price":     {struck(3, "12.00"), struck(5, "14.50"), 0},
		"a row after list price": {struck(3, "12.00"), struck(3, "Forklift", "12.00"), 1},
		"another row":            {struck(3, "Pallets", "12.00"), struck(3, "Forklift", "12.00"), 1},
		"the same script":        {skipped("Thai"), skipped("Thai"), 0},
		"another script":         {skipped("Thai"), skipped("Greek"), 1},
	} {
		h := History{{Reading: &Reading{Marks: learnMarks([]doc.Page{c.read})}, Template: "first"}}
		unread, templates := h.removeReadMarks(listMarks([]doc.Page{c.later}), nil)
		if len(unread) != c.unread || c.unread == 0 && len(templates) != 1 {
			t.Errorf("%s: got the unread marks %+v and the templates %q", name, unread, templates)
		}
	}
}
