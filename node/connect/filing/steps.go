package filing

import (
	"context"
	"errors"
	"io/fs"

	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/store/wipe"
)

// completeSteps performs the steps that the saved entry announces. Files whose PDF was not published are discarded instead,
// because the document may have changed since. Afterwards, the phase is unfiled, filed or recalling.
func (u *update) completeSteps(ctx context.Context) error {
	e := &u.entry
	if e.Phase == publishing {
		if err := u.completePublishing(ctx); err != nil {
			return err
		}
	}
	if e.Phase == staging {
		e.IsUntidy, e.Vacated = true, e.Stem
		if err := u.enter(ctx, unfiled); err != nil {
			return err
		}
	}
	if !e.IsUntidy {
		return nil
	}
	if e.HasNewNotice && len(e.Notices) > 0 && !u.awaitsErasure() {
		if err := u.deliver(ctx, newNotice, e.Notices[len(e.Notices)-1]); err != nil {
			return err
		}
	}
	for _, role := range []string{newPDF, newResult, newNotice, oldPDF, oldResult} {
		if err := u.remove(ctx, u.work(role)); err != nil {
			return err
		}
	}
	if e.Vacated != "" {
		if err := u.release(ctx, u.record.ID, e.Vacated); err != nil {
			return err
		}
	}
	e.HasNewNotice, e.IsUntidy, e.Vacated = false, false, ""
	return u.enter(ctx, e.Phase)
}

// awaitsErasure reports whether the document was erased on request after the entry was saved. Its work files then hold
// values that must not be published.
func (u *update) awaitsErasure() bool {
	return lifecycle.IsErased(u.record) && !wipe.IsExpired(u.record) && !u.record.UpdatedAt.Equal(u.entry.UpdatedAt)
}

// completePublishing publishes the result if the PDF was published, and otherwise returns to the phase staging.
func (u *update) completePublishing(ctx context.Context) error {
	e := &u.entry
	isStaged, err := u.exists(ctx, u.work(newPDF))
	if err != nil {
		return err
	}
	if isStaged {
		if isPublished, err := u.holds(ctx, e.Stem+e.Extension, e.PDF); err != nil {
			return err
		} else if !isPublished {
			e.Phase = staging
			return nil
		}
	}
	if u.awaitsErasure() { // the result is recalled without being published
		err = u.move(ctx, u.work(newResult), u.work(oldResult))
		if err == nil || errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrExist) {
			return u.enter(ctx, recalling)
		}
		return err
	}
	if err := u.deliver(ctx, newResult, e.Stem+resultExtension); err != nil {
		return err
	}
	e.IsUntidy = isStaged
	return u.enter(ctx, filed)
}

// deliver publishes a work file, unless that has been done.
func (u *update) deliver(ctx context.Context, role, name string) error {
	file, err := u.open(ctx, u.work(role))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	checksum, err := checksumOf(file)
	if _ = file.Close(); err != nil {
		return err
	}
	if isPublished, err := u.holds(ctx, name, checksum); err != nil {
		return err
	} else if isPublished { // an interrupted move has left both names
		return u.remove(ctx, u.work(role))
	}
	return u.move(ctx, u.work(role), name)
}
