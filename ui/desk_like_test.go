package ui_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
)

// bill makes the words of a scanned hotel bill of 16 rows that lies askew, and looks for the rows like the one
// whose text and amount somebody clicked.
const bill = `((lean) => {
	const words = [], rows = [];
	const line = (y, cells) => { for (const [x, text, right] of cells) {
		let at = right ? x - 9 * text.length : x;
		for (const word of text.split(' ')) {
			const top = Math.round(y + lean * at + words.length * 7 %% 5 - 2); // no two boxes are alike
			words.push({ text: word, box: [at, top, at + 9 * word.length, top + 18 + words.length %% 3] });
			at += 9 * word.length + 6;
		}
	} };
	for (const day of [10, 11, 12, 13]) for (const [text, amount] of [['ROOM', 214], ['STATE TAX', 14.98], ['CITY TAX', 10.7], ['OCCUPANCY', 3]]) rows.push([day + '/03/19', text, amount]);
	line(40, [[100, 'Date'], [240, 'Description'], [900, 'Charges', true]]);
	rows.forEach(([day, text, amount], i) => line(100 + 40 * i, [[100, day], [240, text], [900, amount.toFixed(2), true]]));
	line(110 + 40 * rows.length, [[240, 'Total'], [900, rows.reduce((sum, row) => sum + row[2], 0).toFixed(2), true]]);
	line(400 + 40 * rows.length, [[240, 'Thank you'], [900, '1.00', true]]);
	const second = (text) => words.filter((word) => word.text === text)[1].box;
	const example = [{ kind: 'date' }, { kind: 'text', box: second('ROOM') }, { kind: 'money', box: second('214.00') }];
	return like.rowsLike(words, example, values.notation('en-US')).map((row) => row.map((cell) => cell?.text ?? '').join('|')).join(';');
})(%v)`

// Rows are found on scans, each value one piece of the page, and neither the total nor what stands below it is a row.
func TestReview_RowsOnAScan(t *testing.T) {
	t.Parallel()
	c := openTab(t, openBrowser(t), openSite(t, false))
	c.open("/login") // has the scripts, too
	c.do("load the modules", chromedp.Evaluate[chromedp.Void](`void (async () => {
		const from = (name) => import(document.querySelector('script[type=module]').src.replace('app.js', 'review/' + name));
		window.values = await from('values.js');
		window.like = await from('like.js');
	})()`))
	c.until("they are there", `window.like !== undefined`)
	const day = "|ROOM|214.00;|STATE TAX|14.98;|CITY TAX|10.70;|OCCUPANCY|3.00"
	for _, lean := range []float64{0, 0.01, -0.015, 0.03} {
		if got, want := eval[string](c, fmt.Sprintf(bill, lean)), day+";"+day+";"+day+";"+day; got != want {
			t.Errorf("at a slope of %v: %s", lean, got)
		}
	}
}
