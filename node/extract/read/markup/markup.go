// Package markup parses XML into trees of bounded size and finds elements by path.
//
// Names have no namespace prefix: w:p is p. Entities other than the five predefined ones are errors, so no
// external file is opened and no entity expands.
package markup

import (
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
	"strconv"
	"strings"
)

// Limits restricts the size of one XML file.
type Limits struct {
	Elements int
	Depth    int
	Text     int // bytes
}

// maxElementsInMemory limits the elements held in memory at once, regardless of Limits.
const maxElementsInMemory = 2_000_000

// ErrLimits is returned for a file that exceeds its limits.
var ErrLimits = errors.New("the XML is too large or nested too deeply")

// ErrDepth and ErrText match ErrLimits, and identify the limit. They have the same message.
var (
	ErrDepth = fmt.Errorf("%w", ErrLimits)
	ErrText  = fmt.Errorf("%w", ErrLimits)
)

// Node is an XML element and its content. All methods treat a nil Node as empty.
type Node struct {
	Name, Space string
	Text        string // text before the first child
	Tail        string // text after the end tag, up to the next tag
	Kids        []*Node
	attrs       []xml.Attr
}

// Read parses an XML file and returns an unnamed node whose children are the file's top-level elements.
func Read(d *xml.Decoder, limits Limits) (*Node, error) { return Stream(d, limits, "", nil) }

// Stream parses an XML file like Read, but passes each element with the given name to visit as soon as it ends,
// and does not keep it in the returned tree. It is meant for large files.
func Stream(d *xml.Decoder, limits Limits, name string, visit func(*Node) error) (*Node, error) {
	return StreamWithin(d, limits, name, func(n *Node, _ []*Node) error { return visit(n) })
}

// StreamWithin is like Stream, but also passes the ancestors of each element, beginning with the root element. An
// ancestor has only the children that have already ended.
func StreamWithin(d *xml.Decoder, limits Limits, name string, visit func(n *Node, ancestors []*Node) error) (*Node, error) {
	open, held := []*Node{{}}, []int{0} // held: elements in memory, up to and including each open element
	var text []byte
	for {
		t, err := d.Token()
		if errors.Is(err, io.EOF) {
			return open[0], nil
		}
		if err != nil {
			return nil, fmt.Errorf("read xml: %w", err)
		}
		last := len(open) - 1
		switch n := open[last]; t := t.(type) {
		case xml.CharData:
			text, limits.Text = append(text, t...), limits.Text-len(t)
		case xml.StartElement:
			text, limits.Elements = n.flushText(text), limits.Elements-1
			open, held = append(open, &Node{Name: t.Name.Local, Space: t.Name.Space, attrs: t.Attr}), append(held, held[last]+1)
		case xml.EndElement:
			if text = n.flushText(text); n.Name != name {
				open[last-1].Kids, held[last-1] = append(open[last-1].Kids, n), held[last]
			} else if err := visit(n, open[1:last]); err != nil {
				return nil, err
			}
			open, held = open[:last], held[:last]
		}
		switch {
		case limits.Text < 0:
			return nil, ErrText
		case len(open)-1 > limits.Depth:
			return nil, ErrDepth
		case limits.Elements < 0 || held[len(held)-1] > maxElementsInMemory:
			return nil, ErrLimits
		}
	}
}

// flushText stores text as the Text of n, or as the Tail of its last child, and returns the emptied buffer.
func (n *Node) flushText(text []byte) []byte {
	if len(n.Kids) == 0 {
		n.Text = string(text)
	} else {
		n.Kids[len(n.Kids)-1].Tail = string(text)
	}
	return text[:0]
}

// At returns the elements at a slash-separated path below n. Each step is a name, several names separated by "|",
// or "*" for any name.
func (n *Node) At(path string) iter.Seq[*Node] {
	return func(yield func(*Node) bool) { n.walk(path, yield) }
}

// walk calls yield for each element at path below n, and reports whether to continue.
func (n *Node) walk(path string, yield func(*Node) bool) bool {
	if n == nil {
		return true
	}
	step, rest, deeper := strings.Cut(path, "/")
	for _, k := range n.Kids {
		if matchesStep(step, k.Name) && (deeper && !k.walk(rest, yield) || !deeper && !yield(k)) {
			return false
		}
	}
	return true
}

// matchesStep reports whether name matches one of the "|"-separated alternatives of a path step.
func matchesStep(alternatives, name string) bool {
	for one := range strings.SplitSeq(alternatives, "|") {
		if one == name || one == "*" {
			return true
		}
	}
	return false
}

// All returns the elements at each of paths, in the order of the paths.
func (n *Node) All(paths ...string) (out []*Node) {
	for _, path := range paths {
		out = slices.AppendSeq(out, n.At(path))
	}
	return out
}

// First returns the first element at path, or nil.
func (n *Node) First(path string) *Node {
	for k := range n.At(path) {
		return k
	}
	return nil
}

// Str returns the first non-empty Value among the elements at path, or "".
func (n *Node) Str(path string) string {
	for k := range n.At(path) {
		if s := k.Value(); s != "" {
			return s
		}
	}
	return ""
}

// Value returns the text of n without surrounding white space.
func (n *Node) Value() string {
	if n == nil {
		return ""
	}
	return strings.TrimSpace(n.Text)
}

// Attr returns the named attribute without surrounding white space, or "" if it is missing.
func (n *Node) Attr(name string) string { return strings.TrimSpace(n.RawAttr(name)) }

// RawAttr returns the named attribute with its white space, or "" if it is missing.
func (n *Node) RawAttr(name string) string {
	if n == nil {
		return ""
	}
	for _, a := range n.attrs {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

// HasAttr reports whether n has the named attribute, even if it is empty.
func (n *Node) HasAttr(name string) bool {
	return n != nil && slices.ContainsFunc(n.attrs, func(a xml.Attr) bool { return a.Name.Local == name })
}

// Int returns the named attribute as an integer, or 0 if it is missing or not a number.
func (n *Node) Int(name string) int {
	i, _ := strconv.Atoi(n.Attr(name))
	return i
}
