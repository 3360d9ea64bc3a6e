package bucket

import (
	"context"
	"errors"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

const templateName = "buckets"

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

// service adapts a Manager to connect.Service.
type service struct {
	Manager
	site connect.Site // supplies the connection states
}

// Stored implements connect.Service.
func (s service) Stored(ctx context.Context, name string) (formSetting, error) {
	for _, b := range s.List(ctx) {
		if b.Name != name {
			continue
		}
		if b.Setting.After == doc.ObjectStays {
			b.Setting.After = "" // the default does not open the collapsed part of the form
		}
		return formSetting{b.Setting, b.Setting.Results == doc.ResultsNone}, nil
	}
	return formSetting{}, connect.NotFoundError(settingKind, name)
}

// SaveForm implements connect.Service. A bucket that fails the test is saved only if the user insists.
func (s service) SaveForm(r *api.Request, name string, in formSetting, page *ui.SectionPage) error {
	if old, err := s.Stored(r.Context(), name); err == nil { // keep the settings that the form lacks
		in.Region, in.Kind, in.Paused = old.Region, old.Kind, old.Paused
		if !old.NoResults {
			in.Results, in.NoTags = old.Results, old.NoTags
		}
	}
	if in.NoResults {
		in.Results, in.NoTags = doc.ResultsNone, true
	}
	t, err := s.Set(r.Context(), name, in.BucketSetting, r.Principal().String())
	why, err := unavailableMessage(r.Audit(err))
	page.Outcome, page.Unsaved = testResultView(name, t, why), why != ""
	return err
}

// ShowTest implements connect.Service.
func (s service) ShowTest(r *api.Request, name string, page *ui.SectionPage) error {
	t, err := s.Test(r.Context(), name)
	why, err := unavailableMessage(err)
	page.Outcome = testResultView(name, t, why)
	return err
}

// bucketRow is the status of a bucket, as the page shows it.
type bucketRow struct {
	doc.Bucket
	Taken int // files imported
}

// ListOnPage implements connect.Service. The page's details hold a bucketRow for each name.
func (s service) ListOnPage(r *api.Request, page *ui.SectionPage) error {
	rows := map[string]bucketRow{}
	for _, b := range s.List(r.Context()) {
		page.List = append(page.List, s.site.StatusRow(settingKind, b.Name, b.Setting.URL, b.Setting.Paused))
		rows[b.Name] = bucketRow{b, max(b.Objects-b.Waiting-b.Refused, 0)}
	}
	page.Details = rows
	return nil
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
