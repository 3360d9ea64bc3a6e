package lesson

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Learned is what memory took from one confirmed document, beside its values: later documents are
// read with it.
type Learned struct {
	Vendor string // name as it was confirmed; "" when nobody said it
	New    bool   // nothing was known of this vendor
	// DayFirst says how the vendor writes dates, where that was not known; nil: it was, or is not yet.
	DayFirst *bool
	// Labels are printed words that lead to a field from now on.
	Labels []LearnedLabel
	// Places names the fields that stand elsewhere than the rules say: where, a person showed.
	Places []string
}

// LearnedLabel is printed words that lead to a field.
type LearnedLabel struct{ Field, Label string }

// dayFirst says how a vendor writes dates; nil: that is not known.
func (v *VendorMemory) dayFirst() *bool {
	day, month := v.Notes[writing][writesDay], v.Notes[writing][writesMonth]
	if day == month {
		return nil
	}
	first := day > month
	return &first
}

// used gives the learned labels that lead to the fields of t.
func (w Wording) used(t doc.Type) []LearnedLabel {
	var out []LearnedLabel
	for _, spec := range t.Fields {
		if len(w[spec.Name]) == 0 || !learnsLabels(spec) {
			continue
		}
		labels, _ := w.labels(spec)
		for _, l := range labels[len(spec.Labels):] {
			out = append(out, LearnedLabel{spec.Name, l})
		}
	}
	return out
}

// shown keeps of the places of one value those that a person pointed at, if any is among them. where gives the page of one,
// 0 for the first, and its box.
func shown[T any](all []T, places []doc.Place, where func(T) (int, doc.Box)) []T {
	own := slices.DeleteFunc(slices.Clone(all), func(x T) bool {
		index, box := where(x)
		return !slices.ContainsFunc(places, func(p doc.Place) bool { return p.Page == index+1 && within(box, p.Box) })
	})
	if len(own) == 0 {
		return all
	}
	return own
}

// within says whether the middle of a box lies in another.
func within(b, outer doc.Box) bool {
	x, y := (b[0]+b[2])/2, (b[1]+b[3])/2
	return x >= outer[0] && x < outer[2] && y >= outer[1] && y < outer[3]
}
