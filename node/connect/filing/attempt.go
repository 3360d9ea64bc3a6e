package filing

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// watchPeriod is how long a leader that was interrupted is expected to be able to resume.
const watchPeriod = 30 * 24 * time.Hour

// removedSuffix ends the name of a note in attemptFolder. A former leader leaves it if it may have removed a current file.
const removedSuffix = "-removed"

// attempt is the part of a visit that writes. Its file in attemptFolder is created before any other write, and is deleted
// after the last, so the leader knows every document on which a former leader may still act.
type attempt struct {
	hasBegun bool
	ownsFile bool // no earlier attempt of the term has failed
	hasActed bool // it has sent a write that may take effect later
}

func attemptName(id doc.ID, term uint64) string {
	return fmt.Sprintf("%s/%s-%d", attemptFolder, id, term)
}

// beginAttempt must precede the visit's first change. Errors: errSuperseded.
func (v *visit) beginAttempt(ctx context.Context) error {
	if v.attempt.hasBegun {
		return nil
	}
	if v.term == 0 {
		return errNoTerm
	}
	err := v.create(ctx, attemptName(v.record.ID, v.term), time.Now().UTC().AppendFormat(nil, time.RFC3339))
	v.attempt.ownsFile = v.attempt.ownsFile || err == nil
	if err = ignore(err, fs.ErrExist); err == nil {
		err = inOrder(v.work.prepare, func() error { return v.checkTerm(ctx, v.term) })
	}
	v.attempt.hasBegun = err == nil
	return err
}

func (v *visit) endAttempt(ctx context.Context) error {
	if !v.attempt.ownsFile {
		return nil
	}
	return v.delete(ctx, attemptName(v.record.ID, v.term))
}

// noteStrays records the files that an interrupted step may still write.
func (v *visit) noteStrays() {
	e := &v.entry
	var files []file
	switch e.Phase {
	case staging:
		if files = e.claimFiles(v.record.ID); v.work.isExact() {
			files = append(files, file{placeholderName(v.record.ID, e.Staging), digest([]byte(blankContent))})
		}
	case publishing:
		files = e.files()
	case notifying:
		files = e.Notices[len(e.Notices)-1:]
	}
	for _, f := range files {
		e.Strays = withTrace(e.Strays, f, time.Now().Add(watchPeriod))
	}
}

func (v *visit) dropExpiredStrays() {
	v.entry.Strays = slices.DeleteFunc(v.entry.Strays, func(t trace) bool { return time.Now().After(t.Until) })
}

// removeStrays removes the files that a former leader has written after they were given up.
func (v *visit) removeStrays(ctx context.Context) error {
	e := &v.entry
	v.dropExpiredStrays()
	current := slices.Concat(e.files(), e.Notices, e.claimFiles(v.record.ID))
	for _, t := range e.Strays {
		if slices.ContainsFunc(current, t.leadsTo) {
			continue
		}
		candidates, err := t.follow(ctx, v.list)
		for _, f := range candidates {
			var isThere bool
			if isThere, err = holds(ctx, v.store, f); isThere && err == nil {
				err = v.discard(ctx, f)
				v.prune(f.Name)
			}
			if err != nil {
				break
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// recall takes back a file of the entry, and reports whether the receiver had left it.
func (v *visit) recall(ctx context.Context, f file) (bool, error) {
	v.attempt.hasActed = true
	outcome, err := v.work.recall(ctx, f)
	v.reportLateRemoval(ctx, f, outcome, err)
	v.noteRemains(f, outcome)
	return outcome.wasThere, err
}

// discard removes a file about which the receiver needs no notice.
func (v *visit) discard(ctx context.Context, f file) error {
	if err := v.beginAttempt(ctx); err != nil {
		return err
	}
	v.attempt.hasActed = true
	outcome, err := v.remove(ctx, f)
	v.reportLateRemoval(ctx, f, outcome, err)
	v.noteRemains(f, outcome)
	return err
}

func (v *visit) noteRemains(f file, outcome removal) {
	if e := &v.entry; outcome.kept != nil {
		e.Remains, e.IsPurged, v.isDirty = withTrace(e.Remains, f, outcome.kept.Until), false, true
	}
}

// reportLateRemoval leaves a note if a later leader may have written f again before this one removed it. The note names the
// document that has the name now. A former leader cannot do more, so errors are ignored.
func (v *visit) reportLateRemoval(ctx context.Context, f file, outcome removal, err error) {
	if v.work.isExact() || isLedgerPath(f.Name) || !outcome.wasThere && err == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), noteTimeout)
	defer cancel()
	if !errors.Is(v.checkTerm(ctx, v.term), errSuperseded) {
		return
	}
	id := v.record.ID
	if claimant, _ := v.claimant(ctx, strings.TrimSuffix(f.Name, path.Ext(f.Name))); claimant != "" {
		id = claimant
	}
	_ = v.create(ctx, attemptName(id, v.term)+removedSuffix, nil)
}

// repairClaims restores the claims that a former leader has released too late.
func (v *visit) repairClaims(ctx context.Context) error {
	for _, stem := range v.entry.stems() {
		if !v.isWatched || !slices.Contains(v.entry.Claims, claimName(stem)) {
			continue
		}
		claimant, err := v.claimant(ctx, stem)
		if claimant == "" && err == nil {
			err = inOrder(func() error { return v.beginAttempt(ctx) }, func() error { return v.claim(ctx, v.record.ID, stem) })
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// repairFiles makes a missing file count as not collected, if a former leader may have removed it.
func (v *visit) repairFiles(ctx context.Context) error {
	e := &v.entry
	if !v.repair || !e.IsFiled {
		return nil
	}
	for _, f := range e.files() {
		isThere, err := holds(ctx, v.store, f)
		if err != nil {
			return err
		}
		if !isThere {
			e.Phase, e.IsCollected, v.isUncertain, v.isDirty = recalling, false, true, true
		}
	}
	return nil
}

// openAttempt is a file in attemptFolder.
type openAttempt struct {
	name      string
	id        doc.ID
	isRemoval bool
}

func (l ledger) openAttempts(ctx context.Context) (attempts []openAttempt, err error) {
	names, err := l.list(ctx, attemptFolder)
	for _, name := range names {
		id, _, _ := strings.Cut(name, "-")
		attempts = append(attempts, openAttempt{path.Join(attemptFolder, name), doc.ID(id), strings.HasSuffix(name, removedSuffix)})
	}
	return attempts, err
}

// closeAttempt deletes the file of an attempt whose document has been visited, unless it must be visited again.
func (l ledger) closeAttempt(ctx context.Context, a openAttempt) error {
	if !a.isRemoval {
		content, err := l.read(ctx, a.name)
		if began, _ := time.Parse(time.RFC3339, string(content)); err != nil || time.Since(began) < watchPeriod {
			return ignore(err, fs.ErrNotExist)
		}
	}
	return l.delete(ctx, a.name)
}
