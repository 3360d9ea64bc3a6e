package provider

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// Outage records why a provider's model is currently unusable, and since when. No document is sent during an outage.
type Outage struct {
	Since time.Time `json:"since"`
	Cause doc.Cause `json:"cause"`
	// Advisory means that the model reads the sample, but has failed on several documents in a row. Such an outage is
	// only reported, and the next answer ends it.
	Advisory bool `json:"advisory,omitempty"`
}

const causeBusy = "model_busy"

// IsTransient reports whether the outage usually ends without an administrator.
func (o Outage) IsTransient() bool {
	return slices.Contains([]string{causeBusy, "model_away", "model_failed", "model_slow"}, o.Cause.Code)
}

// DocumentCause returns the cause that the documents show which wait for the end of the outage.
func (o Outage) DocumentCause() doc.ModelCause { return documentCause(&o.Cause) }

// outageKind is the shared state kind under which outages are stored, so that all nodes see a model in the same state.
const outageKind = "model-trouble"

// OutageKey returns the key of a provider's model in the shared state. The key changes with the URL or model name,
// so a reconfigured provider starts without an outage.
func OutageKey(p doc.Provider) string {
	sum := sha256.Sum256([]byte(p.URL + "\n" + p.Model))
	return p.Name + "-" + hex.EncodeToString(sum[:4])
}

// CurrentOutage returns the recorded outage of a provider's model, or false if there is none.
func (c *Client) CurrentOutage(p doc.Provider) (Outage, bool) {
	if c.state != nil {
		return SharedOutage(c.state, p).Lookup()
	}
	if outage := c.historyOf(p).outage.Load(); outage != nil {
		return *outage, true
	}
	return Outage{}, false
}

// BlockingOutage is like CurrentOutage, but ignores an advisory outage.
func (c *Client) BlockingOutage(p doc.Provider) (Outage, bool) {
	outage, ok := c.CurrentOutage(p)
	return outage, ok && !outage.Advisory
}

// SharedOutage returns the entry in state that records why the model of p is unusable.
func SharedOutage(state setting.Store, p doc.Provider) setting.Setting[Outage] {
	return setting.New[Outage](state, outageKind, OutageKey(p))
}

// ClearOutage clears the recorded outage of a provider's model. Call it after the problem has been fixed.
func (c *Client) ClearOutage(ctx context.Context, p doc.Provider) { c.storeOutage(ctx, p, nil) }

// recordOutage starts an outage of the model of p, or updates its cause.
func (c *Client) recordOutage(ctx context.Context, p doc.Provider, cause *doc.Cause) {
	next := Outage{Since: time.Now().UTC().Truncate(time.Second), Cause: *cause}
	if recorded, isDown := c.BlockingOutage(p); isDown {
		if recorded.Cause.Why == cause.Why {
			return
		}
		next.Since = recorded.Since
	}
	c.storeOutage(ctx, p, &next)
}

// recordAnswer notes that the model of p has answered q. That ends only an advisory outage, because the request may have
// begun before any other.
func (c *Client) recordAnswer(ctx context.Context, p doc.Provider, q doc.LLMRequest) {
	c.historyOf(p).addAnswer(estimateTokens(q))
	if outage, _ := c.CurrentOutage(p); outage.Advisory {
		c.ClearOutage(ctx, p)
	}
}

// recordDocumentFault notes that the model of p has failed on q alone, and starts an advisory outage after a series.
func (c *Client) recordDocumentFault(ctx context.Context, p doc.Provider, q doc.LLMRequest, f *fault) {
	if f.cause == nil || f.isThrottled() || !c.historyOf(p).addFailedDocument(q.Sending.Document) {
		return
	}
	if _, ok := c.CurrentOutage(p); !ok {
		c.storeOutage(ctx, p, &Outage{Since: time.Now().UTC().Truncate(time.Second), Cause: *f.cause, Advisory: true})
	}
}

const outageWriteTimeout = 5 * time.Second

// storeOutage records the outage of a model, or clears it if outage is nil. A failed write is only logged, because the
// next request detects the outage again.
func (c *Client) storeOutage(ctx context.Context, p doc.Provider, outage *Outage) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), outageWriteTimeout)
	defer cancel()
	var err error
	switch {
	case c.state == nil:
		c.historyOf(p).outage.Store(outage)
	case outage == nil:
		err = SharedOutage(c.state, p).Delete(ctx)
	default:
		err = SharedOutage(c.state, p).Overwrite(ctx, *outage)
	}
	if err != nil {
		c.log.Info("cannot share model outage with other nodes", "error", err)
	}
}
