package types

import "github.com/recto-edge/recto/node/doc"

// ReviewModes returns the review modes that t can have, the strictest first.
func ReviewModes(t doc.Type) []doc.ReviewMode {
	if IsCustom(t) {
		return []doc.ReviewMode{doc.ReviewAll, doc.ReviewUncertain, doc.ReviewAfterwards, doc.ReviewNever}
	}
	return []doc.ReviewMode{doc.ReviewAll, doc.ReviewUncertain}
}
