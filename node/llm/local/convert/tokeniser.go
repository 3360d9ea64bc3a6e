package convert

import (
	"fmt"
	"io/fs"
	"slices"
)

// Token types in GGUF.
const (
	tokenNormal      = 1
	tokenControl     = 3
	tokenUserDefined = 4
)

// tokeniserFile is the tokenizer.json of a model with byte-pair encoding.
type tokeniserFile struct {
	Model struct {
		Vocabulary map[string]uint32 `json:"vocab"`
		Merges     [][2]string       `json:"merges"`
	} `json:"model"`
	Added []struct {
		ID      uint32 `json:"id"`
		Text    string `json:"content"`
		Special bool   `json:"special"`
	} `json:"added_tokens"`
}

// tokeniserConfig is a model's tokenizer_config.json.
type tokeniserConfig struct {
	BeginToken    string `json:"bos_token"`
	EndToken      string `json:"eos_token"`
	AddBeginToken bool   `json:"add_bos_token"`
	ChatTemplate  string `json:"chat_template"`
}

// tokeniserMetadata returns the GGUF properties that describe the tokeniser and chat template of the model in folder.
func tokeniserMetadata(folder fs.FS, vocabularySize uint32) ([]property, error) {
	var file tokeniserFile
	if err := readJSON(folder, "tokenizer.json", &file); err != nil {
		return nil, err
	}
	var config tokeniserConfig
	if err := readJSON(folder, "tokenizer_config.json", &config); err != nil {
		return nil, err
	}
	tokens, types := make([]string, vocabularySize), make([]int32, vocabularySize)
	for text, id := range file.Model.Vocabulary {
		if id < vocabularySize {
			tokens[id], types[id] = text, tokenNormal
		}
	}
	for _, added := range file.Added {
		if added.ID >= vocabularySize {
			continue
		}
		tokens[added.ID], types[added.ID] = added.Text, tokenUserDefined
		if added.Special {
			types[added.ID] = tokenControl
		}
	}
	if id := slices.Index(tokens, ""); id >= 0 {
		return nil, fmt.Errorf("tokenizer.json lacks token %d", id)
	}
	begin, end := slices.Index(tokens, config.BeginToken), slices.Index(tokens, config.EndToken)
	if begin < 0 || end < 0 {
		return nil, fmt.Errorf("tokenizer.json lacks the token %q or %q", config.BeginToken, config.EndToken)
	}
	merges := make([]string, len(file.Model.Merges))
	for i, pair := range file.Model.Merges {
		merges[i] = pair[0] + " " + pair[1]
	}
	return []property{
		{"tokenizer.ggml.model", "gpt2"},
		{"tokenizer.ggml.pre", "refact"}, // llama.cpp's name for the way in which Granite splits text
		{"tokenizer.ggml.tokens", tokens},
		{"tokenizer.ggml.token_type", types},
		{"tokenizer.ggml.merges", merges},
		{"tokenizer.ggml.bos_token_id", uint32(begin)},
		{"tokenizer.ggml.eos_token_id", uint32(end)},
		{"tokenizer.ggml.add_bos_token", config.AddBeginToken},
		{"tokenizer.chat_template", config.ChatTemplate},
	}, nil
}
