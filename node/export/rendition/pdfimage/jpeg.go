package pdfimage

import (
	"bytes"
	"encoding/binary"
	"slices"

	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
)

// Markers of JPEG segments.
const (
	markerBaseline    = 0xc0
	markerProgressive = 0xc2
	markerRestart     = 0xd0
	markerEnd         = 0xd9
	markerScan        = 0xda
	markerInterval    = 0xdd
	markerICC         = 0xe2
	markerAdobe       = 0xee
)

// jpegHeader describes a JPEG file with Huffman coding and 8-bit samples.
type jpegHeader struct {
	width, height, components int
	unitWidth, unitHeight     int // of a minimum coded unit
	frame, scan, data         int // offsets of the frame's parameters, the first scan's marker and its coded data
	isSimple                  bool
	isAdobe                   bool
	profile                   []byte
}

func parseJPEG(b []byte) (h jpegHeader, ok bool) {
	hasInterval := false
	for at := 2; at+4 <= len(b) && b[at] == 0xff; {
		marker, end := b[at+1], at+2+int(binary.BigEndian.Uint16(b[at+2:]))
		if marker == 0xff {
			at++
			continue
		}
		if end < at+4 || end > len(b) {
			break
		}
		switch body := b[at+4 : end]; {
		case marker >= markerBaseline && marker <= markerProgressive && len(body) >= 9 && body[0] == 8:
			h.height, h.width, h.components = int(binary.BigEndian.Uint16(body[1:])), int(binary.BigEndian.Uint16(body[3:])), int(body[5])
			h.frame, h.isSimple, h.unitWidth, h.unitHeight = at+4, marker != markerProgressive, 8, 8
			for i := 7; h.components > 1 && i < len(body); i += 3 {
				h.unitWidth, h.unitHeight = max(h.unitWidth, 8*int(body[i]>>4)), max(h.unitHeight, 8*int(body[i]&15))
			}
		case marker == markerInterval:
			hasInterval = true
		case marker == markerAdobe:
			h.isAdobe = bytes.HasPrefix(body, []byte("Adobe"))
		case marker == markerICC && len(body) > 14 && bytes.HasPrefix(body, []byte("ICC_PROFILE\x00")):
			h.profile = append(h.profile, body[14:]...)
		case marker == markerScan && len(body) > 0:
			h.scan, h.data, h.isSimple = at, end, h.isSimple && !hasInterval && int(body[0]) == h.components
			return h, h.width > 0 && h.height > 0
		}
		at = end
	}
	return h, false
}

func wrapJPEG(file []byte) *pdf.Stream {
	h, ok := parseJPEG(file)
	space := ProfileSpace(h.profile, h.components)
	if !ok || space == nil {
		return nil
	}
	img := newImage(h.width, h.height, 8, space, "DCTDecode", stripJPEG(file))
	if h.components == 4 && h.isAdobe {
		img.Dict["Decode"] = pdf.Array{1, 0, 1, 0, 1, 0, 1, 0}
	}
	return img
}

// joinJPEGs joins the strips of an image without decoding them, or returns nil. Each strip becomes a restart interval, at
// which a decoder resets its state as at the start of a file.
func joinJPEGs(strips [][]byte) []byte {
	if len(strips) == 1 {
		return strips[0]
	}
	first, ok := parseJPEG(strips[0])
	if !ok || !first.isSimple || first.height%first.unitHeight != 0 {
		return nil
	}
	interval := (first.width + first.unitWidth - 1) / first.unitWidth * (first.height / first.unitHeight)
	out := slices.Concat(strips[0][:first.scan], []byte{0xff, markerInterval, 0, 4, byte(interval >> 8), byte(interval)}, strips[0][first.scan:first.data])
	height, heightAt := 0, first.frame+1
	for i, b := range strips {
		h, ok := parseJPEG(b)
		end := bytes.LastIndex(b, []byte{0xff, markerEnd})
		if !ok || h.data != first.data || end < h.data || height != i*first.height || h.height > first.height ||
			!bytes.Equal(b[:heightAt], strips[0][:heightAt]) || !bytes.Equal(b[heightAt+2:h.data], strips[0][heightAt+2:h.data]) {
			return nil
		}
		out, height = append(append(out, b[h.data:end]...), 0xff, markerRestart+byte(i%8)), height+h.height
	}
	if interval > 0xffff || height > 0xffff {
		return nil
	}
	out[len(out)-1] = markerEnd
	binary.BigEndian.PutUint16(out[heightAt:], uint16(height))
	return out
}
