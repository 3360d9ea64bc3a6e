package decode_test

import (
	"encoding/binary"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/recto-edge/recto/node/doc"
)

func le32(numbers ...uint32) (b []byte) {
	for _, n := range numbers {
		b = binary.LittleEndian.AppendUint32(b, n)
	}
	return b
}

// tnefFile returns a winmail.dat with the given attributes.
func tnefFile(attributes ...[]byte) []byte {
	return slices.Concat(append([][]byte{le32(0x223e9f78), {1, 0}}, attributes...)...)
}

func tnefAttribute(id uint32, data []byte) []byte {
	return slices.Concat([]byte{2}, le32(id, uint32(len(data))), data, []byte{0, 0})
}

// mapiList returns a property list.
func mapiList(properties ...[]byte) []byte {
	return slices.Concat(append([][]byte{le32(uint32(len(properties)))}, properties...)...)
}

// mapiProperty returns a property of variable size. tag is its ID followed by its type.
func mapiProperty(tag uint32, data []byte) []byte {
	return slices.Concat(le32(tag, 1, uint32(len(data))), data, make([]byte, -len(data)&3))
}

func mapiUnicode(id uint32, s string) []byte {
	data, _ := binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune(s+"\x00"))) // the type has a fixed size
	return mapiProperty(id<<16|0x1f, data)
}

// mapiAttachment returns the attributes of an attachment that has only MAPI properties.
func mapiAttachment(properties ...[]byte) []byte {
	return slices.Concat(tnefAttribute(0x00069002, make([]byte, 14)), tnefAttribute(0x00069005, mapiList(properties...)))
}

func withWinmail(b []byte) []byte {
	return mixed(attachment("Content-Type: application/ms-tnef; name=winmail.dat", b))
}

var (
	tnefPDF = []byte("%PDF-1.7\n")
	// tnefOtherProperties are a named property, one with several values and a date, all of which must be skipped.
	tnefOtherProperties = [][]byte{
		slices.Concat(le32(0x8001000b), make([]byte, 16), le32(1, 6), []byte("a\x00b\x00\x00\x00\x00\x00"), le32(1)),
		le32(0x12341003, 2, 7, 8), le32(0x30070040, 0, 0),
	}
	tnefInProperty = tnefFile(mapiAttachment(append(tnefOtherProperties, mapiUnicode(0x3707, "Rechnung Żuraw.pdf"), mapiProperty(0x37010102, tnefPDF))...))
	tnefHTMLBody   = tnefFile(tnefAttribute(0x00069003, mapiList(
		mapiProperty(0x10130102, []byte("<html><body><p>Faktura \xa3\xf3d\x9f</p><p>Total 119.00</p></body></html>")), le32(0x3fde0003, 1250),
	)))
)

// tnefEmbedding returns a winmail.dat that holds the message inner as an attachment.
func tnefEmbedding(inner []byte) []byte {
	object := mapiProperty(0x3701000d, append(make([]byte, 16), inner...))
	return tnefFile(mapiAttachment(mapiUnicode(0x3001, "Fwd"), object), tnefAttribute(0x0006800f, []byte("This attachment is an embedded message.")))
}

func TestWinmailAttachments(t *testing.T) {
	t.Parallel()
	longName := tnefAttribute(0x00069005, mapiList(mapiProperty(0x3707001e, []byte("Faktura \xa3\xf3d\x9f.pdf\x00"))))
	for name, c := range map[string]struct {
		file []byte
		want string
	}{
		"in a property":    {tnefInProperty, "Rechnung Żuraw.pdf"},
		"long name":        {tnefFile(tnefAttribute(0x00069007, le32(1250, 0)), winmail("FAKTUR~1.PDF", tnefPDF)[6:], longName), "Faktura Łódź.pdf"},
		"embedded message": {tnefEmbedding(tnefInProperty), "Fwd/Rechnung Żuraw.pdf"},
	} {
		for form, b := range map[string][]byte{"attached": withWinmail(c.file), "on its own": c.file} {
			documents, f := unpackAll(t, "", b)
			if got := documentNames(documents); !slices.Equal(got, []string{c.want}) || isIncomplete(f) {
				t.Errorf("%s, %s: documents %q, warnings %q", name, form, got, f.Warnings)
			}
		}
	}
}

func TestWinmailHTMLBody(t *testing.T) {
	t.Parallel()
	for form, b := range map[string][]byte{
		"attached": withWinmail(tnefHTMLBody), "on its own": tnefHTMLBody, "in a ZIP": zipOf(map[string][]byte{"winmail.dat": tnefHTMLBody}),
	} {
		if documents, _ := unpackAll(t, "", b); len(documents) != 1 || !strings.Contains(documents[0].text, "Łódź") {
			t.Errorf("%s: documents %+v", form, documents)
		}
	}
}

func TestDamagedWinmailKeepsEarlierAttachments(t *testing.T) {
	t.Parallel()
	const huge = 0xffffffff
	for name, damage := range map[string][]byte{
		"cut off":        winmail("b.pdf", tnefPDF)[6:60],
		"property count": tnefAttribute(0x00069005, le32(huge)),
		"value count":    tnefAttribute(0x00069005, le32(1, 0x37011102, huge, 0, 0)),
		"value size":     tnefAttribute(0x00069005, le32(1, 0x37010102, 1, huge)),
		"unknown type":   tnefAttribute(0x00069005, le32(1, 0x37010099, 0)),
	} {
		f := open(t, slices.Concat(tnefInProperty, damage))
		if len(f.Parts) != 1 || !isIncomplete(f) || !strings.Contains(strings.Join(f.Warnings, "\n"), "cut off or damaged") {
			t.Errorf("%s: %d parts, warnings %q", name, len(f.Parts), f.Warnings)
		}
	}
}

func TestWinmailLimits(t *testing.T) {
	t.Parallel()
	deep := tnefInProperty
	for range 20 {
		deep = tnefEmbedding(deep)
	}
	if _, err := tryOpen(deep, tight); doc.DetailOf(err) != doc.DetailDepth {
		t.Errorf("nested messages: %v", err)
	}
	if _, err := tryOpen(tnefFile(slices.Repeat(tnefAttribute(0x00069002, nil), tight.MaxParts+1)), tight); doc.CodeOf(err) != doc.TooLarge {
		t.Errorf("many attachments: %v", err)
	}
}
