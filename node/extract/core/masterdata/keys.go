package masterdata

import (
	"cmp"
	"hash/fnv"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// Kind is a type of identifier by which a company can be recognised.
type Kind string

// The types of identifier.
const (
	ByVAT      Kind = "vat"
	ByNumber   Kind = "number" // company register or tax number
	ByAccount  Kind = "account"
	ByPhone    Kind = "phone"
	ByDomain   Kind = "domain"
	ByName     Kind = "name"
	ByPostcode Kind = "postcode"
)

// Identifier is an identifier found in a document, such as a VAT number or a domain, by which a company may be
// recognised.
type Identifier struct {
	Kind  Kind
	Value string
	// Buyer is set if the identifier is in the buyer's address block.
	Buyer bool
	// Captioned is set if an adjacent label confirms the Kind. Unlabelled digits could be anything.
	Captioned bool
}

const (
	// LeastDigits is the minimum number of digits in a company number. A telephone number needs more.
	LeastDigits = 6
	phoneEnd    = 8 // trailing digits of a telephone number that are compared
)

// isNumber reports whether m is a VAT ID, company number or tax number.
func (m Identifier) isNumber() bool { return m.Kind == ByVAT || m.Kind == ByNumber }

// key returns the normalised index key of m, or "" if m cannot identify a company.
func (m Identifier) key() string {
	v := ""
	switch m.Kind {
	case ByVAT:
		v = VATKey(m.Value)
	case ByAccount:
		v = value.Compact(m.Value)
	case ByNumber:
		if len(digitsOnly(m.Value)) >= LeastDigits {
			v = value.Squash(m.Value)
		}
	case ByPhone: // with or without the country code
		if d := digitsOnly(m.Value); len(d) > LeastDigits {
			v = d[max(0, len(d)-phoneEnd):]
		}
	case ByDomain:
		v = DomainOf(m.Value)
	case ByName:
		if isDistinctive(m.Value) {
			v = NameKey(m.Value)
		}
	case ByPostcode:
		v = strings.TrimPrefix(value.Compact(m.Value), "0")
	}
	if v == "" {
		return ""
	}
	return string(m.Kind) + " " + v
}

// taxNames are the optional suffixes of Swiss VAT numbers, one per language: "CHE-105.838.219 MWST".
var taxNames = []string{"MWST", "TVA", "IVA"}

// VATKey returns a VAT ID in the form in which it is compared.
func VATKey(s string) string {
	v := value.Compact(s)
	for _, name := range taxNames {
		v = strings.TrimSuffix(v, name)
	}
	return v
}

// digitsOnly returns s with everything but its digits removed.
func digitsOnly(s string) string {
	return strings.Map(func(r rune) rune {
		if value.IsDigit(r) {
			return r
		}
		return -1
	}, s)
}

// identifiers returns the values by which the company can be recognised in a document: its VAT and company
// numbers, telephone numbers, domains and names. The given bank accounts are added to them.
func (id Identity) identifiers(accounts []string) []Identifier {
	var out []Identifier
	add := func(k Kind, all ...string) {
		for _, v := range all {
			out = append(out, Identifier{Kind: k, Value: v})
		}
	}
	add(ByVAT, id.VAT...)
	add(ByNumber, id.Numbers...)
	add(ByPhone, id.Phones...)
	add(ByDomain, id.Domains...)
	add(ByName, id.Name)
	add(ByName, id.Also...)
	add(ByAccount, accounts...)
	return out
}

// identifiers returns the values by which the supplier can be recognised in a document, such as its names, VAT
// numbers and bank accounts. An account that other suppliers also use is left out.
func (s Supplier) identifiers() []Identifier {
	var own []string
	for _, a := range s.Accounts {
		if !a.Shared {
			own = append(own, a.Number)
		}
	}
	return s.Identity.identifiers(own)
}

// keyIndex maps identifier keys to the positions of the companies that have them. It is a sorted slice of hashes:
// 50,000 suppliers have half a million keys, and hashes take a tenth of the memory of a map of strings.
type keyIndex []indexEntry

// indexEntry pairs the hash of a key with the position of a company in its list.
type indexEntry struct {
	hash uint64
	// index of the company in its list
	at int32
}

func hashOf(key string) uint64 {
	h := fnv.New64a()
	h.Write([]byte(key))
	return h.Sum64()
}

// add indexes the identifiers (VAT numbers, names and so on) of the company at the given position in its list.
// Call sort before searching.
func (x *keyIndex) add(identifiers []Identifier, position int) {
	for _, m := range identifiers {
		if k := m.key(); k != "" {
			*x = append(*x, indexEntry{hashOf(k), int32(position)})
		}
	}
}

// sort sorts x in place and returns it without duplicate entries.
func (x keyIndex) sort() keyIndex {
	slices.SortFunc(x, func(a, b indexEntry) int { return cmp.Or(cmp.Compare(a.hash, b.hash), cmp.Compare(a.at, b.at)) })
	return slices.Compact(x)
}

// find returns the entries of the companies that have the identifier m.
func (x keyIndex) find(m Identifier) []indexEntry {
	k := m.key()
	if k == "" {
		return nil
	}
	h := hashOf(k)
	from, _ := slices.BinarySearchFunc(x, h, func(e indexEntry, h uint64) int { return cmp.Compare(e.hash, h) })
	to := from
	for to < len(x) && x[to].hash == h {
		to++
	}
	return x[from:to]
}
