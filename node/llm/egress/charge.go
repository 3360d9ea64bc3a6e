package egress

import (
	"net/http"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/budget"
)

// statusOriginTimeout is Cloudflare's status for a server that is still working on the request.
const statusOriginTimeout = 524

// priceOutcome returns o, the outcome of the request s to p, with its known or its possible cost. mayHaveArrived is
// false if the model cannot have received the request.
func priceOutcome(p doc.Provider, s doc.EgressRequest, o doc.EgressOutcome, mayHaveArrived bool) doc.EgressOutcome {
	switch {
	case !mayHaveArrived, o.Rejected, isRefusalToServe(o.Status):
		o.Cost = doc.Cost{}
	case o.Cost.TokensIn == 0 && o.Cost.TokensOut == 0:
		o.Cost, o.PossibleMicros = doc.Cost{}, s.Most.Micros
	default:
		o.Cost = budget.ActualCost(withBatchPrices(p, s.Batch), o.Cost)
	}
	return o
}

// isRefusalToServe reports whether an HTTP status means that the provider bills nothing. After a timeout the model may
// still finish, and status 400 may come from a content filter that bills the prompt.
func isRefusalToServe(status int) bool {
	switch status {
	case http.StatusBadRequest, http.StatusRequestTimeout, http.StatusGatewayTimeout, statusOriginTimeout:
		return false
	}
	return status >= http.StatusMultipleChoices
}

// costForResult returns the cost that a document's result shows for an outcome. An answer without a report of its
// usage was certainly not free, so it has its maximum price.
func costForResult(o doc.EgressOutcome) doc.Cost {
	if o.Error == "" {
		o.Cost.Micros += o.PossibleMicros
	}
	return o.Cost
}
