package convert

import (
	"fmt"
	"regexp"
)

// graniteConfig is the config.json of a model with IBM's Granite architecture.
type graniteConfig struct {
	Architecture   string  `json:"model_type"`
	Layers         uint32  `json:"num_hidden_layers"`
	ContextLength  uint32  `json:"max_position_embeddings"`
	Width          uint32  `json:"hidden_size"`
	FeedForward    uint32  `json:"intermediate_size"`
	Heads          uint32  `json:"num_attention_heads"`
	KeyValueHeads  uint32  `json:"num_key_value_heads"`
	VocabularySize uint32  `json:"vocab_size"`
	RopeBase       float32 `json:"rope_theta"`
	NormEpsilon    float32 `json:"rms_norm_eps"`
	AttentionScale float32 `json:"attention_multiplier"`
	EmbeddingScale float32 `json:"embedding_multiplier"`
	ResidualScale  float32 `json:"residual_multiplier"`
	LogitScale     float32 `json:"logits_scaling"`
}

func (c graniteConfig) validate() error {
	if c.Architecture != "granite" {
		return fmt.Errorf("the architecture is %q, but only granite is supported", c.Architecture)
	}
	if c.Heads == 0 || c.KeyValueHeads == 0 || c.VocabularySize > maxDimension {
		return fmt.Errorf("the model must have attention heads and at most %d tokens", maxDimension)
	}
	return nil
}

// metadata returns the GGUF properties that describe the network.
func (c graniteConfig) metadata() []property {
	const mostlyQ4, quantisationVersion uint32 = 2, 2
	return []property{
		{"general.architecture", c.Architecture},
		{"general.file_type", mostlyQ4},
		{"general.quantization_version", quantisationVersion},
		{"granite.block_count", c.Layers},
		{"granite.context_length", c.ContextLength},
		{"granite.embedding_length", c.Width},
		{"granite.feed_forward_length", c.FeedForward},
		{"granite.vocab_size", c.VocabularySize},
		{"granite.attention.head_count", c.Heads},
		{"granite.attention.head_count_kv", c.KeyValueHeads},
		{"granite.attention.layer_norm_rms_epsilon", c.NormEpsilon},
		{"granite.attention.scale", c.AttentionScale},
		{"granite.rope.freq_base", c.RopeBase},
		{"granite.rope.dimension_count", c.Width / c.Heads},
		{"granite.embedding_scale", c.EmbeddingScale},
		{"granite.residual_scale", c.ResidualScale},
		{"granite.logit_scale", c.LogitScale},
	}
}

// tensorNames maps the names of tensors in safetensors files, without layer number and suffix, to those in GGUF.
var tensorNames = map[string]string{
	"embed_tokens":             "token_embd",
	"norm":                     "output_norm",
	"input_layernorm":          "attn_norm",
	"self_attn.q_proj":         "attn_q",
	"self_attn.k_proj":         "attn_k",
	"self_attn.v_proj":         "attn_v",
	"self_attn.o_proj":         "attn_output",
	"post_attention_layernorm": "ffn_norm",
	"mlp.gate_proj":            "ffn_gate",
	"mlp.up_proj":              "ffn_up",
	"mlp.down_proj":            "ffn_down",
}

var tensorNamePattern = regexp.MustCompile(`^model\.(?:layers\.(\d+)\.)?(.+)\.weight$`)

// planTensor returns the name, encoding and row order that t has in the GGUF file.
func (c graniteConfig) planTensor(t tensor) (outputTensor, error) {
	match := tensorNamePattern.FindStringSubmatch(t.name)
	if match == nil || tensorNames[match[2]] == "" {
		return outputTensor{}, fmt.Errorf("the tensor %q is not part of the granite architecture", t.name)
	}
	layer, role := match[1], tensorNames[match[2]]
	out := outputTensor{name: role + ".weight", source: t, encoding: encodingQ4}
	if layer != "" {
		out.name = "blk." + layer + "." + out.name
	}
	switch {
	case t.isVector:
		out.encoding = encodingF32
	case role == "token_embd": // also the output layer, which loses most from rounding
		out.encoding = encodingQ8
	case role == "attn_q":
		out.rotaryHeads = int64(c.Heads)
	case role == "attn_k":
		out.rotaryHeads = int64(c.KeyValueHeads)
	}
	if t.columns%blockWeights != 0 || out.rotaryHeads > 0 && t.rows%(2*out.rotaryHeads) != 0 {
		return outputTensor{}, fmt.Errorf("the tensor %q has the unsupported shape %d × %d", t.name, t.rows, t.columns)
	}
	return out, nil
}
