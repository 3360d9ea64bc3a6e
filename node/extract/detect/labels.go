package detect

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure/heading"
	"github.com/recto-edge/recto/node/extract/structure/notice"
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
			isMarked := strings.HasSuffix(label, "#") || !locale.Is("invoices", label)
			switch reason := labelReasons()[value.Squash(label)]; {
			case label == "":
			case reason == Till && hasAmount, locale.Is("cashiers", label):
				once(Till, receipt, label)
			case reason == DateLabel, reason == NumberLabel && (hasNumber || isMarked && !g.isTitle(row, cell)):
				once(reason, invoice, label)
			case hasAmount && locale.Has("payment methods", label) && !locale.Has("transfers", label):
				once(Payment, receipt, label)
			case value.HasLetters(label, minPartyLetters) && locale.Is("buyers", label), g.addressesBuyer(row, cell, label):
				once(BuyerLabel, invoice, label)
			}
		}
		if at := value.TimeOfDay.FindStringIndex(row.Text); at != nil {
			once(Payment, receipt, row.Text[at[0]:at[1]])
		}
	}
	if at := g.first.Position; at.Of > 0 && locale.Has("pages", at.Text) {
		once(PageNumber, invoice, at.Text)
	}
}

// addressesBuyer reports whether cell, which begins with label, marks the buyer in a way of other scripts than Latin: by
// a label with a translation, or on an invoice by an honorific. Receipts use honorifics too.
func (g *gatherer) addressesBuyer(row *layout.Row, cell layout.Span, label string) bool {
	if !locale.HasNonLatin(row.Text) {
		return false
	}
	own, _, _ := strings.Cut(strings.ReplaceAll(label, "/", "("), "(")
	isInvoice := g.first.Title != nil && g.first.Title.Kind > heading.Bill
	return locale.HasNonLatin(own) && locale.Is("buyers", own) || isInvoice && locale.IsExactly("honorifics", row.Tokens[cell.To-1].Squash)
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

// addDatedTotal records that a page with an invoice number also has the labels of a date and of a total, and an amount.
// It records nothing if a cell may be the title of another kind of document.
func (g *gatherer) addDatedTotal() {
	rows := g.first.Text.Rows
	hasLabelOf := func(names ...string) bool {
		return hasLabel(rows, func(label string) bool {
			return isLabelOf(invoice, label, func(f doc.FieldSpec) bool { return slices.Contains(names, f.Name) })
		})
	}
	isOtherTitle := func(l *heading.Line) bool {
		return notice.IsNonInvoiceTitle(l.Text) && !g.first.Headings.Cites(l.Row, l.At)
	}
	if g.has(NumberLabel) && slices.ContainsFunc(rows, func(r *layout.Row) bool { return heading.HasAmount(r.Text) }) &&
		hasLabelOf("invoice_date") && hasLabelOf("gross_total", "due_total") && !slices.ContainsFunc(g.first.Headings.Cells(), isOtherTitle) {
		g.add(DatedTotal, invoice, "", 0)
	}
}

// addOutline records that a page without a title has the outline of an order or of a delivery note.
func (g *gatherer) addOutline() {
	const headRows = 3
	rows := g.first.Text.Rows
	switch {
	case g.first.Headings.Title != nil || g.has(Title, OwnTitle):
	case hasLabel(rows, isDeliveryLabel) && hasLabel(rows, isQuantityLabel) &&
		!slices.ContainsFunc(rows, func(r *layout.Row) bool { return heading.HasAmount(r.Text) }):
		g.add(Outline, types.DeliveryNote, "", guessConfidence)
	case hasLabel(rows[:min(len(rows), headRows)], isOrderNumberLabel):
		g.add(Outline, types.PurchaseOrder, "", guessConfidence)
	}
}

func isOrderNumberLabel(label string) bool {
	return locale.HasPrefix("order headings", label) && isLabelOf(types.PurchaseOrder, label, func(f doc.FieldSpec) bool { return f.Name == "order_number" })
}

func isQuantityLabel(label string) bool {
	return isLabelOf(types.DeliveryNote, label, func(f doc.FieldSpec) bool { return f.Name == "quantity" })
}

func isItemLabel(label string) bool {
	return isLabelOf(types.DeliveryNote, label, func(f doc.FieldSpec) bool { return f.Name == "quantity" || f.Name == "description" })
}

func isDueLabel(label string) bool {
	return isLabelOf(invoice, label, func(f doc.FieldSpec) bool { return f.Name == "due_date" || f.Name == "due_total" })
}

// isLabelOf reports whether label ends with a label of a field or column of the named built-in type that matches.
func isLabelOf(typeName, label string, matches func(doc.FieldSpec) bool) bool {
	t, _ := types.Find(types.Shipped(), typeName) // a built-in type
	label, isNonLatin := value.Squash(label), locale.HasNonLatin(label)
	endsWith := func(l string) bool {
		return l[0] != '!' && (isNonLatin || !locale.HasNonLatin(l)) && strings.HasSuffix(label, value.Squash(l))
	}
	has := func(f doc.FieldSpec) bool {
		return matches(f) && slices.ContainsFunc(f.Labels, endsWith)
	}
	return slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool { return has(f) || slices.ContainsFunc(f.Columns, has) })
}

func isDeliveryLabel(label string) bool { return locale.Is("other addresses", label) }

// isSupplierLabel reports whether label introduces a seller, but not in the way in which a shop names itself on the
// summary of an order: "From", "Sold by".
func isSupplierLabel(label string) bool {
	return locale.Is("sellers", label) && value.HasLetters(label, minPartyLetters+1) &&
		!locale.Is("sold by", label) && !locale.Is("principals", label)
}

// hasLabel reports whether a cell in rows begins with a label that matches.
func hasLabel(rows []*layout.Row, matches func(string) bool) bool {
	return slices.ContainsFunc(rows, func(row *layout.Row) bool {
		return slices.ContainsFunc(row.Cells, func(cell layout.Span) bool {
			label, _ := leadingLabel(row, cell)
			return label != "" && matches(label)
		})
	})
}
