package extract_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

func TestUncertainWordsOfTesseract(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		seller     string
		confidence float64
		doubted    bool
	}{{"עוגן Tools Ltd", 0.6, true}, {"Mỏ Neo Tools Ltd", 0.6, true}, {"עוגן Tools Ltd", 0.93, false}, {"Anker Tools Ltd", 0.6, false}} {
		reading := scannedInvoice(c.seller, "20412")
		words := reading.Pages[0].Words
		words[slices.IndexFunc(words, func(w doc.Word) bool { return w.Text == "20412" })].Confidence = c.confidence
		r := answerAs(t, "invoice", reading)
		if f := r.Field("invoice_number"); f == nil || accept.Has(*f, accept.UncertainWord) != c.doubted || c.doubted && f.Accepted {
			t.Errorf("%+v: got %+v", c, f)
		}
	}
}

func TestImageOnPageOfText(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		number     string
		confidence float64
		accepted   bool
	}{{"НХ-4102", 1, true}, {"НХ-4102", 0.97, false}, {"20412", 0.97, true}, {"20412", 0.6, false}} {
		reading := scannedInvoice("Якорь Tools Ltd", c.number)
		reading.Pages[0].Source = doc.FromText
		words := reading.Pages[0].Words
		words[slices.IndexFunc(words, func(w doc.Word) bool { return w.Text == c.number })].Confidence = c.confidence
		r := answerAs(t, "invoice", reading)
		if f := r.Field("invoice_number"); f == nil || f.Accepted != c.accepted {
			t.Errorf("%+v: got %+v", c, f)
		}
	}
}
