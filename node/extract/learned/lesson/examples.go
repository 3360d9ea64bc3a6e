package lesson

import (
	"cmp"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/template"
)

// ReadsByExamples reports whether extraction reads the known layouts of t by examples, and not by templates. That is
// so for users' types, except those that are checked like invoices.
func ReadsByExamples(t doc.Type) bool { return types.IsCustom(t) && template.IsForm(t) }

// Audit is the outcome of sending a document to a language model although its layout could read it.
type Audit struct {
	ID         doc.ID    `json:"id"`
	ReceivedAt time.Time `json:"received_at"`
	Agreed     bool      `json:"agreed"`
}

// ReadByConfirmed reads a document of type t by the confirmed examples. It leaves out a model's unconfirmed answers,
// because extraction is the independent second reader beside that model. m may be nil.
func (m *Memory) ReadByConfirmed(t doc.Type, words doc.Reading) induction.Reading {
	if m == nil || len(m.confirmed) == 0 || !types.ReliesOnLayouts(t.Name) {
		return induction.Reading{}
	}
	return induction.Read(m.confirmed, t, "", words, m.FreeAreasOf)
}

// ResolveReference returns the text to which a doc.ReviewHold.FormerRef refers, and the document that prints it. Both
// are empty if that document no longer teaches.
func (m *Memory) ResolveReference(ref string) (string, doc.ID) {
	if text, id := m.Templates.ResolveReference(ref); id != "" {
		return text, id
	}
	return induction.Reference(ref).Resolve(slices.Concat(m.confirmed, m.Examples))
}

// HasText reports whether the document id is a confirmed example, and prints text.
func (m *Memory) HasText(id doc.ID, text string) bool {
	return slices.ContainsFunc(m.confirmed, func(e *induction.Example) bool { return e.ID == id && induction.HasText(e, text) })
}

func (m *Memory) addExample(c *Contribution) {
	if c.Example == nil {
		return
	}
	if c.Example.Confirmed {
		m.confirmed = append(m.confirmed, c.Example)
	}
	if !c.IsOutdated {
		m.Examples = append(m.Examples, c.Example)
	}
	if c.Audit != nil {
		m.Audits = append(m.Audits, *c.Audit)
	}
}

// AnswerOf returns the values and tables that the review l confirms. All other fields of t are unknown.
func AnswerOf(t doc.Type, l Lesson) induction.Answer {
	a := induction.Answer{ID: doc.ID(l.ID), At: l.At, IsConfirmed: true, IsReviewed: true, IsAccepted: true}
	for _, spec := range t.Fields {
		fields, isKnown := l.confirmedFields(spec)
		if !isKnown {
			a.Unknown = append(a.Unknown, spec.Name)
		} else if l.isCorrected(spec, fields) {
			a.Corrected = append(a.Corrected, spec.Name)
		}
		a.Result.Fields = append(a.Result.Fields, fields...)
	}
	return a
}

// confirmedFields returns the confirmed values of a field, with the places that the reviewer pointed at or was shown.
func (l Lesson) confirmedFields(spec doc.FieldSpec) (fields []doc.Field, isKnown bool) {
	if spec.Type == doc.Table {
		isOther := func(f doc.Field) bool { return f.Name != spec.Name }
		fields = slices.DeleteFunc(slices.Concat(l.Tables, l.ApprovedTables), isOther)
		return fields, len(fields) > 0
	}
	label, isLabelled := l.Labels[spec.Name]
	approved, isApproved := l.Approved[spec.Name]
	for _, text := range spec.Values(cmp.Or(label, approved)) {
		f := doc.Field{Name: spec.Name, Type: spec.Type, Value: text, Source: doc.FromPerson}
		isSame := func(o doc.Field) bool { return o.Name == f.Name && o.Type == f.Type && o.Value == text }
		if i := slices.IndexFunc(l.Fields, isSame); i >= 0 {
			f = l.Fields[i]
		} else if canonical, ok := value.Canonical(spec.Type, text, value.Hints{Decimal: '.'}); ok {
			f.Value = canonical
		}
		if pointed := l.Places[spec.Name]; len(pointed) > 0 && !spec.Repeated {
			f.Source, f.Page, f.Box = doc.FromPerson, pointed[0].Page, new(pointed[0].Box)
			for _, at := range pointed[1:] {
				if at.Page == f.Page {
					*f.Box = f.Box.Union(at.Box)
				}
			}
		} else if f.Source == doc.FromPerson {
			f.Page, f.Box = 0, nil // the place of a typed value is only a guess
		}
		fields = append(fields, f)
	}
	return fields, isLabelled || isApproved
}

// isCorrected reports whether the confirmed values of a field differ from those that the reviewer was shown.
func (l Lesson) isCorrected(spec doc.FieldSpec, confirmed []doc.Field) bool {
	switch {
	case slices.Contains(l.Unchecked, spec.Name):
		return false
	case len(confirmed) == 0:
		_, isCleared := l.Labels[spec.Name]
		return isCleared && l.Read[spec.Name] != ""
	case spec.Type == doc.Table, spec.Repeated:
		return slices.ContainsFunc(confirmed, func(f doc.Field) bool { return f.Source == doc.FromPerson })
	}
	return l.Read != nil && l.Read[spec.Name] != confirmed[0].Value
}

// OverrulesModel reports whether the value or table f is shown although a language model answered otherwise.
func OverrulesModel(f doc.Field) bool {
	isModels := f.Source == doc.FromLLMLocal || f.Source == doc.FromLLMCloud
	isDenied := accept.Has(f, accept.ModelFindsNone) && (f.Value != "" || len(f.Rows) > 0)
	isCorrected := f.Method == accept.MethodTemplate &&
		slices.ContainsFunc(f.Evidence, func(e doc.Evidence) bool { return e.Reason == accept.ModelYields.Code })
	return !isModels && (accept.Has(f, accept.ModelDisputes) || isDenied || isCorrected)
}
