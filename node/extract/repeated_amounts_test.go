package extract

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

const taxedRows = "Hire=350.00;Lock=150.00;Subtotal=500.00;VAT 20%=100.00;Total=600.00;"

func hasOpenAmount(r doc.Result) bool {
	return slices.ContainsFunc(r.LooseAmounts, func(a doc.LooseAmount) bool { return a.Role == "" })
}

func TestEqualAmountNeedsFittingLabel(t *testing.T) {
	t.Parallel()
	for row, held := range map[string]bool{
		"Trade-in=400.00": true, "Contra=2,400.00": true, "Insurer pays=2,000.00": true, "Less credit=2,400.00": true,
		"VAT only to pay=400.00": true, "Customer share=400.00": true, "Advance=320": true,
		"Amount due=2,400.00": false, "Please pay=2,400.00": false, "Of which VAT=400.00": false, "Net amount=2,000.00": false,
	} {
		label, amount, _ := strings.Cut(row, "=")
		line := strings.Repeat(" ", 27) + label + strings.Repeat(" ", 27-len(row)) + amount
		got := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, joineryInvoice("below", line))
		if hasOpenAmount(got) != held {
			t.Errorf("%s: got %+v, want held: %v", row, got.LooseAmounts, held)
		}
	}
}

func TestApprovalInFullExplainsRepetitionUnderItsLabel(t *testing.T) {
	t.Parallel()
	const next = "Hire=700.00;Lock=300.00;Subtotal=1000.00;VAT 20%=200.00;Total=1200.00;"
	for _, c := range []struct {
		approvedDue, row string
		held             bool
	}{{"600.00", "Token=200.00", false}, {"600.00", "Trade-in=200.00", true}, {"500.00", "Token=200.00", true}} {
		m := approveBill(t, billOf(taxedRows+"Token=100.00"), "600.00", "", c.approvedDue)
		got := answerWithMemory(t, fixturetest.Type(t, "invoice"), m, billOf(next+c.row))
		if due := fixturetest.Field(got.Fields, "due_total"); due.Accepted == c.held {
			t.Errorf("%+v: got route %s, %+v and %+v", c, got.Route, got.LooseAmounts, due)
		}
	}
}

// On the page alone, these numbers resemble a reference, a conversion, a conditional fee and an included cost.
func TestLearnedLayoutRevealsRivalTotal(t *testing.T) {
	t.Parallel()
	for _, line := range []string{
		"Kindly send      #", "Kindly send the equivalent of      £#.00", "To avoid a late fee, send      £#.00",
		"Including carriage      £#.00",
	} {
		bill := func(amount string) doc.Reading { return joineryInvoice("above", strings.Replace(line, "#", amount, 1)) }
		m := confirmBill(t, bill("2400"),
			"seller_name=Dunstead invoice_number=77120 currency=GBP net_total=2000.00 tax_total=400.00 gross_total=2400.00 due_total=2400.00")
		for amount, held := range map[string]bool{"2400": false, "2650": true, "2150": true} {
			if got := answerWithMemory(t, fixturetest.Type(t, "invoice"), m, bill(amount)); hasOpenAmount(got) != held {
				t.Errorf("%q with %s: got route %s and %+v, want held: %v", line, amount, got.Route, got.LooseAmounts, held)
			}
		}
	}
}
