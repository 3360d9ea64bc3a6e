package choices

import (
	"github.com/recto-edge/recto/node/extract/page"
)

// This file keeps misleading public names working beside the preferred ones.

// Of is the former name of [Reader.Candidates].
func (r *Reader) Of(field int) []page.Scored { return r.Candidates(field) }
