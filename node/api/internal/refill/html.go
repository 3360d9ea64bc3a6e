package refill

import (
	"bytes"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// listForms returns the forms below root that use POST.
func listForms(root *html.Node) []form {
	var forms []form
	for n := range root.Descendants() {
		if isElement(n, "form") && strings.EqualFold(attr(n, "method"), "post") {
			forms = append(forms, form{node: n, hidden: url.Values{}})
		}
	}
	byNode, byID := map[*html.Node]*form{}, map[string]*form{}
	for i, f := range forms {
		byNode[f.node], byID[attr(f.node, "id")] = &forms[i], &forms[i]
	}
	for n := range root.Descendants() {
		if !isElement(n, "input", "select", "textarea", "button") {
			continue
		}
		var owner *form
		isSubmitted := !hasAttr(n, "disabled")
		for ancestor := range n.Ancestors() {
			isSubmitted = isSubmitted && !isElement(ancestor, "template") && !hasAttr(ancestor, "disabled")
			if f := byNode[ancestor]; f != nil {
				owner = f
			}
		}
		if id := attr(n, "form"); id != "" {
			owner = byID[id]
		}
		if owner != nil && isSubmitted {
			owner.addControl(n)
		}
	}
	return forms
}

// addControl adds an enabled control to f.
func (f *form) addControl(n *html.Node) {
	switch name := attr(n, "name"); {
	case n.Data == "button":
		f.buttons = append(f.buttons, n)
	case name == "":
	case attr(n, "type") == "hidden":
		f.hidden.Add(name, attr(n, "value"))
	default:
		f.inputs = append(f.inputs, n)
	}
}

// isElement reports whether n is an element with one of the tags.
func isElement(n *html.Node, tags ...string) bool {
	return n.Type == html.ElementNode && slices.Contains(tags, n.Data)
}

// newElement returns an element with the given text. attributes alternates between names and values.
func newElement(tag, content string, attributes ...string) *html.Node {
	n := &html.Node{Type: html.ElementNode, Data: tag}
	for pair := range slices.Chunk(attributes, 2) {
		setAttr(n, pair[0], pair[1])
	}
	n.AppendChild(&html.Node{Type: html.TextNode, Data: content})
	return n
}

func findAttr(n *html.Node, name string) int {
	return slices.IndexFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name })
}

func hasAttr(n *html.Node, name string) bool { return findAttr(n, name) >= 0 }

func attr(n *html.Node, name string) string {
	if i := findAttr(n, name); i >= 0 {
		return n.Attr[i].Val
	}
	return ""
}

func setAttr(n *html.Node, name, value string) {
	if i := findAttr(n, name); i >= 0 {
		n.Attr[i].Val = value
		return
	}
	n.Attr = append(n.Attr, html.Attribute{Key: name, Val: value})
}

// setFlag adds or removes a Boolean attribute, and reports whether that has changed n.
func setFlag(n *html.Node, name string, isSet bool) bool {
	i := findAttr(n, name)
	switch {
	case isSet == (i >= 0):
		return false
	case isSet:
		setAttr(n, name, "")
	default:
		n.Attr = slices.Delete(n.Attr, i, i+1)
	}
	return true
}

// text returns the text below n.
func text(n *html.Node) string {
	var out strings.Builder
	for child := range n.Descendants() {
		if child.Type == html.TextNode {
			out.WriteString(child.Data)
		}
	}
	return out.String()
}

func render(root *html.Node) ([]byte, bool) {
	var out bytes.Buffer
	err := html.Render(&out, root)
	return out.Bytes(), err == nil
}
