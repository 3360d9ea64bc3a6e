package detect

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/detect/classify"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// addLayouts records the types without a trained model whose confirmed documents resemble this document. sofar is the
// decision without layouts.
func (g *gatherer) addLayouts(sofar Decision) {
	if sofar.IsSure() && sofar.Type == notice.Notice {
		g.addRetitledLayouts()
	}
	if sofar.IsSure() && !classify.IsTrained(sofar.Type) {
		return
	}
	for _, t := range g.types {
		if t.Name == classify.Generic || classify.IsTrained(t.Name) || notice.IsFiledOnly(t) || sofar.IsSure() && !types.ReliesOnLayouts(t.Name) {
			continue
		}
		memory := g.memory(t.Name)
		if memory == nil {
			continue
		}
		match := memory.Match(g.text())
		if sofar.Type == invoice && t.IsInvoice() && (len(match.Samples) == 0 || match.Displaced) {
			continue // many suppliers share the layout of one accounting program
		}
		// A supplier's invoice resembles its delivery note, so the title must agree.
		if match.Similarity > 0 && (sofar.Type == classify.Generic || !match.HasOtherTitle()) {
			g.add(Layout, t.Name, "", value.RoundConfidence(match.Similarity))
		}
	}
	if name := g.model().Type; g.has(Layout) && g.isModelSure() {
		if similarity := g.memory(name).Match(g.text()).Similarity; similarity > 0 {
			g.add(ModelLayout, name, "", value.RoundConfidence(similarity))
		}
	}
}

// addRetitledLayouts records the users' types whose layout a notice has, unless a confirmed notice has that layout too.
func (g *gatherer) addRetitledLayouts() {
	for _, t := range g.types {
		if !types.IsCustom(t) {
			continue
		}
		similarity := g.memory(t.Name).Match(g.text()).Similarity
		if similarity > 0 && g.memory(notice.Notice).Match(g.text()).Similarity == 0 {
			g.add(Layout, t.Name, "", value.RoundConfidence(similarity))
		}
	}
}

// addSupplier records that a reviewer confirmed an invoice of the same supplier, in the same layout and with the same
// headings, and that no document of another type has that layout. sofar is the decision without this evidence.
func (g *gatherer) addSupplier(sofar Decision) {
	if sofar.Type == notice.Notice || sofar.Type == invoice && sofar.IsSure() || len(g.first.Text.Rows) == 0 {
		return
	}
	memory := g.memory(invoice)
	if memory == nil {
		return
	}
	confirmed, titled := memory.Match(g.text()).HasConfirmedHeading(g.first.Headings)
	hasLayout := func(t doc.Type) bool { return t.Name != invoice && len(g.memory(t.Name).Match(g.text()).Similar) > 0 }
	switch {
	case !confirmed, sofar.Type != invoice && slices.ContainsFunc(g.types, hasLayout):
	case titled:
		g.add(ConfirmedHeading, invoice, g.first.Headings.Title.Text, layoutConfidence)
	default:
		g.add(ConfirmedSupplier, invoice, "", layoutConfidence)
	}
}
