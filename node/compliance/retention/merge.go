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

// MergeRules combines two sets of retention rules when a backup is restored. present holds the node's current
// rules and backup those of the backup; both are JSON, as is the result. Each document type gets the longer of its
// two periods. Erasure needs two-person approval if either set requires it. Automatic erasure is enabled only
// where the current rules enable it.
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
	merged.Rules, merged.Two, merged.Since = []doc.RetentionRule{}, current.Two || restored.Two, map[string]time.Time{}
	for _, typ := range slices.Sorted(maps.Keys(types)) {
		currentRule, _ := ruleForType(current.Retention, typ)
		restoredRule, _ := ruleForType(restored.Retention, typ)
		years, days := longerPeriod(currentRule, restoredRule)
		merged.Rules = append(merged.Rules, doc.RetentionRule{Type: typ, Years: years, Days: days, Erase: currentRule.Erase})
		if currentRule.Erase {
			merged.Since[typ] = current.Since[currentRule.Type]
		}
	}
	return json.Marshal(merged)
}

// MergeHolds combines two legal holds on the same document when a backup is restored. present is the node's
// current hold and backup is the hold from the backup, both as stored. The result keeps both reasons, so that the
// user who releases the hold sees them.
func MergeHolds(present, backup []byte) ([]byte, error) {
	var current, restored doc.LegalHold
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
