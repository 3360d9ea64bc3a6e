package reader

import (
	"context"
	"fmt"
	"image"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
)

// WithLanguages returns a Reader that expects other languages in images; see Config.Languages. It shares the engines and
// caches of r, so only one of the two is closed. Neither uses text that the other has cached under other languages.
func (r *Reader) WithLanguages(codes []string) (*Reader, error) {
	if err := alphabet.CheckLanguages(codes); err != nil {
		return nil, doc.Errorf(doc.Invalid, "%w", err)
	}
	other := *r
	other.languages = slices.Clone(codes)
	other.engine, other.externalLanguages, other.languagesKey = r.newEngine(other.languages), selectExternal(codes), languagesKey(codes)
	return &other, nil
}

// Languages returns the codes of the languages that r expects in images.
func (r *Reader) Languages() []string { return slices.Clone(r.languages) }

// LanguageStatus describes the configured languages that need Tesseract.
type LanguageStatus struct {
	Configured []string // sorted codes; empty if all configured languages are built in
	Missing    []string // those of Configured that cannot be read
	Packages   []string // the Debian packages that provide Missing
	Version    string   // of Tesseract; empty if it is not installed or not needed
	Err        error    // why an installed Tesseract cannot be used
}

// LanguageStatus returns the current status of the languages that need Tesseract. Without such a language, it does not
// look for Tesseract.
func (r *Reader) LanguageStatus() LanguageStatus {
	s := LanguageStatus{Configured: slices.Clone(r.externalLanguages)}
	if len(s.Configured) == 0 {
		return s
	}
	found := r.tesseract.Installation()
	s.Version, s.Err = found.Version, found.Err
	for _, code := range s.Configured {
		if language, _ := alphabet.Lookup(code); !found.Has(code) {
			s.Missing, s.Packages = append(s.Missing, code), append(s.Packages, language.Package())
		}
	}
	if found.Program == "" {
		s.Packages = slices.Insert(s.Packages, 0, "tesseract-ocr")
	}
	return s
}

// CheckTesseract runs Tesseract on an empty image for each configured language that needs it, which loads the language's data.
func (r *Reader) CheckTesseract(ctx context.Context) error {
	for _, code := range r.externalLanguages {
		if _, err := r.tesseract.Recognise(ctx, []string{code}, []*image.Gray{image.NewGray(image.Rect(0, 0, 64, 48))}); err != nil {
			return fmt.Errorf("language %s: %w", code, err)
		}
	}
	return nil
}

// ShouldReread reports whether r may read page better than the node or remote worker that read it, because Tesseract
// failed there or may lack a language that r has.
func (r *Reader) ShouldReread(page doc.Page) bool {
	isUnread := page.HasWarning(doc.WarnUnsupportedScript) || page.HasWarning(doc.WarnScriptSkipped)
	return hasRecogniserFailure(page) || isUnread && r.tesseractKey() != "" || page.GuessedEncoding != "" && r.encoding != ""
}

// hasRecogniserFailure reports whether Tesseract failed on page. Nothing that was derived from such a page is cached.
func hasRecogniserFailure(page doc.Page) bool { return page.HasWarning(doc.WarnRecogniserFailed) }

// settingsKey returns the part of cache keys that covers the default encoding, the languages and the software that
// reads them. It is empty by default, and changes when a package is installed.
func (r *Reader) settingsKey() string { return r.languagesKey + r.tesseractKey() + r.encoding }

// tesseractKey identifies Tesseract and its data for the configured languages. It is empty if Tesseract reads none of them.
func (r *Reader) tesseractKey() string {
	if len(r.externalLanguages) == 0 {
		return ""
	}
	return r.tesseract.Installation().Digest(r.externalLanguages)
}

// languagesKey returns the cache key part for the OCR languages, independent of their order.
func languagesKey(languages []string) string {
	if len(languages) == 0 {
		return ""
	}
	return "languages " + strings.Join(slices.Compact(slices.Sorted(slices.Values(languages))), ",") + ";"
}

// selectExternal returns those of the codes whose languages need Tesseract, sorted.
func selectExternal(codes []string) (external []string) {
	for _, language := range alphabet.Languages {
		if language.Tesseract != "" && slices.Contains(codes, language.Code) {
			external = append(external, language.Code)
		}
	}
	return external
}
