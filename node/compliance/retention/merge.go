package retention

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// MergeRules combines the stored retention rules of a node with those of a
// backup. Each type gets the longer period, and two-person erasure applies if
// either side requires it. Only the node's rules can enable automatic erasure.
func MergeRules(present, backup []byte) ([]byte, error) {
	var ours, theirs storedRules
	if err := errors.Join(json.Unmarshal(present, &ours), json.Unmarshal(backup, &theirs)); err != nil {
		return nil, fmt.Errorf("read retention rules: %w", err)
	}
	types := map[string]bool{}
	for _, r := range slices.Concat(ours.Rules, theirs.Rules) {
		types[r.Type] = true
	}
	merged := ours
	merged.Rules, merged.Two, merged.Since = []doc.KeepRule{}, ours.Two || theirs.Two, map[string]time.Time{}
	for _, typ := range slices.Sorted(maps.Keys(types)) {
		our, _ := ruleForType(ours.Keeping, typ)
		their, _ := ruleForType(theirs.Keeping, typ)
		merged.Rules = append(merged.Rules, doc.KeepRule{Type: typ, Years: max(our.Years, their.Years), Erase: our.Erase})
		if our.Erase {
			merged.Since[typ] = ours.Since[our.Type]
		}
	}
	return json.Marshal(merged)
}

// MergeHolds combines two stored legal holds on one document, so that whoever
// releases the hold sees the reasons of both.
func MergeHolds(present, backup []byte) ([]byte, error) {
	var ours, theirs doc.Hold
	if damaged := json.Unmarshal(present, &ours) != nil || json.Unmarshal(backup, &theirs) != nil; damaged {
		return present, nil // a damaged hold still applies
	}
	for reason := range strings.SplitSeq(theirs.Reason, "; ") {
		if !slices.Contains(strings.Split(ours.Reason, "; "), reason) {
			ours.Reason += "; " + reason
		}
	}
	return json.Marshal(ours)
}
