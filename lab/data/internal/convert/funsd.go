package convert

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
)

type formEntity struct {
	ID          int
	Label, Text string
	Box         [4]int
	Linking     [][2]int // pairs of IDs: from, to
}

// convertFUNSD pairs each question of a form with the answers that it links to.
func convertFUNSD(d Document, record object, files map[string][]byte) error {
	var annotation struct{ Form []formEntity }
	if err := json.Unmarshal(d.Labels, &annotation); err != nil {
		return err
	}
	byID := map[int]formEntity{}
	for _, e := range annotation.Form {
		byID[e.ID] = e
	}
	pairs, headers := []object{}, []string{}
	for _, e := range annotation.Form {
		switch e.Label {
		case "header":
			headers = append(headers, e.Text)
		case "question":
			answers, boxes := []formEntity{}, [][4]int{}
			for _, link := range e.Linking {
				if answer := byID[link[1]]; link[0] == e.ID && answer.Label == "answer" {
					answers, boxes = append(answers, answer), append(boxes, answer.Box)
				}
			}
			pairs = append(pairs, object{"key": e.Text, "value": joinAnswers(answers), "key_box": e.Box, "value_boxes": boxes})
		}
	}
	name := "boxes/" + d.id() + ".json"
	record["fields"], record["boxes"], files[name] = object{"kv": pairs, "headers": headers}, name, d.Labels
	return nil
}

// joinAnswers sorts answers by their top and then their left edge, and joins their texts.
func joinAnswers(answers []formEntity) string {
	slices.SortStableFunc(answers, func(a, b formEntity) int { return cmp.Or(a.Box[1]-b.Box[1], a.Box[0]-b.Box[0]) })
	var texts []string
	for _, answer := range answers {
		texts = append(texts, answer.Text)
	}
	return strings.Join(texts, " ")
}
