package lesson

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Learned describes what Memory learned from one confirmed document, apart from its values, for use on later
// documents.
type Learned struct {
	Vendor string // confirmed vendor name, or ""
	New    bool   // the vendor was unknown before
	// DayFirst is the vendor's date order if this document established or changed it, and otherwise nil.
	DayFirst *bool
	// Labels are the newly learned field labels.
	Labels []LearnedLabel
	// Places names the fields for which a reviewer pointed to a position other than the one the rules chose.
	Places []string
}

// LearnedLabel is a printed label that was learned for a field.
type LearnedLabel struct{ Field, Label string }

// dayFirst reports whether the vendor writes the day before the month. It returns nil if that is unknown.
func (v *VendorMemory) dayFirst() *bool {
	dayFirstCount, monthFirstCount := v.Notes[conventionsField][noteDayFirst], v.Notes[conventionsField][noteMonthFirst]
	if dayFirstCount == monthFirstCount {
		return nil
	}
	first := dayFirstCount > monthFirstCount
	return &first
}

// activeLabels returns the learned labels that are in use for the fields of t.
func (w Wording) activeLabels(t doc.Type) []LearnedLabel {
	var out []LearnedLabel
	for _, spec := range t.Fields {
		if len(w[spec.Name]) == 0 || !sharesLabels(t, spec) {
			continue
		}
		labels, _ := w.labels(spec)
		for _, l := range labels[len(spec.Labels):] {
			out = append(out, LearnedLabel{spec.Name, l})
		}
	}
	return out
}

// filterByPlaces keeps the elements of all that lie where a reviewer pointed on the page. places lists those page
// regions. locate returns an element's zero-based page index and bounding box. If no element lies in any of the
// regions, nothing is filtered out.
func filterByPlaces[T any](all []T, places []doc.Place, locate func(T) (int, doc.Box)) []T {
	own := slices.DeleteFunc(slices.Clone(all), func(x T) bool {
		index, box := locate(x)
		return !slices.ContainsFunc(places, func(p doc.Place) bool { return p.Page == index+1 && centreInside(box, p.Box) })
	})
	if len(own) == 0 {
		return all
	}
	return own
}

// centreInside reports whether the centre of b lies in outer.
func centreInside(b, outer doc.Box) bool {
	x, y := (b[0]+b[2])/2, (b[1]+b[3])/2
	return x >= outer[0] && x < outer[2] && y >= outer[1] && y < outer[3]
}
