// Package extract reads documents: bytes and document types in, fields out. It
// owns the ladder, cheapest certain source first: embedded e-invoice XML, form
// fields, barcodes and machine-readable zones; then the text layer where it
// agrees with the picture; then OCR; then typed candidates picked by labels and
// position; then checks. It is pure of transport and storage: it knows nothing of
// queues, stores or HTTP, and no document affects the answer for another.
//
// The work is done by five stages, each a package below node/extract: read, structure, detect, find and check.
// The function runStages shows their order, and docs/architecture.md follows a document through them. The packages below
// this one belong to those stages too, and keep their paths because this package exposes their types.
//
// Reading is two calls. Words opens a file and reads what stands on its pages; that
// takes nearly all the time. Answer says what the words mean, as often as somebody
// asks: as another type, or with another model.
//
// It guarantees that every value says where it came from, that a value that no
// exact source and no check vouches for is never accepted, and that a damaged
// page costs that page and not the document.
package extract

import (
	"context"
	"crypto/sha256"
	"image"
	"io"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/read"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/extract/read/symbol"
)

// Recogniser reads the words of a picture.
type Recogniser interface {
	// Read gives the words of img with boxes on the upright picture, and by how
	// many degrees clockwise img must be turned to be upright.
	Read(ctx context.Context, img image.Image) (words []doc.Word, rotation int, err error)
	// Digests names the models: name@sha256:…
	Digests() []string
}

// Config says what a Reader reads with and what one file may cost.
type Config struct {
	PDF    decode.PDF
	OCR    Recogniser
	Codes  symbol.Decoder
	Limits decode.Limits
	// Encoding is the character encoding of text whose encoding would otherwise be guessed, or "".
	Encoding string
}

// Reader reads documents. It is safe for concurrent use.
type Reader struct {
	files *read.Reader
	ocr   Recogniser
}

// New makes a Reader; it acquires nothing.
func New(cfg Config) *Reader {
	return &Reader{files: read.New(read.Config{PDF: cfg.PDF, OCR: cfg.OCR, Codes: cfg.Codes, Limits: cfg.Limits, Encoding: cfg.Encoding}), ocr: cfg.OCR}
}

// Question is what is asked about the words of a document.
type Question struct {
	Type  string     // name of the type asked for; empty: recognise
	Types []doc.Type // the types there are
	// Knowledge is what was learned; nil: documents are read by rules.
	Knowledge Knowledge
	// Site is what the site knows of itself and its suppliers; nil: nothing.
	Site *masterdata.MasterData
	// KeptWhole reports that the sender has forbidden splitting the file. A type that was imported from a JSON Schema
	// still reports a second document in it.
	KeptWhole bool
	// IsNew reports that the document does not have Type yet. If Type is switched off, the document then becomes generic.
	IsNew bool
}

// Knowledge is what was learned about document types. It is asked for the type of a
// document alone, when no exact source has answered: models take time to load.
type Knowledge interface {
	// Of gives what was learned about a type; the zero value is rules alone.
	Of(typeName string) lesson.Knowledge
	// Models names the models of a type.
	Models(typeName string) []string
}

// Known is knowledge that is loaded, by type name.
type Known map[string]lesson.Knowledge

// Of implements Knowledge.
func (k Known) Of(typeName string) lesson.Knowledge { return k[typeName] }

// Models implements Knowledge.
func (k Known) Models(typeName string) []string { return k[typeName].Models() }

func (q Question) knowledge() Knowledge {
	if q.Knowledge == nil {
		return Known(nil)
	}
	return q.Knowledge
}

// memoryOf returns the confirmed layouts of a type, or nil. It avoids loading the type's model if the Knowledge allows that.
func (q Question) memoryOf(typeName string) *lesson.Memory {
	if k, ok := q.Knowledge.(interface{ MemoryOf(string) *lesson.Memory }); ok {
		return k.MemoryOf(typeName)
	}
	return q.knowledge().Of(typeName).Memory
}

// Input is one file to read, and what is asked about it. Its words do not depend on
// the question.
type Input struct {
	Question
	Name     string
	R        io.ReaderAt
	Size     int64 // bytes
	SHA256   string
	Password string
	// Encoding is the character encoding that a user chose for a text file, such as "windows-1250", or "".
	Encoding string

	// PictureOnly ignores text layers and attachments, to measure reading itself.
	PictureOnly bool
	// RefuseText refuses plain text, Markdown, HTML, CSV and XML other than e-invoices. It is for files that nobody chose
	// one by one, where these formats usually only accompany documents. It also refuses an e-mail without documents
	// whose body has no amount.
	RefuseText bool
	// AllText also gives pages to an XML e-invoice, and prefers the body of an e-mail without documents to its logos.
	AllText bool
	// Whole keeps a file of several documents in one piece.
	Whole bool
	// IsPart states that the file was split from a batch automatically, or assembled from several files. It is not split
	// again, but the result proposes the boundaries within it.
	IsPart bool
	// IsArranged states that a person has put the pages together as one document, in the editor or by appending files.
	IsArranged bool
	// IsJoined states that the file has the pages of several files that were sent as one document. It is split only at
	// separator sheets, and the result proposes its other boundaries.
	IsJoined bool
	// EarlierSplit is how the file was split automatically before, or nil. It is kept, so that reprocessing yields the same
	// documents even if the rules have changed.
	EarlierSplit *doc.Split
	// Join is set if the file is the archive of a joined upload. Its only part is then a PDF of the pages of its files.
	Join doc.JoinOrder
	// Cut is how a person cut the file into documents: nobody looks for others. Pages that are
	// in none of them are left out. nil: the pages say it. A document with pages of other files yields no part;
	// see [Reader.PagesAsPart].
	Cut []doc.SplitDocument
	// Parallel is how many pages are read at the same time; 0 means one.
	Parallel int
	// Spare takes a worker that has nothing else to do, for one more page at the same
	// time, until done is called; nil: there are none. It is asked again for each page,
	// so that other documents do not wait for a long one.
	Spare func() (done func(), ok bool)
	// Share gives those who read pages elsewhere, for a document of many pages; may
	// be nil. None of them is needed, and what they fail to give is read here.
	Share func(pages int) []Helper
	// Reading is what was read before from the same bytes with the same models;
	// nil: read now.
	Reading *doc.Reading
	// Regions caches what is read from the file's images, for later files that repeat them; nil: a small cache in memory.
	Regions RegionCache
	// Progress is told of each finished step; may be nil. It is called from
	// several goroutines when pages are read at the same time.
	Progress func(stage string, page, pages int)
}

// Helper reads some pages (1 for the first) of the file that Input is about, on
// another machine, and gives those it could read, in any order.
type Helper func(ctx context.Context, pages []int) ([]doc.Page, error)

// RegionCache stores what was read from parts of pages, because a supplier's logo, stamp or advertisement is the same on
// every invoice. A key is a digest of the operation and of the pixels, but not of the models. An implementation must be
// safe for concurrent use, and may drop entries at any time.
type RegionCache interface {
	Get(key [sha256.Size]byte) (value []byte, found bool)
	Put(key [sha256.Size]byte, value []byte)
}

// Part is a file inside an archive, e-mail or batch. It can be opened as long as
// Input.R can be read.
type Part = decode.Part

// Models names what reads: part of every cache key.
func (r *Reader) Models() []string { return append([]string{Revision}, r.Recognisers()...) }

// Recognisers names the models that read words. A Reader without an OCR engine has none.
func (r *Reader) Recognisers() []string {
	if r.ocr == nil {
		return nil
	}
	return r.ocr.Digests()
}

// Revision changes whenever this package would answer the same file differently,
// so that answers cached before are not taken for today's.
const Revision = "reader@20"

// Asked returns the possible types of the document: the requested type, or all that can be detected.
func (q Question) Asked() ([]doc.Type, error) {
	if q.Type == "" {
		return slices.DeleteFunc(slices.Clone(q.Types), func(t doc.Type) bool { return t.OnRequest }), nil
	}
	if t, ok := lookup.Type(q.Types, q.Type); ok {
		return []doc.Type{t}, nil
	}
	return nil, doc.Unreadable(doc.DetailUnknownType, "there is no document type "+q.Type+"; choose another and retry", nil)
}
