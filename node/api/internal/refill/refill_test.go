package refill

import (
	"net/url"
	"strings"
	"testing"
)

func fill(t *testing.T, page, query string) (string, bool) {
	t.Helper()
	values, err := url.ParseQuery(query)
	if err != nil {
		t.Fatal(err)
	}
	filled, ok := Submission{Path: "/save", Values: values}.Fill([]byte(page))
	return string(filled), ok
}

func TestFillKeepsEveryKindOfControl(t *testing.T) {
	t.Parallel()
	page, _ := fill(t, `<p role="alert">Wrong</p><dialog id="other" data-open></dialog><dialog id="own"><form id="f" method="post" action="/save">
		<input name="name"><input name="password" type="password"><input name="code" autocomplete="one-time-code">
		<select name="type"><option value="*">All</option><option value="receipt">Receipt</option></select>
		<select name="model"><option value="a" selected>A</option></select>
		<input type="checkbox" name="state" value="done" checked><input type="checkbox" name="state" value="held">
		<details id="changed"><textarea name="note">old</textarea></details><details id="same"><input name="same" value="1"></details>
		</form></dialog><input name="outside" form="f">`,
		`name="><b>&password=secret&code=123456&type=receipt&model=gone&state=held&note=</textarea>&same=1&outside=x`)
	for _, want := range []string{
		`name="name" value="&#34;&gt;&lt;b&gt;"`, `value="receipt" selected`, `<option value="a">`, `value="gone" selected`,
		`value="done"/>`, `value="held" checked`, `>&lt;/textarea&gt;</textarea>`, `form="f" value="x"`,
		`<details id="changed" open`, `<details id="same">`, `<dialog id="other">`, `<dialog id="own" data-open=""><p role="alert">Wrong</p>`,
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %s:\n%s", want, page)
		}
	}
	if strings.Contains(page, "secret") || strings.Contains(page, "123456") {
		t.Errorf("the page has the password or the code:\n%s", page)
	}
}

func TestFillMovesNoValueToAnotherObject(t *testing.T) {
	t.Parallel()
	const overall = `<form method="post" action="/save"><input name="limit" value="100"></form>`
	const ofModel = `<form method="post" action="/save"><input type="hidden" name="model" value="a"><input name="limit" value="5"></form>`
	if page, ok := fill(t, overall, "model=a&limit=x"); ok {
		t.Errorf("a model's limit is put into the overall limit: %s", page)
	}
	for query, unchanged := range map[string]string{"model=a&limit=x": `value="100"`, "limit=x": `value="5"`} {
		if page, _ := fill(t, ofModel+overall, query); !strings.Contains(page, unchanged) || !strings.Contains(page, `value="x"`) {
			t.Errorf("after %s, the page is %s", query, page)
		}
	}
	const rows = `<form method="post" action="/save"><input type="hidden" name="supplier" value="b"><input name="account">
		<input type="hidden" name="supplier" value="c"><input name="account"></form>`
	if page, _ := fill(t, rows, "supplier=a&account=70001&supplier=b&account=70002"); strings.Contains(page, "7000") {
		t.Errorf("accounts are put into the rows of other suppliers: %s", page)
	}
	stale := Submission{Path: "/save", Values: url.Values{"model": {"b"}, "limit": {"x"}}}
	if page, ok := stale.FillWithError([]byte(ofModel), "/", "Wrong"); ok {
		t.Errorf("the form of another model is filled: %s", page)
	}
}
