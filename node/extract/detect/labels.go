package detect

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/rules/heading"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
)

// Limits on the labels that count as evidence.
const (
	maxLabelWords   = 5
	minPartyLetters = 4 // "To" and "An" also begin other phrases
)

// labelReasons maps the squashed labels of the built-in invoice and receipt to the evidence that they are. Of the labels
// of an invoice, only those count that name it: "Invoice No.", but not "Document No.".
var labelReasons = sync.OnceValue(func() map[string]string {
	out := map[string]string{}
	for _, source := range []struct{ typeName, field, reason string }{
		{receipt, "change", Till}, {invoice, "invoice_date", DateLabel}, {invoice, "invoice_number", NumberLabel},
	} {
		t, _ := types.Find(types.Shipped(), source.typeName) // a built-in type
		spec, _ := t.Field(source.field)
		for _, label := range spec.Labels {
			if !strings.HasPrefix(label, "!") && (source.typeName == receipt || heading.NamesInvoice(label)) {
				out[value.Squash(label)] = source.reason
			}
		}
	}
	return out
})

// addLabels records the first label of each kind on the first page, and its page number.
func (g *gatherer) addLabels() {
	once := func(reason, typeName, quote string) {
		if !g.has(reason) {
			g.add(reason, typeName, quote, 0)
		}
	}
	for _, row := range g.first.Text.Rows {
		hasAmount := heading.HasAmount(row.Text)
		for _, cell := range row.Cells {
			label, hasNumber := leadingLabel(row, cell)
			switch reason := labelReasons()[value.Squash(label)]; {
			case label == "":
			case reason == Till && hasAmount, locale.Is("cashiers", label):
				once(Till, receipt, label)
			case reason == DateLabel, reason == NumberLabel && (hasNumber || !locale.Is("invoices", label) && !g.isTitle(row, cell)):
				once(reason, invoice, label)
			case hasAmount && locale.Has("payment methods", label) && !locale.Has("transfers", label):
				once(Payment, receipt, label)
			case value.HasLetters(label, minPartyLetters) && locale.Is("buyers", label):
				once(BuyerLabel, invoice, label)
			}
		}
		if at := value.TimeOfDay.FindStringIndex(row.Text); at != nil {
			once(Payment, receipt, row.Text[at[0]:at[1]])
		}
	}
	if at := g.first.Position; at.Of > 0 && locale.Has("pages", at.text) {
		once(PageNumber, invoice, at.text)
	}
}

func (g *gatherer) isTitle(row *layout.Row, cell layout.Span) bool {
	return g.first.Title != nil && g.first.Title.Row == row && g.first.Title.At == cell
}

// leadingLabel returns the words of a cell before its first colon or number, or "" if they are too many for a label.
// hasNumber reports whether a number follows them.
func leadingLabel(row *layout.Row, cell layout.Span) (label string, hasNumber bool) {
	end := cell.From
	for end < cell.To && !value.HasDigit(row.Tokens[end].Text) {
		if end++; strings.Contains(row.Tokens[end-1].Text, ":") {
			break
		}
	}
	if end == cell.From || end-cell.From > maxLabelWords {
		return "", false
	}
	label, _, _ = strings.Cut(row.TextOf(layout.Span{From: cell.From, To: end}), ":")
	return strings.TrimSpace(label), end < cell.To && value.HasDigit(row.Tokens[end].Text)
}

// hasLabel reports whether a cell of the first page begins with a label from the given word list.
func (g *gatherer) hasLabel(list locale.Kind) bool {
	return slices.ContainsFunc(g.first.Text.Rows, func(row *layout.Row) bool {
		return slices.ContainsFunc(row.Cells, func(cell layout.Span) bool {
			label, _ := leadingLabel(row, cell)
			return label != "" && locale.Is(list, label)
		})
	})
}
