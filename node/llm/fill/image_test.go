package fill_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"regexp"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

var pictureForm = regexp.MustCompile(`data:image/jpeg;base64,([A-Za-z0-9+/=]+)`)

// TestComplete_PicturesOfWhatWasReadBadly: the line of a date that OCR could hardly read leaves as a
// picture where the rules allow it, with every other word black; what the model reads in it is a
// suggestion whatever reviews prove.
func TestComplete_PicturesOfWhatWasReadBadly(t *testing.T) {
	t.Parallel()
	lines := slices.Clone(receiptLines)
	lines[3] = "Erika Mustermann Datum 05.O3.2O26"
	for form, want := range map[doc.DisclosureLevel]int{doc.CloudText: 0, doc.CloudCrop: 1} {
		seeing := cloud
		seeing.Model, seeing.Abilities = "gpt-4o", doc.ModelCapabilities{Schema: true, Pictures: true}
		s := &site{settings: doc.LLMSettings{Providers: []doc.Provider{seeing}, Policy: doc.EgressPolicy{Rules: []doc.EgressRule{{Allow: form}}}}, samples: reviewed(100)}
		a, p := s.asker(t, llmtest.Config{Labels: rightLabels}), paper(t, lines...)
		words, err := p.Words(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		page := words.Pages[0]
		var name, date doc.Box
		for i, w := range page.Words {
			switch w.Text {
			case "05.O3.2O26":
				page.Words[i].Confidence, date = 0.4, w.Box
			case "Mustermann":
				name = w.Box
			}
		}
		p.Result.Fields = slices.DeleteFunc(fields.Pick(words, p.Type), func(f doc.Field) bool { return f.Name == "date" })
		p.Picture = func(context.Context, int) ([]byte, error) {
			img := image.NewGray(image.Rect(0, 0, page.Width, page.Height))
			draw.Draw(img, img.Bounds(), image.NewUniform(color.White), image.Point{}, draw.Src)
			var b bytes.Buffer
			err := jpeg.Encode(&b, img, nil)
			return b.Bytes(), err
		}
		got := a.Complete(t.Context(), p)
		found := pictureForm.FindAllSubmatch(s.standin.Requests()[0].Body, -1)
		if len(found) != want || s.sent[0].Form != form {
			t.Fatalf("%s: %d pictures left as %s", form, len(found), s.sent[0].Form)
		}
		if want == 0 {
			continue
		}
		raw, err := base64.StdEncoding.DecodeString(string(found[0][1]))
		if err != nil {
			t.Fatal(err)
		}
		img, err := jpeg.Decode(bytes.NewReader(raw))
		if err != nil {
			t.Fatal(err)
		}
		left := page.Width - img.Bounds().Dx() // it goes to the right edge of the page
		dark := func(b doc.Box) bool {
			r, _, _, _ := img.At((b[0]+b[2])/2-left, img.Bounds().Dy()/2).RGBA()
			return r < 1<<14
		}
		if !dark(name) || dark(date) {
			t.Errorf("the name is black: %t, the date is black: %t", dark(name), dark(date))
		}
		if f := got.Field("date"); f == nil || f.Value != "2026-03-05" || f.Accepted || got.Route != doc.RouteReview {
			t.Errorf("date %+v, route %s", f, got.Route)
		}
	}
}
