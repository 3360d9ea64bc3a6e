package site

import (
	"cmp"
	"hash/fnv"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/value"
)

// Kind is what somebody may be known by.
type Kind string

// The kinds.
const (
	ByVAT      Kind = "vat"
	ByNumber   Kind = "number" // in a register or at a tax office
	ByAccount  Kind = "account"
	ByPhone    Kind = "phone"
	ByDomain   Kind = "domain"
	ByName     Kind = "name"
	ByPostcode Kind = "postcode"
)

// Mark is something on a paper by which somebody may be known.
type Mark struct {
	Kind  Kind
	Value string
	// Buyer says that it stands where the paper names its buyer.
	Buyer bool
	// Captioned says that a caption beside it makes it what Kind says. Digits alone may be anything.
	Captioned bool
}

const (
	// LeastDigits is how many digits a number has by which a company is known. A telephone number has more.
	LeastDigits = 6
	phoneEnd    = 8 // digits of a telephone number that are compared
)

// key gives the form in which a mark is compared; "" for one that tells nobody.
func (m Mark) key() string {
	v := ""
	switch m.Kind {
	case ByVAT:
		v = VATKey(m.Value)
	case ByAccount:
		v = value.Compact(m.Value)
	case ByNumber:
		if len(digits(m.Value)) >= LeastDigits {
			v = value.Squash(m.Value)
		}
	case ByPhone: // with or without the prefix of the country
		if d := digits(m.Value); len(d) > LeastDigits {
			v = d[max(0, len(d)-phoneEnd):]
		}
	case ByDomain:
		v = DomainOf(m.Value)
	case ByName:
		if v = core(m.Value); len(v) < leastName {
			return ""
		}
	case ByPostcode:
		v = strings.TrimPrefix(value.Compact(m.Value), "0")
	}
	if v == "" {
		return ""
	}
	return string(m.Kind) + " " + v
}

// taxNames stand behind the numbers of Switzerland, in one of its languages, or not: "CHE-105.838.219 MWST".
var taxNames = []string{"MWST", "TVA", "IVA"}

// VATKey returns a VAT ID in the form in which it is compared.
func VATKey(s string) string {
	v := value.Compact(s)
	for _, name := range taxNames {
		v = strings.TrimSuffix(v, name)
	}
	return v
}

func digits(s string) string {
	return strings.Map(func(r rune) rune {
		if value.IsDigit(r) {
			return r
		}
		return -1
	}, s)
}

// marks gives what a company with some accounts is known by.
func (id Identity) marks(accounts []string) []Mark {
	var out []Mark
	add := func(k Kind, all ...string) {
		for _, v := range all {
			out = append(out, Mark{Kind: k, Value: v})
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

func (s Supplier) marks() []Mark {
	var own []string
	for _, a := range s.Accounts {
		if !a.Shared {
			own = append(own, a.Number)
		}
	}
	return s.Identity.marks(own)
}

// index leads from keys to those who have them. Fifty thousand suppliers have half a million keys: their hashes take
// a tenth of the memory of a map of texts.
type index []entry

type entry struct {
	hash uint64
	at   int32
}

func hashOf(key string) uint64 {
	h := fnv.New64a()
	h.Write([]byte(key))
	return h.Sum64()
}

func (x *index) add(ms []Mark, at int) {
	for _, m := range ms {
		if k := m.key(); k != "" {
			*x = append(*x, entry{hashOf(k), int32(at)})
		}
	}
}

func (x index) sort() index {
	slices.SortFunc(x, func(a, b entry) int { return cmp.Or(cmp.Compare(a.hash, b.hash), cmp.Compare(a.at, b.at)) })
	return slices.Compact(x)
}

// find gives who has the key of a mark.
func (x index) find(m Mark) []entry {
	k := m.key()
	if k == "" {
		return nil
	}
	h := hashOf(k)
	from, _ := slices.BinarySearchFunc(x, h, func(e entry, h uint64) int { return cmp.Compare(e.hash, h) })
	to := from
	for to < len(x) && x[to].hash == h {
		to++
	}
	return x[from:to]
}
