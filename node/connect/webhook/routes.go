package webhook

import (
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
)

// Routes returns the page and API routes for listing, adding, testing, pausing, replaying and removing webhooks.
func (h *Hooks) Routes() []api.Route {
	t := definition().Router(h.site, h)
	return t.Routes(
		t.Collection(api.Route{Method: "GET", Summary: "List webhooks", Answer: []doc.Webhook{}},
			func(r *api.Request) (any, error) { return h.List(r.Context()) }),
		t.Collection(api.Route{Method: "POST", Action: "webhook.add", Summary: "Add a webhook", Body: doc.WebhookSetting{}, Answer: doc.Webhook{}, Status: 201},
			func(r *api.Request) (any, error) {
				return h.Add(r.Context(), *r.Input().(*doc.WebhookSetting), r.Principal().String())
			}),
		t.API(api.Route{Method: "POST", Path: "/test", Action: "webhook.test", Summary: "Send a test event to a webhook", Answer: doc.WebhookTestResult{}},
			func(r *api.Request, name string) (any, error) { return h.Test(r.Context(), name) }),
		t.API(api.Route{Method: "POST", Path: "/documents/:id", Action: "webhook.send", Summary: "Resend a document to a webhook", Answer: doc.WebhookDelivery{}},
			func(r *api.Request, name string) (any, error) { return h.Resend(r.Context(), name, r.DocumentID()) }),
		t.API(api.Route{Method: "POST", Path: "/replay", Action: "webhook.replay", Summary: "Replay a webhook's events", Body: doc.WebhookReplay{}, NoBody: true},
			func(r *api.Request, name string) (any, error) {
				return nil, h.Replay(r.Context(), name, *r.Input().(*doc.WebhookReplay))
			}),
		t.API(api.Route{Method: "POST", Path: "/secret", Action: "webhook.rotate", Summary: "Rotate a webhook's signing secret", Answer: doc.Webhook{}},
			func(r *api.Request, name string) (any, error) { return h.RotateSecret(r.Context(), name) }),
		t.API(api.Route{Method: "PUT", Path: "/withdrawals", Action: "webhook.set", Summary: "Enable a webhook's event document.withdrawn"},
			func(r *api.Request, name string) (any, error) { return nil, h.SetWithdrawals(r.Context(), name, true) }),
		t.API(api.Route{Method: "DELETE", Path: "/withdrawals", Action: "webhook.set", Summary: "Disable a webhook's event document.withdrawn"},
			func(r *api.Request, name string) (any, error) { return nil, h.SetWithdrawals(r.Context(), name, false) }),
		t.Form("/documents/:id", "webhook.send", "Resend a document", h.resendFromPage),
		t.Form("/replay", "webhook.replay", "Resend the events since a date", h.replayFromPage),
		t.Form("/secret", "webhook.rotate", "Rotate the signing secret", h.rotateFromPage),
	)
}
