package pdfimage

import (
	"bytes"
	"encoding/binary"
	"slices"

	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
)

// RemoveMetadata removes what a camera or an editor has stored with the image img, such as the place and the time of a
// photograph. The pixels and their colours stay the same. A PDF viewer ignores the EXIF orientation.
func RemoveMetadata(img *pdf.Stream) {
	delete(img.Dict, "Metadata")
	switch filters := pdf.List(img.Dict["Filter"]); {
	case len(filters) != 1:
	case pdf.As[pdf.Name](filters[0]) == "DCTDecode":
		img.Data = stripJPEG(img.Data)
	case pdf.As[pdf.Name](filters[0]) == "JPXDecode":
		img.Data = stripJPEG2000(img.Data)
	}
}

// stripJPEG returns a copy of a JPEG file with only the segments that a decoder needs. It also drops what follows the
// image, where phones store further images and videos.
func stripJPEG(file []byte) []byte {
	out, at := append(make([]byte, 0, len(file)), file[:min(2, len(file))]...), 2
	for at+1 < len(file) {
		marker := file[at+1]
		hasLength := marker >= markerBaseline && marker != 0xff && (marker < markerRestart || marker > markerEnd)
		switch {
		case file[at] == 0xff && marker == markerEnd:
			return append(out, 0xff, markerEnd)
		case file[at] != 0xff || !hasLength || at+4 > len(file): // coded data
			out, at = append(out, file[at]), at+1
			continue
		}
		end := min(len(file), at+2+max(2, int(binary.BigEndian.Uint16(file[at+2:]))))
		if !isMetadata(marker, file[at+4:end]) {
			out = append(out, file[at:end]...)
		}
		at = end
	}
	return append(out, file[min(at, len(file)):]...)
}

// isMetadata reports whether a JPEG segment is a comment, or an application's segment that does not describe the colours.
func isMetadata(marker byte, body []byte) bool {
	const markerJFIF, markerLastApplication, markerComment = 0xe0, 0xef, 0xfe
	switch marker {
	case markerJFIF:
		return !bytes.HasPrefix(body, []byte("JFIF\x00"))
	case markerICC:
		return !bytes.HasPrefix(body, []byte("ICC_PROFILE\x00"))
	case markerAdobe:
		return !bytes.HasPrefix(body, []byte("Adobe"))
	}
	return marker == markerComment || marker > markerJFIF && marker <= markerLastApplication
}

// stripJPEG2000 returns a copy of a JP2 file without the boxes for XML, EXIF and rights.
func stripJPEG2000(file []byte) (out []byte) {
	for len(file) >= 8 {
		size := int(binary.BigEndian.Uint32(file))
		switch {
		case size == 0: // the last box
			size = len(file)
		case size == 1 && len(file) >= 16:
			size = int(min(binary.BigEndian.Uint64(file[8:]), uint64(len(file))))
		}
		if size < 8 || size > len(file) { // a bare code stream
			break
		}
		if !slices.Contains([]string{"xml ", "uuid", "uinf", "asoc", "jp2i", "Exif"}, string(file[4:8])) {
			out = append(out, file[:size]...)
		}
		file = file[size:]
	}
	return append(out, file...)
}
