package extract

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/party"
	"github.com/recto-edge/recto/node/extract/site"
)

// This file keeps former public names working.

// AtSite is the former name of [ApplyMasterData].
//
// Deprecated: Use [ApplyMasterData].
func AtSite(t doc.Type, out *doc.Result, masterData *site.MasterData, sender party.Sender) {
	ApplyMasterData(t, out, masterData, sender)
}

// Completed is the former name of [RecheckAccounts].
//
// Deprecated: Use [RecheckAccounts].
func Completed(out *doc.Result, masterData *site.MasterData) { RecheckAccounts(out, masterData) }

// Alone is the former name of [Words.IsTextOnly].
//
// Deprecated: Use [Words.IsTextOnly].
func (w Words) Alone() bool { return w.IsTextOnly() }

// PagesAlone is the former name of [WordsFromPages].
//
// Deprecated: Use [WordsFromPages].
func PagesAlone(pages doc.Reading) Words { return WordsFromPages(pages) }
