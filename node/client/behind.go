package client

import (
	"context"
	"errors"
	"net/http"

	"github.com/recto-edge/recto/node/doc"
)

const (
	behindHeader         = "Recto-Behind"
	requireCurrentHeader = "Recto-Require-Current"
)

type behindKey struct{}

// OnBehind returns a context whose requests call notify when their response, even an error, comes from a node that may
// lack acknowledged changes. notify is called before the client's method returns, and replaces any function that ctx
// already has. To get an error instead of such a response, set [Client.RequireCurrent].
func OnBehind(ctx context.Context, notify func()) context.Context {
	return context.WithValue(ctx, behindKey{}, notify)
}

// reportBehind calls the function of OnBehind if the node has marked res. It skips Unavailable, which shows no data.
func reportBehind(ctx context.Context, res *http.Response) {
	notify, _ := ctx.Value(behindKey{}).(func())
	if notify != nil && res.Header.Get(behindHeader) == "true" && res.StatusCode != http.StatusServiceUnavailable {
		notify()
	}
}

// isRefusedAsBehind reports whether a node has refused a request, without acting on it, because it may lack changes.
func isRefusedAsBehind(err error) bool {
	var refusal *doc.Error
	return errors.As(err, &refusal) && refusal.Detail == doc.DetailBehind
}
