package decode

import (
	"github.com/recto-edge/recto/node/doc"
)

// This file keeps misleading public names working beside the preferred ones.

// Cover is the former name of [IsPortfolioCover].
func Cover(pages []doc.Page) bool { return IsPortfolioCover(pages) }
