package local

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

const weightsName = "model.safetensors"

// tinyModel returns a generated model with one layer, and the content of its source files. The digest of its GGUF
// file is pinned: if a change to package convert alters it, the digests of the built-in models change too.
func tinyModel(t *testing.T) (Model, map[string][]byte) {
	t.Helper()
	files := map[string][]byte{
		"config.json": []byte(`{"model_type":"granite","num_hidden_layers":1,"max_position_embeddings":64,"hidden_size":32,
			"intermediate_size":64,"num_attention_heads":4,"num_key_value_heads":2,"vocab_size":5,"rope_theta":1e4,"rms_norm_eps":1e-5,
			"attention_multiplier":0.125,"embedding_multiplier":12,"residual_multiplier":0.22,"logits_scaling":8}`),
		"tokenizer.json": []byte(`{"model":{"vocab":{"a":1,"b":2,"ab":3},"merges":[["a","b"]]},
			"added_tokens":[{"id":0,"content":"<end>","special":true},{"id":4,"content":"<mark>"}]}`),
		"tokenizer_config.json": []byte(`{"bos_token":"<end>","eos_token":"<end>","chat_template":"{{ messages }}"}`),
		weightsName:             tinyWeights(t),
	}
	m := Model{Name: "tiny", Repository: "maker/tiny", Revision: "r1", GGUF: File{"tiny.gguf", 7000, "5429f881535760137a8de07e75ce4e1ce49890fbccdfca4828081c03c98b80ac"}}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		m.Sources = append(m.Sources, File{name, int64(len(files[name])), digestOf(files[name])})
	}
	return m, files
}

// tinyWeights returns the safetensors file of tinyModel.
func tinyWeights(t *testing.T) []byte {
	t.Helper()
	shapes := map[string][]int{
		"embed_tokens": {5, 32}, "norm": {32}, "layers.0.input_layernorm": {32}, "layers.0.post_attention_layernorm": {32},
		"layers.0.self_attn.q_proj": {32, 32}, "layers.0.self_attn.k_proj": {16, 32}, "layers.0.self_attn.v_proj": {16, 32},
		"layers.0.self_attn.o_proj": {32, 32}, "layers.0.mlp.gate_proj": {64, 32}, "layers.0.mlp.up_proj": {64, 32}, "layers.0.mlp.down_proj": {32, 64},
	}
	entries := map[string]any{}
	var data []byte
	for _, name := range slices.Sorted(maps.Keys(shapes)) {
		start, count := len(data), 1
		for _, n := range shapes[name] {
			count *= n
		}
		for range count {
			weight := float32(len(data)*7919%509-254) / 1024
			data = binary.LittleEndian.AppendUint16(data, uint16(math.Float32bits(weight)>>16))
		}
		entries["model."+name+".weight"] = map[string]any{"dtype": "BF16", "shape": shapes[name], "data_offsets": []int{start, len(data)}}
	}
	header, err := json.Marshal(entries)
	must(t, err)
	return slices.Concat(binary.LittleEndian.AppendUint64(nil, uint64(len(header))), header, data)
}

func digestOf(data []byte) string { return fmt.Sprintf("%x", sha256.Sum256(data)) }

// testHub serves the files of tinyModel on loopback.
type testHub struct {
	Hub
	mu sync.Mutex
	// ranges has the Range header of each request for the weights.
	ranges []string
}

// newTestHub starts a hub. If intercept is not nil, it receives each request for the weights with its number from 0,
// and reports whether it has responded.
func newTestHub(t *testing.T, files map[string][]byte, intercept func(n int, w http.ResponseWriter, r *http.Request) bool) *testHub {
	t.Helper()
	hub := &testHub{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		dir, name := path.Split(r.URL.Path)
		if dir != "/mirror/maker/tiny/resolve/r1/" || r.Header.Get("Authorization") != "Bearer secret" {
			t.Errorf("unexpected request for %s with the headers %v", r.URL, r.Header)
		}
		if name == weightsName {
			hub.mu.Lock()
			n := len(hub.ranges)
			hub.ranges = append(hub.ranges, r.Header.Get("Range"))
			hub.mu.Unlock()
			if intercept != nil && intercept(n, w, r) {
				return
			}
		}
		http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(files[name]))
	}))
	t.Cleanup(server.Close)
	endpoint, err := url.Parse(server.URL + "/mirror/")
	must(t, err)
	hub.Hub = Hub{endpoint: endpoint, token: "secret", stallTimeout: time.Hour}
	return hub
}

func (h *testHub) wantRanges(t *testing.T, want ...string) {
	t.Helper()
	h.mu.Lock()
	defer h.mu.Unlock()
	if !slices.Equal(h.ranges, want) {
		t.Errorf("the weights were requested with the ranges %q, want %q", h.ranges, want)
	}
}

// newTestStore returns a store in a new folder, on a disk with ample space.
func newTestStore(t *testing.T) Store {
	t.Helper()
	store := NewStore(filepath.Join(t.TempDir(), "models"), func(string, int64, int64) {})
	store.freeBytes = func(string) (int64, error) { return math.MaxInt64, nil }
	return store
}

// writeFolder writes files to a new folder and returns its path.
func writeFolder(t *testing.T, files map[string][]byte) string {
	t.Helper()
	dir := t.TempDir()
	for name, content := range files {
		must(t, os.WriteFile(filepath.Join(dir, name), content, 0o755))
	}
	return dir
}

func wantFiles(t *testing.T, dir string, want ...string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	must(t, err)
	var got []string
	for _, entry := range entries {
		got = append(got, entry.Name())
	}
	if !slices.Equal(got, want) {
		t.Errorf("%s contains %q, want %q", dir, got, want)
	}
}

func wantError(t *testing.T, err error, want string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Fatalf("got the error %v, want %q", err, want)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
