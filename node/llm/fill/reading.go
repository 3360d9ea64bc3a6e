package fill

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/template"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// This file decides when a model with doc.Provider.Confirms reads a document as a second reader, and sends the request.

// HasSecondReader reports whether an enabled model may read document d as a second reader. Its request includes the
// kind of document, so d needs no classification.
func (a *Filler) HasSecondReader(d Document) bool {
	s, err := a.cfg.Settings()
	c := &fillSession{Filler: a, document: d, settings: s}
	return err == nil && slices.ContainsFunc(enabledProviders(s.Providers), c.isSecondReader)
}

// isSecondReader reports whether the model of p confirms values and may see the pages of the document.
func (c *fillSession) isSecondReader(p doc.Provider) bool {
	return p.Confirms && !c.document.Type.OpenKeys && c.pageDisclosure(p) != doc.CloudNever
}

// mayNeedReading reports whether document d may need a second reading. It needs no page text.
func mayNeedReading(d Document) bool {
	switch isOpen := d.Result.Route == doc.RouteReview; {
	case d.Record.Review != nil && len(d.Record.Review.Approved) > 0:
		return false
	case d.Type.Name == identityType || slices.ContainsFunc(d.Result.Fields, func(f doc.Field) bool { return f.Source == doc.FromXML }):
		return false // the values come from exact data
	case wasRead(d.Record):
		return true // reprocessing repeats the comparison, usually from the cache
	case usesTemplate(d.Result):
		return isOpen && !isReadByTemplate(d)
	default:
		return isOpen || !wasFinishedLongAgo(d.Record)
	}
}

// identityType is the type of passports and identity cards, which are read from their machine-readable zone.
const identityType = "identity"

// wasRead reports whether the stored result of r includes a second reading.
func wasRead(r doc.Record) bool {
	return r.Result != nil && slices.ContainsFunc(r.Result.Models, func(name string) bool { return strings.HasSuffix(name, readingSuffix) })
}

// wasFinishedLongAgo reports whether r is an older document that local extraction finished on its own. Reprocessing an
// archive therefore causes no requests.
func wasFinishedLongAgo(r doc.Record) bool {
	return r.Result != nil && r.Result.Route != doc.RouteReview && r.Result.Pending == "" && r.Result.Unanswered == "" &&
		time.Since(r.ReceivedAt) >= CrossCheckWindow
}

// usesTemplate reports whether a confirmed layout was used to read r.
func usesTemplate(r doc.Result) bool {
	return slices.ContainsFunc(r.Models, func(name string) bool { return strings.HasPrefix(name, template.ModelPrefix) })
}

// isReadByTemplate reports whether a second reading adds nothing to what is known about the layout or supplier of d:
// every unverified value was read as on the confirmed documents, or the document needs a reviewer anyway.
func isReadByTemplate(d Document) bool {
	complete := true
	for _, reason := range d.Type.ReviewReasons(d.Result.Fields, reviewLabels(d.Record, d.Type)) {
		f := d.Result.Field(reason.Field)
		if f == nil || len(f.FailedChecks) > 0 {
			return true
		}
		complete = complete && (slices.Contains(f.Checks, lesson.FromTemplate) || slices.Contains(f.Checks, lesson.AsForm))
	}
	return complete || len(d.Result.AllHolds()) > 0
}

// isKnownScan reports whether the document is a scan that its supplier's confirmed documents cover. Many scans are
// read with supplier memory instead of a template.
func (c *fillSession) isKnownScan() bool {
	d := c.document
	return !wasRead(d.Record) && slices.ContainsFunc(c.words.Pages, isScan) && c.cfg.Reviews.ReviewedCount(d.Type, c.words) > 0 &&
		(c.out.Route != doc.RouteReview || isReadByTemplate(d))
}

// isScan reports whether the words of a page were read by OCR.
func isScan(p doc.Page) bool { return p.Source == doc.FromOCR && !p.Blank }

// readingFields returns the fields that a second reading requests: those that the type requires, and all fields of a
// user-defined type. It leaves out reviewed fields, the kind of document, and tables that the page's arithmetic confirms.
func (c *fillSession) readingFields() []doc.FieldSpec {
	t, labels := c.document.Type, reviewLabels(c.document.Record, c.document.Type)
	isShipped := !types.IsCustom(t)
	return slices.DeleteFunc(slices.Clone(t.Fields), func(s doc.FieldSpec) bool {
		_, reviewed := labels[s.Name]
		f := c.out.Field(s.Name)
		isKind := s.Role() == doc.RoleDocumentKind || f != nil && accept.Has(*f, accept.Heading)
		return reviewed || isKind || s.Role() == doc.RoleBarcode || isTable(s) && f != nil && f.Accepted ||
			isShipped && !t.RequiresVerified(s.Name) && !s.Required
	})
}

// readAsSecondReader sends the document to the first of the providers that responds, and merges the response into
// the result. It reports whether the document was read, or will be later.
func (c *fillSession) readAsSecondReader(ctx context.Context, providers []doc.Provider) bool {
	requested := c.readingFields()
	c.kindsOffered = c.kinds(ctx)
	for _, p := range providers {
		shown := c.selectPages(ctx, p, requested)
		if len(shown.pages) == 0 {
			continue
		}
		q := prompt.Reading{Types: c.kindsOffered, Fields: requested, Pages: shown.pages}.Request()
		q.Sending = doc.EgressRequest{
			Document: c.document.Record.ID, Type: c.document.Type.Name, Source: c.document.Record.Channel, Fields: fieldNames(requested),
			Why: "second reading of a document without a confirmed layout", Prompt: prompt.ReadingRevision,
			Form: shown.form, Redacted: shown.book.Counts(),
		}
		if len(requested) == 0 {
			q.Sending.Fields = fieldNames(c.document.Type.Fields) // the policy must allow the pages for all of them
		}
		text, err := c.sendRequest(ctx, p, q)
		if c.deferReason != nil {
			c.out.AddHolds(doc.ReviewHold{Code: doc.HoldReadingPending})
		}
		if c.deferred || ctx.Err() != nil {
			return true
		}
		if err != nil {
			continue
		}
		response, ok := prompt.ParseReading(text, requested)
		if !ok || isEmptyReading(response, requested) && response.Kind == c.document.Type.Name {
			c.out.AddWarnings(doc.NewWarning(doc.WarnLLMFailed, p.Model, "the response contains no values"))
			continue
		}
		c.newComparison(p, shown, response).merge(requested)
		return true
	}
	return false
}

// isEmptyReading reports whether a response has no value for any of the requested fields.
func isEmptyReading(r prompt.ReadingResponse, requested []doc.FieldSpec) bool {
	return len(requested) > 0 && !slices.ContainsFunc(requested, func(s doc.FieldSpec) bool {
		return len(r.Values[s.Name])+len(r.Tables[s.Name]) > 0
	})
}

// kinds returns the document types that a second reader chooses from, by name, so that their order reveals nothing.
func (c *fillSession) kinds(ctx context.Context) []doc.Type {
	all, err := c.cfg.Types(ctx)
	if err != nil {
		c.cfg.Logger.Warn("cannot list the document types; the LLM request names only the document's own", "error", err)
	}
	own := c.document.Type
	all = append(slices.DeleteFunc(slices.Clone(all), func(t doc.Type) bool { return t.OpenKeys || t.Name == own.Name }), own)
	all = all[max(0, len(all)-classifyMaxTypes):]
	slices.SortFunc(all, func(a, b doc.Type) int { return strings.Compare(a.Name, b.Name) })
	return all
}
