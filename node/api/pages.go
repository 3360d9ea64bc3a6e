package api

import (
	"bytes"
	"net/url"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/gofiber/fiber/v3"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/ui"
)

// frame is what stands around every page.
func (c *call) frame(section string) ui.Frame {
	return ui.Frame{
		Section: section, Path: c.Path(), User: c.who.Name, Role: string(c.who.Role), Tablet: c.who.Kind == auth.ByKey && c.session != nil, Version: c.s.cfg.Version, Health: c.healthView(),
		Behind: c.isBehind, SampleDocuments: c.countSamples(), DisplayName: c.displayName(), ConnectionNames: c.connectionName, CountTypes: c.countTypes,
		DisabledTypes: c.disabledTypes(),
		Scope:         ui.Scope{Limited: c.limited(), Types: accessscope.FromContext(c.ctx).Types},
		May: ui.May{
			Submit: c.who.May(auth.Submit), Read: c.who.May(auth.Read), Retry: c.who.May(auth.Retry), Review: c.who.May(auth.Review),
			Types: c.who.May(auth.TypesRead), Status: c.who.May(auth.StatusRead),
			Cluster: c.s.ports.Cluster != nil && c.who.May(auth.StatusRead) && !c.limited(), Members: c.who.May(auth.Members),
			People: c.who.May(auth.Users), Audit: c.who.May(auth.Audit), Erase: c.who.May(auth.Erase), EditTypes: c.who.May(auth.TypesWrite) && !c.limited(), Learn: c.who.May(auth.Learn), Connect: c.who.May(auth.Maintain),
			Suppliers: c.who.May(auth.Suppliers),
		},
	}
}

// render answers with a page.
func (c *call) render(page string, view any) error {
	var out bytes.Buffer
	if err := c.s.ui.In(c.language()).Render(&out, page, view); err != nil {
		return err
	}
	c.Set(fiber.HeaderContentType, fiber.MIMETextHTMLCharsetUTF8)
	return c.Send(c.keepInput(out.Bytes()))
}

// pageFailure renders an error for a person.
func (s *Server) pageFailure(c *call, f failure) error {
	view := ui.Error{Frame: c.frame(""), Status: f.status, Message: c.sentence(f.body.Message)}
	if f.status >= fiber.StatusInternalServerError {
		view.RequestID = f.body.RequestID
	}
	for _, receipt := range f.body.Stored {
		view.Stored = append(view.Stored, receipt.Name)
	}
	c.Status(f.status)
	return c.render(ui.PageError, view)
}

// sentence makes a text that stands on its own out of an error's message, in the reader's language.
func (c *call) sentence(s string) string {
	if s == "" {
		return s
	}
	s = c.s.ui.In(c.language()).Said(s)
	first, size := utf8.DecodeRuneInString(s)
	s = string(unicode.ToUpper(first)) + s[size:]
	if !strings.ContainsAny(s[len(s)-1:], ".!?") {
		s += "."
	}
	return s
}

// Readable makes a title out of a name: gross_total becomes Gross total.
func Readable(name string) string {
	s := strings.TrimSpace(strings.NewReplacer("_", " ", ".", " ").Replace(name))
	if s == "" {
		return name
	}
	return strings.ToUpper(s[:1]) + s[1:]
}

// HeadlineOf is what a person knows a document by, from what is known of it whatever its type.
func HeadlineOf(f doc.Facts) ui.Headline {
	return ui.Headline{Who: f.Vendor, Amount: f.Gross, Currency: f.Currency, Number: f.Number, Day: f.Issued}
}

// Local gives the path of this server that target names, or "/": a link to the
// sign-in page must not be able to send people elsewhere afterwards.
func Local(target string) string {
	u, err := url.Parse(target)
	if err != nil || u.IsAbs() || u.Host != "" || !strings.HasPrefix(u.Path, "/") ||
		strings.HasPrefix(u.Path, "//") || strings.ContainsAny(target, "\\\r\n\t") {
		return "/"
	}
	return u.RequestURI()
}

// Checklist returns the first-run checklist, or nil if the caller is not an admin.
func (r *Request) Checklist() ui.Checklist {
	if r.c.s.ports.Checklist == nil || !r.c.who.May(auth.Maintain) {
		return nil
	}
	return r.c.s.ports.Checklist()
}

// countSamples returns the number of sample documents, or 0 if the caller may not see all documents.
func (c *call) countSamples() int {
	if c.s.ports.CountSamples == nil || !c.who.May(auth.Read) || c.limited() {
		return 0
	}
	n, _ := c.s.ports.CountSamples() // 0 if the index is unreadable, which the page's own content reports
	return n
}

// countTypes returns the number of documents of each type in the caller's access scope, or nil if the caller may not
// read documents.
func (c *call) countTypes() map[string]int {
	if c.s.ports.CountTypes == nil || !c.who.May(auth.Read) {
		return nil
	}
	counts, _ := c.s.ports.CountTypes(c.ctx) // nil if the index is unreadable, which readiness reports
	return counts
}

// disabledTypes returns the names of the types that are switched off.
func (c *call) disabledTypes() []string {
	if c.s.ports.DisabledTypes == nil {
		return nil
	}
	return c.s.ports.DisabledTypes()
}

// displayName returns the display name of a signed-in user, or "" for any other caller.
func (c *call) displayName() string {
	if c.who.Kind != auth.ByPassword {
		return ""
	}
	return c.s.auth.UserDisplayName(c.who.ID)
}

// UserDisplayName returns the display name of the user with the given sign-in name. It returns any other name unchanged.
func (r *Request) UserDisplayName(name string) string { return r.c.s.auth.UserDisplayName(name) }
