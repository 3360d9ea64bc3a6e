package burst

import (
	"fmt"
	"hash/crc32"
	"math/bits"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// groupOf returns a key that the documents of one type and supplier share. A layout is learned for each supplier, so
// suppliers who use the same software must not wait for each other. The key is too short to identify a supplier.
// The layouts of users' types are learned whoever the supplier is.
func groupOf(extracted doc.Result) string {
	if !slices.ContainsFunc(types.Shipped(), func(t doc.Type) bool { return t.Name == extracted.Type }) {
		return extracted.Type + "/"
	}
	return fmt.Sprintf("%s/%03x", extracted.Type, crc32.ChecksumIEEE([]byte(value.Squash(extracted.SellerName())))&0xfff)
}

// signature is a set of bits, one for each of the first words of a document in its part of the page. The replicated
// state is not erased with a document, so unlike a template's fingerprint, a signature does not reveal the words.
type signature [16]uint64

const (
	signatureWords   = 80
	signatureColumns = 3
)

// signatureOf returns the signature of the first page that has words. It ignores words with digits, which vary.
func signatureOf(words doc.Reading) (s signature) {
	n := 0
	for _, page := range words.Pages {
		for _, w := range page.Words {
			if text := value.Squash(w.Text); n < signatureWords && text != "" && !strings.ContainsFunc(text, unicode.IsDigit) {
				bit := crc32.ChecksumIEEE(fmt.Append(nil, text, w.Box[0]*signatureColumns/max(1, page.Width))) % uint32(64*len(s))
				s[bit/64] |= 1 << (bit % 64)
				n++
			}
		}
		if n > 0 {
			break
		}
	}
	return s
}

// resembles reports whether s and other share more than half of the bits of the one that has fewer.
func (s signature) resembles(other signature) bool {
	var own, others, shared int
	for i := range s {
		own, others, shared = own+bits.OnesCount64(s[i]), others+bits.OnesCount64(other[i]), shared+bits.OnesCount64(s[i]&other[i])
	}
	return 2*shared > min(own, others)
}
