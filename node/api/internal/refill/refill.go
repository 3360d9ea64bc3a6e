// Package refill puts the values of a refused form back into the page that shows the form again.
//
// It works on the rendered HTML, so no template or handler has to carry the input, and none can forget a control.
// Passwords and one-time codes are never sent back. The form gets the attribute data-unsaved, so that the page asks
// before it is left.
package refill

import (
	"bytes"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// Submission is a form as a browser has sent it.
type Submission struct {
	Path   string // the address to which the form was sent, without its query
	Values url.Values
}

// Fill returns page with the submitted values in the form, and with the form's dialog open. It reports false if page
// has no such form, or if the form has nothing to enter.
func (s Submission) Fill(page []byte) ([]byte, bool) {
	root, err := html.Parse(bytes.NewReader(page))
	if err != nil {
		return nil, false
	}
	candidates := s.findForms(root)
	if len(candidates) > 1 { // one for each row of a list
		candidates = slices.DeleteFunc(candidates, s.isAboutAnotherObject)
	}
	f, ok := s.chooseForm(candidates)
	if !ok {
		return nil, false
	}
	s.fillControls(f)
	setFlag(f.node, "data-unsaved", true)
	reveal(root, f)
	return render(root)
}

// FillWithError is like Fill for a page that was loaded from address and does not show the error yet. It adds message
// above the form. It reports false if the form's hidden values have changed, for example to a newer revision.
func (s Submission) FillWithError(page []byte, address, message string) ([]byte, bool) {
	root, err := html.Parse(bytes.NewReader(page))
	if err != nil {
		return nil, false
	}
	f, ok := s.chooseForm(slices.DeleteFunc(s.findForms(root), s.isAboutAnotherObject))
	if !ok {
		return nil, false
	}
	s.fillControls(f)
	setFlag(f.node, "data-unsaved", true)
	// Without data-still, the page's next live update would remove the input and the error.
	notice := newElement("p", message, "class", "notice bad", "role", "alert", "data-reload", address, "data-still", "")
	f.node.Parent.InsertBefore(notice, f.node)
	reveal(root, f)
	return render(root)
}

// form is an HTML form with its enabled, named controls.
type form struct {
	node    *html.Node
	hidden  url.Values
	inputs  []*html.Node // what a user can enter, including passwords
	buttons []*html.Node
}

// findForms returns the forms below root that can be submitted to the path of s.
func (s Submission) findForms(root *html.Node) []form {
	return slices.DeleteFunc(listForms(root), func(f form) bool {
		return !s.isTarget(attr(f.node, "action")) &&
			!slices.ContainsFunc(f.buttons, func(b *html.Node) bool { return s.isTarget(attr(b, "formaction")) })
	})
}

// isTarget reports whether the form was sent to the address action.
func (s Submission) isTarget(action string) bool {
	target, err := url.Parse(action)
	path, pathErr := url.PathUnescape(s.Path)
	return err == nil && pathErr == nil && target.Path == path
}

// isAboutAnotherObject reports whether a hidden value of f, such as the name of a model, differs from the submitted one.
func (s Submission) isAboutAnotherObject(f form) bool {
	for name, values := range f.hidden {
		isMissing := func(value string) bool { return !slices.Contains(s.Values[name], value) }
		if name != "once" && slices.ContainsFunc(values, isMissing) { // once is new on every page
			return true
		}
	}
	return false
}

// chooseForm returns the first candidate that has all of the submitted names, unless a user can enter nothing in it.
func (s Submission) chooseForm(candidates []form) (form, bool) {
	for _, f := range candidates {
		names := map[string]bool{}
		for _, control := range slices.Concat(f.inputs, f.buttons) {
			names[attr(control, "name")] = true
		}
		hasAll := true
		for name := range s.Values {
			hasAll = hasAll && (names[name] || f.hidden.Has(name))
		}
		if hasAll {
			return f, len(f.inputs) > 0
		}
	}
	return form{}, false
}

// fillControls sets the controls of f to the submitted values, and opens the collapsed sections in which that changes
// one. It changes nothing if the form's rows are no longer the submitted ones, because no value may move to another row.
func (s Submission) fillControls(f form) {
	var ticks []*html.Node
	byName := map[string][]*html.Node{}
	for _, control := range f.inputs {
		if kind, name := attr(control, "type"), attr(control, "name"); kind == "checkbox" || kind == "radio" {
			ticks = append(ticks, control)
		} else {
			byName[name] = append(byName[name], control)
		}
	}
	if !s.hasSameRows(f.hidden, byName) {
		return
	}
	for _, control := range ticks {
		value := "on"
		if hasAttr(control, "value") {
			value = attr(control, "value")
		}
		if setFlag(control, "checked", slices.Contains(s.Values[attr(control, "name")], value)) {
			openSections(control)
		}
	}
	for name, controls := range byName {
		for i, value := range s.Values[name] {
			if setValue(controls[i], value) {
				openSections(controls[i])
			}
		}
	}
}

// hasSameRows reports whether a form has a control for each submitted value, and its repeated hidden values, which
// identify its rows, are the submitted ones. The form may have gained an empty row.
func (s Submission) hasSameRows(hidden url.Values, controls map[string][]*html.Node) bool {
	for name, values := range s.Values {
		_, isControl := controls[name]
		hasFewerRows := isControl && len(values) > len(controls[name])
		if hasFewerRows || len(hidden[name]) > 1 && !slices.Equal(hidden[name], values) {
			return false
		}
	}
	return true
}

// setValue shows value in a text box or a list, and reports whether the control showed another value.
func setValue(control *html.Node, value string) (isChanged bool) {
	kind := attr(control, "type")
	switch {
	case kind == "password", kind == "file", attr(control, "autocomplete") == "one-time-code", hasAttr(control, "readonly"):
		return false
	case control.Data == "select":
		return selectOption(control, value)
	case control.Data == "textarea":
		value = strings.ReplaceAll(value, "\r\n", "\n")
		isChanged = text(control) != value
		for control.FirstChild != nil {
			control.RemoveChild(control.FirstChild)
		}
		control.AppendChild(&html.Node{Type: html.TextNode, Data: value})
	default:
		isChanged = attr(control, "value") != value
		setAttr(control, "value", value)
	}
	return isChanged
}

// selectOption selects the option with the given value, and reports whether the list showed another one. A missing
// option is added, because the list would otherwise fall back to its first option unnoticed.
func selectOption(list *html.Node, value string) (isChanged bool) {
	var first, shown, chosen *html.Node
	for option := range list.Descendants() {
		if !isElement(option, "option") {
			continue
		}
		if first == nil {
			first = option
		}
		if setFlag(option, "selected", false) {
			shown = option
		}
		if chosen == nil && (hasAttr(option, "value") && attr(option, "value") == value || !hasAttr(option, "value") && text(option) == value) {
			chosen = option
		}
	}
	if chosen == nil {
		chosen = newElement("option", value, "value", value)
		list.AppendChild(chosen)
	}
	setFlag(chosen, "selected", true)
	return chosen != shown && (shown != nil || chosen != first)
}

// reveal opens the dialog and the collapsed sections around f. It moves the page's error into the dialog, which would
// otherwise cover it.
func reveal(root *html.Node, f form) {
	openSections(f.node)
	for dialog := range f.node.Ancestors() {
		if !isElement(dialog, "dialog") {
			continue
		}
		for other := range root.Descendants() {
			if isElement(other, "dialog") {
				setFlag(other, "data-open", other == dialog)
			}
		}
		if notice := findError(root); notice != nil && findError(dialog) == nil {
			notice.Parent.RemoveChild(notice)
			f.node.Parent.InsertBefore(notice, f.node)
		}
	}
}

// openSections opens the collapsed sections that contain n.
func openSections(n *html.Node) {
	for section := range n.Ancestors() {
		if isElement(section, "details") {
			setFlag(section, "open", true)
		}
	}
}

// findError returns the first visible error message below n, or nil.
func findError(n *html.Node) *html.Node {
	for notice := range n.Descendants() {
		if isElement(notice, "p") && attr(notice, "role") == "alert" && !hasAttr(notice, "hidden") && text(notice) != "" {
			return notice
		}
	}
	return nil
}
