package sums

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
)

// This file keeps misleading public names working beside the preferred ones.

// Reconciliation is the preferred name of [Proof].
type Reconciliation = Proof

// Withheld is the former name of [MentionsWithholding].
func Withheld(text string) bool { return MentionsWithholding(text) }

// Settle is the former name of [Reader.Reconcile].
func (r *Reader) Settle(t doc.Type, ranked [][]page.Scored) Proof { return r.Reconcile(t, ranked) }
