package alerts

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// The formats of chat messages.
const (
	formatText  = "text"  // {"text": …}, for Slack, Mattermost, Rocket.Chat and Google Chat
	formatTeams = "teams" // an Adaptive Card, for Teams Workflows
)

var chatFormats = []string{formatText, formatTeams}

// teamsDomains are the domains of webhook URLs that Teams issues.
var teamsDomains = []string{"api.powerplatform.com", "logic.azure.com", "logic.azure.us", "powerautomate.com", "flow.microsoft.com", "webhook.office.com"}

// chatFormat returns the configured format, or else the format that the webhook's host requires.
func (a Recipients) chatFormat() string {
	if a.Format != "" {
		return a.Format
	}
	u, err := url.Parse(strings.ToLower(a.Address))
	if err == nil && slices.ContainsFunc(teamsDomains, func(domain string) bool { return strings.HasSuffix(u.Hostname(), "."+domain) }) {
		return formatTeams
	}
	return formatText
}

// postToChat posts m to the chat webhook.
func (a Recipients) postToChat(ctx context.Context, m message) error {
	var payload any = map[string]string{"text": m.subject + "\n" + strings.Join(m.lines, "\n")}
	if a.chatFormat() == formatTeams {
		payload = adaptiveCard(m)
	}
	body, err := json.Marshal(payload)
	if err != nil {
		return fmt.Errorf("encode chat message: %w", err)
	}
	client, err := a.dialTarget().Client(1)
	if err != nil {
		return err
	}
	defer client.CloseIdleConnections()
	q, err := http.NewRequestWithContext(ctx, http.MethodPost, a.Address, bytes.NewReader(body))
	if err != nil {
		return outbound.Explain(err)
	}
	q.Header.Set("Content-Type", "application/json")
	resp, err := client.Do(q)
	if err != nil {
		return outbound.Explain(err)
	}
	_ = resp.Body.Close() // only the status matters
	if resp.StatusCode/100 != 2 {
		return doc.NewCause("refused", "the chat server responded with %[1]s", "check the webhook address in the chat service", resp.Status)
	}
	return nil
}

const (
	// maxCardBytes limits the JSON of a card's paragraphs. Teams drops a message above 28 KB, counted in UTF-16,
	// after the workflow has already accepted it.
	maxCardBytes      = 12_000
	maxParagraphRunes = 900
)

// adaptiveCard returns m as the message that the webhook of a Teams workflow requires. It uses text runs, because
// Teams would interpret a text block as Markdown. An ellipsis replaces what does not fit.
func adaptiveCard(m message) any {
	type object = map[string]any
	paragraph := func(text, weight string) object {
		if runes := []rune(text); len(runes) > maxParagraphRunes {
			text = string(runes[:maxParagraphRunes]) + "…"
		}
		return object{"type": "RichTextBlock", "inlines": []object{{"type": "TextRun", "text": text, "weight": weight}}}
	}
	body := []object{paragraph("Recto: "+m.subject, "Bolder")}
	for _, line := range m.lines {
		body = append(body, paragraph(line, "Default"))
		encoded, _ := json.Marshal(body) // strings always encode
		if len(encoded) > maxCardBytes {
			body[len(body)-1] = paragraph("…", "Default")
			break
		}
	}
	card := object{"$schema": "http://adaptivecards.io/schemas/adaptive-card.json", "type": "AdaptiveCard", "version": "1.4", "body": body}
	return object{"type": "message", "attachments": []object{{"contentType": "application/vnd.microsoft.card.adaptive", "content": card}}}
}
