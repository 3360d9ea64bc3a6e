package main

import (
	"cmp"
	"context"
	"os"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/cmd/recto/internal/mcpserver"
	"github.com/recto-edge/recto/node/client"
)

// mcpCommand is the command "recto tools mcp".
var mcpCommand = cli.Command{
	Name:    "tools mcp",
	Summary: "serve AI agents over standard input and output (Model Context Protocol)",
	NoJSON:  true,
	Run:     runMCP,
}

// runMCP does not use Session.Connect, which falls back on the admin key in a local data folder.
func runMCP(ctx context.Context, s cli.Session, args []string) error {
	fs := s.Flags()
	url := fs.String("url", os.Getenv("RECTO_URL"), "address of the node, or comma-separated addresses of several nodes; required (default: $RECTO_URL)")
	key := fs.String("key", "", "API key whose role and access scope the agent gets; required (default: $RECTO_KEY)")
	ca := fs.String("ca", os.Getenv("RECTO_CA"), "PEM `file` with the nodes' certificates or their certificate authority (default: $RECTO_CA)")
	requireCurrent := cli.RequireCurrentFlag(fs)
	options := mcpserver.Options{Version: s.Version}
	fs.Func("folder", "`folder` whose files the agent may extract and submit; can be repeated (default: no file access)", func(path string) error {
		options.Folders = append(options.Folders, path)
		return nil
	})
	if _, err := s.Parse(fs, args, 0, 0); err != nil {
		return err
	}
	if *key = cmp.Or(*key, os.Getenv("RECTO_KEY")); *key == "" {
		return s.UsageError(`the agent needs its own API key: create one with "recto keys add agent --role integration", and set RECTO_KEY`)
	}
	if *url == "" {
		return s.UsageError("the address of the node is missing: set --url or RECTO_URL")
	}
	node, err := client.New(*url, *key, client.TLS{CAFile: *ca})
	if err != nil {
		return err
	}
	defer node.Close()
	node.RequireCurrent = *requireCurrent
	out, err := s.Stdout(cli.Text)
	if err != nil {
		return err
	}
	return mcpserver.Serve(ctx, node, options, s.In, out)
}
