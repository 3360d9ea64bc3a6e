// Package reader manages the engines that extract text from documents: PDFium, the barcode reader and the OCR
// models. It caches their results, keyed by the file's content and everything else that affects the result, so
// that no file is processed twice and no stale result is returned. It also works without a node, for the command
// line, evaluation and training.
package reader

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"time"

	"github.com/recto-edge/recto/embedded/onnx"
	"github.com/recto-edge/recto/embedded/pdfium"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/extract/read/ocr"
	"github.com/recto-edge/recto/node/extract/read/ocr/tesseract"
	"github.com/recto-edge/recto/node/reader/limits"
	"github.com/recto-edge/recto/node/reader/ocrcache"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/sys/charset"
)

// Limits bounds the resources that one file may use.
type Limits = limits.Limits

// DefaultLimits returns the limits that apply unless others are configured.
func DefaultLimits() Limits { return limits.Default() }

// scanDPI is the resolution to which finer scans in PDFs are downsampled. At full resolution they took twice the
// time and memory and gave no better results.
const scanDPI = 200

func decodeLimits(l Limits) decode.Limits {
	return decode.Limits{MaxPages: l.MaxPages, MaxPixels: l.MaxPixels, PageTimeout: l.PageTimeout, FileTimeout: l.FileTimeout, MaxDPI: scanDPI}
}

// callTimeout returns the wall-clock limit for a call to PDFium. It is generous, because an ordinary page is slow
// on a busy machine; the page decoder limits the actual work.
func callTimeout(l Limits) time.Duration { return 10 * l.PageTimeout }

// Config holds the settings of a Reader.
type Config struct {
	EngineDir string   // directory for the engines' compiled code; empty: in the user's cache directory
	Limits    Limits   // zero: DefaultLimits
	Languages []string // codes of the languages expected in images; scripts that need Tesseract are read only if named here
	Encoding  string   // character encoding of text whose encoding would otherwise be guessed
	Parallel  int      // number of PDFs open at the same time
	// Cache stores page text and extraction results. If nil, they are recomputed each time.
	Cache *cache.Values
	// SavedWords is a directory that stores the page text of labelled documents. If empty, none is stored.
	SavedWords string
	Logger     *slog.Logger // nil: silent
	// DisableAVX2Kernel turns off Recto's own native OCR kernel. OCR is then slower on x86 processors that have AVX2 but
	// neither AVX-512 nor VNNI. Other processors never use the kernel.
	DisableAVX2Kernel bool
}

// onnxConfig returns the settings of ONNX Runtime.
func (c Config) onnxConfig() onnx.Config {
	return onnx.Config{CacheDir: filepath.Join(c.EngineDir, "onnx"), DisableAVX2Kernel: c.DisableAVX2Kernel}
}

// AVX2KernelState describes, for logs and diagnostics, whether a Reader with this configuration uses the AVX2 kernel on
// this processor: "in use", "disabled" or "not used on this processor".
func (c Config) AVX2KernelState() string {
	switch {
	case c.onnxConfig().UsesAVX2Kernel():
		return "in use"
	case c.DisableAVX2Kernel:
		return "disabled"
	}
	return "not used on this processor"
}

// Reader extracts text and fields from documents. It is safe for concurrent use.
type Reader struct {
	encoding  string // see Config.Encoding
	engine    *extract.Reader
	limits    Limits
	cache     *cache.Values // nil: no caching
	decrypted *decryptedPageCache
	saved     *savedWords // set only where labelled documents are read repeatedly
	log       *slog.Logger
	close     func() error

	tesseract         *tesseract.Recogniser
	newEngine         func(languages []string) *extract.Reader
	languages         []string
	externalLanguages []string // the configured languages that need Tesseract
	languagesKey      string   // see settingsKey
}

// Open sets up the engines. Libraries and models are loaded when a document first needs them.
func Open(c Config) (*Reader, error) {
	if err := ocr.CheckLanguages(c.Languages); err != nil {
		return nil, doc.Errorf(doc.Invalid, "%w", err)
	}
	encoding, err := charset.Canonical(c.Encoding)
	if err != nil {
		return nil, doc.Errorf(doc.Invalid, "%w", err)
	}
	if c.EngineDir == "" {
		c.EngineDir = defaultEngineDir()
	}
	if c.Limits == (Limits{}) {
		c.Limits = DefaultLimits()
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	r := &Reader{limits: c.Limits, cache: c.Cache, decrypted: &decryptedPageCache{max: maxDecryptedBytes}, log: c.Logger}
	r.tesseract, r.encoding = tesseract.New(c.Limits.PageTimeout), encoding
	if c.SavedWords != "" {
		if r.saved, err = openSavedWords(c.SavedWords); err != nil {
			return nil, err
		}
	}
	runtime, err := onnx.Open(c.onnxConfig())
	if err != nil {
		return nil, err
	}
	c.Logger.Debug("opened the OCR engine", "avx2_kernel", c.AVX2KernelState())
	pdf := pdfium.New(pdfium.Config{CacheDir: filepath.Join(c.EngineDir, "pdfium"), Instances: c.Parallel, CallTimeout: callTimeout(c.Limits)})
	codes := &codeReader{dir: filepath.Join(c.EngineDir, "zxing")}
	photos := newPhotoReader(c.EngineDir)
	r.close = func() error { return errors.Join(pdf.Close(), codes.Close(), photos.Close(), runtime.Close()) }
	detector, err := runtime.Net(onnx.Detector)
	if err != nil {
		return nil, errors.Join(err, r.close())
	}
	recogniser, err := runtime.Net(onnx.Recogniser)
	if err != nil {
		return nil, errors.Join(err, r.close())
	}
	han, err := runtime.Net(onnx.Han)
	if err != nil {
		return nil, errors.Join(err, r.close())
	}
	r.newEngine = func(languages []string) *extract.Reader {
		return extract.New(extract.Config{
			PDF: pdfEngine{pdf, photos},
			OCR: ocrcache.New(ocr.Config{
				Detector: detector, Recogniser: recogniser, Charset: onnx.Charset(), Spelling: onnx.Spelling(),
				Han: han, HanCharset: onnx.HanCharset(), Languages: languages, External: r.tesseract,
			}, c.onnxConfig()),
			Codes:  codes,
			Limits: decodeLimits(c.Limits), Encoding: encoding,
		})
	}
	return r.WithLanguages(c.Languages)
}

// Close releases the engines.
func (r *Reader) Close() error { return r.close() }

// Models returns the names and digests of the extraction code and models.
func (r *Reader) Models() []string { return r.engine.Models() }

// Workers returns n, or the number of CPU cores if n is not positive.
func Workers(n int) int {
	if n > 0 {
		return n
	}
	return runtime.NumCPU()
}

// defaultEngineDir returns the directory that caches compiled engines between runs without a node.
func defaultEngineDir() string {
	dir, err := os.UserCacheDir()
	if err != nil {
		dir = os.TempDir()
	}
	return filepath.Join(dir, "recto")
}

// PageImage renders page n (1-based) as JPEG, with the given rotation and width in pixels; see
// extract.Reader.Picture.
func (r *Reader) PageImage(ctx context.Context, in extract.Input, n, rotation, width int) ([]byte, error) {
	return r.engine.Picture(ctx, in, n, rotation, width)
}

// DisplayImage is like PageImage, with fallback fonts; see extract.Reader.DisplayImage.
func (r *Reader) DisplayImage(ctx context.Context, in extract.Input, n, rotation, width int) ([]byte, error) {
	return r.engine.DisplayImage(ctx, in, n, rotation, width)
}

// Attachment returns the content of a file embedded in an e-invoice; see extract.Reader.Attachment.
func (r *Reader) Attachment(ctx context.Context, in extract.Input, digest string) ([]byte, error) {
	return r.engine.Attachment(ctx, in, digest)
}

// ReadPages reads the pages of a file with the given numbers; see extract.Reader.Pages.
func (r *Reader) ReadPages(ctx context.Context, in extract.Input, numbers []int) ([]doc.Page, error) {
	return r.engine.Pages(ctx, r.withRegionCache(in), numbers)
}
