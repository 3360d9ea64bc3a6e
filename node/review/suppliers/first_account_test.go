package suppliers

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/identity"
)

func withReview(r doc.Record, review doc.Review) doc.Record {
	review.Type = doc.TypeBooked
	r.Review = &review
	return r
}

func TestFirstAccount(t *testing.T) {
	t.Parallel()
	const old, next = "iban=" + oldAccount, "iban=" + newAccount
	unreviewed := bill(1, ankerName, old)
	approved, unchecked := withReview(unreviewed, doc.Review{}), withReview(unreviewed, doc.Review{})
	unchecked.PaymentUnchecked = true
	for name, c := range map[string]struct {
		before []doc.Record
		next   doc.Record
		want   doc.ReasonCode
	}{
		"new supplier":              {nil, bill(9, ankerName, old), doc.ReasonFirstAccount},
		"no name":                   {nil, bill(9, "", old), doc.ReasonFirstAccount},
		"no account":                {nil, bill(9, ankerName), ""},
		"direct debit":              {nil, bill(9, ankerName, old, "payment_method=direct_debit"), ""},
		"already paid":              {nil, bill(9, ankerName, old, "payment_method=none"), ""},
		"approved before":           {[]doc.Record{approved}, bill(9, ankerName, old), ""},
		"finished without review":   {[]doc.Record{unreviewed}, bill(9, ankerName, old), doc.ReasonFirstAccount},
		"that invoice, reprocessed": {[]doc.Record{unreviewed}, unreviewed, ""},
		"approved in bulk":          {[]doc.Record{withReview(unreviewed, doc.Review{InBulk: true})}, bill(9, ankerName, old), doc.ReasonFirstAccount},
		"only corrected":            {[]doc.Record{withReview(unreviewed, doc.Review{Unapproved: true})}, bill(9, ankerName, old), doc.ReasonFirstAccount},
		"approved without checks":   {[]doc.Record{unchecked}, bill(9, ankerName, old), doc.ReasonFirstAccount},
		"approved as paid": {
			[]doc.Record{withReview(bill(1, ankerName, old, "payment_method=none"), doc.Review{})}, bill(9, ankerName, old), doc.ReasonFirstAccount,
		},
		"unconfirmed beside confirmed": {[]doc.Record{approved, bill(2, ankerName, next)}, bill(9, ankerName, next), doc.ReasonNewAccount},
		"similar name":                 {[]doc.Record{approved}, bill(9, "Anker Werkzeuge Nord KG", next), doc.ReasonSimilarSupplier},
		"similar name, seen before": {
			[]doc.Record{approved, bill(2, "Anker Werkzeuge Nord KG", next)}, bill(9, "Anker Werkzeuge Nord KG", next), doc.ReasonSimilarSupplier,
		},
		"similar name, same account": {[]doc.Record{approved}, bill(9, "Anker Werkzeuge Nord KG", old), ""},
		"other name":                 {[]doc.Record{approved}, bill(9, "Brise Werkzeuge KG", next), doc.ReasonFirstAccount},
	} {
		b, _, _ := officeBooks(t)
		for _, r := range c.before {
			b.Changed(r)
		}
		if got := b.Findings(c.next); c.want == "" && len(got) > 0 || c.want != "" && (len(got) != 1 || got[0].Code != c.want) {
			t.Errorf("%s: got %v, want %q", name, got, c.want)
		}
	}
}

func TestSimilarSupplier_OutlastsTheDecision(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.record(withReview(bill(1, ankerName, "iban="+oldAccount), doc.Review{}))
	r := settle(t, f.Service, f.node, invoice(2, "Anker Werkzeuge Nord KG", "17", "2026-03-11", "5.00", with("iban", newAccount)))
	if q := f.Account(r); !r.HasReason(doc.ReasonSimilarSupplier) || q == nil || q.Resembles == nil {
		t.Errorf("the invoice waits for %v with the question %+v", r.ReviewReasons, q)
	}
}

func TestSimilarNames(t *testing.T) {
	t.Parallel()
	for known, names := range map[string]map[string]bool{
		"Brindlow Ltd": {
			"Brindlow UK Ltd": true, "The Brindlow Ltd": true, "Brindlow-Europe GmbH": true, "Brindlovv Ltd": true, "Br1ndl0w Ltd": true,
			"Вrindlоw Ltd": true, "Brindlew Ltd": true, "Brindlovv UK Ltd": true, "Brindle Supplies Ltd": false, "Barlow Ltd": false,
		},
		"Corm AG":                 {"Corrn AG": true, "Cork AG": false},
		"Quellmoor Logistik GmbH": {"Quellmoor GmbH": true, "Sandmoor Logistik GmbH": false, "Quellmoor Verlag GmbH": false},
	} {
		b, _, _ := officeBooks(t)
		b.Changed(bill(1, known, "iban="+oldAccount))
		for name, want := range names {
			if q := b.Account(bill(2, name, "iban="+newAccount)); (q != nil && q.Resembles != nil && q.Resembles.Name == known) != want {
				t.Errorf("%q beside %q: got %+v, want a resemblance: %t", name, known, q, want)
			}
		}
	}
}

func TestFraudMark_MatchesEveryNotation(t *testing.T) {
	t.Parallel()
	h := identity.NewHasher([]byte("key"))
	text, _ := h.OfAccount(oldAccount).MarshalText()
	var erased erasedDocuments
	erased.add("a", tombstone{ErasedHashes: doc.ErasedHashes{Account: string(text)}})
	for account, want := range map[string]doc.ID{oldAccount: "a", oldDomestic: "a", newAccount: "", "DE12500105170532013000": ""} {
		if got := erased.findMark([]*identity.Hasher{h}, account, nil); got != want {
			t.Errorf("%s: got %q, want %q", account, got, want)
		}
	}
}
