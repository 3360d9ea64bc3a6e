package bucket

import (
	"context"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

// Manager is the part of Buckets that the routes use. Browser tests replace it with a fake.
type Manager interface {
	List(ctx context.Context) []doc.Bucket
	// Set tests the connection and starts importing from a bucket. Errors: Invalid if the setting is wrong;
	// Unavailable, with the reason, if the test fails and Anyway is false.
	Set(ctx context.Context, name string, s doc.BucketSetting, by string) (doc.BucketTestResult, error)
	// Test reports which features the bucket's server supports. Errors: NotFound.
	Test(ctx context.Context, name string) (doc.BucketTestResult, error)
	// Remove stops importing from a bucket. It deletes no objects. Errors: NotFound.
	Remove(ctx context.Context, name string) error
	// Pause pauses or resumes importing. Errors: NotFound.
	Pause(ctx context.Context, name string, paused bool) error
	// ScanNow makes all nodes check the bucket for new objects now. Errors: NotFound.
	ScanNow(ctx context.Context, name string) error
	// EventInstructions describes how the bucket's server is configured to send notifications of new objects. Errors:
	// NotFound.
	EventInstructions(name string) (string, error)
	// ApplyEvents configures the bucket's server to send notifications of new objects, if the access key permits
	// that.
	ApplyEvents(ctx context.Context, name string) (doc.BucketEvents, error)
}

// Routes implements connect.Connection.
func (c connection) Routes() []api.Route { return Routes(c.Buckets, c.site) }

// Routes returns the API routes and the page for the buckets of b. No response contains a secret.
func Routes(b Manager, site connect.Site) []api.Route {
	t := definition().Router(site, service{b, site})
	return t.Routes(
		t.Collection(api.Route{Method: "GET", Perm: auth.StatusRead, Of: "*", Summary: "List import buckets", Answer: []doc.Bucket{}},
			func(r *api.Request) (any, error) { return b.List(r.Context()), nil }),
		t.API(api.Route{Method: "PUT", Action: "bucket.set", Summary: "Create or update an import bucket", Body: doc.BucketSetting{}, Answer: doc.BucketTestResult{}},
			func(r *api.Request, name string) (any, error) {
				return b.Set(r.Context(), name, *r.Input().(*doc.BucketSetting), r.Principal().String())
			}),
		t.API(api.Route{Method: "POST", Path: "/test", Action: "bucket.test", Summary: "Test the connection to a bucket", Answer: doc.BucketTestResult{}},
			func(r *api.Request, name string) (any, error) { return b.Test(r.Context(), name) }),
		t.API(api.Route{Method: "PUT", Path: "/events", Action: "bucket.events", Summary: "Enable a bucket's event notifications", Answer: doc.BucketEvents{}},
			func(r *api.Request, name string) (any, error) { return b.ApplyEvents(r.Context(), name) }),
		t.API(api.Route{Method: "POST", Path: "/events", Perm: auth.Submit, Action: "bucket.event", Summary: "Receive a bucket's event notification"},
			func(r *api.Request, name string) (any, error) { return nil, b.ScanNow(r.Context(), name) }),
		t.API(api.Route{
			Method: "GET", Path: "/events", Perm: auth.StatusRead, Media: "text/plain",
			Summary: "Get setup instructions for a bucket's event notifications",
		}, func(r *api.Request, name string) (any, error) {
			text, err := b.EventInstructions(name)
			if err != nil {
				return nil, err
			}
			return nil, r.Send("text/plain; charset=utf-8", []byte(text))
		}),
	)
}
