package template

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// This file remembers the doubts that reviewers have dismissed. A sample stores one fingerprint for each: a digest of
// the doubt's name, its field and its cause. Learning and extraction compute it from the page in the same way, so a
// doubt returns as soon as its cause changes.

// dismissalsNeeded has the warnings whose holds reviewers can dismiss for later documents, and how many approvals that takes.
// Some suppliers mark every invoice as a copy, but one approved copy may be an exception. A cancellation and the faults of
// a file concern only their own document.
var dismissalsNeeded = map[doc.WarningCode]int{
	doc.WarnMaybeNotInvoice: 1, doc.WarnInvoiceCopy: 2, doc.WarnTaxRateMismatch: 1, doc.WarnTotalAmongItems: 1,
}

// learnDismissed returns the fingerprints of the doubts that the reviewer of s has dismissed.
func (p *Page) learnDismissed(t doc.Type, s *Sample, c Confirmation) (out []hash) {
	for _, f := range c.Fields {
		if doubts := accept.DismissedDoubts(f); len(doubts) > 0 && s.Value(f.Name) != "" && !s.correctsCause(t, f) {
			out = append(out, p.fingerprintDoubts(t, c.Fields, f, doubts)...)
		}
	}
	for _, h := range c.ClearedHolds {
		wasMisread := h.Habit != "" && s.correctsCause(t, doc.Field{Name: h.Field, Type: doc.Money})
		if key := fingerprintHold(h); key != 0 && s.HasValues() && !wasMisread {
			out = append(out, key)
		}
		if h.Warning == doc.WarnKindUnclear && h.Field == "" && len(t.Schema) > 0 && s.HasValues() {
			out = append(out, fingerprintKind(h.Quote))
		}
	}
	return sortedSet(out, len(out))
}

// correctsCause reports whether the reviewer of s corrected the field f or, if f is an amount, any of the totals.
func (s *Sample) correctsCause(t doc.Type, f doc.Field) bool {
	a := amountFieldsOf(t)
	return s.isCorrected(f.Name) || f.Type == doc.Money && slices.ContainsFunc([]string{a.net, a.tax, a.total, a.due}, s.isCorrected)
}

// FindDismissal returns the sample whose reviewer dismissed all present doubts about f with the same cause, or nil. f is
// one of fs, the fields of a document of type t. A later correction of the field takes a dismissal back.
func (m *Match) FindDismissal(t doc.Type, fs []doc.Field, f doc.Field) *Sample {
	doubts := accept.Doubts(f)
	if len(doubts) == 0 || !slices.ContainsFunc(m.Samples, func(s *Sample) bool { return len(s.Dismissed) > 0 }) {
		return nil
	}
	keys := m.page.fingerprintDoubts(t, fs, f, doubts)
	for _, s := range m.Samples {
		if len(keys) == 0 || s.correctsCause(t, f) {
			break
		}
		if containsAll(s.Dismissed, keys) {
			return s
		}
	}
	return nil
}

// DismissedBy returns the names, as in doc.Result.Models, of the samples whose approvals dismiss the hold h. It returns
// nil if there are too few. m may be nil.
func (m *Match) DismissedBy(h doc.ReviewHold) (templates []string) {
	key := fingerprintHold(h)
	if m == nil || !m.Certain || key == 0 {
		return nil
	}
	for _, s := range m.Samples {
		if slices.Contains(s.Dismissed, key) {
			templates = append(templates, ModelPrefix+s.Digest())
		}
		if len(templates) == dismissalsNeeded[h.Warning] {
			return templates
		}
	}
	return nil
}

// LastPageDismissedBy is like DismissedBy for the hold h about a missing last page, which only a reviewer's explicit
// statement dismisses. It searches all samples, so that later reviews in the layout do not displace the statement.
func (m *Match) LastPageDismissedBy(h doc.ReviewHold) (templates []string) {
	if m == nil || m.set == nil || h.Habit == "" {
		return nil
	}
	var newest *Sample
	for _, s := range m.set.samples {
		if s.OptionalLastPage == h.Habit && (newest == nil || newestFirst(s, newest) < 0) && m.hasIssuerAndLayoutOf(s) {
			newest = s
		}
	}
	if newest == nil {
		return nil
	}
	return []string{ModelPrefix + newest.Digest()}
}

// hasIssuerAndLayoutOf reports whether the matched document has the layout of s, and comes from its issuer as far as s
// identifies one.
func (m *Match) hasIssuerAndLayoutOf(s *Sample) bool {
	similar := similarity(s.Words, m.page.fingerprint())
	if s.Supplier != "" {
		return m.Certain && SupplierKey(s.Supplier) == SupplierKey(m.Supplier) && similar >= minSimilarity
	}
	return similar >= minSimilarity && (len(s.Marks) == 0 || m.set.gradeIssuer(s, m.page, m.page.cells(false)) >= weakEvidence)
}

// fingerprintHold returns the fingerprint of h, or 0 if h cannot be dismissed.
func fingerprintHold(h doc.ReviewHold) hash {
	words := fixedWords(h.Quote)
	if h.Warning == doc.WarnTaxRateMismatch || h.Warning == doc.WarnTotalAmongItems {
		words = h.Habit
	}
	if words == "" || dismissalsNeeded[h.Warning] == 0 {
		return 0
	}
	return hashOf(string(h.Warning) + " " + words)
}

// fingerprintDoubts returns a fingerprint for each of the named doubts about f, which is one of fs. It returns nil if
// their cause cannot be dismissed.
func (p *Page) fingerprintDoubts(t doc.Type, fs []doc.Field, f doc.Field, doubts []string) (out []hash) {
	spec, _ := t.Field(f.Name)
	var cause string
	switch {
	case f.Type == doc.Money:
		cause = p.describeAmount(amountFieldsOf(t), doc.Result{Fields: fs}, f, doubts)
	case f.Type == doc.Currency:
		cause = fmt.Sprint(f.Value, p.findCurrencies())
	case f.Type == doc.Name:
		cause = value.Squash(f.Value)
	case spec.Role() == doc.RoleDocumentKind:
		if f.Raw != "" && !doc.IsCreditCode(f.Value) { // without a heading, a credit note could not be told from an invoice
			cause = fmt.Sprint(f.Value, fixedWords(f.Raw), digestsOf(heading.Read(p.text).Lines))
		}
	case f.Box != nil && (f.Type == doc.Date || f.Type == doc.Identifier):
		cause = p.describePlace(f)
	}
	if cause == "" {
		return nil
	}
	for _, doubt := range doubts {
		out = append(out, hashOf(doubt+" "+f.Name+" "+cause+p.describeRival(f, doubt)))
	}
	return out
}

// describePlace returns the label of the number or date f, its format and the words that share its cell. It returns "" if
// f is not on the page.
func (p *Page) describePlace(f doc.Field) string {
	kind := kindOf(f.Type)
	s := firstSpan(p.spansOf(kind).all, func(s *span) bool {
		box := s.row.BoxOf(s.at)
		middle := (box[1] + box[3]) / 2
		return p.pageNumber(s.page) == f.Page && box.Overlaps(*f.Box) && f.Box[1] <= middle && middle <= f.Box[3]
	})
	if s == nil {
		return ""
	}
	label, _ := p.amountLabel(s)
	before, after, _ := strings.Cut(s.row.TextOf(s.row.CellOf(s.at.From)), f.Raw)
	return fmt.Sprint(label, shapeOf(kind, f.Raw), fixedWords(before), shapeOf(textSpan, after), fixedWords(after))
}

// describeRival returns the labels of the value that the page confirms instead of f, if the doubt is about that value.
func (p *Page) describeRival(f doc.Field, doubt string) string {
	var labels []hash
	if doubt == accept.TemplateDisagrees.Code && len(f.Alternatives) > 0 && value.Squash(f.Alternatives[0].Value) != "" {
		for _, o := range p.findValue(f.Type, f.Alternatives[0].Value) {
			labels = append(labels, o.span.label)
		}
	}
	return fmt.Sprint(labels)
}

// describeAmount returns the cause of the doubts about the amount f of res, or "" if the document has arrears. A zero that
// is inferred from a phrase such as "paid by card" depends on that phrase. Any other amount depends on the labels and
// amounts next to the total, apart from priced items. The final check covers the rest of the document.
func (p *Page) describeAmount(a amountFields, res doc.Result, f doc.Field, doubts []string) string {
	amount := func(name string) int64 {
		if field := res.Field(name); field != nil {
			return value.Hundredths(field.Value)
		}
		return 0
	}
	total := amount(a.total)
	if total <= 0 || amount(a.balance) != 0 || amount(a.due) >= total+unit {
		return ""
	}
	names := map[int64]string{amount(a.tax): "tax", amount(a.net): "net"}
	names[amount(a.due)], names[total] = "due", "total"
	names[0] = "zero"
	if isZero(f.Value) && accept.Has(f, accept.Inferred) && fixedWords(f.Raw) != "" && slices.Equal(doubts, []string{accept.Unconfirmed}) {
		return "phrase " + fixedWords(f.Raw)
	}
	var entries []string
	near, _ := p.amountsNear(value.FromMinor(total), value.FromMinor(amount(a.due)))
	for _, s := range near {
		if locale.Has("previous balances", s.row.Text) {
			return ""
		}
		if label, _ := p.amountLabel(s); !isProduct(s) && value.Abs(amountOf(s)) >= unit {
			entries = append(entries, fmt.Sprint(label, " ", cmp.Or(names[amountOf(s)], s.text)))
		}
	}
	slices.Sort(entries)
	if due := amount(a.due); due != 0 && total-due >= unit {
		entries = append(entries, fmt.Sprint("deducted ", total-due))
	}
	return fmt.Sprint([]string{names[amount(a.net)], names[amount(a.tax)], names[amount(a.due)]}, entries)
}

func amountOf(s *span) int64 { return value.Hundredths(format{}.parseAmount(s.text)) }

// fixedWords returns the words of text without the numbers and months, which vary between a supplier's documents.
func fixedWords(text string) string {
	var words strings.Builder
	for w := range strings.FieldsSeq(text) {
		if w = value.Squash(w); !value.IsMonth(w) {
			words.WriteString(wordOf(w))
		}
	}
	return words.String()
}
