package einvoice

import (
	"cmp"
	"math/big"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/read/markup"
)

// Names of the sums that are checked; a field carries those it takes part in.
const (
	checkLines    = "lines=line_total"
	checkNet      = "lines-allowances+charges=net"
	checkGross    = "net+tax=gross"
	checkDue      = "gross-prepaid=due"
	checkTaxes    = "taxes=tax_total"
	checkTax      = "basis*rate=amount"
	checkQuantity = "quantity*price=line_total"
)

var (
	zero     = new(big.Rat)
	one      = big.NewRat(1, 1)
	twoCents = big.NewRat(2, 100)
	hundred  = big.NewRat(100, 1)
)

// check does the sums of the invoice and notes on each field taking part
// whether they hold. What cannot be computed, because a value is missing, is
// not noted at all.
func (b *builder) check() {
	b.checkRows()
	lines, taxes := b.find("line_items"), b.find("taxes")
	line, allow, charge := b.amount("line_total"), cmp.Or(b.amount("allowance_total"), zero), cmp.Or(b.amount("charge_total"), zero)
	net, tax, gross := b.amount("net_total"), b.amount("tax_total"), b.amount("gross_total")
	prepaid, rounding, due := cmp.Or(b.amount("prepaid_total"), zero), cmp.Or(b.amount("rounding"), zero), b.amount("due_total")
	others := cmp.Or(b.amount("third_party_total"), zero) // what the seller collects for somebody else

	if lines != nil {
		b.sum(checkLines, columnSum(lines.Rows, "line_total", true), line, "line_items", "line_total")
	}
	b.sum(checkNet, add(line, neg(allow), charge), net, "line_total", "net_total")
	if taxes != nil {
		b.sum(checkTaxes, columnSum(taxes.Rows, "amount", false), tax, "taxes", "tax_total")
	}
	b.sum(checkGross, add(net, tax, cmp.Or(b.amount("gross_adjustment"), zero)), gross, "net_total", "tax_total", "gross_total")
	b.sum(checkDue, add(gross, neg(prepaid), rounding, others, cmp.Or(b.amount("due_adjustment"), zero)), due, "gross_total", "due_total")
}

// sum compares two amounts, either of which may be unknown (nil), and notes the
// outcome on the named fields.
func (b *builder) sum(check string, got, want *big.Rat, names ...string) {
	if got == nil || want == nil {
		return
	}
	holds := got.Cmp(want) == 0
	if !holds {
		b.warnings = append(b.warnings, doc.NewWarning(doc.WarnEInvoiceSum, check, got.FloatString(b.places()), want.FloatString(b.places())))
	}
	for _, name := range names {
		if f := b.find(name); f != nil {
			accept.Check(f, check, holds)
		}
	}
}

// checkRows checks each tax and each line, as loosely as the official rules do: taxes may
// have been rounded line by line, and prices are rounded before they are written down.
func (b *builder) checkRows() {
	if taxes := b.find("taxes"); taxes != nil {
		for _, row := range taxes.Rows {
			computed := div(mul(cellValue(row, "basis"), cellValue(row, "rate")), hundred)
			checkRow(row, "amount", checkTax, computed, one)
		}
	}
	if lines := b.find("line_items"); lines != nil {
		for _, row := range lines.Rows {
			if cellOf(row, "discount_percent") != nil || cellOf(row, "unit_discount") != nil {
				continue // such discounts may be chained, and the row holds only the first
			}
			per := cmp.Or(cellValue(row, "price_quantity"), one)
			computed := div(mul(cellValue(row, "quantity"), cellValue(row, "unit_price")), per)
			computed = add(computed, neg(cmp.Or(cellValue(row, "allowances"), zero)), cmp.Or(cellValue(row, "charges"), zero))
			checkRow(row, "line_total", checkQuantity, computed, add(twoCents, mul(halfUnit(row), div(cellValue(row, "quantity"), per))))
		}
	}
}

// halfUnit is by how much the price of a line may differ from the one that was reckoned with.
func halfUnit(row []doc.Field) *big.Rat {
	f := cellOf(row, "unit_price")
	if f == nil {
		return new(big.Rat)
	}
	_, part, _ := strings.Cut(f.Value, ".")
	ten := new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(max(2, len(part)))), nil)
	return new(big.Rat).SetFrac(big.NewInt(1), ten.Mul(ten, big.NewInt(2)))
}

func checkRow(row []doc.Field, name, check string, computed, allowed *big.Rat) {
	stated := cellValue(row, name)
	if stated == nil || computed == nil || allowed == nil {
		return
	}
	diff := new(big.Rat).Sub(computed, stated)
	accept.Check(cellOf(row, name), check, diff.Abs(diff).Cmp(new(big.Rat).Abs(allowed)) <= 0)
}

func (b *builder) find(name string) *doc.Field { return cellOf(b.fields, name) }

func (b *builder) amount(name string) *big.Rat { return cellValue(b.fields, name) }

func cellOf(row []doc.Field, name string) *doc.Field {
	for i := range row {
		if row[i].Name == name {
			return &row[i]
		}
	}
	return nil
}

func cellValue(row []doc.Field, name string) *big.Rat {
	f := cellOf(row, name)
	if f == nil {
		return nil
	}
	r, _ := decimal(f.Value)
	return r
}

// columnSum adds up a column; nil when a value is missing. With details, rows
// that only group or inform (EXTENDED profile) are left out, because the lines
// below them count.
func columnSum(rows [][]doc.Field, name string, details bool) *big.Rat {
	var terms []*big.Rat
	for _, row := range rows {
		if kind := cellOf(row, "kind"); !details || kind == nil || kind.Value != "group" && kind.Value != "information" {
			terms = append(terms, cellValue(row, name))
		}
	}
	return add(terms...)
}

// total adds amounts up; "" when there are none or one is not a decimal.
func (b *builder) total(amounts []*markup.Node) string {
	terms := make([]*big.Rat, len(amounts))
	for i, a := range amounts {
		terms[i], _ = decimal(a.Value())
	}
	if sum := add(terms...); sum != nil && len(amounts) > 0 {
		return sum.FloatString(b.places())
	}
	return ""
}

// The arithmetic below passes an unknown operand (nil) on.

func add(terms ...*big.Rat) *big.Rat {
	sum := new(big.Rat)
	for _, t := range terms {
		if t == nil {
			return nil
		}
		sum.Add(sum, t)
	}
	return sum
}

func neg(r *big.Rat) *big.Rat {
	if r == nil {
		return nil
	}
	return new(big.Rat).Neg(r)
}

func mul(a, b *big.Rat) *big.Rat {
	if a == nil || b == nil {
		return nil
	}
	return new(big.Rat).Mul(a, b)
}

func div(a, b *big.Rat) *big.Rat {
	if a == nil || b == nil || b.Sign() == 0 {
		return nil
	}
	return new(big.Rat).Quo(a, b)
}
