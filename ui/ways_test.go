package ui_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// way is how somebody works: the language of the pages, light or dark, and how wide the screen is.
type way struct {
	language, scheme string
	width            int64
}

// wayOf gives the way in which tasks are tried: RECTO_WAY, such as "de dark 390" (make soak NAME=tasks tries all of them).
func wayOf(t *testing.T) way {
	t.Helper()
	w := way{"en", "light", 1440}
	if set := os.Getenv("RECTO_WAY"); set != "" {
		if _, err := fmt.Sscan(set, &w.language, &w.scheme, &w.width); err != nil {
			t.Fatalf("RECTO_WAY is %q, want the like of \"de dark 390\": %v", set, err)
		}
	}
	return w
}

// takes has somebody work this way: anna, whose tab it is.
func (b *tab) takes(w way) {
	b.t.Helper()
	if err := b.site.auth.SetLanguage(b.t.Context(), "anna", w.language); err != nil {
		b.t.Fatal(err)
	}
	b.size(w.width, 900)
	b.scheme(w.scheme)
}

// saved says, in any language, that all decisions have reached the node.
const saved = `document.querySelector('[data-saved]')?.textContent === JSON.parse(document.querySelector('#texts').textContent)['js.saved']`

// typed says that the value with the focus is this, in the notation of any language.
func typed(value string) string {
	return fmt.Sprintf(`%q.split('|').includes(document.activeElement.value)`, value+"|"+strings.ReplaceAll(value, ".", ","))
}

// Models outside are stopped from anywhere in two clicks.
func TestAdmin_StopTheCloud(t *testing.T) {
	t.Parallel()
	s, a := openAdmin(t)
	s.cloud.mu.Lock()
	s.cloud.settings.Providers[0].On = true
	s.cloud.mu.Unlock()
	a.begin("/documents")
	a.click("settings", `.nav [href="/settings"]`, `form[action="/cloud/stop"]`)
	a.click("stop", `form[action="/cloud/stop"] button`, `form[action="/cloud/resume"]`)
	a.took(2)
	s.cloud.mu.Lock()
	defer s.cloud.mu.Unlock()
	if s.cloud.stopped == nil {
		t.Error("models are asked still")
	}
}

// A wrong row is deleted, one is added and ten are pasted from a spreadsheet: a chord each.
func TestReview_DeleteAddPasteRows(t *testing.T) {
	t.Parallel()
	_, c := openDesk(t)
	rows := `document.querySelectorAll('[data-dock=line_items] tbody tr').length`
	c.do("to the table", chromedp.Focus(chromedp.CSS(`[data-table=line_items]`)), chromedp.Evaluate[chromedp.Void](`void document.querySelector('[data-table=line_items] [data-open-table]').click()`))
	c.until("its first cell has the focus", `document.activeElement.closest('[data-cell]') !== null`)
	before := eval[int](c.tab, rows)
	c.key("delete", kb.Delete, chromedp.KeyModifiers(chromedp.ModifierCtrl))
	c.until("a row is gone", fmt.Sprintf(`%s === %d`, rows, before-1))
	c.do("add one", chromedp.Evaluate[chromedp.Void](`void document.querySelector('[data-dock=line_items] [data-add-row]').click()`))
	c.until("a row has come", fmt.Sprintf(`%s === %d`, rows, before))
	c.do("paste ten", chromedp.Evaluate[chromedp.Void](`void (() => {
		const clipboardData = new DataTransfer();
		clipboardData.setData('text/plain', Array.from({ length: 10 }, (_, i) => (i + 1) + '\tP-' + i).join('\n'));
		document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
	})()`))
	c.until("ten are there", fmt.Sprintf(`%s === %d`, rows, before+9))
}

// On a laptop an admin sees the whole menu, in every language.
func TestMenuFitsOnALaptop(t *testing.T) {
	t.Parallel()
	_, a := openAdmin(t)
	for _, language := range []string{"en", "de", "fr"} {
		a.takes(way{language, "light", 1280})
		a.open("/")
		if over := eval[int](a.tab, `(n => n.scrollWidth - n.clientWidth)(document.querySelector('.nav'))`); over > 0 {
			t.Errorf("%s: %d pixels of the menu are hidden", language, over)
		}
	}
}
