package webhook

import (
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// namedHandler is a route handler that receives the webhook name from the path.
type namedHandler func(r *api.Request, name string) error

// handle extracts the webhook name from the path and calls n.
func (n namedHandler) handle(r *api.Request) error {
	name, err := r.Param("webhook")
	if err != nil {
		return err
	}
	return n(r, name)
}

// Routes returns the page and API routes for listing, adding, testing, pausing, replaying and removing webhooks.
func (h *Hooks) Routes() []api.Route {
	const base, one = "/api/v1/webhooks", "/api/v1/webhooks/:webhook"
	const noContent = 204
	return append(h.pageRoutes(), []api.Route{
		{Method: "GET", Path: base, Perm: auth.Maintain, Summary: "List webhooks", Answer: []doc.Webhook{}, Handle: func(r *api.Request) error {
			list, err := h.List(r.Context())
			if err != nil {
				return err
			}
			return r.JSON(list)
		}},
		{Method: "POST", Path: base, Perm: auth.Maintain, Action: "webhook.add", Summary: "Add a webhook", Body: doc.WebhookSetting{}, Answer: doc.Webhook{}, Status: 201, Handle: func(r *api.Request) error {
			out, err := h.Add(r.Context(), *r.Input().(*doc.WebhookSetting), r.Principal().String())
			if err != nil {
				return err
			}
			return r.JSON(out)
		}},
		{Method: "DELETE", Path: one, Perm: auth.Maintain, Action: "webhook.remove", Summary: "Delete a webhook", Status: noContent, Handle: namedHandler(func(r *api.Request, name string) error {
			return h.Remove(r.Context(), name)
		}).handle},
		{Method: "POST", Path: one + "/test", Perm: auth.Maintain, Action: "webhook.test", Summary: "Send a test event to a webhook", Answer: doc.WebhookTestResult{}, Handle: namedHandler(func(r *api.Request, name string) error {
			out, err := h.Test(r.Context(), name)
			if err != nil {
				return err
			}
			return r.JSON(out)
		}).handle},
		{Method: "POST", Path: one + "/pause", Perm: auth.Maintain, Action: "webhook.pause", Summary: "Pause a webhook", Status: noContent, Handle: namedHandler(func(r *api.Request, name string) error {
			return h.Pause(r.Context(), name, true)
		}).handle},
		{Method: "POST", Path: one + "/resume", Perm: auth.Maintain, Action: "webhook.resume", Summary: "Resume a webhook", Status: noContent, Handle: namedHandler(func(r *api.Request, name string) error {
			return h.Pause(r.Context(), name, false)
		}).handle},
		{Method: "POST", Path: one + "/documents/:id", Perm: auth.Maintain, Action: "webhook.send", Summary: "Resend a document to a webhook", Answer: doc.WebhookDelivery{}, Handle: namedHandler(func(r *api.Request, name string) error {
			out, err := h.Resend(r.Context(), name, r.DocumentID())
			if err != nil {
				return err
			}
			return r.JSON(out)
		}).handle},
		{Method: "POST", Path: one + "/replay", Perm: auth.Maintain, Action: "webhook.replay", Summary: "Replay a webhook's events", Body: doc.WebhookReplay{}, NoBody: true, Status: noContent, Handle: namedHandler(func(r *api.Request, name string) error {
			return h.Replay(r.Context(), name, *r.Input().(*doc.WebhookReplay))
		}).handle},
		{Method: "POST", Path: one + "/secret", Perm: auth.Maintain, Action: "webhook.rotate", Summary: "Rotate a webhook's signing secret", Answer: doc.Webhook{}, Handle: namedHandler(func(r *api.Request, name string) error {
			out, err := h.RotateSecret(r.Context(), name)
			if err != nil {
				return err
			}
			return r.JSON(out)
		}).handle},
	}...)
}
