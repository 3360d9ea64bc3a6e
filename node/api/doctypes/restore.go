package doctypes

import (
	"context"
	"net/http"
	"net/url"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/ui"
)

// discardValues is the decision on a loss that names no successor for the field.
const discardValues = "-"

// restore restores the version of a type that the form names, or asks the user to confirm the consequences.
func (p *TypePage) restore(r *api.Request) error {
	name, err := r.Param("type")
	if err != nil {
		return err
	}
	form, err := r.Form()
	if err != nil {
		return err
	}
	question, err := p.restoreVersion(r.Context(), name, form, r.Principal().String())
	if err != nil {
		return err
	}
	if question == nil {
		return forms.Redirect(r, ui.TypeTabPath(name, ui.TabFields), nil)
	}
	r.AuditUnchanged()
	r.SetStatus(http.StatusConflict)
	return p.render(r, ui.TypePage{Tab: ui.TabFields, Restore: question})
}

// restoreVersion restores a version of the named type on behalf of the user by. If that affects stored values,
// two-person approval, or the rules as well as the fields, and form does not confirm it, restoreVersion stores nothing and
// returns the question.
func (p *TypePage) restoreVersion(ctx context.Context, name string, form url.Values, by string) (*ui.TypeRestore, error) {
	digest := form.Get("digest")
	versions, err := p.Types.Changes(ctx, name)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(versions, func(c doc.TypeChange) bool { return c.Type.Version() == digest && !c.Removed })
	stored, err := p.Types.Get(ctx, name)
	if i < 0 || doc.CodeOf(err) == doc.NotFound { // Revert reports an unknown version, and restores a deleted type
		return nil, p.Types.Revert(ctx, name, digest, by)
	} else if err != nil {
		return nil, err
	}
	t := versions[i].Type
	losses, err := p.Updater.FindLosses(ctx, t)
	if err != nil {
		return nil, err
	}
	renamed := map[string]string{}
	for _, loss := range losses {
		if to := form.Get("loss." + loss.Path); to != "" && to != discardValues {
			renamed[loss.Path] = to
		}
	}
	if len(renamed) > 0 {
		if t, err = typechange.Rename(stored, t, renamed); err != nil {
			return nil, err
		}
		remaining, err := p.Updater.FindLosses(ctx, t) // a renamed table may lack columns
		if err != nil {
			return nil, err
		}
		for _, loss := range remaining {
			if !slices.ContainsFunc(losses, func(l typechange.Loss) bool { return l.Path == loss.Path }) {
				loss.Candidates = nil
				losses = append(losses, loss)
			}
		}
	}
	hasSameRules := slices.Equal(stored.Rules, t.Rules) && stored.DueWithin == t.DueWithin && slices.Equal(stored.IdentifiedBy, t.IdentifiedBy)
	question := &ui.TypeRestore{
		Digest: digest, Version: stored.Version(), Losses: lossViews(losses),
		StoredLimits: stored.ApprovalLimits(), RestoredLimits: t.ApprovalLimits(),
		ChangesRules: stored.Revision() != t.Revision() && !hasSameRules,
	}
	isConfirmed := form.Get("version") == question.Version &&
		!slices.ContainsFunc(losses, func(l typechange.Loss) bool { return form.Get("loss."+l.Path) == "" })
	switch {
	case !isConfirmed && (len(losses) > 0 || question.ChangesRules || question.StoredLimits != question.RestoredLimits):
		return question, nil
	case len(renamed) > 0:
		return nil, p.Types.Replace(ctx, stored, t, by)
	}
	return nil, p.Types.Revert(ctx, name, digest, by)
}
