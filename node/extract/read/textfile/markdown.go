package textfile

import (
	"bytes"
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"
	"github.com/yuin/goldmark/v2/util"
	"golang.org/x/net/html/atom"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/office"
)

var (
	tableRule = regexp.MustCompile(`(?m)^ *\|? *:?-+:? *(\| *:?-+:? *)+\|? *$`)
	// bold does not match the asterisks that mask a card number.
	bold = regexp.MustCompile(`(^|[^*\pL\d])\*\*([^*\s](?:[^*\n]*[^*\s])?)\*\*([^*]|$)`)
	// titleLine matches a first line that is a heading, and not "# of items" or a comment above a table.
	titleLine = regexp.MustCompile(`^\s*#{1,6} +[^\s\p{Ll}].*\n *\n|\n\n#{2,6} +\S`)
	// itemNumber captures the number with which a line of a list item ends before the item's content.
	itemNumber = regexp.MustCompile(`(\d+)[.)]\s+$`)
)

// isMarkdown reports whether text has a Markdown heading, table, or bold text. People also type asterisks in plain
// text, so bold text does not count if Markdown would drop or change something else.
func isMarkdown(text string) bool {
	hasBold := bold.MatchString(text[:min(len(text), sampleBytes)])
	return hasMarkdownStructure(text) || hasBold && !signOrPath.MatchString(text)
}

var (
	// signOrPath matches a line that begins with a signed number, and a Windows path.
	signOrPath = regexp.MustCompile(`(?m)^ *(?:\+ +\p{Sc}?\d|- +\p{Sc}?\d+[.,]\d)|\b[A-Z]:\\|\\\\\w`)
	tagName    = regexp.MustCompile(`^<([A-Za-z][A-Za-z\d-]*)[ >]`)
)

// isBracketedText reports whether line begins with words in angle brackets that are not an HTML tag.
func isBracketedText(line []byte) bool {
	m := tagName.FindSubmatch(line)
	return m != nil && atom.Lookup(bytes.ToLower(m[1])) == 0
}

// hasMarkdownStructure reports whether text has a Markdown heading or table.
func hasMarkdownStructure(text string) bool {
	text = text[:min(len(text), sampleBytes)]
	return titleLine.MatchString(text) || tableRule.MatchString(text)
}

// readMarkdown converts GitHub Flavored Markdown. Paragraphs keep their line breaks and spaces, in a monospaced font.
func readMarkdown(source string) (office.Document, error) {
	if isTooIntricate(source) {
		return office.Document{Blocks: office.Plain(source)}, nil
	}
	markdown := parser.New(
		parser.WithExtensions(extension.NewTableParser(), extension.NewStrikethroughParser(), extension.NewTaskListItemParser()),
		parser.WithInlineParsers(util.Prioritized[parser.InlineParser](literalMarks{}, 0)),
	)
	renderer := html.New(
		html.WithExtensions(extension.NewTableHTMLRenderer(), extension.NewStrikethroughHTMLRenderer(), extension.NewTaskListItemHTMLRenderer()),
		html.WithUnsafe(), // the HTML is only read, never served
	)
	input := []byte(footnoteDefinition.ReplaceAllString(source, `\$0`))
	root := markdown.Parse(input)
	keepItemNumbers(root, input)
	page := bytes.NewBufferString("<!doctype html><style>p,li{white-space:pre-wrap}</style>")
	if err := renderer.Render(page, input, root); err != nil {
		return office.Document{}, err
	}
	document, err := office.HTML(page.String())
	document.Blocks = spaceOut(document.Blocks)
	return document, err
}

// footnoteDefinition matches the start of a footnote, which would otherwise be taken for the definition of a link.
var footnoteDefinition = regexp.MustCompile(`(?m)^\[\^[^\]\n]+\]:`)

// isTooIntricate reports whether source has so many marks in one paragraph, or such deep nesting, that the time to
// parse it would grow with their square.
func isTooIntricate(source string) bool {
	const maxPairs, maxPrefix = 100_000_000, 200
	marks, pairs, columns, lines := 0, 0, 0, 0
	for line := range strings.Lines(source) {
		content := strings.TrimLeft(line, " \t>-+*.)0123456789")
		if prefix := line[:len(line)-len(content)]; len(prefix) > maxPrefix && strings.TrimSpace(content) != "" {
			return true
		}
		if strings.TrimSpace(line) == "" {
			columns, lines = 0, 0
		}
		if lines == 0 || strings.HasPrefix(line, "|") && columns > 0 || strings.HasPrefix(line, "- ") || strings.HasPrefix(line, "* ") {
			marks = 0
		}
		if lines++; strings.Contains(line, "|") && tableRule.MatchString(line) {
			columns = max(columns, strings.Count(line, "|"))
		}
		for _, c := range []byte(line) {
			if strings.IndexByte("*_~[]<`", c) >= 0 {
				marks, pairs = marks+1, pairs+marks
			}
		}
		if pairs += 100 * columns; pairs > maxPairs { // a short row is filled with empty cells
			return true
		}
	}
	return false
}

// literalMarks is an inline parser that keeps asterisks and tildes as text where they are no emphasis: between digits,
// as in 10*20*30 and 5~10, and where they mask a number. It also keeps words in angle brackets.
type literalMarks struct{}

// Trigger implements parser.InlineParser.
func (literalMarks) Trigger() []byte { return []byte("*~<") }

// Parse implements parser.InlineParser.
func (literalMarks) Parse(_ ast.Node, block text.Reader, _ parser.Context) ast.Node {
	line, segment := block.PeekLine()
	if line[0] == '<' && !isBracketedText(line) {
		return nil
	}
	rest := bytes.TrimLeft(line, string(line[:1]))
	length := len(line) - len(rest)
	betweenDigits := unicode.IsDigit(block.PrecedingCharacter()) && len(rest) > 0 && unicode.IsDigit(rune(rest[0]))
	if isEmphasis := line[0] == '*' && length <= 3 && !betweenDigits; isEmphasis || line[0] == '~' && length == 2 {
		return nil
	}
	block.Advance(length)
	return ast.NewText(text.NewSingleLineValueFromSegment(segment.WithStop(segment.Start+length), block.Decoder())) // the following text joins this node
}

// keepItemNumbers gives the items of numbered lists the numbers in source, unless these are all the same. Markdown would
// count them anew, but they may be the days of dates, or clauses to which the text refers.
func keepItemNumbers(root ast.Node, source []byte) {
	const maxMarkerBytes = 16
	for n := root.FirstChild(); n != nil; n = n.NextSibling() {
		if _, isBlock := n.(ast.BlockNode); isBlock {
			keepItemNumbers(n, source)
		}
		list, ok := root.(*ast.List)
		content, hasContent := n.FirstChild().(ast.BlockNode)
		if !ok || !list.IsOrdered() || !hasContent || len(content.Source()) == 0 {
			continue
		}
		start := content.Source()[0].Start
		if m := itemNumber.FindSubmatch(source[max(0, start-maxMarkerBytes):start]); m != nil && string(m[1]) != strconv.Itoa(list.Start) {
			n.SetAttribute("value", text.NewMultiLineValue(string(m[1]), text.IdentityDecoder))
		}
	}
}

// spaceOut returns blocks as they stand in a Markdown file: with monospaced text, and with empty lines between them.
func spaceOut(blocks []office.Block) (out []office.Block) {
	const characterWidth = 5.4 // points
	emptyLine := office.Plain("")[0]
	for i, b := range blocks {
		if i > 0 && (b.Kind != doc.BlockListItem || blocks[i-1].Kind != doc.BlockListItem) {
			out = append(out, emptyLine)
		}
		switch b.Kind {
		case doc.BlockHeading:
			b.Size = float64(max(11, 18-2*b.Level))
		case doc.BlockListItem:
			b.Indent = characterWidth * float64(len([]rune(b.Marker))+2*min(b.Level, 10)-1)
			fallthrough
		case doc.BlockParagraph:
			b.Text, b.Fixed, b.Size = strings.TrimRight(b.Text, "\n"), true, emptyLine.Size
		}
		out = append(out, b)
	}
	return out
}
