package budget_test

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"image"
	"image/png"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/budget"
)

var fourO = doc.Provider{
	Name: "gpt-4o", Model: "gpt-4o", Prices: &doc.Prices{In: 2_500_000, Cached: 1_250_000, Out: 10_000_000},
	Pictures: &doc.ImageTokenRule{Base: 85, Tile: 170, Side: 512, Fit: 2048, Short: 768},
}

func TestMost_BoundsText(t *testing.T) {
	t.Parallel()
	body := `{"model":"gpt-4o","max_tokens":50,"messages":[{"role":"user","content":"total_gross?"}]}`
	got, err := budget.MaxCost(fourO, []byte(body))
	if err != nil {
		t.Fatal(err)
	}
	// Each byte a token, 100 around them: 2.50 a million; 50 tokens answered: 10 a million.
	if want := int64((len(body)+100)*25/10 + 1 + 500); got.Micros != want && got.Micros != want-1 {
		t.Errorf("at most %d, want %d", got.Micros, want)
	}
	if real := budget.ActualCost(fourO, doc.Cost{TokensIn: 341, TokensOut: 17, Cached: 100}); real.Micros != 898 { // 241*2.5 + 100*1.25 + 170 = 897.5
		t.Errorf("actually %d", real.Micros)
	}
}

func TestMost_CountsPicturesByTheModelsRule(t *testing.T) {
	t.Parallel()
	var b bytes.Buffer
	if err := png.Encode(&b, image.NewGray(image.Rect(0, 0, 1000, 400))); err != nil {
		t.Fatal(err)
	}
	url := "data:image/png;base64," + base64.StdEncoding.EncodeToString(b.Bytes())
	body := fmt.Sprintf(`{"max_completion_tokens":10,"messages":[{"content":[{"type":"image_url","image_url":{"url":%q}}]}]}`, url)
	got, err := budget.MaxCost(fourO, []byte(body))
	if err != nil {
		t.Fatal(err)
	}
	text := len(body) - len(url) + len("data:image/png;base64,")
	if want := text + 100 + 85 + 2*170; got.TokensIn != want {
		t.Errorf("%d tokens, want %d", got.TokensIn, want)
	}
	luna := fourO
	luna.Pictures = nil
	if _, err := budget.MaxCost(luna, []byte(body)); doc.DetailOf(err) != doc.DetailCloudPrice {
		t.Errorf("a picture without a rule: %v", err)
	}
}

func TestMost_RefusesWhatItCannotBound(t *testing.T) {
	t.Parallel()
	free := fourO
	free.Prices = nil
	for name, c := range map[string]struct {
		p    doc.Provider
		body string
	}{
		"no price":          {free, `{"max_tokens":5}`},
		"no longest answer": {fourO, `{"messages":[]}`},
		"no JSON":           {fourO, `hello`},
		"picture elsewhere": {fourO, `{"max_tokens":5,"messages":[{"content":[{"image_url":{"url":"https://pictures.example/1.png"}}]}]}`},
	} {
		if got, err := budget.MaxCost(c.p, []byte(c.body)); doc.DetailOf(err) != doc.DetailCloudPrice {
			t.Errorf("%s: %v, %v", name, got, err)
		}
	}
	free.LAN = true
	if got, err := budget.MaxCost(free, []byte(`{"max_tokens":5}`)); err != nil || got.Micros != 0 {
		t.Errorf("a model on the LAN costs %v, %v", got, err)
	}
}

func TestMoney(t *testing.T) {
	t.Parallel()
	for micros, want := range map[int64]string{1_000_000: "1.00", 210: "0.00021", 12_500_000: "12.50"} {
		if got := budget.FormatMicros(micros); got != want {
			t.Errorf("%d: %s, want %s", micros, got, want)
		}
	}
}

func TestPropertyNamedImageURLIsNoImage(t *testing.T) {
	t.Parallel()
	const body = `{"max_tokens":5,"response_format":{"json_schema":{"schema":{"properties":{"image_url":{"type":"string"}}}}}}`
	if _, err := budget.MaxCost(fourO, []byte(body)); err != nil {
		t.Error(err)
	}
}
