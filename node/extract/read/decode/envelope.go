package decode

import (
	"io"
	"regexp"

	"github.com/recto-edge/recto/node/extract/read/envelope"
)

// unwrap returns in without its signature envelopes. Every function that is given a whole file calls unwrap first, so no
// format's reader meets an envelope.
func unwrap(in Input) (Input, error) {
	content, err := envelope.Open(in.R, in.Size)
	if err != nil {
		return in, err
	}
	if outer, _, _ := content.Outer(); content.Size() != in.Size {
		in.R, in.Size = outer, content.Size()
	}
	return in, nil
}

// Content returns the bytes of the file, without a signature envelope.
func (f *File) Content() *io.SectionReader {
	return io.NewSectionReader(f.content, 0, f.content.Size())
}

var mimeHeader = regexp.MustCompile(`^[\w-]+:`)

// isSignedFile reports whether b is a signed file. A signed message has the same media type, but holds a MIME entity.
func isSignedFile(b []byte) bool {
	content, _ := envelope.Content(b[:min(len(b), 4096)])
	return envelope.IsSigned(b) && len(content) > 0 && !mimeHeader.Match(content)
}

// unwrapMailFile removes the envelope of an attached file that is unpacked or read in place. A file that becomes a document
// as it is keeps its envelope, because that is its original.
func unwrapMailFile(f mailFile) mailFile {
	if !envelope.IsSigned(f.data) {
		return f
	}
	content, isWhole := envelope.Content(f.data)
	if kind := kindOf(content[:min(len(content), 4096)]); isWhole && (kind == "" || kind == KindArchive || kind == KindMail) {
		f.data, f.name = content, envelopeExtension.ReplaceAllString(f.name, "")
	}
	return f
}

var envelopeExtension = regexp.MustCompile(`(?i)(\.p7m)+$`)
