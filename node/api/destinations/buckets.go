package destinations

import (
	"net/url"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

const bucketsPath = connect.Base + "/buckets"

// bucketForms returns the routes of the forms that add, test, pause, resume and remove a bucket.
func (p handlers) bucketForms() []api.Route {
	const one, param = bucketsPath + "/:bucket", "bucket"
	again := func(r *api.Request, _ url.Values, wrong string) error {
		return p.renderBuckets(r, ui.Buckets{Error: wrong})
	}
	pause := func(paused bool) connect.FormHandler {
		return func(r *api.Request, name string, _ url.Values) (string, error) {
			return bucketsPath, p.buckets.Pause(r.Context(), name, paused)
		}
	}
	return []api.Route{
		forms.Form{
			Path: bucketsPath, Action: "bucket.set", Summary: "take documents from a bucket, after a trial", Perm: auth.Maintain, Do: p.addBucket,
			Again: func(r *api.Request, v url.Values, wrong string) error {
				return p.renderBuckets(r, ui.Buckets{Error: wrong, Typed: bucketFormView(parseBucketForm(v), v.Get("name"))})
			},
		}.Route(),
		connect.FormRoute(one+"/test", param, "bucket.test", "try a bucket", func(r *api.Request, name string, _ url.Values) (string, error) {
			t, err := p.buckets.Test(r.Context(), name)
			why, err := unavailableMessage(err)
			if err != nil {
				return "", err
			}
			return "", p.renderBuckets(r, ui.Buckets{Trial: testResultView(name, t, why)})
		}, again),
		connect.FormRoute(one+"/pause", param, "bucket.pause", "take nothing for now", pause(true), again),
		connect.FormRoute(one+"/resume", param, "bucket.resume", "take documents again", pause(false), again),
		connect.FormRoute(one+"/remove", param, "bucket.remove", "take no more documents from a bucket", func(r *api.Request, name string, _ url.Values) (string, error) {
			return bucketsPath, p.buckets.Remove(r.Context(), name)
		}, again),
	}
}

// parseBucketForm builds a bucket setting from the submitted form.
func parseBucketForm(v url.Values) doc.BucketSetting {
	s := doc.BucketSetting{
		URL: connect.NormaliseURL(v.Get("url")), Key: v.Get("key"), Secret: v.Get("secret"), CA: v.Get("ca"), Only: v.Get("only"), Type: v.Get("type"), Batch: v.Get("batch") != "",
		After: v.Get("after"), MoveTo: v.Get("move_to"), Anyway: v.Get("anyway") != "",
	}
	if v.Get("no_results") != "" {
		s.Results, s.NoTags = doc.ResultsNone, true
	}
	return s
}

// bucketFormView converts a bucket setting to the values of its form, without the secret.
func bucketFormView(s doc.BucketSetting, name string) ui.BucketTyped {
	out := ui.BucketTyped{Name: name, URL: s.URL, Key: s.Key, Only: s.Only, Type: s.Type, MoveTo: s.MoveTo, CA: s.CA, Batch: s.Batch, NoResults: s.Results == doc.ResultsNone}
	for _, after := range []string{doc.ObjectStays, doc.ObjectMoves, doc.ObjectDeleted} {
		out.After = append(out.After, ui.Option{Value: after, Selected: after == s.After || after == doc.ObjectStays && s.After == ""})
	}
	return out
}

// addBucket tests and saves the bucket in the form, and renders the result. A bucket that fails the test is saved
// only if the user insists.
func (p handlers) addBucket(r *api.Request, v url.Values) (string, error) {
	name, s := v.Get("name"), parseBucketForm(v)
	if old, ok := p.findSetting(r, name); ok { // keep the settings that the form lacks
		s.Region, s.Kind, s.Paused = old.Region, old.Kind, old.Paused
		if s.Results == "" && old.Results != doc.ResultsNone {
			s.Results, s.NoTags = old.Results, old.NoTags
		}
	}
	t, err := p.buckets.Set(r.Context(), name, s, r.Who().String())
	why, err := unavailableMessage(err)
	if err != nil {
		return "", err
	}
	view := ui.Buckets{Trial: testResultView(name, t, why)}
	if why != "" {
		view.Typed, view.Away = bucketFormView(s, name), true
	}
	return "", p.renderBuckets(r, view)
}

// findSetting returns the setting of the named bucket and reports whether the bucket exists.
func (p handlers) findSetting(r *api.Request, name string) (doc.BucketSetting, bool) {
	for _, b := range p.buckets.List(r.Context()) {
		if b.Name == name {
			return b.Setting, true
		}
	}
	return doc.BucketSetting{}, false
}

// testResultView converts the result of a bucket's connection test to its view model. why is the reason, if any,
// that the test could not run.
func testResultView(name string, t doc.BucketTrial, why string) *ui.BucketTrial {
	out := &ui.BucketTrial{Name: name, Why: why}
	for _, a := range t.Abilities {
		v := ui.Ability{Name: a.Name, OK: a.OK}
		if !a.OK && !optionalFeatures[a.Name] {
			v.Why = a.Text
		}
		if out.Why == "" && a.Need && !a.OK {
			out.Why = a.Text
		}
		out.Abilities = append(out.Abilities, v)
	}
	return out
}

// optionalFeatures are features that many servers lack. Their absence is not reported as a problem.
var optionalFeatures = map[string]bool{"versions": true, "locks": true, "events": true}

// listBuckets renders the buckets page, with the form filled in for the bucket named in the query parameter
// "edit".
func (p handlers) listBuckets(r *api.Request) error {
	view := ui.Buckets{}
	if name := r.Query("edit"); name != "" {
		if s, ok := p.findSetting(r, name); ok {
			view.Typed = bucketFormView(s, name)
		}
	}
	return p.renderBuckets(r, view)
}

// renderBuckets adds the list of buckets and the type options to view and renders the buckets page.
func (p handlers) renderBuckets(r *api.Request, view ui.Buckets) (err error) {
	view.Frame = r.Frame(connect.Menu)
	if view.Typed.After == nil {
		view.Typed = bucketFormView(doc.BucketSetting{}, "")
	}
	if view.Types, err = p.site.TypeOptions(r.Context(), view.Typed.Type); err != nil {
		return err
	}
	for _, b := range p.buckets.List(r.Context()) {
		v := ui.Bucket{Connection: p.site.Line(doc.KindBucket, b.Name, b.Setting.URL, b.Setting.Paused), Taken: max(b.Objects-b.Waiting-b.Refused, 0), ListedAt: timeOrZero(b.ListedAt), Notes: b.Notes}
		for _, u := range b.Unread {
			v.Unread = append(v.Unread, ui.Unread{Name: u.Key, Why: u.Why})
		}
		view.List = append(view.List, v)
	}
	return r.Render(ui.PageBuckets, view)
}
