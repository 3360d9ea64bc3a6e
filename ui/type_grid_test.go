package ui_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

func TestTypeGrid_PagesThroughTenThousandDocuments(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	b := openTab(t, s)
	b.signIn()
	b.open("/types")
	result := &doc.Result{Type: "delivery_note", Pages: 1}
	s.mu.Lock()
	for n := range 10_000 {
		s.put(fmt.Sprintf("note-%d.pdf", n), doc.StateReview, nil, result, time.Now().Add(-time.Duration(n)*time.Minute))
	}
	s.mu.Unlock()
	const summary = `[document.querySelectorAll('[data-document]').length, document.querySelector('[data-document] a').text,
		...[...document.querySelectorAll('.pager a')].map((a) => a.search)].join(' ')`
	for query, want := range map[string]string{
		"":                          "25 note-0.pdf ?cursor=25",
		"?state=review&cursor=9975": "25 note-9975.pdf ?cursor=9950&state=review",
	} {
		b.open("/types/delivery_note" + query)
		if got := eval[string](b, summary); got != want {
			t.Errorf("%q shows %q, want %q", query, got, want)
		}
	}
}
