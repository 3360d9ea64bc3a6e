package doctypes

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/ui"
)

// editPage renders the edit form of the type named in the path.
func (h handlers) editPage(r *api.Request) error {
	name, err := r.Param("type")
	if err != nil {
		return err
	}
	t, err := h.types.Get(r.Context(), name)
	if err != nil {
		return err
	}
	return h.renderForm(r, typeFormView(t))
}

// renderForm renders the type edit form, with an empty row added for a new field and for a new column of each
// table.
func (h handlers) renderForm(r *api.Request, view ui.TypeEdit) error {
	view.Frame = r.Frame(menuSection)
	if view.New && r.Principal().May(auth.Read) {
		sheets, err := h.examplePages(r)
		if err != nil {
			return err
		}
		view.Sheets = sheets
	}
	allNeeded := !slices.ContainsFunc(view.Fields, func(f ui.FieldEdit) bool { return !f.Needed })
	view.Fields = append(view.Fields, ui.FieldEdit{
		Key: strconv.Itoa(len(view.Fields)), Kinds: fieldTypeOptions(doc.Text, false), Empty: true, Needed: allNeeded,
	})
	for i := range view.Fields {
		if f := &view.Fields[i]; f.Table {
			f.Columns = append(f.Columns, ui.FieldEdit{Key: f.Key + "." + strconv.Itoa(len(f.Columns)), Kinds: fieldTypeOptions(doc.Text, true), Empty: true})
		}
	}
	return r.Render(ui.PageTypeEdit, view)
}

// submitForm handles the type edit form: it moves or removes a field, runs a dry run, or saves the type. A change
// to a stored type is saved only if this exact revision has had a dry run; otherwise the dry run is shown first. For
// a new type, which cannot make any document worse, one dry run of any revision is enough.
func (h handlers) submitForm(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	name, err := r.Param("type")
	if err != nil {
		return err
	}
	base, isNew := doc.Type{}, name == ""
	if !isNew {
		if base, err = h.types.Get(r.Context(), name); err != nil {
			return err
		}
	}
	draft := parseTypeForm(form, base)
	action, position, _ := strings.Cut(form.Get("do"), ":")
	if action == "up" || action == "drop" {
		draft.Fields = moveOrDropField(draft.Fields, action, positionAmongTicked(form, position))
		draft.Needed = existingNeeded(draft)
	}
	if draft, err = jsonschema.Adapt(base, draft); err != nil {
		return h.renderDraftError(r, draft, isNew, err)
	}
	saves := action == "save" && (form.Get("tried") == draft.Revision() || isNew && form.Get("tried") != "")
	if !saves {
		r.SetAuditAction("type.try")
	}
	renewsPreview := isNew && form.Get("tried") != "" && len(draft.Fields) > 0
	if (action == "up" || action == "drop") && !renewsPreview {
		return h.renderDraft(r, draft, isNew, ui.TypeEdit{})
	}
	if isNew {
		if err := h.checkNameIsFree(r, draft); err != nil {
			return h.renderDraftError(r, draft, isNew, err)
		}
	}
	if err := cmp.Or(validateNeeded(draft), draft.Validate(), validateSumChecks(draft)); err != nil {
		return h.renderDraftError(r, draft, isNew, err)
	}
	switch {
	case !saves:
		return h.renderDryRun(r, draft, isNew, form)
	case !isNew && draft.Revision() == base.Revision(): // an unchanged built-in type keeps receiving updates
		if draft.AlwaysAsk != base.AlwaysAsk { // the revision does not cover this setting
			if err := h.types.Put(r.Context(), draft, r.Principal().String()); err != nil {
				return err
			}
		}
		return r.Redirect("/types/" + draft.Name)
	}
	return h.saveDraft(r, draft, isNew, form)
}

// saveDraft saves draft and passes the clicked values that its labels miss on to the review of the examples.
func (h handlers) saveDraft(r *api.Request, draft doc.Type, isNew bool, form url.Values) error {
	var corrections []ui.ClickedValue
	if clicked := parseClickedValues(form); isNew && len(clicked) > 0 {
		if trial, err := h.testDraft(r, draft, form); err == nil { // a failed dry run does not prevent saving
			corrections = clicked.markMissed(trial, draft)
		}
	}
	if err := h.types.Put(r.Context(), draft, r.Principal().String()); err != nil {
		return err
	}
	if !r.Principal().May(auth.Retry) {
		return r.Redirect("/types/" + draft.Name)
	}
	next, err := h.reprocessAfterSave(r, draft, isNew)
	if err != nil {
		return err
	}
	if len(corrections) == 0 {
		return r.Redirect(next)
	}
	return r.Render(ui.PageTypeSaved, ui.TypeSaved{Frame: r.Frame(menuSection), Clicked: corrections, Next: next})
}

// renderDryRun tests draft and renders the edit form with the outcome.
func (h handlers) renderDryRun(r *api.Request, draft doc.Type, isNew bool, form url.Values) error {
	trial, err := h.testDraft(r, draft, form)
	if err != nil {
		return h.renderDraftError(r, draft, isNew, err)
	}
	parseClickedValues(form).markMissed(trial, draft)
	return h.renderDraft(r, draft, isNew, ui.TypeEdit{Trial: trial, Tried: draft.Revision()})
}

// testDraft runs a dry run of draft. A new type is tested on documents of the type in the form's input "like".
func (h handlers) testDraft(r *api.Request, draft doc.Type, form url.Values) (*ui.Trial, error) {
	r.AuditViews(exampleIDs(r)...)
	trial, err := h.dryRun(r, draft, form.Get("like"), r.NameCode, exampleIDs(r))
	if err != nil {
		return nil, err
	}
	return dryRunView(trial, draft, r.NameCode), nil
}

// renderDraftError shows the type edit form again, filled in from draft, with err as its error message. isNew is
// true if the type has not been saved yet. If the user cannot correct err, nothing is rendered and err is
// returned.
func (h handlers) renderDraftError(r *api.Request, draft doc.Type, isNew bool, err error) error {
	text, err := r.FormError(err)
	if err != nil {
		return err
	}
	return h.renderDraft(r, draft, isNew, ui.TypeEdit{Error: text})
}

// renderDraft renders the type edit form, filled in from draft. isNew is true if the type has not been saved yet.
// outcome supplies the error message or the dry run result to show.
func (h handlers) renderDraft(r *api.Request, draft doc.Type, isNew bool, outcome ui.TypeEdit) error {
	view := typeFormView(draft)
	view.New, view.Error, view.Trial, view.Tried = isNew, outcome.Error, outcome.Trial, outcome.Tried
	form, err := r.Form()
	if err != nil {
		return err
	}
	clicked := parseClickedValues(form)
	for i := range view.Fields {
		view.Fields[i].Clicked = clicked.encode(view.Fields[i].Title)
	}
	return h.renderForm(r, view)
}

// isUnticked reports whether the user unticked a row of the form in the preview of a new type. The preview lists the
// first rows; any others were added afterwards.
func isUnticked(form url.Values, row int) bool {
	previewed, err := strconv.Atoi(form.Get("previewed"))
	return err == nil && row < previewed && !slices.Contains(form["keep"], strconv.Itoa(row))
}

// positionAmongTicked converts the position of a row in the form, such as "2" or "2.1", to its position without the
// unticked rows. It returns "" for an unticked row.
func positionAmongTicked(form url.Values, position string) string {
	first, _, _ := strings.Cut(position, ".")
	row, err := strconv.Atoi(first)
	if err != nil || row < 0 || row >= maxFields || isUnticked(form, row) {
		return ""
	}
	ticked := 0
	for i := range row {
		if !isUnticked(form, i) {
			ticked++
		}
	}
	return strconv.Itoa(ticked) + position[len(first):]
}

// existingNeeded returns the names in t.Needed that are still fields of t.
func existingNeeded(t doc.Type) []string {
	return slices.DeleteFunc(slices.Clone(t.Needed), func(name string) bool {
		_, exists := t.Field(name)
		return !exists
	})
}

// moveOrDropField returns fields with one field deleted or moved. The action "drop" deletes the field, and any
// other action swaps it with the previous field. position is the field's index, such as "2". A table column is
// addressed as "2.1".
func moveOrDropField(fields []doc.FieldSpec, action, position string) []doc.FieldSpec {
	first, rest, isColumn := strings.Cut(position, ".")
	i, err := strconv.Atoi(first)
	if err != nil || i < 0 || i >= len(fields) {
		return fields
	}
	fields = slices.Clone(fields)
	switch {
	case isColumn:
		fields[i].Columns = moveOrDropField(fields[i].Columns, action, rest)
	case action == "drop":
		return slices.Delete(fields, i, i+1)
	case i > 0:
		fields[i-1], fields[i] = fields[i], fields[i-1]
	}
	return fields
}

// dryRunView converts the result of a dry run of draft to its view model. name replaces the codes among the changed
// values.
func dryRunView(trial doc.TypeDryRun, draft doc.Type, name func(table string, f doc.Field) string) *ui.Trial {
	out := &ui.Trial{Documents: trial.Documents, Of: trial.Of, Same: trial.Same, Better: trial.Better, Worse: trial.Worse, Different: trial.Different}
	if x := trial.Through; x != nil && x.Documents > 0 {
		out.Latest, out.Through, out.ThroughBefore = x.Documents, x.Now, x.Before
	}
	for _, d := range trial.Read {
		out.Readers = append(out.Readers, ui.Link{ID: string(d.ID), Name: d.Name})
	}
	for i, spec := range draft.Fields {
		row := ui.DryRunField{Name: spec.Name, Title: fieldTitle(spec), Table: spec.Type == doc.Table}
		for _, d := range trial.Read {
			f := d.Fields[i]
			row.Values = append(row.Values, ui.DryRunValue{Text: f.Now, Missing: f.Verdict == doc.Worse, Sure: f.Verdict == doc.Better})
		}
		out.Read = append(out.Read, row)
	}
	for _, d := range trial.Changed {
		view := ui.DryRunChange{ID: string(d.ID), Name: d.Name, Verdict: string(d.Verdict)}
		for _, f := range d.Fields {
			title := titleFromName(f.Name)
			spec, ok := draft.Field(f.Name)
			if ok {
				title = fieldTitle(spec)
			}
			shown := func(value string) string { return name("", doc.Field{Name: f.Name, Type: spec.Type, Value: value}) }
			x := ui.DryRunFieldChange{Name: f.Name, Title: title, Before: shown(f.Before), Now: shown(f.Now), Verdict: string(f.Verdict)}
			if f.Label != nil {
				x.Said, x.Label = true, shown(*f.Label)
			}
			view.Fields = append(view.Fields, x)
		}
		out.Changed = append(out.Changed, view)
	}
	return out
}
