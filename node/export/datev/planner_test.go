package datev

import (
	"encoding/csv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/result/identity"
)

// books records a series of batches that each contain only new invoices.
type books struct {
	set                doc.Datev
	exported, replaced map[doc.ID]bool
	rows               [][]string
}

func newBooks(set doc.Datev) *books {
	return &books{set: set, exported: map[doc.ID]bool{}, replaced: map[doc.ID]bool{}}
}

// exportNew adds a batch of those docs that are new, and returns the reasons for the ones that it leaves out.
func (b *books) exportNew(t *testing.T, docs ...doc.Record) map[doc.ID]booking.Reason {
	t.Helper()
	w, err := NewWriter(doc.ByFacts{}, b.set)
	if err != nil {
		t.Fatal(err)
	}
	p := w.NewPlanner()
	for _, r := range docs {
		if b.exported[r.ID] {
			p.AddExported(r, true)
			continue
		}
		p.Add(r, identity.NewHasher(nil).Of(r), b.replaced[r.ID])
	}
	left := map[doc.ID]booking.Reason{}
	decided := p.Decide()
	for _, e := range decided {
		id, why := e.ID, e.Why
		b.exported[id], b.replaced[id] = why == "", why == booking.Replaced
		if why == "" {
			continue
		}
		if left[id] = why; Explain(why) == "" {
			t.Errorf("the reason %q has no text", why)
		}
	}
	file, err := w.File(decided)
	if err != nil {
		t.Fatal(err)
	}
	r := csv.NewReader(strings.NewReader(string(file)))
	r.Comma, r.FieldsPerRecord = ';', -1
	rows, err := r.ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	b.rows = append(b.rows, rows[2:]...)
	return left
}

// The balances hold in whatever order the documents arrive and wherever the month is cut into batches.
func TestMonthBalancesInSeveralBatches(t *testing.T) {
	t.Parallel()
	reasonsSeen := map[booking.Reason]bool{}
	for seed := range uint64(100) {
		month, set := mixedMonth()
		random := testenv.Rand(t, seed, 1)
		random.Shuffle(len(month), func(i, j int) { month[i], month[j] = month[j], month[i] })
		b, owed := newBooks(set), map[doc.ID]int64{}
		var arrived []doc.Record
		for _, m := range month {
			arrived, owed[m.record.ID] = append(arrived, m.record), m.owed
			if random.IntN(3) == 0 {
				b.exportNew(t, arrived...)
			}
		}
		left := b.exportNew(t, arrived...)
		// Of two documents for the same debt, the one that is left out adds only the difference.
		if left["R7"] != "" {
			owed["R6"], owed["R7"] = 750890, owed["R7"]-750890
		}
		if left["R9"] != "" {
			owed["R11"], owed["R9"] = owed["R9"], 0
		}
		want := map[string]int64{}
		for _, m := range month {
			why := left[m.record.ID]
			if reasonsSeen[why] = true; why == "" {
				want[m.account] += owed[m.record.ID]
			}
			if why != "" && m.why == "" && why != booking.OriginalExported && why != booking.FinalExported {
				t.Errorf("seed %d: %s is left out as %q", seed, m.record.ID, why)
			}
		}
		if d := cmp.Diff(want, balances(b.rows)); d != "" {
			t.Fatalf("seed %d: %s", seed, d)
		}
	}
	for _, why := range []booking.Reason{booking.OriginalExported, booking.FinalExported, booking.Replaced, booking.DepositDeducted} {
		if !reasonsSeen[why] {
			t.Errorf("no seed produced the reason %q", why)
		}
	}
}

func TestInvoicesRelatedToEarlierBatches(t *testing.T) {
	t.Parallel()
	invoice := func(id string, euros int, fields ...string) doc.Record {
		return eInvoice(id, "380", at19(euros), fields...)
	}
	type docs = []doc.Record
	type reasons = map[doc.ID]booking.Reason
	a, correction := invoice("A", 100), eInvoice("C", "384", at19(200), "preceding_invoice=A")
	refund := eInvoice("G", "381", at19(100), "preceding_invoice=A")
	for name, c := range map[string]struct {
		first, second docs
		want          reasons
	}{
		"credit note":            {docs{a}, docs{a, refund}, reasons{}},
		"correction":             {docs{a}, docs{a, correction}, reasons{"C": booking.OriginalExported}},
		"correction erased":      {docs{a, correction}, docs{a}, reasons{"A": booking.Replaced}},
		"second correction":      {docs{a, correction}, docs{a, eInvoice("D", "384", at19(300), "preceding_invoice=A")}, reasons{"A": booking.Replaced, "D": booking.Correction}},
		"refund of the replaced": {docs{a, correction}, docs{a, correction, refund}, reasons{"A": booking.Replaced, "G": booking.Correction}},
		"refund exported first":  {docs{refund}, docs{a, correction, refund}, reasons{"C": booking.Correction}},
		"another company":        {docs{a}, docs{a, addressedTo(invoice("B", 200), south, south, "DE999121210")}, reasons{"B": NoCompanyChosen}},
		"another year":           {nil, docs{invoice("B", 1, "invoice_date=2025-12-31"), invoice("D", 1, "invoice_date=")}, reasons{"B": booking.OutsideYear, "D": booking.OutsideYear}},
	} {
		b := newBooks(monthSettings())
		b.exportNew(t, c.first...)
		if d := cmp.Diff(c.want, b.exportNew(t, c.second...)); d != "" {
			t.Errorf("%s: %s", name, d)
		}
	}
}
