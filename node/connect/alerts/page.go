package alerts

import (
	"fmt"
	"strings"
	"sync"

	"github.com/recto-edge/recto/ui"
)

// loadTranslations returns the UI texts, so that senders get the same explanations as Recto's users.
var loadTranslations = sync.OnceValues(func() (*ui.UI, error) { return ui.New(ui.Section{Name: "alarm", Files: texts}) })

// composeAutoReply builds the reply, in the given language, that lists the unreadable files of the e-mail with the
// given subject. Text from the sender is included only as plain text.
func composeAutoReply(language, origSubject string, unreadable []unreadableFile) (message, error) {
	all, err := loadTranslations()
	if err != nil {
		return message{}, err
	}
	in := all.In(language)
	word := func(name string) string { return in.Word("alarm", name) }
	m := message{subject: fmt.Sprintf("%s: %s", word("answer_auto"), origSubject), lines: []string{word("answer_lead")}}
	for _, f := range unreadable {
		lines := []string{strings.Join(strings.Fields(f.file), " ")}
		for _, reason := range f.why {
			lines = append(lines, "- "+in.Said(reason))
		}
		m.lines = append(m.lines, strings.Join(lines, "\r\n"))
	}
	m.lines = append(m.lines, word("answer_end"))
	return m, nil
}
