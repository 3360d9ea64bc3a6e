package classify

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// isDetectedByRule reports whether t is a built-in type that rules detect instead of the classifier: notices,
// purchase orders and delivery notes by their heading, and bank statements by their balances. A custom type named like
// the latter has keywords, and is classified by them.
func isDetectedByRule(t doc.Type) bool {
	return notice.IsFiledOnly(t) || types.IsPlainBuiltIn(t) || t.Name == types.BankStatement && len(t.Keywords) == 0
}
