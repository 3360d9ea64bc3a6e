package extract

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

// RecheckAccounts rechecks the bank accounts in out against the master data after an LLM has filled in values. It routes
// the document to review if an account is new. An account from the LLM is checked like any extracted account,
// whatever sender name the LLM returned.
func RecheckAccounts(out *doc.Result, masterData *masterdata.MasterData) {
	check.RecheckAccounts(out, masterData)
}
