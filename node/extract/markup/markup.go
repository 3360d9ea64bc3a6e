// Package markup reads XML into trees of bounded size, and finds elements in them by their paths.
//
// Names are without their prefixes: w:p is p. Entities other than XML's own five are errors, so
// nothing outside the file is opened and nothing grows.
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

// Limits bound what is read of one file.
type Limits struct {
	Elements int
	Depth    int
	Text     int // bytes
}

// mostHeld bounds the elements that are in memory at once, whatever the limits allow.
const mostHeld = 2_000_000

// ErrLimits says that a file is over its limits.
var ErrLimits = errors.New("the XML is too large or nested too deeply")

// Node is an element with what is in it. All methods take a nil Node for an empty one.
type Node struct {
	Name, Space string
	Text        string // before its first child
	Tail        string // behind its end, before the next element begins or ends
	Kids        []*Node
	attrs       []xml.Attr
}

// Read gives a node without a name whose children are the outermost elements of a file.
func Read(d *xml.Decoder, l Limits) (*Node, error) { return Stream(d, l, "", nil) }

// Stream is Read for long files: each element of the given name is handed to see when it ends, and is not kept.
func Stream(d *xml.Decoder, l Limits, name string, see func(*Node) error) (*Node, error) {
	open, held := []*Node{{}}, []int{0} // held: the elements in memory up to the end of each open one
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
			text, l.Text = append(text, t...), l.Text-len(t)
		case xml.StartElement:
			text, l.Elements = n.write(text), l.Elements-1
			open, held = append(open, &Node{Name: t.Name.Local, Space: t.Name.Space, attrs: t.Attr}), append(held, held[last]+1)
		case xml.EndElement:
			if text = n.write(text); n.Name != name {
				open[last-1].Kids, held[last-1] = append(open[last-1].Kids, n), held[last]
			} else if err := see(n); err != nil {
				return nil, err
			}
			open, held = open[:last], held[:last]
		}
		if l.Text < 0 || l.Elements < 0 || len(open)-1 > l.Depth || held[len(held)-1] > mostHeld {
			return nil, ErrLimits
		}
	}
}

// write puts text behind all that n holds so far, and gives the empty buffer back.
func (n *Node) write(text []byte) []byte {
	if len(n.Kids) == 0 {
		n.Text = string(text)
	} else {
		n.Kids[len(n.Kids)-1].Tail = string(text)
	}
	return text[:0]
}

// At gives the elements at a path below n: names between slashes, each one or several alternatives
// between bars. A star stands for any name.
func (n *Node) At(path string) iter.Seq[*Node] {
	return func(yield func(*Node) bool) { n.walk(path, yield) }
}

func (n *Node) walk(path string, yield func(*Node) bool) bool {
	if n == nil {
		return true
	}
	step, rest, deeper := strings.Cut(path, "/")
	for _, k := range n.Kids {
		if oneOf(step, k.Name) && (deeper && !k.walk(rest, yield) || !deeper && !yield(k)) {
			return false
		}
	}
	return true
}

func oneOf(alternatives, name string) bool {
	for one := range strings.SplitSeq(alternatives, "|") {
		if one == name || one == "*" {
			return true
		}
	}
	return false
}

// All gives the elements at several paths, those of the first path first.
func (n *Node) All(paths ...string) (out []*Node) {
	for _, path := range paths {
		out = slices.AppendSeq(out, n.At(path))
	}
	return out
}

// First gives the first element at a path, or nil.
func (n *Node) First(path string) *Node {
	for k := range n.At(path) {
		return k
	}
	return nil
}

// Str gives the value of the first element at a path that has one.
func (n *Node) Str(path string) string {
	for k := range n.At(path) {
		if s := k.Value(); s != "" {
			return s
		}
	}
	return ""
}

// Value gives the text of n without blanks at its ends.
func (n *Node) Value() string {
	if n == nil {
		return ""
	}
	return strings.TrimSpace(n.Text)
}

// Attr gives an attribute without blanks at its ends, "" when there is none.
func (n *Node) Attr(name string) string {
	if n == nil {
		return ""
	}
	for _, a := range n.attrs {
		if a.Name.Local == name {
			return strings.TrimSpace(a.Value)
		}
	}
	return ""
}

// Int gives an attribute as a number, 0 when it is none.
func (n *Node) Int(name string) int {
	i, _ := strconv.Atoi(n.Attr(name))
	return i
}
