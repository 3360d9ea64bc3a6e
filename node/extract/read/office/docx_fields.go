package office

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/read/markup"
)

// A complex field consists of a begin mark, an instruction, an optional separator with a result, and an end mark. Word
// displays only the result. An instruction may contain ordinary text and other fields, and may span paragraphs.

// openField is a field whose end mark has not been reached yet.
type openField struct {
	firstCandidate int  // index in instructionFinder.candidates at which the instruction begins
	hasResult      bool // the separator has been passed
}

// instructionFinder finds the content inside the field instructions of one story, such as the body or a text box.
type instructionFinder struct {
	open []openField
	// candidates holds the children of runs in unfinished instructions. If an instruction never ends, they are kept, so
	// that a stray begin mark does not hide the rest of the document.
	candidates   []*markup.Node
	instructions int // number of fields in open without a result
	hidden       map[*markup.Node]bool
}

// dropInstructionContent removes the text, drawings and nested fields inside the field instructions of a part.
func dropInstructionContent(part *markup.Node) {
	f := instructionFinder{hidden: map[*markup.Node]bool{}}
	if f.walk(part); len(f.hidden) > 0 {
		removeNodes(part, f.hidden)
	}
}

func (f *instructionFinder) walk(n *markup.Node) {
	for k := range n.At("*") {
		switch {
		case isWordMetadata(k.Name):
		case k.Name == "fldChar":
			f.passMark(k)
		case k.Name == "txbxContent", k.Name == "footnote", k.Name == "endnote":
			story := instructionFinder{hidden: f.hidden}
			story.walk(k)
		default:
			isOwnInstruction := k.Name == "instrText" && f.instructions == 1 && !f.open[len(f.open)-1].hasResult
			if f.instructions > 0 && (n.Name == "r" || k.Name == "fldSimple" || k.Name == "oMath") && !isOwnInstruction {
				f.candidates = append(f.candidates, k)
			}
			f.walk(k)
		}
	}
}

// passMark processes a fldChar element. The marks of a field inside an instruction are content of that instruction.
func (f *instructionFinder) passMark(mark *markup.Node) {
	kind := mark.Attr("fldCharType")
	if last := len(f.open) - 1; last >= 0 && (kind == "separate" || kind == "end") {
		if field := &f.open[last]; !field.hasResult {
			for _, k := range f.candidates[field.firstCandidate:] {
				f.hidden[k] = true
			}
			f.candidates, field.hasResult = f.candidates[:field.firstCandidate], true
			f.instructions--
		}
		if kind == "end" {
			f.open = f.open[:last]
		}
	}
	if f.instructions > 0 {
		f.candidates = append(f.candidates, mark)
	}
	if kind == "begin" {
		f.open = append(f.open, openField{firstCandidate: len(f.candidates)})
		f.instructions++
	}
}

// removeNodes removes the given descendants of n.
func removeNodes(n *markup.Node, unwanted map[*markup.Node]bool) {
	n.Kids = slices.DeleteFunc(n.Kids, func(k *markup.Node) bool { return unwanted[k] })
	for _, k := range n.Kids {
		removeNodes(k, unwanted)
	}
}
