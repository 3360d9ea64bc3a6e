package e2e_test

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// This file reads and submits the forms of a page as a browser does, without starting one.

// pageForm is a form on a page.
type pageForm struct {
	node     *html.Node
	targets  []string     // the form's action, and those of its buttons
	controls []*html.Node // enabled, with a name, and no buttons
}

func lookUpAttribute(n *html.Node, name string) (string, bool) {
	i := slices.IndexFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name })
	if i < 0 {
		return "", false
	}
	return n.Attr[i].Val, true
}

func attributeOf(n *html.Node, name string) string {
	value, _ := lookUpAttribute(n, name)
	return value
}

func hasAttribute(n *html.Node, name string) bool {
	_, ok := lookUpAttribute(n, name)
	return ok
}

// parseForms returns the forms of page that use POST.
func (s *controlledSite) parseForms(page string) (forms []pageForm) {
	s.t.Helper()
	root, err := html.Parse(strings.NewReader(page))
	s.check(err)
	for n := range root.Descendants() {
		if n.Data != "form" || attributeOf(n, "method") != "post" {
			continue
		}
		f := pageForm{node: n, targets: []string{attributeOf(n, "action")}}
		for c := range root.Descendants() {
			if c.Type != html.ElementNode || !belongsToForm(c, n) {
				continue
			}
			isOmitted := hasAttribute(c, "disabled") || slices.ContainsFunc(slices.Collect(c.Ancestors()),
				func(a *html.Node) bool { return a.Data == "template" || hasAttribute(a, "disabled") })
			switch {
			case isOmitted:
			case c.Data == "button" && hasAttribute(c, "formaction"):
				f.targets = append(f.targets, attributeOf(c, "formaction"))
			case c.Data != "button" && attributeOf(c, "name") != "":
				f.controls = append(f.controls, c)
			}
		}
		forms = append(forms, f)
	}
	return forms
}

// belongsToForm reports whether an element names form in its attribute or, without that attribute, lies within form.
func belongsToForm(element, form *html.Node) bool {
	if id, ok := lookUpAttribute(element, "form"); ok {
		return id == attributeOf(form, "id")
	}
	return slices.Contains(slices.Collect(element.Ancestors()), form)
}

// targetOf returns the address of the form that matches the pattern of a route, or "".
func (f pageForm) targetOf(route string) string {
	pattern := regexp.MustCompile("^" + regexp.MustCompile(`:\w+`).ReplaceAllString(route, `[^/]+`) + `(\?|$)`)
	if i := slices.IndexFunc(f.targets, pattern.MatchString); i >= 0 {
		return f.targets[i]
	}
	return ""
}

// hasInput reports whether a user can enter anything in f.
func (f pageForm) hasInput() bool {
	return slices.ContainsFunc(f.controls, func(c *html.Node) bool { return attributeOf(c, "type") != "hidden" })
}

// values returns what a browser submits for f. With change, a user has first changed every control.
func (f pageForm) values(change bool) url.Values {
	out := url.Values{}
	for i, c := range f.controls {
		name, value := attributeOf(c, "name"), attributeOf(c, "value")
		switch kind := attributeOf(c, "type"); {
		case kind == "radio" && change:
			out.Set(name, value) // the last one
			continue
		case kind == "checkbox" || kind == "radio":
			if hasAttribute(c, "checked") == change {
				continue
			}
			value = cmp.Or(value, "on")
		case c.Data == "select":
			value = chosenOption(c, change)
		case kind == "hidden" || hasAttribute(c, "readonly"):
		case change && (kind == "password" || attributeOf(c, "autocomplete") == "one-time-code"):
			value = typedSecret
		case change:
			value = fmt.Sprintf(`typed <%d> & "ä"`, i)
		case c.Data == "textarea" && c.FirstChild != nil:
			value = c.FirstChild.Data
		}
		out.Add(name, value)
	}
	return out
}

// typedSecret is entered into every input for a password or a code.
const typedSecret = "secret-that-must-not-return"

// chosenOption returns the value of a list, or with change that of its last other option.
func chosenOption(list *html.Node, change bool) string {
	var values []string
	selected := 0
	for option := range list.Descendants() {
		if option.Type == html.ElementNode && option.Data == "option" {
			if hasAttribute(option, "selected") {
				selected = len(values)
			}
			value, ok := lookUpAttribute(option, "value")
			if !ok && option.FirstChild != nil {
				value = option.FirstChild.Data
			}
			values = append(values, value)
		}
	}
	if change && len(values) > 1 {
		values = slices.Delete(values, selected, selected+1)
		selected = len(values) - 1
	}
	return append(values, "")[selected]
}

// isCovered reports whether f is in a closed dialog or a collapsed section.
func (f pageForm) isCovered() bool {
	return slices.ContainsFunc(slices.Collect(f.node.Ancestors()), func(n *html.Node) bool {
		return n.Data == "dialog" && !hasAttribute(n, "data-open") || n.Data == "details" && !hasAttribute(n, "open")
	})
}

// navigate loads a page or, if form is not nil, submits it from the page at from. It follows redirects, and returns the
// final address too.
func (s *controlledSite) navigate(a *actor, from, address string, form url.Values) (status int, page, final string) {
	s.t.Helper()
	method := http.MethodGet
	if form != nil {
		method = http.MethodPost
	}
	req, err := http.NewRequestWithContext(s.t.Context(), method, s.url+address, strings.NewReader(form.Encode()))
	s.check(err)
	req.Header = http.Header{
		"Accept": {"text/html,application/xhtml+xml"}, "Referer": {s.url + from}, "Sec-Fetch-Site": {"same-origin"},
		"Content-Type": {"application/x-www-form-urlencoded"},
	}
	res, err := a.http.Do(req)
	s.check(err)
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	s.check(err)
	if next := res.Header.Get("Location"); strings.HasPrefix(next, "/") {
		next, _, _ = strings.Cut(next, "#")
		return s.navigate(a, from, next, nil)
	}
	return res.StatusCode, string(text), address
}

// submitFile posts a form with one file to address, and returns the page of the response.
func (s *controlledSite) submitFile(a *actor, address, name, content string) string {
	s.t.Helper()
	body := fmt.Sprintf("--b\r\nContent-Disposition: form-data; name=file; filename=%q\r\n\r\n%s\r\n--b--\r\n", name, content)
	req, err := http.NewRequestWithContext(s.t.Context(), http.MethodPost, s.url+address, strings.NewReader(body))
	s.check(err)
	req.Header = http.Header{"Sec-Fetch-Site": {"same-origin"}, "Content-Type": {"multipart/form-data; boundary=b"}}
	res, err := a.http.Do(req)
	s.check(err)
	defer res.Body.Close()
	page, err := io.ReadAll(res.Body)
	s.check(err)
	return string(page)
}
