package batches

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting"
)

const (
	firstUUID  = "11111111-2222-4333-8444-55555555555a"
	secondUUID = "11111111-2222-4333-8444-55555555555b"
)

// numbered returns an invoice of 100.00 with the number RE-2026-0077, unless fields has other values.
func numbered(id doc.ID, fields ...string) doc.Record {
	return invoice(id, "100.00", append(fields, "invoice_number=RE-2026-0077")...)
}

func answered(r doc.Record, answer doc.DuplicateDecision, other doc.ID) doc.Record {
	r.Twins = append(r.Twins, doc.Duplicate{ID: other, Answer: answer})
	return r
}

// erase erases a document as the node does.
func (f fixture) erase(id doc.ID) {
	f.t.Helper()
	if err := f.BeforeErase(f.t.Context(), id); err != nil {
		f.t.Fatal(err)
	}
	f.docs.put(doc.Record{Arrival: doc.Arrival{ID: id}, State: doc.StateErased})
}

// createLegacy stores a CSV batch without identities, as 0.9.0 does.
func (f fixture) createLegacy() {
	f.t.Helper()
	ctx := f.t.Context()
	p, err := f.newPlan(ctx, doc.Query{}, newCSV, false)
	if err != nil {
		f.t.Fatal(err)
	}
	p.manifest.Identities = nil
	encoded, _ := json.Marshal(p.manifest)
	h := header{Batch: accounting.Batch{Number: p.number, Format: newCSV.Format}, ManifestKey: Prefix + "old/manifest-" + hexDigest(encoded) + ".json"}
	if err := (blob.ByteStore{Store: f.cfg.Store}).Put(ctx, h.ManifestKey, encoded); err != nil {
		f.t.Fatal(err)
	}
	if err := setting.New[header](f.state, stateKind, strconv.Itoa(h.Number)).Put(ctx, h, 0); err != nil {
		f.t.Fatal(err)
	}
}

// expectNext checks the invoices and omissions that another node plans for the next batch.
func (f fixture) expectNext(what, want string) {
	f.t.Helper()
	if p := f.otherNode().preview(); summarise(p.Invoices, p.Omitted, nil) != want {
		f.t.Errorf("%s: the next batch is %q, want %q", what, summarise(p.Invoices, p.Omitted, nil), want)
	}
}

// inBothReleases runs test with a function that creates a current batch, and with one that creates a batch of 0.9.0.
func inBothReleases(t *testing.T, test func(t *testing.T, create func(fixture))) {
	t.Run("current", func(t *testing.T) { test(t, func(f fixture) { f.create(newCSV) }) })
	t.Run("0.9.0", func(t *testing.T) { test(t, fixture.createLegacy) })
}

func TestBookedOnceWhateverHappensToTheDocument(t *testing.T) {
	t.Parallel()
	split := func(f fixture) {
		f.docs.put(doc.Record{Arrival: doc.Arrival{ID: "a"}, State: doc.StateDone, Children: []doc.ID{"b"}, Result: &doc.Result{}})
	}
	retype := func(f fixture) {
		receipt := numbered("a")
		receipt.Result.Type = "receipt"
		f.docs.put(receipt)
	}
	join := func(f fixture) {
		part := inState(numbered("a"), doc.StateFailed)
		part.Replaced = true
		f.docs.put(part)
	}
	correct := func(f fixture) { f.docs.put(numbered("a", "invoice_number=X-9", "gross_total=7.00")) }
	erase := func(f fixture) { f.erase("a") }
	inBothReleases(t, func(t *testing.T, create func(fixture)) {
		for name, steps := range map[string][]func(fixture){
			"unchanged": nil, "split": {split}, "joined": {join}, "retyped": {retype}, "corrected": {correct}, "erased": {erase},
			"split and erased": {split, erase}, "corrected and erased": {correct, erase},
			"reprocessing": {func(f fixture) { f.docs.put(doc.Record{Arrival: doc.Arrival{ID: "a"}, State: doc.StateQueued}) }},
		} {
			f := newFixture(t, numbered("a"))
			create(f)
			for _, step := range steps {
				step(f)
			}
			f.docs.put(numbered("b"), numbered("c", "invoice_number=RE 2026/77", "seller_name=KRANICH GmbH"))
			want := "b:original_exported c:original_exported"
			if strings.HasPrefix(name, "corrected") {
				f.docs.put(numbered("d", "invoice_number=X-9", "gross_total=7.00"))
				want += " d:original_exported"
			}
			f.expectNext(name, want)
			if found := f.objects("2026-0077"); strings.Contains(name, "erased") && len(found) > 1 { // Purge deletes the file
				t.Errorf("%s: the number remains in %v", name, found)
			}
		}
	})
}

func TestWhatMatchesAnErasedInvoice(t *testing.T) {
	t.Parallel()
	const otherValues = "invoice_date=2026-12-01 gross_total=5.00"
	for _, c := range []struct {
		first, second string
		repeated      bool
	}{
		{"", "invoice_number=RE-2026-77-1", true},
		{"", "invoice_number=0077/RE/2026", true},
		{"", "invoice_number=", true},
		{"invoice_number=", "", true},
		{"", otherValues, true},
		{"", "invoice_date=2027-01-04", true},
		{"seller_vat_id=DE136695976", "seller_vat_id=DE136695976 seller_name=Reiher", true},
		{"seller_vat_id=DE136695976", "", true},
		{"invoice_series=A invoice_number=100", "invoice_number=A-100", true},
		{"invoice_series=A invoice_number=100", "invoice_number=100", true},
		{"invoice_number=A-100", "invoice_series=A invoice_number=100", true},
		{"fiscal_id=" + firstUUID, "invoice_number=5 seller_name=Reiher fiscal_id=" + strings.ToUpper(firstUUID), true},
		{"fiscal_id=NFe" + strings.Repeat("3", 44), "invoice_number=5 seller_name=Reiher fiscal_id=" + strings.Repeat("3", 44), true},
		{"fiscal_id=NFe" + strings.Repeat("3", 43), "invoice_number=5 seller_name=Reiher fiscal_id=" + strings.Repeat("3", 43), false},
		{"", "invoice_number=RE-2026-0078", false},
		{"", "type_code=381", false},
		{"", "gross_total=-100.00", false},
		{"", "seller_name=Reiher", false},
		{"seller_vat_id=DE136695976", "seller_vat_id=DE811907980", false},
		{"invoice_number=1", "invoice_number=1 invoice_date=2027-01-04", false},
		{"invoice_number=", "invoice_number= " + otherValues, false},
		{"invoice_series=A invoice_number=100", "invoice_series=B invoice_number=100", false},
		{"invoice_series=A invoice_number=100", "invoice_number=B-100", false},
	} {
		f := newFixture(t, numbered("a", strings.Fields(c.first)...))
		f.create(newCSV)
		f.erase("a")
		f.docs.put(numbered("b", strings.Fields(c.second)...))
		f.expectNext(fmt.Sprint(c), map[bool]string{true: "b:original_exported", false: "b"}[c.repeated])
	}
}

func TestReviewersAnswers(t *testing.T) {
	t.Parallel()
	rejected := func(r doc.Record) doc.Record {
		r.State, r.Reason = doc.StateFailed, &doc.Error{Detail: doc.DetailRejected}
		return r
	}
	a, later := numbered("a"), []string{"invoice_date=2026-12-01", "gross_total=5.00"}
	type docs = []doc.Record
	for name, c := range map[string]struct {
		first  docs
		erased doc.ID
		second docs
		want   string
	}{
		"different invoice":         {docs{a}, "a", docs{answered(numbered("b"), doc.TwinAnother, "a")}, "b"},
		"answer on the erased one":  {docs{answered(a, doc.TwinAnother, "b")}, "a", docs{numbered("b")}, "b"},
		"answer about a copy":       {docs{a}, "a", docs{numbered("b"), answered(numbered("c"), doc.TwinAnother, "b")}, "c b:original_exported"},
		"answer about a third":      {docs{a}, "a", docs{answered(numbered("b"), doc.TwinAnother, "a"), answered(numbered("c"), doc.TwinAnother, "b")}, "b c:original_exported"},
		"copy with another number":  {docs{a}, "a", docs{answered(invoice("b", "3.00"), doc.TwinSame, "a")}, "b:original_exported"},
		"replaced in review":        {docs{a}, "", docs{rejected(a), answered(invoice("b", "3.00"), doc.TwinCorrection, "a")}, "b:original_exported"},
		"exported copy rejected":    {docs{a}, "", docs{answered(rejected(a), doc.TwinSame, "b"), invoice("b", "3.00")}, "b:original_exported"},
		"reissued after rejection":  {docs{a}, "", docs{rejected(a), numbered("b", later...)}, "b:original_exported"},
		"correction of a copy":      {docs{a}, "a", docs{rejected(numbered("b")), answered(invoice("c", "3.00"), doc.TwinCorrection, "b")}, "b:rejected c:original_exported"},
		"review asked no question":  {docs{a}, "", docs{numbered("b", later...)}, "b"},
		"supplier reuses a number":  {docs{a, numbered("b", "invoice_date=2026-10-01")}, "a", docs{numbered("c", later...)}, "c"},
		"copy of a replaced one":    {docs{rejected(a), answered(invoice("b", "3.00"), doc.TwinCorrection, "a")}, "a", docs{numbered("c")}, "c:original_exported"},
		"other padding in a batch":  {nil, "", docs{a, numbered("b", "invoice_number=RE-2026-77")}, "a b:duplicate"},
		"distinct within one batch": {nil, "", docs{a, answered(numbered("b"), doc.TwinAnother, "a")}, "a b"},
		"answer about a copy without a number": {
			docs{a}, "a", docs{numbered("b", "invoice_number="), answered(numbered("c"), doc.TwinAnother, "b")},
			"b:original_exported c:original_exported",
		},
		"answer about a copy with a part of the number": {
			docs{a}, "a", docs{numbered("b", "invoice_number=2026-77"), answered(numbered("c"), doc.TwinAnother, "b")},
			"b:original_exported c:original_exported",
		},
		"no document has a number": {
			docs{numbered("a", "invoice_number=")}, "a",
			docs{numbered("b", "invoice_number="), answered(numbered("c", "invoice_number="), doc.TwinAnother, "b")},
			"b:original_exported c:original_exported",
		},
		"correction of a document without a number": {
			nil, "", docs{rejected(numbered("a", "invoice_number=")), answered(numbered("b"), doc.TwinCorrection, "a"), invoice("c", "100.00")},
			"b c a:rejected",
		},
		"replaced twice": {
			docs{a}, "",
			docs{rejected(a), answered(rejected(invoice("b", "2.00")), doc.TwinCorrection, "a"), answered(invoice("c", "3.00"), doc.TwinCorrection, "b")},
			"b:rejected c:original_exported",
		},
	} {
		f := newFixture(t, c.first...)
		if c.first != nil {
			f.create(newCSV)
		}
		if c.erased != "" {
			f.erase(c.erased)
		}
		f.docs.put(c.second...)
		f.expectNext(name, c.want)
	}
}

// A revision in which the number was not read must not make an invoice match all others with its date and total.
func TestRevisionWithoutNumber(t *testing.T) {
	t.Parallel()
	f := newFixture(t, numbered("a"))
	f.create(newCSV)
	f.docs.put(numbered("a", "invoice_number="))
	f.erase("a")
	f.docs.put(numbered("b"), numbered("c", "invoice_number="), numbered("d", "invoice_number=RE-2026-0078"))
	f.expectNext("erased without its number", "d b:original_exported c:original_exported")
}

func TestIdentitiesBelongToOneFormat(t *testing.T) {
	t.Parallel()
	f := newFixture(t, numbered("a"))
	f.create(newCSV)
	f.erase("a")
	f.docs.put(numbered("b"))
	if p := f.preview(); len(p.Omitted) != 1 || p.Omitted[0].Original != "a" {
		t.Errorf("the omissions are %+v, want one that names the erased document", p.Omitted)
	}
	for _, req := range []accounting.BatchRequest{{Format: doc.ExportLines}, {Format: doc.ExportCSV, All: true}} {
		if b := f.create(req); b.Documents != 1 {
			t.Errorf("%+v has %d documents, want the copy", req, b.Documents)
		}
	}
}

func TestReplacementByFiscalID(t *testing.T) {
	t.Parallel()
	original := func(id doc.ID) doc.Record { return numbered(id, "fiscal_id="+firstUUID) }
	replacement := func(id doc.ID) doc.Record {
		return invoice(id, "80.00", "type_code=384", "fiscal_id="+secondUUID, "preceding_invoice="+strings.ToUpper(firstUUID))
	}
	second := func(id doc.ID) doc.Record {
		return invoice(id, "70.00", "type_code=384", "preceding_invoice="+secondUUID)
	}
	newFixture(t, original("a"), replacement("b")).expectNext("original first", "b a:replaced")
	newFixture(t, original("a"), replacement("b"), second("c")).expectNext("replaced twice", "c a:replaced b:replaced")
	newFixture(t, original("c"), replacement("b"), second("a")).expectNext("replaced twice, last first", "a b:replaced c:replaced")
	newFixture(t, inState(original("a"), doc.StateFailed), answered(replacement("b"), doc.TwinCorrection, "a")).expectNext("in review", "b a:failed")

	f := newFixture(t, original("a"))
	f.create(newCSV)
	f.docs.put(replacement("b"))
	f.expectNext("original exported", "b:original_exported")

	inBothReleases(t, func(t *testing.T, create func(fixture)) {
		f := newFixture(t, replacement("a"))
		f.expectNext("replacement alone", "a:correction")
		f.docs.put(original("b"))
		f.expectNext("replacement first", "a b:replaced")
		create(f)
		f.erase("b")
		f.docs.put(original("c"))
		f.expectNext("copy of the replaced invoice", "c:original_exported")
	})
}

func TestCorrectionLeavesOtherSeriesAlone(t *testing.T) {
	t.Parallel()
	f := newFixture(t, numbered("a", "invoice_series=A", "invoice_number=100"), invoice("b", "80.00", "type_code=384", "preceding_invoice=100"))
	f.create(newCSV)
	f.docs.put(numbered("c", "invoice_series=B", "invoice_number=100"))
	f.expectNext("B-100", "c a:replaced")
}

func TestSupplements(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "1.00"), invoice("b", "2.00"), invoice("c", "3.00"))
	f.createLegacy()
	f.state.FailWrites(doc.Errorf(doc.Unavailable, "no quorum"))
	if err := f.BeforeErase(t.Context(), "a"); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("an erasure whose identity cannot be stored: %v", err)
	}
	f.state.FailWrites(nil)
	if err := f.Sweep(t.Context()); err != nil {
		t.Fatal(err)
	}
	f.docs.put(inState(invoice("a", "1.00"), doc.StateErased)) // by a node of 0.9.0
	f.erase("b")
	f.docs.put(invoice("d", "1.00", "invoice_number=No-a"))
	f.expectNext("after the sweep", "d:original_exported")
	sets := f.state.List(supplementKind)
	if len(sets) != 1 {
		t.Fatalf("there are %d supplements, want one for the whole batch", len(sets))
	}
	for digest := range sets {
		if err := f.cfg.Store.Delete(t.Context(), supplementPrefix+digest+".json"); err != nil {
			t.Fatal(err)
		}
	}
	f = f.otherNode()
	if _, err := f.Preview(t.Context(), doc.Query{}, newCSV); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("a preview although identities are lost: %v", err)
	}
	f.erase("c")
}

// A restore from another cluster brings a second key, which may sort before the node's own.
func TestSeveralKeys(t *testing.T) {
	t.Parallel()
	f := newFixture(t, invoice("a", "1.00"))
	f.create(newCSV)
	if err := setting.New[[]byte](f.state, hashKeyKind, "0").Put(t.Context(), []byte("another key"), 0); err != nil {
		t.Fatal(err)
	}
	f.docs.put(invoice("b", "2.00"))
	f.create(newCSV)
	f.erase("a")
	f.erase("b")
	f.docs.put(invoice("c", "1.00", "invoice_number=No-a"), invoice("d", "2.00", "invoice_number=No-b"))
	f.expectNext("two keys", "c:original_exported d:original_exported")
}
