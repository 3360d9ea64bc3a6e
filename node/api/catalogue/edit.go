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

// edit shows a type as a form.
func (p pages) edit(r *api.Request) error {
	name, err := r.Param("type")
	if err != nil {
		return err
	}
	t, err := p.types.Get(r.Context(), name)
	if err != nil {
		return err
	}
	return p.form(r, show(t))
}

func (p pages) form(r *api.Request, view ui.TypeEdit) error {
	view.Frame = r.Frame(section)
	if view.New && r.Who().May(auth.Read) {
		sheets, err := p.sheets(r)
		if err != nil {
			return err
		}
		view.Sheets = sheets
	}
	view.Fields = append(view.Fields, ui.FieldEdit{Key: strconv.Itoa(len(view.Fields)), Kinds: kindOptions(doc.Text, false), Empty: true})
	for i := range view.Fields {
		if f := &view.Fields[i]; f.Table {
			f.Columns = append(f.Columns, ui.FieldEdit{Key: f.Key + "." + strconv.Itoa(len(f.Columns)), Kinds: kindOptions(doc.Text, true), Empty: true})
		}
	}
	return r.Render(ui.PageTypeEdit, view)
}

// change takes the form: it moves a field, tries the type, or stores it. What was not
// tried as it stands is tried first.
func (p pages) change(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	name, err := r.Param("type")
	if err != nil {
		return err
	}
	base, fresh := doc.Type{}, name == ""
	if !fresh {
		if base, err = p.types.Get(r.Context(), name); err != nil {
			return err
		}
	}
	draft := read(v, base)
	do, at, _ := strings.Cut(v.Get("do"), ":")
	saves := do == "save" && v.Get("tried") == draft.Revision()
	if !saves {
		r.Did("type.try")
	}
	if do == "up" || do == "drop" {
		draft.Fields = move(draft.Fields, do, at)
		return p.again(r, draft, fresh, ui.TypeEdit{})
	}
	if fresh {
		if _, err := p.types.Get(r.Context(), draft.Name); err == nil {
			return p.refuse(r, draft, fresh, doc.Errorf(doc.Conflict, "there is a document type %q already: choose another title", draft.Name))
		}
	}
	if err := cmp.Or(draft.Validate(), checkSums(draft)); err != nil {
		return p.refuse(r, draft, fresh, err)
	}
	if saves {
		if !fresh && draft.Revision() == base.Revision() { // a shipped one that nobody changed goes on getting better with Recto
			return r.Redirect("/types/" + draft.Name)
		}
		if err := p.types.Put(r.Context(), draft, r.Who().String()); err != nil {
			return err
		}
		return p.stored(r, draft, fresh)
	}
	r.Saw(examplesOf(r)...)
	trial, err := p.trial(r, draft, v.Get("like"), examplesOf(r))
	if err != nil {
		return p.refuse(r, draft, fresh, err)
	}
	return p.again(r, draft, fresh, ui.TypeEdit{Trial: trialView(trial, draft), Tried: draft.Revision()})
}

// refuse shows what is wrong with a draft, with the draft.
func (p pages) refuse(r *api.Request, draft doc.Type, fresh bool, err error) error {
	text, err := r.Explain(err)
	if err != nil {
		return err
	}
	return p.again(r, draft, fresh, ui.TypeEdit{Error: text})
}

func (p pages) again(r *api.Request, draft doc.Type, fresh bool, with ui.TypeEdit) error {
	view := show(draft)
	view.New, view.Error, view.Trial, view.Tried = fresh, with.Error, with.Trial, with.Tried
	return p.form(r, view)
}

// move takes a field up or away; at is its place, and that of its column after a point.
func move(fields []doc.FieldSpec, do, at string) []doc.FieldSpec {
	first, rest, inner := strings.Cut(at, ".")
	i, err := strconv.Atoi(first)
	if err != nil || i < 0 || i >= len(fields) {
		return fields
	}
	fields = slices.Clone(fields)
	switch {
	case inner:
		fields[i].Columns = move(fields[i].Columns, do, rest)
	case do == "drop":
		return slices.Delete(fields, i, i+1)
	case i > 0:
		fields[i-1], fields[i] = fields[i], fields[i-1]
	}
	return fields
}

func trialView(t doc.TypeTrial, draft doc.Type) *ui.Trial {
	out := &ui.Trial{Documents: t.Documents, Of: t.Of, Same: t.Same, Better: t.Better, Worse: t.Worse, Different: t.Different}
	if x := t.Through; x != nil && x.Documents > 0 {
		out.Latest, out.Through, out.ThroughBefore = x.Documents, x.Now, x.Before
	}
	for _, d := range t.Read {
		out.Readers = append(out.Readers, ui.Link{ID: string(d.ID), Name: d.Name})
	}
	for i, spec := range draft.Fields {
		row := ui.ReadField{Title: fieldTitle(spec), Table: spec.Type == doc.Table}
		for _, d := range t.Read {
			f := d.Fields[i]
			row.Values = append(row.Values, ui.ReadValue{Text: f.Now, Missing: f.Verdict == doc.Worse, Sure: f.Verdict == doc.Better})
		}
		out.Read = append(out.Read, row)
	}
	for _, d := range t.Changed {
		v := ui.Tried{ID: string(d.ID), Name: d.Name, Verdict: string(d.Verdict)}
		for _, f := range d.Fields {
			title := readable(f.Name)
			if spec, ok := draft.Field(f.Name); ok {
				title = fieldTitle(spec)
			}
			x := ui.TriedField{Title: title, Before: f.Before, Now: f.Now, Verdict: string(f.Verdict)}
			if f.Label != nil {
				x.Said, x.Label = true, *f.Label
			}
			v.Fields = append(v.Fields, x)
		}
		out.Changed = append(out.Changed, v)
	}
	return out
}
