package office

import (
	"cmp"
	"maps"

	"github.com/recto-edge/recto/node/extract/read/markup"
)

// readSections parses the headers and footers to which the sections of body refer. It returns the first section, and
// sets r.sectionAfter.
func (r *wordReader) readSections(body, settings *markup.Node, links []relation) (first *section) {
	hasEvenPages := isOn(settings.First("settings/evenAndOddHeaders"))
	var previous *markup.Node
	inherited := map[string]*markup.Node{}
	all := childrenNamed(body, "sectPr", "p|pPr|sdt|sdtContent|customXml|ins")
	if len(all) == 0 { // the file does not state which parts are in use
		for _, side := range []string{"header", "footer"} {
			inherited["default "+side+"Reference"] = r.loadPart(relatedPart(links, side, "word/"+side+"1.xml"))
		}
	}
	if body.First("sectPr") == nil {
		all = append(all, nil) // the last section has default properties
	}
	for _, properties := range all {
		parts := maps.Clone(inherited)
		for reference := range properties.At("headerReference|footerReference") {
			if kind := cmp.Or(reference.Attr("type"), "default"); kind == "default" || kind == "first" || kind == "even" {
				parts[kind+" "+reference.Name] = r.loadPart(r.links[reference.Attr("id")])
			}
		}
		s := &section{firstNumber: properties.First("pgNumType").Int("start")}
		s.margins = func(index, number int) [2]*markup.Node {
			kind := "default"
			if index == 0 && isOn(properties.First("titlePg")) {
				kind = "first"
			} else if hasEvenPages && number%2 == 0 {
				kind = "even"
			}
			return [2]*markup.Node{parts[kind+" headerReference"], parts[kind+" footerReference"]}
		}
		switch start := properties.First("type").Attr("val"); {
		case first == nil:
			first = s
		case start == "continuous" || start == "nextColumn":
			r.sectionAfter[previous] = []Block{{section: s}}
		default:
			r.sectionAfter[previous] = []Block{pageBreak(), {section: s}}
		}
		previous, inherited = properties, parts
	}
	return first
}

// loadPart returns the root element of a part with text, or nil, and records the part's relationships.
func (r *wordReader) loadPart(name string) *markup.Node {
	if root, ok := r.parts[name]; ok || r.err != nil {
		return root
	}
	tree, err := r.pkg.parsePart(name)
	links, linkErr := r.pkg.relations(name)
	root := tree.First("*")
	r.parts[name], r.linksOf[root], r.err = root, targetsByID(links), cmp.Or(err, linkErr)
	dropInstructionContent(root)
	r.noteDrawings(root)
	if root != nil && !r.loaded.add(measureNode(root)+elementSize*len(links)) {
		r.err = errExpansion
	}
	return root
}

func targetsByID(links []relation) map[string]string {
	targets := map[string]string{}
	for _, l := range links {
		targets[l.id] = l.target
	}
	return targets
}

// convertMargin converts a header or a footer.
func (r *wordReader) convertMargin(root *markup.Node) []Block {
	r.links, r.inMargin = r.linksOf[root], true
	return r.appendBlocks(nil, root)
}
