package identity

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func invoice(id doc.ID, number, total string) doc.Record {
	return doc.Record{Arrival: doc.Arrival{ID: id}, Result: &doc.Result{Type: doc.TypeBooked, Fields: []doc.Field{
		{Name: "seller_name", Value: "Kranich GmbH"}, {Name: "seller_vat_id", Value: "DE136695976"}, {Name: "invoice_number", Value: number},
		{Name: "invoice_date", Value: "2026-11-09"}, {Name: "gross_total", Value: total},
	}}}
}

// Stored batches hold these hashes. A release may add hashes, but must still compute the old ones.
func TestStoredIdentityStillMatches(t *testing.T) {
	t.Parallel()
	const text = "ChOGYlYv+YMLWtoF4Ld+iR4mNX7PAcP7J9VgndHtrHssAoDt93aWUjEXOuyIP+38Ms3G66h+aDQ50L801rNEiDzG87NUa9BWPO2zn4GdsSBn8yUQJ67yqm/p" +
		"lpMPT8wAd4TM2xvOSnF6oZi2RLo5IrnVRCeF+gdY1TrSUQb8w7b7RDOnjwJHCQ"
	var stored Identity
	current := NewHasher([]byte("key")).Of(invoice("a", "RE-2026-0077", "119.00"))
	if err := stored.UnmarshalText([]byte(text)); err != nil || !current.Includes(stored) {
		encoded, _ := current.MarshalText()
		t.Errorf("the identity is %s: %v", encoded, err)
	}
}

func TestHashesRevealNoSharedValue(t *testing.T) {
	t.Parallel()
	id := NewHasher([]byte("key")).Of(invoice("a", "RE-1", "119.00"))
	for name, other := range map[string]Identity{
		"another key":            NewHasher([]byte("other")).Of(invoice("a", "RE-1", "119.00")),
		"same supplier and date": NewHasher([]byte("key")).Of(invoice("b", "RE-2", "5.00")),
	} {
		if slices.ContainsFunc(other, func(h Hash) bool { return slices.Contains(id, h) }) {
			t.Errorf("%s: the identities share a hash", name)
		}
	}
}
