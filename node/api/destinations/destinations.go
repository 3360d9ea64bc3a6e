// Package destinations serves the overview page of all connections to other systems, and the page of the buckets
// from which documents are imported.
//
// A secret is never shown again after it is entered. Settings are tested before they take effect, and the result
// is reported in one sentence. The pages work without JavaScript.
package destinations

import (
	"errors"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/buckets"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// handlers implements the connection overview and the buckets page.
type handlers struct {
	buckets buckets.Buckets
	site    connect.Site // supplies document types and connection states
}

// Routes returns the routes of the connection overview and the buckets page.
func Routes(b buckets.Buckets, site connect.Site) []api.Route {
	p := handlers{b, site}
	out := []api.Route{
		{Method: "GET", Path: connect.Base, Perm: auth.Maintain, Page: true, Summary: "other systems, and how it stands with each", Handle: p.overviewPage},
		{Method: "GET", Path: bucketsPath, Perm: auth.Maintain, Page: true, Summary: "buckets that documents are taken from", Handle: p.listBuckets},
	}
	return append(out, p.bucketForms()...)
}

// overviewPage renders all connections, grouped by kind.
func (p handlers) overviewPage(r *api.Request) error {
	view := ui.Destinations{Frame: r.Frame(connect.Menu), Of: map[string][]ui.Connection{}}
	for _, c := range p.site.How() {
		view.Of[c.Kind] = append(view.Of[c.Kind], api.ConnectionView(c))
		view.Stopped = view.Stopped || c.Kind == doc.KindModel && c.State == doc.ConnectionPaused
	}
	return r.Render(ui.PageDestinations, view)
}

// timeOrZero returns *t, or the zero time if t is nil.
func timeOrZero(t *time.Time) time.Time {
	if t == nil {
		return time.Time{}
	}
	return *t
}

// unavailableMessage returns the message of err if it is an Unavailable error, which the remote system caused. It
// returns any other error unchanged.
func unavailableMessage(err error) (string, error) {
	var known *doc.Error
	if errors.As(err, &known) && known.Code == doc.Unavailable {
		return known.Message, nil
	}
	return "", err
}
