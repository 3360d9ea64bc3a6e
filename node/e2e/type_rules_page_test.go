package e2e_test

import (
	"fmt"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/extract/learned/induction/seriestest"
)

// submitForm clicks a button, and waits for the page that follows.
func (e typeEditor) submitForm(selector string) {
	e.t.Helper()
	eval[bool](e.tab, `window.isOldPage = true`)
	e.do("click "+selector, chromedp.Click(chromedp.CSS(selector)))
	e.until("the next page is shown", `!window.isOldPage && document.querySelector('[data-started]')`)
}

func TestTypePage_EditsRules(t *testing.T) {
	t.Parallel()
	const save = `.form-acts [value=save]`
	e := openTypeEditor(t)
	e.p.addType(referralFile)
	for name, end := range map[string]string{"right.pdf": "20 March 2026", "reversed.pdf": "2 March 2026"} {
		page := "Referral\n\nPatient:   P-4711\nName:   Ines Marlowe\nStart:   14 March 2026\nEnd:   " + end + "\nSessions:   6"
		e.p.deliver(name, "referral", seriestest.Document{Pages: []string{page}}.PDF())
	}
	enterRule := func(n int, check, message string) {
		e.enter(fmt.Sprintf(`[data-rule="%d"] [name=check]`, n), check)
		e.enter(fmt.Sprintf(`[data-rule="%d"] [name=message]`, n), message)
	}
	e.openPage("/types/referral?tab=rules")
	e.expect("aside.card", "start <= end", "sessions >= 1")
	enterRule(1, "start <= end", "The end precedes the start.")
	e.submitForm("[value=add]")
	enterRule(2, "sesions <= 12", "Too many sessions.")
	e.enter("[name=due_within]", "soon")
	e.submitForm(save)
	e.shot("rules-errors")
	e.expect("#rule-error-2", "sesions")
	e.expect("#deadline-hint", "soon")
	e.expect(`[data-rule="1"] [name=message]`, "The end precedes")
	enterRule(2, "sessions <= 12", "Too many sessions.")
	e.enter("[name=due_within]", "2d")
	e.submitForm(save)
	e.shot("rules-preview")
	e.expect(`[data-rule="1"] [data-failing]`, "1 of 2", "reversed.pdf")
	e.expect(`[data-rule="2"]`, "0 of 2")
	if got := e.storedType("referral"); len(got.Rules) > 0 {
		t.Errorf("the rules were saved before the preview: %v", got.Rules)
	}
	e.submitForm(save)
	if got := e.storedType("referral"); len(got.Rules) != 2 || got.DueWithin != "2d" {
		t.Fatalf("saved: %v, deadline %q", got.Rules, got.DueWithin)
	}

	e.p.addType(withMembers(t, referralFile, `{"due_within": "4h"}`))
	e.submitForm(`[name=remove][value="1"]`)
	e.submitForm(save)
	e.shot("rules-conflict")
	e.expect("[data-conflicting]", "4h", "start <= end")
	e.submitForm(save)
	if got := e.storedType("referral"); len(got.Rules) != 1 || got.Rules[0].Check != "sessions <= 12" {
		t.Fatalf("after the removal: %v", got.Rules)
	}
	e.checkUnsavedRules()
	e.openPage("/types/referral?tab=fields")
	e.expect(".folk tbody tr", "Rules", "Deadline", "Current")
	e.submitForm(".folk tbody tr:nth-child(2) button")

	e.openPage("/types/referral/edit")
	e.waitUntilIdle()
	e.addFields("Doctor")
	e.save()
	if got := e.storedType("referral"); len(got.Fields) != 6 || len(got.Rules) != 2 || got.DueWithin != "4h" {
		t.Errorf("after the undo and the editor: %d fields, %v, deadline %q", len(got.Fields), got.Rules, got.DueWithin)
	}
}

// checkUnsavedRules changes the only rule of the type referral without saving it, on the tab Rules.
func (e typeEditor) checkUnsavedRules() {
	const message = `[data-rule="1"] [name=message]`
	if n := browser.Prompts(e.ctx); n != 0 {
		e.t.Errorf("submitting the form has asked %d times", n)
	}
	pressEnter := func() {
		e.do("type", chromedp.SendKeys(chromedp.CSS(message), "Really: "))
		e.until("the change is marked", `!document.querySelector('[data-unsaved-notice]').hidden && !document.querySelector('[data-saved-notice]')`)
		eval[bool](e.tab, `window.isOldPage = true`)
		e.do("press Enter", chromedp.SendKeys(chromedp.CSS(message), "\r"))
		e.until("the next page is shown", `!window.isOldPage && document.querySelector('[data-started]')`)
	}
	for _, change := range []func(){pressEnter, func() { e.submitForm(`[name=remove][value="1"]`) }} {
		change()
		e.expect("[data-rules-unsaved]", "not saved yet")
		e.do("turn to the page", chromedp.WaitReady(chromedp.CSS(`[data-started]`)), chromedp.Click(chromedp.CSS(`[data-rules] h2`)))
		e.openPage("/types/referral?tab=rules")
		e.expect(message, "Too many sessions.")
		if n, got := browser.Prompts(e.ctx), e.storedType("referral").Rules; n != 1 || len(got) != 1 || got[0].Message != "Too many sessions." {
			e.t.Errorf("leaving has asked %d times, and the stored rules are %v", n, got)
		}
	}
}

func TestTypePage_SwitchesOffInvoices(t *testing.T) {
	t.Parallel()
	e := openTypeEditor(t)
	detect := func(name string, content []byte) (r doc.Record) {
		receipt, ok := e.p.upload(name, content)
		if !ok {
			t.Fatalf("%s is refused", name)
		}
		e.p.until(name+" is read", func() bool { r = e.p.record(receipt.ID); return r.State.Settled() && r.Result != nil })
		return r
	}
	earlier := detect("earlier.xml", invoiceXML("A-1"))
	e.openPage("/types/invoice")
	e.submitForm(`[action$="/disable"] button`)
	e.shot("invoice-off")
	for _, name := range []string{"purchase_order", "delivery_note"} { // they have a field for the supplier
		e.p.command("", "types", "disable", name)
	}

	printed, err := os.ReadFile("../../packaging/samples/next/invoice-next.pdf")
	if err != nil {
		t.Fatal(err)
	}
	var waiting []doc.ID
	for name, content := range map[string][]byte{"a.xml": invoiceXML("A-2"), "b.pdf": printed} {
		r := detect(name, content)
		if r.State != doc.StateReview || r.Result.Type != "generic" || !r.Result.HasWarning(doc.WarnTypeDisabled) {
			t.Errorf("%s is %s as %s, with the warnings %v", name, r.State, r.Result.Type, r.Result.Warnings)
		}
		waiting = append(waiting, r.ID)
	}
	for request, body := range map[string]string{
		"PUT /api/v1/documents/c.xml?type=invoice":                 string(invoiceXML("A-3")),
		"POST /api/v1/documents/" + string(waiting[0]) + "/retry":  `{"type": "invoice"}`,
		"POST /api/v1/documents/" + string(waiting[0]) + "/review": `{"type": "invoice"}`,
	} {
		method, path, _ := strings.Cut(request, " ")
		if status, got, _ := e.p.call(method, path, strings.NewReader(body)); status < 400 || !strings.Contains(string(got), "switched off") {
			t.Errorf("%s: %d %s", path, status, got)
		}
	}
	if _, got, _ := e.p.call(http.MethodGet, "/api/v1/export?format=csv&type=invoice&unreviewed=true", nil); !strings.Contains(string(got), "A-1") {
		t.Errorf("the earlier invoice is not exported: %s", got)
	}
	e.openPage("/documents/" + string(earlier.ID))
	e.expect("main", "A-1")
	e.openPage("/review/" + string(waiting[0]))
	e.shot("invoice-off-review")
	e.expect("#type-doubt", "Invoice", "switched off")

	accounting := regexp.MustCompile(`(?i).{0,40}(supplier|\bspend\b|datev|your company|>amount<).{0,40}`)
	for _, path := range []string{
		"/", "/review", "/documents", "/types", "/reports", "/settings", "/settings/outputs", "/settings/inputs", "/retention", "/cloud", "/download?type=generic",
	} {
		e.openPage(path)
		e.shot("off" + strings.ReplaceAll(path, "/", "-"))
		const visibleText = `[...document.querySelectorAll('header.top, main')].map((e) => e.innerHTML.replace(/<[^>]*>/g, '<>')).join()`
		if found := accounting.FindAllString(eval[string](e.tab, visibleText), -1); found != nil {
			t.Errorf("%s mentions %q", path, found)
		}
	}

	e.openPage("/types/invoice")
	e.submitForm(`[action$="/enable"] button`)
	e.expect(".nav", "Suppliers")
	e.p.until("the waiting documents are invoices", func() bool {
		return e.p.record(waiting[0]).Kind() == "invoice" && e.p.record(waiting[1]).Kind() == "invoice"
	})
}
