// Package identity recognises an invoice in another document, such as a copy or a part of a split file.
//
// An identity is a set of keyed hashes, one for each combination of values that identifies the invoice. No hash covers
// a single value, so the hashes do not show that two invoices share a supplier, a date or a total. Export batches
// and tombstones store identities: the input of each hash is part of the data format.
package identity

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"hash"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/invoiceno"
	"github.com/recto-edge/recto/node/doctypes/docidentity"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Hash is a truncated HMAC-SHA-256 whose lowest three bits are flags.
type Hash uint64

// The flags of a Hash. Two hashes do not match if both have partialNumber, or both have partialSupplier.
const (
	partialNumber   Hash = 1 << iota // omits a part of the invoice number
	partialSupplier                  // covers the supplier's name, although the invoice has a VAT ID
	weak                             // covers supplier, number and year, but neither date nor total

	partialFlags = partialNumber | partialSupplier
	allFlags     = partialFlags | weak
)

const hashSize = 8 // bytes

// Identity is a sorted set of hashes.
type Identity []Hash

// Union returns the hashes that are in any of the identities.
func Union(identities ...Identity) Identity {
	all := slices.Concat(identities...)
	slices.Sort(all)
	return slices.Compact(all)
}

// Includes reports whether id has all hashes of other.
func (id Identity) Includes(other Identity) bool {
	return !slices.ContainsFunc(other, func(h Hash) bool { return !slices.Contains(id, h) })
}

// Strong returns id without the hashes that also match an invoice with another date or total.
func (id Identity) Strong() Identity {
	return slices.DeleteFunc(slices.Clone(id), func(h Hash) bool { return h&weak != 0 })
}

// MatchesExactly reports whether id and other match strongly, and without omitting a part of either number.
func (id Identity) MatchesExactly(other Identity) bool {
	return slices.ContainsFunc(id, func(h Hash) bool {
		return h&(weak|partialNumber) == 0 && (slices.Contains(other, h&^partialSupplier) ||
			h&partialSupplier == 0 && slices.Contains(other, h|partialSupplier))
	})
}

// WithoutShortened returns id without the hashes whose whole number is only a part of the number in complete, such as
// no number at all. Those hashes would also match the other invoices of which the number is a part.
func (id Identity) WithoutShortened(complete Identity) Identity {
	return slices.DeleteFunc(slices.Clone(id), func(h Hash) bool {
		return h&partialNumber == 0 && slices.Contains(complete, h|partialNumber)
	})
}

// MarshalText implements encoding.TextMarshaler.
func (id Identity) MarshalText() ([]byte, error) {
	raw := make([]byte, 0, len(id)*hashSize)
	for _, h := range id {
		raw = binary.BigEndian.AppendUint64(raw, uint64(h))
	}
	return base64.RawStdEncoding.AppendEncode(nil, raw), nil
}

// UnmarshalText implements encoding.TextUnmarshaler.
func (id *Identity) UnmarshalText(text []byte) error {
	raw, err := base64.RawStdEncoding.AppendDecode(nil, text)
	if err != nil || len(raw)%hashSize != 0 {
		return fmt.Errorf("invalid invoice identity %q", text)
	}
	*id = make(Identity, 0, len(raw)/hashSize)
	for chunk := range slices.Chunk(raw, hashSize) {
		*id = append(*id, Hash(binary.BigEndian.Uint64(chunk)))
	}
	return nil
}

// Hasher computes identities under one key. It is not safe for concurrent use.
type Hasher struct {
	mac    hash.Hash
	buffer []byte
	names  map[string]string // normalised supplier names
}

// NewHasher returns a Hasher. The key may be nil if the identities are never stored.
func NewHasher(key []byte) *Hasher {
	return &Hasher{mac: hmac.New(sha256.New, key), names: map[string]string{}}
}

func (h *Hasher) sum(flags Hash, values ...string) Hash {
	h.buffer = h.buffer[:0]
	for _, v := range values {
		h.buffer = append(append(h.buffer, v...), 0)
	}
	h.mac.Reset()
	h.mac.Write(h.buffer)
	return Hash(binary.BigEndian.Uint64(h.mac.Sum(h.buffer[:0])))&^allFlags | flags
}

// Of returns the identity of a document. It covers the document's ID and, if the document is an invoice:
//
//   - its fiscal ID;
//   - its supplier, date, total and any variant of its number, or no number;
//   - its supplier, number and year, which is a weak match.
//
// A credit note never matches an invoice by its values. For other types, see byUniqueNumber.
func (h *Hasher) Of(r doc.Record) Identity {
	id := Identity{h.sum(0, "document", string(r.ID))}
	if !isInvoice(r) {
		return Union(id, h.byUniqueNumber(r.Result))
	}
	v := valuesOf(r.Result)
	if field := r.Result.Field("fiscal_id"); field != nil && FiscalKey(field.Value) != "" {
		id = append(id, h.sum(0, "fiscal", v.side, FiscalKey(field.Value)))
	}
	taxID, nameFlags := value.Compact(v.TaxID), Hash(0)
	if taxID != "" {
		id = append(id, h.bySupplier(v, taxIDHash, taxID, 0)...)
	}
	if value.HasVATFormat(v.TaxID) {
		nameFlags = partialSupplier // companies with different VAT IDs may share a name
	}
	if name := h.nameKey(v.Vendor); name != "" || taxID == "" {
		id = append(id, h.bySupplier(v, nameHash, name, nameFlags)...)
	}
	return Union(id)
}

// byUniqueNumber returns the hash of the type, issuer, date, total and number of a receipt, an order or a delivery
// note. It returns nil if these values do not identify r: only the duplicate check can tell a copy without a unique
// number from an equal purchase.
func (h *Hasher) byUniqueNumber(r *doc.Result) Identity {
	rule, ok := docidentity.RuleOf(r)
	if !ok || !rule.HasUniqueNumber(r) {
		return nil
	}
	f, known := rule.Facts(r), []string{docidentity.Number}
	issuer := h.nameKey(f.Vendor)
	for attribute, v := range map[string]string{docidentity.Issuer: issuer, docidentity.Date: f.Issued, docidentity.Total: f.DateTotalKey()} {
		if v != "" {
			known = append(known, attribute)
		}
	}
	if !rule.IsMetBy(known...) {
		return nil
	}
	return Identity{h.sum(0, "unique number", r.Type, issuer, f.Issued, f.Gross, doc.NumberKey(f.Number))}
}

// OfAccount returns the identity of a bank account. It matches the account in any usual notation. Two IBANs match only if
// they are equal.
func (h *Hasher) OfAccount(account string) Identity {
	var flags Hash
	if masterdata.LooksLikeIBAN(account) {
		flags = partialNumber
	}
	return Union(Identity{h.sum(0, "account", value.Compact(account)), h.sum(flags, "account key", masterdata.AccountKey(account))})
}

func isInvoice(r doc.Record) bool { return r.Result != nil && r.Result.Type == doc.TypeBooked }

// invoiceValues holds the values of an invoice in the form in which they are hashed.
type invoiceValues struct {
	doc.Facts
	side, total, year string
	keys, variants    invoiceno.Keys
}

func valuesOf(r *doc.Result) invoiceValues {
	f, number := r.Facts(), invoiceno.Of(r)
	v := invoiceValues{
		Facts: f, side: "invoice", total: strings.TrimPrefix(f.Gross, "-"), year: numberingYear(number, f.Issued),
		keys: number.Keys(), variants: number.Variants(),
	}
	if f.Credit || v.total != f.Gross {
		v.side = "credit"
	}
	if cents, ok := doc.Cents(v.total); ok {
		v.total = strconv.FormatInt(cents, 10)
	}
	switch {
	case f.DateTotalKey() == "":
	case len(v.variants.Full) == 0:
		v.variants.Full = []string{""}
	default:
		v.variants.Partial = append(v.variants.Partial, "")
	}
	return v
}

// The ways in which a hash covers the supplier.
const (
	taxIDHash = "tax"
	nameHash  = "name"
)

// bySupplier returns the unsorted strong and weak hashes of an invoice whose supplier has the given normalised tax ID
// or name. kind is taxIDHash or nameHash.
func (h *Hasher) bySupplier(v invoiceValues, kind, supplier string, flags Hash) (id Identity) {
	add := func(k invoiceno.Keys, flags Hash, values ...string) {
		prefix := strings.Join(values, "\x00")
		for _, key := range k.Full {
			id = append(id, h.sum(flags, prefix, key))
		}
		for _, key := range k.Partial {
			id = append(id, h.sum(flags|partialNumber, prefix, key))
		}
	}
	add(v.variants, flags, kind, v.side, supplier, v.Issued, v.total)
	add(v.keys, flags|weak, kind+" year", v.side, supplier, v.year)
	return id
}

// nameKey returns a supplier's name without legal form, case and punctuation.
func (h *Hasher) nameKey(name string) string {
	key, ok := h.names[name]
	if !ok {
		key = masterdata.StoredNameKey(name)
		h.names[name] = key
	}
	return key
}

// numberingYear returns the year within which a number is unique: the year of issue, or the year before if the
// number contains that year, as when an invoice is reissued in January.
func numberingYear(number invoiceno.Number, issued string) string {
	text, _, _ := strings.Cut(issued, "-")
	if year, err := strconv.Atoi(text); err == nil && !number.Contains(text) && number.Contains(strconv.Itoa(year-1)) {
		return strconv.Itoa(year - 1)
	}
	return text
}

// The lengths of fiscal IDs without separators. A value of another length may be a placeholder that invoices share.
const (
	uuidLength      = 32
	accessKeyLength = 44
)

// FiscalKey normalises the ID that a tax authority gave an e-invoice: the UUID of a CFDI or the access key of an
// NF-e. It returns "" for a value that cannot be such an ID.
func FiscalKey(id string) string {
	key := strings.TrimPrefix(value.Compact(id), "NFE")
	if len(key) != uuidLength && len(key) != accessKeyLength || strings.Trim(key, "0") == "" {
		return ""
	}
	return key
}
