package documents

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/search"
	"github.com/recto-edge/recto/ui"
)

// sizedPages bounds for how many pages a document's page states their sizes; the
// boxes of later ones appear with their pictures.
const sizedPages = 20

// relatives bounds how many children are looked up by name.
const relatives = 100

// documentPage renders the detail page of the document in the URL path, with its extracted values, related
// documents and history.
func (s *server) documentPage(c *api.Request) error {
	id := c.DocumentID()
	if !id.Valid() {
		return doc.Errorf(doc.NotFound, "there is no document at this address")
	}
	rec, err := s.ports.Documents.Get(c.Context(), id)
	if err != nil {
		return err
	}
	types := s.catalogue(c)
	view := ui.Document{
		Frame: c.Frame("documents"), ID: string(id), Name: rec.Name, State: string(rec.State), Revision: rec.Revision,
		Settled: rec.State.Settled(), SHA256: rec.SHA256, Size: rec.Size, Channel: rec.Channel, Sender: s.auth.DisplayName(rec.Sender),
		Priority: string(rec.Priority), ReceivedAt: rec.ReceivedAt, UpdatedAt: rec.UpdatedAt, Attempts: rec.Attempts, Tags: rec.Tags,
		Choices: types.options(""), Parent: c.DocumentLink(rec.Parent), Again: c.QueryInt("again"), HiddenParts: !c.CanSeeParts(rec),
	}
	if rec.Reason != nil {
		view.Reason = &ui.Reason{Code: string(rec.Reason.Code), Detail: rec.Reason.Detail, Message: c.Translate(rec.Reason.Message)}
	}
	for i, child := range rec.Children {
		if i == relatives {
			break
		}
		if link := c.DocumentLink(child); link != nil {
			view.Children = append(view.Children, *link)
		}
	}
	for _, t := range rec.Twins {
		if link := c.DocumentLink(t.ID); link != nil {
			view.Twins = append(view.Twins, ui.Twin{Link: *link, Answer: cmp.Or(string(t.Answer), "open")})
		}
	}
	for _, reason := range rec.ReviewReasons {
		if finding := (ui.Finding{Code: string(reason.Code)}); reason.Code.IsControl() && !slices.Contains(view.Findings, finding) {
			view.Findings = append(view.Findings, finding)
		}
	}
	if rec.Result != nil {
		s.result(c, &view, *rec.Result, types)
	}
	view.History = s.history(c, id)
	view.Exports, view.ExportsUnknown = s.exportMarks(c, id)
	return c.Render(ui.PageDocument, view)
}

// exportMarks returns the export batches that contain a document. If they cannot be read, it sets unknown instead
// of failing, so that the document stays readable.
func (s *server) exportMarks(c *api.Request, id doc.ID) (out []ui.ExportMark, unknown bool) {
	if s.ports.ExportMarks == nil {
		return nil, false
	}
	marks, err := s.ports.ExportMarks(c.Context(), id)
	for _, m := range marks {
		out = append(out, ui.ExportMark{Batch: m.Batch, Format: string(m.Format), At: m.CreatedAt, Change: string(m.Change)})
	}
	return out, err != nil
}

// result copies the extraction result r into v, the data for a document's detail page. It fills in the document
// type, field values, tables, warnings and pages. types holds the known document types.
func (s *server) result(c *api.Request, v *ui.Document, r doc.Result, types catalogue) {
	kind := types.byName[r.Type]
	v.Type, v.TypeConfidence = r.Type, r.TypeConfidence
	v.TypeDoubt = v.State == string(doc.StateReview) && r.IsTypeUncertain()
	if v.Unknown = v.TypeDoubt && r.NoTypeFits(kind); v.Unknown && r.Guess != nil {
		v.Guess = r.Guess.About
	}
	if r.Type != "" {
		v.TypeTitle = types.title(r.Type)
	}
	v.Route, v.Cached, v.Models = string(r.Route), r.Cached, r.Models
	for i, a := range r.Attachments {
		v.Attachments = append(v.Attachments, ui.Attachment{Number: i + 1, Name: a.Name, Size: a.Size})
	}
	for _, n := range r.Notices() {
		said := c.Translate(n.Text)
		if v.State == string(doc.StateReview) && n.Asks {
			v.Warnings = append(v.Warnings, said)
		} else {
			v.Notes = append(v.Notes, said)
		}
	}
	for stage, ms := range r.TimingsMS {
		v.Timings = append(v.Timings, ui.Timing{Stage: stage, MS: ms})
	}
	slices.SortFunc(v.Timings, func(a, b ui.Timing) int {
		return cmp.Or(cmp.Compare(b.MS, a.MS), cmp.Compare(a.Stage, b.Stage))
	})
	b := &boxes{byPage: map[int][]ui.Box{}}
	found := map[string]bool{}
	for i, f := range r.Fields {
		found[f.Name] = true
		spec, _ := kind.Field(f.Name)
		if !f.Accepted && kind.RequiresVerified(f.Name) && !slices.Contains(v.Doubtful, titleOf(spec, f.Name)) {
			v.Doubtful = append(v.Doubtful, titleOf(spec, f.Name))
		}
		if f.Type == doc.Table || len(f.Rows) > 0 {
			v.Tables = append(v.Tables, b.table(i, f, spec))
			continue
		}
		field := b.field(fmt.Sprintf("f%d", i), f, spec, false)
		field.Accepted = f.Accepted || !kind.RequiresVerified(f.Name) // what the type does not need is for nobody to check
		switch {
		case !field.Accepted:
			v.ToCheck++
		case !f.Accepted:
			field.Doubt = "spare"
		case f.Passed:
			field.Doubt = "passed"
		}
		v.Fields = append(v.Fields, field)
	}
	for _, spec := range kind.Fields {
		if kind.RequiresPresent(spec) && !found[spec.Name] {
			v.Missing = append(v.Missing, titleOf(spec, spec.Name))
		}
	}
	v.Pages = s.sheets(c, r.Pages, b)
}

// sheets returns the display data for each page of the requested document. n is the number of pages. b holds the
// rectangles that mark extracted values on the pages. Words that match the query parameter "find" are marked too.
func (s *server) sheets(c *api.Request, n int, b *boxes) []ui.Page {
	var out []ui.Page
	find := search.Parse(c.Query("find"))
	for i := 1; i <= n; i++ {
		p := ui.Page{Number: i, Boxes: b.byPage[i]}
		if i <= sizedPages || len(find) > 0 {
			// A page whose size is not known is shown all the same.
			if page, err := s.ports.Content.Page(c.Context(), c.DocumentID(), i); err == nil {
				p.Width, p.Height, p.Turned, p.Blank, p.Warnings = page.Width, page.Height, page.Rotation, page.Blank, page.Warnings
				for _, at := range find.Boxes(page.Words) {
					p.Found = append(p.Found, ui.NewBox("", "", "", at, 1, false))
				}
			}
		}
		out = append(out, p)
	}
	return out
}

// history returns the revisions of document id for display, newest first. It returns nil if they cannot be loaded.
func (s *server) history(c *api.Request, id doc.ID) []ui.Revision {
	recs, err := s.ports.Documents.Revisions(c.Context(), id)
	if err != nil {
		return nil // the document is what people came for
	}
	var out []ui.Revision
	var before *doc.Result
	for _, r := range recs {
		v := ui.Revision{Number: r.Revision, State: string(r.State), By: s.auth.DisplayName(r.By), At: r.UpdatedAt}
		if r.Reason != nil {
			v.Reason = c.Translate(r.Reason.Message)
		}
		if r.Result != nil {
			if before != nil {
				v.Changed = changed(*before, *r.Result)
			}
			before = r.Result
		}
		out = append(out, v)
	}
	slices.Reverse(out)
	return out
}

// changed returns the names of the fields whose values differ between two extraction results, as a comma-separated
// list.
func changed(before, now doc.Result) string {
	var names []string
	for _, f := range slices.Concat(now.Fields, before.Fields) {
		if name := api.Readable(f.Name); !slices.Contains(names, name) && !slices.Equal(now.Values(f.Name), before.Values(f.Name)) {
			names = append(names, name)
		}
	}
	return strings.Join(names, ", ")
}

// retryForm handles the form that reprocesses a document, and redirects to the document's page. The form may
// specify another document type, or the password of an encrypted file.
func (s *server) retryForm(c *api.Request) error {
	id := c.DocumentID()
	if !id.Valid() {
		return doc.Errorf(doc.NotFound, "there is no document at this address")
	}
	v, err := c.Form()
	if err != nil {
		return err
	}
	o := api.RetryOptions{Type: v.Get("type"), Password: v.Get("password"), By: c.Principal().String()}
	if _, err := s.ports.Documents.Retry(c.Context(), id, o); err != nil {
		return err
	}
	return c.Redirect("/documents/" + string(id))
}
