// Package textfile converts plain text, Markdown, HTML, CSV and XML files to blocks that package office lays out as
// pages. It recognises the format by the content alone, and opens nothing that a file refers to.
package textfile

import (
	"errors"
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/office"
)

// MaxBytes is the size limit of a file, including embedded images and attachments.
const MaxBytes = office.MaxHTMLBytes

// sampleBytes is the length of the part of a file from which its format is recognised.
const sampleBytes = 64 << 10

// maxText is the size limit of the text, without embedded files and HTML markup.
const maxText = 4 << 20

// ErrMalformedXML is returned for an XML file that is not well-formed.
var ErrMalformedXML = errors.New("the XML is not well-formed")

var (
	// embeddedData matches the content of a data URL.
	embeddedData = regexp.MustCompile(`;base64,[A-Za-z0-9+/=]{200,}`)
	lineBreaks   = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\v", "\n", "\u2028", "\n", "\u2029", "\n", "\x1a", "")
	xmlStart     = regexp.MustCompile(`^\s*(<\?xml|<!DOCTYPE|(<!--([^-]|-[^-])*-->\s*)*<[\pL_][\pL\d_.:-]*[\s/>])`)
	htmlDocument = regexp.MustCompile(`(?i)<(!doctype html|html[\s>])`)
)

// Read returns the content of a file, whose text Clean returned. isHTML reports that the text begins like HTML. The
// error matches office.ErrLarge or ErrMalformedXML.
func Read(text string, isHTML bool) (office.Document, error) {
	text = lineBreaks.Replace(text)
	withImages := text
	if strings.Contains(text, ";base64,") {
		text = embeddedData.ReplaceAllString(text, ";base64,…")
	}
	paged := text
	text = strings.ReplaceAll(text, "\f", "\n")
	isHTML = isHTML && strings.HasPrefix(strings.TrimSpace(text), "<")
	if !isHTML && xmlStart.MatchString(text[:min(len(text), 4096)]) {
		blocks, err := xmlBlocks(text)
		if !errors.Is(err, ErrMalformedXML) || !isMarkdown(text) { // Markdown may begin with a tag
			return office.Document{Blocks: blocks}, err
		}
	}
	if isHTML && (htmlDocument.MatchString(text) || !isMarkdown(text)) {
		return office.HTML(withImages)
	}
	if len(text) > maxText {
		return office.Document{}, office.ErrTextSize
	}
	if !hasMarkdownStructure(text) { // a cell may contain bold text
		if rows := parseDelimited(text); rows != nil {
			return office.Document{Blocks: []office.Block{delimitedTable(rows)}}, nil
		}
	}
	if isMarkdown(text) {
		return readMarkdown(text)
	}
	return office.Document{Blocks: office.Plain(paged)}, nil
}
