package detect

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/detect/classify"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/rules/statement"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// maxQuote bounds the printed text in an entry of evidence, in characters.
const maxQuote = 80

// gatherer records the evidence about one document.
type gatherer struct {
	record
	pages  []doc.Page
	types  []doc.Type
	memory func(typeName string) *lesson.Memory
	first  *Page
}

// Gather returns the evidence that the pages of a document hold for each of the given types. memory returns the
// confirmed layouts of a type, or nil. Layouts and fields are costly, so they are examined only if they could change
// the decision.
func Gather(pages []doc.Page, all []doc.Type, memory func(typeName string) *lesson.Memory) []doc.TypeEvidence {
	g := &gatherer{pages: pages, types: all, memory: memory, first: ReadPage(firstWithWords(pages))}
	g.addModel()
	g.addTitles()
	g.addLabels()
	g.addTitleLabel()
	g.addTransactions()
	g.addNotice()
	if d := Decide(g.record); !d.IsSure() || d.Type == receipt {
		g.addDatedTotal()
	}
	if !Decide(g.record).IsSure() {
		g.addOutline()
		g.addFields()
	}
	g.addLayouts(Decide(g.record))
	g.addSupplier(Decide(g.record))
	return g.record
}

// text returns the rows of all pages.
func (g *gatherer) text() *layout.Text { return arrange(g.pages) }

func firstWithWords(pages []doc.Page) doc.Page {
	if i := slices.IndexFunc(pages, func(p doc.Page) bool { return len(p.Words) > 0 }); i >= 0 {
		return pages[i]
	}
	return doc.Page{}
}

func arrange(pages []doc.Page) *layout.Text {
	reading, _ := layout.Deskew(doc.Reading{Pages: pages})
	return layout.Arrange(reading)
}

// add records evidence for the named type, unless there is no such type.
func (g *gatherer) add(reason, typeName, quote string, confidence float64) {
	if _, ok := lookup.Type(g.types, typeName); ok {
		text := []rune(strings.Join(strings.Fields(quote), " "))
		g.record = append(g.record, doc.TypeEvidence{Reason: reason, Type: typeName, Quote: string(text[:min(len(text), maxQuote)]), Confidence: confidence})
	}
}

func (g *gatherer) addModel() {
	v := classify.Classify(doc.Reading{Pages: g.pages}, g.types)
	if t, _ := lookup.Type(g.types, v.Type); types.IsCustom(t) {
		g.add(Keywords, v.Type, "", v.Confidence)
	} else {
		g.add(Model, v.Type, "", v.Confidence)
	}
	if v.Type == classify.Generic {
		g.add(Closest, v.Closest, "", v.Closeness)
	}
}

// addOwn records evidence for the user-defined types that match, and reports whether there are any. If several match,
// each has too little confidence for automatic approval.
func (g *gatherer) addOwn(reason, quote string, matches func(doc.Type) bool) bool {
	own := slices.DeleteFunc(slices.Clone(g.types), func(t doc.Type) bool { return !types.IsCustom(t) || !matches(t) })
	for _, t := range own {
		g.add(reason, t.Name, quote, value.RoundConfidence(titleConfidence/float64(len(own))))
	}
	return len(own) > 0
}

// addTransactions records that the document is a bank statement, or of the user-defined type that replaces it.
func (g *gatherer) addTransactions() {
	if _, ok := lookup.Type(g.types, types.BankStatement); !ok {
		return
	}
	title, isStatement := statement.Detect(g.pages)
	if isStatement && !g.addOwn(Transactions, title, func(t doc.Type) bool { return namesHeading(t, title) }) &&
		!g.addOwn(Transactions, title, func(t doc.Type) bool { _, ok := statement.SchemaOf(t); return ok }) {
		g.add(Transactions, types.BankStatement, title, titleConfidence)
	}
}

// addNotice records that the document is headed as a reminder, a supplier's statement or the like. A delivery note,
// and a user-defined type that has the heading as a keyword, take the place of the type notice.
func (g *gatherer) addNotice() {
	if !slices.ContainsFunc(g.types, notice.IsFiledOnly) || g.isSpecialised() || g.isTillReceipt() {
		return
	}
	found, ok := notice.DetectNonInvoice(g.pages)
	_, hasDeliveryNotes := lookup.Type(g.types, types.DeliveryNote)
	switch {
	case !ok:
		if g.model().Type == classify.Generic && notice.IsBillHeadedStatement(g.pages) {
			g.add(Charges, invoice, "", likelyConfidence)
		}
	case found.Name == notice.PaymentProof && g.model().Type == receipt: // "Payment receipt"
	case g.addOwn(NoticeTitle, found.Raw, func(t doc.Type) bool { return namesHeading(t, found.Raw) }):
	case found.Name == notice.DeliveryNote && hasDeliveryNotes:
		g.add(NoticeTitle, types.DeliveryNote, found.Raw, titleConfidence)
	default:
		g.add(NoticeTitle, notice.Notice, found.Raw, titleConfidence)
	}
}

// namesHeading reports whether the title or a keyword of t is the heading of a document, apart from numbers, or is
// itself such a heading and part of this one. "Order" does not name the heading "Order confirmation".
func namesHeading(t doc.Type, heading string) bool {
	heading = lettersOf(heading)
	return heading != "" && slices.ContainsFunc(append([]string{t.Title, t.Name}, t.Keywords...), func(keyword string) bool {
		return lettersOf(keyword) == heading || notice.HasNonInvoiceHeading(keyword) && strings.Contains(heading, lettersOf(keyword))
	})
}

// lettersOf returns s as value.Squash does, without its digits.
func lettersOf(s string) string {
	return strings.Map(func(r rune) rune {
		if value.IsDigit(r) {
			return -1
		}
		return r
	}, value.Squash(s))
}
