package filing

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/pageedit"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/result"
	"github.com/recto-edge/recto/node/store/wipe"
)

const noticeFolder = "recto-notices"

// notice informs the receiver of a change to a document whose files it has collected.
type notice struct {
	Document doc.ID `json:"document"`
	Revision uint64 `json:"revision"`
	Reason   string `json:"reason"` // corrected, or a connect.WithdrawalReason
	// Checksums identify the collected PDFs.
	Checksums []string `json:"sha256"`
	// File is the path under which the PDF was collected. The notice of an erasure lacks it.
	File string `json:"file,omitempty"`
	// NewFile and Result are set after a correction.
	NewFile string           `json:"new_file,omitempty"`
	Result  *doc.ShortResult `json:"result,omitempty"`
}

// isFinished reports whether r is a document of its own for which nothing remains to be done.
func isFinished(r doc.Record) bool {
	return r.State == doc.StateDone && r.Result != nil && lifecycle.IsCurrent(r) && !pageedit.AwaitsParts(r) && r.Channel != sample.Channel
}

// isBeingRead reports whether r is processed with the pages that it had. Its files stay meanwhile, because the result is
// often the same.
func isBeingRead(r doc.Record) bool {
	return lifecycle.ProgressOf(r) == lifecycle.Processing && !pageedit.AwaitsParts(r)
}

// update brings the files of one document up to date. It can be interrupted after any step and repeated, also with a later
// revision.
type update struct {
	ledger
	settings Filing
	site     connect.Site
	record   doc.Record // the latest revision
	entry    entry

	// wanted and short are set if the document is to be filed.
	wanted *version
	short  doc.ShortResult
}

// run performs the update. Unless mayAdd is set, it skips a document that was never filed.
func (u *update) run(ctx context.Context, mayAdd bool) (err error) {
	r, e := u.record, &u.entry
	if *e, err = u.load(ctx, r.ID); err != nil || e.Revision == 0 && !mayAdd {
		return err
	}
	if r.Revision <= e.Revision && r.UpdatedAt.Before(e.UpdatedAt) { // restored from a backup that is older than the files
		return nil
	}
	if err := u.completeSteps(ctx); err != nil {
		return err
	}
	isRecorded := r.Revision == e.Revision && r.UpdatedAt.Equal(e.UpdatedAt)
	switch {
	case lifecycle.IsErased(r) && (isRecorded || e.Revision == 0):
		return nil
	case lifecycle.IsErased(r):
		return u.erase(ctx)
	case isRecorded && e.Phase == filed, isBeingRead(r):
		return nil
	}
	if err := u.describe(ctx); err != nil {
		return err
	}
	if e.Phase == recalling || e.Phase == filed && (u.wanted == nil || *u.wanted != e.version) {
		if err := u.withdraw(ctx); err != nil {
			return err
		}
	}
	if u.wanted == nil || e.Phase == filed {
		return nil
	}
	return u.publish(ctx)
}

// hasSelectedType reports whether the type of the document is filed. Removing a type from the settings withdraws nothing.
func (u *update) hasSelectedType() bool {
	return u.settings.selectsType(u.record.Kind()) || u.entry.Type != "" && u.entry.Type == u.record.Kind()
}

// describe sets u.wanted and u.short if the document is to be filed.
func (u *update) describe(ctx context.Context) error {
	r := u.record
	if !isFinished(r) || !u.hasSelectedType() {
		return nil
	}
	types, err := u.site.Types(ctx)
	if err != nil {
		return connect.CauseFromText(err.Error())
	}
	name, err := u.settings.stemOf(r, types)
	if err != nil {
		return err
	}
	u.short = result.Short(types, u.site.Payments.Apply(r))
	values, valuesErr := json.Marshal([]any{u.short.Data, u.short.Verdict, u.short.Payment, u.short.InDoubt, u.short.Reference, u.short.Metadata})
	pages, pagesErr := json.Marshal([]any{r.Result.Pages, r.Cut})
	u.wanted = &version{Type: r.Kind(), Name: name, Pages: digest(pages), Values: digest(values)}
	return errors.Join(valuesErr, pagesErr)
}

func (u *update) enter(ctx context.Context, p phase) error {
	u.entry.Phase = p
	return u.save(ctx, u.record.ID, u.entry)
}

func (u *update) work(role string) string { return workName(u.record.ID, role) }

// preferredStem returns the wanted name, with the number that the document already has under that name.
func (u *update) preferredStem() string {
	if e := u.entry; e.Name == u.wanted.Name && strings.HasPrefix(e.Stem, e.Name+" (") {
		return e.Stem
	}
	return u.wanted.Name
}

// publish writes the PDF, and then the result.
func (u *update) publish(ctx context.Context) error {
	r, e := u.record, &u.entry
	stem, err := u.chooseStem(ctx, r.ID, u.wanted.Name, u.preferredStem())
	if err != nil {
		return err
	}
	pdf, extension, err := openContent(ctx, u.site, r)
	if err != nil {
		return connect.CauseFromText(err.Error())
	}
	defer func() { _ = pdf.Close() }() // a temporary file
	short, err := encode(u.short)
	if err != nil {
		return err
	}
	if e.PDF, err = checksumOf(io.NewSectionReader(pdf, 0, pdf.Size())); err != nil {
		return err
	}
	e.Revision, e.UpdatedAt, e.version, e.Stem, e.Result = r.Revision, r.UpdatedAt, *u.wanted, stem, digest(short)
	e.Extension = extension
	return inOrder(
		func() error { return u.enter(ctx, staging) },
		func() error { return u.write(ctx, claimName(stem), contentOf([]byte(r.ID))) },
		func() error { return u.write(ctx, u.work(newPDF), io.NewSectionReader(pdf, 0, pdf.Size())) },
		func() error { return u.write(ctx, u.work(newResult), contentOf(short)) },
		func() error { return u.enter(ctx, publishing) },
		func() error { return u.move(ctx, u.work(newPDF), stem+extension) },
		func() error { return u.completeSteps(ctx) },
	)
}

// withdraw removes the files of a changed document, or leaves a notice if they were collected. The document stays filed
// if the receiver has its PDF, and only values have changed.
func (u *update) withdraw(ctx context.Context) error {
	r, e := u.record, &u.entry
	hasPDF, hasResult, err := u.recall(ctx)
	if err != nil {
		return err
	}
	n := notice{Reason: "replaced", File: e.Stem + e.Extension}
	isCorrection := u.wanted != nil && u.wanted.Pages == e.Pages
	if isCorrection {
		n.Reason, n.NewFile, n.Result = "corrected", u.preferredStem()+e.Extension, &u.short
	} else if u.wanted == nil && !lifecycle.IsContainer(r) {
		n.Reason = connect.WithdrawalReason(r, u.hasSelectedType())
	}
	if !hasPDF || !hasResult {
		if err := u.stageNotice(ctx, n); err != nil {
			return err
		}
	}
	next := unfiled
	if e.Revision, e.UpdatedAt, e.IsUntidy = r.Revision, r.UpdatedAt, true; isCorrection && !hasPDF {
		next, e.version = filed, *u.wanted
	} else {
		e.Vacated = e.Stem
	}
	if err := u.enter(ctx, next); err != nil {
		return err
	}
	return u.completeSteps(ctx)
}

// erase removes all values of an erased document from the ledger. Unless the document has merely expired, erase also
// removes its files and notices, and leaves a notice without values if anything was collected.
func (u *update) erase(ctx context.Context) error {
	r, e := u.record, &u.entry
	if !wipe.IsExpired(r) {
		if e.Phase != unfiled {
			if _, _, err := u.recall(ctx); err != nil {
				return err
			}
		}
		for _, name := range e.Notices {
			if err := u.remove(ctx, name); err != nil {
				return err
			}
			u.prune(name)
		}
	}
	e.Notices, e.HasNewNotice = nil, false
	if len(e.Collected) > 0 && !wipe.IsExpired(r) {
		if err := u.stageNotice(ctx, notice{Reason: connect.WithdrawalReason(r, true)}); err != nil {
			return err
		}
	}
	*e = entry{Revision: r.Revision, UpdatedAt: r.UpdatedAt, Notices: e.Notices, HasNewNotice: e.HasNewNotice, IsUntidy: true, Vacated: e.Stem}
	if err := u.enter(ctx, unfiled); err != nil {
		return err
	}
	return u.completeSteps(ctx)
}

// recall turns the published files into work files, the result first, and reports which of them were still there.
func (u *update) recall(ctx context.Context) (hasPDF, hasResult bool, err error) {
	e := &u.entry
	if err := u.enter(ctx, recalling); err != nil {
		return false, false, err
	}
	if hasResult, err = u.recallFile(ctx, e.Stem+resultExtension, e.Result, oldResult); err == nil {
		hasPDF, err = u.recallFile(ctx, e.Stem+e.Extension, e.PDF, oldPDF)
	}
	if (!hasPDF || !hasResult) && !slices.Contains(e.Collected, e.PDF) {
		e.Collected = append(e.Collected, e.PDF)
	}
	return hasPDF, hasResult, err
}

func (u *update) recallFile(ctx context.Context, name, checksum, role string) (bool, error) {
	isInPlace, err := u.holds(ctx, name, checksum)
	if isInPlace && err == nil {
		if err = u.move(ctx, name, u.work(role)); errors.Is(err, fs.ErrExist) { // an interrupted move has left both names
			err = u.remove(ctx, name)
		}
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return false, err
	}
	return u.exists(ctx, u.work(role))
}

// stageNotice completes n and writes it to a work file. It is published after the entry has been saved.
func (u *update) stageNotice(ctx context.Context, n notice) error {
	r, e := u.record, &u.entry
	n.Document, n.Revision, n.Checksums = r.ID, r.Revision, e.Collected
	content, err := encode(n)
	if err != nil {
		return err
	}
	at := strings.NewReplacer("-", "", ":", "").Replace(r.UpdatedAt.UTC().Format(time.RFC3339))
	e.Notices, e.HasNewNotice = append(e.Notices, fmt.Sprintf("%s/%s-%s-%d%s", noticeFolder, at, r.ID, r.Revision, resultExtension)), true
	return u.write(ctx, u.work(newNotice), contentOf(content))
}

// encode returns the content of a JSON file.
func encode(v any) ([]byte, error) {
	content, err := json.MarshalIndent(v, "", "  ")
	return append(content, '\n'), err
}

// inOrder runs steps until one fails.
func inOrder(steps ...func() error) error {
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}
