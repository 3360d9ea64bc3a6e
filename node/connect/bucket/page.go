package bucket

import (
	"errors"
	"net/url"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

const (
	pagePath     = connect.Base + "/buckets"
	templateName = "buckets"
)

// pageView is the data of the page for the buckets from which documents are imported.
type pageView struct {
	ui.Frame
	List  []bucketRow
	Error string
	Trial *testResult // result of a connection test that was just run
	// Typed holds the values to show in the form.
	Typed formValues
	// Types lists the document types that the form offers.
	Types []ui.Option
	Away  bool // the entered bucket is unreachable, but can be saved anyway
	// Editing reports that the form changes an existing bucket.
	Editing bool
}

// bucketRow is the status of a bucket from which documents are imported.
type bucketRow struct {
	ui.Connection
	Taken    int       // files imported
	ListedAt time.Time // zero: not yet
	// Notes holds warnings about the bucket.
	Notes []string
	// Unread lists the files that could not be imported.
	Unread []skippedFile
}

// skippedFile is a file that cannot be imported, with the reason.
type skippedFile struct{ Name, Why string }

// formValues holds the values entered in the bucket form.
type formValues struct {
	// Key is the access key ID, Type the document type, and CA the certificate of the server's certificate
	// authority. MoveTo is the folder to which processed objects are moved.
	Name, URL, Key, Type, MoveTo, CA string
	Only                             string // file name patterns
	// After lists the choices of what to do with an object after processing.
	After                       []ui.Option
	NoResults, ResultPDF, Batch bool
}

// More reports whether any field in the collapsed part of the form has a non-default value.
func (t formValues) More() bool {
	return t.Only+t.Type+t.MoveTo+t.CA != "" || t.NoResults || t.ResultPDF || t.Batch || len(t.After) > 0 && !t.After[0].Selected
}

// testResult is the result of a bucket connection test.
type testResult struct {
	Name, Why string // Why: the first required capability that fails
	Abilities []abilityRow
}

// abilityRow is the test result for one capability of a bucket's server.
type abilityRow struct {
	Name string
	OK   bool
	Why  string // why it fails
}

// pageHandlers implements the buckets page and its forms.
type pageHandlers struct {
	buckets Manager
	site    connect.Site // supplies document types and connection states
}

// routes returns the routes of the page and of the forms that add, test, pause, resume and remove a bucket.
func (p pageHandlers) routes() []api.Route {
	const one, param = pagePath + "/:bucket", "bucket"
	again := func(r *api.Request, _ url.Values, wrong string) error {
		return p.renderBuckets(r, pageView{Error: wrong})
	}
	pause := func(paused bool) connect.FormHandler {
		return func(r *api.Request, name string, _ url.Values) (string, error) {
			return pagePath, p.buckets.Pause(r.Context(), name, paused)
		}
	}
	return []api.Route{
		{Method: "GET", Path: pagePath, Perm: auth.Maintain, Page: true, Summary: "buckets that documents are taken from", Handle: p.listBuckets},
		forms.Form{
			Path: pagePath, Action: "bucket.set", Summary: "take documents from a bucket, after a trial", Perm: auth.Maintain, Do: p.addBucket,
			Again: func(r *api.Request, v url.Values, wrong string) error {
				return p.renderBuckets(r, pageView{Error: wrong, Typed: bucketFormView(parseBucketForm(v), v.Get("name")), Editing: v.Get("editing") != ""})
			},
		}.Route(),
		connect.FormRoute(one+"/test", param, "bucket.test", "try a bucket", func(r *api.Request, name string, _ url.Values) (string, error) {
			t, err := p.buckets.Test(r.Context(), name)
			why, err := unavailableMessage(err)
			if err != nil {
				return "", err
			}
			return "", p.renderBuckets(r, pageView{Trial: testResultView(name, t, why)})
		}, again),
		connect.FormRoute(one+"/pause", param, "bucket.pause", "take nothing for now", pause(true), again),
		connect.FormRoute(one+"/resume", param, "bucket.resume", "take documents again", pause(false), again),
		connect.FormRoute(one+"/remove", param, "bucket.remove", "take no more documents from a bucket", func(r *api.Request, name string, _ url.Values) (string, error) {
			return pagePath, p.buckets.Remove(r.Context(), name)
		}, again),
	}
}

// parseBucketForm builds a bucket setting from the submitted form.
func parseBucketForm(v url.Values) doc.BucketSetting {
	s := doc.BucketSetting{
		URL: connect.NormaliseURL(v.Get("url")), Key: v.Get("key"), Secret: v.Get("secret"), CA: v.Get("ca"), Only: v.Get("only"), Type: v.Get("type"), Batch: v.Get("batch") != "",
		After: v.Get("after"), MoveTo: v.Get("move_to"), Anyway: v.Get("anyway") != "", ResultPDF: v.Get("result_pdf") != "",
	}
	if v.Get("no_results") != "" {
		s.Results, s.NoTags = doc.ResultsNone, true
	}
	return s
}

// bucketFormView converts a bucket setting to the values of its form, without the secret.
func bucketFormView(s doc.BucketSetting, name string) formValues {
	out := formValues{Name: name, URL: s.URL, Key: s.Key, Only: s.Only, Type: s.Type, MoveTo: s.MoveTo, CA: s.CA, Batch: s.Batch, NoResults: s.Results == doc.ResultsNone}
	out.ResultPDF = s.ResultPDF
	for _, after := range []string{doc.ObjectStays, doc.ObjectMoves, doc.ObjectDeleted} {
		out.After = append(out.After, ui.Option{Value: after, Selected: after == s.After || after == doc.ObjectStays && s.After == ""})
	}
	return out
}

// addBucket tests and saves the bucket in the form, and renders the result. A bucket that fails the test is saved
// only if the user insists.
func (p pageHandlers) addBucket(r *api.Request, v url.Values) (string, error) {
	name, s, editing := forms.NewName(v, ""), parseBucketForm(v), v.Get("editing") != ""
	if old, ok := p.findSetting(r, name); ok { // keep the settings that the form lacks
		if !editing {
			return "", forms.NameTaken(name)
		}
		s.Region, s.Kind, s.Paused = old.Region, old.Kind, old.Paused
		if s.Results == "" && old.Results != doc.ResultsNone {
			s.Results, s.NoTags = old.Results, old.NoTags
		}
	}
	t, err := p.buckets.Set(r.Context(), name, s, r.Principal().String())
	why, err := unavailableMessage(err)
	if err != nil {
		return "", err
	}
	r.SaveConnectionName(name, forms.TypedName(v))
	view := pageView{Trial: testResultView(name, t, why)}
	if why != "" {
		view.Typed, view.Away, view.Editing = bucketFormView(s, name), true, editing
	}
	return "", p.renderBuckets(r, view)
}

// findSetting returns the setting of the named bucket and reports whether the bucket exists.
func (p pageHandlers) findSetting(r *api.Request, name string) (doc.BucketSetting, bool) {
	for _, b := range p.buckets.List(r.Context()) {
		if b.Name == name {
			return b.Setting, true
		}
	}
	return doc.BucketSetting{}, false
}

// testResultView converts t, the result of the connection test of the named bucket, to the data that the web page
// shows. why is the reason that the test could not run, or "" if it ran.
func testResultView(name string, t doc.BucketTestResult, why string) *testResult {
	out := &testResult{Name: name, Why: why}
	for _, a := range t.Abilities {
		v := abilityRow{Name: a.Name, OK: a.OK}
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
func (p pageHandlers) listBuckets(r *api.Request) error {
	view := pageView{}
	if name := r.Query("edit"); name != "" {
		if s, ok := p.findSetting(r, name); ok {
			view.Typed, view.Editing = bucketFormView(s, name), true
		}
	}
	return p.renderBuckets(r, view)
}

// renderBuckets adds the list of buckets and the type options to view and renders the buckets page.
func (p pageHandlers) renderBuckets(r *api.Request, view pageView) (err error) {
	view.Frame = r.Frame(connect.Menu)
	if view.Typed.After == nil {
		view.Typed = bucketFormView(doc.BucketSetting{}, "")
	}
	if view.Types, err = p.site.TypeOptions(r.Context(), view.Typed.Type); err != nil {
		return err
	}
	for _, b := range p.buckets.List(r.Context()) {
		v := bucketRow{Connection: p.site.StatusRow(doc.KindBucket, b.Name, b.Setting.URL, b.Setting.Paused), Taken: max(b.Objects-b.Waiting-b.Refused, 0), ListedAt: timeOrZero(b.ListedAt), Notes: b.Notes}
		for _, u := range b.Unread {
			v.Unread = append(v.Unread, skippedFile{Name: u.Key, Why: u.Why})
		}
		view.List = append(view.List, v)
	}
	return r.Render(templateName, view)
}

// timeOrZero returns *t, or the zero time if t is nil.
func timeOrZero(t *time.Time) time.Time {
	if t == nil {
		return time.Time{}
	}
	return *t
}

// unavailableMessage separates a failure of the bucket's server, which the page shows as a message, from other
// errors. If err has the code Unavailable, it returns the error's message and nil. Otherwise it returns "" and
// err.
func unavailableMessage(err error) (string, error) {
	var known *doc.Error
	if errors.As(err, &known) && known.Code == doc.Unavailable {
		return known.Message, nil
	}
	return "", err
}
