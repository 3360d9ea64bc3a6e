package extract

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/party"
	"github.com/recto-edge/recto/node/extract/site"
)

// This file keeps misleading public names working beside the preferred ones.

// AtSite is the former name of [ApplyMasterData].
func AtSite(t doc.Type, out *doc.Result, masterData *site.Site, sender party.Sender) {
	ApplyMasterData(t, out, masterData, sender)
}

// Completed is the former name of [RecheckAccounts].
func Completed(out *doc.Result, masterData *site.Site) { RecheckAccounts(out, masterData) }

// Alone is the former name of [Words.IsTextOnly].
func (w Words) Alone() bool { return w.IsTextOnly() }

// PagesAlone is the former name of [WordsFromPages].
func PagesAlone(pages doc.Reading) Words { return WordsFromPages(pages) }
