package doctypes

import (
	"cmp"
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// Documents provides read access to stored documents.
type Documents interface {
	List(ctx context.Context, q doc.Query) (doc.List, error)
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
}

// Reader extracts a document's fields using a type definition that need not be stored.
type Reader interface {
	ExtractWithType(ctx context.Context, r doc.Record, t doc.Type) (doc.Result, error)
}

// DryRunner tests a new or changed document type on existing documents before the type is saved.
type DryRunner struct {
	Types     *Catalogue
	Documents Documents
	Reader    Reader
	// Through counts how many recent documents of a stored type would be processed straight through under draft.
	// It may be nil.
	Through func(ctx context.Context, draft doc.Type) (doc.AutomationImpact, error)
}

// MaxTried is the maximum number of documents in a dry run.
const MaxTried = 50

// DryRun tests an unsaved document type, draft, on recent documents. It extracts each document with both the stored
// definition and draft, and compares the results. If ctx ends, Try returns the results so far.
//
// A new type has no documents yet. It is tested on documents of similarType, or of any type if similarType is
// empty. If examples are given for a new type, Try only extracts values and compares nothing.
func (t DryRunner) DryRun(ctx context.Context, draft doc.Type, similarType string, examples ...doc.ID) (doc.TypeDryRun, error) {
	out := doc.TypeDryRun{Changed: []doc.DryRunDocument{}}
	if err := draft.Validate(); err != nil {
		return out, err
	}
	current, err := t.Types.Get(ctx, draft.Name)
	isNew := doc.CodeOf(err) == doc.NotFound
	if isNew {
		current, err = doc.Type{Name: draft.Name, OpenKeys: true}, nil
	} else if err == nil {
		similarType = draft.Name
	}
	if err != nil {
		return out, err
	}
	list, err := t.Documents.List(ctx, doc.Query{Type: similarType, Limit: MaxTried})
	if err != nil {
		return out, err
	}
	if out.Read = t.extractSamples(ctx, draft, examples, list.Documents); isNew && len(examples) > 0 {
		out.Documents, out.Of = len(out.Read), len(out.Read)
		return out, nil
	}
	if !isNew && t.Through != nil {
		through, err := t.Through(ctx, draft)
		if err != nil {
			return out, err
		}
		out.Through = &through
	}
	out.Of = min(list.Matched, MaxTried)
	for _, row := range list.Documents {
		tried, ok, err := t.compareDocument(ctx, row, current, draft)
		if ctx.Err() != nil {
			break
		}
		if err != nil || !ok {
			continue // encrypted, erased or never processed: nothing to compare
		}
		out.Documents++
		switch tried.Verdict {
		case doc.SameAsBefore:
			out.Same++
			continue
		case doc.Better:
			out.Better++
		case doc.Worse:
			out.Worse++
		case doc.Different:
			out.Different++
		}
		out.Changed = append(out.Changed, tried)
	}
	slices.SortStableFunc(out.Changed, func(a, b doc.DryRunDocument) int { return cmp.Compare(verdictRank(a.Verdict), verdictRank(b.Verdict)) })
	return out, nil
}

// verdictRank returns the sort position of a verdict, the worst first.
func verdictRank(v doc.Verdict) int {
	return slices.Index([]doc.Verdict{doc.Worse, doc.Different, doc.Better, doc.SameAsBefore}, v)
}

// compareDocument extracts one document with the current and the draft definition of a type and returns the
// differences. It returns false if the document has no result or was split into parts.
func (t DryRunner) compareDocument(ctx context.Context, row doc.Summary, current, draft doc.Type) (doc.DryRunDocument, bool, error) {
	out := doc.DryRunDocument{ID: row.ID, Name: cmp.Or(row.Headline, row.Name), Verdict: doc.SameAsBefore}
	r, err := t.Documents.Get(ctx, row.ID)
	if err != nil || r.Result == nil || !lifecycle.IsCurrent(r) {
		return out, false, err
	}
	before := doc.Result{}
	if len(current.Fields) > 0 {
		if before, err = t.Reader.ExtractWithType(ctx, r, current); err != nil {
			return out, false, err
		}
	}
	after, err := t.Reader.ExtractWithType(ctx, r, draft)
	if err != nil {
		return out, false, err
	}
	var labels map[string]string
	if r.Review != nil && r.Review.Type == draft.Name {
		labels = r.Review.Labels
	}
	out.Fields = diffFields(before, after, labels)
	for _, f := range out.Fields {
		if verdictRank(f.Verdict) < verdictRank(out.Verdict) {
			out.Verdict = f.Verdict
		}
	}
	return out, true, nil
}

// diffFields returns the fields whose value or acceptance differs between two extraction results, each rated
// better, worse or different. labels holds the reviewer's correct values by field name. Tables are skipped.
func diffFields(before, after doc.Result, labels map[string]string) []doc.DryRunField {
	var out []doc.DryRunField
	seen := map[string]bool{}
	for _, f := range slices.Concat(after.Fields, before.Fields) {
		if seen[f.Name] || f.Type == doc.Table {
			continue
		}
		seen[f.Name] = true
		oldValue, newValue := doc.JoinValues(before.Values(f.Name)), doc.JoinValues(after.Values(f.Name))
		acceptedBefore, acceptedNow := isAccepted(before, f.Name), isAccepted(after, f.Name)
		if oldValue == newValue && acceptedBefore == acceptedNow {
			continue
		}
		d := doc.DryRunField{Name: f.Name, Before: oldValue, Now: newValue}
		if label, ok := labels[f.Name]; ok {
			d.Label = &label
		}
		if d.Verdict = verdictFor(d, acceptedBefore, acceptedNow); d.Verdict != doc.SameAsBefore {
			out = append(out, d)
		}
	}
	return out
}

// verdictFor rates whether a change to a document type made a field's extracted value better or worse. A value
// that matches the reviewer's value is better. Failing that, a value that was accepted automatically is better,
// unless it is known to be wrong. acceptedBefore and acceptedNow state whether the old and the new value were
// accepted automatically.
func verdictFor(field doc.DryRunField, acceptedBefore, acceptedNow bool) doc.Verdict {
	if field.Label != nil {
		switch correctNow, correctBefore := field.Now == *field.Label, field.Before == *field.Label; {
		case correctNow && !correctBefore:
			return doc.Better
		case correctBefore && !correctNow:
			return doc.Worse
		case !correctNow: // both are wrong: an accepted wrong value is worse
			acceptedBefore, acceptedNow = acceptedNow, acceptedBefore
			if acceptedBefore == acceptedNow {
				return doc.SameAsBefore
			}
		}
	}
	switch {
	case acceptedNow && !acceptedBefore, field.Before == "" && !acceptedBefore && field.Now != "":
		return doc.Better
	case acceptedBefore && !acceptedNow, field.Now == "" && field.Before != "":
		return doc.Worse
	case field.Before != field.Now:
		return doc.Different
	}
	return doc.SameAsBefore
}

// isAccepted reports whether the result has the named field and all its values are accepted.
func isAccepted(r doc.Result, name string) bool {
	found := false
	for _, f := range r.Fields {
		if f.Name == name {
			if !f.Accepted {
				return false
			}
			found = true
		}
	}
	return found
}
