package ocr_test

import (
	"context"
	"errors"
	"image"
	"image/draw"
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr"
	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
)

// readScan reads a file of testdata/scripts after turning it by the given degrees.
func readScan(t *testing.T, e *ocr.Engine, name string, turn int) ocr.Page {
	t.Helper()
	page, err := e.ReadPage(t.Context(), ocr.Upright(picture(t, "testdata/scripts/"+name+".jpg"), turn))
	if err != nil {
		t.Fatal(err)
	}
	if want := (360 - turn) % 360; page.Rotation != want {
		t.Errorf("%s turned by %d: rotation %d, want %d", name, turn, page.Rotation, want)
	}
	return page
}

// onlyWarning returns the warning of a page that must have exactly one.
func onlyWarning(t *testing.T, page ocr.Page) doc.Warning {
	t.Helper()
	if len(page.Warnings) != 1 {
		t.Fatalf("warnings %+v, want one; words %q", page.Warnings, texts(page.Words))
	}
	return page.Warnings[0]
}

func TestReadPage_ChineseAndJapanese(t *testing.T) {
	t.Parallel()
	e := engine(t)
	for name, words := range map[string][]string{"zh-receipt": {"麦岚烘焙坊", "合计", "¥51.20", "2026/03/19"}, "ja-receipt": {"合計"}} {
		page := readScan(t, e, name, 180)
		for _, want := range words {
			if got := texts(page.Words); !slices.Contains(got, want) || len(page.Warnings) > 0 {
				t.Errorf("%s: words %q lack %q; warnings %+v", name, got, want, page.Warnings)
			}
		}
	}
}

func TestReadPage_NamesUnreadScripts(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	e := engine(t)
	for _, code := range []string{"ar", "bg", "el", "he", "ko", "th", "vi"} {
		language, _ := alphabet.Lookup(code)
		for _, turn := range []int{0, 180} {
			page := readScan(t, e, code+"-receipt", turn)
			w := onlyWarning(t, page)
			if w.Code != doc.WarnUnsupportedScript || w.Params["script"] != string(language.Script) || !strings.Contains(w.Params["remedy"], "reading.languages") {
				t.Errorf("%s: got %+v", code, w)
			}
			got := strings.Join(texts(page.Words), " ")
			if !strings.Contains(got, "09:42") || language.Script != alphabet.Vietnamese && strings.ContainsFunc(got, unicode.IsLetter) {
				t.Errorf("%s: got %q, want the numbers and no letters", code, got)
			}
		}
	}
}

func TestReadPage_KeepsAmountsWithDottedZerosWhole(t *testing.T) {
	t.Parallel()
	page := readScan(t, engine(t), "de-dotted-zeros", 0)
	if got := texts(page.Words); !slices.Contains(got, "-20,00") || len(page.Warnings) > 0 {
		t.Errorf("words %q, warnings %v; want -20,00 and no warning", got, page.Warnings)
	}
}

func TestReadPage_IdentifiersOnLatinPages(t *testing.T) {
	t.Parallel()
	e := engine(t)
	for name, number := range map[string]string{"el-mixed": "ΤΔΑ-0412", "ru-mixed": "ЗБ-412"} {
		page := readScan(t, e, name, 0)
		i := slices.Index(texts(page.Words), number)
		if i < 0 || page.Words[i].Confidence >= alphabet.ConfirmedSpelling || len(page.Warnings) != 1 {
			t.Errorf("%s: want an unconfirmed %s and a warning, got %+v", name, number, page)
		}
	}
}

// The script head was not trained on Ethiopic.
func TestReadPage_UnknownScript(t *testing.T) {
	t.Parallel()
	page := readScan(t, engine(t), "am-lines", 0)
	w := onlyWarning(t, page)
	hasLetters := strings.ContainsFunc(strings.Join(texts(page.Words), ""), unicode.IsLetter)
	if w.Code != doc.WarnUnsupportedScript || w.Params["script"] != string(alphabet.Other) || hasLetters {
		t.Errorf("got %+v", page)
	}
}

func TestReadPage_OrnamentsAreNoScript(t *testing.T) {
	t.Parallel()
	scan := picture(t, testenv.Data(t, "sroie", "docs", "X00016469619.jpg"))
	dottedLines := image.NewRGBA(image.Rect(0, 0, 439, 340))
	draw.Draw(dottedLines, dottedLines.Rect, scan, image.Pt(0, 520), draw.Src)
	page, err := engine(t).ReadPage(t.Context(), dottedLines)
	if err != nil || len(page.Warnings) > 0 || !slices.Contains(texts(page.Words), "TOTAL") {
		t.Errorf("words %q, warnings %+v, error %v", texts(page.Words), page.Warnings, err)
	}
}

// fakeRecogniser is a LineRecogniser that finds no words, or fails.
type fakeRecogniser struct {
	installed string
	err       error
}

func (f fakeRecogniser) Installed(language string) bool { return language == f.installed }

func (f fakeRecogniser) Recognise(_ context.Context, _ []string, lines []*image.Gray) ([]ocr.ExternalLine, error) {
	return make([]ocr.ExternalLine, len(lines)), f.err
}

func TestReadPage_NamesTheRemedy(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	cfg := shipped(t)
	cfg.Languages = []string{"de", "he", "ar"}
	for name, c := range map[string]struct {
		file     string
		external fakeRecogniser
		code     doc.WarningCode
		text     string
	}{
		"missing package":     {"he-receipt", fakeRecogniser{installed: "ar"}, doc.WarnUnsupportedScript, "tesseract-ocr-heb"},
		"nothing recognised":  {"he-receipt", fakeRecogniser{installed: "he"}, doc.WarnUnsupportedScript, "enter the missing values"},
		"Arabic-Indic digits": {"ar-digits", fakeRecogniser{installed: "ar"}, doc.WarnUnsupportedScript, "digits"},
		"failure":             {"he-receipt", fakeRecogniser{"he", errors.New("out of memory")}, doc.WarnRecogniserFailed, "out of memory"},
	} {
		cfg.External = c.external
		page := readScan(t, ocr.New(cfg), c.file, 0)
		if w := onlyWarning(t, page); w.Code != c.code || !strings.Contains(w.Text, c.text) || (page.Failure() != nil) != (c.external.err != nil) {
			t.Errorf("%s: got %+v and the failure %v", name, w, page.Failure())
		}
	}
}
