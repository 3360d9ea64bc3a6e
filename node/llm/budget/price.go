// Package budget enforces the spending limits for LLM requests. It guarantees that all nodes together never exceed
// a limit, even if nodes stop, crash or are partitioned: a node spends only what it has first been allocated in
// the replicated state, and requests of unknown price are refused. It does not control the content of requests.
package budget

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"image"
	_ "image/jpeg" // sizes of crops
	_ "image/png"
	"math"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

const perMillion = 1_000_000

// messageOverheadTokens is an upper bound on the tokens that a provider adds around the messages.
const messageOverheadTokens = 100

// completionLimits holds the fields of a chat completion request that bound its output cost.
type completionLimits struct {
	MaxCompletionTokens int `json:"max_completion_tokens"`
	MaxTokens           int `json:"max_tokens"`
	N                   int `json:"n"`
}

// MaxCost returns an upper bound on the cost of the LLM request body, assuming one token per byte and the highest
// applicable rates. It returns an error if the cost cannot be bounded.
func MaxCost(p doc.Provider, body []byte) (doc.Cost, error) {
	if p.Prices == nil && !p.LAN {
		return doc.Cost{}, unknownPriceError("the price of %s is unknown: set it with recto llm models add %s --price-in … --price-out …", p.Model, p.Name)
	}
	if len(body) == 0 {
		return doc.Cost{}, nil // a status query, not a completion
	}
	var q completionLimits
	if err := json.Unmarshal(body, &q); err != nil {
		return doc.Cost{}, unknownPriceError("cannot estimate the cost: the LLM request is not valid JSON")
	}
	maxOutputTokens := max(q.MaxCompletionTokens, q.MaxTokens)
	if maxOutputTokens <= 0 {
		return doc.Cost{}, unknownPriceError("cannot estimate the cost: the LLM request sets no output token limit")
	}
	images, err := FindImages(body)
	if err != nil {
		return doc.Cost{}, err
	}
	text, tokens := len(body), messageOverheadTokens
	for _, c := range images {
		text -= c.Bytes
		n, err := imageTokens(p, c)
		if err != nil {
			return doc.Cost{}, err
		}
		tokens += n
	}
	out := doc.Cost{TokensIn: text + tokens, TokensOut: maxOutputTokens * max(1, q.N)}
	if p.Prices != nil {
		in := max(p.Prices.In, p.Prices.Write, p.Prices.Cached)
		out.Micros = ceilMicros(float64(out.TokensIn)*float64(in) + float64(out.TokensOut)*float64(p.Prices.Out))
	}
	return out, nil
}

// ActualCost returns used with Micros set to the price of the tokens that the provider reported.
func ActualCost(p doc.Provider, used doc.Cost) doc.Cost {
	used.Micros = 0
	if p.Prices == nil {
		return used
	}
	cached := min(used.Cached, used.TokensIn)
	cachedPrice := p.Prices.Cached
	if cachedPrice == 0 {
		cachedPrice = p.Prices.In
	}
	used.Micros = ceilMicros(float64(used.TokensIn-cached)*float64(max(p.Prices.In, p.Prices.Write)) +
		float64(cached)*float64(cachedPrice) + float64(used.TokensOut)*float64(p.Prices.Out))
	return used
}

// ceilMicros converts the cost of some tokens to millionths of the currency unit, rounding up. The argument is the
// number of tokens multiplied by the price per million tokens.
func ceilMicros(perMillionTokens float64) int64 {
	return int64(math.Ceil(perMillionTokens / perMillion))
}

// unknownPriceError returns the Forbidden error for a request whose cost cannot be bounded.
func unknownPriceError(format string, args ...any) error {
	e := doc.Errorf(doc.Forbidden, format, args...)
	e.Detail = doc.DetailCloudPrice
	return e
}

// Image describes an image embedded in an LLM request.
type Image struct {
	Bytes         int // encoded size in the request body
	Width, Height int
}

// FindImages returns the images anywhere in an LLM request body. It returns an error for an image that the
// provider would have to fetch from elsewhere.
func FindImages(body []byte) ([]Image, error) {
	var out []Image
	d := json.NewDecoder(bytes.NewReader(body))
	d.UseNumber()
	var all map[string]any
	if err := d.Decode(&all); err != nil {
		return nil, unknownPriceError("the LLM request is not valid JSON: %v", err)
	}
	delete(all, "response_format") // a user's schema may have a property named image_url
	var walk func(v any) error
	walk = func(v any) error {
		switch v := v.(type) {
		case []any:
			for _, x := range v {
				if err := walk(x); err != nil {
					return err
				}
			}
		case map[string]any:
			for k, x := range v {
				if k != "image_url" {
					if err := walk(x); err != nil {
						return err
					}
					continue
				}
				p, err := parseImageURL(x)
				if err != nil {
					return err
				}
				out = append(out, p)
			}
		}
		return nil
	}
	return out, walk(all)
}

// parseImageURL returns the size and dimensions of the image in an image_url value, which must be a base64 data
// URL.
func parseImageURL(v any) (Image, error) {
	url, _ := v.(string)
	if m, ok := v.(map[string]any); ok {
		url, _ = m["url"].(string)
	}
	kind, data, ok := strings.Cut(url, ";base64,")
	if !ok || !strings.HasPrefix(kind, "data:image/") {
		return Image{}, unknownPriceError("an image is not embedded in the LLM request: only data: URLs are sent")
	}
	cfg, _, err := image.DecodeConfig(base64.NewDecoder(base64.StdEncoding, strings.NewReader(data)))
	if err != nil {
		return Image{}, unknownPriceError("cannot estimate the cost: an image in the LLM request cannot be decoded")
	}
	return Image{Bytes: len(data), Width: cfg.Width, Height: cfg.Height}, nil
}

// imageTokens returns the number of tokens that the provider charges for an image.
func imageTokens(p doc.Provider, img Image) (int, error) {
	r := p.Pictures
	switch {
	case r == nil && p.Prices == nil:
		return 0, nil // an unpriced provider on the LAN
	case r == nil:
		return 0, unknownPriceError("the token cost of images for %s is unknown: send text, or set it with recto llm models add %s --image-tokens …", p.Model, p.Name)
	case r.Side == 0:
		return r.Base, nil
	}
	w, h := float64(img.Width), float64(img.Height)
	if longest := max(w, h); r.Fit > 0 && longest > float64(r.Fit) {
		w, h = w*float64(r.Fit)/longest, h*float64(r.Fit)/longest
	}
	if shortest := min(w, h); r.Short > 0 && shortest > float64(r.Short) {
		w, h = w*float64(r.Short)/shortest, h*float64(r.Short)/shortest
	}
	tiles := math.Ceil(w/float64(r.Side)) * math.Ceil(h/float64(r.Side))
	return r.Base + int(tiles)*r.Tile, nil
}
