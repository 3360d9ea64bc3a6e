package ink

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// methodSignature is the doc.Field.Method of an answer that the ink at a signature's label proposes.
const methodSignature = "signature"

const (
	// signatureConfidence orders the values for review. No acceptance depends on it.
	signatureConfidence = 0.7
	// maxLabelWords is the length of the longest label of a signature. A longer text is a sentence about signing.
	maxLabelWords = 6
	// signatureHeight is the height of the place above a caption, in heights of the caption.
	signatureHeight = 3
)

// asksForSignature reports whether spec asks whether the document is signed.
func asksForSignature(spec doc.FieldSpec) bool {
	if spec.Type != doc.YesNo || spec.Repeated {
		return false
	}
	name := nameOf(spec)
	return locale.Has("signature labels", name) && !locale.Has("not about signing", name)
}

func nameOf(spec doc.FieldSpec) string {
	return strings.ReplaceAll(spec.Name, "_", " ") + " " + spec.Title
}

// doubtAssumedSignatures records a doubt about each answer in fs that only repeats whether earlier documents were signed.
func doubtAssumedSignatures(t doc.Type, fs []doc.Field) {
	for i, f := range fs {
		if f.Type != doc.YesNo || f.Value == "" || f.Box != nil || f.Method != accept.MethodTemplate || accept.IsReadFromImage(f) {
			continue
		}
		if spec, _ := t.Field(f.Name); asksForSignature(spec) {
			accept.Record(&fs[i], accept.SignatureUnseen)
		}
	}
}

// ProposeSignatures returns fs, the fields of a document of type t, with an unverified answer for each field that asks
// whether a scan is signed. It keeps an answer that the document states in words or by a tick.
func ProposeSignatures(t doc.Type, fs []doc.Field, pages []doc.Page) []doc.Field {
	if !slices.ContainsFunc(t.Fields, asksForSignature) || !slices.ContainsFunc(pages, hasSignals) {
		return fs
	}
	s := newScan(pages)
	labels := s.findSignatureLabels()
	for _, spec := range t.Fields {
		isOwn := func(f doc.Field) bool { return f.Name == spec.Name }
		if len(labels) == 0 || !asksForSignature(spec) || slices.ContainsFunc(fs, func(f doc.Field) bool { return isOwn(f) && s.isStated(f) }) {
			continue
		}
		label := chooseLabel(labels, spec)
		f := doc.Field{Name: spec.Name, Type: doc.YesNo, Value: "no", Confidence: signatureConfidence, Source: doc.FromOCR, Method: methodSignature}
		place, isSigned := s.findSignature(label)
		if s.setPlace(&f, doc.Place{Page: label.Page, Box: place}); isSigned {
			f.Value = "yes"
		}
		accept.Record(&f, accept.SignatureUnseen)
		fs = insert(t, slices.DeleteFunc(slices.Clone(fs), isOwn), f)
	}
	return fs
}

// isStated reports whether the answer f comes from data, from print or from a written yes or no, and not from a signature
// that OCR took for words.
func (s scan) isStated(f doc.Field) bool {
	_, isAnswer := value.Canonical(doc.YesNo, f.Raw, value.Hints{})
	return !isTranscribed(f) || f.Box != nil && (isAnswer || !isHandwritten(s.wordsOf(f)))
}

// signatureLabel is the label of a signature on a straightened page.
type signatureLabel struct {
	doc.Place
	text     string
	hasColon bool
}

// findSignatureLabels returns the labels of signatures on the scanned pages, in reading order.
func (s scan) findSignatureLabels() (labels []signatureLabel) {
	for _, p := range s.pages {
		if !hasSignals(p) {
			continue
		}
		// A signature that OCR took for words is no part of its label. A label may itself be taken for handwriting.
		p.Words = slices.DeleteFunc(slices.Clone(p.Words), func(w doc.Word) bool { return w.Handwritten && !locale.Has("signature labels", w.Text) })
		p.Analysis = nil
		for _, row := range layout.Arrange(doc.Reading{Pages: []doc.Page{p}}).Rows {
			for _, at := range splitAtColons(row) {
				if text := row.TextOf(at); at.To-at.From <= maxLabelWords && locale.Has("signature labels", text) {
					labels = append(labels, signatureLabel{doc.Place{Page: p.Number, Box: row.BoxOf(at)}, text, strings.HasSuffix(text, ":")})
				}
			}
		}
	}
	return labels
}

// splitAtColons returns the cells of row, each divided after its colons.
func splitAtColons(row *layout.Row) (spans []layout.Span) {
	for _, cell := range row.Cells {
		from := cell.From
		for i := cell.From; i < cell.To; i++ {
			if strings.HasSuffix(row.Tokens[i].Text, ":") || i+1 == cell.To {
				spans, from = append(spans, layout.Span{From: from, To: i + 1}), i+1
			}
		}
	}
	return spans
}

// chooseLabel returns the label that shares the most words with the name and the labels of spec, and the last of equals.
func chooseLabel(labels []signatureLabel, spec doc.FieldSpec) (best signatureLabel) {
	wanted, most := strings.Fields(nameOf(spec)+" "+strings.Join(spec.Labels, " ")), 0
	for i, word := range wanted {
		wanted[i] = value.Squash(word)
	}
	wanted = slices.Compact(slices.Sorted(slices.Values(wanted)))
	for _, label := range labels {
		shared, text := 0, value.Squash(label.text)
		for _, word := range wanted {
			if len(word) > 2 && strings.Contains(text, word) {
				shared++
			}
		}
		if shared >= most {
			best, most = label, shared
		}
	}
	return best
}

// findSignature returns the box of the writing at label, or else that of the label and its empty place. The place is
// beside the label. A label without a colon may also be the caption below the place.
func (s scan) findSignature(label signatureLabel) (_ doc.Box, isSigned bool) {
	b, places := label.Box, []doc.Box{s.placeBeside(label.Place)}
	if !label.hasColon {
		places = append(places, doc.Box{max(0, b[0]-signatureHeight*b.H()), max(0, b[1]-signatureHeight*b.H()), b[2] + signatureHeight*b.H(), b[1]})
	}
	for _, place := range places {
		if writing := s.findWriting(label.Page, place, b.H(), nil); !writing.Empty() {
			return writing, true
		}
	}
	return b.Union(places[len(places)-1]), false
}
