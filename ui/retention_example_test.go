package ui

import (
	"time"

	"github.com/recto-edge/recto/node/doc"
)

func exampleRetention(frame Frame) Retention {
	return Retention{
		Frame: frame, Error: "no", Admin: true, Two: true, Types: []Option{{Value: "invoice", Text: "Invoice"}}, Countries: []Option{{Value: "DE"}},
		Rules: []RetentionRule{{Type: "invoice", Title: "Invoice", Years: 8, Erase: true, Over: 2, Next: 1, OverTo: "2017-12-31", NextFrom: "2018-01-01", NextTo: "2018-12-31", ErasedAt: time.Now()}, {Type: "receipt", Title: "Receipt", Days: 7, Erase: true, Over: 5, Next: 2, ErasedAt: time.Now()}, {Type: "*", Years: 3}},
		Delayed: []doc.ErasureDelay{
			{Reason: doc.DelayDelivery, Destination: "webhook erp", Documents: 2, Oldest: "w"}, {Reason: doc.DelayFailed, Documents: 1, Oldest: "v"},
			{Reason: doc.DelayProcessing, Documents: 1, Oldest: "u"}, {Reason: doc.DelayReview, Documents: 1, Oldest: "t"},
		},
		Searched: true, Found: []HeldDocument{{ID: "z", Name: "b.pdf", At: time.Now()}}, MoreFound: true,
		Holds: []HeldDocument{{ID: "x", Name: "c.pdf", Reason: "lawsuit", By: "anna", At: time.Now()}}, Waiting: []HeldDocument{{ID: "y", Name: "a.pdf", By: "carl", At: time.Now()}},
	}
}
