package office

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/markup"
)

// isOn reports whether a Word or Excel property that is either on or off is present and on.
func isOn(n *markup.Node) bool { return n != nil && (n.Attr("val") == "" || isTrue(n.Attr("val"))) }

// wordFormat returns the formatting in the run properties of Word or Excel, or in an Excel font.
func wordFormat(properties *markup.Node) (f textFormat) {
	for k := range properties.At("*") {
		switch k.Name {
		case "b":
			f.set(doc.StyleBold, isOn(k))
		case "i":
			f.set(doc.StyleItalic, isOn(k))
		case "strike", "dstrike":
			f.set(doc.StyleStruck, isOn(k) || f.style&doc.StyleStruck != 0)
		case "vertAlign":
			f.set(doc.StyleRaised, k.Attr("val") == "superscript")
		case "vanish":
			f.hidden, f.mentionsHidden = isOn(k), true
		}
	}
	return f
}

// wordStyle is a paragraph or character style, including what it inherits.
type wordStyle struct {
	format      textFormat
	heading     int    // level from 1, or 0
	list        string // ID of the numbering
	listLevel   int    // from 0
	shadesCells bool   // of a table style
	breaksPage  bool   // the paragraph begins a page
}

// withProperties returns s overridden by the outline level, the shading and the numbering in a pPr element.
func (s wordStyle) withProperties(n *markup.Node) wordStyle {
	const bodyText = 9 // the outline level of text that is no heading
	if level := n.First("outlineLvl"); level != nil {
		s.heading = (min(max(level.Int("val"), 0), bodyText) + 1) % (bodyText + 1)
	}
	if level := n.First("numPr/ilvl"); level != nil {
		s.listLevel = min(max(level.Int("val"), 0), maxListLevels-1)
	}
	s.format.ground = cmp.Or(wordShading(n), s.format.ground)
	if before := n.First("pageBreakBefore"); before != nil {
		s.breaksPage = isOn(before)
	}
	s.list = cmp.Or(n.First("numPr/numId").Attr("val"), s.list)
	return s
}

// wordStyles holds the styles of a Word document by ID.
type wordStyles struct {
	declared map[string]*markup.Node
	resolved map[string]wordStyle
}

func newWordStyles(part *markup.Node) wordStyles {
	s := wordStyles{map[string]*markup.Node{}, map[string]wordStyle{}}
	for n := range part.At("styles/style") {
		s.declared[n.Attr("styleId")] = n
	}
	return s
}

// resolve returns the style with the given ID. depth is the number of styles that are being resolved.
func (s wordStyles) resolve(id string, depth int) wordStyle {
	style, known := s.resolved[id]
	if known || id == "" || depth > maxStyleDepth {
		return style
	}
	n := s.declared[id]
	style = s.resolve(n.First("basedOn").Attr("val"), depth+1)
	// The names of built-in styles are English in every language.
	name := strings.ToLower(cmp.Or(n.First("name").Attr("val"), id))
	if digit := strings.TrimSpace(strings.TrimPrefix(name, "heading")); name == "title" {
		style.heading = 1
	} else if digit != name && len(digit) == 1 {
		style.heading, _ = strconv.Atoi(digit) // 0 for another character
	}
	style = style.withProperties(n.First("pPr"))
	style.format = style.format.with(wordRunFormat(n.First("rPr")))
	style.shadesCells = style.shadesCells || hasDescendant(n, "shd")
	s.resolved[id] = style
	return style
}

// wordNumberings maps Word's number formats to the first numbers that formatOrdinal expects.
var wordNumberings = map[string]string{
	"decimal": "1", "decimalZero": "01", "lowerLetter": "a", "upperLetter": "A", "lowerRoman": "i", "upperRoman": "I",
}

// wordLevel defines one level of a list.
type wordLevel struct {
	format, text string // text has placeholders such as %1 for the number at each level
	start        int
	allDecimal   bool
	restart      bool // the list's next item at this level has the number start
}

// wordList is a numbering to which paragraphs refer. Lists with the same definition share their counter.
type wordList struct {
	levels  [maxListLevels]wordLevel
	counter *listCounter
}

// wordNumbering holds the lists of a Word document by ID.
type wordNumbering map[string]*wordList

func newWordNumbering(part *markup.Node, styles wordStyles) wordNumbering {
	const maxLists = 50_000
	definitions, links, definitionOf := map[string]*wordList{}, map[string]string{}, map[string]string{}
	for n := range part.At("numbering/abstractNum") {
		if len(definitions) == maxLists {
			break
		}
		list := &wordList{counter: &listCounter{}}
		for level := range n.At("lvl") {
			list.define(level)
		}
		definitions[n.Attr("abstractNumId")], links[n.Attr("abstractNumId")] = list, n.First("numStyleLink").Attr("val")
	}
	for n := range part.At("numbering/num") {
		definitionOf[n.Attr("numId")] = n.First("abstractNumId").Attr("val")
	}
	lists := wordNumbering{}
	for n := range part.At("numbering/num") {
		id := definitionOf[n.Attr("numId")]
		if link := links[id]; link != "" {
			id = definitionOf[styles.resolve(link, 0).list]
		}
		if definitions[id] == nil || len(lists) == maxLists {
			continue
		}
		list := *definitions[id]
		for override := range n.At("lvlOverride") {
			list.define(override.First("lvl"))
			if i, start := override.Int("ilvl"), override.First("startOverride"); start != nil && i >= 0 && i < maxListLevels {
				list.levels[i].start, list.levels[i].restart = start.Int("val"), true
			}
		}
		lists[n.Attr("numId")] = &list
	}
	return lists
}

// define sets the level that the lvl element n describes.
func (l *wordList) define(n *markup.Node) {
	if i := n.Int("ilvl"); n != nil && i >= 0 && i < maxListLevels {
		l.levels[i] = wordLevel{
			format: n.First("numFmt").Attr("val"), text: cleanMarker(n.First("lvlText").Attr("val")),
			start: n.First("start").Int("val"), allDecimal: isOn(n.First("isLgl")),
		}
	}
}

// next counts a paragraph of the given style, and returns its marker and its depth from 1. The marker is empty if the
// paragraph is not in a list.
func (lists wordNumbering) next(style wordStyle) (marker string, depth int) {
	list := lists[style.list]
	if list == nil {
		return "", 0
	}
	level := &list.levels[style.listLevel]
	if level.restart {
		list.counter.started[style.listLevel], level.restart = false, false
	}
	list.counter.advance(style.listLevel, level.start)
	if marker = level.text; level.format == "bullet" {
		marker = bullet
	}
	for i, l := range list.levels[:style.listLevel+1] {
		number := formatOrdinal(list.counter.number(i, l.start), wordNumberings[l.format])
		if l.format == "none" {
			number = ""
		} else if level.allDecimal {
			number = strconv.Itoa(list.counter.numbers[i])
		}
		marker = strings.ReplaceAll(marker, "%"+strconv.Itoa(i+1), number)
	}
	if marker = cleanMarker(marker); marker == "" {
		return "", 0
	}
	return marker, style.listLevel + 1
}

// wordNotes holds the footnotes or the endnotes of a Word document.
type wordNotes struct {
	part    *markup.Node
	uncited map[string]*markup.Node // by ID
	cited   []wordNote
	first   string // see formatOrdinal
	next    int
}

type wordNote struct {
	mark    string
	content *markup.Node
}

// newWordNotes returns the notes in part. They are numbered as the section or else the document specifies, and by
// default from first.
func newWordNotes(part *markup.Node, first string, section, document *markup.Node) *wordNotes {
	notes := &wordNotes{
		part:    part,
		uncited: map[string]*markup.Node{},
		first:   cmp.Or(wordNumberings[cmp.Or(section.First("numFmt"), document.First("numFmt")).Attr("val")], first),
		next:    max(cmp.Or(section.First("numStart"), document.First("numStart")).Int("val"), 1),
	}
	for n := range part.At("*") {
		notes.uncited[n.Attr("id")] = n
	}
	return notes
}

// cite returns the mark of the note to which the element reference refers. The mark is empty if the author has typed
// it as ordinary text.
func (notes *wordNotes) cite(reference *markup.Node) (mark string) {
	content := notes.uncited[reference.Attr("id")]
	if content == nil {
		return ""
	}
	if delete(notes.uncited, reference.Attr("id")); !isTrue(reference.Attr("customMarkFollows")) {
		mark = formatOrdinal(notes.next, notes.first)
		notes.next++
	}
	notes.cited = append(notes.cited, wordNote{mark, content})
	return mark
}
