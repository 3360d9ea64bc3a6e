// Command standin runs a fake LLM provider locally, so that you can connect Recto to it and see the requests and
// responses without an account or a model:
//
//	go run ./lab/standin -labels "$RECTO_DATA/sroie"
//
// It responds from the ground truth in the given folders, or by simple rules for other documents, and prints each
// request.
package main

import (
	"context"
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/llm/llmtest"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := serve(ctx, os.Args[1:])
	stop()
	if err != nil && !errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(os.Stderr, "standin:", err)
		os.Exit(1)
	}
}

// serve parses the flags in args and runs the fake provider until ctx ends.
func serve(ctx context.Context, args []string) error {
	var cfg llmtest.Config
	cfg.Faults = map[llmtest.Fault]float64{}
	fs := flag.NewFlagSet("standin", flag.ContinueOnError)
	listen := fs.String("listen", "127.0.0.1:8090", "address to listen on; port 0: the system chooses")
	fs.StringVar(&cfg.Key, "key", "", "key that requests must carry (default: any)")
	fs.Float64Var(&cfg.Wrong, "wrong", 0, "fraction of fields that are answered wrongly, such as 0.05")
	fs.BoolVar(&cfg.Obeys, "obeys", false, "follow instructions in the text of a document, as weak models may")
	fs.DurationVar(&cfg.BatchTakes, "batch", time.Minute, "time until a batch of requests completes")
	fs.Float64Var(&cfg.Expires, "expires", 0, "fraction of a batch that is not answered before it expires, such as 0.1")
	fs.Uint64Var(&cfg.Seed, "seed", 1, "the same number gives the same mistakes and faults")
	fs.Func("labels", "labelled folder to answer from; may be repeated", func(dir string) error {
		more, err := loadLabels(dir)
		if cfg.Labels == nil {
			cfg.Labels = llmtest.Labels{}
		}
		for id, labels := range more {
			cfg.Labels[id] = labels
		}
		return err
	})
	fs.Func("fault", fmt.Sprintf("let a share of requests fail, as busy=0.1; may be repeated; one of %v", llmtest.Faults()), func(s string) error {
		name, share, ok := strings.Cut(s, "=")
		x, err := strconv.ParseFloat(share, 64)
		if !ok || err != nil || !isKnownFault(llmtest.Fault(name)) {
			return fmt.Errorf("%q is not a fault and its rate, such as busy=0.1", s)
		}
		cfg.Faults[llmtest.Fault(name)] = x
		return nil
	})
	if err := fs.Parse(args); err != nil {
		return err
	}
	return listenOn(ctx, *listen, llmtest.New(cfg))
}

// isKnownFault reports whether the fake provider can simulate fault f.
func isKnownFault(f llmtest.Fault) bool {
	for _, k := range llmtest.Faults() {
		if f == k {
			return true
		}
	}
	return false
}

// listenOn serves s on address until ctx ends, printing each LLM request.
func listenOn(ctx context.Context, address string, s *llmtest.Server) error {
	var lc net.ListenConfig
	l, err := lc.Listen(ctx, "tcp", address)
	if err != nil {
		return err
	}
	server := &http.Server{Handler: withRequestLog(s), ReadHeaderTimeout: 10 * time.Second}
	fmt.Printf("The fake provider is listening on http://%s/v1 (models: gpt-6-luna, gpt-4o, small-local). Press Ctrl-C to stop it.\n", l.Addr())
	closed := make(chan error, 1)
	go func() {
		<-ctx.Done()
		closed <- server.Close()
	}()
	if err := server.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return <-closed
}

// withRequestLog wraps s in a handler that prints each chat completion request after serving it.
func withRequestLog(s *llmtest.Server) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.ServeHTTP(w, r)
		if r.URL.Path != "/v1/chat/completions" {
			return
		}
		if got := s.Requests(); len(got) > 0 {
			last := got[len(got)-1]
			end := "answered"
			if last.Fault != llmtest.None {
				end = "ended as " + string(last.Fault)
			}
			fmt.Printf("\n%s, %d bytes, sha256 %x, %s:\n%s\n", time.Now().Format(time.TimeOnly), len(last.Body), sha256.Sum256(last.Body), end, last.Body)
		}
	})
}
