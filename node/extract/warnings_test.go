package extract_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/migrate"
)

// An unreadable page sends its document to review, whether an earlier release cached the page or the warning was
// reworded.
func TestUnreadablePage(t *testing.T) {
	t.Parallel()
	const former = "could not be read: it is damaged"
	coded := func(code doc.WarningCode, text string) (p doc.Page) {
		p.AddWarnings(doc.Warning{Code: code, Text: text})
		return p
	}
	for name, c := range map[string]struct {
		page  doc.Page
		code  doc.WarningCode
		route doc.Route
	}{
		"cached by 0.9.0": {doc.Page{Warnings: []string{former}}, doc.WarnPageUnreadable, doc.RouteReview},
		"reworded":        {coded(doc.WarnPageUnreadable, "any wording"), doc.WarnPageUnreadable, doc.RouteReview},
		"another code":    {coded(doc.WarnHiddenText, former), doc.WarnHiddenText, doc.RouteLocal},
	} {
		c.page.Number, c.page.Symbols = 1, []doc.Symbol{{Format: "qr_code", Text: "A1"}} // a document without values needs a review
		r := answerAs(t, "generic", migrate.Reading(doc.Reading{Pages: []doc.Page{c.page}}))
		if r.Route != c.route || !slices.Equal(r.Warnings, []string{"page 1: " + c.page.Warnings[0]}) ||
			len(r.WarningDetails) != 1 || r.WarningDetails[0].Code != c.code || r.WarningDetails[0].Params["page"] != "1" {
			t.Errorf("%s: route %s, warnings %q, details %+v", name, r.Route, r.Warnings, r.WarningDetails)
		}
	}
}
