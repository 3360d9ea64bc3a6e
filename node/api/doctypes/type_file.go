package doctypes

import (
	"cmp"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/rules"
)

// modesByStrictness lists the review modes, the strictest first.
var modesByStrictness = []doc.ReviewMode{doc.ReviewAll, doc.ReviewUncertain, doc.ReviewAfterwards, doc.ReviewNever}

// getType responds with the file of the type in the path.
func (s *server) getType(c *api.Request) error {
	t, err := s.ports.Types.Get(c.Context(), c.RawParam("type"))
	if err != nil {
		return err
	}
	var settings doc.Targets
	if coversType(c, t.Name) {
		if settings, err = s.previewSettings(t, doc.Targets{}); err != nil {
			return err
		}
	}
	return c.JSON(fileOf(t, settings))
}

// previewSettings is TypeSettings.PreviewTargets, or returns zero if the server has no such port.
func (s *server) previewSettings(t doc.Type, request doc.Targets) (doc.Targets, error) {
	if s.ports.TypeSettings == nil {
		return doc.Targets{}, nil
	}
	return s.ports.TypeSettings.PreviewTargets(t, request)
}

// fileOf returns the file of t with settings, unless those are zero. It omits the targets of fields that t no longer has.
func fileOf(t doc.Type, settings doc.Targets) doc.TypeFile {
	f := doc.NewTypeFile(t)
	if f.Review = settings.Review; f.Review != "" {
		f.Targets = &doc.AccuracyTargets{Default: settings.Default, Fields: maps.Clone(settings.Fields)}
		maps.DeleteFunc(f.Targets.Fields, func(name string, _ doc.Target) bool {
			_, exists := t.Field(name)
			return !exists
		})
	}
	return f
}

// savePlan is what saving a file does.
type savePlan struct {
	stored, saved doc.Type    // stored is zero for a new type
	before, after doc.Targets // in force for saved, without and with request
	request       doc.Targets // zero if the file changes neither the review setting nor a target
}

func (p savePlan) changesSettings() bool {
	return p.request.Review != "" || p.request.Default != doc.Target{}
}

// planSave checks file, and the caller's permission for each of its parts. It stores nothing.
func (s *server) planSave(c *api.Request, file doc.TypeFile) (p savePlan, err error) {
	name := c.RawParam("type")
	if file.Name = cmp.Or(file.Name, name); file.Name != name {
		return p, doc.Errorf(doc.Invalid, "the type is named %q in the body but %q in the URL", file.Name, name)
	}
	if p.stored, err = s.ports.Types.Get(c.Context(), name); err != nil && doc.CodeOf(err) != doc.NotFound {
		return p, err
	}
	if file.Disabled && !p.stored.Disabled {
		return p, doc.Errorf(doc.Invalid, "saving a type does not switch it off: remove the member disabled, and use recto types disable")
	}
	if p.saved, err = jsonschema.Adapt(p.stored, jsonschema.KeepKind(p.stored, file.Definition(p.stored))); err != nil {
		return p, err
	}
	p.saved.Disabled = p.stored.Disabled
	if err := p.saved.Validate(); err != nil {
		return p, err
	}
	if _, err := rules.Compile(p.saved); err != nil {
		return p, err
	}
	if p.before, err = s.previewSettings(p.saved, doc.Targets{}); err != nil {
		return p, err
	}
	if file.Review != p.before.Review {
		p.request.Review = file.Review
	}
	if now := fileOf(p.saved, p.before).Targets; file.Targets != nil && !haveSameTargets(now, file.Targets) {
		if file.Targets.Default == (doc.Target{}) {
			return p, doc.Errorf(doc.Invalid, "the targets have no default: add one, with a precision such as 0.98")
		}
		p.request = doc.Targets{Default: file.Targets.Default, Fields: file.Targets.Fields, Review: file.Review}
	}
	if p.after, err = s.previewSettings(p.saved, p.request); err != nil {
		return p, err
	}
	if p.changesSettings() && !c.Principal().May(auth.Learn) {
		return p, doc.Errorf(doc.Forbidden, "the type was not saved, because only an administrator may change its review setting or accuracy targets")
	}
	return p, nil
}

func haveSameTargets(a, b *doc.AccuracyTargets) bool {
	return a != nil && a.Default == b.Default && maps.Equal(a.Fields, b.Fields)
}

// apply stores a stricter review setting before the definition and a looser one after it, so that a failure never leaves
// a definition with a looser setting than was meant for it. saveType calls its argument once the definition is stored.
func (p savePlan) apply(putSettings func(doc.Targets) error, saveType func(afterwards func() error) error) error {
	if slices.Index(modesByStrictness, p.after.Review) < slices.Index(modesByStrictness, p.before.Review) {
		if err := putSettings(doc.Targets{Review: p.after.Review}); err != nil {
			return err
		}
		if p.request.Default == (doc.Target{}) {
			p.request = doc.Targets{}
		}
	}
	return saveType(func() error {
		if !p.changesSettings() {
			return nil
		}
		if err := putSettings(p.request); err != nil {
			return doc.Errorf(doc.CodeOf(err), "the definition was saved, but not all of its review setting and accuracy targets: %w", err)
		}
		return nil
	})
}

// putType saves the file in the body as the type in the path.
func (s *server) putType(c *api.Request) error {
	p, err := s.saveFile(c, *c.Input().(*doc.TypeFile))
	if err != nil {
		return err
	}
	return c.JSON(fileOf(p.saved, p.after))
}

// saveFile saves file as the type in the path.
func (s *server) saveFile(c *api.Request, file doc.TypeFile) (savePlan, error) {
	p, err := s.planSave(c, file)
	if err != nil {
		return p, err
	}
	putSettings := func(request doc.Targets) error { return s.putSettings(c, p.saved, request) }
	return p, p.apply(putSettings, func(afterwards func() error) error { return s.saveType(c, p.saved, afterwards) })
}

// putSettings stores the review setting or the targets of t, with the audit event of their own route.
func (s *server) putSettings(c *api.Request, t doc.Type, request doc.Targets) error {
	report, err := s.ports.TypeSettings.PutTargets(c.Context(), t, request)
	if err == nil {
		c.AuditEffect("targets.put", t.Name, "review="+string(report.Review))
	}
	return err
}

// diffType responds with what putType would change.
func (s *server) diffType(c *api.Request) error {
	p, err := s.planSave(c, *c.Input().(*doc.TypeFile))
	if err != nil {
		return err
	}
	diff, stored := doc.TypeDiff{IsNew: p.stored.Name == ""}, doc.TypeFile{}
	if !diff.IsNew {
		settings, err := s.previewSettings(p.stored, doc.Targets{})
		if err != nil {
			return err
		}
		stored = fileOf(p.stored, settings)
	}
	if diff.Differences, err = typechange.Diff(stored, fileOf(p.saved, p.after)); err != nil {
		return err
	}
	return c.JSON(diff)
}
