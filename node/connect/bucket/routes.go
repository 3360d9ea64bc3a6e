package bucket

import (
	"context"
	"net/http"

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
	return append(apiRoutes(b), pageHandlers{b, site}.routes()...)
}

// apiRoutes returns the API routes for the buckets of b.
func apiRoutes(b Manager) []api.Route {
	const all, one = "/api/v1/buckets", "/api/v1/buckets/:name"
	return []api.Route{
		{
			Method: "GET", Path: all, Perm: auth.StatusRead, Of: "*", Summary: "List import buckets", Answer: []doc.Bucket{},
			Handle: func(r *api.Request) error { return r.JSON(b.List(r.Context())) },
		},
		{
			Method: "PUT", Path: one, Perm: auth.Maintain, Action: "bucket.set", Summary: "Create or update an import bucket", Body: doc.BucketSetting{}, Answer: doc.BucketTestResult{},
			Handle: withBucketName(func(r *api.Request, name string) error {
				out, err := b.Set(r.Context(), name, *r.Input().(*doc.BucketSetting), r.Principal().String())
				return sendTestResult(r, out, err)
			}),
		},
		{
			Method: "DELETE", Path: one, Perm: auth.Maintain, Action: "bucket.remove", Status: http.StatusNoContent, Summary: "Stop importing from a bucket",
			Handle: withBucketName(func(r *api.Request, name string) error { return b.Remove(r.Context(), name) }),
		},
		{
			Method: "POST", Path: one + "/test", Perm: auth.Maintain, Action: "bucket.test", Summary: "Test the connection to a bucket", Answer: doc.BucketTestResult{},
			Handle: withBucketName(func(r *api.Request, name string) error {
				out, err := b.Test(r.Context(), name)
				return sendTestResult(r, out, err)
			}),
		},
		{
			Method: "POST", Path: one + "/pause", Perm: auth.Maintain, Action: "bucket.pause", Status: http.StatusNoContent, Summary: "Pause importing from a bucket",
			Handle: withBucketName(func(r *api.Request, name string) error { return b.Pause(r.Context(), name, true) }),
		},
		{
			Method: "POST", Path: one + "/resume", Perm: auth.Maintain, Action: "bucket.resume", Status: http.StatusNoContent, Summary: "Resume importing from a bucket",
			Handle: withBucketName(func(r *api.Request, name string) error { return b.Pause(r.Context(), name, false) }),
		},
		{
			Method: "PUT", Path: one + "/events", Perm: auth.Maintain, Action: "bucket.events", Summary: "Enable a bucket's event notifications", Answer: doc.BucketEvents{},
			Handle: withBucketName(func(r *api.Request, name string) error {
				out, err := b.ApplyEvents(r.Context(), name)
				if err != nil {
					return err
				}
				return r.JSON(out)
			}),
		},
		{
			Method: "POST", Path: one + "/events", Perm: auth.Submit, Action: "bucket.event", Status: http.StatusNoContent, Summary: "Receive a bucket's event notification",
			Handle: withBucketName(func(r *api.Request, name string) error { return b.ScanNow(r.Context(), name) }),
		},
		{
			Method: "GET", Path: one + "/events", Perm: auth.StatusRead, Summary: "Get setup instructions for a bucket's event notifications", Media: "text/plain",
			Handle: withBucketName(func(r *api.Request, name string) error {
				text, err := b.EventInstructions(name)
				if err != nil {
					return err
				}
				return r.Send("text/plain; charset=utf-8", []byte(text))
			}),
		},
	}
}

// withBucketName wraps fn in a handler that passes it the bucket name from the path.
func withBucketName(fn func(r *api.Request, name string) error) func(*api.Request) error {
	return func(r *api.Request) error {
		name, err := r.Param("name")
		if err != nil {
			return err
		}
		return fn(r, name)
	}
}

// sendTestResult responds with the result of a connection test as JSON, or returns err if it is non-nil.
func sendTestResult(r *api.Request, out doc.BucketTestResult, err error) error {
	if err != nil {
		return err
	}
	return r.JSON(out)
}
