package suppliers

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/review/suppliers/list"
	"github.com/recto-edge/recto/node/sys/charset"
)

const (
	previewRows       = 5  // rows shown in an import preview
	maxAccountChanges = 50 // changed accounts listed individually
	maxImportNotes    = 50 // problematic values and rows listed
)

// Import parses a supplier list exported from accounting software and returns a preview of the changes. name is
// the file's name and raw its content. Import stores the list but changes no supplier; call Use to apply it.
// Errors: Invalid, TooLarge.
func (b *Service) Import(ctx context.Context, name string, raw []byte) (doc.SupplierImport, error) {
	return b.ImportWithOptions(ctx, name, raw, doc.SupplierListOptions{})
}

// ImportWithOptions is like Import, but follows a user's answers about the encoding, the columns and the statuses.
func (b *Service) ImportWithOptions(ctx context.Context, name string, raw []byte, o doc.SupplierListOptions) (doc.SupplierImport, error) {
	k := b.known.Load()
	report, err := list.Read(name, raw, list.Options{
		Ours: k.companies, Columns: o.Columns, Statuses: o.Statuses, Remembered: k.manifest.Statuses,
		Encoding: charset.Hints{Chosen: o.Encoding, Default: b.cfg.Encoding},
	})
	if err != nil {
		return doc.SupplierImport{}, err
	}
	if len(report.Suppliers) == 0 {
		return doc.SupplierImport{}, doc.Errorf(doc.Invalid, "%s has no suppliers: export the list of suppliers, with their names and numbers", name)
	}
	report.Suppliers = slices.DeleteFunc(report.Suppliers, k.isDeleted)
	out := b.diffImport(k, report.Suppliers)
	next := k.withList(report.Suppliers)
	out.Conflicts, out.Unblocked = b.conflicts(b.suspects(next)), findUnblocked(k, next)
	out.Statuses, out.MoreStatuses = report.Statuses, report.MoreStatuses
	out.Name, out.Rows, out.Count, out.Left = name, report.Rows, len(report.Suppliers), map[string]int{}
	for _, c := range report.Columns {
		out.Columns = append(out.Columns, doc.ImportedColumn{Heading: c.Heading, Field: string(c.Field), Example: c.Example})
	}
	for _, s := range report.Skipped {
		out.Left[string(s.Reason)]++
	}
	out.Notes, out.Choices, out.Encoding = importNotes(report), report.Choices, report.Encoding
	for _, s := range report.Suppliers[:min(previewRows, len(report.Suppliers))] {
		out.First = append(out.First, supplierLine(&entry{id: idOf(s), Supplier: s}))
	}
	out.Digest, err = b.stageList(ctx, report, raw)
	return out, err
}

// stagedFileSuffix ends the key of an uploaded file. The file is stored beside its staged list if the preview
// offers a choice of encodings, columns or meanings, and is deleted with that list.
const stagedFileSuffix = "-file"

// RepeatPreview repeats the last preview with other answers. digest identifies that preview, which must have
// offered a choice, and name is the file's name. Errors: Invalid, NotFound.
func (b *Service) RepeatPreview(ctx context.Context, digest, name string, o doc.SupplierListOptions) (doc.SupplierImport, error) {
	if err := checkDigest(digest); err != nil {
		return doc.SupplierImport{}, err
	}
	raw, err := b.cfg.Objects.Get(ctx, stagedPrefix+digest+stagedFileSuffix)
	if err != nil {
		return doc.SupplierImport{}, &doc.Error{Code: doc.NotFound, Message: "this list is no longer stored: import the file again", Err: err}
	}
	return b.ImportWithOptions(ctx, name, raw, o)
}

// checkDigest returns an Invalid error unless digest has the form of a list's digest.
func checkDigest(digest string) error {
	if _, err := hex.DecodeString(digest); err != nil || len(digest) != 2*sha256.Size {
		return doc.Errorf(doc.Invalid, "%q is not a valid list digest: use the digest that the import returned", digest)
	}
	return nil
}

// importNotes returns up to maxImportNotes notes about the suspicious values and skipped rows of a parsed supplier
// list.
func importNotes(r list.Report) []doc.ImportNote {
	out := []doc.ImportNote{}
	for i, all := range [][]list.Skip{slices.Concat(r.EncodingDoubts, r.Doubts), r.Skipped} {
		for _, s := range all[:min(len(all), maxImportNotes-len(out))] {
			out = append(out, doc.ImportNote{Sheet: s.Sheet, Line: s.Line, Value: s.Value, Reason: string(s.Reason), Row: i == 1})
		}
	}
	return out
}

// deleteStagedLists deletes all supplier lists that were staged for preview.
func (b *Service) deleteStagedLists(ctx context.Context) error {
	keys, err := b.cfg.Objects.Keys(ctx, stagedPrefix)
	for _, k := range keys {
		err = errors.Join(err, b.cfg.Objects.Delete(ctx, k))
	}
	return err
}

// diffImport compares the imported suppliers with the current ones in k. It returns the numbers of new, changed
// and missing suppliers and the changed bank accounts.
func (b *Service) diffImport(k *supplierSnapshot, imported []masterdata.Supplier) doc.SupplierImport {
	out := doc.SupplierImport{Accounts: []doc.AccountChange{}, First: []doc.SupplierSummary{}, Columns: []doc.ImportedColumn{}}
	listed := map[int]bool{}
	readEach(b, k, imported, func(d *directory, s masterdata.Supplier) {
		at, inList := k.listed.same(s)
		var current *entry
		if inList {
			listed[at], current = true, k.registered(k.listed.entries[at].id)
		} else {
			current = d.lookup(s)
		}
		if current == nil {
			out.New++
			return
		}
		old := current.Supplier
		if inList {
			old = k.listed.entries[at].Supplier
		}
		fillMissingDetails(&s, old)
		if !sameSupplier(old, s) {
			out.Changed++
		}
		if len(old.Accounts) > 0 && hasNewAccount(s, current.Supplier) && len(out.Accounts) < maxAccountChanges {
			out.Accounts = append(out.Accounts, doc.AccountChange{Supplier: s.Name, Before: accountNumbers(old.Accounts), Now: accountNumbers(s.Accounts)})
		}
	})
	out.Missing = len(k.listed.entries) - len(listed)
	return out
}

// hasNewAccount reports whether an update would give a supplier a new bank account. It is true if updated has an
// unexpired account that is not valid for current, the supplier as known now.
func hasNewAccount(updated, current masterdata.Supplier) bool {
	today := masterdata.Today()
	return slices.ContainsFunc(updated.Accounts, func(a masterdata.Account) bool {
		standing := current.ClassifyAccount(a.Number, today)
		return !a.ExpiredOn(today) && standing != masterdata.Trusted && standing != masterdata.Seen
	})
}

// withList returns the suppliers as they would be after the import of a list.
func (k *supplierSnapshot) withList(imported []masterdata.Supplier) *supplierSnapshot {
	next := supplierSnapshot{companies: k.companies, manifest: k.manifest, edits: k.edits, list: mergeWithEarlier(slices.Clone(imported), k.list)}
	next.edits.Changed = maps.Clone(k.edits.Changed)
	next.edits.applyListChanges(k.list, next.list)
	next.indexList()
	next.indexEdits()
	return &next
}

// sameSupplier reports whether a and b have the same name, number, VAT IDs, address, phone numbers, block status
// and bank accounts.
func sameSupplier(a, b masterdata.Supplier) bool {
	return a.Name == b.Name && a.Number == b.Number && slices.Equal(a.VAT, b.VAT) && a.Street == b.Street && a.Postcode == b.Postcode && a.Town == b.Town && slices.Equal(a.Phones, b.Phones) &&
		a.IsBlocked() == b.IsBlocked() && a.Expense() == b.Expense() && sameAccounts(a, b)
}

// sameAccounts reports whether a and b have the same bank accounts with the same validity.
func sameAccounts(a, b masterdata.Supplier) bool {
	return len(a.Accounts) == len(b.Accounts) && !slices.ContainsFunc(a.Accounts, func(x masterdata.Account) bool {
		at := accountIndex(b.Accounts, x.Number)
		return at < 0 || x.Former != b.Accounts[at].Former || x.ValidUntil != b.Accounts[at].ValidUntil
	})
}

// Use makes a stored supplier list the active one. digest identifies either a list that Import has just previewed,
// or an earlier list to roll back to. A new list is merged with the current one, so suppliers that it lacks are
// kept. name is the list's display name and by is the user who activates it. Errors: Invalid, NotFound.
func (b *Service) Use(ctx context.Context, digest, name, by string) error {
	var all []masterdata.Supplier
	k := b.known.Load()
	earlier := slices.ContainsFunc(k.manifest.Kept, func(l doc.SupplierList) bool { return l.Digest == digest })
	key := stagedPrefix + digest
	if earlier {
		key = objectsPrefix + digest
	}
	if err := checkDigest(digest); err != nil {
		return err
	}
	if err := b.loadObjectAt(ctx, key, &all); err != nil {
		return &doc.Error{Code: doc.NotFound, Message: "this list is no longer stored: import the file again", Err: err}
	}
	answers, err := b.loadStagedAnswers(ctx, digest)
	if err != nil {
		return err
	}
	if !earlier { // an earlier list is restored unchanged
		all = mergeWithEarlier(all, k.list)
		mergedDigest, err := b.storeObject(ctx, all)
		if err = errors.Join(err, b.deleteStagedLists(ctx)); err != nil {
			return err
		}
		digest = mergedDigest
	}
	return b.updateManifest(ctx, func(k *supplierSnapshot, h *supplierManifest, e *supplierEdits) error {
		e.applyListChanges(k.list, all)
		h.rememberStatuses(answers)
		l := doc.SupplierList{Digest: digest, Name: cmp.Or(clip(name), "suppliers"), At: now(), By: by, Count: len(all), Used: true}
		for i := range h.Kept {
			if h.Kept[i].Digest == digest {
				l = h.Kept[i]
				l.Used = true
			}
			h.Kept[i].Used = false
		}
		h.Kept = slices.DeleteFunc(h.Kept, func(x doc.SupplierList) bool { return x.Digest == digest })
		h.Kept = append([]doc.SupplierList{l}, h.Kept...)
		h.Kept = h.Kept[:min(len(h.Kept), maxKeptLists)]
		return nil
	})
}
