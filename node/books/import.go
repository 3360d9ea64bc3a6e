package books

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/site/list"
)

const (
	shown        = 5  // rows of a list that are shown
	mostAccounts = 50 // changed accounts that are shown one by one
	mostNotes    = 50 // values and rows that are shown because something is wrong with them
)

// Import reads a list of suppliers as a program exports it, and says what it would change. It changes
// nothing: Use does. Errors: Invalid, TooLarge.
func (b *Books) Import(ctx context.Context, name string, raw []byte) (doc.SupplierImport, error) {
	k := b.known.Load()
	report, err := list.Read(name, raw, list.Options{Ours: k.companies})
	if err != nil {
		return doc.SupplierImport{}, err
	}
	if len(report.Suppliers) == 0 {
		return doc.SupplierImport{}, doc.Errorf(doc.Invalid, "%s has no suppliers: export the list of suppliers, with their names and numbers", name)
	}
	report.Suppliers = slices.DeleteFunc(report.Suppliers, k.forgot)
	out := b.compare(k, report.Suppliers)
	out.Conflicts = b.conflictsWith(k, report.Suppliers)
	out.Name, out.Rows, out.Count, out.Left = name, report.Rows, len(report.Suppliers), map[string]int{}
	for _, c := range report.Columns {
		out.Columns = append(out.Columns, doc.ImportedColumn{Heading: c.Heading, Field: string(c.Field), Example: c.Example})
	}
	for _, s := range report.Skipped {
		out.Left[string(s.Reason)]++
	}
	out.Notes = notesOf(report)
	for _, s := range report.Suppliers[:min(shown, len(report.Suppliers))] {
		out.First = append(out.First, lineOf(&entry{id: idOf(s), Supplier: s}))
	}
	if err := b.dropRead(ctx); err != nil {
		return out, err
	}
	out.Digest, err = b.keepAt(ctx, readPrefix, report.Suppliers)
	return out, err
}

// notesOf gives what was left out of a list, and what looks wrong in it.
func notesOf(r list.Report) []doc.ImportNote {
	out := []doc.ImportNote{}
	for i, all := range [][]list.Skip{r.Doubts, r.Skipped} {
		for _, s := range all[:min(len(all), mostNotes-len(out))] {
			out = append(out, doc.ImportNote{Sheet: s.Sheet, Line: s.Line, Value: s.Value, Reason: string(s.Reason), Row: i == 1})
		}
	}
	return out
}

// dropRead removes lists that somebody looked at and did not use.
func (b *Books) dropRead(ctx context.Context) error {
	keys, err := b.cfg.Objects.Keys(ctx, readPrefix)
	for _, k := range keys {
		err = errors.Join(err, b.cfg.Objects.Delete(ctx, k))
	}
	return err
}

// compare returns what a list would change.
func (b *Books) compare(k *known, all []site.Supplier) doc.SupplierImport {
	out := doc.SupplierImport{Accounts: []doc.AccountChange{}, First: []doc.SupplierLine{}, Columns: []doc.ImportedColumn{}}
	listed := map[int]bool{}
	readEach(b, k, all, func(d *directory, s site.Supplier) {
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
		complete(&s, old)
		if !sameSupplier(old, s) {
			out.Changed++
		}
		if len(old.Accounts) > 0 && hasNewAccount(s, current.Supplier) && len(out.Accounts) < mostAccounts {
			out.Accounts = append(out.Accounts, doc.AccountChange{Supplier: s.Name, Before: numbers(old.Accounts), Now: numbers(s.Accounts)})
		}
	})
	out.Missing = len(k.listed.entries) - len(listed)
	return out
}

// hasNewAccount reports whether s has a valid account that is not valid for the supplier as it is known now.
func hasNewAccount(s, current site.Supplier) bool {
	today := site.Today()
	return slices.ContainsFunc(s.Accounts, func(a site.Account) bool {
		standing := current.Check(a.Number, today)
		return !a.ExpiredOn(today) && standing != site.Trusted && standing != site.Seen
	})
}

// conflictsWith returns the finished invoices that would contradict the suppliers if a list were used.
func (b *Books) conflictsWith(k *known, all []site.Supplier) *doc.SupplierConflicts {
	next := known{companies: k.companies, holding: k.holding, edits: k.edits, list: withEarlier(slices.Clone(all), k.list)}
	next.edits.Changed = maps.Clone(k.edits.Changed)
	next.edits.carry(k.list, next.list)
	next.indexList()
	next.indexEdits()
	return b.conflicts(b.suspects(&next))
}

func sameSupplier(a, b site.Supplier) bool {
	return a.Name == b.Name && a.Number == b.Number && slices.Equal(a.VAT, b.VAT) && a.Street == b.Street && a.Postcode == b.Postcode && a.Town == b.Town && slices.Equal(a.Phones, b.Phones) &&
		a.IsBlocked() == b.IsBlocked() && sameAccounts(a, b)
}

func sameAccounts(a, b site.Supplier) bool {
	return len(a.Accounts) == len(b.Accounts) && !slices.ContainsFunc(a.Accounts, func(x site.Account) bool {
		at := accountIndex(b.Accounts, x.Number)
		return at < 0 || x.Former != b.Accounts[at].Former || x.ValidUntil != b.Accounts[at].ValidUntil
	})
}

// Use takes a list that Import read, or one that was used before. Suppliers that it lacks stay. Errors: NotFound.
func (b *Books) Use(ctx context.Context, digest, name, by string) error {
	var all []site.Supplier
	k := b.known.Load()
	earlier := slices.ContainsFunc(k.holding.Kept, func(l doc.SupplierList) bool { return l.Digest == digest })
	at := readPrefix + digest
	if earlier {
		at = objectsPrefix + digest
	}
	if _, err := hex.DecodeString(digest); err != nil || len(digest) != 2*sha256.Size {
		return doc.Errorf(doc.Invalid, "%q names no list: use the digest that the import gave", digest)
	}
	if err := b.objectAt(ctx, at, &all); err != nil {
		return &doc.Error{Code: doc.NotFound, Message: "this list is not kept any more: import the file again", Err: err}
	}
	if !earlier { // an older list is put back as it was
		all = withEarlier(all, k.list)
		whole, err := b.keep(ctx, all)
		if err = errors.Join(err, b.dropRead(ctx)); err != nil {
			return err
		}
		digest = whole
	}
	return b.changeAll(ctx, func(k *known, h *holding, e *edits) error {
		e.carry(k.list, all)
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
		h.Kept = h.Kept[:min(len(h.Kept), mostKept)]
		return nil
	})
}
