package filing

import (
	"bytes"
	"context"
	"encoding/json"
	"io/fs"

	"github.com/recto-edge/recto/node/store/migrate/filingentry"
)

// A document's summary is its entry as a filingentry.Entry. It is a copy, unless a node that knows no versions has written it.

// importSummary replaces the entry with a summary that is no copy, and is not older.
func (v *visit) importSummary(ctx context.Context) (err error) {
	name, e := filingentry.Name(v.record.ID), &v.entry
	if v.summary, err = v.read(ctx, name); err != nil {
		return ignore(err, fs.ErrNotExist)
	}
	var s filingentry.Entry
	if json.Unmarshal(v.summary, &s) != nil && v.number == 0 {
		return damagedError(name)
	}
	if s.IsCopy || s.Revision == 0 || digest(v.summary) == e.Imported || s.UpdatedAt.Before(e.UpdatedAt) {
		return nil
	}
	*e = entry{
		Revision: s.Revision, UpdatedAt: s.UpdatedAt, Sequence: max(s.Revision, e.Sequence), SequenceAt: s.UpdatedAt,
		version: version{s.Type, s.Name, s.Pages, s.Values}, Stem: s.Stem, Extension: s.Extension, Collected: s.Collected,
		Claims: e.Claims, Strays: e.Strays, Remains: e.Remains, NoticeAt: s.UpdatedAt, Imported: digest(v.summary),
	}
	if s.Stem == "" {
		e.ErasedIn, e.IsPurged = v.number+1, true
	}
	for _, stem := range []string{s.Stem, s.Vacated} {
		if stem != "" && (s.Phase != "" || s.IsUntidy) {
			e.Claims = appendNew(e.Claims, claimName(stem))
		}
	}
	for _, name := range s.Notices {
		e.Notices = append(e.Notices, file{Name: name})
	}
	v.hasOldWork = s.IsUntidy || s.Phase != "" && s.Phase != filingentry.Filed
	v.isDirty, v.isUncertain = v.number > 0 || v.hasOldWork, false
	if err := v.importFiles(ctx, s); err != nil || !s.HasNewNotice {
		return err
	}
	return v.importNotice(ctx)
}

// importFiles sets the files of the entry. Those of an interrupted step are withdrawn, unless a work file shows that the
// receiver cannot have them.
func (v *visit) importFiles(ctx context.Context, s filingentry.Entry) error {
	e := &v.entry
	if s.Phase == "" || s.Phase == filingentry.Staging {
		return nil
	}
	e.PDF, e.Result, e.IsFiled = s.PDF, s.Result, true
	if s.Phase == filingentry.Filed {
		return nil
	}
	e.Phase = recalling
	roles := map[*string][]string{&e.PDF: {filingentry.NewPDF, filingentry.OldPDF}, &e.Result: {filingentry.NewResult, filingentry.OldResult}}
	for checksum, f := range map[*string]file{&e.PDF: e.pdf(), &e.Result: e.result()} {
		isInPlace, err := holds(ctx, v.store, f)
		for _, role := range roles[checksum] {
			if isInPlace || err != nil {
				break
			}
			var isWorkFile bool
			if isWorkFile, err = v.exists(ctx, filingentry.WorkName(v.record.ID, role)); isWorkFile {
				*checksum = ""
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// importNotice records that a notice is owed, if its work file was not published.
func (v *visit) importNotice(ctx context.Context) error {
	e := &v.entry
	content, err := v.read(ctx, filingentry.WorkName(v.record.ID, filingentry.NewNotice))
	if err != nil {
		return ignore(err, fs.ErrNotExist)
	}
	var n notice
	if json.Unmarshal(content, &n) == nil {
		e.Collected = n.Checksums
	}
	e.OwesNotice, e.IsCollected, e.IsFiled = true, e.IsFiled, false
	return nil
}

// deleteOldWork deletes the work files that belong to an imported summary.
func (v *visit) deleteOldWork(ctx context.Context) error {
	for _, role := range filingentry.Roles {
		if !v.hasOldWork {
			break
		}
		if err := v.delete(ctx, filingentry.WorkName(v.record.ID, role)); err != nil {
			return err
		}
	}
	return nil
}

// saveSummary writes the copy of an idle entry.
func (v *visit) saveSummary(ctx context.Context) error {
	e := &v.entry
	s := filingentry.Entry{
		IsCopy: true, Revision: e.Revision, UpdatedAt: e.UpdatedAt, Type: e.Type, Name: e.Name, Pages: e.Pages, Values: e.Values,
		Stem: e.Stem, Extension: e.Extension, PDF: e.PDF, Result: e.Result, Collected: e.Collected,
	}
	if e.IsFiled {
		s.Phase = filingentry.Filed
	}
	for _, f := range e.Notices {
		s.Notices = append(s.Notices, f.Name)
	}
	content, err := json.Marshal(s)
	if err != nil || v.number == 0 || bytes.Equal(content, v.summary) {
		return err
	}
	if err := v.beginAttempt(ctx); err != nil {
		return err
	}
	v.attempt.hasActed = true
	if err := v.replace(ctx, filingentry.Name(v.record.ID), content); err != nil {
		return err
	}
	return v.checkTerm(ctx, v.term) // a former leader must leave its attempt open, so that the summary is corrected
}
