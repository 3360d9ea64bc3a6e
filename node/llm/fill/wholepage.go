package fill

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/kind"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/fill/pages"
	"github.com/recto-edge/recto/node/llm/redact"
)

// If much of a document is unverified, such as a table that was not found or several values of an unfamiliar
// document type, the model receives whole pages instead of an excerpt. The values that it returns are located on
// the pages; a value that is not found is only a suggestion for the reviewer.

// minFieldsForPages is the minimum number of unverified fields that justifies sending whole pages.
const minFieldsForPages = 2

// wholePageFields returns the fields to request from an LLM by sending whole pages and not just an excerpt. These
// are the required fields that are still unverified in the result r. labels holds the values that a reviewer
// already entered, by field name; those fields are skipped. It returns nil if an excerpt is enough or the document
// type is uncertain. It also returns nil if the document has values from structured data, such as XML.
func wholePageFields(t doc.Type, r doc.Result, labels map[string]string) []doc.FieldSpec {
	if r.Route != doc.RouteReview && len(r.Fields) > 0 || r.Split != nil || r.TypeConfidence < kind.Sure || slices.ContainsFunc(r.Fields, hasExactSource) {
		return nil
	}
	var out []doc.FieldSpec
	tables := false
	for _, s := range t.Fields {
		f := r.Field(s.Name)
		if _, reviewed := labels[s.Name]; reviewed || s.Repeated || f != nil && f.Accepted || !t.RequiresVerified(s.Name) && !s.Required {
			continue
		}
		tables = tables || s.Type == doc.Table
		out = append(out, s)
	}
	if len(out) < minFieldsForPages && !tables {
		return nil
	}
	return out
}

// permittedPageFields applies the policy to a request that sends whole pages to the LLM provider p. It returns
// requested unchanged if p may see whole pages, and nil otherwise. There is no partial permission, because a page
// shows every field.
func (c *fillSession) permittedPageFields(p doc.Provider, requested []doc.FieldSpec) []doc.FieldSpec {
	if c.pageDisclosure(p) == doc.CloudNever {
		return nil
	}
	return requested
}

// pageDisclosure returns how much of the pages provider p may see: everything, redacted text or nothing. The most
// restrictive field rule of the document type applies.
func (c *fillSession) pageDisclosure(p doc.Provider) doc.DisclosureLevel {
	if p.LAN {
		return doc.CloudPage
	}
	form := doc.CloudPage
	for _, s := range c.document.Type.Fields {
		allowed := c.settings.Policy.MaxDisclosure(c.document.Type.Name, s.Name, c.document.Record.Channel)
		switch {
		case !doc.CloudMasked.Within(allowed):
			return doc.CloudNever
		case !doc.CloudPage.Within(allowed):
			form = doc.CloudMasked
		}
	}
	return form
}

// PagesModelName returns the name under which whole-page responses from the model of p are recorded. They are
// calibrated separately from responses to excerpts.
func PagesModelName(p doc.Provider) string {
	return fmt.Sprintf("%s/prompt@%d", p.Model, pages.Revision)
}

// requestWithPages asks the LLM of provider p for the fields in unverified, sending the text of all pages. It
// merges the response into the result. It returns false if the document is too long for one request, and true
// otherwise, even if the request fails.
func (c *fillSession) requestWithPages(ctx context.Context, p doc.Provider, unverified []doc.FieldSpec) bool {
	model, form := PagesModelName(p), c.pageDisclosure(p)
	cal := newCalibrator(c.cfg.Reviews.ReviewSamples(c.document.Type.Name, model))
	all := unverified
	if p.LAN {
		all = slices.Concat(unverified, c.controlFields(cal, unverified))
	}
	text := c.finder.Text()
	e := excerpt{book: redact.New(), pages: text.Pages, maxLineRunes: pages.MaxPromptLength}
	if form == doc.CloudMasked {
		e.mask = newMask(c.finder, c.out, c.document.Type, all)
	}
	var shown strings.Builder
	q, ok := pages.BuildRequest(text, all, func(rw *layout.Row) string {
		line := e.renderRow(rw)
		shown.WriteString(line + "\n")
		return line
	})
	if !ok {
		return false
	}
	q.Sending = doc.EgressRequest{
		Document: c.document.Record.ID, Type: c.document.Type.Name, Source: c.document.Record.Channel, Fields: fieldNames(all),
		Why: requestReason(c.out, unverified), Prompt: pages.Revision, Form: form, Redacted: e.book.Counts(),
	}
	response, ok := c.sendRequest(ctx, p, q)
	if !ok {
		return true
	}
	grounder := pageGrounder{pages.New(text, c.finder.Hints()), e, shown.String()}
	parsed := pages.ParseResponse(response, all)
	meetsTarget := cal.threshold("").Holds
	for _, s := range unverified {
		if s.Type == doc.Table {
			c.mergeTable(grounder.groundTable(s, parsed.Tables[s.Name]), doc.Field{Source: providerSource(p), Model: model}, meetsTarget)
		}
	}
	isTable := func(s doc.FieldSpec) bool { return s.Type == doc.Table }
	values := slices.DeleteFunc(slices.Clone(unverified), isTable)
	c.mergeResponse(p, model, cal, values, slices.DeleteFunc(all[len(unverified):], isTable), func(s doc.FieldSpec, _ *doc.Field) (groundedValue, bool) {
		return grounder.groundValue(s, parsed.Values[s.Name])
	}, scorePageValue)
	return true
}

// pageGrounder verifies the values in an LLM's response by finding them among the document's words. It is used
// when whole pages were sent to the model.
type pageGrounder struct {
	*pages.Finder
	// e holds the redaction state, used to turn placeholders back into text.
	e     excerpt
	shown string // all lines as they were sent to the model
}

// groundValue verifies cited, an LLM's answer for field s, against the document. If the text is found on a page,
// the value is built from the words there. Otherwise the value is parsed from the model's text and marked as not
// on the page. It returns false if there is no usable value.
func (x pageGrounder) groundValue(s doc.FieldSpec, cited pages.Citation) (groundedValue, bool) {
	text, ok := x.e.book.Restore(cited.Text, x.shown)
	if cited.Text == "" || !ok {
		return groundedValue{}, false
	}
	cited.Text = text
	if p, ok := x.Finder.Value(s, cited); ok {
		inProse := x.Finder.InProse(p)
		return groundedValue{value: p.Value, raw: p.Raw, page: x.e.pageNumber(p.Page), box: p.Box, inSentence: inProse, doubtful: inProse || p.Taken}, true
	}
	v, ok := value.Canonical(s.Type, text, value.Hints{})
	return groundedValue{value: v, raw: text, notOnPage: true}, ok
}
