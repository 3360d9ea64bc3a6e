package catalogue

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// A new type comes from words, from examples, or from both: then its fields have the captions of the example, and what would
// be read of it stands beside them at once.

// fresh shows the form of a new type: with the fields that a description names, or else a model that saw the example.
func (p pages) fresh(r *api.Request) error {
	examples := examplesOf(r)
	text := r.Query("describe")
	if text == "" && len(examples) > 0 && r.Who().May(auth.Read) {
		d, err := p.documents.Get(r.Context(), examples[0])
		if err != nil {
			return err
		}
		if d.Result != nil && d.Result.Guess != nil {
			text = d.Result.Guess.About
		}
	}
	text = text[:min(len(text), maxDescription)]
	view := ui.TypeEdit{New: true}
	if text != "" {
		draft := describe(text)
		var with ui.TypeEdit
		if len(examples) > 0 && len(draft.Fields) > 0 && r.Who().May(auth.Read) {
			r.Saw(examples...)
			draft, with = p.onExamples(r, draft, examples)
		}
		view = show(draft)
		view.New, view.Name, view.Trial, view.Tried, view.Error = true, "", with.Trial, with.Tried, with.Error
	}
	view.Describe, view.Described = true, text
	if len(examples) == 0 && r.Who().May(auth.Read) {
		latest, err := p.documents.List(r.Context(), doc.Query{Limit: maxExamples})
		if err != nil {
			return err
		}
		for _, d := range latest.Documents {
			if d.Pages > 0 {
				view.Examples = append(view.Examples, ui.Link{ID: string(d.ID), Name: cmp.Or(d.Headline, d.Name)})
			}
		}
	}
	return p.form(r, view)
}

const maxDescription = 4000 // bytes

// onExamples gives a described type the captions of its examples, and shows what would be read of these.
func (p pages) onExamples(r *api.Request, draft doc.Type, examples []doc.ID) (doc.Type, ui.TypeEdit) {
	draft.Name = slug(draft.Title, nil)
	wrong := func(err error) (doc.Type, ui.TypeEdit) {
		text, err := r.Explain(err)
		if err != nil {
			text = ""
		}
		return draft, ui.TypeEdit{Error: text}
	}
	for _, id := range examples {
		better, err := p.trials.Draft(r.Context(), draft, id)
		if err != nil {
			return wrong(err)
		}
		draft = better
	}
	if draft.Title == "" {
		return draft, ui.TypeEdit{}
	}
	draft.Fields = asSent(draft.Fields)
	trial, err := p.trial(r, draft, "", examples)
	if err != nil {
		return wrong(err)
	}
	return draft, ui.TypeEdit{Trial: trialView(trial, draft), Tried: draft.Revision()}
}

// asSent gives fields as the form sends them when nobody changed anything: what was tried can be stored then.
func asSent(fields []doc.FieldSpec) []doc.FieldSpec {
	out := slices.Clone(fields)
	for i := range out {
		f := &out[i]
		if f.Title == readable(f.Name) {
			f.Title = ""
		}
		f.Labels, f.Columns = slices.Clone(f.Labels), asSent(f.Columns)
		for k, l := range f.Labels {
			f.Labels[k] = strings.Join(strings.Fields(strings.ReplaceAll(l, ",", " ")), " ")
		}
	}
	return out
}

const (
	maxExamples  = 12 // of the latest documents, from which examples are chosen
	mostExamples = 3  // of one type
	mostSheets   = 4  // pages of an example that can be clicked
)

// examplesOf gives the documents of the address that a new type is made from: "from", or those that were
// ticked in the list.
func examplesOf(r *api.Request) []doc.ID {
	var out []doc.ID
	for i := -1; i < maxExamples && len(out) < mostExamples; i++ {
		name := "from"
		if i >= 0 {
			name = "d" + strconv.Itoa(i)
		}
		if id := doc.ID(r.Query(name)); id.Valid() && !slices.Contains(out, id) {
			out = append(out, id)
		}
	}
	return out
}

// sheets gives the pages of the examples to click values on.
func (p pages) sheets(r *api.Request) ([]ui.ExampleSheet, error) {
	var out []ui.ExampleSheet
	for _, id := range examplesOf(r) {
		d, err := p.documents.Get(r.Context(), id)
		if err != nil {
			return nil, err
		}
		s := ui.ExampleSheet{ID: string(id), Name: d.Name, Pages: []int{1}}
		for n := 2; d.Result != nil && n <= min(d.Result.Pages, mostSheets); n++ {
			s.Pages = append(s.Pages, n)
		}
		out = append(out, s)
	}
	return out, nil
}

// stored goes on after a type was stored: its examples are read as what they are, and so is what waits and may be of its kind.
func (p pages) stored(r *api.Request, t doc.Type, fresh bool) error {
	if !r.Who().May(auth.Retry) {
		return r.Redirect("/types/" + t.Name)
	}
	next, by := "/types/"+t.Name, r.Who().String()
	var examples []doc.ID
	if fresh {
		examples = examplesOf(r)
	}
	for i, id := range examples {
		if _, err := p.documents.Retry(r.Context(), id, api.RetryOptions{Type: t.Name, By: by}); err != nil && doc.CodeOf(err) != doc.Conflict { // it is being read already
			return err
		}
		if i == 0 {
			next = "/documents/" + string(id)
		}
	}
	n, err := p.trials.ReadAgain(r.Context(), t.Name, by, examples...)
	if err != nil {
		return err
	}
	if n > 0 {
		next += "?again=" + strconv.Itoa(n)
	}
	return r.Redirect(next)
}
