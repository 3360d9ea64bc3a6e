package suppliers

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

// An invoice can print another company's numbers, for example on an attached receipt. So invoices with unrelated names
// belong to one supplier only through a verified VAT ID, and only a user gives a supplier an unrelated other name.

// isRelatedTo reports whether name may be one of the names of id. A missing name contradicts no other.
func isRelatedTo(id masterdata.Identity, name string) bool {
	isRelated := func(own string) bool { return masterdata.RelatedNames(own, name) }
	return name == "" || id.Name == "" || id.Name == name || id.Name == first(id.VAT) || isRelated(id.Name) ||
		slices.ContainsFunc(id.Also, isRelated)
}

// mayJoin reports whether the lookup key, which p and s have in common, makes them one supplier.
func mayJoin(key string, p *profile, s masterdata.Supplier) bool {
	return matches(key, p.supplier, s) && (strings.HasPrefix(key, vatKey) || isRelatedTo(s.Identity, p.supplier.Name))
}

// hasOnlyIDOf reports whether the ID of the registered supplier e comes from the VAT ID of p, although e is another
// company: that VAT ID was unverified and never stored, or a user has removed it.
func hasOnlyIDOf(e *entry, p *profile) bool {
	return len(p.supplier.VAT) > 0 && !e.HasNumber(p.vat) && !isRelatedTo(e.Identity, p.supplier.Name)
}

// idByName returns the supplier ID that p has without its VAT ID.
func (p *profile) idByName() string {
	return idOf(masterdata.Supplier{Identity: masterdata.Identity{Name: p.name}})
}

// isAcceptedOnEvidence reports whether f is accepted for more than its confidence, which does not show whose number f is.
func isAcceptedOnEvidence(f doc.Field) bool { return f.Accepted && !accept.DependsOnThreshold(f) }

// isOnlyApproved reports whether the confirmed value f owes its acceptance to an approval. An approval by a program or
// a command confirms every field, so it does not show whose number f is.
func isOnlyApproved(f doc.Field) bool {
	if f.Source == doc.FromPerson || accept.IsConfirmedByPage(f) {
		return false
	}
	return !isAcceptedOnEvidence(f) || f.Passed || accept.Has(f, accept.Reviewed) || f.Method == accept.MethodTemplate
}

// isVATVerified reports whether a check has accepted the VAT ID, or a reviewer has entered it.
func (o observation) isVATVerified() bool { return o.vatChecked && !o.vatApproved }

// hasUnverifiedVAT reports whether p has a name, and an unverified VAT ID.
func (p *profile) hasUnverifiedVAT() bool {
	return !p.isVATVerified() && p.supplier.Name != "" && len(p.supplier.VAT) > 0
}

// withoutForeignVAT returns p, or a copy without its VAT ID if that is unverified and may be another supplier's.
func (d *directory) withoutForeignVAT(p *profile) *profile {
	if !p.hasUnverifiedVAT() {
		return p
	}
	key := observation{name: p.name, vat: p.vat, vatChecked: p.vatChecked}
	if _, ok := d.foreign[key]; !ok {
		d.foreign[key] = d.isForeignVAT(key)
	}
	if !d.foreign[key] {
		return p
	}
	o := p.observation
	o.vat = ""
	return d.profileOf(o)
}

// isForeignVAT reports whether the VAT ID of o is known under an unrelated name, and is verified under no related name.
// An approved VAT ID outweighs the invoices on which nobody has confirmed it.
func (d *directory) isForeignVAT(o observation) (isForeign bool) {
	name, key := o.name, vatKey+masterdata.VATKey(o.vat)
	for _, e := range d.withKey(key) {
		if isRelatedTo(e.Identity, name) {
			return false
		}
		isForeign = true
	}
	for _, p := range d.profiles(key) {
		if !isRelatedTo(p.supplier.Identity, name) {
			isForeign = isForeign || p.vatChecked || !o.vatChecked
		} else if p.isVATVerified() && p.supplier.Name != "" {
			return false
		}
	}
	return isForeign
}

// verifiedIdentity returns what may be stored about a supplier that is known only from the given profiles: the first
// name, and the verified VAT IDs.
func verifiedIdentity(profiles []*profile) (id masterdata.Identity) {
	for _, p := range profiles {
		id.Name, id.Currency = cmp.Or(id.Name, p.supplier.Name), cmp.Or(id.Currency, p.currency)
		if p.isVATVerified() {
			id.VAT, id.Country = applySetDiff(id.VAT, nil, p.supplier.VAT), cmp.Or(id.Country, p.supplier.Country)
		}
	}
	id.Name = cmp.Or(id.Name, first(profiles[0].supplier.VAT))
	return id
}

// UnverifiedJoin is a stored supplier that an answer about a bank account has joined with an unrelated company.
// An invoice of one had an unverified number of the other.
type UnverifiedJoin struct {
	SupplierID, Supplier string
	// OtherName is the name of the unrelated company.
	OtherName string
	// Details are the supplier's stored numbers and bank accounts that belong to the unrelated company.
	Details []string
}

// Steps returns instructions for separating the two companies.
func (j UnverifiedJoin) Steps() string {
	return fmt.Sprintf("Open the supplier %s (/suppliers/%s), remove %s from its other names, numbers and bank "+
		"accounts, and save. If both are one company, merge the two suppliers afterwards.",
		j.Supplier, j.SupplierID, strings.Join(append([]string{j.OtherName}, j.Details...), ", "))
}

// UnverifiedJoins returns the suppliers that were joined on an unverified number. Errors: Unavailable.
func (b *Service) UnverifiedJoins(ctx context.Context) (joins []UnverifiedJoin, err error) {
	if err := b.WaitLoaded(ctx); err != nil {
		return nil, err
	}
	k := b.known.Load()
	readEach(b, k, k.edited.entries, func(d *directory, e entry) { joins = append(joins, d.findJoins(&e)...) })
	return joins, nil
}

// findJoins returns the unrelated companies that the registered supplier e has absorbed.
func (d *directory) findJoins(e *entry) (joins []UnverifiedJoin) {
	if _, isEdited := d.edited.byID[e.id]; !isEdited {
		return nil
	}
	var listed masterdata.Supplier
	if at, ok := d.listed.byID[e.id]; ok {
		listed = d.listed.entries[at].Supplier
	}
	own, names := d.profilesNamed(e.Name), slices.Clone(e.Also)
	isAnswered := func(p *profile) bool { return p.answered }
	var unverified []string // VAT IDs that only an answer has given to e
	for _, vat := range e.VAT {
		isSource := func(p *profile) bool { return p.answered && p.hasNumber(vat) }
		if !listed.HasNumber(vat) && slices.ContainsFunc(own, isSource) && !verifiesVAT(own, vat) {
			unverified = append(unverified, vat)
			for _, p := range d.profiles(vatKey + masterdata.VATKey(vat)) {
				names = append(names, p.supplier.Name)
			}
		}
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		theirs := d.profilesNamed(name)
		if isRelatedTo(masterdata.Identity{Name: e.Name}, name) || hasName(listed.Identity, name) ||
			slices.ContainsFunc(theirs, func(p *profile) bool { return d.isMergedInto(p, e.id) }) {
			continue
		}
		isTheirs := func(vat string) bool { return verifiesVAT(theirs, vat) }
		details := slices.DeleteFunc(slices.Clone(unverified), func(vat string) bool { return !isTheirs(vat) })
		isAbsorbed := slices.Contains(e.Also, name) && slices.ContainsFunc(theirs, isAnswered)
		if len(details) == 0 && (!isAbsorbed || slices.ContainsFunc(e.VAT, isTheirs)) {
			continue
		}
		_, numbers := divide(e.Numbers, own, theirs, func(p *profile, n string) bool {
			return p.hasNumber(n) && !listed.HasNumber(n)
		})
		// Invoices that got the wrong seller show these accounts too, so only invoices with an answer count.
		answered := slices.DeleteFunc(slices.Clone(own), func(p *profile) bool { return !p.answered })
		_, accounts := divide(e.Accounts, answered, theirs, func(p *profile, a masterdata.Account) bool {
			return a.Confirmed && accountIndex(p.supplier.Accounts, a.Number) >= 0
		})
		joins = append(joins, UnverifiedJoin{e.id, e.Name, name, slices.Concat(details, numbers, accountNumbers(accounts))})
	}
	return joins
}

// verifiesVAT reports whether one of the profiles has vat as its verified VAT ID.
func verifiesVAT(profiles []*profile, vat string) bool {
	return slices.ContainsFunc(profiles, func(p *profile) bool {
		return p.isVATVerified() && masterdata.VATKey(p.vat) == masterdata.VATKey(vat)
	})
}

// withoutJoins returns a copy of the registered supplier e without the details of the companies that it has absorbed.
func (d *directory) withoutJoins(e *entry) masterdata.Supplier {
	s := clone(e.Supplier)
	for _, join := range d.findJoins(e) {
		isTheirs := func(text string) bool { return text == join.OtherName || slices.Contains(join.Details, text) }
		s.Also = slices.DeleteFunc(s.Also, isTheirs)
		s.VAT, s.Numbers = slices.DeleteFunc(s.VAT, isTheirs), slices.DeleteFunc(s.Numbers, isTheirs)
		s.Accounts = slices.DeleteFunc(s.Accounts, func(a masterdata.Account) bool { return isTheirs(a.Number) })
	}
	return s
}
