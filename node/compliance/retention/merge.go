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
	var current, restored storedRules
	if err := errors.Join(json.Unmarshal(present, &current), json.Unmarshal(backup, &restored)); err != nil {
		return nil, fmt.Errorf("read retention rules: %w", err)
	}
	types := map[string]bool{}
	for _, r := range slices.Concat(current.Rules, restored.Rules) {
		types[r.Type] = true
	}
	merged := current
	merged.Rules, merged.Two, merged.Since = []doc.KeepRule{}, current.Two || restored.Two, map[string]time.Time{}
	for _, typ := range slices.Sorted(maps.Keys(types)) {
		currentRule, _ := ruleForType(current.Keeping, typ)
		restoredRule, _ := ruleForType(restored.Keeping, typ)
		merged.Rules = append(merged.Rules, doc.KeepRule{Type: typ, Years: max(currentRule.Years, restoredRule.Years), Erase: currentRule.Erase})
		if currentRule.Erase {
			merged.Since[typ] = current.Since[currentRule.Type]
		}
	}
	return json.Marshal(merged)
}

// MergeHolds combines two stored legal holds on one document, so that whoever
// releases the hold sees the reasons of both.
func MergeHolds(present, backup []byte) ([]byte, error) {
	var current, restored doc.Hold
	if damaged := json.Unmarshal(present, &current) != nil || json.Unmarshal(backup, &restored) != nil; damaged {
		return present, nil // a damaged hold still applies
	}
	for reason := range strings.SplitSeq(restored.Reason, "; ") {
		if !slices.Contains(strings.Split(current.Reason, "; "), reason) {
			current.Reason += "; " + reason
		}
	}
	return json.Marshal(current)
}
