package egress

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Size limits of request and response bodies, in bytes.
const (
	maxTextBytes     = 32 << 10
	maxImageBytes    = 4 << 20
	maxResponseBytes = 1 << 20
)

// permit is a request that the policy allows, with everything needed to send it.
type permit struct {
	sent     doc.Sent
	body     []byte
	provider doc.Provider
	settings doc.CloudSettings
	trial    bool                // a connection test, without a document
	outcome  *doc.SendingOutcome // the outcome as logged
}

// authorise checks a request against the provider's settings and the policy, and computes its maximum cost. It
// reserves and logs nothing.
func (g *Gate) authorise(s doc.Sending, r *http.Request) (permit, error) {
	p := permit{sent: doc.Sent{Sending: s, To: r.URL.Host}, outcome: new(doc.SendingOutcome)}
	var err error
	if p.settings, err = g.settings.Get(); err != nil {
		return p, err
	}
	if p.body, err = readRequestBody(r, s.Form); err != nil {
		return p, err
	}
	sum := sha256.Sum256(p.body)
	p.sent.BodySHA256, p.sent.Bytes, p.sent.Settings = hex.EncodeToString(sum[:]), len(p.body), p.settings.Revision
	p.trial = isConnectionTest(s, p.body)
	find := p.settings.Provider
	if p.trial || s.Trial {
		find = p.settings.Candidate
	}
	var ok bool
	if p.provider, ok = find(s.Provider); !ok {
		return p, refusalError(doc.DetailCloudPolicy, "there is no provider %s: see recto cloud ls", s.Provider)
	}
	if !p.provider.On && !p.trial && !s.Trial {
		return p, refusalError(doc.DetailCloudPolicy, "%s is off: switch it on with recto cloud on %s", s.Provider, s.Provider)
	}
	if err := checkProviderURL(p.provider, r.URL); err != nil {
		return p, err
	}
	if err := p.checkPolicy(); err != nil {
		return p, err
	}
	return p, p.setMaxCost(g.cfg.Purse)
}

// readRequestBody reads the whole request body, which must be known before any of it is sent. It enforces the size
// limit of the disclosure level.
func readRequestBody(r *http.Request, form doc.CloudForm) ([]byte, error) {
	if r.Body == nil {
		return nil, nil
	}
	defer r.Body.Close()
	most := int64(maxTextBytes)
	if !form.Within(doc.CloudText) {
		most = maxImageBytes
	}
	body, err := io.ReadAll(io.LimitReader(r.Body, most+1))
	if err != nil {
		return nil, err
	}
	if int64(len(body)) > most {
		return nil, refusalError(doc.DetailCloudPolicy, "the question has more than %d bytes, the most that leaves as %s", most, form)
	}
	return body, nil
}

// checkProviderURL returns an error unless u is under the provider's base URL.
func checkProviderURL(p doc.Provider, u *url.URL) error {
	base, err := url.Parse(p.URL)
	if err != nil || u.Scheme != base.Scheme || !strings.EqualFold(u.Host, base.Host) ||
		!strings.HasPrefix(u.Path+"/", strings.TrimSuffix(base.Path, "/")+"/") || strings.Contains(u.Path, "..") {
		return refusalError(doc.DetailCloudPolicy, "%s://%s%s is not where %s answers", u.Scheme, u.Host, u.Path, p.Name)
	}
	return nil
}

// checkPolicy returns an error unless the policy allows the request's disclosure level for each of its fields. LAN
// providers are exempt; their address is verified when connecting.
func (p permit) checkPolicy() error {
	s := p.sent.Sending
	switch {
	case len(p.body) == 0:
		return nil // no document data
	case s.Model != p.provider.Model:
		return refusalError(doc.DetailCloudPolicy, "%s is asked for %s, and not for %s", p.provider.Name, p.provider.Model, s.Model)
	case !s.Form.Within(doc.CloudPage) || s.Form == doc.CloudNever:
		return refusalError(doc.DetailCloudPolicy, "nobody said in which form the question leaves")
	case s.Form == doc.CloudText && containsImage(p.body):
		return refusalError(doc.DetailCloudPolicy, "the question holds a picture and was said to be text")
	case p.provider.LAN, p.trial:
		return nil
	case s.Document == "" || len(s.Fields) == 0:
		return refusalError(doc.DetailCloudPolicy, "nobody said for which fields of which document this is")
	}
	for _, f := range s.Fields {
		if most := p.settings.Policy.Allows(s.Type, f, s.Source); !s.Form.Within(most) {
			return refusalError(doc.DetailCloudPolicy, "of %s in %s from %s may leave: %s; a question would send: %s. To change it: recto cloud policy", f, s.Type, s.Source, most, s.Form)
		}
	}
	return nil
}

// containsImage reports whether a request body contains a marker of an embedded or linked image.
func containsImage(body []byte) bool {
	for _, sign := range []string{"image_url", "input_image", "data:image/"} {
		if bytes.Contains(body, []byte(sign)) {
			return true
		}
	}
	return false
}

// setMaxCost raises the request's maximum cost to the upper bound computed from its body.
func (p *permit) setMaxCost(purse Budget) error {
	most, err := purse.Most(withBatchPrices(p.provider, p.sent.Batch), p.body)
	if err != nil {
		return err
	}
	if m := &p.sent.Most; most.Micros >= m.Micros {
		*m = most
	}
	return nil
}
