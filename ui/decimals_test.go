package ui_test

import (
	"slices"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
)

func TestReview_ThreeDecimals(t *testing.T) {
	t.Parallel()
	s, c := openDesk(t, func(r *doc.Result, _ []doc.Page) {
		r.Fields = slices.DeleteFunc(slices.Clone(r.Fields), func(f doc.Field) bool { return f.Type == doc.Money || f.Type == doc.Table })
		r.Field("currency").Value = "OMR"
		for _, amount := range [][2]string{{"net_total", "125.500"}, {"tax_total", "6.275"}, {"gross_total", "131.778"}} {
			r.Fields = append(r.Fields, doc.Field{
				Name: amount[0], Type: doc.Money, Value: amount[1], Currency: "OMR", Source: doc.FromText, FailedChecks: []string{"sum"},
			})
		}
	})
	const failedSum = `document.querySelector('[data-sum-check]:not([hidden]) [data-comes]')`
	c.until("the sum is off by 0.003", failedSum+`?.textContent.replace(',', '.') === '131.775'`)
	shown := eval[string](c.tab, failedSum+`.textContent`)
	c.do("select the total", chromedp.Evaluate[chromedp.Void](`void (`+entry("gross_total")+`.focus(), `+entry("gross_total")+`.select())`))
	c.key("type over it", shown)
	c.until("the sum holds", `!`+failedSum)
	id := c.current()
	c.approve(id)
	c.until("it is saved", saved)
	rec, err := records{documents{s}}.Get(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	if total := rec.Result.Field("gross_total").Value; rec.State != doc.StateDone || total != "131.775" {
		t.Errorf("the document is %s with the total %s", rec.State, total)
	}
}
