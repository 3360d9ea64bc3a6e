// Package textfile converts plain text, Markdown, HTML, CSV and XML files to blocks that package office lays out as
// pages. It recognises the format and the encoding by the content alone, and opens nothing that a file refers to.
package textfile

import (
	"errors"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/decode/office"
)

// MaxBytes is the size limit of a file, including embedded images and attachments.
const MaxBytes = 16 << 20

// maxText is the size limit of a file without its embedded images and attachments.
const maxText = 4 << 20

// ErrMalformedXML is returned for an XML file that is not well-formed.
var ErrMalformedXML = errors.New("the XML is not well-formed")

var (
	// embeddedData matches the content of a data URL.
	embeddedData = regexp.MustCompile(`;base64,[A-Za-z0-9+/=]{200,}`)
	lineBreaks   = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\f", "\n", "\v", "\n", "\u2028", "\n", "\u2029", "\n", "\x1a", "")
	xmlStart     = regexp.MustCompile(`^\s*(<\?xml|<!DOCTYPE|(<!--([^-]|-[^-])*-->\s*)*<[\pL_][\pL\d_.:-]*[\s/>])`)
	htmlDocument = regexp.MustCompile(`(?i)<(!doctype html|html[\s>])`)
)

// Blocks returns the content of a file, whose text Decode returned. isHTML reports that the text begins like HTML. The
// error matches office.ErrLarge or ErrMalformedXML, or is that of the HTML parser.
func Blocks(text string, isHTML bool) ([]office.Block, error) {
	text = lineBreaks.Replace(text)
	if strings.Contains(text, ";base64,") {
		text = embeddedData.ReplaceAllString(text, ";base64,…")
	}
	isHTML = isHTML && strings.HasPrefix(strings.TrimSpace(text), "<")
	if !isHTML && xmlStart.MatchString(text[:min(len(text), 4096)]) {
		blocks, err := xmlBlocks(text)
		if !errors.Is(err, ErrMalformedXML) || !isMarkdown(text) { // Markdown may begin with a tag
			return splitLongWords(blocks), err
		}
	}
	if len(text) > maxText {
		return nil, office.ErrLarge
	}
	if isHTML && (htmlDocument.MatchString(text) || !isMarkdown(text)) {
		blocks, err := office.HTML(text)
		return splitLongWords(blocks), err
	}
	if !hasMarkdownStructure(text) { // a cell may contain bold text
		if rows := parseDelimited(text); rows != nil {
			return []office.Block{table(repeatHeader(rows))}, nil
		}
	}
	if isMarkdown(text) {
		return splitLongWords(markdownBlocks(text)), nil
	}
	return splitLongWords(office.Plain(text)), nil
}

// table returns a table whose cells each hold one line.
func table(rows [][]string) (t office.Block) {
	for _, cells := range rows {
		row := make(office.Row, len(cells))
		for i, text := range cells {
			if text = strings.Join(strings.Fields(text), " "); text != "" {
				row[i].Blocks = []office.Block{{Text: text}}
			}
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// longWord is the number of characters after which text without spaces may be broken at its next punctuation mark.
const longWord = 60

// splitLongWords breaks the lines of scripts that use no spaces after their punctuation marks, so that a paragraph
// does not become one word. It changes and returns blocks.
func splitLongWords(blocks []office.Block) []office.Block {
	const marks = "。！？；，、"
	for i, b := range blocks {
		if !strings.ContainsAny(b.Text, marks) {
			continue
		}
		var out strings.Builder
		length := 0
		for at, r := range b.Text {
			out.WriteRune(r)
			next, _ := utf8.DecodeRuneInString(b.Text[at+utf8.RuneLen(r):])
			if length++; unicode.IsSpace(r) {
				length = 0
			} else if length > longWord && strings.ContainsRune(marks, r) && unicode.IsLetter(next) {
				out.WriteByte('\n')
				length = 0
			}
		}
		blocks[i].Text = out.String()
	}
	return blocks
}
