package doctor

import (
	"context"
	"strings"

	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/reader"
)

// checkLanguages checks that Tesseract can read the configured languages that need it. If there are none, it reports nothing.
func checkLanguages(ctx context.Context, cfg config.Config, report reportFunc) {
	r, err := reader.Open(readerConfig(cfg))
	if err != nil {
		return // checkOCRModels reports the error
	}
	defer r.Close()
	status := r.LanguageStatus()
	if len(status.Configured) == 0 {
		return
	}
	if status.Err == nil && len(status.Missing) > 0 {
		report("languages", Bad, "scans in %s cannot be read: install the packages %s, or remove the languages from reading.languages",
			strings.Join(status.Missing, ", "), strings.Join(status.Packages, " "))
		return
	}
	if err = status.Err; err == nil {
		err = r.CheckTesseract(ctx)
	}
	if err != nil {
		report("languages", Bad, "%v: install Tesseract 4 or later and its language data again", err)
		return
	}
	report("languages", Good, "Tesseract %s ran on a test image for %s", status.Version, strings.Join(status.Configured, ", "))
}
