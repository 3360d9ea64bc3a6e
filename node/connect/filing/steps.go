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
)

const noticeFolder = "recto-notices"

// notice informs the receiver of a change to a document whose files it has collected.
type notice struct {
	Document doc.ID `json:"document"`
	Revision uint64 `json:"revision"` // see entry.sequenceFor
	Reason   string `json:"reason"`   // corrected, or a connect.WithdrawalReason
	// Checksums identify the collected PDFs.
	Checksums []string `json:"sha256"`
	// File is the path under which the PDF was collected. The notice of an erasure lacks it.
	File string `json:"file,omitempty"`
	// NewFile and Result are set after a correction.
	NewFile string           `json:"new_file,omitempty"`
	Result  *doc.ShortResult `json:"result,omitempty"`
}

// encode returns the content of a JSON file.
func encode(v any) ([]byte, error) {
	content, err := json.MarshalIndent(v, "", "  ")
	return append(content, '\n'), err
}

// resume completes an interrupted step that has had its effect and is still wanted. It abandons any other, and leaves
// published files to withdraw.
func (v *visit) resume(ctx context.Context) error {
	e := &v.entry
	switch e.Phase {
	case staging:
		v.prune(e.Staging)
		e.Staging = ""
		return v.advance(ctx, idle)
	case notifying:
		isPending, err := v.work.isPending(ctx, e.Notices[len(e.Notices)-1])
		if err != nil {
			return err
		}
		if !isPending && e.SequenceAt.Equal(v.record.UpdatedAt) {
			return v.concludeNotice(ctx)
		}
		return v.advance(ctx, idle)
	case publishing:
		return v.resumePublishing(ctx)
	}
	return nil
}

func (v *visit) resumePublishing(ctx context.Context) error {
	e := &v.entry
	short, err := encode(v.short)
	if err != nil || v.wanted == nil || *v.wanted != e.version || digest(short) != e.Result {
		return err
	}
	if isPending, err := v.work.isPending(ctx, e.pdf()); isPending || err != nil {
		return err
	}
	if err := v.beginAttempt(ctx); err != nil {
		return err
	}
	isPending, err := v.work.isPending(ctx, e.result())
	if isPending && err == nil {
		v.attempt.hasActed = true
		err = v.work.publish(ctx, upload{e.result(), contentOf(short)})
	}
	if err != nil {
		return ignore(err, fs.ErrExist) // the name is taken, so the files get another
	}
	e.IsFiled = true
	return v.advance(ctx, idle)
}

// withdraw takes back the files that are not wanted. If the receiver may have one of them, a notice is owed.
func (v *visit) withdraw(ctx context.Context) error {
	e := &v.entry
	if e.Phase == idle && (!e.IsFiled || v.isUpToDate()) {
		return nil
	}
	if e.Phase == idle && !v.work.isExact() { // after an interruption, the PDF would be missing either way
		isThere, err := holds(ctx, v.store, e.pdf())
		if e.IsCollected = !isThere; err != nil {
			return err
		}
	}
	if err := v.advance(ctx, recalling); err != nil {
		return err
	}
	isTaken, err := v.recallFiles(ctx)
	if err != nil {
		return err
	}
	isWrittenAgain := v.wanted != nil && *v.wanted == e.version && !e.IsCollected
	e.IsFiled, e.OwesNotice = false, e.OwesNotice || isTaken && !isWrittenAgain
	if e.Result = ""; !e.IsCollected {
		e.PDF = ""
	}
	return v.advance(ctx, idle)
}

// recallFiles takes back the result and the PDF, and reports whether the receiver may have either.
func (v *visit) recallFiles(ctx context.Context) (isTaken bool, err error) {
	e := &v.entry
	for _, f := range e.files() {
		wasThere, err := v.recall(ctx, f)
		if err != nil {
			return false, err
		}
		if isTaken = isTaken || !wasThere; f == e.pdf() {
			e.IsCollected = !wasThere && (e.IsCollected || !v.isUncertain)
		}
	}
	if isTaken && e.PDF != "" {
		e.Collected = appendNew(e.Collected, e.PDF)
	}
	v.prune(e.Stem)
	return isTaken, nil
}

// isCorrection reports whether the document is wanted with the pages that it was filed with.
func (v *visit) isCorrection() bool { return v.wanted != nil && v.wanted.Pages == v.entry.Pages }

// notify publishes the notice that is owed.
func (v *visit) notify(ctx context.Context) (err error) {
	r, e := v.record, &v.entry
	if !e.OwesNotice {
		return nil
	}
	n := notice{Document: r.ID, Revision: e.sequenceFor(r), Reason: "replaced", Checksums: e.Collected, File: e.Stem + e.Extension}
	var newStem string
	switch {
	case v.isCorrection():
		if newStem, err = v.chooseNewStem(ctx, e.IsCollected); err != nil {
			return err
		}
		n.Reason, n.NewFile, n.Result = "corrected", newStem+e.Extension, &v.short
	case v.wanted == nil && !lifecycle.IsContainer(r):
		n.Reason = connect.WithdrawalReason(r, v.hasSelectedType())
	}
	content, err := encode(n)
	if err != nil {
		return err
	}
	noticeAt := e.noticeTimeFor(r)
	at := strings.NewReplacer("-", "", ":", "").Replace(noticeAt.UTC().Format(time.RFC3339))
	u := newUpload(fmt.Sprintf("%s/%s-%s-%d%s", noticeFolder, at, r.ID, n.Revision, resultExtension), content)
	if err := v.stage(ctx, newStem, u); err != nil {
		return err
	}
	e.Notices = append(slices.DeleteFunc(e.Notices, func(f file) bool { return f == u.file }), u.file)
	e.NewStem, e.Sequence, e.SequenceAt, e.NoticeAt = newStem, n.Revision, r.UpdatedAt, noticeAt
	return inOrder(
		func() error { return v.advance(ctx, notifying) },
		func() error { return ignore(v.work.publish(ctx, u), fs.ErrExist) }, // the name is that of this revision's notice
		func() error { return v.concludeNotice(ctx) },
	)
}

// concludeNotice records that the notice is published. After a correction, a collected PDF is not written again.
func (v *visit) concludeNotice(ctx context.Context) error {
	e := &v.entry
	if e.OwesNotice = false; v.isCorrection() {
		e.version, e.Fields, e.Facts = *v.wanted, fieldDigests(v.record), v.facts
	}
	if e.IsFiled = v.isCorrection() && e.IsCollected; !e.IsFiled {
		e.PDF, e.IsCollected = "", false
	}
	return v.advance(ctx, idle)
}

// chooseNewStem returns the stem for the wanted name. A document keeps the number that it has under that name. If the
// receiver has the files, it may have left changed ones there, which are no obstacle.
func (v *visit) chooseNewStem(ctx context.Context, isCollected bool) (string, error) {
	e := &v.entry
	name, err := v.respell(ctx, v.wanted.Name)
	if err != nil {
		return "", err
	}
	for _, stem := range []string{e.NewStem, e.Stem} {
		isNumbered := e.Name == v.wanted.Name && strings.HasPrefix(stem, name+" (")
		if stem != name && !isNumbered {
			continue
		}
		if claimant, err := v.claimant(ctx, stem); isCollected && claimant == v.record.ID || err != nil {
			return stem, err
		}
		return v.chooseStem(ctx, v.record.ID, name, stem)
	}
	return v.chooseStem(ctx, v.record.ID, name, "")
}

// publish writes the PDF, and then the result.
func (v *visit) publish(ctx context.Context) error {
	r, e := v.record, &v.entry
	if v.wanted == nil || e.IsFiled {
		return nil
	}
	stem, err := v.chooseNewStem(ctx, false)
	if err == nil {
		err = v.beginAttempt(ctx) // a full destination fails here, before the PDF is made
	}
	if err != nil {
		return err
	}
	content, extension, err := openContent(ctx, v.site, r)
	if err != nil {
		return connect.CauseFromText(err.Error())
	}
	defer func() { _ = content.Close() }() // a temporary file
	pdf := upload{file{Name: stem + extension}, io.NewSectionReader(content, 0, content.Size())}
	var checksumErr error
	pdf.Checksum, checksumErr = checksumOf(rewind(pdf.content))
	encoded, err := encode(v.short)
	if err := errors.Join(checksumErr, err); err != nil {
		return err
	}
	short := newUpload(stem+resultExtension, encoded)
	if err := v.stage(ctx, stem, pdf, short); err != nil {
		return err
	}
	e.version, e.Fields, e.Facts, e.Sequence, e.SequenceAt = *v.wanted, fieldDigests(r), v.facts, v.short.Revision, r.UpdatedAt
	e.Stem, e.NewStem, e.Extension, e.PDF, e.Result, e.IsCollected = stem, "", extension, pdf.Checksum, short.Checksum, false
	return inOrder(
		func() error { return v.advance(ctx, publishing) },
		func() error { return v.work.publish(ctx, pdf) },
		func() error { return v.work.publish(ctx, short) },
		func() error { e.IsFiled = true; return v.advance(ctx, idle) },
	)
}

// stage claims stem, unless it is empty, and stages files of one folder. The entry must be idle.
func (v *visit) stage(ctx context.Context, stem string, uploads ...upload) error {
	e := &v.entry
	if e.Staging = uploads[0].Name; stem != "" {
		e.Claims = appendNew(e.Claims, claimName(stem))
	}
	err := inOrder(func() error { return v.beginAttempt(ctx) }, v.work.tidy, v.work.prepare, func() error { return v.advance(ctx, staging) })
	if err == nil && stem != "" {
		err = v.claim(ctx, v.record.ID, stem)
	}
	for _, u := range uploads {
		if err == nil {
			err = v.work.stage(ctx, u)
		}
	}
	e.Staging = ""
	return err
}
