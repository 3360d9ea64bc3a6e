package ui_test

import (
	"encoding/json"
	"testing"

	"github.com/chromedp/cdproto/accessibility"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// small lists what can be pressed, is smaller than 24 pixels and has something else to press within 12 of its middle
// (WCAG 2.5.8). Links within text may be small, and so may boxes on a page: the values beside it do the same.
const small = `(() => {
	const all = [...document.querySelectorAll('button, select, summary, input:not([type=hidden]), a.button, [tabindex="0"]:not(rect)')].filter((e) => e.checkVisibility() && !e.closest('.hidden') && e.getBoundingClientRect().width > 0);
	const at = new Map(all.map((e) => [e, (e.closest('label') ?? e).getBoundingClientRect()]));
	const tiny = (r) => Math.min(r.width, r.height) < 23.5;
	return all.filter((e) => {
		const r = at.get(e);
		const [x, y] = [r.x + r.width / 2, r.y + r.height / 2];
		return tiny(r) && all.some((o) => {
			const q = at.get(o);
			if (o === e || o.contains(e) || e.contains(o)) return false;
			const away = Math.hypot(Math.max(q.left - x, x - q.right, 0), Math.max(q.top - y, y - q.bottom, 0));
			return away < 12 || (tiny(q) && Math.hypot(q.x + q.width / 2 - x, q.y + q.height / 2 - y) < 23.5);
		});
	}).map((e) => e.outerHTML.slice(0, 120));
})()`

// focusable is what a page lets people use, in its order.
const focusable = `[...document.querySelectorAll('a[href], button, input:not([type=hidden]), select, textarea, summary, [tabindex]')].filter((e) => e.tabIndex >= 0 && !e.disabled && e.checkVisibility() && !e.closest('[inert], .hidden') && !e.matches('.hidden'))`

// dim lists what has the focus and does not show it, and what has a place of its own in the order of keys.
const dim = focusable + `.filter((e) => {
	e.focus({ preventScroll: true });
	if (e.tabIndex > 0) return true;
	if (document.activeElement !== e || e.matches('.skip')) return false;
	const at = [getComputedStyle(e), getComputedStyle(e, '::after'), getComputedStyle(e.parentElement)];
	return at.every((style) => style.outlineStyle === 'none') && !(parseFloat(at[0].strokeWidth) >= 3);
}).map((e) => e.outerHTML.slice(0, 120))`

// Every page works at 320 pixels, has targets that a finger meets, texts that stand out from their ground, and a
// name for everything that can have the focus, which shows where it is.
func TestPagesAreForEverybody(t *testing.T) {
	t.Parallel()
	s := openSite(t, true)
	b := openTab(t, s)
	b.signIn()
	invoice, receipt := string(s.ids[invoiceName]), string(s.ids[receiptName])
	for _, path := range []string{
		"/", "/review", "/review/" + invoice, "/review/" + receipt, "/review/" + invoice + "/pages", "/documents?q=scan-01", "/documents/" + invoice,
		"/types", "/types/receipt", "/types/receipt/edit", "/types/receipt/changes", "/types/receipt/targets", "/types/receipt/models", "/new-type",
		"/reports", "/settings/inputs", "/settings/outputs", "/destinations/buckets", "/destinations/webhooks", "/cluster/add", "/status",
		"/account", "/people", "/keys", "/cloud", "/audit", "/settings", "/settings/approval", "/settings/sign-on", "/manual/review.md",
	} {
		b.size(320, 800)
		b.open(path)
		for _, width := range []int64{320, 1440} {
			b.size(width, 800)
			if over := eval[int](b, `document.documentElement.scrollWidth - document.documentElement.clientWidth`); over > 0 {
				t.Errorf("%s at %d px is %d px too wide", path, width, over)
			}
			for _, e := range eval[[]string](b, small) {
				t.Errorf("%s at %d px: too small: %s", path, width, e)
			}
		}
		for _, scheme := range []string{"light", "dark"} {
			b.scheme(scheme)
			for _, text := range eval[[]string](b, contrast) {
				t.Errorf("%s, %s: too little contrast: %s", path, scheme, text)
			}
		}
		for _, e := range b.unnamed() {
			t.Errorf("%s: has no name: %s", path, e)
		}
		b.do("use the keyboard", chromedp.KeyEvent(kb.Home)) // the focus shows only then; Tab might leave the page
		for _, e := range eval[[]string](b, dim) {
			t.Errorf("%s: the focus does not show, or comes out of order: %s", path, e)
		}
	}
}

// unnamed gives what can have the focus, and says nothing to who cannot see it. The main part of a page
// has it only after "skip to content".
func (b *tab) unnamed() []string {
	b.t.Helper()
	tree, err := chromedp.Call(b.ctx, accessibility.GetFullAXTree, accessibility.GetFullAXTreeParams{})
	if err != nil {
		b.t.Fatalf("accessibility tree: %v", err)
	}
	var out []string
	for _, n := range tree.Nodes {
		if n.Ignored || n.Role != nil && string(n.Role.Value) == `"main"` || n.Name != nil && string(n.Name.Value) != `""` {
			continue
		}
		for _, p := range n.Properties {
			if p.Name == accessibility.PropertyNameFocusable && string(p.Value.Value) == "true" {
				raw, _ := json.Marshal(n.Role)
				out = append(out, string(raw))
			}
		}
	}
	return out
}
