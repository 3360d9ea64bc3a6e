package extract

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/kind"
	"github.com/recto-edge/recto/node/extract/layout"
)

// formSure is how sure the type is of a document that has the form of one which somebody confirmed.
const formSure = 0.95

// asForm gives the type of a document that is in doubt, where it has the form of documents that people confirmed as one type
// of their own. Of invoices it says nothing: a reminder has much of the form of the invoice that it is about.
func asForm(q Question, v kind.Verdict, types []doc.Type, pages []doc.Page) kind.Verdict {
	if v.Type != typeGeneric && v.Confidence >= kind.Sure {
		return v
	}
	reading, _ := layout.Straight(doc.Reading{Pages: pages})
	text := layout.Of(reading)
	var best, next float64
	name := ""
	for _, t := range types {
		if t.Name == typeGeneric || kind.Trained(t.Name) || kind.Files(t) {
			continue
		}
		switch _, like := q.knowledge().Of(t.Name).Memory.FormOf(text); {
		case like > best:
			best, next, name = like, best, t.Name
		case like > next:
			next = like
		}
	}
	if name == "" || best == next {
		return v
	}
	return kind.Verdict{Type: name, Confidence: formSure, Closest: name, Closeness: formSure}
}
