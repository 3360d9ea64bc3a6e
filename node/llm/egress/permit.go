package egress

import (
	"crypto/sha256"
	"encoding/hex"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/budget"
)

// Size limits of request and response bodies, in bytes.
const (
	maxTextBytes     = 32 << 10
	maxImageBytes    = 4 << 20
	maxResponseBytes = 1 << 20
)

// permit is a request that the policy allows, with everything needed to send it.
type permit struct {
	// sent describes the request as it is written to the egress log.
	sent     doc.SentRequest
	body     []byte
	provider doc.Provider
	settings doc.LLMSettings
	key      string             // the API key of a draft; empty: the stored key
	trial    bool               // a connection test, without a document
	outcome  *doc.EgressOutcome // the outcome as logged
}

// authorise decides whether the LLM request r may be sent, according to the provider's settings and the policy. s
// describes what the request discloses. The returned permit holds everything needed to send the request, including
// its maximum cost. It reserves no budget and logs nothing.
func (g *Gate) authorise(s doc.EgressRequest, r *http.Request) (permit, error) {
	p := permit{sent: doc.SentRequest{EgressRequest: s, To: r.URL.Host}, outcome: new(doc.EgressOutcome)}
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
	if d := draftOf(r.Context()); d != nil {
		if !p.trial {
			return p, refusalError(doc.DetailCloudPolicy, "settings that are not stored allow only the connection test")
		}
		p.settings, p.key = d.settings, d.key
	}
	find := p.settings.Provider
	changed, _ := p.settings.Candidate(s.Provider)
	if s.Trial || p.trial && changed.Model == s.Model && checkProviderURL(changed, r.URL) == nil {
		find = p.settings.Candidate
	}
	var ok bool
	if p.provider, ok = find(s.Provider); !ok {
		return p, refusalError(doc.DetailCloudPolicy, "there is no provider %s: see recto llm ls", s.Provider)
	}
	if !p.provider.On && !p.trial && !s.Trial {
		return p, refusalError(doc.DetailCloudPolicy, "%s is disabled: enable it with recto llm models on %s", s.Provider, s.Provider)
	}
	if err := checkProviderURL(p.provider, r.URL); err != nil {
		return p, err
	}
	if err := p.checkPolicy(); err != nil {
		return p, err
	}
	return p, p.setMaxCost()
}

// readRequestBody reads and closes the whole body of an LLM request, so that it can be checked before any of it is
// sent. form states whether the request may contain images or only text, which determines the size limit.
func readRequestBody(r *http.Request, form doc.DisclosureLevel) ([]byte, error) {
	if r.Body == nil {
		return nil, nil
	}
	defer r.Body.Close()
	limit := int64(maxTextBytes)
	if !form.Within(doc.CloudText) {
		limit = maxImageBytes
	}
	body, err := io.ReadAll(io.LimitReader(r.Body, limit+1))
	if err != nil {
		return nil, err
	}
	if int64(len(body)) > limit {
		return nil, refusalError(doc.DetailCloudPolicy, "the LLM request exceeds %d bytes, the limit for the disclosure level %s", limit, form.Name())
	}
	return body, nil
}

// checkProviderURL returns an error unless u is under the provider's base URL.
func checkProviderURL(p doc.Provider, u *url.URL) error {
	base, err := url.Parse(p.URL)
	if err != nil || u.Scheme != base.Scheme || !strings.EqualFold(u.Host, base.Host) ||
		!strings.HasPrefix(u.Path+"/", strings.TrimSuffix(base.Path, "/")+"/") || strings.Contains(u.Path, "..") {
		return refusalError(doc.DetailCloudPolicy, "%s://%s%s is outside the configured URL of %s", u.Scheme, u.Host, u.Path, p.Name)
	}
	return nil
}

// checkPolicy returns an error if the LLM request discloses more of a document than the policy allows. The policy
// states for each requested field whether text or images may be sent. Providers on the local network are exempt;
// their address is verified when connecting.
func (p permit) checkPolicy() error {
	s := p.sent.EgressRequest
	switch {
	case len(p.body) == 0:
		return nil // no document data
	case s.Model != p.provider.Model:
		return refusalError(doc.DetailCloudPolicy, "%s is configured for the model %s, not %s", p.provider.Name, p.provider.Model, s.Model)
	case !s.Form.Within(doc.CloudImage) || s.Form == doc.CloudNever:
		return refusalError(doc.DetailCloudPolicy, "the LLM request has no valid disclosure level")
	case s.Form.Within(doc.CloudMasked) && containsImage(p.body):
		return refusalError(doc.DetailCloudPolicy, "the LLM request is declared as text but contains an image")
	case p.provider.LAN, p.trial:
		return nil
	case s.Document == "" || len(s.Fields) == 0:
		return refusalError(doc.DetailCloudPolicy, "the LLM request does not specify its document and fields")
	}
	for _, f := range s.Fields {
		if allowed := p.settings.Policy.For(p.provider.Name).MaxDisclosure(s.Type, f, s.AllSources()...); !s.Form.Within(allowed) {
			return refusalError(doc.DetailCloudPolicy, "for the field %s of %s from %s, the policy allows: %s; the request would send: %s. To change it: recto llm policy", f, s.Type, s.Source, allowed.Name(), s.Form.Name())
		}
	}
	return nil
}

// imagePattern matches an embedded or linked image. A schema's property that is merely named image_url does not match.
var imagePattern = regexp.MustCompile(`"type"\s*:\s*"(image_url|input_image)"|"image_url"\s*:\s*("|\{\s*"url")|data:image/`)

// containsImage reports whether a request body contains an embedded or linked image.
func containsImage(body []byte) bool { return imagePattern.Match(body) }

// setMaxCost calculates the most that the LLM request can cost from its body, and stores the amount in p. A higher
// maximum that is already stored is kept.
func (p *permit) setMaxCost() error {
	maxCost, err := budget.MaxCost(withBatchPrices(p.provider, p.sent.Batch), p.body)
	if err != nil {
		return err
	}
	if m := &p.sent.Most; maxCost.Micros >= m.Micros {
		*m = maxCost
	}
	return nil
}
