package extract

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/rules/party"
)

// ApplyMasterData applies your organisation's master data (its companies and suppliers) to the extraction result out. It
// copies the supplier and the receiving company from sender into out. It routes the document to review if your
// organisation issued it, its bank account is new, or the supplier is blocked. The bank account is checked
// wherever it was extracted from.
func ApplyMasterData(t doc.Type, out *doc.Result, masterData *masterdata.MasterData, sender party.Sender) {
	check.ApplyMasterData(t, out, masterData, sender)
}

// CheckAccounts validates the IBANs in out against the accounts on file for supplier, which may be nil. An IBAN
// fails if it is new for the supplier or belongs to your organisation. A failed IBAN is marked in out and is not
// accepted. The result reports whether any IBAN failed. Call CheckAccounts again after modifying out.
func CheckAccounts(out *doc.Result, masterData *masterdata.MasterData, supplier *masterdata.Supplier) (anyFailed bool) {
	return check.Accounts(out, masterData, supplier)
}

// RecheckAccounts rechecks the bank accounts in out against the master data after an LLM has filled in values. It routes
// the document to review if an account is new. An account from the LLM is checked like any extracted account,
// whatever sender name the LLM returned.
func RecheckAccounts(out *doc.Result, masterData *masterdata.MasterData) {
	check.RecheckAccounts(out, masterData)
}
