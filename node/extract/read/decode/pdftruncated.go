package decode

import "bytes"

// pdfTailSize is how much of the end of a PDF is searched for its trailer. Some programs append padding or other data.
const pdfTailSize = 256 << 10

// isTruncatedPDF reports whether a PDF ends within its objects, and not with a trailer. The engine opens such a file
// without an error if it has an earlier trailer, as a linearised or an updated file does, and shows the lost pages as
// blank or leaves out the update.
func isTruncatedPDF(in Input) bool {
	tail := make([]byte, min(in.Size, pdfTailSize))
	if n, _ := in.R.ReadAt(tail, in.Size-int64(len(tail))); n < len(tail) {
		return true
	}
	end := max(bytes.LastIndex(tail, []byte("trailer")), bytes.LastIndex(tail, []byte("startxref")), bytes.LastIndex(tail, []byte("%%EOF")))
	return end < 0 || objectHead.Match(tail[end:])
}

// damagedSourceMark is the comment that ends a PDF whose pages were taken from a damaged file. Such a PDF is well-formed,
// and is stored, reprocessed and sent to remote workers without its source.
const damagedSourceMark = "\n%Recto-damaged-source\n"

// hasDamagedSource reports whether a PDF ends with damagedSourceMark.
func hasDamagedSource(in Input) bool {
	tail := make([]byte, len(damagedSourceMark))
	n, _ := in.R.ReadAt(tail, max(0, in.Size-int64(len(tail))))
	return string(tail[:n]) == damagedSourceMark
}
