package suppliers

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/suppliers/list"
)

const (
	// stagedAnswersSuffix ends the key of the meanings that a user has stated in the preview of a staged list.
	stagedAnswersSuffix = "-statuses"
	// maxRememberedStatuses limits the meanings in the manifest, which every node holds in memory.
	maxRememberedStatuses = 2000
)

// stageList stores a previewed list with the user's answers, and returns its digest. It also stores the uploaded file
// raw if the preview may be repeated with other answers.
func (b *Service) stageList(ctx context.Context, report list.Report, raw []byte) (string, error) {
	if err := b.deleteStagedLists(ctx); err != nil {
		return "", err
	}
	digest, err := b.storeObjectAt(ctx, stagedPrefix, report.Suppliers)
	if err == nil && (len(report.Choices)+len(report.Statuses) > 0 || report.Encoding != nil) {
		err = b.cfg.Objects.Put(ctx, stagedPrefix+digest+stagedFileSuffix, raw)
	}
	if err != nil || len(report.Answers) == 0 {
		return digest, err
	}
	answers, err := json.Marshal(report.Answers)
	if err != nil {
		return "", err
	}
	return digest, b.cfg.Objects.Put(ctx, stagedPrefix+digest+stagedAnswersSuffix, answers)
}

// loadStagedAnswers returns the meanings that a user has stated for the staged list with the given digest.
func (b *Service) loadStagedAnswers(ctx context.Context, digest string) (answers map[string]doc.StatusMeaning, err error) {
	keys, err := b.cfg.Objects.Keys(ctx, stagedPrefix)
	key := stagedPrefix + digest + stagedAnswersSuffix
	if err != nil || !slices.Contains(keys, key) {
		return nil, err
	}
	raw, err := b.cfg.Objects.Get(ctx, key)
	if err == nil {
		err = json.Unmarshal(raw, &answers)
	}
	return answers, err
}

// rememberStatuses adds answers to the manifest. If the manifest is full, it drops the earlier answers, and their statuses
// are asked about again.
func (h *supplierManifest) rememberStatuses(answers map[string]doc.StatusMeaning) {
	all := map[string]doc.StatusMeaning{}
	if len(h.Statuses)+len(answers) <= maxRememberedStatuses {
		maps.Copy(all, h.Statuses)
	}
	maps.Copy(all, answers)
	h.Statuses = all
}

// findUnblocked returns the suppliers that are blocked in k but not in next, sorted by name.
func findUnblocked(k, next *supplierSnapshot) (out []doc.UnblockedSupplier) {
	for _, all := range []*index{k.edited, k.listed} {
		for i := range all.entries {
			e := &all.entries[i]
			if !e.IsBlocked() || k.registered(e.id) != e {
				continue
			}
			after := next.registered(e.id)
			if at, ok := next.listed.same(e.Supplier); after == nil && ok { // the list has given it another number
				after = next.registered(next.listed.entries[at].id)
			}
			if after != nil && !after.IsBlocked() {
				out = append(out, doc.UnblockedSupplier{ID: e.id, Number: e.Number, Name: e.Name})
			}
		}
	}
	slices.SortFunc(out, func(a, b doc.UnblockedSupplier) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return out
}
