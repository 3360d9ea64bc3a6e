// Package find is the fourth stage of extraction. It finds the values of a document's fields: first in exact sources,
// then in the words, by labels, position, sums and learned layouts.
//
// Each reader only proposes values and records its evidence. Package check decides which values are accepted.
package find

import (
	"bytes"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/find/mapping"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/read"
	"github.com/recto-edge/recto/node/extract/rules/party"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// Document is a document whose type is decided, with what is known about it.
type Document struct {
	Type doc.Type
	// Pages begins with the head of the document, so a page's number does not follow from its index.
	Pages []doc.Page
	Facts read.Facts
	// Inserts holds the numbers of the pages that show another bill, such as a specimen.
	Inserts []int
	// LacksPages reports whether the page numbers show that pages are missing. It may be nil.
	LacksPages func() bool
	// Types lists all document types.
	Types []doc.Type
	// Site is the organisation's master data. It may be nil.
	Site *masterdata.MasterData
	// Learned returns what was learned about a type. It may have to load a model.
	Learned func(typeName string) lesson.Knowledge
}

// Found is a result whose values are not yet accepted, with what the checks need to know about their origin.
type Found struct {
	Result doc.Result
	Sender party.Sender
	// Match holds the supplier's confirmed documents in the same layout. It may be nil.
	Match *template.Match
	// Payable lists the amounts, in hundredths, that stand where those documents had their total or their amount due.
	Payable []int64
	// LayoutChanges has a hold for each change from those documents that requires a review.
	LayoutChanges []doc.ReviewHold
	// Learned is the knowledge with which the values were found.
	Learned lesson.Knowledge
	// RequestsAdvance reports that the document asks for an advance payment.
	RequestsAdvance bool
	// AmountsUnopposed reports that neither the page nor the supplier's layout suggests other totals, or a payment.
	AmountsUnopposed bool
	// Unbalanced holds the warnings about a bank statement whose transactions do not add up.
	Unbalanced []doc.Warning
	// ByExamples names the fields that the confirmed examples have read. No built-in reader may change them.
	ByExamples []string
	// Tables has an entry, by name, for each table that must account for the words on its pages.
	Tables map[string]fields.TableScope
	// PageCountWordings lists the wordings that state the number of pages in the confirmed examples.
	PageCountWordings []string
	// Labels has the places of the printed labels, by field name.
	Labels map[string][]doc.Place
	// Malformed holds the entries that lack the format of their field. They have no value.
	Malformed []doc.Field
}

// Fields finds the values of d, and the marks that hold it whatever its values are, such as a cancellation stamp.
func Fields(d Document) Found {
	t := d.Type
	var learned lesson.Knowledge
	if !isExact(t, d.Facts) {
		learned = d.Learned(t.Name)
	}
	picked, notes := pick(mapping.WithoutStructured(t), d.Facts, withoutInserts(d.Pages, d.Inserts), learned, d.Site)
	fs, unbalanced := withTransactions(d, &picked)
	flags := flagsOf(t, fs, d.Facts.Invoice, d.Pages)
	advance := requestsAdvance(flags)
	fs = withPaymentDetails(d, fs, advance)
	if t.OpenKeys {
		fs, notes = limitOpenValues(t, fs, notes)
	}
	res := doc.Result{
		Type: t.Name, TypeRevision: types.Revision(t), Pages: d.Facts.PageCount, Fields: validate.Fields(t, fs),
		Attachments: d.Facts.Attachments, Models: templateUsed(picked), Totals: picked.Totals, LooseAmounts: picked.LooseAmounts,
	}
	totals.Store(&res)
	res.AddHolds(FlagHolds(flags)...)
	res.SetWarnings(withoutUnreadText(t, slices.Concat(d.Facts.Warnings, notes, picked.Warnings)))
	holdUnpaidReceipt(&res, flags, d.Pages)
	found := Found{
		Result: res, Sender: picked.Sender, Match: picked.Match, LayoutChanges: picked.Holds, Learned: learned,
		RequestsAdvance: advance, Unbalanced: unbalanced, ByExamples: picked.ByExamples, Tables: picked.Tables,
		AmountsUnopposed: picked.AmountsUnopposed, PageCountWordings: picked.PageCountWordings, Labels: picked.Labels,
		Malformed: picked.Malformed,
	}
	if picked.Template != nil {
		found.Payable = picked.Template.Payable
	}
	return found
}

// isExact reports whether exact sources supply all values of a document of type t, so that none is taken from its words.
func isExact(t doc.Type, facts read.Facts) bool {
	return t.Name == types.Invoice && len(facts.Invoice) > 0 || t.Name == types.Identity
}

// withoutInserts returns pages without the words of those that show another bill, such as a specimen, so that no value
// is taken from them.
func withoutInserts(pages []doc.Page, inserts []int) []doc.Page {
	pages = slices.Clone(pages)
	for i, p := range pages {
		if slices.Contains(inserts, p.Number) {
			pages[i].Words = nil
		}
	}
	return pages
}

// templateUsed returns the entries of Result.Models for the confirmed documents by which a document was read or accepted.
func templateUsed(picked fields.Extraction) (models []string) {
	var samples []*template.Sample
	if picked.Template != nil {
		samples = append([]*template.Sample{picked.Template.Source}, picked.Template.Witnesses...)
	}
	for _, id := range picked.Witnesses {
		samples = append(samples, &template.Sample{ID: string(id)})
	}
	for _, s := range samples {
		if model := template.ModelPrefix + s.Digest(); !slices.Contains(models, model) {
			models = append(models, model)
		}
	}
	return models
}

// FileWarnings returns the warnings about a file and its pages that apply whatever its type is.
func FileWarnings(facts read.Facts) []doc.Warning {
	return withoutUnreadText(doc.Type{}, slices.Clone(facts.Warnings))
}

// withoutUnreadText removes the warnings about unread scripts or tick boxes if a document of type t does not depend on them.
func withoutUnreadText(t doc.Type, warnings []doc.Warning) []doc.Warning {
	return slices.DeleteFunc(warnings, func(w doc.Warning) bool {
		return t.Name == types.Identity && (w.Code == doc.WarnUnsupportedScript || w.Code == doc.WarnScriptSkipped) ||
			w.Code == doc.WarnTickBoxesOmitted && !(types.IsCustom(t) && slices.ContainsFunc(t.Fields, mayBeTicked))
	})
}

// mayBeTicked reports whether a tick box may state the value of the field spec or of one of its columns.
func mayBeTicked(spec doc.FieldSpec) bool {
	return spec.Type == doc.Choice || spec.Type == doc.YesNo || bytes.Contains(spec.Schema, []byte(`"enum"`)) || slices.ContainsFunc(spec.Columns, mayBeTicked)
}
