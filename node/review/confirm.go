package review

import (
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/ink"
	"github.com/recto-edge/recto/node/extract/check/lineitems"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/result/derive"
)

// Confirm gives a result in which labelled fields are as a person said: the value
// of a label, found again on the page where it can be, accepted and certain. What
// was read instead stays as an alternative. finder may be nil: then new values
// have no place. Derived values follow the labelled ones, even if they have a label themselves.
func Confirm(r doc.Result, t doc.Type, labels map[string]string, finder *fields.Finder) doc.Result {
	return approved{}.confirm(r, t, labels, finder, r.Fields)
}

// approved is what was approved with a document though nobody looked at it: the values by name, and the
// fields that had them.
type approved struct {
	values map[string]string
	fields []doc.Field
}

// confirm is Confirm, with the approved values in their fields: accepted, and no surer than they were read.
// original holds the fields of r before a reviewer's tables were put in.
func (a approved) confirm(r doc.Result, t doc.Type, labels map[string]string, finder *fields.Finder, original []doc.Field) doc.Result {
	out := r
	out.Fields = slices.Clone(r.Fields)
	for _, name := range slices.Sorted(maps.Keys(a.values)) {
		if _, looked := labels[name]; !looked {
			out.Fields = put(out.Fields, t, name, a.standing(out.Fields, name)...)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		spec, err := specOf(r, t, name)
		if err != nil {
			continue // the field has been removed from the type
		}
		out.Fields = put(out.Fields, t, name, confirm(out.Fields, t, spec, labels[name], finder)...)
	}
	derive.Update(t, original, &out)
	out.Fields = recheck(t, out.Fields)
	for i := range out.Fields {
		f := &out.Fields[i]
		if _, ok := labels[f.Name]; ok {
			markReviewed(f)
		} else if old := a.findReviewed(*f); old != nil {
			markReviewedLike(f, *old)
		} else if _, ok := a.values[f.Name]; ok && a.accepts(*f, t) {
			markApproved(f)
		}
	}
	ink.CheckCalculated(out.Fields)
	out.Fields = decideValues(t, out.Fields)
	payment.Store(&out)
	lineitems.Update(t, &out)
	return out
}

// findReviewed returns the reviewed field with the data of f, which has been extracted again, or nil. A value that was
// confirmed in the grid has no label.
func (a approved) findReviewed(f doc.Field) *doc.Field {
	i := slices.IndexFunc(a.fields, func(old doc.Field) bool {
		return old.Name == f.Name && accept.Has(old, accept.Reviewed) && (f.Type == doc.Table || a.values[f.Name] != "") &&
			fields.HaveSameData([]doc.Field{old}, []doc.Field{f})
	})
	if i < 0 {
		return nil
	}
	return &a.fields[i]
}

// accepts reports whether the earlier approval accepts f, which has been extracted again. An optional value that the
// approval left unverified stays so.
func (a approved) accepts(f doc.Field, t doc.Type) bool {
	return t.RequiresVerified(f.Name) || len(f.FailedChecks) == 0 &&
		slices.ContainsFunc(a.fields, func(old doc.Field) bool { return old.Name == f.Name && old.Value == f.Value && old.Accepted })
}

// standing gives the fields of a name with the values that were approved: as they are read now where
// they are, else as they were read then.
func (a approved) standing(now []doc.Field, name string) []doc.Field {
	read := doc.Result{Fields: now}
	if f := read.Field(name); f != nil && f.IsUnreadEntry() && a.values[name] == "" {
		return nil // the approval has left the field empty
	}
	if values := read.Values(name); len(values) > 0 && values[0] == a.values[name] || doc.JoinValues(values) == a.values[name] {
		return fieldsNamed(now, name)
	}
	var out []doc.Field
	for _, value := range doc.SplitValues(a.values[name]) {
		for _, fs := range [][]doc.Field{now, a.fields} {
			if i := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == name && f.Value == value }); i >= 0 {
				out = append(out, fs[i])
				break
			}
		}
	}
	return out
}

// confirm gives the fields of spec as a label has them: for each of its values the one that was read,
// or else a new one. Where what is not repeated was read more than once, the label is that of the first.
func confirm(fs []doc.Field, t doc.Type, spec doc.FieldSpec, label string, finder *fields.Finder) []doc.Field {
	var read, out []doc.Field
	for _, f := range fs {
		if f.Name == spec.Name {
			read = append(read, f)
		}
	}
	more := read[:0]
	if label != "" && len(read) > 0 && !spec.Repeated {
		read, more = read[:1], read[1:]
	}
	values := spec.Values(label)
	if current := (&doc.Result{Fields: read}).Values(spec.Name); label != "" && doc.JoinValues(current) == label {
		values = current // a value may contain line breaks
	}
	for _, value := range values {
		if i := slices.IndexFunc(read, func(f doc.Field) bool { return f.Value == value }); i >= 0 {
			f := read[i]
			accept.Check(&f, checkApproved, true)
			if picked := f.Source == doc.FromText || f.Source == doc.FromOCR; picked && f.Box == nil && !derived(f) {
				locate(&f, t, finder)
			}
			out = append(out, f)
			continue
		}
		f := doc.Field{Name: spec.Name, Value: value, Type: spec.Type, Source: doc.FromPerson, Method: "review"}
		if spec.Type == doc.Money {
			f.Currency = currencyOf(fs, finder)
		}
		if len(read) > 0 && !spec.Repeated {
			f.Currency, f.Unit, f.Type = read[0].Currency, read[0].Unit, read[0].Type
			f.Alternatives = alternatives(read[0], value)
		}
		if locate(&f, t, finder); len(read) > 0 && !spec.Repeated {
			corrected := read[0]
			f.Handwritten = corrected.Handwritten // unless ink.MarkEntered finds the new value in print
			accept.Propose(&corrected, f)
			f = corrected
		}
		out = append(out, f)
	}
	return append(out, more...)
}

// currencyOf returns the currency of a document's other amounts, or else the currency that its pages name. finder may be nil.
func currencyOf(fs []doc.Field, finder *fields.Finder) string {
	for _, f := range fs {
		if f.Currency != "" {
			return f.Currency
		}
	}
	if finder == nil {
		return ""
	}
	return finder.Hints().Currency
}

// locate sets where a value stands, or notes that it stands nowhere.
func locate(f *doc.Field, t doc.Type, finder *fields.Finder) {
	spec, ok := t.Field(f.Name)
	if !ok {
		spec = doc.FieldSpec{Name: f.Name, Type: f.Type}
	}
	if spec.Role() == doc.RoleDocumentKind || spec.Structured || payment.IsCodeField(t, f.Name) { // codes and JSON are not printed
		accept.Record(f, accept.Inferred)
		return
	}
	if finder != nil {
		if p, ok := finder.Find(spec, f.Value); ok {
			f.Page, f.Box, f.Raw = p.Page, &p.Box, p.Raw
			accept.Check(f, accept.FoundOnPage, true)
			return
		}
	}
	accept.Check(f, checkUnfound, true)
}

func derived(f doc.Field) bool { return slices.Contains(f.Checks, "derived") }

// alternatives gives what was read for a field before it was corrected.
func alternatives(f doc.Field, label string) []doc.Alternative {
	out := []doc.Alternative{}
	for _, a := range append([]doc.Alternative{{Value: f.Value, Confidence: f.Confidence}}, f.Alternatives...) {
		if a.Value != label && a.Value != "" && !slices.ContainsFunc(out, func(o doc.Alternative) bool { return o.Value == a.Value }) {
			out = append(out, a)
		}
	}
	return out
}

// put sets the fields called name to these, in the place of the first of them or where the type's
// order has them.
func put(fs []doc.Field, t doc.Type, name string, these ...doc.Field) []doc.Field {
	at := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == name })
	fs = without(fs, name)
	if at < 0 {
		order := func(name string) int {
			return slices.IndexFunc(t.Fields, func(s doc.FieldSpec) bool { return s.Name == name })
		}
		own := order(name)
		if at = slices.IndexFunc(fs, func(f doc.Field) bool { return own >= 0 && order(f.Name) > own }); at < 0 {
			at = len(fs)
		}
	}
	return slices.Insert(fs, at, these...)
}

func without(fs []doc.Field, name string) []doc.Field {
	return slices.DeleteFunc(fs, func(f doc.Field) bool { return f.Name == name })
}
