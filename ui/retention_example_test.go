package ui

import "time"

func exampleRetention(frame Frame) Retention {
	return Retention{
		Frame: frame, Error: "no", Admin: true, Two: true, Types: []Option{{Value: "invoice", Text: "Invoice"}}, Countries: []Option{{Value: "DE"}},
		Rules:    []RetentionRule{{Type: "invoice", Title: "Invoice", Years: 8, Erase: true, Over: 2, Next: 1, OverTo: "2017-12-31", NextFrom: "2018-01-01", NextTo: "2018-12-31", ErasedAt: time.Now()}, {Type: "*", Years: 3}},
		Searched: true, Found: []HeldDocument{{ID: "z", Name: "b.pdf", At: time.Now()}}, MoreFound: true,
		Holds: []HeldDocument{{ID: "x", Name: "c.pdf", Reason: "lawsuit", By: "anna", At: time.Now()}}, Waiting: []HeldDocument{{ID: "y", Name: "a.pdf", By: "carl", At: time.Now()}},
	}
}
