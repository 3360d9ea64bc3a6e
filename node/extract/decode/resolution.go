package decode

import (
	"fmt"
	"math"

	"github.com/recto-edge/recto/node/doc"
)

// minDPI is the lowest resolution at which a page is read.
const minDPI = 36

// fitResolution returns the highest resolution, up to dpi, at which a page of width x height points stays within
// MaxPixels. It adds a warning to pg if that is less than dpi, and fails if it is less than minDPI.
func (l Limits) fitResolution(pg *Page, width, height, dpi float64) (float64, error) {
	const margin = 0.99 // for rounding up to whole pixels
	if most := math.Sqrt(float64(l.MaxPixels) * margin / (width * height / 72 / 72)); dpi > most {
		dpi = most
		pg.addWarning(doc.NewWarning(doc.WarnResolutionReduced, dpi))
	}
	if dpi < minDPI {
		return 0, doc.Unreadable(doc.DetailTooManyPx, fmt.Sprintf(
			"the page measures %.0f x %.0f cm, which is too large to be read", width/72*2.54, height/72*2.54), nil)
	}
	return dpi, nil
}
