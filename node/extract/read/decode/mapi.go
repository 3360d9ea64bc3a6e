package decode

import (
	"encoding/binary"
	"strconv"
	"strings"
	"unicode/utf8"
)

// IDs of the MAPI properties that are read from a TNEF file.
const (
	mapiSubject          = 0x0037
	mapiSenderName       = 0x0c1a
	mapiSenderEmail      = 0x0c1f
	mapiPlainBody        = 0x1000
	mapiRTFBody          = 0x1009
	mapiHTMLBody         = 0x1013
	mapiDisplayName      = 0x3001
	mapiData             = 0x3701
	mapiShortName        = 0x3704
	mapiLongName         = 0x3707
	mapiMediaType        = 0x370e
	mapiContentID        = 0x3712
	mapiInternetCodePage = 0x3fde

	mapiFirstNamed = 0x8000 // from this ID on, a property has a name
)

// The MAPI types whose values have a variable size, and the flag of a type with several values.
const (
	mapiTypeObject  = 0x000d
	mapiTypeANSI    = 0x001e
	mapiTypeUnicode = 0x001f
	mapiTypeBinary  = 0x0102
	mapiMultiple    = 0x1000
)

const guidSize = 16

// mapiSizes are the sizes of the other MAPI types, including their padding.
var mapiSizes = map[uint16]uint32{
	0x01: 4, 0x02: 4, 0x03: 4, 0x04: 4, 0x0a: 4, 0x0b: 4, // null, integers, float, error, boolean
	0x05: 8, 0x06: 8, 0x07: 8, 0x14: 8, 0x40: 8, // double, currency, times, long integer
	0x48: guidSize,
}

// mapiValue is the value of a MAPI property.
type mapiValue struct {
	kind uint16
	data []byte
}

// text returns a string value in UTF-8, or "". charset applies to an 8-bit string that is not valid UTF-8.
func (v mapiValue) text(charset string) string {
	switch {
	case v.kind == mapiTypeUnicode:
		charset = "utf-16le"
	case v.kind != mapiTypeANSI:
		return ""
	case utf8.Valid(v.data):
		charset = ""
	}
	return strings.TrimRight(decodeLabel(v.data, charset), "\x00")
}

// content returns the data of a binary value or of an object, which begins with the ID of its interface.
func (v mapiValue) content() []byte {
	if v.kind == mapiTypeObject {
		return v.data[min(len(v.data), guidSize):]
	}
	return v.data
}

// mapiProperties holds the single-valued properties of a message or an attachment by ID, except the named ones.
type mapiProperties map[uint16]mapiValue

// parse adds the properties in a TNEF property list. It stops at any damage and returns false. The counts in the list
// allocate nothing, and each step consumes input.
func (p *mapiProperties) parse(list []byte) bool {
	if *p == nil {
		*p = mapiProperties{}
	}
	r := &mapiReader{rest: list}
	for count := r.readUint32(); count > 0 && !r.failed; count-- {
		tag := r.readUint32()
		kind, id := uint16(tag), uint16(tag>>16)
		if id >= mapiFirstNamed {
			r.read(guidSize)
			if isString, numberOrSize := r.readUint32(), r.readUint32(); isString != 0 {
				r.read(numberOrSize)
			}
		}
		if data := r.readValues(kind); !r.failed && id < mapiFirstNamed && kind&mapiMultiple == 0 {
			(*p)[id] = mapiValue{kind, data}
		}
	}
	return !r.failed
}

// mapiReader reads a TNEF property list. A read beyond the end sets failed and returns zero.
type mapiReader struct {
	rest   []byte
	failed bool
}

// read returns the next n bytes, and skips their padding to a multiple of four.
func (r *mapiReader) read(n uint32) []byte {
	if r.failed = r.failed || int64(n) > int64(len(r.rest)); r.failed {
		return nil
	}
	data := r.rest[:n]
	r.rest = r.rest[min(len(r.rest), (len(data)+3)&^3):]
	return data
}

func (r *mapiReader) readUint32() uint32 {
	if data := r.read(4); data != nil {
		return binary.LittleEndian.Uint32(data)
	}
	return 0
}

// readValues reads the values of a property of the given type, and returns the last.
func (r *mapiReader) readValues(kind uint16) (data []byte) {
	base := kind &^ mapiMultiple
	size, fixed := mapiSizes[base]
	if !fixed && base != mapiTypeObject && base != mapiTypeANSI && base != mapiTypeUnicode && base != mapiTypeBinary {
		r.failed = true
	}
	count := uint32(1)
	if !fixed || kind&mapiMultiple != 0 {
		count = r.readUint32()
	}
	for ; count > 0 && !r.failed; count-- {
		if !fixed {
			size = r.readUint32()
		}
		data = r.read(size)
	}
	return data
}

// codePages are the character sets of those Windows code pages whose name does not contain their number.
var codePages = map[uint32]string{
	932: "shift_jis", 936: "gbk", 949: "euc-kr", 950: "big5", 20866: "koi8-r", 21866: "koi8-u", 50220: "iso-2022-jp",
	51932: "euc-jp", 54936: "gb18030", 65001: "utf-8",
}

// charsetOfCodePage returns the character set of the Windows code page whose number begins b, or "" if it is unknown.
func charsetOfCodePage(b []byte) string {
	const iso8859 = 28590
	switch page := (&mapiReader{rest: b}).readUint32(); {
	case page == 874 || page >= 1250 && page <= 1258:
		return "windows-" + strconv.Itoa(int(page))
	case page > iso8859 && page <= iso8859+16:
		return "iso-8859-" + strconv.Itoa(int(page-iso8859))
	default:
		return codePages[page]
	}
}
