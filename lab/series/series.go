package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/llm/prompt"
)

const labelsFile = "labels.jsonl"

// series is a schema with labelled documents in the order of their upload.
type series struct {
	folder     string
	schema     json.RawMessage
	properties []string
	documents  []document
}

// document is a line of the labels.
type document struct {
	File    string            `json:"file"`
	Data    map[string]any    `json:"data"`
	Answer  map[string]any    `json:"answer"`  // what the model answers, if it differs from Data
	Printed map[string]string `json:"printed"` // by JSON pointer, the passage of a value that is printed differently
}

// readFolder returns the schema and the documents of a series, or of one of dataSets.
func readFolder(folder string) (schema []byte, documents []document, err error) {
	if fields, ok := dataSets[filepath.Base(folder)]; ok {
		return readDataSet(folder, fields)
	}
	schema, schemaErr := os.ReadFile(filepath.Join(folder, "schema.json"))
	labels, labelsErr := os.ReadFile(filepath.Join(folder, labelsFile))
	if err := errors.Join(schemaErr, labelsErr); err != nil {
		return nil, nil, err
	}
	for decoder := json.NewDecoder(bytes.NewReader(labels)); decoder.More(); {
		var d document
		if err := decoder.Decode(&d); err != nil {
			return nil, nil, fmt.Errorf("%s: %w", labelsFile, err)
		}
		documents = append(documents, d)
	}
	return schema, documents, nil
}

func loadSeries(folder string, o options) (series, error) {
	schema, documents, err := readFolder(folder)
	s := series{folder: folder, documents: documents}
	if err != nil {
		return s, err
	}
	if err := s.setSchema(schema, strings.Split(o.without, ",")); err != nil {
		return s, fmt.Errorf("schema.json: %w", err)
	}
	for _, d := range documents {
		maps.DeleteFunc(d.Data, func(name string, _ any) bool { return !slices.Contains(s.properties, name) })
	}
	if all := s.documents; o.shuffle != 0 {
		s.newRand(o.shuffle).Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	}
	if o.first > 0 {
		s.documents = s.documents[:min(o.first, len(s.documents))]
	}
	return s, nil
}

// newRand returns a generator that does not depend on which other series are measured.
func (s *series) newRand(seed uint64) *rand.Rand {
	return rand.New(rand.NewPCG(seed, uint64(crc32.ChecksumIEEE([]byte(filepath.Base(s.folder))))))
}

// setSchema stores the schema without the given properties, and keeps the order of the others.
func (s *series) setSchema(raw []byte, without []string) error {
	var schema struct {
		Properties json.RawMessage
		Required   []string
	}
	if err := json.Unmarshal(raw, &schema); err != nil {
		return err
	}
	var kept []prompt.Member
	properties, _ := prompt.Members(schema.Properties)
	for i, p := range properties {
		if !slices.Contains(without, p.Name) && !slices.Contains(without, []string{"odd", "even"}[i%2]) {
			kept, s.properties = append(kept, p), append(s.properties, p.Name)
		}
	}
	if len(kept) == 0 {
		return errors.New("no property is left")
	}
	isLeftOut := func(name string) bool { return !slices.Contains(s.properties, name) }
	members, _ := prompt.Members(raw)
	for i, m := range members {
		switch m.Name {
		case "properties":
			members[i].Value = prompt.Object(kept)
		case "required":
			members[i].Value = prompt.Marshal(slices.DeleteFunc(schema.Required, isLeftOut))
		}
	}
	s.schema = prompt.Object(members)
	return nil
}

// leavesOf returns the scalars in v by JSON pointer. It omits null and empty texts, and normalises white space.
func leavesOf(v any, pointer string) map[string]any {
	leaves := map[string]any{}
	switch v := v.(type) {
	case nil:
	case map[string]any:
		for name, member := range v {
			maps.Copy(leaves, leavesOf(member, pointer+"/"+name))
		}
	case []any:
		for i, item := range v {
			maps.Copy(leaves, leavesOf(item, pointer+"/"+strconv.Itoa(i)))
		}
	case string:
		if text := strings.Join(strings.Fields(v), " "); text != "" {
			leaves[pointer] = text
		}
	default:
		leaves[pointer] = v
	}
	return leaves
}

// listDifferences describes each wrong, missing or surplus value of got.
func listDifferences(got, want any) (differences []string) {
	gotLeaves, wantLeaves := leavesOf(got, ""), leavesOf(want, "")
	all := maps.Clone(gotLeaves)
	maps.Copy(all, wantLeaves)
	for _, p := range slices.Sorted(maps.Keys(all)) {
		if gotLeaves[p] != wantLeaves[p] {
			differences = append(differences, fmt.Sprintf("%s is %#v, not %#v", p, gotLeaves[p], wantLeaves[p]))
		}
	}
	return differences
}
