package office

import (
	"cmp"
	"strconv"

	"golang.org/x/net/html"

	"github.com/recto-edge/recto/node/extract/read/office/cascade"
)

// htmlList is the state of the innermost list.
type htmlList struct {
	depth, next, step int
	first             string // see formatOrdinal; empty for bullets
}

// startList returns the state at the beginning of the list e.
func (w *htmlConverter) startList(e element) htmlList {
	list := htmlList{depth: w.list.depth + 1, next: 1, step: 1}
	if e.Data != "ol" {
		return list
	}
	kind, _ := cascade.Attribute(e.Node, "type")
	if list.first = cmp.Or(kind, "1"); e.has("reversed") {
		list.next, list.step = 0, -1
		for n := range e.ChildNodes() {
			if n.Type == html.ElementNode && n.Data == "li" {
				list.next++
			}
		}
	}
	if start, err := strconv.Atoi(e.attribute("start")); err == nil {
		list.next = start
	}
	return list
}

// listStyles maps the values of list-style-type to the first numbers that formatOrdinal expects.
var listStyles = map[string]string{
	"decimal": "1", "decimal-leading-zero": "01", "lower-alpha": "a", "lower-latin": "a", "upper-alpha": "A", "upper-latin": "A",
	"lower-roman": "i", "upper-roman": "I", "disc": "", "circle": "", "square": "",
}

// nextMarker counts the list item e and returns its bullet or number, which is empty if a style removes it.
func (l *htmlList) nextMarker(e element) string {
	if value, err := strconv.Atoi(e.attribute("value")); err == nil {
		l.next = value
	}
	number := l.next
	l.next += l.step
	first, known := listStyles[e.style.ListStyle]
	if !known {
		first = l.first
	}
	switch {
	case e.style.ListStyle == "none" || e.style.Display != "" && e.style.Display != "list-item":
		return ""
	case first == "":
		return bullet
	}
	return formatOrdinal(number, first) + "."
}
