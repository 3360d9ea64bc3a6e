package files

import (
	"archive/tar"
	"archive/zip"
	"compress/flate"
	"io"
	"time"
)

// Entry describes one file of an export.
type Entry struct {
	Name     string // relative path, with slashes
	Size     int64
	Modified time.Time
}

// Destination receives the files of an export.
type Destination interface {
	Add(e Entry, content io.Reader) error
	// Close completes the export.
	Close() error
}

type zipArchive struct{ *zip.Writer }

// NewZIP returns a Destination that streams a ZIP archive to w.
func NewZIP(w io.Writer) Destination {
	archive := zip.NewWriter(w)
	// Images in a PDF do not compress further, but streaming unzippers cannot read a stored entry of unknown size.
	compressor, _ := flate.NewWriter(nil, flate.BestSpeed) // the level is valid
	archive.RegisterCompressor(zip.Deflate, func(w io.Writer) (io.WriteCloser, error) {
		compressor.Reset(w)
		return compressor, nil
	})
	return zipArchive{archive}
}

// Add implements Destination.
func (a zipArchive) Add(e Entry, content io.Reader) error {
	w, err := a.CreateHeader(&zip.FileHeader{Name: e.Name, Method: zip.Deflate, Modified: e.Modified.UTC()})
	if err == nil {
		_, err = io.Copy(w, content)
	}
	return err
}

type tarArchive struct{ *tar.Writer }

// NewTar returns a Destination that streams a tar archive to w. Unlike ZIP, tar can be unpacked while it arrives.
func NewTar(w io.Writer) Destination { return tarArchive{tar.NewWriter(w)} }

// Add implements Destination.
func (a tarArchive) Add(e Entry, content io.Reader) error {
	err := a.WriteHeader(&tar.Header{Name: e.Name, Size: e.Size, Mode: 0o640, ModTime: e.Modified.Truncate(time.Second)})
	if err == nil {
		_, err = io.Copy(a, content)
	}
	return err
}
