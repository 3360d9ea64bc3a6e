package office

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// pageKind is a set of a sheet's pages that may have their own header and footer. The values are the suffixes with
// which Excel names their pictures.
type pageKind string

const (
	firstPage  pageKind = "FIRST"
	evenPages  pageKind = "EVEN"
	otherPages pageKind = ""
)

// marginCodes are a page header and footer in Excel's notation, such as "&LAcme Ltd&RPage &P".
type marginCodes struct{ header, footer string }

// kindOfPage returns the kind of the 1-based page n.
func (l sheetLayout) kindOfPage(n int) pageKind {
	if _, differs := l.margins[firstPage]; differs && n == 1 {
		return firstPage
	}
	if _, differs := l.margins[evenPages]; differs && n%2 == 0 {
		return evenPages
	}
	return otherPages
}

// printField stands for a page number, the time of printing or the file's name, none of which the file stores.
const printField = "\x00"

var (
	marginTokens = regexp.MustCompile(`(?s)&"[^"]*"|&K[\dA-Fa-f+-]{6}|&\d{1,3}|&P[+-]\d+|&.?|[^&]+`)
	// onlyPrintFields matches a text such as "Page &P of &N" in any language.
	onlyPrintFields = regexp.MustCompile(`^[\pP ]*(?:\pL\p{Ll}*)?[\pP ]*(?:\x00[\pP\s]*\p{Ll}{0,3} *)+$`)
)

// convertMargin returns the left, centre and right parts of a page header or footer. picture returns the image of the
// part with the given letter.
func (c *sheetConverter) convertMargin(code, sheetName string, picture func(part string) []Block) (out []Block) {
	var text styledText
	var font textFormat
	part := "C"
	flush := func() {
		b := text.paragraph(Block{Kind: doc.BlockParagraph, Align: Align(strings.Index("LCR", part))})
		c.HiddenWords += text.hiddenWords()
		isDefault := onlyPrintFields.MatchString(b.Text) || b.Text == sheetName && strings.Contains(code, "&A")
		if b.Text = strings.ReplaceAll(b.Text, printField, " "); !isDefault && strings.TrimSpace(b.Text) != "" {
			out = append(out, b)
		}
		text, font = styledText{}, textFormat{}
	}
	for _, token := range marginTokens.FindAllString(code, -1) {
		switch command, isCommand := strings.CutPrefix(token, "&"); {
		case !isCommand || command == "&" || command == "":
			text.writeFormatted(command, font)
		case strings.Contains("LCR", command):
			flush()
			part = command
		case command == "A" && c.size.add(len(sheetName)):
			text.writeFormatted(sheetName, font)
		case command == "G":
			out = append(out, picture(part)...)
		case strings.Contains("PNDTFZ", command[:1]):
			text.write(printField, 0)
		default:
			font.applyMarginCommand(command)
		}
	}
	flush()
	return out
}

// marginStyles maps the commands that turn a style on or off to that style.
var marginStyles = map[string]doc.TextStyle{
	"B": doc.StyleBold, "I": doc.StyleItalic, "S": doc.StyleStruck, "X": doc.StyleRaised,
}

// applyMarginCommand applies a formatting command of a page header, without its ampersand.
func (f *textFormat) applyMarginCommand(command string) {
	switch size, err := strconv.Atoi(command); {
	case err == nil:
		f.size = float64(size)
	case command[0] == '"':
		f.font, _, _ = strings.Cut(strings.Trim(command, `"`), ",")
	case command == "K00+000": // the theme's background
		f.ink = colour.White
	case command[0] == 'K':
		f.ink = colour.Parse(command[1:])
	case command == "Y": // lowered
		f.set(doc.StyleRaised, false)
	default:
		f.style ^= marginStyles[command]
	}
}
