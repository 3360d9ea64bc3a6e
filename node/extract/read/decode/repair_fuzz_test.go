package decode

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/adler32"
	"image/png"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// These targets call the parsers directly, because Open turns a panic into an error.

func readSeed(f *testing.F, name string) []byte {
	f.Helper()
	b, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		f.Fatal(err)
	}
	return b
}

// zlibStream wraps b in a valid zlib stream of uncompressed blocks, so that mutations of b reach the parser.
// A zlib.Writer would take most of the fuzzing time.
func zlibStream(b []byte) []byte {
	out := []byte{0x78, 0x01}
	for block := range slices.Chunk(b, math.MaxUint16) {
		n := uint16(len(block))
		out = binary.LittleEndian.AppendUint16(append(out, 0), n)
		out = append(binary.LittleEndian.AppendUint16(out, ^n), block...)
	}
	return binary.BigEndian.AppendUint32(append(out, 1, 0, 0, 0xff, 0xff), adler32.Checksum(b))
}

var crossReference = regexp.MustCompile(`(?m)^(-?\d+) 1\n(\d{10}) 00000 n $`)

// FuzzRepairPDF repairs file, followed by an object stream that consists of index and objects.
func FuzzRepairPDF(f *testing.F) {
	const page = "<</Type /Page /Parent 2 0 R>> "
	f.Add(readSeed(f, "encrypted.pdf"), "", "")
	f.Add([]byte("2 0 obj <</Kids [5 0 R 4 0 R]>> endobj 3 0 obj <</Length 9>> stream\nBT"), "4 0 5 30 ", page+page)
	f.Add([]byte{}, "4 0 5 9223372036854775807 ", page) // the offset overflows
	f.Add([]byte{}, "9223372036854775807 0 ", page)     // the number of the new catalogue overflows
	var overlapping strings.Builder
	for n := range 100 {
		fmt.Fprintf(&overlapping, "%d %d ", n+1, n%2*100_000)
	}
	f.Add([]byte{}, overlapping.String(), page+strings.Repeat(" ", 2000))
	f.Fuzz(func(t *testing.T, file []byte, index, objects string) {
		b := fmt.Appendf(nil, "%s\n99 0 obj <</Type /ObjStm /First %d>>\nstream\n%s\nendstream endobj", file, len(index), zlibStream([]byte(index+objects)))
		repaired, found := repairPDF(b)
		if !found {
			return
		}
		// Each object gains a header and a table entry, and only compressed streams in file can expand.
		if limit := 1100*len(file) + 30*len(index) + 2*len(objects) + 1000; len(repaired) > limit {
			t.Fatalf("the repaired file has %d bytes, want at most %d", len(repaired), limit)
		}
		_, end, _ := bytes.Cut(repaired[bytes.LastIndex(repaired, []byte("startxref")):], []byte("\n"))
		start, err := strconv.Atoi(strings.TrimSuffix(string(end), "\n%%EOF\n"))
		if err != nil || !bytes.HasPrefix(repaired[start:], []byte("xref\n")) {
			t.Fatalf("startxref does not point to the table: %q", end)
		}
		for _, entry := range crossReference.FindAllSubmatch(repaired[start:], -1) {
			at, _ := strconv.Atoi(string(entry[2]))
			if entry[1][0] == '-' || !bytes.HasPrefix(repaired[at:], fmt.Appendf(nil, "%s 0 obj\n", entry[1])) {
				t.Fatalf("invalid table entry %q", entry[0])
			}
		}
	})
}

// FuzzRepairPNG repairs a PNG that consists of the chunks in head and an IDAT chunk with the given rows. The repair
// ignores chunk checksums.
func FuzzRepairPNG(f *testing.F) {
	header := func(width, height uint32, depth, colour byte) []byte {
		out := bytes.NewBufferString("\x89PNG\r\n\x1a\n")
		size := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(nil, width), height)
		writePNGChunk(out, "IHDR", append(size, depth, colour, 0, 0, 0))
		if colour == 3 {
			writePNGChunk(out, "PLTE", []byte{255, 255, 255, 0, 0, 0})
			writePNGChunk(out, "tRNS", []byte{0})
		}
		return out.Bytes()
	}
	rows := []byte{0, 1, 0, 1, 0, 1, 4, 1, 1}
	f.Add(readSeed(f, "small.png"), []byte{})
	f.Add(header(2, 3, 8, 0), rows)
	f.Add(header(9, 5, 1, 3), rows)
	f.Add(header(1, 2, 16, 6), rows)
	f.Add(header(500, 500, 255, 6), rows) // an invalid bit depth must not size the buffer
	limits := Limits{MaxPixels: 1 << 18}
	f.Fuzz(func(t *testing.T, head, rows []byte) {
		file := bytes.NewBuffer(bytes.Clone(head))
		writePNGChunk(file, "IDAT", zlibStream(rows))
		writePNGChunk(file, "IEND", nil)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		img, missing, err := repairPNG(bytes.NewReader(file.Bytes()), limits)
		runtime.ReadMemStats(&after)
		if used := after.TotalAlloc - before.TotalAlloc; used > uint64(128*limits.MaxPixels+20*file.Len()) {
			t.Fatalf("allocated %d MB", used>>20)
		}
		if err != nil {
			return
		}
		if size := img.Bounds().Size(); limits.checkPixels(size.X, size.Y) != nil {
			t.Fatalf("the image has %v pixels", size)
		}
		config, err := png.DecodeConfig(bytes.NewReader(file.Bytes()))
		if err != nil || limits.checkPixels(config.Width, config.Height) != nil {
			return
		}
		if intact, err := png.Decode(file); err == nil && (missing || !reflect.DeepEqual(img, intact)) {
			t.Fatalf("the repair changed an intact image; rows missing: %v", missing)
		}
	})
}

// FuzzEXIF reads b as an EXIF block, and as the metadata of each image format.
func FuzzEXIF(f *testing.F) {
	for _, name := range []string{"turned.jpg", "cmyk.jpg", "small.png", "small.jp2"} {
		f.Add(readSeed(f, name)[:400])
	}
	f.Add([]byte("MM\x00*\x00\x00\x00\x08\x00\x03" +
		"\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00" + // orientation
		"\x01\x1a\x00\x05\x00\x00\x00\x01\x00\x00\x00\x32" + // horizontal resolution
		"\x01\x28\x00\x03\x00\x00\x00\x01\x00\x02\x00\x00" + // unit
		"\x00\x00\x00\x00\x00\x00\x01\x2c\x00\x00\x00\x01"))
	f.Fuzz(func(t *testing.T, b []byte) {
		block := about{orientation: 1}
		exif(b, &block)
		for _, a := range []about{block, aboutJPEG(bytes.NewReader(b)), aboutPNG(bytesAt(b)), aboutJP2(bytesAt(b))} {
			if plausible := a.dpi == 0 || a.dpi >= 50 && a.dpi <= 4800; !plausible || a.orientation < 1 || a.orientation > 8 {
				t.Fatalf("invalid metadata %+v", a)
			}
		}
	})
}
