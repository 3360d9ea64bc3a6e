package decode

import (
	"bytes"
	"encoding/binary"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/envelope"
)

// sniff recognises a file by its first bytes.
func sniff(r io.ReaderAt, size int64) (Kind, error) {
	head := make([]byte, min(size, 4096))
	if n, err := r.ReadAt(head, 0); n < len(head) {
		return "", damaged(err)
	}
	kind := kindOf(head)
	if kind == "" && isOutlookMessage(r, size) {
		return KindMail, nil
	}
	if kind == "" && isXLS(r, size) {
		return KindOffice, nil
	}
	if kind == "" {
		if message := describeCompound(r, size); message != "" {
			return "", refuseOffice(message)
		}
		return "", unsupported(describe(head))
	}
	return kind, nil
}

// Foreign says why a file is of no format that is read, by its first bytes; nil for one that is. Of plain text it says
// nothing: devices write such files to see whether they may, and stop when one is refused.
func Foreign(r io.ReaderAt, size int64) error {
	head := make([]byte, min(size, 512))
	if n, _ := r.ReadAt(head, 0); isText(head[:n]) || envelope.IsSigned(head[:n]) {
		return nil
	}
	_, err := sniff(r, size)
	return err
}

// kindOf gives the kind of a file that starts with head, or "".
func kindOf(head []byte) Kind {
	head, _ = envelope.Content(head)
	starts := func(s string) bool { return bytes.HasPrefix(head, []byte(s)) }
	switch {
	case starts("\xff\xd8"):
		return KindJPEG
	case starts("\x89PNG\r\n\x1a\n"):
		return KindPNG
	case starts("II*\x00"), starts("MM\x00*"):
		return KindTIFF
	case starts("RIFF") && len(head) >= 12 && string(head[8:12]) == "WEBP":
		return KindWebP
	case starts("\x00\x00\x00\x0cjP  \r\n\x87\n"), starts("\xff\x4f\xff\x51"):
		return KindJP2
	case hasBrand(head, "heic", "heix", "heim", "heis", "hevc", "hevx"):
		return KindHEIC
	case hasBrand(head, "avif", "avis"):
		return KindAVIF
	case starts("PK\x03\x04"), starts("PK\x05\x06"):
		return KindArchive
	case isTNEF(head):
		return KindMail
	case starts("%PDF-"):
		return KindPDF
	case isXML(head):
		return KindXML
	case isMail(head): // one may well mention what a PDF begins with
		return KindMail
	case bytes.Contains(head[:min(len(head), 1024)], []byte("%PDF-")):
		return KindPDF
	}
	return ""
}

// describe says what a file seems to be that is not read, and how to send it.
func describe(head []byte) string {
	for _, f := range foreign {
		if len(head) >= f.at && bytes.HasPrefix(head[f.at:], []byte(f.mark)) {
			return f.says
		}
	}
	if isHTML(head) {
		return "this is a web page: print it to a PDF"
	}
	if isText(head) {
		return "this is a plain text file: print it to a PDF"
	}
	return "the file format is not recognised"
}

// isText says whether a file begins with words and nothing else, in whatever code page.
func isText(head []byte) bool {
	return len(bytes.TrimSpace(head)) > 0 && !bytes.ContainsFunc(head, func(r rune) bool { return r < ' ' && !strings.ContainsRune("\t\r\n\f", r) })
}

// foreign are formats that people send and Recto does not read, by their first bytes.
var foreign = []struct {
	at   int
	mark string
	says string
}{
	{0, "GIF8", "this is a GIF: save it as PNG"},
	{0, "BM", "this is a BMP: save it as PNG"},
	{0, "II+\x00", "this is a BigTIFF: save it as an ordinary TIFF or PDF"},
	{0, "MM\x00+", "this is a BigTIFF: save it as an ordinary TIFF or PDF"},
	{0, "7z\xbc\xaf\x27\x1c", "this is a 7z archive: send the files in it, or a ZIP"},
	{0, "Rar!\x1a\x07", "this is a RAR archive: send the files in it, or a ZIP"},
	{0, "\x1f\x8b", "this is a gzip file: send the files in it, or a ZIP"},
	{0, "BZh", "this is a bzip2 file: send the files in it, or a ZIP"},
	{0, "\xfd7zXZ\x00", "this is an xz file: send the files in it, or a ZIP"},
	{257, "ustar", "this is a tar archive: send the files in it, or a ZIP"},
	{0, compoundSignature, "this is an old Office file (.doc, .xls) or a damaged Outlook message (.msg): save it as PDF"},
	{0, `{\rtf`, "this is an RTF document: save it as PDF"},
	{0, "%!PS", "this is a PostScript file: save it as PDF"},
	{4, "ftyp", "this is a video or audio file"},
	{0, "MZ", "this is a Windows program"},
	{0, "\x7fELF", "this is a program"},
	{0, "BEGIN:VC", "this is a calendar entry or an address card"},
}

// hasBrand reports whether head starts an ISO media file with one of brands, which may follow a generic brand.
func hasBrand(head []byte, brands ...string) bool {
	if len(head) < 16 || string(head[4:8]) != "ftyp" {
		return false
	}
	end := min(len(head), int(binary.BigEndian.Uint32(head)), 200)
	for at := 8; at+4 <= end; at += 4 {
		if slices.Contains(brands, string(head[at:at+4])) {
			return true
		}
	}
	return false
}

// isXML accepts UTF-8 and UTF-16 with a mark, but not web pages.
func isXML(head []byte) bool {
	s := string(head)
	if strings.HasPrefix(s, "\xff\xfe<\x00") || strings.HasPrefix(s, "\xfe\xff\x00<") {
		return true
	}
	s = strings.ToLower(strings.TrimLeft(strings.TrimPrefix(s, "\xef\xbb\xbf"), " \t\r\n"))
	if isHTML(head) {
		return false
	}
	return strings.HasPrefix(s, "<?xml") || len(s) > 2 && s[0] == '<' && (s[1] >= 'a' && s[1] <= 'z' || s[1] == '!')
}

// htmlTag is a regular expression for a start tag that identifies HTML.
const htmlTag = `<(!doctype html|html|head|title|meta|link|style|script|body|main|header|footer|nav|section|article|div|center|` +
	`h[1-6]|p|pre|blockquote|[uod]l|li|table|thead|tbody|tr|td|span|font|a|b|i|u|em|strong|small|img|br|hr)[\s/>]`

var (
	// htmlStart matches text whose first element, after any comments, is an HTML element.
	htmlStart = regexp.MustCompile(`(?i)^\x{feff}?\s*(<!--([^-]|-[^-])*-->\s*)*` + htmlTag)
	// namespaceDeclaration captures the URI of an XML namespace declaration.
	namespaceDeclaration = regexp.MustCompile(`xmlns(?::[\w.-]+)?\s*=\s*["']([^"']*)`)
)

// isHTML reports whether head begins an HTML page or fragment. Text that declares a namespace other than the W3C's is
// not a fragment, because the envelope of an e-invoice may have a name such as Body.
func isHTML(head []byte) bool {
	start := bytes.TrimLeft(head, "\ufeff \t\r\n")
	start = bytes.ToLower(start[:min(len(start), 512)])
	if bytes.Contains(start, []byte("<html")) || bytes.HasPrefix(start, []byte("<!doctype html")) {
		return true
	}
	return htmlStart.Match(head) && !slices.ContainsFunc(namespaceDeclaration.FindAllSubmatch(head, -1), func(m [][]byte) bool {
		return !bytes.HasPrefix(m[1], []byte("http://www.w3.org/"))
	})
}

// isUTF16 reports whether head begins with a byte order mark of UTF-16.
func isUTF16(head []byte) bool {
	return bytes.HasPrefix(head, []byte("\xff\xfe")) || bytes.HasPrefix(head, []byte("\xfe\xff"))
}

// endsLinesWithCR reports whether the lines in head end with a carriage return alone, as old Mac programs save them.
func endsLinesWithCR(head []byte) bool {
	return bytes.ContainsRune(head, '\r') && !bytes.ContainsRune(head, '\n')
}

// isMail reports whether head begins with two typical e-mail headers. One such header, or an extension header, is
// enough if the headers fill all 4096 bytes of head. A header in UTF-16, with a malformed line or without line feeds
// must also have a field that only mail programs write, because it may be a memo.
func isMail(head []byte) bool {
	text, irregular := string(head), isUTF16(head)
	if irregular {
		text = decodeLabel(head, "")
	}
	if endsLinesWithCR(head) {
		text, irregular = strings.ReplaceAll(text, "\r", "\n"), true
	}
	known, extended, generated := 0, false, false
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		line = strings.TrimRight(line, "\r")
		last := i == len(lines)-1 // the last line may be cut
		if line == "" && !last {
			return known >= 2 && (generated || !irregular)
		}
		if line == "" || line[0] == ' ' || line[0] == '\t' {
			continue
		}
		name, _, ok := strings.Cut(strings.ToLower(line), ":")
		switch {
		case ok && isMailHeader(name):
			known++
			generated = generated || !slices.Contains(memoFields, name)
		case ok && !strings.ContainsAny(name, " \t"):
			extended = extended || strings.HasPrefix(name, "x-")
		case last, i == 0 && strings.HasPrefix(line, "From "): // an mbox file begins with "From "
		case known == 0 && !extended:
			return false
		default:
			irregular = true
		}
	}
	return (generated || !irregular) && (known >= 2 || len(head) >= 4096 && (known > 0 || extended))
}
