package decode

import (
	"github.com/recto-edge/recto/node/doc"
)

// This file keeps former public names working.

// Cover is the former name of [IsPortfolioCover].
//
// Deprecated: Use [IsPortfolioCover].
func Cover(pages []doc.Page) bool { return IsPortfolioCover(pages) }
