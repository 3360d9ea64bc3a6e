package filing

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
)

// errHeld means that the files of a document reflect a revision that Recto has lost, and await a person's decision.
var errHeld = errors.New("the files are newer than the document")

// choice is a person's decision about files that are newer than their document.
type choice string

const (
	chooseRecto choice = "recto" // the files follow the document, and are removed if Recto lacks it
	chooseFiles choice = "files" // the files stay
)

// mayFollow reports whether the files may be changed to match the document. They may if the entry's revision is an ancestor of
// the document's. Neither a higher number nor a later time shows that, because both continue after a restore. Errors: errHeld.
func (v *visit) mayFollow(ctx context.Context) (bool, error) {
	r, e := v.record, &v.entry
	if e.Revision == 0 || e.records(r) {
		return true, nil
	}
	if r.Revision == 0 && v.isUpToDate() {
		return v.choice == chooseRecto, nil
	}
	if filed, isKnown, err := v.findInHistory(ctx); isKnown || err != nil {
		return isKnown && filed.Revision < r.Revision, err // otherwise, this node's index lags
	}
	if e.isErased() && e.IsExpired { // retention erases the document again
		return false, nil
	}
	wanted, err := json.Marshal([]any{v.wanted, r.Revision > 0})
	if err != nil {
		return false, err
	}
	hasSameFacts := v.wanted != nil && e.IsFiled && e.Facts == v.facts
	isDecided := !e.isErased() && (v.isUpToDate() || hasSameFacts || v.choice == chooseRecto) // nothing undoes an erasure
	if !isDecided {
		if isDecided, err = v.isCorrectedAgain(ctx); err != nil {
			return false, err
		}
	}
	switch {
	case isDecided && r.Revision > 0:
		if isBeingRead(r) && e.IsFiled && e.Phase == idle {
			e.Phase = recalling
		}
		e.Revision, e.UpdatedAt, e.KeptAgainst, v.isDirty = r.Revision, r.UpdatedAt, "", true
	case isDecided, e.KeptAgainst == digest(wanted):
	case v.choice == chooseFiles:
		e.KeptAgainst, v.isDirty = digest(wanted), true
	default:
		return false, errHeld
	}
	return isDecided, nil
}

// findInHistory returns the entry's revision, if the document has it.
func (v *visit) findInHistory(ctx context.Context) (filed record.Outline, isKnown bool, err error) {
	if v.record.Revision == 0 {
		return filed, false, nil
	}
	isFiled := func(o record.Outline) bool { return o.UpdatedAt.Equal(v.entry.UpdatedAt) }
	history, err := v.site.Histories.History(ctx, v.record.ID)
	if err == nil && !slices.ContainsFunc(history, isFiled) {
		history, err = v.site.Histories.AddArchived(ctx, v.record.ID, history)
	}
	if err != nil {
		return filed, false, connect.CauseFromText(err.Error())
	}
	if i := slices.IndexFunc(history, isFiled); i >= 0 {
		return history[i], true, nil
	}
	return filed, false, nil
}

// isCorrectedAgain reports whether a person has since corrected every value in which the document differs from its files.
// Nothing that only the files have is then lost.
func (v *visit) isCorrectedAgain(ctx context.Context) (bool, error) {
	r, e := v.record, &v.entry
	isReviewed := func(r doc.Record) bool { return r.Review != nil && r.Review.At.After(e.UpdatedAt) }
	if !isReviewed(r) || !v.isCorrection() || !e.IsFiled || e.Type != r.Kind() || e.Fields == nil {
		return false, nil
	}
	revisions, err := v.revisions(ctx, r.ID)
	if err != nil {
		return false, connect.CauseFromText(err.Error())
	}
	var restored map[string]string
	for _, earlier := range revisions {
		if earlier.Result != nil && !isReviewed(earlier) {
			restored = fieldDigests(earlier)
		}
	}
	current := fieldDigests(r)
	isUncorrected := func(name string) bool { return current[name] == restored[name] }
	return restored != nil && !slices.ContainsFunc(differingFields(current, e.Fields), isUncorrected), nil
}

// differingFields returns the names whose digests differ, in order.
func differingFields(a, b map[string]string) []string {
	names := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return a[name] == b[name] })
}

// fieldDigests returns a digest of each value of r, by field. All cells of the tables count as one value.
func fieldDigests(r doc.Record) map[string]string {
	values := map[string]string{}
	for _, f := range r.Result.Fields {
		values[f.Name] += valuesOf(f)
	}
	for name, value := range values {
		values[name] = digest([]byte(string(r.ID) + value))[:16]
	}
	return values
}

// valuesOf returns the value of a field, with those of its rows and parts.
func valuesOf(f doc.Field) string {
	text := f.Value + "\x00" + f.Currency + "\x00"
	for _, cell := range slices.Concat(slices.Concat(f.Rows...), f.Parts) {
		text += valuesOf(cell)
	}
	return text
}
